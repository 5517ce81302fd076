/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Resolves a host and connects to it as in RFC 8305: if an address is slow, the next one is tried beside it.
 *
 * DIAL_UNABLE is a local problem: no descriptors, no permission, an immediate error about the route or
 * address family, or a failure that net/family-memory.h excuses. If the target itself failed on any address,
 * the result is DIAL_FAILED. */

#include <stdbool.h>

#include "net/family-memory.h"
#include "net/poller.h"
#include "net/resolver.h"

typedef struct Dial Dial;

typedef enum DialResult { DIAL_CONNECTED, DIAL_FAILED, DIAL_UNABLE } DialResult;

typedef struct DialOutcome {
        DialResult result;
        int *fd;            /* TAKE_FD() it, or it is closed */
        AddressScope scope; /* of the address, when connected */
        ReasonKind kind;
        const char *detail;  /* "" when connected */
        const char *address; /* the last one tried, numeric, "" for none */
        usec_t resolve;      /* how long both took */
        usec_t connect;
        usec_t detour;     /* between the two, before the address that connected was tried */
        usec_t own_delay;  /* the part of `resolve` that the resolver may have caused */
        bool is_refused;   /* by one of the addresses */
        bool blames_proxy; /* with DIAL_UNABLE of a Route: the proxy is dead, or refuses this node */
} DialOutcome;

/* outcome: borrowed for the call. The dial is freed after it. */
typedef void (*dial_done_t)(void *userdata, const DialOutcome *outcome);

#define DIAL_REFUSED_FORMAT "redirect to local address %s refused"

typedef struct DialOptions {
        sd_event *event;
        Poller *poller;
        Resolver *resolver;
        int (*make_socket)(int family, int type, int protocol);
        FamilyMemory *families;  /* may be NULL */
        AddressScope redirected; /* scope of the redirecting server; narrower scopes are rejected */
        int family;              /* AF_UNSPEC: any */
        resolve_done_t resolved; /* sees the lookup before the dial connects; may be NULL */
        void *resolved_userdata;
        const char *pinned_host; /* is not resolved, but has pinned_address; may be NULL */
        const char *pinned_address;
} DialOptions;

/* deadline_usec: CLOCK_BOOTTIME; only hastens the attempts with several addresses, the caller ends a dial by
 * dial_expire(). patience_usec: as for resolve_start(). done is never called from within. */
Dial *dial_start(const DialOptions *options, const char *host, uint16_t port, usec_t deadline_usec,
                usec_t patience_usec, dial_done_t done, void *userdata);
/* Ends the dial at the caller's deadline. Calls this `done` synchronously, then frees the dial. */
void dial_expire(Dial *dial, dial_done_t done);
Dial *dial_cancel(Dial *dial); /* no call-back follows; returns NULL */

/* How long an address is tried alone, if n_untried others remain. */
usec_t dial_head_start(usec_t deadline_usec, size_t n_untried);

/* whether errno, from a socket or a connect that failed at once, is about this node and not the target */
bool dial_error_is_local(int error);
/* describes such an error */
char *dial_error_text(int error);
ReasonKind dial_error_kind(int error);
