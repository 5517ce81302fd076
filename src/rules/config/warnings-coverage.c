/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Warnings about outages that no alert would report, and about alerts, windows and pages that select
 * nothing. */

#include "base/list.h"
#include "base/text.h"
#include "config/endless-windows.h"
#include "config/node-entries.h"
#include "config/warnings-survey.h"
#include "model/document-list.h"
#include "model/tags.h"

#define HOURS_HORIZON_USEC (8 * USEC_PER_DAY) /* for a time at which no alert sends */
#define HOURS_PERIODS_MAX 64                  /* of that search */
#define WEEK_USEC (7 * USEC_PER_DAY)
#define CYCLE_WEEKS_MAX (TURN_WEEKS_MAX * TURN_WEEKS_MAX) /* enough for any two lengths of turns */

/* ---- which alerts apply ---- */

/* Like effective_alerts(), but it visits only the alerts that a check names or shares a tag with. */
typedef struct Coverage {
        GHashTable *alerts;  /* survey_index() */
        Selectors *by_tag;   /* the enabled alerts */
        GPtrArray *defaults; /* the enabled ones */
        size_t n_tireless;   /* those of them without hours */
        GHashTable *used;    /* the alerts that are not default, and apply to a check */
        GHashTable *rosters; /* the results of has_idle_time(), by the IDs of the alerts */
} Coverage;

static void coverage_done(Coverage *coverage) {
        g_hash_table_unref(coverage->alerts);
        (void) selectors_free(coverage->by_tag);
        g_ptr_array_unref(coverage->defaults);
        g_hash_table_unref(coverage->used);
        g_hash_table_unref(coverage->rosters);
}

static Coverage coverage_of(const Document *document) {
        Coverage coverage = {
                .alerts = survey_index(document, DOCUMENT_ALERTS),
                .by_tag = selectors_new(),
                .defaults = g_ptr_array_new(),
                .used = g_hash_table_new(NULL, NULL),
                .rosters = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        };

        FOREACH (Alert, alert, document->alerts) {
                if (alert->disabled)
                        continue;
                if (alert->is_default) {
                        g_ptr_array_add(coverage.defaults, alert);
                        coverage.n_tireless += !text_is_set(alert->hours);
                }
                selectors_add(coverage.by_tag, alert->tags, alert);
        }
        return coverage;
}

static void add_once(GPtrArray *list, Alert *alert) {
        if (!g_ptr_array_find(list, alert, NULL))
                g_ptr_array_add(list, alert);
}

static void add_enabled(GPtrArray *list, GHashTable *alerts, char *const *references) {
        for (; references && *references; references++) {
                Alert *alert = g_hash_table_lookup(alerts, *references);

                if (alert && !alert->disabled)
                        add_once(list, alert);
        }
}

static void add_tagged(GPtrArray *list, const Selectors *by_tag, char *const *tags) {
        for (; tags && *tags; tags++) {
                const GPtrArray *alerts = selectors_find(by_tag, *tags);

                FOREACH (Alert, alert, alerts)
                        add_once(list, alert);
        }
}

/* Whether none of the alerts sends at some time soon after the instant. All of them have hours. */
static bool has_idle_time_after(Survey *survey, const GPtrArray *alerts, usec_t instant) {
        usec_t at = instant;

        for (unsigned i = 0; i < HOURS_PERIODS_MAX && at < instant + HOURS_HORIZON_USEC; i++) {
                usec_t end = at;

                FOREACH (const Alert, alert, alerts) {
                        const Calendar *calendar = survey_calendar(survey, alert->hours);
                        Occurrence duty;

                        if (!calendar) /* it sends at any time */
                                return false;
                        duty = alert_hours_at(alert, calendar, at);
                        if (duty.start <= at)
                                end = MAX(end, duty.end);
                }
                if (end == at)
                        return true;
                at = end;
        }
        return false;
}

static bool do_all_turns_repeat_after(const GPtrArray *alerts, unsigned n_weeks) {
        FOREACH (const Alert, alert, alerts) {
                const WeekTurn turn = turn_of(alert->turn);

                if (turn.n_weeks > 0 && n_weeks % turn.n_weeks != 0)
                        return false;
        }
        return true;
}

