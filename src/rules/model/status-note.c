/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/status-note.h"
#include "model/level.h"

#include "base/limits.h"

DEFINE_STRTAB(note_status, NoteStatus, "investigating", "identified", "monitoring", "resolved");
DEFINE_STRTAB(note_impact, NoteImpact, "none", "minor", "major");

NoteImpact note_impact_of(const char *name) {
        const int impact = note_impact_from_string(name);

        return impact < 0 ? IMPACT_MAJOR : (NoteImpact) impact;
}

static const Field incident_fields[] = {
        FIELD(NoteIncident, id, FIELD_STRING, .max = 2 * (size_t) NAME_MAX_BYTES),
        FIELD(NoteIncident, since, FIELD_TIME),
};
const ObjectType note_incident_type = OBJECT_TYPE(NoteIncident, "incident", incident_fields);

static const Field resolution_fields[] = {
        FIELD(Resolution, checks, FIELD_STRV, .max = CHECKS_MAX),
        FIELD(Resolution, all, FIELD_BOOL),
};
const ObjectType resolution_type = OBJECT_TYPE(Resolution, "resolution", resolution_fields);

static const Field fields[] = {
        FIELD(StatusNote, id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(StatusNote, thread, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(StatusNote, checks, FIELD_STRV, .max = PAGE_CHECKS_MAX),
        FIELD(StatusNote, all, FIELD_BOOL),
        FIELD(StatusNote, incidents, FIELD_LIST, .object = &note_incident_type, .max = PAGE_CHECKS_MAX),
        FIELD(StatusNote, title, FIELD_STRING, .max = PAGE_TITLE_MAX_BYTES),
        FIELD(StatusNote, status, FIELD_ENUM, .names = &note_status_table,
                        .newer = offsetof(StatusNote, newer_status)),
        FIELD(StatusNote, impact, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(StatusNote, text, FIELD_STRING, .max = NOTE_MAX_BYTES, .flags = FIELD_TEXT),
        FIELD(StatusNote, keeps_state, FIELD_BOOL),
        FIELD(StatusNote, keeps_others, FIELD_BOOL),
        FIELD(StatusNote, keeps_ids, FIELD_BOOL, .flags = FIELD_INTERNAL),
        FIELD(StatusNote, keeps_steps, FIELD_BOOL, .flags = FIELD_INTERNAL, .since = LEVEL_2_1),
#define N_INFO_FIELDS 4
        FIELD(NoteInfo, at, FIELD_TIME),
        FIELD(NoteInfo, edited, FIELD_TIME),
        FIELD(NoteInfo, leaves_open, FIELD_BOOL),
        FIELD(NoteInfo, entry, FIELD_UINT, .flags = FIELD_INTERNAL),
};
const ObjectType note_info_type = OBJECT_TYPE(NoteInfo, "note", fields);
const ObjectType status_note_type = {
        .name = "note",
        .size = sizeof(StatusNote),
        .fields = fields,
        .n_fields = G_N_ELEMENTS(fields) - N_INFO_FIELDS,
};
