/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/gaps.h"

#include <string.h>

#include "base/list.h"
#include "base/recurrence.h"
#include "base/text.h"
#include "base/url-login.h"
#include "config/ended-services.h"
#include "config/endless-windows.h"
#include "config/json-entries.h"
#include "config/near-miss.h"
#include "config/node-entries.h"
#include "config/own-host.h"
#include "model/beat.h"
#include "model/document-list.h"
#include "wire/json-path.h"

#define SHOWN_MAX 10                               /* gaps of one kind */
#define BEAT_HORIZON_USEC (5 * 366 * USEC_PER_DAY) /* a job may run on leap days only */
#define HOURS_HORIZON_USEC (8 * USEC_PER_DAY)      /* for a time at which no alert sends */
#define HOURS_PERIODS_MAX 64                       /* of that search */

#define ATTACH_REMEDY "run \"quctl alert default ALERT on\" or \"quctl check edit CHECK --alerts ALERT\""

typedef enum GapKind {
        GAP_NO_ALERT,
        GAP_NO_ALERT_AT_ALL,
        GAP_NO_NODE_ALERT,
        GAP_UNUSED_ALERT,
        GAP_SUPPRESSED_ALERT,
        GAP_UNCOVERED_HOURS,
        GAP_PAST_HOURS,
        GAP_UNREADABLE_HOURS,
        GAP_NEEDLESS_TAGS,
        GAP_NEEDLESS_CA,
        GAP_TOO_MANY_PAIRS,
        GAP_NO_PROBER,
        GAP_FEW_PROBES,
        GAP_NO_SENDER,
        GAP_ENDED_SERVICE,
        GAP_UNKNOWN_NODE,
        GAP_DISABLED_DEPENDENCY,
        GAP_DELAYED_DEPENDENCY,
        GAP_STAR_KEY,
        GAP_SEVERAL_HOSTS,
        GAP_NEAR_TAG,
        GAP_NEAR_JSON,
        GAP_PASTED,
        GAP_DATABASE_PORT,
        GAP_UNCLEAR_LOGIN,
        GAP_BEAT_NEVER_DUE,
        GAP_UNUSED_TAG,
        GAP_IDLE_WINDOW,
        GAP_PAST_WINDOW,
        GAP_ENDLESS_WINDOWS,
        _GAP_KIND_MAX
} GapKind;

/* Without a topic, a gap is named after its object. */
static const Gap kinds[_GAP_KIND_MAX] = {
        [GAP_NO_ALERT] = { .field = "alert_ids", .topic = "checks", .remedy = ATTACH_REMEDY },
        [GAP_NO_ALERT_AT_ALL] = { .topic = "checks", .remedy = "run \"quctl alert add\" with --default" },
        [GAP_NO_NODE_ALERT] = { .field = "alert_ids",
                        .topic = "node alerts",
                        .remedy = "run \"quctl alert default ALERT on\" or \"quctl check edit NODE --alerts "
                                  "ALERT\"" },
        [GAP_UNUSED_ALERT] = { .field = "default", .topic = "unused alert", .remedy = ATTACH_REMEDY },
        [GAP_SUPPRESSED_ALERT] = { .field = "suppress_alert_ids",
                        .remedy = "remove the alert from --alerts or from --suppress-alerts" },
        [GAP_UNCOVERED_HOURS] = { .field = "hours",
                        .topic = "hours",
                        .remedy = "add an alert without --hours, or one for the other times" },
        [GAP_PAST_HOURS] = { .field = "hours", .is_failure = true, .remedy = "correct --hours" },
        [GAP_UNREADABLE_HOURS] = { .field = "hours",
                        .remedy = "correct --hours, or update tzdata on this node" },
        [GAP_NEEDLESS_TAGS] = { .field = "tags",
                        .remedy = "remove the tags, or run \"quctl alert default ALERT off\"" },
        [GAP_NEEDLESS_CA] = { .field = "ca", .remedy = "use an https URL, or remove --ca" },
        [GAP_TOO_MANY_PAIRS] = { .topic = "size",
                        .remedy = "use fewer default alerts, or a large outage takes much time and memory" },
        [GAP_NO_PROBER] = { .field = "nodes",
                        .is_failure = true,
                        .remedy = "add the node again, or choose other nodes with \"quctl check edit "
                                  "--nodes\"" },
        [GAP_FEW_PROBES] = { .field = "probes", .remedy = "set --probes to 3 or more" },
        [GAP_NO_SENDER] = { .field = "senders",
                        .is_failure = true,
                        .remedy = "add the node again, or choose other nodes with \"quctl alert edit "
                                  "--senders\"" },
        [GAP_UNKNOWN_NODE] = { .remedy = "add the node again, or remove it from --nodes or --senders" },
        [GAP_DISABLED_DEPENDENCY] = { .field = "depends_on",
                        .remedy = "enable that check, or remove it from --depends-on" },
        [GAP_DELAYED_DEPENDENCY] = { .field = "after",
                        .remedy = "give both checks the same --after, or remove it from the "
                                  "dependency" },
        [GAP_STAR_KEY] = { .field = "json",
                        .remedy = "for every element of an array write [*], and for the key write \\*" },
        [GAP_SEVERAL_HOSTS] = { .field = "nodes" },
        [GAP_DATABASE_PORT] = { .field = "target",
                        .remedy = "use an exec check with check_mysql, or raise max_connect_errors "
                                  "on the server to 4294967295 and name that setting in "
                                  "--description" },
        [GAP_UNCLEAR_LOGIN] = { .field = "target",
                        .is_transient = true,
                        .remedy = "if it ends a password, use --user and --password" },
        [GAP_NEAR_TAG] = { .field = "tags", .remedy = "correct --tags" },
        [GAP_NEAR_JSON] = { .field = "json",
                        .remedy = "write it as JSON does, or put the text in quotes after == or !=" },
        [GAP_PASTED] = { .is_transient = true, .remedy = "if you pasted the value, type it again" },
        [GAP_BEAT_NEVER_DUE] = { .is_failure = true, .remedy = "correct --schedule, --every or --grace" },
        [GAP_UNUSED_TAG] = { .field = "tags",
                        .remedy = "correct the tag, or run \"quctl check edit CHECK --tags TAG\"" },
        [GAP_IDLE_WINDOW] = { .remedy = "enable the checks, or remove the window" },
        [GAP_PAST_WINDOW] = { .is_transient = true, .remedy = "correct its date" },
        [GAP_ENDLESS_WINDOWS] = { .topic = "maintenance", .remedy = "shorten or remove one of the windows" },
};

