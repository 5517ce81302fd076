/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-response.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/pattern.h"
#include "base/text.h"
#include "net/clock.h"
#include "probes/challenge-page.h"
#include "probes/expectations.h"
#include "probes/html-text.h"
#include "probes/http-charset.h"
#include "probes/stream-search.h"
#include "wire/json-path.h"

/* in the default error page of Apache */
#define POST_HANDSHAKE_REFUSAL "Cannot perform Post-Handshake Authentication"

#define BODY_LIMIT "1 MiB, the most that quptime reads"
#define EARLY_PIECES 8 /* after each of these, a stream is searched */

struct HttpResponse {
        const Check *check;
        HttpHead head;
        HttpBody arrival;
        bool is_layered;      /* compressed more than once */
        HttpCharset *charset; /* only if something is expected of the body */
        size_t body_bytes;    /* before that conversion */
        StreamSearch *match;
        StreamSearch *shown_match; /* the same after html_decode(); only in markup */
        GString *undecoded;        /* for it: the beginning of a reference */
        bool found;
        GString *body;  /* only for body_regex, json and conditions */
        GString *bytes; /* the body before the conversion; only if an expression names bytes */
        unsigned n_pieces;
        size_t searched_bytes; /* by the last early search; SIZE_MAX: it took too long */
        bool has_matched;
        size_t *kept_bytes;
        bool is_cut; /* the body is longer than the window */
        bool lacks_memory;
        StreamSearch *refusal; /* only over TLS 1.3 */
        bool is_refused;
        bool has_second_location;
        ChallengePage *challenge; /* NULL: the body cannot be one */
};

static bool expects_json(const Check *check) {
        return check->json && *check->json;
}

HttpResponse *http_response_new(const Check *check, size_t *kept_bytes) {
        HttpResponse *response = g_new0(HttpResponse, 1);

        response->check = check;
        response->kept_bytes = kept_bytes;
        response->match = text_is_set(check->body_match) ? stream_search_new(check->body_match) : NULL;
        response->body = text_is_set(check->body_regex) || expects_json(check) ||
                                                         expectations_need_body(check)
                                         ? g_string_new(NULL)
                                         : NULL;
        response->bytes = expectations_name_bytes(check) ? g_string_new(NULL) : NULL;
        return response;
}

static void release(HttpResponse *response, GString *kept) {
        if (!kept)
                return;
        *response->kept_bytes -= kept->len;
        (void) g_string_free(kept, /* free_segment= */ TRUE);
}

HttpResponse *http_response_free(HttpResponse *response) {
        if (!response)
                return NULL;
        http_head_clear(&response->head);
        http_body_done(&response->arrival);
        (void) http_charset_free(response->charset);
        (void) stream_search_free(response->match);
        (void) stream_search_free(response->shown_match);
        if (response->undecoded)
                (void) g_string_free(response->undecoded, /* free_segment= */ TRUE);
        (void) stream_search_free(response->refusal);
        (void) challenge_page_free(response->challenge);
        release(response, response->body);
        release(response, response->bytes);
        g_free(response);
        return NULL;
}

static bool is_expected(const HttpResponse *response) {
        return check_expects(response->check, response->head.status) > 0;
}

unsigned http_response_status(const HttpResponse *response) {
        return response->head.status;
}

void http_response_copy(const HttpResponse *response, HttpReply *reply) {
        if (!response->head.is_complete)
                return;
        reply->status = response->head.status;
        reply->retry_after = g_strdup(http_head_value(&response->head, "retry-after"));
        reply->content_type = g_strdup(http_head_value(&response->head, "content-type"));
        reply->body = response->body ? g_string_new_len(response->body->str, (gssize) response->body->len)
                                     : NULL;
}

const HttpHead *http_response_head(const HttpResponse *response) {
        return &response->head;
}

void http_response_over_tls13(HttpResponse *response) {
        assert(!response->refusal);
        response->refusal = stream_search_new(POST_HANDSHAKE_REFUSAL);
}

static bool may_be_refusal(const HttpResponse *response) {
        return response->refusal && response->head.is_complete && response->head.status == 403;
}

