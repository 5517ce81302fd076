/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What all files of one page share: the current states, and the words for times, services and incidents. The
 * words are plain text. Times are absolute, because a file cannot know when it is read. */

#include "model/page-data.h"
#include "model/status-note.h"

typedef struct View {
        const PageData *data;
        GTimeZone *zone;
        GHashTable *services;                /* by ID */
        GHashTable *impaired;                /* PageService -> the ServiceState that open notes give it */
        unsigned counts[_SERVICE_STATE_MAX]; /* by view_state() */
        /* The newest of the worst open incidents, or NULL. Notices and those that are monitoring do not
         * count. */
        const PageIncident *open;
        const GPtrArray *former_labels; /* of the incident whose entry the feed is writing, or NULL */
        GHashTable *words;              /* of page_words_new(); NULL until a phrase is needed */
        GStringChunk *texts;
} View;

void view_init(View *view, const PageData *data); /* data: borrowed */
void view_done(View *view);
/* A view is English, unless this follows view_init(). */
void view_translate(View *view);

/* All returned texts live until view_done(). */
const char *view_text(View *view, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* ---- phrases, by their names in languages/en.txt ---- */

/* The name is followed by pairs of a placeholder and its value: SAY(view, "since", "time", "14:32"). */
#define SAY(view, name, ...) SAY_COUNTED(view, name, 1, __VA_ARGS__)
/* The count chooses the form, and is the value of {count}. */
#define SAY_COUNTED(view, name, count, ...)                                                                 \
        view_fill(view, name, count, (const char *const[]){ __VA_ARGS__ __VA_OPT__(, ) NULL })
const char *view_fill(View *view, const char *name, uint64_t count, const char *const *values);
const char *view_form(View *view, const char *name, unsigned index); /* of a list, such as "months" */
const char *view_join(View *view, const char *name, const char *first, const char *second);
const char *view_number(View *view, uint64_t number);
const char *view_decimal(View *view, const char *number); /* number: "99.98" */
const char *view_percent(View *view, const char *number);

/* ---- the page ---- */

const char *view_title(View *view);
const char *view_zone_name(const View *view);
/* The address of a path below the page. NULL: the page has no URL. */
const char *view_url(View *view, const char *path);
/* The state that describes the whole page. View.open counts as down, or as degraded. */
ServiceState view_overall_state(const View *view);
/* The services that "all" is about: with those beyond the limit, without those that are waiting. */
uint64_t view_n_judged(const View *view);
/* "Outages shorter than 2 min are not listed." NULL: all are. */
const char *view_after(View *view);
const char *view_omitted_services(View *view); /* "3 services are not shown." */
const char *view_headline(View *view);         /* "Checkout is down" */
const char *view_counts(View *view); /* "5 of 7 services are operational, and 1 is in maintenance." */

/* ---- services ---- */

/* Without a master, no state is known. */
ServiceState view_state(const View *view, const PageService *service);
const char *view_state_words(View *view, ServiceState state); /* "Operational" */
/* "99.98%", rounded down. NULL: there is no data. */
const char *view_availability(View *view, const PageService *service);
const char *view_coverage(View *view, const PageService *service);
const char *view_names(View *view, char *const *ids);                 /* "Website, Checkout and API" */
const char *view_maintained(View *view, const PageMaintenance *work); /* likewise, or "All services" */
const char *view_called_off(View *view, const PageMaintenance *work); /* "Cancelled maintenance" */

/* ---- incidents ---- */

/* One line of an incident's course: a note, or what the monitoring saw. */
typedef struct Step {
        const char *id;
        usec_t at;
        const char *status;  /* a name of NoteStatus */
        const char *heading; /* "Identified", "Detected" */
        const char *text;
        const char *title; /* as in PageUpdate */
        /* With the steps after it that have its heading and its minute, and are no notes. These have 0. */
        unsigned n_together;
        const char *summary; /* of those, if they are many: "A, B, C and 20 more services are down." */
        usec_t edited;
        bool is_note;     /* so its text may be in any language */
        bool keeps_state; /* as in StatusNote */
} Step;

const char *view_incident_title(View *view, const PageIncident *incident);
GArray *view_steps(View *view, const PageIncident *incident); /* of Step, newest first; the caller frees */
/* All that stands under its heading: a note with its title, or the sentences of Step.n_together. */
const char *view_step_text(View *view, const Step *step);
/* For view_steps(), if the incident has no PageIncident.steps. */
GArray *view_former_steps(View *view, const PageIncident *incident);
const char *view_note_heading(View *view, const PageUpdate *update, const char *status);
usec_t incident_updated(const PageIncident *incident);
bool incident_is_down(const PageIncident *incident); /* one of its outages has not ended */
bool incident_was_down(const PageIncident *incident, usec_t at);
/* Only a note keeps it open: its services have recovered, and no later note says otherwise. */
bool incident_is_monitoring(const PageIncident *incident);
/* It has ended with a recovery or a resolving note, and not just with the monitoring. */
bool incident_is_resolved(const PageIncident *incident);
/* The present one of an open incident, and the worst one of a past incident. An outage is major. */
NoteImpact incident_impact(const PageIncident *incident);
/* Whether its last note states an impact. Without one, notes do not change the states of services. */
bool incident_has_impact(const PageIncident *incident);
const char *view_incident_kind(View *view, const PageIncident *incident); /* of an open one: "Notice" */

/* ---- times ---- */

typedef enum TimeForm {
        FORM_DAY = 1 << 0,   /* "17 Nov" */
        FORM_YEAR = 1 << 1,  /* "2026" */
        FORM_CLOCK = 1 << 2, /* "14:32" */
        FORM_ZONE = 1 << 3,  /* "CET" */
        FORM_WEEKDAY = 1 << 4,
        FORM_FULL = FORM_DAY | FORM_YEAR | FORM_CLOCK | FORM_ZONE
} TimeForm;

const char *view_time(View *view, usec_t instant, unsigned form);
/* "Sun 22 Nov, 02:00 to 03:00 CET". It names the year unless that is the year of `now`. */
const char *view_range(View *view, usec_t from, usec_t until, usec_t now);
const char *view_rfc3339(View *view, usec_t instant); /* NULL for 0 */
bool view_same_day(const View *view, usec_t a, usec_t b);
const char *view_bar_date(View *view, unsigned bar);     /* "17 Nov", for one of PAGE_DAYS */
const char *view_duration(View *view, uint64_t seconds); /* "1 h 34 min" */
