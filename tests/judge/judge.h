/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The judge compares what people get with what really happened. It knows the five laws of
 * docs/notification-rules.md, and no rule: these files include no header of the product. A commit that
 * changes the product never changes them. Times are seconds of a play. */

#include <stdbool.h>

#include <glib.h>

#define MINUTES(n) ((n) * 60)
#define PLAY_MAX MINUTES(600)
#define AFTERMATH MINUTES(90) /* no play and no clause goes further beyond the last event */
#define N_LEVELS 3
#define N_DRAWS 10
#define MOMENT_EVERY 100 /* history, report and page are read that often during an outage */

/* The allowances that the manual states. */
enum {
        PRECISION = 40,            /* an interval and a timeout */
        TO_NOTIFY = 50,            /* beyond the delay */
        TO_GATHER = 30,            /* a message may wait for others that are about to be due */
        BETWEEN_MAILS = 10,        /* to one alert */
        FOR_MANY_CHECKS = 15,      /* more, if they belong to one host */
        TO_SHOW = MINUTES(2),      /* until the page is no longer green */
        UNRECORDED = MINUTES(1),   /* what a bound may lack before a power cut or a step of the clock */
        INTERVAL = 30,             /* what a bound may also lack, because it ends at the last failed probe */
        SHORTEST_GAP = 5,          /* that the history records */
        AFTER_HOLD = MINUTES(2),   /* after a window, or the outage of a dependency */
        NODE_SILENCE = MINUTES(1), /* until a node counts as faulty */
        WITHOUT_QUORUM = MINUTES(5), /* until that is reported */
        WITHOUT_VERDICT = MINUTES(10),
        TO_FAILING = MINUTES(10),  /* until an alert that fails is reported */
        TO_UNSTABLE = MINUTES(20), /* until a target that fails 30 % of its requests is named */
        RETRY_PAUSE = MINUTES(17), /* at most; otherwise twice as long as the mail has failed */
        CALM = MINUTES(10),        /* outages that are closer are one incident */
        TO_NORMAL = MINUTES(2),
        FIRST_PAUSE = MINUTES(
                        1), /* with a long interval, a repair shows after this and the outage's length */
        FEW_MAILS = 4,      /* for one cause and one person */

        /* For a target that has failed some of its requests. */
        MANY_PERCENT = 30,               /* TO_UNSTABLE holds from this share on */
        TO_UNSTABLE_AGAIN = MINUTES(5),  /* after a RECOVERED */
        TO_DOWN_IF_FLAKY = MINUTES(3),   /* until the first level knows that it has stopped answering */
        FOR_TIMEOUTS = MINUTES(1),       /* more for that and for the page, if the requests time out */
        TO_CONFIRM = MINUTES(1),         /* a DOWN that is due may wait for a clear result */
        TO_STEADY = MINUTES(62),         /* until the page is green again */
        TO_STEADY_IF_MANY = MINUTES(40), /* likewise */
        FEW_CHANGES = 6,                 /* of the page, for one cause */
        ONE_CAUSE = MINUTES(60),         /* each further hour of such failures counts as another cause */

        /* For a server. */
        FOR_FINDINGS = 30,        /* more until DOWN, so that the next look can come first */
        LATE_REPORT = MINUTES(2), /* may count as up */
};

