/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/account.h"

#include <assert.h>

#include "alerts/excuse.h"
#include "cluster/silent.h"
#include "model/path.h"
#include "verdict/pace.h"

static inline bool is_open_outage(const Incident *incident) {
        return incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN;
}

/* A stored incident may lack its account. Then all time since the incident began counts as down, except for
 * what the incident itself has recorded: the time up between its outages, and the time that was not
 * observed. */
static Account estimate(const Incident *incident, const Skipped *skipped) {
        const Unwatched *unwatched = incident->unwatched;
        Account account = { .number = incident->transition->number };
        usec_t since = usec_add(incident->since, incident_is_counted(incident) ? incident->time_up : 0);

        if (unwatched && incident_is_counted(incident))
                since = usec_add(since, MIN(unwatched->total, usec_sub(unwatched->to, incident->since)));
        if (incident->phase != INCIDENT_OPEN) {
                account.down = usec_sub(incident->transition->when, since);
                return account;
        }
        account.kind = TIME_DOWN;
        account.since = since;
        account.failed_at = incident->transition->when;
        account.skipped = skipped->total;
        account.repeated = skipped->repeated;
        /* The sums of Skipped at the start of the outage are unknown, so the present ones take their place,
         * and no gap is deducted. But the last gap has a date. If it began during the outage, as when the
         * cluster was stopped for an upgrade, it must not count as time down. */
        if (skipped->from >= incident->transition->when)
                account.skipped = usec_sub(account.skipped, usec_sub(skipped->to, skipped->from));
        return account;
}

static Account account_of(const Incident *incident, const Skipped *skipped) {
        return incident_account(incident) ? *incident->account : estimate(incident, skipped);
}

/* The start of the present stretch, moved so that the time from there to now is what a master has watched:
 * later by the gaps since then, and earlier by the steps back of the clock. */
static usec_t stretch_start(const Account *account, const Skipped *skipped) {
        const usec_t since = usec_add(account->since, usec_sub(skipped->total, account->skipped));

        return usec_sub(since, usec_sub(skipped->repeated, account->repeated));
}

/* The history counts whole seconds. Time that begins and ends within one is no reason for a doubt there. */
static void add_unobserved(Unwatched *sum, usec_t from, usec_t to, usec_t length) {
        if (length == 0 || (length < USEC_PER_SEC && from / USEC_PER_SEC == to / USEC_PER_SEC))
                return;
        sum->from = sum->total > 0 ? MIN(sum->from, from) : from;
        sum->to = to;
        sum->total = usec_add(sum->total, length);
}

/* Adds the present stretch, up to the instant, to the stored sums. A gap within a stretch is not observed if
 * the stretch is down or blind. Within maintenance it counts for nothing here: see divide_gap(). */
static Balance balance_at(const Incident *incident, const Skipped *skipped, usec_t instant) {
        const Account account = account_of(incident, skipped);
        const usec_t length = usec_sub(
                        usec_add(instant, usec_sub(skipped->repeated, account.repeated)), account.since);
        Balance balance = { account.down, account.planned };

        if (incident->unwatched)
                balance.unobserved = *incident->unwatched;
        if (account.kind == TIME_MAINTENANCE)
                balance.planned = usec_add(
                                balance.planned, usec_sub(instant, stretch_start(&account, skipped)));
        else if (account.kind == TIME_BLIND)
                add_unobserved(&balance.unobserved, usec_sub(instant, length), instant, length);
        else if (account.kind == TIME_DOWN) {
                const usec_t gaps = usec_sub(skipped->total, account.skipped);
                const bool is_one_gap = gaps <= usec_sub(skipped->to, skipped->from);

                balance.down = usec_add(balance.down, usec_sub(instant, stretch_start(&account, skipped)));
                /* Only the last gap has a date. An earlier one may have begun with the stretch. */
                add_unobserved(&balance.unobserved, is_one_gap ? skipped->from : account.since, skipped->to,
                                gaps);
        }
        return balance;
}

Balance account_balance(const Holds *holds, const Incident *incident) {
        return balance_at(incident, &holds->skipped, holds->now);
}

usec_t account_down_at(const Holds *holds, const Incident *incident, usec_t instant) {
        return balance_at(incident, &holds->skipped, instant).down;
}

