/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The feed against a daemon in this process, which speaks by the documented interfaces (dbus/) on a
 * socket. */

#include <glib/gstdio.h>
#include <string.h>

#include "applet/feed.h"
#include "base/cleanup.h"
#include "base/limits.h"
#include "base/names.h"

#define PATIENCE_USEC (120 * USEC_PER_SEC)

typedef struct World {
        /* the daemon */
        char *folder, *socket;
        GDBusServer *server;
        GDBusConnection *connection; /* of the one client */
        unsigned registration;       /* of the manager on it */
        GDBusNodeInfo *manager;
        unsigned n_checks;
        unsigned readings;   /* calls for the first page of ListChecks() */
        const char *excerpt; /* the rows of QueryChecks() as text; NULL: none, and no summary */
        unsigned n_down;     /* in its summary */
        bool follows;        /* the last query asked for a further check */
        bool refuses;
        bool no_quorum;
        bool peer_is_dead;
        bool shrinks; /* one less after the first page */
        const char *state;
        const char *summary; /* as text; NULL: it lists no problem */
        /* the feed */
        Board *board;
        Feed *feed;
} World;

/* ---- the daemon ---- */

static void emit(World *w, const char *path, const char *interface, const char *member,
                const char *arguments) {
        g_autoptr(GVariant) parsed = g_variant_parse(NULL, arguments, NULL, NULL, NULL);

        g_assert_nonnull(parsed);
        g_assert_true(g_dbus_connection_emit_signal(
                        w->connection, NULL, path, interface, member, parsed, NULL));
}

static void remove_last_check(World *w) {
        g_autofree char *arguments = g_strdup_printf("(objectpath '" BUS_PATH_CHECK
                                                     "/_3%u_2did', ['" BUS_INTERFACE_CHECK "'])",
                        --w->n_checks);

        emit(w, BUS_PATH, "org.freedesktop.DBus.ObjectManager", "InterfacesRemoved", arguments);
}

static GVariant *list_checks(World *w, guint64 offset, guint64 limit) {
        g_autoptr(GString) json = g_string_new("{\"checks\":[");

        if (limit == 0 || limit > BUS_LIST_MAX)
                limit = BUS_LIST_MAX;
        for (unsigned i = (unsigned) offset; i < w->n_checks && i < offset + limit; i++)
                g_string_append_printf(json,
                                "%s{\"id\":\"%u-id\",\"name\":\"check "
                                "%u\",\"type\":\"tcp\",\"state\":\"%s\"}",
                                i > offset ? "," : "", i, i, w->state);
        g_string_append_printf(json, "],\"total\":%u}", w->n_checks);
        return g_variant_new("(s)", json->str);
}

static void read_json(World *w, GVariant *call, GDBusMethodInvocation *invocation) {
        g_autoptr(GVariant) arguments = NULL;
        guint64 offset, limit;
        const char *method;

        g_variant_get(call, "(&s@a{sv})", &method, &arguments);
        if (strcmp(method, "ListIncidentCards") == 0) {
                g_dbus_method_invocation_return_value(invocation, g_variant_new("(s)", "{}"));
                return;
        }
        g_assert_cmpstr(method, ==, "ListChecks");
        g_assert_true(g_variant_lookup(arguments, "offset", "t", &offset));
        g_assert_true(g_variant_lookup(arguments, "limit", "t", &limit));
        w->readings += offset == 0;
        g_dbus_method_invocation_return_value(invocation, list_checks(w, offset, limit));
        if (w->shrinks)
                remove_last_check(w);
        w->shrinks = false;
}

static GVariant *query_checks(World *w, GVariant *arguments) {
        g_autoptr(GVariant) query = g_variant_get_child_value(arguments, 0);
        g_autoptr(GVariant) also = g_variant_lookup_value(query, "also", G_VARIANT_TYPE_STRING_ARRAY);

        w->follows = also && g_variant_n_children(also) > 0;
        return g_variant_new_parsed("({'time': <'2026-05-12T15:01:32Z'>, 'headline': <'of the daemon'>, "
                                    "'title': <'of the daemon'>, "
                                    "'checks': <%u>, 'checks_down': <%u>, 'checks_up': <%u>}, "
                                    "{'total': <%u>}, %@aa{sv})",
                        w->n_checks, w->n_down, w->n_checks - w->n_down, w->n_checks,
                        g_variant_new_parsed(w->excerpt));
}