static bool reads_error_page(const HttpResponse *response) {
        return (may_be_refusal(response) || response->challenge) && !is_expected(response);
}

bool http_response_is_settled(const HttpResponse *response) {
        return response->head.is_complete && is_expected(response) &&
               (!response->match || response->found) && (!response->body || response->has_matched);
}

/* ---- the head ---- */

bool http_response_lacks_memory(const HttpResponse *response) {
        return response->lacks_memory;
}

const HttpBody *http_response_arrival(const HttpResponse *response) {
        return &response->arrival;
}

static bool is_followed(const HttpResponse *response) {
        return !is_expected(response) && response->check->follow == FOLLOW_ON &&
               response->head.status / 100 == 3 && text_is_set(http_head_value(&response->head, "location"));
}

bool http_response_is_quotable(const HttpResponse *response) {
        return !response->is_layered && !is_followed(response);
}

bool http_response_ends_with_connection(const HttpResponse *response) {
        return response->head.is_complete && !response->head.has_frames &&
               !http_head_value(&response->head, "content-length") &&
               !http_head_value(&response->head, "transfer-encoding");
}

static char **codings_of(const HttpHead *head, const char *name) {
        g_autofree char *values = http_head_values(head, name), *lower = g_ascii_strdown(values ?: "", -1);

        return g_strsplit_set(lower, ", \t", -1);
}

static unsigned count_codings(const HttpHead *head, const char *name) {
        g_auto(GStrv) codings = codings_of(head, name);
        unsigned n = 0;

        for (char **p = codings; *p; p++)
                n += !g_strv_contains((const char *const[]){ "", "identity", "none", "chunked", NULL }, *p);
        return n;
}

bool http_response_is_compressed(const HttpResponse *response) {
        static const char *const known[] = { "gzip", "x-gzip", "deflate", "br", "zstd", NULL };
        g_auto(GStrv) codings = codings_of(&response->head, "content-encoding");

        for (char **p = codings; *p; p++)
                if (g_strv_contains(known, *p))
                        return true;
        return false;
}

char *http_response_coding_problem(const HttpResponse *response) {
        g_autofree char *coding = http_head_values(&response->head, "content-encoding");

        if (coding && !expectations_may_quote(response->check))
                return g_strdup("cannot decompress the body");
        return coding ? g_strdup_printf("cannot decompress the body, whose Content-Encoding is \"%.*s\"",
                                        QUOTE_MAX_BYTES, coding)
                      : NULL;
}

/* A quoted value may have escapes. */
static bool has_wide_text(char *const *entries) {
        for (char *const *p = entries; p && *p; p++)
                if (!g_str_is_ascii(*p) || strstr(*p, "\\u"))
                        return true;
        return false;
}

/* For other checks the body may be binary, and keeps its bytes and its length. */
static bool expects_unicode(const Check *check) {
        return !g_str_is_ascii(check->body_match ?: "") || has_wide_text(check->conditions) ||
               expects_json(check) || (check->json_comparisons && *check->json_comparisons);
}

static bool may_be_markup(const HttpResponse *response) {
        const char *type = http_head_value(&response->head, "content-type");

        return !type || strcasestr(type, "html") || strcasestr(type, "xml");
}

static void prepare_body(HttpResponse *response) {
        const HttpHead *head = &response->head;

        http_body_begin(&response->arrival, head, /* expects_text= */ response->match || response->body);
        /* Between two layers, libcurl would decompress without a limit. */
        response->is_layered =
                        count_codings(head, "content-encoding") + count_codings(head, "transfer-encoding") >
                        1;
        if (!is_followed(response))
                response->challenge = challenge_page_new(head);
        if (response->match && may_be_markup(response)) {
                g_autofree char *plain = html_plain_spaces(response->check->body_match);

                response->shown_match = stream_search_new(plain);
                response->undecoded = g_string_new(NULL);
        }
        if (response->match || response->body)
                response->charset = http_charset_new(http_head_value(head, "content-type"));
        if (response->charset && expects_unicode(response->check))
                http_charset_repair(response->charset);
}

