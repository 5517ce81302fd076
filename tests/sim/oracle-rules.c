/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The notification rules (docs/notification-rules.md), written a second time: which notifications the master
 * may make, and which it must make. This file follows outages and what each alert knows by itself. From an
 * Incident record it reads only the end of the acknowledgement and of the last time without a master, and
 * whether the outage counts as planned. */

#include <string.h>

#include "alerts/alerts.h"
#include "core/state.h"
#include "customers.h"
#include "delivery/notices.h"
#include "oracle.h"

/* A timer of a minute on a slow clock, and the wait for other events of the same message. */
#define PROMPT_USEC (6 * USEC_PER_SEC)
#define QUEUED_USEC (2 * USEC_PER_SEC)     /* until the master has certainly noted that a DOWN has no room */
#define ROUND_USEC (5 * USEC_PER_SEC)      /* one that is under way confirms too */
#define CLOCK_SET_USEC (65 * USEC_PER_SEC) /* until the master notices that its wall clock was set */
#define LATE_USEC (30 * USEC_PER_SEC)      /* from then on, RECOVERED needs new votes */
#define EXCUSED_USEC (2 * USEC_PER_MINUTE)

/* What one alert was sent about one outage. */
typedef struct Pair {
        char *alert_id;
        bool knows;
        bool may_forget; /* the alert was disabled, or its DOWN has failed */
        const Made *down;
        bool is_down_alone; /* no other message can have told the alert of the outage */
        usec_t reminded_at; /* or sent DOWN */
        usec_t ack_told;    /* the end of the acknowledgement that it knows of */
        bool ack_ended;
        usec_t held, overdue; /* for how long, while a master had nothing else to do */
        usec_t gathered;      /* likewise, it was due and may have waited for other checks */
        usec_t queued;        /* likewise, its DOWN was due and the alert's queue was long */
        bool may_be_late;     /* the queue was long at some time while it lacked the DOWN */
        bool again;           /* it was sent the end of an earlier outage */
        Delay delay;
        usec_t waited_at; /* true time: the delay or the hours surely held its DOWN back */
        bool waits_for_good;
} Pair;

typedef struct Outage {
        char *id, *check_id;
        enum { OUTAGE_DOWN, OUTAGE_UP, OUTAGE_OVER } phase;
        usec_t since, up_at, ack_until;
        usec_t time_up;     /* between the outages of the incident */
        usec_t ladder_from; /* the time down at its last RECOVERED */
        bool has_ended;     /* RECOVERED was made since the check came up */
        bool is_blind;
        bool may_lack_time;  /* a part of it may have been planned or not observed */
        usec_t skipped;      /* Skipped.total at the last look */
        usec_t resumed;      /* the time up counts from here, if that is later than up_at */
        usec_t committed_at; /* true time */
        bool reopened;
        bool may_be_planned; /* then the next outage is a first one */
        bool ended_up;       /* it is over, and the check was up until then */
        bool is_unconfirmed; /* the check was disabled or removed while RECOVERED waited */
        GPtrArray *pairs;
} Outage;

static void pair_free(void *pair) {
        g_free(((Pair *) pair)->alert_id);
        g_free(pair);
}

void outage_free(void *data) {
        Outage *outage = data;

        g_free(outage->id);
        g_free(outage->check_id);
        g_ptr_array_unref(outage->pairs);
        g_free(outage);
}

static Pair *pair_of(Outage *outage, const char *alert_id) {
        FOREACH (Pair, pair, outage->pairs)
                if (strcmp(pair->alert_id, alert_id) == 0)
                        return pair;
        g_ptr_array_add(outage->pairs, g_memdup2(&(Pair){ .alert_id = g_strdup(alert_id) }, sizeof(Pair)));
        return pair_of(outage, alert_id);
}

/* A check that was removed and restored uses its IDs again, so the latest counts. */
static Outage *find_outage(const Sim *sim, const char *id) {
        Outage *found = NULL;

        FOREACH (Outage, outage, sim->oracle->outages)
                if (g_strcmp0(outage->id, id) == 0)
                        found = outage;
        return found;
}

bool oracle_is_queue_long(const Sim *sim, const Value *value, const Alert *alert, bool for_warning) {
        size_t n, n_waiting = 0;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; alert->per_incident && i < n; i++) {
                const Notice *notice = records[i]->object;

                if (strcmp(notice->alert_id, alert->id) != 0 || !notice_is_owed(notice) ||
                                (!for_warning && notice_is_warning(notice)))
                        continue;
                if (((const Recipient *) notice->recipients->pdata[0])->attempts > 0)
                        return false;
                n_waiting++;
        }
        return n_waiting >= sim->rules.untried_max;
}

/* ---- delays ---- */

/* Of all outages since the last RECOVERED, at most. */
static usec_t time_down(const Outage *outage, usec_t now) {
        return usec_sub(outage->phase == OUTAGE_UP ? outage->up_at : now,
                        outage->since + outage->time_up + outage->ladder_from);
}

/* No RECOVERED restarts the delay of a customer. */
static usec_t time_down_for(const Outage *outage, const Alert *alert, usec_t now) {
        Outage seen = *outage;

        if (alert->customer)
                seen.ladder_from = 0;
        return time_down(&seen, now);
}

/* The first level waits only once in an incident. */
static usec_t delay_for(const Moment *at, const Pair *pair, const Check *check, const Alert *alert) {
        if (pair->knows || (pair->again && !moment_has_earlier_level(at, check, alert, check)))
                return 0;
        return delay_of(check, alert);
}

static bool surely_waits(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert) {
        const usec_t delay = delay_for(at, pair, check, alert);

        return delay > 0 &&
               delay_surely_runs(&pair->delay, at, time_down_for(outage, alert, at->now), delay);
}

