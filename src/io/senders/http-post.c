/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/http-post.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "net/route.h"
#include "senders/reasons.h"

struct HttpPost {
        HttpPostOptions options;
        HttpUrl *url;
        struct curl_slist *headers;
        Proxy *proxy;
        Resolver *resolver;
        Route *route;
        Transfer *transfer;
        sd_event_source *timer;
        usec_t began_usec; /* CLOCK_BOOTTIME */

        const char *content; /* borrowed from the request; NULL: only connects */
        size_t n_left;       /* of it, not yet with libcurl */
        bool reached;        /* connected, and the certificate is valid */
        bool forbidden;      /* to send the content */
        Reason *distrust;    /* what is wrong with the certificate */
        /* HTTP/1.1 comes first. If libcurl rejected a response of HTTP/2, each message would arrive
         * twice. */
        bool offers_http2;
        HttpHead head;
        GString *body; /* of the answer, at most RELAY_ANSWER_MAX_BYTES */
        char *cookies;
};

static void post_connect(HttpPost *post);

/* ---- the result ---- */

/* Frees post. */
static void post_end(HttpPost *post, AttemptResult result, const Reason *reason) {
        post->options.done(post->options.userdata, &(HttpPostOutcome){ .result = result, .reason = reason });
}

static bool is_released(const HttpPost *post) {
        return post->content && post->n_left == 0;
}

/* Without a reply, the result depends on whether the whole message was sent. */
static void post_lost(HttpPost *post, const Reason *reason) {
        post_end(post, is_released(post) ? ATTEMPT_UNKNOWN : ATTEMPT_UNREACHED, reason);
}

/* The list still has a cookie that the server has deleted. That one has no value, or has ended. */
static bool is_live_cookie(const char *line) {
        enum { COLUMN_END = 4, COLUMN_VALUE = 6 };
        g_auto(GStrv) columns = g_strsplit(line, "\t", -1);
        gint64 end;

        if (g_strv_length(columns) <= COLUMN_VALUE || !*columns[COLUMN_VALUE])
                return false;
        end = g_ascii_strtoll(columns[COLUMN_END], NULL, 10);
        return end == 0 || end > g_get_real_time() / (gint64) USEC_PER_SEC;
}

static char *cookies_of(CURL *easy) {
        struct curl_slist *list = NULL;
        GString *lines = g_string_new(NULL);

        (void) curl_easy_getinfo(easy, CURLINFO_COOKIELIST, &list);
        for (const struct curl_slist *p = list; p; p = p->next)
                if (is_live_cookie(p->data))
                        g_string_append_printf(lines, "%s%s", lines->len > 0 ? "\n" : "", p->data);
        curl_slist_free_all(list);
        return g_string_free(lines, /* free_segment= */ lines->len == 0);
}

static void post_answered(HttpPost *post, CURL *easy) {
        post->cookies = post->options.keeps_cookies ? cookies_of(easy) : NULL;
        post->options.done(post->options.userdata, &(HttpPostOutcome){ .head = &post->head,
                                                                   .body = post->body,
                                                                   .is_released = is_released(post),
                                                                   .cookies = post->cookies });
}