static bool is_lower_bound(const Account *account, const Balance *balance) {
        return balance->unobserved.total > 0 || account->onset == ONSET_UNKNOWN;
}

/* A server reports a repair at once, and repeats that report until a node takes it. So its findings outlast
 * a gap, and the gap does not make the next report late. With findings at 10:00 and no master from 10:08 to
 * 10:13, a repair that is reported at 10:14 ends 9 minutes down. */
static bool findings_still_hold(const LastEvidence *report, const Skipped *gap, usec_t instant) {
        const usec_t away = usec_sub(gap->to, MAX(gap->from, report->at));

        return usec_sub(instant, report->at) <= usec_add(report->trusted_for, away);
}

/* A plain duration may be off by a short pause. One that is called a lower bound anyway may not. */
static bool failed_probe_still_holds(const LastEvidence *probe, bool is_bound, usec_t instant) {
        return usec_sub(instant, probe->at) <= (is_bound ? HISTORY_BLIND_MIN_USEC : probe->trusted_for);
}

usec_t account_unconfirmed(
                const Incident *incident, const Skipped *skipped, usec_t instant, bool is_left_down) {
        const Account *account = incident_account(incident);
        Balance balance;
        bool is_bound, is_trusted;

        if (!account || !account->evidence)
                return 0;
        balance = balance_at(incident, skipped, instant);
        is_bound = is_left_down || is_lower_bound(account, &balance);
        if (incident->transition->check->type == CHECK_BEAT)
                is_trusted = findings_still_hold(account->evidence, skipped, instant);
        else
                is_trusted = failed_probe_still_holds(account->evidence, is_bound, instant);
        if (is_trusted)
                return 0;
        return usec_sub(balance.down, account->evidence->down);
}

/* Frequent probes commit no evidence, so the caller says how much watched time before the instant lacks it.
 * That time may enclose a gap: with 34 s, and no master from 14:10:00 until 4 s before the instant, it
 * begins at 14:09:30. The probes that opened the outage always count. */
Unwatched account_unconfirmed_end(const Incident *incident, const Skipped *gap, usec_t instant,
                usec_t length, bool is_left_down) {
        const Account account = account_of(incident, gap);
        const Balance balance = balance_at(incident, gap, instant);
        const usec_t confirmed = usec_add(stretch_start(&account, gap), incident->transition->lead);
        const usec_t gaps = usec_sub(gap->total, account.skipped);
        const bool is_called_bound = is_lower_bound(&account, &balance) || is_left_down;
        Unwatched part = { .from = MAX(usec_sub(instant, length), confirmed), .to = instant };

        if (account.evidence || account.kind != TIME_DOWN || !is_called_bound)
                return (Unwatched){};
        if (gaps > usec_sub(gap->to, gap->from)) /* an earlier gap has no date */
                part.from = MAX(part.from, gap->to);
        part.total = usec_sub(part.to, part.from);
        if (part.from < gap->to)
                part.from = usec_sub(part.from, gaps);
        return part.total > HISTORY_BLIND_MIN_USEC ? part : (Unwatched){};
}

/* The master has the votes, so it may know of a later failure than the interval guarantees. */
static usec_t time_without_failure(const Holds *holds, const Check *check) {
        const MasterInputs *master = holds->master;
        const usec_t age = master ? verdict_failure_age(master->verdict, check->id, master->boottime)
                                  : USEC_INFINITY;

        return MIN(age, pace_time_to_see_repair(check));
}

bool account_awaits_report(const Incident *incident) {
        return incident && incident_account(incident) && incident->account->kind == TIME_DOWN &&
               incident->transition->check->type == CHECK_BEAT;
}

Balance account_certain_balance(const Holds *holds, const Incident *incident) {
        const Account account = account_of(incident, &holds->skipped);
        const Unwatched last_part = account_unconfirmed_end(incident, &holds->skipped, holds->now,
                        time_without_failure(holds, incident->transition->check), /* is_left_down= */ false);
        Balance balance = account_balance(holds, incident);
        usec_t unconfirmed = 0;

        if (!account_awaits_report(incident))
                unconfirmed = account_unconfirmed(
                                incident, &holds->skipped, holds->now, /* is_left_down= */ false);
        balance.down = usec_sub(balance.down, usec_add(account.unconfirmed, unconfirmed + last_part.total));
        if (account.evidence)
                add_unobserved(&balance.unobserved, account.evidence->at, holds->now, unconfirmed);
        return balance;
}

