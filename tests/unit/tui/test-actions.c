/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is done at the desk: adding, editing, removing, with the client and the dialogs as they are, before a
 * daemon of a few lines in the same loop. */

#include <string.h>
#include <systemd/sd-bus.h>
#include <systemd/sd-event.h>

#include "../client/server.h"
#include "api/json.h"
#include "canvas-dump.h"
#include "keys.h"
#include "tui/actions.h"
#include "tui/canvas.h"

#define PATIENCE_USEC (20 * USEC_PER_SEC)
#define OTHER "22222222-2222-4222-8222-222222222222"
#define FINGERPRINT "sha256:0011223344556677"

typedef struct World {
        sd_event *event;
        Server *server;
        Client *client;
        Dialogs *dialogs;
        ActionContext action_context;

        /* of the daemon */
        char *check_name, *check_target;
        uint64_t revision;
        bool check_is_gone;
        const char *parts; /* the answer of ExplainError */
        char *refusal;     /* of what would change something; NULL: it is done */
        bool holding;      /* such a call is not answered yet */
        sd_bus_message *held;
        char *called; /* the last such call: "MEMBER first-string" */
        unsigned n_called;

        /* of the person */
        char *status;
        bool status_is_good;
} World;

/* ---- the daemon ---- */

static char *checks_of(const World *world) {
        if (world->check_is_gone)
                return g_strdup("{}");
        return g_strdup_printf(
                        "{\"checks\":[{\"id\":\"c-1\",\"name\":\"%s\",\"type\":\"tcp\",\"target\":\"%s\","
                        "\"revision\":%" G_GUINT64_FORMAT "},{\"id\":\"c-2\",\"name\":\"strange\","
                        "\"type\":\"of-tomorrow\"},{\"id\":\"n\",\"name\":\"alpha\",\"type\":\"node\","
                        "\"target\":\"a:1\"}],"
                        "\"total\":3}",
                        world->check_name, world->check_target, world->revision);
}

/* what the daemon answers to a call that changed something */
static const char *answer_of(const char *method) {
        if (strcmp(method, "RemoveAlert") == 0)
                return "{\"version\":8,\"detached_from\":[\"db\",\"web\"]}";
        if (strcmp(method, "ProbeNode") == 0)
                return "{\"node_id\":\"" OTHER "\",\"fingerprint\":\"" FINGERPRINT "\"}";
        return strcmp(method, "AddNode") == 0 ? "{\"name\":\"bravo\"}" : "{\"version\":8}";
}

static void note_call(World *world, sd_bus_message *call) {
        GString *text = g_string_new(sd_bus_message_get_member(call));
        const char *word;
        char type;

        while (sd_bus_message_peek_type(call, &type, NULL) > 0 && type == 's') {
                g_assert_cmpint(sd_bus_message_read_basic(call, 's', &word), >, 0);
                g_string_append_printf(text, " %s", word);
        }
        if (sd_bus_message_is_method_call(call, NULL, "EditNode")) {
                g_autofree char *error = NULL;

                g_assert_cmpint(message_read_json(call, "a{sv}", text, &error), >=, 0);
        }
        g_free(world->called);
        world->called = g_string_free(text, /* free_segment= */ FALSE);
        world->n_called++;
}

static void answer(World *world, sd_bus_message *call) {
        if (world->refusal)
                server_refuse(call, "Exists", world->refusal);
        else
                server_answer(call, answer_of(sd_bus_message_get_member(call)));
}

