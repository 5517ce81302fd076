/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the documents of the private view share. Their look is that of a status page. */

#include "http/private-html.h"

#include "base/text.h"
#include "base/url-mask.h"
#include "display/cells.h"
#include "display/chart.h"
#include "display/history-text.h"
#include "display/text.h"
#include "display/words.h"
#include "http/private-guard.h"
#include "page/formats.h"

#define RELOAD_SEC 30U

/* On a narrow screen, each row of a table becomes a block in which the cells carry their heading. */
static const char style[] =
                ".hero{margin-bottom:1rem}.head{margin:1.75rem 0 .7rem}"
                ".warning{color:var(--work-t);font-weight:500}"
                ".rows>*{padding:.7rem 1.25rem}.rows>*+*{border-top:1px solid var(--line)}"
                ".rows li{display:flex;flex-wrap:wrap;gap:.1rem 1rem;justify-content:space-between}"
                ".rows li>a,.rows li>b{font-weight:600}.rows li>p:not(.state){width:100%}"
                ".rows>li>.bars{width:100%;--h:1.1rem}.rows>li>p.dim{width:auto}.about{white-space:pre-line}"
                ".rows>.fine{flex-wrap:nowrap;align-items:center;padding-block:.3rem;white-space:nowrap}"
                ".fine>a,.fine>.tags{overflow:hidden;text-overflow:ellipsis}.fine>.tags{flex:1 1 0}"
                ".rows>li.fine>.bars{flex:none;width:min(22.4rem,30vw);gap:1px;--h:.9rem}"
                ".fine>.time,.fine>.share{flex:0 0 4.5rem;text-align:right}"
                "@media(max-width:44rem){.fine>.time,.fine>.state,.fine>.tags{display:none}"
                ".fine>a{flex:1}.rows>li.fine{gap:.5rem}.rows>li.fine>.bars{gap:0}}"
                ".alarm{background:var(--down-bg)}"
                "#problems .state{white-space:normal;align-items:start;overflow-wrap:anywhere}"
                "#problems svg{flex:none;margin-top:.2rem}"
                ".tags a{display:inline-block;padding:.15rem .3rem}"
                "dl.facts{display:grid;grid-template-columns:auto 1fr;gap:.3rem 1rem}"
                ".facts dt{color:var(--dim);white-space:nowrap}.facts dd{grid-column:2}"
                ".rows pre{white-space:pre-wrap;font-size:.875rem}.rows .key{margin-top:.4rem}"
                ".rows .key li{justify-content:start;gap:.4rem}"
                ".rows table{width:100%;border-collapse:collapse;font-size:.875rem}"
                ".rows th{color:var(--dim);font-size:.75rem;font-weight:500;text-align:left}"
                ".rows td,.rows th{padding:.2rem .9rem .2rem 0;vertical-align:top;overflow-wrap:normal}"
                ".rows td.long,.rows td:last-child{overflow-wrap:anywhere}"
                "form{display:flex;gap:.5rem;margin-top:1rem}form+p,.next{margin-top:.7rem}"
                "input,button{font:inherit;color:inherit;background:var(--card);padding:.5rem .9rem;"
                "border:1px solid var(--blind);border-radius:.6rem}"
                "input{flex:1;min-width:0}::placeholder{color:var(--dim)}"
                "@media(max-width:64rem){.rows>*{padding-inline:1rem}.rows thead,.rows td.none{display:none}"
                ".rows tr{display:flex;flex-wrap:wrap}.rows tr+tr{margin-top:.8rem}"
                ".rows td{padding-block:0;overflow-wrap:anywhere}.rows td:first-child{font-weight:600}"
                ".rows td:before{content:attr(data-heading) ' ';color:var(--dim);font-size:.7rem;"
                "font-weight:400}}";

/* ---- small parts ---- */

void private_text(Writer *out, const char *text) {
        g_autofree char *masked = text_mask_urls(text);

        emit(out, "%s", masked);
}

void private_heading(Writer *out, const char *title, unsigned count) {
        emit(out, "<div class=\"head\"><h2>%s", title);
        if (count > 0)
                emit(out, " <small>%u</small>", count);
        emit(out, "</h2></div>\n");
}

void private_paragraph(Writer *out, const char *class, const char *text) {
        if (!text_is_set(text))
                return;
        emit(out, "<p class=\"%s\"><bdi>", class);
        private_text(out, text);
        emit(out, "</bdi></p>");
}

/* Only a day with trouble has a title, because a list has 45,000 days. */
static void put_day(Writer *out, const ReportSlot *slot) {
        const PageDays day = page_days_of(&slot->seconds);
        g_autofree char *class = html_bar_class(&day), *down = day.down > 0 ? text_seconds(day.down) : NULL;
        g_autofree char *unstable = day.unstable > 0 ? text_seconds(day.unstable) : NULL;

        emit(out, "<i class=\"%s\"", class);
        if (down && unstable)
                emit(out, " title=\"%s: down for %s, unstable for %s\"", slot->label, down, unstable);
        else if (down || unstable)
                emit(out, " title=\"%s: %s for %s\"", slot->label, down ? "down" : "unstable",
                                down ?: unstable);
        else if (day.maintenance > 0 || day.blind > 0)
                emit(out, " title=\"%s: %s\"", slot->label, mark_meaning(mark_of_seconds(&slot->seconds)));
        emit(out, "></i>");
}

