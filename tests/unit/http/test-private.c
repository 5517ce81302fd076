/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <string.h>

#include "http/private-guard.h"
#include "http/private-html.h"

#define NOW (1800000000 * USEC_PER_SEC)

/* ---- the guards ---- */

static void test_host(void) {
        static const char *const allowed[] = { "localhost", "LOCALHOST:9903", "127.0.0.1:9903", "192.0.2.1",
                "[::1]", "[2001:db8::1]:443" };
        static const char *const refused[] = { "", "example.org", "localhost.example.org",
                "127.0.0.1.example.org", "127.0.0.1:1@example.org", "[::1].example.org",
                "localhost, example.org" };

        for (size_t i = 0; i < G_N_ELEMENTS(allowed); i++)
                g_assert_true(private_host_is_allowed(allowed[i]));
        for (size_t i = 0; i < G_N_ELEMENTS(refused); i++)
                g_assert_false(private_host_is_allowed(refused[i]));
}

/* ---- the list ---- */

typedef struct World {
        NodeInfo node;
        PeerInfo peer;
        GPtrArray *peers, *alerts, *checks;
        char *html;
} World;

static void world_init(World *world, const void *data) {
        *world = (World){
                .node.quorum = true,
                .peer = { .peer.name = (char *) "alpha", .peer.node_id = (char *) "a", .live = true },
                .peers = g_ptr_array_new(),
                .alerts = g_ptr_array_new_with_free_func(alert_info_free_item),
                .checks = g_ptr_array_new_with_free_func(check_info_free_item),
        };
        g_ptr_array_add(world->peers, &world->peer);
}

static void world_done(World *world, const void *data) {
        g_ptr_array_unref(world->peers);
        g_ptr_array_unref(world->alerts);
        g_ptr_array_unref(world->checks);
        g_free(world->html);
}

static CheckInfo *add_check(World *world, const char *name, CheckState state) {
        CheckInfo *check = check_info_new();

        check->check.id = g_strdup_printf("id%u", world->checks->len);
        check->check.name = g_strdup(name);
        check->state = state;
        check->since = NOW - USEC_PER_HOUR;
        g_ptr_array_add(world->checks, check);
        return check;
}

/* The result is borrowed until the next call. */
static const char *render(World *world, Visit visit) {
        const ClusterReading list = { NOW, &world->node, world->peers, world->alerts, world->checks };
        g_autoptr(GBytes) bytes = NULL;

        visit.root = "./";
        bytes = private_list_html(&visit, &list, /* summary= */ NULL, /* reports= */ NULL);
        g_free(world->html);
        world->html = g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes));
        return world->html;
}

static void test_order(World *world, const void *data) {
        static const char *const expected[] = { ">newer<", ">older<", ">behind<", ">fine<", ">waiting<",
                ">off<", ">alpha<" };
        HoldInfo *hold = hold_info_new();
        CheckInfo *behind;
        const char *at;

        add_check(world, "off", CHECK_DOWN)->check.disabled = true;
        (void) add_check(world, "fine", CHECK_UP);
        (void) add_check(world, "waiting", CHECK_UNKNOWN);
        behind = add_check(world, "behind", CHECK_DOWN);
        behind->since = NOW;
        behind->holds = object_list_new(&hold_info_type);
        hold->kind = HOLD_BEHIND;
        g_ptr_array_add(behind->holds, hold);
        (void) add_check(world, "older", CHECK_DOWN);
        add_check(world, "newer", CHECK_DOWN)->since++;

        at = render(world, (Visit){});
        for (size_t i = 0; i < G_N_ELEMENTS(expected); i++) {
                at = strstr(at, expected[i]);
                g_assert_nonnull(at);
        }
}

static unsigned count_rows(const char *html) {
        unsigned n = 0;

        for (; (html = strstr(html, "href=\"check/")); html++)
                n++;
        return n;
}

static void test_parts_and_search(World *world, const void *data) {
        for (unsigned i = 0; i < PRIVATE_LIST_ROWS; i++)
                (void) add_check(world, "web", CHECK_UP);
        add_check(world, "Ärger", CHECK_UP)->check.tags = g_strsplit("shop", ",", -1);
        (void) add_check(world, "https://a.example/?key=guess", CHECK_DOWN);

        g_assert_cmpuint(count_rows(render(world, (Visit){})), ==, PRIVATE_LIST_ROWS);
        g_assert_nonnull(strstr(world->html, "href=\"?from=500\">Continue with the other 2<"));
        g_assert_null(strstr(world->html, "guess"));
        g_assert_cmpuint(count_rows(render(world, (Visit){ .from = PRIVATE_LIST_ROWS })), ==, 2);
        g_assert_cmpuint(count_rows(render(world, (Visit){ .name = "äRG" })), ==, 1);
        g_assert_cmpuint(count_rows(render(world, (Visit){ .name = "key=g" })), ==, 0);
        g_assert_cmpuint(count_rows(render(world, (Visit){ .tag = "shop" })), ==, 1);
        g_assert_nonnull(strstr(world->html, " is down</h1>"));
        g_assert_nonnull(strstr(world->html, "http-equiv=\"refresh\""));
        g_assert_null(strstr(render(world, (Visit){ .is_still = true }), "http-equiv=\"refresh\""));
}

static void test_healthy_checks_take_one_line(World *world, const void *data) {
        CheckInfo *check = add_check(world, "web", CHECK_UP);
        HoldInfo *hold = hold_info_new();

        check->check.target = g_strdup("db:5432");
        g_assert_nonnull(strstr(render(world, (Visit){}), "<li class=\"fine\">"));
        g_assert_null(strstr(world->html, "db:5432"));

        hold->kind = HOLD_MAINTENANCE;
        check->holds = object_list_new(&hold_info_type);
        g_ptr_array_add(check->holds, hold);
        g_assert_null(strstr(render(world, (Visit){}), "<li class=\"fine\">"));
        g_assert_nonnull(strstr(world->html, "db:5432"));
}

static void test_runbook(World *world, const void *data) {
        CheckInfo *check = add_check(world, "web", CHECK_DOWN);
        const PrivateCheck page = { NOW, &world->node, check, &(Explanation){}, &(Past){} };
        g_autoptr(GBytes) bytes = NULL;

        check->check.description = g_strdup(
                        "See https://a.example/run. <b> javascript:x https://b.example/?key=SECRET");
        bytes = private_check_html(&(Visit){ .root = "../" }, &page);
        world->html = g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes));
        g_assert_nonnull(strstr(world->html, "See <a href=\"https://a.example/run\""));
        g_assert_nonnull(strstr(world->html, "</a>. &lt;b&gt; javascript:x https://b.example/?key=***</p>"));
        g_assert_null(strstr(world->html, "SECRET"));
        g_assert_true(strstr(world->html, "<h2>The last") < strstr(world->html, "<h2>Votes"));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/private/host", test_host);
        g_test_add("/private/runbook", World, NULL, world_init, test_runbook, world_done);
        g_test_add("/private/healthy", World, NULL, world_init, test_healthy_checks_take_one_line,
                        world_done);
        g_test_add("/private/order", World, NULL, world_init, test_order, world_done);
        g_test_add("/private/parts-and-search", World, NULL, world_init, test_parts_and_search, world_done);
        return g_test_run();
}
