/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Limits the connections, handshakes and failed joins of unauthenticated clients. Times are CLOCK_BOOTTIME.
 *
 * An accepted connection holds a slot until it presents a pinned key or proves the cluster secret. Addresses
 * of peers have their own slots, so a flood from elsewhere cannot lock a peer out. */

#include <glib.h>

#include "base/limits.h"
#include "net/address.h"

typedef struct AdmissionSlot {
        AddressKey address;
        bool expected; /* the address belongs to a peer */
        void *userdata;
        GList link;
} AdmissionSlot;

/* A bucket of tokens, refilled evenly. */
typedef struct TokenBucket {
        double tokens;
        usec_t at;
} TokenBucket;

typedef struct FailedJoins {
        AddressKey address;
        TokenBucket bucket;
} FailedJoins;

typedef struct Admission {
        GQueue unexpected; /* of AdmissionSlot, the oldest first */
        GQueue expected;
        TokenBucket handshakes, expected_handshakes;
        TokenBucket entries; /* in the journal */
        TokenBucket joins;   /* in all */
        FailedJoins failed[JOIN_ADDRESSES_MAX];
} Admission;

void admission_init(Admission *admission, usec_t now_usec);

/* Assigns a slot. If that evicts another connection, its slot is freed and *ret_evicted is its userdata. The
 * caller must close that connection. */
AdmissionSlot *admission_enter(Admission *admission, const AddressKey *address, bool expected,
                void *userdata, void **ret_evicted);
AdmissionSlot *admission_leave(Admission *admission, AdmissionSlot *slot); /* NULL is fine; returns NULL */

/* Whether the client may begin a handshake, which costs this node a signature. */
bool admission_handshake(Admission *admission, const AdmissionSlot *slot, usec_t now_usec);

/* Whether the journal may get one more entry about unauthenticated clients. */
bool admission_may_log(Admission *admission, usec_t now_usec);

/* Rate limit for guessing the cluster secret. */
bool admission_may_join(Admission *admission, const AddressKey *address, usec_t now_usec);
void admission_join_failed(Admission *admission, const AddressKey *address, usec_t now_usec);
