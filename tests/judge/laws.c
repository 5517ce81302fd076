/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The five laws, clause by clause. A clause returns a sentence about its first breach, or NULL.
 * flaky.c, servers.c and report.c have those about flaky targets, servers and the mailed report.
 * worse.c has those about trouble that gets worse. */

#include <string.h>

#include "flaky.h"
#include "report.h"
#include "servers.h"
#include "worse.h"

#define MAY_BE_DOWN (IS_OUTAGE | SEEMS_DOWN)

static bool is_node(const Trial *trial) {
        return trial->what >= NODE_A && trial->what < FIRST_ALERT;
}

static bool is_check(const Trial *trial) {
        return trial->what < FIRST_ALERT;
}

static int count_all(const Trial *trial, unsigned traits) {
        return count(trial, traits, 0, trial->end);
}

static int count_all_stretches(const Trial *trial, unsigned traits) {
        return count_stretches(trial, traits, 0, trial->end);
}

/* The error of one measurement. */
static int precision_of(const Trial *trial) {
        return trial->what == HOURLY ? MINUTES(60) + PRECISION : PRECISION;
}

/* Until a repair in that second shows. The pause between the probes of the hourly check grows with its
 * outage. */
static int time_to_normal(const Trial *trial, int t) {
        const int lasted = trial->what == HOURLY ? count(trial, IS_DOWN, 0, t) : 0;

        return MAX(TO_NORMAL, lasted + FIRST_PAUSE + PRECISION);
}

/* How old the cause of a message can be. */
static int news_since(const Trial *trial, const Line *line) {
        return written_from(trial, line) - PRECISION - TO_NOTIFY;
}

/* The bad news that this line ends, or NULL. */
static const Line *beginning_of(const Trial *trial, const Line *end) {
        const Line *found = NULL;

        EACH (const Line, line, trial->lines)
                if (line_ends(end, line) && line->ended_at == end->at)
                        found = line;
        return found;
}

/* ---- 0. The judge has read what it judges ---- */

static char *unread_duration(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                g_autoptr(GArray) spans = line->verb == RECOVERED || line->verb == STABLE
                                                          ? text_spans(line->text)
                                                          : NULL;

                if (spans && spans->len == 0)
                        return accuse(line, "without a duration");
        }
        return NULL;
}

static char *unread_votes(const Trial *trial) {
        int agreeing, voters;

        if (trial->what != WEBSITE || trial->day->n_nodes == 1)
                return NULL;
        EACH (const Line, line, trial->lines)
                if (line->verb == DOWN && line->is_whole_mail && !text_votes(line->text, &agreeing, &voters))
                        return accuse(line, "without a count of nodes");
        return NULL;
}

/* ---- 1. No false alarm ---- */

/* For QUORUM and STABLE. QUORUM can end the news of another node. */
static bool follows_bad_news(const Trial *trial, const Line *end) {
        EACH (const Line, line, trial->all_lines) {
                if (line->level != end->level || line->mail > end->mail)
                        continue;
                if (end->verb == QUORUM ? line->verb == NO_QUORUM
                                        : line->what == end->what && line->says_unstable)
                        return true;
        }
        return false;
}

/* By chance, the probes can miss all failures for a while. STABLE may then wait for its turn. */
static bool probes_were_calm(const Trial *trial, int until) {
        for (int t = until; t >= until - CALM - TO_NOTIFY; t--)
                if (!is_majority(trial, nodes_failed(trial, t - CALM + PRECISION, t)))
                        return true;
        return false;
}

/* A host that was dead until its repair has not failed just some requests in that time. */
static bool has_stopped_being_flaky(const Trial *trial, int since, int until) {
        for (int t = since; t < until; t++)
                if (is(trial, IS_FLAKY, t) && !is(trial, IS_DOWN, t))
                        return false;
        return !is(trial, IS_FLAKY, until);
}

static bool has_cause(const Trial *trial, const Line *line) {
        const int since = news_since(trial, line), renewed_at = day_first(trial->day, CERTIFICATE_RENEWS);

        switch (line->verb) {
        case DOWN:
        case STILL_DOWN:
                return count(trial, HAS_FAILED, since, line->at) > 0;
        case CANNOT_PROBE:
                return count(trial, OUT_OF_SIGHT | IS_FLAKY, since, line->at) > 0;
        case NO_QUORUM: /* a node that cannot send keeps it until it is back */
                return count(trial, NO_MAJORITY, 0, line->at) > 0 ||
                       ((trial->day->all_facts & TUNNEL_FAILS) && is_node(trial) &&
                                       count(trial, IS_DOWN, since, line->at) > 0);
        case ALERT_FAILING: /* until its retry, nobody knows that the server is back */
                return !is_check(trial) &&
                       trial->arrives_by[trial->what - FIRST_ALERT][written_from(trial, line)] >
                                       written_from(trial, line);
        case EXPIRING:
                return trial->what == WEBSITE && day_first(trial->day, CERTIFICATE_AGES) < PLAY_MAX &&
                       since < renewed_at;
        case RENEWED:
                return trial->what == WEBSITE && renewed_at <= line->at;
        case UNSTABLE:
                return count(trial, IS_FLAKY, line->at - TO_UNSTABLE, line->at) > 0;
        case QUORUM:
                return follows_bad_news(trial, line);
        case STABLE:
                return follows_bad_news(trial, line) && (has_stopped_being_flaky(trial, since, line->at) ||
                                                                        probes_were_calm(trial, line->at));
        case UNWATCHED:
                return count(trial, IS_DISABLED, 0, line->at) > 0;
        case ACKNOWLEDGED:
                return count(trial, IS_ACKNOWLEDGED, 0, line->at) > 0;
        default:
                return true;
        }
}

/* verbs: a bit for each. */
static char *find_false(const Trial *trial, unsigned verbs) {
        EACH (const Line, line, trial->lines)
                if ((verbs & (1U << line->verb)) && !has_cause(trial, line))
                        return accuse(line, "which is not true");
        return NULL;
}

static char *false_down(const Trial *trial) {
        return find_false(trial, 1U << DOWN);
}

static char *false_expiring(const Trial *trial) {
        return find_false(trial, 1U << EXPIRING);
}

static char *false_news(const Trial *trial) {
        return find_false(trial, ~(1U << DOWN | 1U << EXPIRING));
}

