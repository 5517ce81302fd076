/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <string.h>

#include "canvas-dump.h"
#include "tui/layout.h"

#define NOW (UINT64_C(1700000000) * USEC_PER_SEC)

typedef struct World {
        Layout layout;
        Dialogs *dialogs;
        NodeInfo *node;
        GPtrArray *peers, *checks, *alerts;
} World;

static void add_peer(World *world, const char *id, bool live, bool self) {
        PeerInfo *peer = peer_info_new();

        peer->peer.node_id = g_strdup(id);
        peer->peer.advertise = g_strdup("192.0.2.1:9901");
        peer->live = live;
        peer->self = self;
        peer->last_seen = NOW - 90 * USEC_PER_SEC;
        g_ptr_array_add(world->peers, peer);
}

static CheckInfo *add_check(World *world, const char *name, const char *state, const char *detail) {
        CheckInfo *check = check_info_new();

        check->check.id = g_strdup_printf("1111aaaa-0000-4000-8000-%012u", world->checks->len);
        check->check.name = g_strdup(name);
        check->state = check_state_from_string(state);
        check->detail = g_strdup(detail);
        check->ok = strcmp(state, "up") == 0 ? 3 : 1;
        check->total = 3;
        check->since = check->state == CHECK_UNKNOWN ? 0 : NOW - (check->ok == 3 ? 72 : 2) * USEC_PER_HOUR;
        check->response_time = check->state == CHECK_UP ? 12345 : 0;
        check->check.type = CHECK_TCP;
        check->check.target = g_strdup("192.0.2.7:443");
        g_ptr_array_add(world->checks, check);
        return check;
}

static void add_alert(World *world) {
        AlertInfo *alert = alert_info_new();

        alert->alert.id = g_strdup("2222bbbb-0000-4000-8000-000000000000");
        alert->alert.name = g_strdup("oncall");
        alert->alert.type_name = g_strdup("discord");
        alert->alert.is_default = true;
        alert->pending = 2;
        alert->alert.body_template = g_strdup("x");
        alert->endpoint = g_strdup("discord.com");
        g_ptr_array_add(world->alerts, alert);
}

static void publish(World *world) {
        GPtrArray *rows[] = { world->peers, world->checks, world->alerts };

        world->layout.now_realtime = NOW;
        layout_count(&world->layout, world->peers, world->checks, world->alerts);
        for (Tab tab = 0; tab < _TAB_MAX; tab++)
                list_set_rows(world->layout.lists[tab], rows[tab], NOW);
}

static void world_init(World *world) {
        NodeInfo *node = node_info_new();
        CheckInfo *stale;

        *world = (World){ .dialogs = dialogs_new() };
        layout_init(&world->layout);
        node->initialized = true;
        node->node_id = g_strdup("88a00af9-0000-4000-8000-000000000000");
        node->name = g_strdup("helsinki");
        node->master_name = g_strdup("brussels");
        node->master = g_strdup("3438fd6f-0000-4000-8000-000000000000");
        node->term = 4;
        node->quorum = true;
        node->quorum_live = 3;
        node->quorum_need = 2;
        node->config_version = 10;
        world->layout.node = world->node = node;
        world->layout.read_at = NOW - 5 * USEC_PER_SEC;
        world->peers = g_ptr_array_new_with_free_func(peer_info_free_item);
        world->checks = g_ptr_array_new_with_free_func(check_info_free_item);
        world->alerts = g_ptr_array_new_with_free_func(alert_info_free_item);
        add_peer(world, node->node_id, true, true);
        add_peer(world, node->master, true, false);
        add_peer(world, "ddbd0000-0000-4000-8000-000000000000", false, false);
        (void) add_check(world, "homepage", "up", "");
        (void) add_check(world, "db", "down", "dial timeout");
        stale = add_check(world, "gateway", "unknown", "no route\nto host");
        stale->stale_since = NOW - 4 * USEC_PER_MINUTE;
        add_alert(world);
        publish(world);
}

static void world_done(World *world) {
        layout_done(&world->layout);
        (void) dialogs_free(world->dialogs);
        (void) node_info_free(world->node);
        g_ptr_array_unref(world->peers);
        g_ptr_array_unref(world->checks);
        g_ptr_array_unref(world->alerts);
}

static void assert_picture(World *world, unsigned width, unsigned height, const char *expected) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(width, height);
        g_autofree char *dump = NULL;

        layout_draw(&world->layout, canvas, world->dialogs);
        dump = canvas_dump(canvas);
        /* the keys are another test's */
        if (g_str_has_suffix(dump, " q quit\n")) {
                *strrchr(dump, '\n') = '\0';
                strrchr(dump, '\n')[1] = '\0';
        }
        g_assert_cmpstr(dump, ==, expected);
}

