/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each host has a link, and normally only the link in use is started. If that fails, is slow to connect or
 * lacks a quorum, the next one is started beside it, and so on in turn. A link that has failed retries by
 * itself, so the feed takes the first host that returns. */

#include "applet/feed.h"

#include <assert.h>

#include "applet/hosts.h"
#include "client/cards.h"
#include "client/main-loop.h"
#include "client/ssh.h"
#include "client/summary.h"

#define UPDATE_MSEC 100      /* a burst of signals costs one pass over the checks in this time */
#define HEAD_START_MSEC 5000 /* before the next link; ssh has no time limit for a login that hangs */

/* The later, the better. */
typedef enum LinkState { LINK_STOPPED, LINK_FAILED, LINK_CONNECTING, LINK_NO_QUORUM, LINK_WELL } LinkState;

typedef struct Link {
        Feed *feed;
        char *where;
        ClientLoop *loop;    /* NULL: it is stopped */
        unsigned head_start; /* a timer; 0: it is over */
        bool connected;
} Link;

struct Feed {
        Board *board;
        const FeedObserver *observer;
        void *userdata;
        ClientWay way;
        Link links[HOSTS_MAX];
        size_t n_links;
        Link *used; /* it is never stopped */
        unsigned timer;
        Network network;
        bool live;
        bool reads_all_checks;
        bool is_unchosen;
};

static gboolean on_timer(void *userdata);

static void update_soon(Feed *feed) {
        if (feed->timer == 0)
                feed->timer = g_timeout_add(UPDATE_MSEC, on_timer, feed);
}

/* ---- one link ---- */

static Client *link_client(const Link *link) {
        return link->loop ? client_loop_client(link->loop) : NULL;
}

static const char *link_problem(const Link *link) {
        return link_client(link) ? client_problem(link_client(link)) : client_loop_error(link->loop);
}

static LinkState link_state(const Link *link) {
        const Client *client = link_client(link);

        if (!link->loop)
                return LINK_STOPPED;
        if (link_problem(link))
                return LINK_FAILED;
        if (!client || client_read_at(client) == 0)
                return LINK_CONNECTING;
        return client_node(client)->quorum ? LINK_WELL : LINK_NO_QUORUM;
}

/* Such a link is never stopped, because a new one would not wait before its next login. */
static bool link_is_denied(const Link *link) {
        return link_client(link) && client_is_denied(link_client(link));
}

static void link_configure(const Link *link) {
        if (!link_client(link))
                return;
        client_set_polling(link_client(link), link->feed->live && link == link->feed->used);
        if (link->feed->reads_all_checks)
                client_follow_all_checks(link_client(link));
        client_loop_wake(link->loop);
}

static void link_refresh(const Link *link) {
        if (link_client(link))
                client_refresh(link_client(link));
        if (link->loop)
                client_loop_wake(link->loop);
}

static void on_changed(void *userdata) {
        const Link *link = userdata;

        update_soon(link->feed);
}

static void on_idle(void *userdata) {
        Link *link = userdata;

        if (!link_client(link))
                update_soon(link->feed);
        else if (!link->connected) {
                link->connected = true;
                link_configure(link);
        }
}

static gboolean on_head_start_over(void *userdata) {
        Link *link = userdata;

        link->head_start = 0;
        update_soon(link->feed);
        return G_SOURCE_REMOVE;
}

static void link_start(Link *link) {
        static const ClientObserver client_observer = {
                .frugal = true, .with_cards = true, .changed = on_changed
        };
        const ClientOptions options = { .way = link->feed->way, .where = link->where, .on_desktop = true };

        link->connected = false;
        link->head_start = g_timeout_add(HEAD_START_MSEC, on_head_start_over, link);
        link->loop = client_loop_new(&options, &client_observer, on_idle, link);
        /* Input and drawing come first. A long list is read between frames. */
        client_loop_set_priority(link->loop, G_PRIORITY_DEFAULT_IDLE);
        update_soon(link->feed);
}

static void link_stop(Link *link) {
        if (link == link->feed->used)
                link->feed->observer->disconnecting(link->feed->userdata);
        link->loop = client_loop_free(link->loop);
        g_clear_handle_id(&link->head_start, g_source_remove);
}

/* ---- the choice of a link ---- */

/* The first link in that state, beginning with the one in use. NULL: there is none. */
static Link *find_link(Feed *feed, LinkState state) {
        for (size_t i = 0; i < feed->n_links; i++) {
                Link *link = &feed->links[((size_t) (feed->used - feed->links) + i) % feed->n_links];

                if (link_state(link) == state)
                        return link;
        }
        return NULL;
}

static void use_best_link(Feed *feed) {
        Link *before = feed->used, *best = find_link(feed, LINK_WELL) ?: find_link(feed, LINK_NO_QUORUM);

        if (!best || best == before)
                return;
        feed->observer->disconnecting(feed->userdata);
        feed->used = best;
        link_configure(before);
        link_configure(best);
}

static bool awaits_a_link(const Feed *feed) {
        for (const Link *link = feed->links; link < feed->links + feed->n_links; link++)
                if (link_state(link) == LINK_CONNECTING && link->head_start != 0)
                        return true;
        return false;
}

static void start_and_stop_links(Feed *feed) {
        Link *next = find_link(feed, LINK_STOPPED);

        if (link_state(feed->used) != LINK_WELL) {
                if (next && !awaits_a_link(feed))
                        link_start(next);
                return;
        }
        for (Link *link = feed->links; link < feed->links + feed->n_links; link++)
                if (link != feed->used && !link_is_denied(link))
                        link_stop(link);
}

