/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether only some nodes reach the target of a check. verdict/vantage.h decides it. */

#include "base/limits.h"
#include "model/field.h"

typedef enum Vantage {
        VANTAGE_SHARED, /* nothing shows that a node is outside the target's network */
        /* it works from some nodes at a private address, and other nodes never reached it */
        VANTAGE_PRIVATE,
        VANTAGE_DOWN,   /* the target is private but fails, so the votes do not show who reaches it */
        VANTAGE_PUBLIC, /* as the second, but a node has probed a public address, so it may be an outage */
        _VANTAGE_MAX
} Vantage;
DECLARE_STRTAB(vantage, Vantage);

/* A row of ListPrivateChecks(). */
typedef struct PrivateCheck {
        char *id;
        char *name;
        uint64_t revision;
        Vantage kind;
        char **nodes; /* the names of those that reach it; only with VANTAGE_PRIVATE */
} PrivateCheck;
DECLARE_OBJECT(PrivateCheck, private_check);

#define ONLY_FROM_MAX_BYTES ((size_t) PEERS_MAX * (NAME_MAX_BYTES + 1)) /* "alpha,bravo" */
#define ONLY_FROM_CONDITION "if the other nodes are outside that network"

/* The caller frees each result. nodes: their names, separated by commas. */
char *only_from_fact(const char *nodes);
struct Remedy *only_from_remedy(const char *check_name, const char *nodes);
/* The condition and the command, for a terminal. */
char *only_from_advice(const char *check_name, const char *nodes);