/* The first pass learns the gaps from before the change. The second pass reports the others. */
typedef struct Survey {
        const Document *document;
        usec_t now;
        bool learns;
        GHashTable *known;     /* the keys of is_new() */
        GHashTable *calendars; /* by schedule; NULL if this node cannot read it */
        GHashTable *tags;      /* of the enabled checks */
        GHashTable *checks;    /* find_check() */
        GHashTable *selected;  /* near_miss_index_tags() */
        GHashTable *unchanged; /* the checks that both documents share */
        bool has_same_peers;
        size_t n_pairs_before;
        GPtrArray *gaps;
        unsigned n[_GAP_KIND_MAX];
        Gap *last[_GAP_KIND_MAX];
} Survey;

static void gap_free(void *p) {
        Gap *gap = p;

        g_free(gap->topic);
        g_free(gap->text);
        g_free(gap->remedy);
        g_free(gap);
}

static char *remedy_of(GapKind kind, const char *name) {
        GString *remedy = g_string_new(kinds[kind].remedy);
        g_autofree char *word = text_shell_word(name ?: "");

        if (kind == GAP_UNUSED_ALERT || kind == GAP_NEEDLESS_TAGS)
                (void) g_string_replace(remedy, "ALERT", word, /* limit= */ 0);
        return g_string_free(remedy, /* free_segment= */ FALSE);
}

/* detail: tells several gaps of one object apart, or NULL */
static bool is_new(Survey *survey, GapKind kind, const char *id, const char *detail) {
        char *key = g_strconcat((char[]){ (char) ('a' + kind), '\0' }, id ?: "", "\n", detail, NULL);

        return g_hash_table_add(survey->known, key) && !survey->learns;
}

static void report(Survey *survey, GapKind kind, const char *noun, const char *name, const char *format, ...)
                G_GNUC_PRINTF(5, 6);
static void report(
                Survey *survey, GapKind kind, const char *noun, const char *name, const char *format, ...) {
        va_list args;
        Gap *gap;

        if (++survey->n[kind] > SHOWN_MAX)
                return;
        gap = survey->last[kind] = g_memdup2(&kinds[kind], sizeof *gap);
        gap->topic = gap->topic ? g_strdup(gap->topic) : g_strconcat(noun, " ", name, NULL);
        gap->remedy = remedy_of(kind, name);
        va_start(args, format);
        gap->text = g_strdup_vprintf(format, args);
        va_end(args);
        g_ptr_array_add(survey->gaps, gap);
}

