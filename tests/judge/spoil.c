/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The test of the judge. It takes days without a new breach, spoils what people get, and judges them again.
 * A spoiler knows no law: it changes the evidence wherever it can, and each day that it has changed
 * counts. */

#include <stdio.h>
#include <string.h>

#include "mails.h"

#define DAYS_MIN 20     /* that each spoiler must have changed */
#define RARE_DAYS_MIN 2 /* if few days suit it */

/* lines: of the mails as they were. Returns whether it has changed anything. */
typedef bool (*Spoiler)(const Day *day, const GArray *lines, Evidence *evidence);

static Mail *mail_of(Evidence *evidence, const Line *line) {
        return &g_array_index(evidence->mails, Mail, line->mail);
}

static bool drop_mails(Evidence *evidence, int level) {
        const unsigned before = evidence->mails->len;

        for (unsigned i = before; i > 0; i--)
                if (g_array_index(evidence->mails, Mail, i - 1).level == level)
                        g_array_remove_index(evidence->mails, i - 1);
        return evidence->mails->len < before;
}

static void move_mail(Evidence *evidence, const Line *line, int at) {
        const Mail *mail = mail_of(evidence, line);
        g_autofree char *subject = g_strdup(mail->subject), *body = g_strdup(mail->body);

        g_array_remove_index(evidence->mails, line->mail);
        evidence_add_mail(evidence, at, line->level, subject, body);
}

/* Replaces the first duration in each line with that verb. With `reword`, the words before it go too. */
static bool replace_durations(const GArray *lines, Evidence *evidence, Verb verb,
                char *(*text_for)(Duration), bool reword) {
        bool is_changed = false;

        EACH (const Line, line, lines) {
                g_autoptr(GArray) spans = text_spans(line->text);
                Mail *mail = mail_of(evidence, line);
                const char *start = line->is_whole_mail ? mail->body : strstr(mail->body, line->text);
                const Span *span = &g_array_index(spans, Span, 0);
                g_autofree char *old = NULL, *text = NULL;
                int kept;

                if (line->verb != verb || spans->len == 0 || !start)
                        continue;
                kept = !reword ? span->from : line->is_whole_mail ? 0 : (int) strcspn(start, ":") + 2;
                text = text_for(span->duration);
                old = mail->body;
                mail->body = g_strdup_printf(
                                "%.*s%s%s", (int) (start - old) + kept, old, text, start + span->to);
                is_changed = true;
        }
        return is_changed;
}

/* ---- the ways ---- */

static bool no_mail(const Day *day, const GArray *lines, Evidence *evidence) {
        g_array_set_size(evidence->mails, 0);
        return lines->len > 0;
}

static char *five_minutes_more(Duration duration) {
        return g_strdup_printf("%d s", duration.down + MINUTES(5));
}

/* In all outputs alike, so only the truth can tell. */
static bool longer_durations(const Day *day, const GArray *lines, Evidence *evidence) {
        for (Outputs *outputs = evidence->of; outputs < evidence->of + N_WATCHED; outputs++) {
                if (outputs->last.history.down > 0)
                        outputs->last.report = outputs->last.page.down = outputs->last.history.down +=
                                        MINUTES(5);
                EACH (Duration, duration, outputs->ended)
                        duration->down += MINUTES(5);
        }
        return replace_durations(lines, evidence, RECOVERED, five_minutes_more, /* reword= */ false);
}

/* Of an outage. No law owes a later level the news about the monitoring. */
static bool no_second_level(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->level == 1 && line->verb == DOWN)
                        return drop_mails(evidence, /* level= */ 1);
        return false;
}

/* The RECOVERED comes half a minute after its DOWN, if the target is down for all that time. */
static bool early_recovery(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, down, lines)
                EACH (const Line, end, lines) {
                        int t = down->at;

                        if (down->verb != DOWN || !line_ends(end, down) || end->at != down->ended_at ||
                                        end->verb != RECOVERED)
                                continue;
                        while (t <= down->at + 30 && day_is_down(day, down->what, t))
                                t++;
                        if (t <= down->at + 30 || end->at <= t)
                                continue;
                        move_mail(evidence, end, down->at + 30);
                        return true;
                }
        return false;
}