static void on_call(GDBusConnection *connection, const char *sender, const char *path, const char *interface,
                const char *member, GVariant *arguments, GDBusMethodInvocation *invocation, void *userdata) {
        World *w = userdata;

        if (w->refuses)
                g_dbus_method_invocation_return_dbus_error(
                                invocation, "org.freedesktop.DBus.Error.LimitsExceeded", "too\nmany");
        else if (strcmp(member, "ListPeers") == 0)
                g_dbus_method_invocation_return_value(
                                invocation, g_variant_new_parsed("([{'node_id': <'n'>, 'live': <%b>}],)",
                                                            !w->peer_is_dead));
        else if (strcmp(member, "GetSummary") == 0 && w->summary)
                g_dbus_method_invocation_return_value(invocation, g_variant_new_parsed(w->summary));
        else if (strcmp(member, "QueryChecks") == 0 && w->excerpt)
                g_dbus_method_invocation_return_value(invocation, query_checks(w, arguments));
        else if (strcmp(member, "GetSummary") == 0)
                g_dbus_method_invocation_return_value(invocation, g_variant_new_parsed("(@a{sv} {},)"));
        else if (strcmp(member, "QueryChecks") == 0)
                g_dbus_method_invocation_return_value(
                                invocation, g_variant_new_parsed("(@a{sv} {}, @a{sv} {}, @aa{sv} [])"));
        else if (strcmp(member, "ListAlerts") == 0)
                g_dbus_method_invocation_return_value(invocation, g_variant_new_parsed("(@aa{sv} [],)"));
        else if (strcmp(member, "ReadJson") == 0)
                read_json(w, arguments, invocation);
        else
                g_assert_not_reached(); /* the feed only looks */
}

static GVariant *on_get(GDBusConnection *connection, const char *sender, const char *path,
                const char *interface, const char *property, GError **error, void *userdata) {
        World *w = userdata;
        const GDBusPropertyInfo *info =
                        g_dbus_interface_info_lookup_property(w->manager->interfaces[0], property);

        if (strcmp(property, "Version") == 0)
                return g_variant_new_string(QUPTIME_VERSION);
        if (strcmp(property, "Time") == 0)
                return g_variant_new_string("2026-05-12T15:01:32Z");
        switch (info->signature[0]) {
        case 's':
                return g_variant_new_string("n");
        case 'b':
                return g_variant_new_boolean(!w->no_quorum || strcmp(property, "Quorum") != 0);
        case 'a':
                return g_variant_new_array(G_VARIANT_TYPE(info->signature + 1), NULL, 0);
        default:
                return g_variant_new_uint64(g_str_has_prefix(property, "Quorum") ? 1 : 7);
        }
}

/* A call that GDBus has already queued would outlive the connection, and reach the world of a past test. */
static void hang_up(World *w) {
        if (!w->connection)
                return;
        g_assert_true(g_dbus_connection_unregister_object(w->connection, w->registration));
        g_dbus_connection_close_sync(w->connection, NULL, NULL);
        g_clear_object(&w->connection);
}

static gboolean on_connection(GDBusServer *server, GDBusConnection *connection, World *w) {
        static const GDBusInterfaceVTable vtable = { on_call, on_get, NULL };

        hang_up(w);
        w->connection = g_object_ref(connection);
        w->registration = g_dbus_connection_register_object(
                        connection, BUS_PATH, w->manager->interfaces[0], &vtable, w, NULL, NULL);
        g_assert_cmpuint(w->registration, !=, 0);
        return TRUE;
}

static void daemon_start(World *w) {
        g_autofree char *address = g_strconcat("unix:path=", w->socket, NULL),
                        *guid = g_dbus_generate_guid();

        w->server = g_dbus_server_new_sync(address, G_DBUS_SERVER_FLAGS_NONE, guid, NULL, NULL, NULL);
        g_assert_nonnull(w->server);
        g_signal_connect(w->server, "new-connection", G_CALLBACK(on_connection), w);
        g_dbus_server_start(w->server);
}

static void daemon_stop(World *w) {
        if (w->server) {
                g_signal_handlers_disconnect_by_data(w->server, w); /* a connection may be queued too */
                g_dbus_server_stop(w->server);
        }
        g_clear_object(&w->server);
        hang_up(w);
        (void) g_unlink(w->socket);
}