/* ---- the board ---- */

/* The route and the error of ssh must agree. A working network may lack a default route, and ssh also calls
 * the network unreachable if it has tried the IPv6 address of a dead host last. A portal causes any
 * error. */
static DaemonAbsence absence_of(const Feed *feed) {
        if (feed->is_unchosen)
                return ABSENCE_UNCHOSEN;
        if (feed->network == NETWORK_ONLINE || feed->way != CLIENT_HOST)
                return ABSENCE_NO_ANSWER;
        if (feed->network == NETWORK_PORTAL)
                return ABSENCE_OFFLINE;
        for (const Link *link = feed->links; link < feed->links + feed->n_links; link++)
                if (!ssh_fits_offline(link_problem(link)))
                        return ABSENCE_NO_ANSWER;
        return ABSENCE_OFFLINE;
}

/* Every link has failed. */
static void list_failures(const Feed *feed, GString *hosts, GString *problems) {
        for (const Link *link = feed->links; link < feed->links + feed->n_links; link++) {
                const bool is_first = link == feed->links;

                g_string_append_printf(hosts, "%s%s", is_first ? "" : ", ", link->where ?: "");
                if (feed->n_links > 1)
                        g_string_append_printf(problems, "%s%s: ", is_first ? "" : "\n", link->where);
                g_string_append(problems, link_problem(link));
        }
}

static DaemonView view_of(const Client *client, const GPtrArray *no_checks) {
        DaemonView view = {
                .node = client_node(client),
                .peers = client_peers(client),
                .alerts = client_alerts(client),
                .summary = client_summary(client),
                .cards = client_cards(client),
                .now_realtime = client_time(client),
        };

        if (view.node && !view.node->initialized)
                view.checks = no_checks;
        else if (client_read_at(client) > 0) {
                view.checks = client_checks(client);
                view.is_excerpt = client_has_excerpt(client);
        }
        return view;
}

static void update_board(Feed *feed) {
        g_autoptr(GPtrArray) no_checks = g_ptr_array_new();
        g_autoptr(GString) hosts = g_string_new(NULL), problems = g_string_new(NULL);
        const Link *connecting = find_link(feed, LINK_CONNECTING);
        const Client *client = link_client(feed->used);
        DaemonView view = client ? view_of(client, no_checks) : (DaemonView){};

        if (link_state(feed->used) >= LINK_NO_QUORUM) {
                view.host = feed->used->where;
                feed->is_unchosen = false;
        } else if (connecting) {
                view.host = connecting->where;
                view.is_connecting = true;
        } else {
                list_failures(feed, hosts, problems);
                view.host = hosts->str;
                view.problem = problems->str;
                view.absence = absence_of(feed);
        }
        if (feed->way != CLIENT_HOST)
                view.host = NULL;
        board_update(feed->board, &view);
}

static gboolean on_timer(void *userdata) {
        Feed *feed = userdata;

        feed->timer = 0;
        use_best_link(feed);
        start_and_stop_links(feed);
        update_board(feed);
        feed->observer->updated(feed->userdata);
        return G_SOURCE_REMOVE;
}

/* ---- lifecycle ---- */

Feed *feed_new(Board *board, ClientWay way, const char *where, const FeedObserver *observer,
                void *userdata) {
        g_auto(GStrv) hosts = way == CLIENT_HOST ? hosts_split(where) : NULL;
        Feed *feed = g_new(Feed, 1);

        assert(hosts || way != CLIENT_HOST);

        *feed = (Feed){ board, observer, userdata, way, .used = feed->links };
        feed->n_links = hosts ? g_strv_length(hosts) : 1;
        assert(feed->n_links > 0);
        for (size_t i = 0; i < feed->n_links; i++)
                feed->links[i] = (Link){ feed, g_strdup(hosts ? hosts[i] : where) };
        link_start(feed->used);
        return feed;
}

Feed *feed_free(Feed *feed) {
        if (!feed)
                return NULL;

        for (Link *link = feed->links; link < feed->links + feed->n_links; link++) {
                link_stop(link);
                g_free(link->where);
        }
        g_clear_handle_id(&feed->timer, g_source_remove);
        g_free(feed);
        return NULL;
}

/* ---- steps ---- */

Client *feed_client(Feed *feed) {
        client_loop_wake(feed->used->loop);
        return link_client(feed->used);
}

void feed_set_live(Feed *feed, bool live) {
        feed->live = live;
        link_configure(feed->used);
}

void feed_read_all_checks(Feed *feed) {
        feed->reads_all_checks = true;
        link_configure(feed->used);
}

void feed_refresh(Feed *feed) {
        for (const Link *link = feed->links; link < feed->links + feed->n_links; link++)
                if (link == feed->used || link_state(feed->used) != LINK_WELL)
                        link_refresh(link);
}

void feed_set_network(Feed *feed, Network network) {
        feed->network = network;
        update_soon(feed);
}

void feed_set_unchosen(Feed *feed) {
        feed->is_unchosen = true;
}

void feed_wake(Feed *feed, bool has_slept) {
        for (Link *link = feed->links; link < feed->links + feed->n_links; link++) {
                if (!link->loop || link_is_denied(link))
                        continue;
                if (has_slept) { /* the connection may be dead */
                        link_stop(link);
                        link_start(link);
                } else if (link_state(link) == LINK_FAILED)
                        link_refresh(link);
        }
}
