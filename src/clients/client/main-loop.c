/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/main-loop.h"

#include <assert.h>

#define CONNECT_RETRY_USEC (2 * USEC_PER_SEC) /* until the first connection; then the client retries */

struct ClientLoop {
        GSource source; /* must be first */
        ClientOptions options;
        const ClientObserver *observer;
        void (*idle)(void *userdata);
        void *userdata;
        sd_event *event;
        Client *client;
        char *error;
};

static void connect_first(ClientLoop *loop) {
        _cleanup_(client_error_done) ClientError error = {};
        int r;

        g_clear_pointer(&loop->error, g_free);
        r = loop->event ? 0 : sd_event_new(&loop->event);
        if (r >= 0)
                r = client_new(&loop->options, loop->event, &loop->client, &error);
        if (r < 0) {
                loop->error = g_strdup(error.text ?: g_strerror(-r));
                return;
        }

        (void) g_source_add_unix_fd(&loop->source, sd_event_get_fd(loop->event), G_IO_IN);
        client_follow(loop->client, loop->observer, loop->userdata);
}

static gboolean dispatch(GSource *source, GSourceFunc callback, void *userdata) {
        ClientLoop *loop = (ClientLoop *) source;

        g_source_set_ready_time(source, -1);
        if (!loop->client)
                connect_first(loop);

        if (!loop->client)
                g_source_set_ready_time(source, g_get_monotonic_time() + (gint64) CONNECT_RETRY_USEC);
        else if (sd_event_run(loop->event, /* usec= */ 0) > 0) {
                client_loop_wake(loop);
                return G_SOURCE_CONTINUE;
        }
        if (loop->idle)
                loop->idle(loop->userdata);
        return G_SOURCE_CONTINUE;
}

ClientLoop *client_loop_new(const ClientOptions *options, const ClientObserver *observer,
                void (*idle)(void *userdata), void *userdata) {
        static GSourceFuncs functions = { .dispatch = dispatch };
        ClientLoop *loop = (ClientLoop *) g_source_new(&functions, sizeof(ClientLoop));

        assert(options);
        assert(observer);

        loop->options = *options;
        loop->observer = observer;
        loop->idle = idle;
        loop->userdata = userdata;
        (void) g_source_attach(&loop->source, /* context= */ NULL);
        client_loop_wake(loop);
        return loop;
}

ClientLoop *client_loop_free(ClientLoop *loop) {
        if (!loop)
                return NULL;

        (void) client_free(loop->client);
        g_source_destroy(&loop->source);
        (void) sd_event_unref(loop->event);
        g_free(loop->error);
        g_source_unref(&loop->source);
        return NULL;
}

void client_loop_connect(ClientLoop *loop) {
        if (loop->client && !client_problem(loop->client))
                return;
        if (loop->client)
                client_reconnect(loop->client);
        else
                connect_first(loop);
        if (loop->client)
                client_loop_wake(loop);
}

void client_loop_wake(ClientLoop *loop) {
        g_source_set_ready_time(&loop->source, 0);
}

void client_loop_set_priority(ClientLoop *loop, int priority) {
        g_source_set_priority(&loop->source, priority);
}

Client *client_loop_client(const ClientLoop *loop) {
        return loop->client;
}

const char *client_loop_error(const ClientLoop *loop) {
        return loop->error;
}
