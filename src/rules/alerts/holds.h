/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What holds notifications back at one instant: maintenance, dependencies and hours
 * (docs/notification-rules.md). */

#include "alerts/hours.h"
#include "alerts/precedence.h"
#include "alerts/wakeup.h"
#include "cluster/dependencies.h"
#include "model/alert-index.h"
#include "model/tags.h"
#include "verdict/verdict.h"

#define BACKLOG_UNTRIED_MAX 1024

/* The constants of the notification rules. Tests make them smaller. */
typedef struct RuleTiming {
        usec_t gather;          /* 10 s: at most one message to an alert in this time */
        usec_t grace;           /* 2 min: a hold lasts this much longer than its cause */
        usec_t calm;            /* 10 min: an incident reopens if its check goes down again earlier */
        usec_t behind;          /* 1 h: the longest hold by a dependency */
        usec_t alert_failing;   /* 10 min: then an alert that fails is reported */
        usec_t rejected;        /* 15 min: then a rejected DOWN is retried */
        usec_t cannot_probe;    /* 10 min: then a check without a verdict is reported */
        usec_t node_silent;     /* 1 min: then the other nodes vote that a node is down */
        usec_t no_quorum;       /* 5 min without a master: then a node sends NO QUORUM */
        usec_t no_quorum_again; /* 24 h: then it repeats that */
        usec_t reboot;          /* 10 min of maintenance for a node that announces its shutdown */
        usec_t heartbeat_url;   /* 1 min between two calls of heartbeat_url */
        size_t untried_max;     /* BACKLOG_UNTRIED_MAX: see backlog_is_draining() */
} RuleTiming;
extern const RuleTiming rule_timing_default;

/* One cause makes checks lose their verdicts, and regain them, within an interval and a timeout: 40 s. */
static inline usec_t rule_timing_spread(const RuleTiming *timing) {
        return timing->cannot_probe / 15;
}

/* A time in which no node could take a beat, by the cluster's clock. */
typedef struct Absence {
        usec_t from, to;
} Absence;

/* Whether a live node takes beats over HTTP. */
typedef enum Receivers {
        RECEIVERS_UNKNOWN, /* a node has only just started */
        RECEIVERS_NONE,
        RECEIVERS_SOME /* also if that is only possible */
} Receivers;

/* What only the master knows, besides the cluster state. */
typedef struct MasterInputs {
        const Verdict *verdict;
        usec_t boottime; /* the same instant as Holds.now */
        Skipped skipped; /* until now */
        /* The live clocks differ from Holds.now by this much. A period or an alert's hours then hold only
         * while they do by all of them. */
        usec_t behind, ahead;
        Absence offline;             /* see notifier_set_offline() */
        const GPtrArray *open_notes; /* see notifier_set_open_notes(); may be NULL */
        /* As in NotifierInputs: */
        bool lacks_uplink;
} MasterInputs;

typedef struct Holds {
        /* The inputs, which holds_new() sets. */
        const Value *value;
        const RuleTiming *timing;
        const MasterInputs *master; /* NULL outside the notifier */
        usec_t now;                 /* the cluster's time */
        Skipped skipped;            /* the master's, or else the committed one */
        usec_t behind, ahead;       /* the master's, or else 0 */
        bool is_disputed;           /* one of these two is not 0 */

        /* The only output. It covers all answers given so far. */
        Wakeup wakeup;

        /* The rest are indexes and caches. */
        GPtrArray *alerts;  /* of Alert, in order */
        GPtrArray *periods; /* of Period: those that have begun */
        /* Of these, the one that ends last. An index of period_covers(), for many checks: */
        const Period *period_of_all;
        GHashTable *period_by_check;
        Selectors *period_by_tag;
        Hours *hours;
        Precedence *precedence;
        const Check *listed; /* the last argument of holds_alerts_of() */
        GPtrArray *alerts_of_listed, *customers_of_listed;
        /* These are NULL until a check needs them. */
        AlertIndex *alert_index;
        GPtrArray *stand_ins; /* of Alert */
        DependencyGraph *graph;
} Holds;

/* The arguments are borrowed. Use one Holds for many checks. If master is NULL, the answers follow from the
 * cluster state alone: no round holds anything back, and the clock is believed. */
Holds *holds_new(const Value *value, const RuleTiming *timing, const MasterInputs *master,
                usec_t realtime_usec);
Holds *holds_free(Holds *holds);
DEFINE_CLEANUP(Holds, holds_free);

/* These add to Holds.wakeup. An instant that is not in the future adds nothing. */
void holds_wake_at(Holds *holds, usec_t instant);
void holds_wake_on_round(Holds *holds);

