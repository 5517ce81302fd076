/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "applet/board.h"
#include "applet/text.h"
#include "base/cleanup.h"
#include "base/limits.h"

typedef struct World {
        Board *board;
        unsigned reordered, summarized, missed;
        RowState missed_from, missed_to;
} World;

static void on_reordered(void *userdata) {
        ((World *) userdata)->reordered++;
}

static void on_summarized(void *userdata) {
        ((World *) userdata)->summarized++;
}

static void on_missed(void *userdata, const Row *row, RowState from) {
        World *w = userdata;

        w->missed++;
        w->missed_from = from;
        w->missed_to = row->state;
}

static const BoardObserver observer = { on_reordered, on_summarized, on_missed };

static void world_up(World *w) {
        *w = (World){};
        w->board = board_new(&observer, w);
}

static void world_down(World *w) {
        board_free(w->board);
}
#define _world_ _cleanup_(world_down) World

static void pass(World *w, bool after_gap, CheckInfo *checks, size_t n) {
        g_autoptr(GPtrArray) list = g_ptr_array_new();

        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(list, &checks[i]);
        board_set_checks(w->board, list, after_gap);
}
#define PASS(w, after_gap, ...)                                                                             \
        pass(w, after_gap, (CheckInfo[]){ __VA_ARGS__ }, G_N_ELEMENTS(((CheckInfo[]){ __VA_ARGS__ })))

static unsigned n_rows(World *w) {
        return g_list_model_get_n_items(board_rows(w->board));
}

#define ROW(id_, name_, state_)                                                                             \
        ((CheckInfo){ .check = { .id = (char *) id_, .name = (char *) name_ }, .state = state_ })

static void test_holds(void) {
        g_autoptr(GPtrArray) holds = g_ptr_array_new();
        g_autoptr(Row) row = row_new("a");
        g_autofree char *text = NULL;

        g_ptr_array_add(holds, &(HoldInfo){ .kind = HOLD_ACKNOWLEDGED, .name = (char *) "ann" });
        g_ptr_array_add(holds, &(HoldInfo){ .kind = HOLD_BEHIND, .name = (char *) "the\nrouter" });
        (void) row_update(row, &(CheckInfo){ .state = CHECK_DOWN });
        g_assert_true(row_update(row, &(CheckInfo){ .state = CHECK_DOWN, .holds = holds }));
        text = row_state_text(row);
        g_assert_cmpstr(text, ==, "down (acknowledged by ann, behind the router)");
}

static void test_maintenance(void) {
        g_autoptr(GPtrArray) holds = g_ptr_array_new();
        CheckInfo check = ROW("1", "a", CHECK_UP);
        _world_ w;

        world_up(&w);
        g_ptr_array_add(holds, &(HoldInfo){ .kind = HOLD_MAINTENANCE });
        check.holds = holds;
        PASS(&w, false, check);
        g_assert_false(board_holds_back(w.board, "1", ROW_UP)); /* it went down before the window */
        g_assert_true(board_holds_back(w.board, "1", ROW_DOWN));
        g_assert_true(board_holds_back(w.board, "1", ROW_UP));
        g_assert_true(board_holds_back(w.board, "1", ROW_DOWN));
        check.state = CHECK_DOWN;
        PASS(&w, false, check);
        g_assert_cmpuint(w.missed, ==, 0);

        check.holds = NULL;
        PASS(&w, false, check);
        PASS(&w, false, check);
        g_assert_cmpuint(w.missed, ==, 1);
        g_assert_false(board_holds_back(w.board, "1", ROW_UP));
}

static void test_passes(void) {
        _world_ w;

        world_up(&w);
        PASS(&w, false, ROW("1", "a", CHECK_UP), ROW("2", "b", CHECK_DOWN), ROW("3", "c", CHECK_UNKNOWN));
        g_assert_cmpuint(n_rows(&w), ==, 3);
        g_assert_cmpuint(w.reordered, >, 0);
        g_assert_cmpuint(board_count(w.board, ROW_DOWN), ==, 1);
        g_assert_cmpuint(board_count(w.board, ROW_UP), ==, 1);

        /* the same again is no news */
        w.reordered = 0;
        PASS(&w, false, ROW("1", "a", CHECK_UP), ROW("2", "b", CHECK_DOWN), ROW("3", "c", CHECK_UNKNOWN));
        g_assert_cmpuint(w.reordered, ==, 0);

        /* what is not named any more goes, in the middle and at the ends */
        PASS(&w, false, ROW("2", "b", CHECK_DOWN));
        g_assert_cmpuint(n_rows(&w), ==, 1);
        g_assert_nonnull(board_find(w.board, "2"));
        g_assert_null(board_find(w.board, "1"));
        pass(&w, false, NULL, 0);
        g_assert_cmpuint(n_rows(&w), ==, 0);
}

