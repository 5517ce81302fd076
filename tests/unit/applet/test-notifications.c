/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "applet/notifications.h"
#include "base/cleanup.h"
#include "history/cards.h"
#include "model/reason.h"

#define N_CHECKS 40
#define SETTLE NOTIFICATIONS_SETTLE_USEC

/* A daemon, and a desktop that keeps what it is shown. */
typedef struct World {
        NodeInfo node;
        GPtrArray *checks;
        GPtrArray *peers;
        GPtrArray *alerts;
        GPtrArray *cards;
        const char *problem;
        const char *host;
        Board *board;
        Notifications *notifications;
        usec_t now_usec;
        usec_t now_realtime;
        GHashTable *shown; /* ID -> title */
        Overview *summary; /* the daemon's; NULL: not read */
        bool has_summary;
        bool summary_lags;
        DaemonAbsence absence;
        Urgency urgency; /* of the last notification */
        unsigned n_banners;
        unsigned n_acknowledged; /* by the button of the last notification */
        char *body;
} World;

static void on_show(void *userdata, const Notification *notification) {
        World *w = userdata;

        /* A quiet one would end the banner that it replaces. */
        if (notification->urgency == URGENCY_QUIET && !g_str_equal(notification->id, "up"))
                g_assert_false(g_hash_table_contains(w->shown, notification->id));
        w->urgency = notification->urgency;
        g_hash_table_insert(w->shown, g_strdup(notification->id), g_strdup(notification->title));
        w->n_banners += notification->urgency != URGENCY_QUIET;
        w->n_acknowledged =
                        notification->acknowledge ? g_strv_length((char **) notification->acknowledge) : 0;
        g_free(w->body);
        w->body = g_strdup(notification->body);
}

static void on_withdraw(void *userdata, const char *id) {
        g_hash_table_remove(((World *) userdata)->shown, id);
}

static const NotificationSink sink = { on_show, on_withdraw };

static void add_peer(World *w) {
        PeerInfo *peer = peer_info_new();

        peer->live = true;
        g_ptr_array_add(w->peers, peer);
}

static AlertInfo *add_alert(World *w, const char *name) {
        AlertInfo *alert = alert_info_new();

        alert->alert.id = g_strdup(name);
        alert->alert.name = g_strdup(name);
        g_ptr_array_add(w->alerts, alert);
        return alert;
}

static void world_up(World *w) {
        *w = (World){ .node = { .initialized = true, .quorum = true },
                .checks = g_ptr_array_new_with_free_func(check_info_free_item),
                .peers = g_ptr_array_new_with_free_func(peer_info_free_item),
                .alerts = g_ptr_array_new_with_free_func(alert_info_free_item),
                .board = board_new(),
                .now_usec = USEC_PER_HOUR,
                .shown = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free) };
        w->notifications = notifications_new(&sink, w);
        add_peer(w);
        for (unsigned i = 0; i < N_CHECKS; i++) {
                CheckInfo *check = check_info_new();

                check->check.id = g_strdup_printf("%u", i);
                check->check.name = g_strdup_printf("c%u", i);
                check->state = CHECK_UP;
                g_ptr_array_add(w->checks, check);
        }
}

static void world_down(World *w) {
        notifications_free(w->notifications);
        g_assert_cmpuint(g_hash_table_size(w->shown), ==, 0);
        g_hash_table_unref(w->shown);
        g_ptr_array_unref(w->checks);
        g_ptr_array_unref(w->peers);
        g_ptr_array_unref(w->alerts);
        g_clear_pointer(&w->cards, g_ptr_array_unref);
        board_free(w->board);
        overview_free(w->summary);
        g_free(w->body);
}
#define _world_ _cleanup_(world_down) World

static CheckInfo *check(World *w, unsigned i) {
        return g_ptr_array_index(w->checks, i);
}

/* Replaces the holds; -1: none. */
static void hold(World *w, unsigned i, int kind) {
        if (!check(w, i)->holds)
                check(w, i)->holds = object_list_new(&hold_info_type);
        while (check(w, i)->holds->len > 0)
                hold_info_free(g_ptr_array_steal_index(check(w, i)->holds, 0));
        if (kind >= 0)
                g_ptr_array_add(check(w, i)->holds, hold_info_copy(&(HoldInfo){ .kind = (HoldKind) kind,
                                                                    .name = (char *) "x" }));
}

/* Updates the board, and lets the time pass. It calls back only when it is asked to. */
static void run(World *w, usec_t span) {
        const usec_t end = w->now_usec + span;

        if (w->has_summary && !w->summary_lags) {
                overview_free(w->summary);
                w->summary = overview_of(&(ClusterReading){
                                w->now_realtime, &w->node, w->peers, w->alerts, w->checks });
        }
        board_update(w->board, &(DaemonView){ .problem = w->problem,
                                               .absence = w->absence,
                                               .summary = w->summary,
                                               .cards = w->cards,
                                               .host = w->host,
                                               .node = &w->node,
                                               .peers = w->peers,
                                               .alerts = w->alerts,
                                               .checks = w->checks,
                                               .now_realtime = w->now_realtime });
        while (w->now_usec <= end) {
                const usec_t next = notifications_update(w->notifications, w->board, w->now_usec);

                g_assert_cmpuint(next, >, w->now_usec);
                w->now_usec = next;
        }
        w->now_usec = end;
}

