/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What every client calls one check that is down, or any number of them. For a server, "down" would read as
 * a dead machine, although a server with findings runs, and a silent one may. */

#include "model/info.h"

typedef enum OutageKind {
        OUTAGE_DOWN,
        OUTAGE_LAST_SEEN,
        OUTAGE_FINDINGS,
        OUTAGE_SILENT,
        OUTAGE_SLOW,
        _OUTAGE_KIND_MAX
} OutageKind;

OutageKind outage_kind(const CheckInfo *check);              /* its state must be down */
OutageKind outage_kind_of_reasons(const GPtrArray *reasons); /* of a current outage */
const char *outage_word(OutageKind kind);                    /* for a column: "not reporting" */
const char *outage_predicate(OutageKind kind);               /* after its name: "is not reporting" */
/* For the texts that scripts read, in which a slow check "is down". */
const char *outage_released_predicate(OutageKind kind);

/* Several checks that are down. All zero at first. */
typedef struct OutageTally {
        unsigned n;
        unsigned of_kind[_OUTAGE_KIND_MAX];
} OutageTally;

void outage_tally_add(OutageTally *tally, OutageKind kind);
bool outage_tally_is_current(OutageTally tally); /* not all were only last seen down */
bool outage_tally_is_plain(OutageTally tally);   /* "down" is the word for them all */

/* The name is used only for a single check. The caller frees the titles. */

/* "shop is too slow", or "1 check is down, 13 servers have problems" */
char *outage_title(OutageTally tally, const char *name);
/* "shop is up again". Without are_up, as after a check was disabled: "3 checks were down". */
char *ended_outage_title(unsigned n, const char *name, bool are_up);