static void on_call(void *userdata, sd_bus_message *call, const char *method) {
        g_autofree char *checks = NULL;
        World *world = userdata;

        if (strcmp(method, "GetAll") == 0)
                server_answer(call, "{\"Initialized\":true,\"NodeId\":\"" OTHER
                                    "\",\"Quorum\":true,\"Term\":3}");
        else if (strcmp(method, "ListPeers") == 0)
                server_answer(call, "{\"peers\":[{\"node_id\":\"" OTHER
                                    "\",\"advertise\":\"192.0.2.1:9901\"}]}");
        else if (strcmp(method, "ListAlerts") == 0)
                server_answer(call, "{\"alerts\":[{\"id\":\"a-1\",\"name\":\"oncall\",\"type\":\"smtp\","
                                    "\"pending\":2}]}");
        else if (g_str_has_suffix(method, "Warnings") || strcmp(method, "ListEditedFields") == 0)
                server_answer(call, "{}");
        else if (strcmp(method, "ExplainError") == 0)
                server_answer(call, world->parts ?: "{}");
        else if (strcmp(method, "ListChecks") == 0) {
                checks = checks_of(world);
                server_answer(call, checks);
        } else {
                note_call(world, call);
                if (world->holding)
                        world->held = sd_bus_message_ref(call);
                else
                        answer(world, call);
        }
}

static void let_go(World *world) {
        world->holding = false;
        answer(world, world->held);
        world->held = sd_bus_message_unref(world->held);
}

/* ---- the loop ---- */

static void turn(World *world, usec_t end) {
        g_assert_cmpint(g_get_monotonic_time(), <, (gint64) end);
        g_assert_cmpint(sd_event_run(world->event, 100 * USEC_PER_MSEC), >=, 0);
}

#define WAIT_FOR(world, condition)                                                                          \
        for (usec_t end_ = (usec_t) g_get_monotonic_time() + PATIENCE_USEC; !(condition);)                  \
        turn(world, end_)

static bool has_read(const World *world, usec_t after) {
        return client_read_at(world->client) > after && !client_problem(world->client);
}

/* everything is read again */
static void refresh(World *world) {
        const usec_t before = (usec_t) g_get_real_time();

        client_refresh(world->client);
        WAIT_FOR(world, has_read(world, before));
}

/* ---- the person ---- */

static void on_said(void *userdata, bool is_good, const char *sentence) {
        World *world = userdata;

        g_free(world->status);
        world->status = g_strdup(sentence);
        world->status_is_good = is_good;
}

static void assert_said(World *world, bool is_good, const char *sentence) {
        WAIT_FOR(world, world->status);
        g_assert_cmpstr(world->status, ==, sentence);
        g_assert_cmpint(world->status_is_good, ==, is_good);
        g_clear_pointer(&world->status, g_free);
}

static void press(World *world, Key key) {
        g_assert_true(dialogs_key(world->dialogs, &key));
}

static void type(World *world, const char *text) {
        for (; *text; text = g_utf8_next_char(text))
                press(world, character(g_utf8_get_char(text)));
}

static bool sees(World *world, const char *text) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(80, 22);
        g_autofree char *dump = NULL;

        dialogs_draw(world->dialogs, canvas);
        dump = canvas_dump(canvas);
        return strstr(dump, text);
}

static const void *row(GPtrArray *rows, unsigned i) {
        g_assert_cmpuint(rows->len, >, i);
        return g_ptr_array_index(rows, i);
}

/* ---- lifecycle ---- */

static void ignore(void *userdata) {
        (void) userdata;
}

static void world_init(World *world) {
        static const ClientObserver observer = { .changed = ignore };
        ClientError error = {};

        *world = (World){ .revision = 1 };
        world->check_name = g_strdup("db");
        world->check_target = g_strdup("127.0.0.1:5432");
        g_assert_cmpint(sd_event_new(&world->event), >=, 0);
        world->server = server_new(world->event, on_call, world);
        g_assert_cmpint(client_new(&(ClientOptions){ .way = CLIENT_ADDRESS,
                                                   .where = server_path(world->server) },
                                        world->event, &world->client, &error),
                        >=, 0);
        client_follow(world->client, &observer, world);
        world->dialogs = dialogs_new();
        world->action_context = (ActionContext){
                .client = world->client,
                .dialogs = world->dialogs,
                .report = on_said,
                .redraw = ignore,
                .userdata = world,
        };
        WAIT_FOR(world, has_read(world, 0));
}

