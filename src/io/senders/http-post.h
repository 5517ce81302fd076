/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One HTTP request to a webhook or a token server, on a new connection. It follows no redirect. The URL may
 * be secret and appears in no text. */

#include "model/reason.h"
#include "net/http-head.h"
#include "senders/sender.h"
#include "wording/request.h"

typedef struct HttpPost HttpPost;

typedef struct HttpPostOutcome {
        const HttpHead *head; /* its value is Retry-After; NULL: the server has not answered */
        const GString *body;  /* with a head; at most RELAY_ANSWER_MAX_BYTES, and perhaps incomplete */
        bool is_released;     /* with a head; the whole request was sent */
        AttemptResult result; /* these two without a head */
        const Reason *reason;
} HttpPostOutcome;

/* outcome: borrowed until the post is freed, which this function must do. */
typedef void (*http_post_done_t)(void *userdata, const HttpPostOutcome *outcome);

typedef struct HttpPostOptions {
        Network *network; /* borrowed, like the request and ca */
        const HttpRequest *request;
        const char *ca;          /* PEM; empty: the CA certificates of the node */
        const char *proxy;       /* model/proxy.h; borrowed for the call, like dns_servers */
        const char *dns_servers; /* as for network_resolver() */
        bool only_connects;      /* success is then ATTEMPT_DELIVERED without a head */
        usec_t limit_usec;
        send_allowed_t allowed; /* may be NULL */
        http_post_done_t done;  /* never called from within */
        void *userdata;
} HttpPostOptions;

/* options: copied. Returns -EINVAL for the URL of the request, and -EDESTADDRREQ for that of the proxy. */
int http_post_new(const HttpPostOptions *options, HttpPost **ret);
HttpPost *http_post_free(HttpPost *post); /* no call-back follows */
DEFINE_CLEANUP(HttpPost, http_post_free);