static char *titles(World *w) {
        g_autoptr(GList) list = g_list_sort(g_hash_table_get_values(w->shown), (GCompareFunc) strcmp);
        GString *text = g_string_new(NULL);

        for (GList *l = list; l; l = l->next)
                g_string_append_printf(text, "%s%s", l == list ? "" : "; ", (char *) l->data);
        return g_string_free(text, FALSE);
}

#define AFTER(w, span, expected)                                                                            \
        G_STMT_START {                                                                                      \
                g_autofree char *shown = (run(w, span), titles(w));                                         \
                g_assert_cmpstr(shown, ==, expected);                                                       \
        }                                                                                                   \
        G_STMT_END

/* The daemon loses its quorum, and that has been so for this long. */
static void lose_quorum(World *w, usec_t span) {
        w->node.quorum = false;
        w->now_realtime = USEC_PER_DAY;
        check(w, 1)->stale_since = w->now_realtime - span;
        g_free(check(w, 1)->stale_reason);
        check(w, 1)->stale_reason = g_strdup("no-master");
}

static void regain_quorum(World *w) {
        w->node.quorum = true;
        check(w, 1)->stale_since = 0;
        g_clear_pointer(&check(w, 1)->stale_reason, g_free);
}

/* The daemon says when the outage of a check is due; 0: it is held back. */
static void set_outage(World *w, unsigned i, const char *id, usec_t due_at) {
        w->has_summary = true;
        w->now_realtime = USEC_PER_DAY;
        check(w, i)->state = CHECK_DOWN;
        outage_info_free(check(w, i)->outage);
        check(w, i)->outage = outage_info_copy(&(OutageInfo){ (char *) id, due_at });
}

static void test_server(void) {
        Reason *reason = reason_copy(&(Reason){ .kind = REASON_SERVER_FINDINGS, .votes = 1 });
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = CHECK_DOWN;
        check(&w, 0)->reasons = object_list_new(&reason_type);
        g_ptr_array_add(check(&w, 0)->reasons, reason);
        AFTER(&w, SETTLE, "c0 has a problem");
        reason->kind = REASON_SERVER_LATE;
        AFTER(&w, SETTLE, "c0 is not reporting");
        reason->kind = REASON_SERVER_FINDINGS;
        AFTER(&w, SETTLE, "c0 has a problem");

        /* The votes are good before the state is. */
        reason_free(g_ptr_array_steal_index(check(&w, 0)->reasons, 0));
        AFTER(&w, SETTLE, "c0 has a problem");
        check(&w, 0)->state = CHECK_UP;
        AFTER(&w, SETTLE, "c0 is up again");
        g_assert_cmpuint(w.n_banners, ==, 4);
}

/* The first n checks have failed together, and become due one after another. */
static void begin_incident(World *w, unsigned n, usec_t distance) {
        Card *card = card_copy(&(Card){ .id = (char *) "card" });

        world_up(w);
        run(w, 0);
        card->checks = object_list_new(&card_check_type);
        for (unsigned i = 0; i < n; i++) {
                set_outage(w, i, "1", USEC_PER_DAY + i * distance);
                g_ptr_array_add(card->checks,
                                card_check_copy(&(CardCheck){ check(w, i)->check.id, .is_down = true }));
        }
        w->cards = g_ptr_array_new_with_free_func(card_free_item);
        g_ptr_array_add(w->cards, card);
}

static void test_incident(void) {
        _world_ w;

        begin_incident(&w, 3, 20 * USEC_PER_SEC);
        for (unsigned i = 0; i < 3; i++, w.now_realtime += 20 * USEC_PER_SEC)
                AFTER(&w, 20 * USEC_PER_SEC, "3 checks are down");
        g_assert_cmpuint(w.n_banners, ==, 1);
        g_assert_cmpuint(w.n_acknowledged, ==, 3);
        g_assert_cmpstr(w.body, ==, "c0, c1, c2");

        check(&w, 0)->outage->due_at = 0; /* acknowledged */
        AFTER(&w, USEC_PER_MINUTE, "2 checks are down");
        g_assert_cmpuint(w.n_acknowledged, ==, 2);
        check(&w, 0)->state = check(&w, 1)->state = CHECK_UP;
        g_clear_pointer(&w.cards, g_ptr_array_unref);
        AFTER(&w, USEC_PER_MINUTE, "2 checks are up again; c2 is down");
        check(&w, 2)->state = CHECK_UP;
        AFTER(&w, SETTLE, "3 checks are up again");
}

static void test_incident_of_servers(void) {
        for (unsigned n_servers = 1; n_servers <= 2; n_servers++) {
                _world_ w;

                begin_incident(&w, 2, 0);
                for (unsigned i = 0; i < n_servers; i++) {
                        check(&w, i)->reasons = object_list_new(&reason_type);
                        g_ptr_array_add(check(&w, i)->reasons,
                                        reason_copy(&(Reason){
                                                        .kind = REASON_SERVER_FINDINGS, .votes = 1 }));
                }
                AFTER(&w, USEC_PER_MINUTE,
                                n_servers == 2 ? "2 servers have problems"
                                               : "1 check is down, 1 server has a problem");
        }
}

