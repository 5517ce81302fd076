/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The result of one probe on one node. On the master it becomes the vote of the peer whose connection
 * carried it. Observations are never forwarded. */

#include "model/check.h"
#include "model/evidence.h"

typedef enum ObservationResult {
        OBSERVATION_OK,
        OBSERVATION_FAILED,
        OBSERVATION_ABSTAINED /* this node could not probe; detail says why */
} ObservationResult;
DECLARE_STRTAB(observation_result, ObservationResult);

/* Where the name of a target leads. The address of the probe does not say so after a redirect, or if a host
 * in a LAN also has a global IPv6 address. */
typedef enum NameScope {
        NAME_SCOPE_UNKNOWN, /* it was not resolved */
        NAME_SCOPE_PUBLIC,
        NAME_SCOPE_PRIVATE, /* at least one of its addresses is */
} NameScope;
DECLARE_STRTAB(name_scope, NameScope);

/* The part of a probe that has failed, if its check logs in first. */
typedef enum LoginStep { LOGIN_STEP_NONE, LOGIN_STEP_LOGIN, LOGIN_STEP_REQUEST } LoginStep;
DECLARE_STRTAB(login_step, LoginStep);

/* What a voter says about its recent probes of a check: verdict/recent.h. */
typedef struct TrackRecord {
        bool is_unstable;
        bool is_erratic; /* it has had blips, so a few failed rounds prove no outage */
        /* only if it is unstable, or the check has the mark */
        bool is_calm;    /* the failures have stopped */
        bool is_steady;  /* the mark may end */
        bool has_failed; /* since this voter began to count */
        usec_t calm_for; /* since the last failed probe, or else since it began to count */
        /* only if it is unstable */
        usec_t drops_for; /* since the first counted drop */
        uint64_t probes;  /* the last ones, at most UNSTABLE_WINDOW */
        uint64_t failed;  /* of these */
        char *reason;     /* the most frequent one */
        char *bad_server; /* the address of all of these, if other ones work */
} TrackRecord;
DECLARE_OBJECT(TrackRecord, track_record);

/* One of the last RECENT_PROBES_MAX probes that a node has made of a check. */
#define RECENT_PROBES_MAX 60
typedef struct RecentProbe {
        ObservationResult result;
        usec_t total; /* its duration, within 0.2 % or 10 µs */
        char *detail; /* why it failed, if the node still knows that */
        usec_t at;    /* when it ended, as recent_list() says */
} RecentProbe;
DECLARE_OBJECT(RecentProbe, recent_probe);

typedef struct Observation {
        char *check_id;
        uint64_t revision; /* of the check that was probed */
        uint64_t round;    /* the numbered round that asked for it, 0: the schedule's own */
        ObservationResult result;
        bool http_over_tls; /* the last response */
        /* The target has asked for a pause or refused a login, or an early probe would abstain alike. */
        bool keeps_pace;
        bool is_public;         /* a lone voter has found only public addresses; neither copied nor sent */
        usec_t pause_usec;      /* its Retry-After; 0: none. Neither copied nor sent. */
        usec_t look_again_usec; /* CLOCK_BOOTTIME of a probe that can decide; 0: none. Like keeps_pace. */
        char *detail;           /* UTF-8, no control characters; "" when ok */
        struct Reason *reason;  /* that gives the detail; NULL when ok */
        char *address;          /* the numeric address used, "" when none */
        NameScope name_scope;
        LoginStep failed_step;
        usec_t next_login; /* with a failed step: the first probe after this time from its end logs in */
        usec_t age;     /* since the probe ended, when sent; the receiver stamps now - age */
        usec_t total;   /* duration of the probe */
        usec_t resolve; /* phases, each 0 where it did not happen */
        usec_t connect;
        usec_t tls;
        usec_t first_byte;
        /* CLOCK_REALTIME; 0: the target showed no certificate that the check trusts */
        usec_t certificate_end;
        usec_t certificate_lifetime; /* of the certificate that ends then; 0: unknown */
        char *certificate_name;      /* of the CA that ends then; NULL: the server's own certificate does */
        char *certificate_host; /* "host[:port]" that serves it after a redirect; NULL: the target does */
        uint64_t http_status;   /* of the last response; 0: none */
        uint64_t http_version;  /* of that response, in tenths: 11 is HTTP/1.1 */
        /* The start of its body, in a failed answer to a round. It is no part of the detail, because votes
         * are grouped by that, and error pages contain request IDs. */
        char *excerpt;
        TrackRecord *track; /* NULL: the voter has nothing to say about the mark */
        ServerFacts *facts; /* may be NULL; the voter takes it out, so it is never sent */
        GPtrArray *changes; /* of TargetChange, if the probe has failed; may be NULL */
} Observation;
DECLARE_OBJECT(Observation, observation);

/* Sets the reason, which is copied, and the detail. */
void observation_set_reason(Observation *observation, const struct Reason *reason);
/* For a vote that arrives: afterwards it has a reason, or none if it is ok. Its detail is in this node's
 * words, so that equal reasons count as one. */
void observation_settle_reason(Observation *observation);
/* A copy of its reason that quotes the start of an error page. excerpt may be NULL. */
struct Reason *observation_reason_with_excerpt(const Observation *observation, const char *excerpt);

/* The observation with what the receiver knows about it. */
typedef struct Vote {
        char *node_id; /* of the connection, or our own */
        Observation *observation;
        usec_t at; /* CLOCK_BOOTTIME of the receiver when the probe ended */
} Vote;
DECLARE_OBJECT(Vote, vote);
