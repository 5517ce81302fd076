/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/together.h"

#include "base/text.h"

#define PATIENCE_IN_PAUSES 3 /* of RuleTiming.gather: 30 seconds, the default interval of a check */
#define GROUP_OF_DOWNS USEC_INFINITY
#define AT_ANY_MOMENT 0

/* Events that should share a message. */
typedef struct Group {
        usec_t key;   /* GROUP_OF_DOWNS, or IncidentAlert.down_at of the DOWN that they end */
        usec_t until; /* how long those that are due can wait */
        usec_t next;  /* when the first of the others becomes due */
} Group;

void together_done(Together *together) {
        g_clear_pointer(&together->groups, g_hash_table_unref);
}

static Group *get_group(Together *together, usec_t key) {
        Group *group;

        if (!together->groups)
                together->groups = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, g_free);
        group = g_hash_table_lookup(together->groups, &key);
        if (group)
                return group;
        group = g_new(Group, 1);
        *group = (Group){ .key = key, .until = USEC_INFINITY, .next = USEC_INFINITY };
        (void) g_hash_table_insert(together->groups, &group->key, group);
        return group;
}

static void expect(Together *together, usec_t key, usec_t due) {
        Group *group = get_group(together, key);

        group->next = MIN(group->next, due);
}

/* An event that is due although its time lies ahead has the date of a wrong clock, and does not wait. */
static bool offer(Together *together, const Holds *holds, usec_t key, usec_t due, usec_t patience) {
        Group *group;

        if (due > holds->now)
                return false;
        group = get_group(together, key);
        group->until = MIN(group->until, usec_add(due, patience));
        return true;
}

/* The next level must not overtake this one. */
static usec_t patience_of_down(Holds *holds, const Check *check, const Alert *alert) {
        const GPtrArray *others = holds_alerts_of(holds, check);
        usec_t patience = PATIENCE_IN_PAUSES * holds->timing->gather;

        FOREACH (const Alert, other, others)
                if (alert_comes_before(check, alert, other))
                        patience = MIN(patience, down_delay(check, other) - down_delay(check, alert));
        return patience;
}

static bool note_down(Together *together, Holds *holds, const Check *check, const Alert *alert,
                const RuleResult *down) {
        if (down->wait.delay == 0 || down->at == 0)
                return false;
        if (down->action == RULE_SEND)
                return offer(together, holds, GROUP_OF_DOWNS, down->at,
                                patience_of_down(holds, check, alert));
        if (down->reason == HOLD_WAITING)
                expect(together, GROUP_OF_DOWNS, down->at);
        return false;
}

static bool note_end(Together *together, Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent, const RuleResult *end) {
        usec_t due;

        if (incident->phase == INCIDENT_OPEN) {
                expect(together, sent->down_at, AT_ANY_MOMENT);
                return false;
        }
        /* The end of an earlier incident may need the check's next DOWN: see awaits_next_down(). */
        if (incident->phase != INCIDENT_UP) {
                together->is_hurried |= end->action == RULE_SEND && alert_may_miss_end(alert);
                return false;
        }
        due = rules_recovery_time(holds, incident, check, alert, sent) ?: incident_up_since(incident);
        if (end->action == RULE_LATER || end->action == RULE_NOTHING)
                expect(together, sent->down_at, due);
        return end->action == RULE_SEND && end->event == NOTICE_RECOVERED &&
               offer(together, holds, sent->down_at, due, PATIENCE_IN_PAUSES * holds->timing->gather);
}

bool together_note(Together *together, Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent, const RuleResult *result) {
        if (incident->kind != INCIDENT_OUTAGE || !check || down_delay(check, alert) == 0 ||
                        alert_is_per_incident(alert))
                return false;
        if (sent && sent->knows)
                return note_end(together, holds, incident, check, alert, sent, result);
        return note_down(together, holds, check, alert, result);
}

bool together_waits(const Together *together, Holds *holds, const IncidentAlert *sent, NoticeEvent event) {
        const usec_t key = event == NOTICE_DOWN ? GROUP_OF_DOWNS : sent->down_at;
        const Group *group = g_hash_table_lookup(together->groups, &key);

        if (event == NOTICE_DOWN && together->is_hurried)
                return false;
        return group->next <= group->until && holds_wait_until(holds, group->until);
}