static char *false_dissent(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const int since = news_since(trial, line);
                int agreeing, voters;

                if (line->verb != DOWN || is_node(trial) || !text_votes(line->text, &agreeing, &voters))
                        continue;
                if (agreeing != voters && count(trial, NODE_TROUBLE | IS_FLAKY, since, line->at) == 0 &&
                                count(trial, IS_DOWN, line->at - PRECISION, line->at) > PRECISION)
                        return accuse(line, "and no node had a reason to dissent");
        }
        return NULL;
}

/* The target must have worked after the failure that DOWN was about, and shortly before RECOVERED. */
static char *false_recovery(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const Line *down = line->verb == RECOVERED ? beginning_of(trial, line) : NULL;
                int from;

                if (!down)
                        continue;
                from = news_since(trial, down);
                while (from < down->at && !is(trial, HAS_FAILED, from))
                        from++;
                from = MAX(from, news_since(trial, line));
                if (count(trial, IS_DOWN, from, line->at) > line->at - from)
                        return accuse(line, "and it has not worked since");
        }
        return NULL;
}

/* Only time in which the nodes could have looked again makes a failure old. A window does not end an outage
 * that began before it, unless the target has worked for long enough that a probe must have seen it. */
static char *false_red(const Trial *trial) {
        int age = PLAY_MAX, works_for = 0;
        bool was_flaky = false, is_in_outage = false;

        for (int t = 0; t < trial->end; t++) {
                was_flaky |= is(trial, IS_FLAKY, t);
                works_for = is(trial, IS_DOWN, t) ? 0 : works_for + 1;
                is_in_outage = is(trial, HAS_FAILED, t) || (is_in_outage && works_for <= PRECISION);
                if (is(trial, HAS_FAILED, t) || (is_in_outage && works_for == 0 && is(trial, IS_PLANNED, t)))
                        age = 0;
                else
                        age += !is(trial, NO_MAJORITY | OUT_OF_SIGHT, t);
                if (trial->outputs->colour[t] == RED && age > time_to_normal(trial, t))
                        return g_strdup_printf("down on the page at %d, and nothing had failed", t);
                if (trial->outputs->colour[t] == YELLOW && !was_flaky)
                        return g_strdup_printf("degraded on the page at %d, and it was never flaky", t);
        }
        return NULL;
}

static char *false_incident(const Trial *trial) {
        if (trial->outputs->last.page.down > 0 && count_all(trial, HAS_FAILED) == 0)
                return g_strdup("an outage is published, and nothing had failed");
        return NULL;
}

/* ---- 2. One story ---- */

static bool agrees_with_history(const Trial *trial, const Span *span) {
        const int n_outages = day_is_ever_flaky(trial->day, trial->what)
                                              ? count_turns_to(trial, RED)
                                              : count_all_stretches(trial, IS_VISIBLE);
        const int slack = ROUNDING * MAX(n_outages, 1);

        EACH (const Duration, shown, trial->outputs->ended)
                if (shown->is_bound == span->duration.is_bound &&
                                shown->down + slack >= span->duration.down &&
                                shown->down - slack < span->duration.down + span->unit)
                        return true;
        return false;
}

static char *mail_differs(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const Line *news = beginning_of(trial, line);
                g_autofree char *charge = NULL;
                Span span;

                if (!news || news->verb != DOWN || !first_span(line, &span) ||
                                agrees_with_history(trial, &span))
                        continue;
                charge = g_strdup_printf("and the history has %s%d s",
                                trial->outputs->last.history.is_bound ? ">=" : "",
                                trial->outputs->last.history.down);
                return accuse(line, charge);
        }
        return NULL;
}

/* The DOWN of a failed job has no duration. That of a relapse may only say how long the all-clear will
 * wait. */
static bool begins_with_its_duration(const Trial *trial, const Line *line) {
        if (line->verb != DOWN)
                return line->verb == PROBED_AGAIN;
        EACH (const Line, earlier, trial->lines)
                if (earlier->verb == RECOVERED && earlier < line)
                        return false;
        return line->what != JOB;
}

/* By how much a mail about an open outage exceeds the next reading of the history. */
static int lead_of_mails(const Trial *trial) {
        int most = 0;

        EACH (const Line, line, trial->lines) {
                const unsigned next = (unsigned) line->at / MOMENT_EVERY + 1;
                const Totals *moments = trial->outputs->moments;
                Span span;

                if (next >= G_N_ELEMENTS(trial->outputs->moments) || !moments[next].is_read)
                        continue;
                if (says_down(line) && first_span(line, &span))
                        most = MAX(most, span.duration.down - moments[next].history.down);
        }
        return most;
}

/* For the other checks, the truth limits both figures closely enough. */
static char *mail_is_ahead(const Trial *trial) {
        const int lead = trial->what == SERVER || trial->what == HOURLY ? lead_of_mails(trial) : 0;

        return lead > PRECISION ? g_strdup_printf("a mail says %d s more than the history after it", lead)
                                : NULL;
}

static bool totals_agree(const Totals *totals) {
        return totals->history.down == totals->report && totals->history.down == totals->page.down &&
               totals->history.is_bound == totals->page.is_bound;
}

/* A difference of its own kind, so that the list of known failures can name it and no other. */
static bool history_is_behind(const Totals *totals) {
        const int lag = totals->page.down - totals->history.down;

        return totals->history.down == totals->report && lag >= 0 && lag <= UNRECORDED + ROUNDING &&
               (totals->page.is_bound || !totals->history.is_bound);
}

static char *describe_totals(const Totals *totals, int t) {
        return g_strdup_printf("at %d, the history has %s%d s, the page %s%d s, the report %d s", t,
                        totals->history.is_bound ? ">=" : "", totals->history.down,
                        totals->page.is_bound ? ">=" : "", totals->page.down, totals->report);
}

static char *find_difference(const Trial *trial, bool is_lag) {
        const Totals *last = &trial->outputs->last;
        const bool still_lasts = trial->outputs->colour[trial->day->end + TO_NORMAL] == RED;

        for (int t = 0; t < trial->end; t += MOMENT_EVERY) {
                const Totals *totals = &trial->outputs->moments[t / MOMENT_EVERY];

                if (!totals_agree(totals) && history_is_behind(totals) == is_lag)
                        return describe_totals(totals, t);
        }
        if (!totals_agree(last) && (still_lasts && history_is_behind(last)) == is_lag)
                return describe_totals(last, trial->end);
        return NULL;
}

