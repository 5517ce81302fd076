/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Observes the manager and queues signals on every connection. They are sent at the end of the turn, so
 * several changes of an object become one signal. A default alert can affect ten thousand checks. These wait
 * in the backlog and are queued in portions. */

#include <assert.h>

#include "alerts/stand-ins.h"
#include "base/list.h"
#include "bus/internal.h"
#include "bus/objects.h"
#include "bus/shared-bus.h"
#include "bus/summary.h"
#include "model/tags.h"

static Connection *connection_at(const Bus *bus, unsigned i) {
        return g_ptr_array_index(bus->connections, i);
}

/* At the start, all objects appear before the daemon has its name on the bus. */
static bool has_listeners(const Connection *connection) {
        return !connection->dead && (connection->private || connection->bus->is_ready);
}

/* Only the signals of the object manager come from the manager's path. */
static bool wants(const Connection *connection, NoteKind note) {
        return note == NOTE_ADDED || connection->matches_more || !connection->matches_manager;
}

static void add_note(Bus *bus, NoteKind note, RecordKind kind, const char *id) {
        for (unsigned i = 0; i < bus->connections->len; i++)
                if (has_listeners(connection_at(bus, i)) && wants(connection_at(bus, i), note))
                        signal_queue_add_object(&connection_at(bus, i)->queue, note, kind, id);
}

static void note_object(Bus *bus, NoteKind note, RecordKind kind, const char *id) {
        /* Merge a pending change of the check's alerts into this signal. */
        if (kind == RECORD_CHECK && g_tree_remove(bus->backlog, id) && note == NOTE_STATE)
                note = NOTE_CHANGED;
        health_forget(bus->health, kind, id);
        add_note(bus, note, kind, id);
        bus_schedule(bus);
}

void bus_signal_health(Bus *bus, RecordKind kind, const char *id) {
        add_note(bus, kind == RECORD_CHECK ? NOTE_STATE : NOTE_CHANGED, kind, id);
        bus_schedule(bus);
}

/* ---- effective alerts of checks: they change with the alerts ---- */

/* The fields of an alert that affect the Alerts property of checks. */
static char *alert_summary(const Alert *alert) {
        g_autofree char *tags = alert->tags ? g_strjoinv(",", alert->tags) : NULL;

        return g_strdup_printf("%d%d%d%s %s", alert->is_default, alert->disabled, alert->customer,
                        tags ?: "", alert->name ?: "");
}

static bool names_alert(char *const *strv, const char *id, const char *name) {
        for (; strv && *strv; strv++)
                if (g_strcmp0(*strv, id) == 0 || g_strcmp0(*strv, name) == 0)
                        return true;
        return false;
}

static void note_checks_of(Bus *bus, const char *id, const char *summary) {
        size_t n;
        Record *const *checks = value_slice(snapshot_value(bus->snapshot), RECORD_CHECK, &n);
        const char *name = strchr(summary, ' ') + 1; /* a tag has no space */
        g_autofree char *joined = g_strndup(summary + 3, (size_t) (name - 1 - (summary + 3)));
        g_auto(GStrv) tags = g_strsplit(joined, ",", -1);
        const Alert alert = { .is_default = summary[0] == '1' };

        for (size_t i = 0; i < n; i++) {
                const Check *check = checks[i]->object;

                if (alert_applies_by_default(&alert, check) || names_alert(check->alert_ids, id, name) ||
                                tags_select(tags, check->tags))
                        g_tree_insert(bus->backlog, g_strdup(check->id), NULL);
        }
        bus_schedule(bus);
}

bool bus_observe_more(Bus *bus, unsigned n) {
        assert(bus);

        for (; n > 0 && g_tree_nnodes(bus->backlog) > 0; n--) {
                const char *id = g_tree_node_key(g_tree_node_first(bus->backlog));

                add_note(bus, NOTE_ALERTS, RECORD_CHECK, id);
                (void) g_tree_remove(bus->backlog, id);
        }
        return g_tree_nnodes(bus->backlog) > 0;
}