static void test_slow_sites_stop_answering(void) {
        _world_ w;

        begin_incident(&w, 2, 0);
        for (unsigned i = 0; i < 2; i++)
                (void) reasons_add(&check(&w, i)->reasons, &(Reason){ .kind = REASON_TOO_SLOW, .votes = 1 });
        AFTER(&w, USEC_PER_MINUTE, "2 checks are too slow");
        ((Reason *) check(&w, 0)->reasons->pdata[0])->kind = REASON_TIMEOUT;
        AFTER(&w, USEC_PER_MINUTE, "1 check is down, 1 check is too slow");
}

static void test_incident_returns_and_gets_worse(void) {
        _world_ w;

        begin_incident(&w, 2, 0);
        AFTER(&w, USEC_PER_MINUTE, "2 checks are down");
        check(&w, 0)->state = check(&w, 1)->state = CHECK_UP;
        AFTER(&w, USEC_PER_MINUTE, "2 checks are up again");

        set_outage(&w, 0, "2", USEC_PER_DAY);
        set_outage(&w, 1, "2", USEC_PER_DAY + USEC_PER_MINUTE);
        check(&w, 1)->worse_at = 1;
        for (unsigned i = 0; i < 2; i++, w.now_realtime += USEC_PER_MINUTE)
                AFTER(&w, USEC_PER_MINUTE, "2 checks are down");
        g_assert_cmpuint(w.n_banners, ==, 3);

        check(&w, 1)->worse_at++;
        check(&w, 1)->detail = g_strdup("/var is full");
        AFTER(&w, USEC_PER_MINUTE, "2 checks are down");
        g_assert_cmpuint(w.n_banners, ==, 4);
        g_assert_cmpstr(w.body, ==, "c1 is down: /var is full. c0 is down");
}

static void test_incident_keeps_delays_and_holds(void) {
        _world_ w;

        begin_incident(&w, 3, USEC_PER_HOUR);
        set_outage(&w, 2, "1", 0);
        set_outage(&w, 3, "1", USEC_PER_DAY); /* of another incident */
        AFTER(&w, USEC_PER_MINUTE, "c0 is down; c3 is down");
        w.now_realtime += USEC_PER_HOUR;
        check(&w, 1)->detail = g_strdup("slow");
        AFTER(&w, SETTLE, "2 checks are down; c3 is down");
        g_assert_cmpstr(w.body, ==, "c1 is down: slow. c0 is down");
}

static void test_server_gets_worse(void) {
        Reason *reason = reason_copy(&(Reason){ .kind = REASON_SERVER_FINDINGS, .votes = 1 });
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = CHECK_DOWN;
        check(&w, 0)->reasons = object_list_new(&reason_type);
        g_ptr_array_add(check(&w, 0)->reasons, reason);
        AFTER(&w, SETTLE, "c0 has a problem");
        check(&w, 0)->worse_at = 1; /* the last node was upgraded */
        AFTER(&w, USEC_PER_MINUTE, "c0 has a problem");
        g_assert_cmpuint(w.n_banners, ==, 1);

        check(&w, 0)->worse_at++;
        AFTER(&w, USEC_PER_MINUTE, "c0 has a problem");
        g_assert_cmpuint(w.n_banners, ==, 2);
        g_assert_cmpuint(w.n_acknowledged, ==, 1);

        reason->kind = REASON_SERVER_LATE; /* its delay runs */
        AFTER(&w, USEC_PER_MINUTE, "c0 has a problem");
        check(&w, 0)->worse_at++;
        AFTER(&w, USEC_PER_MINUTE, "c0 is not reporting");
        g_assert_cmpuint(w.n_banners, ==, 3);

        hold(&w, 0, HOLD_MAINTENANCE);
        check(&w, 0)->worse_at++;
        AFTER(&w, USEC_PER_MINUTE, "");
}

static void test_incident_recovers_by_parts(void) {
        _world_ w;

        begin_incident(&w, 3, /* distance= */ 0);
        AFTER(&w, SETTLE, "3 checks are down");
        check(&w, 0)->state = check(&w, 1)->state = check(&w, 2)->state = CHECK_UP;
        hold(&w, 1, HOLD_RECOVERING);
        hold(&w, 2, HOLD_RECOVERING);
        AFTER(&w, USEC_PER_MINUTE, "3 checks are down; c0 is up again");
        g_assert_cmpuint(w.n_banners, ==, 2);

        check(&w, 1)->state = CHECK_DOWN;
        hold(&w, 1, -1);
        AFTER(&w, USEC_PER_MINUTE, "c0 is up again; c1 is down");
        check(&w, 2)->state = CHECK_DOWN;
        hold(&w, 2, -1);
        AFTER(&w, USEC_PER_MINUTE, "2 checks are down; c0 is up again");
        g_assert_cmpuint(w.n_acknowledged, ==, 2);
}

static void test_down_and_up(void) {
        _world_ w;

        world_up(&w);
        AFTER(&w, SETTLE, "");
        check(&w, 0)->state = CHECK_DOWN;
        check(&w, 0)->detail = g_strdup("<i>refused");
        AFTER(&w, SETTLE - 1, "");
        AFTER(&w, 1, "c0 is down");
        g_assert_cmpstr(w.body, ==, "‹i›refused");
        g_assert_cmpuint(w.n_acknowledged, ==, 1);

        check(&w, 0)->stale_since = 1; /* is no recovery */
        check(&w, 0)->check.name[0] = 'd';
        AFTER(&w, SETTLE, "d0 was last seen down");
        check(&w, 0)->state = CHECK_UP;
        AFTER(&w, SETTLE, "");
        check(&w, 0)->stale_since = 0;
        AFTER(&w, SETTLE, "d0 is up again");
        g_assert_cmpuint(w.n_banners, ==, 3);
        check(&w, 0)->state = CHECK_DOWN;
        AFTER(&w, 0, "");
        AFTER(&w, SETTLE, "d0 is down");
}