static char *outputs_differ(const Trial *trial) {
        return find_difference(trial, /* is_lag= */ false);
}

static char *history_lags(const Trial *trial) {
        return find_difference(trial, /* is_lag= */ true);
}

/* In a window, the page shows the maintenance instead, and so it may until the next probe. */
static char *status_differs(const Trial *trial) {
        for (int t = 0; t < trial->end; t++) {
                const Colour colour = trial->outputs->colour[t];

                if (trial->outputs->status_down[t] == (colour == RED))
                        continue;
                if (colour != GREY || count(trial, IS_PLANNED, t - PRECISION, t) == 0)
                        return g_strdup_printf("status and page disagree at %d", t);
        }
        return NULL;
}

static int total_precision(const Trial *trial) {
        const int n = MAX(count_all_stretches(trial, MAY_BE_DOWN), count_all_stretches(trial, IS_VISIBLE));

        return n * precision_of(trial);
}

static char *too_long(const Trial *trial) {
        const int truth = count_all(trial, MAY_BE_DOWN | IS_BROKEN),
                  shown = trial->outputs->last.history.down;

        if (shown > truth + total_precision(trial))
                return g_strdup_printf("%d s count as down, instead of %d s", shown, truth);
        return NULL;
}

static bool loses_record(const Trial *trial, int from, int to) {
        const unsigned power_cut = trial->day->n_nodes == 1 ? POWER_FAILS | FIRST_NODE_DEAD : POWER_FAILS;

        for (int t = from; t <= to; t++)
                if (trial->day->facts[t] & (power_cut | CLOCKS_JUMP))
                        return true;
        return false;
}

static bool is_surely_down(const Trial *trial, int t) {
        return is(trial, IS_VISIBLE, t) && !is(trial, IS_UNCONFIRMED, t) && !loses_record(trial, t, t);
}

/* The hourly check is probed in the first second of its outage, and then after pauses that double. */
static int most_unrecorded(const Trial *trial, int lasted) {
        if (trial->what == HOURLY)
                return (lasted + FIRST_PAUSE) / 2 + PRECISION;
        if (trial->what < JOB && trial->outputs->last.history.is_bound)
                return PRECISION + INTERVAL;
        return PRECISION + (is_node(trial) ? NODE_SILENCE : 0);
}

/* The time down that the nodes must have recorded. They may miss the start of an outage, and all of it if
 * they lose sight of it before they have confirmed it. */
static int surely_recorded(const Trial *trial) {
        int total = 0, lasted = 0;

        for (int t = 0; t <= trial->day->end; t++) {
                if (is_surely_down(trial, t)) {
                        lasted++;
                        continue;
                }
                if (lasted > 0 && loses_record(trial, t, t + PRECISION))
                        lasted -= UNRECORDED;
                if (lasted > TO_SHOW || !is(trial, IS_DOWN, t))
                        total += MAX(lasted - most_unrecorded(trial, lasted), 0);
                lasted = 0;
        }
        return total;
}

/* This holds for a bound too, or "1 s or more" would always be right. */
static char *too_short(const Trial *trial) {
        const int shown = trial->outputs->last.history.down;

        if (is_check(trial) && shown < surely_recorded(trial))
                return g_strdup_printf(
                                "only %d s of %d s count as down", shown, count_all(trial, IS_VISIBLE));
        return NULL;
}

/* How long the outage of that second has lasted at least, as far as the nodes must know. */
static int surely_lasted(const Trial *trial, int until) {
        int t = until;

        while (is_surely_down(trial, t))
                t--;
        return until - t - precision_of(trial) - (is_node(trial) ? NODE_SILENCE : 0);
}

static int lasted_at_most(const Trial *trial, int until) {
        return count(trial, MAY_BE_DOWN | IS_BROKEN, 0, until) + total_precision(trial);
}

/* The other two outputs are compared with the page. */
static char *wrong_meanwhile(const Trial *trial) {
        for (int t = 0; is_check(trial) && t < trial->end; t += MOMENT_EVERY) {
                const Totals *totals = &trial->outputs->moments[t / MOMENT_EVERY];
                const bool is_shown =
                                surely_lasted(trial, t) > TO_SHOW + time_for_timeouts(trial, t) - PRECISION;

                if ((totals->is_read && totals->page.down > lasted_at_most(trial, t)) ||
                                (is_shown && totals->page.down < surely_lasted(trial, t)))
                        return describe_totals(totals, t);
        }
        return NULL;
}

static bool is_time_down(const Trial *trial, const Line *line, const Span *span) {
        int at_least = PLAY_MAX;

        for (int t = written_from(trial, line); t <= line->at; t++)
                at_least = MIN(at_least, surely_lasted(trial, t));
        return span->duration.down + span->unit > at_least &&
               span->duration.down <= lasted_at_most(trial, line->at);
}

/* It is about one of the times without sight, or about several that have run together. */
static bool is_time_blind(const Trial *trial, const Line *line, const Span *span) {
        const unsigned causes = IS_BLIND | IS_FLAKY | NODE_TROUBLE;
        const int at_most = count(trial, causes, 0, line->at) +
                            count_stretches(trial, causes, 0, line->at) * precision_of(trial);
        int shortest = count(trial, OUT_OF_SIGHT, 0, line->at), lasted = 0;

        for (int t = 0; t <= line->at; t++) {
                if (lasted > 0 && !is(trial, OUT_OF_SIGHT, t))
                        shortest = MIN(shortest, lasted);
                lasted = is(trial, OUT_OF_SIGHT, t) && !is(trial, IS_DISABLED, t) ? lasted + 1 : 0;
        }
        return span->duration.down + span->unit > shortest - precision_of(trial) &&
               span->duration.down <= at_most;
}

/* A message without a cause breaks the first law already. */
static char *wrong_duration(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                Span span;

                if (!begins_with_its_duration(trial, line) || !has_cause(trial, line) ||
                                !first_span(line, &span))
                        continue;
                if (!(line->verb == DOWN ? is_time_down(trial, line, &span)
                                         : is_time_blind(trial, line, &span)))
                        return accuse(line, "with a duration that is not true");
        }
        return NULL;
}

/* The true duration of the outages that the nodes have surely found, with the parts that they have
 * missed. */