static void learn_alert(Bus *bus, const char *id, const Alert *alert) {
        const char *old = g_hash_table_lookup(bus->alerts, id);
        g_autofree char *summary = alert ? alert_summary(alert) : NULL;

        if (g_strcmp0(old, summary) == 0)
                return;
        if (old)
                note_checks_of(bus, id, old);
        if (summary) {
                note_checks_of(bus, id, summary);
                g_hash_table_insert(bus->alerts, g_strdup(id), g_steal_pointer(&summary));
        } else
                g_hash_table_remove(bus->alerts, id);
        (void) bus_observe_more(bus, bus_share(bus)); /* the first portion needs no delay */
}

static void learn_all_alerts(Bus *bus) {
        const GPtrArray *alerts = snapshot_list(bus->snapshot, RECORD_ALERT);

        for (unsigned i = 0; i < alerts->len; i++) {
                const Alert *alert = g_ptr_array_index(alerts, i);

                g_hash_table_insert(bus->alerts, g_strdup(alert->id), alert_summary(alert));
        }
}

static const Alert *find_alert(Bus *bus, const char *id) {
        return value_object(snapshot_value(bus->snapshot), RECORD_ALERT, id);
}

/* The edit of any check or alert can change the stand-ins. */
static void note_checks_with_stand_ins(Bus *bus) {
        const Value *value = snapshot_value(bus->snapshot);
        const RecordDigest coverage =
                        value_hash_of(value, RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_ALERT));
        size_t n;
        Record *const *checks = value_index(value, RECORD_CHECK, VALUE_NODE_CHECKS, &n);

        if (memcmp(&coverage, &bus->coverage, sizeof coverage) == 0)
                return;
        bus->coverage = coverage;
        for (size_t i = 0; i < n; i++)
                if (check_needs_stand_in(checks[i]->object, snapshot_list(bus->snapshot, RECORD_ALERT)))
                        g_tree_insert(bus->backlog, g_strdup(checks[i]->id), NULL);
}

/* ---- the observer ---- */

void bus_signal_node(Bus *bus) {
        uint32_t changed = node_properties_changed(bus);

        if (!changed)
                return;
        for (unsigned i = 0; i < bus->connections->len; i++)
                signal_queue_add_node(&connection_at(bus, i)->queue, changed);
        bus_schedule(bus);
}

static void on_node_changed(void *userdata) {
        Bus *bus = userdata;

        bus_signal_node(bus);
        shared_bus_node_changed(bus->shared);
}

static void on_committed(void *userdata) {
        note_checks_with_stand_ins(userdata);
        bus_schedule(userdata); /* for snapshot_drop_outdated() */
}

static void on_object_added(void *userdata, RecordKind kind, const char *id) {
        if (!shown_kind(kind))
                return;
        note_object(userdata, NOTE_ADDED, kind, id);
        if (kind == RECORD_ALERT)
                learn_alert(userdata, id, find_alert(userdata, id));
}

static void on_object_changed(void *userdata, RecordKind kind, const char *id) {
        if (kind == RECORD_INCIDENT) { /* one window can cover all checks */
                g_tree_insert(((Bus *) userdata)->backlog, g_strdup(id), NULL);
                bus_schedule(userdata);
        }
        if (kind == RECORD_STATUS)
                note_object(userdata, NOTE_STATE, RECORD_CHECK, id);
        if (!shown_kind(kind))
                return;
        note_object(userdata, NOTE_CHANGED, kind, id);
        if (kind == RECORD_ALERT)
                learn_alert(userdata, id, find_alert(userdata, id));
}

static void on_object_removed(void *userdata, RecordKind kind, const char *id) {
        Bus *bus = userdata;

        if (!shown_kind(kind))
                return;
        if (kind == RECORD_CHECK)
                (void) g_tree_remove(bus->backlog, id);
        health_forget(bus->health, kind, id);
        for (unsigned i = 0; i < bus->connections->len; i++)
                signal_queue_remove_object(&connection_at(bus, i)->queue, kind, id);
        bus_schedule(bus);
        if (kind == RECORD_ALERT)
                learn_alert(bus, id, NULL);
}

