/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The judge compares what people get with what really happened. It knows the five laws of
 * docs/notifications.md, and no rule: these files include no header of the product. A commit that changes
 * the product never changes them. Times are seconds of a play. */

#include <stdbool.h>

#include <glib.h>

#define MINUTES(n) ((n) *60)
#define PLAY_MAX MINUTES(70)
#define N_LEVELS 3

/* The allowances that the manual states. */
enum {
        PRECISION = 40,              /* an interval and a timeout */
        TO_NOTIFY = 50,              /* beyond the delay */
        AFTER_HOLD = MINUTES(2),     /* after a window, or the outage of a dependency */
        NODE_SILENCE = MINUTES(1),   /* until a node counts as faulty */
        WITHOUT_QUORUM = MINUTES(5), /* until that is reported */
        WITHOUT_VERDICT = MINUTES(10),
        RETRY_PAUSE = MINUTES(17),
        CALM = MINUTES(10), /* the longest wait of a RECOVERED */
        TO_NORMAL = MINUTES(2),
};

/* What is true in one second. */
typedef enum Fact {
        SITE_REFUSES = 1 << 0,
        SITE_HANGS = 1 << 1,
        GATEWAY_FAILS = 1 << 2,
        MAIL_FAILS = 1 << 3,
        UPLINK_FAILS = 1 << 4,     /* of the last node */
        FIRST_NODE_OFF = 1 << 5,   /* it is shut down */
        FIRST_NODE_BOOTS = 1 << 6, /* its daemon runs, but it has no network yet */
        POWER_FAILS = 1 << 7,      /* of a majority */
        CLOCKS_JUMP = 1 << 8,      /* ahead, by an hour */
        LAST_NODE_OFF = 1 << 9,
        /* These are commands, so they wait for a cluster that can take them. */
        IN_WINDOW = 1 << 10, /* the website */
        DISABLED = 1 << 11,  /* likewise */
        JOB_FAILED = 1 << 12,
        ACKNOWLEDGING = 1 << 13, /* "quctl ack --all" */
        /* These concern only the lines between nodes. */
        LINES_ARE_POOR = 1 << 14, /* all are slow, and that of the first node stalls now and then */
        LINES_CHOKE = 1 << 15,    /* all stall most of the time, so the nodes can agree on nothing */
} Fact;

/* The hourly check and the website have public names. Only the last node probes the printer. */
typedef enum Watched { WEBSITE, GATEWAY, HOURLY, PRINTER, JOB, NODE_A, NODE_B, NODE_C, N_WATCHED } Watched;
extern const char *const watched_names[N_WATCHED];
extern const int level_delays[N_LEVELS];

typedef struct Day {
        char name[96];
        int n_nodes, n_levels;
        bool has_dependency; /* of the website on the gateway */
        int end;             /* of the last event */
        unsigned facts[PLAY_MAX];
} Day;

/* judge-script.c */
unsigned day_count(void);
void day_write(Day *day, unsigned number);
bool day_node_runs(const Day *day, int node, int t);
bool day_node_is_online(const Day *day, int node, int t);
bool day_has_quorum(const Day *day, int t);
bool day_is_down(const Day *day, Watched what, int t);

/* What a mail says about one check or node. */
typedef struct Line {
        int at, level;
        const char *verb;
        Watched what;
        char *text;
} Line;

typedef struct Duration {
        int down;
        bool is_bound;
} Duration;

typedef struct Evidence {
        GArray *lines; /* of Line, as they arrived */
        struct {
                bool probe_failed[PLAY_MAX]; /* one that began then, on a node with an uplink */
                bool shown_down[PLAY_MAX];   /* by the page */
                bool acknowledged[PLAY_MAX]; /* the command has listed it */
                GArray *ended;          /* of Duration: each ended incident, whenever the history grew */
                bool is_normal;         /* on the page, TO_NORMAL after the end */
                Duration history, page; /* of all incidents, at last */
                int report;
        } of[N_WATCHED];
} Evidence;

/* judge-laws.c */
void evidence_add_mail(Evidence *evidence, int at, int level, const char *subject, const char *body);
const Line *evidence_unended(const Evidence *evidence);           /* NULL: each bad news has had its end */
GPtrArray *laws_broken(const Day *day, const Evidence *evidence); /* a sentence for each */

/* everyday.c, which is no part of the judge, plays the day with the product. */
Evidence *everyday_play(const Day *day);
void evidence_free(Evidence *evidence);