static int found_outages_lasted(const Trial *trial) {
        int total = 0, lasted = 0, visible = 0;

        for (int t = 0; t <= trial->end; t++) {
                lasted += is(trial, IS_DOWN, t) && !is(trial, IS_PLANNED, t);
                visible += is(trial, IS_VISIBLE, t);
                if (is(trial, IS_DOWN, t))
                        continue;
                total += visible > TO_SHOW ? lasted : 0;
                lasted = visible = 0;
        }
        return total;
}

static char *missing_doubt(const Trial *trial) {
        const Duration shown = trial->outputs->last.history;
        const int truth = found_outages_lasted(trial);

        if (!shown.is_bound && shown.down > 0 && shown.down < truth - total_precision(trial))
                return g_strdup_printf("%d s of %d s count as down, and that is not called a bound",
                                shown.down, truth);
        return NULL;
}

/* The true time down until then. Each outage may end a usual interval before a probe or a look shows that,
 * but a longer pause is no evidence. */
static int longest_true_bound(const Trial *trial, int until) {
        const unsigned down = trial->what == SERVER ? IS_BROKEN : MAY_BE_DOWN;
        const int error = trial->what == SERVER ? SERVER_LOOK : PRECISION;

        return count(trial, down, 0, until) + count_stretches(trial, down, 0, until) * error;
}

/* While the status is down, the history continues the outage until now. */
static bool is_false_reading(const Trial *trial, Duration duration, int t) {
        return duration.is_bound && duration.down > longest_true_bound(trial, t);
}

/* In a mail and at the end, the last outage in the bound of a steady target gets no such allowance. The
 * earlier ones may have been plain durations, and a window can begin before a probe shows the repair. */
static bool is_false_bound(const Trial *trial, Duration duration, int t) {
        int n_earlier;

        if (is_false_reading(trial, duration, t))
                return true;
        if (!duration.is_bound || trial->what >= JOB || count(trial, IS_PLANNED | IS_FLAKY, 0, t) > 0)
                return false;
        n_earlier = MAX(count_stretches(trial, IS_DOWN, 0, t) - 1, 0);
        return duration.down >
               count(trial, IS_OUTAGE, 0, t) + n_earlier * PRECISION + SHORTEST_GAP + ROUNDING;
}

/* Other clauses compare the report and the page with the history. */
static char *false_bound(const Trial *trial) {
        const Outputs *outputs = trial->outputs;

        EACH (const Line, line, trial->lines) {
                const bool is_about_outage = line->verb == DOWN || line->verb == STILL_DOWN ||
                                             line->verb == RECOVERED || line->verb == UNWATCHED;
                Span span;

                if (is_about_outage && first_span(line, &span) &&
                                is_false_bound(trial, span.duration, line->at))
                        return accuse(line, "with a bound above the truth");
        }
        for (int t = 0; t < trial->end; t += MOMENT_EVERY)
                if (is_false_reading(trial, outputs->moments[t / MOMENT_EVERY].history, t))
                        return describe_totals(&outputs->moments[t / MOMENT_EVERY], t);
        return is_false_bound(trial, outputs->last.history, trial->end)
                               ? describe_totals(&outputs->last, trial->end)
                               : NULL;
}

/* Once a probe has passed, the nodes know which one was the last to fail. In a sum of several outages, the
 * others may be plain durations, which have their error. */
static int excess_of_final_bound(const Trial *trial) {
        const Duration shown = trial->outputs->last.history;
        const int truth = count_all(trial, IS_OUTAGE), n_others = count_all_stretches(trial, IS_OUTAGE) - 1;

        if (trial->what >= JOB || !shown.is_bound ||
                        count_all(trial, IS_DISABLED | IS_PLANNED | IS_FLAKY) > 0)
                return 0;
        return shown.down - truth - n_others * PRECISION;
}

static char *false_final_bound(const Trial *trial) {
        const int excess = excess_of_final_bound(trial);

        return excess > SHORTEST_GAP + ROUNDING
                               ? g_strdup_printf("its lower bound is %d s above the truth", excess)
                               : NULL;
}

/* An exact duration must not consist of a long wait for the next probe or report. */
static char *pause_counts_as_down(const Trial *trial) {
        const Duration shown = trial->outputs->last.history;

        if (!shown.is_bound && shown.down > longest_true_bound(trial, trial->end) + FIRST_PAUSE)
                return g_strdup_printf(
                                "%d s count as down, and its end was seen only after a pause", shown.down);
        return NULL;
}

static bool has_long_pause(const Trial *trial) {
        for (int t = 0; trial->what == SERVER && t < trial->end; t++)
                if (trial->day->server[t] & SERVER_IS_DEAD)
                        return true;
        return trial->what == HOURLY;
}

static char *needless_doubt(const Trial *trial) {
        const bool has_reason = has_long_pause(trial) ||
                                count_all(trial, NODE_TROUBLE | IS_DISABLED | IS_FLAKY) > 0 ||
                                (trial->day->all_facts & (CLOCKS_JUMP | LINES_ARE_POOR));

        if (trial->outputs->last.history.is_bound && !has_reason)
                return g_strdup("its duration is called a bound, and all of it was observed");
        return NULL;
}

/* ---- 3. No silence ---- */

/* A dependency that has just failed has its own time to be named. */
static bool is_behind_named_dependency(const Trial *trial, int t) {
        int by = t;

        if (trial->what == WEBSITE && (trial->day->server[t] & SERVER_IS_SILENT))
                return is_named(trial, SERVER, DOWN, ANY_LEVEL, t, t + level_delays[0] + TO_NOTIFY);
        if (trial->what != WEBSITE || !trial->day->has_dependency)
                return false;
        if (day_is_down(trial->day, GATEWAY, t))
                by = trial->arrives_by[0][MIN(t + level_delays[0] + TO_NOTIFY, trial->end - 1)];
        else if (!day_is_down(trial->day, GATEWAY, MAX(t - PRECISION, 0)))
                return false;
        return is_named(trial, GATEWAY, DOWN, ANY_LEVEL, t, by);
}

typedef bool (*IsTold)(const Trial *trial, int level, int from, int to);

/* The first instant at which the trouble has lasted longer than the patience, and that level does not know.
 * -1: there is none. */
