/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The history is a sequence of numbered entries, each a list of events. docs/development/history.md says how
 * they are recorded and copied.
 *
 * All instants are whole Unix seconds, and an interval excludes its end. Read entries in the order of their
 * numbers. HistoryEntry.at never decreases, except at a rewind. An event applies from HistoryEntry.at on,
 * unless its kind says otherwise. */

#include "model/check.h"
#include "model/page-look.h"
#include "model/status-note.h"

#define HISTORY_FIRST_NUMBER UINT64_C(1000000001) /* smaller numbers are left for imports */
#define HISTORY_MONTHS 25                         /* monthly snapshots that are kept */
#define HISTORY_BLIND_MIN_USEC (5 * USEC_PER_SEC) /* shorter blind spans are not recorded */
#define HISTORY_BACKDATE_MAX_SEC 60               /* of the start of a check's blind time */
#define HISTORY_MARK_BACKDATE_SEC 86400 /* of the ends of an unstable period, as far as readers look ahead */
#define HISTORY_FIRST_RESULT_SEC 60     /* a shorter wait for the first result of a check is not blind */
#define HISTORY_ENTRY_BYTES (256 * 1024) /* about; further events go into the next entry */
#define HISTORY_EVENTS_MAX 8192          /* of one entry */
#define HISTORY_WITHDRAWALS_MAX 256      /* of one commit */
#define HISTORY_UNENDED_MAX 256          /* likewise */

/* Names an incident. Stored IDs may repeat after a check is restored. */
typedef struct HistoryIncident {
        char *id;
        usec_t since; /* Incident.since, in microseconds: a part of the key, not a date */
} HistoryIncident;
DECLARE_OBJECT(HistoryIncident, history_incident);

/* What is known about the start of an outage. */
typedef enum Onset {
        ONSET_PROBE,   /* it is the failed probe; a node has failed a minute before that */
        ONSET_CONTACT, /* it is the last contact with the node */
        ONSET_UNKNOWN, /* the check was found down, and had not been observed before */
        _ONSET_MAX
} Onset;
DECLARE_STRTAB(onset, Onset);

/* Whether the outage may have begun before its date. */
static inline bool onset_is_late(Onset onset, bool is_node) {
        return onset == ONSET_UNKNOWN || (is_node && onset == ONSET_PROBE);
}

/* Each kind lists the members of HistoryEvent that it uses. */
typedef enum HistoryEventKind {
        /* check, name, tags, disabled, is_node, is_beat, no_default_alerts, waits: it was added, or one of
         * these has changed. In a snapshot also state, if up. Likewise for its mark "unstable":
         * unstable_since, unstable_until, dates_mark, uplink and detail (the reason). check, removed: it was
         * removed. If it returns, it is unknown and not blind. */
        HISTORY_CHECK,
        /* check, state; if it is down also incident, detail, keeps_steps and onset. A check
         * is unknown before its first one. An outage began `lead` seconds before the entry, but not before
         * the previous state. With since and until, an excuse covers that time, up to the next such
         * event. If this event or the removal of a check ends an outage, that was blind from `since`. */
        HISTORY_STATE,
        /* period, name (of its window), checks, tags, all, since, until, detail (the reason), announced,
         * changed, first_start: it replaces the period with that ID. Seconds before the entry stay as they
         * were.
         * period, removed: it was removed. */
        HISTORY_PERIOD,
        /* check, since: it is blind from `since`, at most HISTORY_BACKDATE_MAX_SEC before the entry. In a
         * snapshot or for a server (history/late-reports.h), `since` may be older.
         * check, removed: it is no longer blind. */
        HISTORY_BLIND,
        /* since, until: all checks were blind. It lies between the previous entry and this one. */
        HISTORY_GAP,
        /* check, incident, name, masks_keys: a DOWN was created for the alert of that name.
         * With unstable_since, it was an UNSTABLE about the present mark.
         * check, incident, detail: a DOWN or STILL DOWN gave this cause, which is not the first one. */
        HISTORY_NOTIFIED,
        HISTORY_ACKNOWLEDGED, /* check, incident, name (the user), detail (the reason), until */
        HISTORY_NOTE,         /* note: a planner puts a RECORD_NOTE, and the same commit moves it here */
        /* entries, monthly: the first event of an entry. This entry and the next `entries` - 1 have the same
         * `at` and list all that holds then: each check, each known state, each period and blind check, and
         * again the notified and acknowledged events of open incidents. A check or period that they omit
         * is removed, an omitted state is unknown, and no other check is blind. */
        HISTORY_SNAPSHOT,
        HISTORY_REWIND, /* cut off all earlier entries at this entry's `at`; a snapshot follows */
        /* check, incident, since, until, name (the user), detail (the reason): that outage was a false
         * alarm. Its time down before `until` is blind, so a later relapse still counts. The event may come
         * months after the outage, and snapshots do not repeat it. With removed, the outage counts again. */
        HISTORY_WITHDRAWN,
        /* look: a page had it until this entry. Snapshots do not repeat this or the next two. */
        HISTORY_PAGE,
        /* period, name (the ID of its window), since, until, detail (the public text), announced,
         * first_start: these `pages` had announced that work for these `checks`. It is cancelled if the
         * entry is before `since`, and else completed early. */
        HISTORY_CALLED_OFF,
        HISTORY_UPGRADE, /* the cluster has left LEVEL_UNRECORDED; from then on, feeds keep their entries */
        _HISTORY_EVENT_KIND_MAX
} HistoryEventKind;
DECLARE_STRTAB(history_event_kind, HistoryEventKind);

