/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/notifier.h"

#include <string.h>

#include "alerts/account.h"
#include "alerts/alerts.h"
#include "alerts/further.h"
#include "alerts/gather.h"
#include "alerts/incidents.h"
#include "alerts/inherited.h"
#include "alerts/instability.h"
#include "alerts/last-evidence.h"
#include "alerts/missed-beats.h"
#include "alerts/refresh.h"
#include "alerts/rejected.h"
#include "alerts/rests.h"
#include "alerts/rules.h"
#include "alerts/shared-openings.h"
#include "alerts/shared.h"
#include "alerts/silence.h"
#include "alerts/together.h"
#include "alerts/withhold.h"
#include "alerts/worse.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/each-host.h"
#include "config/preset.h"
#include "model/hold.h"
#include "wording/request.h"

/* Other events wait this long for a DOWN that is being confirmed, so that they leave in one message. */
#define TOGETHER_USEC (2 * USEC_PER_SEC)
#define AGAIN_USEC (500 * USEC_PER_MSEC) /* after a change that failed */
#define CLOCK_CHECK_USEC USEC_PER_MINUTE /* the wall clock may be set meanwhile */
/* With many incidents, a pause after each pass leaves most of the time to other work. */
#define PAUSE_USEC_PER_RECORD 50
#define PAUSE_MIN_USEC (20 * USEC_PER_MSEC)
/* Without this limit, a dead mail server could make each of many alerts report each other one. */
#define STAND_INS_MAX 10

/* A Withheld that borrows from the cluster state, because a pass may find thousands. */
typedef struct WithheldEvent {
        const Check *check;
        const Alert *alert;
        NoticeEvent event;
        HoldKind reason;
} WithheldEvent;

/* Its instants are CLOCK_BOOTTIME. */
struct Notifier {
        char *node_id;
        const RuleTiming *timing;
        Verdict *verdict;
        const Outbox *outbox;
        Rests *rests;
        Withholder withholder;
        SharedOpenings *openings;
        GHashTable *waiting; /* ID of an alert -> usec_t *, since when its events wait for a round */
        GHashTable *crowded; /* IDs of the alerts whose last notification had no room for all events */
        GArray *withheld;    /* of WithheldEvent, from the last pass that looked at the incidents */
        Value *withheld_in;  /* what they borrow from; NULL if there are none */
        GPtrArray *open_notes;
        usec_t resumed; /* CLOCK_REALTIME: the end of the last time without a master */
        NotifierInputs inputs;
        Absence offline;
        bool doubts_clock;
        usec_t behind, ahead; /* see notifier_set_clock() */

        /* The last pass stays valid while these do not change. */
        RecordDigest hash;
        bool reads_rounds;
        uint64_t progress; /* of the verdict */
        bool reads_probed;
        uint64_t n_probed_again;
        uint64_t n_steadiness_changes;
        usec_t deadline;

        usec_t not_before;
        bool is_committing;
        bool had_conflict;
        unsigned first_alert; /* the first one for which the last change had no room */
};

/* An event that is due, but may wait for those of other checks. */
typedef struct Deferred {
        const Record *record;
        const Check *check;
        RuleResult result;
} Deferred;

/* What is due for one alert. */
typedef struct Batch {
        const Alert *alert;
        GArray *due;        /* of Due */
        bool is_incomplete; /* an event waits for its confirming round */
        bool needs_refresh; /* alerts/refresh.h */
        const Record *seen; /* the last incident that was collected */
        AlertFailure failure;
        Together together;
        Spacing spacing;
        GArray *deferred; /* of Deferred */
        GArray *paused;   /* of Due: they wait to share an incident */
} Batch;

/* One pass over the value. */
typedef struct Pass {
        Notifier *notifier;
        Holds *holds;
        uint64_t term;
        usec_t now;
        GPtrArray *batches; /* of Batch, one for each alert */
        Draft *draft;
        Delta *delta;
        /* The same batches. Most alerts do not concern a given incident. */
        GPtrArray *defaults;
        GPtrArray *stand_ins; /* they report a failing alert if no default alert can */
        GHashTable *by_id;
        GPtrArray *awake;    /* of Record: the incidents that do not rest */
        GHashTable *members; /* from shared_members_new(), without the draft */
        bool has_unprobed;   /* such an incident is open */
        bool is_due;         /* the rules have something to do for the incident that is being visited */
} Pass;

