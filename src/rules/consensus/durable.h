/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The consensus state that a node needs after a restart, and one write to that state. */

#include "cluster/value.h"

typedef struct Durable {
        char *state_id;      /* must equal NodeConfig.state_id */
        uint64_t generation; /* +1 per transaction, under a new state id too */
        uint64_t term;
        char *vote; /* node ID or "" */
        uint64_t accepted_term;
        uint64_t accepted_seq;
        Value *accepted; /* never NULL */
        uint64_t committed_term;
        uint64_t committed_seq;
        Value *committed; /* never NULL */
} Durable;

Durable *durable_free(Durable *durable);
DEFINE_CLEANUP(Durable, durable_free);

/* One atomic write. Its parts are applied in this order. */
typedef struct ConsensusWrite {
        uint64_t number; /* for consensus_persisted() */
        /* If set (join or reset), all stored data is deleted first, including old configurations. */
        char *new_state_id;
        bool commit_first; /* the accepted value that is on disk now becomes the committed one */
        char *vote;        /* node ID, or ""; NULL: term and vote stay as they are */
        uint64_t term;
        bool has_accepted;
        bool whole; /* delta is the whole value: delete all other accepted records */
        uint64_t accepted_term;
        uint64_t accepted_seq;
        /* Relative to the accepted value on disk, unless `whole` is set. NULL: only term and seq change. */
        Delta *delta;
        bool commit; /* the accepted value after this write becomes the committed one */
} ConsensusWrite;

ConsensusWrite *consensus_write_free(ConsensusWrite *write);
DEFINE_CLEANUP(ConsensusWrite, consensus_write_free);