/* ---- the feed ---- */

static void ignore(void *userdata) {
}

static const FeedObserver feed_observer = { ignore, ignore };

static void world_up(World *w, unsigned n_checks) {
        g_autofree char *path = g_build_filename(DBUS_XML_FOLDER, BUS_INTERFACE_MANAGER ".xml", NULL),
                        *xml = NULL;

        *w = (World){ .n_checks = n_checks, .state = "up" };
        g_assert_true(g_file_get_contents(path, &xml, NULL, NULL));
        w->manager = g_dbus_node_info_new_for_xml(xml, NULL);
        g_assert_nonnull(w->manager);
        w->folder = g_dir_make_tmp("quptime-feed-XXXXXX", NULL);
        w->socket = g_build_filename(w->folder, "socket", NULL);
        w->board = board_new();
        w->feed = feed_new(w->board, CLIENT_ADDRESS, w->socket, &feed_observer, w);
        daemon_start(w);
}

static void world_down(World *w) {
        feed_free(w->feed);
        board_free(w->board);
        daemon_stop(w);
        g_dbus_node_info_unref(w->manager);
        (void) g_rmdir(w->folder);
        g_free(w->folder);
        g_free(w->socket);
}
#define _world_ _cleanup_(world_down) World

static gboolean on_tick(void *userdata) {
        return G_SOURCE_CONTINUE;
}

#define wait_until(condition)                                                                               \
        G_STMT_START {                                                                                      \
                gint64 end = g_get_monotonic_time() + (gint64) PATIENCE_USEC;                               \
                unsigned tick = g_timeout_add(20, on_tick, NULL);                                           \
                while (!(condition)) {                                                                      \
                        g_assert_cmpint(g_get_monotonic_time(), <, end);                                    \
                        g_main_context_iteration(NULL, TRUE);                                               \
                }                                                                                           \
                g_source_remove(tick);                                                                      \
        }                                                                                                   \
        G_STMT_END

static unsigned n_rows(World *w) {
        return g_list_model_get_n_items(G_LIST_MODEL(w->board->rows));
}

static bool is_well(World *w) {
        return w->board->is_current;
}

static Row *find(World *w, const char *id) {
        return board_find(w->board, id);
}

/* ---- tests ---- */

static void test_pages(void) {
        _world_ w;

        world_up(&w, 2 * BUS_LIST_MAX + 1);
        g_assert_false(is_well(&w));
        wait_until(is_well(&w));
        g_assert_cmpuint(n_rows(&w), ==, 2 * BUS_LIST_MAX + 1);
        g_assert_cmpuint(w.readings, ==, 1);
        g_assert_cmpstr(w.board->summary.headline, ==, "All 2001 checks are up");

        /* nobody looks: nothing is asked; then it is, at once */
        feed_set_live(w.feed, true);
        wait_until(w.readings == 2);
        wait_until(is_well(&w));
}

static void test_polls_only_if_live(void) {
        _world_ hidden, visible;

        world_up(&hidden, 1);
        world_up(&visible, 1);
        feed_set_live(visible.feed, true);
        wait_until(is_well(&hidden) && visible.readings >= 3);
        g_assert_cmpuint(hidden.readings, ==, 1);
}

static void test_document_changes_between_pages(void) {
        _world_ w;

        world_up(&w, BUS_LIST_MAX + 5);
        w.shrinks = true;
        wait_until(w.readings == 2);
        wait_until(n_rows(&w) == BUS_LIST_MAX + 4);
}

static void test_signals(void) {
        _world_ w;

        world_up(&w, 1);
        wait_until(is_well(&w));
        w.refuses = true; /* only the signal can change the row */
        emit(&w, BUS_PATH_CHECK "/_30_2did", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'State': <'down'>}, @as [])");
        wait_until(find(&w, "0-id")->state == ROW_DOWN);
        w.state = "down";
        w.refuses = false;
        w.no_quorum = true;
        emit(&w, BUS_PATH, "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_MANAGER "', {'Quorum': <false>}, @as [])");
        wait_until(w.board->summary.troubles[TROUBLE_QUORUM].title);
        w.n_checks++;
        emit(&w, BUS_PATH, "org.freedesktop.DBus.ObjectManager", "InterfacesAdded",
                        "(objectpath '" BUS_PATH_CHECK "/_31_2did', {'" BUS_INTERFACE_CHECK
                        "': {'Name': <'check 1'>}})");
        wait_until(find(&w, "1-id"));
        g_assert_cmpstr(find(&w, "1-id")->name, ==, "check 1");
        remove_last_check(&w);
        wait_until(!find(&w, "1-id"));
}

