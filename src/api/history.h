/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The arguments and results of the methods that read the history. Instants are CLOCK_REALTIME in whole
 * seconds, and ranges exclude their end. */

#include "model/availability.h"
#include "model/field.h"

/* One part of an answer has at most this many rows, and days or hours. */
#define HISTORY_PART_ROWS_MAX 1000
#define HISTORY_PART_SLOTS_MAX 20000

#define INVALID_CURSOR_TEXT "The cursor is invalid. Pass an empty one, or the one from the previous part."
#define REVERSED_RANGE_TEXT "The range ends before it begins. Swap \"from\" and \"to\"."

/* Without checks and tags it selects all checks, including removed ones. */
typedef struct HistoryFilter {
        char **checks;   /* IDs or names */
        char **tags;     /* compared with the newest tags of each check */
        usec_t from;     /* 0: seven days before `to` */
        usec_t to;       /* 0: the end of recorded time */
        char *time_zone; /* of days and hours; empty: UTC */
        bool days;       /* fill ReportRow.days */
        bool hours;      /* fill ReportRow.hours */
        bool structured; /* fill day_figures and hour_figures instead */
        /* Also list INCIDENT_ROW_UNSTABLE, and put the unstable seconds into the texts of days and hours. A
         * client that counts rows or numbers does not expect these. */
        bool unstable;
        bool separate; /* each outage of an incident gets a row of its own */
        bool means;    /* fill ReportRow.mean_response, for which the other nodes are asked */
} HistoryFilter;
DECLARE_OBJECT(HistoryFilter, history_filter);

/* What an answer covers. All parts of an answer have the same range. */
typedef struct ReportRange {
        usec_t from;
        usec_t to;
        usec_t since;  /* the start of recorded time */
        usec_t until;  /* the end of recorded time; 0: nothing is recorded */
        bool complete; /* false: this node lacks entries, and their time counts as blind */
} ReportRange;
DECLARE_OBJECT(ReportRange, report_range);

/* ---- GetReport ---- */

/* A day or an hour, for clients that prefer a dictionary to a short text. */
typedef struct SlotFigures {
        char *start; /* as ReportSlot.label */
        Seconds seconds;
} SlotFigures;
DECLARE_OBJECT(SlotFigures, slot_figures);

typedef struct ReportRow {
        char *name; /* the newest one */
        char *id;
        Seconds seconds;    /* the fields up, down, maintenance, blind, disabled and absent */
        char *availability; /* empty: no figure */
        char *coverage;
        uint64_t incidents;
        uint64_t longest;
        bool at_least;      /* the seconds down and `longest` are lower bounds */
        uint64_t withdrawn; /* the blind seconds that belong to withdrawn outages */
        uint64_t unstable;  /* the seconds up in which the check was unstable */
        bool node;          /* the built-in check of a node */
        bool removed;       /* the cluster no longer has it */
        char **days;        /* for report_slot_parse(), oldest first */
        char **hours;
        GPtrArray *day_figures; /* of SlotFigures */
        GPtrArray *hour_figures;
        usec_t mean_response; /* of the successful probes of all nodes; 0: no figure */

        bool is_beat, no_default_alerts; /* for reports/: neither sent nor copied */
} ReportRow;
DECLARE_OBJECT(ReportRow, report_row);

/* Replaces the texts in days and hours by day_figures and hour_figures. */
void report_row_structure(ReportRow *row);

/* A day or an hour. It travels as one text, because a month of 10,000 checks has 300,000 days:
 * "2026-11-03 86340 60 0 0 0 0". The unstable seconds follow, if there are any. */
typedef struct ReportSlot {
        char label[sizeof "2026-11-03T04:00:00Z"]; /* a local date, or the start of an hour in RFC 3339 */
        Seconds seconds;
} ReportSlot;

char *report_slot_format(const char *label, const Seconds *seconds); /* the caller frees the text */
int report_slot_parse(const char *text, ReportSlot *ret);            /* -EBADMSG */

/* ---- ListIncidents ---- */

typedef enum IncidentRowKind {
        INCIDENT_ROW_OUTAGE,
        INCIDENT_ROW_BLIND, /* one check got no verdict */
        INCIDENT_ROW_GAP,   /* no check was observed; the row has only start and end */
        /* one check had that mark; of the details, it has `unstable`, `unobserved`, `cause`,
         * `notified` and the events */
        INCIDENT_ROW_UNSTABLE
} IncidentRowKind;
DECLARE_STRTAB(incident_row_kind, IncidentRowKind);

