/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/summary.h"

#include "applet/hosts.h"
#include "applet/text.h"
#include "base/list.h"
#include "base/text.h"
#include "display/words.h"
#include "model/answer-reason.h"
#include "problems/headline.h"
#include "problems/of-alerts.h"

#define SHOWN_PER_KIND 2

char *checks_are(unsigned n, const char *what) {
        return g_strdup_printf("%u %s %s", n, n == 1 ? "check is" : "checks are", what);
}

static char *shown_lines(const char *text) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", HOSTS_MAX);

        for (char **line = lines; *line; line++) {
                g_autofree char *raw = *line;

                *line = shown_text(raw);
        }
        return g_strjoinv("\n", lines);
}

static Trouble connection_trouble(const Summary *summary, const DaemonView *view) {
        if (view->absence == ABSENCE_OFFLINE)
                return (Trouble){ g_strdup("This computer is offline"),
                        g_strdup("The applet reconnects when the network is back.") };
        if (view->absence == ABSENCE_UNCHOSEN) /* a local daemon may wait for "quctl init" */
                return (Trouble){ g_strdup("No node is chosen"),
                        shown_text(view->node ? view->problem : NULL) };
        if (summary->is_alone)
                return (Trouble){ g_strdup("Monitoring has stopped"), shown_text(view->problem) };
        return (Trouble){ g_strconcat("No monitoring through ", summary->host ?: "this machine", NULL),
                view->host ? shown_lines(view->problem) : shown_text(view->problem) };
}

/* The hint may have the reason, for example that the node was removed. */
static Trouble quorum_trouble(const NodeInfo *node) {
        g_autofree char *text = g_strconcat("This node detects no outages. Other nodes may have a quorum.",
                        text_is_set(node->plain_hint) ? " Hint: " : "", node->plain_hint, NULL);

        return (Trouble){ g_strdup("No quorum on this node"), shown_text(text) };
}

/* NULL: there is none. */
static char *failing_alerts_text(const GPtrArray *alerts, const GPtrArray *peers) {
        g_autoptr(GString) names = g_string_new(NULL);
        const AlertInfo *last = NULL;
        const char *reason;
        unsigned n = 0;

        FOREACH (const AlertInfo, alert, alerts) {
                if (!alert_is_failing(alert, peers))
                        continue;
                g_string_append_printf(names, "%s%s", n > 0 ? ", " : "", alert->alert.name ?: "");
                last = alert;
                n++;
        }
        if (!last)
                return NULL;
        if (n > 1)
                return g_strdup_printf("%u alerts are failing: %s", n, names->str);
        reason = answer_fact(alert_failure_reason(last), last->reason);
        return g_strdup_printf(
                        "Alert %s is failing%s%s", names->str, text_is_set(reason) ? ": " : "", reason);
}

static void find_cluster_troubles(Summary *summary, const DaemonView *view, const Overview *overview) {
        g_autofree char *failing = failing_alerts_text(view->alerts, view->peers);
        const unsigned n_stale = (unsigned) overview_count(overview, PROBLEM_CHECK_STALE, SEVERITY_WARNING);

        if (!view->node->quorum)
                summary->troubles[TROUBLE_QUORUM] = quorum_trouble(view->node);
        else if (n_stale > 0)
                summary->troubles[TROUBLE_STALE] = (Trouble){ checks_are(n_stale, "stale"),
                        g_strdup("The nodes cannot confirm the current state.") };
        if (failing)
                summary->troubles[TROUBLE_ALERTS] =
                                (Trouble){ g_strdup("Alerts cannot be sent"), shown_text(failing) };
}

/* The trouble of a lost quorum includes the node's own problems, which have no subject. */
static bool is_in_trouble(const Problem *problem, const DaemonView *view) {
        return problem->kind == PROBLEM_ALERT_FAILING ||
               (!view->node->quorum && !text_is_set(problem->subject));
}

static char *other_problems_text(const DaemonView *view, const Overview *overview) {
        unsigned n_more;
        g_autoptr(GPtrArray) problems = overview_beside_rows(overview, SHOWN_PER_KIND, &n_more);
        GString *text = g_string_new(NULL);

        FOREACH (const Problem, problem, problems) {
                g_autofree char *fact = shown_text(problem->fact);

                if (!is_in_trouble(problem, view))
                        g_string_append_printf(text, "%s%s.", text->len > 0 ? "\n" : "", fact);
        }
        if (n_more > 0 && text->len > 0)
                g_string_append_printf(text, "\nAnd %u more like these.", n_more);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static char *headline_of(const Summary *summary, const DaemonView *view, const Overview *overview) {
        if (view->problem)
                return g_strdup(summary->troubles[TROUBLE_CONNECTION].title);
        if (view->is_connecting)
                return g_strdup("Connecting…");
        return shown_notification(overview->title); /* a panel may interpret markup in a name */
}

static char *figures_of(const DaemonView *view, const Counts *counts) {
        GString *text = g_string_new(NULL);
        unsigned n_live = 0;

        for (RowState state = 0; state < _ROW_STATE_MAX; state++)
                if (counts->in[state] > 0)
                        g_string_append_printf(
                                        text, "%u %s · ", counts->in[state], row_state_to_string(state));
        FOREACH (const PeerInfo, peer, view->peers)
                n_live += peer->live;
        g_string_append_printf(text, "%u of %u nodes live", n_live, list_length(view->peers));
        return g_string_free(text, /* free_segment= */ FALSE);
}

void summary_init(Summary *summary, const DaemonView *view, const Overview *overview, const Counts *counts) {
        const bool is_current = !view->problem && !view->is_connecting;
        g_autofree char *rest = is_current ? g_strchug(overview_after_headline(overview)) : NULL;

        *summary = (Summary){
                .state = is_current ? row_state_of(overview->state) : ROW_UNKNOWN,
                .is_unstable = overview->is_unstable,
                .figures = is_current ? figures_of(view, counts) : g_strdup(""),
                .attention = shown_text(rest),
                .absence = view->problem ? view->absence : ABSENCE_NO_ANSWER,
                .host = view->host ? shown_text(view->host) : NULL,
                .problems = is_current ? other_problems_text(view, overview) : g_strdup(""),
                .is_alone = list_length(view->peers) == 1 && !view->host,
        };
        if (view->problem)
                summary->troubles[TROUBLE_CONNECTION] = connection_trouble(summary, view);
        else if (is_current)
                find_cluster_troubles(summary, view, overview);
        summary->headline = headline_of(summary, view, overview);
}

void summary_done(Summary *summary) {
        g_free(summary->headline);
        g_free(summary->figures);
        g_free(summary->attention);
        g_free(summary->host);
        g_free(summary->problems);
        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++) {
                g_free(summary->troubles[kind].title);
                g_free(summary->troubles[kind].text);
        }
        *summary = (Summary){};
}
