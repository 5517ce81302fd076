/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns what happened to one request into a vote, or into another request. No I/O.
 *
 * The vote is "down" only for what a visitor would suffer too. If the cause may lie with this node, its
 * proxy or a limit of its client, the node abstains, or repeats the request in another way.
 *
 * For example, a check with a token is redirected to another server. The token does not follow:
 *
 *   the other server answers               reason                        because
 *   200, application/zip                   HTTP_UP                       it is a download with a signed link
 *   200, text/html                         HTTP_ABSTAIN_WITHOUT_LOGIN    it may be a login page
 *   200, text/html, the expected text      HTTP_UP                       a login page would lack that text
 *   200, text/html, without that text      HTTP_DOWN_RESPONSE            unless the redirect was permanent
 *   401 or 403                             HTTP_ABSTAIN_WITHOUT_LOGIN    the token might have been accepted
 *   503                                    HTTP_DOWN_RESPONSE            a missing login explains no 5xx */

#include "model/observation.h"
#include "probes/http-response.h"

typedef enum HttpEnd {
        HTTP_END_ORDERLY, /* or the probe had read enough */
        HTTP_END_TIMEOUT,
        HTTP_END_CUT_OFF,
        HTTP_END_BAD_CERTIFICATE,
        HTTP_END_UNABLE, /* this node lacks something */
        HTTP_END_LIMIT,  /* of TLS or libcurl */
        HTTP_END_HTTP2_REJECTED,
        HTTP_END_HEADER_REJECTED,
        HTTP_END_UNKNOWN_CODING,
        HTTP_END_EXTRA_DATA, /* after a compressed stream; it may be a second one */
} HttpEnd;

typedef struct HttpFacts {
        HttpEnd end;
        const HttpHead *head; /* as far as it has arrived */
        ResponseVerdict verdict;
        bool expects_status;   /* that of the head */
        bool expects_content;  /* which a login page would not have */
        bool lacks_body;       /* more of it had to arrive before that end: see probes/http-body.h */
        bool withholds_secret; /* since a redirect to another server */
        bool is_diverted;      /* that redirect was a temporary one */
        bool awaits_proxy;     /* the proxy has the request, and nothing has come back */
        bool proxy_is_alive;
        bool proxy_has_refused, proxy_has_not_reached;
        int digest;              /* of probe_request_challenge() */
        bool lacks_token;        /* the request has no token, because the node can get none for now */
        bool rejects_tls;        /* the handshake has failed, and not because the connection ended */
        bool locks_out_browsers; /* by a header: see probes/http2-headers.h */
        bool has_lost_time;      /* much of the timeout, to a repeated request or to a token server */
} HttpFacts;

/* http_reason_result() relies on the order of these four groups. */
typedef enum HttpReason {
        HTTP_UP,

        HTTP_DOWN_CERTIFICATE,
        HTTP_DOWN_BY_PROXY,
        HTTP_DOWN_STATUS, /* and the headers are unreadable */
        HTTP_DOWN_HTTP2_HEADER,
        HTTP_DOWN_RESPONSE,
        HTTP_DOWN_TRANSFER,
        HTTP_DOWN_TIMEOUT,

        HTTP_ABSTAIN_UNABLE,
        HTTP_ABSTAIN_PROXY_REFUSES,
        HTTP_ABSTAIN_PROXY_FAILS,
        HTTP_ABSTAIN_CHALLENGE,
        HTTP_ABSTAIN_WITHOUT_LOGIN,
        HTTP_ABSTAIN_WITHOUT_TOKEN,
        HTTP_ABSTAIN_DIGEST,
        HTTP_ABSTAIN_HEADER,
        HTTP_ABSTAIN_RESPONSE,
        HTTP_ABSTAIN_TRANSFER,
        HTTP_ABSTAIN_LOST_TIME,

        HTTP_AGAIN_REDIRECTED,
        HTTP_AGAIN_WITH_DIGEST,
        HTTP_AGAIN_WITHOUT_HTTP2,
        HTTP_AGAIN_WITHOUT_DECODING,
} HttpReason;

HttpReason http_vote(const HttpFacts *facts);
ObservationResult http_reason_result(HttpReason reason); /* not for HTTP_AGAIN_* */
/* Whether it is about what the target has answered, and not about the way there or the transfer. */
bool http_reason_judges_response(HttpReason reason);
/* Whether the reason is a failure that no delay of this node can explain. */
bool http_reason_is_answer(HttpReason reason, const HttpFacts *facts);