static int find_silence(const Trial *trial, unsigned trouble, int patience, int level, IsTold is_told) {
        int counts_from = 0;

        if (count_all(trial, trouble) < patience)
                return -1;
        for (int t = 0; t < MIN(trial->day->end, trial->end); t++) {
                if (!is(trial, trouble, t))
                        counts_from = MAX(counts_from, t);
                if (trouble == OUT_OF_SIGHT && is(trial, IS_DISABLED, t))
                        counts_from = MAX(counts_from, t);
                if (is(trial, IS_PLANNED, t) || is_behind_named_dependency(trial, t))
                        counts_from = t + AFTER_HOLD;
                if (t - counts_from >= patience && !is_told(trial, level, t, trial->arrives_by[level][t]))
                        return t;
        }
        return -1;
}

static bool outage_is_told(const Trial *trial, int level, int from, int to) {
        if (level > 0 && is(trial, IS_ACKNOWLEDGED, from))
                return true;
        return is_named(trial, trial->what, DOWN, level > 0 ? level : ANY_LEVEL, from, to);
}

/* The longer time to confirm the outage of a flaky target counts for the delay. */
static int time_to_down(const Trial *trial, int level) {
        const int usual = day_delay(trial->day, trial->what, level) + TO_NOTIFY +
                          (is_node(trial) ? NODE_SILENCE : 0);

        if (trial->what == SERVER)
                return usual + FOR_FINDINGS;
        if (!day_is_ever_flaky(trial->day, trial->what))
                return usual;
        return MAX(usual, TO_DOWN_IF_FLAKY + time_for_timeouts(trial, trial->day->end - 1));
}

static char *outage_unnamed(const Trial *trial) {
        for (int level = 0; is_check(trial) && level < trial->day->n_levels; level++) {
                const int t = find_silence(
                                trial, IS_VISIBLE, time_to_down(trial, level), level, outage_is_told);

                if (t >= 0)
                        return g_strdup_printf("still down at %d, and level %d does not know", t, level + 1);
        }
        if (trial->what == JOB && count_all(trial, IS_OUTAGE) > 0 && !outage_is_told(trial, 0, 0, PLAY_MAX))
                return g_strdup("it has reported a failure, and no mail has named it");
        return NULL;
}

/* In the rack, the UNSTABLE of one check makes that of the next wait. */
static int time_for_spacing(const Trial *trial) {
        return watched_is_in_rack(trial->what) ? CALM : 0;
}

static bool flakiness_is_told(const Trial *trial, int level, int from, int to) {
        return is_named(trial, trial->what, UNSTABLE, ANY_LEVEL, from, to) ||
               is_named(trial, trial->what, DOWN, ANY_LEVEL,
                               from - TO_UNSTABLE_AGAIN - time_for_spacing(trial), to);
}

/* While the target is down or the nodes are away, they cannot count its failures. The outage of a night
 * comes only after them. */
static char *flakiness_unnamed(const Trial *trial) {
        const int lost = trial->day->is_night ? 0 : count_all(trial, IS_DOWN | IS_BLIND | NODE_TROUBLE);
        const int patience = TO_UNSTABLE + lost + time_for_spacing(trial);
        const int t = trial->day->percent < MANY_PERCENT
                                      ? -1
                                      : find_silence(trial, IS_FLAKY, patience, 0, flakiness_is_told);

        return t < 0 ? NULL
                     : g_strdup_printf("still failing %d %% at %d, and no mail says so", trial->day->percent,
                                       t);
}

static int seconds_of_untold_flakiness(const Trial *trial) {
        int lasted = 0, n = 0;

        for (int t = 0; t < trial->end; t++) {
                lasted = is(trial, IS_FLAKY, t) ? lasted + 1 : 0;
                n += lasted >= TO_UNSTABLE + time_for_spacing(trial) && !flakiness_is_told(trial, 0, t, t);
        }
        return n;
}

static bool blindness_is_told(const Trial *trial, int level, int from, int to) {
        return is_named(trial, trial->what, CANNOT_PROBE, ANY_LEVEL, from, to) ||
               is_named(trial, NODE_C, DOWN, ANY_LEVEL, from, to);
}

/* An hourly check misses nothing in a few minutes. */
static char *blindness_unnamed(const Trial *trial) {
        const int patience = trial->what == HOURLY ? MINUTES(120) : WITHOUT_VERDICT + TO_NOTIFY;
        const int t = find_silence(trial, OUT_OF_SIGHT, patience, 0, blindness_is_told);

        return t < 0 ? NULL : g_strdup_printf("not watched at %d, and no mail says so", t);
}

static bool down_arrives_at(const Trial *trial, int t) {
        EACH (const Mail, mail, trial->evidence->mails)
                if (mail->at == t && g_str_has_prefix(mail->subject, verb_names[DOWN]))
                        return true;
        return false;
}

/* Two nodes can keep their master although the lines choke. They have shown that if they have recorded a
 * verdict for minutes without a gap, or have sent a DOWN, which needs a master. A loss can only have begun
 * after that. */
static bool has_worked_despite_choking(const Trial *trial, int until) {
        const Day *day = trial->day;
        int worked = 0;

        for (int t = 0; t <= until; t++) {
                const bool may_work = (day->facts[t] & LINES_CHOKE) && day_count_linked(day, t) >= 2;

                worked = may_work && trial->evidence->of[GATEWAY].counts_as[t] != UNSEEN ? worked + 1 : 0;
                if (!may_work || t <= until - WITHOUT_QUORUM - TO_NOTIFY)
                        continue;
                if (worked > TO_SHOW || down_arrives_at(trial, t))
                        return true;
        }
        return false;
}

static bool lost_quorum_is_told(const Trial *trial, int level, int from, int to) {
        const bool can_send = day_node_is_online(trial->day, 2, from - TO_NOTIFY) &&
                              day_node_is_online(trial->day, 2, from);
        const bool all_are_witnesses = trial->day->all_facts & LINES_CHOKE;

        for (Watched node = all_are_witnesses ? NODE_A : NODE_C; node <= NODE_C; node++)
                if (is_named(trial, node, NO_QUORUM, ANY_LEVEL, from, can_send ? to : PLAY_MAX))
                        return true;
        return has_worked_despite_choking(trial, from);
}

static char *lost_quorum_unnamed(const Trial *trial) {
        int t = -1;

        if (trial->what == NODE_C)
                t = find_silence(trial, NO_MAJORITY, WITHOUT_QUORUM + TO_NOTIFY, 0, lost_quorum_is_told);
        return t < 0 ? NULL : g_strdup_printf("no quorum at %d, and no mail says so", t);
}