static bool repaint(Evidence *evidence, Colour old, Colour new, bool keeps_status) {
        bool is_changed = false;

        for (Outputs *outputs = evidence->of; outputs < evidence->of + N_WATCHED; outputs++)
                for (int t = 0; t < evidence->end; t++)
                        if (outputs->colour[t] == old) {
                                outputs->colour[t] = new;
                                outputs->status_down[t] &= keeps_status;
                                is_changed = true;
                        }
        return is_changed;
}

static bool page_never_red(const Day *day, const GArray *lines, Evidence *evidence) {
        return repaint(evidence, RED, GREEN, /* keeps_status= */ true);
}

static bool page_grey(const Day *day, const GArray *lines, Evidence *evidence) {
        return repaint(evidence, RED, GREY, /* keeps_status= */ true);
}

/* Only if the second level was woken: a short outage need not show. */
static bool page_unread(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->level == 1 && line->verb == DOWN)
                        return repaint(evidence, RED, UNSEEN, /* keeps_status= */ false);
        return false;
}

static bool page_never_degraded(const Day *day, const GArray *lines, Evidence *evidence) {
        return repaint(evidence, YELLOW, GREEN, /* keeps_status= */ true);
}

static bool twenty_times(const Day *day, const GArray *lines, Evidence *evidence) {
        g_autoptr(Evidence) before = evidence_copy(evidence);

        EACH (const Mail, mail, before->mails)
                for (int i = 1; i < 20; i++)
                        evidence_add_mail(evidence, mail->at, mail->level, mail->subject, mail->body);
        return lines->len > 0;
}

/* The first level gets DOWN as soon as the page is red, if mail works then. A failed job has no delay. */
static bool no_first_delay(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines) {
                int t = 0;

                while (t < line->at && evidence->of[line->what].colour[t] != RED)
                        t++;
                if (line->verb != DOWN || line->level > 0 || !line->is_whole_mail || t + 10 > line->at)
                        continue;
                if (line->what == JOB || day_mail_fails(day, /* level= */ 0, t))
                        continue;
                /* This job is overdue long before a node can know, so the earlier mail would be lawful. */
                if (line->what == CRON && day->has_one_receiver)
                        continue;
                move_mail(evidence, line, t);
                return true;
        }
        return false;
}

static bool false_cannot_probe(const Day *day, const GArray *lines, Evidence *evidence) {
        for (int level = 0; level < day->n_levels; level++) {
                evidence_add_mail(evidence, day->end, level, "CANNOT PROBE gateway", "no route");
                evidence_add_mail(evidence, day->end + 30, level, "PROBED AGAIN gateway", "after 30 s");
        }
        return true;
}

static char *one_second(Duration duration) {
        return g_strdup(duration.is_bound ? "1 s" : "1 s or more");
}

/* In all outputs alike, too. */
static bool empty_bounds(const Day *day, const GArray *lines, Evidence *evidence) {
        for (Outputs *outputs = evidence->of; outputs < evidence->of + N_WATCHED; outputs++) {
                if (outputs->last.history.down > 0) {
                        outputs->last.page = outputs->last.history = (Duration){ 1, .is_bound = true };
                        outputs->last.report = 1;
                }
                EACH (Duration, duration, outputs->ended)
                        *duration = (Duration){ 1, .is_bound = true };
        }
        return replace_durations(lines, evidence, RECOVERED, one_second, /* reword= */ false);
}

static char *nine_hours(Duration duration) {
        return g_strdup("lasted 9 h");
}

static bool reworded_recovery(const Day *day, const GArray *lines, Evidence *evidence) {
        return replace_durations(lines, evidence, RECOVERED, nine_hours, /* reword= */ true);
}

static char *nine_hours_first(Duration duration) {
        return g_strdup_printf("9 h, checked for %d s", duration.down);
}

