/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/server.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <libsoup/soup.h>

#include "base/names.h"
#include "client/client.h"
#include "http/metrics.h"

#define CALL_TIMEOUT_USEC (5 * USEC_PER_SEC)

struct Server {
        SoupServer *soup;
        GSocketService *listener;
        unsigned n_connections;
        GPtrArray *waiting; /* of SoupServerMessage, waiting for the thread */
        bool asking;        /* the thread runs */
};

/* ---- querying the daemon in a thread ---- */

typedef struct Page {
        SoupStatus status;
        GBytes *text;
} Page;

static void page_free(void *data) {
        Page *page = data;

        g_bytes_unref(page->text);
        g_free(page);
}

static int read_lists(Client *client, GPtrArray *lists[static 3], ClientError *reterr) {
        static const char *const methods_of[] = { "ListPeers", "ListChecks", "ListAlerts" };

        for (size_t i = 0; i < G_N_ELEMENTS(methods_of); i++) {
                int r = client_read(client, methods_of[i], &lists[i], reterr);

                if (r < 0)
                        return r;
        }
        return 0;
}

static char *read_metrics(ClientError *reterr) {
        const char *socket = getenv(ENV_SOCKET);
        const ClientOptions options = {
                .way = socket && *socket ? CLIENT_CHOOSE : CLIENT_SYSTEM,
                .timeout_usec = CALL_TIMEOUT_USEC,
        };
        _cleanup_(client_freep) Client *client = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        GPtrArray *lists[3] = {};
        char *text = NULL;

        if (client_new(&options, /* event= */ NULL, &client, reterr) < 0 ||
                        client_read_node(client, &node, reterr) < 0)
                return NULL;
        if (!node->initialized || read_lists(client, lists, reterr) >= 0)
                text = metrics_text(&(Metrics){
                                .node = node, .peers = lists[0], .checks = lists[1], .alerts = lists[2] });
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
                g_clear_pointer(&lists[i], g_ptr_array_unref);
        return text;
}

static void ask_daemon(GTask *task, gpointer source, gpointer data, GCancellable *cancellable) {
        _cleanup_(client_error_done) ClientError error = {};
        Page *page = g_new0(Page, 1);
        char *text = read_metrics(&error);

        page->status = text ? SOUP_STATUS_OK : SOUP_STATUS_SERVICE_UNAVAILABLE;
        if (!text)
                text = g_strconcat(error.text, "\n", NULL);
        page->text = g_bytes_new_take(text, strlen(text));
        g_task_return_pointer(task, page, page_free);
}

/* ---- answers ---- */

/* text: static */
static void answer(SoupServerMessage *message, SoupStatus status, const char *type, const char *text) {
        soup_server_message_set_status(message, status, /* reason_phrase= */ NULL);
        soup_server_message_set_response(message, type, SOUP_MEMORY_STATIC, text, strlen(text));
}

/* All responses share one buffer, because a page can have 10 MB and clients may read slowly. */
static void answer_page(SoupServerMessage *message, const Page *page) {
        answer(message, page->status,
                        page->status == SOUP_STATUS_OK ? METRICS_CONTENT_TYPE : "text/plain; charset=utf-8",
                        "");
        soup_message_body_append_bytes(soup_server_message_get_response_body(message), page->text);
}

static void on_page(GObject *source, GAsyncResult *result, gpointer userdata) {
        Page *page = g_task_propagate_pointer(G_TASK(result), /* error= */ NULL);
        Server *server = userdata;
        g_autoptr(GPtrArray) waiting = server->waiting;

        server->waiting = g_ptr_array_new_with_free_func(g_object_unref);
        server->asking = false;
        for (unsigned i = 0; i < waiting->len; i++) {
                SoupServerMessage *message = g_ptr_array_index(waiting, i);

                answer_page(message, page);
                soup_server_message_unpause(message);
        }
        page_free(page);
}

/* The client may disconnect before its response is ready. */
static void on_finished(SoupServerMessage *message, gpointer userdata) {
        Server *server = userdata;

        (void) g_ptr_array_remove(server->waiting, message);
}

static void serve_metrics(Server *server, SoupServerMessage *message) {
        g_autoptr(GTask) task = NULL;

        soup_server_message_pause(message);
        g_ptr_array_add(server->waiting, g_object_ref(message));
        (void) g_signal_connect(message, "finished", G_CALLBACK(on_finished), server);
        if (server->asking)
                return;
        server->asking = true;
        task = g_task_new(/* source_object= */ NULL, /* cancellable= */ NULL, on_page, server);
        g_task_run_in_thread(task, ask_daemon);
}

