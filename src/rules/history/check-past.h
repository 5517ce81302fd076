/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the entries say about one check: its timeline, its incidents, its marks and its own blind time. */

#include "history/cluster-past.h"
#include "history/past-marks.h"

/* An incident takes the cause of a later outage, or that in a notification, while it has fewer than
 * these. */
#define PAST_LATER_CAUSES_MAX 8
#define PAST_TOLD_CAUSES_MAX 32

/* One of the times that the check went down during an incident. */
typedef struct PastOutage {
        Interval time;
        int64_t found;      /* its verdict */
        uint64_t found_in;  /* the number of that entry */
        uint64_t ended_in;  /* likewise, of its end */
        bool has_recovered; /* as in PastIncident */
        char *cause;
        unsigned n_causes;   /* how many later causes its incident had when it ended */
        unsigned withdrawal; /* the same for outages that were withdrawn together; 0: it is not withdrawn */
        char *withdrawn_by;
        char *withdrawn_reason;
} PastOutage;

typedef struct PastIncident {
        HistoryIncident *key; /* NULL: the events name none */
        Interval time;        /* from its first outage to the end of its last one */
        int64_t found;        /* the verdict on its first outage */
        bool began_earlier;   /* than the entries that were read */
        bool has_recovered;   /* it ended because the check was up, not because the monitoring ended */
        bool keeps_ids;       /* this and the next: as in HistoryEvent */
        bool keeps_steps;
        bool found_late;      /* onset_is_late() */
        GPtrArray *outages;   /* of PastOutage, oldest first */
        char *cause;          /* of its first outage */
        char *target_changes; /* of its first outage, or NULL */
        char **later_causes;  /* the other ones, of its later outages and in its notifications */
        char **notified;
        char **masked;         /* those of them with HistoryEvent.masks_keys */
        GPtrArray *known_as;   /* of KnownAs; may be NULL */
        char *acknowledged_by; /* the latest acknowledgement */
        char *acknowledged_reason;
        GPtrArray *responses; /* of PastResponse; may be NULL */
} PastIncident;

typedef struct CheckPast {
        Timeline *timeline;
        GPtrArray *incidents; /* of PastIncident, oldest first; Segment.incident is an index */
        GArray *blind;        /* of Interval: no verdict for this check; without ClusterPast.gaps */
        GPtrArray *marks;     /* of PastMark */
        bool is_node, is_beat, no_default_alerts;
        bool exists;      /* after the last entry that was read */
        bool is_outdated; /* it ends before now: history/present.h */
} CheckPast;

/* events: of DatedEvent, those of this check within ClusterPast.numbers. Nothing stays borrowed. */
CheckPast *check_past_new(const ClusterPast *cluster, const char *check_id, const GArray *events);
CheckPast *check_past_free(CheckPast *past);
DEFINE_CLEANUP(CheckPast, check_past_free);
