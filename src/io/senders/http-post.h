/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One HTTP request to a webhook, a token server or a login, on a new connection. It follows no redirect. The
 * URL may be secret and appears in no text. */

#include "model/reason.h"
#include "net/http-head.h"
#include "senders/sender.h"
#include "wording/request.h"

typedef struct HttpPost HttpPost;

typedef struct HttpPostOutcome {
        const HttpHead *head; /* its value is Retry-After; NULL: the server has not answered */
        const GString *body;  /* with a head; at most RELAY_ANSWER_MAX_BYTES, and perhaps incomplete */
        bool is_released;     /* with a head; the whole request was sent */
        /* with a head and keeps_cookies; one on each line, as libcurl exports them; NULL: none */
        const char *cookies;
        AttemptResult result; /* these three without a head */
        const Reason *reason;
        bool is_challenged; /* by a filter for bots */
} HttpPostOutcome;

/* outcome: borrowed until the post is freed, which this function must do. */
typedef void (*http_post_done_t)(void *userdata, const HttpPostOutcome *outcome);

typedef struct HttpPostOptions {
        Network *network; /* borrowed, like the request and ca */
        const HttpRequest *request;
        const char *ca;          /* PEM; empty: the CA certificates of the node */
        const char *proxy;       /* model/proxy.h; borrowed for the call, like dns_servers */
        const char *dns_servers; /* as for network_resolver() */
        const char *server;      /* borrowed; the host to connect to; NULL: that of the URL */
        bool only_connects;      /* success is then ATTEMPT_DELIVERED without a head */
        bool insecure;           /* any certificate is accepted */
        bool keeps_cookies;
        usec_t limit_usec;
        send_allowed_t allowed; /* may be NULL */
        http_post_done_t done;  /* never called from within */
        void *userdata;
} HttpPostOptions;

/* options: copied. Returns -EINVAL for the URL of the request, and -EDESTADDRREQ for that of the proxy. */
int http_post_new(const HttpPostOptions *options, HttpPost **ret);
bool http_post_is_connected(const HttpPost *post);
HttpPost *http_post_free(HttpPost *post); /* no call-back follows */
DEFINE_CLEANUP(HttpPost, http_post_free);
