/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the C library for addresses, and so the modules of nsswitch.conf(5), such as mDNS.
 *
 * A call blocks its thread, perhaps for minutes, and cannot be cancelled. So all lookups of a name share one
 * call, and the names that were found last time have threads of their own. */

#include <systemd/sd-event.h>

#include "base/limits.h"
#include "net/address.h"

typedef struct Nss Nss;
typedef struct NssLookup NssLookup;

typedef struct NssAnswer {
        Address addresses[ADDRESSES_MAX];
        size_t n_addresses;
        bool lacks_mdns;   /* the name needs it, and this host has none */
        bool lacks_module; /* nothing was found, and a module of the host could not be asked */
} NssAnswer;

Nss *nss_new(sd_event *event);
Nss *nss_free(Nss *nss); /* after all its lookups; it does not wait for the threads */

/* answer: borrowed for the call. The function must free the lookup. */
typedef void (*nss_done_t)(void *userdata, const NssAnswer *answer);

/* done is never called from within. The caller needs a deadline. */
NssLookup *nss_lookup_new(Nss *nss, const char *host, int family, nss_done_t done, void *userdata);
NssLookup *nss_lookup_free(NssLookup *lookup); /* NULL is fine */
/* Whether it has spent most of its time waiting for a thread. */
bool nss_lookup_is_starved(const NssLookup *lookup);
