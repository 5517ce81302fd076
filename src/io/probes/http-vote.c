/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-vote.h"

#include <assert.h>
#include <string.h>

/* A status 5xx that the check does not expect is the server's own report of a failure. So the target is
 * down, even if the request lacked its login or the client could not read the rest of the response. */
static bool is_server_error(const HttpFacts *facts) {
        return facts->head->status / 100 == 5 && !facts->expects_status;
}

/* The check's secrets do not follow a redirect to another server. Such a redirect usually leads to a
 * download with a signed link, which needs no secret, or to a login page. A login page does not show that
 * the target works. */
static bool may_be_login_page(const HttpFacts *facts) {
        const char *type = http_head_value(facts->head, "content-type");
        const unsigned status = facts->head->status;

        if (!facts->withholds_secret || is_server_error(facts) ||
                        (facts->verdict == RESPONSE_OK && facts->expects_content))
                return false;
        if (status == 401 || status == 403)
                return true;
        /* The target has not moved, but sends its clients to a page that fails the check. Whether that is an
         * outage page or a login page, the target has refused to serve them. */
        if (facts->is_diverted && facts->verdict == RESPONSE_FAILED)
                return false;
        return !type || strcasestr(type, "html");
}

/* The transfer has ended before the response could be judged. */
static HttpReason vote_on_broken(const HttpFacts *facts) {
        /* Silence behind a proxy counts against the target only if the proxy has answered a control request
         * meanwhile (probes/proxy-control.h). */
        if (facts->awaits_proxy && !(facts->end == HTTP_END_TIMEOUT && facts->proxy_is_alive))
                return HTTP_ABSTAIN_PROXY_FAILS;

        switch (facts->end) {
        case HTTP_END_TIMEOUT:
                /* With a timeout of 10 s, a discarded request that took more than 1 s has left the target
                 * too little time for a fair verdict. */
                return facts->has_lost_time ? HTTP_ABSTAIN_LOST_TIME : HTTP_DOWN_TIMEOUT;
        case HTTP_END_HTTP2_REJECTED:
                return HTTP_AGAIN_WITHOUT_HTTP2;
        case HTTP_END_UNKNOWN_CODING:
                return HTTP_AGAIN_WITHOUT_DECODING;
        case HTTP_END_HEADER_REJECTED:
                return is_server_error(facts) ? HTTP_DOWN_STATUS : HTTP_ABSTAIN_HEADER;
        case HTTP_END_LIMIT:
        case HTTP_END_EXTRA_DATA:
                return is_server_error(facts) ? HTTP_DOWN_STATUS : HTTP_ABSTAIN_TRANSFER;
        default:
                return HTTP_DOWN_TRANSFER;
        }
}

static HttpReason vote_on_response(const HttpFacts *facts) {
        const bool is_cut_off = facts->end == HTTP_END_CUT_OFF || facts->end == HTTP_END_LIMIT ||
                                facts->end == HTTP_END_HTTP2_REJECTED || facts->end == HTTP_END_TIMEOUT;

        switch (facts->verdict) {
        case RESPONSE_OK:
                /* The part that has arrived passes, which is enough unless more had to come. */
                if (is_cut_off && facts->lacks_body)
                        return vote_on_broken(facts);
                return may_be_login_page(facts) ? HTTP_ABSTAIN_WITHOUT_LOGIN : HTTP_UP;
        case RESPONSE_FAILED:
                return may_be_login_page(facts) ? HTTP_ABSTAIN_WITHOUT_LOGIN : HTTP_DOWN_RESPONSE;
        case RESPONSE_UNABLE:
                return HTTP_ABSTAIN_RESPONSE;
        case RESPONSE_REDIRECTED:
                return HTTP_AGAIN_REDIRECTED;
        default:
                return vote_on_broken(facts);
        }
}

/* A request passes this node, the proxy and a gatekeeper such as a bot filter before it reaches the target.
 * The first of them that stops it decides, because the response is then not the target's. */
HttpReason http_vote(const HttpFacts *facts) {
        if (facts->end == HTTP_END_UNABLE)
                return HTTP_ABSTAIN_UNABLE;
        if (facts->end == HTTP_END_BAD_CERTIFICATE)
                return HTTP_DOWN_CERTIFICATE;
        if (facts->proxy_has_refused)
                return HTTP_ABSTAIN_PROXY_REFUSES;
        if (facts->proxy_has_not_reached) /* also if the check expects that status */
                return HTTP_DOWN_BY_PROXY;
        if (http_head_challenger(facts->head))
                return HTTP_ABSTAIN_CHALLENGE;
        if (facts->lacks_token && facts->head->status > 0 && !is_server_error(facts))
                return HTTP_ABSTAIN_WITHOUT_TOKEN;
        if (facts->locks_out_browsers && !is_server_error(facts))
                return HTTP_DOWN_HTTP2_HEADER;
        if (facts->digest != 0)
                return facts->digest > 0 ? HTTP_AGAIN_WITH_DIGEST : HTTP_ABSTAIN_DIGEST;
        return vote_on_response(facts);
}

ObservationResult http_reason_result(HttpReason reason) {
        assert(reason < HTTP_AGAIN_REDIRECTED);

        if (reason == HTTP_UP)
                return OBSERVATION_OK;
        return reason < HTTP_ABSTAIN_UNABLE ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED;
}

bool http_reason_judges_response(HttpReason reason) {
        return reason == HTTP_UP || reason == HTTP_DOWN_STATUS || reason == HTTP_DOWN_RESPONSE ||
               reason == HTTP_ABSTAIN_WITHOUT_LOGIN || reason == HTTP_ABSTAIN_WITHOUT_TOKEN ||
               reason == HTTP_AGAIN_REDIRECTED;
}

bool http_reason_is_answer(HttpReason reason, const HttpFacts *facts) {
        switch (reason) {
        case HTTP_DOWN_CERTIFICATE:
        case HTTP_DOWN_BY_PROXY:
        case HTTP_DOWN_STATUS:
        case HTTP_DOWN_HTTP2_HEADER:
                return true;
        case HTTP_DOWN_RESPONSE:
                return facts->head->status != 408; /* the server has waited too long for the request */
        case HTTP_DOWN_TRANSFER:
                return facts->rejects_tls;
        default:
                return false;
        }
}
