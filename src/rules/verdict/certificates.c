/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Derives the end of a check's certificate from the votes.
 *
 * Nodes may be served different certificates, so the median of the voters counts. A load balancer may serve
 * several in turn, and the one that ends first matters. So an earlier end counts at once, but a later end
 * only after many probes in a row. If the earlier end returns all the same, far more probes are needed. */

#include "verdict/certificates.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "base/limits.h"
#include "base/text.h"
#include "verdict/check-votes.h"

#define NO_CERTIFICATE USEC_INFINITY /* as an end: later than all others */
#define COMMIT_EVERY_USEC USEC_PER_SEC
#define RETURN_COUNTS_USEC USEC_PER_HOUR
#define MISSING_VOTES_USEC USEC_PER_HOUR /* the wait for them, beyond the life of a vote */

static const Certificate *committed(const CheckVotes *votes) {
        return votes->certificate ? votes->certificate->object : NULL;
}

static usec_t committed_end(const CheckVotes *votes) {
        return committed(votes) ? committed(votes)->expires : NO_CERTIFICATE;
}

/* Fewer at long intervals, or a renewal would be noticed after weeks. */
static uint64_t probes_needed(const CheckVotes *votes) {
        usec_t interval = check_interval(votes->check);

        return committed(votes)->shortened ? CLAMP(24 * USEC_PER_HOUR / interval, 4, 200)
                                           : CLAMP(USEC_PER_HOUR / interval, 2, 20);
}

/* 0: the probe failed before it could know */
static usec_t served_end(const Observation *observation) {
        if (observation->certificate_end > 0)
                return MIN(observation->certificate_end, RFC3339_LAST_USEC);
        return observation->result == OBSERVATION_OK ? NO_CERTIFICATE : 0;
}

/* 0: the voter does not know yet */
static usec_t voted_end(const CheckVotes *votes, const BallotSlot *slot) {
        if (served_end(slot->observation) <= committed_end(votes))
                return served_end(slot->observation);
        return slot->n_later >= probes_needed(votes) ? slot->later_end : 0;
}

static int compare_ends(const void *a, const void *b) {
        usec_t x = *(const usec_t *) a, y = *(const usec_t *) b;

        return x < y ? -1 : x > y;
}

static usec_t median_end(const CheckVotes *votes, usec_t fresh_after, bool *is_incomplete) {
        const Ballot *ballot = &votes->ballot;
        size_t n = 0, n_voters = ballot->n, majority = majority_of(n_voters);
        g_autofree usec_t *ends = g_new(usec_t, ballot->n);
        usec_t least, most;

        for (size_t i = 0; i < ballot->n; i++)
                if (ballot_is_fresh(ballot, i, fresh_after) && voted_end(votes, &ballot->slots[i]) > 0)
                        ends[n++] = voted_end(votes, &ballot->slots[i]);
        if (n < ballot_needs(ballot, CHECK_DOWN) || votes->check->disabled)
                return committed_end(votes);

        qsort(ends, n, sizeof *ends, compare_ends);
        if (ballot->each_host) /* each has its own certificate, and a host that is away has renewed none */
                return n == votes->n_hosts ? ends[0] : MIN(ends[0], committed_end(votes));
        least = ends[n - majority]; /* a majority votes for at least this end, */
        most = ends[majority - 1];  /* and a majority for at most this one */
        *is_incomplete = least != most && n < n_voters;
        return CLAMP(committed_end(votes), least, most);
}

/* If votes differ, one may be a lie, and the missing votes would decide. But a node may be missing for
 * weeks, while each region is served a certificate of its own. */
static usec_t agreed_end(const Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        bool is_incomplete = false;
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        usec_t end = median_end(votes, fresh_after, &is_incomplete);

        if (!is_incomplete || end == committed_end(votes)) {
                votes->incomplete_since = 0;
                return end;
        }
        votes->incomplete_since = votes->incomplete_since ?: vote_instant(now_usec, /* age= */ 0);
        return votes->incomplete_since + MISSING_VOTES_USEC < fresh_after ? end : committed_end(votes);
}

/* 0: the voter has seen another certificate, or does not know its lifetime */
static usec_t voted_lifetime(const BallotSlot *slot, usec_t end) {
        return slot->observation && slot->observation->certificate_end == end
                               ? slot->observation->certificate_lifetime
                               : 0;
}

/* The longest, so that no single voter can delay the warnings. */
static usec_t lifetime_of(const CheckVotes *votes, usec_t end) {
        usec_t longest = 0;

        for (size_t i = 0; i < votes->ballot.n; i++)
                longest = MAX(longest, voted_lifetime(&votes->ballot.slots[i], end));
        return longest;
}

/* The stored lifetime may be a guess, or no voter knew the lifetime then. */
static bool corrects_lifetime(const CheckVotes *votes) {
        const usec_t end = committed_end(votes), lifetime = lifetime_of(votes, end);
        size_t n = 0;

        if (!committed(votes) || lifetime == 0 || lifetime == committed(votes)->lifetime)
                return false;
        for (size_t i = 0; i < votes->ballot.n; i++)
                n += voted_lifetime(&votes->ballot.slots[i], end) == lifetime;
        return n >= majority_of(votes->ballot.n);
}

/* The host that a voter names for the certificate that ends then, or NULL. The caller frees it. */
static char *host_of(const CheckVotes *votes, usec_t end) {
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *observation = votes->ballot.slots[i].observation;
                g_autofree char *host = NULL;

                if (!observation || observation->certificate_end != end || !observation->certificate_host)
                        continue;
                host = text_clean(observation->certificate_host, ADVERTISE_MAX_BYTES);
                if (*host)
                        return TAKE_PTR(host);
        }
        return NULL;
}

