/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* libcurl's multi interface on sd-event. Each transfer gets a connected socket from a Dial. So libcurl
 * starts no resolver thread, and only dial.c classifies connection errors. */

#include <curl/curl.h>
#include <systemd/sd-event.h>

#include "base/cleanup.h"
#include "model/proxy.h"
#include "net/curl-tls.h"
#include "net/http-head.h"
#include "net/http-url.h"
#include "net/poller.h"

#define CODE_TOO_LARGE 100 /* CURLE_TOO_LARGE; before libcurl 8.6 it is CURLE_OUT_OF_MEMORY */

typedef struct CurlLoop CurlLoop;
typedef struct Transfer Transfer;

/* poller: borrowed. -ENOTSUP: libcurl does not use curl_tls_library. */
int curl_loop_new(sd_event *event, Poller *poller, CurlLoop **ret);
CurlLoop *curl_loop_free(CurlLoop *loop); /* after all its transfers */
DEFINE_CLEANUP(CurlLoop, curl_loop_free);

/* error: libcurl's sentence, "" for none. All borrowed for the call; the transfer is freed after it. */
typedef void (*transfer_done_t)(void *userdata, CURL *easy, CURLcode code, const char *error);

/* Creates a transfer without proxy, connection reuse or CA files. fd is consumed; address is its numeric
 * peer. */
int transfer_new(CurlLoop *loop, const char *address, int fd, transfer_done_t done, void *userdata,
                Transfer **ret);
CURL *transfer_easy(Transfer *transfer); /* borrowed: for the options of the protocol, before the start */
/* Before the start: a request of HTTP to this URL. It follows no redirect. */
void transfer_set_url(Transfer *transfer, const HttpUrl *url);
/* Before the start: the socket leads to this HTTP proxy, which gets the request. address: as above. */
void transfer_forward(Transfer *transfer, const Proxy *proxy, const char *address);
/* Before the start: libcurl only connects and authenticates (CURLOPT_CONNECT_ONLY); the transfer then
 * outlives its done function, for curl_easy_send() and curl_easy_recv(), until transfer_free(). */
void transfer_connect_only(Transfer *transfer);
/* done is never called from within, and never from within one of libcurl's call-backs */
int transfer_start(Transfer *transfer);
/* No call-back follows; not from within one of libcurl's call-backs; returns NULL. */
Transfer *transfer_free(Transfer *transfer);
DEFINE_CLEANUP(Transfer, transfer_free);

/* Borrowed; NULL: the connection has no TLS, or not yet. Also from within libcurl's call-backs. */
const TlsPeer *transfer_tls(Transfer *transfer);
/* curl_easy_recv() after transfer_connect_only(). A failure sets transfer_tls_fault(). */
CURLcode transfer_receive(Transfer *transfer, void *bytes, size_t size, size_t *ret_n);

/* Within the done function: libcurl would have repeated the request on a new connection. It does so if a
 * server refuses a request over HTTP/2 without processing it, as with HTTP_1_1_REQUIRED. */
bool transfer_wants_another_connection(const Transfer *transfer);

/* Within the done function: libcurl found a response of HTTP/2 invalid. Browsers are more lenient. */
bool transfer_rejects_http2(const Transfer *transfer, CURLcode code);
/* Likewise: the fault is in the head of that response. */
bool transfer_rejects_http2_head(const Transfer *transfer, const HttpHead *head);
/* Likewise: a line in the head of an HTTP/1 response is no header. libcurl does not pass it on. */
bool transfer_rejects_line_without_colon(const Transfer *transfer);
/* Likewise: the status line of the head is valid, and libcurl cannot read a header after it. */
bool transfer_rejects_header(const Transfer *transfer, CURLcode code, const HttpHead *head);
/* Likewise: that header is a second Location with another value. Older versions of libcurl pass it on. */
bool transfer_rejects_location(const Transfer *transfer, CURLcode code);

/* Within the done function: what TLS reported, and the error for users. The caller frees the text. */
const TlsFault *transfer_tls_fault(const Transfer *transfer);
char *transfer_error_text(const Transfer *transfer, CURLcode code);
char *transfer_error_words(const Transfer *transfer, CURLcode code); /* without the label "TLS: " */
