/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/headlines.h"

#include "api/answer.h"
#include "base/list.h"
#include "ctl/call.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "page/preview.h"

static PagePreview *read_headline(Client *client, const char *page) {
        g_autofree char *json = client_arguments("name", page, NULL);
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;

        return client_call(client, "GetPageHeadline", json, &answer, &error) < 0 ? NULL
                                                                                 : TAKE_PTR(answer->preview);
}

void headlines_remember(Context *context) {
        _cleanup_(client_error_done) ClientError error = {};
        g_autoptr(GPtrArray) pages = NULL;

        if (context->headlines || !is_for_people(context))
                return;

        context->headlines = g_ptr_array_new_with_free_func(page_preview_free_item);
        (void) client_read(context->client, "ListPages", &pages, &error);
        FOREACH (const Page, page, pages) {
                PagePreview *headline = read_headline(context->client, page->name);

                if (headline)
                        g_ptr_array_add(context->headlines, headline);
        }
}

void headlines_forget(Context *context, const char *page) {
        FOREACH (PagePreview, before, context->headlines)
                if (g_strcmp0(before->name, page) == 0) {
                        (void) g_ptr_array_remove(context->headlines, before);
                        return;
                }
}

void headlines_show_planned(Context *context, const char *window) {
        g_autoptr(GString) json = g_string_new("{\"method\":\"AddWindow\",\"change\":{\"fields\":{");
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autoptr(GPtrArray) windows = NULL;
        const MaintenanceInfo *info;

        if (list_length(context->headlines) == 0 ||
                        client_read(context->client, "ListWindows", &windows, &error) < 0)
                return;
        info = row_find(windows, &maintenance_info_type, window);
        if (!info || info->active)
                return;

        append_field(json, "all", info->window.all ? "true" : "false");
        append_list(json, "checks", info->window.checks);
        append_list(json, "tags", info->window.tags);
        g_string_append(json, "}}}");
        if (client_call(context->client, "PreviewChange", json->str, &answer, &error) < 0)
                return;
        FOREACH (const PagePreview, preview, answer->previews)
                inform(context, "During the window, page %s will say \"%s\".", preview->name ?: "",
                                preview->headline ?: "");
}

void headlines_show_changed(Context *context) {
        const char *down = service_state_to_string(SERVICE_DOWN);
        bool hides_outage = false;

        FOREACH (const PagePreview, before, context->headlines) {
                _cleanup_(page_preview_freep) PagePreview *after =
                                read_headline(context->client, before->name ?: "");

                if (!after || !page_preview_differs(before, after))
                        continue;
                inform(context, HEADLINE_FORMAT, after->name ?: "", after->headline ?: "");
                hides_outage |= g_strcmp0(before->state, down) == 0;
        }
        if (hides_outage && g_strcmp0(context->verb->method, "DisableCheck") == 0)
                inform(context, "To pause only the messages, enable the check again and use \"quctl ack\".");
}