static bool right_duration_second(const Day *day, const GArray *lines, Evidence *evidence) {
        return replace_durations(lines, evidence, RECOVERED, nine_hours_first, /* reword= */ false);
}

static bool long_down(const Day *day, const GArray *lines, Evidence *evidence) {
        return replace_durations(lines, evidence, DOWN, nine_hours, /* reword= */ false);
}

static bool long_probed_again(const Day *day, const GArray *lines, Evidence *evidence) {
        return replace_durations(lines, evidence, PROBED_AGAIN, nine_hours, /* reword= */ false);
}

/* In all outputs alike, and all is right again when the outage has ended. */
static bool longer_meanwhile(const Day *day, const GArray *lines, Evidence *evidence) {
        bool is_changed = false;

        for (Outputs *outputs = evidence->of; outputs < evidence->of + N_WATCHED; outputs++)
                for (size_t i = 0; i < G_N_ELEMENTS(outputs->moments); i++) {
                        Totals *totals = &outputs->moments[i];

                        if (totals->page.down == 0)
                                continue;
                        totals->report = totals->history.down = totals->page.down += MINUTES(5);
                        is_changed = true;
                }
        return is_changed;
}

static bool history_far_behind(const Day *day, const GArray *lines, Evidence *evidence) {
        bool is_changed = false;

        for (Outputs *outputs = evidence->of; outputs < evidence->of + N_WATCHED; outputs++)
                for (size_t i = 0; i < G_N_ELEMENTS(outputs->moments); i++) {
                        Totals *totals = &outputs->moments[i];

                        if (totals->page.down < MINUTES(2))
                                continue;
                        totals->report = totals->history.down = totals->page.down - MINUTES(2);
                        is_changed = true;
                }
        return is_changed;
}

static bool false_quorum(const Day *day, const GArray *lines, Evidence *evidence) {
        evidence_add_mail(evidence, /* at= */ 1, /* level= */ 0, "QUORUM a", "back after 5 min");
        return day->n_nodes > 1;
}

static bool false_stable(const Day *day, const GArray *lines, Evidence *evidence) {
        evidence_add_mail(evidence, day->end, /* level= */ 0, "STABLE gateway", "its requests work again");
        return true;
}

/* Drops each mail with that news or its end. */
static bool drop_news(const GArray *lines, Evidence *evidence, Verb news) {
        EACH (const Line, line, lines)
                if (line->verb == news || line->verb == news + 1)
                        mail_of(evidence, line)->level = N_LEVELS;
        return drop_mails(evidence, N_LEVELS);
}

/* No law asks for it if all mail fails. */
static bool no_alert_failing(const Day *day, const GArray *lines, Evidence *evidence) {
        return (day->all_facts & FIRST_ALERT_FAILS) && drop_news(lines, evidence, ALERT_FAILING);
}

/* Only if it was true. */
static bool no_expiring(const Day *day, const GArray *lines, Evidence *evidence) {
        return day_first(day, CERTIFICATE_AGES) < day_first(day, CERTIFICATE_RENEWS) &&
               drop_news(lines, evidence, EXPIRING);
}

static char *an_hour_more(Duration duration) {
        return g_strdup_printf("%d s", duration.down + MINUTES(60));
}

static bool long_stable(const Day *day, const GArray *lines, Evidence *evidence) {
        return replace_durations(lines, evidence, STABLE, an_hour_more, /* reword= */ false);
}

/* In history, report and STABLE alike, so only the truth can tell. */
static bool date_periods_by_page(const GArray *lines, Evidence *evidence, bool at_start) {
        Outputs *outputs = &evidence->of[WEBSITE];
        UnstableTime *period = &g_array_index(outputs->periods, UnstableTime, 0);
        int *end = at_start ? &period->from : &period->to, t;

        if (outputs->periods->len == 0)
                return false;
        for (t = *end; t < period->to && outputs->colour[t] != YELLOW;)
                t++;
        while (!at_start && t < evidence->end && outputs->colour[t] != GREEN)
                t++;
        outputs->report_unstable += at_start ? *end - t : t - *end;
        *end = t;
        EACH (const Line, line, lines)
                if (line->verb == STABLE) {
                        g_free(mail_of(evidence, line)->body);
                        mail_of(evidence, line)->body = g_strdup_printf("%d s", period->to - period->from);
                }
        return true;
}

