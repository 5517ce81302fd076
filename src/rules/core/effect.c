/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/effect.h"
#include "model/reason.h"
#include "model/wait.h"

CoreEffect *core_effect_free(CoreEffect *effect) {
        if (!effect)
                return NULL;

        switch (effect->kind) {
        case CORE_WRITE:
                (void) consensus_write_free(effect->write);
                break;
        case CORE_SEND:
                send_effect_done(&effect->send);
                break;
        case CORE_ANSWER:
                (void) change_answer_free(effect->answer);
                break;
        case CORE_COMMITTED:
                commit_effect_done(&effect->commit);
                break;
        case CORE_LEADER:
                leader_effect_done(&effect->leader);
                break;
        case CORE_REMOVED:
                g_free(effect->removal.node);
                break;
        case CORE_LOST_STATE:
                g_free(effect->lost_state.node);
                break;
        case CORE_TWO_HOSTS:
                two_hosts_effect_done(&effect->two_hosts);
                break;
        case CORE_IMPOSSIBLE:
                g_free(effect->impossible.node);
                break;
        case CORE_DIAL:
                dial_effect_done(&effect->dial);
                break;
        case CORE_PROBE:
        case CORE_ROUND:
        case CORE_OUTDATE:
        case CORE_PROBED:
                (void) record_unref(effect->probe.check);
                (void) observation_free(effect->probe.observation);
                g_strfreev(effect->probe.fence);
                break;
        case CORE_DELIVER:
                (void) record_unref(effect->deliver.alert);
                g_free(effect->deliver.recipient);
                (void) message_free(effect->deliver.message);
                break;
        case CORE_JUDGE:
                (void) edit_job_free(effect->job);
                break;
        case CORE_CREDENTIALS:
                g_strfreev(effect->names);
                break;
        case CORE_KEEP:
                g_free(effect->kept);
                break;
        case CORE_EDITING:
                g_free(effect->differences);
                break;
        case CORE_EDITED:
                (void) edit_result_free(effect->result);
                break;
        case CORE_TESTED:
                g_free(effect->test.text);
                g_free(effect->test.fact);
                (void) reason_free(effect->test.reason);
                (void) change_free(effect->test.change);
                break;
        case CORE_WAITED:
                g_free(effect->waited.text);
                FOREACH (NotUp, row, effect->waited.not_up)
                        (void) not_up_free(row);
                g_clear_pointer(&effect->waited.not_up, g_ptr_array_unref);
                break;
        case CORE_DECIDED:
                (void) change_free(effect->change);
                break;
        case CORE_ATTEMPTED:
                (void) record_unref(effect->attempt.notice);
                g_free(effect->attempt.recipient);
                g_free(effect->attempt.sender);
                g_free(effect->attempt.answer);
                g_free(effect->attempt.fact);
                break;
        case CORE_TEMPLATE:
                (void) record_unref(effect->bad_template.notice);
                g_ptr_array_unref(effect->bad_template.faults);
                break;
        case CORE_QUORUM:
                g_free(effect->quorum.detail);
                break;
        case CORE_QUORUM_ATTEMPTED:
                (void) record_unref(effect->quorum_notice);
                break;
        case CORE_HEARTBEAT:
                g_free(effect->heartbeat.problem);
                break;
        case CORE_HISTORY_STORE:
                g_clear_pointer(&effect->history_store.entries, g_ptr_array_unref);
                break;
        case CORE_HISTORY_READ:
        case CORE_CANCEL:
        case CORE_REFRESHED:
        case CORE_TEST_UPLINK:
        case CORE_MASTER:
        case CORE_PREPARED:
        case CORE_HOLDERS:
        case CORE_CLOCK:
        case CORE_DISK:
                break;
        }
        g_free(effect);
        return NULL;
}
