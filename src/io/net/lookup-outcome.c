/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/lookup-outcome.h"

#include <assert.h>

#include "model/to-phrase.h"

/* These have a reason of each result. */
#define SEARCH_SILENCE "resolve: no such host, and no answer for a search domain"
#define NO_MDNS "resolve: no such host, and this node has no mDNS; install avahi-daemon and libnss-mdns"

static const struct {
        ResolveResult result;
        ReasonKind kind;
        const char *detail; /* NULL: that of the kind */
} reasons[] = {
        [LOOKUP_HAS_ADDRESS] = { RESOLVE_FOUND, REASON_OTHER, "" },

        [LOOKUP_DOWN_BAD_NAME] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED, "resolve: not a host name" },
        [LOOKUP_DOWN_NO_HOST] = { RESOLVE_FAILED, REASON_NO_SUCH_HOST, "resolve: no such host" },
        [LOOKUP_DOWN_NO_ADDRESS] = { RESOLVE_FAILED, REASON_NO_SUCH_HOST, "resolve: no address" },
        [LOOKUP_DOWN_NO_IPV4] = { RESOLVE_FAILED, REASON_NO_SUCH_HOST, "resolve: no IPv4 address" },
        [LOOKUP_DOWN_NO_IPV6] = { RESOLVE_FAILED, REASON_NO_SUCH_HOST, "resolve: no IPv6 address" },
        [LOOKUP_DOWN_SERVFAIL] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED, "resolve: server failure" },
        [LOOKUP_DOWN_SEARCH_SERVFAIL] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED,
                        "resolve: no such host, and a server failure for a search domain" },
        [LOOKUP_DOWN_SILENCE] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED, "no answer from any resolver" },
        [LOOKUP_DOWN_SEARCH_SILENCE] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED, SEARCH_SILENCE },
        [LOOKUP_DOWN_NO_MDNS] = { RESOLVE_FAILED, REASON_LOOKUP_FAILED, NO_MDNS },

        [LOOKUP_ABSTAIN_NO_DESCRIPTORS] = { RESOLVE_UNABLE, REASON_OTHER, "no file descriptors left" },
        [LOOKUP_ABSTAIN_REFUSED] = { RESOLVE_UNABLE, REASON_RESOLVER_DENIES, "resolver refused to answer" },
        [LOOKUP_ABSTAIN_BLOCKED] = { RESOLVE_UNABLE, REASON_RESOLVER_DENIES, RESOLVER_BLOCKS },
        [LOOKUP_ABSTAIN_DENIES_ALL] = { RESOLVE_UNABLE, REASON_RESOLVER_DENIES },
        [LOOKUP_ABSTAIN_FIRST_SERVER_FAILS] = { RESOLVE_UNABLE, REASON_RESOLVER_DENIES,
                        "this node's first resolver fails, and the others do not know the name" },
        [LOOKUP_ABSTAIN_FAILS_ALL] = { RESOLVE_UNABLE, REASON_RESOLVER_FAILS },
        [LOOKUP_ABSTAIN_SILENCE] = { RESOLVE_UNABLE, REASON_RESOLVER_SILENT },
        [LOOKUP_ABSTAIN_SEARCH_SILENCE] = { RESOLVE_UNABLE, REASON_OTHER, SEARCH_SILENCE },
        [LOOKUP_ABSTAIN_SLOW] = { RESOLVE_UNABLE, REASON_RESOLVER_SLOW },
        [LOOKUP_ABSTAIN_NO_MDNS] = { RESOLVE_UNABLE, REASON_OTHER, NO_MDNS },
        [LOOKUP_ABSTAIN_NO_MODULE] = { RESOLVE_UNABLE, REASON_NO_NSS_MODULE },
        [LOOKUP_ABSTAIN_NSS_STARVED] = { RESOLVE_UNABLE, REASON_OVERLOADED,
                        "too many names wait for the C library of this node" },
};
static_assert(G_N_ELEMENTS(reasons) == _LOOKUP_REASON_MAX, "each reason has a row");

ResolveResult lookup_reason_result(LookupReason reason) {
        assert(reason < _LOOKUP_REASON_MAX);
        return reasons[reason].result;
}

void lookup_reason_answer(LookupReason reason, ResolveAnswer *answer) {
        answer->result = lookup_reason_result(reason);
        answer->kind = reasons[reason].kind;
        answer->detail = reasons[reason].detail ?: reason_kind_to_phrase(answer->kind);
        assert(answer->detail);
}

/* ---- denials ---- */

static bool is_denied(const LookupFacts *facts) {
        return facts->end == LOOKUP_END_NO_NAME || facts->end == LOOKUP_END_NO_ADDRESS;
}

static LookupReason no_address(const LookupFacts *facts) {
        if (facts->family == AF_UNSPEC)
                return LOOKUP_DOWN_NO_ADDRESS;
        return facts->family == AF_INET ? LOOKUP_DOWN_NO_IPV4 : LOOKUP_DOWN_NO_IPV6;
}

LookupReason lookup_doubted_denial(bool misses_first_server) {
        return misses_first_server ? LOOKUP_ABSTAIN_FIRST_SERVER_FAILS : LOOKUP_ABSTAIN_DENIES_ALL;
}

/* A denial is an answer. So it counts against the name, unless the control questions discredit it. */
static LookupReason outcome_of_denial(const LookupFacts *facts) {
        if (facts->blame == LOOKUP_BLAME_RESOLVER)
                return lookup_doubted_denial(facts->misses_first_server);
        return facts->end == LOOKUP_END_NO_ADDRESS ? no_address(facts) : LOOKUP_DOWN_NO_HOST;
}

