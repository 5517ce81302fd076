/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/private.h"
#include "client/summary.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "http/private-guard.h"
#include "http/private-html.h"
#include "page/page.h"

#define SHARED_USEC (2 * USEC_PER_SEC) /* visitors share a reading for this long */
/* A slow reading of the lists is shared for this many times as long as it took, up to a limit. */
#define SHARED_FACTOR 4
#define SHARED_MAX_USEC (15 * USEC_PER_SEC)
#define BARS_WAIT_MSEC 2000 /* a slow history must not hide the states */
#define SECURITY_POLICY PAGE_SECURITY_POLICY "; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

/* The calls for one check, and their answers. */
typedef struct Reading {
        char *wanted; /* an ID or a name */
        bool is_running;
        usec_t expiry_usec;
        usec_t at;
        CheckInfo *check; /* NULL: there is none */
        Explanation *explanation;
        PastReader *past;
        unsigned idle;
} Reading;

struct PrivateView {
        ClientLoop *loop;

        GQueue for_list;         /* of Request */
        usec_t list_began_usec;  /* 0: no reading runs */
        bool reads_tag;          /* the running reading may serve only one visitor */
        usec_t list_expiry_usec; /* of the copy of all checks */
        PrivateReports *reports;
        GQueue for_bars;
        unsigned bars_timer;

        GQueue for_check;
        Reading reading;
};

static usec_t now_usec(void) {
        return (usec_t) g_get_monotonic_time();
}

/* ---- requests and responses ---- */

static bool is_for_check(const Request *request) {
        return g_str_has_prefix(request_path(request), PRIVATE_CHECK_PREFIX);
}

static bool can_be_name(const char *text) {
        return text_is_set(text) && strlen(text) <= NAME_MAX_BYTES && g_utf8_validate(text, -1, NULL) &&
               !text_has_control(text, "") && !noncharacter_find(text, strlen(text));
}

/* NULL: no check can have such an ID or name. */
static char *wanted_check(const Request *request) {
        g_autofree char *text = g_uri_unescape_string(request_path(request) + strlen(PRIVATE_CHECK_PREFIX),
                        /* illegal_characters= */ NULL);

        return can_be_name(text) ? TAKE_PTR(text) : NULL;
}

/* A proxy may have decoded the slashes in a name, so the path does not tell how deep the document is. */
static Visit visit_of(const Request *request) {
        guint64 from = 0;

        (void) g_ascii_string_to_unsigned(request_parameter(request, "from") ?: "", 10, 0,
                        CHECKS_MAX + PEERS_MAX, &from, /* error= */ NULL);
        return (Visit){
                .root = is_for_check(request) ? "../" : "./",
                .is_still = g_strcmp0(request_parameter(request, "reload"), "off") == 0,
                .tag = request_parameter(request, "tag"),
                .name = request_parameter(request, "name"),
                .from = (unsigned) from,
        };
}

/* Consumes the document. */
static void respond(Request *request, unsigned status, GBytes *html) {
        request_set_header(request, "Cache-Control", "no-store");
        request_set_header(request, "Content-Security-Policy", SECURITY_POLICY);
        request_set_header(request, "Cross-Origin-Resource-Policy", "same-origin");
        request_set_header(request, "Referrer-Policy", "no-referrer");
        request_respond(request, status, "text/html; charset=utf-8", html);
        g_bytes_unref(html);
}

static void respond_unknown(Request *request, const char *problem) {
        const Visit visit = visit_of(request);

        respond(request, SOUP_STATUS_SERVICE_UNAVAILABLE,
                        private_problem_html(&visit, "Status unknown", problem));
}

static void respond_no_check(Request *request, const char *headline, const char *text) {
        const Visit visit = visit_of(request);

        respond(request, SOUP_STATUS_NOT_FOUND, private_problem_html(&visit, headline, text));
}

/* Only a node with a quorum knows that the cluster has no such check. */
static void respond_missing(const PrivateView *view, Request *request) {
        const NodeInfo *node = client_node(client_loop_client(view->loop));

        if (node && !node->initialized)
                respond_unknown(request, NOT_INITIALIZED_TEXT);
        else if (node && !node->quorum)
                respond_no_check(request, "No such check on this node",
                                "This node has no quorum, so it may lack a new check.");
        else
                respond_no_check(request, "No such check", "It may have been removed or renamed.");
}

/* ---- the list ---- */

static ClusterReading list_of(const Client *client) {
        return (ClusterReading){
                .at = client_read_at(client),
                .node = client_node(client),
                .peers = client_peers(client),
                .alerts = client_alerts(client),
                .checks = client_tagged_checks(client) ?: client_checks(client),
        };
}

