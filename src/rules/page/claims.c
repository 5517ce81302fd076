/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/claims.h"

#include <assert.h>

#include "base/list.h"
#include "history/grouping.h"

#define NO_NOTE G_MAXUINT /* as a position */

/* A position is the index of a note. */
struct Topic {
        const GPtrArray *notes;
        usec_t resolved;
        unsigned first_trouble;   /* the position of the first note that is no notice */
        unsigned first_for_all;   /* that of the first note for all checks */
        GHashTable *first_naming; /* from the ID of a check to the position of the first note with it */
        Spans *named;             /* for each note, the reach of CLAIM_NAMED */
        Interval all_named;       /* their join */
        GPtrArray *by_date;       /* the notes again, in another order only if the clock was set back */
};

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

Interval outage_span(const Outage *outage) {
        return (Interval){ MIN(outage->start, outage->time.start - outage->lead),
                MAX(spells_known_time(outage).end, outage->seen_up) };
}

/* ---- the rules ---- */

/* A withdrawal divides the row of an incident, so a note may name the start of a relapse. */
static bool names_incident(const StatusNote *note, const Outage *outage) {
        FOREACH (const NoteIncident, named, note->incidents)
                if (seconds_of(named->since) >= outage->start &&
                                seconds_of(named->since) <= outage->time.end &&
                                g_strcmp0(named->id, outage->incident_id) == 0)
                        return true;
        return false;
}

/* The time in which a thread takes the outages of its checks. An unresolved thread also takes later outages,
 * unless it is about everything. A thread that began with a past incident is about that time, and not about
 * the time of writing. trouble: its first note that is no notice, or NULL. */
static Interval claimed_time(const NoteInfo *trouble, const NoteInfo *last, usec_t resolved, Claim claim) {
        const int64_t delay = claim == CLAIM_PRECEDES ? LATE_NOTE_SEC : 0;
        const bool is_over = resolved > 0 || last->note.all || note_is_notice(&last->note);

        if (!trouble || (is_over && list_length(trouble->note.incidents) > 0))
                return NO_SPAN;
        return (Interval){ seconds_of(trouble->at) - delay,
                is_over ? seconds_of(resolved ?: last->at) : TIME_OPEN };
}

/* ---- one note ---- */

/* When a thread that ends with this note was resolved, or 0. */
static usec_t resolved_by(const NoteInfo *last) {
        return last->note.status == NOTE_RESOLVED && !last->leaves_open ? last->at : 0;
}

bool note_names(const StatusNote *note, const Source *source) {
        return note->all || strv_has(note->checks, source->check_id);
}

Interval note_reach(const NoteInfo *info, Claim claim) {
        Interval reach = NO_SPAN;

        if (claim != CLAIM_NAMED)
                return claimed_time(
                                note_is_notice(&info->note) ? NULL : info, info, resolved_by(info), claim);
        FOREACH (const NoteIncident, named, info->note.incidents)
                reach = span_join(reach, (Interval){ seconds_of(named->since), seconds_of(named->since) });
        return reach;
}

/* The outage as the author of the note saw it. Otherwise a relapse would take the note to another
 * incident. */
static Interval time_before(const NoteInfo *info, const Outage *outage) {
        const DownSpell *spell = spell_known_at(outage, moment_of_note(info));

        if (!info->note.keeps_steps)
                return outage->time;
        if (!spell)
                return NO_SPAN;
        return (Interval){ outage->time.start,
                spells_show_down(outage, moment_of_note(info))
                                ? TIME_OPEN
                                : MAX(spell_known_end(spell), outage->time.start) };
}

bool note_claims(const NoteInfo *info, const Outage *outage, Claim claim) {
        if (claim == CLAIM_NAMED)
                return names_incident(&info->note, outage);
        return span_touches(note_reach(info, claim), time_before(info, outage)) &&
               note_names(&info->note, outage->source);
}

/* ---- a thread ---- */

static unsigned find_trouble(const GPtrArray *notes) {
        for (unsigned i = 0; i < notes->len; i++)
                if (!note_is_notice(notes->pdata[i]))
                        return i;
        return NO_NOTE;
}