/* An alert fails from the time at which it is owed a DOWN, and only another alert can say so. */
static char *failing_alert_unnamed(const Trial *trial) {
        int down = 0, failing = 0;

        for (int t = 0; trial->what == FIRST_ALERT && trial->day->n_levels > 1 && t < trial->end; t++) {
                const bool fails = trial->day->facts[t] & FIRST_ALERT_FAILS;

                down = fails && day_is_down(trial->day, WEBSITE, t) ? down + 1 : 0;
                failing = fails && (failing > 0 || down > level_delays[0] + TO_NOTIFY) ? failing + 1 : 0;
                if (failing > TO_FAILING + TO_NOTIFY &&
                                !is_named(trial, trial->what, ALERT_FAILING, ANY_LEVEL, t, t))
                        return g_strdup_printf("still failing at %d, and no mail says so", t);
        }
        return NULL;
}

static char *expiry_unnamed(const Trial *trial) {
        const int due = day_first(trial->day, CERTIFICATE_AGES) + level_delays[0] + TO_NOTIFY;

        if (trial->what == WEBSITE && due < day_first(trial->day, CERTIFICATE_RENEWS) &&
                        !is_named(trial, WEBSITE, EXPIRING, ANY_LEVEL, due, due))
                return g_strdup_printf("its certificate is old at %d, and no mail says so", due);
        return NULL;
}

static bool page_is_served(const Trial *trial, int t) {
        return day_node_runs(trial->day, trial->day->n_nodes / 2, t);
}

static char *green_page(const Trial *trial) {
        const int patience = TO_SHOW + (is_node(trial) ? NODE_SILENCE : 0);
        int lasted = 0;

        for (int t = 0; t < trial->end; t++) {
                const bool counts = is(trial,
                                trial->what == CRON || trial->what == SERVER ? IS_VISIBLE : IS_OUTAGE, t);

                lasted = counts && page_is_served(trial, t) ? lasted + 1 : 0;
                if (lasted > patience + time_for_timeouts(trial, t) && trial->outputs->colour[t] == GREEN)
                        return g_strdup_printf("green at %d, after %d s of outage", t, lasted);
        }
        return NULL;
}

/* Grey is not enough while the nodes can see the outage, and a page that was not read proves nothing. */
static char *never_red(const Trial *trial) {
        const int patience = TO_SHOW + (is_node(trial) ? NODE_SILENCE : 0);
        int lasted = 0;

        for (int t = 0; is_check(trial) && t < trial->end; t++) {
                const bool is_owed = is(trial, IS_VISIBLE, t) && page_is_served(trial, t);

                lasted = is_owed && trial->outputs->colour[t] != RED ? lasted + 1 : 0;
                if (lasted > patience + time_for_timeouts(trial, t))
                        return g_strdup_printf("not seen red at %d, for %d s of outage", t, lasted);
        }
        return NULL;
}

/* flakiness_unnamed() demands the mail. From then on, the page must show it too. */
static char *never_degraded(const Trial *trial) {
        int lasted = 0;

        for (int t = 0; t < trial->end; t++) {
                const Colour colour = trial->outputs->colour[t];
                const bool is_owed = is(trial, IS_FLAKY, t) && !is(trial, IS_BLIND, t) &&
                                     page_is_served(trial, t) &&
                                     is_named(trial, trial->what, UNSTABLE, ANY_LEVEL, t, t);

                lasted = is_owed && colour != YELLOW && colour != RED ? lasted + 1 : 0;
                if (lasted > TO_SHOW && !probes_were_calm(trial, t))
                        return g_strdup_printf(
                                        "not seen degraded at %d, for %d s after UNSTABLE", t, lasted);
        }
        return NULL;
}

/* ---- 4. No needless waking ---- */

/* When the incident began that lasts at that time. */
static int incident_start(const Trial *trial, int until) {
        int start = until;

        for (int t = until; t >= 0 && t >= start - CALM - PRECISION; t--)
                if (is(trial, MAY_BE_DOWN | IS_DOWN | IS_BLIND, t))
                        start = t;
        return start;
}

/* The trouble that may count for the delay of that level. An acknowledgement cannot hide an outage from the
 * first level, or the third law would be broken. Later levels count again after an all-clear. Each outage
 * that has ended may have been measured a little too long. */
static int trouble_before(const Trial *trial, const Line *news) {
        int from = incident_start(trial, written_from(trial, news)), n = 0;
        bool is_acknowledged = false;

        EACH (const Line, line, trial->lines)
                if (news->level > 0 && line->level == 0 && line->verb == RECOVERED &&
                                line->at <= written_from(trial, news))
                        from = MAX(from, written_from(trial, line));
        for (int t = from; t <= news->at; t++) {
                is_acknowledged |= news->level > 0 && trial->outputs->acknowledged[t];
                is_acknowledged &= is(trial, IS_DOWN | IS_FLAKY, t);
                if (trial->what == SERVER && t > 0 &&
                                (trial->day->server[t] & ~trial->day->server[t - 1] & SERVER_IS_SILENT))
                        is_acknowledged = false; /* that was about a finding */
                /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): no second is negative */
                if (trial->what == SERVER && (trial->day->server[t] & FINDING_BEGINS))
                        is_acknowledged = false; /* above_quota() judges a finding that returns */
                n += is(trial, MAY_BE_DOWN, t) && !is_acknowledged;
                n += is(trial, MAY_BE_DOWN, t - 1) && !is(trial, MAY_BE_DOWN, t) ? PRECISION : 0;
        }
        return n + ROUNDING;
}

/* The outage of the last node also explains that the printer is not probed. */
static bool is_its_news(const Trial *trial, const Line *line) {
        if (line->verb == CANNOT_PROBE)
                return trial->what == NODE_C && line->what == PRINTER;
        return line->what == trial->what && line->verb == DOWN;
}

static int seconds_early(const Trial *trial, const Line *line) {
        /* A run that has failed stays failed, so waiting would tell nothing new. */
        const bool is_final = trial->what == JOB && line->level == 0;

        if (!is_its_news(trial, line) || is_final || count(trial, MAY_BE_DOWN, 0, line->at) == 0)
                return 0;
        return day_delay(trial->day, trial->what, line->level) - trouble_before(trial, line);
}

/* 0 if the first level is early, so that no known failure excuses that. */
static int most_seconds_early(const Trial *trial) {
        int most = 0;

        EACH (const Line, line, trial->all_lines) {
                const int early = seconds_early(trial, line);

                if (early > 0 && line->level == 0)
                        return 0;
                most = MAX(most, early);
        }
        return most;
}

