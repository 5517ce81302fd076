/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of the whole cluster in a few sentences. */

#include "applet/row.h"
#include "problems/overview.h"

/* Why no daemon answers. Only the first may be a trouble of the cluster. */
typedef enum DaemonAbsence {
        ABSENCE_NO_ANSWER,
        ABSENCE_OFFLINE, /* this computer has no network */
        ABSENCE_UNCHOSEN /* the user has not chosen a node yet */
} DaemonAbsence;

/* What the applet knows of its daemon at one moment. All is borrowed. */
typedef struct DaemonView {
        const char *host;        /* the one in use, or all if none answers; NULL: this computer */
        const char *problem;     /* why the rest is out of date, a line for each host; NULL: none is known */
        DaemonAbsence absence;   /* only with a problem */
        bool is_connecting;      /* there is neither an answer nor a problem yet */
        const NodeInfo *node;    /* NULL: not read */
        const GPtrArray *peers;  /* of PeerInfo; NULL only without a node */
        const GPtrArray *alerts; /* of AlertInfo */
        const GPtrArray *checks; /* of CheckInfo */
        const Overview *summary; /* of GetSummary(); NULL: not read */
        const GPtrArray *cards;  /* client_cards() */
        bool is_excerpt;         /* see client_has_excerpt() */
        usec_t now_realtime;     /* the cluster's time */
} DaemonView;

typedef struct Counts {
        unsigned in[_ROW_STATE_MAX];
} Counts;

/* Why outages may remain unreported. The worst is first. */
typedef enum TroubleKind {
        TROUBLE_CONNECTION,
        TROUBLE_QUORUM,
        TROUBLE_STALE,
        TROUBLE_ALERTS,
        _TROUBLE_KIND_MAX
} TroubleKind;

typedef struct Trouble {
        char *title; /* NULL: there is no such trouble */
        char *text;
} Trouble;

/* Each text is safe to display. Only the problems and that of TROUBLE_CONNECTION may have several lines. */
typedef struct Summary {
        RowState state;   /* down, unknown or up */
        char *headline;   /* "4 of 15 checks are down" */
        char *figures;    /* "12 up · 1 disabled · 2 of 3 nodes live" */
        char *attention;  /* the sentences after the headline, as in the other clients */
        char *host;       /* as in DaemonView */
        char *problems;   /* those that neither a row nor a trouble shows, a line for each */
        bool is_unstable; /* as in Overview */
        bool is_alone;    /* this machine was the only node at the last reading */
        DaemonAbsence absence;
        Trouble troubles[_TROUBLE_KIND_MAX];
} Summary;

void summary_init(Summary *summary, const DaemonView *view, const Overview *overview, const Counts *counts);
void summary_done(Summary *summary);

/* "1 check is down", "4 checks are down"; caller frees */
char *checks_are(unsigned n, const char *what);
