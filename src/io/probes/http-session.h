/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The login of one HTTP probe, by OAuth or by login_url. It carries out the steps of
 * verdict/session-probe.h and verdict/failed-login.h, and words their votes. */

#include "net/http-url.h"
#include "probes/context.h"

typedef struct HttpSession HttpSession;

/* Begins a request to the check's target. token: also the cookies; NULL: the request has none. */
typedef void (*http_session_ask_t)(Probe *probe, const char *token);

/* How a request has ended, after its redirects. */
typedef struct HttpSessionReply {
        ObservationResult result; /* these two as for a check without a login */
        const Reason *reason;
        unsigned status;    /* as in SessionResponse */
        const HttpUrl *end; /* of the redirects; NULL: there was none */
        const char *jar;    /* the session's cookies, as the target has left them; NULL: not known */
} HttpSessionReply;

[[nodiscard]] HttpSession *http_session_new(Probe *probe, http_session_ask_t ask); /* borrowed */
HttpSession *http_session_free(HttpSession *session);

/* These ask again or finish the probe, now or later. So they may free the session. */
void http_session_begin(HttpSession *session);
void http_session_take(HttpSession *session, const HttpSessionReply *reply);
void http_session_expire(HttpSession *session); /* at the timeout, if it is waiting */

/* During a request. */
void http_session_note_redirect(HttpSession *session, const HttpUrl *from, const char *location);
void http_session_note_body(HttpSession *session, const char *piece, size_t n);

/* questions; session may be NULL */
[[nodiscard]] bool http_session_is_waiting(const HttpSession *session); /* for a login */
[[nodiscard]] bool http_session_has_logged_in(const HttpSession *session);
/* Why the request goes without its token: the node can get none, but cannot blame the server. Or NULL. */
[[nodiscard]] const Reason *http_session_lack(const HttpSession *session);