/* The set-up. */
enum { CRON_EVERY = MINUTES(3), CRON_GRACE = MINUTES(5), RACK_SIZE = 12 };
enum { SERVER_LOOK = MINUTES(1), SERVER_EVERY = MINUTES(10), SERVER_GRACE = MINUTES(10) };
#define DISK_FINDING "/var is over 90 % full"
#define UNIT_FINDING "logrotate.service: exit status 2"
#define DATABASE_FINDING "postgresql.service: exit status 1"
#define WORD_FOR_SILENCE "within" /* "has not reported within 20 min", "no beat within 20m0s" */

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
        IN_WINDOW = 1 << 10, /* the server if the day has one, or else the website */
        DISABLED = 1 << 11,  /* the website */
        JOB_FAILED = 1 << 12,
        ACKNOWLEDGING = 1 << 13, /* "quctl ack --all" */
        HOURLY_FAILS = 1 << 14,  /* its probe comes in the first second */
        /* These concern only the lines between nodes. */
        LINES_ARE_POOR = 1 << 15, /* all are slow, and that of the first node stalls now and then */
        LINES_CHOKE = 1 << 16,    /* all stall most of the time, so the nodes can agree on nothing */
        TUNNEL_FAILS = 1 << 17,   /* of the last node, which still probes and sends mail */

        SITE_IS_FLAKY = 1 << 18,     /* it fails Day.percent of the requests */
        RACK_FAILS = 1 << 19,        /* one host with twelve checks */
        CRON_SKIPS = 1 << 20,        /* the job does not run */
        CRON_OVERDUE = 1 << 21,      /* follows from the others: no beat has arrived in time */
        FIRST_NODE_PAUSED = 1 << 22, /* its process lives on afterwards */
        FIRST_ALERT_FAILS = 1 << 23, /* the later levels get their mail */
        CERTIFICATE_AGES = 1 << 24,  /* the website's first certificate has 14 days left */
        CERTIFICATE_RENEWS = 1 << 25,
        RACK_IS_FLAKY = 1 << 26,
        RACK_HANGS = 1 << 27,
        FIRST_NODE_DEAD = 1 << 28, /* it has lost its power */
        RESOLVING = 1 << 29, /* a command: a note calls the trouble of the website and the server resolved */
} Fact;

typedef enum ServerFact {
        FINDINGS = 1 << 0, /* Day.findings has them */
        FINDING_BEGINS = 1 << 1,
        SERVER_IS_DEAD = 1 << 2,
        /* These follow from the others. */
        SERVER_REPORTS = 1 << 3,        /* and a node takes the beat */
        HAS_REPORTED_FINDINGS = 1 << 4, /* in its last report */
        REPORT_IS_MISSING = 1 << 5,
        SERVER_IS_SILENT = 1 << 6, /* it has died, and the deadline has passed */
} ServerFact;

/* The hourly check and the website have public names. Only the last node probes the printer. */
typedef enum Watched {
        WEBSITE,
        GATEWAY,
        HOURLY,
        PRINTER,
        RACK,
        JOB = RACK + RACK_SIZE, /* reports its failures */
        CRON,                   /* only reports that it has run */
        SERVER,                 /* the website depends on it */
        NODE_A,
        NODE_B,
        NODE_C,
        FIRST_ALERT,
        N_WATCHED = FIRST_ALERT + N_LEVELS
} Watched;
extern const char *const watched_names[N_WATCHED];
extern const int level_delays[N_LEVELS];

static inline bool watched_is_in_rack(Watched what) {
        return what >= RACK && what < JOB;
}

/* What is true for a while, in a day whose events have a fixed order. */
typedef struct StoryStep {
        int from, to;
        unsigned facts, server;
        /* Each repetition has its own number for "#", hexadecimal ID for "$", and letters for "*". */
        const char *finding;
        int every, times; /* it repeats */
        bool piles_up;    /* all repetitions end at `to` */
} StoryStep;

/* An event that no earlier trouble may hide. The twin of its day has nothing else. */
typedef struct SeriousEvent {
        Watched what;
        StoryStep step; /* to is 0: the day has none */
} SeriousEvent;

/* How many DOWN and STILL DOWN about one check each level may get, from some second on. */
typedef struct Quota {
        Watched what;
        int from; /* 0: the day has none */
        int most[N_LEVELS];
        int least; /* for the first level */
} Quota;