static void test_outages_at_the_start(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = check(&w, 1)->state = check(&w, 2)->state = CHECK_DOWN;
        AFTER(&w, 0, "3 checks are down");
        g_assert_cmpstr(w.body, ==, "c0, c1, c2");
        g_assert_cmpuint(w.n_acknowledged, ==, 3);

        check(&w, 0)->state = CHECK_UP;
        AFTER(&w, NOTIFICATIONS_WINDOW_USEC, "2 checks are down; c0 is up again");
        g_assert_cmpint(w.urgency, ==, URGENCY_URGENT);
        g_assert_cmpuint(w.n_banners, ==, 3);
        check(&w, 1)->check.disabled = true;
        g_ptr_array_remove_index(w.checks, 2);
        AFTER(&w, 0, "c0 is up again");
}

static void test_disabled_and_removed(void) {
        _world_ w;

        world_up(&w);
        run(&w, 0);
        check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
        AFTER(&w, SETTLE, "c0 is down; c1 is down");
        check(&w, 0)->check.disabled = true;
        g_ptr_array_remove_index(w.checks, 1);
        AFTER(&w, 0, "");
        check(&w, 0)->check.disabled = false;
        check(&w, 0)->state = CHECK_UP;
        AFTER(&w, SETTLE, "");
}

static void test_holds(void) {
        static const HoldKind kinds[] = { HOLD_MAINTENANCE, HOLD_AFTER_MAINTENANCE, HOLD_ACKNOWLEDGED,
                HOLD_BEHIND, HOLD_WAITING };

        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                _world_ w;

                world_up(&w);
                run(&w, 0);
                check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
                run(&w, SETTLE / 2); /* the holds are announced later */
                hold(&w, 0, (int) kinds[i]);
                hold(&w, 1, (int) kinds[i]);
                AFTER(&w, USEC_PER_HOUR, "");

                hold(&w, 0, HOLD_NO_ALERT);
                check(&w, 1)->state = CHECK_UP; /* its outage was never reported */
                AFTER(&w, SETTLE, "c0 is down");
                hold(&w, 0, (int) kinds[i]);
                AFTER(&w, 0, "");
                check(&w, 0)->state = CHECK_UP;
                AFTER(&w, SETTLE, "c0 is up again");
                g_assert_cmpuint(w.n_banners, ==, 2);
        }
}

static void test_hours_do_not_hold(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = CHECK_DOWN;
        check(&w, 0)->check.after_usec = USEC_PER_HOUR;
        hold(&w, 0, HOLD_WAITING);
        AFTER(&w, SETTLE, "");

        /* This outage has just begun. Only the daemon knows that earlier ones have used up the delay. */
        ((HoldInfo *) check(&w, 0)->holds->pdata[0])->only_hours = true;
        AFTER(&w, SETTLE, "c0 is down");
        hold(&w, 0, -1); /* Monday */
        AFTER(&w, SETTLE, "c0 is down");
        g_assert_cmpuint(w.n_banners, ==, 1);
}

static void test_dependency_without_alerts(void) {
        _world_ w;

        world_up(&w);
        run(&w, 0);
        check(&w, 0)->check.depends_on = g_strsplit("c1", " ", -1);
        check(&w, 0)->state = CHECK_DOWN;
        hold(&w, 0, HOLD_NO_ALERT);
        AFTER(&w, NOTIFICATIONS_DEPENDENT_USEC - 1, "");
        check(&w, 1)->state = CHECK_DOWN;
        AFTER(&w, USEC_PER_HOUR, "c1 is down");
        check(&w, 1)->state = CHECK_UP;
        AFTER(&w, NOTIFICATIONS_DEPENDENT_USEC, "c0 is down; c1 is up again");
}

static void test_flapping(void) {
        _world_ w;

        world_up(&w);
        for (unsigned i = 0; i < 5; i++) {
                check(&w, 0)->state = CHECK_DOWN;
                hold(&w, 0, -1);
                AFTER(&w, USEC_PER_MINUTE, "c0 is down");
                check(&w, 0)->state = CHECK_UP;
                hold(&w, 0, HOLD_RECOVERING);
                AFTER(&w, USEC_PER_MINUTE, "c0 is down");
        }
        g_assert_cmpuint(w.n_banners, ==, 1);
        hold(&w, 0, -1);
        AFTER(&w, SETTLE, "c0 is up again");
        g_assert_cmpuint(w.n_banners, ==, 2);
}