Notifier *notifier_new(
                const char *node_id, const RuleTiming *timing, Verdict *verdict, const Outbox *outbox) {
        Notifier *notifier = g_new(Notifier, 1);

        *notifier = (Notifier){
                .node_id = g_strdup(node_id),
                .timing = timing,
                .verdict = verdict,
                .outbox = outbox,
                .rests = rests_new(),
                .openings = shared_openings_new(),
                .waiting = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                .crowded = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .withheld = g_array_new(FALSE, FALSE, sizeof(WithheldEvent)),
                .deadline = USEC_INFINITY,
        };
        withholder_init(&notifier->withholder, verdict);
        return notifier;
}

Notifier *notifier_free(Notifier *notifier) {
        if (!notifier)
                return NULL;

        (void) rests_free(notifier->rests);
        (void) shared_openings_free(notifier->openings);
        withholder_done(&notifier->withholder);
        g_hash_table_unref(notifier->waiting);
        g_hash_table_unref(notifier->crowded);
        g_array_unref(notifier->withheld);
        (void) value_unref(notifier->withheld_in);
        g_clear_pointer(&notifier->open_notes, g_ptr_array_unref);
        g_free(notifier->node_id);
        g_free(notifier);
        return NULL;
}

static void batch_free(void *batch) {
        g_array_unref(((Batch *) batch)->due);
        g_array_unref(((Batch *) batch)->deferred);
        g_array_unref(((Batch *) batch)->paused);
        together_done(&((Batch *) batch)->together);
        g_free(batch);
}

/* Whether the instant is in the future. If so, there is another pass by then. */
static bool is_before(Pass *pass, usec_t instant) {
        if (pass->now < instant)
                pass->notifier->deadline = MIN(pass->notifier->deadline, instant);
        return pass->now < instant;
}

/* When the key was first asked for. */
static usec_t first_seen(Pass *pass, GHashTable *table, const char *key) {
        const usec_t *since = g_hash_table_lookup(table, key);

        if (!since)
                (void) g_hash_table_insert(table, g_strdup(key), g_memdup2(&pass->now, sizeof pass->now));
        return since ? *since : pass->now;
}

/* Whether this change can take more records that send nothing. Otherwise they follow with the next. */
static bool has_room(const Pass *pass) {
        return draft_length(pass->draft) + pass->delta->ops->len < TRANSITION_OPS_MAX;
}

/* ---- what is due ---- */

static void note_hold(Pass *pass, const Record *record, const Alert *alert, const IncidentAlert *sent,
                const Hold *hold) {
        if ((hold->maintenance || hold->behind || !hold->is_probing) && sent && sent->queued &&
                        has_room(pass))
                gather_entry(pass->draft, record, alert)->queued = false;
        if (hold->maintenance && !(sent && sent->maintenance) && has_room(pass))
                gather_entry(pass->draft, record, alert)->maintenance = true;
        if (hold->behind && !(sent && sent->behind) && has_room(pass))
                gather_entry(pass->draft, record, alert)->behind =
                                g_strdup(hold->behind->name ?: hold->behind->id);
}

/* If the delay ran on behind a window, a reported outage or an acknowledgement, all levels would be notified
 * at once. */
static void note_pause(Pass *pass, const Record *record, const Alert *alert, const IncidentAlert *sent,
                const RuleResult *result) {
        const bool is_held = result->hold.pauses_delay || result->wait.is_acknowledged;
        const Incident *incident = draft_get(pass->draft, record);
        const bool is_paused = sent && sent->held_from > 0;
        const usec_t now = pass->holds->now;

        if (is_held == is_paused || now >= result->wait.due || !has_room(pass))
                return;
        if (is_held)
                wait_pause(pass->holds, gather_entry(pass->draft, record, alert), incident);
        else
                wait_resume(pass->holds, gather_entry(pass->draft, record, alert), incident);
}

/* The entry is looked up now, while the incident is in the processor's cache. In a mass outage, later steps
 * go through thousands of events in each pass. */
static void add_due(Batch *batch, NoticeEvent event, const Record *record, const Check *check) {
        const Due due = { event, record, check, incident_find_alert(record->object, batch->alert->id) };

        g_array_append_val(batch->due, due);
}

/* If the incident has ended for good, its end must come before the DOWN of the check's next incident. */
static void collect_late_down(const Record *record, const Check *check, Batch *batch) {
        IncidentPhase phase = ((const Incident *) record->object)->phase;

        add_due(batch, NOTICE_DOWN, record, check);
        if (phase != INCIDENT_UP)
                add_due(batch, phase == INCIDENT_CLOSED ? NOTICE_CLOSED : NOTICE_RECOVERED, record, check);
}

/* If the last new incident has just arrived, its MOVED goes first. That commit causes another pass. */
static void collect_further_down(Pass *pass, const Record *record, const Check *check, Batch *batch,
                const IncidentAlert *sent) {
        if (shared_has_moved(pass->holds->value, batch->alert, sent))
                return;
        add_due(batch, NOTICE_DOWN, record, check);
        g_array_index(batch->due, Due, batch->due->len - 1).is_further = true;
}