/* This searches each week until all turns repeat. With 1/2, 1/3 and 2/3, only the sixth week is idle. */
static bool has_idle_time(Survey *survey, const GPtrArray *alerts) {
        for (unsigned week = 0; week < CYCLE_WEEKS_MAX; week++) {
                if (has_idle_time_after(survey, alerts, survey->now + week * WEEK_USEC))
                        return true;
                if (do_all_turns_repeat_after(alerts, week + 1))
                        break;
        }
        return false;
}

/* candidates: the alerts that may apply besides the default ones. Many checks have the same alerts. */
static bool is_left_alone(
                Survey *survey, const Coverage *coverage, const Check *check, const GPtrArray *candidates) {
        g_autoptr(GPtrArray) alerts = g_ptr_array_new();
        g_autoptr(GString) key = g_string_new(NULL);

        FOREACH (Alert, alert, coverage->defaults)
                if (alert_applies(alert, check))
                        g_ptr_array_add(alerts, alert);
        FOREACH (Alert, alert, candidates)
                if (!alert->is_default && !alert->customer && alert_applies(alert, check))
                        g_ptr_array_add(alerts, alert);
        FOREACH (const Alert, alert, alerts)
                g_string_append_printf(key, "%s\n", alert->id ?: "");
        if (!g_hash_table_contains(coverage->rosters, key->str))
                (void) g_hash_table_insert(coverage->rosters, g_strdup(key->str),
                                has_idle_time(survey, alerts) ? survey : NULL);
        return g_hash_table_lookup(coverage->rosters, key->str);
}

/* Counts the provider's alerts, and adds those of customers to *n_customers.
 * ret_left_alone: the check has alerts, but at some times none of them sends */
static size_t count_alerts(Survey *survey, const Coverage *coverage, const Check *check, size_t *n_customers,
                bool *ret_left_alone) {
        g_autoptr(GPtrArray) named = g_ptr_array_new();
        size_t n = check->no_default_alerts ? 0 : coverage->defaults->len;
        size_t n_tireless = check->no_default_alerts ? 0 : coverage->n_tireless;

        add_enabled(named, coverage->alerts, check->alert_ids);
        FOREACH (const Alert, alert, named)
                if (!alert_applies(alert, check) &&
                                survey_is_new(survey, WARNING_SUPPRESSED_ALERT, check->id, alert->id))
                        survey_report(survey, WARNING_SUPPRESSED_ALERT, "check", check->name,
                                        "check %s lists alert %s, but also suppresses it", check->name,
                                        alert->name);
        add_enabled(named, coverage->alerts, check->suppress_alert_ids);
        add_tagged(named, coverage->by_tag, check->tags);
        FOREACH (Alert, alert, named)
                if (alert_applies_by_default(alert, check) && !alert_applies(alert, check)) {
                        n--;
                        n_tireless -= !text_is_set(alert->hours);
                } else if (!alert_applies_by_default(alert, check) && alert_applies(alert, check)) {
                        (void) g_hash_table_add(coverage->used, alert);
                        *n_customers += alert->customer;
                        n += !alert->customer;
                        n_tireless += !alert->customer && !text_is_set(alert->hours);
                }
        /* warnings_count_pairs() has no calendars */
        *ret_left_alone = n > 0 && n_tireless == 0 && survey->calendars &&
                          is_left_alone(survey, coverage, check, named);
        return n;
}

static void survey_size(Survey *survey, size_t n_pairs) {
        if (survey->learns)
                survey->n_pairs_before = n_pairs;
        else if (n_pairs > MAX(survey->n_pairs_before, PAIRS_ADVISED_MAX))
                survey_report(survey, WARNING_TOO_MANY_PAIRS, NULL, NULL,
                                "there are %zu pairs of a check and an alert, more than the limit of %d",
                                n_pairs, PAIRS_ADVISED_MAX);
}

/* survey_tags() reports such an alert, with a better remedy. */
static bool awaits_its_tags(const Survey *survey, const Alert *alert) {
        for (char **tag = alert->tags; tag && *tag; tag++)
                if (g_hash_table_contains(survey->tags, *tag))
                        return false;
        return alert->tags && *alert->tags;
}

