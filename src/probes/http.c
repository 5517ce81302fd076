/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends each request on a new connection and checks the response. Follows redirects and answers digest
 * challenges itself, so that each connection goes through net/route.h. */

#include <curl/curl.h>
#include <errno.h>

#include "base/limits.h"
#include "base/text.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "net/http-url.h"
#include "net/route.h"
#include "probes/context.h"
#include "probes/http-excerpt.h"
#include "probes/http-response.h"
#include "probes/probe-request.h"
#include "probes/proxy-control.h"

#define CAUSE_MAX_BYTES 380 /* so that a detail has room for the origin */
#define WITHHELD "the check's secrets do not follow a redirect to another server"
#define STREAM_USEC USEC_PER_SEC /* a body without a length that lasts longer counts as a stream */

/* What a probe has measured up to a moment. */
typedef struct Times {
        usec_t now, resolve, connect, tls, first_byte, own_delay;
} Times;

typedef struct Http {
        Probe *probe;
        HttpUrl *url;
        char *origin;      /* of the target */
        char *server_name; /* of the check, in ASCII; NULL: none */
        char *server;      /* the host of the target, which serves that name */
        Proxy *proxy;
        ProxyControl *proxy_control;
        ProbeRequest *request;
        GPtrArray *visited;      /* the URLs that redirected, without their queries */
        bool avoids_http2;       /* a server has refused a request over it */
        bool avoids_decoding;    /* libcurl has refused a Content-Encoding that browsers ignore */
        usec_t discarded;        /* the time of that request */
        Times before;            /* when the present request began */
        AddressScope scope;      /* of the address that answered last */
        AddressScope redirected; /* of the present request: see DialOptions */

        Route *route;
        Transfer *transfer;
        usec_t phase_usec; /* when the present phase began */

        bool verified;
        char *unable;   /* what this node lacks */
        char *failure;  /* what a call-back found wrong */
        bool head_seen; /* any byte of it */
        HttpResponse *response;
        sd_event_source *stream_timer;
        HttpExcerpt *excerpt; /* of the present response; NULL: it is not quoted */
        bool only_quotes;     /* the probe has failed, and reads on for the excerpt */
} Http;

static void http_ask(Http *http, AddressScope redirected);
static void http_expired(Probe *probe);

static const char *server_of(const Http *http) {
        return http->server_name && g_ascii_strcasecmp(http->url->host, http->server_name) == 0
                               ? http->server
                               : http->url->host;
}

/* A proxy would send the request to the host in its URL, and would change some headers. */
static bool is_forwarded(const Http *http) {
        return proxy_forwards(http->proxy, http->url) && server_of(http) == http->url->host &&
               !probe_request_needs_tunnel(http->request, http->url);
}

/* ---- the verdict ---- */

/* Frees http. Of a redirect it names only the origin, because the path may contain a secret. */
static void http_finish(Http *http, ObservationResult result, const char *detail) {
        g_autofree char *origin = http->origin && *detail ? http_url_origin(http->url) : NULL;
        g_autofree char *located = NULL;

        if (http->response && http_response_status(http->response) > 0) {
                http->probe->observation->http_status = http_response_status(http->response);
                http->probe->observation->http_version = http_response_head(http->response)->version;
                http->probe->observation->http_over_tls = http->verified;
        }
        if (result == OBSERVATION_FAILED && http->excerpt && !http->probe->check->invert)
                http->probe->observation->excerpt = http_excerpt_text(http->excerpt);
        if (http->response && http_response_lacks_memory(http->response))
                http->probe->has_reached = false; /* the next probe may have room */
        if (http->probe->reply && http->response)
                http_response_copy(http->response, http->probe->reply);
        if (origin && !g_str_equal(origin, http->origin))
                located = g_strdup_printf("%.*s (after a redirect to %s)", CAUSE_MAX_BYTES, detail, origin);
        probe_finish(http->probe, result, located ?: detail);
}

static void blame_proxy(Http *http, const char *text) {
        g_autofree char *detail = proxy_text(http->proxy, text);

        http->probe->has_reached = false;
        http_finish(http, OBSERVATION_ABSTAINED, detail);
}

/* Also if the check expects that status, because the target has not sent it. */
static void fail_by_proxy(Http *http, const HttpHead *head) {
        g_autofree char *status = http_head_status_text(head), *detail = proxy_text(http->proxy, status);

        http_finish(http, OBSERVATION_FAILED, detail);
}