/* Each of these shows that the server has not read the request. */
static bool needs_http2(const HttpPost *post, const Transfer *transfer, CURLcode code) {
        const TlsFault *fault = transfer_tls_fault(transfer);

        if (!post->url->tls || post->offers_http2)
                return false;
        return (fault->cause == TLS_ALERT && fault->alert == GNUTLS_A_NO_APPLICATION_PROTOCOL) ||
               code == CURLE_UNSUPPORTED_PROTOCOL || post->head.status == 426 || post->head.status == 505;
}

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        HttpPost *post = userdata;
        const Transfer *transfer = TAKE_PTR(post->transfer);
        g_autofree char *text = NULL;
        Reason reason;

        if (post->distrust)
                return post_end(post, ATTEMPT_UNREACHED, post->distrust);
        if (post->forbidden)
                return post_end(post, ATTEMPT_RETRY, REASON_OF(FAULT_UNKNOWN, ANSWER_NOT_ALLOWED));
        if (post->reached && !post->content)
                return post_end(post, ATTEMPT_DELIVERED, &(Reason){});
        if (proxy_forwards(post->proxy, post->url) && proxy_has_refused(&post->head)) {
                g_autofree char *status = http_head_status_text(&post->head);

                text = proxy_text(post->proxy, status);
                return post_end(post, ATTEMPT_UNREACHED,
                                &(Reason){ .fault = FAULT_SERVICE, .field = "proxy", .text = text });
        }
        if (http_head_challenger(&post->head)) {
                text = http_head_challenge_text(&post->head);
                return post->options.done(post->options.userdata,
                                &(HttpPostOutcome){ .result = ATTEMPT_UNREACHED,
                                                .reason = REASON_OF(FAULT_UNKNOWN, text),
                                                .is_challenged = true });
        }
        if (needs_http2(post, transfer, code)) {
                post->offers_http2 = true;
                return post_connect(post);
        }
        /* The status counts, whatever becomes of the rest. */
        if (post->head.is_complete || transfer_rejects_header(transfer, code, &post->head))
                return post_answered(post, easy);

        text = transfer_error_text(transfer, code);
        reason = reason_of_failed_transfer(transfer, text);
        post_lost(post, &reason);
}

/* ---- libcurl's call-backs ---- */

/* Called after the handshake and before the request is sent. */
static int on_connected(void *userdata, char *to, char *from, int to_port, int from_port) {
        HttpPost *post = userdata;

        if (post->url->tls && !post->options.insecure)
                post->distrust = reason_to_distrust(post->options.network, post->options.ca,
                                transfer_tls(post->transfer), post->url->host);
        if (post->distrust)
                return CURL_PREREQFUNC_ABORT;
        post->reached = true;
        return post->content ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

static size_t on_content_wanted(char *bytes, size_t size, size_t n, void *userdata) {
        HttpPost *post = userdata;

        n = MIN(size * n, post->n_left);
        if (n == 0)
                return 0;
        if (post->options.allowed && !post->options.allowed(post->options.userdata)) {
                post->forbidden = true;
                return CURL_READFUNC_ABORT;
        }
        memcpy(bytes, post->content + strlen(post->content) - post->n_left, n);
        post->n_left -= n;
        return n;
}

static size_t on_header(char *line, size_t size, size_t n, void *userdata) {
        return http_head_line(&((HttpPost *) userdata)->head, line, n) ? n : 0;
}

static size_t on_body(char *piece, size_t size, size_t n, void *userdata) {
        GString *body = ((HttpPost *) userdata)->body;

        g_string_append_len(body, piece, (gssize) MIN(n, RELAY_ANSWER_MAX_BYTES - body->len));
        return body->len < RELAY_ANSWER_MAX_BYTES ? n : 0;
}

static void set_options(HttpPost *post, CURL *easy) {
        curl_slist_free_all(post->headers);
        post->headers = curl_slist_append(NULL, "Expect:");
        for (unsigned i = 0; i < post->options.request->headers->len; i++)
                post->headers = curl_slist_append(post->headers, post->options.request->headers->pdata[i]);

        if (!post->offers_http2)
                (void) curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, (long) CURL_HTTP_VERSION_1_1);
        if (post->options.keeps_cookies)
                (void) curl_easy_setopt(easy, CURLOPT_COOKIEFILE, ""); /* no file; it turns cookies on */
        (void) curl_easy_setopt(easy, CURLOPT_POST, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, post->options.request->method);
        (void) curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE, (long) post->n_left);
        (void) curl_easy_setopt(easy, CURLOPT_HTTPHEADER, post->headers);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQFUNCTION, on_connected);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQDATA, post);
        (void) curl_easy_setopt(easy, CURLOPT_READFUNCTION, on_content_wanted);
        (void) curl_easy_setopt(easy, CURLOPT_READDATA, post);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_header);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, post);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_body);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEDATA, post);
}