static void test_rows_outlive_the_document(void) {
        _world_ w;
        g_autoptr(Row) row = NULL;

        world_up(&w);
        PASS(&w, false, ROW("1", "a", CHECK_UP));
        row = g_object_ref(board_find(w.board, "1"));
        PASS(&w, false, ROW("0", "z", CHECK_UP), ROW("1", "b", CHECK_UP));
        g_assert_true(row == board_find(w.board, "1")); /* selected, it stays so */
        g_assert_cmpstr(row->name, ==, "b");
}

static void count(Row *row, unsigned *n) {
        (*n)++;
}

static void test_signals(void) {
        _world_ w;
        CheckInfo check = ROW("1", "a\033", CHECK_UP);
        unsigned n_changed = 0;

        world_up(&w);
        PASS(&w, false, check);
        g_signal_connect(board_find(w.board, "1"), "changed", G_CALLBACK(count), &n_changed);
        PASS(&w, false, check);
        g_assert_cmpuint(n_changed, ==, 0);

        check.since = 7;
        PASS(&w, false, check);
        g_assert_cmpuint(board_find(w.board, "1")->since_usec, ==, 7);
        g_assert_cmpuint(n_changed, ==, 1);
        g_assert_cmpuint(w.reordered, ==, 1);

        check.state = CHECK_DOWN;
        PASS(&w, false, check);
        g_assert_cmpint(board_find(w.board, "1")->state, ==, ROW_DOWN);
        g_assert_cmpuint(n_changed, ==, 2);
        g_assert_cmpuint(w.reordered, ==, 2);
}

static void test_gap(void) {
        _world_ w;

        world_up(&w);
        PASS(&w, false, ROW("1", "a", CHECK_UP));
        PASS(&w, false, ROW("1", "a", CHECK_DOWN));
        g_assert_cmpuint(w.missed, ==, 0);
        PASS(&w, true, ROW("1", "a", CHECK_UP), ROW("2", "new", CHECK_DOWN));
        g_assert_cmpuint(w.missed, ==, 1);
        g_assert_cmpint(w.missed_from, ==, ROW_DOWN);
        g_assert_cmpint(w.missed_to, ==, ROW_UP);
        /* a change that a signal has reported is not missed */
        PASS(&w, false, ROW("1", "a", CHECK_UP), ROW("2", "new", CHECK_UP));
        PASS(&w, true, ROW("1", "a", CHECK_UP), ROW("2", "new", CHECK_UP));
        g_assert_cmpuint(w.missed, ==, 1);
}

static void test_garbage(void) {
        _world_ w;

        world_up(&w);
        PASS(&w, false, ROW(NULL, "no ID", CHECK_UP), ROW("", "empty ID", CHECK_UP),
                        ROW("1", NULL, CHECK_UP), ROW("1", NULL, (CheckState) -1));
        g_assert_cmpuint(n_rows(&w), ==, 1);
        g_assert_cmpuint(board_find(w.board, "1")->ok, ==, 0);
        g_assert_cmpint(board_find(w.board, "1")->state, ==, ROW_UNKNOWN);
}

static void test_limit(void) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new_with_free_func(check_info_free_item);
        _world_ w;

        world_up(&w);
        for (unsigned i = 0; i < CHECKS_MAX + 1; i++) {
                CheckInfo *check = check_info_new();

                check->check.id = g_strdup_printf("%u", i);
                g_ptr_array_add(checks, check);
        }
        board_set_checks(w.board, checks, false);
        g_assert_cmpuint(n_rows(&w), ==, CHECKS_MAX);
}

static void test_summary(void) {
        NodeInfo node = { .master = (char *) "m",
                .master_name = (char *) "alpha",
                .quorum = true,
                .term = 7,
                .quorum_live = 2,
                .quorum_need = 2,
                .hint = (char *) "h\ni" };
        PeerInfo m = { .peer = { .node_id = (char *) "m", .name = (char *) "alpha" }, .live = true };
        PeerInfo n = { .peer.node_id = (char *) "n" };
        g_autoptr(GPtrArray) peers = g_ptr_array_new();
        const Summary *summary;
        _world_ w;

        world_up(&w);
        summary = board_summary(w.board);
        board_set_cluster(w.board, &node, peers, /* alerts= */ NULL);
        g_assert_nonnull(strstr(summary->cluster, "quctl init"));

        node.initialized = true;
        g_ptr_array_add(peers, &m);
        g_ptr_array_add(peers, &n);
        board_set_cluster(w.board, &node, peers, /* alerts= */ NULL);
        g_assert_cmpuint(w.summarized, ==, 2);
        g_assert_cmpstr(summary->cluster, ==, "master alpha · quorum yes (2 of 2 live, need 2) · term 7");
        g_assert_cmpstr(summary->peers, ==, "● alpha    ○ n (dead)");
        g_assert_cmpstr(summary->hint, ==, "h i");

        node.quorum = false;
        node.master = NULL;
        board_set_cluster(w.board, &node, peers, /* alerts= */ NULL);
        g_assert_cmpstr(summary->cluster, ==, "master none · quorum NO (2 of 2 live, need 2) · term 7");
}