static char *place_of(const HttpUrl *url) {
        g_autofree char *origin = http_url_origin(url), *resource = http_url_resource(url);

        return g_strdup_printf("%s%.*s", origin, (int) strcspn(resource, "?"), resource);
}

/* A chain that does not repeat itself may still end, beyond the limit. */
static void end_redirects(Http *http, const HttpUrl *next) {
        g_autofree char *place = place_of(next);

        if (g_ptr_array_find_with_equal_func(http->visited, place, g_str_equal, NULL))
                http_finish(http, OBSERVATION_FAILED, "too many redirects: they form a loop");
        else
                http_finish(http, OBSERVATION_ABSTAINED,
                                "too many redirects: quptime follows at most " G_STRINGIFY(REDIRECTS_MAX));
}

/* Removes the query and the last slash. */
static char *cut_to_path(char *resource) {
        const size_t n = strcspn(resource, "?");

        resource[n > 0 && resource[n - 1] == '/' ? n - 1 : n] = 0;
        return resource;
}

/* The same page at another scheme, host or port needs the same login. A link to a download has another path,
 * or brings its own login in the query. */
static bool has_moved(const HttpUrl *from, const HttpUrl *to) {
        g_autofree char *old = http_url_resource(from), *new = http_url_resource(to);

        if (strchr(new, '?') && g_strcmp0(strchr(new, '?'), strchr(old, '?')) != 0)
                return false;
        return g_str_has_suffix(cut_to_path(new), cut_to_path(old));
}

static void http_redirect(Http *http, const char *location) {
        _cleanup_(http_url_freep) HttpUrl *next = NULL;
        const bool withheld = probe_request_withholds_secret(http->request);
        bool same_host, needs_secret;
        const char *phrase;

        if (http_url_follow(http->url, location, &next, &phrase) < 0)
                return http_finish(http, OBSERVATION_FAILED, phrase);
        if (http->server_name && g_ascii_strcasecmp(next->host, http->server) == 0)
                (void) http_url_set_host(next, http->server_name);
        g_ptr_array_add(http->visited, place_of(http->url));
        if (http->visited->len > REDIRECTS_MAX)
                return end_redirects(http, next);

        needs_secret = !probe_request_redirect(http->request, http_response_status(http->response),
                        http_url_same_origin(http->url, next));
        if (!withheld && probe_request_withholds_secret(http->request) && has_moved(http->url, next))
                needs_secret = true;
        same_host = g_ascii_strcasecmp(http->url->host, next->host) == 0;
        (void) http_url_free(http->url);
        http->url = TAKE_PTR(next);
        if (needs_secret)
                return http_finish(http, OBSERVATION_ABSTAINED, WITHHELD "; enter the final URL");
        /* A target must not send this node's requests to services that only this node or its proxy can
         * reach. For the same host, the proxy has already chosen the address. */
        http_ask(http, http->proxy && same_host ? SCOPE_HOST : http->scope);
}

/* Returns whether the response was a challenge that has been dealt with. */
static bool answer_challenge(Http *http) {
        const HttpHead *head = http_response_head(http->response);
        g_autofree char *challenges = http_head_values(head, "www-authenticate");
        const int r = head->status == 401 && check_expects(http->probe->check, 401) <= 0
                                      ? probe_request_challenge(http->request, http->url, challenges)
                                      : 0;

        if (r > 0)
                http_ask(http, http->proxy ? SCOPE_HOST : http->scope);
        else if (r < 0)
                http_finish(http, OBSERVATION_ABSTAINED,
                                "the digest login needs an algorithm that quptime lacks; it has MD5 and "
                                "SHA-256");
        return r != 0;
}

/* Says if a missing login is quptime's doing. */
static void fail_response(Http *http, const char *detail) {
        const unsigned status = http_response_status(http->response);
        g_autofree char *explained = NULL;

        if ((status == 401 || status == 403) && probe_request_withholds_secret(http->request))
                explained = g_strconcat(detail, "; " WITHHELD, NULL);
        http_finish(http, OBSERVATION_FAILED, explained ?: detail);
}

static void pass_response(Http *http) {
        http_finish(http, OBSERVATION_OK, probe_request_withholds_secret(http->request) ? WITHHELD : "");
}

/* ---- one transfer ---- */

/* Many servers end a body without a length by closing the connection, and omit the goodbye of TLS. */
static bool is_whole(const Http *http, const Transfer *transfer, CURLcode code) {
        return code == CURLE_OK || (transfer_tls_fault(transfer)->cause == TLS_CLOSED &&
                                                   http_response_ends_with_connection(http->response));
}

