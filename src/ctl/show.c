/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/show.h"

#include <assert.h>
#include <stdio.h>

#include "base/text.h"
#include "client/hold-text.h"
#include "ctl/id-prefix.h"
#include "ctl/table.h"
#include "ctl/text.h"

static void print_line(const char *label, const char *text, Color color) {
        g_autofree char *escaped = text_escape(text);
        bool wanted = color_wanted();

        (void) printf("%-11s %s%s%s\n", label, color_start(color, wanted), escaped,
                        color_end(color, wanted));
}

static char *master_text(const NodeInfo *node) {
        if (!node->master || !*node->master)
                return g_strdup("none (no quorum, or an election is running)");
        if (node->master_via && *node->master_via)
                return g_strdup_printf("%s via %s", node->master_name, node->master_via_name);
        return g_strdup(node->master_name);
}

void show_node(const NodeInfo *node) {
        g_autofree char *term = NULL, *master = NULL, *quorum = NULL, *version = NULL;

        assert(node);

        term = g_strdup_printf("%" G_GUINT64_FORMAT, node->term);
        master = master_text(node);
        quorum = g_strdup_printf("%s (need %" G_GUINT64_FORMAT ")", node->quorum ? "true" : "false",
                        node->quorum_need);
        version = g_strdup_printf("%" G_GUINT64_FORMAT, node->config_version);

        print_line("node", node->name, COLOR_NONE);
        print_line("term", term, COLOR_NONE);
        print_line("master", master, COLOR_NONE);
        print_line("quorum", quorum, node->quorum ? COLOR_GOOD : COLOR_BAD);
        print_line("config ver", version, COLOR_NONE);
        if (node->hint && *node->hint)
                print_line("hint", node->hint, COLOR_NOTICE);
}

static void print_legend(const Context *context, const char *legend) {
        bool wanted = color_wanted();

        if (!context->no_legend)
                (void) printf("%s%s%s\n", color_start(COLOR_DIM, wanted), legend,
                                color_end(COLOR_DIM, wanted));
}

/* A reason why the node does not count is too long for a column. */
static void show_problem(const PeerInfo *peer) {
        g_autofree char *address = text_escape(peer->peer.advertise), *problem = text_escape(peer->problem);
        g_autofree char *remedy = text_escape(peer->remedy);
        bool wanted = color_wanted();

        (void) printf("%s%s does not count%s: %s\n", color_start(COLOR_BAD, wanted), address,
                        color_end(COLOR_BAD, wanted), problem);
        if (*remedy)
                (void) printf("  -> %s\n", remedy);
}

static bool has_problem(const PeerInfo *peer) {
        return peer->problem && *peer->problem;
}

void show_peers(const Context *context, const GPtrArray *peers) {
        static const char *const headers[] = { "", "NODE_ID", "NAME", "ADVERTISE", "LIVE", "LAST_SEEN" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ false);

        int shown;

        assert(peers);

        shown = ids_shown(context, peers, &peer_info_type);
        for (unsigned i = 0; i < peers->len; i++) {
                const PeerInfo *peer = g_ptr_array_index(peers, i);
                g_autofree char *live = NULL, *last_seen = text_time(peer->last_seen);

                live = g_strdup_printf("%s%s", peer->live ? "true" : "false",
                                has_problem(peer)    ? " (not counted)"
                                : peer->peer.joining ? " (joining)"
                                                     : "");
                table_add(table, peer->self ? "*" : "");
                table_add_start(table, peer->peer.node_id, shown);
                table_add(table, peer->peer.name);
                table_add(table, peer->peer.advertise);
                table_add_color(table, live, peer->live && !has_problem(peer) ? COLOR_NONE : COLOR_BAD);
                table_add(table, last_seen);
        }

        table_print(table, &style, stdout);
        print_legend(context, "(* = this node)");
        for (unsigned i = 0; i < peers->len; i++)
                if (has_problem(g_ptr_array_index(peers, i)))
                        show_problem(g_ptr_array_index(peers, i));
}

void show_failing_alerts(const GPtrArray *alerts, const char *heading) {
        bool wanted = color_wanted();

        assert(alerts);

        for (unsigned i = 0; i < alerts->len; i++) {
                const AlertInfo *alert = g_ptr_array_index(alerts, i);
                g_autofree char *name = text_escape(alert->alert.name),
                                *since = text_time(alert->failing_since);
                g_autofree char *answer = text_escape(alert->answer ?: "");

                if (alert->failing_since == 0)
                        continue;
                (void) printf("%s%s%s has been failing since %s%s%s%s\n", heading ?: "",
                                color_start(COLOR_BAD, wanted), name, since, *answer ? ": " : "", answer,
                                color_end(COLOR_BAD, wanted));
                heading = NULL;
        }
}

