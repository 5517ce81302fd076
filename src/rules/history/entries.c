/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/entries.h"

#include <string.h>

#include "alerts/excuse.h"
#include "alerts/last-evidence.h"
#include "cluster/events.h"
#include "cluster/hosts.h"
#include "cluster/periods.h"
#include "history/told-causes.h"
#include "model/evidence.h"
#include "model/level.h"
#include "model/stored-reasons.h"

#define EVENT_OVERHEAD_BYTES 64 /* names of members, numbers and signs */
#define HOSTED_CHECKS_MAX 1900  /* of one period, whose event must fit an entry */
G_STATIC_ASSERT(HOSTED_CHECKS_MAX *(NAME_MAX_BYTES + 3) < HISTORY_ENTRY_BYTES);
G_STATIC_ASSERT(HISTORY_ENTRY_BYTES / EVENT_OVERHEAD_BYTES <= HISTORY_EVENTS_MAX);

/* ---- packing ---- */

void entries_init(Entries *entries, uint64_t next, uint64_t at) {
        *entries = (Entries){ .next = next, .at = at, .list = g_ptr_array_new() };
}

void entries_finish(Entries *entries, Delta *delta) {
        FOREACH (HistoryEntry, entry, entries->list)
                delta_put_object(delta, RECORD_ENTRY, entry);
        g_clear_pointer(&entries->list, g_ptr_array_unref);
}

static size_t size_of_texts(char *const *texts) {
        size_t size = 0;

        for (; texts && *texts; texts++)
                size += strlen(*texts) + strlen("\"\",");
        return size;
}

/* An estimate, because encoding a snapshot twice would be slow. RECORD_BODY_MAX_BYTES leaves room for
 * escapes. A note or a look gets an entry of its own. */
static size_t size_of(const HistoryEvent *event) {
        const char *texts[] = { event->check, event->period, event->name, event->detail, event->reason_kind,
                event->target_changes, event->shared, event->tags_label,
                event->incident ? event->incident->id : NULL };
        size_t size = EVENT_OVERHEAD_BYTES + size_of_texts(event->tags) + size_of_texts(event->checks) +
                      reasons_size(event->reasons);

        for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
                size += texts[i] ? strlen(texts[i]) : 0;
        return event->note || event->look ? HISTORY_ENTRY_BYTES : size;
}

static void begin_entry(Entries *entries) {
        HistoryEntry *entry = history_entry_new();

        entry->number = entries->next++;
        entry->id = history_entry_id(entry->number);
        entry->at = entries->at;
        entry->events = object_list_new(&history_event_type);
        g_ptr_array_add(entries->list, entry);
        entries->room = HISTORY_ENTRY_BYTES;
}

static HistoryEntry *last_entry(const Entries *entries) {
        return g_ptr_array_index(entries->list, entries->list->len - 1);
}

void entries_add(Entries *entries, const HistoryEvent *event) {
        size_t size = size_of(event);

        if (size > entries->room)
                begin_entry(entries);
        entries->room -= MIN(size, entries->room);
        g_ptr_array_add(last_entry(entries)->events, history_event_copy(event));
}

uint64_t entries_oldest(const Value *value) {
        const History *history = value_history(value);
        size_t n;
        Record *const *records = value_slice(value, RECORD_ENTRY, &n);

        if (n > 0)
                return ((const HistoryEntry *) records[0]->object)->number;
        return history ? history->next : 0;
}

/* ---- events ---- */

/* The event borrows the members. An object in the form of LEVEL_MIN gives only its sentence. */
static void give_reasons(HistoryEvent *event, const ObjectType *type, const void *object) {
        const StoredReasons stored = stored_reasons_of(type, (void *) object);

        event->detail = *stored.detail;
        if (!stored_reasons_are_data(stored))
                return;
        event->reason_kind = *stored.kind;
        event->reasons = *stored.reasons;
}

static bool has_mark(const CheckStatus *status) {
        return status && status->instability != INSTABILITY_NONE;
}