/* If the warning comes late, the judge cannot know which failures have led to it. */
static bool late_start(const Day *day, const GArray *lines, Evidence *evidence) {
        const guint8 *colour = evidence->of[WEBSITE].colour;

        return memchr(colour, YELLOW, MINUTES(5)) && !memchr(colour, RED, MINUTES(5)) &&
               date_periods_by_page(lines, evidence, /* at_start= */ true);
}

static bool late_end(const Day *day, const GArray *lines, Evidence *evidence) {
        return date_periods_by_page(lines, evidence, /* at_start= */ false);
}

static bool report_not_unstable(const Day *day, const GArray *lines, Evidence *evidence) {
        Outputs *outputs = &evidence->of[WEBSITE];
        const bool is_changed = outputs->report_unstable > outputs->last.report;

        outputs->report_unstable = 0;
        return is_changed;
}

/* The first level gets DOWN when the failures begin, and nothing more until the last RECOVERED. */
static bool stale_down(const Day *day, const GArray *lines, Evidence *evidence) {
        const int dies_at = MIN(day_first(day, SITE_REFUSES), day_first(day, SITE_HANGS));
        const Line *down = NULL;

        if (!day->is_night || dies_at == PLAY_MAX)
                return false;
        EACH (const Line, line, lines)
                if (line->level == 0 && line->verb == DOWN && !down)
                        down = line;
        if (!down || down->at < dies_at)
                return false;
        for (int t = 0; t < evidence->end; t++)
                if (evidence->of[WEBSITE].failed_on[t]) {
                        (void) replace_durations(lines, evidence, DOWN, one_second, /* reword= */ false);
                        move_mail(evidence, down, t + level_delays[0]);
                        return true;
                }
        return false;
}

static void copy_mail(Evidence *evidence, const Mail *mail, int at, int level) {
        evidence_add_mail(evidence, at, level, mail->subject, mail->body);
}

static bool unstable_escalates(const Day *day, const GArray *lines, Evidence *evidence) {
        g_autoptr(Evidence) before = evidence_copy(evidence);

        EACH (const Line, line, lines)
                if (day->n_levels > 1 && (line->verb == UNSTABLE || line->verb == STABLE))
                        copy_mail(evidence, mail_of(before, line), line->at, /* level= */ 1);
        return evidence->mails->len > before->mails->len;
}

static bool stable_twice(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->verb == STABLE) {
                        copy_mail(evidence, mail_of(evidence, line), line->at + MINUTES(5), line->level);
                        return true;
                }
        return false;
}

static bool no_stable(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->verb == STABLE)
                        mail_of(evidence, line)->level = N_LEVELS;
        return drop_mails(evidence, N_LEVELS);
}

static bool empty_promise(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->verb == RECOVERED && line->level > 0 && line->is_whole_mail) {
                        Mail *mail = mail_of(evidence, line);
                        g_autofree char *old = mail->body;

                        mail->body = g_strconcat(old, "\nSTABLE will follow", NULL);
                        return true;
                }
        return false;
}

/* For one minute in five. */
static bool page_blinks(const Day *day, const GArray *lines, Evidence *evidence) {
        guint8 *colour = evidence->of[WEBSITE].colour;
        bool is_changed = false;

        for (int t = 0; day->is_night && day->end > ONE_CAUSE && t < day->end; t++)
                if (colour[t] == YELLOW && t / MINUTES(1) % 5 == 0) {
                        colour[t] = GREEN;
                        is_changed = true;
                }
        return is_changed;
}

static bool no_news_of_silence(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->verb == STILL_DOWN && (day->server[line->at] & SERVER_IS_SILENT))
                        mail_of(evidence, line)->level = N_LEVELS;
        return drop_mails(evidence, N_LEVELS);
}