char *check_alerts_text(const GPtrArray *alerts) {
        GString *s = g_string_new(NULL);

        for (unsigned i = 0; alerts && i < alerts->len; i++) {
                const NotifiedAlert *alert = g_ptr_array_index(alerts, i);

                g_string_append_printf(
                                s, "%s%s%s", i > 0 ? "," : "", alert->name, alert->is_default ? "*" : "");
        }
        if (s->len == 0)
                g_string_append_c(s, '-');
        return g_string_free(s, /* free_segment= */ FALSE);
}

char *check_state_text(const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *age = NULL, *holds = holds_text(check->holds, now_realtime);

        if (check->check.disabled)
                return g_strdup("disabled");
        if (check->stale_since == 0)
                return g_strconcat(check_state_to_string(check->state), holds, NULL);
        age = text_age(usec_sub(now_realtime, check->stale_since));
        return g_strdup_printf("%s (stale %s)%s", check_state_to_string(check->state), age, holds);
}

char *check_votes_text(const CheckInfo *check) {
        /* "0/3" would suggest failed probes, but a failed probe always has a detail. */
        if (check->ok == 0 && !check->check.disabled &&
                        (check->stale_since > 0 || !check->detail || !*check->detail))
                return g_strdup_printf("?/%" G_GUINT64_FORMAT, check->total);
        return g_strdup_printf("%" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT, check->ok, check->total);
}

char *check_detail_text(const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *text = NULL;

        if (text_is_set(check->detail))
                return g_strdup(check->detail);
        if (check->certificate_expires > 0) {
                text = text_days_left(check->certificate_expires, now_realtime);
                return g_strdup_printf("certificate: %s", text);
        }
        if (check->last_beat > 0) {
                text = text_beat(usec_sub(now_realtime, check->last_beat), check->beat_duration,
                                check->beat_message);
                return g_strdup_printf("%slast beat %s", check->running_since > 0 ? "running; " : "", text);
        }
        return g_strdup("");
}

bool check_is(const CheckInfo *check, CheckState state) {
        return !check->check.disabled && check->state == state;
}

static Color state_color(const CheckInfo *check) {
        if (check->stale_since > 0)
                return COLOR_DIM;
        if (check_is(check, CHECK_UP))
                return COLOR_GOOD;
        return check_is(check, CHECK_DOWN) ? COLOR_BAD : COLOR_DIM;
}

void show_checks(const Context *context, const GPtrArray *checks, usec_t now_realtime) {
        static const char *const headers[] = { "ID", "NAME", "STATE", "OK/TOTAL", "ALERTS", "DETAIL" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ true);

        int shown;

        assert(checks);

        shown = ids_shown(context, checks, &check_info_type);
        for (unsigned i = 0; i < checks->len; i++) {
                const CheckInfo *check = g_ptr_array_index(checks, i);
                g_autofree char *state = NULL, *alerts = NULL, *votes = NULL;
                g_autofree char *detail = check_detail_text(check, now_realtime);

                state = check_state_text(check, now_realtime);
                alerts = check_alerts_text(check->alerts);
                votes = check_votes_text(check);
                table_add_start(table, check->check.id, shown);
                table_add(table, check->check.name);
                table_add_color(table, state, state_color(check));
                table_add(table, votes);
                table_add(table, alerts);
                table_add(table, detail);
        }

        table_print(table, &style, stdout);
        print_legend(context, "(alerts marked * are attached as defaults)");
}

char *test_results_text(const GPtrArray *results, bool is_check, bool *ret_delivered) {
        unsigned n = results ? results->len : 0, n_failed = 0;
        GString *text = g_string_new(NULL);

        for (unsigned i = 0; i < n; i++)
                n_failed += !((const TestResult *) g_ptr_array_index(results, i))->delivered;
        *ret_delivered = n > 0 && n_failed == 0;
        if (is_check && n_failed > 0)
                g_string_append_printf(text, "%u/%u alerts failed", n_failed, n);
        else if (is_check)
                g_string_append_printf(text, "%u alert%s delivered", n, n == 1 ? "" : "s");
        for (unsigned i = 0; i < n; i++) {
                const TestResult *result = g_ptr_array_index(results, i);
                g_auto(GStrv) lines = g_strsplit(result->answer ?: "", "\n", -1);
                g_autofree char *indented = g_strjoinv(is_check ? "\n    " : "\n", lines);

                if (is_check)
                        g_string_append_printf(text, "\n    %s: ", result->alert);
                g_string_append(text, indented);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}
