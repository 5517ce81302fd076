/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/note-watch.h"

#include <glib.h>

#include "api/answer.h"
#include "base/list.h"
#include "loop/timer.h"
#include "page/notes.h"

/* Notes also arrive by an import or from another node's file. */
#define AGAIN_USEC USEC_PER_MINUTE

struct NoteWatch {
        LocalNode *local;
        Pages *pages;
        sd_event_source *timer;
        bool is_asking;
        bool is_outdated; /* the answer that is awaited */
};

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata);

static void ask_in(NoteWatch *watch, usec_t delay) {
        (void) timer_arm(watch->local->event, &watch->timer, now_boottime() + delay, TIMER_RELAXED, on_timer,
                        watch);
}

NoteWatch *note_watch_new(LocalNode *local, Pages *pages) {
        NoteWatch *watch = g_new0(NoteWatch, 1);

        watch->local = local;
        watch->pages = pages;
        ask_in(watch, 0);
        return watch;
}

NoteWatch *note_watch_free(NoteWatch *watch) {
        if (!watch)
                return NULL;

        calls_forget(watch->local->calls, watch);
        (void) sd_event_source_disable_unref(watch->timer);
        g_free(watch);
        return NULL;
}

/* notes: of NoteInfo; may be NULL */
static void publish(NoteWatch *watch, GPtrArray *notes) {
        GPtrArray *open = notes_open(notes, watch->local->value);

        if (open->len > 0 || list_length(core_open_notes(watch->local->core)) > 0)
                local_touch_status(watch->local);
        core_set_open_notes(watch->local->core, open);
}

/* If the file cannot be read, the last answer stays. */
static void on_notes(void *userdata, const ManagerAnswer *answer) {
        NoteWatch *watch = userdata;

        watch->is_asking = false;
        if (answer->results)
                publish(watch, answer->results->notes);
        ask_in(watch, watch->is_outdated ? 0 : AGAIN_USEC);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        NoteWatch *watch = userdata;
        size_t n_pages;

        (void) value_slice(watch->local->value, RECORD_PAGE, &n_pages);
        watch->is_outdated = watch->is_asking;
        if (watch->is_asking)
                return 0;
        watch->is_asking = n_pages > 0;
        if (watch->is_asking)
                pages_list_notes(watch->pages, call_new(watch->local->calls, on_notes, watch));
        else
                publish(watch, /* notes= */ NULL);
        return 0;
}

/* Returns true if the record has a note. */
static bool announce_notes(const LocalNode *local, const DeltaOp *op) {
        const HistoryEntry *entry = op->kind == RECORD_ENTRY && op->record ? op->record->object : NULL;
        bool found = false;

        if (!entry)
                return false;
        FOREACH (const HistoryEvent, event, entry->events) {
                if (event->note && local->observer)
                        local->observer->note(local->observer_userdata, event->note);
                found = found || event->note;
        }
        return found;
}

/* A change of a check can move it, with its notes, on or off a page. */
void note_watch_committed(NoteWatch *watch, const Delta *delta) {
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_PAGE || op->kind == RECORD_CHECK || announce_notes(watch->local, op))
                        ask_in(watch, 0);
}