typedef struct Day {
        char name[96];
        int n_nodes, n_levels;
        bool has_dependency; /* of the website on the gateway */
        bool has_cron, has_server;
        /* the job or the server reports over HTTP to the first node, and no other takes such beats */
        bool has_one_receiver;
        bool needs_pattern;      /* it takes long, so only a pattern selects it */
        bool acknowledges_mails; /* a person does, a minute after each DOWN */
        bool is_night;  /* each request fails by chance; by day, each ten have the same number of failures */
        int percent;    /* of the requests that a flaky target fails */
        bool times_out; /* these requests */
        int check_delay; /* the --after of the website and of the rack */
        int end;         /* of the last event */
        unsigned all_facts;
        unsigned facts[PLAY_MAX];
        guint8 server[PLAY_MAX];        /* of ServerFact */
        int n_incidents;                /* of the probed checks, as a person counts them; 0: not stated */
        const char *findings[PLAY_MAX]; /* of the server, the newest first; interned, or NULL */
        SeriousEvent serious;
        Quota quota;
        int draw;           /* of the requests that fail by chance, from 0 */
        int mean_mails_max; /* about the rack, to one level, over N_DRAWS draws; 0: one draw is played */
} Day;

/* A day's number has a digit for each choice. */
static inline unsigned take_digit(unsigned *number, unsigned base) {
        const unsigned digit = *number % base;

        *number /= base;
        return digit;
}

/* script.c */
unsigned day_count(void);
void day_name(Day *day, unsigned number); /* much quicker than day_write(), and sets no facts */
void day_write(Day *day, unsigned number);
void day_write_twin(Day *twin, const Day *day); /* the same set-up, with the serious event alone */
bool day_watches(const Day *day, Watched what);
int day_first(const Day *day, Fact fact); /* PLAY_MAX: never */
bool day_node_runs(const Day *day, int node, int t);
bool day_node_is_online(const Day *day, int node, int t);
bool day_node_is_linked(const Day *day, int node, int t); /* to the other nodes */
int day_count_linked(const Day *day, int t);
bool day_has_quorum(const Day *day, int t);
int day_cron_node(const Day *day);            /* to which job and server report */
bool day_cron_reports(const Day *day, int t); /* and a node takes the beat */
bool day_mail_fails(const Day *day, int level, int t);
bool day_is_down(const Day *day, Watched what, int t);
bool day_hangs(const Day *day, Watched what, int t); /* it is down, and its requests time out */
int day_delay(const Day *day, Watched what, int level);

static inline Watched day_window_covers(const Day *day) {
        return day->has_server ? SERVER : WEBSITE;
}

static inline bool day_has_twin(const Day *day) {
        return day->serious.step.to > 0;
}

/* Whether the day compares the mails about that check with "quctl why". */
static inline bool day_asks_why(const Day *day, Watched what) {
        return (day_has_twin(day) && what == day->serious.what) ||
               (day->quota.from > 0 && what == day->quota.what);
}

static inline unsigned flakiness_of(Watched what) {
        if (what == WEBSITE)
                return SITE_IS_FLAKY;
        return watched_is_in_rack(what) ? RACK_IS_FLAKY : 0;
}

static inline bool day_is_flaky(const Day *day, Watched what, int t) {
        return day->facts[t] & flakiness_of(what);
}

static inline bool day_is_ever_flaky(const Day *day, Watched what) {
        return day->all_facts & flakiness_of(what);
}

/* nights.c: by number, they follow the days of script.c */
unsigned night_count(void);
void night_name(Day *day, unsigned number);
void night_write(Day *day, unsigned number, int start); /* the facts, after night_name() */

/* stories.c: they follow the nights */
unsigned story_count(void);
void story_name(Day *day, unsigned number);
void story_write(Day *day, unsigned number, int start);

/* twins.c: they follow the stories */
unsigned twin_count(void);
void twin_name(Day *day, unsigned number);
void twin_write(Day *day, unsigned number, int start);

/* noise.c: they follow the twins */
unsigned noise_count(void);
void noise_name(Day *day, unsigned number);
void noise_write(Day *day, unsigned number, int start);

/* steps.c */
#define FROM_TO(first, last) MINUTES(first), MINUTES(last)
#define AT(minute) MINUTES(minute), MINUTES(minute) + 1
int step_end(const StoryStep *step, int repetition);
void day_add_steps(Day *day, const StoryStep *steps, size_t n, int start);
void day_add_serious(Day *day, SeriousEvent event, int start);
void day_follow_server(Day *day); /* after the last step */