/* It was neither stopped by a call-back nor by libcurl's decompression. */
static bool is_cut_off(CURLcode code) {
        return code != CURLE_OK && code != CURLE_WRITE_ERROR && code != CURLE_ABORTED_BY_CALLBACK &&
               code != CURLE_BAD_CONTENT_ENCODING;
}

static bool is_garbled(const Http *http, CURLcode code) {
        return code == CURLE_BAD_CONTENT_ENCODING && http_response_is_compressed(http->response);
}

/* Says in terms of HTTP why a transfer broke off. NULL: libcurl's error says it better. */
static char *incompleteness(const Http *http, const TlsFault *fault, CURLcode code) {
        const bool is_closed = code == CURLE_OK || code == CURLE_PARTIAL_FILE ||
                               (fault->cause == TLS_CLOSED && http->verified);

        if (!is_closed)
                return is_cut_off(code) ? NULL : http_response_coding_problem(http->response);
        if (!http->head_seen)
                return fault->wants_certificate ? NULL : g_strdup("connection closed without a response");
        return g_strconcat("incomplete response: the server closed the connection before the end of the ",
                        http_response_head(http->response)->is_complete ? "body" : "headers", NULL);
}

static void fail_transfer(Http *http, const Transfer *transfer, CURLcode code) {
        const TlsFault *fault = transfer_tls_fault(transfer);
        g_autofree char *text = transfer_error_text(transfer, code), *detail = NULL;

        if (is_forwarded(http) && !http->head_seen)
                return blame_proxy(http, code == CURLE_GOT_NOTHING ? "the proxy or the target closed the "
                                                                     "connection without a response"
                                                                   : text);
        if (tls_fault_is_own_limit(fault, http->probe->check->insecure) || code == CURLE_OUT_OF_MEMORY ||
                        (int) code == CODE_TOO_LARGE)
                return http_finish(http, OBSERVATION_ABSTAINED, text);

        detail = fault->cause == TLS_NOT_TLS ? g_strconcat(text, "; the URL may need http://", NULL)
                                             : incompleteness(http, fault, code);
        if (!detail && http_response_head(http->response)->is_complete)
                detail = g_strconcat("incomplete response: ", text, NULL);
        /* libcurl stops if data follows the end of a compressed stream. That may be a second one. */
        http_finish(http,
                        code == CURLE_WRITE_ERROR && http_response_is_compressed(http->response)
                                        ? OBSERVATION_ABSTAINED
                                        : OBSERVATION_FAILED,
                        detail ?: text);
}

/* The code for a client key that libcurl cannot use depends on its version and on its TLS library. */
static char *key_problem(const Http *http, CURLcode code, const char *error) {
        char *problem;

        if (code != CURLE_SSL_CONNECT_ERROR && code != CURLE_SSL_CERTPROBLEM &&
                        code != CURLE_BAD_FUNCTION_ARGUMENT)
                return NULL;
        problem = probe_request_key_problem(http->request);
        if (!problem && code == CURLE_SSL_CERTPROBLEM)
                return g_strconcat("cannot use the client certificate: ", error, NULL);
        return problem;
}