static void world_done(World *world) {
        (void) dialogs_free(world->dialogs);
        (void) client_free(world->client);
        (void) sd_bus_message_unref(world->held);
        (void) server_free(world->server);
        (void) sd_event_unref(world->event);
        g_free(world->check_name);
        g_free(world->check_target);
        g_free(world->refusal);
        g_free(world->called);
        g_free(world->status);
}

/* ---- adding ---- */

static void open_tcp_form(World *world) {
        action_find(TAB_CHECKS, 'a')->run(&world->action_context, TAB_CHECKS, NULL);
        g_assert_true(sees(world, "Add a check"));
        type(world, "t");
        g_assert_true(sees(world, "Add tcp check"));
}

static void test_add(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        open_tcp_form(&world);
        /* nothing is sent before it could be right */
        press(&world, control('s'));
        g_assert_true(sees(&world, "missing; enter a name"));
        type(&world, "mail");
        press(&world, special(TYPED_TAB));
        type(&world, "192.0.2.7");
        press(&world, control('s'));
        g_assert_true(sees(&world, "host:port"));
        g_assert_cmpuint(world.n_called, ==, 0);

        type(&world, ":25");
        press(&world, control('s'));
        g_assert_true(sees(&world, "Saving …"));
        assert_said(&world, true, "Added check mail.");
        g_assert_cmpstr(world.called, ==, "AddCheck");
        g_assert_false(dialogs_are_open(world.dialogs));
}

/* Each kind has a line that says what it is, and a form that opens by its first letter. */
static void test_kinds(void) {
        static const struct {
                Tab tab;
                const char *key, *line, *title;
        } cases[] = {
                { TAB_CHECKS, "h", "http      Monitor a URL", "Add http check" },
                { TAB_CHECKS, "t", "tcp       Monitor a TCP port", "Add tcp check" },
                { TAB_CHECKS, "i", "icmp      Monitor a host", "Add icmp check" },
                { TAB_ALERTS, "s", "smtp     Send notifications by mail", "Add smtp alert" },
        };
        _cleanup_(world_done) World world;

        world_init(&world);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                action_find(cases[i].tab, 'a')->run(&world.action_context, cases[i].tab, NULL);
                g_assert_true(sees(&world, cases[i].line));
                type(&world, cases[i].key);
                g_assert_true(sees(&world, cases[i].title));
                press(&world, special(TYPED_ESCAPE));
                g_assert_false(dialogs_are_open(world.dialogs));
        }
}

/* A refusal is said in the form, which keeps what was typed, until the next try. */
static void test_refused(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        open_tcp_form(&world);
        type(&world, "db");
        press(&world, special(TYPED_TAB));
        type(&world, "192.0.2.7:25");
        world.refusal = g_strdup("There is already a check named \"db\"");
        press(&world, control('s'));
        WAIT_FOR(&world, sees(&world, "There is already a check named"));
        g_assert_true(sees(&world, "192.0.2.7:25"));
        g_assert_null(world.status);

        /* If the daemon knows the parts of the error, its field gets the focus. */
        world.parts = "{\"error\":{\"field\":\"name\",\"fact\":\"the name is taken\"}}";
        press(&world, control('s'));
        WAIT_FOR(&world, sees(&world, "the name is taken"));

        g_clear_pointer(&world.refusal, g_free);
        type(&world, "2");
        press(&world, control('s'));
        assert_said(&world, true, "Added check db2.");
}

