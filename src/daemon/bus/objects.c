/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/objects.h"

#include <assert.h>

#include "base/names.h"
#include "bus/internal.h"
#include "bus/methods.h"

/* sd-bus and GLib can free each other's memory: both use malloc() since GLib 2.46. */

static int list_paths(void *userdata, RecordKind kind, char ***ret);

/* An enumerator does not receive the path that it was registered for, so each kind needs its own. */
static int check_paths(
                sd_bus *sd, const char *prefix, void *userdata, char ***ret_nodes, sd_bus_error *reterr) {
        return list_paths(userdata, RECORD_CHECK, ret_nodes);
}

static int alert_paths(
                sd_bus *sd, const char *prefix, void *userdata, char ***ret_nodes, sd_bus_error *reterr) {
        return list_paths(userdata, RECORD_ALERT, ret_nodes);
}

static int peer_paths(
                sd_bus *sd, const char *prefix, void *userdata, char ***ret_nodes, sd_bus_error *reterr) {
        return list_paths(userdata, RECORD_PEER, ret_nodes);
}

static int window_paths(
                sd_bus *sd, const char *prefix, void *userdata, char ***ret_nodes, sd_bus_error *reterr) {
        return list_paths(userdata, RECORD_WINDOW, ret_nodes);
}

static int page_paths(
                sd_bus *sd, const char *prefix, void *userdata, char ***ret_nodes, sd_bus_error *reterr) {
        return list_paths(userdata, RECORD_PAGE, ret_nodes);
}

static const ShownKind kinds[_RECORD_KIND_MAX] = {
        [RECORD_CHECK] = { BUS_INTERFACE_CHECK, BUS_PATH_CHECK, &check_info_type, show_check,
                        offsetof(Check, id), check_paths },
        [RECORD_ALERT] = { BUS_INTERFACE_ALERT, BUS_PATH_ALERT, &alert_info_type, show_alert,
                        offsetof(Alert, id), alert_paths },
        [RECORD_PEER] = { BUS_INTERFACE_PEER, BUS_PATH_PEER, &peer_info_type, show_peer,
                        offsetof(Peer, node_id), peer_paths },
        [RECORD_WINDOW] = { BUS_INTERFACE_WINDOW, BUS_PATH_WINDOW, &maintenance_info_type, show_window,
                        offsetof(Maintenance, id), window_paths },
        [RECORD_PAGE] = { BUS_INTERFACE_PAGE, BUS_PATH_PAGE, &page_info_type, show_page, offsetof(Page, id),
                        page_paths },
};

const ShownKind *shown_kind(RecordKind kind) {
        return kinds[kind].interface ? &kinds[kind] : NULL;
}

char *bus_object_path(RecordKind kind, const char *id) {
        char *path = NULL;

        if (sd_bus_path_encode(kinds[kind].prefix, id, &path) < 0)
                g_error("out of memory");
        return path;
}

static int list_paths(void *userdata, RecordKind kind, char ***ret) {
        const GPtrArray *objects = snapshot_list(((Connection *) userdata)->bus->snapshot, kind);
        char **paths = g_new0(char *, objects->len + 1);

        for (unsigned i = 0; i < objects->len; i++)
                paths[i] = bus_object_path(kind, G_STRUCT_MEMBER(char *, g_ptr_array_index(objects, i),
                                                                 kinds[kind].id_offset));
        *ret = paths;
        return 0;
}

static int find(sd_bus *sd, const char *path, const char *interface, void *userdata, void **ret_found,
                sd_bus_error *reterr) {
        Bus *bus = ((Connection *) userdata)->bus;
        g_autofree char *id = NULL;
        const void *object;
        RecordKind kind = 0;

        while (g_strcmp0(kinds[kind].interface, interface) != 0) /* one of them was registered with it */
                kind++;
        if (sd_bus_path_decode(path, kinds[kind].prefix, &id) <= 0)
                return 0;
        object = value_object(snapshot_value(bus->snapshot), kind, id);
        if (!object)
                return 0;
        shown_done(&bus->shown);
        bus->shown = (Shown){ .type = kinds[kind].type, .object = kinds[kind].show(bus, object) };
        *ret_found = &bus->shown;
        return 1;
}

const sd_bus_vtable *bus_vtable(RecordKind kind) {
        static const sd_bus_vtable start = SD_BUS_VTABLE_START(0), end = SD_BUS_VTABLE_END;
        static GArray *vtables[_RECORD_KIND_MAX]; /* sd-bus keeps pointers to them */
        GArray *vtable = vtables[kind];

        if (!vtable) {
                vtable = vtables[kind] = g_array_new(FALSE, FALSE, sizeof(sd_bus_vtable));
                g_array_append_val(vtable, start);
                if (kind == RECORD_META)
                        add_methods(vtable);
                add_properties(vtable, kind == RECORD_META ? &node_info_type : kinds[kind].type);
                g_array_append_val(vtable, end);
        }
        return (const sd_bus_vtable *) vtable->data;
}

static int register_kind(Connection *connection, sd_bus *sd, RecordKind kind) {
        int r;

        r = sd_bus_add_fallback_vtable(sd, NULL, kinds[kind].prefix, kinds[kind].interface, bus_vtable(kind),
                        find, connection);
        if (r < 0)
                return r;
        return sd_bus_add_node_enumerator(sd, NULL, kinds[kind].prefix, kinds[kind].paths, connection);
}

int bus_register_objects(Connection *connection, sd_bus *sd) {
        int r;

        assert(connection);
        assert(sd);

        r = sd_bus_add_object_vtable(
                        sd, NULL, BUS_PATH, BUS_INTERFACE_MANAGER, bus_vtable(RECORD_META), connection);
        for (RecordKind kind = 0; r >= 0 && kind < _RECORD_KIND_MAX; kind++)
                r = shown_kind(kind) ? register_kind(connection, sd, kind) : 0;
        if (r >= 0)
                r = log_control_register(connection, sd);
        return r < 0 ? r : sd_bus_add_object_manager(sd, NULL, BUS_PATH);
}