/* A browser needs only one request, so the time of the first is not the target's. */
static void repeat_without_decoding(Http *http) {
        Probe *probe = http->probe;

        http->avoids_decoding = true;
        http->discarded = now_boottime() - http->before.now;
        probe->began_usec += http->discarded;
        probe->own_delay = http->before.own_delay;
        probe->observation->resolve = http->before.resolve;
        probe->observation->connect = http->before.connect;
        probe->observation->tls = http->before.tls;
        probe->observation->first_byte = http->before.first_byte;
        http_ask(http, http->proxy ? SCOPE_HOST : http->scope);
}

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Http *http = userdata;
        const Transfer *transfer = TAKE_PTR(http->transfer);
        const HttpHead *head = http_response_head(http->response);
        g_autofree char *detail = NULL;

        if (transfer_wants_another_connection(transfer) && !http->avoids_http2) {
                http->avoids_http2 = true;
                return http_ask(http, http->proxy ? SCOPE_HOST : http->scope);
        }
        if (!http->unable)
                http->unable = key_problem(http, code, error);
        if (!http->unable && http->avoids_decoding && http_response_is_compressed(http->response))
                http->unable = http_response_coding_problem(http->response);
        if (http->unable)
                return http_finish(http, OBSERVATION_ABSTAINED, http->unable);
        if (http->failure)
                return http_finish(http, OBSERVATION_FAILED, http->failure);
        if (is_forwarded(http) && proxy_has_refused(head)) {
                detail = http_head_status_text(head);
                return blame_proxy(http, detail);
        }
        if (is_forwarded(http) && proxy_has_not_reached(head))
                return fail_by_proxy(http, head);
        if (head->status >= 300) /* another request may follow */
                probe_request_keep_cookies(http->request, easy);
        if (head->is_complete && answer_challenge(http))
                return;

        switch (http_response_judge(http->response, is_whole(http, transfer, code), &detail)) {
        case RESPONSE_OK:
                if ((is_cut_off(code) || is_garbled(http, code)) && http_response_is_short(http->response))
                        break;
                return pass_response(http);
        case RESPONSE_FAILED:
                return fail_response(http, detail);
        case RESPONSE_UNABLE:
                return http_finish(http, OBSERVATION_ABSTAINED, detail);
        case RESPONSE_REDIRECTED:
                return http_redirect(http, detail);
        case RESPONSE_BROKEN:
                break;
        }
        if (code == CURLE_BAD_CONTENT_ENCODING && head->is_complete && !http->avoids_decoding &&
                        !http_response_is_compressed(http->response))
                return repeat_without_decoding(http);
        fail_transfer(http, transfer, code);
}

/* Called after the handshake and before the request is sent. */
static int on_connected(void *userdata, char *to, char *from, int to_port, int from_port) {
        Http *http = userdata;
        usec_t now = now_boottime();

        if (http->url->tls) {
                const TlsPeer *peer = transfer_tls(http->transfer);

                http->probe->observation->tls += now - http->phase_usec;
                switch (probe_verify(http->probe, peer, http->url->host, &http->failure)) {
                case OBSERVATION_OK:
                        http->verified = true;
                        if (peer->is_tls13)
                                http_response_over_tls13(http->response);
                        break;
                case OBSERVATION_ABSTAINED:
                        http->unable = TAKE_PTR(http->failure);
                        return CURL_PREREQFUNC_ABORT;
                default:
                        return CURL_PREREQFUNC_ABORT;
                }
        }
        http->phase_usec = now;
        return CURL_PREREQFUNC_OK;
}

static int on_stream(sd_event_source *source, uint64_t usec, void *userdata) {
        Http *http = userdata;

        http_expired(http->probe);
        return 0;
}

/* The time for the rest of a short body does not count. */
static void note_answer(Http *http) {
        if (http->probe->answered_usec > 0 || !http_response_is_settled(http->response))
                return;
        http->probe->answered_usec = now_boottime();
        /* without the timer, the probe's timeout ends the wait */
        if (http_response_is_chunked(http->response))
                (void) sd_event_add_time_relative(http->probe->context->network->event, &http->stream_timer,
                                CLOCK_BOOTTIME, STREAM_USEC, 10 * USEC_PER_MSEC, on_stream, http);
}

/* Only the answers to rounds reach a notification. A proxy's own page is not the target's, and a check with
 * a secret may see what local users must not. */
static void begin_excerpt(Http *http) {
        const Check *check = http->probe->check;
        const HttpHead *head = http_response_head(http->response);

        if (check->quote_body && http->probe->observation->round != 0 &&
                        !check_has_secret(check, /* or_credential= */ true) &&
                        http_response_is_quotable(http->response) &&
                        !(is_forwarded(http) && (proxy_has_refused(head) || proxy_has_not_reached(head))))
                http->excerpt = http_excerpt_new(http_head_value(head, "content-type"));
}

/* Called once the result is known. After a wrong status, the probe briefly keeps reading the body. It stops
 * well before the timeout, and this wait is not part of the response time. */
static bool awaits_excerpt(Http *http) {
        Probe *probe = http->probe;
        const usec_t now = now_boottime();

        if (!http->excerpt || http_excerpt_is_full(http->excerpt) ||
                        check_expects(probe->check, http_response_status(http->response)) > 0)
                return false;
        if (http->only_quotes)
                return true;
        http->only_quotes = true;
        probe->observation->total = now - probe->began_usec;
        return sd_event_add_time(probe->context->network->event, &http->stream_timer, CLOCK_BOOTTIME,
                               now + MIN(EXCERPT_WAIT_USEC, usec_sub(probe->deadline_usec, now) / 2),
                               USEC_PER_MSEC, on_stream, http) >= 0;
}

