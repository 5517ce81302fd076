/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides whether a failed lookup counts against the name, or against the resolvers of this node.
 *
 * The evidence is what each resolver replies to control questions that were sent after the lookup began.
 * Each resolver is judged by its own replies, so a working one never vouches for a broken one. */

#include <stdbool.h>
#include <stddef.h>

#include "base/limits.h"

typedef enum LookupQuestion {
        LOOKUP_NAME,  /* the name itself, once more */
        LOOKUP_FRESH, /* a random name on the internet, which no cache has */
        /* Random names in the three nearest domains above the name, for resolvers without internet. */
        LOOKUP_SIBLING,
        LOOKUP_SIBLING_LAST = LOOKUP_SIBLING + 2,
        LOOKUP_KNOWN, /* a name on the internet that always exists */
        LOOKUP_ROOT,  /* the name servers of the root */
        LOOKUP_OTHER, /* another name that had an address lately */
        _LOOKUP_QUESTION_MAX
} LookupQuestion;

typedef enum LookupReply {
        LOOKUP_NOT_ASKED,
        LOOKUP_SILENT, /* so far */
        LOOKUP_FOUND,
        LOOKUP_NO_NAME,
        LOOKUP_NO_DATA,
        LOOKUP_SERVFAIL,
        LOOKUP_GARBAGE,
        LOOKUP_DECLINED, /* REFUSED for a local name, as from systemd-resolved if nothing has it */
        LOOKUP_REFUSED   /* any other error, a closed port, or a denial that the resolver may have derived */
} LookupReply;

/* What a resolver did with names on the internet while it worked. */
typedef enum LookupReach {
        LOOKUP_REACH_UNKNOWN,
        /* it reached the internet before a restart, but the network may have changed */
        LOOKUP_REACH_REMEMBERED,
        LOOKUP_REACH_INTERNET,
        LOOKUP_REACH_CLOSED /* it denies all names but its own */
} LookupReach;

typedef struct LookupServer {
        LookupReach reach;
        LookupReply replies[_LOOKUP_QUESTION_MAX];
} LookupServer;

typedef struct LookupEvidence {
        LookupServer servers[RESOLVERS_MAX];
        size_t n_servers;
        bool is_shared; /* a server other than the first has had the name */
} LookupEvidence;

typedef enum LookupSymptom {
        LOOKUP_FAILED, /* SERVFAIL, garbage or silence */
        LOOKUP_DENIED  /* no such name, or no such record */
} LookupSymptom;

typedef enum LookupBlame { LOOKUP_BLAME_OPEN, LOOKUP_BLAME_NAME, LOOKUP_BLAME_RESOLVER } LookupBlame;

/* is_final: no further reply is awaited. Then the result is never LOOKUP_BLAME_OPEN. */
LookupBlame lookup_blame(const LookupEvidence *evidence, LookupSymptom symptom, bool is_final);
/* Whether the resolver has said nothing about the name. */
bool lookup_server_is_unheard(const LookupServer *server);
/* Whether the resolver has shown that it resolves names which are not in its cache. */
bool lookup_server_works(const LookupServer *server);
/* Whether the replies to LOOKUP_FRESH prove that this node has lost the internet. Silence is final. */
bool lookup_uplink_is_dead(const LookupEvidence *evidence);
/* Whether this process has seen for itself what the resolver does. */
bool lookup_reach_is_known(LookupReach reach);
/* server->reach, updated by the replies */
LookupReach lookup_server_reach(const LookupServer *server);