static void add_signal(Bus *bus, const char *name, const char *const *arguments) {
        for (unsigned i = 0; i < bus->connections->len; i++)
                signal_queue_add_signal(&connection_at(bus, i)->queue, name, arguments);
        bus_schedule(bus);
}

static void on_transition(void *userdata, const Transition *t) {
        g_autofree char *when = usec_to_rfc3339(t->when, /* without_fraction= */ false);
        const Check *check = t->check ?: &(Check){};
        const char *const arguments[] = { check->id ?: "", check->name ?: "",
                check_state_to_string(t->from) ?: "", check_state_to_string(t->to) ?: "", when,
                t->detail ?: "", NULL };

        add_signal(userdata, "CheckStateChanged", arguments);
}

static void on_stability(
                void *userdata, const Check *check, Instability from, Instability to, const char *detail) {
        Bus *bus = userdata;
        g_autofree char *when = usec_to_rfc3339(manager_time(bus->manager), /* without_fraction= */ false);
        const char *const arguments[] = { check->id, check->name ?: "", instability_to_string(from),
                instability_to_string(to), when, detail ?: "", NULL };

        /* A change of the state alone has a smaller signal, without the mark. */
        note_object(bus, NOTE_CHANGED, RECORD_CHECK, check->id);
        add_signal(bus, "CheckStabilityChanged", arguments);
}

static void on_worse(void *userdata, const Check *check, const char *cause, usec_t at, const char *detail) {
        g_autofree char *when = usec_to_rfc3339(at, /* without_fraction= */ false);
        const char *const arguments[] = { check->id, check->name ?: "", cause, when, detail, NULL };

        add_signal(userdata, "CheckWorsened", arguments);
}

static void on_delivery(
                void *userdata, const Notice *notice, const NoticeItem *item, const Recipient *recipient) {
        const Check *check = item->transition->check;
        const char *const arguments[] = { notice->id ?: "", notice->alert_name ?: "", check->name ?: "",
                notice_event_to_string(item->event) ?: "", recipient->address ?: "",
                delivery_state_to_string(recipient->state) ?: "", recipient->answer ?: "", NULL };

        add_signal(userdata, "AlertDelivered", arguments);
}

static void on_note(void *userdata, const StatusNote *note) {
        const char *const arguments[] = { note->id ?: "", note->thread ?: "",
                note_status_to_string(note->status), note->title ?: "", note->text ?: "", NULL };

        add_signal(userdata, "NoteChanged", arguments);
}

static Overview *make_overview(void *userdata, const GPtrArray *checks) {
        _cleanup_(overview_builder_freep) OverviewBuilder *builder = overview_builder_new();

        FOREACH (const Check, check, checks)
                summary_add_check(userdata, builder, check);
        return summary_finish(userdata, builder);
}

static const ManagerObserver observer = {
        .node_changed = on_node_changed,
        .committed = on_committed,
        .object_added = on_object_added,
        .object_removed = on_object_removed,
        .object_changed = on_object_changed,
        .transition = on_transition,
        .stability = on_stability,
        .worse = on_worse,
        .delivery = on_delivery,
        .note = on_note,
        .overview = make_overview,
};

static int compare_ids(const void *a, const void *b, void *userdata) {
        return g_strcmp0(a, b);
}

void bus_observe(Bus *bus) {
        assert(bus);

        bus->alerts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        bus->backlog = g_tree_new_full(compare_ids, NULL, g_free, NULL);
        learn_all_alerts(bus);
        (void) node_properties_changed(bus);
        manager_set_observer(bus->manager, &observer, bus);
}

void bus_observe_stop(Bus *bus) {
        assert(bus);

        manager_set_observer(bus->manager, NULL, NULL);
        g_clear_pointer(&bus->alerts, g_hash_table_unref);
        g_clear_pointer(&bus->backlog, g_tree_unref);
        bus->announced = node_info_free(bus->announced);
}
