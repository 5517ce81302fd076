/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/curl-loop.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <time.h>

#include "base/usec.h"
#include "model/peer.h"
#include "net/detail.h"

/* One TLS record. libcurl allocates this buffer for each request over TLS, and would take 64 KiB. */
#define UPLOAD_BUFFER_BYTES 16384L

struct CurlLoop {
        sd_event *event;
        Poller *poller;
        CURLM *multi;
        sd_event_source *timer;
};

struct Transfer {
        CurlLoop *loop;
        CURL *easy;
        int fd; /* until libcurl has taken it */
        struct curl_slist *connect_to;
        bool started;
        bool connect_only;
        bool wants_another_connection;
        transfer_done_t done;
        void *userdata;
        char error[CURL_ERROR_SIZE];
        CurlTls *tls;
        TlsPeer tls_peer;
        TlsFault tls_fault;
};

/* ---- the multi handle on the event loop ---- */

static void curl_loop_collect(CurlLoop *loop) {
        CURLMsg *message;
        int left;

        while ((message = curl_multi_info_read(loop->multi, &left))) {
                CURLcode code = message->data.result;
                Transfer *transfer = NULL;

                if (message->msg != CURLMSG_DONE)
                        continue;
                (void) curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, (char **) &transfer);
                if (code != CURLE_OK)
                        transfer->tls_fault = curl_tls_take_fault(transfer->tls, code, transfer->error);
                if (transfer->connect_only) { /* removing the handle would close the connection */
                        transfer->done(transfer->userdata, transfer->easy, code, transfer->error);
                        continue;
                }
                (void) curl_multi_remove_handle(loop->multi, transfer->easy);
                transfer->started = false;
                transfer->done(transfer->userdata, transfer->easy, code, transfer->error);
                (void) transfer_free(transfer);
        }
}

static void on_ready(void *userdata, int fd, uint32_t events) {
        CurlLoop *loop = userdata;
        int action = (events & (EPOLLIN | EPOLLHUP) ? CURL_CSELECT_IN : 0) |
                     (events & EPOLLOUT ? CURL_CSELECT_OUT : 0) | (events & EPOLLERR ? CURL_CSELECT_ERR : 0);
        int running;

        curl_tls_enter();
        (void) curl_multi_socket_action(loop->multi, fd, action, &running);
        curl_tls_leave();
        curl_loop_collect(loop);
}

static int on_socket_wanted(CURL *easy, curl_socket_t fd, int what, void *userdata, void *socket_data) {
        CurlLoop *loop = userdata;
        uint32_t events = (what & CURL_POLL_IN ? EPOLLIN : 0) | (what & CURL_POLL_OUT ? EPOLLOUT : 0);

        if (what == CURL_POLL_REMOVE) {
                poller_forget(loop->poller, fd);
                return 0;
        }
        return poller_change(loop->poller, fd, events, on_ready, loop) < 0 ? -1 : 0;
}

static int on_time(sd_event_source *source, uint64_t usec, void *userdata) {
        CurlLoop *loop = userdata;
        int running;

        curl_tls_enter();
        (void) curl_multi_socket_action(loop->multi, CURL_SOCKET_TIMEOUT, 0, &running);
        curl_tls_leave();
        curl_loop_collect(loop);
        return 0;
}

static int on_timer_wanted(CURLM *multi, long msec, void *userdata) {
        CurlLoop *loop = userdata;

        if (msec < 0)
                return sd_event_source_set_enabled(loop->timer, SD_EVENT_OFF) < 0 ? -1 : 0;
        if (sd_event_source_set_time_relative(loop->timer, (uint64_t) msec * USEC_PER_MSEC) < 0)
                return -1;
        return sd_event_source_set_enabled(loop->timer, SD_EVENT_ONESHOT) < 0 ? -1 : 0;
}

