/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-response.h"

#include <assert.h>
#include <glib.h>

#include "base/limits.h"
#include "net/http-head.h"
#include "probes/stream-search.h"

struct HttpResponse {
        uint64_t expect_status;
        HttpHead head;
        size_t body_bytes;
        StreamSearch *match;
        bool found;
};

HttpResponse *http_response_new(uint64_t expect_status, const char *body_match) {
        HttpResponse *response = g_new0(HttpResponse, 1);

        assert(body_match);

        response->expect_status = expect_status;
        response->head.wanted = "location";
        response->match = *body_match ? stream_search_new(body_match) : NULL;
        return response;
}

HttpResponse *http_response_free(HttpResponse *response) {
        if (!response)
                return NULL;
        http_head_clear(&response->head);
        (void) stream_search_free(response->match);
        g_free(response);
        return NULL;
}

static bool is_expected(const HttpResponse *response) {
        return response->head.status == response->expect_status;
}

bool http_response_header(HttpResponse *response, const char *line, size_t n) {
        assert(response);

        if (!http_head_line(&response->head, line, n))
                return false;
        return !response->head.is_complete || (response->match && is_expected(response));
}

/* ---- the body ---- */

bool http_response_body(HttpResponse *response, const char *piece, size_t n) {
        size_t window;

        assert(response);

        if (!response->match)
                return false;
        window = MIN(n, BODY_MATCH_WINDOW_BYTES - response->body_bytes);
        response->body_bytes += window;
        response->found = stream_search_feed(response->match, piece, window);
        return !response->found && response->body_bytes < BODY_MATCH_WINDOW_BYTES;
}

/* ---- the verdict ---- */

static bool is_redirect(unsigned status) {
        return status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
}

ResponseVerdict http_response_judge(const HttpResponse *response, bool whole, char **ret_detail) {
        assert(response);
        assert(ret_detail);

        *ret_detail = NULL;
        if (response->head.is_too_large) {
                *ret_detail = g_strdup("headers are too large");
                return RESPONSE_FAILED;
        }
        if (!response->head.is_complete)
                return RESPONSE_BROKEN;
        if (!is_expected(response)) {
                if (is_redirect(response->head.status) && response->head.value && *response->head.value) {
                        *ret_detail = g_strdup(response->head.value);
                        return RESPONSE_REDIRECTED;
                }
                *ret_detail = http_head_status_text(&response->head);
                return RESPONSE_FAILED;
        }

        if (!response->match || response->found)
                return RESPONSE_OK;
        if (!whole && response->body_bytes < BODY_MATCH_WINDOW_BYTES)
                return RESPONSE_BROKEN;
        *ret_detail = g_strdup("body does not contain the expected text");
        return RESPONSE_FAILED;
}