/* The other default alerts are notified of a failing alert. If none of them works, a stand-in is too. */
static bool needs_stand_in(const Pass *pass, const Incident *failing) {
        FOREACH (const Batch, batch, pass->defaults)
                if (!batch->alert->disabled && batch->failure.since == 0 &&
                                g_strcmp0(batch->alert->id, failing->transition->check->id) != 0)
                        return false;
        return true;
}

static void withhold(Pass *pass, Batch *batch, const Check *check, NoticeEvent event, HoldKind reason) {
        Notifier *notifier = pass->notifier;

        if (!check)
                return;
        batch->is_incomplete |= withhold_ends_soon(notifier->verdict, check, reason);
        if (!notifier->withheld_in)
                notifier->withheld_in = value_ref((Value *) pass->holds->value);
        g_array_append_val(notifier->withheld, ((WithheldEvent){ check, batch->alert, event, reason }));
}

static void forget_withheld(Notifier *notifier) {
        g_array_set_size(notifier->withheld, 0);
        notifier->withheld_in = value_unref(notifier->withheld_in);
}

static void collect_due(Pass *pass, const Record *record, const Check *check, Batch *batch,
                const IncidentAlert *sent, const RuleResult *result) {
        const Incident *incident = draft_get(pass->draft, record);
        const Candidate candidate = {
                .incident = incident,
                .check = check,
                .alert = batch->alert,
                .sent = sent,
                .due = result,
                .spacing = batch->spacing,
                .has_unprobed = pass->has_unprobed,
                .is_needless_stand_in = result->event == NOTICE_ALERT_FAILING && !batch->alert->is_default &&
                                        !needs_stand_in(pass, incident),
        };
        const HoldKind reason = withhold_find(&pass->notifier->withholder, pass->holds, &candidate);

        if (reason != HOLD_NONE)
                withhold(pass, batch, check, result->event, reason);
        else if (result->event == NOTICE_DOWN && incident->phase != INCIDENT_OPEN)
                collect_late_down(record, check, batch);
        else if (result->message == RULE_UPDATE &&
                        further_failure_calls(pass->holds, incident, check, batch->alert, sent))
                collect_further_down(pass, record, check, batch, sent);
        else
                add_due(batch, result->event, record, check);
}

/* The wait for other checks comes before the confirming rounds, so that these are recent and end
 * together. */
static void collect_deferred(Pass *pass, Batch *batch) {
        for (unsigned i = 0; i < batch->deferred->len; i++) {
                const Deferred *due = &g_array_index(batch->deferred, Deferred, i);
                const IncidentAlert *sent =
                                incident_find_alert(draft_get(pass->draft, due->record), batch->alert->id);

                if (together_waits(&batch->together, pass->holds, sent, due->result.event))
                        withhold(pass, batch, due->check, due->result.event, HOLD_OTHER_CHECKS);
                else
                        collect_due(pass, due->record, due->check, batch, sent, &due->result);
        }
}

/* Only the first call for an incident and a batch counts. batch may be NULL. */
static void collect_for_alert(Pass *pass, const Record *record, const Check *check, Batch *batch,
                const IncidentAlert *sent) {
        const Incident *incident = draft_get(pass->draft, record);
        RuleResult result;

        if (!batch || batch->seen == record)
                return;
        batch->seen = record;
        result = rules_apply(pass->holds, incident, check, batch->alert, sent);
        pass->is_due |= result.action == RULE_SEND || result.action == RULE_FORGET;
        if (result.action == RULE_FORGET) {
                IncidentAlert *entry =
                                has_room(pass) ? gather_entry(pass->draft, record, batch->alert) : NULL;

                if (entry) {
                        entry->knows = entry->ack_begun = entry->queued = false;
                        shared_leave(entry);
                }
                return;
        }
        if (rules_acknowledges(pass->holds, incident, batch->alert, sent)) {
                if (!shared_holds_acknowledgement(pass->members, incident, sent))
                        add_due(batch, NOTICE_ACKNOWLEDGED, record, check);
                pass->is_due = true; /* it cannot rest, because it depends on other checks */
        }
        if (shared_has_moved(pass->holds->value, batch->alert, sent)) {
                add_due(batch, NOTICE_MOVED, record, check);
                pass->is_due = true;
        }
        if (batch->needs_refresh && result.action != RULE_SEND &&
                        refresh_is_due(pass->holds, incident, check, batch->alert, sent)) {
                add_due(batch, NOTICE_REMINDER, record, check);
                pass->is_due = true;
        }
        if (result.action == RULE_HOLD) {
                note_hold(pass, record, batch->alert, sent, &result.hold);
                note_pause(pass, record, batch->alert, sent, &result);
                if (result.hold.behind)
                        withholder_watch_dependencies(&pass->notifier->withholder, pass->holds, check);
        }
        if (together_note(&batch->together, pass->holds, incident, check, batch->alert, sent, &result))
                g_array_append_val(batch->deferred, ((Deferred){ record, check, result }));
        else if (result.action == RULE_SEND)
                collect_due(pass, record, check, batch, sent, &result);
}

