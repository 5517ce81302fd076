/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/turns.h"

#include "cluster/dependencies.h"
#include "wording/request.h"

#define FREE_MESSAGES 4
#define IDLE_TURNS_MAX 2
#define ROUNDS_IN_GRACE 12 /* one in 10 seconds */

typedef struct Count {
        unsigned n_messages;
        usec_t last_at; /* the cluster's time */
} Count;

void turns_init(Turns *turns, Withholder *withholder) {
        *turns = (Turns){
                .withholder = withholder,
                .by_alert = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                .presets = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        };
}

void turns_done(Turns *turns) {
        g_clear_pointer(&turns->by_alert, g_hash_table_unref);
        g_clear_pointer(&turns->presets, g_hash_table_unref);
}

/* ---- counting ---- */

/* If one message cannot name all checks, the wait would save few messages. */
static bool takes_turns(const Turns *turns, const Alert *alert) {
        const char *preset = alert->preset ?: "";

        if (alert_is_per_incident(alert))
                return false;
        if (!g_hash_table_contains(turns->presets, preset))
                (void) g_hash_table_insert(turns->presets, g_strdup(preset),
                                GINT_TO_POINTER(preset_covers_all_events(alert)));
        return g_hash_table_lookup(turns->presets, preset);
}

static usec_t turn_length(const Holds *holds) {
        return holds->timing->calm * 3 / 2;
}

static Count find_count(const Turns *turns, Holds *holds, const Alert *alert) {
        const Count *count = g_hash_table_lookup(turns->by_alert, alert->id);

        if (!count || holds->now >= holds_wait_end(holds, count->last_at,
                                                    IDLE_TURNS_MAX * turn_length(holds)))
                return (Count){};
        return *count;
}

/* 0: the alert needs none. */
static usec_t next_turn(const Turns *turns, Holds *holds, const Alert *alert) {
        const Count count = find_count(turns, holds, alert);

        if (count.n_messages < FREE_MESSAGES || !takes_turns(turns, alert))
                return 0;
        return usec_add(count.last_at, turn_length(holds));
}

bool turns_concern(const Holds *holds, const Alert *alert, const Due *due) {
        const IncidentAlert *sent;

        if (!due->check || (due->event != NOTICE_DOWN && due->event != NOTICE_RECOVERED))
                return false;
        /* After a repair, the marks end one by one. Each would release a RECOVERED of its own. */
        sent = incident_find_alert(due->record->object, alert->id);
        if (sent && sent->turn_at > 0)
                return true;
        return verdict_is_erratic(holds->master->verdict, due->check->id, holds->master->boottime);
}

bool turns_prepare(const Turns *turns, Holds *holds, const Alert *alert, GArray *due) {
        for (unsigned i = 0; i < due->len; i++) {
                Due *event = &g_array_index(due, Due, i);

                if (!turns_concern(holds, alert, event) || !takes_turns(turns, alert))
                        continue;
                event->begins_turns = find_count(turns, holds, alert).n_messages == FREE_MESSAGES - 1;
                return true;
        }
        return false;
}

void turns_count(Turns *turns, Holds *holds, const Alert *alert) {
        const Count count = { find_count(turns, holds, alert).n_messages + 1, holds->now };

        (void) g_hash_table_insert(turns->by_alert, g_strdup(alert->id), g_memdup2(&count, sizeof count));
}

/* ---- how long one event can wait; 0: not at all ---- */

/* Whether UNSTABLE has arrived, so that its notification is gone. A later level gets none, and relies on
 * that of any other alert. */
static bool is_warned(Holds *holds, const Check *check, const Alert *alert) {
        const CheckStatus *status = value_object(holds->value, RECORD_STATUS, check->id);
        const Incident *mark =
                        status ? value_object(holds->value, RECORD_INCIDENT, status->unstable_incident)
                               : NULL;
        const bool needs_own = instability_is_for(holds, check, alert);

        if (!mark)
                return false;
        FOREACH (const IncidentAlert, sent, mark->alerts) {
                const bool has_arrived = sent->knows && !sent->repeat &&
                                         !value_find(holds->value, RECORD_NOTICE, sent->notice_id);

                if (has_arrived && (!needs_own || g_strcmp0(sent->alert_id, alert->id) == 0))
                        return true;
        }
        return false;
}

/* False once every probe has failed for `enough`. A check that is down has so few probes that they can all
 * fail by chance, so rounds fill the second half of that time. */
static bool may_be_chance(Turns *turns, Holds *holds, const Check *check, usec_t enough) {
        const usec_t step = MAX(holds->timing->grace / ROUNDS_IN_GRACE, 1);
        const usec_t failing =
                        verdict_failing_for(holds->master->verdict, check->id, holds->master->boottime);
        g_autofree char *key = g_strdup_printf("%s turn %" G_GUINT64_FORMAT, check->id, holds->now / step);

        if (failing >= enough)
                return false;
        if (failing > enough / 2)
                withholder_ask_round(turns->withholder, check, key);
        holds_wake_at(holds, holds->now + MIN(step, enough - failing));
        return true;
}

static bool may_wait(Turns *turns, Holds *holds, const Alert *alert, const Check *check, usec_t spare) {
        return is_warned(holds, check, alert) &&
               may_be_chance(turns, holds, check, holds->timing->grace + spare);
}