static void assert_failing(World *w, const GPtrArray *alerts, const char *expected) {
        PeerInfo peer = { .peer.node_id = (char *) "n", .live = true };
        g_autoptr(GPtrArray) peers = g_ptr_array_new();

        g_ptr_array_add(peers, &peer);
        board_set_cluster(w->board, &(NodeInfo){ .initialized = true }, peers, alerts);
        g_assert_cmpstr(board_summary(w->board)->alerts, ==, expected);
}

static void test_failing_alerts(void) {
        AlertInfo chat = { .alert.name = (char *) "chat" }, mail = { .alert.name = (char *) "mail" };
        char *lacking[] = { (char *) "n", NULL };
        g_autoptr(GPtrArray) alerts = g_ptr_array_new();
        _world_ w;

        world_up(&w);
        g_ptr_array_add(alerts, &chat);
        g_ptr_array_add(alerts, &mail);
        assert_failing(&w, alerts, "");
        chat.failing_since = 1;
        assert_failing(&w, alerts, "Alert chat is failing");
        chat.answer = (char *) "status\n404";
        assert_failing(&w, alerts, "Alert chat is failing: status 404");
        mail.lacking = lacking;
        assert_failing(&w, alerts, "2 alerts are failing: chat, mail");
        chat.alert.disabled = true;
        assert_failing(&w, alerts, "Alert mail is failing: no live node can send it");
}

static void test_order(void) {
        _world_ w;
        const Row *a, *b, *c;

        world_up(&w);
        PASS(&w, false, ROW("1", "a", CHECK_UP), ROW("2", "b", CHECK_DOWN), ROW("3", "c", CHECK_DOWN));
        a = board_find(w.board, "1");
        b = board_find(w.board, "2");
        c = board_find(w.board, "3");
        g_assert_cmpint(row_compare_state(b, a), <, 0);
        g_assert_cmpint(row_compare_state(b, c), <, 0);
        g_assert_cmpint(row_compare_name(a, b), <, 0);
        g_assert_cmpint(row_compare_state(a, a), ==, 0);
}

static bool finds(const Row *row, const char *search) {
        g_auto(GStrv) words = row_fold(search);

        return row_matches(row, words);
}

static void test_search(void) {
        _world_ w;
        const Row *row;

        world_up(&w);
        PASS(&w, false, ROW("1", "Straße 7", CHECK_DOWN));
        row = board_find(w.board, "1");
        g_assert_true(finds(row, ""));
        g_assert_true(finds(row, "  "));
        g_assert_true(finds(row, "STRASSE"));
        g_assert_true(finds(row, "down 7"));
        g_assert_false(finds(row, "down 8"));
        g_assert_true(row_matches(row, NULL));
}

static void test_texts(void) {
        g_autofree char *harm = shown_text("a\033[2J\r\nb\xe2\x80\xae"
                                           "c\xe2\x80\xa8"
                                           "d\xff");
        g_autofree char *markup = shown_notification("<b>&amp;</b>"), *plain = shown_text("<b>&amp;</b>"),
                        *none = shown_text(NULL);
        g_autofree char *edge = g_strnfill(SHOWN_MAX_CHARS, 'x'),
                        *past = g_strnfill(SHOWN_MAX_CHARS + 1, 'x');
        g_autofree char *whole = shown_text(edge), *cut = shown_text(past), *never = shown_time(0);
        g_autofree char *late = shown_time(UINT64_MAX);

        g_assert_cmpstr(harm, ==,
                        "a\xef\xbf\xbd[2J  b\xef\xbf\xbd"
                        "c d\xef\xbf\xbd");
        g_assert_cmpstr(markup, ==,
                        "\xe2\x80\xb9"
                        "b\xe2\x80\xba\xef\xbc\x86"
                        "amp;\xe2\x80\xb9/b\xe2\x80\xba");
        g_assert_cmpstr(plain, ==, "<b>&amp;</b>");
        g_assert_cmpstr(none, ==, "");
        g_assert_cmpstr(whole, ==, edge);
        g_assert_cmpint(g_utf8_strlen(cut, -1), ==, SHOWN_MAX_CHARS);
        g_assert_true(g_str_has_suffix(cut, "x\xe2\x80\xa6"));
        g_assert_cmpstr(never, ==, "");
        g_assert_cmpstr(late, ==, "");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/board/passes", test_passes);
        g_test_add_func("/board/maintenance", test_maintenance);
        g_test_add_func("/board/holds", test_holds);
        g_test_add_func("/board/rows-outlive-the-document", test_rows_outlive_the_document);
        g_test_add_func("/board/signals", test_signals);
        g_test_add_func("/board/gap", test_gap);
        g_test_add_func("/board/garbage", test_garbage);
        g_test_add_func("/board/limit", test_limit);
        g_test_add_func("/board/summary", test_summary);
        g_test_add_func("/board/failing-alerts", test_failing_alerts);
        g_test_add_func("/board/order", test_order);
        g_test_add_func("/board/search", test_search);
        g_test_add_func("/board/texts", test_texts);
        return g_test_run();
}