void private_bars(Writer *out, const ReportRow *report) {
        emit(out, "<span class=\"bars\" aria-hidden=\"true\">");
        for (char **day = report->days; day && *day; day++) {
                ReportSlot slot;

                if (report_slot_parse(*day, &slot) >= 0)
                        put_day(out, &slot);
        }
        emit(out, "</span>");
}

ServiceState private_service_state(CheckState state) {
        if (state == CHECK_DOWN)
                return SERVICE_DOWN;
        return state == CHECK_UP ? SERVICE_UP : SERVICE_UNKNOWN;
}

ServiceState private_state_of(const CheckInfo *check) {
        if (check_is_marked(check))
                return SERVICE_DEGRADED;
        return check->check.disabled ? SERVICE_PAUSED : private_service_state(check_info_state(check));
}

void private_state(Writer *out, const CheckInfo *check, usec_t now) {
        const ServiceState state = private_state_of(check);
        g_autofree char *words = check_phrase(check, now);

        emit(out, "<p class=\"state %s\">", html_class(state));
        html_icon(out, state);
        emit(out, "<span>");
        private_text(out, words);
        emit(out, "</span></p>");
}

static void add_parameter(GString *query, const char *name, const char *value) {
        if (!text_is_set(value))
                return;
        g_string_append_printf(query, "%c%s=", query->len > 0 ? '&' : '?', name);
        g_string_append_uri_escaped(
                        query, value, /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
}

char *private_query(const Visit *visit) {
        g_autofree char *from = visit->from > 0 ? g_strdup_printf("%u", visit->from) : NULL;
        GString *query = g_string_new(NULL);

        add_parameter(query, "tag", visit->tag);
        add_parameter(query, "name", visit->name);
        add_parameter(query, "from", from);
        add_parameter(query, "reload", visit->is_still ? "off" : NULL);
        return g_string_free(query, /* free_segment= */ FALSE);
}

/* ---- the frame ---- */

static void put_header(Writer *out, const Visit *visit) {
        g_autofree char *home = private_query(&(Visit){ .is_still = visit->is_still }), *other = NULL;
        Visit toggled = *visit;

        toggled.is_still = !visit->is_still;
        other = private_query(&toggled);
        emit(out, "<header><p class=\"brand\">quptime</p><nav><a href=\"%s%s\">All checks</a>", visit->root,
                        home);
        emit(out, "<a href=\"%s\">%s</a></nav></header>\n", *other ? other : "?",
                        visit->is_still ? "Keep reloading" : "Stop reloading");
}

Writer private_begin(const Visit *visit, ServiceState state, const char *headline) {
        Writer out = writer_begin(SYNTAX_MARKUP);

        emit(&out, "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                   "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n");
        if (!visit->is_still)
                emit(&out, "<meta http-equiv=\"refresh\" content=\"%u\">\n", RELOAD_SEC);
        emit(&out, "<title>");
        private_text(&out, headline);
        emit(&out, " · quptime</title>\n<link rel=\"icon\" href=\"data:,\">\n<style>");
        emit_style(&out, html_style);
        emit_style(&out, style);
        emit(&out, "</style>\n</head>\n<body>\n");
        html_symbols(&out);
        put_header(&out, visit);
        emit(&out, "<main>\n<div class=\"hero is-%s\">", html_class(state));
        html_icon(&out, state);
        emit(&out, "<div><h1>");
        private_text(&out, headline);
        emit(&out, "</h1>\n");
        return out;
}

void private_end_hero(Writer *out, const NodeInfo *node, usec_t at) {
        g_autofree char *exact = usec_to_rfc3339(at, /* without_fraction= */ true), *time = text_time(at);

        emit(out, "<p><span>As of <time datetime=\"%s\">%s</time></span>", exact, time);
        if (node) {
                emit(out, ", from node <bdi>");
                private_text(out, node->name);
                emit(out, "</bdi>");
        }
        emit(out, ".</p></div></div>\n");
}

GBytes *private_end(Writer *out) {
        emit(out, "</main>\n</body>\n</html>\n");
        return writer_end(out);
}

GBytes *private_problem_html(const Visit *visit, const char *headline, const char *text) {
        Writer out = private_begin(visit, SERVICE_UNKNOWN, headline);

        emit(&out, "<p>");
        private_text(&out, text);
        emit(&out, "</p>");
        private_end_hero(&out, /* node= */ NULL, (usec_t) g_get_real_time());
        return private_end(&out);
}