/* A stored certificate may lack its host. A host is not replaced while the end stays, or a target that
 * redirects to several hosts with one certificate would cause a commit with each probe. */
static bool adds_host(const CheckVotes *votes) {
        const bool lacks_host = committed(votes) && !text_is_set(committed(votes)->host);
        g_autofree char *host = lacks_host ? host_of(votes, committed_end(votes)) : NULL;

        return host;
}

static bool corrects_details(const CheckVotes *votes) {
        return corrects_lifetime(votes) || adds_host(votes);
}

void certificates_configure(CheckVotes *votes, Record *record) {
        usec_t before = committed_end(votes);

        if (votes->certificate == record)
                return;
        (void) record_unref(votes->certificate);
        votes->certificate = record ? record_ref(record) : NULL;
        for (size_t i = 0; before != committed_end(votes) && i < votes->ballot.n; i++) {
                votes->ballot.slots[i].n_later = 0;
                votes->ballot.slots[i].returned_at = 0;
        }
}

void certificates_count(Verdict *verdict, CheckVotes *votes, BallotSlot *slot, usec_t now_usec) {
        usec_t end = served_end(slot->observation);

        if (end == 0 || (end == NO_CERTIFICATE && !committed(votes)))
                return;
        /* A probe that fails may not have reached the server behind a redirect, whose certificate ends
         * first. */
        if (end > committed_end(votes) && slot->observation->result != OBSERVATION_OK &&
                        votes->check->type == CHECK_HTTP && votes->check->follow == FOLLOW_ON)
                return;
        if (slot->n_later > 0 && end <= committed_end(votes))
                slot->returned_at = slot->at;
        slot->later_end = slot->n_later > 0 ? MIN(slot->later_end, end) : end;
        slot->n_later = end > committed_end(votes) ? slot->n_later + 1 : 0;
        if (agreed_end(verdict, votes, now_usec) != committed_end(votes) || corrects_details(votes))
                verdict->certificates_differ = true;
}

static bool has_returned(const BallotSlot *slot, usec_t at) {
        return slot->returned_at > 0 && at < slot->returned_at + RETURN_COUNTS_USEC;
}

bool certificates_need_probes(const Verdict *verdict, const CheckVotes *votes) {
        const int i = committed(votes) ? check_votes_slot(verdict, votes, verdict->node_id) : -ENOENT;
        const BallotSlot *own = i >= 0 ? &votes->ballot.slots[i] : NULL;

        /* A probe that fails may add nothing to the count, so the extra probes would never end. */
        return own && own->observation && own->observation->result == OBSERVATION_OK && own->n_later > 0 &&
               own->n_later < probes_needed(votes) && !has_returned(own, own->at);
}

bool verdict_sees_renewal(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        size_t n = 0;

        if (!votes)
                return false;
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const BallotSlot *slot = &votes->ballot.slots[i];

                n += slot->n_later > 0 && !has_returned(slot, vote_instant(now_usec, /* age= */ 0)) &&
                     ballot_is_fresh(&votes->ballot, i, check_votes_fresh_after(verdict, votes, now_usec));
        }
        return n >= ballot_needs(&votes->ballot, CHECK_UP);
}

/* As a voter names the certificate that ends then. */
static const char *name_of(const CheckVotes *votes, usec_t end) {
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *observation = votes->ballot.slots[i].observation;

                if (observation && observation->certificate_end == end &&
                                text_is_set(observation->certificate_name))
                        return observation->certificate_name;
        }
        return NULL;
}

static void put_certificate(Delta *delta, const CheckVotes *votes, usec_t end) {
        Certificate *certificate = certificate_new();

        certificate->check_id = g_strdup(votes->record->id);
        certificate->expires = end;
        certificate->name = name_of(votes, end) ? text_clean(name_of(votes, end), NAME_MAX_BYTES) : NULL;
        certificate->host = host_of(votes, end);
        if (committed(votes))
                certificate->shortened = end == committed_end(votes) ? committed(votes)->shortened
                                                                     : end < committed_end(votes);
        certificate->lifetime = lifetime_of(votes, end);
        delta_put_object(delta, RECORD_CERTIFICATE, certificate);
}

usec_t verdict_certificates_deadline(const Verdict *verdict) {
        assert(verdict);
        return verdict->leading && verdict->certificates_differ ? verdict->certificates_at : USEC_INFINITY;
}

Delta *verdict_take_certificates(Verdict *verdict, usec_t now_usec) {
        _cleanup_(delta_freep) Delta *delta = NULL;

        if (now_usec < verdict_certificates_deadline(verdict))
                return NULL;

        delta = delta_new();
        for (guint i = 0; i < verdict->checks->len && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                CheckVotes *votes = g_ptr_array_index(verdict->checks, i);
                usec_t end = agreed_end(verdict, votes, now_usec);

                if (end == committed_end(votes) && !corrects_details(votes))
                        continue;
                if (end == NO_CERTIFICATE)
                        delta_delete(delta, RECORD_CERTIFICATE, votes->record->id);
                else
                        put_certificate(delta, votes, end);
        }
        verdict->certificates_at = now_usec + COMMIT_EVERY_USEC;
        verdict->certificates_differ = !delta_is_empty(delta);
        return verdict->certificates_differ ? TAKE_PTR(delta) : NULL;
}