static void report_uncovered_hours(Survey *survey, size_t n_checks, const char *example) {
        ConfigWarning *warning = survey_report(survey, WARNING_UNCOVERED_HOURS, NULL, NULL,
                        "all alerts have hours, so at other times no outage is reported for %zu %s %s",
                        n_checks, n_checks == 1 ? "check:" : "checks, such as", example);

        warning_set_remedy(warning, remedy_of(REMEDY_ADD_ALERT, /* subject= */ NULL));
}

/* An alert that would apply to the check, if it were enabled. */
static const Alert *find_disabled_alert(const Document *document, const Check *check) {
        FOREACH (const Alert, alert, document->alerts) {
                Alert enabled = *alert;

                enabled.disabled = false;
                if (alert->disabled && !alert->customer && alert_applies(&enabled, check))
                        return alert;
        }
        return NULL;
}

static void report_no_alert(Survey *survey, size_t n_checks, const Check *check) {
        const Alert *disabled = find_disabled_alert(survey->document, check);
        const char *example = check->name;
        const bool has_alerts = survey->document->alerts->len > 0;
        ConfigWarning *warning =
                        survey_report(survey, has_alerts ? WARNING_NO_ALERT : WARNING_NO_ALERT_AT_ALL,
                                        "check", example, "no alert applies to %zu %s %s", n_checks,
                                        n_checks == 1 ? "check:" : "checks, such as", example);

        if (!has_alerts)
                warning_set_remedy(warning, remedy_of(REMEDY_ADD_ALERT, /* subject= */ NULL));
        else if (disabled)
                warning_advise_command(warning, "run", remedy_of(REMEDY_ENABLE_ALERT, disabled->name));
}

/* The user has chosen no alerts for the checks of this pipeline. */
static bool is_silent_by_choice(const Check *check) {
        return check->no_default_alerts && text_is_set(check->owner);
}

/* A default alert is never unused, because it also gets the notifications about nodes. */
void survey_coverage(Survey *survey) {
        const Document *document = survey->document;
        _cleanup_(coverage_done) Coverage coverage = coverage_of(document);
        const char *example_alone = NULL;
        const Check *example = NULL;
        size_t n_pairs = 0, n_silent = 0, n_alone = 0;

        FOREACH (const Check, check, document->checks) {
                bool is_alone;
                size_t n;

                if (check->disabled)
                        continue;
                n = count_alerts(survey, &coverage, check, &n_pairs, &is_alone);
                if (check->type == CHECK_NODE)
                        continue;
                n_pairs += n;
                if (n == 0 && !is_silent_by_choice(check) &&
                                survey_is_new(survey, WARNING_NO_ALERT, check->id, NULL) && n_silent++ == 0)
                        example = check;
                if (is_alone && survey_is_new(survey, WARNING_UNCOVERED_HOURS, check->id, NULL) &&
                                n_alone++ == 0)
                        example_alone = check->name;
        }
        if (n_alone > 0)
                report_uncovered_hours(survey, n_alone, example_alone);
        if (n_silent > 0)
                report_no_alert(survey, n_silent, example);
        FOREACH (const Alert, alert, document->alerts)
                if (!alert->disabled && !alert->is_default && !g_hash_table_contains(coverage.used, alert) &&
                                survey_is_new(survey, WARNING_UNUSED_ALERT, alert->id, NULL) &&
                                !awaits_its_tags(survey, alert))
                        survey_report(survey, WARNING_UNUSED_ALERT, "alert", alert->name,
                                        "alert %s applies to no check", alert->name);
        survey_size(survey, n_pairs);
}

/* ---- windows ---- */

static bool lists_only_disabled(Survey *survey, const Maintenance *window) {
        if (window->all || (window->tags && *window->tags))
                return false;
        for (char **p = window->checks; p && *p; p++) {
                const Check *check = survey_find_check(survey, *p);

                if (!check || !check->disabled) /* a Document omits the checks of nodes */
                        return false;
        }
        return true;
}

static bool is_past(Survey *survey, const Maintenance *window) {
        return maintenance_is_over(window, survey_calendar(survey, window->schedule), survey->now);
}

