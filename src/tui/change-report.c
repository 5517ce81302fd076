/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/change-report.h"

#include "base/list.h"
#include "base/text.h"

#define FOOTER_CHARS 79 /* a longer report opens a dialog, which would take the user's next key */

typedef struct Request {
        ActionContext *context;
        char *done_text;
} Request;

static void report_warning(const Request *request, const DocumentWarning *warning) {
        const char *text = text_is_set(warning->fact) ? warning->fact : warning->text ?: "";
        g_autofree char *sentence = g_strdup_printf("%s Warning: %s.", request->done_text, text);
        g_autofree char *start =
                        g_utf8_substring(sentence, 0, MIN(g_utf8_strlen(sentence, -1), FOOTER_CHARS));
        g_autofree char *shown = g_strconcat(start, g_str_equal(start, sentence) ? "" : "…", NULL);

        request->context->report(request->context->userdata, /* is_good= */ false, shown);
}

/* No warning may stay hidden, so this report has several lines, which opens a dialog. */
static void report_warnings(const Request *request, const GPtrArray *warnings) {
        g_autoptr(GString) text = g_string_new(request->done_text);

        g_string_append_printf(text, " There are %u warnings.", warnings->len);
        FOREACH (const DocumentWarning, warning, warnings)
                g_string_append_printf(text, "\n\nWarning: %s.", warning->text ?: "");
        request->context->report(request->context->userdata, /* is_good= */ true, text->str);
}

/* The change is made, so a failure is no error. An older daemon lacks the method. */
static void on_warnings(void *userdata, const ClientError *error, const Answer *answer) {
        Request *request = userdata;

        if (answer && list_length(answer->warnings) > 1)
                report_warnings(request, answer->warnings);
        else if (answer && list_length(answer->warnings) == 1)
                report_warning(request, answer->warnings->pdata[0]);
        g_free(request->done_text);
        g_free(request);
}

void change_report(ActionContext *context, const Answer *answer, const char *done_text) {
        g_autofree char *json = NULL;
        Request *request;

        context->report(context->userdata, /* is_good= */ true, done_text);
        if (!answer || answer->version == 0)
                return;
        request = g_new0(Request, 1);
        request->context = context;
        request->done_text = g_strdup(done_text);
        json = g_strdup_printf("{\"version\":%" G_GUINT64_FORMAT "}", answer->version);
        client_ask(context->client, "ListWarnings", json, on_warnings, request);
}
