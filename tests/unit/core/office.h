/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An office behind a line, for the cluster of cluster.h. The check "line" is its path, and each other probe
 * goes to a device. Probes take time, and the line can lose packets. */

#include "cluster.h"
#include "model/reason.h"

typedef enum LineKind {
        LINE_TUNNEL, /* one TCP connection from each node, which repeats each packet until it arrives */
        LINE_ROUTE,  /* each probe makes a connection of its own */
} LineKind;

typedef struct Office {
        LineKind kind;
        bool is_cut;
        bool refuses;            /* a cut line fails at once, as a tunnel without its port does */
        bool lacks_uplink;       /* what a test of the node's uplink finds */
        bool is_cut_from[3];     /* one node */
        double loss;             /* of the packets, in each direction */
        usec_t delay;            /* of a round trip */
        usec_t path_takes;       /* further time of each probe of the path */
        const char *dead_device; /* the name of its check; "*": all */
        ReasonKind answers;      /* how that device fails; REASON_OTHER: it is silent */
        unsigned n_tests[3];     /* of the path, by node */
        unsigned n_recorded;     /* failures that a node has put into its metrics and its journal */
} Office;
extern Office office;

void office_begin(unsigned n_nodes, uint32_t seed); /* with the check "line", which is up */
void office_end(void);
/* members: further ones, as in ",'interval':'1h'". A name that begins with "web" needs six round trips. */
void office_add_device(const char *name, const char *members);
void office_play(usec_t lasts);
/* The subjects of the mails in this time. The caller frees. */
char *office_play_for_mails(usec_t lasts);

#define assert_office_mails(lasts, expected)                                                                \
        do {                                                                                                \
                g_autofree char *subjects = office_play_for_mails(lasts);                                   \
                g_assert_cmpstr(subjects, ==, expected);                                                    \
        } while (false)
