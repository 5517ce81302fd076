/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/panel-menu.h"

#include "base/list.h"
#include "display/text.h"

#define CHECKS_LISTED 10
#define LABEL_COLUMNS 50
#define ROOT_ID 0

/* label (empty: a separator), action, ID of a check */
#define ITEMS "a(sss)"

struct PanelMenu {
        GDBusConnection *bus;
        GActionGroup *actions;
        unsigned registration;
        GVariant *items;
        /* A changed menu has new IDs, so that a late click does not hit another item. */
        int first_id;
};

/* ---- content ---- */

static void add_item(GVariantBuilder *items, const char *text, const char *action, const char *check_id) {
        g_autofree char *cut = text_cut(text, LABEL_COLUMNS);
        g_autoptr(GString) label = g_string_new(cut);

        (void) g_string_replace(label, "_", "__", /* limit= */ 0); /* a single one marks a mnemonic */
        g_variant_builder_add(items, "(sss)", label->str, action, check_id);
}

static void add_check(GVariantBuilder *items, const Row *row) {
        g_autofree char *text = row_menu_text(row);

        add_item(items, text, "details", row->id);
}

static GVariant *items_of(const Board *board) {
        GVariantBuilder items = G_VARIANT_BUILDER_INIT(G_VARIANT_TYPE(ITEMS));
        const unsigned n_down = board->is_current ? board->down->len : 0;
        const Summary *summary = &board->summary;

        add_item(&items, summary->headline, "show", "");
        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++)
                if (summary->troubles[kind].title &&
                                !g_str_equal(summary->troubles[kind].title, summary->headline))
                        add_item(&items, summary->troubles[kind].title, "show", "");
        if (board->is_current && summary->host) {
                g_autofree char *through = g_strconcat("Connected to ", summary->host, NULL);

                add_item(&items, through, "show", "");
        }
        if (n_down > 0)
                add_item(&items, "", "", "");
        for (unsigned i = 0; i < MIN(n_down, CHECKS_LISTED); i++)
                add_check(&items, g_ptr_array_index(board->down, i));
        if (n_down > CHECKS_LISTED) {
                g_autofree char *more = g_strdup_printf("%u more…", n_down - CHECKS_LISTED);

                add_item(&items, more, "show", "");
        }
        add_item(&items, "", "", "");
        add_item(&items, "Show All Checks", "show", "");
        add_item(&items, "Quit", "quit", "");
        return g_variant_ref_sink(g_variant_builder_end(&items));
}

static int end_id(const PanelMenu *menu) {
        return menu->first_id + (int) g_variant_n_children(menu->items);
}

static bool has_item(const PanelMenu *menu, int id) {
        return id >= menu->first_id && id < end_id(menu);
}

static GVariant *properties_of(const PanelMenu *menu, int id) {
        const char *label = "";

        if (id == ROOT_ID)
                return g_variant_new_parsed("{'children-display': <'submenu'>}");
        if (has_item(menu, id))
                g_variant_get_child(
                                menu->items, (size_t) (id - menu->first_id), "(&sss)", &label, NULL, NULL);
        return *label ? g_variant_new_parsed("{'label': <%s>}", label)
                      : g_variant_new_parsed("{'type': <'separator'>}");
}

/* ---- methods ---- */

static GVariant *get_layout(const PanelMenu *menu, GVariant *arguments) {
        GVariantBuilder children = G_VARIANT_BUILDER_INIT(G_VARIANT_TYPE("av"));
        int parent, depth;

        g_variant_get(arguments, "(iias)", &parent, &depth, NULL);
        for (int id = menu->first_id; parent == ROOT_ID && depth != 0 && id < end_id(menu); id++)
                g_variant_builder_add(&children, "v",
                                g_variant_new("(i@a{sv}av)", id, properties_of(menu, id), NULL));
        return g_variant_new("(u(i@a{sv}av))", (unsigned) menu->first_id, parent,
                        properties_of(menu, parent), &children);
}

