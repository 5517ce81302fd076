/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The records that the notification rules read (docs/notification-rules.md). All instants are
 * CLOCK_REALTIME. */

#include "model/availability.h"
#include "model/notice.h"

#define PAST_DETAIL_MAX_BYTES 256
#define PAST_REASONS_MAX_BYTES 200 /* like REASONS_MAX_BYTES */
/* An incident reopens if its check goes down again within this time. */
#define INCIDENT_CALM_USEC (10 * USEC_PER_MINUTE)

typedef enum IncidentKind {
        INCIDENT_OUTAGE,      /* a check is down */
        INCIDENT_CERTIFICATE, /* a check's certificate expires soon */
        INCIDENT_ALERT,       /* an alert fails */
        INCIDENT_UNPROBED,    /* a check gets no verdict */
        INCIDENT_UNSTABLE     /* a check has the mark "unstable" */
} IncidentKind;

/* A warning is about a check that still works. It never holds back an outage: delivery/README.md. */
static inline bool incident_kind_is_warning(IncidentKind kind) {
        return kind == INCIDENT_CERTIFICATE || kind == INCIDENT_UNSTABLE;
}

typedef enum IncidentPhase {
        INCIDENT_OPEN,
        INCIDENT_UP,        /* the check is up, and the incident can still reopen */
        INCIDENT_RECOVERED, /* it has ended for good */
        INCIDENT_CLOSED     /* the check was disabled or removed before RECOVERED could be confirmed */
} IncidentPhase;

/* What one alert was sent about one incident. */
typedef struct IncidentAlert {
        char *alert_id;
        char *notice_id; /* of the DOWN that it knows */
        char *thread;    /* the ID of its first notification */
        usec_t down_at;  /* of its latest DOWN */
        usec_t last_at;  /* of its latest DOWN or REMINDER */
        bool knows;      /* it was sent DOWN, and not yet RECOVERED or CLOSED */
        bool repeat;     /* an edit of the alert dropped that DOWN */
        bool again;      /* it was sent RECOVERED */
        bool ack_begun;  /* ACKNOWLEDGED is due */
        bool ack_ended;  /* a REMINDER is due, because the acknowledgement has ended */
        bool queued;     /* its DOWN was due, but had to wait behind a long queue */
        /* what has held its DOWN back since the check last went down */
        bool maintenance;
        char *behind;     /* the name of a dependency */
        Opening *opening; /* while it knows, if its preset needs it */
        char *tags;       /* while it knows, for all requests: alerts/kept-tags.h */
        /* While it knows the incident by a key that is not its ID: alerts/shared.h. */
        char *shared;
        uint64_t shared_size; /* how many checks had the key; the smallest number among them counts */
        usec_t shared_left;   /* when one of them last left; the latest time among them counts */
        bool moves;           /* it needs a new incident, because the others have left */
        /* From such a move until the new incident has been opened. */
        char *moved_from; /* the former key, or the incident's ID */
        char *moved_tags; /* the former tags */
        char *moved_by;   /* the ID of the notification that opens the new incident */
        /* Time down that does not count for the delay of its first DOWN: alerts/waits.h. */
        usec_t time_held;
        usec_t held_from; /* the incident's time down when the present pause began; 0: there is none */
        /* What it knows of a host's failures: alerts/further.h. */
        usec_t told_findings;  /* the date of the newest one */
        uint64_t told_silence; /* the number of the beat after which the host fell silent */
        usec_t further_at;     /* of its latest STILL DOWN about a further failure */
        char *told_times;      /* the same for each finding: model/finding-memory.h */
} IncidentAlert;
DECLARE_OBJECT(IncidentAlert, incident_alert);

/* What a late DOWN says about an outage that has ended. */
typedef struct PastDown {
        uint64_t number; /* as in its Transition, like the next three */
        usec_t when;
        uint64_t not_ok;
        char *detail;
        GPtrArray *reasons; /* model/stored-reasons.h, like the next */
        char *reason_kind;
} PastDown;
DECLARE_OBJECT(PastDown, past_down);

/* The last failed probe or report of an outage: alerts/last-evidence.h. */
typedef struct LastEvidence {
        usec_t at;
        usec_t trusted_for; /* an end within this time needs no doubt */
        usec_t down;        /* of the incident until then */
} LastEvidence;
DECLARE_OBJECT(LastEvidence, last_evidence);

/* The time of an outage by class, which alerts/account.h keeps. Incident.unwatched is the third class. */
typedef struct Account {
        uint64_t number;      /* of the last transition that it includes */
        usec_t down, planned; /* before the present stretch */
        usec_t unconfirmed;   /* the part of `down` that counts only for the delays */
        /* of an outage that has ended: where that part begins, or 0 */
        usec_t doubted_from;
        usec_t ladder_from; /* the time down from which the delays count */
        Onset onset;        /* the least certain one of its outages */
        /* The present stretch. TIME_UP: the outage has ended. */
        TimeClass kind;
        usec_t since;
        usec_t skipped, repeated; /* the sums of Skipped at that time */
        usec_t failed_at;         /* a probe that began then or later has failed */
        LastEvidence *evidence;   /* NULL: the outage has ended, or is confirmed all the time */
} Account;
DECLARE_OBJECT(Account, account);

/* The latest time in which a server was overdue during an incident: alerts/silence.h. */
typedef struct Silence {
        uint64_t number;  /* of the transition that began its outage */
        uint64_t beat;    /* the number of the last beat before it */
        usec_t since;     /* the deadline of the next beat */
        usec_t end;       /* 0: it lasts */
        usec_t down;      /* the incident's time down at that deadline */
        usec_t ack_until; /* of an acknowledgement that it has suspended, or 0 */
} Silence;
DECLARE_OBJECT(Silence, silence);

