/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This node, as all parts of the daemon see it. The manager owns it. A part that needs another part gets it
 * as an argument, and reaches the manager only through the hooks. */

#include "core/core.h"
#include "delivery/delivery-history.h"
#include "loop/loop.h"
#include "loop/timer.h"
#include "node/calls.h"
#include "node/interface.h"
#include "verdict/knowledge.h"

typedef struct IdentityFiles IdentityFiles; /* node/identity-files.h */
typedef struct Network Network;             /* net/network.h */
typedef struct Outsiders Outsiders;         /* node/outsiders.h */
typedef struct Store Store;                 /* store/store.h */
typedef struct Transport Transport;         /* transport/transport.h */
typedef struct TransportCall TransportCall;

/* See the functions with these names below. */
typedef struct LocalHooks {
        void (*run)(void *userdata);
        void (*defer)(void *userdata);
        void (*submit)(void *userdata, Change *change, usec_t deadline_usec, Call *call);
        void (*status)(void *userdata, ManagerStatus *ret);
        void (*touch_status)(void *userdata);
} LocalHooks;

typedef struct LocalNode {
        Loop *loop;
        sd_event *event;
        Network *network; /* not for probes */
        IdentityFiles *files;
        Calls *calls;
        Outsiders *outsiders;
        Value *value;         /* the committed cluster state; never NULL */
        bool removal_claimed; /* a minority reports that this node was removed */
        Receivers receivers;  /* on this node */

        /* all NULL before init */
        Transport *transport;
        Core *core;
        Store *store;
        DeliveryHistory *deliveries;

        const ManagerObserver *observer; /* may be NULL */
        void *observer_userdata;
        const LocalHooks *hooks;
        void *hooks_userdata;
} LocalNode;

/* both clocks, read now */
Instant instant_now(void);

/* The cluster's time. Before init, the host's. */
usec_t local_time(const LocalNode *local);

const char *local_node_id(const LocalNode *local);
const char *local_node_name(const LocalNode *local);
/* The leader that this node knows, or "". */
const char *local_master(const LocalNode *local);
/* A minority reports its removal, and no master contradicts. After "quptimed --recover", that is all that an
 * old node ever learns: the one survivor is no majority. */
bool local_may_be_removed(const LocalNode *local);
/* Whether this node can make changes now: it has a master, and a majority counts. */
bool local_has_quorum(const LocalNode *local);
unsigned local_n_counting(const LocalNode *local); /* voters, this node included */
/* Checks the lease against the current time. */
bool local_is_master(const LocalNode *local);
uint64_t local_term(const LocalNode *local);
KnowledgeNow local_knowledge(const LocalNode *local); /* only after init */
size_t local_count(const LocalNode *local, RecordKind kind);
/* -ENOENT: no such ID */
int local_peer_view(const LocalNode *local, const char *node_id, PeerView *ret);
GPtrArray *local_presets(const LocalNode *local); /* see presets_load(); the caller frees */

/* Runs the pending effects of the core. Call it after passing an event to the core. */
void local_run(LocalNode *local);
/* The same, but only at the end of the turn. */
void local_defer(LocalNode *local);
/* change is consumed. deadline_usec is CLOCK_BOOTTIME, or 0 for 10 s from now. */
void local_submit(LocalNode *local, Change *change, usec_t deadline_usec, Call *call);
/* The same with a new call. calls_forget() cancels the callback. */
void local_change(LocalNode *local, Change *change, usec_t deadline_usec, manager_answer_t done,
                void *userdata);
void local_status(LocalNode *local, ManagerStatus *ret);
/* Publishes the ManagerStatus at the end of the turn. */
void local_touch_status(LocalNode *local);