usec_t account_reaches(const Holds *holds, const Incident *incident, usec_t down) {
        const Account account = account_of(incident, &holds->skipped);

        if (account.down >= down)
                return MIN(account.since, holds->now);
        if (account.kind != TIME_DOWN)
                return USEC_INFINITY;
        return usec_add(stretch_start(&account, &holds->skipped), down - account.down);
}

usec_t account_reaches_despite_gaps(const Holds *holds, const Incident *incident, usec_t down) {
        const Skipped *skipped = &holds->skipped;
        const Account account = account_of(incident, skipped);
        const usec_t gaps = usec_sub(skipped->total, account.skipped);
        usec_t at = account_reaches(holds, incident, down);

        if (at == USEC_INFINITY)
                return at;
        /* If the clock stepped forward between the failed probe and the verdict, the outage is dated after
         * the step. The seconds before the step were observed, so they count for the first level. */
        if (account.failed_at > 0)
                at = usec_sub(at, usec_sub(transition_began(incident->transition), account.failed_at));
        return usec_sub(at, usec_sub(gaps, usec_sub(skipped->to, skipped->from)));
}

/* ---- changes ---- */

static void set_unobserved(Incident *incident, Unwatched unobserved) {
        (void) unwatched_free(incident->unwatched);
        incident->unwatched = unobserved.total > 0 ? unwatched_copy(&unobserved) : NULL;
}

/* Ends the present stretch at `since`, and adds it to the sums. A new incident has none to end. */
static void begin_stretch(Incident *incident, TimeClass kind, const Skipped *skipped, usec_t since) {
        Account account = {}, *old = incident->account;

        if (incident->transition) {
                const Balance balance = balance_at(incident, skipped, since);

                account = account_of(incident, skipped);
                account.down = balance.down;
                account.planned = balance.planned;
                /* A window can claim the time by which the outage of a silent server was dated back. */
                account.ladder_from = MIN(account.ladder_from, account.down);
                set_unobserved(incident, balance.unobserved);
        }
        account.kind = kind;
        account.since = since;
        account.skipped = skipped->total;
        account.repeated = skipped->repeated;
        incident->account = account_copy(&account);
        (void) account_free(old);
}

/* Blind.since is a date of the history, which never runs backwards. After the clock was set back, such dates
 * are History.ahead later than the cluster's time. */
static usec_t blind_since(const Value *value, const Blind *blind, usec_t now) {
        const History *history = value_history(value);
        const usec_t ahead = history ? history->ahead : 0;

        return MIN(usec_sub(blind->since * USEC_PER_SEC, ahead), now);
}

/* A restored check has been unknown since a date, but has had no state in this cluster. Nothing says since
 * when it was not observed. before: may be NULL. */
static Onset find_onset(const Value *value, const Incident *incident, const CheckStatus *before,
                const Transition *down) {
        const bool reopens = incident->transition;

        if (before && !before->was_known && before->state == CHECK_UNKNOWN && before->since > 0)
                return ONSET_UNKNOWN;
        if (transition_is_silence(value, down)) /* it may have died just after its last report */
                return ONSET_UNKNOWN;
        if (reopens && incident->account->onset != ONSET_CONTACT)
                return incident->account->onset;
        return down->from_contact ? ONSET_CONTACT : ONSET_PROBE;
}

/* The time down begins with the failed probe. If the check was not observed just before that probe, the
 * outage may have begun earlier, and messages must say so. So the account gains that time as not observed:
 * the time since it was disabled, a long wait for the first verdict, the check's blind time, and
 * a gap that ends where these begin. */
