/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to the builder: the private data behind the services of a page. */

#include "page/builder.h"
#include "page/spans.h"
#include "page/spells.h"

/* Outages are read from this long before the first day, so that an incident around midnight stays whole. */
#define PAGE_MARGIN_SEC 86400

/* An incident of one check. Instants are Unix seconds. */
typedef struct Outage {
        const struct Source *source;
        char *id;          /* public */
        char *incident_id; /* with `start`: as in NoteIncident */
        int64_t start;
        Interval time;  /* from when it became public, which decides the IDs */
        int64_t lead;   /* it was down that much earlier */
        GArray *pauses; /* of Interval: when the check was up in between */
        GArray *spells; /* of DownSpell, oldest first */
        int64_t again;  /* this and the next: as in PageOutage */
        bool unobserved;
        int64_t seen_up; /* as in PageOutage */
        uint64_t down;
        uint64_t unseen; /* further seconds in which it may have been down */
        bool at_least;
        bool starts_in_gap; /* no second is recorded from `start` until `time`, but visitors saw `start` */
        bool keeps_ids;     /* this and the next: as in HistoryEvent */
        bool keeps_steps;
        bool is_withdrawn; /* it is not shown, but its incident keeps the ID */
        unsigned n_newer;  /* outages of the page */
} Outage;

typedef struct Source {
        char *check_id;
        PageService *service;   /* borrowed from the data */
        HistoryIncident *open;  /* NULL: its last state is not down */
        uint64_t open_in;       /* the entry in which that outage has begun; 0: the history lacks it */
        int64_t covered_since;  /* by its own window or that of a dependency; TIME_OPEN: there is none */
        int64_t covered_until;  /* the end of the last maintenance in its history, or 0 */
        ServiceState uncovered; /* its state without that window */
        uint64_t confirmed;
        uint64_t locations;
        GPtrArray *outages;    /* of Outage */
        Spans *spans;          /* of those outages; set by incidents_assemble() */
        char *degrader_id;     /* of its second check, or NULL */
        GArray *degrader_past; /* of Segment, or NULL */
} Source;

Source *source_new(const char *check_id, PageService *service);
void source_free(void *source);
/* until: as for page_builder_set_past() */
void source_set_outages(Source *source, const PageBuilder *builder, const CheckPast *past, int64_t until);

struct PageBuilder {
        PageData *data;
        GTimeZone *zone;
        int64_t first_day;
        Interval range;
        int64_t outages_from;     /* before the margin if an older thread is open */
        GPtrArray *sources;       /* of Source */
        GPtrArray *notes;         /* of NoteInfo, oldest first; may be NULL */
        GPtrArray *announcements; /* page/planned-work.h */
        PageLook *look;
        bool is_before_upgrade; /* below LEVEL_2_0, the feed must equal that of the master */
        bool keeps_steps;       /* as in the events that the master writes now */
        DatedEvent upgrade;     /* HISTORY_UPGRADE, without the event; zero: the history has none */
};

/* A digest that reveals nothing about the text. The caller frees it. */
char *public_id(const char *format, ...) G_GNUC_PRINTF(1, 2);
char *public_service_id(const PageData *data, const char *check_id);
char *public_note_id(const PageData *data, const char *note_id); /* for PageUpdate.id */

/* From when on the open threads need their outages, to keep their IDs. TIME_OPEN: there is none. */
int64_t incidents_open_since(const PageBuilder *builder);
/* Of PageIncident, for PageData.incidents. It sets PageData.omitted_incidents. */
GPtrArray *incidents_assemble(const PageBuilder *builder);
