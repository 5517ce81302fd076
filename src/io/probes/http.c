/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends each request on a new connection and checks the response. Follows redirects and answers digest
 * challenges itself, so that each connection goes through net/route.h. With OAuth or a login, it gets a
 * token first. */

#include <curl/curl.h>
#include <errno.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/condition.h"
#include "model/to-phrase.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "net/http-url.h"
#include "net/route.h"
#include "probes/context.h"
#include "probes/expectations.h"
#include "probes/http-excerpt.h"
#include "probes/http-response.h"
#include "probes/http-session.h"
#include "probes/http-vote.h"
#include "probes/http2-headers.h"
#include "probes/probe-request.h"
#include "probes/proxy-control.h"
#include "probes/rdap.h"
#include "probes/server-facts.h"

#define CAUSE_MAX_BYTES 380 /* so that a detail has room for the origin */
#define WITHHELD "the check's secrets do not follow a redirect to another server"

/* What a probe has measured up to a moment. */
typedef struct Times {
        usec_t now, began, resolve, connect, tls, first_byte, own_delay;
} Times;

typedef struct Http {
        Probe *probe;
        HttpUrl *url;
        HttpUrl *first;    /* the target, once it has redirected */
        char *origin;      /* of the target */
        char *server_name; /* of the check, in ASCII; NULL: none */
        char *server;      /* the host of the target, which serves that name */
        Proxy *proxy;
        ProxyControl *proxy_control;
        ProbeRequest *request;
        GPtrArray *visited;   /* the URLs that redirected, without their queries */
        bool is_diverted;     /* see HttpFacts */
        bool avoids_http2;    /* the server or libcurl has refused it */
        bool suspects_header; /* libcurl has refused the head of that response */
        bool avoids_decoding; /* libcurl has refused a Content-Encoding that browsers ignore */
        usec_t discarded;     /* the time of the requests that failed for these two, and of getting tokens */
        Times before;         /* when the present request began */
        AddressScope scope;   /* of the address that answered last */
        AddressScope redirected; /* of the present request: see DialOptions */

        HttpSession *session; /* NULL: the check does not log in first */
        Times start;          /* of the probe */
        bool is_judged;       /* the present response has come in time, and decides the vote */

        Route *route;
        Transfer *transfer;
        usec_t phase_usec; /* when the present phase began */
        usec_t heard_usec; /* when the last header or piece of the body came */

        bool verified;
        char *unable;   /* what this node lacks */
        char *failure;  /* what a call-back found wrong */
        bool head_seen; /* any byte of it */
        HttpResponse *response;
        Http2Headers http2_headers; /* of that response, if a header is suspected */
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

/* More requests could prolong a rate limit, lock an account, or get this node banned. */
static bool spares_target(const Check *check, const HttpHead *head) {
        if (head->status == 403 && check_has_secret(check, /* or_credential= */ true))
                return true;
        return head->status == 401 || head->status == 429 ||
               (head->status >= 400 && http_head_value(head, "retry-after"));
}

static void note_pause(Probe *probe, const HttpHead *head) {
        probe->spares_target = spares_target(probe->check, head);
        probe->observation->pause_usec =
                        rdap_retry_after(http_head_value(head, "retry-after"), (usec_t) g_get_real_time());
}

static void note_origin(const Http *http) {
        g_autofree char *origin = http->url ? http_url_origin(http->url) : NULL;

        if (origin)
                server_facts_note_origin(http->probe->observation, origin);
}

/* May free http. The session decides whether the request has ended the probe. */
static void hand_to_session(Http *http, ObservationResult result, const Reason *reason) {
        _cleanup_(secret_freep) char *jar = probe_request_jar(http->request);

        http->stream_timer = sd_event_source_disable_unref(http->stream_timer);
        http->route = route_cancel(http->route);
        http->transfer = transfer_free(http->transfer);
        http_session_take(http->session,
                        &(HttpSessionReply){ .result = result,
                                        .reason = reason,
                                        .status = http->is_judged ? http_response_status(http->response) : 0,
                                        .end = http->first ? http->url : NULL,
                                        .jar = jar });
}

/* Frees http, unless its session asks again. */
static void http_finish_with(Http *http, ObservationResult result, const Reason *reason) {
        note_origin(http);
        if (http->response && http_response_status(http->response) > 0) {
                http->probe->observation->http_status = http_response_status(http->response);
                http->probe->observation->http_version = http_response_head(http->response)->version;
                http->probe->observation->http_over_tls = http->verified;
                note_pause(http->probe, http_response_head(http->response));
                /* A server may echo a secret. A good answer may still turn out to be too slow. */
                if (!check_has_secret(http->probe->check, /* or_credential= */ true))
                        server_facts_note_headers(
                                        http->probe->observation, http_response_head(http->response));
        }
        if (result == OBSERVATION_FAILED && http->excerpt && !http->probe->check->invert)
                http->probe->observation->excerpt = http_excerpt_text(http->excerpt);
        if (http->response && http_response_lacks_memory(http->response))
                http->probe->has_reached = false; /* the next probe may have room */
        if (http->probe->reply && http->response)
                http_response_copy(http->response, http->probe->reply);
        if (http->session)
                hand_to_session(http, result, reason);
        else
                probe_finish_with(http->probe, result, reason);
}

/* Likewise. Of a redirect it names only the origin, because the path may contain a secret. */
static void http_finish_as(Http *http, ObservationResult result, ReasonKind kind, const char *detail) {
        g_autofree char *origin = http->origin && *detail ? http_url_origin(http->url) : NULL;
        const bool was_redirected = origin && !g_str_equal(origin, http->origin);
        g_autofree char *text = g_strndup(
                        detail, was_redirected ? MIN(strlen(detail), CAUSE_MAX_BYTES) : strlen(detail));
        g_autofree char *place =
                        was_redirected ? g_strdup_printf(" (after a redirect to %s)", origin) : NULL;
        const unsigned status = kind == REASON_HTTP_STATUS ? http_response_status(http->response) : 0;

        http_finish_with(http, result,
                        &(Reason){ .kind = kind, .status = status, .text = text, .addition = place });
}

static void http_finish(Http *http, ObservationResult result, const char *detail) {
        http_finish_as(http, result, REASON_OTHER, detail);
}

static char *place_of(const HttpUrl *url) {
        g_autofree char *origin = http_url_origin(url), *resource = http_url_resource(url);

        return g_strdup_printf("%s%.*s", origin, (int) strcspn(resource, "?"), resource);
}

/* A chain that does not repeat itself may still end, beyond the limit. */
static void end_redirects(Http *http, const HttpUrl *next) {
        g_autofree char *place = place_of(next);

        http->probe->is_answer = true;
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
        const unsigned status = http_response_status(http->response);
        bool same_host, needs_secret;
        const char *phrase;

        if (http_url_follow(http->url, location, &next, &phrase) < 0) {
                http->probe->is_answer = true;
                return http_finish(http, OBSERVATION_FAILED, phrase);
        }
        if (http->server_name && g_ascii_strcasecmp(next->host, http->server) == 0)
                (void) http_url_set_host(next, http->server_name);
        note_origin(http);
        g_ptr_array_add(http->visited, place_of(http->url));
        if (http->visited->len > REDIRECTS_MAX)
                return end_redirects(http, next);

        needs_secret = !probe_request_redirect(http->request, status, http_url_same_origin(http->url, next));
        if (!withheld && probe_request_withholds_secret(http->request)) {
                needs_secret = needs_secret || has_moved(http->url, next);
                http->is_diverted = status != 301 && status != 308;
        }
        same_host = g_ascii_strcasecmp(http->url->host, next->host) == 0;
        if (http->first)
                (void) http_url_free(http->url);
        else
                http->first = http->url;
        http->url = TAKE_PTR(next);
        if (needs_secret)
                return http_finish(http, OBSERVATION_ABSTAINED, WITHHELD "; enter the final URL");
        /* A browser offers HTTP/2 for the next page, whatever the headers of this one were. */
        if (http->suspects_header || !same_host)
                http->avoids_http2 = http->suspects_header = false;
        /* A target must not send this node's requests to services that only this node or its proxy can
         * reach. For the same host, the proxy has already chosen the address. */
        http_ask(http, http->proxy && same_host ? SCOPE_HOST : http->scope);
}

/* A browser needs only one request, so the time of the first is not the target's. */
static void http_repeat(Http *http) {
        Probe *probe = http->probe;
        const usec_t lost = now_boottime() - http->before.now;

        http->discarded += lost;
        http->stream_timer = sd_event_source_disable_unref(http->stream_timer);
        probe->began_usec = http->before.began + lost;
        probe->answered_usec = 0;
        probe->own_delay = http->before.own_delay;
        probe->observation->resolve = http->before.resolve;
        probe->observation->connect = http->before.connect;
        probe->observation->tls = http->before.tls;
        probe->observation->first_byte = http->before.first_byte;
        http_ask(http, http->proxy ? SCOPE_HOST : http->scope);
}

/* Each request of a session begins at the target again, and only the last one is the response time. */
static void on_session_asks(Probe *probe, const char *token) {
        Http *http = probe->work;

        if (http->first) {
                (void) http_url_free(http->url);
                http->url = TAKE_PTR(http->first);
        }
        g_ptr_array_set_size(http->visited, 0);
        http->response = http_response_free(http->response);
        (void) probe_request_free(http->request);
        http->request = probe_request_new(probe->check);
        if (token)
                probe_request_set_token(http->request, token);
        g_clear_pointer(&http->unable, g_free);
        g_clear_pointer(&http->failure, g_free);
        http->is_diverted = false;
        http->scope = SCOPE_HOST;
        http->before = http->start;
        http->discarded = 0;
        probe->is_answer = false;
        probe->observation->http_status = 0;
        http_repeat(http);
}

/* ---- the vote ---- */

static const char *without_www(const char *host) {
        return g_ascii_strncasecmp(host, "www.", strlen("www.")) == 0 ? host + strlen("www.") : host;
}

/* Frees http. A gate may send every visitor to its login page, and never ask the
 * target. A step from http to https needs no word, but another port of the same scheme is another server. */
static void http_pass(Http *http) {
        const HttpUrl *from = http->first ?: http->url, *to = http->url;
        const Check *check = http->probe->check;
        const bool same_port = from->port == to->port || from->tls != to->tls;
        g_autofree char *origin = NULL, *text = NULL;
        bool is_harmless;

        if (same_port && g_ascii_strcasecmp(from->host, to->host) == 0)
                return http_finish(http, OBSERVATION_OK, "");

        origin = http_url_origin(to);
        is_harmless = (same_port && g_ascii_strcasecmp(without_www(from->host), without_www(to->host)) ==
                                                      0) ||
                      expectations_identify_page(check) || check_has_condition(check, SUBJECT_BODY);
        text = is_harmless ? redirect_to_phrase(origin) : NULL;
        http_finish_with(http, OBSERVATION_OK,
                        is_harmless ? &(Reason){ .text = text }
                                    : &(Reason){ .kind = REASON_REDIRECTED, .subject = origin });
}

static ReasonKind kind_of(HttpReason reason, const HttpFacts *facts) {
        switch (reason) {
        case HTTP_DOWN_CERTIFICATE:
                return REASON_BAD_CERTIFICATE;
        case HTTP_DOWN_STATUS:
                return REASON_HTTP_STATUS;
        case HTTP_DOWN_RESPONSE:
                return facts->head->status > 0 && !facts->expects_status ? REASON_HTTP_STATUS
                                                                         : REASON_WRONG_ANSWER;
        case HTTP_DOWN_HTTP2_HEADER:
                return REASON_WRONG_ANSWER;
        case HTTP_DOWN_TIMEOUT:
                return REASON_TIMEOUT;
        default:
                return REASON_OTHER;
        }
}

static const char *lost_time_words(const Http *http) {
        if (!http_session_has_logged_in(http->session))
                return "an earlier request";
        return text_is_set(http->probe->check->login_url) ? "getting the session"
                                                          : "getting the OAuth token";
}

/* finding: of http_response_judge(). ending: how the transfer ended. */
static char *reason_text(const Http *http, HttpReason reason, const HttpFacts *facts, const char *finding,
                const char *ending) {
        g_autofree char *status = reason == HTTP_UP ? NULL : http_head_status_text(facts->head);

        switch (reason) {
        case HTTP_UP:
                return g_strdup(WITHHELD);
        case HTTP_DOWN_CERTIFICATE:
                return g_strdup(http->failure);
        case HTTP_ABSTAIN_UNABLE:
                return g_strdup(http->unable);
        case HTTP_DOWN_BY_PROXY:
        case HTTP_ABSTAIN_PROXY_REFUSES:
                return proxy_text(http->proxy, status);
        case HTTP_ABSTAIN_PROXY_FAILS:
                return proxy_text(http->proxy, facts->end == HTTP_END_TIMEOUT ? "no answer" : ending);
        case HTTP_DOWN_STATUS: /* without the server's words, which may repeat a secret */
                return http_head_status_text(&(HttpHead){ .status = facts->head->status });
        case HTTP_DOWN_HTTP2_HEADER:
                return http2_headers_text(&http->http2_headers, expectations_may_quote(http->probe->check));
        case HTTP_DOWN_RESPONSE:
        case HTTP_ABSTAIN_RESPONSE:
                return g_strdup(finding);
        case HTTP_ABSTAIN_CHALLENGE:
                return http_head_challenge_text(facts->head);
        case HTTP_ABSTAIN_WITHOUT_LOGIN:
                if (facts->is_diverted && !finding)
                        return g_strdup("this may be a login page or an outage page; " WITHHELD
                                        "; check the target and the secret");
                return g_strconcat(finding ?: "this may be a login page",
                                "; " WITHHELD "; renew the secret, or enter the final URL", NULL);
        case HTTP_ABSTAIN_DIGEST:
                return g_strdup("the digest login needs an algorithm that quptime lacks; it has MD5 and "
                                "SHA-256");
        case HTTP_ABSTAIN_HEADER:
                return g_strdup_printf(
                                "status %u, but quptime cannot read the headers: %s; use a tcp or tls check",
                                facts->head->status, ending);
        case HTTP_ABSTAIN_LOST_TIME:
                if (http->session && !http->avoids_decoding && !http->avoids_http2)
                        return g_strdup_printf(
                                        "%s, but %s took part of that time", ending, lost_time_words(http));
                return g_strconcat(
                                http->avoids_decoding ? "an unknown Content-Encoding" : "a fault of HTTP/2",
                                " needs a second request, for which the timeout is too short", NULL);
        default:
                return g_strdup(ending);
        }
}

static bool has_lost_time(const Http *http) {
        return http->discarded > http->probe->timeout / 10;
}

static HttpFacts facts_of(const Http *http, HttpEnd end, const HttpHead *head) {
        const bool forwards = is_forwarded(http), withholds = probe_request_withholds_secret(http->request);

        return (HttpFacts){
                .end = end,
                .head = head,
                .verdict = RESPONSE_BROKEN,
                .expects_status = check_expects(http->probe->check, head->status) > 0,
                .expects_content = withholds && expectations_identify_page(http->probe->check),
                .withholds_secret = withholds,
                .is_diverted = http->is_diverted,
                .awaits_proxy = http->route || (forwards && !http->head_seen),
                .proxy_is_alive = http->proxy_control && proxy_control_is_answered(http->proxy_control),
                .proxy_has_refused = forwards && proxy_has_refused(head),
                .proxy_has_not_reached = forwards && proxy_has_not_reached(head),
                .lacks_token = http_session_lack(http->session),
                .locks_out_browsers = http->http2_headers.fault != HEADER_SOUND,
                .has_lost_time = has_lost_time(http),
        };
}

/* May free http. */
static void http_conclude(Http *http, const HttpFacts *facts, const char *finding, const char *ending) {
        const HttpReason reason = http_vote(facts);
        const char *location =
                        facts->head->status / 100 == 3 ? http_head_value(facts->head, "location") : NULL;
        g_autofree char *detail = NULL;

        http->is_judged = facts->end != HTTP_END_TIMEOUT && http_reason_judges_response(reason);
        if (http->session && location && reason != HTTP_UP)
                http_session_note_redirect(http->session, http->url, location);

        switch (reason) {
        case HTTP_AGAIN_REDIRECTED:
                return http_redirect(http, finding);
        case HTTP_AGAIN_WITH_DIGEST:
                return http_ask(http, http->proxy ? SCOPE_HOST : http->scope);
        case HTTP_AGAIN_WITHOUT_HTTP2:
                http->avoids_http2 = true;
                return http_repeat(http);
        case HTTP_AGAIN_WITHOUT_DECODING:
                http->avoids_decoding = true;
                return http_repeat(http);
        case HTTP_ABSTAIN_WITHOUT_TOKEN:
                return http_finish_with(http, OBSERVATION_ABSTAINED, http_session_lack(http->session));
        case HTTP_ABSTAIN_PROXY_REFUSES:
        case HTTP_ABSTAIN_PROXY_FAILS:
                http->probe->has_reached = false;
                break;
        case HTTP_ABSTAIN_LOST_TIME:
                if (http_session_has_logged_in(http->session)) /* an early repeat finds the token kept */
                        http->probe->has_reached = false;
                break;
        default:
                break;
        }
        http->probe->is_answer = http_reason_is_answer(reason, facts);
        if (reason == HTTP_UP && !facts->withholds_secret)
                return http_pass(http);
        detail = reason_text(http, reason, facts, finding, ending);
        http_finish_as(http, http_reason_result(reason), kind_of(reason, facts), detail);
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

static HttpEnd end_of(const Http *http, const Transfer *transfer, CURLcode code) {
        const HttpHead *head = http_response_head(http->response);

        if (http->unable)
                return HTTP_END_UNABLE;
        if (http->failure)
                return HTTP_END_BAD_CERTIFICATE;
        if (!http->avoids_http2 && (transfer_wants_another_connection(transfer) ||
                                                   transfer_rejects_http2(transfer, code)))
                return HTTP_END_HTTP2_REJECTED;
        if (transfer_rejects_header(transfer, code, head))
                return HTTP_END_HEADER_REJECTED;
        if (tls_fault_is_own_limit(transfer_tls_fault(transfer), http->probe->check->insecure) ||
                        code == CURLE_OUT_OF_MEMORY || (int) code == CODE_TOO_LARGE)
                return HTTP_END_LIMIT;
        if (code == CURLE_BAD_CONTENT_ENCODING && http_response_is_compressed(http->response))
                return HTTP_END_CUT_OFF;
        if (code == CURLE_BAD_CONTENT_ENCODING && head->is_complete && !http->avoids_decoding)
                return HTTP_END_UNKNOWN_CODING;
        if (code == CURLE_WRITE_ERROR && http_response_is_compressed(http->response))
                return HTTP_END_EXTRA_DATA;
        return is_cut_off(code) ? HTTP_END_CUT_OFF : HTTP_END_ORDERLY;
}

static char *ending_text(const Http *http, const HttpFacts *facts, const Transfer *transfer, CURLcode code) {
        const TlsFault *fault = transfer_tls_fault(transfer);
        g_autofree char *text = transfer_error_text(transfer, code);

        if (facts->awaits_proxy && code == CURLE_GOT_NOTHING)
                return g_strdup("the proxy or the target closed the connection without a response");
        if (facts->awaits_proxy || facts->end == HTTP_END_LIMIT)
                return TAKE_PTR(text);
        if (fault->cause == TLS_NOT_TLS)
                return g_strconcat(text, "; the URL may need http://", NULL);
        return incompleteness(http, fault, code)
                               ?: g_strconcat(facts->head->is_complete ? "incomplete response: " : "", text,
                                                  NULL);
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

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Http *http = userdata;
        const Transfer *transfer = TAKE_PTR(http->transfer);
        const TlsCause cause = transfer_tls_fault(transfer)->cause;
        const HttpHead *head = http_response_head(http->response);
        g_autofree char *finding = NULL, *ending = NULL;
        HttpFacts facts;

        if (!http->unable)
                http->unable = key_problem(http, code, error);
        if (!http->unable && http->avoids_decoding && http_response_is_compressed(http->response))
                http->unable = http_response_coding_problem(http->response);
        if (transfer_rejects_location(transfer, code))
                http_response_note_second_location(http->response);
        if (http->suspects_header && transfer_rejects_line_without_colon(transfer))
                http2_headers_note_stray_line(&http->http2_headers);
        if (!http->avoids_http2)
                http->suspects_header = transfer_rejects_http2_head(transfer, head);
        if (head->status >= 300 || http->session) /* another request may follow */
                probe_request_keep_cookies(http->request, easy);

        facts = facts_of(http, end_of(http, transfer, code), head);
        facts.verdict = http_response_judge(http->response, is_whole(http, transfer, code), &finding);
        facts.rejects_tls = !http->verified && cause != TLS_NO_FAULT && cause != TLS_CLOSED &&
                            cause != TLS_BROKEN;
        facts.lacks_body = http_body_is_awaited(http_response_arrival(http->response));
        if (head->is_complete && head->status == 401 && !facts.expects_status) {
                g_autofree char *challenges = http_head_values(head, "www-authenticate");

                facts.digest = probe_request_challenge(http->request, http->url, challenges);
        }
        if (code != CURLE_OK || facts.verdict != RESPONSE_OK)
                ending = ending_text(http, &facts, transfer, code);
        http_conclude(http, &facts, finding, ending);
}

/* Whether the present HTTPS server is the one that a user would expect from the target. So it is after the
 * usual redirect from http://example.org to https://example.org. */
static bool is_at_target(const Http *http) {
        const HttpUrl *target = http->first ?: http->url;

        return g_ascii_strcasecmp(http->url->host, target->host) == 0 &&
               http->url->port == (target->tls ? target->port : 443);
}

/* Also notes the host, if its certificate is the first to end so far. */
static ObservationResult verify_server(Http *http, const TlsPeer *peer) {
        Observation *observation = http->probe->observation;
        const usec_t earlier_end = observation->certificate_end;
        const ObservationResult result = probe_verify(http->probe, peer, http->url->host, &http->failure);
        g_autofree char *origin = NULL;

        if (observation->certificate_end == earlier_end)
                return result;
        origin = is_at_target(http) ? NULL : http_url_origin(http->url);
        g_free(observation->certificate_host);
        observation->certificate_host =
                        origin ? text_clean(origin + strlen("https://"), ADVERTISE_MAX_BYTES) : NULL;
        return result;
}

/* Called after the handshake and before the request is sent. */
static int on_connected(void *userdata, char *to, char *from, int to_port, int from_port) {
        Http *http = userdata;
        usec_t now = now_boottime();

        if (http->url->tls) {
                const TlsPeer *peer = transfer_tls(http->transfer);

                http->probe->observation->tls += now - http->phase_usec;
                switch (verify_server(http, peer)) {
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

/* The time for the rest of the body does not count. */
static void note_answer(Http *http) {
        if (http->probe->answered_usec > 0 || !http_response_is_settled(http->response))
                return;
        http->probe->answered_usec = now_boottime();
        /* without the timer, the probe's timeout ends the wait */
        if (http_response_arrival(http->response)->kind == BODY_STREAM)
                (void) sd_event_add_time_relative(http->probe->context->network->event, &http->stream_timer,
                                CLOCK_BOOTTIME, STREAM_USEC, 10 * USEC_PER_MSEC, on_stream, http);
}

/* Only the answers to rounds and trials are shown. A proxy's own page is not the target's, and a check with
 * a secret may see what local users must not. */
static void begin_excerpt(Http *http) {
        const Check *check = http->probe->check;
        const HttpHead *head = http_response_head(http->response);

        if (check->quote_body && (http->probe->observation->round != 0 || http->probe->is_trial) &&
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
        if (http->suspects_header)
                http2_headers_line(&http->http2_headers, head, line, n);
        wants_more = http_response_header(http->response, line, n);
        http->heard_usec = now_boottime();
        note_answer(http);
        if (head->is_complete && !is_trailer)
                begin_excerpt(http);
        return wants_more || awaits_excerpt(http) ? n : 0;
}

static size_t on_body(char *piece, size_t size, size_t n, void *userdata) {
        Http *http = userdata;
        const bool wants_more = !http->only_quotes && http_response_body(http->response, piece, n);

        http->heard_usec = now_boottime();
        note_answer(http);
        if (http->session)
                http_session_note_body(http->session, piece, n);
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
                return http_finish_with(http, OBSERVATION_FAILED,
                                &(Reason){ .text = (char *) outcome->detail }); /* it names the redirect */
        if (outcome->result != DIAL_CONNECTED)
                return http_finish_as(
                                http, probe_result_of_dial(outcome->result), outcome->kind, outcome->detail);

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

static Times times_of(const Probe *probe) {
        return (Times){
                .now = now_boottime(),
                .began = probe->began_usec,
                .resolve = probe->observation->resolve,
                .connect = probe->observation->connect,
                .tls = probe->observation->tls,
                .first_byte = probe->observation->first_byte,
                .own_delay = probe->own_delay,
        };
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

        http->before = times_of(probe);
        http->is_judged = false;
        http->excerpt = http_excerpt_free(http->excerpt);
        http2_headers_clear(&http->http2_headers);
        options.dial.redirected = http->redirected = redirected;
        http->route = route_start(&options, server_of(http), http->url->port, on_dialled, http);
}

/* ---- the timeout ---- */

static void time_out(Http *http) {
        const HttpHead none = {}, *head = http->transfer ? http_response_head(http->response) : &none;
        g_autofree char *limit = usec_to_duration(http->probe->timeout), *finding = NULL, *ending = NULL;
        HttpFacts facts = facts_of(http, HTTP_END_TIMEOUT, head);
        const char *phase = "";

        if (http->transfer && http->url->tls && !http->verified)
                phase = " in the TLS handshake";
        if (head->is_complete) {
                const HttpBody *body = http_response_arrival(http->response);
                const usec_t silence = now_boottime() - http->heard_usec;

                facts.verdict = http_response_judge(http->response, /* whole= */ false, &finding);
                /* For an inverted check, the head already shows that the page is open. */
                facts.lacks_body = !http->probe->check->invert &&
                                   http_body_fails_at_timeout(body, silence, http->probe->timeout);
                if (facts.verdict != RESPONSE_OK)
                        phase = ": the body has not ended, and is not as expected so far";
                else
                        phase = body->n_bytes > 0 ? ": only a part of the body has arrived"
                                                  : ": the body has not arrived";
        }
        if (facts.verdict == RESPONSE_REDIRECTED) /* there is no time for that */
                facts.verdict = RESPONSE_BROKEN;
        ending = g_strdup_printf("timeout after %s%s", limit, phase);
        http_conclude(http, &facts, finding, ending);
}

/* Reports a timeout while connecting like any later timeout. The dial classifies a timeout while
 * resolving. */
static void on_dial_expired(void *userdata, const DialOutcome *outcome) {
        Http *http = userdata;

        http->route = NULL;
        probe_note_dial(http->probe, outcome);
        if ((*outcome->address || has_lost_time(http)) && outcome->result == DIAL_FAILED)
                return time_out(http);
        http_finish_as(http, probe_result_of_dial(outcome->result), outcome->kind, outcome->detail);
}

static void http_expired(Probe *probe) {
        Http *http = probe->work;

        if (http_session_is_waiting(http->session))
                return http_session_expire(http->session);
        if (http->route && !route_awaits_tunnel(http->route))
                return route_expire(http->route, on_dial_expired);
        time_out(http);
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
        if (check_logs_in_first(probe->check)) {
                http->start = times_of(probe);
                http->session = http_session_new(probe, on_session_asks);
                http_session_begin(http->session);
        } else
                http_ask(http, SCOPE_HOST);
        return 0;
}

static void http_cancel(Probe *probe) {
        Http *http = TAKE_PTR(probe->work);

        if (!http)
                return;
        (void) sd_event_source_disable_unref(http->stream_timer);
        (void) http_session_free(http->session);
        (void) route_cancel(http->route);
        (void) transfer_free(http->transfer);
        (void) proxy_control_free(http->proxy_control);
        (void) proxy_free(http->proxy);
        (void) probe_request_free(http->request);
        (void) http_url_free(http->first);
        (void) http_url_free(http->url);
        (void) http_response_free(http->response);
        (void) http_excerpt_free(http->excerpt);
        http2_headers_clear(&http->http2_headers);
        g_ptr_array_unref(http->visited);
        g_free(http->origin);
        g_free(http->server_name);
        g_free(http->server);
        g_free(http->unable);
        g_free(http->failure);
        g_free(http);
}

/* An HTTPS probe holds about 65 KiB from its connection to its end. So targets that accept and then hang
 * cost the most memory. */
static unsigned http_cost(const Check *check) {
        return g_ascii_strncasecmp(check->target ?: "", "https:", 6) == 0 ? PROBE_COST_TLS : 2;
}

const ProbeVTable http_probe = {
        .start = http_start,
        .expired = http_expired,
        .cancel = http_cancel,
        .cost = http_cost,
};
