/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the outages whose DOWN had no end when a history stopped. alerts/inherited.h ends them. */

#include "archive/database.h"
#include "model/history.h"

/* history: the entries of the cluster state that is lost. *ret: of UnendedOutage; the array frees them. */
int unended_find(HistoryDb *db, const History *history, GPtrArray **ret);
/* Removes as many as one CHANGE_HISTORY takes, and returns its body. The caller frees it. */
char *unended_take_request(GPtrArray *outages);