void account_open(Incident *incident, const Value *value, const Transition *down) {
        const Blind *blind = value_object(value, RECORD_BLIND, down->check->id);
        const CheckStatus *before = value_object(value, RECORD_STATUS, down->check->id);
        const usec_t began = transition_began(down);
        usec_t from = began;
        Unwatched unobserved;

        assert(down->to == CHECK_DOWN);
        assert(!incident->transition || incident->phase == INCIDENT_UP);

        begin_stretch(incident, TIME_DOWN, &down->skipped, began);
        incident->account->number = down->number;
        incident->account->doubted_from = 0;
        incident->account->failed_at = usec_sub(began, down->cut_lead);
        incident->account->onset = find_onset(value, incident, before, down);

        if (before && before->state == CHECK_UNKNOWN && before->was_known)
                from = MIN(from, before->since);
        if (down->unknown_for > HISTORY_FIRST_RESULT_SEC * USEC_PER_SEC)
                from = MIN(from, usec_sub(down->when, down->unknown_for));
        if (blind)
                from = MIN(from, blind_since(value, blind, down->when));
        if (down->skipped.to > 0 && usec_distance(down->skipped.to, from) < HISTORY_BLIND_MIN_USEC)
                from = MIN(from, down->skipped.from);
        unobserved = incident->unwatched ? *incident->unwatched : (Unwatched){};
        add_unobserved(&unobserved, from, began, usec_sub(began, from));
        set_unobserved(incident, unobserved);
}

/* Not every failed probe is committed, so the verdict may know a later one. */
static void advance_evidence(Incident *incident, const Transition *end) {
        const Account *account = incident_account(incident);
        const usec_t at = usec_sub(end->when, end->unconfirmed);

        if (!account || !account->evidence || account->kind == TIME_BLIND || end->unconfirmed == 0)
                return;
        if (at <= account->evidence->at || at < account->since || at < end->skipped.to)
                return;
        account->evidence->at = at;
        account->evidence->down = balance_at(incident, &end->skipped, at).down;
}

void account_close(Incident *incident, const Transition *end) {
        const bool is_left_down = end->to != CHECK_UP;
        const Unwatched last_part = account_unconfirmed_end(incident, &end->skipped, end->when,
                        is_left_down ? pace_time_to_see_repair(incident->transition->check)
                                     : end->unconfirmed,
                        is_left_down);
        usec_t unconfirmed, doubted_from = 0;
        Account *account;

        assert(incident->phase == INCIDENT_OPEN);

        advance_evidence(incident, end);
        unconfirmed = account_unconfirmed(incident, &end->skipped, end->when, is_left_down);
        begin_stretch(incident, TIME_UP, &end->skipped, end->when);
        account = incident->account;
        if (account->evidence) {
                Unwatched unobserved = incident->unwatched ? *incident->unwatched : (Unwatched){};

                add_unobserved(&unobserved, account->evidence->at, end->when, unconfirmed);
                set_unobserved(incident, unobserved);
                if (unconfirmed > 0) /* the second of the evidence itself is down */
                        doubted_from = usec_add(account->evidence->at, USEC_PER_SEC);
                (void) last_evidence_free(account->evidence);
        } else if (is_left_down) {
                /* No delay will count this time, so it is simply deducted. */
                account->down = usec_sub(account->down, last_part.total);
        } else {
                unconfirmed = last_part.total;
                doubted_from = last_part.from;
        }
        /* The outage has ended, so the members that describe the present stretch are cleared. */
        *account = (Account){ .number = end->number,
                .down = account->down,
                .planned = account->planned,
                .unconfirmed = usec_add(account->unconfirmed, unconfirmed),
                .doubted_from = doubted_from,
                .ladder_from = account->ladder_from,
                .onset = account->onset };
}

/* The excuse that applies now. Its period is NULL if there is none. An excuse begins, ends and is replaced
 * without a commit, so each of those instants needs a wake-up. */
static Excuse present_excuse(Holds *holds, const Check *check) {
        const bool has_dependencies = check_has_dependencies(check);
        Excuse excuse;

        if (holds->periods->len == 0 ||
                        (!has_dependencies && !holds_period(holds, check, EXCUSE_AFTER_USEC)))
                return (Excuse){};
        excuse = excuse_find(holds->value, check, (int64_t) (holds->now / USEC_PER_SEC));
        holds_wake_at(holds, (usec_t) excuse.next_start * USEC_PER_SEC);
        if (!excuse.period || holds_wait_until(holds, (usec_t) excuse.time.start * USEC_PER_SEC))
                return (Excuse){};
        if (!holds_wait_by_all_clocks(holds, (usec_t) excuse.time.end * USEC_PER_SEC))
                return (Excuse){};
        return excuse;
}