static const Incident *incident_of_mark(const Value *value, const CheckStatus *status) {
        return value_object(value, RECORD_INCIDENT, status->unstable_incident);
}

static void describe_mark(const Value *value, const CheckStatus *status, HistoryEvent *event) {
        const Incident *incident = incident_of_mark(value, status);

        event->unstable_since = status->unstable_since;
        event->unstable_until = check_status_settled_at(status);
        event->dates_mark = true;
        event->uplink = status->instability == INSTABILITY_UPLINK;
        if (incident)
                give_reasons(event, &transition_type, incident->transition);
}

/* status may be NULL. The stored status of a disabled check may still have the mark. */
static HistoryEvent event_of_check(const Value *value, const Check *check, const CheckStatus *status) {
        HistoryEvent event = {
                .kind = HISTORY_CHECK,
                .check = check->id,
                .name = check->name,
                .tags = check->tags,
                .disabled = check->disabled,
                .is_node = check->type == CHECK_NODE,
                .is_beat = check->type == CHECK_BEAT,
                .no_default_alerts = check->no_default_alerts,
                .waits = true,
        };

        if (has_mark(status) && !check->disabled)
                describe_mark(value, status, &event);
        return event;
}

static HistoryEvent event_in(const Value *value, const char *check_id) {
        const Check *check = value_object(value, RECORD_CHECK, check_id);

        if (!check)
                return (HistoryEvent){ .kind = HISTORY_CHECK, .check = (char *) check_id, .removed = true };
        return event_of_check(value, check, value_object(value, RECORD_STATUS, check_id));
}

static void add_check(Entries *entries, const Value *before, const Value *after, const char *id) {
        const HistoryEvent was = event_in(before, id);
        HistoryEvent event = event_in(after, id);
        const CheckStatus *status = value_object(event.removed ? before : after, RECORD_STATUS, id);
        const bool ends_mark = was.unstable_since > 0 && status && (event.removed || !has_mark(status));

        if (ends_mark && status->unstable_until >= was.unstable_since)
                event.unstable_until = status->unstable_until;
        if (event.removed)
                event.since = last_evidence_of_unwatched(before, id, entries->at * USEC_PER_SEC);
        if (!history_event_equal(&was, &event))
                entries_add(entries, &event);
}

/* HistoryEvent.lead of a new state. The entry's date may be late, or ahead of the clock. */
static uint64_t lead_of(const Entries *entries, const Value *value, const char *check_id) {
        const Incident *incident = value_incident(value, check_id);
        const Transition *down = incident && incident->phase == INCIDENT_OPEN ? incident->transition : NULL;

        if (!down || down->lead == 0)
                return 0;
        return MIN(usec_sub(entries->at, transition_began(down) / USEC_PER_SEC),
                        down->lead / USEC_PER_SEC + 2);
}

/* The timeline cannot show that time before the outage was not observed if the check was disabled then. */
static Onset onset_of(const Incident *incident) {
        const Account *account = incident ? incident_account(incident) : NULL;

        if (!account)
                return ONSET_PROBE;
        return incident->unwatched && incident->unwatched->from < incident->since ? ONSET_UNKNOWN
                                                                                  : account->onset;
}

/* excused_from: an excuse covers no earlier second, apart from the lead */
static void add_state(Entries *entries, const Value *value, const char *check_id, uint64_t excused_from,
                uint64_t lead) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        HistoryEvent event = { .kind = HISTORY_STATE, .check = (char *) check_id };
        g_autofree char *changes = NULL;
        HistoryIncident key;

        event.state = status ? status->state : CHECK_UNKNOWN;
        if (event.state == CHECK_DOWN) {
                const Incident *incident = value_incident(value, check_id);
                const Excuse excuse = excuse_find(
                                value, value_object(value, RECORD_CHECK, check_id), (int64_t) entries->at);

                key = (HistoryIncident){ status->incident, incident ? incident->since : status->since };
                event.incident = &key;
                give_reasons(&event, &check_status_type, status);
                changes = incident ? target_changes_text(incident->transition->changes) : NULL;
                event.target_changes = changes;
                event.keeps_steps = value_level(value) >= LEVEL_2_1;
                event.keeps_ids = !event.keeps_steps; /* for a node of LEVEL_MIN */
                event.lead = lead;
                event.onset = onset_of(incident);
                event.since = excuse.period ? MAX((uint64_t) excuse.time.start, excused_from - lead) : 0;
                event.until = (uint64_t) excuse.time.end;
        }
        entries_add(entries, &event);
}

