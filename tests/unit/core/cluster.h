/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A cluster in virtual time, formed by changes as users form one. Writes succeed at once, and so do
 * messages on good lines. The default alert is "ops". */

#include "core/core.h"

#define SEC USEC_PER_SEC
#define MINUTE USEC_PER_MINUTE

typedef struct Host {
        char *id;   /* "id-0" is named "a", "id-1" is named "b" … */
        Core *core; /* NULL: switched off */
        Durable disk;
        char *kept;
        bool runs_last_release;         /* its hello says LEVEL_MIN, and it never raises the level */
        char *watched;                  /* CoreSetup.watched */
        int64_t clock_error;            /* of its CLOCK_REALTIME, in microseconds */
        bool is_prepared, is_announced; /* for a shutdown */
        bool is_cut_off;                /* from the other nodes */
        bool is_cut_from[6];            /* one other node, both ways */
        usec_t delay;                   /* of its line to the other nodes, each way */
        usec_t stalled_until;           /* that line holds all messages until then */
        bool probes_fail;
        const char *failing;    /* the name of one check whose probes fail */
        const char *error_page; /* what a failed probe quotes */
        bool disk_is_full, disk_hangs;
        bool cannot_probe;
        bool sending_fails;
        unsigned n_probes;
        unsigned n_attempts;
} Host;

typedef struct Cluster {
        Host hosts[6];
        usec_t now;
        GPtrArray *mails;      /* of Message: delivered ones */
        const Host *taker;     /* of changes and edits; NULL: the first node that runs */
        ChangeOutcome outcome; /* of the last change or edit */
        char *refusal;
        GQueue under_way; /* messages on slow lines, by their arrival */
        usec_t last_arrival[6][6];
        uint64_t first_level;
} Cluster;
extern Cluster cluster;

/* All are optional, and cluster_begin() keeps them. */
typedef struct ClusterOptions {
        const ClusterTiming *timing;
        usec_t wall_offset;
        usec_t stride; /* time passes in steps of at least this, so deadlines are met late */
        void (*started)(Host *host);
        bool (*intercept)(Host *host, const CoreEffect *effect); /* true: it has carried the effect out */
} ClusterOptions;
extern ClusterOptions cluster_options;

/* The election timeout, unless the options have a timing. With the quiet one, the pings travel with the
 * heartbeats, so an hour costs half as much. The quick one is for tests that time a failover. */
#define ELECTION_QUIET (6 * SEC)
#define ELECTION_QUICK (4 * SEC)
extern usec_t cluster_election;

void cluster_begin(unsigned n);
void cluster_begin_before_upgrade(unsigned n); /* at LEVEL_MIN, and these hosts run the last release */
void cluster_begin_at_level(unsigned n, uint64_t level); /* likewise, unless it is LEVEL_OWN */
void cluster_end(void);
void cluster_add(unsigned i, const char *name);
void cluster_play(usec_t lasts);
char *cluster_play_for_mails(usec_t lasts);
Instant cluster_now(void);
Instant host_now(const Host *host);
const Value *cluster_value(void); /* of the node that takes the changes */
CheckState cluster_state(const char *check);
/* body: JSON with single quotes */
ChangeOutcome cluster_change(ChangeKind kind, const char *object_kind, const char *target, const char *body);
void cluster_store(RecordKind kind, void *object_consumed); /* a record that is not configuration */
/* Its ID is its name, which is also its owner. members: further ones of the request, with single quotes */
void cluster_add_token(const char *name, const char *members);
char *cluster_yaml(void);
ChangeOutcome cluster_edit(const char *find, const char *replace); /* in cluster.yaml */
/* The same edit, as "quctl config apply" sends it. */
ChangeOutcome cluster_apply(const char *find, const char *replace, bool is_dry_run);
void host_start(unsigned i);
void host_stop(unsigned i);
void host_upgrade(unsigned i); /* starts it with this release, and plays until it is back */
void host_connect(unsigned i); /* again, to all that run */

#define assert_done(outcome) g_assert_cmpstr((outcome) == CHANGE_DONE ? "" : cluster.refusal, ==, "")
#define assert_refused(outcome, words)                                                                      \
        g_assert_cmpstr((outcome) != CHANGE_DONE && strstr(cluster.refusal, words) ? words                  \
                                                                                   : cluster.refusal,       \
                        ==, words)

/* The subjects of the mails that arrive in this time. */
#define assert_mails(lasts, expected)                                                                       \
        do {                                                                                                \
                g_autofree char *subjects = cluster_play_for_mails(lasts);                                  \
                g_assert_cmpstr(subjects, ==, expected);                                                    \
        } while (false)

#define assert_mail_says(index, words)                                                                      \
        g_assert_cmpstr(strstr(((const Message *) cluster.mails->pdata[index])->body, words)                \
                                        ? words                                                             \
                                        : ((const Message *) cluster.mails->pdata[index])->body,            \
                        ==, words)
