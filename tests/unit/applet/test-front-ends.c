/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl status, its JSON, the dashboard, the private view and the applet agree on each situation. */

#include <string.h>

#include "../tui/canvas-dump.h"
#include "applet/board.h"
#include "ctl/summary.h"
#include "display/cells.h"
#include "http/private-html.h"
#include "model/reason.h"
#include "tui/layout.h"

#define NOW (20000 * USEC_PER_DAY)

typedef struct Situation {
        const char *checks; /* a letter of `samples` for each of svc0, svc1, … */
        const char *faults; /* q: no quorum, o: a node is offline, c: not counted, f: an alert fails */
        CheckState state;
        const char *headline;
        const char *order;  /* the numbers of the checks */
        const char *phrase; /* that all show; may be NULL */
} Situation;

static const Situation situations[] = {
        { "", "", CHECK_UNKNOWN, "Nothing is monitored", "" },
        { "x", "", CHECK_UNKNOWN, "Nothing is monitored", "0" },
        { "u", "", CHECK_UP, "1 check is up", "0" },
        { "uuu", "", CHECK_UP, "All 3 checks are up", "012" },
        { "uup", "", CHECK_UP, "All 3 checks are up", "201", "timeout" },
        { "un", "", CHECK_UP, "All 2 checks are up", "10", "bravo: connection refused" },
        { "upf", "", CHECK_UP, "svc2 is up, but unstable", "210",
                        "12 of the last 40 probes failed: status 502" },
        { "f", "", CHECK_UP, "svc0 is up, but unstable", "0", "p, unstable" },
        { "cu", "", CHECK_UP, "svc0 is up, but unstable", "01", "waiting for a run of good probes" },
        { "e", "", CHECK_UP, "svc0 is up, but unstable", "0", "no brief failure since " },
        { "t", "", CHECK_UP, "svc0 is up, but unstable", "0",
                        "the connection of the node may be the cause" },
        { "uff", "", CHECK_UP, "2 checks are up, but unstable", "" },
        { "uF", "", CHECK_DOWN, "svc1 is down", "10", "refused" },
        { "uo", "", CHECK_UP, "All 2 checks are up", "10", "p, late" },
        { "O", "", CHECK_DOWN, "svc0 is down", "0", "the next report is late; disk" },
        { "xuu", "", CHECK_UP, "2 checks are up", "120" },
        { "w", "", CHECK_UNKNOWN, "1 check is waiting for the first result", "0" },
        { "wu", "", CHECK_UP, "1 check is up", "10" },
        { "ud", "", CHECK_DOWN, "svc1 is down", "10", "refused" },
        { "df", "", CHECK_DOWN, "svc0 is down", "01" },
        { "dud", "", CHECK_DOWN, "2 of 3 checks are down", "201" },
        { "da", "", CHECK_DOWN, "2 of 2 checks are down", "01", "acknowledged by ann until 00:09" },
        { "dm", "", CHECK_DOWN, "2 of 2 checks are down", "01", "maintenance until 00:09" },
        { "db", "", CHECK_DOWN, "2 of 2 checks are down", "01", "behind ann" },
        { "h", "", CHECK_DOWN, "svc0 is down", "0", "message in 9m" },
        { "r", "", CHECK_UP, "1 check is up", "0", "RECOVERED due in 9m" },
        { "us", "", CHECK_UNKNOWN, "1 check is without a current state", "10",
                        "2 nodes cannot probe: no route" },
        { "xwusd", "", CHECK_DOWN, "svc4 is down", "43210", "up, stale for 1m: too few votes" },
        { "l", "", CHECK_UNKNOWN, "Status unknown: this node lags", "0" },
        { "sd", "qo", CHECK_UNKNOWN, "Status unknown: no quorum", "10" },
        { "u", "o", CHECK_DOWN, "Node bravo is offline", "0" },
        { "u", "c", CHECK_DOWN, "Node bravo is not counted", "0" },
        { "u", "f", CHECK_DOWN, "Alert ops is failing", "0" },
        { "s", "f", CHECK_DOWN, "Alert ops is failing", "0" },
        { "ud", "of", CHECK_DOWN, "svc1 is down", "10" },
};