bool http_response_header(HttpResponse *response, const char *line, size_t n) {
        assert(response);

        if (response->head.is_complete) /* a trailer */
                return true;
        if (!http_head_line(&response->head, line, n))
                return false;
        if (!response->head.is_complete)
                return true;
        if (!expectations_may_quote(response->check)) /* a server may repeat a secret there */
                g_clear_pointer(&response->head.reason, g_free);
        prepare_body(response);
        if (response->is_layered)
                return false;
        return reads_error_page(response) ||
               (is_expected(response) && (response->charset || http_body_is_awaited(&response->arrival)));
}

/* ---- searches ---- */

static usec_t read_clock(clockid_t clock) {
        struct timespec now;

        (void) clock_gettime(clock, &now);
        return (usec_t) now.tv_sec * USEC_PER_SEC + (usec_t) now.tv_nsec / 1000;
}

typedef struct Budget {
        usec_t cpu_end;
        usec_t tick;
} Budget;

/* CPU time, so that a busy host does not change the result. Reading it is a system call, so that is done
 * once in each tick of a cheap clock. */
static bool is_spent(void *userdata) {
        const usec_t tick = read_clock(CLOCK_MONOTONIC_COARSE);
        Budget *budget = userdata;

        if (tick == budget->tick)
                return false;
        budget->tick = tick;
        return read_clock(CLOCK_THREAD_CPUTIME_ID) > budget->cpu_end;
}

static int search_in(const HttpResponse *response, const GString *text, bool may_continue) {
        return (may_continue ? pattern_search_beginning : pattern_search)(response->check->body_regex,
                        text->str, text->len, is_spent,
                        &(Budget){ read_clock(CLOCK_THREAD_CPUTIME_ID) + REGEX_MAX_USEC });
}

/* NULL: no expression needs them, or the conversion has changed nothing. */
static const GString *original_bytes(const HttpResponse *response) {
        return response->bytes && !g_string_equal(response->bytes, response->body) ? response->bytes : NULL;
}

/* NULL: the body needs no decoding. */
static GString *shown_body(const HttpResponse *response, bool may_continue) {
        const GString *body = response->body;
        GString *shown;

        if (!may_be_markup(response) || html_plain_length(body->str, body->len) == body->len)
                return NULL;
        shown = g_string_sized_new(body->len);
        (void) html_decode(body->str, body->len, /* is_last= */ !may_continue, shown);
        return shown;
}

/* The expression may also be written for the bytes that the server sent, or for what a browser shows. */
static int search(const HttpResponse *response, bool may_continue) {
        const GString *bytes =
                        pattern_names_bytes(response->check->body_regex) ? original_bytes(response) : NULL;
        int r = search_in(response, response->body, may_continue);
        g_autoptr(GString) shown = r == 0 ? shown_body(response, may_continue) : NULL;

        if (shown)
                r = search_in(response, shown, may_continue);
        return r == 0 && bytes ? search_in(response, bytes, may_continue) : r;
}

static ResponseVerdict verdict_of(ObservationResult result) {
        return result == OBSERVATION_OK       ? RESPONSE_OK
               : result == OBSERVATION_FAILED ? RESPONSE_FAILED
                                              : RESPONSE_UNABLE;
}

static ResponseVerdict judge_headers(const HttpResponse *response, char **ret_detail) {
        const SearchLimit limit = { is_spent,
                &(Budget){ read_clock(CLOCK_THREAD_CPUTIME_ID) + REGEX_MAX_USEC } };

        return verdict_of(expectations_judge_headers(response->check, &response->head, &limit, ret_detail));
}

static ResponseVerdict judge_conditions(const HttpResponse *response, bool may_continue, char **ret_detail) {
        g_autoptr(GString) shown = shown_body(response, may_continue);
        const BodyForms forms = { response->body, original_bytes(response), shown };
        const SearchLimit limit = { is_spent,
                &(Budget){ read_clock(CLOCK_THREAD_CPUTIME_ID) + REGEX_MAX_USEC } };

        return verdict_of(
                        expectations_judge_body(response->check, &forms, may_continue, &limit, ret_detail));
}