/* For the gap that was just reported. */
static void set_remedy(Survey *survey, GapKind kind, const char *remedy) {
        if (survey->n[kind] > SHOWN_MAX)
                return;
        g_free(survey->last[kind]->remedy);
        survey->last[kind]->remedy = g_strdup(remedy);
}

/* Likewise, for a kind that can concern several fields. */
static void set_field(Survey *survey, GapKind kind, const char *field) {
        if (survey->n[kind] <= SHOWN_MAX)
                survey->last[kind]->field = field;
}

static void report_paste(Survey *survey, const char *noun, const char *id, const char *name, Paste paste) {
        g_autofree char *text = paste.text;

        if (!text || !is_new(survey, GAP_PASTED, id, text))
                return;
        report(survey, GAP_PASTED, noun, name, "%s %s %s", noun, name, text);
        set_field(survey, GAP_PASTED, paste.field);
}

/* Of checks or alerts, by ID and by name. */
static GHashTable *index_of(const Document *document, size_t list_index) {
        const DocumentList *list = &document_lists[list_index];
        const GPtrArray *objects = document_list_get(list, document);
        GHashTable *index = document_list_index(list, document);

        FOREACH (void, object, objects)
                (void) g_hash_table_insert(index, (char *) document_list_label(list, object), object);
        return index;
}

/* Most configurations refer to no check, and need no index of them. */
static const Check *find_check(Survey *survey, const char *id_or_name) {
        if (!survey->checks)
                survey->checks = index_of(survey->document, DOCUMENT_CHECKS);
        return g_hash_table_lookup(survey->checks, id_or_name);
}

/* NULL: there is none, or this node lacks its time zone */
static const Calendar *calendar_of(Survey *survey, const char *schedule) {
        Calendar *calendar = NULL;

        if (text_is_set(schedule) && !g_hash_table_lookup_extended(survey->calendars, schedule, NULL,
                                                     (void **) &calendar)) {
                (void) calendar_new(schedule, &calendar, /* reterr_message= */ NULL);
                (void) g_hash_table_insert(survey->calendars, (char *) schedule, calendar);
        }
        return calendar;
}

static GHashTable *tags_in_use(const GPtrArray *checks) {
        GHashTable *tags = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = 0; checks && i < checks->len; i++) {
                const Check *check = checks->pdata[i];

                for (char **tag = check->tags; !check->disabled && tag && *tag; tag++)
                        (void) g_hash_table_add(tags, *tag);
        }
        return tags;
}

static void survey_tags(
                Survey *survey, const char *noun, const char *id, const char *name, char *const *tags) {
        for (; survey->document->checks && tags && *tags; tags++)
                if (!g_hash_table_contains(survey->tags, *tags) && is_new(survey, GAP_UNUSED_TAG, id, *tags))
                        report(survey, GAP_UNUSED_TAG, noun, name,
                                        "%s %s selects the tag %s, which no enabled check has", noun, name,
                                        *tags);
}

/* ---- which alerts apply ---- */

/* Like effective_alerts(), but it visits only the alerts that a check names or shares a tag with. */
typedef struct Coverage {
        GHashTable *alerts;  /* index_of() */
        GHashTable *by_tag;  /* GPtrArrays of the enabled alerts that are not default */
        GPtrArray *defaults; /* the enabled ones */
        size_t n_tireless;   /* those of them without hours */
        GHashTable *used;    /* the alerts that are not default, and apply to a check */
        GHashTable *rosters; /* the results of has_idle_time(), by the IDs of the alerts */
} Coverage;

static void coverage_done(Coverage *coverage) {
        g_hash_table_unref(coverage->alerts);
        g_hash_table_unref(coverage->by_tag);
        g_ptr_array_unref(coverage->defaults);
        g_hash_table_unref(coverage->used);
        g_hash_table_unref(coverage->rosters);
}

static void free_array(void *array) {
        g_ptr_array_unref(array);
}

static Coverage coverage_of(const Document *document) {
        Coverage coverage = {
                .alerts = index_of(document, DOCUMENT_ALERTS),
                .by_tag = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_array),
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
                        continue;
                }
                for (char **tag = alert->tags; tag && *tag; tag++) {
                        if (!g_hash_table_contains(coverage.by_tag, *tag))
                                (void) g_hash_table_insert(coverage.by_tag, *tag, g_ptr_array_new());
                        g_ptr_array_add(g_hash_table_lookup(coverage.by_tag, *tag), alert);
                }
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

