/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "truth.h"

#define NODE_FAULTS                                                                                         \
        (UPLINK_FAILS | FIRST_NODE_OFF | FIRST_NODE_BOOTS | FIRST_NODE_PAUSED | LAST_NODE_OFF |             \
                        FIRST_NODE_DEAD | POWER_FAILS | LINES_CHOKE | TUNNEL_FAILS)
#define ONE_ROUND 16 /* a timeout, and the pauses around it */

int count(const Trial *trial, unsigned traits, int from, int to) {
        int n = 0;

        for (int t = MAX(from, 0); t <= MIN(to, trial->end - 1); t++)
                n += (trial->traits[t] & traits) != 0;
        return n;
}

int count_stretches(const Trial *trial, unsigned traits, int from, int to) {
        int n = 0;

        for (int t = MAX(from, 0); t <= MIN(to, trial->end - 1); t++)
                n += is(trial, traits, t) && (t == from || !is(trial, traits, t - 1));
        return n;
}

/* ---- mail ---- */

/* A mail that has failed waits for its retry, and later mails wait behind it. If the server fails from 100
 * to 160, it may be tried again 120 s later, so what is due from 100 to 330 arrives by 330. A further
 * failure or a lost quorum before that prolongs the same delay. */
static void find_arrivals(Trial *trial, int level) {
        const Day *day = trial->day;
        int *arrives_by = trial->arrives_by[level];

        for (int began = 0; began < trial->end;) {
                int cleared = began;

                for (int t = began; t <= cleared && t < trial->end; t++)
                        if (day_mail_fails(day, level, t) || (t > began && !day_has_quorum(day, t)))
                                cleared = t + MIN(2 * (t - began) + TO_NOTIFY, RETRY_PAUSE);
                while (began <= cleared && began < trial->end)
                        arrives_by[began++] = cleared;
        }
}

void trial_find_arrivals(Trial *trial) {
        for (int level = 0; level < trial->day->n_levels; level++)
                find_arrivals(trial, level);
}

int written_from(const Trial *trial, const Line *line) {
        int t = line->at;

        while (t > 0 && trial->arrives_by[line->level][t - 1] >= line->at)
                t--;
        return t;
}

/* ---- traits ---- */

static bool is_out_of_sight(const Trial *trial, int t) {
        const Day *day = trial->day;
        const bool needs_uplink = trial->what == WEBSITE || trial->what == HOURLY || trial->what == CRON;

        if (!day_has_quorum(day, t))
                return false;
        if (trial->what == SERVER) /* until its deadline, nothing is missing */
                return (day->server[t] & day->server[MAX(t - SERVER_GRACE, 0)] & REPORT_IS_MISSING) &&
                       !day_node_is_linked(day, day_cron_node(day), t);
        if (day->n_nodes > 1 && trial->what == CRON) /* likewise */
                return (day->facts[t] & CRON_OVERDUE) && !day_node_is_linked(day, day_cron_node(day), t);
        if (day->n_nodes > 1)
                return trial->what == PRINTER && !day_node_is_linked(day, 2, t);
        return needs_uplink ? !day_node_is_online(day, 0, t)
                            : trial->what < JOB && (day->facts[t] & FIRST_NODE_BOOTS);
}

static unsigned traits_of(const Trial *trial, int t) {
        const unsigned facts = trial->day->facts[t], site = trial->what == WEBSITE ? facts : 0;
        unsigned traits = 0;

        traits |= day_is_down(trial->day, trial->what, t) ? IS_DOWN : 0;
        traits |= (facts & IN_WINDOW) && trial->what == day_window_covers(trial->day) ? IS_PLANNED : 0;
        traits |= site & DISABLED ? IS_DISABLED : 0;
        traits |= day_is_flaky(trial->day, trial->what, t) ? IS_FLAKY : 0;
        traits |= day_has_quorum(trial->day, t) ? 0 : NO_MAJORITY;
        traits |= is_out_of_sight(trial, t) ? OUT_OF_SIGHT : 0;
        traits |= facts & NODE_FAULTS ? NODE_TROUBLE : 0;
        if ((traits & IS_DOWN) && !(traits & (IS_PLANNED | IS_DISABLED)))
                traits |= traits & IS_BLIND ? IS_OUTAGE : IS_OUTAGE | IS_VISIBLE;
        if (trial->what >= JOB ? traits & IS_OUTAGE : trial->outputs->failed_on[t] && !(traits & IS_PLANNED))
                traits |= HAS_FAILED;
        return traits;
}

