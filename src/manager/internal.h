/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The Manager and the parts that it owns. Private to src/manager/. */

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
typedef struct Targets Targets;             /* manager/targets.h */
typedef struct Reach Reach;                 /* manager/reach.h */
typedef struct Joining Joining;             /* manager/joining.h */
typedef struct Invitee Invitee;             /* manager/invitations.h */
typedef struct Rotation Rotation;           /* manager/rotation.h */
typedef struct DocumentFile DocumentFile;   /* manager/document-file.h */
typedef struct DocumentTexts DocumentTexts; /* manager/document-texts.h */
typedef struct RecentChanges RecentChanges; /* manager/recent-changes.h */
typedef struct Announcements Announcements; /* manager/announcements.h */
typedef struct HoldWatch HoldWatch;         /* manager/hold-watch.h */
typedef struct WindowTimer WindowTimer;     /* manager/window-timer.h */
typedef struct Diagnosis Diagnosis;         /* manager/diagnosis.h */
typedef struct Network Network;             /* net/network.h */
typedef struct SenderContext SenderContext; /* senders/sender.h */
typedef struct Transport Transport;
typedef struct TransportCall TransportCall;

struct Manager {
        Loop *loop;
        sd_event *event;
        IdentityFiles *files;
        Transport *transport; /* NULL before init */
        uint64_t incarnation; /* random, of this process */

        /* all NULL before init */
        Core *core;
        Store *store;
        SenderContext *senders;
        Prober *prober;
        MessageSender *sender;
        TestMessages *test_messages;
        Reach *reach;
        Joining *joining;
        Rotation *rotation;
        DeliveryHistory *history;
        Announcements *announcements;
        HoldWatch *hold_watch;
        WindowTimer *window_timer;
        DocumentFile *file;
        DocumentTexts *texts;
        RecentChanges *recent_changes;

        /* of core-loop.c */
        bool in_effects; /* prevents recursion */
        sd_event_source *tick_timer;
        sd_event_source *turn;

        unsigned n_edits;      /* edits that clients wait for */
        GPtrArray *inquiries;  /* see explain.c; never NULL */
        CheckView *shown;      /* the last result of manager_check_view() */
        char *hint, *old_hint; /* borrowed by the last two ManagerStatus */
        const ManagerObserver *observer;
        void *observer_userdata;
        Diagnosis *diagnosis; /* never NULL */
        Targets *targets;     /* NULL: off */
        Calls *calls;
        int inhibitor_fd; /* delays the shutdown of the host; -1: none */
        int *peer_fds;
        GPtrArray *rejecting; /* before init: see socket-activation.h */
        size_t n_peer_fds;
        Network *network;     /* not for probes */
        Value *value;         /* the committed cluster state; never NULL */
        bool removal_claimed; /* a minority reports that this node was removed */
        Invitee *invitee;     /* during "quctl join" */
        GPtrArray *adoptions; /* see join-request.c */
        sd_event_source *adopt_source;
        sd_event_source *status_source; /* end of turn: STATUS= and node_changed */
};

/* ---- for the parts ---- */

const char *manager_node_id(const Manager *manager);
const char *manager_node_name(const Manager *manager);
/* The leader that this node knows, or "". */
const char *manager_master(const Manager *manager);
/* Checks the lease against the current time. */
bool manager_is_master(const Manager *manager);
uint64_t manager_term(const Manager *manager);

void verbs_submit(Manager *manager, Change *change, usec_t deadline_usec,
                Call *call); /* as manager_change() */
/* CORE_ANSWER and CORE_EDITED: answer the local caller, if any. */
void verbs_answered(Manager *manager, const ChangeAnswer *answer);
void verbs_edited(Manager *manager, const CoreEffect *effect);
size_t manager_count(const Manager *manager, RecordKind kind);
/* Publishes the ManagerStatus at the end of the turn. */
void manager_touch_status(Manager *manager);
