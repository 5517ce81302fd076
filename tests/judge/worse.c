/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "worse.h"

#include <string.h>

#define TO_FORECAST 10 /* until the nodes have taken in a change, and "quctl why" has been read */

/* ---- 2. One story ---- */

/* Whether something happens in that second which no forecast could know. */
static bool is_surprise(const Trial *trial, int t) {
        const guint8 *server = trial->day->server;
        const bool reports_change = (server[t] & SERVER_REPORTS) &&
                                    trial->day->findings[t] != trial->day->findings[MAX(t - SERVER_LOOK, 0)];
        const bool is_shown_up = trial->outputs->colour[t] != UNSEEN && !trial->outputs->status_down[t];

        return reports_change || is_shown_up || ((server[t] ^ server[t - 1]) & SERVER_IS_SILENT) ||
               !is(trial, IS_DOWN | IS_FLAKY, t) || trial->outputs->acknowledged[t] ||
               (trial->day->facts[t] & RESOLVING);
}

/* Since when that line was the next one for its level, and has only waited. */
static int waited_since(const Trial *trial, const Line *line) {
        int since = line->at;

        while (since > 0 && !is_surprise(trial, since))
                since--;
        EACH (const Line, earlier, trial->lines)
                if (earlier->level == line->level && earlier < line)
                        since = MAX(since, earlier->at);
        return since;
}

/* How long a message that is due in that second may still take. */
static int time_to_leave(const Trial *trial, int due) {
        const int usual = TO_GATHER + ROUNDING + (watched_is_in_rack(trial->what) ? FOR_MANY_CHECKS : 0);

        return is(trial, IS_FLAKY, due) ? usual + TO_CONFIRM : usual;
}

static bool is_announced_at(const Trial *trial, const Line *line, int t) {
        ShownForecast last = {};

        EACH (const ShownForecast, forecast, trial->evidence->forecasts)
                if (forecast->level == line->level && forecast->at <= t)
                        last = *forecast;
        return g_strcmp0(last.verb, verb_names[line->verb]) == 0 && line->at >= last.due - ROUNDING &&
               line->at <= last.due + time_to_leave(trial, last.due);
}

/* "quctl why" must name the message and its time during the whole wait. */
char *unannounced(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                if (!says_down(line) || !day_asks_why(trial->day, trial->what))
                        continue;
                for (int t = waited_since(trial, line) + TO_FORECAST; t < line->at - ROUNDING; t++)
                        if (!is_announced_at(trial, line, t)) {
                                g_autofree char *charge =
                                                g_strdup_printf("which was not announced at %d", t);

                                return accuse(line, charge);
                        }
        }
        return NULL;
}

/* ---- 3. No silence ---- */

static bool is_death(const SeriousEvent *event) {
        return event->step.server & SERVER_IS_DEAD;
}

/* The deadline of a server depends on its last report, which the lesser trouble has moved. */
static int knowable_from(const Day *day) {
        int t = day->serious.step.from;

        while (is_death(&day->serious) && !(day->server[t] & SERVER_IS_SILENT))
                t++;
        return t;
}

/* How long the serious event takes to reach that level. PLAY_MAX: it never does. */
static int time_to_reach(const Day *day, const GArray *lines, int level) {
        const SeriousEvent *event = &day->serious;
        const char *words = is_death(event) ? WORD_FOR_SILENCE : event->step.finding;
        const int from = knowable_from(day);

        EACH (const Line, line, lines) {
                const bool names_it = line->what == event->what && says_down(line) &&
                                      (!words || strstr(line->text, words));

                if (names_it && line->level == level && line->at >= from)
                        return line->at - from;
        }
        return PLAY_MAX;
}

void evidence_add_twin(Evidence *evidence, const Day *day) {
        g_autofree Day *twin = g_new(Day, 1);
        g_autoptr(Evidence) alone = NULL;
        g_autoptr(GArray) lines = NULL;
        const Mail *unread;

        day_write_twin(twin, day);
        alone = everyday_play(twin);
        lines = mails_read(alone, &unread);
        for (int level = 0; level < N_LEVELS; level++)
                evidence->took_alone[level] = time_to_reach(twin, lines, level);
}

/* The one exception: without a resolving note, a relapse before RECOVERED is the same outage. A level that
 * has its DOWN gets no other, and its acknowledgement still holds. */
