/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/notes.h"

#include "base/text.h"
#include "cluster/page-checks.h"

/* versions: of NoteInfo, oldest first */
static GPtrArray *select_notes(const GPtrArray *versions) {
        GPtrArray *notes = g_ptr_array_new_with_free_func(note_info_free_item);
        g_autoptr(GHashTable) last_of_thread = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = versions->len; i > 0 && notes->len < 2 * NOTES_MAX; i--) {
                NoteInfo *info = versions->pdata[i - 1], *last;

                if (!text_is_set(info->note.text))
                        continue;
                last = g_hash_table_lookup(last_of_thread, info->note.thread) ?: info;
                g_hash_table_insert(last_of_thread, info->note.thread, last);
                if (notes->len < NOTES_MAX || last->note.status != NOTE_RESOLVED || last->leaves_open)
                        g_ptr_array_insert(notes, 0, note_info_copy(info));
        }
        return notes;
}

/* Sets what follows from the earlier notes. The impact of a withdrawn note counts only if it began its
 * thread, or the rest of a notice would become a disruption. */
static void follow_threads(const GPtrArray *versions) {
        g_autoptr(GHashTable) impacts = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) threads =
                        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, parts_free_item);

        FOREACH (NoteInfo, info, versions) {
                StatusNote *note = &info->note;
                Parts *parts = g_hash_table_lookup(threads, note->thread);
                const StatusNote *continued;

                if (!parts) {
                        parts = parts_new();
                        g_hash_table_insert(threads, note->thread, parts);
                        g_hash_table_insert(impacts, note->thread, note->impact);
                }
                if (!text_is_set(note->text))
                        continue;
                continued = parts_continued(parts, note);
                if (!text_is_set(note->impact))
                        note->impact = continued ? continued->impact
                                                 : g_hash_table_lookup(impacts, note->thread);
                g_hash_table_insert(impacts, note->thread, note->impact);
                parts_add(parts, note);
                info->leaves_open = note->status == NOTE_RESOLVED && parts_lead(parts);
        }
}

GPtrArray *notes_current(const GArray *events) {
        g_autoptr(GHashTable) by_id = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) versions = g_ptr_array_new_with_free_func(g_free); /* borrow from the events */

        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);
                const StatusNote *note = dated->event->note;
                const usec_t at = (usec_t) dated->at * USEC_PER_SEC;
                bool keeps_ids, keeps_steps, keeps_others;
                char *impact;
                NoteInfo *info;

                if (!note || !note->id || !note->thread)
                        continue;
                info = g_hash_table_lookup(by_id, note->id);
                keeps_ids = info ? info->note.keeps_ids : note->keeps_ids;
                keeps_steps = info ? info->note.keeps_steps : note->keeps_steps;
                keeps_others = info ? info->note.keeps_others : note->keeps_others;
                impact = info && !text_is_set(note->impact) ? info->note.impact : note->impact;
                if (info)
                        info->edited = at;
                else {
                        info = g_new0(NoteInfo, 1);
                        info->at = at;
                        info->entry = dated->number;
                        g_ptr_array_add(versions, info);
                        g_hash_table_insert(by_id, note->id, info);
                }
                info->note = *note;
                info->note.keeps_ids = keeps_ids;
                info->note.keeps_steps = keeps_steps;
                info->note.keeps_others = keeps_others;
                info->note.impact = impact;
        }
        follow_threads(versions);
        return select_notes(versions);
}

/* ---- threads ---- */

static void thread_free(void *p) {
        NoteThread *thread = p;

        g_ptr_array_unref(thread->notes);
        (void) parts_free(thread->parts);
        g_free(thread);
}

static bool is_shown(const StatusNote *note, GHashTable *shown) {
        for (char **id = note->checks; shown && id && *id; id++)
                if (g_hash_table_contains(shown, *id))
                        return true;
        return !shown || note->all;
}

