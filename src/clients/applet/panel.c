/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/panel.h"

#include "applet/panel-menu.h"
#include "applet/resources.h"

#define WATCHER "org.kde.StatusNotifierWatcher"
#define ITEM_INTERFACE "org.kde.StatusNotifierItem"
#define ITEM_PATH "/StatusNotifierItem"

struct Panel {
        GDBusConnection *bus;
        GActionGroup *actions;
        const Board *board;
        void (*changed)(void *userdata);
        void *userdata;
        PanelMenu *menu;
        bool is_missing;
        unsigned registration;
        unsigned watch;
        RowState state; /* as announced */
        char *headline;
};

static void on_call(GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                const char *member, GVariant *arguments, GDBusMethodInvocation *invocation, void *userdata) {
        const Panel *panel = userdata;

        g_action_group_activate_action(panel->actions, "show", NULL);
        g_dbus_method_invocation_return_value(invocation, NULL);
}

/* The status is always "Active": a panel may hide a passive icon, which looks like an applet that is
 * gone. */
static GVariant *on_get(GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                const char *property, GError **reterr, void *userdata) {
        const Panel *panel = userdata;
        g_autoptr(GVariant) all = g_variant_ref_sink(g_variant_new_parsed(
                        "{'Category': <'ApplicationStatus'>, 'Id': <%s>, 'Title': <'quptime'>,"
                        " 'Status': <'Active'>, 'IconName': <%s>, 'IconAccessibleDesc': <%s>,"
                        " 'ToolTip': <('', @a(iiay) [], %s, '')>, 'ItemIsMenu': <false>, 'Menu': <%o>}",
                        APPLET_ID, state_icon(panel->state), row_state_to_string(panel->state),
                        panel->headline, PANEL_MENU_PATH));

        return g_variant_lookup_value(all, property, /* expected_type= */ NULL);
}

static void set_missing(Panel *panel, bool is_missing) {
        panel->is_missing = is_missing;
        panel->changed(panel->userdata);
}

bool panel_is_missing(const Panel *panel) {
        return panel->is_missing;
}

static void on_no_watcher(GDBusConnection *bus, const char *name, void *userdata) {
        set_missing(userdata, /* is_missing= */ true);
}

static void on_watcher(GDBusConnection *bus, const char *name, const char *owner, void *userdata) {
        g_dbus_connection_call(bus, owner, "/StatusNotifierWatcher", WATCHER, "RegisterStatusNotifierItem",
                        g_variant_new("(s)", g_dbus_connection_get_unique_name(bus)), NULL,
                        G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, NULL);
        set_missing(userdata, /* is_missing= */ false);
}

static void emit(const Panel *panel, const char *member) {
        (void) g_dbus_connection_emit_signal(
                        panel->bus, NULL, ITEM_PATH, ITEM_INTERFACE, member, NULL, NULL);
}

void panel_update(Panel *panel) {
        const Summary *summary = &panel->board->summary;

        if (panel->state != summary->state)
                emit(panel, "NewIcon");
        if (g_strcmp0(panel->headline, summary->headline) != 0)
                emit(panel, "NewToolTip");
        panel->state = summary->state;
        g_free(panel->headline);
        panel->headline = g_strdup(summary->headline);
        panel_menu_update(panel->menu, panel->board);
}

Panel *panel_new(GDBusConnection *bus, GActionGroup *actions, const Board *board,
                void (*changed)(void *userdata), void *userdata) {
        static const GDBusInterfaceVTable vtable = { on_call, on_get };
        g_autoptr(GBytes) xml =
                        g_resources_lookup_data(RESOURCE("panel.xml"), G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
        g_autoptr(GDBusNodeInfo) node = g_dbus_node_info_new_for_xml(g_bytes_get_data(xml, NULL), NULL);
        Panel *panel = g_new(Panel, 1);

        *panel = (Panel){ bus, actions, board, changed, userdata,
                panel_menu_new(bus, node->interfaces[1], actions) };
        panel_update(panel);
        panel->registration = g_dbus_connection_register_object(
                        bus, ITEM_PATH, node->interfaces[0], &vtable, panel, NULL, NULL);
        panel->watch = g_bus_watch_name_on_connection(
                        bus, WATCHER, G_BUS_NAME_WATCHER_FLAGS_NONE, on_watcher, on_no_watcher, panel, NULL);
        return panel;
}

Panel *panel_free(Panel *panel) {
        if (!panel)
                return NULL;

        g_bus_unwatch_name(panel->watch);
        (void) g_dbus_connection_unregister_object(panel->bus, panel->registration);
        (void) panel_menu_free(panel->menu);
        g_free(panel->headline);
        g_free(panel);
        return NULL;
}