static void test_tabs(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        assert_picture(&world, 80, 12,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ gateway   ○ unknown (stale)  4m     -               no route\\nto host; no r… │\n"
                        "│ homepage  ● up               3d     12ms                                     │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "└──────────────────────────────────────────────────────────────────────────────┘"
                        "\n");
        world.layout.tab = TAB_PEERS;
        assert_picture(&world, 80, 12,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME                                  ADVERTISE       LIVE       LAST SEEN   │\n"
                        "│ 88a00af9-0000-4000-8000-000000000000  192.0.2.1:9901  ● live     this node   │\n"
                        "│ 3438fd6f-0000-4000-8000-000000000000  192.0.2.1:9901  ● live     1m ago      │\n"
                        "│ ddbd0000-0000-4000-8000-000000000000  192.0.2.1:9901  ○ offline  1m ago      │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "└──────────────────────────────────────────────────────────────────────────────┘"
                        "\n");
        world.layout.tab = TAB_ALERTS;
        assert_picture(&world, 80, 12,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME    TYPE     DEFAULT  ON  CUSTOM  PENDING  ENDPOINT                      │\n"
                        "│ oncall  discord  yes      on  body    2        discord.com                   │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "└──────────────────────────────────────────────────────────────────────────────┘"
                        "\n");
}

static void assert_alerts_show(World *world, const char *pattern) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(100, 12);
        g_autofree char *dump = NULL;

        world->layout.tab = TAB_ALERTS;
        publish(world);
        layout_draw(&world->layout, canvas, world->dialogs);
        dump = canvas_dump(canvas);
        g_assert_cmpstr(g_regex_match_simple(pattern, dump, 0, 0) ? pattern : dump, ==, pattern);
}

static void test_periods_of_an_alert(void) {
        _cleanup_(world_done) World world = {};
        AlertPeriod *period =
                        alert_period_copy(&(AlertPeriod){ NOW + USEC_PER_HOUR, NOW + 7 * USEC_PER_DAY });
        AlertInfo *alert;

        world_init(&world);
        alert = world.alerts->pdata[0];
        alert->periods = object_list_new(&alert_period_type);
        g_ptr_array_add(alert->periods, period);
        assert_alerts_show(&world, "discord +yes +from \\d\\d:\\d\\d +body");
        period->active = alert->alert.customer = true;
        assert_alerts_show(&world, "discord \\(customer\\) +yes +until [\\d-]{10} \\d\\d:\\d\\d +body");
}

static void assert_tab_line(World *world, unsigned width, const char *expected) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(width, 8);
        g_autofree char *dump = NULL;
        g_auto(GStrv) lines = NULL;

        publish(world);
        layout_draw(&world->layout, canvas, world->dialogs);
        dump = canvas_dump(canvas);
        lines = g_strsplit(dump, "\n", -1);
        g_assert_cmpstr(lines[1], ==, expected);
}

/* Numbers go before what is wrong does. */
static void test_tab_line(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        assert_tab_line(&world, 79,
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending) │");
        assert_tab_line(&world, 78,
                        "│ 1 Nodes (3, 1 offline)  2 Checks (3, 1 down)  3 Alerts (1, 2 pending)      │");
        assert_tab_line(&world, 66, "│ 1 Nodes (1 offline)  2 Checks (1 down)  3 Alerts (2 pending)   │");
        assert_tab_line(&world, 50, "│ 1 Nodes (3)  2 Checks (3)  3 Alerts (1)        │");
        assert_tab_line(&world, 42, "│ 1 Nodes  2 Checks  3 Alerts            │");
        ((PeerInfo *) g_ptr_array_index(world.peers, 2))->live = true;
        ((AlertInfo *) g_ptr_array_index(world.alerts, 0))->pending = 0;
        assert_tab_line(&world, 40, "│ 1 Nodes  2 Checks (1 down)  3 Alerts │");
}

static void assert_footer(World *world, Tab tab, unsigned width, const char *expected) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(width, 8);
        g_autofree char *dump = NULL;

        world->layout.tab = tab;
        layout_draw(&world->layout, canvas, world->dialogs);
        dump = canvas_dump(canvas);
        g_strchomp(dump);
        g_assert_cmpstr(strrchr(dump, '\n') + 1, ==, expected);
}

