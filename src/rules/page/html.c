/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* index.html and still.html, except for the list of services. Shape and words carry each state, never colour
 * alone. */

#include "base/text.h"
#include "model/page.h"
#include "page/formats.h"
#include "page/links.h"
#include "page/page.h"

#define RELOAD_SEC 60U /* as often as quptime-page@.timer writes the files */

const char *html_class(ServiceState state) {
        static const char *const classes[] = {
                [SERVICE_UNKNOWN] = "blind",
                [SERVICE_UP] = "up",
                [SERVICE_DOWN] = "down",
                [SERVICE_MAINTENANCE] = "work",
                [SERVICE_PAUSED] = "paused",
                [SERVICE_WAITING] = "paused",
                [SERVICE_DEGRADED] = "slow",
                [SERVICE_DISRUPTED] = "down",
        };

        return classes[state];
}

static void put_icon(Writer *out, const char *class) {
        emit(out, "<svg class=\"i\" aria-hidden=\"true\"><use href=\"#%s\"/></svg>", class);
}

void html_icon(Writer *out, ServiceState state) {
        put_icon(out, html_class(state));
}

void html_symbols(Writer *out) {
        emit(out, "<svg display=\"none\" aria-hidden=\"true\">"
                  "<symbol id=\"up\" viewBox=\"0 0 20 20\"><circle cx=\"10\" cy=\"10\" r=\"8\"/>"
                  "<path d=\"m6.5 10.3 2.4 2.4 4.6-5\"/></symbol>"
                  "<symbol id=\"down\" viewBox=\"0 0 20 20\">"
                  "<path d=\"M10 2.3 18.5 17h-17zM10 8v3.6m0 2.7v.1\"/></symbol>"
                  "<symbol id=\"slow\" viewBox=\"0 0 20 20\">"
                  "<path d=\"m10 1.5 8.5 8.5-8.5 8.5L1.5 10zM7 10h6\"/></symbol>"
                  "<symbol id=\"info\" viewBox=\"0 0 20 20\"><circle cx=\"10\" cy=\"10\" r=\"8\"/>"
                  "<path d=\"M10 6.2v.1m0 3.2V14\"/></symbol>"
                  "<symbol id=\"work\" viewBox=\"0 0 20 20\">"
                  "<rect x=\"2.5\" y=\"4\" width=\"15\" height=\"13.5\" rx=\"2.5\"/>"
                  "<path d=\"M6.5 2v3.5m7-3.5v3.5M3 9h14\"/></symbol>"
                  "<symbol id=\"blind\" viewBox=\"0 0 20 20\"><circle cx=\"10\" cy=\"10\" r=\"8\"/>"
                  "<path d=\"M7.7 7.8a2.3 2.3 0 1 1 2.3 2.7v.5m0 3v.1\"/></symbol>"
                  "<symbol id=\"paused\" viewBox=\"0 0 20 20\"><circle cx=\"10\" cy=\"10\" r=\"8\"/>"
                  "<path d=\"M8 7v6m4-6v6\"/></symbol></svg>\n");
}

static const char *logo_of(const View *view) {
        return g_str_has_prefix(view->data->logo ?: "", "data:image/") ? view->data->logo : NULL;
}

static void put_head(Writer *out, View *view, bool reloads) {
        emit(out,
                        "<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
                        "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n"
                        "<meta http-equiv=\"Content-Security-Policy\" content=\"%s\">\n",
                        text_is_set(view->data->language) ? view->data->language : "en",
                        reloads ? page_index_policy : PAGE_SECURITY_POLICY);
        /* Without a URL, a tab that was opened at an incident only scrolls there. */
        if (reloads)
                emit(out, "<meta http-equiv=\"refresh\" content=\"%u; url=" PAGE_INDEX "\">\n", RELOAD_SEC);
        if (view->data->noindex)
                emit(out, "<meta name=\"robots\" content=\"noindex\">\n");
        if (text_is_set(view->data->description))
                emit(out, "<meta name=\"description\" content=\"%s\">\n", view->data->description);
        emit(out, "<title>%s · %s</title>\n", view_headline(view), view_title(view));
        emit(out, "<link rel=\"icon\" href=\"%s\">\n", logo_of(view) ?: "data:,");
        emit(out,
                        "<link rel=\"alternate\" type=\"application/atom+xml\" href=\"" PAGE_FEED
                        "\" title=\"%s\">\n<style>",
                        SAY(view, "feed-title"));
        emit_style(out, html_style);
        html_fold_style(out, view);
        emit(out, "\n");
        emit_style(out, view->data->css);
        emit(out, "</style>\n</head>\n");
}

