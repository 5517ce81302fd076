/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Calls and the live copy, with a daemon that the test plays in the same loop. */

#include "client/client.h"

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "client/internal.h"
#include "server.h"

#define PATIENCE_USEC (30 * USEC_PER_SEC)
#define INTERFACE_PROPERTIES "org.freedesktop.DBus.Properties"

typedef struct World {
        sd_event *event;
        Server *server;
        Client *client;
        unsigned n_changed;
        char *happened; /* the last transition or delivery */

        /* of the daemon */
        unsigned n_checks;
        uint64_t term;
        bool is_default; /* its only alert */
        bool initialized;
        bool hangs;                /* it answers nothing */
        bool silent;               /* it does not answer what would change something */
        unsigned n_without_quorum; /* so many calls are refused */

        /* of the last call */
        unsigned n_done;
        int code;
        char *text;
        bool was_default; /* what the copy said when it was done */
} World;

/* ---- the daemon ---- */

static char *list_checks(const World *world, sd_bus_message *call) {
        GString *json = g_string_new("{\"checks\":[");
        uint64_t offset, limit;

        g_assert_cmpint(sd_bus_message_read(call, "tt", &offset, &limit), >, 0);
        for (uint64_t i = offset; i < MIN(offset + limit, world->n_checks); i++)
                g_string_append_printf(json,
                                "%s{\"id\":\"c-%" G_GUINT64_FORMAT "\",\"name\":\"check %" G_GUINT64_FORMAT
                                "\",\"type\":\"tcp\",\"target\":\"x:1\",\"state\":\"up\",\"interval\":"
                                "\"30s\"}",
                                i > offset ? "," : "", i, i);
        g_string_append_printf(json, "],\"total\":%u}", world->n_checks);
        return g_string_free(json, /* free_segment= */ FALSE);
}

static char *answer(World *world, sd_bus_message *call, const char *method) {
        const char *truth = world->is_default ? "true" : "false";

        if (strcmp(method, "GetAll") == 0)
                return g_strdup_printf("{\"Initialized\":%s,\"Quorum\":true,\"Term\":%" G_GUINT64_FORMAT
                                       ",\"NewOne\":[\"x\"]}",
                                world->initialized ? "true" : "false", world->term);
        if (strcmp(method, "ListPeers") == 0)
                return g_strdup("{\"peers\":[{\"node_id\":\"n-1\",\"live\":true}]}");
        if (strcmp(method, "ListAlerts") == 0)
                return g_strdup_printf("{\"alerts\":[{\"id\":\"a-1\",\"name\":\"oncall\",\"type\":\"smtp\","
                                       "\"default\":%s}]}",
                                truth);
        if (strcmp(method, "ListChecks") == 0)
                return list_checks(world, call);
        world->is_default = !world->is_default;
        return g_strdup("{\"version\":5}");
}

static void on_call(void *userdata, sd_bus_message *call, const char *method) {
        g_autofree char *json = NULL;
        World *world = userdata;

        if (world->hangs)
                return;
        if (strcmp(method, "RemoveCheck") == 0) {
                server_refuse(call, "NotFound", "no check named \"x\"");
                return;
        }
        if (strcmp(method, "EditAlert") == 0 && world->silent)
                return;
        if (strcmp(method, "EditAlert") == 0 && world->n_without_quorum > 0) {
                world->n_without_quorum--;
                server_refuse(call, "NoQuorum", "no master");
                return;
        }
        json = answer(world, call, method);
        server_answer(call, json);
}

/* ---- the client ---- */

static void on_changed(void *userdata) {
        ((World *) userdata)->n_changed++;
}

static void on_transition(void *userdata, const ClientTransition *t) {
        World *world = userdata;

        g_free(world->happened);
        world->happened = g_strdup_printf("%s %s->%s %s", t->check, t->from, t->to, t->detail);
}

static const ClientObserver observer = { .changed = on_changed, .transition = on_transition };
static const ClientObserver node_observer = { .changed = on_changed, .node_only = true };

static bool alert_is_default(const World *world) {
        const GPtrArray *alerts = client_alerts(world->client);

        return alerts->len > 0 && ((const Alert *) g_ptr_array_index(alerts, 0))->is_default;
}

static void on_done(void *userdata, const ClientError *error, const Answer *result) {
        World *world = userdata;

        g_assert_true(!error != !result);
        world->n_done++;
        world->code = error ? error->code : 0;
        g_free(world->text);
        world->text = g_strdup(error ? error->text : NULL);
        world->was_default = alert_is_default(world);
}