/* A transition that is committed first makes the whole change fail. With many flapping checks, that would
 * happen every time. */
static bool may_conflict(Pass *pass, const Check *check) {
        if (!pass->notifier->had_conflict || !check ||
                        !verdict_is_proposed(pass->notifier->verdict, check->id))
                return false;
        return is_before(pass, pass->now + AGAIN_USEC);
}

static void collect_for_others(Pass *pass, const Record *record, const Check *check) {
        const GPtrArray *alerts = check ? holds_alerts_of(pass->holds, check) : NULL;
        const GPtrArray *customers = check ? holds_customers_of(pass->holds, check) : NULL;

        FOREACH (Batch, batch, pass->defaults)
                collect_for_alert(pass, record, check, batch, /* sent= */ NULL);
        FOREACH (const Alert, alert, alerts)
                collect_for_alert(pass, record, check, g_hash_table_lookup(pass->by_id, alert->id),
                                /* sent= */ NULL);
        FOREACH (const Alert, alert, customers)
                collect_for_alert(pass, record, check, g_hash_table_lookup(pass->by_id, alert->id),
                                /* sent= */ NULL);
}

static void follow_evidence(Pass *pass, const Record *record, const Check *check) {
        LastEvidence *evidence;
        Account *account;

        if (!last_evidence_find(pass->holds, record->object, check, &evidence))
                return;
        account = ((Incident *) draft_edit(pass->draft, record))->account;
        (void) last_evidence_free(account->evidence);
        account->evidence = evidence;
}

/* The end of a window asks for a round. Its time stays planned until that round fails. */
static void follow_account(Pass *pass, const Record *record, const Check *check) {
        Holds *holds = pass->holds;
        const usec_t window_end = account_awaits_probe(holds, record->object, check);
        g_autofree char *key = NULL;

        if (!has_room(pass))
                return;
        follow_evidence(pass, record, check);
        if (!account_is_current(holds, record->object, check))
                account_update(holds, draft_edit(pass->draft, record), check);
        if (window_end == 0)
                return;
        key = g_strdup_printf("%s window %" G_GUINT64_FORMAT, check->id, window_end);
        withholder_ask_round(&pass->notifier->withholder, check, key);
        holds_wake_on_round(holds);
        if (withholder_round_has_failed(&pass->notifier->withholder, check, key))
                ((Incident *) draft_edit(pass->draft, record))->account->failed_at = window_end;
}

static void follow_server(Pass *pass, const Record *record, const Check *check) {
        const Incident *incident = draft_get(pass->draft, record);
        const bool may_begin = value_is_server(pass->holds->value, check->id) ||
                               check_is_of_each_host(pass->holds->value, check);

        if ((incident->worse || may_begin) && has_room(pass) &&
                        !worse_is_current(pass->holds, incident, check))
                worse_update(pass->holds, draft_edit(pass->draft, record), check);
}

/* A RECOVERED restarts the delays of all alerts at a relapse, even if its own alert has been removed. */
static bool only_records_recovered(const Incident *incident, const IncidentAlert *sent) {
        return incident->phase == INCIDENT_UP && sent->again && !sent->knows && !sent->queued;
}

static void collect_incident(Pass *pass, const Record *record, const Check *check) {
        const Incident *incident = record->object;

        if (incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN && check &&
                        !check->disabled) {
                follow_account(pass, record, check);
                follow_server(pass, record, check);
        }
        /* Votes from before this master do not end the incident, and the next may be an interval away. */
        if (incident->kind == INCIDENT_UNPROBED && incident->phase == INCIDENT_OPEN && check &&
                        !verdict_is_unprobed(pass->notifier->verdict, check->id))
                withholder_ask_round(&pass->notifier->withholder, check, incident->id);
        if (incident->ack_until > 0 && !holds_wait_by_all_clocks(pass->holds, incident->ack_until) &&
                        has_room(pass))
                incident_end_acknowledgement(draft_edit(pass->draft, record));
        incident = draft_get(pass->draft, record);
        for (unsigned i = list_length(incident->alerts); i-- > 0;) {
                const IncidentAlert *sent = g_ptr_array_index(incident->alerts, i);
                Batch *batch = g_hash_table_lookup(pass->by_id, sent->alert_id ?: "");

                if (batch)
                        collect_for_alert(pass, record, check, batch, sent);
                else if (!only_records_recovered(incident, sent))
                        (void) incident_alert_free(g_ptr_array_remove_index(
                                        ((Incident *) draft_edit(pass->draft, record))->alerts, i));
        }
        collect_for_others(pass, record, check);
        if (incident->kind == INCIDENT_ALERT)
                FOREACH (Batch, batch, pass->stand_ins)
                        collect_for_alert(pass, record, check, batch, /* sent= */ NULL);
}