static bool is_silent_relapse(const Trial *trial, int level) {
        const int from = trial->day->serious.step.from;

        if (trial->what == SERVER || (trial->what == WEBSITE && (trial->day->all_facts & RESOLVING)))
                return false;
        return is_named(trial, trial->what, DOWN, is(trial, IS_ACKNOWLEDGED, from) ? ANY_LEVEL : level,
                        from + PRECISION, from);
}

static int time_allowed(const Trial *trial, int level) {
        const int usual = trial->evidence->took_alone[level] + TO_NOTIFY;

        return day_is_ever_flaky(trial->day, trial->what) ? MAX(usual, TO_DOWN_IF_FLAKY) : usual;
}

char *hidden_by_lesser(const Trial *trial) {
        if (!day_has_twin(trial->day) || trial->what != trial->day->serious.what)
                return NULL;
        for (int level = 0; level < N_LEVELS; level++) {
                const int alone = trial->evidence->took_alone[level];
                const int took = time_to_reach(trial->day, trial->lines, level);

                if (alone == PLAY_MAX)
                        return g_strdup_printf("even alone, it never reaches level %d", level + 1);
                if (took <= time_allowed(trial, level) || is_silent_relapse(trial, level))
                        continue;
                if (took == PLAY_MAX)
                        return g_strdup_printf("alone, it reaches level %d in %d s, and here never",
                                        level + 1, alone);
                return g_strdup_printf("alone, it reaches level %d in %d s, and here in %d s", level + 1,
                                alone, took);
        }
        return NULL;
}

static bool has_quota(const Trial *trial) {
        return trial->day->quota.from > 0 && trial->what == trial->day->quota.what;
}

static int count_for_quota(const Trial *trial, int level) {
        int n = 0;

        EACH (const Line, line, trial->lines)
                n += says_down(line) && line->level == level && line->at >= trial->day->quota.from;
        return n;
}

static char *describe_counts(const Trial *trial) {
        const Quota *quota = &trial->day->quota;

        return g_strdup_printf("the levels get %d/%d/%d messages, instead of %d/0/0 to %d/%d/%d",
                        count_for_quota(trial, 0), count_for_quota(trial, 1), count_for_quota(trial, 2),
                        quota->least, quota->most[0], quota->most[1], quota->most[2]);
}

/* Without this clause, silence would keep every ceiling. */
char *below_quota(const Trial *trial) {
        return has_quota(trial) && count_for_quota(trial, 0) < trial->day->quota.least
                               ? describe_counts(trial)
                               : NULL;
}

/* ---- 4. No needless waking ---- */

char *above_quota(const Trial *trial) {
        for (int level = 0; has_quota(trial) && level < N_LEVELS; level++)
                if (count_for_quota(trial, level) > trial->day->quota.most[level])
                        return describe_counts(trial);
        return NULL;
}

static bool names_database(const Line *line) {
        return says_down(line) && strstr(line->text, DATABASE_FINDING);
}

/* When the server first reported the latest death of its database. */
static int last_death_reported(const Day *day, int until) {
        bool was_dead = false;
        int reported_at = 0;

        for (int t = 0; t <= until; t++) {
                bool is_dead;

                if (!(day->server[t] & SERVER_REPORTS))
                        continue;
                is_dead = day->findings[t] && strstr(day->findings[t], DATABASE_FINDING);
                if (is_dead && !was_dead)
                        reported_at = t;
                was_dead = is_dead;
        }
        return reported_at;
}

/* Later than that second only if the first level has just had another mail. */
static int next_turn_of_first_level(const Trial *trial, int t) {
        EACH (const Mail, mail, trial->evidence->mails)
                if (mail->level == 0 && mail->at <= t && t < mail->at + BETWEEN_MAILS)
                        return mail->at + BETWEEN_MAILS;
        return t;
}

static bool first_level_knows_death(const Trial *trial, int t) {
        const int from = last_death_reported(trial->day, t), by = next_turn_of_first_level(trial, t);

        EACH (const Line, line, trial->lines)
                if (line->level == 0 && names_database(line) && line->at >= from && line->at <= by)
                        return true;
        return false;
}

/* Behind another finding, no RECOVERED follows a repair. The person who made it takes the database for
 * running, although the DOWN of the server is still open. */
char *death_skips_first_level(const Trial *trial) {
        EACH (const Line, line, trial->lines)
                if (line->level > 0 && names_database(line) && !first_level_knows_death(trial, line->at))
                        return accuse(line, "and the first level does not know of this death");
        return NULL;
}
