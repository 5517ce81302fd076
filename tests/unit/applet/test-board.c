/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "applet/board.h"
#include "applet/text.h"
#include "base/cleanup.h"
#include "base/limits.h"
#include "model/reason.h"

#define _board_ _cleanup_(board_freep) Board
#define NOW USEC_PER_HOUR

static const NodeInfo healthy = { .initialized = true, .quorum = true };

static void pass(Board *board, const NodeInfo *node, CheckInfo *checks, size_t n) {
        g_autoptr(GPtrArray) list = g_ptr_array_new();

        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(list, &checks[i]);
        board_update(board, &(DaemonView){ .node = node, .checks = list, .now_realtime = NOW });
}
#define PASS(board, ...)                                                                                    \
        pass(board, &healthy, (CheckInfo[]){ __VA_ARGS__ }, G_N_ELEMENTS(((CheckInfo[]){ __VA_ARGS__ })))

static unsigned n_rows(Board *board) {
        return g_list_model_get_n_items(G_LIST_MODEL(board->rows));
}

#define ROW(id_, name_, state_)                                                                             \
        ((CheckInfo){ .check = { .id = (char *) id_, .name = (char *) name_ }, .state = state_ })

static void test_holds(void) {
        g_autoptr(GPtrArray) holds = g_ptr_array_new();
        g_autoptr(Row) row = row_new("a");

        g_ptr_array_add(holds, &(HoldInfo){ .kind = HOLD_ACKNOWLEDGED, .name = (char *) "ann" });
        g_ptr_array_add(holds, &(HoldInfo){ .kind = HOLD_BEHIND, .name = (char *) "the\nrouter" });
        (void) row_update(row, &(CheckInfo){ .state = CHECK_DOWN }, NOW);
        g_assert_true(row_can_acknowledge(row));
        g_assert_cmpint(row_update(row, &(CheckInfo){ .state = CHECK_DOWN, .holds = holds }, NOW), ==,
                        ROW_NEW_TEXT);
        g_assert_cmpstr(row->holds, ==, "acknowledged by ann, behind the router");
        g_assert_false(row_can_acknowledge(row));
}

static void assert_state(CheckInfo check, RowState state, const char *expected) {
        g_autoptr(Row) row = row_new("a");
        g_autofree char *text = NULL;

        (void) row_update(row, &check, NOW);
        text = row_state_text(row, /* is_current= */ true, NOW);
        g_assert_cmpint(row->state, ==, state);
        g_assert_cmpstr(text, ==, expected);
}

static void test_states(void) {
        const usec_t before = NOW - 4 * USEC_PER_MINUTE;

        assert_state((CheckInfo){ .state = CHECK_DOWN, .since = before }, ROW_DOWN, "Down for 4m");
        assert_state((CheckInfo){ .state = CHECK_DOWN, .check.disabled = true }, ROW_DISABLED, "Disabled");
        assert_state((CheckInfo){ .state = CHECK_UNKNOWN }, ROW_UNKNOWN, "Waiting for the first result");
        assert_state((CheckInfo){ .state = CHECK_UNKNOWN, .stale_since = before }, ROW_UNKNOWN,
                        "No result for 4m: too few votes");
        assert_state((CheckInfo){ .state = CHECK_UP,
                                     .stale_since = before,
                                     .stale_reason = (char *) "no-master" },
                        ROW_UNKNOWN, "Was up, stale for 4m: no master");
        assert_state((CheckInfo){ .state = CHECK_DOWN, .stale_since = before }, ROW_DOWN,
                        "Was down, stale for 4m: too few votes");
}

static void test_silence_after_findings(void) {
        g_autoptr(GPtrArray) reasons = g_ptr_array_new();
        CheckInfo server = { .state = CHECK_DOWN, .reasons = reasons };

        g_ptr_array_add(reasons, &(Reason){ .kind = REASON_SERVER_LATE, .votes = 1 });
        server.since = NOW - 50 * USEC_PER_MINUTE;
        server.last_beat = NOW - 21 * USEC_PER_MINUTE;
        assert_state(server, ROW_DOWN, "Not reporting for 21m");
}

static void test_menu_text(void) {
        CheckInfo check = {
                .check.name = (char *) "web", .state = CHECK_DOWN, .detail = (char *) "refused"
        };
        g_autofree char *current = NULL, *stale = NULL;
        g_autoptr(Row) row = row_new("a");

        (void) row_update(row, &check, NOW);
        current = row_menu_text(row);
        g_assert_cmpstr(current, ==, "web: refused");
        check.stale_since = 1;
        (void) row_update(row, &check, NOW);
        stale = row_menu_text(row);
        g_assert_cmpstr(stale, ==, "web (stale): refused");
}

static void test_passes(void) {
        _board_ *board = board_new();
        const Row *row;

        PASS(board, ROW("1", "a", CHECK_UP), ROW("2", "b", CHECK_DOWN), ROW("3", "c", CHECK_UNKNOWN));
        g_assert_cmpuint(n_rows(board), ==, 3);
        g_assert_true(board->change & ROW_NEW_PLACE);
        row = board_find(board, "2");

        PASS(board, ROW("1", "a", CHECK_UP), ROW("2", "b", CHECK_DOWN), ROW("3", "c", CHECK_UNKNOWN));
        g_assert_cmpint(board->change, ==, ROW_SAME);

        /* what is not named any more goes, and a renamed check keeps its row */
        PASS(board, ROW("2", "z", CHECK_DOWN));
        g_assert_cmpuint(n_rows(board), ==, 1);
        g_assert_true(board_find(board, "2") == row);
        g_assert_cmpstr(row->name, ==, "z");
        g_assert_null(board_find(board, "1"));
        pass(board, &healthy, NULL, 0);
        g_assert_cmpuint(n_rows(board), ==, 0);
}