static void test_footer(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        assert_footer(&world, TAB_PEERS, 80,
                        "/ filter  s sort  r refresh  Tab next  a add  e edit  d remove  ? help  q quit");
        assert_footer(&world, TAB_CHECKS, 80,
                        "/ find Enter why a add e edit d del x on/off A ack m maint p probe ? help q quit");
        assert_footer(&world, TAB_ALERTS, 80,
                        "/ find s sort r read a add e edit d del t test D default x on/off ? help q quit");
        assert_footer(&world, TAB_CHECKS, 126,
                        "/ filter  s sort  r refresh  Enter details  a add  e edit  d remove  t test  x "
                        "on/off  A ack  m maint  p probe  ? help  q quit");
        assert_footer(&world, TAB_CHECKS, 139,
                        "/ filter  s sort  r refresh  Tab next  Enter details  a add  e edit  d remove  t "
                        "test  x on/off  A ack  m maint  p probe  ? help  q quit");
        assert_footer(&world, TAB_CHECKS, 40, "Enter why a add e edit ? help q quit");
        assert_footer(&world, TAB_CHECKS, 24, "Enter why ? help q quit");
}

static void test_small(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        assert_picture(&world, 40, 10,
                        "┌─ master brussels  ● quorum  ─────────┐\n"
                        "│ 1 Nodes  2 Checks  3 Alerts          │\n"
                        "├─ db is down. Node ddbd0000-0000-40… ─┤\n"
                        "│ NAME      STATE       SINCE  RESP  … │\n"
                        "│ db        ● down      2h     -       │\n"
                        "│ gateway   ○ unknown…  4m     -       │\n"
                        "│ homepage  ● up        3d     12ms    │\n"
                        "│                                      │\n"
                        "└──────────────────────────────────────┘\n");
        assert_picture(&world, 24, 8,
                        "┌─ master brussels  …──┐\n"
                        "│ 1 Nodes  2 Checks  3…│\n"
                        "├─ db is down. Node … ─┤\n"
                        "│ NAME      STATE      │\n"
                        "│ db        ● down     │\n"
                        "│ gateway   ○ unknown… │\n"
                        "└─────────── 1-2 of 3 ─┘\n");
        assert_picture(&world, 23, 5,
                        "master brussels  ● quo…\n"
                        "NAME      STATE       …\n"
                        "db        ● down      …\n"
                        "gateway   ○ unknown…  …\n"
                        "homepage  ● up        …\n");
        assert_picture(&world, 9, 1, "master b…\n");
        assert_picture(&world, 1, 1, "…\n");
        assert_picture(&world, 0, 0, "");
}

static void test_wide(void) {
        _cleanup_(world_done) World world;
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(160, 9);
        g_autofree char *dump = NULL;

        world_init(&world);
        layout_draw(&world.layout, canvas, world.dialogs);
        dump = canvas_dump(canvas);
        g_assert_nonnull(strstr(dump, "┌─ quptime  node helsinki"));
        g_assert_nonnull(strstr(dump, "│ NAME      STATE              SINCE  RESP  24 HOURS                 "
                                      " OK/TOTAL  ALERTS  TYPE  TARGET         DETAIL"));
        g_assert_nonnull(strstr(dump,
                        "  1/3       -       tcp   192.0.2.7:443  no route\\nto host; no result for 4m"));
}

static void test_troubles(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        world.layout.problem = "the daemon is gone";
        assert_picture(&world, 80, 9,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ Last updated 5s ago. the daemon is gone ────────────────────────────────────┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ gateway   ○ unknown (stale)  4m     -               no route\\nto host; no r… │\n"
                        "│ homepage  ● up               3d     12ms                                     │\n"
                        "└──────────────────────────────────────────────────────────────────────────────┘"
                        "\n");
        world.layout.problem = NULL;
        world.node->quorum = false;
        world.node->quorum_live = 1;
        g_clear_pointer(&world.node->master, g_free);
        world.node->problems = problem_list_new();
        (void) problem_add(world.node->problems, PROBLEM_OTHER, SEVERITY_INFO, /* subject= */ NULL,
                        /* subject_id= */ NULL, g_strdup("Two nodes are not reached"));
        layout_set_event(&world.layout, false, "db is down (dial\033 timeout)", 0);
        /* the clock's zone is the machine's */
        memcpy(world.layout.event, "22:31:05", 8);
        publish(&world);
        assert_picture(&world, 80, 9,
                        "┌─ node helsinki  no master  ○ NO QUORUM  (1 live, need 2)  term 4  ver 10  ───┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ Status unknown: no quorum. db was down. Node ddbd0000-0000-4000-8000-0000… ─┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ gateway   ○ unknown (stale)  4m     -               no route\\nto host; no r… │\n"
                        "│ There is no quorum (1 counted, 2 needed), so outages may be missed -> run \"… │\n"
                        "└─ 22:31:05 db is down (dial\\x1b timeout) ────────────────────────── 1-2 of 3 "
                        "─┘\n");
        world.node->initialized = false;
        publish(&world);
        assert_picture(&world, 80, 8,
                        "┌─ quptime  node helsinki  ────────────────────────────────────────────────────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├──────────────────────────────────────────────────────────────────────────────┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ Two nodes are not reached                                                    │\n"
                        "└─ 22:31:05 db is down (dial\\x1b timeout) ────────────────────────── 1-1 of 3 "
                        "─┘\n");
        world.layout.node = NULL;
        world.layout.read_at = 0;
        publish(&world);
        assert_picture(&world, 80, 8,
                        "┌─ quptime  ───────────────────────────────────────────────────────────────────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├──────────────────────────────────────────────────────────────────────────────┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ gateway   ○ unknown (stale)  4m     -               no route\\nto host; no r… │\n"
                        "└─ 22:31:05 db is down (dial\\x1b timeout) ────────────────────────── 1-2 of 3 "
                        "─┘\n");
}

