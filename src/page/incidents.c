/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Joins outages and notes to the incidents that visitors see. A thread of notes takes the outages that it is
 * about. Other outages form one incident if they begin together and overlap. */

#include "base/text.h"
#include "page/sources.h"

#define TOGETHER_SEC 120
#define LATE_NOTE_SEC 1800 /* a thread may begin this long after its outage has ended */
#define PAST_INCIDENTS_MAX 50
#define PAST_OUTAGES_MAX 2000

/* The parts of one public incident. All elements are borrowed. */
typedef struct Story {
        GPtrArray *notes;   /* of NoteInfo, oldest first; may be empty */
        GPtrArray *outages; /* of Outage */
        usec_t resolved;    /* when a note resolved the thread; 0: none did */
} Story;

/* From the strongest claim of a thread to the weakest. */
typedef enum Claim { CLAIM_NAMED, CLAIM_OVERLAPS, CLAIM_PRECEDES, _CLAIM_MAX } Claim;

static void story_free(void *p) {
        Story *story = p;

        g_ptr_array_unref(story->notes);
        g_ptr_array_unref(story->outages);
        g_free(story);
}

static Story *add_story(GPtrArray *stories) {
        Story *story = g_new(Story, 1);

        *story = (Story){ .notes = g_ptr_array_new(), .outages = g_ptr_array_new() };
        g_ptr_array_add(stories, story);
        return story;
}

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

static usec_t usec_of(int64_t instant) {
        return instant == TIME_OPEN ? 0 : (usec_t) MAX(instant, 1) * USEC_PER_SEC;
}

/* ---- threads ---- */

static bool is_public(const PageBuilder *builder, const StatusNote *note) {
        FOREACH (const Source, source, builder->sources)
                if (strv_has(note->checks, source->check_id))
                        return true;
        return note->all;
}

/* A note that this page does not show still resolves its thread, because no further note will follow. */
static void add_threads(const PageBuilder *builder, GPtrArray *stories) {
        g_autoptr(GHashTable) by_thread = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (NoteInfo, info, builder->notes) {
                Story *story = g_hash_table_lookup(by_thread, info->note.thread);
                const usec_t resolved = info->note.status == NOTE_RESOLVED ? info->at : 0;

                if (is_public(builder, &info->note)) {
                        story = story ?: add_story(stories);
                        g_hash_table_insert(by_thread, info->note.thread, story);
                        g_ptr_array_add(story->notes, info);
                        story->resolved = resolved;
                } else if (story && story->resolved == 0)
                        story->resolved = resolved;
        }
}

static bool names_incident(const Story *thread, const Outage *outage) {
        FOREACH (const NoteInfo, info, thread->notes)
                FOREACH (const NoteIncident, named, info->note.incidents)
                        if (seconds_of(named->since) == outage->start &&
                                        g_strcmp0(named->id, outage->incident_id) == 0)
                                return true;
        return false;
}

static bool names_check(const Story *thread, const Source *source) {
        FOREACH (const NoteInfo, info, thread->notes)
                if (info->note.all || strv_has(info->note.checks, source->check_id))
                        return true;
        return false;
}

/* An unresolved thread also takes later outages, unless it is about everything. A thread that began with a
 * past incident is about that time, and not about the time of writing. */
static bool claims(const Story *thread, const Outage *outage, Claim claim) {
        const NoteInfo *first = thread->notes->pdata[0],
                       *last = thread->notes->pdata[thread->notes->len - 1];
        const bool is_over = thread->resolved > 0 || last->note.all;
        const int64_t end = seconds_of(thread->resolved ?: last->at);
        const int64_t start = seconds_of(first->at) - (claim == CLAIM_PRECEDES ? LATE_NOTE_SEC : 0);

        if (claim == CLAIM_NAMED)
                return names_incident(thread, outage);
        if (is_over && (list_length(first->note.incidents) > 0 || outage->time.start > end))
                return false;
        return outage->time.end >= start && names_check(thread, outage->source);
}

/* Of two threads with the same claim, the newer one wins. */
static Story *find_thread(const GPtrArray *stories, unsigned n_threads, const Outage *outage) {
        for (Claim claim = 0; claim < _CLAIM_MAX; claim++)
                for (unsigned i = n_threads; i > 0; i--)
                        if (claims(stories->pdata[i - 1], outage, claim))
                                return stories->pdata[i - 1];
        return NULL;
}

/* ---- outages ---- */

static int compare_outages(const void *a, const void *b) {
        const int64_t x = (*(Outage *const *) a)->time.start, y = (*(Outage *const *) b)->time.start;

        return (x > y) - (x < y);
}