/* A note that the page does not show still resolves its thread, because no further note will follow. */
GPtrArray *notes_threads(const GPtrArray *notes, GHashTable *shown) {
        g_autoptr(GHashTable) by_id = g_hash_table_new(g_str_hash, g_str_equal);
        GPtrArray *threads = g_ptr_array_new_with_free_func(thread_free);

        FOREACH (NoteInfo, info, notes) {
                NoteThread *thread = g_hash_table_lookup(by_id, info->note.thread);
                const bool is_visible = is_shown(&info->note, shown);

                if (!is_visible && !(thread && parts_continued(thread->parts, &info->note)))
                        continue;
                if (!thread) {
                        thread = g_new0(NoteThread, 1);
                        thread->notes = g_ptr_array_new();
                        thread->parts = parts_new();
                        g_ptr_array_add(threads, thread);
                        g_hash_table_insert(by_id, info->note.thread, thread);
                }
                if (is_visible)
                        g_ptr_array_add(thread->notes, info);
                parts_add(thread->parts, &info->note);
                thread->resolved = parts_lead(thread->parts) ? 0 : info->at;
        }
        return threads;
}

static const StatusNote *last_note(const NoteThread *thread) {
        return thread->notes->pdata[thread->notes->len - 1];
}

static void add_open_ids(GHashTable *ids, const GPtrArray *notes, const GArray *checks) {
        g_autoptr(GHashTable) shown = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) threads = NULL;

        for (unsigned i = 0; i < checks->len; i++)
                (void) g_hash_table_add(shown, g_array_index(checks, PageCheck, i).check->id);
        threads = notes_threads(notes, shown);
        FOREACH (const NoteThread, thread, threads)
                if (thread->resolved == 0)
                        (void) g_hash_table_add(ids, last_note(thread)->thread);
}

/* The IDs are borrowed from the notes. */
static GHashTable *ids_open_on_pages(const GPtrArray *notes, const Value *value) {
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);
        GHashTable *ids = g_hash_table_new(g_str_hash, g_str_equal);
        _cleanup_(selectors_freep) Selectors *by_tag = checks_by_tag(value);

        FOREACH (const Page, page, pages) {
                g_autoptr(GArray) checks = page_checks_indexed(value, by_tag, page, /* ret_omitted= */ NULL);

                add_open_ids(ids, notes, checks);
        }
        return ids;
}

/* Copying the 200 checks of 1,000 notes would hold the loop. */
static NoteInfo *copy_taking_checks(NoteInfo *info) {
        char **checks = g_steal_pointer(&info->note.checks);
        NoteInfo *copy = note_info_copy(info);

        copy->note.checks = checks;
        return copy;
}

static NoteInfo *summary_of(const NoteThread *thread) {
        g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
        g_autofree char **checks = NULL;
        NoteInfo *first = thread->notes->pdata[0];
        StatusNote summary = *parts_lead(thread->parts);

        if (thread->notes->len == 1)
                return copy_taking_checks(first);
        FOREACH (const StatusNote, note, thread->notes) {
                summary.title = text_is_set(note->title) ? note->title : summary.title;
                summary.all |= note->all;
                for (char **id = note->checks; id && *id; id++)
                        (void) g_hash_table_add(ids, *id);
        }
        checks = (char **) g_hash_table_get_keys_as_array(ids, /* length= */ NULL);
        summary.checks = checks;
        return note_info_copy(&(NoteInfo){ .note = summary, .at = first->at });
}

GPtrArray *notes_open(GPtrArray *notes, const Value *value) {
        g_autoptr(GPtrArray) threads = notes_threads(notes, /* shown= */ NULL);
        GPtrArray *open = g_ptr_array_new_with_free_func(note_info_free_item);
        g_autoptr(GHashTable) ids = NULL;

        FOREACH (const NoteThread, thread, threads) {
                if (thread->resolved > 0)
                        continue;
                ids = ids ?: ids_open_on_pages(notes, value);
                if (g_hash_table_contains(ids, last_note(thread)->thread))
                        g_ptr_array_add(open, summary_of(thread));
        }
        return open;
}