usec_t account_awaits_probe(Holds *holds, const Incident *incident, const Check *check) {
        const Excuse excuse = present_excuse(holds, check);

        assert(is_open_outage(incident));

        if (!excuse.period || !incident_account(incident) || holds_wait_until(holds, excuse.period->end))
                return 0;
        return incident->account->failed_at < excuse.period->end ? excuse.period->end : 0;
}

/* The class that the outage has now. As in the history, planned outranks blind, and blind outranks down.
 * *ret_since: from when on the class applies, at the earliest.
 *
 * A new outage is dated back to its period, because the verdict on its dependency may come seconds after its
 * own. An older outage is not: an edit may have added the check to the window just now, and the time before
 * that edit was not planned. Nor was the time before a window was added. */
static TimeClass present_class(
                Holds *holds, const Incident *incident, const Check *check, usec_t *ret_since) {
        const Period *period =
                        holds_period(holds, check, /* longer= */ 0) ?: present_excuse(holds, check).period;
        const Blind *blind = value_object(holds->value, RECORD_BLIND, check->id);
        const usec_t age = usec_sub(holds->now, incident->transition->when);

        *ret_since = holds->now;
        if (period) {
                if (age < HISTORY_BACKDATE_MAX_SEC * USEC_PER_SEC)
                        *ret_since = MAX(period->start, period->covers_from);
                return TIME_MAINTENANCE;
        }
        if (!blind)
                return TIME_DOWN;
        if (account_of(incident, &holds->skipped).kind == TIME_DOWN)
                *ret_since = blind_since(holds->value, blind, holds->now);
        return TIME_BLIND;
}

/* A stretch that begins in the future has the date of a wrong clock, and would stop the delays. */
bool account_is_current(Holds *holds, const Incident *incident, const Check *check) {
        const Account *account = incident_account(incident);
        usec_t since;

        assert(is_open_outage(incident));

        return account && account->kind == present_class(holds, incident, check, &since) &&
               holds_has_happened(holds, stretch_start(account, &holds->skipped));
}

/* As in the history, a window outranks the time that was not observed within it, and only that. This
 * corrects the sum of that time after a new stretch has begun:
 *
 * - If maintenance begins, and all that time lies within the window, it is dropped.
 * - If maintenance ends, a gap may have outlasted it. With a window until 14:07 and no master from 14:05 to
 *   14:30, the excuse ends at 14:09, and the 21 minutes from then on were not observed. */
static void divide_gap(Holds *holds, Incident *incident, const Check *check, const Account *before) {
        const Period *last = holds_period(holds, check, /* longer= */ holds->now);
        const Skipped *gap = &holds->skipped;
        Unwatched unobserved = incident->unwatched ? *incident->unwatched : (Unwatched){};

        if (!last)
                return;
        if (incident->account->kind == TIME_MAINTENANCE) {
                if (unobserved.from >= last->start)
                        unobserved = (Unwatched){};
        } else if (before->kind == TIME_MAINTENANCE && gap->total > before->skipped) {
                const usec_t from = MAX(gap->from, usec_add(last->end, EXCUSE_AFTER_USEC));

                add_unobserved(&unobserved, from, gap->to, usec_sub(gap->to, from));
        }
        set_unobserved(incident, unobserved);
}

/* Blind time can be dated back into the last gap, or before it. stretch_start() has deducted that gap
 * already, so its seconds must not be taken from the time down again. With a gap from 14:10 to 14:14, blind
 * time from 14:13 counts from 14:14, and blind time from 14:09 counts from 14:13. */
static usec_t skip_gap(const Account *account, const Skipped *gap, usec_t blind_from) {
        if (gap->total <= account->skipped)
                return blind_from;
        return MAX(blind_from, usec_sub(gap->to, usec_sub(gap->from, blind_from)));
}

void account_update(Holds *holds, Incident *incident, const Check *check) {
        const Account account = account_of(incident, &holds->skipped);
        usec_t since;
        const TimeClass kind = present_class(holds, incident, check, &since);

        assert(is_open_outage(incident));

        if (kind == TIME_BLIND)
                since = skip_gap(&account, &holds->skipped, since);
        /* The new stretch begins neither before the one that it ends, nor in the future. */
        since = MIN(MAX(since, stretch_start(&account, &holds->skipped)), holds->now);
        begin_stretch(incident, kind, &holds->skipped, since);
        divide_gap(holds, incident, check, &account);
}
