/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/request.h"

#include <assert.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>

#include "base/usec.h"
#include "http/metered-stream.h"

#define SWEEP_MSEC 250
#define ACCEPTS_PER_TURN 16
#define LARGE_RESPONSE_BYTES (64 * 1024) /* smaller ones cannot add up to POOL_RESPONSES_MAX_BYTES */
#define REQUEST_KEY "quptime-request"
#define TOO_LARGE_TEXT "The request is larger than 16 MiB.\n"

typedef enum Phase {
        PHASE_HEAD,
        PHASE_BODY,
        PHASE_WAITING,      /* for the daemon */
        PHASE_WAITING_LONG, /* likewise; its own group, so that a flood of short requests displaces none */
        PHASE_DELAYED,      /* see request_respond_late() */
        PHASE_RESPONSE,
        PHASE_DROPPED /* libsoup has yet to notice */
} Phase;

typedef enum Place { BEFORE_QUERY, IN_QUERY, AFTER_FIRST_LINE } Place;

struct Request {
        RequestPool *pool; /* NULL: dropped */
        GList pool_link;
        GQueue *queue; /* see request_wait() */
        GList queue_link;

        GSocketConnection *connection;
        Handshake *handshake;       /* until libsoup gets the stream */
        GIOStream *stream;          /* from then on: the connection, or TLS over it */
        SoupServerMessage *message; /* weak; NULL until the head has arrived */
        uint64_t origin;            /* an IPv4 address, or the /64 of an IPv6 address */
        Phase phase;
        usec_t deadline_usec;
        bool paused;

        size_t n_read;
        Place place;            /* of the next byte */
        GString *head;          /* NULL once it is complete */
        char *query;            /* NULL: none */
        GHashTable *parameters; /* likewise */
        char body[2 * REQUEST_BODY_KEPT_BYTES];
        size_t body_size;
        GString *start;
        GBytes *response;
        SoupMessageHeaders *early_headers; /* of the response; NULL unless "100 Continue" comes first */
};

struct RequestPool {
        unsigned capacity;
        const RequestHandler *handler;
        void *userdata;
        SoupServer *soup;
        Handshakes *handshakes; /* NULL: only plain HTTP */
        GPtrArray *sources;     /* of GSource: one for each listening socket */
        GQueue requests;        /* oldest first */
        unsigned sweep_timer;
};

/* ---- phases ---- */

static void enter(Request *request, Phase phase, unsigned seconds) {
        request->phase = phase;
        request->deadline_usec = (usec_t) g_get_monotonic_time() + seconds * USEC_PER_SEC;
}

static void leave_queue(Request *request) {
        if (request->queue)
                g_queue_unlink(request->queue, &request->queue_link);
        request->queue = NULL;
}

static void abandon(Request *request) {
        const RequestPool *pool = request->pool;

        if (!request->queue)
                return;
        leave_queue(request);
        if (pool->handler->abandoned)
                pool->handler->abandoned(pool->userdata);
}

static void leave_pool(Request *request) {
        abandon(request);
        if (request->pool)
                g_queue_unlink(&request->pool->requests, &request->pool_link);
        request->pool = NULL;
}

static void set_paused(Request *request, bool paused) {
        if (request->paused == paused || !request->message)
                return;
        request->paused = paused;
        if (paused)
                soup_server_message_pause(request->message);
        else
                soup_server_message_unpause(request->message);
}

/* libsoup writes the head and the body of a response apart. While the socket is corked, the kernel sends
 * only full packets, so the head needs none of its own. A UNIX socket has no such option. */
static void set_corked(const Request *request, bool corked) {
        (void) g_socket_set_option(g_socket_connection_get_socket(request->connection), IPPROTO_TCP,
                        TCP_CORK, corked, /* error= */ NULL);
}

static void begin_response(Request *request) {
        enter(request, PHASE_RESPONSE, REQUEST_PHASE_SEC);
        set_corked(request, true);
        set_paused(request, false);
}

static const char *error_type(const RequestHandler *handler) {
        return handler->problem ? CONTENT_TYPE_PROBLEM : CONTENT_TYPE_TEXT;
}

static char *error_body(const RequestHandler *handler, unsigned status, const char *text) {
        return handler->problem ? handler->problem(status, text) : g_strdup(text);
}