typedef enum IncidentEventKind {
        INCIDENT_EVENT_QUEUED, /* a DOWN or UNSTABLE was created, which says nothing about its delivery */
        INCIDENT_EVENT_ACKNOWLEDGED
} IncidentEventKind;
DECLARE_STRTAB(incident_event_kind, IncidentEventKind);

/* The events of one row, beyond which they are only counted. */
#define INCIDENT_QUEUED_MAX 32
#define INCIDENT_ACKNOWLEDGED_MAX 8

typedef struct IncidentEvent {
        IncidentEventKind kind;
        usec_t at;
        bool at_latest;   /* the entry with the exact time has expired or is lost */
        char *name;       /* of the alert or the user, at that time */
        char *reason;     /* of an acknowledgement */
        uint64_t repeats; /* how many more such messages the row has for this alert */
        char *newer_kind; /* Field.newer */
} IncidentEvent;
DECLARE_OBJECT(IncidentEvent, incident_event);

/* A row describes the whole incident, also if the range contains only a part of it. But outages share a row
 * only if they all count, or were withdrawn together. */
typedef struct IncidentRow {
        IncidentRowKind kind;
        char *check; /* its newest name */
        char *check_id;
        char *id; /* of the incident; only unique together with `start` */
        usec_t start;
        usec_t end;       /* 0: it has not ended */
        uint64_t down;    /* seconds of the class down */
        bool at_least;    /* a part of the outage was not observed */
        bool unobserved;  /* the check was still down when it was disabled or removed */
        bool planned;     /* it was down only in maintenance, so it is no incident of a report */
        uint64_t outages; /* how often the check went down */
        char *cause;
        char **notified; /* the alerts for which a DOWN or UNSTABLE was created */
        char *acknowledged_by;
        char *acknowledged_reason;
        char **later_causes; /* of its later outages, if they differ */
        uint64_t withdrawn;  /* seconds that would otherwise be a part of `down` */
        char *withdrawn_by;
        char *withdrawn_reason;
        uint64_t unstable; /* seconds, as in ReportRow */
        char *changed;     /* what was different about the target */
        char **causes;     /* for screens: causes_from_phrases(); only in the result of ListIncidents() */
        GPtrArray *events; /* of IncidentEvent, oldest first */
        uint64_t events_omitted;
        bool removed;     /* its check; only in the result of ListIncidents() */
        char *newer_kind; /* Field.newer */

        Interval first_outage; /* for grouping_add(): neither sent nor copied */
} IncidentRow;
DECLARE_OBJECT(IncidentRow, incident_row);

/* ---- WithdrawOutage and ReinstateOutage ---- */

typedef struct OutageRequest {
        usec_t at;
        char *reason;
        bool whole_row; /* also the outages that ListIncidents() has in one row with this one */
} OutageRequest;
DECLARE_OBJECT(OutageRequest, outage_request);

/* ---- ExportHistory and ImportHistory ---- */

/* An export is JSON lines: this header, each entry (model/history.h) newest first, and
 * HISTORY_EXPORT_END. */
typedef struct HistoryExport {
        uint64_t quptime_history; /* the format */
        uint64_t next;            /* as in History */
        uint64_t until;
        char *cluster_id; /* may be empty */
} HistoryExport;
DECLARE_OBJECT(HistoryExport, history_export);

#define HISTORY_EXPORT_FORMAT 2
/* Its events have no reasons as data, so 2.0.0 can import it. From format 2, it would lose the causes. */
#define HISTORY_EXPORT_FORMAT_WITH_SENTENCES 1
#define HISTORY_EXPORT_END "{\"end\":true}"
#define HISTORY_TEXT_BYTES (1024 * 1024)         /* a part ends with the line that reaches this size */
#define HISTORY_TEXT_MAX_BYTES (4 * 1024 * 1024) /* of one part */

/* ---- GetResponseTimes ---- */

typedef struct ResponseRange {
        usec_t from; /* 0: the oldest that the node has */
        usec_t to;   /* 0: now */
        bool days;   /* instead of hours */
        char *node;  /* the ID or name of the node whose probes are meant; NULL: the one that is asked */
} ResponseRange;
DECLARE_OBJECT(ResponseRange, response_range);

/* The successful scheduled probes of one node in an hour or a UTC day. */
typedef struct ResponseTime {
        usec_t start;
        uint64_t count;
        usec_t sum;
        usec_t minimum;
        usec_t maximum;
} ResponseTime;
DECLARE_OBJECT(ResponseTime, response_time);

void response_time_merge(ResponseTime *total, const ResponseTime *more); /* keeps total->start */