static void respond_list(PrivateView *view, Request *request) {
        const Client *client = client_loop_client(view->loop);
        const Visit visit = visit_of(request);
        const ClusterReading list = list_of(client);
        const Overview *summary = client_tagged_checks(client) ? client_summary(client) : NULL;

        if (client_problem(client))
                respond_unknown(request, client_problem(client));
        else
                respond(request, SOUP_STATUS_OK, private_list_html(&visit, &list, summary, view->reports));
}

/* Asks for those that are missing. */
static bool lacks_bars(PrivateView *view, const Request *request) {
        Client *client = client_loop_client(view->loop);
        const Visit visit = visit_of(request);
        const ClusterReading list = list_of(client);
        g_autoptr(GPtrArray) rows = client_problem(client) ? NULL : private_list_rows(&visit, &list);

        return !private_reports_want(view->reports, client, rows);
}

static void on_bars(void *userdata) {
        PrivateView *view = userdata;

        while (view->for_bars.head && !lacks_bars(view, view->for_bars.head->data))
                respond_list(view, view->for_bars.head->data);
        if (!view->for_bars.head)
                g_clear_handle_id(&view->bars_timer, g_source_remove);
}

static gboolean on_bars_late(void *userdata) {
        PrivateView *view = userdata;

        view->bars_timer = 0;
        while (view->for_bars.head)
                respond_list(view, view->for_bars.head->data);
        return G_SOURCE_REMOVE;
}

static void respond_with_bars(PrivateView *view, Request *request) {
        if (!lacks_bars(view, request))
                return respond_list(view, request);

        request_wait(request, &view->for_bars);
        if (view->bars_timer == 0)
                view->bars_timer = g_timeout_add(BARS_WAIT_MSEC, on_bars_late, view);
        client_loop_wake(view->loop);
}

void private_view_refreshed(PrivateView *view) {
        const Client *client = client_loop_client(view->loop);
        const usec_t now = now_usec();

        if (view->list_began_usec > 0 && !client_tagged_checks(client))
                view->list_expiry_usec = now + CLAMP((now - view->list_began_usec) * SHARED_FACTOR,
                                                               SHARED_USEC, SHARED_MAX_USEC);
        if (client_problem(client))
                view->list_expiry_usec = view->reading.expiry_usec = 0;
        view->list_began_usec = 0;
        while (view->for_list.head)
                respond_with_bars(view, view->for_list.head->data);
}

/* A single visitor of a tag needs only its checks. Several visitors share a reading of all checks. */
static void serve_list(PrivateView *view, Request *request) {
        Client *client = client_loop_client(view->loop);
        const char *tag = request_parameter(request, "tag");
        const bool is_alone = view->list_began_usec == 0 && !view->for_bars.head;

        if (now_usec() < view->list_expiry_usec)
                return respond_with_bars(view, request);

        request_wait(request, &view->for_list);
        if (view->list_began_usec > 0 && !view->reads_tag)
                return;
        view->list_began_usec = now_usec();
        view->reads_tag = is_alone && can_be_name(tag);
        if (view->reads_tag)
                client_refresh_tag(client, tag);
        else
                client_refresh(client);
        client_loop_wake(view->loop);
}

/* ---- one check: the calls, last one first ---- */

static void reading_done(Reading *reading) {
        g_clear_handle_id(&reading->idle, g_source_remove);
        (void) past_reader_free(reading->past);
        (void) explanation_free(reading->explanation);
        (void) check_info_free(reading->check);
        g_free(reading->wanted);
        *reading = (Reading){};
}

static bool is_reading_for(const Reading *reading, const Request *request) {
        g_autofree char *wanted = wanted_check(request);

        return g_strcmp0(wanted, reading->wanted) == 0;
}

static void respond_check(PrivateView *view, Request *request) {
        const Reading *reading = &view->reading;
        const Visit visit = visit_of(request);

        if (!reading->past)
                return respond_missing(view, request);
        respond(request, SOUP_STATUS_OK,
                        private_check_html(&visit,
                                        &(PrivateCheck){
                                                        .at = reading->at,
                                                        .node = client_node(client_loop_client(view->loop)),
                                                        .check = reading->check,
                                                        .explanation = reading->explanation,
                                                        .past = past_reader_past(reading->past),
                                        }));
}

static void begin_reading(PrivateView *view);

static void end_reading(PrivateView *view) {
        view->reading.is_running = false;
        view->reading.expiry_usec = now_usec() + SHARED_USEC;
        for (GList *link = view->for_check.head, *next; link; link = next) {
                next = link->next;
                if (is_reading_for(&view->reading, link->data))
                        respond_check(view, link->data);
        }
        if (view->for_check.head)
                begin_reading(view);
}