static bool has_body(SoupServerMessage *message) {
        SoupMessageHeaders *headers = soup_server_message_get_request_headers(message);

        return soup_message_headers_get_encoding(headers) == SOUP_ENCODING_CHUNKED ||
               soup_message_headers_get_content_length(headers) > 0;
}

/* An early handler, so that a request body is rejected before it is read. */
static void on_request(SoupServer *soup, SoupServerMessage *message, const char *path, GHashTable *query,
                gpointer userdata) {
        const char *method = soup_server_message_get_method(message);

        if (has_body(message)) {
                soup_message_body_set_accumulate(soup_server_message_get_request_body(message), FALSE);
                soup_message_headers_replace(
                                soup_server_message_get_response_headers(message), "Connection", "close");
                answer(message, SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE, "text/plain",
                                "Requests must not have a body.\n");
        } else if (strcmp(path, "/metrics") != 0)
                answer(message, SOUP_STATUS_NOT_FOUND, "text/plain", "Not found. Use /metrics.\n");
        else if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0) {
                soup_message_headers_replace(
                                soup_server_message_get_response_headers(message), "Allow", "GET, HEAD");
                answer(message, SOUP_STATUS_METHOD_NOT_ALLOWED, "text/plain",
                                "Method not allowed. Use GET or HEAD.\n");
        } else
                serve_metrics(userdata, message);
}

/* ---- connections ---- */

typedef struct Connection {
        Server *server;
        GSocket *socket;
        unsigned timer;
} Connection;

static gboolean on_deadline(gpointer userdata) {
        Connection *accepted = userdata;

        accepted->timer = 0;
        (void) g_socket_shutdown(accepted->socket, TRUE, TRUE, /* error= */ NULL);
        return G_SOURCE_REMOVE;
}

static void on_gone(gpointer userdata, GObject *connection) {
        Connection *accepted = userdata;

        accepted->server->n_connections--;
        if (accepted->timer != 0)
                (void) g_source_remove(accepted->timer);
        g_object_unref(accepted->socket);
        g_free(accepted);
}

static gboolean on_connection(GSocketService *listener, GSocketConnection *connection, GObject *source,
                gpointer userdata) {
        g_autoptr(GSocketAddress) local =
                        g_socket_connection_get_local_address(connection, /* error= */ NULL);
        g_autoptr(GSocketAddress) remote =
                        g_socket_connection_get_remote_address(connection, /* error= */ NULL);
        Server *server = userdata;
        Connection *accepted;

        /* GLib closes a connection that gets no reference. */
        if (server->n_connections >= HTTP_CONNECTIONS_MAX)
                return TRUE;
        accepted = g_new0(Connection, 1);
        accepted->server = server;
        accepted->socket = g_object_ref(g_socket_connection_get_socket(connection));
        accepted->timer = g_timeout_add_seconds(HTTP_CONNECTION_SEC, on_deadline, accepted);
        server->n_connections++;
        g_object_weak_ref(G_OBJECT(connection), on_gone, accepted);

        (void) soup_server_accept_iostream(
                        server->soup, G_IO_STREAM(connection), local, remote, /* error= */ NULL);
        return TRUE;
}

int server_listen(Server *server, int fd) {
        g_autoptr(GSocket) socket = g_socket_new_from_fd(fd, /* error= */ NULL);

        assert(server);

        if (!socket)
                return -ENOTSOCK;
        return g_socket_listener_add_socket(G_SOCKET_LISTENER(server->listener), socket,
                               /* source_object= */ NULL,
                               /* error= */ NULL)
                               ? 0
                               : -EINVAL;
}

/* ---- lifecycle ---- */

Server *server_new(void) {
        Server *server = g_new0(Server, 1);

        server->soup = soup_server_new("server-header", "quptime-http", NULL);
        server->waiting = g_ptr_array_new_with_free_func(g_object_unref);
        server->listener = g_socket_service_new();
        soup_server_add_early_handler(
                        server->soup, /* path= */ NULL, on_request, server, /* destroy= */ NULL);
        (void) g_signal_connect(server->listener, "incoming", G_CALLBACK(on_connection), server);
        return server;
}

Server *server_free(Server *server) {
        if (!server)
                return NULL;

        g_socket_service_stop(server->listener);
        g_socket_listener_close(G_SOCKET_LISTENER(server->listener));
        g_object_unref(server->listener);
        soup_server_disconnect(server->soup);
        g_object_unref(server->soup);
        g_ptr_array_unref(server->waiting);
        g_free(server);
        return NULL;
}