static const struct {
        char letter;
        CheckState state;
        const char *detail, *hold, *doubt;
        Instability instability;
        const char *unstable_detail, *dissent;
        usec_t unstable_until, late_since;
} samples[] = {
        { 'u', CHECK_UP },
        { 'p', CHECK_UP, "timeout" },
        { 'n', CHECK_UP, "connection refused", .dissent = "bravo: connection refused" },
        { 'f', CHECK_UP, .instability = INSTABILITY_FAILING,
                        .unstable_detail = "12 of the last 40 probes failed: status 502" },
        { 'c', CHECK_UP, .instability = INSTABILITY_SETTLING, .unstable_detail = "of an earlier reading" },
        { 'e', CHECK_UP, .instability = INSTABILITY_SETTLING, .unstable_until = NOW - 20 * USEC_PER_SEC },
        { 't', CHECK_UP, .instability = INSTABILITY_UPLINK },
        { 'F', CHECK_DOWN, "refused", .instability = INSTABILITY_FAILING },
        { 'o', CHECK_UP, .late_since = NOW - 3 * USEC_PER_MINUTE },
        { 'O', CHECK_DOWN, "disk", .late_since = NOW - 3 * USEC_PER_MINUTE },
        { 'w', CHECK_UNKNOWN },
        { 'x', CHECK_DOWN }, /* disabled */
        { 'd', CHECK_DOWN, "refused" },
        { 'a', CHECK_DOWN, .hold = "acknowledged" },
        { 'm', CHECK_DOWN, .hold = "maintenance" },
        { 'b', CHECK_DOWN, .hold = "behind" },
        { 'h', CHECK_DOWN, .hold = "waiting" },
        { 'r', CHECK_UP, .hold = "recovering" },
        { 's', CHECK_UP, "2 abstain: no route", .doubt = "few-votes" },
        { 'l', CHECK_UP, .doubt = "lagging" },
};

static CheckInfo *new_check(char letter, unsigned number) {
        CheckInfo *check = check_info_new();
        size_t i = 0;

        while (samples[i].letter != letter)
                i++;
        check->check.id = g_strdup_printf("id%u", number);
        check->check.name = g_strdup_printf("svc%u", number);
        check->check.disabled = letter == 'x';
        check->state = samples[i].state;
        check->since = NOW - USEC_PER_HOUR + number;
        check->detail = g_strdup(samples[i].detail);
        if (letter == 's') /* a daemon sends these beside the sentence */
                (void) reasons_add(&check->reasons,
                                &(Reason){ .text = "no route", .abstains = true, .votes = 2 });
        check->instability = samples[i].instability;
        check->unstable_since = samples[i].instability != INSTABILITY_NONE ? NOW - USEC_PER_MINUTE : 0;
        check->unstable_until = samples[i].unstable_until;
        check->unstable_detail = g_strdup(samples[i].unstable_detail);
        check->late_since = samples[i].late_since;
        check->dissent = g_strdup(samples[i].dissent);
        check->stale_reason = g_strdup(samples[i].doubt);
        check->stale_since = samples[i].doubt ? NOW - USEC_PER_MINUTE : 0;
        if (samples[i].hold) {
                const HoldInfo hold = { hold_kind_from_string(samples[i].hold), (char *) "ann",
                        NOW + 9 * USEC_PER_MINUTE };

                check->holds = object_list_new(&hold_info_type);
                g_ptr_array_add(check->holds, hold_info_copy(&hold));
        }
        return check;
}

static const char *after(const char *text, const char *part) {
        const char *found = strstr(text, part);

        if (!found)
                g_error("\"%s\" is missing in:\n%s", part, text);
        return found + strlen(part);
}

static void assert_shows(const Situation *situation, const char *text) {
        const char *rest = after(text, situation->headline);

        (void) after(rest, situation->phrase ?: "");
        for (const char *number = situation->order; *number; number++)
                rest = after(rest, (char[]){ 's', 'v', 'c', *number, '\0' });
}

static bool is_unstable(const Situation *situation) {
        return strstr(situation->headline, "unstable");
}

/* A lost quorum is as bad as an outage, although the state is unknown. */
static CheckState shown_state(const Situation *situation) {
        return strchr(situation->faults, 'q') ? CHECK_DOWN : situation->state;
}