static bool may_wait(const Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert) {
        const usec_t delay = delay_for(at, pair, check, alert);

        return delay > 0 && delay_may_run(&pair->delay, sim, time_down_for(outage, alert, at->now), delay);
}

/* surely: an earlier DOWN has arrived. Otherwise any DOWN counts that has had no end. */
static bool is_told(const Moment *at, const Outage *outage, bool surely) {
        FOREACH (const Pair, pair, outage->pairs) {
                const Alert *alert = value_object(at->value, RECORD_ALERT, pair->alert_id);

                if (!alert || alert->disabled || alert->customer)
                        continue;
                if (pair->knows && !surely)
                        return true;
                if (pair->knows && !pair->may_forget && pair->down->created + at->slack < at->now &&
                                pair->down->is_answered && !pair->down->is_refused &&
                                !pair->down->is_pending && !pair->down->ended_with_edit)
                        return true;
        }
        return false;
}

static bool is_acknowledged(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert, bool surely) {
        if (alert->customer)
                return false;
        if ((pair->knows && (surely || !pair->may_forget)) || at->now + at->ahead >= outage->ack_until)
                return false;
        return moment_has_earlier_level(at, check, alert, check) || is_told(at, outage, surely);
}

/* The check's next incident, if it began while this one's RECOVERED waited for the alert's hours, or was for
 * a customer. */
static Outage *find_next(const Sim *sim, const Outage *outage, const Alert *alert) {
        if (outage->phase != OUTAGE_OVER || (alert->hours_for_usec == 0 && !alert->customer))
                return NULL;
        FOREACH (Outage, next, sim->oracle->outages)
                if (next->phase == OUTAGE_DOWN && strcmp(next->check_id, outage->check_id) == 0)
                        return next;
        return NULL;
}

/* ---- ends and reminders ---- */

bool oracle_may_end_late(const RuleTiming *rules, const Check *check, const Alert *alert) {
        return 3 * rules->gather >= LATE_USEC && !alert->per_incident && delay_of(check, alert) > 0;
}

/* How long the check must have been up before RECOVERED. An alert that waits has seen only one outage. */
static usec_t recovery_wait(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert) {
        if (outage->reopened && (pair->again || (delay_of(check, alert) == 0 && alert->hours_for_usec == 0)))
                return at->rules->calm;
        if (at->now + at->ahead < outage->ack_until && !alert->customer)
                return at->rules->grace;
        return moment_in_window(at, check, 0) ? at->rules->grace : 0;
}

static bool has_recovered(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert) {
        usec_t wait;

        if (outage->phase != OUTAGE_UP)
                return outage->phase == OUTAGE_OVER;
        wait = recovery_wait(at, outage, pair, check, alert);
        return wait == 0 || !moment_is_within(at, MAX(outage->up_at, outage->resumed), wait);
}

/* Its wait for the other checks of the DOWN may have made RECOVERED late. */
static bool is_late_by_others(
                const Moment *at, const Outage *outage, const Check *check, const Alert *alert) {
        return oracle_may_end_late(at->rules, check, alert) && at->now >= outage->up_at + LATE_USEC;
}

/* A RECOVERED that has waited is due only once the votes have arrived. */
static bool lacks_votes(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert, usec_t boottime) {
        usec_t wait = outage->phase == OUTAGE_UP ? recovery_wait(at, outage, pair, check, alert) : 0;
        usec_t duty = moment_duty_since(at, alert);
        usec_t ago = usec_sub(at->now, MAX(MAX(outage->up_at, outage->resumed) + wait, duty));

        if (outage->phase == OUTAGE_OVER) {
                const CheckStatus *status = value_object(at->value, RECORD_STATUS, outage->check_id);

                return outage->ended_up && duty > outage->up_at && status && status->state == CHECK_UP &&
                       !verdict_is_confirmed(at->verdict, outage->check_id, usec_sub(boottime, ago));
        }
        if (outage->phase == OUTAGE_UP && wait == 0 && outage->resumed == 0 && duty <= outage->up_at)
                return is_late_by_others(at, outage, check, alert) &&
                       !verdict_is_confirmed(at->verdict, check->id,
                                       usec_sub(boottime, at->now - outage->up_at - LATE_USEC));
        return outage->phase == OUTAGE_UP &&
               !verdict_is_confirmed(at->verdict, check->id, usec_sub(boottime, ago));
}

/* How many reminders are planned within this time after a DOWN. The last time of the list repeats. */
static uint64_t count_reminders(const Alert *alert, usec_t span) {
        uint64_t n = 0;
        usec_t time;

        for (char **p = alert->remind; p && *p && usec_from_duration(*p, &time) >= 0; p++)
                n += p[1] ? span >= time : span / time;
        return n;
}

static bool needs_reminder(const Moment *at, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert) {
        usec_t first = pair->down->created;

        if (outage->phase != OUTAGE_DOWN || at->now + at->ahead < outage->ack_until ||
                        moment_in_window(at, check, at->rules->grace))
                return false;
        return (!alert->customer && (pair->ack_ended || outage->ack_until > 0)) ||
               count_reminders(alert, usec_sub(at->now, first)) >
                               count_reminders(alert, usec_sub(pair->reminded_at, first));
}

/* ---- what may be sent; NULL: no objection ---- */

/* At some time since the outage began. */
static bool voters_were_some(const Sim *sim, const Outage *outage, const Check *check) {
        const GPtrArray *eras = sim->oracle->eras;

        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);

                if (oracle_n_voters(era->value, value_object(era->value, RECORD_CHECK, check->id)) <
                                value_n_voters(era->value))
                        return true;
                if (era->start < outage->committed_at)
                        break;
        }
        return check->nodes && *check->nodes;
}

