/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/show.h"

#include <assert.h>
#include <stdio.h>

#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "display/cells.h"
#include "display/table.h"
#include "display/text.h"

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

void show_node_info(const NodeInfo *node) {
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
        g_autofree char *address = text_escape(peer_address_or_name(&peer->peer)),
                        *problem = text_escape(peer->problem);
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
                g_autofree char *live = NULL, *last_seen = listed_time(peer->last_seen);

                live = g_strdup_printf("%s%s", peer->live ? "true" : "false",
                                peer->live && has_problem(peer) ? " (not counted)"
                                : peer->peer.joining            ? " (joining)"
                                                                : "");
                table_add(table, peer->self ? "*" : "");
                table_add_start(table, peer->peer.node_id, shown);
                table_add(table, peer->peer.name);
                table_add(table, peer_address_cell(&peer->peer));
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
                                *since = listed_time(alert->failing_since);
                g_autofree char *answer = text_escape(alert->answer ?: "");

                if (alert->failing_since == 0)
                        continue;
                (void) printf("%s%s%s has been failing since %s%s%s%s\n", heading ?: "",
                                color_start(COLOR_BAD, wanted), name, since, *answer ? ": " : "", answer,
                                color_end(COLOR_BAD, wanted));
                heading = NULL;
        }
}

Color check_state_color(const CheckInfo *check) {
        if (check->stale_since > 0)
                return COLOR_DIM;
        if (check_is(check, CHECK_UP))
                return check_is_marked(check) ? COLOR_NOTICE : COLOR_GOOD;
        return check_is(check, CHECK_DOWN) ? COLOR_BAD : COLOR_DIM;
}

void show_checks(const Context *context, const GPtrArray *checks, bool with_tags, usec_t now_realtime) {
        static const char *const headers[] = { "ID", "NAME", "STATE", "OK/TOTAL", "ALERTS", "DETAIL" };
        static const char *const tagged[] = { "ID", "NAME", "STATE", "OK/TOTAL", "ALERTS", "TAGS",
                "DETAIL" };
        _cleanup_(table_freep) Table *table = with_tags ? table_new(tagged, G_N_ELEMENTS(tagged))
                                                        : table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ false);

        assert(checks);

        for (unsigned i = 0; i < checks->len; i++) {
                const CheckInfo *check = g_ptr_array_index(checks, i);
                g_autofree char *state = NULL, *alerts = NULL, *votes = NULL;
                g_autofree char *detail = check_detail_text(check, now_realtime, /* for_people= */ false);
                g_autofree char *tags = check->check.tags ? g_strjoinv(",", check->check.tags) : NULL;

                state = check_state_text(check, now_realtime);
                alerts = check_alerts_text(check->alerts);
                votes = check_votes_text(check, now_realtime);
                table_add(table, check->check.id);
                table_add(table, check->check.name);
                table_add_color(table, state, check_state_color(check));
                table_add(table, votes);
                table_add(table, alerts);
                if (with_tags)
                        table_add(table, tags ?: "-");
                table_add(table, detail);
        }

        table_print(table, &style, stdout);
        print_legend(context, "(alerts marked * are attached as defaults)");
}