static void put_reload_link(Writer *out, View *view, bool reloads) {
        emit(out, "<a href=\"%s\">%s</a>", reloads ? PAGE_STILL : PAGE_INDEX,
                        SAY(view, reloads ? "stop-reloading" : "reload"));
}

/* A reload throws a screen reader back to the top. So the way out is the first link, which the style shows
 * only while it has the focus. The footer repeats it. */
static void put_navigation(Writer *out, View *view, bool reloads) {
        emit(out, "<nav>");
        put_reload_link(out, view, reloads);
        FOREACH (const PageLink, link, view->data->links)
                emit_link(out, link->url, link->text);
        emit(out, "</nav>");
}

static void put_header(Writer *out, View *view, bool reloads) {
        emit(out, "<header><p class=\"brand\">");
        if (logo_of(view))
                emit(out, "<span class=\"logo\"><img src=\"%s\" alt=\"\"></span>", logo_of(view));
        else
                emit(out, "<svg width=\"28\" height=\"28\" aria-hidden=\"true\">"
                          "<rect width=\"28\" height=\"28\" rx=\"8\" fill=\"currentColor\"/>"
                          "<path d=\"M6 15h4l3-7 3 12 2-5h4\"/></svg>");
        emit(out, "<bdi>%s</bdi></p>\n", view_title(view));
        put_navigation(out, view, reloads);
        if (text_is_set(view->data->description)) {
                emit(out, "\n<p class=\"about\" dir=\"auto\">");
                emit_with_links(out, view->data->description);
                emit(out, "</p>");
        }
        emit(out, "</header>\n");
}

static void put_hero(Writer *out, View *view) {
        const ServiceState state = view_overall_state(view);
        /* The text before and after the element <time>. No phrase has a line break. */
        g_auto(GStrv) as_of = g_strsplit(SAY(view, "as-of", "time", "\n"), "\n", 2);

        emit(out, "<div class=\"hero is-%s\">", html_class(state));
        html_icon(out, state);
        emit(out, "<div><h1>%s</h1><p>%s", view_headline(view), view_counts(view));
        if (view->data->incomplete)
                emit(out, " %s", SAY(view, "incomplete"));
        emit(out, " <span>%s<time datetime=\"%s\">%s</time>%s</span></p></div></div>\n", as_of[0],
                        view_rfc3339(view, view->data->at), view_time(view, view->data->at, FORM_FULL),
                        as_of[1]);
}

/* ---- incidents and maintenance ---- */

/* The page's own sentences run from left to right, also if they begin with a name in Arabic or Hebrew. */
static const char *direction(bool is_by_user) {
        return is_by_user ? "auto" : "ltr";
}

static void put_title(Writer *out, View *view, const PageIncident *incident) {
        emit(out, "<bdi dir=\"%s\">%s</bdi>", direction(text_is_set(incident->title)),
                        view_incident_title(view, incident));
}

static void put_steps(Writer *out, View *view, const PageIncident *incident) {
        g_autoptr(GArray) steps = view_steps(view, incident);

        emit(out, "<ol class=\"notes\">");
        for (unsigned i = 0; i < steps->len; i += g_array_index(steps, Step, i).n_together) {
                const Step *step = &g_array_index(steps, Step, i);
                const char *at = view_time(view, step->at, FORM_DAY | FORM_CLOCK | FORM_ZONE);

                emit(out, "<li><b>%s</b> <small>%s</small>", step->heading,
                                step->edited > 0 ? SAY(view, "edited", "time", at) : at);
                if (step->summary)
                        emit(out, "<details id=\"t-%s\"><summary>%s</summary>",
                                        step[step->n_together - 1].id ?: "", step->summary);
                emit(out, "<p dir=\"%s\">", direction(step->is_note));
                if (step->is_note)
                        emit_with_links(out, view_step_text(view, step));
                else
                        emit(out, "%s", view_step_text(view, step));
                emit(out, step->summary ? "</p></details></li>" : "</p></li>");
        }
        emit(out, "</ol>");
}