/* libsoup would respond only after it has read the whole request. */
static void send_error(const Request *request, unsigned status, const char *text) {
        const RequestHandler *handler = request->pool->handler;
        GPollableOutputStream *output =
                        G_POLLABLE_OUTPUT_STREAM(g_io_stream_get_output_stream(request->stream));
        g_autofree char *body = error_body(handler, status, text);
        g_autofree char *response = g_strdup_printf("HTTP/1.1 %u %s\r\nContent-Type: %s\r\nContent-Length: "
                                                    "%zu\r\n%sConnection: close\r\n\r\n%s",
                        status, soup_status_get_phrase(status), error_type(handler), strlen(body),
                        status == SOUP_STATUS_SERVICE_UNAVAILABLE ? "Retry-After: 1\r\n" : "", body);

        (void) g_pollable_output_stream_write_nonblocking(output, response, strlen(response),
                        /* cancellable= */ NULL, /* error= */ NULL);
}

static void request_free(Request *request);

/* Ends the connection. If libsoup has the request, it is freed in a later turn of the main loop. */
static void drop(Request *request, unsigned status, const char *text) {
        GSocket *socket = g_socket_connection_get_socket(request->connection);

        if (request->handshake)
                return request_free(request);
        if (request->phase != PHASE_RESPONSE && request->n_read > 0)
                send_error(request, status, text);
        (void) g_socket_shutdown(
                        socket, /* shutdown_read= */ TRUE, /* shutdown_write= */ TRUE, /* error= */ NULL);
        leave_pool(request);
        request->phase = PHASE_DROPPED;
        set_paused(request, false);
}

static void drop_for_room(Request *request) {
        drop(request, SOUP_STATUS_SERVICE_UNAVAILABLE, "There are too many connections. Try again later.\n");
}

static void respond_timed_out(Request *request) {
        const RequestHandler *handler = request->pool->handler;
        char *text = error_body(handler, SOUP_STATUS_SERVICE_UNAVAILABLE,
                        "The daemon did not respond in time. Try again later.\n");
        g_autoptr(GBytes) body = g_bytes_new_take(text, strlen(text));

        abandon(request);
        request_set_header(request, "Retry-After", "1");
        request_respond(request, SOUP_STATUS_SERVICE_UNAVAILABLE, error_type(handler), body);
}

static void expire(Request *request) {
        if (request->phase == PHASE_DELAYED)
                begin_response(request);
        else if (request->phase == PHASE_WAITING || request->phase == PHASE_WAITING_LONG)
                respond_timed_out(request);
        else
                drop(request, SOUP_STATUS_REQUEST_TIMEOUT, "The request did not arrive in time.\n");
}

/* libsoup does not read while a request waits, so it does not notice that. */
static bool has_client_left(const Request *request) {
        struct pollfd watch = {
                .fd = g_socket_get_fd(g_socket_connection_get_socket(request->connection)),
                .events = POLLRDHUP,
        };

        return poll(&watch, 1, /* timeout= */ 0) > 0;
}

static gboolean on_sweep(void *userdata) {
        RequestPool *pool = userdata;
        const usec_t now = (usec_t) g_get_monotonic_time();

        for (GList *link = pool->requests.head, *next; link; link = next) {
                Request *request = link->data;

                next = link->next;
                if (request->deadline_usec <= now)
                        expire(request);
                else if (request->phase == PHASE_WAITING_LONG && has_client_left(request))
                        drop(request, SOUP_STATUS_BAD_REQUEST,
                                        "Keep the connection open until the response has arrived.\n");
        }
        if (pool->requests.length > 0)
                return G_SOURCE_CONTINUE;
        pool->sweep_timer = 0;
        return G_SOURCE_REMOVE;
}

/* ---- room ---- */

static guint group_hash(const void *p) {
        const Request *request = p;

        return (guint) (request->origin ^ request->origin >> 32) + request->phase;
}

static gboolean group_equal(const void *p, const void *q) {
        const Request *a = p, *b = q;

        return a->origin == b->origin && a->phase == b->phase;
}

static Request *oldest_of_largest_group(const RequestPool *pool) {
        g_autoptr(GHashTable) sizes = g_hash_table_new(group_hash, group_equal);
        Request *oldest = NULL;
        unsigned largest = 0;

        for (GList *link = pool->requests.tail; link; link = link->prev) {
                const unsigned size = GPOINTER_TO_UINT(g_hash_table_lookup(sizes, link->data)) + 1;

                (void) g_hash_table_insert(sizes, link->data, GUINT_TO_POINTER(size));
                if (size >= largest) {
                        largest = size;
                        oldest = link->data;
                }
        }
        return oldest;
}