static void test_many(void) {
        _world_ w;

        world_up(&w);
        run(&w, 0);
        for (unsigned i = 0; i < N_CHECKS; i++) {
                check(&w, i)->state = CHECK_DOWN;
                run(&w, USEC_PER_SEC / 2);
        }
        AFTER(&w, USEC_PER_MINUTE,
                        "35 checks are also down; c0 is down; c1 is down; c2 is down; c3 is down; c4 is "
                        "down");
        g_assert_cmpuint(w.n_banners, <=, NOTIFICATIONS_AT_ONCE + 3);

        for (unsigned i = 0; i < N_CHECKS; i++)
                check(&w, i)->state = CHECK_UP;
        AFTER(&w, USEC_PER_MINUTE, "40 checks are up again");
        g_assert_cmpstr(w.body, ==, "c0, c1, c2, c3, c4, c5, c6, c7, c8, c9, …");
        check(&w, 7)->state = CHECK_DOWN;
        AFTER(&w, SETTLE, "c7 is down");
}

static void test_many_are_no_longer_up(void) {
        for (int is_removed = 0; is_removed <= 1; is_removed++) {
                _world_ w;

                world_up(&w);
                for (unsigned i = 0; i < 7; i++)
                        check(&w, i)->state = CHECK_DOWN;
                run(&w, USEC_PER_MINUTE);
                for (unsigned i = 0; i < 7; i++)
                        check(&w, i)->state = CHECK_UP;
                AFTER(&w, USEC_PER_MINUTE, "7 checks are up again");
                g_ptr_array_remove_index(w.checks, 7); /* it is not among them */
                AFTER(&w, USEC_PER_MINUTE, "7 checks are up again");

                check(&w, 3)->state = CHECK_DOWN;
                hold(&w, 3, HOLD_MAINTENANCE);
                if (is_removed)
                        g_ptr_array_remove_index(w.checks, 3);
                AFTER(&w, 0, "");
        }
}

static void test_node_is_reset(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
        run(&w, USEC_PER_MINUTE);
        check(&w, 2)->state = CHECK_DOWN;
        AFTER(&w, USEC_PER_MINUTE, "2 checks are down; c2 is down");
        w.problem = "not initialized";
        g_ptr_array_set_size(w.checks, 0);
        AFTER(&w, USEC_PER_MINUTE, "Monitoring has stopped");
}

/* Only the link may have failed. */
static void test_link_to_the_only_node(void) {
        _world_ w;

        world_up(&w);
        w.host = "alpha";
        w.problem = "gone";
        AFTER(&w, USEC_PER_MINUTE, "No monitoring through alpha");
        w.problem = NULL;
        AFTER(&w, 0, "The connection is restored");
}

static void test_no_outage_lacks_a_notification(void) {
        _world_ w;

        world_up(&w);
        for (unsigned i = 0; i < NOTIFICATIONS_SLOTS + 1; i++) {
                check(&w, i)->state = CHECK_DOWN;
                run(&w, USEC_PER_MINUTE);
        }
        g_assert_cmpuint(w.n_banners, ==, NOTIFICATIONS_SLOTS + 1);
        g_assert_cmpuint(g_hash_table_size(w.shown), ==, NOTIFICATIONS_SLOTS + 1);
}

static void test_connection(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = CHECK_DOWN;
        run(&w, 0);
        w.problem = "gone";
        AFTER(&w, 5 * USEC_PER_SEC, "c0 is down");
        w.problem = NULL;
        AFTER(&w, USEC_PER_MINUTE, "c0 is down");
        w.problem = "gone";
        AFTER(&w, USEC_PER_HOUR, "Monitoring has stopped; c0 is down");

        w.problem = NULL;
        check(&w, 0)->state = CHECK_UP;
        check(&w, 1)->state = CHECK_DOWN;
        AFTER(&w, SETTLE, "Monitoring has resumed; c0 is up again; c1 is down");
        g_assert_cmpuint(w.n_banners, ==, 5);
        w.problem = "gone";
        AFTER(&w, 0, "c0 is up again; c1 is down");
}

static void test_one_node_of_several(void) {
        _world_ w;

        world_up(&w);
        add_peer(&w);
        w.problem = "gone";
        AFTER(&w, USEC_PER_MINUTE, "No monitoring through this machine");
        w.problem = NULL;
        AFTER(&w, 0, "The connection is restored");

        lose_quorum(&w, NO_QUORUM_USEC);
        w.node.plain_hint = (char *) "this node was removed";
        AFTER(&w, USEC_PER_MINUTE, "No quorum on this node");
        g_assert_true(g_str_has_suffix(w.body, " Hint: this node was removed"));
}

static void test_quorum_and_stale_checks(void) {
        _world_ w;

        world_up(&w);
        lose_quorum(&w, NO_QUORUM_USEC - 1);
        AFTER(&w, USEC_PER_HOUR, "");
        lose_quorum(&w, NO_QUORUM_USEC);
        AFTER(&w, 0, "No quorum on this node");
        regain_quorum(&w);
        check(&w, 0)->stale_since = w.now_realtime;
        AFTER(&w, USEC_PER_MINUTE, "The quorum is restored");
        w.now_realtime += CANNOT_PROBE_USEC;
        AFTER(&w, 0, "The quorum is restored; c0 is without a current state");
        check(&w, 0)->stale_since = 0;
        AFTER(&w, 0, "The quorum is restored");
}

