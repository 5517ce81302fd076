/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/feed.h"

#include "client/main-loop.h"

#define UPDATE_MSEC 100 /* a burst of signals costs one pass over the checks in this time */

struct Feed {
        Board *board;
        const FeedObserver *observer;
        void *userdata;
        ClientWay way;
        char *where;
        ClientLoop *loop;
        unsigned timer;
        bool connected;
        bool live;
};

/* ---- the client ---- */

static DaemonView view_of(const Client *client, const GPtrArray *no_checks) {
        DaemonView view = {
                .problem = client_problem(client),
                .is_connecting = !client_problem(client) && client_read_at(client) == 0,
                .node = client_node(client),
                .peers = client_peers(client),
                .alerts = client_alerts(client),
                .now_realtime = client_time(client),
        };

        if (view.node && !view.node->initialized)
                view.checks = no_checks;
        else if (client_read_at(client) > 0)
                view.checks = client_checks(client);
        return view;
}

static gboolean on_timer(void *userdata) {
        g_autoptr(GPtrArray) no_checks = g_ptr_array_new();
        Feed *feed = userdata;
        const Client *client = client_loop_client(feed->loop);
        const char *error = client_loop_error(feed->loop);
        DaemonView view = client ? view_of(client, no_checks)
                                 : (DaemonView){ .problem = error, .is_connecting = !error };

        feed->timer = 0;
        view.host = feed->way == CLIENT_HOST ? feed->where : NULL;
        board_update(feed->board, &view);
        feed->observer->updated(feed->userdata);
        return G_SOURCE_REMOVE;
}

static void on_changed(void *userdata) {
        Feed *feed = userdata;

        if (feed->timer == 0)
                feed->timer = g_timeout_add(UPDATE_MSEC, on_timer, feed);
}

static void on_idle(void *userdata) {
        Feed *feed = userdata;

        if (!client_loop_client(feed->loop))
                on_changed(feed);
        else if (!feed->connected) {
                feed->connected = true;
                feed_set_live(feed, feed->live);
        }
}

/* ---- lifecycle ---- */

static void start(Feed *feed) {
        static const ClientObserver client_observer = { .frugal = true, .changed = on_changed };
        const ClientOptions options = { .way = feed->way, .where = feed->where, .on_desktop = true };

        feed->connected = false;
        feed->loop = client_loop_new(&options, &client_observer, on_idle, feed);
        /* Input and drawing come first. A long list is read between frames. */
        client_loop_set_priority(feed->loop, G_PRIORITY_DEFAULT_IDLE);
        on_changed(feed);
}

static void stop(Feed *feed) {
        feed->observer->disconnecting(feed->userdata);
        feed->loop = client_loop_free(feed->loop);
        g_clear_handle_id(&feed->timer, g_source_remove);
}

Feed *feed_new(Board *board, ClientWay way, const char *where, const FeedObserver *observer,
                void *userdata) {
        Feed *feed = g_new(Feed, 1);

        *feed = (Feed){ board, observer, userdata, way, g_strdup(where) };
        start(feed);
        return feed;
}

Feed *feed_free(Feed *feed) {
        if (!feed)
                return NULL;

        stop(feed);
        g_free(feed->where);
        g_free(feed);
        return NULL;
}

/* ---- steps ---- */

Client *feed_client(Feed *feed) {
        client_loop_wake(feed->loop);
        return client_loop_client(feed->loop);
}

void feed_set_live(Feed *feed, bool live) {
        Client *client = feed_client(feed);

        feed->live = live;
        if (client)
                client_set_polling(client, live);
}

void feed_refresh(Feed *feed) {
        Client *client = feed_client(feed);

        if (client)
                client_refresh(client);
}

void feed_wake(Feed *feed, bool has_slept) {
        const Client *client = client_loop_client(feed->loop);

        if (client && client_is_denied(client))
                return;
        if (has_slept) { /* the connection may be dead */
                stop(feed);
                start(feed);
        } else if (feed->board->summary.troubles[TROUBLE_CONNECTION].title)
                feed_refresh(feed);
}