/* A rule waits with one of these three. Each returns true while the wait lasts, and sets the wake-up for its
 * end. A plain comparison with Holds.now would leave the rule asleep. */
G_GNUC_WARN_UNUSED_RESULT bool holds_wait_until(Holds *holds, usec_t instant);
/* The fastest live clock ends this wait. What ends a silence uses it, because any clock may be right. */
G_GNUC_WARN_UNUSED_RESULT bool holds_wait_by_all_clocks(Holds *holds, usec_t instant);
/* Until `span` has passed since an event. If the event seems to be far in the future, there is no wait, so
 * that a wrong clock holds nothing back. */
G_GNUC_WARN_UNUSED_RESULT bool holds_wait_out(Holds *holds, usec_t since, usec_t span);
/* The end of that wait, or 0 if there is none. It is for Wait.due, and sets no wake-up for that instant. */
usec_t holds_wait_end(Holds *holds, usec_t since, usec_t span);
/* False if an event seems to be far in the future, so that a wrong clock must have stamped it. Then it sets
 * a wake-up too. */
bool holds_has_happened(Holds *holds, usec_t when);

/* verdict_is_confirmed(), which notes when the answer can change. since: CLOCK_BOOTTIME. */
bool holds_is_confirmed(Holds *holds, const Check *check, usec_t since);
/* Whether the check has no verdict now. A new master first waits for the votes. */
bool holds_lacks_verdict(Holds *holds, const Check *check);

/* The period that covers the check and ends last, or NULL. Each counts for `longer` after its end. */
const Period *holds_period(Holds *holds, const Check *check, usec_t longer);

/* The start of the alert's period on duty that includes the instant, or else of the next one. An instant in
 * the past means now. 0: it is always on duty. USEC_INFINITY: it never is again. */
usec_t holds_hours_start(Holds *holds, const Alert *alert, usec_t instant);
bool holds_is_off_duty(Holds *holds, const Alert *alert);
/* Likewise for the end of an incident, which ignores the alert's turn. */
usec_t holds_end_hours_start(Holds *holds, const Alert *alert, usec_t instant);
bool holds_end_awaits_hours(Holds *holds, const Alert *alert);

/* The longer of the two delays. alert may be NULL. */
usec_t down_delay(const Check *check, const Alert *alert);
bool down_may_wait(const Check *check, const Alert *alert); /* for a delay, or for its hours */
/* Whether the check's next incident can begin while this alert still waits for RECOVERED. For all other
 * alerts, the incident reopens instead. */
bool alert_may_miss_end(const Alert *alert);
/* Of Alert: the stand-ins for the check, or NULL if it needs none. See alerts/stand-ins.h. */
const GPtrArray *holds_stand_ins(Holds *holds, const Check *check);
/* Whether the alert applies to the check, or stands in for it. The rules make no difference. */
bool holds_notifies(Holds *holds, const Alert *alert, const Check *check);
/* Of Alert: all of these that are on the check's ladder. Borrowed until a call for another check. */
const GPtrArray *holds_alerts_of(Holds *holds, const Check *check);
/* Likewise the others: the alerts of customers. See cluster/customers.h. */
const GPtrArray *holds_customers_of(Holds *holds, const Check *check);
/* Whether `one` comes before `other` on the check's ladder. A customer's alert is on no level. */
bool alert_comes_before(const Check *check, const Alert *one, const Alert *other);
/* The same, if `one` is on duty. */
bool holds_is_earlier_level(Holds *holds, const Check *check, const Alert *one, const Alert *other);

/* dependency_graph_walk(), with one graph for all checks. */
const GPtrArray *holds_dependencies_of(Holds *holds, const Check *check);

typedef struct Hold {
        const Period *maintenance; /* of the check or of a dependency */
        const Check *behind;
        bool is_probing;   /* a dependency is being probed, and is not known to fail */
        bool pauses_delay; /* the cause lasts, and is maintenance or an outage that was reported */
        usec_t until;      /* if no state changes; USEC_INFINITY: that is not known */
} Hold;
/* What holds back a DOWN to this alert. The alert is an object of Holds.value, or a made-up one without an
 * ID. since: when the incident began. */
Hold holds_find(Holds *holds, const Check *check, const Alert *alert, usec_t since);

/* The same for CANNOT PROBE, which also waits for planned work on the check's only node. */
Hold holds_find_unprobed(Holds *holds, const Check *check, const Alert *alert, usec_t since);
/* The check's only node, if planned work on it holds CANNOT PROBE back. Otherwise NULL. */
const Check *holds_node_at_work(Holds *holds, const Check *check);