#define WAIT_FOR(world, condition)                                                                          \
        for (usec_t end_ = (usec_t) g_get_monotonic_time() + PATIENCE_USEC; !(condition);) {                \
                g_assert_cmpint(g_get_monotonic_time(), <, (gint64) end_);                                  \
                g_assert_cmpint(sd_event_run((world)->event, 100 * USEC_PER_MSEC), >=, 0);                  \
        }

static bool is_current(const World *world) {
        return client_read_at(world->client) > 0 && !client_problem(world->client);
}

static void world_init(World *world, const ClientObserver *watched) {
        ClientError error = {};

        *world = (World){ .n_checks = 2, .term = 3, .initialized = true };
        g_assert_cmpint(sd_event_new(&world->event), >=, 0);
        world->server = server_new(world->event, on_call, world);
        g_assert_cmpint(client_new(&(ClientOptions){ .way = CLIENT_ADDRESS,
                                                   .where = server_path(world->server) },
                                        world->event, &world->client, &error),
                        >=, 0);
        client_follow(world->client, watched, world);
        WAIT_FOR(world, is_current(world));
}

static void world_done(World *world) {
        (void) client_free(world->client);
        (void) server_free(world->server);
        (void) sd_event_unref(world->event);
        g_free(world->happened);
        g_free(world->text);
}

static const CheckInfo *check_at(const World *world, unsigned i) {
        g_assert_cmpuint(client_checks(world->client)->len, >, i);
        return g_ptr_array_index(client_checks(world->client), i);
}

/* ---- reading ---- */

static void test_read(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        g_assert_cmpuint(client_node(world.client)->term, ==, 3);
        g_assert_cmpuint(client_peers(world.client)->len, ==, 1);
        g_assert_cmpstr(check_at(&world, 1)->check.name, ==, "check 1");
        g_assert_cmpuint(check_at(&world, 1)->check.interval, ==, 30 * USEC_PER_SEC);

        /* several pages */
        world.n_checks = 700;
        client_refresh(world.client);
        WAIT_FOR(&world, client_checks(world.client)->len == 700);
        g_assert_cmpstr(check_at(&world, 699)->check.id, ==, "c-699");
}

static void test_node_only(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &node_observer);
        g_assert_cmpuint(client_node(world.client)->term, ==, 3);
        g_assert_cmpuint(client_checks(world.client)->len, ==, 0);
}

static void test_signals(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        server_emit(world.server, BUS_PATH_CHECK "/c_2d1", INTERFACE_PROPERTIES, "PropertiesChanged",
                        "sa{sv}as", BUS_INTERFACE_CHECK, 3, "State", "s", "down", "Interval", "s", "1m0s",
                        "Revision", "t", UINT64_C(9), 0);
        WAIT_FOR(&world, check_at(&world, 1)->state == CHECK_DOWN);
        g_assert_cmpuint(check_at(&world, 1)->check.interval, ==, USEC_PER_MINUTE);
        g_assert_cmpuint(check_at(&world, 1)->check.revision, ==, 9);
        g_assert_cmpint(check_at(&world, 0)->state, ==, CHECK_UP);

        server_emit(world.server, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckStateChanged", "ssssss", "c-1",
                        "check 1", "up", "down", "2026-05-12T15:01:32Z", "refused");
        WAIT_FOR(&world, world.happened);
        g_assert_cmpstr(world.happened, ==, "check 1 up->down refused");
}

static void test_rows_of_newer_daemon(void) {
        _cleanup_(world_done) World world;
        const HoldInfo *hold;

        world_init(&world, &observer);
        server_emit(world.server, BUS_PATH_CHECK "/c_2d1", INTERFACE_PROPERTIES, "PropertiesChanged",
                        "sa{sv}as", BUS_INTERFACE_CHECK, 2, "Holds", "aa{sv}", 1, 2, "name", "s", "move",
                        "future", "a{sv}", 1, "deep", "b", true, "Reasons", "aa{sv}", 1, 1, "kind", "s",
                        "future", 0);
        WAIT_FOR(&world, list_length(check_at(&world, 1)->holds) == 1);
        hold = check_at(&world, 1)->holds->pdata[0];
        g_assert_cmpstr(hold->name, ==, "move");
        g_assert_cmpuint(list_length(check_at(&world, 1)->reasons), ==, 1);
}