static const char *against_down(Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert) {
        if (outage->phase != OUTAGE_DOWN)
                return pair->may_be_late ? NULL : "the check is not down";
        if (surely_waits(at, outage, pair, check, alert))
                return "its outages do not add up to the delay";
        if (is_acknowledged(at, outage, pair, check, alert, /* surely= */ true))
                return "the outage is acknowledged";
        if (pair->knows && !pair->may_forget && !sharing_may_move(sim, at, outage->id, alert->id) &&
                        (pair->down->is_pending || alert->revision == pair->down->revision))
                return "the alert knows already";
        /* Only probes show a round. If only some nodes vote, they may all be away. */
        if (pair->held > USEC_PER_SEC && !voters_were_some(sim, outage, check) &&
                        check->type != CHECK_NODE && !outage->reopened &&
                        oracle_last_round(sim, check->id) < outage->committed_at)
                return "it was held back, and no round has confirmed it";
        /* An edit that adds a delay may be committed between the making of a DOWN and its commit. */
        if (pair->waited_at > oracle_last_round(sim, check->id) + ROUND_USEC &&
                        WALL_USEC + pair->waited_at <= at->now && sim->skew == 0 &&
                        check->type != CHECK_NODE && !voters_were_some(sim, outage, check))
                return "it has waited, and no round has confirmed it";
        return moment_hold(at, check, alert, outage->since);
}

static const char *against_end(Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert, NoticeEvent event) {
        const Notice *down = value_object(at->value, RECORD_NOTICE, pair->down->id);
        Outage *next = event == NOTICE_RECOVERED ? find_next(sim, outage, alert) : NULL;
        usec_t wait;

        if (down && pair->is_down_alone && oracle_is_refused(down, /* for_certain= */ true))
                return "its DOWN was refused";
        /* The check has left this customer, so its recovery may be that of another target. */
        if (event == NOTICE_CLOSED && alert->customer && check && !oracle_applies(at->value, alert, check))
                return outage->phase == OUTAGE_DOWN ? "the check is still down" : NULL;
        if (event == NOTICE_CLOSED && outage->phase != OUTAGE_OVER)
                return "the check is still watched";
        if (event == NOTICE_RECOVERED && outage->is_unconfirmed)
                return "it had to wait, and no node can confirm it any more";
        if (next && oracle_applies(at->value, alert, check) &&
                        surely_waits(at, next, pair_of(next, alert->id), check, alert))
                return "the check is down again, and that DOWN waits";
        if (!has_recovered(at, outage, pair, check, alert))
                return "the check has not been up for long enough";
        wait = outage->phase == OUTAGE_UP ? recovery_wait(at, outage, pair, check, alert) : 0;
        return wait > 0 ? recoveries_objection(sim, at, check, outage->up_at - WALL_USEC, wait) : NULL;
}

static bool has_working_default(const Value *value, const char *alert_id) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;

                if (alert->is_default && !alert->disabled && strcmp(alert->id, alert_id) != 0 &&
                                !alert_failure(value, alert, &(AlertFailure){}))
                        return true;
        }
        return false;
}

static const char *against_alert_failing(const Moment *at, const Alert *alert, const NoticeItem *item) {
        const Alert *failing = value_object(at->value, RECORD_ALERT, notice_item_check_id(item));

        if (strcmp(alert->id, notice_item_check_id(item)) == 0)
                return "it is about that alert";
        if (alert_has_tags(alert) && failing && alert_has_tags(failing) &&
                        (g_strcmp0(item->transition->check->name, failing->name) == 0 ||
                                        item->transition->detail))
                return "it tells one alert with tags about another";
        if (!alert->is_default && has_working_default(at->value, notice_item_check_id(item)))
                return "a default alert can report it";
        return moment_is_within(at, item->since, at->rules->alert_failing) ? "it is too early" : NULL;
}

static const char *against_expiring(const Sim *sim, const Moment *at, const Check *check, const Alert *alert,
                const NoticeItem *item) {
        if (item->until > at->now + at->slack + 14 * USEC_PER_DAY)
                return "it is too early";
        /* If only some nodes vote, they may all be away. */
        if (check && sim->skew == 0 && oracle_n_voters(at->value, check) == value_n_voters(at->value) &&
                        item->since > WALL_USEC + oracle_last_request(sim, check->id) + ROUND_USEC)
                return "no round has confirmed the end";
        return moment_hold(at, check, alert, item->since);
}