/* NULL: the incident is about an alert, or its check was removed. */
static const Check *check_of(const Value *value, const Incident *incident) {
        if (incident->kind == INCIDENT_ALERT)
                return NULL;
        return value_object(value, RECORD_CHECK, incident->transition->check->id);
}

/* Whether the visit has found nothing to do, and no vote can change that. */
static bool may_rest(Pass *pass, const Record *record) {
        const bool is_edited = draft_get(pass->draft, record) != record->object;
        const bool reads_verdict = pass->holds->wakeup.on_round || pass->holds->wakeup.on_verdict;

        /* Without room, a visit leaves edits out. */
        return !pass->is_due && !is_edited && !reads_verdict && has_room(pass) &&
               !rules_is_over(pass->holds, record->object);
}

/* Each visit begins without the wake-ups of the others, so that the incident rests until its own. */
static void visit(Pass *pass, const Record *record) {
        Holds *holds = pass->holds;
        const Check *check = check_of(holds->value, record->object);
        const Wakeup of_others = holds->wakeup;

        if (may_conflict(pass, check))
                return;
        holds->wakeup = WAKEUP_NEVER;
        pass->is_due = false;

        collect_incident(pass, record, check);
        rests_note(pass->notifier->rests, record, check, may_rest(pass, record) ? holds->wakeup.at : 0);

        wakeup_merge(&holds->wakeup, of_others);
}

static bool has_deferred(const Pass *pass) {
        FOREACH (const Batch, batch, pass->batches)
                if (batch->deferred->len > 0)
                        return true;
        return false;
}

/* An outage that rests has no event, but a deferred event may have to wait for it: alerts/together.h. */
static void collect_resting(Pass *pass) {
        const Value *value = pass->holds->value;
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++)
                if (rests_until(pass->notifier->rests, records[i]) > 0)
                        collect_incident(pass, records[i], check_of(value, records[i]->object));
}

/* If one message cannot name all checks, spacing would make each wait ten minutes longer than the last. */
static void find_spacing(Pass *pass) {
        FOREACH (const Record, record, pass->awake) {
                const Incident *incident = record->object;
                const GPtrArray *entries = incident->kind == INCIDENT_UNSTABLE ? incident->alerts : NULL;

                FOREACH (const IncidentAlert, sent, entries) {
                        Batch *batch = g_hash_table_lookup(pass->by_id, sent->alert_id ?: "");

                        if (batch && !sent->repeat)
                                spacing_note(&batch->spacing, pass->holds, sent);
                }
        }
        FOREACH (Batch, batch, pass->batches) {
                const Alert *alert = batch->alert;

                if (batch->spacing.unstable_at == 0 && batch->spacing.stable_at == 0)
                        continue;
                if (alert_is_per_incident(alert) || !preset_covers_all_events(alert) ||
                                g_hash_table_contains(pass->notifier->crowded, alert->id))
                        batch->spacing = (Spacing){};
        }
}

static void collect_incidents(Pass *pass) {
        find_spacing(pass);
        FOREACH (const Record, record, pass->awake) {
                const Incident *incident = record->object;

                pass->has_unprobed |=
                                incident->kind == INCIDENT_UNPROBED && incident->phase == INCIDENT_OPEN;
        }
        FOREACH (const Record, record, pass->awake)
                if (draft_length(pass->draft) < 2 * TRANSITION_OPS_MAX)
                        visit(pass, record);
        if (has_deferred(pass))
                collect_resting(pass);
        FOREACH (Batch, batch, pass->batches)
                collect_deferred(pass, batch);
}

static void collect_first_ups(Pass *pass) {
        const Value *value = pass->holds->value;
        size_t n;
        Record *const *records = value_slice(value, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                char **ids = ((const CheckStatus *) records[i]->object)->up_alerts;
                const Check *check = ids && *ids ? value_object(value, RECORD_CHECK, records[i]->id) : NULL;

                if (!check || may_conflict(pass, check))
                        continue;
                for (char **p = ids; *p; p++) {
                        Batch *batch = g_hash_table_lookup(pass->by_id, *p);

                        if (batch)
                                g_array_append_val(batch->due, ((Due){ NOTICE_UP, records[i], check }));
                }
        }
}