/* Each slow reader may hold another version of a large response. The newest versions stay. */
static void limit_responses(RequestPool *pool, GBytes *newest) {
        g_autoptr(GHashTable) kept = g_hash_table_new(g_direct_hash, g_direct_equal);
        size_t total = g_bytes_get_size(newest);

        (void) g_hash_table_add(kept, newest);
        for (GList *link = pool->requests.tail, *previous; link; link = previous) {
                Request *request = link->data;

                previous = link->prev;
                if (!request->response || g_hash_table_contains(kept, request->response))
                        continue;
                total += g_bytes_get_size(request->response);
                if (total > POOL_RESPONSES_MAX_BYTES)
                        drop_for_room(request);
                else
                        (void) g_hash_table_add(kept, request->response);
        }
}

/* ---- reading ---- */

/* The size of the head without its empty line, or 0 if that has not arrived. */
static size_t head_size(const GString *head, size_t from) {
        for (size_t i = from; i < head->len; i++) {
                const char *rest = head->str + i;

                if (*rest == '\n' && (rest[1] == '\n' || (rest[1] == '\r' && rest[2] == '\n')))
                        return i + 1;
        }
        return 0;
}

/* A proxy may resolve these after decoding the path, and libsoup does it before. The two would then disagree
 * about what is asked for. */
static bool has_dot_segment(const char *target) {
        size_t n_dots = 0, n_others = 0;

        for (const char *p = target;; p++) {
                const bool is_end = !*p || *p == '?' || *p == '#';
                char c = *p;

                if (c == '%' && g_ascii_isxdigit(p[1]) && g_ascii_isxdigit(p[2])) {
                        c = (char) (16 * g_ascii_xdigit_value(p[1]) + g_ascii_xdigit_value(p[2]));
                        p += 2;
                }
                if (!is_end && c != '/') {
                        n_dots += c == '.';
                        n_others += c != '.';
                        continue;
                }
                if (n_others == 0 && (n_dots == 1 || n_dots == 2))
                        return true;
                if (is_end)
                        return false;
                n_dots = n_others = 0;
        }
}

/* Jobs send "?msg=95%" without encoding it. NULL: the target has no query. */
static char *query_of(const char *target) {
        const char *p = target + strcspn(target, "?#");
        g_autoptr(GString) query = g_string_new(NULL);

        if (*p != '?')
                return NULL;
        for (p++; *p && *p != '#'; p++) {
                g_string_append_c(query, *p);
                if (*p == '%' && !(g_ascii_isxdigit(p[1]) && g_ascii_isxdigit(p[2])))
                        g_string_append(query, "25");
        }
        return g_strdup(query->str);
}

/* libsoup would reject such a query, so it gets none of its percent signs. */
static void hide_percent_signs(Request *request, char *bytes, size_t n) {
        const size_t n_before = request->n_read - n;

        for (size_t i = 0; i < n && request->place != AFTER_FIRST_LINE; i++)
                if (bytes[i] == '\n' && n_before + i >= strlen("\r\n")) /* an empty line may come first */
                        request->place = AFTER_FIRST_LINE;
                else if (bytes[i] == '?')
                        request->place = IN_QUERY;
                else if (bytes[i] == '%' && request->place == IN_QUERY)
                        bytes[i] = '_';
}

/* Takes the query. Returns why the head is refused, or NULL. */
static const char *take_head(Request *request, const char *head, size_t size) {
        g_autoptr(SoupMessageHeaders) headers = soup_message_headers_new(SOUP_MESSAGE_HEADERS_REQUEST);
        g_autofree char *target = NULL;

        /* libsoup 3.2 rejects an unknown encoding of the body too, but leaks the path of the request. */
        if (soup_headers_parse_request(head, (int) size, headers, /* req_method= */ NULL, &target,
                            /* ver= */ NULL) != SOUP_STATUS_OK ||
                        soup_message_headers_get_encoding(headers) == SOUP_ENCODING_UNRECOGNIZED ||
                        strpbrk(target, "\t\r")) /* which libsoup would delete from a segment */
                return "This is not a valid HTTP/1 request.\n";
        request->query = query_of(target);
        request->parameters = request->query ? soup_form_decode(request->query) : NULL;
        return has_dot_segment(target) ? "The path has a segment \".\" or \"..\".\n" : NULL;
}

