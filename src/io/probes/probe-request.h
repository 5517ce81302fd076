/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The request of an HTTP check, and how redirects change it. Once a redirect has left the origin of the
 * target, no request contains a secret, even if a later redirect returns. Cookies go where a browser sends
 * them, except those that were given for a secret. */

#include <curl/curl.h>

#include "model/check.h"
#include "net/http-url.h"

typedef struct ProbeRequest ProbeRequest;

ProbeRequest *probe_request_new(const Check *check);     /* borrowed; its credentials are read already */
ProbeRequest *probe_request_free(ProbeRequest *request); /* after its transfer */

/* Of OAuth or of a login. It is sent as a bearer token or in the check's token_header, unless it consists of
 * the login's cookies. Copied. */
void probe_request_set_token(ProbeRequest *request, const char *token);
/* After probe_request_keep_cookies(): the cookies of a login, as the target has left them. NULL: the request
 * had none, or they are too large. The caller frees. */
char *probe_request_jar(const ProbeRequest *request);

/* The lines of the headers for a call of gRPC. Borrowed until the next call. */
const GPtrArray *probe_request_grpc_headers(ProbeRequest *request, bool with_secrets);

/* Whether it has a header that a forwarding proxy would replace or drop. */
bool probe_request_needs_tunnel(const ProbeRequest *request, const HttpUrl *url);
/* Sets the options of a transfer. The previous transfer must be gone. Errors are local problems.
 * is_forwarded: a proxy reads the request. */
int probe_request_apply(ProbeRequest *request, const HttpUrl *url, bool is_forwarded, CURL *easy);
/* After the transfer. */
void probe_request_keep_cookies(ProbeRequest *request, CURL *easy);
/* After a status 401, with the values of WWW-Authenticate. 1: repeat the request, now with digest
 * authentication. 0: the status is final. -ENOTSUP: the algorithm is unknown. */
int probe_request_challenge(ProbeRequest *request, const HttpUrl *url, const char *challenges);
/* false: the redirect would send the secret body to another origin */
bool probe_request_redirect(ProbeRequest *request, unsigned status, bool same_origin);
/* Whether the check has a secret that the requests lack since a redirect. */
bool probe_request_withholds_secret(const ProbeRequest *request);
/* Why the client certificate cannot be used, or NULL. The caller frees. */
char *probe_request_key_problem(const ProbeRequest *request);
