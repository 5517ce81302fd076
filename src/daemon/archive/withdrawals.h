/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notes that were withdrawn last, in a small file beside history.db. If the entry that withdrew a note
 * is lost, the intact entries or an older backup would otherwise publish its text again. */

#include <glib.h>
#include <stdint.h>

#include "model/history.h"

#define WITHDRAWALS_SUFFIX ".withdrawn"

typedef struct Withdrawals Withdrawals;

Withdrawals *withdrawals_new(const char *database_path); /* touches no file */
Withdrawals *withdrawals_free(Withdrawals *withdrawals);

/* Adds those of the file. If it is missing or damaged, the entries fill it again. */
void withdrawals_load(Withdrawals *withdrawals);
/* Writes the file if something was added. After a failure, the next call retries. */
void withdrawals_save(Withdrawals *withdrawals);

/* Takes any event, with the number of its entry. */
void withdrawals_add(Withdrawals *withdrawals, uint64_t number, const HistoryEvent *event);
/* Empties the notes whose withdrawal is not among the numbers `held`. events: of DatedEvent */
void withdrawals_apply(const Withdrawals *withdrawals, const GArray *held, GArray *events);