const char *oracle_objection(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item) {
        const Check *check = value_object(at->value, RECORD_CHECK, notice_item_check_id(item));
        Outage *outage = find_outage(sim, item->incident);
        const char *objection;
        const Pair *pair;

        if (!alert || alert->disabled)
                return "the alert is disabled";
        if (alert->customer && !customers_may_get(item))
                return "that is no message for a customer";
        objection = sharing_objection(sim, at, alert, item);
        if (objection || item->event == NOTICE_MOVED)
                return objection;
        if (item->event != NOTICE_ALERT_FAILING && !strstr(item->incident, "-failing-") &&
                        moment_is_off_duty_for(at, alert,
                                        waits_is_end(item->event) ||
                                                        (outage && outage->phase != OUTAGE_DOWN)))
                return "the alert is off duty";
        if (item->event == NOTICE_UP && alert->after_usec > 0 && alert->revision == 1)
                return "the alert has a delay";
        if (item->event == NOTICE_UP)
                return alert->per_incident ? "the service keeps incidents itself"
                                           : moment_hold(at, check, alert, at->now);
        if (item->event == NOTICE_EXPIRING)
                return against_expiring(sim, at, check, alert, item);
        if (episodes_is_about(item))
                return episodes_objection(sim, at, alert, item);
        if (item->event == NOTICE_ALERT_FAILING)
                return against_alert_failing(at, alert, item);
        if (item->event == NOTICE_CANNOT_PROBE)
                return moment_is_within(at, item->since, at->rules->cannot_probe)
                                       ? "it is too early"
                                       : moment_hold(at, check, alert, item->since);
        if (!outage)
                return strstr(item->incident, "-certificate-") || strstr(item->incident, "-failing-") ||
                                                       strstr(item->incident, "-unprobed-")
                                       ? NULL
                                       : "there is no such outage";

        pair = pair_of(outage, alert->id);
        if (item->event == NOTICE_DOWN && pair->knows && alert_is_pager(alert) &&
                        jobs_has_news(sim, item, pair->reminded_at))
                return NULL; /* the scene counts these calls */
        if (item->event == NOTICE_DOWN)
                return against_down(sim, at, outage, pair, check, alert);
        if (!pair->knows)
                return "the alert does not know of the outage";
        if (item->event == NOTICE_REMINDER && jobs_has_news(sim, item, pair->reminded_at))
                return NULL;
        if (item->event == NOTICE_REMINDER)
                return needs_reminder(at, outage, pair, check, alert) ? NULL : "none is due";
        if (item->event == NOTICE_ACKNOWLEDGED)
                return item->until > 0 && item->until == pair->ack_told ? "the alert knows already" : NULL;
        return against_end(sim, at, outage, pair, check, alert, item->event);
}

/* ---- commits ---- */

static void set_acknowledgement(Outage *outage, usec_t until) {
        FOREACH (Pair, pair, outage->pairs)
                pair->ack_ended |= pair->knows && outage->ack_until > 0 && until == 0;
        outage->ack_until = until;
}

static void count_down(Sim *sim, const Outage *outage, const Pair *pair) {
        const Check *check = value_object(sim->oracle->newest, RECORD_CHECK, outage->check_id);
        const Alert *alert = value_object(sim->oracle->newest, RECORD_ALERT, pair->alert_id);

        if (!check || !alert)
                return;
        sim->count.by_tag += !alert->is_default && strv_overlap(alert->tags, check->tags);
        if (pair->knows || pair->again || delay_of(check, alert) == 0)
                return;
        sim->count.delayed++;
        sim->count.added_up += outage->reopened;
        sim->count.paused += pair->delay.paused > 0;
}

void outages_note(Sim *sim, const Made *made, const char *alert_id, const NoticeItem *item) {
        Outage *outage = item->event == NOTICE_UP ? NULL : find_outage(sim, item->incident);
        Pair *pair = outage ? pair_of(outage, alert_id) : NULL;

        if (!pair || item->event == NOTICE_MOVED)
                return;
        if (outage->ack_until <= made->created + made->ahead)
                set_acknowledgement(outage, 0);
        pair->is_down_alone = !pair->knows && !item->shared;
        pair->held = pair->overdue = pair->gathered = pair->waited_at = 0;
        pair->ack_told = item->until;
        pair->ack_ended |= item->until == 0; /* one commit can begin and end an acknowledgement */
        if (item->event == NOTICE_ACKNOWLEDGED)
                return;
        if (item->event == NOTICE_DOWN)
                count_down(sim, outage, pair);
        pair->knows = outage->phase == OUTAGE_DOWN || item->event == NOTICE_DOWN;
        pair->again |= !pair->knows;
        outage->has_ended |= !pair->knows && !is_customer_id(alert_id);
        pair->may_be_late = false;
        pair->queued = 0;
        pair->ack_ended = false;
        pair->reminded_at = made->created;
        if (item->event == NOTICE_DOWN) {
                pair->down = made;
                pair->may_forget = false;
        }
}

void outages_replace_down(Sim *sim, const Made *old, const Made *new, const NoticeItem *item) {
        Pair *pair = pair_of(find_outage(sim, item->incident), new->alert_id);

        if (pair->down == old)
                pair->down = new;
}

/* An incident does not wait for the RECOVERED of such an alert. */
static bool is_not_awaited(const Value *value, const Pair *pair) {
        const Alert *alert = value_object(value, RECORD_ALERT, pair->alert_id);

        return is_customer_id(pair->alert_id) || (alert && alert->hours_for_usec > 0);
}

/* Once no RECOVERED is left to make, an acknowledgement must not hold back the DOWN of the next outage. */
static bool must_end_acknowledgement(const Value *value, const Outage *outage) {
        const Check *check = value_object(value, RECORD_CHECK, outage->check_id);
        bool is_delayed = false;

        FOREACH (const Pair, pair, outage->pairs) {
                const Alert *alert = value_object(value, RECORD_ALERT, pair->alert_id);

                if ((pair->knows || pair->may_be_late) && !is_not_awaited(value, pair))
                        return false;
                is_delayed |= alert && !alert->customer && delay_of(check, alert) > 0 &&
                              oracle_applies(value, alert, check);
        }
        return is_delayed;
}

static bool keeps_acknowledgement(const Value *before, const Outage *outage) {
        const Incident *old = value_object(before, RECORD_INCIDENT, outage->id);

        return old && old->ack_until > 0 && old->ack_until == outage->ack_until;
}