int curl_loop_new(sd_event *event, Poller *poller, CurlLoop **ret) {
        _cleanup_(curl_loop_freep) CurlLoop *loop = NULL;
        int r;

        assert(event);
        assert(ret);

        if (!curl_tls_select())
                return -ENOTSUP;
        if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
                return -ENOMEM;

        loop = g_new0(CurlLoop, 1);
        loop->event = sd_event_ref(event);
        loop->poller = poller;
        r = sd_event_add_time(event, &loop->timer, CLOCK_MONOTONIC, UINT64_MAX, 1, on_time, loop);
        if (r < 0)
                return r;
        r = sd_event_source_set_enabled(loop->timer, SD_EVENT_OFF);
        if (r < 0)
                return r;

        loop->multi = curl_multi_init();
        if (!loop->multi)
                return -ENOMEM;
        (void) curl_multi_setopt(loop->multi, CURLMOPT_SOCKETFUNCTION, on_socket_wanted);
        (void) curl_multi_setopt(loop->multi, CURLMOPT_SOCKETDATA, loop);
        (void) curl_multi_setopt(loop->multi, CURLMOPT_TIMERFUNCTION, on_timer_wanted);
        (void) curl_multi_setopt(loop->multi, CURLMOPT_TIMERDATA, loop);
        (void) curl_multi_setopt(loop->multi, CURLMOPT_PIPELINING, CURLPIPE_NOTHING);

        *ret = TAKE_PTR(loop);
        return 0;
}

CurlLoop *curl_loop_free(CurlLoop *loop) {
        if (!loop)
                return NULL;

        if (loop->multi)
                (void) curl_multi_cleanup(loop->multi);
        (void) sd_event_source_disable_unref(loop->timer);
        (void) sd_event_unref(loop->event);
        g_free(loop);
        curl_global_cleanup();
        return NULL;
}

/* ---- one transfer ---- */

static curl_socket_t on_open_socket(void *userdata, curlsocktype purpose, struct curl_sockaddr *address) {
        Transfer *transfer = userdata;

        transfer->wants_another_connection = transfer->fd < 0;
        return TAKE_FD(transfer->fd);
}

/* libcurl 7.88 still calls connect() on the socket, and reads its addresses six times. No option prevents
 * that. */
static int on_socket_opened(void *userdata, curl_socket_t fd, curlsocktype purpose) {
        return CURL_SOCKOPT_ALREADY_CONNECTED;
}

/* CURLOPT_CONNECT_TO rather than CURLOPT_RESOLVE: the latter's entries stay in the multi handle's cache for
 * ever and are shared by all transfers, so that two probes of one name would see each other's addresses. */
static int transfer_set_address(Transfer *transfer, const char *address) {
        g_autofree char *entry = g_strdup_printf(strchr(address, ':') ? "::[%s]:" : "::%s:", address);

        transfer->connect_to = curl_slist_append(NULL, entry);
        if (!transfer->connect_to)
                return -ENOMEM;
        (void) curl_easy_setopt(transfer->easy, CURLOPT_CONNECT_TO, transfer->connect_to);
        return 0;
}

static void transfer_set_options(Transfer *transfer) {
        CURL *easy = transfer->easy;

        (void) curl_easy_setopt(easy, CURLOPT_PRIVATE, transfer);
        (void) curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, transfer->error);
        (void) curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_PROXY, "");
        (void) curl_easy_setopt(easy, CURLOPT_NETRC, (long) CURL_NETRC_IGNORED);
        (void) curl_easy_setopt(easy, CURLOPT_FRESH_CONNECT, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_SSL_SESSIONID_CACHE, 0L);
        (void) curl_easy_setopt(easy, CURLOPT_SSLVERSION, (long) CURL_SSLVERSION_TLSv1_2);
        (void) curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        (void) curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
        (void) curl_easy_setopt(easy, CURLOPT_CAPATH, NULL); /* read for each connection otherwise: 28 ms */
        (void) curl_easy_setopt(easy, CURLOPT_CAINFO, NULL); /* the same: 7 ms */
        (void) curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, on_open_socket);
        (void) curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, transfer);
        (void) curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, on_socket_opened);
        (void) curl_easy_setopt(easy, CURLOPT_SOCKOPTDATA, transfer);
}

int transfer_new(CurlLoop *loop, const char *address, int fd, transfer_done_t done, void *userdata,
                Transfer **ret) {
        _cleanup_(transfer_freep) Transfer *transfer = NULL;
        int r;

        assert(loop);
        assert(address);
        assert(fd >= 0);
        assert(done);
        assert(ret);

        transfer = g_new0(Transfer, 1);
        transfer->loop = loop;
        transfer->fd = fd;
        transfer->done = done;
        transfer->userdata = userdata;
        transfer->easy = curl_easy_init();
        if (!transfer->easy)
                return -ENOMEM;
        transfer->tls = curl_tls_new(transfer->easy);
        if (!transfer->tls)
                return -ENOMEM;

        transfer_set_options(transfer);
        r = transfer_set_address(transfer, address);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(transfer);
        return 0;
}