static void type(World *world, const char *text) {
        for (const char *p = text; *p; p = g_utf8_next_char(p))
                g_assert_true(layout_filter_key(&world->layout,
                                &(Key){ .kind = TYPED_CHARACTER, .character = g_utf8_get_char(p) }));
}

static void test_filter(void) {
        _cleanup_(world_done) World world;

        world_init(&world);
        g_assert_false(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_ESCAPE }));
        layout_begin_filter(&world.layout);
        type(&world, "DOWNé");
        g_assert_true(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_BACKSPACE }));
        assert_picture(&world, 80, 9,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "└────────────────────────────────────────────────────────────── /DOWN: 1 of 3 ─┘\n"
                        "filter: DOWN\n");
        g_assert_true(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_ENTER }));
        g_assert_null(world.layout.typing);
        g_assert_cmpuint(list_n_shown(world.layout.lists[TAB_CHECKS]), ==, 1);
        layout_begin_filter(&world.layout);
        type(&world, " nowhere");
        assert_picture(&world, 80, 9,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (3, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME      STATE              SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│                                                                              │\n"
                        "│ No row matches the filter. Esc clears it.                                    │\n"
                        "│                                                                              │\n"
                        "└────────────────────────────────────────────────────── /DOWN nowhere: 0 of 3 ─┘\n"
                        "filter: DOWN nowhere\n");
        g_assert_true(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_CONTROL, .character = 'u' }));
        g_assert_cmpuint(list_n_shown(world.layout.lists[TAB_CHECKS]), ==, 3);
        type(&world, "db");
        g_assert_true(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_ESCAPE }));
        g_assert_null(world.layout.typing);
        g_assert_cmpuint(list_n_shown(world.layout.lists[TAB_CHECKS]), ==, 3);
        /* another tab is another list: the filter ends, the key is somebody else's */
        layout_begin_filter(&world.layout);
        g_assert_false(layout_filter_key(&world.layout, &(Key){ .kind = TYPED_TAB }));
        g_assert_null(world.layout.typing);
        /* there is a limit */
        layout_begin_filter(&world.layout);
        for (size_t i = 0; i < 300; i++)
                type(&world, "é");
        g_assert_cmpuint(strlen(list_filter(world.layout.lists[TAB_CHECKS])), <=, LIST_FILTER_MAX_BYTES);
}

static void test_sorted_by_state(void) {
        _cleanup_(world_done) World world;
        List *list;

        world_init(&world);
        (void) add_check(&world, "off", "down", "");
        ((CheckInfo *) g_ptr_array_index(world.checks, 3))->check.disabled = true;
        publish(&world);
        list = world.layout.lists[TAB_CHECKS];
        for (size_t i = 0; i < 2; i++)
                list_sort_next(list);
        assert_picture(&world, 80, 12,
                        "┌─ node helsinki  master brussels  (follower)  ● quorum  (3 live, need 2)  ────┐\n"
                        "│ [1] Nodes (3, 1 offline)  [2] Checks (4, 1 down)  [3] Alerts (1, 2 pending)  │\n"
                        "├─ db is down. Node ddbd0000-0000-4000-8000-000000000000 is offline. 1 check… ─┤\n"
                        "│ NAME      STATE ▲            SINCE  RESP  8 HOURS   DETAIL                   │\n"
                        "│ db        ● down             2h     -               dial timeout             │\n"
                        "│ gateway   ○ unknown (stale)  4m     -               no route\\nto host; no r… │\n"
                        "│ homepage  ● up               3d     12ms                                     │\n"
                        "│ off       ○ disabled         -      -                                        │\n"
                        "│                                                                              │\n"
                        "│                                                                              │\n"
                        "└──────────────────────────────────────────────────────────────────────────────┘"
                        "\n");
}

