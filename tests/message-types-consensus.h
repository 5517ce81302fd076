/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of message-types.h that the tests of consensus/ need. They cannot include the transport. */

#include "consensus/messages.h"

typedef struct MessageType {
        const char *method; /* or the name of a file, or of the body of a change */
        const ObjectType *type;
        bool is_result;
} MessageType;

/* clang-format off */
#define CONSENSUS_MESSAGE_TYPES \
        { CONSENSUS_METHOD_PING, &ping_type }, \
        { CONSENSUS_METHOD_PONG, &pong_type }, \
        { CONSENSUS_METHOD_VOTE, &vote_request_type }, \
        { CONSENSUS_METHOD_VOTED, &vote_answer_type }, \
        { CONSENSUS_METHOD_OFFER, &offer_type }, \
        { CONSENSUS_METHOD_HANDOVER, &handover_type }, \
        { CONSENSUS_METHOD_CHANGE, &forward_type }, \
        { CONSENSUS_METHOD_ANSWER, &forward_answer_type }, \
        { CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type }, \
        { CONSENSUS_METHOD_FETCH, &fetch_type }, \
        { CONSENSUS_METHOD_VALUE, &offer_type }, \
        { CONSENSUS_METHOD_REMOVED, &removed_type }, \
        { CONSENSUS_METHOD_DIAL, &dial_request_type }, \
        { CONSENSUS_METHOD_DIALLED, &dial_answer_type }
/* clang-format on */