static void read_head(Request *request, char *bytes, size_t n) {
        GString *head = request->head;
        const size_t from = head->len - MIN(head->len, strlen("\n\r"));
        const char *fault;
        size_t size;

        g_string_append_len(head, bytes, (gssize) n);
        hide_percent_signs(request, bytes, n);
        size = head_size(head, from);
        if ((size ?: head->len) > REQUEST_HEAD_MAX_BYTES)
                drop(request, 431, "The request line and headers are larger than 32 KiB.\n");
        else if (size > 0 && (fault = take_head(request, head->str, size)))
                drop(request, SOUP_STATUS_BAD_REQUEST, fault);
        if (size > 0)
                (void) g_string_free(g_steal_pointer(&request->head), /* free_segment= */ TRUE);
}

static bool on_read(void *userdata, char *bytes, size_t n) {
        Request *request = userdata;

        if (request->phase == PHASE_DROPPED)
                return false;
        request->n_read += n;
        if (request->head)
                read_head(request, bytes, n);
        else if (request->n_read > REQUEST_MAX_BYTES)
                drop(request, SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE, TOO_LARGE_TEXT);
        return request->phase != PHASE_DROPPED;
}

static void on_chunk(SoupServerMessage *message, GBytes *chunk, void *userdata) {
        Request *request = userdata;
        char *end = request->body + REQUEST_BODY_KEPT_BYTES;
        size_t size;
        const char *data = g_bytes_get_data(chunk, &size);
        const size_t n_first = MIN(size, sizeof request->body - request->body_size);
        const size_t n_last = MIN(size - n_first, (size_t) REQUEST_BODY_KEPT_BYTES);
        size_t start_max;

        if (size == 0 || !request->pool)
                return;
        start_max = request->pool->handler->body_start_bytes ?: REQUEST_BODY_START_BYTES;
        g_string_append_len(request->start, data, (gssize) MIN(size, start_max - request->start->len));
        memcpy(request->body + request->body_size, data, n_first);
        request->body_size += n_first;
        if (n_last == 0)
                return;
        memmove(end, end + n_last, REQUEST_BODY_KEPT_BYTES - n_last);
        memcpy(end + REQUEST_BODY_KEPT_BYTES - n_last, data + size - n_last, n_last);
}

static Request *request_of(SoupServerMessage *message) {
        return g_object_get_data(G_OBJECT(soup_server_message_get_remote_address(message)), REQUEST_KEY);
}

/* Also runs for requests that libsoup rejects by itself, whose bodies it would collect. */
static void on_head(SoupServerMessage *message, void *userdata) {
        SoupMessageHeaders *headers = soup_server_message_get_request_headers(message);
        Request *request = userdata;

        soup_message_body_set_accumulate(soup_server_message_get_request_body(message), FALSE);
        soup_message_headers_remove(headers, "Range"); /* libsoup would copy the response */
        if (request->phase == PHASE_DROPPED)
                return;
        enter(request, PHASE_BODY, REQUEST_PHASE_SEC);
        if (soup_message_headers_get_content_length(headers) > REQUEST_MAX_BYTES)
                drop(request, SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE, TOO_LARGE_TEXT);
}

static void copy_header(const char *name, const char *value, void *to) {
        soup_message_headers_replace(to, name, value);
}

/* libsoup sends the headers that the response has so far with "100 Continue", and then clears them. */
static void on_continued(SoupServerMessage *message, void *userdata) {
        Request *request = userdata;

        request->early_headers =
                        request->early_headers ?: soup_message_headers_new(SOUP_MESSAGE_HEADERS_RESPONSE);
        soup_message_headers_foreach(soup_server_message_get_response_headers(message), copy_header,
                        request->early_headers);
}

static void on_begin(SoupServer *soup, SoupServerMessage *message, const char *path, GHashTable *query,
                void *userdata) {
        RequestPool *pool = userdata;
        Request *request = request_of(message);

        if (request->phase != PHASE_DROPPED)
                pool->handler->begin(pool->userdata, request);
}

