/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Everything known about one check, for `quctl why` and the dashboard. Peers, D-Bus and clients share this
 * table, so enumerations are texts. It contains no secrets: the target is masked, and server answers are
 * redacted. alerts/explanation.h fills it. */

#include "model/hold.h"
#include "model/info.h"
#include "model/observation.h"

/* One numbered round of a check, as the master remembers it. */
typedef struct RoundView {
        uint64_t number;
        bool open;   /* answers still count */
        usec_t age;  /* since it was opened */
        uint64_t ok; /* answers */
        uint64_t not_ok;
        uint64_t abstained;
        uint64_t silent; /* voters that have not answered */
        char *said;      /* the majority's result: "up", "down", or "" without a majority */
} RoundView;
DECLARE_OBJECT(RoundView, round_view);

typedef struct DeliveryReport {
        char *notice;    /* its id */
        char *event;     /* notice_event_to_string() */
        uint64_t number; /* of the transition */
        char *alert;     /* its name then */
        char *alert_id;
        char *recipient;
        char *result; /* delivery_state_to_string() */
        uint64_t attempts;
        char *answer;    /* the server's last answer, secrets removed; "": unknown */
        char *node_id;   /* the node that made the last attempt; "": unknown */
        char *node_name; /* only in an Explanation */
        usec_t created;  /* CLOCK_REALTIME of the transition, like all here */
        usec_t at;       /* of the last attempt, 0: none yet, or not known */
        usec_t retry_at; /* earliest next attempt; 0: at once, or never */
        bool kept;       /* still in the cluster state */
} DeliveryReport;
DECLARE_OBJECT(DeliveryReport, delivery_report);

/* the source of the votes */
#define EXPLAINED_BY_MASTER "master" /* the master's current count */
#define EXPLAINED_BY_PUSH "pushed"   /* an earlier push; the master does not answer */
#define EXPLAINED_BY_NODES "nodes"   /* no master: each node reported its own vote */

typedef struct ExplainedVote {
        char *node_id;
        char *name;
        char *advertise;
        char *result;     /* "ok", "failed", "abstained"; "silent": none is known */
        bool counts;      /* fresh enough */
        bool is_outsider; /* only other nodes have reached the private target, so it has no vote */
        char *detail;
        struct Reason *reason; /* as from reason_for_clients(); may be NULL */
        char *address;         /* that was probed */
        NameScope name_scope;  /* only in a trial */
        uint64_t round;
        usec_t age; /* since the probe ended */
        usec_t total;
        usec_t resolve; /* phases, 0 where it did not happen */
        usec_t connect;
        usec_t tls;
        usec_t first_byte;
        usec_t certificate_expires;
        LoginStep failed_step;
        usec_t next_login_in; /* with a failed step; 0: the next probe logs in */
        GPtrArray *recent;    /* of RecentProbe, oldest first */
        FailedProbe *failure; /* its last one, or NULL */
} ExplainedVote;
DECLARE_OBJECT(ExplainedVote, explained_vote);
/* Says why DOWN needs a failure on every node. votes: of ExplainedVote */
const char *explained_votes_unreached_note(const GPtrArray *votes);

/* When one alert is notified of the check. Instants are CLOCK_REALTIME. */
typedef struct LadderStep {
        char *alert;  /* its name */
        usec_t after; /* the longer delay of the check and the alert */
        char *hours;
        usec_t hours_for;
        char *turn;
        /* in the present incident */
        usec_t sent_at; /* of its DOWN; 0: it has none */
        char *next;     /* "DOWN" or "RECOVERED"; empty: nothing waits */
        usec_t next_at; /* 0: not known */
        char *held;     /* a name of HoldKind, if that holds the DOWN back */
        /* "pending" or "failed", if the DOWN of sent_at has reached no recipient */
        char *undelivered;
} LadderStep;
DECLARE_OBJECT(LadderStep, ladder_step);

/* The incident of an on-call service that the check has together with others. */
typedef struct SharedIncident {
        char *alert; /* its name */
        char *key;
        uint64_t checks; /* how many have that key now, including this one */
} SharedIncident;
DECLARE_OBJECT(SharedIncident, shared_incident);