static void assert_line(World *world, unsigned y, const char *expected) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(80, 12);
        g_autofree char *dump = NULL;
        g_auto(GStrv) lines = NULL;

        publish(world);
        layout_draw(&world->layout, canvas, world->dialogs);
        dump = canvas_dump(canvas);
        lines = g_strsplit(dump, "\n", -1);
        if (!strstr(lines[y], expected))
                g_error("Line %u lacks \"%s\":\n%s", y, expected, dump);
}

static void test_down_first(void) {
        _cleanup_(world_done) World world;
        CheckInfo *homepage, *db;

        world_init(&world);
        homepage = g_ptr_array_index(world.checks, 0);
        db = g_ptr_array_index(world.checks, 1);
        assert_line(&world, 4, "│ db ");
        g_assert_true(list_selected(world.layout.lists[TAB_CHECKS]) == db);
        homepage->state = CHECK_DOWN;
        homepage->since = NOW;
        assert_line(&world, 4, "│ homepage ");
        assert_line(&world, 5, "│ db ");
        g_assert_true(list_selected(world.layout.lists[TAB_CHECKS]) == db);
        homepage->check.disabled = true;
        assert_line(&world, 4, "│ db ");
        g_assert_true(list_selected(world.layout.lists[TAB_CHECKS]) == db);
}

static void test_room_for_the_reason(void) {
        _cleanup_(world_done) World world;
        CheckInfo *check;

        world_init(&world);
        g_ptr_array_set_size(world.checks, 0);
        check = add_check(&world, "checkout-frankfurt-production", "down", "status 503 Service Unavailable");
        assert_line(&world, 4,
                        "│ checkout-frankf…  ● down  2h     -               status 503 Service Unavail… │");

        check->holds = object_list_new(&hold_info_type);
        g_ptr_array_add(check->holds,
                        hold_info_copy(&(HoldInfo){ .kind = HOLD_ACKNOWLEDGED, .name = (char *) "ann" }));
        g_clear_pointer(&check->detail, g_free);
        assert_line(&world, 4, "  ● down (ack)  2h     -               acknowledged by ann │");
}

static void test_failing_alert(void) {
        _cleanup_(world_done) World world;
        AlertInfo *alert;

        world_init(&world);
        alert = g_ptr_array_index(world.alerts, 0);
        alert->failing_since = NOW - 5 * USEC_PER_MINUTE;
        alert->answer = g_strdup("status 404\033[2J");
        assert_line(&world, 1, "Alerts (1, 1 failing)");
        assert_line(&world, 9, "│ Alert oncall is failing: status 404\\x1b[2J ");
        world.layout.tab = TAB_ALERTS;
        assert_line(&world, 4, "failing for 5m: discord.com");
        assert_line(&world, 9, "│ Alert oncall is failing");
}

static void test_counts_hidden_problems(void) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(80, 16);
        g_autofree char *dump = NULL;
        World world;

        world_init(&world);
        ((AlertInfo *) world.alerts->pdata[0])->alert.is_default = false; /* so three checks have no alert */
        publish(&world);
        layout_draw(&world.layout, canvas, world.dialogs);
        dump = canvas_dump(canvas);
        g_assert_nonnull(strstr(dump, "No enabled alert applies to db"));
        g_assert_nonnull(strstr(dump, "And 1 more -> run \"quctl status\""));
        world_done(&world);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/layout/tabs", test_tabs);
        g_test_add_func("/layout/tab-line", test_tab_line);
        g_test_add_func("/layout/periods-of-an-alert", test_periods_of_an_alert);
        g_test_add_func("/layout/footer", test_footer);
        g_test_add_func("/layout/small", test_small);
        g_test_add_func("/layout/wide", test_wide);
        g_test_add_func("/layout/troubles", test_troubles);
        g_test_add_func("/layout/counts-hidden-problems", test_counts_hidden_problems);
        g_test_add_func("/layout/filter", test_filter);
        g_test_add_func("/layout/sorted-by-state", test_sorted_by_state);
        g_test_add_func("/layout/down-first", test_down_first);
        g_test_add_func("/layout/room-for-the-reason", test_room_for_the_reason);
        g_test_add_func("/layout/failing-alert", test_failing_alert);
        return g_test_run();
}