static void put_tag(Writer *out, const char *class, const char *text) {
        emit(out, "<p class=\"tag %s\">", class);
        put_icon(out, class);
        emit(out, "%s</p>", text);
}

static void put_since(Writer *out, View *view, const PageIncident *incident) {
        const bool is_down = incident_is_down(incident) && view->data->unknown_since == 0;
        usec_t since = is_down ? USEC_INFINITY : incident->since;
        unsigned day;

        FOREACH (const PageOutage, outage, incident->outages)
                if (is_down && outage->until == 0)
                        since = MIN(since, outage->again ?: outage->since);
        day = view_same_day(view, since, view->data->at) ? 0 : FORM_DAY;
        emit(out, "<p class=\"dim\"><span>%s</span>",
                        SAY(view, is_down ? "down-since" : "since", "time",
                                        view_time(view, since, day | FORM_CLOCK | FORM_ZONE)));
        if (is_down && incident->confirmed > 0 && incident->locations > 1)
                emit(out, " <span>%s</span>",
                                SAY_COUNTED(view, "confirmed", incident->locations, "some",
                                                view_number(view, incident->confirmed)));
        emit(out, "</p>");
}

static void put_open_incident(Writer *out, View *view, const PageIncident *incident) {
        static const struct Look {
                const char *card, *tag;
        } looks[] = {
                [IMPACT_NONE] = { " plain", "info" },
                [IMPACT_MINOR] = { " degraded", "slow" },
                [IMPACT_MAJOR] = { "", "down" },
        }, monitoring = { " monitoring", "up" };
        const NoteImpact impact = incident_impact(incident);
        const struct Look *look = incident_is_monitoring(incident) ? &monitoring : &looks[impact];

        emit(out, "<section class=\"card open%s\" id=\"i-%s\"><div>", look->card, incident->id);
        put_tag(out, look->tag, view_incident_kind(view, incident));
        emit(out, "<h2>");
        if (impact == IMPACT_NONE && !text_is_set(incident->title))
                emit(out, "%s", view_names(view, incident->services));
        else
                put_title(out, view, incident);
        emit(out, "</h2>\n");
        if (impact != IMPACT_NONE)
                put_since(out, view, incident);
        emit(out, "</div>\n");
        put_steps(out, view, incident);
        emit(out, "</section>\n");
}

static void put_maintenance(Writer *out, View *view, const PageMaintenance *work, bool is_called_off) {
        emit(out, is_called_off ? "<div class=\"off\" id=\"m-%s\">" : "<div id=\"m-%s\">", work->id);
        if (is_called_off)
                put_tag(out, "info", view_called_off(view, work));
        else
                put_tag(out, html_class(SERVICE_MAINTENANCE),
                                SAY(view, work->from <= view->data->at ? "maintenance-now"
                                                                       : "maintenance-planned"));
        emit(out, "<h2>%s</h2>\n<p class=\"dim\">%s</p><p dir=\"auto\">", view_maintained(view, work),
                        view_range(view, work->from,
                                        is_called_off ? page_maintenance_end(work) : work->until,
                                        view->data->at));
        emit_with_links(out, work->text);
        emit(out, "</p></div>\n");
}

static void put_now(Writer *out, View *view) {
        const bool has_maintenance =
                        list_length(view->data->maintenance) + list_length(view->data->called_off) > 0;
        bool has_open = false;

        FOREACH (const PageIncident, incident, view->data->incidents)
                has_open |= incident->until == 0;
        if (!has_open && !has_maintenance)
                return;
        emit(out, "<div class=\"now%s\">\n", has_open && has_maintenance ? " both" : "");
        if (has_open) {
                emit(out, "<div class=\"stack\">");
                for (int impact = IMPACT_MAJOR; impact >= IMPACT_NONE; impact--)
                        FOREACH (const PageIncident, incident, view->data->incidents)
                                if (incident->until == 0 && (int) incident_impact(incident) == impact)
                                        put_open_incident(out, view, incident);
                emit(out, "</div>\n");
        }
        if (has_maintenance) {
                emit(out, "<section class=\"card plan\">");
                FOREACH (const PageMaintenance, work, view->data->maintenance)
                        put_maintenance(out, view, work, /* is_called_off= */ false);
                FOREACH (const PageMaintenance, work, view->data->called_off)
                        put_maintenance(out, view, work, /* is_called_off= */ true);
                emit(out, "</section>\n");
        }
        emit(out, "</div>\n");
}