CURL *transfer_easy(Transfer *transfer) {
        assert(transfer);
        return transfer->easy;
}

void transfer_set_url(Transfer *transfer, const HttpUrl *url) {
        CURL *easy = transfer->easy;

        assert(url);

        (void) curl_easy_setopt(easy, CURLOPT_CURLU, url->parsed);
        (void) curl_easy_setopt(easy, CURLOPT_UPLOAD_BUFFERSIZE, UPLOAD_BUFFER_BYTES);
        (void) curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
        (void) curl_easy_setopt(easy, CURLOPT_USERAGENT, "quptime/" QUPTIME_VERSION);
        (void) curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L);
        (void) curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, (long) CURL_HTTP_VERSION_2TLS);
        if (url->user || url->password) {
                (void) curl_easy_setopt(easy, CURLOPT_HTTPAUTH, (long) CURLAUTH_BASIC);
                (void) curl_easy_setopt(easy, CURLOPT_USERNAME, url->user ?: "");
                (void) curl_easy_setopt(easy, CURLOPT_PASSWORD, url->password ?: "");
        }
}

void transfer_forward(Transfer *transfer, const Proxy *proxy, const char *address) {
        g_autofree char *numeric = g_strndup(address, strcspn(address, "%"));
        g_autofree char *server = address_join(numeric, proxy->port);
        g_autofree char *url = g_strconcat("http://", server, NULL);
        CURL *easy = transfer->easy;

        (void) curl_easy_setopt(easy, CURLOPT_CONNECT_TO, NULL);
        (void) curl_easy_setopt(easy, CURLOPT_PROXY, url);
        (void) curl_easy_setopt(easy, CURLOPT_NOPROXY, ""); /* instead of $no_proxy */
        (void) curl_easy_setopt(easy, CURLOPT_PROXYUSERNAME, proxy->user);
        (void) curl_easy_setopt(easy, CURLOPT_PROXYPASSWORD, proxy->password);
}

const TlsPeer *transfer_tls(Transfer *transfer) {
        assert(transfer);
        return curl_tls_peer(transfer->tls, &transfer->tls_peer) ? &transfer->tls_peer : NULL;
}

CURLcode transfer_receive(Transfer *transfer, void *bytes, size_t size, size_t *ret_n) {
        CURLcode code;

        curl_tls_enter();
        code = curl_easy_recv(transfer->easy, bytes, size, ret_n);
        curl_tls_leave();
        if (code != CURLE_OK && code != CURLE_AGAIN)
                transfer->tls_fault = curl_tls_take_fault(transfer->tls, code, transfer->error);
        return code;
}

bool transfer_wants_another_connection(const Transfer *transfer) {
        assert(transfer);
        return transfer->wants_another_connection;
}

/* Only the sentence tells this from a stream that the server has aborted. Newer versions name the header. */
static bool is_malformed(const Transfer *transfer) {
        return strstr(transfer->error, "PROTOCOL_ERROR") ||
               strstr(transfer->error, "Invalid HTTP header field");
}

bool transfer_rejects_http2(const Transfer *transfer, CURLcode code) {
        return code == CURLE_HTTP2 || is_malformed(transfer);
}

bool transfer_rejects_http2_head(const Transfer *transfer, const HttpHead *head) {
        return is_malformed(transfer) && !head->is_complete && !transfer->wants_another_connection;
}

bool transfer_rejects_line_without_colon(const Transfer *transfer) {
        return strstr(transfer->error, "Header without colon");
}

bool transfer_rejects_header(const Transfer *transfer, CURLcode code, const HttpHead *head) {
        return head->status >= 200 && !head->is_complete && transfer->tls_fault.cause == TLS_NO_FAULT &&
               (code == CURLE_WEIRD_SERVER_REPLY || code == CURLE_BAD_CONTENT_ENCODING ||
                               code == CURLE_BAD_FUNCTION_ARGUMENT);
}

bool transfer_rejects_location(const Transfer *transfer, CURLcode code) {
        return code == CURLE_WEIRD_SERVER_REPLY && strstr(transfer->error, "Multiple Location");
}

