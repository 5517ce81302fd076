/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/lines.h"

#include <string.h>

#include "diagnosis/finding.h"
#include "node/messages.h"

#define OFTEN_SLOW 3
#define OFTEN_ELECTED 6 /* more than restarting each node causes */
#define LINE_REMEDY "look for packet loss, a full uplink or a host that stalls"

GPtrArray *lines_slow(const LocalNode *local) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);
        GPtrArray *links = g_ptr_array_new_with_free_func(slow_link_free_item);
        const usec_t now = now_boottime();

        FOREACH (const Peer, peer, peers) {
                const Spell slow = consensus_slow_answers(core_consensus(local->core), now, peer->node_id);
                const SlowLink link = { peer->node_id, slow.n, slow.worst, usec_sub(now, slow.last) };

                if (slow.n >= OFTEN_SLOW)
                        g_ptr_array_add(links, slow_link_copy(&link));
        }
        return links;
}

char *lines_remedy(const LocalNode *local, usec_t needed) {
        const usec_t election = consensus_election_timeout(core_consensus(local->core));
        const usec_t longer = MAX(needed, election + USEC_PER_SEC);
        const usec_t advised = CLAMP(longer, ELECTION_NEW_USEC, ELECTION_MAX_USEC);
        g_autofree char *edit = NULL;

        if (election >= ELECTION_MAX_USEC)
                return g_strdup(LINE_REMEDY);
        edit = g_strdup_printf("run \"quctl cluster edit --election-timeout %us\"",
                        (unsigned) ((advised + USEC_PER_SEC - 1) / USEC_PER_SEC));
        return g_strconcat(LINE_REMEDY "; or ", finding_change(local, edit), NULL);
}

static unsigned minutes_of(usec_t span) {
        return (unsigned) (span / USEC_PER_MINUTE) + 1;
}

static char *describe_elections(const LocalNode *local) {
        const Spell lost = consensus_lost_leads(core_consensus(local->core), now_boottime());

        if (lost.n == 0)
                return g_strdup("no election in the last hour");
        return g_strdup_printf("%u election%s in the last %u min", lost.n, lost.n == 1 ? "" : "s",
                        minutes_of(now_boottime() - lost.first));
}

static bool has_finding(const GPtrArray *findings, const char *name) {
        FOREACH (const Finding, finding, findings)
                if (g_str_equal(finding->name, name))
                        return true;
        return false;
}

void lines_report_slow(
                const LocalNode *local, const char *node_id, const GPtrArray *links, GPtrArray *findings) {
        g_autofree char *elections = describe_elections(local);

        FOREACH (const SlowLink, link, links) {
                const char *a = value_node_name(local->value, node_id);
                const char *b = value_node_name(local->value, link->node_id);
                const bool is_sorted = strcmp(a, b) < 0;
                g_autofree char *name =
                                g_strdup_printf("link %s to %s", is_sorted ? a : b, is_sorted ? b : a);
                g_autofree char *remedy = lines_remedy(local, 2 * link->round_trip);

                if (!value_peer(local->value, link->node_id) || has_finding(findings, name))
                        continue;
                finding_add(findings, name, GRADE_WARN, remedy,
                                "slow or silent %" G_GUINT64_FORMAT
                                " times, last within %u min, with a round trip of up to %.1f s; %s",
                                link->times, minutes_of(link->ago), (double) link->round_trip / USEC_PER_SEC,
                                elections);
        }
}

void lines_report_elections(const LocalNode *local, GPtrArray *findings) {
        g_autofree char *elections = describe_elections(local),
                        *remedy = lines_remedy(local, /* needed= */ 0);

        if (consensus_lost_leads(core_consensus(local->core), now_boottime()).n >= OFTEN_ELECTED)
                finding_add(findings, "elections", GRADE_WARN, remedy, "%s", elections);
}