/* What "quctl why" says that a level gets next. It holds until the next one for that level. */
typedef struct ShownForecast {
        int at, level;
        const char *verb; /* interned; NULL: nothing */
        int due;          /* PLAY_MAX: it names no time */
} ShownForecast;

typedef struct Mail {
        int at, level;
        char *subject, *body;
} Mail;

typedef struct Duration {
        int down;
        bool is_bound;
} Duration;

typedef enum Colour { UNSEEN, GREEN, YELLOW, RED, GREY } Colour;

/* The time down of all incidents so far, as three outputs give it in the same second. */
typedef struct Totals {
        bool is_read;
        Duration history, page;
        int report;
        int up_for; /* the seconds that count as up, without a break until then */
} Totals;

/* A time in which the history calls a check unstable. */
typedef struct UnstableTime {
        int from, to; /* to: PLAY_MAX if it has no end */
} UnstableTime;

/* What the outputs other than mail say about one check or node. A plain pointer has an element for each
 * second of Evidence.length. */
typedef struct Outputs {
        /* a bit for each node with an uplink whose probe began then, and failed */
        guint8 *failed_on;
        bool *acknowledged; /* the command has listed it */
        bool *status_down;  /* and current; read together with the colour */
        guint8 *colour;     /* on the page; read every few seconds while anything is wrong */
        GArray *ended;      /* of Duration: each ended incident, whenever the history grew */
        Totals moments[PLAY_MAX / MOMENT_EVERY];
        Totals last;                    /* after the play */
        GArray *periods;                /* of UnstableTime, likewise */
        int report_up, report_unstable; /* likewise */
        guint8 *counts_as;              /* likewise: GREEN for up, RED for down */
        char causes[4096];              /* likewise: all that the history gives */
} Outputs;

typedef struct Evidence {
        int end;           /* of the play */
        int length;        /* that it could have had */
        GArray *forecasts; /* of ShownForecast, for the check of day_asks_why() */
        /* How long the serious event took to reach each level in the twin of the day. PLAY_MAX: it did
         * not. */
        int took_alone[N_LEVELS];
        GArray *mails; /* of Mail, as they arrived */
        char *report;  /* the body of a mailed report about the whole day */
        Outputs of[N_WATCHED];
} Evidence;

/* mails.c */
Evidence *evidence_new(int length);
Evidence *evidence_copy(const Evidence *evidence);
void evidence_free(Evidence *evidence);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Evidence, evidence_free)
void evidence_add_mail(Evidence *evidence, int at, int level, const char *subject, const char *body);
bool evidence_awaits_an_end(const Evidence *evidence);

typedef struct Breach {
        int law;            /* 0: the judge cannot read its evidence */
        const char *clause; /* "late-down" */
        Watched what;
        char *sentence;
        int amount; /* such as mails or seconds; 0: the clause has no measure, so nothing excuses it */
} Breach;

/* laws.c */
GArray *laws_broken(const Day *day, const Evidence *evidence); /* of Breach: one for each clause and check */
int count_rack_mails(const Evidence *evidence);                /* of the level that gets most */

/* worse.c: plays the twin of the day, for Evidence.took_alone */
void evidence_add_twin(Evidence *evidence, const Day *day);

/* known.c: known-failures.txt */
typedef struct KnownFailure {
        char **words; /* patterns of days, the law, the clause, patterns of checks, and the ceiling */
        guint64 ceiling;
        int worst; /* amount so far; 0: it was not seen */
} KnownFailure;
GArray *known_failures_read(const char *path, GError **error); /* of KnownFailure */
bool known_failure_is_about(const KnownFailure *failure, const Day *day);
bool known_failures_note(GArray *known, const Day *day, const Breach *breach); /* whether it is excused */

/* spoil.c */
bool spoiled_days_are_convicted(GArray *known);

/* everyday.c, which is no part of the judge, plays the day with the product. */
Evidence *everyday_play(const Day *day);