/* ---- failures ---- */

/* A refusal is the policy of a resolver, and says nothing about the name. There are two exceptions:
 *
 * - Another reply was SERVFAIL, which may come from the name's own servers.
 * - A resolver without internet knows that "db.corp" does not exist, and refuses "db.corp.example.org"
 *   because it does not serve that search domain. Control questions can show that this resolver works. */
static bool is_refused(const LookupFacts *facts) {
        const bool may_be_search_domain = facts->host_is_unknown && facts->has_control;

        return facts->has_refusal && !facts->has_servfail && !may_be_search_domain;
}

static bool could_not_ask(const LookupFacts *facts) {
        return facts->lacks_descriptors && !facts->has_servfail;
}

/* The host may be deleted, or be meant to get the search domain. So the detail names both results. */
static bool has_failed_in_search(const LookupFacts *facts) {
        return facts->host_is_unknown && facts->search_followed;
}

/* An error counts against the name, unless the control questions blame the resolvers. */
static LookupReason outcome_of_error(const LookupFacts *facts) {
        if (facts->blame == LOOKUP_BLAME_RESOLVER)
                return LOOKUP_ABSTAIN_FAILS_ALL;
        if (facts->host_is_unknown && facts->has_refusal)
                return LOOKUP_DOWN_NO_HOST;
        return has_failed_in_search(facts) ? LOOKUP_DOWN_SEARCH_SERVFAIL : LOOKUP_DOWN_SERVFAIL;
}

/* Silence looks the same if this node has lost its network. So it counts against the name only if the
 * control questions show that a resolver works. An unreadable reply counts as silence. */
static LookupReason outcome_of_silence(const LookupFacts *facts) {
        const bool counts = facts->blame == LOOKUP_BLAME_NAME;

        if (has_failed_in_search(facts))
                return counts ? LOOKUP_DOWN_SEARCH_SILENCE : LOOKUP_ABSTAIN_SEARCH_SILENCE;
        return counts ? LOOKUP_DOWN_SILENCE : LOOKUP_ABSTAIN_SILENCE;
}

static LookupReason outcome_of_failure(const LookupFacts *facts) {
        if (is_refused(facts))
                return LOOKUP_ABSTAIN_REFUSED;
        if (could_not_ask(facts))
                return LOOKUP_ABSTAIN_NO_DESCRIPTORS;
        if (facts->has_servfail || facts->has_refusal)
                return outcome_of_error(facts);
        return outcome_of_silence(facts);
}

/* ---- the whole lookup ---- */

bool lookup_awaits_blame(const LookupFacts *facts) {
        const bool is_decided_otherwise =
                        facts->addresses != LOOKUP_ADDRESSES_NONE || facts->nss_fault == LOOKUP_NSS_STARVED;

        if (!facts->has_control || facts->blame != LOOKUP_BLAME_OPEN || is_decided_otherwise)
                return false;
        if (facts->end == LOOKUP_END_FAILED)
                return !is_refused(facts) && !could_not_ask(facts);
        return is_denied(facts);
}

LookupSymptom lookup_symptom(const LookupFacts *facts) {
        assert(is_denied(facts) || facts->end == LOOKUP_END_FAILED);
        return is_denied(facts) ? LOOKUP_DENIED : LOOKUP_FAILED;
}

/* Addresses come first, because the C library may find a name that the resolvers have denied. */
static LookupReason outcome_of_sources(const LookupFacts *facts) {
        switch (facts->addresses) {
        case LOOKUP_ADDRESSES_USABLE:
                /* After the deadline, the caller has no time left to use them. */
                return facts->expiry == LOOKUP_EXPIRY_NONE ? LOOKUP_HAS_ADDRESS : LOOKUP_ABSTAIN_SLOW;
        case LOOKUP_ADDRESSES_BLOCKED:
                return LOOKUP_ABSTAIN_BLOCKED;
        case LOOKUP_ADDRESSES_UNWANTED:
                return no_address(facts);
        case LOOKUP_ADDRESSES_NONE:
                break;
        }

        assert(facts->end != LOOKUP_END_NONE);
        if (facts->end == LOOKUP_END_BAD_NAME)
                return LOOKUP_DOWN_BAD_NAME;
        return is_denied(facts) ? outcome_of_denial(facts) : outcome_of_failure(facts);
}

/* The advice to install mDNS says that no source has the name. A lookup that was cut short cannot know. */
static bool advises_mdns(const LookupFacts *facts) {
        return facts->nss_fault == LOOKUP_NSS_NO_MDNS && facts->addresses != LOOKUP_ADDRESSES_USABLE &&
               facts->expiry != LOOKUP_EXPIRY_UNFINISHED;
}

/* If the C library was starved or lacks a module, the name may exist, so the node abstains. Missing mDNS
 * only changes the detail: no other program on this node finds the name either. */
LookupReason lookup_outcome(const LookupFacts *facts) {
        LookupReason reason;

        assert(facts);
        assert(!lookup_awaits_blame(facts));

        if (facts->nss_fault == LOOKUP_NSS_STARVED)
                return LOOKUP_ABSTAIN_NSS_STARVED;
        reason = outcome_of_sources(facts);
        if (reason != LOOKUP_HAS_ADDRESS && facts->nss_fault == LOOKUP_NSS_NO_MODULE)
                return LOOKUP_ABSTAIN_NO_MODULE;
        if (advises_mdns(facts))
                return lookup_reason_result(reason) == RESOLVE_FAILED ? LOOKUP_DOWN_NO_MDNS
                                                                      : LOOKUP_ABSTAIN_NO_MDNS;
        return reason;
}