/* ---- calls ---- */

/* When a change is done, the copy shows it: what a person does next begins from there. */
static void test_change_is_shown(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        for (unsigned i = 1; i <= 4; i++) {
                client_ask(world.client, "EditAlert", "{\"id_or_name\":\"a-1\"}", on_done, &world);
                g_assert_cmpuint(world.n_done, ==, i - 1);
                WAIT_FOR(&world, world.n_done == i);
                g_assert_cmpint(world.code, ==, 0);
                g_assert_cmpint(world.was_default, ==, i % 2);
        }
}

/* An election is no reason to bother people; a quorum that is gone is. */
static void test_election(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        world.n_without_quorum = 2;
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 1);
        g_assert_cmpint(world.code, ==, 0);
        world.n_without_quorum = UINT_MAX;
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 2);
        g_assert_cmpint(world.code, ==, -ENONET);
}

static void test_errors(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        client_ask(world.client, "RemoveCheck", "{\"id_or_name\":\"x\"}", on_done, &world);
        WAIT_FOR(&world, world.n_done == 1);
        g_assert_cmpint(world.code, ==, -ENOENT);
        g_assert_cmpstr(world.text, ==, "no check named \"x\"");

        client_ask(world.client, "RemoveCheck", "{\"id_or_name\":[]}", on_done, &world);
        WAIT_FOR(&world, world.n_done == 2);
        g_assert_nonnull(strstr(world.text, "Cannot create the request: id_or_name"));

        client_ask(world.client, "RemoveCheck", NULL, on_done, &world);
        client_forget(world.client, &world);
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 3);
        g_assert_cmpint(world.code, ==, 0);
}

/* ---- a daemon that disappears ---- */

static void test_restart(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        world.silent = true;
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        (void) sd_event_run(world.event, 0);
        server_stop(world.server);
        WAIT_FOR(&world, client_problem(world.client));
        g_assert_cmpstr(client_problem(world.client), ==, "The daemon is not reachable.");
        g_assert_cmpuint(client_checks(world.client)->len, ==, 2); /* as it was */
        WAIT_FOR(&world, world.n_done == 1);
        g_assert_cmpint(world.code, ==, -ENOTCONN);
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 2);
        g_assert_cmpstr(world.text, ==, "The daemon is not reachable. The request was not sent.");

        world.term = 4;
        world.silent = false;
        server_start(world.server);
        WAIT_FOR(&world, is_current(&world));
        g_assert_cmpuint(client_node(world.client)->term, ==, 4);
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 3);
        g_assert_cmpint(world.code, ==, 0);
}

static void test_hang(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &node_observer);
        world.hangs = true;
        world.client->connection.options.timeout_usec = USEC_PER_MSEC;
        client_refresh(world.client);
        WAIT_FOR(&world, client_problem(world.client));
        g_assert_cmpstr(client_problem(world.client), ==,
                        "Timed out after 0 s. The daemon does not answer.");
        client_ask(world.client, "ListPeers", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 1);
        g_assert_cmpstr(world.text, ==, client_problem(world.client));
        client_ask(world.client, "EditAlert", NULL, on_done, &world);
        WAIT_FOR(&world, world.n_done == 2);
        g_assert_nonnull(strstr(world.text, "may have been applied"));
}

static void test_not_initialized(void) {
        _cleanup_(world_done) World world;

        world_init(&world, &observer);
        world.initialized = false;
        client_refresh(world.client);
        WAIT_FOR(&world, client_problem(world.client));
        g_assert_nonnull(strstr(client_problem(world.client), "quctl init"));
        world.initialized = true;
        WAIT_FOR(&world, !client_problem(world.client));
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/client/live/read", test_read);
        g_test_add_func("/client/live/node-only", test_node_only);
        g_test_add_func("/client/live/signals", test_signals);
        g_test_add_func("/client/live/rows-of-newer-daemon", test_rows_of_newer_daemon);
        g_test_add_func("/client/live/change-is-shown", test_change_is_shown);
        g_test_add_func("/client/live/election", test_election);
        g_test_add_func("/client/live/errors", test_errors);
        g_test_add_func("/client/live/restart", test_restart);
        g_test_add_func("/client/live/hang", test_hang);
        g_test_add_func("/client/live/not-initialized", test_not_initialized);
        return g_test_run();
}