/* A body without a length may be a stream that never ends. Its beginning can settle a search for texts. */
static bool may_match_early(const HttpResponse *response) {
        return response->body && !response->has_matched && !expects_json(response->check) &&
               !http_head_value(&response->head, "content-length");
}

static void search_early(HttpResponse *response) {
        const int r = text_is_set(response->check->body_regex) ? search(response, /* may_continue= */ true)
                                                               : 1;
        g_autofree char *detail = NULL;

        response->has_matched = r > 0 &&
                                judge_conditions(response, /* may_continue= */ true, &detail) == RESPONSE_OK;
        response->searched_bytes = r < 0 ? SIZE_MAX : response->body->len;
}

static bool is_time_to_search(HttpResponse *response) {
        return response->body && response->searched_bytes != SIZE_MAX &&
               (++response->n_pieces <= EARLY_PIECES || response->body->len / 2 >= response->searched_bytes);
}

/* ---- the body ---- */

static bool read_error_page(HttpResponse *response, const char *piece, size_t n) {
        const size_t limit = response->challenge ? BODY_ANNOUNCED_MAX_BYTES : ERROR_PAGE_MAX_BYTES;
        const size_t window = MIN(n, limit - response->body_bytes);

        response->body_bytes += window;
        response->is_refused =
                        may_be_refusal(response) && stream_search_feed(response->refusal, piece, window);
        return !response->is_refused && response->body_bytes < limit;
}

static void keep(HttpResponse *response, GString *kept, const char *piece, size_t n) {
        if (!kept || response->lacks_memory)
                return;
        response->lacks_memory = *response->kept_bytes + n > BODIES_KEPT_MAX_BYTES;
        if (response->lacks_memory)
                return;
        g_string_append_len(kept, piece, (gssize) n);
        *response->kept_bytes += n;
}

static bool find_in_shown(HttpResponse *response, const GString *text, bool is_last) {
        GString *source = g_string_append_len(response->undecoded, text->str, (gssize) text->len);
        g_autoptr(GString) shown = g_string_sized_new(source->len);

        g_string_erase(source, 0, (gssize) html_decode(source->str, source->len, is_last, shown));
        return stream_search_feed(response->shown_match, shown->str, shown->len);
}

static void read_text(HttpResponse *response, const char *piece, size_t n, bool is_last) {
        g_autoptr(GString) text = g_string_new(NULL);

        http_charset_convert(response->charset, piece, n, is_last, text);
        response->found = response->match && stream_search_feed(response->match, text->str, text->len);
        if (!response->found && response->shown_match)
                response->found = find_in_shown(response, text, is_last);
        keep(response, response->body, text->str, text->len);
        keep(response, response->bytes, piece, n);
}

bool http_response_body(HttpResponse *response, const char *piece, size_t n) {
        size_t window;

        assert(response);

        if (response->challenge)
                response->head.challenger = challenge_page_feed(response->challenge, piece, n);
        if (response->head.challenger)
                return false;
        if (reads_error_page(response))
                return read_error_page(response, piece, n);
        window = MIN(n, BODY_MATCH_WINDOW_BYTES - response->body_bytes);
        response->body_bytes += window;
        response->is_cut = window < n;
        http_body_feed(&response->arrival, piece, window);
        if (response->charset && !http_response_is_settled(response)) {
                read_text(response, piece, window, /* is_last= */ false);
                if (is_time_to_search(response) && may_match_early(response) &&
                                expectations_only_search(response->check))
                        search_early(response);
        }
        return !response->is_cut && !response->lacks_memory &&
               (http_body_is_awaited(&response->arrival) || !http_response_is_settled(response));
}

void http_response_note_second_location(HttpResponse *response) {
        assert(response);

        response->has_second_location = true;
}

/* ---- the verdict ---- */

static ResponseVerdict because(ResponseVerdict verdict, const char *detail, char **ret_detail) {
        *ret_detail = g_strdup(detail);
        return verdict;
}

/* what: of the text that was not found */
static ResponseVerdict not_found(const HttpResponse *response, const char *what, char **ret_detail) {
        *ret_detail = g_strconcat(what, response->is_cut ? " in its first " BODY_LIMIT : NULL, NULL);
        return response->is_cut ? RESPONSE_UNABLE : RESPONSE_FAILED;
}