#define TAGS_LABEL_MAX_BYTES 1024 /* as JSON; an incident keeps such a label for each alert that needs it */

/* What the end of an outage must repeat of its DOWN to one alert, if that was more than the incident's
 * ID. */
typedef struct KnownAs {
        char *alert;  /* its name */
        char *shared; /* IncidentAlert.shared */
        char *tags;   /* Opening.tags */
} KnownAs;
DECLARE_OBJECT(KnownAs, known_as);

typedef struct HistoryEvent {
        HistoryEventKind kind;
        char *check;  /* ID */
        char *period; /* ID */
        char *name;
        char *shared;     /* of a notified event, as in KnownAs */
        char *tags_label; /* likewise */
        char **tags;
        char **checks; /* IDs */
        bool all;
        bool disabled;
        bool is_node; /* the built-in check of a node */
        bool is_beat;
        bool no_default_alerts;  /* so that their reports leave the check out after its removal, too */
        union {                  /* stored histories have both in one member */
                bool waits;      /* for its first result; in entries without this, that time stays blind */
                bool masks_keys; /* the alert's Opening has a masked key; earlier releases sent the key */
        };
        /* On pages, the ID of its incident does not depend on the order of the services. Outages without
         * this keep the IDs that readers have seen. */
        bool keeps_ids;
        bool keeps_steps; /* implies that; on pages, its incident only gains steps (page/course.h) */
        /* CheckStatus.unstable_since, in microseconds: the key of its mark "unstable"; 0: it has none */
        usec_t unstable_since;
        /* The last failed probe of that mark while it is settling, or of the mark that this event ends.
         * Otherwise 0. In microseconds too. */
        usec_t unstable_until;
        bool dates_mark; /* the period begins at unstable_since; without this, at the entry */
        bool uplink;     /* that mark is INSTABILITY_UPLINK */
        Onset onset;     /* of its incident; the newest event counts */
        bool removed;
        CheckState state;
        HistoryIncident *incident;
        char *detail;
        /* If detail says why a check has failed, these two have that as data: model/stored-reasons.h */
        GPtrArray *reasons;
        char *reason_kind;
        char *target_changes; /* of an outage: target_changes_text() */
        uint64_t since;
        uint64_t until;
        usec_t announced; /* this and the next two: as in Period */
        usec_t changed;
        usec_t first_start;
        uint64_t lead;
        uint64_t entries;
        bool monthly;
        StatusNote *note;
        PageLook *look;
        char **pages; /* IDs */
} HistoryEvent;
DECLARE_OBJECT(HistoryEvent, history_event);

/* Updates a list of KnownAs, which may be NULL, with a notified event. The latest event of an alert
 * counts. */
void known_as_update(GPtrArray **list, const HistoryEvent *notified);

/* A RECORD_ENTRY. Store and pass on Record.body, which may have members of a newer version. */
typedef struct HistoryEntry {
        char *id; /* history_entry_id() */
        uint64_t number;
        uint64_t at;
        GPtrArray *events; /* of HistoryEvent */
} HistoryEntry;
DECLARE_OBJECT(HistoryEntry, history_entry);

/* These IDs sort like the numbers. The caller frees the result. */
char *history_entry_id(uint64_t number);

/* An entry as it is stored. */
typedef struct HistoryText {
        uint64_t number;
        char *body;
} HistoryText;
DECLARE_OBJECT(HistoryText, history_text);

/* Numbers of entries; both ends are included. */
typedef struct HistoryRange {
        uint64_t first;
        uint64_t last;
} HistoryRange;
DECLARE_OBJECT(HistoryRange, history_range);