/* No IDs select all items. */
static GVariant *get_group_properties(const PanelMenu *menu, GVariant *arguments) {
        GVariantBuilder result = G_VARIANT_BUILDER_INIT(G_VARIANT_TYPE("a(ia{sv})"));
        g_autoptr(GVariant) ids = g_variant_get_child_value(arguments, 0);
        size_t n;
        const int32_t *wanted = g_variant_get_fixed_array(ids, &n, sizeof(int32_t));

        for (size_t i = 0; i < n; i++)
                if (wanted[i] == ROOT_ID || has_item(menu, wanted[i]))
                        g_variant_builder_add(
                                        &result, "(i@a{sv})", wanted[i], properties_of(menu, wanted[i]));
        for (int id = menu->first_id; n == 0 && id < end_id(menu); id++)
                g_variant_builder_add(&result, "(i@a{sv})", id, properties_of(menu, id));
        return g_variant_new("(a(ia{sv}))", &result);
}

static void take_event(const PanelMenu *menu, GVariant *arguments) {
        const char *event, *action, *check_id;
        int id;

        g_variant_get(arguments, "(i&svu)", &id, &event, NULL, NULL);
        if (!g_str_equal(event, "clicked") || !has_item(menu, id))
                return;
        g_variant_get_child(
                        menu->items, (size_t) (id - menu->first_id), "(s&s&s)", NULL, &action, &check_id);
        if (*action)
                g_action_group_activate_action(
                                menu->actions, action, *check_id ? g_variant_new_string(check_id) : NULL);
}

static void on_call(GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                const char *member, GVariant *arguments, GDBusMethodInvocation *invocation, void *userdata) {
        GVariant *result = NULL;

        if (g_str_equal(member, "GetLayout"))
                result = get_layout(userdata, arguments);
        else if (g_str_equal(member, "GetGroupProperties"))
                result = get_group_properties(userdata, arguments);
        else if (g_str_equal(member, "AboutToShow"))
                result = g_variant_new("(b)", /* needs_update= */ FALSE);
        else
                take_event(userdata, arguments);
        g_dbus_method_invocation_return_value(invocation, result);
}

/* Version 2 has no methods for groups of events. */
static GVariant *on_get(GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                const char *property, GError **reterr, void *userdata) {
        return g_str_equal(property, "Version") ? g_variant_new_uint32(2) : g_variant_new_string("normal");
}

/* ---- lifecycle ---- */

PanelMenu *panel_menu_new(GDBusConnection *bus, GDBusInterfaceInfo *interface, GActionGroup *actions) {
        static const GDBusInterfaceVTable vtable = { on_call, on_get };
        PanelMenu *menu = g_new(PanelMenu, 1);

        *menu = (PanelMenu){ .bus = bus,
                .actions = actions,
                .items = g_variant_ref_sink(g_variant_new(ITEMS, NULL)),
                .first_id = ROOT_ID + 1 };
        menu->registration = g_dbus_connection_register_object(
                        bus, PANEL_MENU_PATH, interface, &vtable, menu, NULL, NULL);
        return menu;
}

PanelMenu *panel_menu_free(PanelMenu *menu) {
        if (!menu)
                return NULL;

        (void) g_dbus_connection_unregister_object(menu->bus, menu->registration);
        g_variant_unref(menu->items);
        g_free(menu);
        return NULL;
}

void panel_menu_update(PanelMenu *menu, const Board *board) {
        g_autoptr(GVariant) items = items_of(board);

        if (g_variant_equal(items, menu->items))
                return;
        menu->first_id = end_id(menu) < INT32_MAX / 2 ? end_id(menu) : ROOT_ID + 1;
        g_variant_unref(menu->items);
        menu->items = g_steal_pointer(&items);
        (void) g_dbus_connection_emit_signal(menu->bus, NULL, PANEL_MENU_PATH, "com.canonical.dbusmenu",
                        "LayoutUpdated", g_variant_new("(ui)", (unsigned) menu->first_id, ROOT_ID), NULL);
}