static char *before_delay(const Trial *trial) {
        EACH (const Line, line, trial->all_lines) {
                g_autofree char *charge = NULL;

                if (seconds_early(trial, line) <= 0)
                        continue;
                charge = g_strdup_printf(
                                "after %d s of unacknowledged trouble", trouble_before(trial, line));
                return accuse(line, charge);
        }
        return NULL;
}

/* The mail of the earlier level may be stuck, but it must have been written. */
static bool skips_a_level(const Trial *trial, const Line *line) {
        return is_its_news(trial, line) && line->level > 0 &&
               !is_named(trial, trial->what, DOWN, line->level - 1, written_from(trial, line),
                               trial->arrives_by[line->level - 1][line->at]);
}

static int count_skipped_levels(const Trial *trial) {
        int n = 0;

        EACH (const Line, line, trial->all_lines)
                n += skips_a_level(trial, line);
        return n;
}

static char *before_earlier_level(const Trial *trial) {
        EACH (const Line, line, trial->all_lines)
                if (skips_a_level(trial, line))
                        return accuse(line, "before the level below it");
        return NULL;
}

/* Other news may reach a later level if the monitoring has failed for certain, or after that level's delay.
 * A node that has lost the others cannot be certain, unless the cluster has in fact lost its quorum. */
static bool may_wake(const Trial *trial, const Line *line) {
        const int delay = level_delays[line->level] - ROUNDING;

        switch (line->verb) {
        case NO_QUORUM:
                return count(trial, NO_MAJORITY, 0, line->at) > 0 ||
                       count(trial, IS_DOWN, 0, line->at) >= delay;
        case CANNOT_PROBE:
                return count(trial, OUT_OF_SIGHT | IS_FLAKY, 0, line->at) >= delay;
        case EXPIRING:
                return line->at - day_first(trial->day, CERTIFICATE_AGES) >= delay;
        default:
                return true;
        }
}

static char *all_levels_at_once(const Trial *trial) {
        EACH (const Line, line, trial->lines)
                if ((line->level > 0 || line->verb == CANNOT_PROBE) && !may_wake(trial, line))
                        return accuse(line, "before its delay");
        return NULL;
}

static int count_acknowledgements(const Trial *trial) {
        int n = 0;

        for (int t = 0; t < trial->end; t++)
                n += trial->outputs->acknowledged[t];
        return n;
}

/* In these days the outcome of each attempt is known, so nothing excuses a repeat. An update has new text,
 * and each of the two events of a day may be an acknowledgement. */
static bool repeats(const Trial *trial, const Line *line, const Line *earlier) {
        const bool may_be_update = line->verb == NO_QUORUM || line->verb == STILL_DOWN;

        if (earlier->level != line->level || earlier->verb != line->verb)
                return false;
        if (line->verb == ACKNOWLEDGED)
                return count_acknowledgements(trial) < 2 || line->at == earlier->at;
        if (may_be_update)
                return g_str_equal(earlier->text, line->text) && line->at < earlier->at + TO_NOTIFY;
        return verb_is_bad_news(line->verb) && earlier->ended_at > line->at;
}

static char *said_twice(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const bool is_end = !verb_is_bad_news(line->verb) && line->verb <= UNWATCHED;

                /* follows_bad_news() judges QUORUM and STABLE. */
                if (is_end && line->verb != QUORUM && line->verb != STABLE && !beginning_of(trial, line))
                        return accuse(line, "which ends nothing");
                for (const Line *earlier = &g_array_index(trial->lines, Line, 0); earlier < line; earlier++)
                        if (repeats(trial, line, earlier))
                                return accuse(line, "once more");
        }
        return NULL;
}

/* The checks of the rack have one cause, and are judged together. Their marks begin and end far apart, so
 * frequent_warnings() limits those mails. */
static int most_mails_about(const GArray *lines, Watched what) {
        const Watched last = what == RACK ? RACK + RACK_SIZE - 1 : what;
        int most = 0;

        for (int level = 0; level < N_LEVELS; level++) {
                unsigned mail = G_MAXUINT;
                int n = 0;

                EACH (const Line, line, lines) {
                        if (line->level != level || line->what < what || line->what > last ||
                                        line->verb == ACKNOWLEDGED)
                                continue;
                        if (line->verb == STABLE || (line->verb == UNSTABLE && watched_is_in_rack(what)))
                                continue;
                        n += line->mail != mail;
                        mail = line->mail;
                }
                most = MAX(most, n);
        }
        return most;
}

static int most_mails(const Trial *trial) {
        return most_mails_about(trial->all_lines, trial->what);
}

int count_rack_mails(const Evidence *evidence) {
        const Mail *unread;
        g_autoptr(GArray) lines = mails_read(evidence, &unread);

        return most_mails_about(lines, RACK);
}

static char *too_many_mails(const Trial *trial) {
        const int n = most_mails(trial), n_causes = count_causes(trial);

        if (n > FEW_MAILS * MAX(n_causes, 1))
                return g_strdup_printf("one level gets %d mails for %d causes", n, n_causes);
        return NULL;
}

/* ---- 5. Back to normal ---- */

static char *not_normal(const Trial *trial) {
        const Colour colour = trial->outputs->colour[trial->day->end + TO_NORMAL];

        if (colour == RED && time_to_normal(trial, trial->day->end) > TO_NORMAL)
                return NULL; /* false_red() limits that time */
        if (is_check(trial) && colour != GREEN && colour != YELLOW)
                return g_strdup("not shown as up two minutes after the last fault");
        return NULL;
}

/* Only a target that has failed again must be calm for long. A renewal is no fault, and has the whole
 * play. */
static int end_is_due(const Trial *trial, const Line *news) {
        const bool has_relapsed = count_all_stretches(trial, IS_DOWN) > 1 || count_all(trial, IS_FLAKY) > 0;
        const int due = trial->day->end + time_to_normal(trial, trial->day->end) +
                        (has_relapsed ? CALM : AFTER_HOLD);

        if (news->verb == EXPIRING || due >= trial->end)
                return trial->end;
        /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): only an alert gets ALERT FAILING */
        return trial->arrives_by[news->verb == ALERT_FAILING ? (int) trial->what - FIRST_ALERT : news->level]
                                [due];
}