typedef struct HistoryMonth {
        uint64_t number; /* the first entry of a monthly snapshot */
} HistoryMonth;
DECLARE_OBJECT(HistoryMonth, history_month);

/* Entries that no node has. */
typedef struct HistoryLoss {
        uint64_t first;
        uint64_t last;
        uint64_t entries; /* how many of these numbers */
} HistoryLoss;
DECLARE_OBJECT(HistoryLoss, history_loss);

/* What the cluster's clock has shown, and no master has watched. The sums only grow. Unlike entries, this
 * has microseconds of the cluster's clock. */
typedef struct Skipped {
        usec_t total;    /* of all gaps, which include steps forward */
        usec_t from, to; /* the last one */
        usec_t repeated; /* by how much the clock was set back */
        uint64_t losses; /* how often no master could decide for longer than a failover takes */

        bool was_step; /* not stored: this master has worked throughout the last gap */
} Skipped;
DECLARE_OBJECT(Skipped, skipped);

/* The single RECORD_HISTORY: see value_history(). The history consists of the entries first to next - 1. */
typedef struct History {
        uint64_t first;
        uint64_t next;
        uint64_t since;    /* when the history began, even if those entries have expired */
        uint64_t until;    /* the end of recorded time; see history/present.h */
        char *sum;         /* of the records that the entries describe */
        uint64_t snapshot; /* the first entry of the newest snapshot */
        uint64_t snapshot_at;
        GPtrArray *months;          /* of HistoryMonth, oldest first */
        bool rewind;                /* requested; the same commit carries it out */
        HistoryLoss *accepted_loss; /* may be NULL; its time stays blind, but backups count as complete */
        GPtrArray *withdrawals; /* of HistoryEvent: requested; the same commit moves them into an entry */
        usec_t ahead;           /* of `until`, after the clock was set back */
        Skipped *skipped;       /* NULL: nothing so far */
} History;
DECLARE_OBJECT(History, history);

Skipped history_skipped(const History *history); /* history may be NULL */
bool history_is_full(const History *history);    /* the next monthly snapshot makes entries expire */
void history_expire(History *history);           /* keeps the newest HISTORY_MONTHS */

/* What a node says about the history in each heartbeat. */
typedef struct HistoryStanding {
        usec_t realtime; /* its clock */
        uint64_t until;  /* History.until of its value */
        usec_t watched;  /* a master kept working from `until` to this instant */
        bool stores;     /* its file can be written */
        uint64_t first;  /* the newest range of numbers that its file has; 0: none */
        uint64_t last;
        uint64_t earlier; /* a hash of the older ranges of the history that its file has; 0: none */
} HistoryStanding;
DECLARE_OBJECT(HistoryStanding, history_standing);

/* A RECORD_BLIND. It exists while the check is blind. */
typedef struct Blind {
        char *check_id;
        uint64_t since;
} Blind;
DECLARE_OBJECT(Blind, blind);

/* An outage whose DOWN had no end when a history stopped: alerts/inherited.h. */
typedef struct UnendedOutage {
        char *check; /* ID */
        char *name;
        bool is_node;
        HistoryIncident *incident;
        char *detail;
        char **notified;     /* names of alerts */
        char **masked;       /* those of them with HistoryEvent.masks_keys */
        GPtrArray *known_as; /* of KnownAs */
        uint64_t down;       /* seconds */
        uint64_t until;      /* when the check was last known to be down */
        bool has_recovered;
} UnendedOutage;
DECLARE_OBJECT(UnendedOutage, unended_outage);

/* The body of CHANGE_HISTORY: a rewind, an accepted loss, a withdrawal, an import, or the unended outages of
 * an import.
 *
 * An import reserves the numbers before History.first. After CHANGE_DONE, the requesting node stores its
 * entries under these numbers, and the other nodes fetch them. The entries must begin with a snapshot, and
 * none may be later than History.since. The last one has a gap from the end of the export to that
 * instant. */
typedef struct HistoryChange {
        bool rewind;
        uint64_t first;    /* of the imported entries */
        uint64_t next;     /* must still be History.first */
        uint64_t since;    /* `at` of the first one */
        GPtrArray *months; /* of HistoryMonth: their newest HISTORY_MONTHS monthly snapshots, oldest first */
        HistoryLoss *accepted_loss;
        HistoryEvent *withdrawal; /* a HISTORY_WITHDRAWN */
        GPtrArray *unended;       /* of UnendedOutage */
} HistoryChange;
DECLARE_OBJECT(HistoryChange, history_change);
