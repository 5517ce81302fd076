/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/headline-report.h"

#include <string.h>

#include "api/methods.h"
#include "base/limits.h"
#include "base/list.h"
#include "ctl/call.h"
#include "ctl/headlines.h"
#include "page/preview.h"
#include "wire/codec.h"

/* The arguments of the methods that have a preview. */
typedef struct Previewed {
        char *id_or_name;
        char *fields;
        char *window;
} Previewed;
DECLARE_OBJECT(Previewed, previewed);

static const Field previewed_fields[] = {
        FIELD(Previewed, id_or_name, FIELD_STRING),
        FIELD(Previewed, fields, FIELD_JSON, .max = RECORD_BODY_MAX_BYTES),
        FIELD(Previewed, window, FIELD_JSON, .max = RECORD_BODY_MAX_BYTES),
};
const ObjectType previewed_type = OBJECT_TYPE(Previewed, "arguments", previewed_fields);

/* The preview and the change each hold a reference, because either may be answered first. */
typedef struct Request {
        ActionContext *context;
        client_done_t done;
        void *userdata;
        GString *headlines;
        bool is_changed;
} Request;

static void finish(void *userdata) {
        Request *request = userdata;

        if (request->is_changed && request->headlines->len > 0)
                request->context->report(
                                request->context->userdata, /* is_good= */ true, request->headlines->str);
        (void) g_string_free(request->headlines, /* free_segment= */ TRUE);
}

static void on_previewed(void *userdata, const ClientError *error, const Answer *answer) {
        const GPtrArray *previews = answer ? answer->previews : NULL;
        Request *request = userdata;

        FOREACH (const PagePreview, preview, previews)
                g_string_append_printf(request->headlines, HEADLINE_FORMAT "\n", preview->name ?: "",
                                preview->headline ?: "");
        g_rc_box_release_full(request, finish);
}

static void on_changed(void *userdata, const ClientError *error, const Answer *answer) {
        Request *request = userdata;

        request->is_changed = !error;
        request->done(request->userdata, error, answer);
        g_rc_box_release_full(request, finish);
}

static void ask_for_preview(Request *request, const char *method, const char *json) {
        _cleanup_(previewed_freep) Previewed *change = NULL;
        g_autoptr(GString) draft = g_string_new(NULL);

        if (codec_decode(&previewed_type, json, strlen(json), (void **) &change, /* reterr_text= */ NULL) <
                        0)
                return;
        g_string_printf(draft, "{\"method\":\"%s\",\"change\":{\"fields\":%s", method, change->fields ?: change->window ?: "{}");
        append_list(draft, "targets", (char *[]){ change->id_or_name, NULL });
        g_string_append(draft, "}}");
        client_ask(request->context->client, "PreviewChange", draft->str, on_previewed,
                        g_rc_box_acquire(request));
}

void headline_report_ask(ActionContext *context, const char *method, const char *json, client_done_t done,
                void *userdata) {
        Request *request = g_rc_box_new(Request);

        *request = (Request){
                .context = context, .done = done, .userdata = userdata, .headlines = g_string_new(NULL)
        };
        if (method_find(method)->flags & METHOD_ALTERS_PAGES)
                ask_for_preview(request, method, json);
        client_ask(context->client, method, json, on_changed, request);
}
