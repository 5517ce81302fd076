/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/requests.h"

#include <errno.h>

#include "applet/text.h"
#include "base/names.h"

#define NOT_ALLOWED                                                                                         \
        "Add a polkit rule on the node that allows you " BUS_ACTION_ON_CALL                                 \
        "; \"man quptime-applet\" has one."

typedef struct RequestKind {
        const char *method, *argument, *duration, *done, *failed;
} RequestKind;

typedef struct Request {
        const RequestKind *kind;
        request_done_t done;
        void *userdata;
        char **check_ids;
} Request;

static void on_answer(void *userdata, const ClientError *error, const Answer *answer) {
        g_autofree Request *request = userdata;
        g_auto(GStrv) check_ids = request->check_ids;
        const bool is_denied = error && error->code == -EACCES; /* the client's advice is for quctl */
        g_autofree char *reason = error ? shown_text(is_denied ? NOT_ALLOWED : error->text) : NULL;

        request->done(request->userdata, (const char *const *) check_ids,
                        error ? request->kind->failed : request->kind->done, reason);
}

static void ask(Feed *feed, const char *const *check_ids, Request request) {
        g_autoptr(GString) json = g_string_new(NULL);
        Client *client = feed_client(feed);

        if (!client) {
                request.done(request.userdata, check_ids, request.kind->failed,
                                "The daemon is not reachable.");
                return;
        }
        g_string_printf(json, "{\"%s\":{", request.kind->argument);
        if (request.kind->duration)
                g_string_append_printf(json, "\"duration\":\"%s\",", request.kind->duration);
        g_string_append(json, "\"checks\":[");
        for (size_t i = 0; check_ids[i]; i++) {
                g_autofree char *id = g_strescape(check_ids[i], /* exceptions= */ NULL);

                g_string_append_printf(json, "%s\"%s\"", i > 0 ? "," : "", id);
        }
        g_string_append(json, "]}}");
        request.check_ids = g_strdupv((char **) check_ids);
        client_ask(client, request.kind->method, json->str, on_answer, g_memdup2(&request, sizeof request));
}

void request_acknowledgement(Feed *feed, const char *const *check_ids, request_done_t done, void *userdata) {
        static const RequestKind kind = { "Acknowledge", "request", "12h", "Acknowledged for 12 hours",
                "Cannot acknowledge" };

        ask(feed, check_ids, (Request){ &kind, done, userdata });
}

void request_unacknowledgement(
                Feed *feed, const char *const *check_ids, request_done_t done, void *userdata) {
        static const RequestKind kind = { "Unacknowledge", "request", NULL, "Acknowledgement ended",
                "Cannot end the acknowledgement" };

        ask(feed, check_ids, (Request){ &kind, done, userdata });
}

void request_maintenance(Feed *feed, const char *check_id, request_done_t done, void *userdata) {
        static const RequestKind kind = { "AddWindow", "window", "1h", "Maintenance started for an hour",
                "Cannot start maintenance" };

        ask(feed, (const char *[]){ check_id, NULL }, (Request){ &kind, done, userdata });
}