/* It is sure for all levels only if no RECOVERED is left to make. */
static void count_anew(const Sim *sim, Outage *outage) {
        bool is_sure = sim->skew == 0;

        FOREACH (const Pair, pair, outage->pairs)
                is_sure &= is_customer_id(pair->alert_id) || (!pair->knows && !pair->may_be_late);
        if (is_sure)
                outage->ladder_from += time_down(outage, outage->up_at);
        outage->may_lack_time |= !is_sure;
        FOREACH (Pair, pair, outage->pairs)
                if (!is_customer_id(pair->alert_id))
                        pair->delay = (Delay){};
}

/* An incident continues within the calm time, and for as long as a RECOVERED has not been made for an alert
 * without hours. */
static void goes_down_again(Sim *sim, Outage *outage, const CheckStatus *status, const Value *after) {
        usec_t calm_at = MAX(outage->up_at, outage->resumed) + sim->rules.calm;
        bool may_reopen = status->since < calm_at;
        bool must_reopen = WALL_USEC + sim->now + sim->skew < calm_at && sim->skew < USEC_PER_MINUTE &&
                           !outage->may_be_planned;

        FOREACH (Pair, pair, outage->pairs) {
                const bool was_awaited = !is_not_awaited(sim->oracle->newest, pair);
                const bool is_awaited = !is_not_awaited(after, pair);

                may_reopen |= (pair->knows || pair->may_be_late) && (was_awaited || is_awaited);
                must_reopen |= pair->knows && !pair->may_forget && was_awaited && is_awaited;
                pair->waited_at = 0;
        }
        if (outage->has_ended)
                count_anew(sim, outage);
        outage->has_ended = false;
        outage->time_up += usec_sub(status->since, outage->up_at);
        outage->reopened = g_strcmp0(status->incident, outage->id) == 0;
        outage->phase = outage->reopened ? OUTAGE_DOWN : OUTAGE_OVER;
        if (outage->reopened ? !may_reopen : must_reopen)
                sim_fail(sim, "%s %s", outage->id,
                                outage->reopened ? "reopens too late" : "does not reopen");
        if (outage->reopened && keeps_acknowledgement(sim->oracle->newest, outage) &&
                        must_end_acknowledgement(sim->oracle->newest, outage) &&
                        must_end_acknowledgement(after, outage))
                sim_fail(sim, "the acknowledgement of %s outlives its recovery", outage->id);
}

/* An incident stays for the calm time after its last message. */
static bool has_made_end(const Incident *incident, const Alert *alert) {
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;

        return !incident || (incident->phase != INCIDENT_OPEN && sent && !sent->knows);
}

static bool has_made_acknowledged(const Incident *incident, const Alert *alert) {
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;

        return sent && incident->ack_until > 0 && !sent->ack_begun;
}

/* One commit can have both a notification, and the edit that drops it with its recipients. */
static bool has_lost_all_recipients(const Value *before, const Alert *alert) {
        const Alert *old = value_object(before, RECORD_ALERT, alert->id);
        g_auto(GStrv) addresses = old ? alert_recipients(old) : NULL;

        for (char **p = addresses; p && *p; p++)
                if (alert_has_recipient(alert, *p))
                        return false;
        return old;
}

static void follow_queues(Sim *sim, Outage *outage, const Value *after) {
        const Moment at = { after, &sim->rules, WALL_USEC + sim->now };
        const Check *check = value_object(after, RECORD_CHECK, outage->check_id);
        size_t n;
        Record *const *alerts = value_slice(after, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;
                Pair *pair = pair_of(outage, alert->id);

                if (outage->phase == OUTAGE_DOWN &&
                                oracle_is_queue_long(sim, after, alert, /* for_warning= */ false))
                        pair->may_be_late = true;
                if (alert->disabled || alert->hours_for_usec > 0 ||
                                (check && !oracle_applies(after, alert, check)) ||
                                (outage->phase == OUTAGE_DOWN &&
                                                (may_wait(sim, &at, outage, pair, check, alert) ||
                                                                is_acknowledged(&at, outage, pair, check,
                                                                                alert,
                                                                                /* surely= */ false))) ||
                                (outage->phase == OUTAGE_DOWN &&
                                                moment_hold(&at, check, alert, outage->since)))
                        pair->queued = 0;
        }
}

static bool is_edited(const Sim *sim, const Value *after, RecordKind kind, const char *id) {
        return value_find(sim->oracle->newest, kind, id) != value_find(after, kind, id);
}

/* Time that was not observed does not count, also if that is found out later. */
static void follow_unobserved(const Sim *sim, Outage *outage, const Value *value, Skipped skipped) {
        const Blind *blind = value_object(value, RECORD_BLIND, outage->check_id);
        usec_t lost = usec_sub(skipped.total, outage->skipped);

        if (blind && !outage->is_blind)
                lost += (1 + usec_sub(value_history(value)->until, blind->since)) * USEC_PER_SEC;
        FOREACH (Pair, pair, outage->pairs) {
                pair->delay.may_have_paused |= lost > 0 || blind || outage->ack_until > 0 || sim->skew > 0;
                pair->delay.counted = usec_sub(pair->delay.counted, lost);
        }
        outage->is_blind = blind;
        outage->skipped = skipped.total;
        outage->may_lack_time |= lost > 0;
}

static void follow_delays(Sim *sim, Outage *outage, const Value *after) {
        const Check *check = value_object(after, RECORD_CHECK, outage->check_id);
        size_t n;
        Record *const *alerts = value_slice(after, RECORD_ALERT, &n);

        outage->may_lack_time |= check && oracle_may_be_held(after, check);
        follow_unobserved(sim, outage, after, history_skipped(value_history(after)));
        for (size_t i = 0; i < n; i++) {
                Pair *pair = pair_of(outage, alerts[i]->id);

                pair->delay.may_have_paused |= outage->may_lack_time; /* also for a new alert */
                if (is_edited(sim, after, RECORD_ALERT, pair->alert_id) ||
                                is_edited(sim, after, RECORD_CHECK, outage->check_id))
                        pair->waited_at = 0;
        }
}

