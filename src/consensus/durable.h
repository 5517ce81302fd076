/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the register has on the disk: all that a node needs to go on after a restart, and one write to it. */

#include "cluster/value.h"

typedef struct Durable {
        char *state_id;      /* must equal NodeConfig.state_id */
        uint64_t generation; /* +1 per transaction, under a new state id too */
        uint64_t term;
        char *vote; /* NodeID or "" */
        uint64_t accepted_term;
        uint64_t accepted_seq;
        Value *accepted; /* never NULL */
        uint64_t committed_term;
        uint64_t committed_seq;
        Value *committed; /* never NULL */
} Durable;

Durable *durable_free(Durable *durable);
DEFINE_CLEANUP(Durable, durable_free);

/* What one write makes durable, as a whole or not at all, in this order. */
typedef struct ConsensusWrite {
        uint64_t number; /* of the register's writes */
        /* joining or reset: everything else (documents too) is dropped first; else NULL */
        char *new_state_id;
        bool commit_first; /* the accepted value that is on disk now becomes the committed one */
        char *vote;        /* NodeID, or ""; NULL: term and vote stay as they are */
        uint64_t term;
        bool has_accepted;
        bool whole; /* delta is the whole value: every other accepted record goes */
        uint64_t accepted_term;
        uint64_t accepted_seq;
        Delta *delta; /* against the accepted value on disk, or against nothing when whole; NULL: only the
                         stamp changes */
        bool commit;  /* the accepted value, as this write leaves it, becomes the committed one */
} ConsensusWrite;

ConsensusWrite *consensus_write_free(ConsensusWrite *write);
DEFINE_CLEANUP(ConsensusWrite, consensus_write_free);