static void test_failing_alerts(void) {
        _world_ w;
        AlertInfo *mail, *pager;

        world_up(&w);
        mail = add_alert(&w, "mail");
        pager = add_alert(&w, "pager");
        mail->alert.is_default = true;
        mail->failing_since = w.now_realtime = USEC_PER_DAY;
        AFTER(&w, USEC_PER_HOUR, "");
        w.now_realtime += ALERT_FAILING_USEC;
        AFTER(&w, 0, "Alert mail is failing");
        g_assert_cmpint(w.urgency, ==, URGENCY_URGENT);

        g_hash_table_remove_all(w.shown); /* the user dismisses it */
        mail->answer = g_strdup("status 500");
        AFTER(&w, USEC_PER_HOUR, "");
        pager->failing_since = 1;
        AFTER(&w, 0, "2 alerts are failing");
        g_assert_cmpstr(w.body, ==, "mail, pager");

        pager->failing_since = 0;
        AFTER(&w, NOTIFICATIONS_WINDOW_USEC, "Alert mail is failing");
        g_assert_cmpstr(w.body, ==, "status 500");
        mail->failing_since = 0;
        AFTER(&w, 0, "");
}

static void test_warnings(void) {
        for (int has_summary = 0; has_summary <= 1; has_summary++) {
                _world_ w;

                world_up(&w);
                w.has_summary = has_summary;
                w.now_realtime = USEC_PER_DAY;
                check(&w, 0)->certificate_expires = 6 * USEC_PER_DAY;
                check(&w, 0)->certificate_warning = 1;
                AFTER(&w, USEC_PER_HOUR, "The certificate of c0 expires in 5 days");
                g_assert_null(strstr(w.body, "quctl"));
                g_assert_cmpint(w.urgency, ==, URGENCY_NORMAL);
                w.now_realtime += USEC_PER_DAY;
                run(&w, USEC_PER_DAY);
                g_assert_cmpuint(w.n_banners, ==, 1);

                check(&w, 0)->certificate_expires = 0;
                check(&w, 1)->instability = (Instability) 1;
                check(&w, 1)->unstable_since = 1;
                AFTER(&w, USEC_PER_HOUR, "c1 is up, but unstable");
                hold(&w, 1, HOLD_MAINTENANCE);
                AFTER(&w, 0, "");
        }
}

static void test_daemon_says_what_is_due(void) {
        _world_ w;

        world_up(&w);
        run(&w, 0);
        check(&w, 0)->check.depends_on = g_strsplit("c1", " ", -1);
        set_outage(&w, 0, "first", /* due_at= */ 0); /* no hold shows why */
        AFTER(&w, USEC_PER_HOUR, "");
        set_outage(&w, 0, "first", /* due_at= */ 1);
        hold(&w, 0, HOLD_ACKNOWLEDGED); /* of an earlier outage */
        AFTER(&w, SETTLE, "c0 is down");

        check(&w, 0)->since = USEC_PER_HOUR; /* it has flapped */
        run(&w, USEC_PER_HOUR);
        g_assert_cmpuint(w.n_banners, ==, 1);
        set_outage(&w, 0, "second", /* due_at= */ 1);
        AFTER(&w, SETTLE, "c0 is down");
        g_assert_cmpuint(w.n_banners, ==, 2);
}

static void test_summary_follows_the_rows(void) {
        _world_ w;

        world_up(&w);
        set_outage(&w, 0, "first", /* due_at= */ 1);
        AFTER(&w, SETTLE, "c0 is down");
        check(&w, 0)->state = CHECK_UP;
        hold(&w, 0, HOLD_RECOVERING);
        run(&w, USEC_PER_MINUTE);
        w.summary_lags = true;
        check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
        hold(&w, 0, -1);
        AFTER(&w, USEC_PER_MINUTE, "c0 is down");
        w.summary_lags = false;
        AFTER(&w, SETTLE, "c0 is down; c1 is down");
        g_assert_cmpuint(w.n_banners, ==, 2);
}

static void test_more_outages_than_are_listed(void) {
        for (int are_due = 0; are_due <= 1; are_due++) {
                _world_ w;

                world_up(&w);
                for (unsigned i = N_CHECKS; i < 2 * N_CHECKS; i++) {
                        g_ptr_array_add(w.checks, check_info_copy(check(&w, 0)));
                        g_free(check(&w, i)->check.id);
                        check(&w, i)->check.id = g_strdup_printf("%u", i);
                }
                G_STATIC_ASSERT(2 * N_CHECKS > PROBLEMS_PER_KIND_MAX);
                for (unsigned i = 0; i < w.checks->len; i++)
                        set_outage(&w, i, "first", (usec_t) are_due);
                AFTER(&w, USEC_PER_MINUTE, are_due ? "80 checks are down" : "");
        }
}

static void test_refused_request(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
        run(&w, USEC_PER_MINUTE);
        check(&w, 2)->state = CHECK_DOWN;
        run(&w, USEC_PER_MINUTE);
        g_hash_table_remove_all(w.shown);

        g_assert_false(notifications_repeat(w.notifications, (const char *[]){ "3", "none", NULL }, "No."));
        g_assert_true(notifications_repeat(w.notifications, (const char *[]){ "2", NULL }, "No."));
        AFTER(&w, USEC_PER_MINUTE, "c2 is down");
        g_assert_cmpstr(w.body, ==, "No.");
        g_assert_true(notifications_repeat(w.notifications, (const char *[]){ "0", "1", NULL }, "No."));
        AFTER(&w, USEC_PER_MINUTE, "2 checks are also down; c2 is down");
        g_assert_cmpstr(w.body, ==, "No. c0, c1");
        g_assert_cmpint(w.urgency, ==, URGENCY_URGENT);
        g_assert_cmpuint(w.n_acknowledged, ==, 2);
}