typedef struct Explanation {
        char *id;
        char *name;
        char *type;
        char *target; /* masked */
        bool disabled;
        char *description;
        char **alerts; /* names of the alerts that apply */

        /* committed */
        char *state;
        usec_t since;         /* CLOCK_REALTIME; 0: no state yet */
        uint64_t transitions; /* so far */
        char *decided_by;     /* node ID */
        char *decided_by_name;
        uint64_t decided_term;
        uint64_t decided_ok; /* answers of the round that decided */
        uint64_t decided_not_ok;
        char *decided_detail;
        char *decided_body; /* the error page that it quotes */
        char *instability;  /* a name of Instability; empty: it has no mark */
        usec_t unstable_since;
        usec_t unstable_until;      /* as in CheckInfo */
        bool could_quote_body;      /* it is down by a wrong status, and may get quote_body */
        usec_t certificate_expires; /* 0: none */
        char *certificate_name;     /* of the CA that ends then; empty: the server's own certificate does */
        char *certificate_host;     /* that serves it after a redirect; empty: the target does */
        GPtrArray *holds;           /* of HoldInfo; from the node that the client asked */
        GPtrArray *ladder;          /* of LadderStep; likewise; empty if no alert has a delay or hours */
        GPtrArray *withheld;        /* of Withheld; from the master */

        /* of a beat check, as in CheckInfo */
        usec_t every;
        char *schedule;
        usec_t grace;
        usec_t last_beat;
        usec_t beat_duration;
        char *beat_message;
        char *beat_source;
        char *beat_output;   /* of a job: its message with the line breaks */
        GPtrArray *findings; /* of a server: ListedFinding */
        usec_t running_since;
        usec_t late_since;
        usec_t next_beat; /* when it is expected; 0: never */

        /* the source */
        char *node_id; /* the node that made this explanation */
        uint64_t term;
        char *master; /* node ID, "": none known */
        char *master_name;
        bool quorum;
        char *source;   /* EXPLAINED_BY_* */
        uint64_t asked; /* other nodes, in all */
        uint64_t answered;

        /* the rule */
        usec_t interval;
        usec_t timeout;
        usec_t fresh_for;
        usec_t confirm_delay;
        uint64_t rounds_needed;
        uint64_t voters;
        char **missing_nodes; /* those that the check names, but the cluster does not have */
        uint64_t majority;
        uint64_t steady_probes; /* the most good ones in a row that the mark "unstable" waits for */

        /* the votes */
        uint64_t ok; /* fresh ones */
        uint64_t not_ok;
        uint64_t abstained;
        bool stale; /* no majority of fresh votes */
        usec_t stale_for;
        char *detail;
        char *unstable_detail; /* as in CheckView, like the next one */
        char *dissent;
        char *only_from;       /* "alpha,bravo": only these have reached the private target */
        char *voters_note;     /* who votes on such a target, and why the other nodes do not */
        bool down_needs_all;   /* of the voters, because no node has reached the target */
        bool each_host;        /* one failure is DOWN, and `majority` is all voters: cluster/each-host.h */
        bool withholds_secret; /* some nodes may not try for a vote: cluster/secret-tries.h */
        GPtrArray *votes;      /* of ExplainedVote, one per voter in the order of node IDs */

        /* the judgement */
        char *phase;       /* "calm", "suspect", "round", "between", "proposed"; "": no master is known */
        char *candidate;   /* the state that rounds have agreed on so far, "" for none */
        uint64_t agreed;   /* how many */
        usec_t due_in;     /* until the phase ends at the latest, 0: it has no end */
        GPtrArray *rounds; /* of RoundView, newest first */

        GPtrArray *deliveries; /* of DeliveryReport, newest first, at most EXPLAINED_DELIVERIES_MAX */

        /* of the present outage, or else of the mark "unstable"; from the node that the client asked */
        char **notified;        /* the names of the alerts whose DOWN or UNSTABLE has reached a recipient */
        GPtrArray *undelivered; /* of DeliveryReport: those of the other alerts that were sent one */
        GPtrArray *shared;      /* of SharedIncident */
} Explanation;
DECLARE_OBJECT(Explanation, explanation);