/* While the daemon thinks keys do nothing but Escape, and who leaves then is told later. */
static void test_busy(void) {
        for (int refused = 0; refused < 2; refused++) {
                _cleanup_(world_done) World world;

                world_init(&world);
                world.refusal = refused ? g_strdup("it is too late") : NULL;
                open_tcp_form(&world);
                type(&world, "mail");
                press(&world, special(TYPED_TAB));
                type(&world, "192.0.2.7:25");
                world.holding = true;
                press(&world, control('s'));
                WAIT_FOR(&world, world.held);
                type(&world, "xyz");
                press(&world, control('s'));
                g_assert_false(sees(&world, "xyz"));
                g_assert_true(sees(&world, "Saving …"));
                g_assert_cmpstr(dialogs_footer(world.dialogs), ==, "Esc close without waiting");
                press(&world, special(TYPED_ESCAPE));
                g_assert_false(dialogs_are_open(world.dialogs));
                g_assert_null(world.status);
                let_go(&world);
                assert_said(&world, !refused, refused ? "it is too late" : "Added check mail.");
                g_assert_cmpuint(world.n_called, ==, 1);
        }
}

/* Only what was typed is asked about before it is thrown away. */
static void test_leave(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        open_tcp_form(&world);
        press(&world, special(TYPED_ESCAPE));
        g_assert_false(dialogs_are_open(world.dialogs));

        open_tcp_form(&world);
        type(&world, "typed");
        press(&world, special(TYPED_ESCAPE));
        g_assert_true(sees(&world, "Discard your changes? [y/N]"));
        press(&world, special(TYPED_ESCAPE));
        g_assert_false(sees(&world, "Discard your"));
        g_assert_true(sees(&world, " typed "));
        press(&world, special(TYPED_ESCAPE));
        type(&world, "y");
        g_assert_false(dialogs_are_open(world.dialogs));
        g_assert_cmpuint(world.n_called, ==, 0);
}

/* ---- editing ---- */

static void test_edit(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 0));
        g_assert_true(sees(&world, "Edit tcp check"));
        press(&world, control('s'));
        assert_said(&world, true, "Nothing was changed.");
        g_assert_false(dialogs_are_open(world.dialogs));

        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 0));
        type(&world, "-1");
        press(&world, control('s'));
        assert_said(&world, true, "Updated check db-1.");
        g_assert_cmpstr(world.called, ==, "EditCheck c-1");

        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 2));
        g_assert_false(sees(&world, "Interval"));
        type(&world, " "); /* selects the first alert */
        press(&world, control('s'));
        assert_said(&world, true, "Updated check alpha.");

        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 1));
        assert_said(&world, false,
                        "Cannot edit: this version of quctl does not know the type. Upgrade quctl.");
        g_assert_false(dialogs_are_open(world.dialogs));
}

/* What others change comes into the form; where both changed the same it is saved at the second time. */
static void test_edited_by_others(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 0));
        type(&world, "-1");
        g_free(world.check_target);
        world.check_target = g_strdup("127.0.0.1:3306");
        world.revision = 2;
        refresh(&world);
        g_assert_true(sees(&world, "Another user changed this entry"));
        g_assert_true(sees(&world, "127.0.0.1:3306"));

        g_free(world.check_name);
        world.check_name = g_strdup("theirs");
        world.revision = 3;
        refresh(&world);
        g_assert_true(sees(&world, "another user set \"theirs\""));
        g_assert_true(sees(&world, " db-1 "));
        press(&world, control('s'));
        g_assert_true(sees(&world, "Save again to overwrite"));
        g_assert_cmpuint(world.n_called, ==, 0);
        press(&world, control('s'));
        assert_said(&world, true, "Updated check db-1.");

        action_find(TAB_CHECKS, 'e')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 0));
        world.check_is_gone = true;
        refresh(&world);
        g_assert_true(sees(&world, "Another user removed this entry"));
}

/* ---- removing ---- */