/* The signals of checks, nodes and alerts are no reason to list all checks again. */
static void test_frugal(void) {
        _world_ w;

        world_up(&w, 1);
        wait_until(is_well(&w));
        emit(&w, BUS_PATH_CHECK "/_30_2did", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'State': <'down'>, 'Detail': <'refused'>}, @as [])");
        emit(&w, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckStateChanged",
                        "('0-id', 'check 0', 'up', 'down', '2026-05-12T15:01:32Z', 'refused')");
        w.peer_is_dead = true;
        emit(&w, BUS_PATH_PEER "/n", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_PEER "', {'Live': <false>}, @as [])");
        wait_until(g_str_equal(w.board->summary.figures, "1 down · 0 of 1 nodes live"));
        g_assert_cmpstr(find(&w, "0-id")->detail, ==, "refused");
        g_assert_cmpuint(w.readings, ==, 1);
}

#define OUTAGE(more)                                                                                        \
        "({'time': <'2026-05-12T15:01:32Z'>, 'problems': <[{'id': <'check-down:0-id:1'>, "                  \
        "'kind': <'check-down'>, 'subject_id': <'0-id'>, 'due_at': <'2026-05-12T15:01:33Z'>" more "}]>},)"

static void test_summary(void) {
        _world_ w;

        world_up(&w, 1);
        w.summary = "({'time': <'2026-05-12T15:01:32Z'>},)";
        wait_until(is_well(&w));
        w.summary = OUTAGE("");
        emit(&w, BUS_PATH_CHECK "/_30_2did", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'State': <'down'>}, @as [])");
        wait_until(find(&w, "0-id")->episode);
        g_assert_cmpint(find(&w, "0-id")->due, ==, ROW_NOT_DUE);
        w.summary = OUTAGE(", 'due': <true>"); /* without a signal */
        wait_until(find(&w, "0-id")->due == ROW_DUE);
        g_assert_cmpuint(w.readings, ==, 1);
}

#define EXCERPT(state, since)                                                                               \
        "[{'id': <'0-id'>, 'name': <'check 0'>, 'type': <'tcp'>, "                                          \
        "'state': <'" state "'>, 'since': <'2026-05-" since ":00:00Z'>}]"

static void change_excerpt(World *w, const char *excerpt, unsigned n_down) {
        w->excerpt = excerpt;
        w->n_down = n_down;
        emit(w, BUS_PATH_CHECK "/unread", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'State': <'down'>}, @as [])");
}

static void test_excerpt(void) {
        _world_ w;

        world_up(&w, BUS_LIST_MAX + 1);
        w.excerpt = EXCERPT("up", "12T14");
        wait_until(is_well(&w));
        g_assert_cmpuint(w.board->n_unread, ==, BUS_LIST_MAX);
        g_assert_cmpstr(w.board->summary.headline, ==, "of the daemon");

        change_excerpt(&w, EXCERPT("down", "12T14"), 1);
        wait_until(g_str_has_prefix(w.board->summary.figures, "1 down · 1000 up"));
        change_excerpt(&w, EXCERPT("up", "12T15"), 0);
        wait_until(find(&w, "0-id")->state == ROW_UP);
        change_excerpt(&w, EXCERPT("up", "10T15"), 0); /* a recovered check is followed, but not for ever */
        wait_until(find(&w, "0-id")->since_usec < w.board->now_realtime - USEC_PER_DAY);
        g_assert_true(w.follows);
        feed_refresh(w.feed);
        wait_until(!w.follows);
        g_assert_cmpuint(w.readings, ==, 0);

        feed_read_all_checks(w.feed);
        wait_until(n_rows(&w) == BUS_LIST_MAX + 1);
        g_assert_cmpuint(w.board->n_unread, ==, 0);
}