/* ---- one pass ---- */

static void decide_openings(Pass *pass, Batch *batch) {
        shared_openings_decide(pass->notifier->openings, pass->holds, batch->alert, batch->is_incomplete,
                        batch->due, batch->paused);
        for (unsigned i = 0; i < batch->paused->len; i++) {
                const Due *due = &g_array_index(batch->paused, Due, i);

                withhold(pass, batch, due->check, due->event, HOLD_OTHER_CHECKS);
        }
}

static bool may_leave(Pass *pass, const Batch *batch) {
        Notifier *notifier = pass->notifier;
        const Alert *alert = batch->alert;
        const usec_t patience = TOGETHER_USEC + verdict_probe_wait(notifier->verdict);

        if (batch->due->len > 0 && !alert_is_per_incident(alert)) {
                if (is_before(pass, outbox_free_at(notifier->outbox, alert)))
                        return false;
                if (batch->is_incomplete &&
                                is_before(pass, first_seen(pass, notifier->waiting, alert->id) + patience))
                        return false;
        }
        (void) g_hash_table_remove(notifier->waiting, alert->id);
        return batch->due->len > 0;
}

static void delete_finished(Pass *pass) {
        Holds *holds = pass->holds;

        FOREACH (const Record, record, pass->awake)
                if (has_room(pass) && rules_is_over(holds, draft_get(pass->draft, record))) {
                        draft_discard(pass->draft, record);
                        delta_delete(pass->delta, RECORD_INCIDENT, record->id);
                }
        if (pass->notifier->doubts_clock)
                return;
        FOREACH (const Period, period, holds->periods)
                if (!holds_wait_until(holds, usec_add(period->end, holds->timing->grace)) && has_room(pass))
                        delta_delete(pass->delta, RECORD_PERIOD, period->id);
}

static void add_batch(Pass *pass, const Alert *alert) {
        Batch *batch = g_new(Batch, 1);

        *batch = (Batch){
                .alert = alert,
                .needs_refresh = alert_is_forgetful(alert),
                .due = g_array_new(FALSE, FALSE, sizeof(Due)),
                .deferred = g_array_new(FALSE, FALSE, sizeof(Deferred)),
                .paused = g_array_new(FALSE, FALSE, sizeof(Due)),
        };
        (void) alert_failure(pass->holds->value, alert, &batch->failure);
        g_ptr_array_add(pass->batches, batch);
        if (alert->is_default)
                g_ptr_array_add(pass->defaults, batch);
        (void) g_hash_table_insert(pass->by_id, alert->id, batch);
}

/* A stand-in that fails only to report another alert keeps its place, or STAND_INS_MAX would be no limit. */
static void add_stand_ins(Pass *pass, bool failing) {
        FOREACH (Batch, batch, pass->batches)
                if (!batch->alert->is_default && !batch->alert->disabled && !batch->alert->customer &&
                                (batch->failure.checks_since > 0) == failing &&
                                pass->stand_ins->len < STAND_INS_MAX)
                        g_ptr_array_add(pass->stand_ins, batch);
}

static size_t gather_batch(Pass *pass, Batch *batch) {
        const Alert *alert = batch->alert;
        size_t n = gather(pass->holds, alert, batch->due, pass->term, pass->draft, pass->delta);

        /* A per_incident alert whose queue has room gets the rest with the next change. */
        if (!gather_has_only_warnings(batch->due) && (n == 0 || !alert_is_per_incident(alert)))
                (void) g_hash_table_add(pass->notifier->crowded, g_strdup(alert->id));
        else
                (void) g_hash_table_remove(pass->notifier->crowded, alert->id);
        return n;
}

/* Marks each DOWN that waits behind other events, because its outage may end meanwhile. The failure of a job
 * must also survive the pause between two messages, and the wait for a shared incident. */
static void note_queued(Pass *pass, Batch *batch) {
        const bool is_crowded = g_hash_table_contains(pass->notifier->crowded, batch->alert->id);

        if (batch->due->len == 0)
                (void) g_hash_table_remove(pass->notifier->crowded, batch->alert->id);
        g_array_append_vals(batch->due, batch->paused->data, batch->paused->len);
        for (unsigned i = 0; i < batch->due->len && has_room(pass); i++) {
                const Due *due = &g_array_index(batch->due, Due, i);

                if (due->event != NOTICE_DOWN)
                        continue;
                if (!is_crowded && !(due->check && job_has_reported_failure(pass->holds->value, due->check)))
                        continue;
                if (!due->sent || !due->sent->queued)
                        gather_entry(pass->draft, due->record, batch->alert)->queued = true;
        }
}

