/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps this node's history file complete. It stores the entries of committed values, and fetches the
 * numbers that it has missed from the peers, newest first. One write and one request are under way at a
 * time. All instants are CLOCK_BOOTTIME. */

#include "consensus/consensus.h"
#include "history/file.h"

#define METHOD_HISTORY_FETCH "history.fetch"     /* HistoryRange */
#define METHOD_HISTORY_ENTRIES "history.entries" /* HistoryAnswer */

typedef struct HistoryAnswer {
        uint64_t first; /* of the request */
        uint64_t last;
        GPtrArray *entries; /* of HistoryText: the newest ones of that range; none: the sender has none */
} HistoryAnswer;
DECLARE_OBJECT(HistoryAnswer, history_answer);

typedef struct Copier Copier;

/* lifecycle */
Copier *copier_new(void);
Copier *copier_free(Copier *copier);

/* events; `value` is always the committed one */
void copier_opened(Copier *copier, const HistoryRange *held, size_t n);
void copier_stored(Copier *copier, int error, usec_t now);
void copier_connected(Copier *copier, const char *node_id);
void copier_transferring(Copier *copier, const char *node_id, usec_t now); /* its answer may be under way */
/* -EBADMSG: an entry is malformed, and none is taken. */
int copier_answered(Copier *copier, const Value *value, const char *from, const HistoryAnswer *answer,
                char **reterr_text);

/* Each returns whether there is something to do, and then counts it as under way. */
bool copier_take_store(Copier *copier, const Value *value, usec_t now, HistoryStore *ret);
/* *ret_node is borrowed until the next call. */
bool copier_take_fetch(Copier *copier, const Value *value, const Consensus *consensus, usec_t now,
                const char **ret_node, HistoryRange *ret_range);

/* questions */
usec_t copier_deadline(const Copier *copier);
void copier_tell(const Copier *copier, const Value *value, HistoryStanding *standing); /* about the file */
/* The newest part of the range that this node can give to a peer. {0, 0}: none. */
HistoryRange copier_offer(const Copier *copier, const Value *value, HistoryRange wanted);