static void fail_reading(PrivateView *view, const ClientError *error) {
        if (error->code == -ENOENT)
                return end_reading(view);
        reading_done(&view->reading);
        while (view->for_check.head)
                respond_unknown(view->for_check.head->data, error->text);
}

static gboolean on_past_taken(void *userdata) {
        PrivateView *view = userdata;
        const Past *past = past_reader_past(view->reading.past);

        view->reading.idle = 0;
        if (past->incidents || past->problem)
                end_reading(view);
        return G_SOURCE_REMOVE;
}

/* The reader takes its answer only after this call. */
static void on_past(void *userdata) {
        PrivateView *view = userdata;

        if (view->reading.idle == 0)
                view->reading.idle =
                                g_idle_add_full(G_PRIORITY_DEFAULT, on_past_taken, view, /* notify= */ NULL);
}

static void on_explained(void *userdata, const ClientError *error, const Answer *answer) {
        PrivateView *view = userdata;
        Reading *reading = &view->reading;

        if (error)
                return fail_reading(view, error);
        reading->explanation = explanation_copy(answer->explanation) ?: explanation_new();
        reading->past = past_reader_new(
                        client_loop_client(view->loop), reading->check->check.id, on_past, view);
        past_reader_read(reading->past, reading->at);
}

static void on_found(void *userdata, const ClientError *error, const Answer *answer) {
        PrivateView *view = userdata;
        Reading *reading = &view->reading;
        const CheckInfo *found = NULL;
        g_autofree char *arguments = NULL;

        if (error)
                return fail_reading(view, error);
        FOREACH (const CheckInfo, check, answer->checks)
                if (g_strcmp0(check->check.id, reading->wanted) == 0 ||
                                (!found && g_strcmp0(check->check.name, reading->wanted) == 0))
                        found = check;
        if (!found)
                return end_reading(view);
        reading->at = client_time(client_loop_client(view->loop));
        reading->check = check_info_copy(found);
        arguments = client_arguments("id_or_name", found->check.id, NULL);
        client_ask(client_loop_client(view->loop), "ExplainCheck", arguments, on_explained, view);
}

/* For the request that has waited longest. */
static void begin_reading(PrivateView *view) {
        g_autofree char *arguments = NULL;

        reading_done(&view->reading);
        view->reading.wanted = wanted_check(view->for_check.head->data);
        view->reading.is_running = true;
        arguments = client_arguments("text", view->reading.wanted, NULL);
        client_ask(client_loop_client(view->loop), "FindChecks", arguments, on_found, view);
        client_loop_wake(view->loop);
}

static void serve_check(PrivateView *view, Request *request) {
        g_autofree char *wanted = wanted_check(request);

        if (!wanted)
                return respond_missing(view, request);
        if (now_usec() < view->reading.expiry_usec && is_reading_for(&view->reading, request))
                return respond_check(view, request);

        request_wait(request, &view->for_check);
        if (!view->reading.is_running)
                begin_reading(view);
}

/* ---- routes ---- */

void private_view_serve(PrivateView *view, Request *request) {
        if (!private_host_is_allowed(request_header(request, "Host") ?: "localhost"))
                request_respond_text(request, SOUP_STATUS_MISDIRECTED_REQUEST,
                                "The header Host must be localhost or an IP address. Let the reverse proxy "
                                "send "
                                "\"Host: 127.0.0.1\".\n");
        else if (!is_for_check(request) && !g_str_equal(request_path(request), "/"))
                request_respond_text(request, SOUP_STATUS_NOT_FOUND, "Not found. Use / or /check/NAME.\n");
        else if (!client_loop_client(view->loop))
                respond_unknown(request, client_loop_error(view->loop));
        else if (is_for_check(request))
                serve_check(view, request);
        else
                serve_list(view, request);
}

/* ---- lifecycle ---- */

PrivateView *private_view_new(ClientLoop *loop) {
        PrivateView *view = g_new0(PrivateView, 1);

        view->loop = loop;
        view->reports = private_reports_new(on_bars, view);
        return view;
}

PrivateView *private_view_free(PrivateView *view) {
        if (!view)
                return NULL;

        if (client_loop_client(view->loop))
                client_forget(client_loop_client(view->loop), view);
        reading_done(&view->reading);
        g_clear_handle_id(&view->bars_timer, g_source_remove);
        (void) private_reports_free(view->reports);
        g_free(view);
        return NULL;
}