/* The alerts take turns, so that each one learns of a mass outage early. */
static void gather_batches(Pass *pass) {
        unsigned i, n = pass->batches->len, first = pass->notifier->first_alert;
        size_t n_events = 0;

        for (i = 0; i < n && n_events < TRANSITION_OPS_MAX; i++) {
                Batch *batch = g_ptr_array_index(pass->batches, (first + i) % n);

                if (may_leave(pass, batch))
                        n_events += gather_batch(pass, batch);
        }
        pass->notifier->first_alert = i < n ? (first + i) % n : 0;
}

static void run_pass(Pass *pass) {
        const Transition by = {
                .node_id = pass->notifier->node_id, .term = pass->term, .when = pass->holds->now
        };
        g_autoptr(GHashTable) members = NULL;

        incidents_on_gap(pass->holds, pass->notifier->resumed, pass->delta);
        missed_beats_excuse(pass->holds, pass->delta);
        missed_beats_excuse_gap(pass->holds, pass->notifier->resumed, pass->delta);
        missed_beats_excuse_absence(pass->holds, pass->notifier->offline, pass->delta);
        missed_beats_follow_receivers(pass->holds, &pass->notifier->inputs.receivers, pass->delta);
        if (delta_is_empty(pass->delta)) /* an excuse moves the deadline */
                silences_update(pass->holds, pass->delta);
        incidents_update(pass->holds, pass->awake, &by, pass->delta);
        inherited_update(pass->holds, pass->awake, &by, pass->delta);
        if (delta_is_empty(pass->delta)) /* it may edit the same incidents */
                rejected_retry(pass->holds, pass->term, pass->delta);
        if (!delta_is_empty(pass->delta))
                return; /* the next pass sees these records */

        FOREACH (const Alert, alert, pass->holds->alerts)
                add_batch(pass, alert);
        add_stand_ins(pass, /* failing= */ false);
        add_stand_ins(pass, /* failing= */ true); /* some of their recipients may work */
        forget_withheld(pass->notifier);
        pass->members = members = shared_members_new(pass->holds->value, /* draft= */ NULL);
        collect_incidents(pass);
        shared_follow(pass->holds, members, pass->draft); /* its marks count from the next pass on */
        collect_first_ups(pass);
        shared_openings_begin_pass(pass->notifier->openings);
        FOREACH (Batch, batch, pass->batches)
                decide_openings(pass, batch);
        gather_batches(pass);
        FOREACH (Batch, batch, pass->batches)
                note_queued(pass, batch);
        delete_finished(pass);
        draft_finish(pass->draft, pass->delta);
}

static Delta *plan(Notifier *notifier, Holds *holds, uint64_t term, usec_t now_usec) {
        g_autoptr(GPtrArray) batches = g_ptr_array_new_with_free_func(batch_free);
        _cleanup_(draft_freep) Draft *draft = draft_new();
        g_autoptr(GPtrArray) defaults = g_ptr_array_new(), stand_ins = g_ptr_array_new();
        g_autoptr(GHashTable) by_id = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) awake = rests_awake(notifier->rests, holds);
        Pass pass = { notifier, holds, term, now_usec, batches, draft, delta_new(), defaults, stand_ins,
                by_id, awake };
        size_t n;
        usec_t pause;

        notifier->deadline = USEC_INFINITY;
        withholder_begin_pass(&notifier->withholder, term, now_usec);
        run_pass(&pass);

        (void) is_before(&pass, notifier->withholder.deadline);
        if (holds->wakeup.at != USEC_INFINITY)
                (void) is_before(&pass, now_usec + MIN(holds->wakeup.at - holds->now, CLOCK_CHECK_USEC));
        notifier->hash = *value_hash(holds->value);
        notifier->reads_rounds = holds->wakeup.on_round;
        notifier->progress = verdict_progress(notifier->verdict);
        notifier->reads_probed = holds->wakeup.on_verdict;
        notifier->n_probed_again = verdict_n_probed_again(notifier->verdict);
        notifier->n_steadiness_changes = verdict_n_steadiness_changes(notifier->verdict);
        notifier->is_committing = !delta_is_empty(pass.delta);
        (void) value_slice(holds->value, RECORD_INCIDENT, &n);
        pause = (n + pass.delta->ops->len) * PAUSE_USEC_PER_RECORD;
        notifier->not_before = pause < PAUSE_MIN_USEC ? 0 : now_usec + pause;
        return pass.delta;
}

