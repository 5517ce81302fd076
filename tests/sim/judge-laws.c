/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The five laws. */

#include <stdlib.h>
#include <string.h>

#include "judge.h"

#define ROUNDING 2 /* the history counts whole seconds, at both ends of an outage */
#define ANY_LEVEL (-1)

/* NOLINTBEGIN(bugprone-macro-parentheses): it declares a variable */
#define EACH_LINE(line, evidence)                                                                           \
        for (const Line *line = (const Line *) (void *) (evidence)->lines->data,                            \
                        *end_##line = line + (evidence)->lines->len;                                        \
                        line < end_##line; line++)
/* NOLINTEND(bugprone-macro-parentheses) */

/* The laws are applied to one check or node at a time. */
typedef struct Trial {
        const Day *day;
        const Evidence *evidence;
        Watched what;
} Trial;

/* ---- mails ---- */

void evidence_add_mail(Evidence *evidence, int at, int level, const char *subject, const char *body) {
        static const char *const verbs[] = { "RECOVERED", "UNWATCHED", "DOWN", "STILL DOWN", "ACKNOWLEDGED",
                "PROBED AGAIN", "CANNOT PROBE", "NO QUORUM", "QUORUM" };
        g_autofree char *lines = g_strconcat("\n", body, NULL);

        for (size_t i = 0; i < G_N_ELEMENTS(verbs); i++)
                for (Watched what = 0; what < N_WATCHED; what++) {
                        g_autofree char *title = g_strjoin(" ", verbs[i], watched_names[what], NULL);
                        g_autofree char *start = g_strconcat("\n", title, ":", NULL);
                        const char *gathered = strstr(lines, start);
                        Line line = { at, level, verbs[i], what };

                        if (g_str_equal(subject, title))
                                line.text = g_strdelimit(g_strdup(body), "\n", '|');
                        else if (gathered)
                                line.text = g_strndup(gathered + 1, strcspn(gathered + 1, "\n"));
                        if (line.text)
                                g_array_append_val(evidence->lines, line);
                }
}

static bool says(const Line *line, const char *verb) {
        return g_str_equal(line->verb, verb);
}

static bool ends(const Line *end, const Line *news) {
        if (end->level != news->level || end < news)
                return false;
        if (says(news, "NO QUORUM")) /* one node says it for all */
                return says(end, "QUORUM");
        return end->what == news->what &&
               (says(end, "UNWATCHED") || says(end, says(news, "DOWN") ? "RECOVERED" : "PROBED AGAIN"));
}

static int ended_at(const Evidence *evidence, const Line *news) {
        EACH_LINE(line, evidence)
        if (ends(line, news))
                return line->at;
        return PLAY_MAX;
}

const Line *evidence_unended(const Evidence *evidence) {
        EACH_LINE(line, evidence) {
                const bool is_bad_news =
                                says(line, "DOWN") || says(line, "CANNOT PROBE") || says(line, "NO QUORUM");

                if (is_bad_news && ended_at(evidence, line) == PLAY_MAX)
                        return line;
        }
        return NULL;
}

/* Whether that news is the last word at some time between the two. */
static bool is_named(const Evidence *evidence, Watched what, const char *verb, int level, int from, int to) {
        EACH_LINE(line, evidence) {
                if (line->what != what || !says(line, verb) || (level != ANY_LEVEL && line->level != level))
                        continue;
                if (line->at <= to && ended_at(evidence, line) >= from)
                        return true;
        }
        return false;
}

/* ---- the truth ---- */

typedef bool (*Question)(const Trial *trial, int t);

static int count(const Trial *trial, Question holds, int from, int to) {
        int n = 0;

        for (int t = MAX(from, 0); t <= MIN(to, PLAY_MAX - 1); t++)
                n += holds(trial, t);
        return n;
}

static int count_stretches(const Trial *trial, Question holds) {
        int n = 0;

        for (int t = 1; t < PLAY_MAX; t++)
                n += holds(trial, t) && !holds(trial, t - 1);
        return n;
}

static bool is_planned(const Trial *trial, int t) {
        return trial->what == WEBSITE && (trial->day->facts[t] & IN_WINDOW);
}

static bool is_outage(const Trial *trial, int t) {
        const bool is_disabled = trial->what == WEBSITE && (trial->day->facts[t] & DISABLED);

        return day_is_down(trial->day, trial->what, t) && !is_planned(trial, t) && !is_disabled;
}

static bool lacks_quorum(const Trial *trial, int t) {
        return !day_has_quorum(trial->day, t);
}

/* The nodes work, but those that probe it cannot reach it or cannot report. */
static bool is_out_of_sight(const Trial *trial, int t) {
        const Day *day = trial->day;
        const bool needs_last_node = trial->what == (day->n_nodes == 1 ? WEBSITE : PRINTER);

        return needs_last_node && day_has_quorum(day, t) && !day_node_is_online(day, day->n_nodes - 1, t);
}

static bool is_visible_outage(const Trial *trial, int t) {
        return is_outage(trial, t) && !lacks_quorum(trial, t) && !is_out_of_sight(trial, t);
}

static bool mail_fails(const Trial *trial, int t) {
        const Day *day = trial->day;

        return (day->facts[t] & MAIL_FAILS) || (day->n_nodes == 1 && !day_node_is_online(day, 0, t));
}

static bool has_failed(const Trial *trial, int t) {
        if (trial->what >= JOB)
                return is_outage(trial, t);
        return trial->evidence->of[trial->what].probe_failed[t] && !is_planned(trial, t);
}

static bool has_node_trouble(const Trial *trial, int t) {
        return trial->day->facts[t] &
               (UPLINK_FAILS | FIRST_NODE_OFF | FIRST_NODE_BOOTS | POWER_FAILS | LINES_CHOKE);
}

/* ---- 1. No false alarm ---- */

/* How old the cause of a message can be. */
static int news_since(const Trial *trial, const Line *line) {
        return count(trial, mail_fails, 0, line->at) > 0 ? 0 : line->at - PRECISION - TO_NOTIFY;
}

static char *no_false_alarm(const Trial *trial) {
        const Evidence *evidence = trial->evidence;

        EACH_LINE(line, evidence) {
                if (line->what != trial->what)
                        continue;
                if (says(line, "DOWN") && count(trial, has_failed, news_since(trial, line), line->at) == 0)
                        return g_strdup_printf("DOWN at %d, and nothing had failed", line->at);
                if (says(line, "NO QUORUM") && count(trial, lacks_quorum, 0, line->at) == 0)
                        return g_strdup_printf("NO QUORUM at %d, and the cluster always had one", line->at);
                if (strstr(line->text, "2 of 3 nodes agree") &&
                                count(trial, has_node_trouble, 0, line->at) == 0)
                        return g_strdup_printf("a mail at %d shows dissent, and there was none", line->at);
        }
        for (int t = 0; t < PLAY_MAX; t++)
                if (evidence->of[trial->what].shown_down[t] &&
                                count(trial, has_failed, t - TO_NORMAL, t) == 0 &&
                                count(trial, has_node_trouble, t - PRECISION, t) == 0)
                        return g_strdup_printf("down on the page at %d, and nothing had failed", t);
        if (evidence->of[trial->what].page.down > 0 && count(trial, has_failed, 0, PLAY_MAX) == 0)
                return g_strdup("an outage is published, and nothing had failed");
        return NULL;
}

/* ---- 2. One story ---- */

static bool agrees_with_history(const Trial *trial, const char *duration) {
        const GArray *ended = trial->evidence->of[trial->what].ended;
        const int slack = ROUNDING * MAX(count_stretches(trial, is_visible_outage), 1);
        char *rest;
        const int n = (int) strtol(duration, &rest, 10);
        const int unit = g_str_has_prefix(rest, " s") ? 1 : g_str_has_prefix(rest, " min") ? 60 : 3600;
        const bool is_bound = strstr(rest, " or more");

        for (unsigned i = 0; i < ended->len; i++) {
                const Duration *shown = &g_array_index(ended, Duration, i);

                if (shown->is_bound == is_bound && shown->down + slack >= n * unit &&
                                shown->down - slack < (n + 1) * unit)
                        return true;
        }
        return false;
}

static char *one_story(const Trial *trial) {
        const Duration history = trial->evidence->of[trial->what].history;
        const Duration page = trial->evidence->of[trial->what].page;
        const int report = trial->evidence->of[trial->what].report;
        const int truth = count(trial, is_outage, 0, PLAY_MAX);
        const int visible = count(trial, is_visible_outage, 0, PLAY_MAX);
        const int precision = PRECISION * MAX(count_stretches(trial, is_outage),
                                                          count_stretches(trial, is_visible_outage));
        const bool is_shown = history.down > 0; /* the third law judges the others */

        EACH_LINE(line, trial->evidence) {
                const char *duration = strstr(line->text, "was down for ");

                if (line->what == trial->what && duration &&
                                !agrees_with_history(trial, duration + strlen("was down for ")))
                        return g_strdup_printf("the history has %s%d s, and %s at %d says: %s",
                                        history.is_bound ? ">=" : "", history.down, line->verb, line->at,
                                        line->text);
        }
        if (history.down != report || history.down != page.down || history.is_bound != page.is_bound)
                return g_strdup_printf("the history has %s%d s, the page %s%d s, the report %d s",
                                history.is_bound ? ">=" : "", history.down, page.is_bound ? ">=" : "",
                                page.down, report);
        if (history.down > truth + precision)
                return g_strdup_printf("%d s count as down, instead of %d s", history.down, truth);
        if (history.down < visible - precision && !history.is_bound && is_shown)
                return g_strdup_printf("only %d s of %d s count as down, and that is not called a bound",
                                history.down, visible);
        return NULL;
}

/* ---- 3. No silence ---- */

/* A dependency that has just failed has its own time to be named. */
static bool is_behind_named_dependency(const Trial *trial, int t) {
        int by = t;

        if (trial->what != WEBSITE || !trial->day->has_dependency)
                return false;
        if (day_is_down(trial->day, GATEWAY, t))
                by = mail_fails(trial, t) ? PLAY_MAX : t + level_delays[0] + TO_NOTIFY;
        return is_named(trial->evidence, GATEWAY, "DOWN", ANY_LEVEL, t, by);
}

static bool is_held(const Trial *trial, int t) {
        return is_planned(trial, t) || is_behind_named_dependency(trial, t);
}

/* The instant by which mail that is due now has arrived. A message that has failed waits for its retry. */
static int arrives_by(const Trial *trial, int trouble_began, int due) {
        int last_failure = trial->day->end;

        if (count(trial, mail_fails, trouble_began, due) == 0)
                return due;
        while (!mail_fails(trial, last_failure) && !lacks_quorum(trial, last_failure))
                last_failure--;
        return MAX(due, last_failure + RETRY_PAUSE);
}

/* The first instant at which the trouble has lasted that long, and is not named. -1: there is none. */
static int find_silence(const Trial *trial, Question is_trouble, int patience,
                bool (*is_told)(const Trial *, int from, int to)) {
        int began = 0, counts_from = 0;

        for (int t = 0; t < trial->day->end; t++) {
                if (!is_trouble(trial, t) && !is_outage(trial, t))
                        began = t;
                if (!is_trouble(trial, t))
                        counts_from = MAX(counts_from, t);
                if (is_held(trial, t))
                        counts_from = t + AFTER_HOLD;
                if (t - counts_from == patience && !is_told(trial, t, arrives_by(trial, began, t)))
                        return t;
        }
        return -1;
}

static bool outage_is_told(const Trial *trial, int from, int to) {
        return is_named(trial->evidence, trial->what, "DOWN", ANY_LEVEL, from, to);
}

static bool is_escalated(const Trial *trial, int from, int to) {
        for (int t = 0; t <= from; t++)
                if (trial->evidence->of[trial->what].acknowledged[t])
                        return true;
        return trial->day->n_levels == 1 ||
               is_named(trial->evidence, trial->what, "DOWN", /* level= */ 1, from, to);
}

static bool is_unwatched(const Trial *trial, int t) {
        return is_out_of_sight(trial, t) && !(trial->day->facts[t] & DISABLED);
}

static bool blindness_is_told(const Trial *trial, int from, int to) {
        return is_named(trial->evidence, trial->what, "CANNOT PROBE", ANY_LEVEL, from, to) ||
               is_named(trial->evidence, NODE_C, "DOWN", ANY_LEVEL, from, to);
}

static bool lost_quorum_is_told(const Trial *trial, int from, int to) {
        const bool can_send = day_node_is_online(trial->day, 2, from - TO_NOTIFY);
        const bool all_are_witnesses = trial->day->facts[from] & LINES_CHOKE;

        for (Watched node = all_are_witnesses ? NODE_A : NODE_C; node <= NODE_C; node++)
                if (is_named(trial->evidence, node, "NO QUORUM", ANY_LEVEL, from, can_send ? to : PLAY_MAX))
                        return true;
        return false;
}

static char *no_silence(const Trial *trial) {
        const int patience = level_delays[0] + TO_NOTIFY + (trial->what >= NODE_A ? NODE_SILENCE : 0);
        int t = find_silence(trial, is_visible_outage, patience, outage_is_told);

        if (t >= 0)
                return g_strdup_printf("down for %d s at %d, and no mail has named it", patience, t);
        t = find_silence(trial, is_visible_outage, patience - level_delays[0] + level_delays[1],
                        is_escalated);
        if (t >= 0)
                return g_strdup_printf("not acknowledged at %d, and the second level has no mail", t);
        t = find_silence(trial, is_unwatched, WITHOUT_VERDICT + TO_NOTIFY, blindness_is_told);
        if (t >= 0)
                return g_strdup_printf("not watched at %d, and no mail says so", t);
        if (trial->what == NODE_C && trial->day->n_nodes > 1)
                t = find_silence(trial, lacks_quorum, WITHOUT_QUORUM + TO_NOTIFY, lost_quorum_is_told);
        if (t >= 0)
                return g_strdup_printf("no quorum at %d, and no mail says so", t);
        if (trial->what == JOB && count(trial, is_outage, 0, PLAY_MAX) > 0 &&
                        !outage_is_told(trial, 0, PLAY_MAX))
                return g_strdup("it has reported a failure, and no mail has named it");
        return NULL;
}

/* ---- 4. No needless waking ---- */

/* Since the first level was last told that all is well. Late mail does not show when that was. */
static int unacknowledged_trouble(const Trial *trial, int until) {
        bool is_acknowledged = false;
        int from = 0, n = 0;

        EACH_LINE(line, trial->evidence)
        if (line->what == trial->what && line->level == 0 && says(line, "RECOVERED") && line->at <= until &&
                        count(trial, mail_fails, 0, until) == 0)
                from = line->at;
        for (int t = from; t <= until; t++) {
                is_acknowledged |= trial->evidence->of[trial->what].acknowledged[t];
                is_acknowledged &= is_outage(trial, t) || is_planned(trial, t);
                n += is_outage(trial, t) && !is_acknowledged;
        }
        return n;
}

static char *no_needless_waking(const Trial *trial) {
        const int precision = PRECISION * count_stretches(trial, is_outage);

        EACH_LINE(line, trial->evidence) {
                const bool is_its_down = line->what == trial->what && says(line, "DOWN");
                const bool is_its_effect =
                                trial->what == NODE_C && line->what == PRINTER && says(line, "CANNOT PROBE");
                int trouble;

                if (line->level == 0 || !(is_its_down || is_its_effect))
                        continue;
                trouble = unacknowledged_trouble(trial, line->at);
                if (trouble + precision < level_delays[line->level])
                        return g_strdup_printf(
                                        "level %d gets %s at %d, after %d s of unacknowledged trouble",
                                        line->level + 1, line->verb, line->at, trouble);
                if (!is_named(trial->evidence, trial->what, "DOWN", line->level - 1, 0,
                                    arrives_by(trial, 0, line->at)))
                        return g_strdup_printf(
                                        "level %d is told before level %d", line->level + 1, line->level);
        }
        return NULL;
}

/* ---- 5. Back to normal ---- */

static char *back_to_normal(const Trial *trial) {
        const Line *unended = evidence_unended(trial->evidence);

        if (!trial->evidence->of[trial->what].is_normal)
                return g_strdup("not shown as up two minutes after the last fault");
        if (unended && unended->what == trial->what)
                return g_strdup_printf("%s at %d gets no end", unended->verb, unended->at);
        return NULL;
}

GPtrArray *laws_broken(const Day *day, const Evidence *evidence) {
        static char *(*const laws[])(const Trial *) = { no_false_alarm, one_story, no_silence,
                no_needless_waking, back_to_normal };
        const Watched end = day->n_nodes > 1 ? N_WATCHED : NODE_A;
        GPtrArray *sentences = g_ptr_array_new_with_free_func(g_free);

        for (size_t i = 0; i < G_N_ELEMENTS(laws); i++)
                for (Watched what = 0; what < end; what++) {
                        g_autofree char *breach = laws[i](&(Trial){ day, evidence, what });

                        if (breach)
                                g_ptr_array_add(sentences, g_strdup_printf("law %zu: %s: %s", i + 1,
                                                                           watched_names[what], breach));
                }
        return sentences;
}