/* stable_missing() judges the end of UNSTABLE. */
static char *no_end(const Trial *trial) {
        EACH (const Line, line, trial->lines)
                if (verb_is_bad_news(line->verb) && line->verb != UNSTABLE &&
                                line->ended_at > end_is_due(trial, line))
                        return accuse(line, line->ended_at < PLAY_MAX ? "and its end late" : "and no end");
        return NULL;
}

/* ---- all of them ---- */

static const struct {
        int law;
        const char *name;
        char *(*find_breach)(const Trial *trial);
        int (*measure)(const Trial *trial); /* the worst breach; only a known failure needs it */
} clauses[] = {
        { 0, "unread-duration", unread_duration },
        { 0, "unread-votes", unread_votes },
        { 1, "false-down", false_down },
        { 1, "false-expiring", false_expiring },
        { 1, "false-news", false_news },
        { 1, "false-dissent", false_dissent },
        { 1, "false-recovery", false_recovery },
        { 1, "false-red", false_red },
        { 1, "false-incident", false_incident },
        { 2, "mail-differs", mail_differs },
        { 2, "mail-is-ahead", mail_is_ahead, lead_of_mails },
        { 2, "outputs-differ", outputs_differ },
        { 2, "history-lags", history_lags },
        { 2, "status-differs", status_differs },
        { 2, "wrong-meanwhile", wrong_meanwhile },
        { 2, "wrong-duration", wrong_duration },
        { 2, "too-long", too_long },
        { 2, "too-short", too_short },
        { 2, "missing-doubt", missing_doubt },
        { 2, "needless-doubt", needless_doubt },
        { 2, "false-bound", false_bound },
        { 2, "false-final-bound", false_final_bound, excess_of_final_bound },
        { 2, "pause-counts-as-down", pause_counts_as_down },
        { 2, "gap-counts-as-up", gap_counts_as_up },
        { 2, "late-counts-as-up", late_counts_as_up },
        { 2, "silence-too-short", silence_too_short },
        { 2, "cause-forgotten", cause_forgotten },
        { 2, "period-too-long", period_too_long },
        { 2, "period-too-short", period_too_short },
        { 2, "period-differs", period_differs },
        { 2, "period-not-shown", period_not_shown },
        { 2, "report-miscounts", report_miscounts },
        { 2, "report-availability", report_availability },
        { 2, "report-differs", report_differs },
        { 2, "unannounced", unannounced },
        { 3, "hidden-by-lesser", hidden_by_lesser },
        { 3, "below-quota", below_quota },
        { 3, "report-omits", report_omits },
        { 3, "outage-unnamed", outage_unnamed },
        { 3, "outage-hidden", outage_hidden },
        { 3, "down-is-old", down_is_old, time_up_since_down },
        { 3, "hang-vanishes", hang_vanishes },
        { 3, "silence-unnamed", silence_unnamed },
        { 3, "flakiness-unnamed", flakiness_unnamed, seconds_of_untold_flakiness },
        { 3, "blindness-unnamed", blindness_unnamed },
        { 3, "lost-quorum-unnamed", lost_quorum_unnamed },
        { 3, "failing-alert-unnamed", failing_alert_unnamed },
        { 3, "expiry-unnamed", expiry_unnamed },
        { 3, "green-page", green_page },
        { 3, "never-red", never_red },
        { 3, "never-degraded", never_degraded },
        { 4, "before-delay", before_delay, most_seconds_early },
        { 4, "silence-before-delay", silence_before_delay },
        { 4, "passing-finding-told", passing_finding_told },
        { 4, "before-earlier-level", before_earlier_level, count_skipped_levels },
        { 4, "death-skips-first-level", death_skips_first_level },
        { 4, "all-levels-at-once", all_levels_at_once },
        { 4, "said-twice", said_twice },
        { 4, "report-repeats", report_repeats },
        { 4, "too-many-mails", too_many_mails, most_mails },
        { 4, "above-quota", above_quota },
        { 4, "loud-warning", loud_warning },
        { 4, "frequent-warnings", frequent_warnings },
        { 4, "page-flickers", page_flickers, count_page_changes },
        { 5, "not-normal", not_normal },
        { 5, "still-degraded", still_degraded },
        { 5, "stable-missing", stable_missing },
        { 5, "no-end", no_end },
};

static void breach_done(void *breach) {
        g_free(((Breach *) breach)->sentence);
}

static void add_breach(GArray *breaches, Breach breach) {
        if (breach.sentence)
                g_array_append_val(breaches, breach);
}

static void try_one(Trial *trial, GArray *breaches) {
        g_autoptr(GArray) lines = g_array_sized_new(FALSE, FALSE, sizeof(Line), 16);

        EACH (const Line, line, trial->all_lines)
                if (line->what == trial->what)
                        g_array_append_val(lines, *line);
        trial->lines = lines;
        trial_find_traits(trial);
        for (size_t i = 0; i < G_N_ELEMENTS(clauses); i++) {
                Breach breach = { clauses[i].law, clauses[i].name, trial->what,
                        clauses[i].find_breach(trial) };

                if (breach.sentence && clauses[i].measure)
                        breach.amount = clauses[i].measure(trial);
                add_breach(breaches, breach);
        }
        trial->lines = NULL;
}

GArray *laws_broken(const Day *day, const Evidence *evidence) {
        const Mail *unread;
        g_autoptr(GArray) lines = mails_read(evidence, &unread);
        g_autofree Trial *trial = g_new0(Trial, 1);
        GArray *breaches = g_array_sized_new(FALSE, FALSE, sizeof(Breach), 1);

        g_array_set_clear_func(breaches, breach_done);
        if (unread)
                add_breach(breaches,
                                (Breach){ 0, "unread-mail", FIRST_ALERT + unread->level,
                                                g_strdup_printf("at %d: %s", unread->at, unread->subject) });
        trial->day = day;
        trial->evidence = evidence;
        trial->all_lines = lines;
        trial->end = evidence->end;
        trial_find_arrivals(trial);
        EACH (const Line, line, lines)
                if (!day_watches(day, line->what))
                        add_breach(breaches, (Breach){ 1, "false-news", line->what,
                                                             accuse(line, "and nothing has that name") });
        for (trial->what = 0; trial->what < N_WATCHED; trial->what++) {
                trial->outputs = &evidence->of[trial->what];
                if (day_watches(day, trial->what))
                        try_one(trial, breaches);
        }
        return breaches;
}
