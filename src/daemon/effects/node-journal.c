/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/node-journal.h"

#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "delivery/notices.h"
#include "loop/journal.h"
#include "store/store.h"
#include "wording/message.h"

static void log_disk(const LocalNode *local, bool is_writable) {
        const char *reason = local->store ? store_failure(local->store) : NULL;

        if (is_writable)
                journal_event(EVENT_DISK_RECOVERED, NULL,
                                "The database is writable again. This node counts towards the quorum "
                                "again.");
        else
                journal_event(EVENT_DISK_FAILED, NULL,
                                "Cannot write the database: %s. This node keeps probing, but does not count "
                                "towards the quorum. Check the disk with \"quctl doctor\".",
                                reason ?: "unknown error");
}

/* ---- leader and lease ---- */

static void log_leader(const LocalNode *local, const CoreEffect *effect) {
        g_autofree char *term = g_strdup_printf("%" G_GUINT64_FORMAT, effect->leader.term);
        const char *leader = effect->leader.node ?: "", *via = effect->leader.via ?: "";

        journal_event_or_warning(!*leader, EVENT_LEADER,
                        JOURNAL_FIELDS({ JOURNAL_NODE, *leader ? leader : NULL }, { JOURNAL_TERM, term }),
                        *leader ? "Term %s: node %s was elected master%s%s." : "Term %s: no master%s%s%s.",
                        term, value_node_name(local->value, leader), *via ? ", reachable via " : "",
                        value_node_name(local->value, via));
}

static void log_lease(const LocalNode *local, const CoreEffect *effect) {
        g_autofree char *term = g_strdup_printf("%" G_GUINT64_FORMAT, local_term(local));

        journal_event(effect->lease.is_master ? EVENT_MASTER : EVENT_MASTER_ENDED,
                        JOURNAL_FIELDS({ JOURNAL_NODE, local_node_id(local) }, { JOURNAL_TERM, term }),
                        effect->lease.is_master ? "This node is master in term %s."
                                                : "This node is no longer master (term %s).",
                        term);
}

/* ---- problems ---- */

static void log_removal(const CoreEffect *effect, const char *name) {
        const JournalField *fields = JOURNAL_FIELDS({ JOURNAL_NODE, effect->removal.node });

        if (effect->removal.confirmed)
                journal_event(EVENT_REMOVED, fields,
                                "This node was removed from its cluster at version %" G_GUINT64_FORMAT
                                ", according to node %s. It no longer probes. To reuse this host, run "
                                "\"quctl node reset\".",
                                effect->removal.version, name);
        else
                journal_event(EVENT_WARNING, fields,
                                "Node %s reports that this node was removed from the cluster at version "
                                "%" G_GUINT64_FORMAT ". This node continues until a majority of the other "
                                "nodes confirms the removal.",
                                name, effect->removal.version);
}

static void log_two_hosts(const CoreEffect *effect, const char *name) {
        g_autofree char *hosts =
                        text_clean(effect->two_hosts.hosts, DETAIL_MAX_BYTES); /* may come from a peer */

        journal_event(EVENT_TWO_HOSTS,
                        JOURNAL_FIELDS({ JOURNAL_NODE, effect->two_hosts.node }, { JOURNAL_ADDRESS, hosts }),
                        "Two hosts use the identity of node %s: %s. One is a copy of the other, and neither "
                        "counts as a voter. Run \"quctl node reset\" on the copy.",
                        name, hosts);
}

/* ---- probes ---- */

static void log_round(const CoreEffect *effect) {
        g_autofree char *round = g_strdup_printf("%" G_GUINT64_FORMAT, effect->probe.round);

        journal_event(EVENT_ROUND,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, effect->probe.check->id }, { JOURNAL_ROUND, round }),
                        "Check %s: round %s started", effect->probe.check->id, round);
}

void node_journal_vote(const Check *check, const Observation *observation) {
        g_autofree char *round = g_strdup_printf("%" G_GUINT64_FORMAT, observation->round);
        const char *result = observation_result_to_string(observation->result);

        journal_event(EVENT_VOTE,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_ROUND, round }, { JOURNAL_RESULT, result },
                                        { JOURNAL_DETAIL, observation->detail }),
                        "Check %s: vote in round %s: %s", check->name, round, result);
}

void node_journal_abstention(const Check *check, const Observation *observation) {
        bool abstains = observation->result == OBSERVATION_ABSTAINED;

        journal_event(abstains ? EVENT_ABSTAINS : EVENT_ABSTAINS_ENDED,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_DETAIL, observation->detail }),
                        abstains ? "Check %s: this node cannot probe and abstains: %s"
                                 : "Check %s: this node can probe again%s",
                        check->name, abstains ? observation->detail : "");
}

