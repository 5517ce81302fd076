/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/quorum-turns.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "core/state.h"
#include "delivery/notices.h"

#define ANSWER_USEC (5 * USEC_PER_SEC)  /* then the node sends without an answer */
#define TURN_USEC USEC_PER_MINUTE       /* longer than an attempt, in case the node dies */
#define WAIT_USEC (5 * USEC_PER_MINUTE) /* no master can hold a QUORUM back for longer */

/* One recipient. Instants are CLOCK_BOOTTIME; 0: never. */
typedef struct Turn {
        usec_t lost_at;      /* see turns_note_loss() */
        usec_t delivered_at; /* the last QUORUM of any node */
        char *delivered_by;
        /* while this node asks */
        usec_t asking_since, asked_at, answered_at;
        TurnStep answer;
        /* on the master */
        char *holder;
        usec_t held_until;
} Turn;

struct Turns {
        GHashTable *by_recipient; /* ID of the alert and address -> Turn */
};

static const char *const step_names[] = { "ask", "wait", "go", "needless", "failed", "delivered" };
static const StrTab steps = { step_names, sizeof *step_names, G_N_ELEMENTS(step_names) };

static const Field turn_fields[] = {
        FIELD(TurnParams, alert, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(TurnParams, recipient, FIELD_STRING, .flags = FIELD_REQUIRED),
        FIELD(TurnParams, step, FIELD_ENUM, .names = &steps),
        FIELD(TurnParams, ago, FIELD_USEC),
};
const ObjectType turn_params_type = OBJECT_TYPE(TurnParams, "turn", turn_fields);

static void turn_free(void *turn) {
        g_free(((Turn *) turn)->delivered_by);
        g_free(((Turn *) turn)->holder);
        g_free(turn);
}

Turns *turns_new(void) {
        Turns *turns = g_new(Turns, 1);

        turns->by_recipient = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, turn_free);
        return turns;
}

Turns *turns_free(Turns *turns) {
        if (turns)
                g_hash_table_unref(turns->by_recipient);
        g_free(turns);
        return NULL;
}

static Turn *turn_get(Turns *turns, const char *alert_id, const char *address) {
        g_autofree char *key = g_strjoin("\n", alert_id, address, NULL);
        Turn *turn = g_hash_table_lookup(turns->by_recipient, key);

        if (!turn) {
                turn = g_new0(Turn, 1);
                (void) g_hash_table_insert(turns->by_recipient, TAKE_PTR(key), turn);
        }
        return turn;
}

/* ---- the master ---- */

static TurnStep judge(Turn *turn, Instant now, const char *from, usec_t ago) {
        /* The node's own QUORUM has ended an earlier interruption. */
        if (turn->delivered_at > usec_sub(now.boottime, ago) && strcmp(turn->delivered_by, from) != 0)
                return TURN_NEEDLESS;
        if (now.boottime < turn->held_until && g_strcmp0(turn->holder, from) != 0)
                return TURN_WAIT;
        g_free(turn->holder);
        turn->holder = g_strdup(from);
        turn->held_until = now.boottime + TURN_USEC;
        return TURN_GO;
}

static void note_finished(Turn *turn, Instant now, const char *from, TurnStep step) {
        if (step == TURN_DELIVERED) {
                turn->delivered_at = now.boottime;
                g_free(turn->delivered_by);
                turn->delivered_by = g_strdup(from);
        }
        if (g_strcmp0(turn->holder, from) == 0)
                turn->held_until = 0;
}

void turns_receive(Turns *turns, Core *core, Instant now, const char *from, const TurnParams *params) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, params->alert);
        TurnParams answer = { .alert = params->alert, .recipient = params->recipient };
        Turn *turn;

        if (!alert || !alert_has_recipient(alert, params->recipient))
                return;
        turn = turn_get(turns, params->alert, params->recipient);
        if (params->step == TURN_ASK) {
                answer.step = judge(turn, now, from, params->ago);
                (void) core_send(core, from, METHOD_QUORUM_TURN, &turn_params_type, &answer);
        } else if (params->step == TURN_FAILED || params->step == TURN_DELIVERED)
                note_finished(turn, now, from, params->step);
        else if (turn->asking_since > 0 && strcmp(from, consensus_leader(core->consensus)) == 0) {
                turn->answer = params->step;
                turn->answered_at = now.boottime;
        }
}

/* ---- the node that has a QUORUM to send ---- */

void turns_note_loss(Turns *turns, Instant now, const char *alert_id, const char *address) {
        Turn *turn = turn_get(turns, alert_id, address);

        turn->lost_at = now.boottime;
        turn->asking_since = 0;
}

TurnStep turns_ask(Turns *turns, Core *core, Instant now, const char *alert_id, const char *address) {
        const char *leader = consensus_leader(core->consensus);
        Turn *turn = turn_get(turns, alert_id, address);
        TurnParams params = { .alert = (char *) alert_id, .recipient = (char *) address };

        turn->lost_at = turn->lost_at ?: now.boottime; /* the node was restarted */
        params.ago = now.boottime - turn->lost_at;
        if (turn->asking_since == 0) {
                turn->asking_since = turn->answered_at = now.boottime;
                turn->asked_at = 0;
                turn->answer = TURN_WAIT;
        }
        if (now.boottime >= MIN(turn->answered_at + ANSWER_USEC, turn->asking_since + WAIT_USEC))
                turn->answer = TURN_GO;
        else if (strcmp(leader, core->node_id) == 0) {
                turn->answer = judge(turn, now, leader, params.ago);
                turn->answered_at = now.boottime;
        } else if (turn->answer == TURN_WAIT && now.boottime >= turn->asked_at + TURN_POLL_USEC) {
                turn->asked_at = now.boottime;
                (void) core_send(core, leader, METHOD_QUORUM_TURN, &turn_params_type, &params);
        }
        if (turn->answer != TURN_WAIT)
                turn->asking_since = 0;
        return turn->answer;
}

void turns_finish(Turns *turns, Core *core, Instant now, const char *alert_id, const char *address,
                TurnStep step) {
        const TurnParams params = {
                .alert = (char *) alert_id, .recipient = (char *) address, .step = step
        };

        note_finished(turn_get(turns, alert_id, address), now, core->node_id, step);
        for (size_t i = 0; i < value_n_voters(core->value); i++) {
                const char *node_id = value_voter(core->value, i);

                if (strcmp(node_id, core->node_id) != 0 &&
                                (step == TURN_DELIVERED ||
                                                strcmp(node_id, consensus_leader(core->consensus)) == 0))
                        (void) core_send(core, node_id, METHOD_QUORUM_TURN, &turn_params_type, &params);
        }
}