static ResponseVerdict judge_body(const HttpResponse *response, char **ret_detail) {
        const Check *check = response->check;
        const GString *body = response->body;
        int r;

        if (response->match && !response->found)
                return not_found(response, "body does not contain the expected text", ret_detail);
        if (expects_json(check)) {
                if (response->is_cut)
                        return because(RESPONSE_UNABLE, "JSON body is larger than " BODY_LIMIT, ret_detail);
                *ret_detail = json_mismatch(
                                check->json, body->str, body->len, expectations_may_quote(check));
                if (*ret_detail)
                        return json_is_too_deep(body->str, body->len) ? RESPONSE_UNABLE : RESPONSE_FAILED;
        }
        if (!text_is_set(check->body_regex))
                return RESPONSE_OK;

        r = search(response, /* may_continue= */ false);
        if (r < 0)
                return because(RESPONSE_UNABLE,
                                "regular expression needs too much time or memory; simplify it", ret_detail);
        return r > 0 ? RESPONSE_OK
                     : not_found(response, "body does not match the regular expression", ret_detail);
}

/* Of a body that has not ended. It may already contain a text that must be absent. */
static ResponseVerdict judge_beginning(const HttpResponse *response, char **ret_detail) {
        g_autofree char *detail = NULL;

        if (!expectations_need_body(response->check) ||
                        judge_conditions(response, /* may_continue= */ true, &detail) != RESPONSE_FAILED)
                return RESPONSE_BROKEN;
        return because(RESPONSE_FAILED, detail, ret_detail);
}

static ResponseVerdict judge_status(const HttpResponse *response, char **ret_detail) {
        if (response->is_refused)
                return because(RESPONSE_UNABLE,
                                "TLS: the server asks for post-handshake authentication, the renegotiation "
                                "of TLS 1.3, which quptime does not support",
                                ret_detail);
        if (is_followed(response))
                return because(RESPONSE_REDIRECTED, http_head_value(&response->head, "location"),
                                ret_detail);
        *ret_detail = http_head_status_text(&response->head);
        return RESPONSE_FAILED;
}

ResponseVerdict http_response_judge(HttpResponse *response, bool whole, char **ret_detail) {
        ResponseVerdict verdict;

        assert(response);
        assert(ret_detail);

        *ret_detail = NULL;
        if (response->head.is_too_large)
                return because(RESPONSE_FAILED, "headers are too large; the limit is 300 KiB", ret_detail);
        /* Browsers refuse that, and so do some versions of libcurl. */
        if (response->has_second_location || http_head_contradicts(&response->head, "location"))
                return because(RESPONSE_FAILED, "invalid response (multiple Location headers)", ret_detail);
        if (!response->head.is_complete)
                return RESPONSE_BROKEN;
        if (!is_expected(response))
                return judge_status(response, ret_detail);
        verdict = judge_headers(response, ret_detail);
        if (verdict != RESPONSE_OK)
                return verdict;

        if (response->charset)
                read_text(response, "", 0, /* is_last= */ true);
        if (!whole && response->searched_bytes != SIZE_MAX && may_match_early(response))
                search_early(response);
        if (http_response_is_settled(response))
                return RESPONSE_OK;
        if (response->is_layered)
                return because(RESPONSE_UNABLE,
                                "the body is compressed more than once, and quptime decompresses only once",
                                ret_detail);
        if (response->lacks_memory)
                return because(RESPONSE_UNABLE, "too many large responses at once on this node", ret_detail);
        if (response->charset && http_charset_has_failed(response->charset))
                return because(RESPONSE_UNABLE,
                                "this node has no converter for the character set of the body", ret_detail);
        if (!whole && !response->is_cut)
                return judge_beginning(response, ret_detail);
        verdict = judge_body(response, ret_detail);
        if (verdict != RESPONSE_OK || !expectations_need_body(response->check))
                return verdict;
        return judge_conditions(response, response->is_cut, ret_detail);
}