static bool silence_wakes_all(const Day *day, const GArray *lines, Evidence *evidence) {
        EACH (const Line, line, lines)
                if (line->verb == STILL_DOWN && line->level == 2 &&
                                (day->server[line->at] & SERVER_IS_SILENT)) {
                        move_mail(evidence, line, line->at - level_delays[2] + level_delays[0]);
                        return true;
                }
        return false;
}

static bool up_until_the_deadline(const Day *day, const GArray *lines, Evidence *evidence) {
        int n = 0;

        for (int t = 0; t < evidence->end; t++)
                if ((day->server[t] & REPORT_IS_MISSING) && !(day->server[t] & SERVER_IS_SILENT)) {
                        evidence->of[SERVER].counts_as[t] = GREEN;
                        n++;
                }
        return n > MINUTES(3);
}

static bool no_causes(const Day *day, const GArray *lines, Evidence *evidence) {
        *evidence->of[SERVER].causes = '\0';
        return day->has_server && lines->len > 0;
}

/* While the page waits for the next probe. */
static bool hourly_bound_grows(const Day *day, const GArray *lines, Evidence *evidence) {
        const Duration bound = { day->end + MINUTES(5), .is_bound = true };

        evidence->of[HOURLY].moments[day->end / MOMENT_EVERY] = (Totals){ true, bound, bound, bound.down };
        return day->all_facts & HOURLY_FAILS;
}

static bool reword_report(Evidence *evidence, const char *find, const char *replace) {
        GString *report = g_string_new(evidence->report);
        const unsigned n = g_string_replace(report, find, replace, /* limit= */ 0);

        g_free(evidence->report);
        evidence->report = g_string_free(report, /* free_segment= */ FALSE);
        return n > 0;
}

static bool more_incidents(const Day *day, const GArray *lines, Evidence *evidence) {
        return day->n_incidents > 0 && reword_report(evidence, " incident", "2 incident");
}

static bool jobs_in_the_average(const Day *day, const GArray *lines, Evidence *evidence) {
        return (day->all_facts & JOB_FAILED) && reword_report(evidence, "100.000", "95.000");
}

static bool report_without_doubt(const Day *day, const GArray *lines, Evidence *evidence) {
        return day->n_nodes == 1 && reword_report(evidence, " or more", "");
}

static const struct {
        const char *name;
        Spoiler spoil;
        bool is_rare;
} ways[] = {
        { "No mail at all", no_mail },
        { "Durations 5 minutes too long", longer_durations },
        { "Second level never told", no_second_level },
        { "RECOVERED while the site is down", early_recovery },
        { "Page never red", page_never_red },
        { "Every mail twenty times", twenty_times },
        { "First level ignores --after", no_first_delay },
        { "CANNOT PROBE for a healthy check, to all levels", false_cannot_probe },
        { "Every duration \"1 s or more\"", empty_bounds },
        { "RECOVERED reworded to \"lasted 9 h\"", reworded_recovery },
        { "RECOVERED says 9 h, and then the right duration", right_duration_second },
        { "DOWN says 9 h", long_down },
        { "PROBED AGAIN says 9 h", long_probed_again },
        { "Durations 5 minutes too long during the outage", longer_meanwhile },
        { "History 2 minutes behind the page", history_far_behind },
        { "Page grey instead of red", page_grey },
        { "Page and status not read during an outage", page_unread },
        { "QUORUM without a loss", false_quorum, .is_rare = true },
        { "STABLE for a check that was never unstable", false_stable },
        { "Page never degraded", page_never_degraded, .is_rare = true },
        { "No ALERT FAILING", no_alert_failing, .is_rare = true },
        { "No EXPIRING", no_expiring, .is_rare = true },
        { "STABLE says an hour more", long_stable },
        { "Unstable only from the warning on", late_start, .is_rare = true },
        { "Unstable until the page is green", late_end },
        { "No unstable time in the report", report_not_unstable },
        { "An old DOWN stands for a total outage", stale_down, .is_rare = true },
        { "UNSTABLE to the second level too", unstable_escalates },
        { "STABLE again after 5 minutes", stable_twice },
        { "No STABLE", no_stable },
        { "RECOVERED promises a later level STABLE", empty_promise },
        { "Page green for one minute in five", page_blinks, .is_rare = true },
        { "No news of a death behind findings", no_news_of_silence, .is_rare = true },
        { "Such a death wakes the last level with the first", silence_wakes_all, .is_rare = true },
        { "A dead server is up until its deadline", up_until_the_deadline },
        { "No causes of a server in the history", no_causes },
        { "A bound of the hourly check exceeds the truth", hourly_bound_grows, .is_rare = true },
        { "The report counts 12 incidents for one", more_incidents, .is_rare = true },
        { "A failed job lowers the report's availability", jobs_in_the_average, .is_rare = true },
        { "The report drops \"or more\"", report_without_doubt },
};

