/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The entries of the history that the file lacks. */

#include "archive/database.h"

typedef struct Loss {
        HistoryLoss numbers;  /* without entries: the file lacks none */
        int64_t from, until;  /* the dates of the entries around them */
        HistoryStanding held; /* what remains, to compare it with the heartbeat of a peer */
} Loss;

/* Looks at the entries before the number `next`. */
int loss_find(HistoryDb *db, const History *history, uint64_t next, Loss *ret);
/* Also true if nothing is lost. history may be NULL. */
bool loss_is_accepted(const Loss *loss, const History *history);
/* "3 entries between TIME and TIME", or NULL if nothing is lost. The caller frees it. */
char *loss_text(const Loss *loss);