static const char *no_past_text(View *view) {
        const PageData *data = view->data;

        if (data->incomplete)
                return SAY(view, "incomplete");
        if (usec_add(data->recorded_since, (PAGE_DAYS - 1) * USEC_PER_DAY) > data->at)
                return SAY(view, "past-none-since", "date",
                                view_time(view, data->recorded_since, FORM_DAY | FORM_YEAR));
        return SAY_COUNTED(view, "past-none", PAGE_DAYS);
}

static void put_past(Writer *out, View *view) {
        bool has_any = false;

        emit(out, "<div class=\"head\"><h2>%s</h2>", SAY(view, "past"));
        if (view_after(view))
                emit(out, "<small>%s</small>", view_after(view));
        emit(out, "</div>\n<div class=\"card past\">\n");
        FOREACH (const PageIncident, incident, view->data->incidents) {
                if (incident->until == 0)
                        continue;
                has_any = true;
                emit(out, "<details id=\"i-%s\"><summary><small>%s</small>", incident->id,
                                view_time(view, incident->since, FORM_DAY | FORM_YEAR));
                emit(out, "<span class=\"name\">");
                put_title(out, view, incident);
                emit(out, "</span><small>");
                if (incident->down > 0)
                        emit(out, "%s",
                                        SAY(view, incident->at_least ? "past-down-at-least" : "past-down",
                                                        "duration", view_duration(view, incident->down)));
                else if (incident_impact(incident) != IMPACT_MAJOR)
                        emit(out, "%s",
                                        SAY(view, incident_impact(incident) == IMPACT_NONE
                                                                        ? "past-notice"
                                                                        : "past-degraded"));
                emit(out, "</small></summary>");
                put_steps(out, view, incident);
                emit(out, "</details>\n");
        }
        if (view->data->omitted_incidents > 0)
                emit(out, "<p class=\"dim\">%s</p>\n",
                                SAY_COUNTED(view, "past-omitted", view->data->omitted_incidents));
        if (!has_any || view->data->incomplete)
                emit(out, "<p class=\"dim\">%s</p>\n", no_past_text(view));
        emit(out, "</div>\n");
}

static void put_footer(Writer *out, View *view, bool reloads) {
        emit(out, "<footer><p><b>%s</b>%s</p>\n", SAY(view, "availability"),
                        SAY(view, "about-availability", "percent", view_percent(view, "100")));
        emit(out, "<p><b>%s</b>%s</p>\n", SAY(view, "observed"), SAY(view, "about-observed"));
        emit(out, "<p><b>%s</b>%s</p>\n", SAY(view, "locations"),
                        SAY(view, "about-locations", "zone", view_zone_name(view)));
        emit(out, "<p class=\"formats\">");
        put_reload_link(out, view, reloads);
        emit(out, "<a href=\"" PAGE_FEED "\">%s</a><a href=\"" PAGE_SUMMARY "\">JSON</a></p></footer>\n",
                        SAY(view, "feed"));
}

static void put_document(Writer *out, View *view, const Writer *content, bool reloads) {
        put_head(out, view, reloads);
        emit(out, "<body>\n");
        html_symbols(out);
        put_header(out, view, reloads);
        emit_written(out, content);
        put_footer(out, view, reloads);
        if (reloads) {
                emit(out, "<script>");
                emit_constant(out, html_script);
                emit(out, "</script>\n");
        }
        emit(out, "</body>\n</html>\n");
}

void html_write(Writer *out, Writer *still, View *view) {
        Writer content = writer_begin(SYNTAX_MARKUP);

        emit(&content, "<main>\n");
        put_hero(&content, view);
        put_now(&content, view);
        if (list_length(view->data->services) > 0)
                html_services(&content, view);
        if (view->data->omitted > 0)
                emit(&content, "<p class=\"dim\">%s</p>\n", view_omitted_services(view));
        put_past(&content, view);
        emit(&content, "</main>\n");
        put_document(out, view, &content, /* reloads= */ true);
        put_document(still, view, &content, /* reloads= */ false);
        g_bytes_unref(writer_end(&content));
}