/* The notifications count and acknowledge each outage. */
static void test_mass_outage_ends_the_excerpt(void) {
        _world_ w;

        world_up(&w, BUS_LIST_MAX + 1);
        w.excerpt = EXCERPT("up", "12T14");
        wait_until(is_well(&w));
        w.state = "down";
        change_excerpt(&w, EXCERPT("down", "12T15"), w.n_checks);
        wait_until(w.board->down->len == w.n_checks);
        g_assert_cmpuint(w.readings, ==, 1);
}

static void test_strange_signals(void) {
        _world_ w;

        world_up(&w, 1);
        wait_until(is_well(&w));
        emit(&w, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckStateChanged", "('only',)");
        emit(&w, BUS_PATH_CHECK "/0", "org.freedesktop.DBus.Properties", "PropertiesChanged", "('x',)");
        emit(&w, BUS_PATH_CHECK "/_30_2did", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK
                        "', {'State': <uint32 1>, 'Since': <5>, 'Name': <5>}, @as [])");
        emit(&w, BUS_PATH_CHECK "/_zz", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'State': <'down'>}, @as [])");
        emit(&w, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckStateChanged",
                        "('a', 'a', 'nonsense', 'down', '', '')");
        /* The board shows the effect of those signals once it shows this one. */
        emit(&w, BUS_PATH_CHECK "/_30_2did", "org.freedesktop.DBus.Properties", "PropertiesChanged",
                        "('" BUS_INTERFACE_CHECK "', {'Name': <'renamed'>}, @as [])");
        wait_until(g_str_equal(find(&w, "0-id")->name, "renamed"));
        g_assert_cmpuint(n_rows(&w), ==, 1);
        g_assert_cmpint(find(&w, "0-id")->state, ==, ROW_UP);

        /* These cause a new reading, which brings the former name back. */
        emit(&w, BUS_PATH, "org.freedesktop.DBus.ObjectManager", "InterfacesAdded", "(5,)");
        emit(&w, BUS_PATH, "org.freedesktop.DBus.ObjectManager", "InterfacesRemoved", "('x', 'y')");
        wait_until(g_str_equal(find(&w, "0-id")->name, "check 0"));
        g_assert_cmpuint(n_rows(&w), ==, 1);
}

static void test_refusals(void) {
        _world_ w;

        world_up(&w, 1);
        w.refuses = true;
        wait_until(strstr(w.board->summary.troubles[TROUBLE_CONNECTION].text ?: "", "too many"));
        w.refuses = false;
        wait_until(is_well(&w));
        g_assert_cmpuint(n_rows(&w), ==, 1);
}

static void test_comes_back(void) {
        _world_ w;

        world_up(&w, 3);
        wait_until(is_well(&w));
        daemon_stop(&w);
        wait_until(!is_well(&w));
        g_assert_cmpuint(n_rows(&w), ==, 3); /* what was known last */
        w.state = "down";
        w.n_checks = 2;
        daemon_start(&w);
        feed_refresh(w.feed);
        wait_until(is_well(&w));
        g_assert_cmpuint(n_rows(&w), ==, 2);
        g_assert_cmpuint(w.board->down->len, ==, 2);
}

/* ---- an ssh that only counts its runs, and fails ---- */

static unsigned n_logins(const char *log) {
        GStatBuf status;

        return g_stat(log, &status) == 0 ? (unsigned) status.st_size : 0;
}