static void add_new_state(Entries *entries, const Value *before, const Value *after, const char *check_id) {
        const CheckStatus *status = value_object(after, RECORD_STATUS, check_id);
        HistoryEvent end = { .kind = HISTORY_STATE, .check = (char *) check_id };

        if (!status || status->state == CHECK_DOWN)
                return add_state(entries, after, check_id, entries->at, lead_of(entries, after, check_id));
        end.state = status->state;
        if (status->state == CHECK_UP)
                end.since = last_evidence_of_recovery(after, check_id);
        else
                end.since = last_evidence_of_unwatched(before, check_id, status->since);
        entries_add(entries, &end);
}

static bool differs_in_state(const CheckStatus *old, const CheckStatus *new) {
        CheckState state = new ? new->state : CHECK_UNKNOWN;

        if (state != (old ? old->state : CHECK_UNKNOWN))
                return true;
        return state == CHECK_DOWN && g_strcmp0(old->incident, new->incident) != 0;
}

/* The history does not know where a check runs, so a period lists what it covers through a node. */
static char **covered_checks(const Value *value, const Period *period) {
        g_autoptr(GPtrArray) hosted = period_hosted_checks(value, period);
        g_autoptr(GStrvBuilder) ids = g_strv_builder_new();

        for (char **p = period->checks; p && *p; p++)
                g_strv_builder_add(ids, *p);
        for (unsigned i = 0; i < MIN(hosted->len, HOSTED_CHECKS_MAX); i++)
                g_strv_builder_add(ids, hosted->pdata[i]);
        return g_strv_builder_end(ids);
}

static void add_period(Entries *entries, const Value *value, const char *id, const Period *period) {
        HistoryEvent event = { .kind = HISTORY_PERIOD, .period = (char *) id, .removed = !period };
        g_auto(GStrv) checks = period ? covered_checks(value, period) : NULL;

        if (period) {
                event.name = (char *) period_label(value, period);
                event.checks = checks;
                event.tags = period->tags;
                event.all = period->all;
                event.since = period->start / USEC_PER_SEC;
                event.until = period->end / USEC_PER_SEC;
                event.detail = period->reason;
                event.announced = period->announced;
                event.changed = period->changed;
                event.first_start = period->first_start;
        }
        entries_add(entries, &event);
}

static void add_blind(Entries *entries, const char *check_id, const Blind *blind) {
        const HistoryEvent event = {
                .kind = HISTORY_BLIND,
                .check = (char *) check_id,
                .removed = !blind,
                .since = blind ? MIN(blind->since, entries->at) : 0, /* it may be later after a rewind */
        };

        entries_add(entries, &event);
}

/* Fills in the check and the incident. Only outages and unstable periods are history. */
static void add_about(Entries *entries, const Incident *incident, HistoryEvent event) {
        HistoryIncident key = { incident->id, incident->since };
        const bool is_mark = incident->kind == INCIDENT_UNSTABLE;

        if ((incident->kind != INCIDENT_OUTAGE && !is_mark) || !incident->transition->check)
                return;
        event.unstable_since = is_mark ? incident->since : 0;
        event.check = incident->transition->check->id;
        event.incident = &key;
        entries_add(entries, &event);
}

static bool masks_keys(const Value *value, const Incident *incident, const IncidentAlert *sent) {
        const Check *check = value_object(value, RECORD_CHECK, incident->transition->check->id);
        g_autofree char *whole = check && sent->opening ? check_target_without_login(check) : NULL;

        return whole && !g_str_has_prefix(whole, sent->opening->target ?: ""); /* a label may be cut */
}