/* An overdue beat is the job's fault only if it has skipped a run while a node could take the beat. And once
 * the nodes were away, they cannot know that before the job has had its whole time again. */
static void excuse_cron(Trial *trial) {
        bool has_skipped = false;
        int known_from = 0;

        for (int t = 0; t < trial->end; t++) {
                if (is(trial, IS_BLIND, t))
                        known_from = t + CRON_EVERY + CRON_GRACE + PRECISION;
                else if (t % CRON_EVERY == 0)
                        has_skipped = trial->day->facts[t] & CRON_SKIPS;
                if (!has_skipped)
                        trial->traits[t] &= ~(IS_DOWN | IS_OUTAGE | HAS_FAILED);
                if (!has_skipped || t < known_from)
                        trial->traits[t] &= ~IS_VISIBLE;
        }
}

/* While no node takes reports, the nodes cannot know whether a finding lasts. */
static void add_server_traits(Trial *trial) {
        const Day *day = trial->day;

        for (int t = 0; t < trial->end; t++) {
                if (!day_node_is_linked(day, day_cron_node(day), t))
                        trial->traits[t] &= ~IS_VISIBLE;
                if ((day->server[t] & (FINDINGS | SERVER_IS_DEAD)) && !is(trial, IS_PLANNED, t))
                        trial->traits[t] |= IS_BROKEN;
        }
}

static void find_unconfirmed(Trial *trial) {
        bool will_be_missing = false;

        for (int t = trial->end - 1; t >= 0; t--) {
                /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): a trial ends within PLAY_MAX */
                const unsigned facts = trial->day->server[t];
                /* While the cluster is away, and until the next look, a missing report says nothing. */
                const bool is_missed = (facts & REPORT_IS_MISSING) &&
                                       count(trial, NO_MAJORITY, t - SERVER_LOOK, t) == 0;

                will_be_missing = !(facts & SERVER_REPORTS) && (will_be_missing || is_missed);
                if (will_be_missing && (facts & HAS_REPORTED_FINDINGS) && !(facts & SERVER_IS_SILENT))
                        trial->traits[t] |= IS_UNCONFIRMED;
        }
}

/* An acknowledgement covers its incident. That is over when the target is up and RECOVERED has arrived, or
 * when it has been calm for long. */
static void find_acknowledged(Trial *trial) {
        int acknowledged_at = -1, down_at = 0;

        for (int t = 0; t < trial->end; t++) {
                if (trial->outputs->acknowledged[t])
                        acknowledged_at = t;
                if (is(trial, IS_DOWN | IS_FLAKY | IS_BLIND, t))
                        down_at = t;
                if (acknowledged_at < 0)
                        continue;
                EACH (const Line, line, trial->lines)
                        if (line->verb == RECOVERED && line->at == t && written_from(trial, line) > down_at)
                                acknowledged_at = -1;
                if (t > down_at + CALM)
                        acknowledged_at = -1;
                if (acknowledged_at >= 0)
                        trial->traits[t] |= IS_ACKNOWLEDGED;
        }
}

