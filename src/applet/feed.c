/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/feed.h"

#include <assert.h>

#include "applet/text.h"

#define CONNECT_RETRY_USEC (2 * USEC_PER_SEC) /* until the first connection; then the client retries */

struct Feed {
        GSource source; /* must be first */
        Board *board;
        ClientOptions options;
        const FeedObserver *observer;
        void *userdata;
        sd_event *event;
        Client *client; /* NULL: never connected */
        char *problem;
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
        if (client_problem(feed->client))
                feed->after_gap = true;
}

static void on_transition(void *userdata, const ClientTransition *t) {
        Feed *feed = userdata;

        feed->observer->transition(feed->userdata, t->check_id, t->check, row_state_from_string(t->from),
                        row_state_from_string(t->to), t->detail);
}

static bool connect_client(Feed *feed) {
        static const ClientObserver observer = { .changed = on_changed, .transition = on_transition };
        _cleanup_(client_error_done) ClientError error = {};
        int r;

        r = feed->event ? 0 : sd_event_new(&feed->event);
        if (r >= 0)
                r = client_new(&feed->options, feed->event, &feed->client, &error);
        if (r < 0) {
                set_problem(feed, error.text ?: g_strerror(-r));
                return false;
        }

        (void) g_source_add_unix_fd(&feed->source, sd_event_get_fd(feed->event), G_IO_IN);
        client_follow(feed->client, &observer, feed);
        client_set_polling(feed->client, feed->live);
        return true;
}

static void update_board(Feed *feed) {
        const char *problem = client_problem(feed->client);
        const NodeInfo *node = client_node(feed->client);

        feed->changed = false;
        if (node)
                board_set_cluster(feed->board, node, client_peers(feed->client));
        /* While there is a problem, only signals change the checks, and signals are not missed changes. */
        board_set_checks(feed->board, client_checks(feed->client), feed->after_gap && !problem);
        feed->after_gap = problem != NULL;
        if (problem || client_read_at(feed->client) > 0)
                set_problem(feed, problem);
}

/* ---- the main loop ---- */

/* sd-event arms its timers only when it runs, so it must run after each call to the client. */
static void wake(Feed *feed) {
        g_source_set_ready_time(&feed->source, 0);
}

/* The board is updated only when no event is left, so a burst of signals costs one pass over the checks. */
static gboolean dispatch(GSource *source, GSourceFunc callback, void *userdata) {
        Feed *feed = (Feed *) source;

        g_source_set_ready_time(source, -1);
        if (!feed->client && !connect_client(feed))
                g_source_set_ready_time(source, g_get_monotonic_time() + (gint64) CONNECT_RETRY_USEC);
        else if (sd_event_run(feed->event, /* usec= */ 0) > 0)
                wake(feed);
        else if (feed->changed)
                update_board(feed);
        return G_SOURCE_CONTINUE;
}

/* ---- lifecycle ---- */

Feed *feed_new(Board *board, ClientWay way, const char *address, const FeedObserver *observer,
                void *userdata) {
        static GSourceFuncs functions = { .dispatch = dispatch };
        Feed *feed = (Feed *) g_source_new(&functions, sizeof(Feed));

        assert(board);
        assert(observer);

        feed->board = board;
        feed->options = (ClientOptions){ .way = way, .where = address };
        feed->observer = observer;
        feed->userdata = userdata;
        feed->problem = g_strdup("Connecting …");
        (void) g_source_attach(&feed->source, /* context= */ NULL);
        wake(feed);
        return feed;
}

Feed *feed_free(Feed *feed) {
        if (!feed)
                return NULL;

        g_source_destroy(&feed->source);
        (void) client_free(feed->client);
        (void) sd_event_unref(feed->event);
        g_free(feed->problem);
        g_source_unref(&feed->source);
        return NULL;
}

void feed_set_live(Feed *feed, bool live) {
        feed->live = live;
        if (feed->client)
                client_set_polling(feed->client, live);
        wake(feed);
}

void feed_refresh(Feed *feed) {
        if (feed->client)
                client_refresh(feed->client);
        wake(feed);
}

const char *feed_problem(const Feed *feed) {
        return feed->problem;
}