/* Whether the commit has a change that begins or ends an acknowledgement of the check. */
static bool changes_acknowledgement(Sim *sim, const Value *after, const char *check_id) {
        const Check *check = value_object(after, RECORD_CHECK, check_id);
        size_t n;
        Record *const *changes = value_slice(after, RECORD_CHANGE, &n);

        for (size_t i = 0; check && i < n; i++) {
                const ChangeAnswer *answer = changes[i]->object;
                const SimAsked *asked;

                if (answer->number < value_meta(sim->oracle->newest)->next_change || !answer->affected)
                        continue;
                asked = g_hash_table_lookup(sim->asked, answer->id);
                if (asked && asked->kind == CHANGE_ACKNOWLEDGE &&
                                g_strv_contains((const char *const *) answer->affected, check->name))
                        return true;
        }
        return false;
}

/* One commit can make a DOWN, and drop it by an edit of the alert. No value shows that notification, but it
 * counts like one that a later commit drops. */
static void follow_dropped_down(
                Sim *sim, const Outage *outage, const IncidentAlert *sent, const Value *after) {
        const Alert *before = value_object(sim->oracle->newest, RECORD_ALERT, sent->alert_id);
        const Alert *alert = value_object(after, RECORD_ALERT, sent->alert_id);
        const unsigned position = g_hash_table_size(sim->oracle->made) + 1;
        const NoticeItem item = { .event = NOTICE_DOWN,
                .incident = outage->id,
                .shared = sent->shared,
                .until = sent->ack_begun ? 0 : outage->ack_until };
        Made *made;

        if (!sent->knows || !sent->repeat || !before || !alert ||
                        !has_lost_all_recipients(sim->oracle->newest, alert))
                return;
        made = g_new(Made, 1);
        *made = (Made){ g_strdup_printf("dropped-%u", position), position, sent->down_at, before->revision,
                .alert_id = g_strdup(alert->id), .ended_with_edit = true };
        g_hash_table_insert(sim->oracle->made, made->id, made);
        outages_note(sim, made, alert->id, &item);
}

static void follow_outage(Sim *sim, Outage *outage, const Value *after) {
        const CheckStatus *status = value_object(after, RECORD_STATUS, outage->check_id);
        const Incident *incident = value_object(after, RECORD_INCIDENT, outage->id);

        if (outage->phase == OUTAGE_DOWN && incident && incident->account)
                outage->may_be_planned |= incident->account->kind == TIME_MAINTENANCE;
        /* Neither value shows an acknowledgement that one commit begins and ends. */
        if (outage->phase == OUTAGE_DOWN && changes_acknowledgement(sim, after, outage->check_id))
                set_acknowledgement(outage, USEC_INFINITY);
        set_acknowledgement(outage, incident ? incident->ack_until : 0);
        if (outage->phase != OUTAGE_OVER)
                outage->ended_up = outage->phase == OUTAGE_UP;
        if (outage->phase == OUTAGE_UP && (!status || status->state == CHECK_UNKNOWN))
                outage->is_unconfirmed = outage->reopened || outage->resumed > 0;
        if (outage->phase == OUTAGE_OVER || !status || status->state == CHECK_UNKNOWN)
                outage->phase = OUTAGE_OVER;
        else if (outage->phase == OUTAGE_DOWN && status->state == CHECK_UP) {
                outage->phase = OUTAGE_UP;
                outage->up_at = status->since;
                FOREACH (const Pair, pair, outage->pairs)
                        sim->count.too_short += pair->delay.counted > 0 && pair->waited_at > 0;
        } else if (outage->phase == OUTAGE_UP && status->state == CHECK_DOWN) {
                goes_down_again(sim, outage, status, after);
        }
        outage->resumed = incident && outage->phase == OUTAGE_UP ? incident->resumed : 0;
        if (sim->has_waits && outage->phase != OUTAGE_OVER)
                follow_delays(sim, outage, after);
        if (sim->rules.untried_max < BACKLOG_UNTRIED_MAX)
                follow_queues(sim, outage, after);
        FOREACH (Pair, pair, outage->pairs) {
                const Alert *alert = value_object(after, RECORD_ALERT, pair->alert_id);
                const IncidentAlert *sent = incident ? incident_find_alert(incident, pair->alert_id) : NULL;

                if (!pair->knows && sent && outage->phase == OUTAGE_DOWN)
                        follow_dropped_down(sim, outage, sent, after);
                if (pair->knows && (!alert || (outage->phase != OUTAGE_DOWN &&
                                                              (alert->disabled || pair->down->is_refused))))
                        pair->may_forget = true;
                if (pair->knows && alert && has_made_end(incident, alert) &&
                                has_lost_all_recipients(sim->oracle->newest, alert))
                        pair->may_forget = true;
                if (pair->knows && alert && has_made_acknowledged(incident, alert) &&
                                has_lost_all_recipients(sim->oracle->newest, alert))
                        pair->ack_told = outage->ack_until;
                if (pair->knows && !pair->may_forget && outage->phase == OUTAGE_DOWN)
                        failures_expect(sim, after, pair->down);
        }
}