static bool is_pass_outdated(const Notifier *notifier, const Value *value) {
        return memcmp(&notifier->hash, value_hash(value), sizeof notifier->hash) != 0 ||
               notifier->n_steadiness_changes != verdict_n_steadiness_changes(notifier->verdict) ||
               (notifier->reads_rounds && notifier->progress != verdict_progress(notifier->verdict)) ||
               (notifier->reads_probed &&
                               notifier->n_probed_again != verdict_n_probed_again(notifier->verdict));
}

static MasterInputs master_inputs(const Notifier *notifier, usec_t now_usec) {
        return (MasterInputs){
                .verdict = notifier->verdict,
                .boottime = now_usec,
                .skipped = notifier->inputs.skipped,
                .behind = notifier->behind,
                .ahead = notifier->ahead,
                .offline = notifier->offline,
                .open_notes = notifier->open_notes,
                .lacks_uplink = notifier->inputs.lacks_uplink,
        };
}

Delta *notifier_plan(Notifier *notifier, const Value *value, uint64_t term, usec_t now_usec,
                usec_t realtime_usec) {
        usec_t unprobed_since = verdict_take_new_unprobed(notifier->verdict);
        MasterInputs master;
        _cleanup_(holds_freep) Holds *holds = NULL;

        if (is_pass_outdated(notifier, value))
                notifier->deadline = now_usec;
        notifier->deadline =
                        MIN(notifier->deadline, usec_add(unprobed_since, notifier->timing->cannot_probe));
        if (now_usec < notifier_deadline(notifier))
                return NULL;
        master = master_inputs(notifier, now_usec);
        holds = holds_new(value, notifier->timing, &master, realtime_usec);
        return plan(notifier, holds, term, now_usec);
}

void notifier_answered(Notifier *notifier, ChangeOutcome outcome, usec_t now_usec) {
        notifier->is_committing = false;
        notifier->had_conflict = outcome == CHANGE_CONFLICT;
        notifier->deadline = now_usec;
        if (outcome != CHANGE_DONE)
                notifier->not_before = MAX(notifier->not_before,
                                now_usec + (outcome == CHANGE_CONFLICT ? PAUSE_MIN_USEC : AGAIN_USEC));
}

void notifier_set_clock(Notifier *notifier, bool is_agreed, usec_t behind, usec_t ahead) {
        notifier->doubts_clock = !is_agreed;
        notifier->behind = is_agreed ? 0 : behind;
        notifier->ahead = is_agreed ? 0 : ahead;
        notifier->hash = (RecordDigest){}; /* the last pass is outdated */
}

void notifier_set_resumed(Notifier *notifier, usec_t resumed) {
        if (notifier->resumed == resumed)
                return;
        notifier->resumed = resumed;
        notifier->hash = (RecordDigest){}; /* the last pass is outdated */
}

void notifier_set_offline(Notifier *notifier, usec_t from, usec_t to) {
        notifier->offline = (Absence){ from, to };
        notifier->hash = (RecordDigest){}; /* the last pass is outdated */
}

void notifier_set_inputs(Notifier *notifier, const NotifierInputs *inputs) {
        if (memcmp(&notifier->inputs.receivers, &inputs->receivers, sizeof inputs->receivers) != 0)
                notifier->hash = (RecordDigest){}; /* the last pass is outdated */
        notifier->inputs = *inputs;
}

void notifier_set_open_notes(Notifier *notifier, GPtrArray *notes) {
        g_clear_pointer(&notifier->open_notes, g_ptr_array_unref);
        notifier->open_notes = notes;
}

const GPtrArray *notifier_open_notes(const Notifier *notifier) {
        return notifier->open_notes;
}

GPtrArray *notifier_withheld(const Notifier *notifier, const char *check_id) {
        GPtrArray *list = object_list_new(&withheld_type);

        for (unsigned i = 0; i < notifier->withheld->len && list->len < WITHHELD_SHOWN_MAX; i++) {
                const WithheldEvent *found = &g_array_index(notifier->withheld, WithheldEvent, i);
                const Withheld withheld = {
                        .alert = found->alert->name,
                        .event = (char *) notice_event_to_string(found->event),
                        .reason = (char *) hold_kind_to_string(found->reason),
                };

                if (g_str_equal(found->check->id, check_id))
                        g_ptr_array_add(list, withheld_copy(&withheld));
        }
        return list;
}

void notifier_pause(Notifier *notifier) {
        forget_withheld(notifier);
        rests_clear(notifier->rests);
        notifier->hash = (RecordDigest){};
        notifier->deadline = USEC_INFINITY;
        /* The rounds outlast a lapse of the lease. */
        if (!verdict_is_leading(notifier->verdict))
                withholder_forget(&notifier->withholder);
}

usec_t notifier_deadline(const Notifier *notifier) {
        return notifier->is_committing ? USEC_INFINITY : MAX(notifier->deadline, notifier->not_before);
}
