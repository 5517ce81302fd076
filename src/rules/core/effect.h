/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the core asks its caller to do, or reports to it. */

#include "consensus/effect.h"
#include "core/edit.h"
#include "history/file.h"
#include "model/observation.h"
#include "wording/message.h"

/* Each comment begins with the member of the union that is valid, and says if the effect has a number. */
typedef enum CoreEffectKind {
        /* to do */
        CORE_WRITE, /* write, number: store it, then core_written(). At most one at a time. */
        CORE_SEND,  /* send. It has a number if it asks another node for a delivery. */
        CORE_PROBE, /* probe, number: probe once, then core_probed() */
        /* deliver, number: send it once from this node, using the alert's credential if it has one. Call
         * core_may_deliver() right before the last bytes, then core_delivered(). */
        CORE_DELIVER,
        CORE_CANCEL,        /* number: of a probe or delivery */
        CORE_JUDGE,         /* job: edit_job_run() on a thread, then core_judged() */
        CORE_CREDENTIALS,   /* names: see which of these credentials this node can read, then core_holds() */
        CORE_KEEP,          /* kept: store it for CoreSetup.kept. Nothing waits for the write. */
        CORE_HISTORY_STORE, /* history_store: see core/history.h */
        CORE_HISTORY_READ,  /* history_read: likewise */
        CORE_DIAL,          /* dial: see DialEffect, then core_dialled() */
        CORE_TEST_UPLINK,   /* see core/uplink.h, then core_uplink_tested() */
        CORE_OUTDATE,       /* probe: its check's next probe must not use an earlier login, or the like */

        /* to report */
        CORE_ANSWER,    /* answer: the result of core_submit() */
        CORE_EDITING,   /* differences, number: this edit is being proposed */
        CORE_EDITED,    /* result, number: the result of core_edit() */
        CORE_TESTED,    /* test, number: the result of core_test() */
        CORE_REFRESHED, /* is_current, number: the result of core_refresh() */
        CORE_WAITED,    /* waited, number: the result of core_wait() */
        CORE_COMMITTED, /* commit: journal, D-Bus and cluster.yaml report the difference */
        CORE_ROUND,   /* probe: this node has opened that round as master. Its own probe may follow later. */
        CORE_PROBED,  /* probe, with the observation: what has become of a result that was held back */
        CORE_DECIDED, /* change: the transitions that this node proposes as master */
        CORE_ATTEMPTED, /* attempt: one that this node started as master has ended */
        /* bad_template: a template failed, so the default text is sent. Reported once per notification. */
        CORE_TEMPLATE,
        CORE_LEADER,           /* leader */
        CORE_MASTER,           /* lease */
        CORE_REMOVED,          /* removal */
        CORE_QUORUM,           /* quorum: this node notifies of a lost or regained quorum */
        CORE_QUORUM_ATTEMPTED, /* quorum_notice: its only recipient has the result of an attempt */
        CORE_PREPARED,         /* shutdown: the result of core_prepare_shutdown() */
        CORE_HEARTBEAT,        /* heartbeat: heartbeat_url no longer fails, or fails on every node */
        CORE_HOLDERS,          /* the available credentials have changed: see core_lacking() */
        CORE_CLOCK,            /* clock_problem: core_clock() has changed */
        CORE_DISK,             /* disk */
        CORE_LOST_STATE,       /* lost_state */
        CORE_TWO_HOSTS,        /* two_hosts */
        CORE_IMPOSSIBLE        /* impossible */
} CoreEffectKind;

typedef struct ProbeEffect {
        Record *check;      /* RECORD_CHECK */
        uint64_t round;     /* 0: none */
        usec_t due;         /* CLOCK_BOOTTIME */
        bool is_lone_voter; /* no other node votes on the check */
        char **fence;       /* of secret_fence_of() */
        bool is_path_test;  /* it must leave no trace: see verdict/line.h */
        Observation *observation;
} ProbeEffect;

typedef struct DeliverEffect {
        Record *alert; /* RECORD_ALERT */
        char *recipient;
        Message *message;
} DeliverEffect;

typedef struct TestEffect {
        bool delivered;        /* to all recipients */
        char *text;            /* a sentence for each recipient */
        char *fact;            /* the same for a form */
        struct Reason *reason; /* of the last failure, or NULL */
        Change *change; /* to submit before the caller is answered: delivery/failed-tests.h; may be NULL */
} TestEffect;

typedef struct WaitedEffect {
        /* CHANGE_DONE: the checks were judged. CHANGE_NO_QUORUM: the nodes could not do that. Otherwise the
         * wait is refused. */
        ChangeOutcome outcome;
        char *text;        /* unless it is done */
        const char *field; /* of the request, if the text is about one; static */
        uint64_t total;
        GPtrArray *not_up; /* of NotUp, if it is done; empty: all checks are up */
} WaitedEffect;

typedef struct AttemptEffect {
        Record *notice; /* RECORD_NOTICE */
        char *recipient;
        uint64_t count; /* from 1 */
        char *sender;   /* a node ID */
        bool delivered;
        bool skipped; /* counts as delivered, but the service does not take this event */
        char *answer; /* of the server */
        char *fact;   /* the same without advice for a shell */
} AttemptEffect;

typedef struct BadTemplateEffect {
        Record *notice;    /* RECORD_NOTICE */
        GPtrArray *faults; /* of Diagnostic */
} BadTemplateEffect;

typedef struct QuorumEffect {
        bool regained;
        char *detail; /* the nodes that this node hears */
} QuorumEffect;

typedef struct ShutdownEffect {
        bool announced; /* the cluster knows */
} ShutdownEffect;

typedef struct HeartbeatEffect {
        bool works;
        char *problem;
} HeartbeatEffect;

typedef struct CoreEffect {
        CoreEffectKind kind;
        uint64_t number; /* ties a request to its result; 0: none */
        union {
                ConsensusWrite *write;
                SendEffect send;
                ProbeEffect probe;
                DeliverEffect deliver;
                EditJob *job;
                char **names;
                char *kept;
                const char *clock_problem; /* NULL: none, or no new one */
                HistoryStore history_store;
                HistoryRead history_read;
                DialEffect dial;
                ChangeAnswer *answer;
                char *differences; /* one in each line */
                EditResult *result;
                TestEffect test;
                bool is_current;
                WaitedEffect waited;
                CommitEffect commit;
                Change *change;
                AttemptEffect attempt;
                BadTemplateEffect bad_template;
                LeaderEffect leader;
                LeaseEffect lease;
                RemovalEffect removal;
                QuorumEffect quorum;
                Record *quorum_notice; /* RECORD_NOTICE */
                ShutdownEffect shutdown;
                HeartbeatEffect heartbeat;
                DiskEffect disk;
                LostStateEffect lost_state;
                TwoHostsEffect two_hosts;
                ImpossibleEffect impossible;
        };
} CoreEffect;

CoreEffect *core_effect_free(CoreEffect *effect);
DEFINE_CLEANUP(CoreEffect, core_effect_free);