static void survey_window(Survey *survey, const Maintenance *window) {
        ConfigWarning *warning;

        survey_tags(survey, "window", window->id, window->name, window->tags);
        if (lists_only_disabled(survey, window) &&
                        survey_is_new(survey, WARNING_IDLE_WINDOW, window->id, NULL)) {
                warning = survey_report(survey, WARNING_IDLE_WINDOW, "window", window->name,
                                "window %s selects only disabled checks", window->name);
                warning_set_remedy(warning, remedy_of(REMEDY_REMOVE_WINDOW, window->name));
        }
        if (near_miss_of_schedule(window->schedule) &&
                        survey_is_new(survey, WARNING_WINDOW_AS_DATE, window->id, window->schedule))
                survey_report(survey, WARNING_WINDOW_AS_DATE, "window", window->name,
                                "the schedule \"%s\" of window %s means a month and a day, not a range of "
                                "hours",
                                window->schedule, window->name);
        if (text_is_set(window->schedule) && !survey_calendar(survey, window->schedule) &&
                        survey_is_new(survey, WARNING_UNPLANNED_WINDOW, window->id, window->schedule))
                survey_report(survey, WARNING_UNPLANNED_WINDOW, "window", window->name,
                                "this node lacks the time zone of the schedule \"%s\", so as master it "
                                "cannot plan window %s",
                                window->schedule, window->name);
        if (is_past(survey, window) && survey_is_new(survey, WARNING_PAST_WINDOW, window->id, NULL)) {
                warning = survey_report(survey, WARNING_PAST_WINDOW, "window", window->name,
                                "window %s is in the past and never starts", window->name);
                warning_set_remedy(warning,
                                remedy_of_edit(REMEDY_EDIT_WINDOW, window->name,
                                                text_is_set(window->schedule) ? "schedule" : "start",
                                                /* value= */ NULL));
        }
}

static void survey_endless_windows(Survey *survey) {
        _cleanup_(endless_windows_freep) EndlessWindows *endless =
                        endless_windows_new(survey->document->maintenance, survey->now);
        g_autoptr(GPtrArray) derived = g_ptr_array_new_with_free_func(check_free_item), checks = NULL;
        const char *example = NULL, *windows = NULL;
        size_t n = 0;

        if (!endless)
                return;
        checks = node_entries_expand(survey->document, derived);
        FOREACH (const Check, check, checks) {
                const char *names = check->disabled ? NULL : endless_windows_of(endless, check);

                if (names && survey_is_new(survey, WARNING_ENDLESS_WINDOWS, check->id, NULL) && n++ == 0) {
                        example = check->name;
                        windows = names;
                }
        }
        if (n > 0)
                survey_report(survey, WARNING_ENDLESS_WINDOWS, NULL, NULL,
                                "the windows %s together never end, so no outage is reported for %zu %s %s",
                                windows, n, n == 1 ? "check:" : "checks, such as", example);
}

void survey_windows(Survey *survey) {
        FOREACH (const Maintenance, window, survey->document->maintenance)
                survey_window(survey, window);
        survey_endless_windows(survey);
}

/* ---- pages ---- */

/* A page may wait for future checks. So only the change that gives it the tag gets a warning. */
static void survey_page_tags(Survey *survey, const Page *page, const char *field, char *const *tags) {
        for (; tags && *tags; tags++)
                if (survey_is_new(survey, WARNING_UNUSED_PAGE_TAG, page->id ?: page->name, *tags) &&
                                !g_hash_table_contains(survey->tags, *tags)) {
                        ConfigWarning *warning = survey_report(survey, WARNING_UNUSED_PAGE_TAG, "page",
                                        page->name, "page %s selects the tag %s, which no enabled check has",
                                        page->name, *tags);

                        warning_set_field(warning, field);
                }
}

void survey_pages(Survey *survey) {
        if (!survey->document->checks)
                return;
        FOREACH (const Page, page, survey->document->pages) {
                survey_zone(survey, "page", page->id, page->name, page->time_zone, "its days and times");
                survey_page_tags(survey, page, "tags", page->tags);
                FOREACH (const PageGroup, group, page->groups)
                        survey_page_tags(survey, page, "groups", group->tags);
        }
}
