/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A note tells the visitors of status pages what is going on. It is the body of CHANGE_NOTE and an event of
 * the history, which dates it. A note with a known ID replaces the old one, and keeps its date. Empty text
 * withdraws it. Notes never change figures. */

#include "model/field.h"

typedef enum NoteStatus { NOTE_INVESTIGATING, NOTE_IDENTIFIED, NOTE_MONITORING, NOTE_RESOLVED } NoteStatus;
DECLARE_STRTAB(note_status, NoteStatus);

/* A plain notice, a degraded service, or a disruption. */
typedef enum NoteImpact { IMPACT_NONE, IMPACT_MINOR, IMPACT_MAJOR } NoteImpact;
DECLARE_STRTAB(note_impact, NoteImpact);
/* A name that is empty, or of a newer version, means a disruption. */
NoteImpact note_impact_of(const char *name);

/* A past outage that a note is about. The ID of an incident alone repeats after a check is restored. */
typedef struct NoteIncident {
        char *id;
        usec_t since; /* its start, as the history lists it */
} NoteIncident;
DECLARE_OBJECT(NoteIncident, note_incident);

typedef struct StatusNote {
        char *id;
        char *thread;         /* the ID of the first note about the same event */
        char **checks;        /* IDs. A page shows the note if it shows one of these checks. */
        bool all;             /* every page shows the note */
        GPtrArray *incidents; /* of NoteIncident; current outages of `checks` need not be listed */
        char *title;          /* empty: the thread keeps its title */
        NoteStatus status;
        char *impact; /* a name of NoteImpact; empty: the thread keeps its impact */
        char *text;
        bool keeps_state;  /* it only adds its text: a service that has recovered stays so */
        bool keeps_others; /* it continues only the notes about its own checks; see page/parts.h */
        /* Set by the master. A stored note may lack it: its thread has replaced the IDs of its outages, and
         * keeps those that readers have seen. */
        bool keeps_ids;
        bool keeps_steps;   /* likewise; as in HistoryEvent */
        char *newer_status; /* Field.newer */
} StatusNote;
DECLARE_OBJECT(StatusNote, status_note);

static inline bool note_is_notice(const StatusNote *note) {
        return note_impact_of(note->impact) == IMPACT_NONE;
}

/* The checks whose trouble a note declares to be over. */
typedef struct Resolution {
        char **checks; /* IDs */
        bool all;      /* also each check that affects a page */
} Resolution;
DECLARE_OBJECT(Resolution, resolution);

/* A note as clients see it. */
typedef struct NoteInfo {
        StatusNote note;  /* must be first */
        usec_t at;        /* CLOCK_REALTIME */
        usec_t edited;    /* 0: never */
        bool leaves_open; /* it resolves a part of its thread, and another part was still open */
        uint64_t entry;   /* its number in the history */
} NoteInfo;
DECLARE_OBJECT(NoteInfo, note_info);