void outages_follow(Sim *sim, const Value *after) {
        size_t n;
        Record *const *states = value_slice(after, RECORD_STATUS, &n);
        const Skipped skipped = history_skipped(value_history(sim->oracle->newest));

        FOREACH (Outage, outage, sim->oracle->outages)
                follow_outage(sim, outage, after);
        for (size_t i = 0; i < n; i++) {
                const CheckStatus *status = states[i]->object;
                Outage *outage = find_outage(sim, status->incident);

                if (status->state != CHECK_DOWN || (outage && outage->phase == OUTAGE_DOWN))
                        continue;
                outage = g_new(Outage, 1);
                *outage = (Outage){ .id = g_strdup(status->incident),
                        .check_id = g_strdup(status->check_id),
                        .since = status->since,
                        .committed_at = sim->now,
                        .skipped = skipped.total,
                        .may_lack_time = skipped.to > status->since, /* a gap before the commit */
                        .pairs = g_ptr_array_new_with_free_func(pair_free) };
                g_ptr_array_add(sim->oracle->outages, outage);
                follow_outage(sim, outage, after);
        }
}

/* ---- what must be sent ---- */

/* An edit of the alert may have dropped the DOWN before any service saw it. */
static bool lacks_down(const Pair *pair) {
        return !pair->knows || (!pair->down->is_pending && !pair->down->is_answered);
}

static const char *find_due(const Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert, usec_t boottime) {
        if (alert->disabled || (pair->knows && pair->may_forget))
                return NULL;
        if (pair->knows && !alert->customer && outage->ack_until > 0 &&
                        outage->ack_until != pair->ack_told &&
                        (alert->hours_for_usec == 0 || outage->phase == OUTAGE_DOWN) &&
                        !sharing_has_unacknowledged(at->value, outage->id, alert->id))
                return "ACKNOWLEDGED";
        if (outage->phase != OUTAGE_DOWN && !pair->knows && pair->queued > QUEUED_USEC)
                return "a late DOWN";
        if (outage->phase != OUTAGE_DOWN)
                return pair->knows && has_recovered(at, outage, pair, check, alert) &&
                                                       !lacks_votes(at, outage, pair, check, alert, boottime)
                                       ? "the end"
                                       : NULL;
        if (!oracle_applies(at->value, alert, check))
                return NULL;
        if (lacks_down(pair))
                return moment_hold(at, check, alert, outage->since) ? NULL : "DOWN";
        if (sharing_must_move(sim, at, outage->id, alert->id) &&
                        !moment_hold(at, check, alert, outage->since))
                return "a new incident";
        return pair->down->is_answered && !pair->down->is_refused &&
                                               needs_reminder(at, outage, pair, check, alert)
                               ? "REMINDER"
                               : NULL;
}

/* Whether a delay, an acknowledgement or the hours may hold back what is due otherwise. */
static bool is_postponed(Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert) {
        Outage *next = find_next(sim, outage, alert);

        if (next && (moment_hold(at, check, alert, next->since) ||
                                    is_postponed(sim, at, next, pair_of(next, alert->id), check, alert)))
                return true;
        if (outage->phase == OUTAGE_DOWN && may_wait(sim, at, outage, pair, check, alert))
                return true;
        if (outage->phase == OUTAGE_DOWN &&
                        is_acknowledged(at, outage, pair, check, alert, /* surely= */ false)) {
                sim->count.acknowledged++;
                return true;
        }
        sim->count.off_duty += moment_is_off_duty(at, alert);
        return moment_is_off_duty_for(at, alert, /* is_end= */ outage->phase != OUTAGE_DOWN);
}

/* A delayed DOWN may wait for another outage that the alert does not know, and RECOVERED for one that it
 * knows. */
static bool may_wait_for_others(const Sim *sim, const Outage *outage, const Pair *pair, const Check *check,
                const Alert *alert) {
        if (!check || alert->per_incident || delay_of(check, alert) == 0 || outage->phase == OUTAGE_OVER ||
                        pair->gathered >= 3 * sim->rules.gather)
                return false;
        FOREACH (Outage, other, sim->oracle->outages) {
                const Pair *its = pair_of(other, alert->id);

                if (other == outage || other->phase == OUTAGE_OVER)
                        continue;
                if (outage->phase == OUTAGE_UP ? its->knows
                                               : other->phase == OUTAGE_DOWN &&
                                                                 (!its->knows || its->may_forget))
                        return true;
        }
        return false;
}

/* After a window, an outage counts as planned until a round has failed, or for two minutes. Only the master
 * knows which answers have arrived in time for that round. */
static bool is_still_planned(
                const Moment *at, const Outage *outage, const Check *check, const Alert *alert) {
        const Incident *incident = value_object(at->value, RECORD_INCIDENT, outage->id);
        Moment after = *at;

        after.excused_for = EXCUSED_USEC;
        return incident && incident->account && incident->account->kind == TIME_MAINTENANCE &&
               moment_pauses(&after, check, alert, outage->since);
}

/* at: with the rounds; surely: without them */
static DelayState delay_state(const Sim *sim, const Moment *at, const Moment *surely, const Outage *outage,
                const Pair *pair, const Check *check, const Alert *alert) {
        if (outage->phase != OUTAGE_DOWN || delay_for(at, pair, check, alert) == 0 ||
                        !oracle_applies(at->value, alert, check))
                return DELAY_UNSURE;
        if (outage->is_blind || is_acknowledged(at, outage, pair, check, alert, /* surely= */ false))
                return DELAY_UNSURE;
        if (!moment_pauses(at, check, alert, outage->since))
                return is_still_planned(at, outage, check, alert) ? DELAY_UNSURE : DELAY_COUNTS;
        return sim->skew == 0 && moment_pauses(surely, check, alert, outage->since) &&
                                               surely_waits(surely, outage, pair, check, alert)
                               ? DELAY_PAUSES
                               : DELAY_UNSURE;
}

/* The pause counts from the previous notification, and again from its delivery. The wait for a shared
 * incident lasts three pauses. */
