/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What every client calls a check that is down. For a server, "down" would read as a dead machine, although
 * a server with findings runs, and a silent one may. */

#include "model/info.h"

typedef enum OutageKind { OUTAGE_DOWN, OUTAGE_LAST_SEEN, OUTAGE_FINDINGS, OUTAGE_SILENT } OutageKind;

OutageKind outage_kind(const CheckInfo *check); /* its state must be down */
const char *outage_word(OutageKind kind);       /* for a column: "not reporting" */
const char *outage_predicate(OutageKind kind);  /* after its name: "is not reporting" */