static bool has_warning(const Situation *situation) {
        return is_unstable(situation) || strchr(situation->checks, 'n');
}

static char *text_of(const GPtrArray *lines) {
        GString *text = g_string_new(NULL);

        FOREACH (const Line, line, lines)
                for (unsigned i = 0; i < line->spans->len; i++)
                        g_string_append(text, g_array_index(line->spans, Span, i).text);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void assert_status(const Situation *situation, const ClusterReading *reading) {
        _cleanup_(overview_freep) Overview *overview = overview_of(reading);
        _cleanup_(query_counts_freep) QueryCounts *counts = NULL;
        g_autoptr(GPtrArray) page = check_query_run(&(CheckQuery){}, reading, &counts);
        const StatusSummary summary = {
                { reading->at, reading->node, reading->peers, reading->alerts, page }, overview, counts
        };
        g_autoptr(GPtrArray) lines = summary_lines(&summary, &(SummaryStyle){});
        g_autofree char *json = summary_json(&summary, &(SummaryStyle){});
        g_autofree char *text = text_of(lines);
        const Line *first = lines->pdata[0];

        assert_shows(situation, text);
        g_assert_cmpint(g_array_index(first->spans, Span, 0).color, ==,
                        has_warning(situation) ? COLOR_NOTICE : headline_color(shown_state(situation)));
        assert_shows(situation, after(json, "\"text\":"));
        g_assert_true(g_str_has_prefix(
                        after(json, "\"state\":\""), check_state_to_string(situation->state)));
}

static void assert_dashboard(const Situation *situation, const ClusterReading *reading) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(200, 20);
        _cleanup_(dialogs_freep) Dialogs *dialogs = dialogs_new();
        _cleanup_(layout_done) Layout layout;
        g_autofree char *text = NULL;

        layout_init(&layout);
        layout.node = reading->node;
        layout.now_realtime = layout.read_at = NOW;
        layout_count(&layout, reading->peers, reading->checks, reading->alerts);
        list_set_rows(layout.lists[TAB_CHECKS], (GPtrArray *) reading->checks, NOW);
        layout_draw(&layout, canvas, dialogs);
        text = canvas_dump(canvas);
        assert_shows(situation, text);
        g_assert_cmpint(layout.overview->state, ==, situation->state);
}

static void assert_private_view(const Situation *situation, const ClusterReading *reading) {
        static const char *const classes[] = {
                [CHECK_UNKNOWN] = "blind", [CHECK_UP] = "up", [CHECK_DOWN] = "down"
        };
        g_autoptr(GBytes) bytes = private_list_html(
                        &(Visit){ .root = "./" }, reading, /* summary= */ NULL, /* reports= */ NULL);
        g_autofree char *html = g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes));

        assert_shows(situation, after(html, "<h1>"));
        g_assert_true(g_str_has_prefix(after(html, "\"hero is-"),
                        has_warning(situation) ? "slow" : classes[shown_state(situation)]));
        g_assert_null(strstr(html, "quctl"));
}

static void assert_applet(const Situation *situation, const ClusterReading *reading) {
        _cleanup_(board_freep) Board *board = board_new();
        g_autoptr(GPtrArray) rows = g_ptr_array_new();
        g_autoptr(GString) text = NULL;

        board_update(board, &(DaemonView){ .node = reading->node,
                                            .peers = reading->peers,
                                            .alerts = reading->alerts,
                                            .checks = reading->checks,
                                            .now_realtime = NOW });
        text = g_string_new(board->summary.headline);
        FOREACH (const Check, check, reading->checks)
                g_ptr_array_add(rows, board_find(board, check->id));
        g_ptr_array_sort(rows, row_compare_items);
        FOREACH (const Row, row, rows) {
                g_autofree char *state = row_state_text(row, /* is_current= */ true, NOW);

                g_string_append_printf(text, "\n%s %s %s %s", row->name, state, row->detail, row->holds);
        }
        assert_shows(situation, text->str);
        g_assert_cmpstr(row_state_to_string(board->summary.state), ==,
                        check_state_to_string(situation->state));
        g_assert_cmpint(board->summary.is_unstable, ==, is_unstable(situation));
        g_assert_cmpint(g_str_has_suffix(board->summary.problems, "is open.") ||
                                        g_str_has_suffix(board->summary.problems, "is slow."),
                        ==, reading->node->quorum);
        g_assert_null(strstr(board->summary.problems, "quctl"));
        if (strchr(situation->checks, 'n'))
                (void) after(board->summary.problems, "svc1 is up, but fails on some nodes: bravo");
        if (g_str_equal(situation->checks, "df"))
                g_assert_cmpstr(board->summary.attention, ==, "svc1 is up, but unstable.");
}

