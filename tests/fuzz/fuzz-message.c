/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Every message of the wire: an envelope, and its params or result by the table that its method names. What
 * is decoded comes back from its own bytes as the same object; what is refused is refused with a sentence
 * and leaves nothing behind. */
#include "alerts/explanation.h"
#include "base/limits.h"
#include "consensus/messages.h"
#include "core/levels.h"
#include "core/messages.h"
#include "core/quorum-turns.h"
#include "core/quorum.h"
#include "history/copier.h"
#include "node/messages.h"
#include "promise.h"
#include "transport/handshake.h"
#include "transport/joining.h"
#include "verdict/messages.h"
#include "wire/codec.h"

static const struct {
        const char *method;
        const ObjectType *type;
} messages[] = {
        { CONSENSUS_METHOD_PING, &ping_type },
        { CONSENSUS_METHOD_PONG, &pong_type },
        { CONSENSUS_METHOD_VOTE, &vote_request_type },
        { CONSENSUS_METHOD_VOTED, &vote_answer_type },
        { CONSENSUS_METHOD_OFFER, &offer_type },
        { CONSENSUS_METHOD_HANDOVER, &handover_type },
        { CONSENSUS_METHOD_CHANGE, &forward_type },
        { CONSENSUS_METHOD_ANSWER, &forward_answer_type },
        { CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type },
        { CONSENSUS_METHOD_FETCH, &fetch_type },
        { CONSENSUS_METHOD_VALUE, &offer_type },
        { CONSENSUS_METHOD_REMOVED, &removed_type },
        { CONSENSUS_METHOD_DIAL, &dial_request_type },
        { CONSENSUS_METHOD_DIALLED, &dial_answer_type },
        { METHOD_OBSERVE, &observe_params_type },
        { METHOD_ROUND, &round_params_type },
        { METHOD_VIEWS, &views_params_type },
        { METHOD_TEST_ALERT, &test_alert_params_type },
        { METHOD_TEST_CHECK, &test_check_params_type },
        { METHOD_EXPLAIN, &explain_params_type },
        { METHOD_TRY, &try_params_type },
        { METHOD_HASTEN, &explain_params_type },
        { METHOD_REPORT, &report_params_type },
        { METHOD_CREDENTIALS, &credentials_held_type },
        { METHOD_DELIVER, &deliver_params_type },
        { METHOD_DELIVERED, &delivered_params_type },
        { METHOD_SHUTDOWN, &shutdown_params_type },
        { METHOD_CONTACT, &contact_params_type },
        { METHOD_QUORUM_TURN, &turn_params_type },
        { METHOD_HEARTBEAT_CALLED, &heartbeat_result_type },
        { METHOD_HISTORY_FETCH, &history_range_type },
        { METHOD_HISTORY_ENTRIES, &history_answer_type },
        { METHOD_HELLO, &hello_type },
        { METHOD_REFUSED, &refusal_type },
        { METHOD_JOIN_PROVE, &proof_type },
        { METHOD_JOIN_REQUEST, &join_request_type },
        { METHOD_JOIN_OFFER, &join_offer_type },
        { METHOD_JOIN_ADOPT, &join_offer_type },
        { METHOD_TAKES_BEATS, &takes_beats_type },
};

/* of results, which name no method */
static const ObjectType *const results[] = { &join_state_type, &proof_type, &test_results_type,
        &explanation_type, &join_consent_type, &quorum_type, &history_entry_type, &history_change_type,
        &history_standing_type, &levels_type, &explained_vote_type };

/* of the decoder: places and numbers, nothing of what came in but names of fields */
#define SENTENCE_MAX 1024

static void *decode(const ObjectType *type, const char *bytes, size_t size) {
        char *error = NULL;
        void *object = NULL;
        int r = codec_decode(type, bytes, size, &object, &error);

        PROMISE((r < 0) == (error != NULL) && (r < 0) == (object == NULL));
        if (r < 0)
                promise_sentence(error, SENTENCE_MAX);
        g_free(error);
        return object;
}

/* decodes, and back */
static void try(const ObjectType *type, const char *bytes, size_t size) {
        g_autofree char *text = NULL, *again = NULL;
        void *object = decode(type, bytes, size), *copy, *back;

        if (!object)
                return;
        text = codec_encode_text(type, object);
        back = decode(type, text, strlen(text));
        PROMISE(back && object_equal(type, object, back));
        copy = object_copy(type, back);
        again = codec_encode_text(type, copy);
        PROMISE(strcmp(text, again) == 0);
        (void) object_free(type, object);
        (void) object_free(type, back);
        (void) object_free(type, copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        const char *bytes = (const char *) data;
        _cleanup_(envelope_freep) Envelope *envelope = NULL;

        try(&envelope_type, bytes, size);
        envelope = decode(&envelope_type, bytes, size);
        if (!envelope)
                return 0;
        for (size_t i = 0; i < G_N_ELEMENTS(messages); i++)
                if (g_strcmp0(envelope->method, messages[i].method) == 0 && envelope->params)
                        try(messages[i].type, envelope->params, strlen(envelope->params));
        for (size_t i = 0; i < G_N_ELEMENTS(results) && envelope->result; i++)
                try(results[i], envelope->result, strlen(envelope->result));
        return 0;
}