static void on_serve(SoupServer *soup, SoupServerMessage *message, const char *path, GHashTable *query,
                void *userdata) {
        RequestPool *pool = userdata;
        Request *request = request_of(message);

        if (request->early_headers)
                soup_message_headers_foreach(request->early_headers, copy_header,
                                soup_server_message_get_response_headers(message));
        if (request->phase != PHASE_DROPPED)
                pool->handler->serve(pool->userdata, request);
}

/* ---- connections ---- */

static void on_started(SoupServer *soup, SoupServerMessage *message, void *userdata) {
        Request *request = request_of(message);

        g_set_weak_pointer(&request->message, message);
        request_set_header(request, "Connection", "close");
        request_set_header(request, "X-Content-Type-Options", "nosniff");
        (void) g_signal_connect_after(message, "got-headers", G_CALLBACK(on_head), request);
        (void) g_signal_connect(message, "got-chunk", G_CALLBACK(on_chunk), request);
        (void) g_signal_connect(message, "wrote-informational", G_CALLBACK(on_continued), request);
}

static void request_free(Request *request) {
        leave_pool(request);
        if (request->message)
                (void) g_signal_handlers_disconnect_by_data(request->message, request);
        g_clear_weak_pointer(&request->message);
        (void) handshake_free(request->handshake);
        g_clear_object(&request->stream);
        /* If the client has sent more than its request, closing discards what is still corked. */
        if (request->phase == PHASE_RESPONSE)
                set_corked(request, false);
        (void) g_io_stream_close(
                        G_IO_STREAM(request->connection), /* cancellable= */ NULL, /* error= */ NULL);
        g_object_unref(request->connection);
        if (request->head)
                (void) g_string_free(request->head, /* free_segment= */ TRUE);
        (void) g_string_free(request->start, /* free_segment= */ TRUE);
        g_free(request->query);
        g_clear_pointer(&request->parameters, g_hash_table_unref);
        g_clear_pointer(&request->response, g_bytes_unref);
        g_clear_pointer(&request->early_headers, soup_message_headers_unref);
        g_free(request);
}

/* libsoup has released the connection. */
static void on_gone(void *request, GObject *stream) {
        request_free(request);
}

static uint64_t origin_of(GSocket *socket) {
        static const uint8_t mapped_ipv4[12] = { [10] = 0xff, [11] = 0xff };
        g_autoptr(GSocketAddress) remote = g_socket_get_remote_address(socket, /* error= */ NULL);
        GInetAddress *address;
        const uint8_t *bytes;
        uint64_t origin = 0;

        if (!G_IS_INET_SOCKET_ADDRESS(remote))
                return 0;
        address = g_inet_socket_address_get_address(G_INET_SOCKET_ADDRESS(remote));
        bytes = g_inet_address_to_bytes(address);
        if (g_inet_address_get_family(address) == G_SOCKET_FAMILY_IPV4)
                memcpy(&origin, bytes, 4);
        else if (memcmp(bytes, mapped_ipv4, sizeof mapped_ipv4) == 0)
                memcpy(&origin, bytes + sizeof mapped_ipv4, 4);
        else
                memcpy(&origin, bytes, sizeof origin);
        return origin;
}

static void begin_http(Request *request, GIOStream *base) {
        /* libsoup needs IP addresses even for a UNIX socket. This one also leads back to the request. */
        g_autoptr(GInetAddress) loopback = g_inet_address_new_loopback(G_SOCKET_FAMILY_IPV4);
        g_autoptr(GSocketAddress) address = g_inet_socket_address_new(loopback, /* port= */ 0);
        g_autoptr(GInputStream) input =
                        metered_stream_new(g_io_stream_get_input_stream(base), on_read, request);
        g_autoptr(GIOStream) stream = g_simple_io_stream_new(input, g_io_stream_get_output_stream(base));

        request->stream = g_object_ref(base);
        request->handshake = handshake_free(request->handshake);
        g_object_weak_ref(G_OBJECT(stream), on_gone, request);
        g_object_set_data(G_OBJECT(address), REQUEST_KEY, request);
        (void) soup_server_accept_iostream(request->pool->soup, stream, address, address, /* error= */ NULL);
}

static void on_handshake(void *request, GIOStream *stream) {
        if (stream)
                begin_http(request, stream);
        else
                request_free(request);
}