/* ---- the connection ---- */

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        HttpPost *post = userdata;
        int r;

        post->route = NULL;
        if (outcome->result != DIAL_CONNECTED) {
                _cleanup_(reason_freep) Reason *reason = reason_of_failed_dial(outcome);

                return post_end(post, ATTEMPT_UNREACHED, reason);
        }

        r = transfer_new(post->options.network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_transferred, post, &post->transfer);
        if (r >= 0) {
                transfer_set_url(post->transfer, post->url);
                if (proxy_forwards(post->proxy, post->url))
                        transfer_forward(post->transfer, post->proxy, outcome->address);
                set_options(post, transfer_easy(post->transfer));
                r = transfer_start(post->transfer);
        }
        if (r < 0)
                post_end(post, ATTEMPT_UNREACHED,
                                REASON_OF(FAULT_NODE, "this node has no memory left for a connection"));
}

static usec_t connect_deadline(const HttpPost *post) {
        return post->began_usec + MIN(SERVER_CONNECT_USEC, post->options.limit_usec);
}

static void post_connect(HttpPost *post) {
        RouteOptions route = {
                .network = post->options.network,
                .dial = post->options.network->dial,
                .proxy = post->proxy,
                .forwards = proxy_forwards(post->proxy, post->url),
                .deadline_usec = connect_deadline(post),
        };

        route.dial.resolver = post->resolver;
        http_head_clear(&post->head);
        g_string_truncate(post->body, 0);
        post->n_left = post->content ? strlen(post->content) : 0;
        post->route = route_start(
                        &route, post->options.server ?: post->url->host, post->url->port, on_dialled, post);
}

/* Once for the connection, and once more for the answer. */
static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        HttpPost *post = userdata;
        usec_t end = post->began_usec + post->options.limit_usec;
        g_autofree char *limit = usec_to_duration(usec - post->began_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        if (post->route)
                route_expire(post->route, on_dialled);
        else if (!is_released(post) || usec >= end)
                post_lost(post, REASON_OF_TIMEOUT(text));
        else {
                (void) sd_event_source_set_time(source, end);
                return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        }
        return 0;
}

/* ---- lifecycle ---- */

int http_post_new(const HttpPostOptions *options, HttpPost **ret) {
        _cleanup_(http_post_freep) HttpPost *post = g_new0(HttpPost, 1);
        const char *proxy = options->proxy;
        int r;

        post->options = *options;
        post->began_usec = now_boottime();
        post->head.wanted = "retry-after";
        post->body = g_string_new(NULL);
        post->content = options->only_connects ? NULL : options->request->body;
        if (http_url_new(options->request->url, &post->url) < 0)
                return -EINVAL;
        if (proxy_is_set(proxy) && proxy_new(proxy, &post->proxy, &(const char *){ NULL }) < 0)
                return -EDESTADDRREQ;
        r = network_resolver(options->network, options->dns_servers, &post->resolver);
        if (r < 0)
                return r;

        post_connect(post);
        r = sd_event_add_time(options->network->event, &post->timer, CLOCK_BOOTTIME, connect_deadline(post),
                        10 * USEC_PER_MSEC, on_expired, post);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(post);
        return 0;
}

bool http_post_is_connected(const HttpPost *post) {
        return post->transfer;
}

HttpPost *http_post_free(HttpPost *post) {
        if (!post)
                return NULL;
        (void) sd_event_source_disable_unref(post->timer);
        (void) route_cancel(post->route);
        (void) resolver_release(post->resolver);
        (void) proxy_free(post->proxy);
        (void) transfer_free(post->transfer);
        curl_slist_free_all(post->headers);
        (void) http_url_free(post->url);
        http_head_clear(&post->head);
        g_string_free(post->body, TRUE);
        (void) secret_free(post->cookies);
        (void) reason_free(post->distrust);
        g_free(post);
        return NULL;
}