void node_journal_overload(bool overloaded) {
        journal_event(overloaded ? EVENT_OVERLOADED : EVENT_OVERLOADED_ENDED, NULL,
                        overloaded ? "This node cannot keep up with its checks, and abstains from some. Use "
                                     "longer intervals, fewer checks or a faster host."
                                   : "This node keeps up with its checks again.");
}

/* ---- deliveries ---- */

static void log_faults(const CoreEffect *effect) {
        const Notice *notice = effect->bad_template.notice->object;
        const char *sent = message_replacement(notice);

        for (unsigned i = 0; i < effect->bad_template.faults->len; i++) {
                const Diagnostic *fault = g_ptr_array_index(effect->bad_template.faults, i);
                g_autofree char *sentence = g_strndup(fault->text, strcspn(fault->text, "\n"));

                journal_event(EVENT_TEMPLATE,
                                JOURNAL_FIELDS({ JOURNAL_CHECK, notice_item_check_id(notice_first(notice)) },
                                                { JOURNAL_ALERT, notice->alert_id },
                                                { JOURNAL_ALERT_NAME, notice->alert_name },
                                                { JOURNAL_NOTIFICATION, notice->id },
                                                { JOURNAL_DETAIL, sentence }),
                                "Alert %s: %s, line %u, column %u: %s. %c%s text is sent instead.",
                                notice->alert_name, fault->field, fault->line, fault->column, sentence,
                                g_ascii_toupper(*sent), sent + 1);
        }
}

/* ---- effects ---- */

void node_journal_effect(const LocalNode *local, const CoreEffect *effect) {
        const char *name;

        switch (effect->kind) {
        case CORE_ROUND:
                log_round(effect);
                break;
        case CORE_TEMPLATE:
                log_faults(effect);
                break;
        case CORE_LEADER:
                log_leader(local, effect);
                break;
        case CORE_MASTER:
                log_lease(local, effect);
                break;
        case CORE_REMOVED:
                log_removal(effect, value_node_name(local->value, effect->removal.node));
                break;
        case CORE_QUORUM:
                if (effect->quorum.regained)
                        journal_event(EVENT_QUORUM, NULL, "The quorum is back.");
                else
                        journal_event(EVENT_NO_QUORUM, NULL, "No quorum: this node %s.",
                                        effect->quorum.detail);
                break;
        case CORE_PREPARED:
                journal_event(EVENT_SHUTDOWN, NULL, "The host is shutting down%s.",
                                effect->shutdown.announced
                                                ? ""
                                                : ", but no master has confirmed maintenance for this node");
                break;
        case CORE_HEARTBEAT:
                if (effect->heartbeat.works)
                        journal_event(EVENT_HEARTBEAT_WORKING, NULL,
                                        "heartbeat_url works again, or was changed.");
                else
                        journal_event(EVENT_HEARTBEAT_FAILING, NULL, "No node can call heartbeat_url: %s.",
                                        effect->heartbeat.problem);
                break;
        case CORE_CLOCK:
                if (effect->clock_problem)
                        journal_event(EVENT_WARNING, NULL, "Wrong time: %s.", effect->clock_problem);
                break;
        case CORE_DISK:
                log_disk(local, effect->disk.writable);
                break;
        case CORE_LOST_STATE:
                name = value_node_name(local->value, effect->lost_state.node);
                journal_event(EVENT_PEER_BEHIND, JOURNAL_FIELDS({ JOURNAL_NODE, effect->lost_state.node }),
                                "Node %s lost data that it had acknowledged, and no longer counts. Run "
                                "\"quctl node remove %s\", then reset that node and add it again.",
                                name, name);
                break;
        case CORE_TWO_HOSTS:
                log_two_hosts(effect, value_node_name(local->value, effect->two_hosts.node));
                break;
        case CORE_IMPOSSIBLE:
                name = value_node_name(local->value, effect->impossible.node);
                journal_event(EVENT_WARNING, JOURNAL_FIELDS({ JOURNAL_NODE, effect->impossible.node }),
                                "Ignoring a message from node %s: term %" G_GUINT64_FORMAT
                                " and sequence %" G_GUINT64_FORMAT
                                " are impossible. If the node is compromised, run \"quctl node remove %s\".",
                                name, effect->impossible.term, effect->impossible.seq, name);
                break;
        default:
                break;
        }
}
