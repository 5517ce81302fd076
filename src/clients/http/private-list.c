/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of the private view: what is down comes first. The headline is always about all checks. */

#include <string.h>

#include "base/text.h"
#include "base/url-mask.h"
#include "display/cells.h"
#include "display/history-text.h"
#include "display/words.h"
#include "http/private-html.h"
#include "model/tags.h"
#include "page/formats.h"
#include "problems/headline.h"
#include "problems/of-checks.h"
#include "problems/of-nodes.h"

#define SEARCH_FROM_CHECKS 20 /* a shorter list needs no search */
#define SHOWN_PER_KIND 10

typedef struct Survey {
        const Visit *visit;
        const ClusterReading *list;
        const PrivateReports *reports;
        unsigned n_checks;
        unsigned matches[GROUP_COUNT], n_matches;
        GPtrArray *rows; /* of CheckInfo: the matches that are shown */
} Survey;

/* ---- the survey ---- */

static void survey_done(Survey *survey) {
        g_ptr_array_unref(survey->rows);
}

static char *fold(const char *text) {
        g_autofree char *valid = g_utf8_make_valid(text, -1);

        return g_utf8_casefold(valid, -1);
}

/* A name may be a URL. The search must not confirm a guess at its key. */
static bool has_in_name(const CheckInfo *check, const char *folded) {
        g_autofree char *shown = text_mask_urls(check->check.name), *name = fold(shown);

        return strstr(name, folded);
}

static void survey_init(Survey *survey, const Visit *visit, const ClusterReading *list) {
        g_autofree char *name = text_is_set(visit->name) ? fold(visit->name) : NULL;
        g_autoptr(GPtrArray) checks = checks_by_urgency(list);

        *survey = (Survey){
                .visit = visit, .list = list, .n_checks = checks->len, .rows = g_ptr_array_new()
        };
        FOREACH (CheckInfo, check, checks) {
                if ((text_is_set(visit->tag) && !tag_selects(visit->tag, check->check.tags)) ||
                                (name && !has_in_name(check, name)))
                        continue;
                if (survey->n_matches >= visit->from && survey->rows->len < PRIVATE_LIST_ROWS)
                        g_ptr_array_add(survey->rows, check);
                survey->matches[check_group(check)]++;
                survey->n_matches++;
        }
}

GPtrArray *private_list_rows(const Visit *visit, const ClusterReading *list) {
        _cleanup_(survey_done) Survey survey;

        survey_init(&survey, visit, list);
        return g_ptr_array_ref(survey.rows);
}

/* ---- the search ---- */

static void put_search(Writer *out, const Survey *survey) {
        const Visit *visit = survey->visit;
        const bool is_filtered = text_is_set(visit->tag) || text_is_set(visit->name);

        if (!is_filtered && survey->n_checks < SEARCH_FROM_CHECKS)
                return;
        emit(out,
                        "<form role=\"search\"><input type=\"search\" name=\"name\" value=\"%s\" "
                        "aria-label=\"Name of a check\" placeholder=\"Name of a check\">",
                        visit->name);
        if (text_is_set(visit->tag))
                emit(out, "<input type=\"hidden\" name=\"tag\" value=\"%s\">", visit->tag);
        if (visit->is_still)
                emit(out, "<input type=\"hidden\" name=\"reload\" value=\"off\">");
        emit(out, "<button>Find</button></form>\n");
        if (!is_filtered)
                return;
        emit(out, "<p>Matching checks");
        if (text_is_set(visit->tag))
                emit(out, " with the tag <b>%s</b>", visit->tag);
        emit(out, ": %u of %u.</p>\n", survey->n_matches, survey->n_checks);
}

/* ---- rows ---- */

static void put_figures(Writer *out, const CheckInfo *check, const ReportRow *report) {
        g_autofree char *time = text_response_time(check->response_time);
        g_autofree char *figures = report ? text_figures(report) : NULL;

        emit(out, "<p class=\"dim\">");
        if (check_is(check, CHECK_UP) && check->response_time > 0)
                emit(out, "%s%s", time, figures ? " · " : "");
        emit(out, "%s</p>", figures ?: "");
}

