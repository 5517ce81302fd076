/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/deprecated.h"

#include <errno.h>
#include <string.h>

#include "base/list.h"
#include "base/names.h"
#include "base/text.h"
#include "bus/error.h"
#include "delivery/delivery-history.h"
#include "model/credential.h"
#include "model/setting.h"
#include "wire/codec.h"

#define LOOKUP_USEC (5 * USEC_PER_SEC)

/* ---- properties ---- */

static int get_node_id(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        _cleanup_(node_info_freep) NodeInfo *node = show_node(((Connection *) userdata)->bus);

        return sd_bus_message_append(
                        reply, "s", g_str_equal(property, "NodeID") ? node->node_id : node->cluster_id);
}

static int get_peer_id(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        const PeerInfo *info = ((const Shown *) userdata)->object;

        return sd_bus_message_append(reply, "s", info->peer.node_id);
}

static int get_custom_message(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        const AlertInfo *info = ((const Shown *) userdata)->object;

        return sd_bus_message_append(reply, "b",
                        text_is_set(info->alert.subject_template) || text_is_set(info->alert.body_template));
}

static int get_owed(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        const AlertInfo *info = ((const Shown *) userdata)->object;

        return sd_bus_message_append(reply, "u", (uint32_t) info->pending);
}

void deprecated_add_members(GArray *vtable, RecordKind kind) {
        const uint64_t live = SD_BUS_VTABLE_DEPRECATED, fixed = live | SD_BUS_VTABLE_PROPERTY_CONST,
                       announced = live | SD_BUS_VTABLE_PROPERTY_EMITS_CHANGE;
        const struct {
                RecordKind kind;
                sd_bus_vtable row;
        } members[] = {
                { RECORD_META, SD_BUS_SIGNAL_WITH_NAMES("CheckTransition", "ssssts",
                                               "check_id\0name\0from\0to\0when\0detail\0",
                                               SD_BUS_VTABLE_DEPRECATED) },
                { RECORD_META, SD_BUS_SIGNAL_WITH_NAMES("Delivery", "sssssss",
                                               "notice_id\0alert\0check\0event\0recipient\0result\0answer\0",
                                               SD_BUS_VTABLE_DEPRECATED) },
                { RECORD_META, SD_BUS_PROPERTY("NodeID", "s", get_node_id, 0, announced) },
                { RECORD_META, SD_BUS_PROPERTY("ClusterID", "s", get_node_id, 0, announced) },
                { RECORD_PEER, SD_BUS_PROPERTY("NodeID", "s", get_peer_id, 0, fixed) },
                { RECORD_ALERT, SD_BUS_PROPERTY("CustomMessage", "b", get_custom_message, 0, announced) },
                { RECORD_ALERT, SD_BUS_PROPERTY("Owed", "u", get_owed, 0, live) },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(members); i++)
                if (members[i].kind == kind)
                        g_array_append_vals(vtable, &members[i].row, 1);
}

const char *deprecated_node_property(const char *property) {
        if (g_str_equal(property, "NodeId"))
                return "NodeID";
        return g_str_equal(property, "ClusterId") ? "ClusterID" : NULL;
}

/* ---- signals ---- */

static const char *old_result(const char *result) {
        switch (delivery_state_from_string(result)) {
        case DELIVERY_OWED:
                return "owed";
        case DELIVERY_GAVE_UP:
                return "gave-up";
        default:
                return result;
        }
}

int deprecated_emit_signal(sd_bus *sd, const char *name, char *const *arguments) {
        char *const *a = arguments;
        usec_t when;

        if (g_str_equal(name, "AlertDelivered"))
                return sd_bus_emit_signal(sd, BUS_PATH, BUS_INTERFACE_MANAGER, "Delivery", "sssssss", a[0],
                                a[1], a[2], a[3], a[4], old_result(a[5]), a[6]);
        if (g_str_equal(name, "CheckStateChanged") && usec_from_rfc3339(a[4], &when) >= 0)
                return sd_bus_emit_signal(sd, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckTransition", "ssssts",
                                a[0], a[1], a[2], a[3], when, a[5]);
        return 0;
}

/* ---- keys of dictionaries ---- */

static int append_alert_keys(sd_bus_message *m, const AlertInfo *info) {
        const Setting *url = alert_setting(&info->alert, "url");
        int r = 0;

        if (!alert_setting(&info->alert, "owed")) /* a user's preset may have such a field */
                r = sd_bus_message_append(m, "{sv}", "owed", "u", (uint32_t) info->pending);
        if (r < 0 || !url || g_strcmp0(info->alert.type_name, "discord") != 0)
                return r;
        if (credential_of(url->value))
                return sd_bus_message_append(m, "{sv}", "discord_webhook", "a{sv}", 1, "credential", "s",
                                credential_of(url->value));
        return sd_bus_message_append(m, "{sv}", "discord_webhook", "a{sv}", 1, "kept", "b", true);
}

int deprecated_append_keys(sd_bus_message *m, const ObjectType *type, const char *json, size_t size) {
        void *object;
        int r;

        if (type != &alert_info_type && type != &delivery_report_type)
                return 0;
        r = codec_decode_as(type, json, size, CODEC_SHOWN, &object, /* reterr_text= */ NULL);
        if (r < 0)
                return 0; /* the row is still useful without these keys */
        if (type == &alert_info_type)
                r = append_alert_keys(m, object);
        else
                r = sd_bus_message_append(m, "{sv}", "notice", "s", ((DeliveryReport *) object)->notice);
        (void) object_free(type, object);
        return r;
}