static void assert_login(const char *output, const char *shown, bool is_denied, DaemonAbsence absence) {
        g_autofree char *folder = g_dir_make_tmp("quptime-feed-XXXXXX", NULL);
        g_autofree char *ssh = g_build_filename(folder, "ssh", NULL), *log = g_strconcat(ssh, ".log", NULL);
        g_autofree char *script = g_strdup_printf("#!/bin/sh\necho >>'%s'\nprintf '%s' >&2\n", log, output);
        g_autofree char *path = g_strdup(g_getenv("PATH") ?: "");
        _cleanup_(board_freep) Board *board = board_new();
        Feed *feed;

        g_assert_true(g_file_set_contents(ssh, script, -1, NULL));
        g_assert_cmpint(g_chmod(ssh, 0700), ==, 0);
        g_assert_true(g_setenv("PATH", folder, /* overwrite= */ TRUE));
        feed = feed_new(board, CLIENT_HOST, "localhost", &feed_observer, NULL);
        wait_until(board->summary.troubles[TROUBLE_CONNECTION].text);
        g_assert_cmpint(board->summary.absence, ==, ABSENCE_NO_ANSWER);
        g_assert_cmpstr(board->summary.troubles[TROUBLE_CONNECTION].text, ==, shown);
        g_assert_cmpint(client_is_denied(feed_client(feed)), ==, is_denied);

        feed_set_network(feed, NETWORK_NO_ROUTE);
        if (absence == ABSENCE_OFFLINE)
                wait_until(board->summary.absence == ABSENCE_OFFLINE);

        if (is_denied) {
                feed_wake(feed, /* has_slept= */ false);
                feed_wake(feed, /* has_slept= */ true);
                feed_set_live(feed, true); /* the window opens */
                for (unsigned i = 0; i < 10; i++) {
                        g_usleep(5 * USEC_PER_MSEC);
                        (void) g_main_context_iteration(NULL, FALSE);
                        g_assert_true(client_is_denied(feed_client(feed)));
                }
                g_assert_cmpuint(n_logins(log), ==, 1);
                feed_refresh(feed); /* Retry */
        }
        wait_until(n_logins(log) >= 2);
        g_assert_cmpint(board->summary.absence, ==, absence);
        feed_set_network(feed, NETWORK_PORTAL);
        wait_until(board->summary.absence == ABSENCE_OFFLINE);

        feed_free(feed);
        g_assert_true(g_setenv("PATH", path, /* overwrite= */ TRUE));
        (void) g_unlink(ssh);
        (void) g_unlink(log);
        (void) g_rmdir(folder);
}

#define LOAD_KEY " Load your key with \"ssh-add\", or install it with \"ssh-copy-id\"."
#define TRY_SSH " Try \"ssh localhost\" in a terminal."

static void test_rejected_login(void) {
        assert_login("ann@a: Permission denied (publickey).\r\n",
                        "ann@a: Permission denied (publickey)." LOAD_KEY,
                        /* is_denied= */ true, ABSENCE_NO_ANSWER);
        assert_login("Hello\nReceived disconnect from ::1 port 22:2: Too many authentication failures\r\n"
                     "Disconnected from ::1 port 22\r\n",
                        "Received disconnect from ::1 port 22:2: Too many authentication failures." LOAD_KEY,
                        /* is_denied= */ true, ABSENCE_NO_ANSWER);
        assert_login("Hello\nssh: connect to host a port 22: Permission denied\r\n",
                        "ssh: connect to host a port 22: Permission denied." TRY_SSH, /* is_denied= */ false,
                        ABSENCE_NO_ANSWER);
        assert_login("Host key verification failed.\r\n",
                        "Host key verification failed. Run \"ssh localhost\" in a terminal to check the "
                        "host key.",
                        /* is_denied= */ false, ABSENCE_NO_ANSWER);
        assert_login("ssh: connect to host jump port 22: Network is unreachable\nConnection closed by "
                     "UNKNOWN\n",
                        "ssh: connect to host jump port 22: Network is unreachable." TRY_SSH,
                        /* is_denied= */ false, ABSENCE_OFFLINE);
}

static void test_freed_at_any_time(void) {
        for (unsigned turns = 0; turns < 40; turns++) {
                _world_ w;

                world_up(&w, 1);
                for (unsigned i = 0; i < turns; i++)
                        g_main_context_iteration(NULL, FALSE);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        /* first, because it sets a variable, and GDBus starts threads */
        g_test_add_func("/feed/rejected-login", test_rejected_login);
        g_test_add_func("/feed/pages", test_pages);
        g_test_add_func("/feed/polls-only-if-live", test_polls_only_if_live);
        g_test_add_func("/feed/document-changes-between-pages", test_document_changes_between_pages);
        g_test_add_func("/feed/signals", test_signals);
        g_test_add_func("/feed/frugal", test_frugal);
        g_test_add_func("/feed/summary", test_summary);
        g_test_add_func("/feed/excerpt", test_excerpt);
        g_test_add_func("/feed/mass-outage-ends-the-excerpt", test_mass_outage_ends_the_excerpt);
        g_test_add_func("/feed/strange-signals", test_strange_signals);
        g_test_add_func("/feed/refusals", test_refusals);
        g_test_add_func("/feed/comes-back", test_comes_back);
        g_test_add_func("/feed/freed-at-any-time", test_freed_at_any_time);
        return g_test_run();
}
