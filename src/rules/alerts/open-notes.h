/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A note stays on its status pages until a user resolves it. This is how status, doctor and RECOVERED point
 * that out. The notes are the last ones of their threads. The caller frees the texts. */

#include "cluster/value.h"
#include "model/status-note.h"

/* 'the note "Payments fail" is still open on a status page' */
char *open_note_text(const StatusNote *note);
/* 'to resolve it, run: quctl note add …' */
char *open_note_remedy(const StatusNote *note);
struct Remedy *open_note_action(const StatusNote *note); /* the same as data */
/* One of its checks is down, so it is too early to advise resolving it. */
bool open_note_is_current(const StatusNote *note, const Value *value);
/* Both, for the newest note about the check. check_id: NULL for any. Returns NULL if there is none.
 * A notice is meant to stay, so it gets no reminder. */
char *open_notes_reminder(const GPtrArray *notes, const Value *value, const char *check_id);
char *open_notes_plain_reminder(const GPtrArray *notes, const Value *value); /* without the remedy */
/* The same for any check, as an entry of the list of problems. */
void open_notes_add_problem(const GPtrArray *notes, const Value *value, GPtrArray *problems);