static void test_own_state_is_quiet(void) {
        _world_ w;

        world_up(&w);
        w.problem = "gone";
        w.absence = ABSENCE_UNCHOSEN;
        AFTER(&w, USEC_PER_HOUR, "No node is chosen");
        w.host = "alpha";
        w.absence = ABSENCE_OFFLINE;
        AFTER(&w, USEC_PER_HOUR, "This computer is offline");
        w.absence = ABSENCE_NO_ANSWER; /* the network is back, and ssh connects */
        AFTER(&w, 5 * USEC_PER_SEC, "");
        w.problem = NULL;
        AFTER(&w, USEC_PER_HOUR, "");
        g_assert_cmpuint(w.n_banners, ==, 0);

        w.problem = "gone";
        w.absence = ABSENCE_OFFLINE;
        run(&w, USEC_PER_HOUR);
        w.absence = ABSENCE_NO_ANSWER;
        AFTER(&w, USEC_PER_MINUTE, "No monitoring through alpha");
        g_assert_cmpint(w.urgency, ==, URGENCY_URGENT);

        w.absence = ABSENCE_OFFLINE; /* that does not end the alarm */
        AFTER(&w, USEC_PER_HOUR, "No monitoring through alpha");
        w.absence = ABSENCE_NO_ANSWER;
        AFTER(&w, USEC_PER_HOUR, "No monitoring through alpha");
        g_assert_cmpuint(w.n_banners, ==, 1);
        w.problem = NULL;
        AFTER(&w, 0, "The connection is restored");
}

static void set_detail(World *w, const char *detail) {
        g_free(check(w, 0)->detail);
        check(w, 0)->detail = g_strdup(detail);
}

static void test_new_reason_keeps_the_banner(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->state = CHECK_DOWN;
        set_detail(&w, "refused");
        AFTER(&w, 0, "c0 is down");
        set_detail(&w, "status 503");
        run(&w, USEC_PER_HOUR);
        g_assert_cmpstr(w.body, ==, "refused");

        w.problem = "Connection timed out";
        run(&w, USEC_PER_MINUTE);
        w.problem = "No route to host";
        AFTER(&w, USEC_PER_HOUR, "Monitoring has stopped; c0 is down");
        g_assert_cmpstr(w.body, ==, "Connection timed out");
        g_assert_cmpuint(w.n_banners, ==, 2);
}

static void test_counts_are_current(void) {
        _world_ w;

        world_up(&w);
        for (unsigned i = 0; i < 13; i++)
                check(&w, i)->state = CHECK_DOWN;
        AFTER(&w, USEC_PER_MINUTE, "13 checks are down");
        check(&w, 13)->state = CHECK_DOWN;
        AFTER(&w, USEC_PER_MINUTE, "13 checks are down; c13 is down");
        for (unsigned i = 0; i < 7; i++)
                check(&w, i)->state = CHECK_UP;
        check(&w, 13)->check.disabled = true;
        AFTER(&w, USEC_PER_MINUTE, "6 checks are down; 7 checks are up again");

        /* The next burst begins with single notifications. */
        for (unsigned i = 7; i < 13; i++) {
                check(&w, i)->state = CHECK_UP;
                run(&w, USEC_PER_SEC);
        }
        AFTER(&w, SETTLE,
                        "1 check is up again; c10 is up again; c11 is up again; c7 is up again; c8 is up "
                        "again; c9 is up again");
        g_assert_cmpstr(w.body, ==, "c12");
}

static void test_no_return_without_quorum(void) {
        _world_ w;

        world_up(&w);
        w.problem = "gone";
        AFTER(&w, USEC_PER_MINUTE, "Monitoring has stopped");
        w.problem = NULL;
        w.node.quorum = false;
        AFTER(&w, SETTLE, "Monitoring has stopped");
        lose_quorum(&w, NO_QUORUM_USEC);
        AFTER(&w, 0, "No quorum on this node");
        regain_quorum(&w);
        AFTER(&w, 0, "The quorum is restored");

        w.problem = "gone";
        AFTER(&w, USEC_PER_MINUTE, "Monitoring has stopped");
        w.problem = NULL;
        w.node.quorum = false; /* the election after a start */
        run(&w, SETTLE);
        w.node.quorum = true;
        AFTER(&w, 0, "Monitoring has resumed");
        lose_quorum(&w, NO_QUORUM_USEC);
        AFTER(&w, USEC_PER_MINUTE, "No quorum on this node");
}

static void test_daemon_that_keeps_restarting(void) {
        _world_ w;

        world_up(&w);
        run(&w, 0);
        w.node.quorum = false;
        for (unsigned i = 0; i < 10; i++) {
                w.problem = "gone";
                run(&w, 5 * USEC_PER_SEC);
                w.problem = NULL;
                run(&w, 5 * USEC_PER_SEC);
        }
        AFTER(&w, 0, "Monitoring has stopped");
        g_assert_cmpuint(w.n_banners, ==, 1);
}