static void put_name(Writer *out, const Survey *survey, const CheckInfo *check) {
        g_autofree char *id = g_uri_escape_string(
                        check->check.id ?: "", /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
        g_autofree char *query = private_query(&(Visit){ .is_still = survey->visit->is_still });

        emit(out, "<a href=\"check/%s%s\"><bdi>", id, query);
        private_text(out, check->check.name);
        emit(out, "</bdi></a>");
}

static void put_tags(Writer *out, const Survey *survey, const CheckInfo *check) {
        for (char **tag = check->check.tags; tag && *tag; tag++) {
                g_autofree char *link =
                                private_query(&(Visit){ .tag = *tag, .is_still = survey->visit->is_still });

                emit(out, " <a href=\"%s\">%s</a>", link, *tag);
        }
}

static bool is_healthy(const CheckInfo *check, const ClusterReading *list) {
        g_autoptr(GPtrArray) problems = problem_list_new();

        problems_of_check(check, list, /* causes= */ NULL, problems);
        return check_group(check) == GROUP_UP && problems->len == 0 && list_length(check->holds) == 0 &&
               !text_is_set(check->detail); /* a probe has just failed */
}

/* One line. The page of the check has the rest. */
static void put_healthy_check(Writer *out, const Survey *survey, const CheckInfo *check) {
        const ReportRow *report = private_reports_find(survey->reports, check->check.id);
        g_autofree char *time = check->response_time > 0 ? text_response_time(check->response_time) : NULL;

        emit(out, "<li class=\"fine\">");
        put_name(out, survey, check);
        emit(out, "<p class=\"dim tags\">");
        put_tags(out, survey, check);
        emit(out, "</p>");
        private_state(out, check, survey->list->at);
        emit(out, "<p class=\"dim time\">%s</p>", time ?: "");
        if (report) {
                g_autofree char *figures = text_figures(report),
                                *percent = text_percent(report->availability);

                private_bars(out, report);
                emit(out, "<p class=\"dim share\" title=\"%s\">%s</p>", figures, percent);
        }
        emit(out, "</li>\n");
}

static void put_check(Writer *out, const Survey *survey, const CheckInfo *check) {
        const ReportRow *report = private_reports_find(survey->reports, check->check.id);
        g_autofree char *holds = check_holds_phrase(check, survey->list->at);
        g_autofree char *detail = check_reason(check, survey->list->at),
                        *votes = check_votes_text(check, survey->list->at);

        emit(out, "<li>");
        put_name(out, survey, check);
        private_state(out, check, survey->list->at);
        private_paragraph(out, "reason", detail);
        private_paragraph(out, "warning", holds);
        if (report)
                private_bars(out, report);
        else
                emit(out, "<p></p>"); /* ends the line */
        emit(out, "<p class=\"dim tags\"><bdi>");
        private_text(out, text_is_set(check->check.target) ? check->check.target : check_info_noun(check));
        emit(out, "</bdi>");
        if (!check->check.disabled && check->check.type != CHECK_BEAT)
                emit(out, " · %s\u00a0ok", votes);
        put_tags(out, survey, check);
        emit(out, "</p>");
        put_figures(out, check, report);
        emit(out, "</li>\n");
}

static void put_group(Writer *out, const Survey *survey, CheckGroup group) {
        bool is_open = false;

        FOREACH (const CheckInfo, check, survey->rows) {
                if (check_group(check) != group)
                        continue;
                if (!is_open) {
                        private_heading(out, check_group_title(group), survey->matches[group]);
                        emit(out, "<ul class=\"card rows%s\">\n", group == GROUP_DOWN ? " alarm" : "");
                        is_open = true;
                }
                if (is_healthy(check, survey->list))
                        put_healthy_check(out, survey, check);
                else
                        put_check(out, survey, check);
        }
        if (is_open)
                emit(out, "</ul>\n");
}

static void put_next(Writer *out, const Survey *survey) {
        Visit next = *survey->visit;
        g_autofree char *query = NULL;

        if (next.from > 0)
                emit(out, "<p class=\"next\">The first %u checks are left out.</p>\n",
                                MIN(next.from, survey->n_matches));
        next.from += PRIVATE_LIST_ROWS;
        if (next.from >= survey->n_matches)
                return;
        query = private_query(&next);
        emit(out, "<p class=\"next\"><a href=\"%s\">Continue with the other %u</a></p>\n", query,
                        survey->n_matches - next.from);
}

static ServiceState state_of_severity(Severity severity) {
        if (severity == SEVERITY_CRITICAL)
                return SERVICE_DOWN;
        return severity == SEVERITY_WARNING ? SERVICE_DEGRADED : SERVICE_UNKNOWN;
}

static void put_problems(Writer *out, const Overview *overview) {
        unsigned n_more;
        g_autoptr(GPtrArray) problems = overview_beside_rows(overview, SHOWN_PER_KIND, &n_more);

        if (problems->len == 0)
                return;
        emit(out, "<ul class=\"card rows\" id=\"problems\" aria-label=\"Problems\">\n");
        FOREACH (const Problem, problem, problems) {
                const ServiceState state = state_of_severity(problem->severity);

                emit(out, "<li><p class=\"state %s\">", html_class(state));
                html_icon(out, state);
                emit(out, "<bdi>");
                private_text(out, problem->fact);
                emit(out, "</bdi></p></li>\n");
        }
        if (n_more > 0)
                emit(out, "<li><p class=\"dim\">And %u more like these.</p></li>\n", n_more);
        emit(out, "</ul>\n");
}

static void put_nodes(Writer *out, const ClusterReading *list) {
        private_heading(out, "Nodes", list_length(list->peers));
        emit(out, "<ul class=\"card rows\" id=\"nodes\">\n");
        FOREACH (const PeerInfo, peer, list->peers) {
                g_autofree char *phrase = peer_phrase(peer, list->node, list->at);
                const ServiceState state = peer_is_lost(peer) ? SERVICE_DOWN : SERVICE_UP;

                emit(out, "<li><b><bdi>");
                private_text(out, peer_name(&peer->peer));
                emit(out, "</bdi></b><p class=\"state %s\">", html_class(state));
                html_icon(out, state);
                emit(out, "%s</p>", *phrase ? phrase : "live");
                private_paragraph(out, "reason", peer->remedy);
                emit(out, "</li>\n");
        }
        emit(out, "</ul>\n");
}

/* What is down although nothing needs a person is within maintenance. */
static ServiceState state_of_all(const Overview *overview) {
        if (overview->severity == SEVERITY_CRITICAL)
                return SERVICE_DOWN;
        if (overview->state == CHECK_UNKNOWN)
                return SERVICE_UNKNOWN;
        if (overview->severity == SEVERITY_WARNING)
                return SERVICE_DEGRADED;
        return overview->state == CHECK_DOWN ? SERVICE_MAINTENANCE : SERVICE_UP;
}

GBytes *private_list_html(const Visit *visit, const ClusterReading *list, const Overview *summary,
                const PrivateReports *reports) {
        _cleanup_(overview_freep) Overview *of_rows = summary ? NULL : overview_of(list);
        const Overview *overview = summary ?: of_rows;
        g_autofree char *rest = overview_after_headline(overview);
        _cleanup_(survey_done) Survey survey;
        Writer out;

        survey_init(&survey, visit, list);
        survey.reports = reports;
        if (summary)
                survey.n_checks = (unsigned) summary->n_checks;
        out = private_begin(visit, state_of_all(overview), overview->title);
        private_paragraph(&out, "reason", rest);
        private_end_hero(&out, list->node, list->at);
        put_problems(&out, overview);
        put_search(&out, &survey);
        for (CheckGroup group = 0; group < GROUP_COUNT; group++)
                put_group(&out, &survey, group);
        put_next(&out, &survey);
        if (survey.rows->len > 0) {
                emit(&out, "<p class=\"next dim\">Bars and figures cover %u days.</p>\n",
                                (unsigned) PAST_DAYS);
                html_key(&out);
        }
        put_nodes(&out, list);
        return private_end(&out);
}