static char *tags_label(const IncidentAlert *sent) {
        return sent->opening && sent->opening->tags ? sent->opening->tags : sent->tags;
}

static void add_notified(
                Entries *entries, const Value *value, const Incident *incident, const IncidentAlert *sent) {
        const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);
        /* The incident of a mark can reopen for the next period. */
        const usec_t since = incident->kind == INCIDENT_UNSTABLE ? incident->since : 1;

        if (alert && sent->down_at >= since)
                add_about(entries, incident,
                                (HistoryEvent){ .kind = HISTORY_NOTIFIED,
                                                .name = alert->name,
                                                .shared = sent->shared,
                                                .tags_label = tags_label(sent),
                                                .masks_keys = masks_keys(value, incident, sent) });
}

static void add_acknowledged(Entries *entries, const Incident *incident) {
        const HistoryEvent event = {
                .kind = HISTORY_ACKNOWLEDGED,
                .name = incident->ack_by,
                .detail = incident->ack_reason,
                .until = incident->ack_until / USEC_PER_SEC,
        };

        if (incident->ack_until > 0)
                add_about(entries, incident, event);
}

static void add_change(
                Entries *entries, const Value *before, const Value *after, const ClusterEvent *event) {
        switch (event->kind) {
        case CLUSTER_ADDED:
        case CLUSTER_CHANGED:
        case CLUSTER_REMOVED:
                if (event->record_kind == RECORD_CHECK)
                        add_check(entries, before, after, event->id);
                break;
        case CLUSTER_STATUS:
                if (has_mark(event->old) || has_mark(event->new))
                        add_check(entries, before, after, event->id);
                if (differs_in_state(event->old, event->new) && value_find(after, RECORD_CHECK, event->id))
                        add_new_state(entries, before, after, event->id);
                break;
        case CLUSTER_BLIND:
                if (value_find(after, RECORD_CHECK, event->id))
                        add_blind(entries, event->id, event->new);
                break;
        case CLUSTER_PERIOD:
                add_period(entries, after, event->id, event->new);
                break;
        case CLUSTER_NOTIFIED:
                add_notified(entries, after, event->new, event->sent);
                break;
        case CLUSTER_NOTICE:
                if (!event->old)
                        entries_add_told_causes(entries, after, event->new);
                break;
        case CLUSTER_ACKNOWLEDGED:
                add_acknowledged(entries, event->new);
                break;
        default:
                break;
        }
}

/* The verdict on a check may come some seconds before that on its dependency. These seconds are excused
 * too, unless the window itself is new. */
static void add_excuse(
                Entries *entries, const Value *before, const Value *after, const CheckStatus *status) {
        const Check *old = value_object(before, RECORD_CHECK, status->check_id),
                    *new = value_object(after, RECORD_CHECK, status->check_id);
        const uint64_t down_since = status->since / USEC_PER_SEC;
        uint64_t from = entries->at;
        Excuse was, is;

        if (!old || !new || differs_in_state(value_object(before, RECORD_STATUS, new->id), status))
                return;
        was = excuse_find(before, old, (int64_t) value_history(before)->until);
        is = excuse_find(after, new, (int64_t) entries->at);
        if (was.time.start == is.time.start && was.time.end == is.time.end)
                return;

        if (!was.period && down_since + HISTORY_BACKDATE_MAX_SEC >= entries->at &&
                        period_equal(is.period, value_object(before, RECORD_PERIOD, is.period->id)))
                from = MIN(from, down_since);
        add_state(entries, after, new->id, from, /* lead= */ 0);
}

/* Repeats the state of each check that stays down, and whose excuse has changed. */
static void add_excuses(Entries *entries, const Value *before, const Value *after) {
        const History *history = value_history(before);
        size_t n;
        Record *const *statuses = value_index(after, RECORD_STATUS, VALUE_DOWN, &n);

        if (!history || (!excuse_is_possible(before, (int64_t) history->until) &&
                                        !excuse_is_possible(after, (int64_t) entries->at)))
                return;
        for (size_t i = 0; i < n; i++)
                add_excuse(entries, before, after, statuses[i]->object);
}