/* What the journal or the desktops know of a server's failures. */
typedef struct Audience {
        usec_t at;        /* when they last learned of one */
        usec_t findings;  /* as IncidentAlert.told_findings */
        uint64_t silence; /* as IncidentAlert.told_silence */
} Audience;
DECLARE_OBJECT(Audience, audience);

/* How the outage of a server has got worse: alerts/worse.h. */
typedef struct Worse {
        char *marks; /* model/finding-memory.h */
        Audience *journal, *desktop;
        uint64_t restart; /* the Incident.restart that both know of */
        /* Of the acknowledgement that FINDING_COVERED is about. A stored incident may have another, which
         * covers all findings. */
        usec_t ack_until;
        usec_t uncovered; /* since when the server has had findings that it does not cover, or 0 */
} Worse;
DECLARE_OBJECT(Worse, worse);

typedef struct Incident {
        char *id; /* of an outage: the check's ID, "-", and a number; see went_down() */
        IncidentKind kind;
        IncidentPhase phase;
        usec_t since;
        usec_t expires;         /* of the certificate */
        Transition *transition; /* the latest one */
        bool reopened;
        /* Set when it reopens. In a stored incident they may be outdated: see incident_is_counted(). */
        uint64_t outages;     /* how often the check went down */
        usec_t time_up;       /* between these outages */
        uint64_t counted;     /* the number of the last transition to down that they include */
        Account *account;     /* see incident_account() */
        Unwatched *unwatched; /* may be NULL */
        usec_t resumed;       /* the end of the last time without a master while the check was up, or 0 */
        PastDown *past_down;  /* if the outage ended while a DOWN was queued; otherwise NULL */
        Silence *silence;     /* may be NULL or outdated: cluster/silent.h */
        Worse *worse;         /* NULL: it is no server, or a stored incident lacks it */
        bool is_inherited;    /* its end waits for the check's state: alerts/inherited.h */
        usec_t ack_until;     /* 0: not acknowledged */
        char *ack_by;
        char *ack_reason;
        char **ack_scope; /* of the token that has acknowledged it: see scope_includes() */
        /* Set when it reopens although no alert waits for RECOVERED, so that people see a new outage: */
        uint64_t restart; /* the number of that transition */
        /* ack_until at that time; a later acknowledgement differs, whichever master takes it */
        usec_t old_ack;
        GPtrArray *alerts; /* of IncidentAlert */
} Incident;
DECLARE_OBJECT(Incident, incident);

/* The kind of the incident that an item is about. Events without an incident, such as UP, count as
 * outages. */
IncidentKind incident_kind_of_item(const NoticeItem *item);
IncidentKind incident_kind_of_id(const char *incident_id); /* "web-certificate-3" */

IncidentAlert *incident_find_alert(const Incident *incident, const char *alert_id); /* NULL: none */
bool incident_is_known(const Incident *incident);                                   /* to any alert */
/* Whether the outage has ended, and this alert must still be sent its DOWN. sent: NULL for any alert. */
bool incident_needs_late_down(const Incident *incident, const IncidentAlert *sent);
/* Whether Incident.outages and Incident.time_up include all outages. */
bool incident_is_counted(const Incident *incident);
/* NULL: it was stored without an account of its last transition. */
const Account *incident_account(const Incident *incident);
/* Since when the check has been seen up without a break. */
usec_t incident_up_since(const Incident *incident);
void incident_end_acknowledgement(Incident *incident);
const Silence *incident_lasting_silence(const Incident *incident); /* as committed; NULL: none */
/* Whether Incident.worse says what the acknowledgement covers. A silence may have suspended that one. */
bool incident_knows_cover(const Incident *incident);
/* Since when an open outage has had findings that its acknowledgement does not cover, or 0. */
usec_t incident_uncovered_since(const Incident *incident);
/* Until when the present trouble is acknowledged. 0: it is not, so clients offer to acknowledge it. */
usec_t incident_acknowledged_until(const Incident *incident);
/* CheckInfo.worse_at. Accepts NULL. */
usec_t incident_worse_at(const Incident *incident);

/* The body of CHANGE_ACKNOWLEDGE. */
typedef struct Acknowledgement {
        char **checks; /* IDs or names */
        char **tags;
        bool all;
        usec_t until; /* 0: end the acknowledgements */
        char *by;
        char *reason;
} Acknowledgement;
DECLARE_OBJECT(Acknowledgement, acknowledgement);

/* One stretch of maintenance: an occurrence of a window, or an announced reboot. */
typedef struct Period {
        char *id;
        char *window_id;
        char **checks; /* IDs */
        char **tags;
        bool all;
        usec_t start;
        usec_t end; /* excluded */
        usec_t covers_from; /* when it was added or got other checks, if that was after its start; or 0 */
        char *reason;
        /* Only if its window has a public text: since when, and when that text or the end last changed. */
        usec_t announced;
        usec_t changed;
        usec_t first_start; /* with which it was announced, if it has moved since; pages name it by that */
        char **scope;       /* as in its window */
} Period;
DECLARE_OBJECT(Period, period);

bool period_covers(const Period *period, const char *check_id, char *const *tags);

/* The certificate that a majority of a check's voters is served. */
typedef struct Certificate {
        char *check_id;
        usec_t expires;
        usec_t lifetime; /* as Observation.certificate_lifetime */
        bool shortened;  /* it replaced one that ends later: the target may serve both */
        char *name;      /* as Observation.certificate_name */
        char *host;      /* as Observation.certificate_host */
} Certificate;
DECLARE_OBJECT(Certificate, certificate);
