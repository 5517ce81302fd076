/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/feed.h"

#include <assert.h>

#include "applet/text.h"
#include "client/main-loop.h"

struct Feed {
        Board *board;
        const FeedObserver *observer;
        void *userdata;
        ClientLoop *loop;
        char *problem;
        bool connected;
        bool live;
        bool changed;   /* the client knows more than the board */
        bool after_gap; /* signals may have been lost since the board was last current */
};

static void set_problem(Feed *feed, const char *problem) {
        g_autofree char *shown = problem ? shown_text(problem) : NULL;

        if (g_strcmp0(shown, feed->problem) == 0)
                return;
        g_free(feed->problem);
        feed->problem = TAKE_PTR(shown);
        feed->observer->status(feed->userdata);
}

/* ---- the client ---- */

static void on_changed(void *userdata) {
        Feed *feed = userdata;

        feed->changed = true;
        if (client_problem(client_loop_client(feed->loop)))
                feed->after_gap = true;
}

static void on_transition(void *userdata, const ClientTransition *t) {
        Feed *feed = userdata;

        feed->observer->transition(feed->userdata, t->check_id, t->check, row_state_from_string(t->from),
                        row_state_from_string(t->to), t->detail);
}

static void update_board(Feed *feed, const Client *client) {
        const char *problem = client_problem(client);
        const NodeInfo *node = client_node(client);

        feed->changed = false;
        if (node)
                board_set_cluster(feed->board, node, client_peers(client), client_alerts(client));
        /* While there is a problem, only signals change the checks, and signals are not missed changes. */
        board_set_checks(feed->board, client_checks(client), feed->after_gap && !problem);
        feed->after_gap = problem != NULL;
        if (problem || client_read_at(client) > 0)
                set_problem(feed, problem);
}

/* The board is updated only when no event is left, so a burst of signals costs one pass over the checks. */
static void on_idle(void *userdata) {
        Feed *feed = userdata;
        Client *client = client_loop_client(feed->loop);

        if (!client) {
                set_problem(feed, client_loop_error(feed->loop));
                return;
        }
        if (!feed->connected) {
                feed->connected = true;
                feed_set_live(feed, feed->live);
        }
        if (feed->changed)
                update_board(feed, client);
}

/* ---- lifecycle ---- */

Feed *feed_new(Board *board, ClientWay way, const char *address, const FeedObserver *observer,
                void *userdata) {
        static const ClientObserver client_observer = { .changed = on_changed, .transition = on_transition };
        const ClientOptions options = { .way = way, .where = address };
        Feed *feed = g_new0(Feed, 1);

        assert(board);
        assert(observer);

        feed->board = board;
        feed->observer = observer;
        feed->userdata = userdata;
        feed->problem = g_strdup("Connecting …");
        feed->loop = client_loop_new(&options, &client_observer, on_idle, feed);
        return feed;
}

Feed *feed_free(Feed *feed) {
        if (!feed)
                return NULL;

        (void) client_loop_free(feed->loop);
        g_free(feed->problem);
        g_free(feed);
        return NULL;
}

void feed_set_live(Feed *feed, bool live) {
        Client *client = client_loop_client(feed->loop);

        feed->live = live;
        if (client)
                client_set_polling(client, live);
        client_loop_wake(feed->loop);
}

void feed_refresh(Feed *feed) {
        Client *client = client_loop_client(feed->loop);

        if (client)
                client_refresh(client);
        client_loop_wake(feed->loop);
}

const char *feed_problem(const Feed *feed) {
        return feed->problem;
}