static GPtrArray *problems_of_node(void) {
        static const char *const facts[] = { "It is slow", "A note is open" };
        GPtrArray *problems = problem_list_new();

        for (size_t i = 0; i < G_N_ELEMENTS(facts); i++)
                problem_set_episode(problem_add(problems, PROBLEM_OTHER, SEVERITY_INFO, /* subject= */ NULL,
                                                    /* subject_id= */ NULL, g_strdup(facts[i])),
                                facts[i]);
        return problems;
}

static void test_situation(const void *data) {
        const Situation *situation = data;
        g_autoptr(GPtrArray) of_node = problems_of_node();
        const NodeInfo node = {
                .initialized = true,
                .quorum = !strchr(situation->faults, 'q'),
                .problems = of_node,
        };
        PeerInfo alpha = { .peer = { .node_id = (char *) "a", .name = (char *) "alpha" }, .live = true };
        PeerInfo bravo = { .peer = { .node_id = (char *) "b", .name = (char *) "bravo" } };
        AlertInfo ops = { .alert = { .name = (char *) "ops", .is_default = true },
                .failing_since = strchr(situation->faults, 'f') ? NOW : 0 };
        g_autoptr(GPtrArray) checks = g_ptr_array_new_with_free_func(check_info_free_item);
        g_autoptr(GPtrArray) peers = g_ptr_array_new(), alerts = g_ptr_array_new();
        const ClusterReading reading = { NOW, &node, peers, alerts, checks };

        bravo.live = !strchr(situation->faults, 'o');
        bravo.problem = strchr(situation->faults, 'c') ? (char *) "its disk is full" : NULL;
        g_ptr_array_add(peers, &alpha);
        g_ptr_array_add(peers, &bravo);
        g_ptr_array_add(alerts, &ops);
        for (const char *letter = situation->checks; *letter; letter++)
                g_ptr_array_add(checks, new_check(*letter, checks->len));

        assert_status(situation, &reading);
        assert_dashboard(situation, &reading);
        assert_private_view(situation, &reading);
        assert_applet(situation, &reading);
}

static void test_row_names_the_option(void) {
        const NodeInfo node = { .initialized = true, .quorum = true };
        g_autoptr(GPtrArray) checks = g_ptr_array_new(), none = g_ptr_array_new(), reasons = NULL,
                             lines = NULL;
        CheckInfo api = { .check.name = (char *) "api", .detail = (char *) "1 abstains: no OAuth token" };
        _cleanup_(overview_freep) Overview *overview = NULL;
        StatusSummary summary = { { NOW, &node, none, none, checks },
                .counts = &(QueryCounts){ .total = 1 } };
        g_autofree char *text = NULL;

        (void) reasons_add(&reasons, &(Reason){ REASON_TOKEN_REFUSED, .text = "no OAuth token",
                                                     .field = "oauth_url", .abstains = true, .votes = 1 });
        api.reasons = reasons;
        g_ptr_array_add(checks, &api);
        summary.overview = overview = overview_of(&summary.reading);
        lines = summary_lines(&summary, &(SummaryStyle){});
        text = text_of(lines);
        (void) after(text, "cannot probe: no OAuth token; check --oauth-url");
}

int main(int argc, char *argv[]) {
        (void) g_setenv("TZ", "UTC", /* overwrite= */ TRUE);
        g_test_init(&argc, &argv, NULL);
        for (size_t i = 0; i < G_N_ELEMENTS(situations); i++) {
                g_autofree char *path = g_strdup_printf(
                                "/front-ends/%s-%s", situations[i].checks, situations[i].faults);

                g_test_add_data_func(path, &situations[i], test_situation);
        }
        g_test_add_func("/front-ends/row-names-the-option", test_row_names_the_option);
        return g_test_run();
}
