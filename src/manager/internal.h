/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the parts of the manager reach each other: each is a noun with its own file, and the Manager owns
 * them. Nothing outside src/manager/ includes this. */

#include "alerts/delivery-history.h"
#include "core/core.h"
#include "manager/calls.h"
#include "manager/loop.h"
#include "manager/manager.h"
#include "manager/timer.h"

typedef struct IdentityFiles IdentityFiles; /* manager/identity-files.h */
typedef struct Store Store;                 /* store/store.h */
typedef struct Prober Prober;               /* manager/prober.h */
typedef struct MessageSender MessageSender; /* manager/message-sender.h */
typedef struct TestMessages TestMessages;   /* manager/test-messages.h */
typedef struct Reach Reach;                 /* manager/reach.h */
typedef struct Joining Joining;             /* manager/joining.h */
typedef struct DocumentFile DocumentFile;   /* manager/document-file.h */
typedef struct DocumentTexts DocumentTexts; /* manager/document-texts.h */
typedef struct Announcements Announcements; /* manager/announcements.h */
typedef struct Diagnosis Diagnosis;         /* manager/diagnosis.h */
typedef struct Network Network;             /* net/network.h */
typedef struct SenderContext SenderContext; /* senders/sender.h */
typedef struct Transport Transport;
typedef struct TransportCall TransportCall;

struct Manager {
        Loop *loop;
        sd_event *event;
        IdentityFiles *files; /* files and identity */
        Transport *transport; /* NULL before init */
        uint64_t incarnation; /* random, of this process */

        /* NULL before init, all of them */
        Core *core; /* decides; see core-loop.h */
        Store *store;
        SenderContext *senders;
        Prober *prober;
        MessageSender *sender;
        TestMessages *test_messages;
        Reach *reach;
        Joining *joining;
        DeliveryHistory *history; /* what was delivered to whom, for people */
        Announcements *announcements;
        DocumentFile *file;
        DocumentTexts *texts;

        /* of core-loop.c */
        bool in_effects; /* effects are being carried out */
        sd_event_source *tick_timer;
        sd_event_source *turn;

        unsigned n_edits;      /* that clients wait for */
        GPtrArray *inquiries;  /* see explain.c; never NULL */
        CheckView *shown;      /* what manager_check_view() gave last */
        char *hint, *old_hint; /* of the last two ManagerStatus: somebody may still read them */
        const ManagerObserver *observer;
        void *observer_userdata;
        Diagnosis *diagnosis; /* never NULL */
        Calls *calls;         /* verbs not answered yet */
        int *peer_fds;
        GPtrArray *rejecting; /* before init: see socket-activation.h */
        size_t n_peer_fds;
        Network *network;     /* of all but the probes */
        Value *value;         /* committed, as it has been shown; never NULL */
        bool removal_claimed; /* some node says that this one was removed, too few to believe it */
        GPtrArray *adoptions; /* being invited, in the next turn; see init.c */
        sd_event_source *adopt_source;
        sd_event_source *status_source; /* end of turn: STATUS= and node_changed */
};

/* ---- what the parts ask of each other ---- */

const char *manager_node_id(const Manager *manager);
/* the leader as far as this node knows, "" for none */
const char *manager_master(const Manager *manager);
/* the master is this node, its lease checked on the clock read afresh */
bool manager_is_master(const Manager *manager);
uint64_t manager_term(const Manager *manager);

/* CORE_ANSWER, CORE_EDITED: who asked for it on this node is answered */
void verbs_answered(Manager *manager, const ChangeAnswer *answer);
void verbs_edited(Manager *manager, const CoreEffect *effect);
size_t manager_count(const Manager *manager, RecordKind kind);
/* something of ManagerStatus may have changed: told at the end of the turn */
void manager_touch_status(Manager *manager);