static void test_garbage(void) {
        _board_ *board = board_new();

        PASS(board, ROW(NULL, "no ID", CHECK_DOWN), ROW("", "empty ID", CHECK_UP), ROW("1", NULL, CHECK_UP),
                        ROW("1", NULL, (CheckState) -1));
        g_assert_cmpuint(n_rows(board), ==, 1);
        g_assert_cmpint(board_find(board, "1")->state, ==, ROW_UNKNOWN);
}

static void test_limit(void) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new_with_free_func(check_info_free_item);
        _board_ *board = board_new();

        for (unsigned i = 0; i < CHECKS_MAX + PEERS_MAX + 1; i++) {
                CheckInfo *check = check_info_new();

                check->check.id = g_strdup_printf("%u", i);
                g_ptr_array_add(checks, check);
        }
        board_update(board, &(DaemonView){ .node = &healthy, .checks = checks });
        g_assert_cmpuint(n_rows(board), ==, CHECKS_MAX + PEERS_MAX);
}

static void assert_headline(const Board *board, RowState state, const char *expected) {
        g_assert_cmpstr(board->summary.headline, ==, expected);
        g_assert_cmpint(board->summary.state, ==, state);
}

static void test_headline(void) {
        CheckInfo up = ROW("1", "a", CHECK_UP), down = ROW("2", "b", CHECK_DOWN),
                  other = ROW("3", "c", CHECK_UP);
        _board_ *board = board_new();

        assert_headline(board, ROW_UNKNOWN, "Connecting…");
        pass(board, &healthy, NULL, 0);
        assert_headline(board, ROW_UNKNOWN, "Nothing is monitored");
        PASS(board, up, other);
        assert_headline(board, ROW_UP, "All 2 checks are up");
        pass(board, &(NodeInfo){ .initialized = true }, &up, 1);
        assert_headline(board, ROW_UNKNOWN, "Status unknown: no quorum");
        pass(board, &(NodeInfo){ .initialized = true }, &down, 1);
        assert_headline(board, ROW_UNKNOWN, "Status unknown: no quorum");
        other.stale_since = 1;
        PASS(board, up, other);
        assert_headline(board, ROW_UNKNOWN, "1 check is without a current state");
        PASS(board, up, down, other);
        assert_headline(board, ROW_DOWN, "b is down");

        board_update(board, &(DaemonView){ .problem = "gone" });
        assert_headline(board, ROW_UNKNOWN, "No monitoring through this machine");
        g_assert_cmpuint(n_rows(board), ==, 3);

        down.check.disabled = true;
        PASS(board, up, down);
        assert_headline(board, ROW_UP, "1 check is up");
        g_assert_true(g_str_has_prefix(board->summary.figures, "1 up · 1 disabled · "));
}

static void assert_failing(const GPtrArray *alerts, const char *expected) {
        PeerInfo peer = { .peer.node_id = (char *) "n", .live = true };
        g_autoptr(GPtrArray) peers = g_ptr_array_new();
        _board_ *board = board_new();

        g_ptr_array_add(peers, &peer);
        board_update(board, &(DaemonView){ .node = &healthy, .peers = peers, .alerts = alerts });
        g_assert_cmpstr(board->summary.troubles[TROUBLE_ALERTS].text, ==, expected);
}

static void test_failing_alerts(void) {
        AlertInfo chat = { .alert.name = (char *) "chat" }, mail = { .alert.name = (char *) "mail" };
        char *lacking[] = { (char *) "n", NULL };
        g_autoptr(GPtrArray) alerts = g_ptr_array_new();

        g_ptr_array_add(alerts, &chat);
        g_ptr_array_add(alerts, &mail);
        assert_failing(alerts, NULL);
        chat.failing_since = 1;
        assert_failing(alerts, "Alert chat is failing");
        chat.answer = (char *) "status\n404";
        assert_failing(alerts, "Alert chat is failing: status 404");
        mail.lacking = lacking;
        assert_failing(alerts, "2 alerts are failing: chat, mail");
        chat.alert.disabled = true;
        assert_failing(alerts, "Alert mail is failing: no live node can send it");
}

static void test_order(void) {
        _board_ *board = board_new();

        PASS(board, ROW("1", "a", CHECK_UP), ROW("2", "web10", CHECK_DOWN), ROW("3", "web2", CHECK_DOWN));
        g_assert_cmpint(row_compare(board_find(board, "2"), board_find(board, "1")), <, 0);
        g_assert_cmpuint(board->down->len, ==, 2);
        g_assert_true(g_ptr_array_index(board->down, 0) == board_find(board, "2"));
}

static bool finds(const Row *row, const char *search) {
        g_auto(GStrv) words = row_fold(search);

        return row_matches(row, words);
}

static void test_search(void) {
        _board_ *board = board_new();
        const Row *row;

        PASS(board, ROW("1", "Straße 7", CHECK_DOWN));
        row = board_find(board, "1");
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
        g_autofree char *whole = shown_text(edge), *cut = shown_text(past);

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
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/board/passes", test_passes);
        g_test_add_func("/board/holds", test_holds);
        g_test_add_func("/board/states", test_states);
        g_test_add_func("/board/silence-after-findings", test_silence_after_findings);
        g_test_add_func("/board/menu-text", test_menu_text);
        g_test_add_func("/board/garbage", test_garbage);
        g_test_add_func("/board/limit", test_limit);
        g_test_add_func("/board/headline", test_headline);
        g_test_add_func("/board/failing-alerts", test_failing_alerts);
        g_test_add_func("/board/order", test_order);
        g_test_add_func("/board/search", test_search);
        g_test_add_func("/board/texts", test_texts);
        return g_test_run();
}
