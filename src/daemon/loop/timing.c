/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/timing.h"

#include <errno.h>
#include <glib.h>

#include "api/hang-watch.h"
#include "core/target-plan.h"
#include "store/error.h"

static Timing current;
static bool is_set;

static const struct {
        const char *word;
        usec_t *value;
} words[] = {
        { "election", &current.cluster.election_default },
        { "election-min", &current.cluster.election_min },
        { "heartbeat", &current.cluster.heartbeat },
        { "dead-after", &current.cluster.dead_after },
        { "settle", &current.cluster.settle },
        { "settle-max", &current.cluster.settle_max },
        { "master-target", &current.master_target },
        { "reports", &current.reports },
        { "confirm-delay", &current.verdict.confirm_delay },
        { "round-slack", &current.verdict.round_slack },
        { "stale-min", &current.verdict.stale_min },
        { "gather", &current.rules.gather },
        { "grace", &current.rules.grace },
        { "calm", &current.rules.calm },
        { "behind", &current.rules.behind },
        { "alert-failing", &current.rules.alert_failing },
        { "rejected", &current.rules.rejected },
        { "cannot-probe", &current.rules.cannot_probe },
        { "node-silent", &current.rules.node_silent },
        { "no-quorum", &current.rules.no_quorum },
        { "no-quorum-again", &current.rules.no_quorum_again },
        { "reboot", &current.rules.reboot },
        { "heartbeat-url", &current.rules.heartbeat_url },
        { "invite", &current.cluster.join },
        { "node-token", &current.node_token },
        { "hang-step", &current.hang_step },
};

const Timing *timing(void) {
        if (!is_set) {
                current = (Timing){
                        .master_target = MASTER_TARGET_DELAY_USEC,
                        .reports = USEC_PER_MINUTE,
                        .node_token = USEC_PER_HOUR,
                        .hang_step = HANG_WATCH_STEP_USEC,
                        .new_election = ELECTION_NEW_USEC,
                        .cluster = CLUSTER_TIMING_DEFAULT,
                        .verdict = verdict_timing_default,
                        .rules = rule_timing_default,
                };
                is_set = true;
        }
        return &current;
}

static usec_t *find(const char *word) {
        for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
                if (g_str_equal(words[i].word, word))
                        return words[i].value;
        return NULL;
}

int timing_set(const char *text, char **reterr_text) {
        g_auto(GStrv) parts = NULL;

        (void) timing();
        if (!text)
                return 0;

        parts = g_strsplit(text, ",", -1);
        for (char **p = parts; *p; p++) {
                g_auto(GStrv) pair = g_strsplit(*p, "=", 2);
                usec_t *value = pair[0] ? find(pair[0]) : NULL;

                if (!value || !pair[1] || usec_from_duration(pair[1], value) < 0)
                        return FAIL(-EINVAL, reterr_text,
                                        "Invalid entry \"%s\" in QUPTIME_TIMING. Use "
                                        "NAME=DURATION with a known name.",
                                        *p);
                if (value == &current.cluster.election_default)
                        current.new_election = 0;
        }
        return 0;
}