static size_t on_header(char *line, size_t size, size_t n, void *userdata) {
        Http *http = userdata;
        const HttpHead *head = http_response_head(http->response);
        const bool is_trailer = head->is_complete;
        bool wants_more;

        if (http->url->tls && !http->verified)
                return 0; /* unreachable: no request was sent */
        if (!http->head_seen) {
                http->head_seen = true;
                http->probe->observation->first_byte += now_boottime() - http->phase_usec;
        }
        wants_more = http_response_header(http->response, line, n);
        note_answer(http);
        if (head->is_complete && !is_trailer)
                begin_excerpt(http);
        return wants_more || awaits_excerpt(http) ? n : 0;
}

static size_t on_body(char *piece, size_t size, size_t n, void *userdata) {
        Http *http = userdata;
        const bool wants_more = !http->only_quotes && http_response_body(http->response, piece, n);

        note_answer(http);
        if (http->excerpt)
                http_excerpt_feed(http->excerpt, piece, n);
        return wants_more || awaits_excerpt(http) ? n : 0;
}

/* Compressed data may yield no byte at all, so on_body() cannot limit it. */
static int on_progress(void *userdata, curl_off_t n_announced, curl_off_t n_received, curl_off_t n_to_send,
                curl_off_t n_sent) {
        Http *http = userdata;

        if (n_received <= BODY_RECEIVED_MAX_BYTES || http->unable)
                return 0;
        if (!http->only_quotes)
                http->unable = g_strdup(
                                "the compressed body is larger than 4 MiB, which is the limit of quptime");
        return 1;
}

static void set_options(Http *http, const char *address) {
        CURL *easy = transfer_easy(http->transfer);

        transfer_set_url(http->transfer, http->url);
        if (is_forwarded(http))
                transfer_forward(http->transfer, http->proxy, address);
        if (http->avoids_http2)
                (void) curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, (long) CURL_HTTP_VERSION_1_1);
        if (http->avoids_decoding)
                (void) curl_easy_setopt(easy, CURLOPT_HTTP_CONTENT_DECODING, 0L);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQFUNCTION, on_connected);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQDATA, http);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_header);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, http);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_body);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEDATA, http);
        (void) curl_easy_setopt(easy, CURLOPT_XFERINFOFUNCTION, on_progress);
        (void) curl_easy_setopt(easy, CURLOPT_XFERINFODATA, http);
        (void) curl_easy_setopt(easy, CURLOPT_NOPROGRESS, 0L);
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Http *http = userdata;
        int r;

        http->route = NULL;
        probe_note_dial(http->probe, outcome);
        if (outcome->result == DIAL_FAILED && *outcome->address && outcome->scope < http->redirected)
                return probe_finish(http->probe, OBSERVATION_FAILED,
                                outcome->detail); /* it names the redirect */
        if (outcome->result != DIAL_CONNECTED)
                return http_finish(http, probe_result_of_dial(outcome->result), outcome->detail);

        http->scope = outcome->scope;
        http->verified = http->head_seen = false;
        (void) http_response_free(http->response);
        http->response = http_response_new(http->probe->check, &http->probe->context->body_bytes);
        http->phase_usec = now_boottime();
        r = transfer_new(http->probe->context->network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_transferred, http, &http->transfer);
        if (r >= 0) {
                set_options(http, outcome->address);
                r = probe_request_apply(
                                http->request, http->url, is_forwarded(http), transfer_easy(http->transfer));
        }
        if (r >= 0)
                r = transfer_start(http->transfer);
        if (r < 0) {
                http->unable = dial_error_text(-r);
                http_finish(http, OBSERVATION_ABSTAINED, http->unable);
        }
}

static void http_ask(Http *http, AddressScope redirected) {
        Probe *probe = http->probe;
        RouteOptions options = {
                .network = probe->context->network,
                .dial = probe_dial_options(probe),
                .proxy = http->proxy,
                .forwards = is_forwarded(http),
                .deadline_usec = probe->deadline_usec,
                .patience_usec = probe->patience,
        };

        http->before = (Times){
                .now = now_boottime(),
                .resolve = probe->observation->resolve,
                .connect = probe->observation->connect,
                .tls = probe->observation->tls,
                .first_byte = probe->observation->first_byte,
                .own_delay = probe->own_delay,
        };
        http->excerpt = http_excerpt_free(http->excerpt);
        options.dial.redirected = http->redirected = redirected;
        http->route = route_start(&options, server_of(http), http->url->port, on_dialled, http);
}

/* ---- the timeout ---- */

