/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns what happened to one lookup into its outcome: found, DOWN, or a reason to abstain. No I/O.
 * net/resolver.c only collects the facts, and asks for the outcome once, when it hands the result over.
 *
 * For example, the only resolver answers SERVFAIL for "db.example.org". So .end is LOOKUP_END_FAILED, and
 * .has_servfail is set. That may be a broken zone or a broken resolver, so control questions follow:
 *
 *   the resolver, asked for a random name   .blame                  outcome
 *   answers                                 LOOKUP_BLAME_NAME       LOOKUP_DOWN_SERVFAIL
 *   fails again                             LOOKUP_BLAME_RESOLVER   LOOKUP_ABSTAIN_FAILS_ALL
 *
 * tests/unit/net/test-lookup-outcomes.c reaches each reason through the real resolver. */

#include <stdbool.h>

#include "net/resolver.h"
#include "verdict/lookup.h"

/* What is left of the addresses that were accepted. Any source counts: the host itself if it is an address,
 * /etc/hosts, a resolver or the C library. */
typedef enum LookupAddresses {
        LOOKUP_ADDRESSES_NONE,
        LOOKUP_ADDRESSES_USABLE,
        LOOKUP_ADDRESSES_BLOCKED,  /* only 0.0.0.0 or :: */
        LOOKUP_ADDRESSES_UNWANTED, /* only those of the other family */
} LookupAddresses;

/* How the questions for the host ended, with and without the search domains, if they gave no address. */
typedef enum LookupEnd {
        LOOKUP_END_NONE,
        LOOKUP_END_NO_NAME,    /* all names were denied */
        LOOKUP_END_NO_ADDRESS, /* all were denied, but one of them has other records */
        LOOKUP_END_FAILED,     /* a name got an error or no reply, so it may have an address */
        LOOKUP_END_BAD_NAME,   /* the host does not fit into a question */
} LookupEnd;

/* Why it proves little that the C library has found nothing. */
typedef enum LookupNssFault {
        LOOKUP_NSS_NO_FAULT, /* or it was not asked */
        LOOKUP_NSS_NO_MDNS,
        LOOKUP_NSS_NO_MODULE,
        LOOKUP_NSS_STARVED, /* see nss_lookup_is_starved() */
} LookupNssFault;

/* When the caller's deadline came. */
typedef enum LookupExpiry {
        LOOKUP_EXPIRY_NONE,
        LOOKUP_EXPIRY_UNFINISHED,  /* while the lookup waited for resolvers */
        LOOKUP_EXPIRY_UNDELIVERED, /* after its end, but before the caller got the answer */
} LookupExpiry;

/* A fact is set when it becomes known, and is never taken back. */
typedef struct LookupFacts {
        int family;       /* that the caller wants, or AF_UNSPEC */
        bool has_control; /* the caller wants control questions */

        LookupAddresses addresses;
        LookupEnd end;
        LookupNssFault nss_fault;
        LookupExpiry expiry;

        /* What any of the questions met. These facts explain LOOKUP_END_FAILED. */
        bool has_servfail;
        bool has_refusal;       /* any other error of a resolver */
        bool lacks_descriptors; /* for a socket, or for /etc/hosts */
        bool host_is_unknown;   /* NXDOMAIN for the host without a search domain */
        bool search_followed;   /* the host was asked first, and then with a search domain */

        /* What the control questions showed. LOOKUP_BLAME_OPEN: they have not decided. */
        LookupBlame blame;
        bool misses_first_server; /* see dns_control_misses_first_server() */
} LookupFacts;

typedef enum LookupReason {
        LOOKUP_HAS_ADDRESS,

        LOOKUP_DOWN_BAD_NAME,
        LOOKUP_DOWN_NO_HOST,
        LOOKUP_DOWN_NO_ADDRESS,
        LOOKUP_DOWN_NO_IPV4,
        LOOKUP_DOWN_NO_IPV6,
        LOOKUP_DOWN_SERVFAIL,
        LOOKUP_DOWN_SEARCH_SERVFAIL,
        LOOKUP_DOWN_SILENCE,
        LOOKUP_DOWN_SEARCH_SILENCE,
        LOOKUP_DOWN_NO_MDNS,

        LOOKUP_ABSTAIN_NO_DESCRIPTORS,
        LOOKUP_ABSTAIN_REFUSED,
        LOOKUP_ABSTAIN_BLOCKED,
        LOOKUP_ABSTAIN_DENIES_ALL,
        LOOKUP_ABSTAIN_FIRST_SERVER_FAILS,
        LOOKUP_ABSTAIN_FAILS_ALL,
        LOOKUP_ABSTAIN_SILENCE,
        LOOKUP_ABSTAIN_SEARCH_SILENCE,
        LOOKUP_ABSTAIN_SLOW,
        LOOKUP_ABSTAIN_NO_MDNS,
        LOOKUP_ABSTAIN_NO_MODULE,
        LOOKUP_ABSTAIN_NSS_STARVED,

        _LOOKUP_REASON_MAX
} LookupReason;

/* Whether the outcome depends on control questions that have not decided yet. */
bool lookup_awaits_blame(const LookupFacts *facts);
LookupSymptom lookup_symptom(const LookupFacts *facts); /* what they have to judge */

/* The lookup must have ended, and must await no blame. */
LookupReason lookup_outcome(const LookupFacts *facts);
/* The reason for a denial that the control questions blame on the resolvers. */
LookupReason lookup_doubted_denial(bool misses_first_server);

ResolveResult lookup_reason_result(LookupReason reason);
/* Sets the result, the kind and the detail, which is static. */
void lookup_reason_answer(LookupReason reason, ResolveAnswer *answer);
