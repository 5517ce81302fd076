/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The result of GetPage(): all that a status page shows. Every member is public, so there is none for a
 * target, a detail, a reason, a user or a node. IDs are digests, because users may choose the real ones.
 *
 * Instants are CLOCK_REALTIME. Other times are whole seconds, unless they are a usec_t. */

#include "model/availability.h"
#include "model/field.h"

#define PAGE_DAYS 90
#define PAGE_HOURS 48         /* of response times */
#define PAGE_TOGETHER_SEC 120 /* outages that begin within this time can be one event */

typedef enum ServiceState {
        SERVICE_UNKNOWN, /* not observed */
        SERVICE_UP,
        SERVICE_DOWN,
        SERVICE_MAINTENANCE,
        SERVICE_PAUSED, /* the check is disabled */
        /* The rest is only in page/view.h. */
        SERVICE_WAITING, /* PageService.waiting */
        /* it is up, but PageService.degraded is set, or an open note has the impact minor */
        SERVICE_DEGRADED,
        SERVICE_DISRUPTED, /* it is up, but an open note has the impact major */
        _SERVICE_STATE_MAX
} ServiceState;
DECLARE_STRTAB(service_state, ServiceState);

/* Consecutive days with the same figures. If all figures are empty, the check was absent or disabled. */
typedef struct PageDays {
        uint64_t count;
        bool up; /* for at least a second */
        uint64_t down;
        uint64_t maintenance;
        uint64_t blind;
        uint64_t unstable; /* a part of the time up; visitors read "degraded" */
} PageDays;
DECLARE_OBJECT(PageDays, page_days);

PageDays page_days_of(const Seconds *seconds); /* the figures of one day, without the count */

typedef struct PageHour {
        usec_t at;      /* its start */
        usec_t average; /* response time, as the answering node measured it */
} PageHour;
DECLARE_OBJECT(PageHour, page_hour);

/* A check as visitors see it. */
typedef struct PageService {
        char *id;
        char *label;
        char *group;   /* the services of a group are consecutive; empty: above the first group */
        bool folded;   /* its group is shown as one row */
        char **badges; /* names, the preferred one first */
        ServiceState state;
        bool waiting;  /* the state is unknown, but the first result is not overdue */
        bool degraded; /* the state is up, but the check is unstable or its second check is down */
        usec_t since;  /* of the last change between up and down; 0: none */
        /* of all days */
        uint64_t up;
        uint64_t down;
        uint64_t maintenance;
        uint64_t blind;
        uint64_t unstable;
        uint64_t incidents;
        uint64_t longest;
        bool at_least;    /* `down` and `longest` are lower bounds */
        GPtrArray *days;  /* of PageDays: PAGE_DAYS days that end with the local day of PageData.at */
        GPtrArray *hours; /* of PageHour, oldest first; hours without a successful probe are missing */
} PageService;
DECLARE_OBJECT(PageService, page_service);

/* A stretch in which one service was down. */
typedef struct PageOutage {
        char *service; /* ID */
        usec_t since;
        usec_t until;       /* 0: it has not recovered */
        usec_t again;       /* when it last went down after it had been up in between; 0: never */
        bool unobserved;    /* `until` is the end of the monitoring, and no recovery */
        usec_t first_until; /* only with `again`: when it was first up in between */
        usec_t seen_up;     /* only with `unobserved`: when the service was up again; 0: not yet */
} PageOutage;
DECLARE_OBJECT(PageOutage, page_outage);

/* A note of the operators. */
typedef struct PageUpdate {
        char *id;
        usec_t at;
        usec_t edited; /* 0: never */
        char *status;  /* a name of NoteStatus */
        char *impact;  /* a name of NoteImpact; empty: the thread has stated none */
        char *text;
        char *title;      /* only if neither the title of the incident nor the text has it */
        bool keeps_state; /* as in StatusNote */
        bool settled;     /* its services are well again, and other notes say how the incident stands */
} PageUpdate;
DECLARE_OBJECT(PageUpdate, page_update);

typedef enum PageStepKind {
        STEP_NOTE,
        STEP_EARLY_NOTE, /* it says "resolved" while a service is down */
        STEP_DOWN,
        STEP_DOWN_AGAIN,
        STEP_UP,
        STEP_UNOBSERVED, /* the monitoring stopped while the service was down */
        _PAGE_STEP_KIND_MAX
} PageStepKind;
DECLARE_STRTAB(page_step_kind, PageStepKind);