static void add_tagged(GPtrArray *list, GHashTable *by_tag, char *const *tags) {
        for (; tags && *tags; tags++) {
                const GPtrArray *alerts = g_hash_table_lookup(by_tag, *tags);

                FOREACH (Alert, alert, alerts)
                        add_once(list, alert);
        }
}

static Occurrence duty_at(const Alert *alert, const Calendar *calendar, usec_t instant) {
        const Recurrence hours = recurrence_of_hours(calendar, alert->hours_for_usec);

        return recurrence_at(&hours, instant);
}

/* Whether a time will soon come at which none of the alerts sends. All of them have hours. */
static bool has_idle_time(Survey *survey, const GPtrArray *alerts) {
        usec_t at = survey->now;

        for (unsigned i = 0; i < HOURS_PERIODS_MAX && at < survey->now + HOURS_HORIZON_USEC; i++) {
                usec_t end = at;

                FOREACH (const Alert, alert, alerts) {
                        const Calendar *calendar = calendar_of(survey, alert->hours);
                        Occurrence duty;

                        if (!calendar) /* it sends at any time */
                                return false;
                        duty = duty_at(alert, calendar, at);
                        if (duty.start <= at)
                                end = MAX(end, duty.end);
                }
                if (end == at)
                        return true;
                at = end;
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
                if (!alert->is_default && alert_applies(alert, check))
                        g_ptr_array_add(alerts, alert);
        FOREACH (const Alert, alert, alerts)
                g_string_append_printf(key, "%s\n", alert->id ?: "");
        if (!g_hash_table_contains(coverage->rosters, key->str))
                (void) g_hash_table_insert(coverage->rosters, g_strdup(key->str),
                                has_idle_time(survey, alerts) ? survey : NULL);
        return g_hash_table_lookup(coverage->rosters, key->str);
}

/* ret_left_alone: the check has alerts, but at some times none of them sends */
static size_t count_alerts(
                Survey *survey, const Coverage *coverage, const Check *check, bool *ret_left_alone) {
        g_autoptr(GPtrArray) named = g_ptr_array_new();
        size_t n = coverage->defaults->len, n_tireless = coverage->n_tireless;

        add_enabled(named, coverage->alerts, check->alert_ids);
        FOREACH (const Alert, alert, named)
                if (!alert_applies(alert, check) &&
                                is_new(survey, GAP_SUPPRESSED_ALERT, check->id, alert->id))
                        report(survey, GAP_SUPPRESSED_ALERT, "check", check->name,
                                        "check %s lists alert %s, but also suppresses it", check->name,
                                        alert->name);
        add_enabled(named, coverage->alerts, check->suppress_alert_ids);
        add_tagged(named, coverage->by_tag, check->tags);
        FOREACH (Alert, alert, named)
                if (alert->is_default && !alert_applies(alert, check)) {
                        n--;
                        n_tireless -= !text_is_set(alert->hours);
                } else if (!alert->is_default && alert_applies(alert, check)) {
                        (void) g_hash_table_add(coverage->used, alert);
                        n++;
                        n_tireless += !text_is_set(alert->hours);
                }
        /* gaps_count_pairs() has no calendars */
        *ret_left_alone = n > 0 && n_tireless == 0 && survey->calendars &&
                          is_left_alone(survey, coverage, check, named);
        return n;
}

static void survey_size(Survey *survey, size_t n_pairs) {
        if (survey->learns)
                survey->n_pairs_before = n_pairs;
        else if (n_pairs > MAX(survey->n_pairs_before, PAIRS_ADVISED_MAX))
                report(survey, GAP_TOO_MANY_PAIRS, NULL, NULL,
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

/* A default alert is never unused, because it also gets the notifications about nodes. */
static void survey_coverage(Survey *survey) {
        const Document *document = survey->document;
        _cleanup_(coverage_done) Coverage coverage = coverage_of(document);
        const char *example = NULL, *example_alone = NULL;
        size_t n_pairs = 0, n_silent = 0, n_alone = 0;

        FOREACH (const Check, check, document->checks) {
                bool is_alone;
                size_t n;

                if (check->disabled)
                        continue;
                n = count_alerts(survey, &coverage, check, &is_alone);
                if (check->type == CHECK_NODE)
                        continue;
                n_pairs += n;
                if (n == 0 && is_new(survey, GAP_NO_ALERT, check->id, NULL) && n_silent++ == 0)
                        example = check->name;
                if (is_alone && is_new(survey, GAP_UNCOVERED_HOURS, check->id, NULL) && n_alone++ == 0)
                        example_alone = check->name;
        }
        if (n_alone > 0)
                report(survey, GAP_UNCOVERED_HOURS, NULL, NULL,
                                "all alerts have hours, so at other times no outage is reported for %zu %s "
                                "%s",
                                n_alone, n_alone == 1 ? "check:" : "checks, such as", example_alone);
        if (n_silent > 0)
                report(survey, document->alerts->len > 0 ? GAP_NO_ALERT : GAP_NO_ALERT_AT_ALL, NULL, NULL,
                                "no alert applies to %zu %s %s", n_silent,
                                n_silent == 1 ? "check:" : "checks, such as", example);
        FOREACH (const Alert, alert, document->alerts)
                if (!alert->disabled && !alert->is_default && !g_hash_table_contains(coverage.used, alert) &&
                                is_new(survey, GAP_UNUSED_ALERT, alert->id, NULL) &&
                                !awaits_its_tags(survey, alert))
                        report(survey, GAP_UNUSED_ALERT, "alert", alert->name,
                                        "alert %s applies to no check", alert->name);
        survey_size(survey, n_pairs);
}

/* ---- nodes ---- */

static bool has_peer(const Document *document, char *const *nodes) {
        FOREACH (const Peer, peer, document->peers)
                if (peer_is_among(peer, nodes))
                        return true;
        return false;
}

/* kind: of the gap if none of the nodes exists */
static void survey_nodes(Survey *survey, GapKind kind, const char *id, const char *name, char **nodes) {
        const char *noun = kind == GAP_NO_PROBER ? "check" : "alert";

        if (list_length(survey->document->peers) == 0)
                return;
        if (!has_peer(survey->document, nodes)) {
                if (is_new(survey, kind, id, NULL))
                        report(survey, kind, noun, name,
                                        "%s %s is not %s: none of its nodes is in the cluster", noun, name,
                                        kind == GAP_NO_PROBER ? "probed" : "sent");
                return;
        }
        for (; nodes && *nodes; nodes++)
                if (!has_peer(survey->document, (char *[]){ *nodes, NULL }) &&
                                is_new(survey, GAP_UNKNOWN_NODE, id, *nodes)) {
                        report(survey, GAP_UNKNOWN_NODE, noun, name,
                                        "%s %s names node %s, which is not in the cluster", noun, name,
                                        *nodes);
                        set_field(survey, GAP_UNKNOWN_NODE, kind == GAP_NO_PROBER ? "nodes" : "senders");
                }
}

static bool has_enabled_alert(const Document *document) {
        FOREACH (const Alert, alert, document->alerts)
                if (!alert->disabled)
                        return true;
        return false;
}

static bool lacks_alert(const Document *document, const Check *check) {
        FOREACH (const Alert, alert, document->alerts)
                if (alert_applies(alert, check))
                        return false;
        return !check->disabled;
}

/* In a cluster of two, a dead node causes NO QUORUM, which needs no default alert. Without any alert, the
 * checks have their own gap. */
static void survey_node_alerts(Survey *survey) {
        const Document *document = survey->document;
        g_autoptr(GHashTable) entries = g_hash_table_new(g_str_hash, g_str_equal);
        const Check unedited = { .type = CHECK_NODE };
        const char *example = NULL;
        size_t n = 0;

        if (list_length(document->peers) < 3 || !document->checks || !has_enabled_alert(document))
                return;
        FOREACH (Check, check, document->checks)
                if (check->type == CHECK_NODE && check->id)
                        (void) g_hash_table_insert(entries, check->id, check);
        FOREACH (const Peer, peer, document->peers) {
                const Check *entry = g_hash_table_lookup(entries, peer->node_id ?: "");

                if (text_is_set(peer->name) && lacks_alert(document, entry ?: &unedited) &&
                                is_new(survey, GAP_NO_NODE_ALERT, peer->node_id, NULL) && n++ == 0)
                        example = peer->name;
        }
        if (n == 1)
                report(survey, GAP_NO_NODE_ALERT, NULL, NULL, "no alert is notified if node %s fails",
                                example);
        else if (n > 1)
                report(survey, GAP_NO_NODE_ALERT, NULL, NULL,
                                "no alert is notified if one of %zu nodes fails", n);
}

/* ---- checks ---- */

/* Calendars are slow, so a change examines only the checks whose times it changes. */
static void survey_beat(Survey *survey, const Check *check) {
        g_autofree char *times = g_strdup_printf("%" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT " %s",
                        check->every, check->grace, check->schedule ?: "");
        const Calendar *calendar;
        usec_t due;

        if (!is_new(survey, GAP_BEAT_NEVER_DUE, check->id, times))
                return;
        calendar = calendar_of(survey, check->schedule);
        due = usec_add(beat_expected(check, calendar, survey->now), beat_grace(check));
        if ((calendar || check->every > 0) && due > usec_add(survey->now, BEAT_HORIZON_USEC)) {
                report(survey, GAP_BEAT_NEVER_DUE, "check", check->name,
                                "check %s expects no beat within the next 5 years", check->name);
                set_field(survey, GAP_BEAT_NEVER_DUE, calendar ? "schedule" : "every");
        }
}

/* id: of the check; NULL: the cluster */
static void survey_probes(
                Survey *survey, const char *id, const char *noun, const char *name, const char *probes) {
        const size_t n = probes_count(probes);

        if (n == 0 || n > 2 || !is_new(survey, GAP_FEW_PROBES, id, probes))
                return;
        report(survey, GAP_FEW_PROBES, noun, name, "%s %s is probed by %s", id ? "check" : "each",
                        id ? name : "check",
                        n == 1 ? "only 1 node, whose bad network can cause a false DOWN"
                               : "only 2 nodes, so one bad network can prevent a verdict");
}

/* The oldest node is the one that the check meant before the cluster grew. */
static void survey_hosts(Survey *survey, const Check *check) {
        const GPtrArray *peers = survey->document->peers;
        g_autofree char *word = NULL, *remedy = NULL;

        if (!check_means_several_hosts(check, peers) || !is_new(survey, GAP_SEVERAL_HOSTS, check->id, NULL))
                return;
        word = text_shell_word(check->name);
        remedy = g_strdup_printf("choose the node, as in \"quctl check edit %s --nodes %s\"", word,
                        peer_name(peers->pdata[0]));
        report(survey, GAP_SEVERAL_HOSTS, "check", check->name,
                        "each node probes its own host for check %s, so the votes are about different "
                        "services",
                        check->name);
        set_remedy(survey, GAP_SEVERAL_HOSTS, remedy);
}

static void report_near_miss(Survey *survey, GapKind kind, const Check *check, char *text_consumed) {
        g_autofree char *text = text_consumed;

        if (text && is_new(survey, kind, check->id, text))
                report(survey, kind, "check", check->name, "check %s %s", check->name, text);
}

static void survey_near_misses(Survey *survey, const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);

        for (char **entry = entries; entry && *entry; entry++)
                report_near_miss(survey, GAP_NEAR_JSON, check, near_miss_of_json(*entry));
        report_paste(survey, "check", check->id, check->name, near_miss_of_paste(check));
}

static void survey_json(Survey *survey, const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);

        for (char **entry = entries; entry && *entry; entry++)
                if (strchr(*entry, '*') && json_entry_has_star_key(*entry) &&
                                is_new(survey, GAP_STAR_KEY, check->id, *entry))
                        report(survey, GAP_STAR_KEY, "check", check->name,
                                        "check %s looks for a key named * in '%s'", check->name, *entry);
}

/* These servers count each connection that ends before a login. */
static bool may_be_mysql(const Check *check) {
        g_autofree char *words = g_strjoin(" ", check->target ?: "", check->name ?: "", check->match, NULL);
        g_autofree char *lower = g_ascii_strdown(words, -1);

        return strstr(lower, ":3306 ") || strstr(lower, ":3307 ") || strstr(lower, "mysql") ||
               strstr(lower, "mariadb");
}

/* A node cannot read the server's setting, so the description ends the warning. */
static bool risks_lockout(const Check *check) {
        return (check->type == CHECK_TCP || check->type == CHECK_TLS) && !check->invert &&
               may_be_mysql(check) && !strstr(check->description ?: "", "max_connect_errors");
}

static bool has_unclear_login(const char *url) {
        const UrlParts likely = url_split(url, LOGIN_LIKELY);

        return likely.has_scheme && likely.host != url_split(url, LOGIN_POSSIBLE).host;
}

static void survey_target(Survey *survey, const Check *check) {
        if (risks_lockout(check) && is_new(survey, GAP_DATABASE_PORT, check->id, check->target))
                report(survey, GAP_DATABASE_PORT, "check", check->name,
                                "check %s does not log in, so MariaDB or MySQL blocks a node's host after "
                                "100 probes",
                                check->name);
        if (check->type == CHECK_HTTP && has_unclear_login(check->target ?: "") &&
                        is_new(survey, GAP_UNCLEAR_LOGIN, check->id, check->target))
                report(survey, GAP_UNCLEAR_LOGIN, "check", check->name,
                                "the URL of check %s has an @ in its path or query, which messages show",
                                check->name);
}

/* other may be NULL. It holds the check back as soon as it is down, not only after its delay. */
static void survey_dependency(Survey *survey, const Check *check, const Check *other) {
        if (!other)
                return;
        if (other->disabled && is_new(survey, GAP_DISABLED_DEPENDENCY, check->id, other->id))
                report(survey, GAP_DISABLED_DEPENDENCY, "check", check->name,
                                "check %s depends on check %s, which is disabled", check->name, other->name);
        if (!other->disabled && other->after_usec > check->after_usec &&
                        is_new(survey, GAP_DELAYED_DEPENDENCY, check->id, other->id))
                report(survey, GAP_DELAYED_DEPENDENCY, "check", check->name,
                                "check %s depends on check %s, whose DOWN waits longer, so an outage of "
                                "both is "
                                "reported late",
                                check->name, other->name);
}

/* These gaps depend on nothing but the check and the nodes. */
static void survey_settings(Survey *survey, const Check *check) {
        survey_nodes(survey, GAP_NO_PROBER, check->id, check->name, check->nodes);
        survey_probes(survey, check->id, "check", check->name, check->probes);
        survey_json(survey, check);
        survey_hosts(survey, check);
        survey_near_misses(survey, check);
        survey_target(survey, check);
        if (check->type == CHECK_BEAT)
                survey_beat(survey, check);
}

static void survey_checks(Survey *survey) {
        FOREACH (const Check, check, survey->document->checks) {
                if (check->disabled)
                        continue;
                if (!survey->has_same_peers || !g_hash_table_contains(survey->unchanged, check))
                        survey_settings(survey, check);
                for (char **tag = check->tags; tag && *tag; tag++)
                        report_near_miss(survey, GAP_NEAR_TAG, check,
                                        near_miss_of_tag(check, *tag, survey->selected));
                for (char **p = check->depends_on; p && *p; p++)
                        survey_dependency(survey, check, find_check(survey, *p));
        }
}

/* ---- alerts ---- */

/* Calendars are slow, so a change examines only the hours that it changes. */
static void survey_hours(Survey *survey, const Alert *alert) {
        const Calendar *calendar;

        if (!text_is_set(alert->hours) || !is_new(survey, GAP_PAST_HOURS, alert->id, alert->hours))
                return;
        calendar = calendar_of(survey, alert->hours);
        if (!calendar)
                report(survey, GAP_UNREADABLE_HOURS, "alert", alert->name,
                                "this node cannot read the hours of alert %s, so as master it sends at any "
                                "time",
                                alert->name);
        else if (!occurrence_exists(duty_at(alert, calendar, survey->now)))
                report(survey, GAP_PAST_HOURS, "alert", alert->name,
                                "the hours of alert %s never start again, so it reports no outage",
                                alert->name);
}

static void survey_alert(Survey *survey, const Alert *alert) {
        const EndedService *ended = ended_service_of(alert);

        survey_nodes(survey, GAP_NO_SENDER, alert->id, alert->name, alert->senders);
        survey_hours(survey, alert);
        report_paste(survey, "alert", alert->id, alert->name, near_miss_of_settings(alert));
        if (!alert->is_default)
                survey_tags(survey, "alert", alert->id, alert->name, alert->tags);
        else if (alert->tags && *alert->tags && is_new(survey, GAP_NEEDLESS_TAGS, alert->id, NULL))
                report(survey, GAP_NEEDLESS_TAGS, "alert", alert->name,
                                "alert %s is a default alert, so it also applies to checks without its tags",
                                alert->name);
        if (text_is_set(alert->ca) && g_str_has_prefix(alert->preset_origin ?: "", "http://") &&
                        is_new(survey, GAP_NEEDLESS_CA, alert->id, NULL))
                report(survey, GAP_NEEDLESS_CA, "alert", alert->name,
                                "alert %s has a CA, but sends without TLS", alert->name);
        if (!ended || !is_new(survey, GAP_ENDED_SERVICE, alert->id, ended->fate))
                return;
        report(survey, GAP_ENDED_SERVICE, "alert", alert->name, "alert %s %s", alert->name, ended->fate);
        set_remedy(survey, GAP_ENDED_SERVICE, ended->remedy);
}

/* ---- windows ---- */

static bool lists_only_disabled(Survey *survey, const Maintenance *window) {
        if (window->all || (window->tags && *window->tags))
                return false;
        for (char **p = window->checks; p && *p; p++) {
                const Check *check = find_check(survey, *p);

                if (!check || !check->disabled) /* a Document omits the checks of nodes */
                        return false;
        }
        return true;
}

static bool is_past(Survey *survey, const Maintenance *window) {
        return maintenance_is_over(window, calendar_of(survey, window->schedule), survey->now);
}

static void survey_windows(Survey *survey) {
        FOREACH (const Maintenance, window, survey->document->maintenance) {
                survey_tags(survey, "window", window->id, window->name, window->tags);
                if (lists_only_disabled(survey, window) && is_new(survey, GAP_IDLE_WINDOW, window->id, NULL))
                        report(survey, GAP_IDLE_WINDOW, "window", window->name,
                                        "window %s selects only disabled checks", window->name);
                if (is_past(survey, window) && is_new(survey, GAP_PAST_WINDOW, window->id, NULL))
                        report(survey, GAP_PAST_WINDOW, "window", window->name,
                                        "window %s is in the past and never starts", window->name);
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

                if (names && is_new(survey, GAP_ENDLESS_WINDOWS, check->id, NULL) && n++ == 0) {
                        example = check->name;
                        windows = names;
                }
        }
        if (n > 0)
                report(survey, GAP_ENDLESS_WINDOWS, NULL, NULL,
                                "the windows %s together never end, so no outage is reported for %zu %s %s",
                                windows, n, n == 1 ? "check:" : "checks, such as", example);
}

/* ---- all ---- */

static void survey_document(Survey *survey, const Document *document) {
        g_autoptr(GHashTable) tags = tags_in_use(document->checks),
                              selected = near_miss_index_tags(document);

        survey->document = document;
        survey->tags = tags;
        survey->selected = selected;
        if (document->checks && document->alerts)
                survey_coverage(survey);
        survey_node_alerts(survey);
        survey_probes(survey, /* id= */ NULL, "cluster", "probes", document->probes);
        survey_checks(survey);
        FOREACH (const Alert, alert, document->alerts)
                if (!alert->disabled)
                        survey_alert(survey, alert);
        survey_windows(survey);
        survey_endless_windows(survey);
        g_clear_pointer(&survey->checks, g_hash_table_unref);
}

/* Two versions of the cluster state share the objects that did not change. */
static GHashTable *shared_objects(const GPtrArray *a, const GPtrArray *b) {
        g_autoptr(GHashTable) in_a = g_hash_table_new(NULL, NULL);
        GHashTable *shared = g_hash_table_new(NULL, NULL);

        FOREACH (void, object, a)
                (void) g_hash_table_add(in_a, object);
        FOREACH (void, object, b)
                if (g_hash_table_contains(in_a, object))
                        (void) g_hash_table_add(shared, object);
        return shared;
}

static bool shares_all(const GPtrArray *a, const GPtrArray *b) {
        g_autoptr(GHashTable) shared = shared_objects(a, b);

        return g_hash_table_size(shared) == MAX(list_length(a), list_length(b));
}

GPtrArray *gaps_find(const Document *document, const Document *before, usec_t now) {
        g_autoptr(GHashTable)
                        known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                        calendars = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, calendar_free_item);
        g_autoptr(GHashTable) unchanged = shared_objects(before ? before->checks : NULL, document->checks);
        Survey survey = {
                .now = now,
                .learns = true,
                .known = known,
                .calendars = calendars,
                .unchanged = unchanged,
                .has_same_peers = before && shares_all(before->peers, document->peers),
        };

        if (before)
                survey_document(&survey, before);
        survey.learns = false;
        survey.gaps = g_ptr_array_new_with_free_func(gap_free);
        survey_document(&survey, document);

        for (GapKind kind = 0; kind < _GAP_KIND_MAX; kind++)
                if (survey.n[kind] > SHOWN_MAX) {
                        g_autofree char *text = survey.last[kind]->text;

                        survey.last[kind]->text = g_strdup_printf(
                                        "%s (and %u more like this)", text, survey.n[kind] - SHOWN_MAX);
                }
        return survey.gaps;
}

Diagnostic *gap_to_diagnostic(const Gap *gap, const char *field) {
        return diagnostic_new(0, 0, field, g_strdup_printf("%s; %s", gap->text, gap->remedy));
}

void gaps_warn(const Document *document, const Document *before, usec_t now, GPtrArray *warnings) {
        g_autoptr(GPtrArray) gaps = gaps_find(document, before, now);

        FOREACH (const Gap, gap, gaps)
                g_ptr_array_add(warnings, gap_to_diagnostic(gap, /* field= */ NULL));
}

size_t gaps_count_pairs(const Document *document) {
        g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        Survey survey = { .document = document, .learns = true, .known = known };

        if (document->checks && document->alerts)
                survey_coverage(&survey);
        return survey.n_pairs_before;
}
