/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/course.h"

#include <assert.h>

#include "base/text.h"
#include "page/sources.h"

typedef struct Event {
        Moment moment;
        PageStepKind kind;
        int64_t at; /* as visitors read it */
        /* of a note */
        const PageUpdate *update;
        Moment calm;
        /* of a service */
        const Outage *outage;
        const DownSpell *spell;
        bool is_old;
        bool is_known; /* an earlier event has told of this recovery */
} Event;

struct Course {
        GArray *events;          /* of Event */
        GHashTable *last_spells; /* DownSpell by Source */
};

Course *course_new(void) {
        Course *course = g_new(Course, 1);

        *course = (Course){
                .events = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Event)),
                .last_spells = g_hash_table_new(nullptr, nullptr),
        };
        return course;
}

Course *course_free(Course *course) {
        if (!course)
                return nullptr;

        g_array_unref(course->events);
        g_hash_table_unref(course->last_spells);
        g_free(course);
        return nullptr;
}

/* ---- the events ---- */

static void add_event(Course *course, Event event, PageStepKind kind, Moment moment, int64_t at) {
        event.kind = kind;
        event.moment = moment;
        event.at = at;
        g_array_append_val(course->events, event);
}

void course_add_outage(Course *course, const Outage *outage, int64_t detailed_from) {
        Event event = { .outage = outage };

        assert(outage->spells->len > 0);

        for (unsigned i = 0; i < outage->spells->len; i++) {
                const DownSpell *spell = &g_array_index(outage->spells, DownSpell, i);
                const bool is_first = g_hash_table_insert(
                                course->last_spells, (void *) outage->source, (void *) spell);

                event.spell = spell;
                event.is_old = !is_first && spell->time.start < detailed_from;
                add_event(course, event, is_first ? STEP_DOWN : STEP_DOWN_AGAIN, spell->began,
                                spell->time.start);
                if (spell->time.end != TIME_OPEN)
                        add_event(course, event, spell->has_recovered ? STEP_UP : STEP_UNOBSERVED,
                                        spell->ended, spell_known_end(spell));
        }
        if (outage->unobserved && outage->seen_up > 0)
                add_event(course, event, STEP_UP, (Moment){ outage->seen_up, UINT64_MAX }, outage->seen_up);
}

void course_add_note(Course *course, const PageUpdate *update, Moment moment, Moment calm) {
        add_event(course, (Event){ .update = update, .calm = calm }, STEP_NOTE, moment, moment.second);
}

/* ---- how the incident stands ---- */

typedef struct Standing {
        GHashTable *down;      /* of Source */
        GHashTable *left_down; /* of Source: those that were down when the monitoring stopped */
        const char *noted;     /* the status of the last note; NULL: there is none, or it has resolved */
        int64_t noted_at;
        Moment calm; /* until then, a note reports trouble that no recovery has ended */
        bool has_steps;
        bool has_ended; /* the last step that says how it stands was "monitoring" or "resolved" */
} Standing;

static bool says_ended(const char *status) {
        return note_status_from_string(status) >= NOTE_MONITORING;
}

static void follow_note(Standing *standing, const Event *event) {
        const PageUpdate *update = event->update;
        const bool impairs = text_is_set(update->impact) && note_impact_of(update->impact) != IMPACT_NONE;

        standing->noted =
                        note_status_from_string(update->status) == NOTE_RESOLVED ? nullptr : update->status;
        standing->noted_at = event->at;
        if (!impairs || says_ended(update->status))
                standing->calm = (Moment){};
        else if (!update->keeps_state && moment_compare(event->calm, standing->calm) > 0)
                standing->calm = event->calm;
}

/* A relapse is dated by its first failed probe. It still stands above a note that has come before its
 * verdict, because that may say "resolved". */
static void follow(Standing *standing, Event *event) {
        bool was_down, was_left_down;
        void *source;

        if (event->update)
                return follow_note(standing, event);
        source = (void *) event->outage->source;
        was_down = g_hash_table_remove(standing->down, source);
        was_left_down = g_hash_table_remove(standing->left_down, source);
        event->is_known = event->kind == STEP_UP && !was_down && !was_left_down;
        if (event->kind == STEP_DOWN_AGAIN)
                event->at = MAX(event->at, standing->noted_at);
        if (event->kind == STEP_DOWN_AGAIN && was_left_down) /* no probe has found it up since */
                event->kind = STEP_DOWN;
        if (event->kind != STEP_UP)
                (void) g_hash_table_add(
                                event->kind == STEP_UNOBSERVED ? standing->left_down : standing->down,
                                source);
}

