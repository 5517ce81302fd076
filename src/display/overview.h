/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one answer to "Is all well?". quctl status, the dashboard, the private view and the applet only draw
 * it, with the words of display/words.h. */

#include "model/info.h"

/* In the order of lists. The first three need attention. */
typedef enum CheckGroup {
        GROUP_DOWN,
        GROUP_STALE,
        GROUP_UNSTABLE,
        GROUP_UP,
        GROUP_WAITING,
        GROUP_DISABLED,
        GROUP_COUNT
} CheckGroup;

CheckGroup check_group(const CheckInfo *check);
const char *check_group_name(CheckGroup group);  /* "waiting" */
const char *check_group_title(CheckGroup group); /* "Waiting for the first result" */
/* The order of lists, for two CheckInfo. A stable sort leaves equal checks in the order of the
 * configuration. */
int check_compare_urgency(const void *a, const void *b);

/* What a client has read from the daemon. All is borrowed, and a list may be NULL. */
typedef struct ClusterReading {
        usec_t at; /* the cluster's time */
        const NodeInfo *node;
        const GPtrArray *peers, *alerts, *checks; /* of PeerInfo, AlertInfo and CheckInfo */
        bool shows_node_checks;                   /* also those of node_check_is_hidden() */
} ClusterReading;

typedef struct Overview {
        CheckState state;  /* up: nothing needs a person; unknown: this node cannot tell */
        bool is_unstable;  /* the state is up, but the headline is about checks with that mark */
        char *headline;    /* "3 of 15 checks are down" */
        GString *more;     /* " Node charlie is offline. Alert ops is failing.", or empty */
        char *text;        /* both */
        GPtrArray *checks; /* of CheckInfo, borrowed from the reading, in the order of lists */
        unsigned counts[GROUP_COUNT];
        unsigned n_offline, n_uncounted; /* nodes */
        unsigned n_failing;              /* alerts */
} Overview;

void overview_init(Overview *overview, const ClusterReading *reading);
void overview_done(Overview *overview);