/* A note, or what happened to one service. No later event changes it. */
typedef struct PageStep {
        char *id; /* of a note: that of its PageUpdate */
        PageStepKind kind;
        char *service; /* ID; a note has none */
        usec_t at;
        char *status; /* a name of NoteStatus: how the incident stood after this step */
} PageStep;
DECLARE_OBJECT(PageStep, page_step);

/* The name that a service had at the last step of an incident. */
typedef struct PageFormerLabel {
        char *service; /* ID */
        char *label;
} PageFormerLabel;
DECLARE_OBJECT(PageFormerLabel, page_former_label);

/* An outage without notes, or a thread of notes with the outages that it is about. */
typedef struct PageIncident {
        char *id;
        char *title;      /* empty: the operators gave none that is about its outages */
        char **services;  /* IDs; empty: the whole page */
        bool all;         /* one of its notes is about the whole page */
        char **degraded;  /* IDs of the services for which the impact minor of a note still holds */
        char **disrupted; /* likewise, major */
        usec_t since;
        usec_t until;       /* 0: it is open */
        usec_t recovered;   /* if it is open: a recovery of its services that `outages` may lack */
        uint64_t down;      /* of the service that was down longest */
        bool at_least;      /* a part of the outages was not observed */
        uint64_t confirmed; /* locations that see the outage now; 0: not known */
        uint64_t locations;
        GPtrArray *outages;       /* of PageOutage */
        GPtrArray *updates;       /* of PageUpdate, newest first */
        GPtrArray *steps;         /* of PageStep, newest first; empty: it began before LEVEL_2_1 */
        bool not_in_feed;         /* its entry might differ from the one that readers have seen */
        GPtrArray *former_labels; /* of PageFormerLabel: its entry in the feed keeps these */
} PageIncident;
DECLARE_OBJECT(PageIncident, page_incident);

/* The note that says how the incident stands: the newest that does not keep the state, or else the first.
 * NULL: it has no notes. */
const PageUpdate *page_incident_report(const PageIncident *incident);

/* The current or next occurrence of a window that has a public text. */
typedef struct PageMaintenance {
        char *id;
        char **services; /* IDs */
        char *text;
        usec_t announced;
        usec_t changed; /* 0: not since then */
        usec_t from;
        usec_t until;
        usec_t worded; /* its entry in the feed omits the year of this instant; 0: that of PageData.at */
        /* as in PageIncident */
        bool not_in_feed;
        GPtrArray *former_labels;
} PageMaintenance;
DECLARE_OBJECT(PageMaintenance, page_maintenance);

/* For one of PageData.called_off. Otherwise the work was completed early. */
static inline bool page_maintenance_is_cancelled(const PageMaintenance *work) {
        return work->changed < work->from;
}

/* Likewise. Cancelled work keeps the end that was planned. */
static inline usec_t page_maintenance_end(const PageMaintenance *work) {
        return page_maintenance_is_cancelled(work) ? work->until : MIN(work->until, work->changed);
}

typedef struct PageData {
        char *id;
        /* as in Page */
        char *name;
        char *title;
        char *description;
        GPtrArray *links;
        char *url;
        char *time_zone;
        char *language;
        char *words;
        usec_t after_usec;
        char *logo;
        char *css;
        bool noindex;
        bool at_root; /* the root of the URL's host serves it, so visitors need not know its name */
        usec_t at;
        /* The node's copy of the cluster state has not been current since then; 0: it is. The page then
         * shows no current state. */
        usec_t unknown_since;
        usec_t recorded_since;  /* the start of the history; 0: not known */
        bool incomplete;        /* the node lacks history, so incidents and notes may be missing */
        uint64_t omitted;       /* selected checks beyond PAGE_CHECKS_MAX */
        GPtrArray *services;    /* of PageService */
        GPtrArray *incidents;   /* of PageIncident, newest first */
        GPtrArray *maintenance; /* of PageMaintenance, earliest first */
        /* Likewise, work that was called off at PageMaintenance.changed. That may be after its start. */
        GPtrArray *called_off;
        uint64_t omitted_incidents; /* past ones beyond the limit */
} PageData;
DECLARE_OBJECT(PageData, page_data);

/* For the last copy of a client that has lost its daemon. `at` stays, because it dates the bars. */
static inline void page_data_outdate(PageData *data) {
        data->unknown_since = data->unknown_since ?: data->at;
}
