/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "transport/admission.h"

#include <assert.h>

/* brings the bucket up to now */
static void refill(TokenBucket *bucket, double capacity, usec_t per_token_usec, usec_t now_usec) {
        usec_t passed = usec_sub(now_usec, bucket->at);

        bucket->tokens = MIN(capacity, bucket->tokens + (double) passed / (double) per_token_usec);
        bucket->at = now_usec;
}

static bool take(TokenBucket *bucket, double capacity, usec_t per_token_usec, usec_t now_usec) {
        refill(bucket, capacity, per_token_usec, now_usec);
        if (bucket->tokens < 1)
                return false;
        bucket->tokens -= 1;
        return true;
}

void admission_init(Admission *admission, usec_t now_usec) {
        assert(admission);

        *admission = (Admission){
                .handshakes = { .tokens = UNTRUSTED_HANDSHAKES_PER_SEC, .at = now_usec },
                .expected_handshakes = { .tokens = PEER_HANDSHAKES_PER_SEC, .at = now_usec },
                .entries = { .tokens = UNTRUSTED_ENTRIES_MAX, .at = now_usec },
                .joins = { .tokens = JOIN_FAILURES_MAX, .at = now_usec },
        };
        g_queue_init(&admission->unexpected);
        g_queue_init(&admission->expected);
}

static GQueue *pool_of(Admission *admission, const AdmissionSlot *slot) {
        return slot->expected ? &admission->expected : &admission->unexpected;
}

AdmissionSlot *admission_leave(Admission *admission, AdmissionSlot *slot) {
        if (!slot)
                return NULL;
        g_queue_unlink(pool_of(admission, slot), &slot->link);
        g_free(slot);
        return NULL;
}

/* If the address is at its limit, evict its oldest slot. If the pool is full, evict the oldest of all. */
static AdmissionSlot *find_evicted(const GQueue *pool, const AddressKey *address) {
        AdmissionSlot *oldest_here = NULL;
        unsigned here = 0;

        for (GList *l = pool->head; l; l = l->next) {
                AdmissionSlot *slot = l->data;

                if (!address_key_equal(&slot->address, address))
                        continue;
                oldest_here = oldest_here ?: slot;
                here++;
        }
        if (here >= UNTRUSTED_MAX_PER_ADDRESS)
                return oldest_here;
        return pool->length >= UNTRUSTED_MAX ? pool->head->data : NULL;
}

AdmissionSlot *admission_enter(Admission *admission, const AddressKey *address, bool expected,
                void *userdata, void **ret_evicted) {
        AdmissionSlot *slot, *evicted;

        assert(admission);
        assert(address);
        assert(ret_evicted);

        slot = g_new0(AdmissionSlot, 1);
        slot->address = *address;
        slot->expected = expected;
        slot->userdata = userdata;
        slot->link.data = slot;

        evicted = find_evicted(pool_of(admission, slot), address);
        *ret_evicted = evicted ? evicted->userdata : NULL;
        (void) admission_leave(admission, evicted);
        g_queue_push_tail_link(pool_of(admission, slot), &slot->link);
        return slot;
}

bool admission_handshake(Admission *admission, const AdmissionSlot *slot, usec_t now_usec) {
        assert(admission);
        assert(slot);

        if (slot->expected) /* another host may share the peer's address, or its /64 */
                return take(&admission->expected_handshakes, PEER_HANDSHAKES_PER_SEC,
                                USEC_PER_SEC / PEER_HANDSHAKES_PER_SEC, now_usec);
        return take(&admission->handshakes, UNTRUSTED_HANDSHAKES_PER_SEC,
                        USEC_PER_SEC / UNTRUSTED_HANDSHAKES_PER_SEC, now_usec);
}

bool admission_may_log(Admission *admission, usec_t now_usec) {
        assert(admission);
        return take(&admission->entries, UNTRUSTED_ENTRIES_MAX, USEC_PER_MINUTE / UNTRUSTED_ENTRIES_MAX,
                        now_usec);
}

/* The address's entry; a new one takes the place of the one unused for longest. */
static FailedJoins *failed_joins(Admission *admission, const AddressKey *address) {
        FailedJoins *oldest = &admission->failed[0];

        for (size_t i = 0; i < JOIN_ADDRESSES_MAX; i++) {
                FailedJoins *entry = &admission->failed[i];

                if (entry->bucket.at > 0 && address_key_equal(&entry->address, address))
                        return entry;
                if (entry->bucket.at < oldest->bucket.at)
                        oldest = entry;
        }
        *oldest = (FailedJoins){ .address = *address, .bucket = { .tokens = JOIN_FAILURES_PER_ADDRESS } };
        return oldest;
}

bool admission_may_join(Admission *admission, const AddressKey *address, usec_t now_usec) {
        FailedJoins *entry;

        assert(admission);
        assert(address);

        entry = failed_joins(admission, address);
        refill(&admission->joins, JOIN_FAILURES_MAX, JOIN_FAILURE_USEC / 10, now_usec);
        refill(&entry->bucket, JOIN_FAILURES_PER_ADDRESS, JOIN_FAILURE_USEC, now_usec);
        return admission->joins.tokens >= 1 && entry->bucket.tokens >= 1;
}

void admission_join_failed(Admission *admission, const AddressKey *address, usec_t now_usec) {
        assert(admission);

        if (!admission_may_join(admission, address, now_usec))
                return;
        admission->joins.tokens -= 1;
        failed_joins(admission, address)->bucket.tokens -= 1;
}
