/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl page show: what visitors see, in the English words of the page, and where they find it. */

#include <stdio.h>

#include <glib.h>

#include "api/container.h"
#include "base/list.h"
#include "base/text.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/public-url.h"
#include "ctl/verbs.h"
#include "model/page.h"
#include "page/page.h"
#include "page/view.h"

/* Without a URL, only the path on the public socket is known. */
static const char *address_of(View *view, const char *path) {
        g_autofree char *escaped = g_uri_escape_string(path, "/", /* allow_utf8= */ FALSE);

        return view_url(view, escaped) ?: view_text(view, "/%s/%s", view->data->name ?: "", escaped);
}

/* Adds nothing for an empty text. */
static void add_text(GPtrArray *lines, const char *label, const char *text) {
        g_auto(GStrv) parts = g_strsplit(text ?: "", "\n", -1);

        for (char **part = parts; *part; part++)
                line_printf(lines_add(lines), COLOR_NONE, "%-12s %s", part == parts ? label : "", *part);
}

static void add_section(GPtrArray *lines, const char *title) {
        (void) lines_add(lines);
        line_add(lines_add(lines), COLOR_HEADER, title);
}

static void add_head(GPtrArray *lines, View *view) {
        const PageData *data = view->data;

        add_text(lines, "title", view_title(view));
        add_text(lines, "description", data->description);
        FOREACH (const PageLink, link, data->links)
                add_text(lines, "link", view_text(view, "%s: %s", link->text ?: "", link->url ?: ""));
        add_text(lines, "language", data->language);
        add_text(lines, "headline", view_headline(view));
        add_text(lines, "", view_counts(view));
        add_text(lines, "incidents", view_after(view));
        if (data->incomplete)
                add_text(lines, "history", SAY(view, "incomplete"));
        if (data->omitted > 0)
                add_text(lines, "not shown",
                                view_text(view, "%u of the selected checks", (unsigned) data->omitted));
}

static void add_addresses(GPtrArray *lines, View *view) {
        add_section(lines, view_url(view, "") ? "ADDRESSES"
                                              : advice_for_here("ADDRESSES ON quptime-http-public.socket",
                                                                "ADDRESSES ON THE PUBLIC PORT"));
        add_text(lines, "page", address_of(view, ""));
        if (view->data->at_root)
                add_text(lines, "", "reachable without its name; --only-by-name turns that off");
        if (view->data->noindex)
                add_text(lines, "", "hidden from search engines");
        add_text(lines, "feed", address_of(view, PAGE_FEED));
        add_text(lines, "JSON", address_of(view, PAGE_SUMMARY));
        add_text(lines, "badge", address_of(view, PAGE_BADGE));
}

static void add_service(GPtrArray *lines, View *view, const PageService *service) {
        const char *availability = view_availability(view, service);
        const char *badge = service->badges ? *service->badges : NULL;

        line_printf(lines_add(lines), COLOR_NONE, "%s%s%s: %s%s", service->group ?: "",
                        text_is_set(service->group) ? " / " : "", service->label ?: "",
                        view_state_words(view, view_state(view, service)),
                        availability ? view_text(view, ", %s available, %s observed", availability,
                                                       view_coverage(view, service))
                                     : "");
        if (!badge)
                return;
        line_printf(lines_add(lines), COLOR_DIM, "  %s",
                        address_of(view, view_text(view, PAGE_BADGES "/%s.svg", badge)));
        line_printf(lines_add(lines), COLOR_DIM, "  %s",
                        address_of(view,
                                        view_text(view, PAGE_BADGES "/%s" PAGE_AVAILABILITY_SUFFIX, badge)));
}

static void add_incident(GPtrArray *lines, View *view, const PageIncident *incident) {
        g_autoptr(GArray) steps = view_steps(view, incident);

        line_printf(lines_add(lines), COLOR_NONE, "%s  %s%s", view_time(view, incident->since, FORM_FULL),
                        view_incident_title(view, incident),
                        incident->until == 0 ? view_text(view, " [%s]", view_incident_kind(view, incident))
                                             : "");
        for (unsigned i = 0; i < steps->len; i++) {
                const Step *step = &g_array_index(steps, Step, i);

                if (step->is_note)
                        add_text(lines, "",
                                        view_text(view, "%s: %s", step->heading,
                                                        view_step_text(view, step)));
        }
}

static void add_maintenance(GPtrArray *lines, View *view, const PageMaintenance *work, usec_t until,
                const char *remark) {
        line_printf(lines_add(lines), COLOR_NONE, "%s  %s%s",
                        view_range(view, work->from, until, view->data->at), view_maintained(view, work),
                        remark);
        add_text(lines, "", work->text);
}

static void print_text(const PageData *data) {
        g_autoptr(GPtrArray) lines = lines_new();
        View view;

        view_init(&view, data);
        add_head(lines, &view);
        add_addresses(lines, &view);
        if (list_length(data->services) > 0)
                add_section(lines, "SERVICES AND THEIR BADGES");
        FOREACH (const PageService, service, data->services)
                add_service(lines, &view, service);
        if (data->omitted > 0)
                line_add(lines_add(lines), COLOR_NONE, view_omitted_services(&view));
        if (list_length(data->maintenance) + list_length(data->called_off) > 0)
                add_section(lines, "MAINTENANCE");
        FOREACH (const PageMaintenance, work, data->maintenance)
                add_maintenance(lines, &view, work, work->until, "");
        FOREACH (const PageMaintenance, work, data->called_off)
                add_maintenance(lines, &view, work, page_maintenance_end(work),
                                view_text(&view, " [%s]", view_called_off(&view, work)));
        if (list_length(data->incidents) > 0)
                add_section(lines, "INCIDENTS AND NOTICES");
        FOREACH (const PageIncident, incident, data->incidents)
                add_incident(lines, &view, incident);
        if (data->omitted_incidents > 0)
                line_add(lines_add(lines), COLOR_NONE,
                                SAY_COUNTED(&view, "past-omitted", data->omitted_incidents));
        lines_print(lines, color_wanted(), stdout);
        view_done(&view);
}

static ExitStatus run_show(Context *context, const Arguments *arguments) {
        g_autofree char *json = client_arguments("name", arguments_word(arguments, 0), NULL);
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = daemon_call(context, "GetPage", json, &answer);
        if (status != STATUS_DONE)
                return status;
        if (!answer || !answer->page)
                return fail(STATUS_FAILED, "The daemon's answer has no page.");
        if (is_for_people(context) && !text_is_set(answer->page->url)) {
                g_free(answer->page->url);
                answer->page->url = public_url_of_page(context, answer->page->name ?: "");
        }

        pager_open(context);
        if (context->json != JSON_OFF)
                json_print_object(&page_data_type, answer->page, /* names= */ NULL, context->json);
        else
                print_text(answer->page);
        return STATUS_DONE;
}

const Verb verb_page_show = {
        .name = "page show",
        .args = "ID|NAME",
        .help = "Show what a page publishes, and its addresses",
        .listed_by = "ListPages",
        .run = run_show,
};