/* ---- the steps ---- */

/* A note that keeps the state also keeps the status that a recovery or a resolution has brought. A typed
 * "monitoring" ends no trouble, so "identified" can follow it if the repair fails. */
static PageStep *step_of_note(Standing *standing, const Event *event) {
        const PageUpdate *update = event->update;
        const bool is_down = g_hash_table_size(standing->down) > 0;
        const bool keeps_state = update->keeps_state && note_impact_of(update->impact) != IMPACT_NONE;
        PageStep step = { .id = update->id, .kind = STEP_NOTE, .at = update->at, .status = update->status };

        if (is_down && note_status_from_string(update->status) == NOTE_RESOLVED) {
                step.kind = STEP_EARLY_NOTE;
                step.status = (char *) note_status_to_string(NOTE_INVESTIGATING);
        } else if (keeps_state && standing->has_ended && !says_ended(update->status) && !is_down)
                step.status = (char *) note_status_to_string(NOTE_MONITORING);
        if (!keeps_state || !standing->has_steps)
                standing->has_ended = says_ended(step.status);
        return page_step_copy(&step);
}

static const char *status_after(const Standing *standing, const Event *event) {
        const bool is_over =
                        g_hash_table_size(standing->down) + g_hash_table_size(standing->left_down) == 0 &&
                        moment_compare(standing->calm, event->moment) <= 0;

        if (is_over)
                return note_status_to_string(standing->noted ? NOTE_MONITORING : NOTE_RESOLVED);
        if (event->kind == STEP_DOWN || !standing->noted || says_ended(standing->noted))
                return note_status_to_string(NOTE_INVESTIGATING);
        return standing->noted;
}

static PageStep *step_of_service(Standing *standing, const Event *event) {
        g_autofree char *id = public_id("%s %s %" G_GINT64_FORMAT, event->outage->id,
                        page_step_kind_to_string(event->kind), event->spell->time.start);
        const char *status = status_after(standing, event);

        standing->has_ended = says_ended(status);
        return page_step_copy(&(PageStep){
                        .id = id,
                        .kind = event->kind,
                        .service = event->outage->source->service->id,
                        .at = (usec_t) MAX(event->at, 1) * USEC_PER_SEC,
                        .status = (char *) status,
        });
}

static bool is_listed(const Course *course, const Event *event) {
        if (event->is_known)
                return false;
        return !event->is_old ||
               g_hash_table_lookup(course->last_spells, event->outage->source) == event->spell;
}

static int compare_events(const void *a, const void *b) {
        return moment_compare(((const Event *) a)->moment, ((const Event *) b)->moment);
}

static int compare_steps(const void *a, const void *b) {
        const usec_t x = (*(PageStep *const *) a)->at, y = (*(PageStep *const *) b)->at;

        return (x < y) - (x > y);
}

GPtrArray *course_steps(Course *course) {
        g_autoptr(GHashTable) down = g_hash_table_new(nullptr, nullptr),
                              left_down = g_hash_table_new(nullptr, nullptr);
        Standing standing = { .down = down, .left_down = left_down };
        GPtrArray *steps = object_list_new(&page_step_type);
        Event *events = (Event *) course->events->data;
        const unsigned n = course->events->len;

        g_array_sort(course->events, compare_events); /* stable */
        /* The events of one moment are published together, so the order of the services decides no
         * status. */
        for (unsigned first = 0, end = 0; first < n; first = end) {
                for (; end < n && compare_events(&events[first], &events[end]) == 0; end++)
                        follow(&standing, &events[end]);
                for (unsigned i = first, place = 0; i < end; i++) {
                        PageStep *step = events[i].update ? step_of_note(&standing, &events[i])
                                                          : step_of_service(&standing, &events[i]);

                        standing.has_steps = true;
                        if (is_listed(course, &events[i]))
                                g_ptr_array_insert(steps, (int) place++, step);
                        else
                                (void) page_step_free(step);
                }
        }
        g_ptr_array_sort(steps, compare_steps); /* stable */
        return steps;
}