static void add_connection(RequestPool *pool, GSocket *socket) {
        Request *request = g_new0(Request, 1);

        if (pool->requests.length >= pool->capacity)
                drop_for_room(oldest_of_largest_group(pool));
        if (pool->sweep_timer == 0)
                pool->sweep_timer = g_timeout_add(SWEEP_MSEC, on_sweep, pool);

        request->pool = pool;
        request->pool_link.data = request->queue_link.data = request;
        request->connection = g_socket_connection_factory_create_connection(socket);
        request->head = g_string_new(NULL);
        request->start = g_string_new(NULL);
        request->origin = origin_of(socket);
        enter(request, PHASE_HEAD, REQUEST_HEAD_SEC);
        g_queue_push_tail_link(&pool->requests, &request->pool_link);

        if (pool->handshakes)
                request->handshake =
                                handshake_new(pool->handshakes, request->connection, on_handshake, request);
        else
                begin_http(request, G_IO_STREAM(request->connection));
}

static gboolean on_connections(GSocket *listener, GIOCondition condition, void *userdata) {
        for (unsigned i = 0; i < ACCEPTS_PER_TURN; i++) {
                g_autoptr(GSocket) socket =
                                g_socket_accept(listener, /* cancellable= */ NULL, /* error= */ NULL);

                if (!socket)
                        break;
                add_connection(userdata, socket);
        }
        return G_SOURCE_CONTINUE;
}

/* ---- the pool ---- */

static void source_free(void *source) {
        g_source_destroy(source);
        g_source_unref(source);
}

RequestPool *request_pool_new(unsigned capacity, const RequestHandler *handler, void *userdata) {
        RequestPool *pool = g_new0(RequestPool, 1);

        assert(capacity > 0);
        assert(handler);

        pool->capacity = capacity;
        pool->handler = handler;
        pool->userdata = userdata;
        pool->sources = g_ptr_array_new_with_free_func(source_free);
        pool->soup = soup_server_new("server-header", "quptime-http", "raw-paths", TRUE, NULL);
        soup_server_add_early_handler(pool->soup, /* path= */ NULL, on_begin, pool, /* destroy= */ NULL);
        soup_server_add_handler(pool->soup, /* path= */ NULL, on_serve, pool, /* destroy= */ NULL);
        (void) g_signal_connect(pool->soup, "request-started", G_CALLBACK(on_started), pool);
        return pool;
}

RequestPool *request_pool_free(RequestPool *pool) {
        if (!pool)
                return NULL;

        g_ptr_array_unref(pool->sources);
        g_clear_handle_id(&pool->sweep_timer, g_source_remove);
        while (pool->requests.head) {
                Request *request = pool->requests.head->data;

                assert(request->pool == pool);
                drop(request, SOUP_STATUS_SERVICE_UNAVAILABLE, "The server is stopping. Try again later.\n");
        }
        soup_server_disconnect(pool->soup);
        g_object_unref(pool->soup);
        g_free(pool);
        return NULL;
}

void request_pool_accept_tls(RequestPool *pool, Handshakes *handshakes) {
        pool->handshakes = handshakes;
}

int request_pool_listen(RequestPool *pool, int fd) {
        g_autoptr(GSocket) listener = g_socket_new_from_fd(fd, /* error= */ NULL);
        GSource *source;

        assert(pool);

        if (!listener)
                return -ENOTSOCK;
        g_socket_set_blocking(listener, FALSE);
        source = g_socket_create_source(listener, G_IO_IN, /* cancellable= */ NULL);
        g_source_set_callback(source, G_SOURCE_FUNC(on_connections), pool, /* notify= */ NULL);
        (void) g_source_attach(source, /* context= */ NULL);
        g_ptr_array_add(pool->sources, source);
        return 0;
}

/* ---- questions ---- */

const char *request_method(const Request *request) {
        return soup_server_message_get_method(request->message);
}

const char *request_path(const Request *request) {
        return g_uri_get_path(soup_server_message_get_uri(request->message));
}

const char *request_header(const Request *request, const char *name) {
        return soup_message_headers_get_list(
                        soup_server_message_get_request_headers(request->message), name);
}

const char *request_parameter(const Request *request, const char *name) {
        return request->parameters ? g_hash_table_lookup(request->parameters, name) : NULL;
}

const char *request_query(const Request *request) {
        return request->query ?: "";
}