void transfer_connect_only(Transfer *transfer) {
        assert(transfer);

        transfer->connect_only = true;
        (void) curl_easy_setopt(transfer->easy, CURLOPT_CONNECT_ONLY, 1L);
        /* it would be closed at once; such a connection is never given to another transfer anyway */
        (void) curl_easy_setopt(transfer->easy, CURLOPT_FORBID_REUSE, 0L);
}

int transfer_start(Transfer *transfer) {
        assert(transfer);

        if (curl_multi_add_handle(transfer->loop->multi, transfer->easy) != CURLM_OK)
                return -ENOMEM;
        transfer->started = true;
        return 0;
}

Transfer *transfer_free(Transfer *transfer) {
        if (!transfer)
                return NULL;

        if (transfer->started)
                (void) curl_multi_remove_handle(transfer->loop->multi, transfer->easy);
        if (transfer->easy)
                curl_easy_cleanup(transfer->easy);
        (void) curl_tls_free(transfer->tls);
        curl_slist_free_all(transfer->connect_to);
        (void) close_fd(transfer->fd);
        g_free(transfer);
        return NULL;
}

/* ---- errors ---- */

const TlsFault *transfer_tls_fault(const Transfer *transfer) {
        return &transfer->tls_fault;
}

static char *with_phrase(const char *cause, const Transfer *transfer, CURLcode code) {
        g_autofree char *phrase = g_strdup(*transfer->error ? transfer->error : curl_easy_strerror(code));

        if (g_str_has_suffix(phrase, "."))
                phrase[strlen(phrase) - 1] = 0;
        if (g_ascii_isupper(phrase[0]) && g_ascii_islower(phrase[1]))
                phrase[0] = g_ascii_tolower(phrase[0]);
        return g_strdup_printf("%s (%s)", cause, phrase);
}

char *transfer_error_words(const Transfer *transfer, CURLcode code) {
        long error = 0;

        if (transfer->tls_fault.cause != TLS_NO_FAULT)
                return tls_fault_words(&transfer->tls_fault);
        if (transfer->wants_another_connection)
                return g_strdup("the server refused the request without processing it");
        (void) curl_easy_getinfo(transfer->easy, CURLINFO_OS_ERRNO, &error);

        switch ((int) code) {
        case CURLE_GOT_NOTHING:
                return g_strdup("connection closed without a response");
        case CURLE_PARTIAL_FILE:
                return g_strdup("incomplete response");
        case CURLE_UNSUPPORTED_PROTOCOL:
                return g_strdup("the reply is not HTTP; check the port and the scheme of the URL");
        case CURLE_OUT_OF_MEMORY:
        case CODE_TOO_LARGE:
                return g_strdup("a line of the request or the response is too long; the limit is 100 KiB");
        case CURLE_WRITE_ERROR: /* a call-back has stopped the transfer */
                return g_strdup("the response is too long");
        case CURLE_RECV_ERROR:
        case CURLE_SEND_ERROR:
        case CURLE_WEIRD_SERVER_REPLY:
        case CURLE_FILESIZE_EXCEEDED:
        case CURLE_BAD_CONTENT_ENCODING:
                if (error != 0)
                        return detail_from_errno((int) error);
                return with_phrase(code == CURLE_SEND_ERROR ? "cannot send the request" : "invalid response",
                                transfer, code);
        case CURLE_HTTP2:
                return with_phrase("the server broke the HTTP/2 protocol", transfer, code);
        case CURLE_HTTP2_STREAM:
                return with_phrase("the HTTP/2 response was aborted or invalid", transfer, code);
        case CURLE_OPERATION_TIMEDOUT:
                return g_strdup("timeout: the server stopped answering");
        case CURLE_PEER_FAILED_VERIFICATION:
        case CURLE_SSL_CONNECT_ERROR:
                return with_phrase("the handshake failed", transfer, code);
        default:
                return with_phrase("the exchange with the server failed", transfer, code);
        }
}

static bool has_failed_in_tls(const Transfer *transfer, CURLcode code) {
        if (transfer->tls_fault.cause != TLS_NO_FAULT)
                return true;
        return !transfer->wants_another_connection &&
               (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CONNECT_ERROR);
}

char *transfer_error_text(const Transfer *transfer, CURLcode code) {
        g_autofree char *words = transfer_error_words(transfer, code);

        return g_strconcat(has_failed_in_tls(transfer, code) ? "TLS: " : "", words, NULL);
}