static void test_remove(void) {
        static const Key noes[] = { { .kind = TYPED_ENTER }, { .kind = TYPED_ESCAPE },
                { .kind = TYPED_CHARACTER, .character = 'n' } };
        _cleanup_(world_done) World world;

        world_init(&world);
        for (size_t i = 0; i < G_N_ELEMENTS(noes); i++) {
                action_find(TAB_CHECKS, 'd')
                                ->run(&world.action_context, TAB_CHECKS,
                                                row(client_checks(world.client), 0));
                g_assert_true(sees(&world, "Remove the check db? [y/N]"));
                press(&world, noes[i]);
                g_assert_false(dialogs_are_open(world.dialogs));
        }
        g_assert_cmpuint(world.n_called, ==, 0);

        action_find(TAB_CHECKS, 'd')
                        ->run(&world.action_context, TAB_CHECKS, row(client_checks(world.client), 0));
        type(&world, "y");
        assert_said(&world, true, "Removed check db.");
        g_assert_cmpstr(world.called, ==, "RemoveCheck c-1");

        action_find(TAB_ALERTS, 'd')
                        ->run(&world.action_context, TAB_ALERTS, row(client_alerts(world.client), 0));
        WAIT_FOR(&world, sees(&world, "pending notifications are discarded"));
        type(&world, "y");
        assert_said(&world, true, "Removed alert oncall. Detached from: db, web.");
        g_assert_cmpstr(world.called, ==, "RemoveAlert a-1");

        world.refusal = g_strdup("the last voter cannot go");
        action_find(TAB_PEERS, 'd')
                        ->run(&world.action_context, TAB_PEERS, row(client_peers(world.client), 0));
        g_assert_true(sees(&world, "banned permanently"));
        type(&world, "y");
        assert_said(&world, false, "the last voter cannot go");
        g_assert_cmpstr(world.called, ==, "RemoveNode " OTHER);
}

/* ---- nodes ---- */

static void test_node(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        action_find(TAB_PEERS, 'a')->run(&world.action_context, TAB_PEERS, NULL);
        type(&world, "192.0.2.9");
        press(&world, control('s'));
        g_assert_true(sees(&world, "is not host:port"));
        type(&world, ":9901");
        press(&world, control('s'));
        WAIT_FOR(&world, sees(&world, FINGERPRINT));
        g_assert_cmpstr(world.called, ==, "ProbeNode 192.0.2.9:9901");
        type(&world, "n");
        g_assert_true(sees(&world, "Cancelled. Nothing was changed."));
        g_assert_cmpuint(world.n_called, ==, 1);

        press(&world, control('s'));
        WAIT_FOR(&world, sees(&world, FINGERPRINT));
        type(&world, "y");
        assert_said(&world, true, "Added node bravo.");
        g_assert_cmpstr(world.called, ==, "AddNode 192.0.2.9:9901 " FINGERPRINT);
        g_assert_false(dialogs_are_open(world.dialogs));

        action_find(TAB_PEERS, 'e')
                        ->run(&world.action_context, TAB_PEERS, row(client_peers(world.client), 0));
        press(&world, control('u'));
        type(&world, "192.0.2.2:9901");
        press(&world, special(TYPED_TAB));
        press(&world, control('u'));
        type(&world, "bravo");
        press(&world, control('s'));
        assert_said(&world, true, "Node bravo is now at 192.0.2.2:9901.");
        g_assert_cmpstr(world.called, ==,
                        "EditNode " OTHER "{\"name\":\"bravo\",\"advertise\":\"192.0.2.2:9901\"}");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/tui/actions/add", test_add);
        g_test_add_func("/tui/actions/kinds", test_kinds);
        g_test_add_func("/tui/actions/refused", test_refused);
        g_test_add_func("/tui/actions/busy", test_busy);
        g_test_add_func("/tui/actions/leave", test_leave);
        g_test_add_func("/tui/actions/edit", test_edit);
        g_test_add_func("/tui/actions/edited-by-others", test_edited_by_others);
        g_test_add_func("/tui/actions/remove", test_remove);
        g_test_add_func("/tui/actions/node", test_node);
        return g_test_run();
}