/* Repeats each period that is the same, but reaches other checks than before. */
static void add_hosted(Entries *entries, const Value *before, const Value *after) {
        size_t n;
        Record *const *periods = value_slice(after, RECORD_PERIOD, &n);

        if (!value_differs(before, after, RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_PEER)))
                return;
        for (size_t i = 0; i < n; i++) {
                const Period *period = periods[i]->object;
                g_auto(GStrv) was = covered_checks(before, period), is = covered_checks(after, period);

                if (period_equal(period, value_object(before, RECORD_PERIOD, period->id)) &&
                                !g_strv_equal((const char *const *) was, (const char *const *) is))
                        add_period(entries, after, period->id, period);
        }
}

void entries_add_changes(Entries *entries, const Value *before, const Value *after) {
        g_autoptr(GArray) events = cluster_events(before, after, /* delta= */ NULL);

        for (unsigned i = 0; i < events->len; i++)
                add_change(entries, before, after, &g_array_index(events, ClusterEvent, i));
        add_hosted(entries, before, after);
        add_excuses(entries, before, after);
}

/* ---- snapshots ---- */

/* incident may be NULL. */
static void add_responses(Entries *entries, const Value *value, const Incident *incident) {
        if (!incident || incident->phase != INCIDENT_OPEN)
                return;

        FOREACH (const IncidentAlert, sent, incident->alerts)
                add_notified(entries, value, incident, sent);
        add_acknowledged(entries, incident);
}

/* Most checks are up. One event for each keeps the snapshot small, and its commit short. */
static void add_whole_check(
                Entries *entries, const Value *value, const Check *check, const CheckStatus *status) {
        const Incident *incident = status ? value_object(value, RECORD_INCIDENT, status->incident) : NULL;
        const Blind *blind = value_object(value, RECORD_BLIND, check->id);
        HistoryEvent event = event_of_check(value, check, status);

        if (status && status->state == CHECK_UP)
                event.state = CHECK_UP;
        entries_add(entries, &event);
        if (status && status->state == CHECK_DOWN)
                add_state(entries, value, check->id, entries->at, /* lead= */ 0);
        if (blind)
                add_blind(entries, check->id, blind);
        add_responses(entries, value, incident);
        if (event.unstable_since > 0)
                add_responses(entries, value, incident_of_mark(value, status));
}

/* Both slices are sorted by ID. Walking them is much faster than searching for each status. */
static void add_all_checks(Entries *entries, const Value *value) {
        size_t n_checks, n_statuses, s = 0;
        Record *const *checks = value_slice(value, RECORD_CHECK, &n_checks);
        Record *const *statuses = value_slice(value, RECORD_STATUS, &n_statuses);

        for (size_t i = 0; i < n_checks; i++) {
                const CheckStatus *status = NULL;

                for (; s < n_statuses && strcmp(statuses[s]->id, checks[i]->id) <= 0; s++)
                        if (g_str_equal(statuses[s]->id, checks[i]->id))
                                status = statuses[s]->object;
                add_whole_check(entries, value, checks[i]->object, status);
        }
}

uint64_t entries_add_snapshot(Entries *entries, const Value *value, bool monthly) {
        size_t n_periods;
        Record *const *periods = value_slice(value, RECORD_PERIOD, &n_periods);
        uint64_t first = entries->next;
        HistoryEvent *head;

        begin_entry(entries);
        entries_add(entries, &(HistoryEvent){ .kind = HISTORY_SNAPSHOT, .monthly = monthly });
        head = g_ptr_array_index(last_entry(entries)->events, 0);

        add_all_checks(entries, value);
        for (size_t i = 0; i < n_periods; i++)
                add_period(entries, value, periods[i]->id, periods[i]->object);
        head->entries = entries->next - first;
        return first;
}
