/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/board.h"

#include "applet/due.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "client/cards.h"

/* ---- lifecycle ---- */

Board *board_new(void) {
        Board *board = g_new0(Board, 1);

        board->rows = g_list_store_new(APPLET_TYPE_ROW);
        board->by_id = g_hash_table_new(g_str_hash, g_str_equal);
        board->down = g_ptr_array_new();
        board->due = problem_list_new();
        board_update(board, &(DaemonView){ .is_connecting = true });
        return board;
}

Board *board_free(Board *board) {
        if (!board)
                return NULL;
        g_hash_table_unref(board->by_id);
        g_ptr_array_unref(board->down);
        g_ptr_array_unref(board->due);
        g_clear_pointer(&board->cards, g_ptr_array_unref);
        g_object_unref(board->rows);
        summary_done(&board->summary);
        g_free(board);
        return NULL;
}

Row *board_find(const Board *board, const char *id) {
        return g_hash_table_lookup(board->by_id, id);
}

/* ---- rows ---- */

static bool is_gone(Board *board, unsigned i) {
        g_autoptr(Row) row = g_list_model_get_item(G_LIST_MODEL(board->rows), i);

        if (row->pass == board->pass)
                return false;
        g_hash_table_remove(board->by_id, row->id);
        return true;
}

/* Removes the rows that the current pass did not see. */
static void remove_gone(Board *board) {
        for (unsigned end = g_list_model_get_n_items(G_LIST_MODEL(board->rows)); end > 0;) {
                unsigned begin = end;

                while (begin > 0 && is_gone(board, begin - 1))
                        begin--;
                if (begin < end)
                        g_list_store_splice(board->rows, begin, end - begin, NULL, 0);
                end = begin > 0 ? begin - 1 : 0; /* the row before `begin` was already tested */
        }
}

static void set_checks(Board *board, const GPtrArray *checks) {
        g_autoptr(GPtrArray) added = g_ptr_array_new_with_free_func(g_object_unref);

        board->pass++;
        for (unsigned i = 0; i < MIN(checks->len, CHECKS_MAX + PEERS_MAX); i++) {
                const CheckInfo *check = g_ptr_array_index(checks, i);
                Row *row;

                if (!text_is_set(check->check.id))
                        continue;
                row = board_find(board, check->check.id);
                if (!row) {
                        row = row_new(check->check.id);
                        g_hash_table_insert(board->by_id, row->id, row);
                        g_ptr_array_add(added, row);
                }
                board->change |= row_update(row, check, board->now_realtime);
                row->pass = board->pass;
        }
        remove_gone(board);

        /* One splice for all rows, because GTK sorts the list again after each splice. */
        g_list_store_splice(board->rows, g_list_model_get_n_items(G_LIST_MODEL(board->rows)), 0,
                        added->pdata, added->len);
}

static void link_cards(Board *board, bool is_linked) {
        FOREACH (const Card, card, board->cards)
                FOREACH (const CardCheck, check, card->checks) {
                        Row *row = board_find(board, check->id ?: "");

                        if (!row)
                                continue;
                        row->card = is_linked ? card : NULL;
                        if (is_linked && check->is_down) {
                                g_free(row->incident);
                                row->incident = g_strdup(card->id);
                        }
                }
}

static void set_checks_and_cards(Board *board, const DaemonView *view) {
        link_cards(board, /* is_linked= */ false); /* first, because widgets may keep a row that is gone */
        set_checks(board, view->checks);
        g_clear_pointer(&board->cards, g_ptr_array_unref);
        board->cards = view->cards ? g_ptr_array_ref((GPtrArray *) view->cards) : NULL;
        link_cards(board, /* is_linked= */ true);
}

static void place_rows(Board *board, const ClusterReading *reading) {
        g_autoptr(GPtrArray) checks = checks_by_urgency(reading);

        for (unsigned i = 0; i < checks->len; i++) {
                const Check *check = checks->pdata[i];
                Row *row = board_find(board, check->id ?: "");

                if (row && row->place != i) {
                        row->place = i;
                        board->change |= ROW_NEW_PLACE;
                }
        }
}

static void list_down(Board *board) {
        GHashTableIter iter;
        Row *row;

        g_ptr_array_set_size(board->down, 0);
        g_hash_table_iter_init(&iter, board->by_id);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &row))
                if (row->state == ROW_DOWN)
                        g_ptr_array_add(board->down, row);
        g_ptr_array_sort(board->down, row_compare_items);
}

static Counts counts_of(const Overview *overview) {
        static const RowState states[GROUP_COUNT] = {
                [GROUP_DOWN] = ROW_DOWN,
                [GROUP_STALE] = ROW_UNKNOWN,
                [GROUP_UNSTABLE] = ROW_UP,
                [GROUP_UP] = ROW_UP,
                [GROUP_WAITING] = ROW_UNKNOWN,
                [GROUP_DISABLED] = ROW_DISABLED,
        };
        Counts counts = {};

        for (CheckGroup group = 0; group < GROUP_COUNT; group++)
                counts.in[states[group]] += (unsigned) overview->groups[group];
        return counts;
}

void board_update(Board *board, const DaemonView *view) {
        const NodeInfo unknown = {};
        const ClusterReading reading = { view->now_realtime, view->node ?: &unknown, view->peers,
                view->alerts, view->checks };
        _cleanup_(overview_freep) Overview *of_rows = overview_of(&reading);
        const Overview *overview = view->is_excerpt ? view->summary : of_rows;
        const Counts counts = counts_of(overview);

        board->change = ROW_SAME;
        board->is_current = !view->problem && !view->is_connecting;
        board->now_realtime = view->now_realtime;
        if (view->checks) {
                set_checks_and_cards(board, view);
                board->n_unread =
                                (unsigned) (overview->n_checks - MIN(of_rows->n_checks, overview->n_checks));
                due_update(board, &reading, overview, view->summary);
        }
        place_rows(board, &reading);
        list_down(board);
        summary_done(&board->summary);
        summary_init(&board->summary, view, overview, &counts);
}