/* Such an outage begins with the failures that have led to the red page, and ends with that page. */
static void find_seeming_outages(Trial *trial) {
        int later = PLAY_MAX * 2; /* the next red second, or the next of these failures */
        Colour shown = GREEN;

        for (int t = trial->end - 1; t >= 0; t--) {
                shown = trial->outputs->colour[t] ?: shown;
                if (shown == RED || (trial->outputs->failed_on[t] && later - t <= ONE_ROUND))
                        later = t;
                if (later - t <= ONE_ROUND && is(trial, IS_FLAKY, t))
                        trial->traits[t] |= SEEMS_DOWN;
        }
}

void trial_find_traits(Trial *trial) {
        for (int t = 0; t < trial->end; t++)
                trial->traits[t] = traits_of(trial, t);
        if (trial->what == CRON)
                excuse_cron(trial);
        if (trial->what == SERVER) {
                add_server_traits(trial);
                find_unconfirmed(trial);
        }
        if (day_is_ever_flaky(trial->day, trial->what))
                find_seeming_outages(trial);
        find_acknowledged(trial);
}

/* ---- what the clauses share ---- */

bool is_named(const Trial *trial, Watched what, Verb verb, int level, int from, int to) {
        EACH (const Line, line, trial->all_lines) {
                if (line->what != what || line->verb != verb || (level != ANY_LEVEL && line->level != level))
                        continue;
                if (line->at <= to && line->ended_at >= from)
                        return true;
        }
        return false;
}

char *accuse(const Line *line, const char *charge) {
        return g_strdup_printf("level %d gets %s at %d, %s: %s", line->level + 1, verb_names[line->verb],
                        line->at, charge, line->text);
}

bool first_span(const Line *line, Span *ret) {
        g_autoptr(GArray) spans = text_spans(line->text);

        EACH (const Span, span, spans) {
                g_autofree char *before = g_strndup(line->text, span->from);

                /* A check's own gap can precede the time down that it shares with others. */
                if (line->verb == DOWN && g_str_has_suffix(before, "not observed for "))
                        continue;
                /* The DOWN of a relapse says how long its RECOVERED will wait. */
                if (line->verb == DOWN && g_str_has_suffix(before, "once it has been up for "))
                        continue;
                *ret = *span;
                return true;
        }
        return false;
}

bool is_majority(const Trial *trial, unsigned nodes) {
        return 2 * __builtin_popcount(nodes) > trial->day->n_nodes;
}

unsigned nodes_failed(const Trial *trial, int from, int to) {
        unsigned nodes = 0;

        for (int t = MAX(from, 0); t <= MIN(to, trial->end - 1); t++)
                nodes |= trial->outputs->failed_on[t];
        return nodes;
}

int count_turns_to(const Trial *trial, Colour colour) {
        Colour last = GREEN;
        int n = 0;

        for (int t = 0; t < trial->end; t++) {
                const Colour shown = trial->outputs->colour[t] ?: last;

                n += shown == colour && shown != last;
                last = shown;
        }
        return n;
}

/* A finding or a death that joins another one. */
static int count_further_faults(const Trial *trial) {
        const unsigned faults = FINDINGS | SERVER_IS_DEAD;
        const guint8 *server = trial->day->server;
        int n = 0;

        for (int t = 1; trial->what == SERVER && t < trial->end; t++)
                n += (server[t - 1] & faults) &&
                     (server[t] & ~server[t - 1] & (FINDING_BEGINS | SERVER_IS_DEAD));
        return n;
}

int count_causes(const Trial *trial) {
        return count_further_faults(trial) + count_stretches(trial, IS_DOWN, 0, trial->end) +
               count_stretches(trial, IS_FLAKY, 0, trial->end) +
               count_stretches(trial, IS_BLIND, 0, trial->end) +
               (count(trial, IS_FLAKY, 0, trial->end) - 1) / ONE_CAUSE;
}

int time_for_timeouts(const Trial *trial, int t) {
        return day_is_ever_flaky(trial->day, trial->what) && day_hangs(trial->day, trial->what, t)
                               ? FOR_TIMEOUTS
                               : 0;
}