static void time_out(Http *http, const char *phase) {
        g_autofree char *limit = usec_to_duration(http->probe->timeout);
        g_autofree char *detail = g_strdup_printf("timeout after %s%s", limit, phase);

        if (http->discarded > http->probe->timeout / 10)
                return http_finish(http, OBSERVATION_ABSTAINED,
                                "an unknown Content-Encoding needs a second request, for which the timeout "
                                "is too short");
        http_finish(http, OBSERVATION_FAILED, detail);
}

/* Reports a timeout while connecting like any later timeout. The dial classifies a timeout while
 * resolving. */
static void on_dial_expired(void *userdata, const DialOutcome *outcome) {
        Http *http = userdata;

        http->route = NULL;
        probe_note_dial(http->probe, outcome);
        if (*outcome->address && outcome->result == DIAL_FAILED)
                return time_out(http, "");
        http_finish(http, probe_result_of_dial(outcome->result), outcome->detail);
}

static void http_expired(Probe *probe) {
        Http *http = probe->work;
        g_autofree char *detail = NULL;

        if (http->route && !route_awaits_tunnel(http->route))
                return route_expire(http->route, on_dial_expired);
        if (http->route || (is_forwarded(http) && !http->head_seen))
                return proxy_control_is_answered(http->proxy_control) ? time_out(http, "")
                                                                      : blame_proxy(http, "no answer");
        if (http->url->tls && !http->verified)
                return time_out(http, " in the TLS handshake");
        if (!http_response_head(http->response)->is_complete)
                return time_out(http, "");

        switch (http_response_judge(http->response, /* whole= */ false, &detail)) {
        case RESPONSE_OK:
                return pass_response(http);
        case RESPONSE_FAILED:
                return http_finish(http, OBSERVATION_FAILED, detail);
        case RESPONSE_UNABLE:
                return http_finish(http, OBSERVATION_ABSTAINED, detail);
        default:
                return time_out(http, ": the body has not ended, and is not as expected so far");
        }
}

/* ---- the probe ---- */

/* Returns why the check cannot be probed, or NULL. */
static const char *http_prepare(Http *http) {
        const Check *check = http->probe->check;
        const char *problem;

        if (http_url_new(check->target, &http->url) < 0)
                return "target is not an HTTP URL";
        if (proxy_is_set(check->proxy) && proxy_new(check->proxy, &http->proxy, &problem) < 0)
                return problem;
        if (text_is_set(check->http_server_name)) {
                http->server = g_strdup(http->url->host);
                if (http_url_set_host(http->url, check->http_server_name) < 0)
                        return "the server name is not a host name";
                http->server_name = g_strdup(http->url->host);
        }
        http->origin = http_url_origin(http->url);
        return NULL;
}

static int http_start(Probe *probe) {
        Http *http = g_new0(Http, 1);
        const char *problem;

        probe->work = http;
        http->probe = probe;
        http->request = probe_request_new(probe->check);
        http->visited = g_ptr_array_new_with_free_func(g_free);
        problem = http_prepare(http);
        if (problem) {
                http_finish(http, OBSERVATION_ABSTAINED, problem);
                return 0;
        }
        if (http->proxy)
                http->proxy_control = proxy_control_new(probe->context->network, http->proxy,
                                probe->deadline_usec - probe->timeout / 2, probe->deadline_usec);
        http_ask(http, SCOPE_HOST);
        return 0;
}

static void http_cancel(Probe *probe) {
        Http *http = TAKE_PTR(probe->work);

        if (!http)
                return;
        (void) sd_event_source_disable_unref(http->stream_timer);
        (void) route_cancel(http->route);
        (void) transfer_free(http->transfer);
        (void) proxy_control_free(http->proxy_control);
        (void) proxy_free(http->proxy);
        (void) probe_request_free(http->request);
        (void) http_url_free(http->url);
        (void) http_response_free(http->response);
        (void) http_excerpt_free(http->excerpt);
        g_ptr_array_unref(http->visited);
        g_free(http->origin);
        g_free(http->server_name);
        g_free(http->server);
        g_free(http->unable);
        g_free(http->failure);
        g_free(http);
}

static unsigned http_cost(const Check *check) {
        return g_ascii_strncasecmp(check->target ?: "", "https:", 6) == 0 ? PROBE_COST_TLS : 2;
}

const ProbeVTable http_probe = {
        .start = http_start,
        .expired = http_expired,
        .cancel = http_cancel,
        .cost = http_cost,
};
