/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/change-report.h"

#include "base/list.h"
#include "base/text.h"
#include "cluster/edited-fields.h"

#define FOOTER_CHARS 79 /* a longer report opens a dialog, which would take the user's next key */

typedef struct Request {
        ActionContext *context;
        char *done_text;
        char *json; /* the arguments with the version */
        bool is_from_form;
        bool is_acknowledgement; /* the footer would cut off what its warning advises */
} Request;

static void request_free(Request *request) {
        g_free(request->done_text);
        g_free(request->json);
        g_free(request);
}

static void report_in_footer(const Request *request, bool is_good, const char *sentence) {
        g_autofree char *start =
                        g_utf8_substring(sentence, 0, MIN(g_utf8_strlen(sentence, -1), FOOTER_CHARS));
        g_autofree char *shown = g_strconcat(start, g_str_equal(start, sentence) ? "" : "…", NULL);

        request->context->report(request->context->userdata, is_good, shown);
}

static void report_warning(const Request *request, const DocumentWarning *warning) {
        const char *text = text_is_set(warning->fact) ? warning->fact : warning->text ?: "";
        g_autofree char *sentence = g_strdup_printf("%s Warning: %s.", request->done_text, text);

        report_in_footer(request, /* is_good= */ false, sentence);
}

/* No warning may stay hidden, so this report has several lines, which opens a dialog. */
static void report_warnings(const Request *request, const GPtrArray *warnings) {
        g_autoptr(GString) text = g_string_new(request->done_text);

        if (warnings->len > 1)
                g_string_append_printf(text, " There are %u warnings.", warnings->len);
        FOREACH (const DocumentWarning, warning, warnings)
                g_string_append_printf(text, "\n\nWarning: %s.", warning->text ?: "");
        request->context->report(request->context->userdata, /* is_good= */ true, text->str);
}

static void on_edited_fields(void *userdata, const ClientError *error, const Answer *answer) {
        Request *request = userdata;
        g_autoptr(GString) text = g_string_new(request->done_text);
        const GPtrArray *rows = answer ? answer->edited_fields : NULL;

        FOREACH (const EditedField, row, rows)
                if (g_strcmp0(row->from, row->to) == 0)
                        g_string_append_printf(text, " %s: changed.", row->label ?: "");
                else
                        g_string_append_printf(text, " %s: %s -> %s.", row->label ?: "", row->from ?: "",
                                        row->to ?: "");
        if (list_length(rows) > 0)
                report_in_footer(request, /* is_good= */ true, text->str);
        request_free(request);
}

/* The change is made, so a failure is no error. */
static void on_warnings(void *userdata, const ClientError *error, const Answer *answer) {
        Request *request = userdata;
        const size_t n = answer ? list_length(answer->warnings) : 0;

        if (n > 1 || (n == 1 && request->is_acknowledgement))
                report_warnings(request, answer->warnings);
        else if (n == 1)
                report_warning(request, answer->warnings->pdata[0]);
        else if (answer && request->is_from_form) {
                client_ask(request->context->client, "ListEditedFields", request->json, on_edited_fields,
                                request);
                return;
        }
        request_free(request);
}

void change_report(ActionContext *context, const Answer *answer, const char *done_text, bool is_from_form) {
        Request *request;

        context->report(context->userdata, /* is_good= */ true, done_text);
        if (!answer || answer->version == 0)
                return;
        request = g_new0(Request, 1);
        request->context = context;
        request->done_text = g_strdup(done_text);
        request->is_from_form = is_from_form;
        request->json = g_strdup_printf("{\"version\":%" G_GUINT64_FORMAT "}", answer->version);
        client_ask(context->client, "ListWarnings", request->json, on_warnings, request);
}

void change_report_last_warnings(ActionContext *context, const char *done_text) {
        Request *request = g_new0(Request, 1);

        request->context = context;
        request->done_text = g_strdup(done_text);
        request->is_acknowledgement = true;
        client_ask(context->client, "ListLastWarnings", "{}", on_warnings, request);
}
