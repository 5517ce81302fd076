/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a report says, collected from the rows of the history part by part.
 *
 * Outages form incidents as on a status page (history/grouping.h). Each check is in one entry at most, and
 * checks with the same incidents share it. So the reboot of a host with twelve checks takes one entry. */

#include "api/history.h"
#include "model/report.h"
#include "problems/overview.h"

#define DIGEST_ENTRIES_MAX 10 /* of each list */
#define DIGEST_NAMES_MAX 20   /* of one entry */

/* Each class is counted apart: a failed backup is down for a day, which says nothing of an availability. */
typedef enum DigestClass {
        DIGEST_PROBED,
        DIGEST_SERVER,
        DIGEST_JOB,
        DIGEST_REMOVED_BEAT, /* the history does not say whether it was a server or a job */
        DIGEST_NODE,
        _DIGEST_CLASS_MAX
} DigestClass;

typedef struct DigestCheck {
        ReportRow *row;
        DigestClass counts_as;
        bool is_selected;     /* otherwise the report leaves it out */
        bool was_listed;      /* it was selected before any incident showed a notification */
        bool was_notified;    /* the alert has had a DOWN about it */
        bool is_down;         /* now */
        IncidentRow *longest; /* NULL: it had no incident */
        uint64_t n_outages;   /* how often it went down in its incidents */
        GString *incidents;   /* their numbers, to compare; NULL: none */
        char *attention;      /* sentences about the present, or NULL */
        bool has_own_problem; /* one of these is not about an outage */
} DigestCheck;

typedef struct DigestEntry {
        const DigestCheck *worst; /* NULL: the entry has no figures */
        GPtrArray *checks;        /* of DigestCheck, the worst first */
        char *sentence;           /* that takes the place of the names, or NULL */
} DigestEntry;

typedef enum DigestList {
        DIGEST_LIST_ATTENTION,
        DIGEST_LIST_PROBED,
        DIGEST_LIST_BEATS,
        DIGEST_LIST_NODES,
        _DIGEST_LIST_MAX
} DigestList;

typedef struct DigestTotal {
        uint64_t n_checks;
        uint64_t n_failed;    /* those with an incident */
        uint64_t n_incidents; /* in which one of them took part */
        Seconds seconds;
} DigestTotal;

typedef struct Digest {
        ReportRange range;
        GHashTable *checks;  /* ID -> DigestCheck */
        GArray *outages;     /* all of them, to be grouped */
        uint64_t n_unlisted; /* problems that the overview only counts */

        /* Complete after digest_finish(). */
        DigestTotal totals[_DIGEST_CLASS_MAX];
        uint64_t n_incidents;
        GPtrArray *lists[_DIGEST_LIST_MAX]; /* of DigestEntry */
} Digest;

Digest *digest_new(void);
Digest *digest_free(Digest *digest);
DEFINE_CLEANUP(Digest, digest_free);

/* Call these in this order. All arguments are copied. */
void digest_add_row(Digest *digest, const ReportRow *row, DigestClass counts_as, bool is_selected);
/* It ignores a check without a row. An incident that notified the alert selects its check. */
void digest_add_incident(Digest *digest, const IncidentRow *row, const char *alert_name);
/* with_cluster: also the problems that are about no check. */
void digest_add_problems(Digest *digest, const Overview *overview, bool with_cluster);
void digest_add_disabled(Digest *digest, const Check *check);
void digest_finish(Digest *digest);

bool digest_is_empty(const Digest *digest); /* it has no check but those of nodes */
/* A restart of the cluster leaves a few seconds of each check unobserved. Only the totals mention these. */
bool seconds_lack_a_percent(const Seconds *seconds);

typedef struct DigestStyle {
        GTimeZone *zone;
        unsigned n_entries; /* of each list */
        unsigned n_names;   /* of each entry */
        size_t max_bytes;   /* the lists get shorter until the body fits */
        bool hides_reasons;
} DigestStyle;

ReportText *digest_to_text(const Digest *digest, const DigestStyle *style); /* text.c; the caller frees */
/* The same totals, and then only the name and the figures of each selected check. */
ReportText *digest_to_customer_text(const Digest *digest, GTimeZone *zone, size_t max_bytes);