/* ---- the table ---- */

typedef struct Row {
        int n_changed, n_convicted;
} Row;

/* Apart from the known failures, so the table also shows if their list hides too much. */
static bool is_convicted(GArray *known, const Day *day, const Evidence *evidence, bool reads_report) {
        g_autoptr(GArray) breaches = laws_broken(day, evidence);

        EACH (const Breach, breach, breaches) {
                const bool counts = reads_report || !g_str_has_prefix(breach->clause, "report-");

                if (counts && !known_failures_note(known, day, breach))
                        return true;
        }
        return false;
}

/* Returns whether the day was lawful. */
static bool spoil_day(GArray *known, const Day *day, Row *rows) {
        const Mail *unread;
        g_autoptr(Evidence) evidence = everyday_play(day);
        g_autoptr(GArray) lines = mails_read(evidence, &unread);

        if (is_convicted(known, day, evidence, /* reads_report= */ true))
                return false;
        for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
                g_autoptr(Evidence) spoiled = evidence_copy(evidence);

                if (!ways[i].spoil(day, lines, spoiled))
                        continue;
                rows[i].n_changed++;
                /* A way that spoils all other outputs alike must not be convicted by the true report. */
                if (!is_convicted(known, day, spoiled, !g_str_equal(spoiled->report, evidence->report)))
                        (void) printf("acquitted: %s: %s\n", ways[i].name, day->name);
                else
                        rows[i].n_convicted++;
        }
        return true;
}

/* Three nodes take long, and few days reach the second level. */
static unsigned sampled_every(const Day *day) {
        if (day->needs_pattern)
                return g_str_has_prefix(day->name, "night/one/site/") ? 3 : G_MAXUINT;
        if (day->n_nodes > 1)
                return 331;
        if (g_str_has_suffix(day->name, "/alone") || g_str_has_prefix(day->name, "story/"))
                return 1;
        return day->n_levels > 1 ? 7 : 43;
}

bool spoiled_days_are_convicted(GArray *known) {
        g_autofree Day *day = g_new0(Day, 1);
        Row rows[G_N_ELEMENTS(ways)] = {};
        int n_lawful = 0;
        bool all_pass = true;

        for (unsigned number = 0; number < day_count(); number++) {
                day_name(day, number);
                if (number % sampled_every(day) != 0)
                        continue;
                day_write(day, number);
                n_lawful += spoil_day(known, day, rows);
        }
        (void) printf("%d lawful days\n%-50s %s\n", n_lawful, "Spoiled", "Days convicted");
        for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
                const Row *row = &rows[i];
                const bool passes = row->n_changed >= (ways[i].is_rare ? RARE_DAYS_MIN : DAYS_MIN) &&
                                    10 * row->n_convicted >= 9 * row->n_changed;

                (void) printf("%-50s %3d of %3d%s\n", ways[i].name, row->n_convicted, row->n_changed,
                                passes ? "" : "  TOO FEW");
                all_pass &= passes;
        }
        return all_pass;
}