bool request_is_encrypted(const Request *request) {
        return request->stream != G_IO_STREAM(request->connection);
}

static bool is_loopback(GInetAddress *address) {
        const struct in6_addr *ipv6 = (const void *) g_inet_address_to_bytes(address);

        if (g_inet_address_get_family(address) == G_SOCKET_FAMILY_IPV6 && IN6_IS_ADDR_V4MAPPED(ipv6))
                return ipv6->s6_addr[12] == IN_LOOPBACKNET;
        return g_inet_address_get_is_loopback(address);
}

bool request_is_local(const Request *request) {
        g_autoptr(GSocketAddress) remote =
                        g_socket_connection_get_remote_address(request->connection, /* error= */ NULL);

        if (G_IS_INET_SOCKET_ADDRESS(remote))
                return is_loopback(g_inet_socket_address_get_address(G_INET_SOCKET_ADDRESS(remote)));
        return remote && g_socket_address_get_family(remote) == G_SOCKET_FAMILY_UNIX;
}

uint16_t request_local_port(const Request *request) {
        g_autoptr(GSocketAddress) local =
                        g_socket_connection_get_local_address(request->connection, /* error= */ NULL);

        if (!G_IS_INET_SOCKET_ADDRESS(local))
                return 0;
        return g_inet_socket_address_get_port(G_INET_SOCKET_ADDRESS(local));
}

bool request_has_body(const Request *request) {
        SoupMessageHeaders *headers = soup_server_message_get_request_headers(request->message);

        return soup_message_headers_get_encoding(headers) == SOUP_ENCODING_CHUNKED ||
               soup_message_headers_get_content_length(headers) > 0;
}

const char *request_body(const Request *request, size_t *ret_size) {
        *ret_size = request->body_size;
        return request->body;
}

const char *request_body_start(const Request *request, size_t *ret_size) {
        *ret_size = request->start->len;
        return request->start->str;
}

/* ---- the response ---- */

void request_wait(Request *request, GQueue *queue) {
        assert(request->pool);

        leave_queue(request);
        request->queue = queue;
        g_queue_push_tail_link(queue, &request->queue_link);
        if (request->phase != PHASE_WAITING)
                enter(request, PHASE_WAITING, REQUEST_PHASE_SEC);
        set_paused(request, true);
}

void request_wait_long(Request *request, GQueue *queue, unsigned seconds) {
        request_wait(request, queue);
        enter(request, PHASE_WAITING_LONG, seconds);
}

void request_set_header(Request *request, const char *name, const char *value) {
        soup_message_headers_replace(
                        soup_server_message_get_response_headers(request->message), name, value);
}

static void set_response(Request *request, unsigned status, const char *content_type, GBytes *body) {
        leave_queue(request);
        soup_server_message_set_status(request->message, status, /* reason_phrase= */ NULL);
        /* libsoup would add "Content-Length: 0", which says that the unchanged file is empty (RFC 9110
         * section 8.6). */
        if (status == SOUP_STATUS_NOT_MODIFIED)
                soup_message_headers_set_encoding(soup_server_message_get_response_headers(request->message),
                                SOUP_ENCODING_NONE);
        if (!body)
                return;
        request_set_header(request, "Content-Type", content_type);
        if (g_bytes_get_size(body) > 0)
                soup_message_body_append_bytes(
                                soup_server_message_get_response_body(request->message), body);
        if (g_bytes_get_size(body) > LARGE_RESPONSE_BYTES) {
                request->response = g_bytes_ref(body);
                limit_responses(request->pool, body);
        }
}

void request_respond(Request *request, unsigned status, const char *content_type, GBytes *body) {
        set_response(request, status, content_type, body);
        if (request->phase == PHASE_HEAD) /* libsoup writes it after the body */
                return;
        begin_response(request);
}

void request_respond_text(Request *request, unsigned status, const char *text) {
        g_autoptr(GBytes) body = g_bytes_new(text, strlen(text));

        request_respond(request, status, CONTENT_TYPE_TEXT, body);
}

void request_respond_late(Request *request, unsigned delay_sec, unsigned status, const char *text) {
        g_autoptr(GBytes) body = g_bytes_new(text, strlen(text));

        set_response(request, status, CONTENT_TYPE_TEXT, body);
        enter(request, PHASE_DELAYED, delay_sec);
        set_paused(request, true);
}