/* ---- methods ---- */

int deprecated_remove_trust(Bus *bus, const char *node_id, sd_bus_error *reterr) {
        const Value *value = manager_value(bus->manager);

        if (!value_peer(value, value_node_id(value, node_id)))
                return sd_bus_error_set(reterr, BUS_ERROR_NOT_FOUND, "This node trusts no such node.");
        return bus_error_setf(reterr, BUS_ERROR_REFUSED,
                        "Node %s is a member, and a node trusts all members. To remove the node and its "
                        "key, "
                        "run \"quctl node remove %s\".",
                        node_id, node_id);
}

/* ---- the unit and the session of a caller ---- */

static const struct {
        const char *field, *service, *path, *interface, *method, *prefix;
} questions[] = {
        { JOURNAL_CALLER_UNIT, SYSTEMD_NAME, SYSTEMD_PATH, SYSTEMD_INTERFACE, "GetUnitByPID",
                        SYSTEMD_PATH_UNIT },
        { JOURNAL_CALLER_SESSION, LOGIND_NAME, LOGIND_PATH, LOGIND_INTERFACE, "GetSessionByPID",
                        LOGIND_PATH "/session" },
};

typedef struct CallerEntry {
        Event event;
        GArray *fields; /* of JournalField; the values are owned */
        char *text;
} CallerEntry;

/* Each open question holds a reference. The last one writes the entries. */
struct Caller {
        char *answers[G_N_ELEMENTS(questions)];
        GPtrArray *entries; /* of CallerEntry */
};

static void add_field(CallerEntry *entry, const char *name, const char *value) {
        if (value)
                g_array_append_vals(entry->fields, &(JournalField){ name, g_strdup(value) }, 1);
}

static void entry_free(void *data) {
        CallerEntry *entry = data;

        for (unsigned i = 0; i < entry->fields->len; i++)
                g_free((char *) g_array_index(entry->fields, JournalField, i).value);
        g_array_unref(entry->fields);
        g_free(entry->text);
        g_free(entry);
}

static void caller_finish(void *userdata) {
        Caller *caller = userdata;

        FOREACH (CallerEntry, entry, caller->entries) {
                for (size_t i = 0; i < G_N_ELEMENTS(questions); i++)
                        add_field(entry, questions[i].field, caller->answers[i]);
                journal_event(entry->event, &g_array_index(entry->fields, JournalField, 0), "%s",
                                entry->text);
        }
        g_ptr_array_unref(caller->entries);
        for (size_t i = 0; i < G_N_ELEMENTS(questions); i++)
                g_free(caller->answers[i]);
}

void caller_unref(void *caller) {
        g_rc_box_release_full(caller, caller_finish);
}

static int on_answer(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Caller *caller = userdata;
        const char *path;

        if (sd_bus_message_is_method_error(m, NULL) || sd_bus_message_read(m, "o", &path) <= 0)
                return 0;
        for (size_t i = 0; i < G_N_ELEMENTS(questions); i++) {
                g_autofree char *found = NULL;

                if (sd_bus_path_decode(path, questions[i].prefix, &found) > 0 &&
                                strlen(found) <= DETAIL_MAX_BYTES && !caller->answers[i])
                        caller->answers[i] = TAKE_PTR(found);
        }
        return 0;
}

static void ask(Caller *caller, sd_bus *sd, size_t i, pid_t pid) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = NULL;
        _cleanup_(sd_bus_slot_unrefp) sd_bus_slot *slot = NULL;
        int r;

        r = sd_bus_message_new_method_call(sd, &m, questions[i].service, questions[i].path,
                        questions[i].interface, questions[i].method);
        if (r >= 0)
                r = sd_bus_message_set_auto_start(m, false);
        if (r >= 0)
                r = sd_bus_message_append(m, "u", (uint32_t) pid);
        if (r >= 0)
                r = sd_bus_call_async(sd, &slot, m, on_answer, caller, LOOKUP_USEC);
        if (r < 0)
                return; /* the entry lacks the field */
        (void) g_rc_box_acquire(caller);
        (void) sd_bus_slot_set_destroy_callback(slot, caller_unref);
        (void) sd_bus_slot_set_floating(slot, true);
}

Caller *caller_look_up(Bus *bus, pid_t pid) {
        sd_bus *sd = bus->system;
        Caller *caller = g_rc_box_new0(Caller);

        caller->entries = g_ptr_array_new_with_free_func(entry_free);
        for (size_t i = 0; sd && pid > 0 && i < G_N_ELEMENTS(questions); i++)
                ask(caller, sd, i, pid);
        return caller;
}

void caller_log(Caller *caller, Event event, const JournalField *fields, const char *text) {
        CallerEntry *entry = g_new(CallerEntry, 1);

        entry->event = event;
        entry->fields = g_array_new(/* zero_terminated= */ TRUE, TRUE, sizeof(JournalField));
        entry->text = g_strdup(text);
        for (; fields->name; fields++)
                add_field(entry, fields->name, fields->value);
        g_ptr_array_add(caller->entries, entry);
}