usec_t oracle_patience(const Sim *sim, const Alert *alert) {
        return PROMPT_USEC + (alert->per_incident ? 0 : sim->rules.gather * 22 / 10) +
               (alert_is_pager(alert) && !alert->separate ? 3 * sim->rules.gather : 0) +
               (sim->skew > 0 ? CLOCK_SET_USEC : 0);
}

/* Or the alert is on its ladder. */
bool outages_is_known(Sim *sim, const char *check_id, const char *alert_id) {
        const Check *check = value_object(sim->oracle->newest, RECORD_CHECK, check_id);
        const Alert *alert = value_object(sim->oracle->newest, RECORD_ALERT, alert_id);
        const bool is_on_ladder = check && alert && oracle_applies(sim->oracle->newest, alert, check);

        FOREACH (Outage, outage, sim->oracle->outages) {
                bool is_recent = WALL_USEC + sim->now < outage->up_at + sim->rules.grace + sim->skew;

                if (strcmp(outage->check_id, check_id) == 0 &&
                                (is_on_ladder || pair_of(outage, alert_id)->down) &&
                                (outage->phase == OUTAGE_DOWN || (outage->phase == OUTAGE_UP && is_recent)))
                        return true;
        }
        return false;
}

/* All nodes of the check were removed before the delay of the alert had passed. Time that is not
 * observed does not count for it, so that alert must get CANNOT PROBE instead of DOWN. */
static bool waits_for_good(Sim *sim, const Moment *at, const Outage *outage, const Pair *pair,
                const Check *check, const Alert *alert) {
        return outage->phase == OUTAGE_DOWN && oracle_n_voters(at->value, check) == 0 &&
               may_wait(sim, at, outage, pair, check, alert) && silences_is_told(sim, check, alert);
}

static void watch_outage(Sim *sim, const SimNode *master, Outage *outage, usec_t passed) {
        Moment at = moment_now(sim, master), surely = at;
        const Check *check = value_object(at.value, RECORD_CHECK, outage->check_id);
        size_t n;
        Record *const *alerts = value_slice(at.value, RECORD_ALERT, &n);

        at.verdict = core_verdict(master->core);
        surely.slack = sim->skew;
        follow_unobserved(sim, outage, at.value, history_skipped_until(master->core, node_now(sim, master)));
        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;
                Pair *pair = pair_of(outage, alert->id);
                const char *due = find_due(sim, &at, outage, pair, check, alert, sim_clock(sim, master));

                if (outage->phase == OUTAGE_DOWN && !pair->knows && sim->skew == 0 &&
                                oracle_applies(at.value, alert, check) &&
                                moment_hold(&surely, check, alert, outage->since))
                        pair->held += passed;
                delay_watch(&pair->delay, delay_state(sim, &at, &surely, outage, pair, check, alert),
                                passed);
                if (outage->phase == OUTAGE_DOWN && !pair->knows &&
                                (surely_waits(&surely, outage, pair, check, alert) ||
                                                moment_is_off_duty(&at, alert)))
                        pair->waited_at = sim->now;
                pair->waits_for_good = due && waits_for_good(sim, &at, outage, pair, check, alert);
                if (due && is_postponed(sim, &at, outage, pair, check, alert))
                        due = NULL;
                if (due && oracle_is_queue_long(sim, at.value, alert, /* for_warning= */ false)) {
                        pair->queued += sim->skew == 0 && strcmp(due, "DOWN") == 0 ? passed : 0;
                        due = NULL;
                }
                if (!due)
                        pair->gathered = 0;
                else if (may_wait_for_others(sim, outage, pair, check, alert)) {
                        pair->gathered += passed;
                        due = NULL;
                }
                pair->overdue = due && passed > 0 ? pair->overdue + passed : 0;
                if (pair->overdue > oracle_patience(sim, alert))
                        sim_fail(sim, "%s of %s is overdue for %s", due, outage->id, alert->id);
        }
}

/* Time counts only while the same master runs and has no commit under way. */
void outages_watch(Sim *sim, const SimNode *master) {
        Oracle *oracle = sim->oracle;
        const usec_t passed = sim->now - oracle->watched_at;
        const bool is_same_master = oracle->watched_term == oracle->newest_term;
        const usec_t idle = is_same_master ? MIN(passed, USEC_PER_SEC / 2) : 0;

        if (passed < USEC_PER_SEC / 2 || master->has_backlog || master->disk.pending ||
                        master->disk.accepted_seq != oracle->newest_seq)
                return;
        FOREACH (Outage, outage, oracle->outages)
                watch_outage(sim, master, outage, idle);
        silences_watch(sim, master, is_same_master ? passed : 0);
        failures_watch(sim, idle);
        retries_watch(sim, idle);
        marks_watch(sim, master, idle);
        episodes_watch(sim, master, idle);
        oracle->watched_at = sim->now;
        oracle->watched_term = oracle->newest_term;
}

char *outages_why_not_reported(Sim *sim) {
        const Value *value = sim->oracle->newest;
        g_autoptr(GPtrArray) alerts = value_in_order(value, RECORD_ALERT);

        FOREACH (Outage, outage, sim->oracle->outages)
                FOREACH (const Alert, alert, alerts)
                        if (outage->phase == OUTAGE_DOWN && lacks_down(pair_of(outage, alert->id)) &&
                                        !pair_of(outage, alert->id)->waits_for_good &&
                                        !waits_awaits_turn(sim, alert) &&
                                        oracle_applies(value, alert,
                                                        value_object(value, RECORD_CHECK, outage->check_id)))
                                return g_strdup_printf("%s is never reported to %s", outage->id, alert->id);
        return NULL;
}