/* The computer sleeps through a recovery, or through its end. */
static void test_new_outage_after_sleep(void) {
        _world_ w;
        CheckInfo *web;

        world_up(&w);
        web = check(&w, 0);
        web->state = CHECK_DOWN;
        web->since = USEC_PER_DAY;
        AFTER(&w, SETTLE, "c0 is down");
        web->since = 2 * USEC_PER_DAY;
        AFTER(&w, SETTLE, "c0 is down");
        g_assert_cmpuint(w.n_banners, ==, 2);

        for (unsigned is_late = 0; is_late <= 1; is_late++) {
                web->state = CHECK_UP;
                web->since += USEC_PER_HOUR;
                hold(&w, 0, HOLD_RECOVERING);
                ((HoldInfo *) web->holds->pdata[0])->until = web->since + 10 * USEC_PER_MINUTE;
                AFTER(&w, SETTLE, "c0 is down");
                web->state = CHECK_DOWN;
                web->since += is_late ? USEC_PER_DAY : USEC_PER_MINUTE;
                hold(&w, 0, -1);
                AFTER(&w, SETTLE, "c0 is down");
                g_assert_cmpuint(w.n_banners, ==, 2 + is_late);
        }
}

/* As for alerts, a dependency explains an outage only for some time. */
static void test_dependency_holds_for_an_hour(void) {
        _world_ w;

        world_up(&w);
        check(&w, 0)->check.depends_on = g_strsplit("c1", " ", -1);
        check(&w, 0)->state = check(&w, 1)->state = CHECK_DOWN;
        hold(&w, 0, HOLD_NO_ALERT);
        hold(&w, 1, HOLD_ACKNOWLEDGED);
        AFTER(&w, USEC_PER_MINUTE, "");
        w.now_realtime = USEC_PER_HOUR;
        AFTER(&w, USEC_PER_MINUTE, "c0 is down");

        check(&w, 2)->check.depends_on = g_strsplit("c1", " ", -1);
        check(&w, 2)->state = CHECK_DOWN;
        check(&w, 2)->since = w.now_realtime;
        hold(&w, 2, HOLD_NO_ALERT);
        AFTER(&w, USEC_PER_MINUTE, "c0 is down; c2 is down");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/notifications/incident", test_incident);
        g_test_add_func("/notifications/incident-returns", test_incident_returns_and_gets_worse);
        g_test_add_func("/notifications/incident-keeps-delays-and-holds",
                        test_incident_keeps_delays_and_holds);
        g_test_add_func("/applet/notifications/incident-recovers-by-parts", test_incident_recovers_by_parts);
        g_test_add_func("/notifications/down-and-up", test_down_and_up);
        g_test_add_func("/notifications/outages-at-the-start", test_outages_at_the_start);
        g_test_add_func("/notifications/disabled-and-removed", test_disabled_and_removed);
        g_test_add_func("/notifications/holds", test_holds);
        g_test_add_func("/notifications/hours-do-not-hold", test_hours_do_not_hold);
        g_test_add_func("/notifications/dependency-without-alerts", test_dependency_without_alerts);
        g_test_add_func("/notifications/flapping", test_flapping);
        g_test_add_func("/notifications/many", test_many);
        g_test_add_func("/notifications/many-are-no-longer-up", test_many_are_no_longer_up);
        g_test_add_func("/notifications/node-is-reset", test_node_is_reset);
        g_test_add_func("/notifications/link-to-the-only-node", test_link_to_the_only_node);
        g_test_add_func("/notifications/no-outage-lacks-a-notification",
                        test_no_outage_lacks_a_notification);
        g_test_add_func("/notifications/connection", test_connection);
        g_test_add_func("/notifications/one-node-of-several", test_one_node_of_several);
        g_test_add_func("/notifications/quorum-and-stale-checks", test_quorum_and_stale_checks);
        g_test_add_func("/notifications/failing-alerts", test_failing_alerts);
        g_test_add_func("/notifications/warnings", test_warnings);
        g_test_add_func("/notifications/daemon-says-what-is-due", test_daemon_says_what_is_due);
        g_test_add_func("/notifications/summary-follows-the-rows", test_summary_follows_the_rows);
        g_test_add_func("/notifications/more-outages-than-are-listed", test_more_outages_than_are_listed);
        g_test_add_func("/notifications/refused-request", test_refused_request);
        g_test_add_func("/notifications/own-state-is-quiet", test_own_state_is_quiet);
        g_test_add_func("/notifications/new-reason-keeps-the-banner", test_new_reason_keeps_the_banner);
        g_test_add_func("/notifications/counts-are-current", test_counts_are_current);
        g_test_add_func("/notifications/no-return-without-quorum", test_no_return_without_quorum);
        g_test_add_func("/notifications/daemon-that-keeps-restarting", test_daemon_that_keeps_restarting);
        g_test_add_func("/notifications/new-outage-after-sleep", test_new_outage_after_sleep);
        g_test_add_func("/notifications/dependency-holds-for-an-hour", test_dependency_holds_for_an_hour);
        g_test_add_func("/notifications/server", test_server);
        g_test_add_func("/notifications/server-gets-worse", test_server_gets_worse);
        g_test_add_func("/applet/notifications/incident-of-servers", test_incident_of_servers);
        g_test_add_func("/applet/notifications/slow-sites", test_slow_sites_stop_answering);
        return g_test_run();
}
