/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/parts.h"

#include "base/list.h"
#include "base/text.h"

typedef enum Stage { STAGE_TROUBLE, STAGE_CALM, STAGE_RESOLVED } Stage;

static Stage stage_of(const StatusNote *note) {
        if (note->status == NOTE_RESOLVED)
                return STAGE_RESOLVED;
        return note->status == NOTE_MONITORING || note_is_notice(note) ? STAGE_CALM : STAGE_TROUBLE;
}

static bool continues(const StatusNote *note, const StatusNote *last) {
        return !note->keeps_others || note->all || strv_overlap(note->checks, last->checks);
}

static NoteImpact stated_impact(const StatusNote *note) {
        return text_is_set(note->impact) ? note_impact_of(note->impact) : IMPACT_NONE;
}

Parts *parts_new(void) {
        Parts *parts = g_new(Parts, 1);

        *parts = (Parts){ .open = g_ptr_array_new(), .later = g_hash_table_new(NULL, NULL) };
        return parts;
}

Parts *parts_of_thread(const GPtrArray *notes, const char *thread) {
        Parts *parts = parts_new();

        FOREACH (const StatusNote, note, notes)
                if (g_strcmp0(note->thread, thread) == 0)
                        parts_add(parts, note);
        return parts;
}

Parts *parts_free(Parts *parts) {
        if (!parts)
                return NULL;

        g_ptr_array_unref(parts->open);
        g_hash_table_unref(parts->later);
        g_free(parts);
        return NULL;
}

void parts_add(Parts *parts, const StatusNote *note) {
        for (unsigned i = parts->open->len; i-- > 0;)
                if (continues(note, parts->open->pdata[i]))
                        (void) g_hash_table_insert(parts->later, g_ptr_array_steal_index(parts->open, i),
                                        (void *) note);
        if (note->status != NOTE_RESOLVED)
                g_ptr_array_add(parts->open, (void *) note);
}

const StatusNote *parts_continued(const Parts *parts, const StatusNote *note) {
        const StatusNote *found = NULL;

        FOREACH (const StatusNote, last, parts->open)
                if (continues(note, last) && (!found || stated_impact(last) >= stated_impact(found)))
                        found = last;
        return found;
}

const StatusNote *parts_last(Parts *parts, const StatusNote *note) {
        const StatusNote *last = note, *later;

        while ((later = g_hash_table_lookup(parts->later, last)))
                last = later;
        if (last != note) /* a shortcut, because a page asks for each of its services */
                (void) g_hash_table_insert(parts->later, (void *) note, (void *) last);
        return last;
}

const StatusNote *parts_lead(const Parts *parts) {
        const StatusNote *lead = NULL;

        FOREACH (const StatusNote, last, parts->open)
                if (!lead || stage_of(last) <= stage_of(lead))
                        lead = last;
        return lead;
}

bool parts_is_settled(Parts *parts, const StatusNote *note) {
        const StatusNote *lead = parts_lead(parts);

        return lead && stage_of(parts_last(parts, note)) > stage_of(lead);
}
