/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes the texts for programs from values: `detail`, `note`, and a few errors. The caller frees all results
 * that are not const.
 *
 * A node at LEVEL_MIN believes a reason only if it gives the same sentence, so these stay as they are for as
 * long as that level is below 13. */

#include "model/incident.h"
#include "model/item-note.h"
#include "model/reason.h"

/* ---- reasons ---- */

/* "the job failed: exit status 1: disk full", of at most DETAIL_MAX_BYTES. NULL gives "". */
char *reason_to_phrase(const Reason *reason);
/* In a summary, it also has the number of abstentions: "1 abstains: no ICMP permission". */
char *vote_to_phrase(const Reason *reason);
/* "timeout (2), status 502 (1); 1 abstains: no ICMP permission" */
char *reasons_to_phrase(const GPtrArray *reasons);
/* A copy for clients, whose text is the whole sentence without the hint. NULL gives NULL. */
Reason *reason_for_clients(const Reason *reason);
/* The kinds in the property Reasons are documented, and three are "other" there. */
ReasonKind reason_kind_in_property(ReasonKind kind);
/* The sentence of a kind that has no values, such as REASON_NO_ROUTE. Otherwise NULL. */
const char *reason_kind_to_phrase(ReasonKind kind);
const char *bad_disk_to_phrase(void);
char *http_status_to_phrase(unsigned status, const char *words); /* "status 503 Service Unavailable" */
char *redirect_to_phrase(const char *origin);                    /* of a probe that has passed there */
char *exit_status_to_phrase(int64_t status);                     /* "exit status 137" */

/* ---- notes ---- */

/* The part of NoticeItem.note for one flag of item->noted. */
char *note_flag_to_phrase(const NoticeItem *item, NoteFlag flag);

/* ---- IDs and errors ---- */

/* The ID of an incident is its subject, this phrase, a hyphen and a number. */
const char *incident_kind_to_phrase(IncidentKind kind);
const char *skipped_to_phrase(void); /* the answer if a service does not take the event */