/* The check of the incident, if its DOWN to the alert was held behind `cause`. Otherwise NULL. */
static const Check *find_held_check(
                const Value *value, const Incident *incident, const Alert *alert, const Check *cause) {
        const IncidentAlert *sent = incident_find_alert(incident, alert->id);
        g_autoptr(GPtrArray) dependencies = NULL;
        const Check *check;

        if (incident->kind != INCIDENT_OUTAGE || incident->phase != INCIDENT_OPEN)
                return NULL;
        if (!sent || !sent->behind || sent->knows)
                return NULL;
        check = value_object(value, RECORD_CHECK, incident->transition->check->id);
        if (!check)
                return NULL;
        dependencies = dependencies_of(value, check);
        return g_ptr_array_find(dependencies, cause, NULL) ? check : NULL;
}

/* The DOWN of a dependency is also the only news of the outages behind it. So a router that still answers
 * now and then must not wait while the shop behind it is dead. */
static bool may_all_wait(Turns *turns, Holds *holds, const Alert *alert, const Check *check, usec_t spare) {
        size_t n;
        Record *const *incidents = value_slice(holds->value, RECORD_INCIDENT, &n);

        if (!may_wait(turns, holds, alert, check, spare))
                return false;
        for (size_t i = 0; i < n; i++) {
                const Check *held = find_held_check(holds->value, incidents[i]->object, alert, check);

                if (held && !may_wait(turns, holds, alert, held, spare))
                        return false;
        }
        return true;
}

/* From its release until it leaves, a DOWN may need a round and the alert's pause. */
static usec_t time_to_leave(const Holds *holds) {
        return holds->timing->grace / 2;
}

/* When the DOWN to the alert is or was due. 0: it awaits none, or the time is not known. */
static usec_t down_due_at(Holds *holds, const Due *due, const Alert *alert) {
        const Incident *incident = due->record->object;
        const RuleResult next = rules_forecast(
                        holds, incident, due->check, alert, incident_find_alert(incident, alert->id));

        return next.message == RULE_FIRST_MESSAGE ? next.at : 0;
}

/* A DOWN can miss a turn while its round is under way, and must not wait for a second one. And a later level
 * without turns, such as an on-call service, must neither wait for this one nor overtake it. spare: is added
 * to the limits. */
static usec_t limit_of_down(Turns *turns, Holds *holds, const Alert *alert, const Due *due, usec_t spare) {
        const GPtrArray *others;
        usec_t limit;

        if (!may_all_wait(turns, holds, alert, due->check, spare))
                return 0;
        limit = holds_wait_end(holds, down_due_at(holds, due, alert), turn_length(holds));
        others = holds_alerts_of(holds, due->check);
        FOREACH (const Alert, other, others)
                if (holds_is_earlier_level(holds, due->check, alert, other) && !takes_turns(turns, other)) {
                        const usec_t later = down_due_at(holds, due, other) ?: USEC_INFINITY;

                        limit = MIN(limit, usec_sub(later, time_to_leave(holds)));
                }
        return usec_add(limit, spare);
}

/* The turn only replaces "at once". After a longer wait, the next outage would hide behind the old DOWN, or
 * behind an acknowledgement that this RECOVERED would have ended. */
static usec_t limit_of_recovered(Holds *holds, const Alert *alert, const Due *due) {
        const Incident *incident = due->record->object;

        if (rules_recovery_time(holds, incident, due->check, alert,
                            incident_find_alert(incident, alert->id)) > 0)
                return 0;
        return holds_wait_end(holds, incident_up_since(incident), holds->timing->calm);
}

static usec_t find_limit(Turns *turns, Holds *holds, const Alert *alert, const Due *due) {
        const Incident *incident = due->record->object;

        if (incident->phase == INCIDENT_OPEN)
                return limit_of_down(turns, holds, alert, due, /* spare= */ 0);
        if (incident->phase == INCIDENT_UP && due->event == NOTICE_RECOVERED)
                return limit_of_recovered(holds, alert, due);
        return 0; /* it is late already */
}

/* ---- waiting ---- */

usec_t turns_wait_for_earlier(Turns *turns, Holds *holds, const Alert *alert, const Due *due) {
        const Incident *incident = due->event == NOTICE_DOWN ? due->record->object : NULL;
        const GPtrArray *others;
        bool is_lacked = false;
        usec_t limit;

        if (!incident || incident->phase != INCIDENT_OPEN || !turns_concern(holds, alert, due) ||
                        !takes_turns(turns, alert))
                return 0;
        others = holds_alerts_of(holds, due->check);
        FOREACH (const Alert, other, others)
                if (holds_is_earlier_level(holds, due->check, other, alert) &&
                                next_turn(turns, holds, other) > 0)
                        is_lacked |= down_due_at(holds, due, other) > 0;
        if (!is_lacked)
                return 0;
        limit = limit_of_down(turns, holds, alert, due, time_to_leave(holds));
        return holds_wait_until(holds, limit) ? limit : 0;
}

usec_t turns_wait(Turns *turns, Holds *holds, const Alert *alert, const Due *due) {
        const usec_t turn = next_turn(turns, holds, alert);
        const usec_t limit = holds->now < turn ? find_limit(turns, holds, alert, due) : 0;

        return holds_wait_until(holds, MIN(turn, limit)) ? MIN(turn, limit) : 0;
}