static void add_outages(const PageBuilder *builder, GPtrArray *stories) {
        g_autoptr(GPtrArray) outages = g_ptr_array_new();
        const unsigned n_threads = stories->len;
        const Outage *first = NULL;
        Story *together = NULL;
        int64_t end = 0; /* of its outages */

        FOREACH (const Source, source, builder->sources)
                g_ptr_array_extend(outages, source->outages, /* func= */ NULL, /* user_data= */ NULL);
        g_ptr_array_sort(outages, compare_outages);
        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = outages->pdata[i];
                Story *story;

                if (outages->len - i > PAST_OUTAGES_MAX && outage->time.end != TIME_OPEN)
                        continue;
                story = find_thread(stories, n_threads, outage);
                if (story) {
                        g_ptr_array_add(story->outages, outage);
                        continue;
                }
                if (!first || outage->time.start > MIN(end, first->time.start + TOGETHER_SEC)) {
                        first = outage;
                        together = add_story(stories);
                        end = 0;
                }
                end = MAX(end, outage->time.end);
                g_ptr_array_add(together->outages, outage);
        }
}

/* ---- what is published ---- */

static void publish_outages(const Story *story, PageIncident *incident) {
        g_autoptr(GHashTable) down = g_hash_table_new(NULL, NULL); /* seconds by Source */

        incident->outages = object_list_new(&page_outage_type);
        FOREACH (const Outage, outage, story->outages) {
                const Source *source = outage->source;
                const size_t sum = GPOINTER_TO_SIZE(g_hash_table_lookup(down, source)) + outage->down;
                const PageOutage public = { source->service->id, usec_of(outage->time.start),
                        usec_of(outage->time.end) };

                g_ptr_array_add(incident->outages, page_outage_copy(&public));
                g_hash_table_insert(down, (void *) source, GSIZE_TO_POINTER(sum));
                incident->down = MAX(incident->down, sum);
                incident->since = MIN(incident->since, public.since);
                incident->until = MAX(incident->until, public.until ?: USEC_INFINITY);
                /* The weakest confirmation is true of all services. */
                if (public.until == 0 && source->confirmed > 0 &&
                                (incident->confirmed == 0 || source->confirmed < incident->confirmed)) {
                        incident->confirmed = source->confirmed;
                        incident->locations = source->locations;
                }
        }
}

static void publish_notes(const PageBuilder *builder, const Story *story, PageIncident *incident) {
        const Field *status = object_field(&status_note_type, "status");

        if (story->notes->len > 0)
                incident->until = MAX(incident->until, story->resolved ?: USEC_INFINITY);
        incident->updates = object_list_new(&page_update_type);
        for (unsigned i = story->notes->len; i > 0; i--) {
                const NoteInfo *info = story->notes->pdata[i - 1];
                PageUpdate *update = page_update_copy(&(PageUpdate){
                                .at = info->at,
                                .edited = info->edited,
                                .status = (char *) object_enum_name(status, &info->note),
                                .text = info->note.text,
                });

                update->id = public_id("%s %s", builder->data->id, info->note.id);
                g_ptr_array_add(incident->updates, update);
                incident->since = MIN(incident->since, info->at);
                if (!incident->title && text_is_set(info->note.title))
                        incident->title = g_strdup(info->note.title);
        }
}

static bool affects(const Story *story, const Source *source) {
        FOREACH (const Outage, outage, story->outages)
                if (outage->source == source)
                        return true;
        FOREACH (const NoteInfo, info, story->notes)
                if (strv_has(info->note.checks, source->check_id))
                        return true;
        return false;
}

static PageIncident *publish(const PageBuilder *builder, const Story *story) {
        g_autoptr(GStrvBuilder) services = g_strv_builder_new();
        PageIncident *incident = page_incident_new();

        if (story->notes->len > 0)
                incident->id = public_id("%s thread %s", builder->data->id,
                                ((const NoteInfo *) story->notes->pdata[0])->note.thread);
        else
                incident->id = g_strdup(((const Outage *) story->outages->pdata[0])->id);
        FOREACH (const Source, source, builder->sources)
                if (affects(story, source))
                        g_strv_builder_add(services, source->service->id);
        incident->services = g_strv_builder_end(services);

        incident->since = USEC_INFINITY;
        publish_outages(story, incident);
        publish_notes(builder, story, incident);
        if (incident->until == USEC_INFINITY)
                incident->until = 0;
        return incident;
}

static int compare_incidents(const void *a, const void *b) {
        const usec_t x = (*(PageIncident *const *) a)->since, y = (*(PageIncident *const *) b)->since;

        return (x < y) - (x > y);
}

static bool is_recent(const PageBuilder *builder, const Story *story) {
        const NoteInfo *last = story->notes->len > 0 ? story->notes->pdata[story->notes->len - 1] : NULL;

        return story->outages->len > 0 || (last && seconds_of(last->at) >= builder->range.start);
}

GPtrArray *incidents_assemble(const PageBuilder *builder) {
        g_autoptr(GPtrArray) stories = g_ptr_array_new_with_free_func(story_free), all = g_ptr_array_new();
        GPtrArray *incidents = object_list_new(&page_incident_type);
        unsigned n_past = 0;

        add_threads(builder, stories);
        add_outages(builder, stories);
        FOREACH (const Story, story, stories)
                if (is_recent(builder, story))
                        g_ptr_array_add(all, publish(builder, story));
        g_ptr_array_sort(all, compare_incidents);
        FOREACH (PageIncident, incident, all)
                if (incident->until == 0 || n_past++ < PAST_INCIDENTS_MAX)
                        g_ptr_array_add(incidents, incident);
                else
                        (void) page_incident_free(incident);
        return incidents;
}