const NoteInfo *notes_first_trouble(const GPtrArray *notes) {
        const unsigned position = find_trouble(notes);

        return position == NO_NOTE ? NULL : notes->pdata[position];
}

int notes_compare_dates(const void *a, const void *b) {
        const usec_t x = (*(NoteInfo *const *) a)->at, y = (*(NoteInfo *const *) b)->at;

        return (x > y) - (x < y);
}

Topic *topic_new(const GPtrArray *notes, usec_t resolved) {
        Topic *topic = g_new(Topic, 1);

        assert(notes->len > 0);

        *topic = (Topic){
                .notes = notes,
                .resolved = resolved,
                .first_trouble = find_trouble(notes),
                .first_for_all = NO_NOTE,
                .first_naming = g_hash_table_new(g_str_hash, g_str_equal),
                .named = spans_new(notes->len),
                .all_named = NO_SPAN,
                .by_date = g_ptr_array_sized_new(notes->len),
        };
        for (unsigned i = notes->len; i-- > 0;) { /* backwards, so that the first note wins */
                const NoteInfo *info = notes->pdata[i];
                const Interval named = note_reach(info, CLAIM_NAMED);

                if (info->note.all)
                        topic->first_for_all = i;
                for (char **id = info->note.checks; id && *id; id++)
                        (void) g_hash_table_insert(topic->first_naming, *id, GUINT_TO_POINTER(i));
                spans_add(topic->named, i, named);
                topic->all_named = span_join(topic->all_named, named);
                g_ptr_array_add(topic->by_date, (void *) info);
        }
        g_ptr_array_sort(topic->by_date, notes_compare_dates);
        return topic;
}

Topic *topic_free(Topic *topic) {
        if (!topic)
                return NULL;

        g_hash_table_unref(topic->first_naming);
        (void) spans_free(topic->named);
        g_ptr_array_unref(topic->by_date);
        g_free(topic);
        return NULL;
}

/* This and the next function look only at the first n notes. */
static bool names_within(const Topic *topic, unsigned n, const Source *source) {
        void *position;

        if (topic->first_for_all < n)
                return true;
        return g_hash_table_lookup_extended(
                               topic->first_naming, source->check_id, /* orig_key= */ NULL, &position) &&
               GPOINTER_TO_UINT(position) < n;
}

static Interval time_within(const Topic *topic, unsigned n, usec_t resolved, Claim claim) {
        const NoteInfo *trouble =
                        topic->first_trouble < n ? topic->notes->pdata[topic->first_trouble] : NULL;

        return claimed_time(trouble, topic->notes->pdata[n - 1], resolved, claim);
}

bool topic_names(const Topic *topic, const Source *source) {
        return names_within(topic, topic->notes->len, source);
}

Interval topic_reach(const Topic *topic, Claim claim) {
        if (claim == CLAIM_NAMED)
                return topic->all_named;
        return time_within(topic, topic->notes->len, topic->resolved, claim);
}

bool topic_claims(const Topic *topic, const Outage *outage, Claim claim) {
        if (claim != CLAIM_NAMED)
                return topic_names(topic, outage->source) &&
                       span_touches(topic_reach(topic, claim), spells_known_time(outage));
        for (unsigned i = topic->notes->len; spans_previous(topic->named, outage_span(outage), &i);)
                if (names_incident(topic->notes->pdata[i], outage))
                        return true;
        return false;
}

static int compare_with_instant(const void *info, const void *instant) {
        return seconds_of(((const NoteInfo *) info)->at) < *(const int64_t *) instant ? -1 : 1;
}

bool topic_is_late(const Topic *topic, const Outage *outage) {
        const NoteInfo *first = topic->notes->pdata[0];
        unsigned n_earlier;
        usec_t resolved;

        if (!first->note.keeps_ids)
                return false;
        n_earlier = (unsigned) sorted_seek(topic->by_date->pdata, topic->by_date->len, /* from= */ 0,
                        compare_with_instant, &outage->time.start);
        if (n_earlier == 0 || !names_within(topic, n_earlier, outage->source))
                return true;
        resolved = resolved_by(topic->notes->pdata[n_earlier - 1]);
        return !span_touches(
                        time_within(topic, n_earlier, resolved, CLAIM_OVERLAPS), spells_known_time(outage));
}
