/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Joins outages and notes to the incidents that visitors see. A thread of notes takes the outages that it is
 * about. Other outages form one incident if they begin together and overlap. A thread that begins later
 * joins that incident, which keeps its ID. If a thread is about further incidents, each of them keeps its ID
 * too, and shows the notes. A notice is about no outage that it does not name. */

#include <assert.h>

#include "base/text.h"
#include "history/grouping.h"
#include "page/claims.h"
#include "page/course.h"
#include "page/notes.h"
#include "page/sources.h"
#include "page/view.h"

#define PAST_INCIDENTS_MAX 50
#define NEWS_USEC USEC_PER_DAY    /* readers get this long to see a step, however old its incident is */
#define DETAILED_OUTAGES_MAX 2000 /* the newest ones, which incidents list one by one */
#define COMPARISONS_MAX 4000000U  /* of an outage with a note */

/* The parts of one public incident. All elements are borrowed. */
typedef struct Story {
        GPtrArray *notes;       /* of NoteInfo, oldest first; may be empty */
        GPtrArray *earlier;     /* of NoteInfo: those of a shared thread that precede `notes` */
        GPtrArray *outages;     /* of Outage */
        usec_t resolved;        /* when a note resolved the thread; 0: none did */
        const char *id;         /* of an outage; NULL: the ID is that of the thread */
        struct Story *heir;     /* of outages that began without notes: the story that has their ID now */
        bool is_compared;       /* with the notes */
        usec_t since;           /* only once it is complete */
        bool begins_with_state; /* only once it is published: has_state_to_keep() of its oldest note */
        bool keeps_steps;       /* likewise: all its notes and outages do */
} Story;

static void story_free(void *p) {
        Story *story = p;

        g_ptr_array_unref(story->notes);
        g_ptr_array_unref(story->earlier);
        g_ptr_array_unref(story->outages);
        g_free(story);
}

static Story *add_story(GPtrArray *stories) {
        Story *story = g_new(Story, 1);

        *story = (Story){
                .notes = g_ptr_array_new(), .earlier = g_ptr_array_new(), .outages = g_ptr_array_new()
        };
        g_ptr_array_add(stories, story);
        return story;
}

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

static usec_t usec_of(int64_t instant) {
        return instant == TIME_OPEN ? 0 : (usec_t) MAX(instant, 1) * USEC_PER_SEC;
}

static bool is_news(const PageBuilder *builder, usec_t step) {
        return usec_add(step, NEWS_USEC) > builder->data->at;
}

/* ---- threads ---- */

static GPtrArray *threads_of(const PageBuilder *builder) {
        g_autoptr(GHashTable) shown = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const Source, source, builder->sources)
                (void) g_hash_table_add(shown, source->check_id);
        return notes_threads(builder->notes, shown);
}

int64_t incidents_open_since(const PageBuilder *builder) {
        g_autoptr(GPtrArray) threads = threads_of(builder);

        FOREACH (const NoteThread, thread, threads)
                if ((thread->resolved == 0 || is_news(builder, thread->resolved)) &&
                                notes_first_trouble(thread->notes))
                        /* with a day for the outages before its first note */
                        return seconds_of(usec_sub(
                                        ((const NoteInfo *) thread->notes->pdata[0])->at, USEC_PER_DAY));
        return TIME_OPEN;
}

static void add_threads(const PageBuilder *builder, GPtrArray *stories) {
        g_autoptr(GPtrArray) threads = threads_of(builder);

        FOREACH (const NoteThread, thread, threads) {
                Story *story = add_story(stories);

                g_ptr_array_extend(story->notes, thread->notes, /* func= */ NULL, /* user_data= */ NULL);
                story->resolved = thread->resolved;
                story->is_compared = true;
        }
}

static const NoteInfo *first_note(const Story *thread) {
        return thread->notes->pdata[0];
}

/* The threads, to find the one that is about an outage. */
typedef struct Claimants {
        unsigned n;
        Topic **topics;
        Spans *reaches[_CLAIM_MAX];
} Claimants;

static Claimants claimants_of(const GPtrArray *threads) {
        Claimants claimants = { .n = threads->len, .topics = g_new(Topic *, threads->len) };

        for (Claim claim = 0; claim < _CLAIM_MAX; claim++)
                claimants.reaches[claim] = spans_new(threads->len);
        for (unsigned i = 0; i < threads->len; i++) {
                const Story *thread = threads->pdata[i];

                claimants.topics[i] = topic_new(thread->notes, thread->resolved);
                for (Claim claim = 0; claim < _CLAIM_MAX; claim++)
                        spans_add(claimants.reaches[claim], i, topic_reach(claimants.topics[i], claim));
        }
        return claimants;
}

static void claimants_done(Claimants *claimants) {
        for (unsigned i = 0; i < claimants->n; i++)
                (void) topic_free(claimants->topics[i]);
        g_free(claimants->topics);
        for (Claim claim = 0; claim < _CLAIM_MAX; claim++)
                (void) spans_free(claimants->reaches[claim]);
}

/* Of two threads with the same claim, the newer one wins. */
static Story *find_thread(const GPtrArray *stories, const Claimants *claimants, const Outage *outage) {
        const Interval span = outage_span(outage);

        for (Claim claim = 0; claim < _CLAIM_MAX; claim++)
                for (unsigned i = claimants->n; spans_previous(claimants->reaches[claim], span, &i);)
                        if (topic_claims(claimants->topics[i], outage, claim) &&
                                        !topic_is_late(claimants->topics[i], outage))
                                return stories->pdata[i];
        return NULL;
}

/* ---- outages ---- */

/* 0: the check was not up in between. */
static int64_t first_pause(const Outage *outage) {
        return outage->pauses->len > 0 ? g_array_index(outage->pauses, Interval, 0).start : 0;
}

/* Its first recovery, or 0 if only Outage.time has that. The pauses lack one that came within a window. */
static int64_t first_end(const Outage *outage) {
        const DownSpell *first =
                        outage->spells->len > 0 ? &g_array_index(outage->spells, DownSpell, 0) : NULL;

        return outage->keeps_steps && first && first->has_recovered ? first->time.end : first_pause(outage);
}

/* When the service was known to be up after the outage. 0: not yet. */
static usec_t known_up(const Outage *outage) {
        return outage->unobserved ? (usec_t) outage->seen_up * USEC_PER_SEC : usec_of(outage->time.end);
}

/* If the end of an outage was not observed, a later recovery or the present state shows that it is over. */
static void find_recoveries(const Source *source) {
        int64_t up = source->service->state == SERVICE_UP ? seconds_of(source->service->since) : 0;

        for (unsigned i = source->outages->len; i-- > 0;) {
                Outage *outage = source->outages->pdata[i];
                const bool is_last = i + 1 == source->outages->len;

                /* A recovery within a window shows at its end, as the history will have it in a second. */
                if (is_last && outage->keeps_steps && up > 0)
                        up = MAX(up, source->covered_until);
                if (outage->unobserved && outage->seen_up == 0 && up >= outage->time.end)
                        outage->seen_up = up;
                up = first_end(outage) ?: seconds_of(known_up(outage));
        }
}

static void index_outages(Source *source) {
        (void) spans_free(source->spans);
        source->spans = spans_new(source->outages->len);
        for (unsigned i = 0; i < source->outages->len; i++)
                spans_add(source->spans, i, outage_span(source->outages->pdata[i]));
}

static int compare_outages(const void *a, const void *b) {
        const int64_t x = (*(Outage *const *) a)->time.start, y = (*(Outage *const *) b)->time.start;

        return (x > y) - (x < y);
}

/* An incident keeps the ID of the outage that visitors saw first. The order of the services must not
 * decide. */
static bool gives_id_instead_of(const Outage *outage, const Outage *founder) {
        int order = 0;

        if (!outage->keeps_ids || outage->time.start != founder->time.start)
                return false;
        if (outage->keeps_steps && founder->keeps_steps)
                order = moment_compare(g_array_index(outage->spells, DownSpell, 0).began,
                                g_array_index(founder->spells, DownSpell, 0).began);
        return order < 0 || (order == 0 && g_strcmp0(outage->id, founder->id) < 0);
}

/* Every outage gets a story. If there are too many, the oldest ones remain without notes. */
static void add_outages(const PageBuilder *builder, GPtrArray *stories) {
        g_autoptr(GPtrArray) outages = g_ptr_array_new();
        _cleanup_(claimants_done) Claimants claimants = claimants_of(stories);
        const unsigned n_compared = COMPARISONS_MAX / MAX(list_length(builder->notes), 1U);
        const Outage *founder = NULL; /* of `together` */
        Story *together = NULL;
        Grouping grouping = {};

        FOREACH (const Source, source, builder->sources)
                g_ptr_array_extend(outages, source->outages, /* func= */ NULL, /* user_data= */ NULL);
        g_ptr_array_sort(outages, compare_outages);
        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = outages->pdata[i];
                const bool is_compared = outages->len - i <= n_compared || outage->time.end == TIME_OPEN;
                Story *story = is_compared ? find_thread(stories, &claimants, outage) : NULL;

                outage->n_newer = outages->len - i - 1;
                if (story) {
                        g_ptr_array_add(story->outages, outage);
                        continue;
                }
                if (grouping_add(&grouping,
                                    (Interval){ outage->time.start,
                                                    first_end(outage) ?: spells_known_time(outage).end })) {
                        together = add_story(stories);
                        founder = outage;
                }
                assert(together);
                if (gives_id_instead_of(outage, founder))
                        founder = outage;
                together->id = founder->id;
                g_ptr_array_add(together->outages, outage);
                together->is_compared |= is_compared;
        }
}

/* ---- threads that begin after their outage ---- */

/* The time of the outages of each story, from the index `first` on. The caller frees the result. */
static Spans *spans_of(const GPtrArray *stories, unsigned first) {
        Spans *spans = spans_new(stories->len);

        for (unsigned i = first; i < stories->len; i++) {
                const Story *story = stories->pdata[i];

                FOREACH (const Outage, outage, story->outages)
                        spans_add(spans, i, outage_span(outage));
        }
        return spans;
}

static void share_notes(const Story *thread, unsigned first, Story *together) {
        for (unsigned i = 0; i < thread->notes->len; i++)
                g_ptr_array_add(i < first ? together->earlier : together->notes, thread->notes->pdata[i]);
        together->resolved = thread->resolved;
        together->heir = together;
}

/* Only the first note can give the thread an ID, because the thread is published with it. */
static void take_outages(Story *thread, unsigned note, Story *together, Claim claim) {
        const NoteInfo *info = thread->notes->pdata[note];
        const bool has_id = note > 0 || thread->id;
        const bool is_of_other_thread = together->heir && together->heir != thread;

        if (together->heir == together || (claim == CLAIM_NAMED && is_of_other_thread))
                return; /* see join_earlier_thread() */
        if (is_of_other_thread && info->note.keeps_steps)
                return; /* readers have seen the steps of these outages there */
        if (claim == CLAIM_PRECEDES && has_id)
                return; /* of the incidents that are over, a note means the last one */
        for (unsigned i = 0; i < together->outages->len; i++) {
                const Outage *outage = together->outages->pdata[i];

                if (outage->time.start > seconds_of(info->at) || !note_claims(info, outage, claim))
                        continue;
                if (!together->heir && has_id)
                        return share_notes(thread, note, together);
                if (!together->heir) {
                        thread->id = together->id;
                        together->heir = thread;
                }
                g_ptr_array_add(thread->outages, g_ptr_array_steal_index(together->outages, i--));
        }
}

/* A note, and its place in its thread. */
typedef struct Telling {
        Story *thread;
        unsigned note;
} Telling;

static int compare_tellings(const void *a, const void *b) {
        const Telling *x = a, *y = b;
        const NoteInfo *p = x->thread->notes->pdata[x->note], *q = y->thread->notes->pdata[y->note];

        return (p->at > q->at) - (p->at < q->at);
}

/* A note takes only outages that have begun when it is written. */
static void apply_note(const Telling *telling, const GPtrArray *stories, const Spans *spans) {
        const NoteInfo *info = telling->thread->notes->pdata[telling->note];

        for (Claim claim = 0; claim < _CLAIM_MAX; claim++) {
                Interval reach = note_reach(info, claim);

                reach.end = MIN(reach.end, seconds_of(info->at));
                for (unsigned i = stories->len; spans_previous(spans, reach, &i);)
                        take_outages(telling->thread, telling->note, stories->pdata[i], claim);
        }
}

/* In the order of writing, so that a note changes nothing that earlier ones have published. */
static void apply_notes(const GPtrArray *stories, unsigned n_threads) {
        g_autoptr(GArray) tellings =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Telling));
        _cleanup_(spans_freep) Spans *spans = spans_of(stories, n_threads);

        for (unsigned i = 0; i < n_threads; i++) {
                Telling telling = { .thread = stories->pdata[i] };

                if (first_note(telling.thread)->note.keeps_ids)
                        for (; telling.note < telling.thread->notes->len; telling.note++)
                                g_array_append_val(tellings, telling);
        }
        g_array_sort(tellings, compare_tellings);
        for (unsigned i = 0; i < tellings->len; i++)
                apply_note(&g_array_index(tellings, Telling, i), stories, spans);
}

static bool names_outage_of(const NoteInfo *info, const Story *story) {
        FOREACH (const Outage, outage, story->outages)
                if (note_claims(info, outage, CLAIM_NAMED))
                        return true;
        return false;
}

/* The oldest story with notes that has an outage which the first note of this thread names, or NULL. */
static Story *find_earlier_thread(const GPtrArray *stories, const Spans *spans, unsigned index) {
        const NoteInfo *first = first_note(stories->pdata[index]);
        const Interval reach = note_reach(first, CLAIM_NAMED);
        Story *oldest = NULL;

        for (unsigned i = stories->len; spans_previous(spans, reach, &i);) {
                Story *story = stories->pdata[i];

                if ((i < index || story->heir == story) && names_outage_of(first, story))
                        oldest = story;
        }
        return oldest;
}

static void remove_thread(GPtrArray *notes, const char *thread) {
        for (unsigned i = notes->len; i-- > 0;)
                if (g_str_equal(((const StatusNote *) notes->pdata[i])->thread, thread))
                        (void) g_ptr_array_remove_index(notes, i);
}

/* A thread that explains the outage of an earlier thread continues that one. */
static void join_earlier_thread(const GPtrArray *stories, const Spans *spans, unsigned index) {
        Story *thread = stories->pdata[index], *earlier;

        if (!first_note(thread)->note.keeps_ids || thread->outages->len > 0)
                return;
        earlier = find_earlier_thread(stories, spans, index);
        if (!earlier)
                return;

        /* If its first note was corrected to name a later outage, share_notes() may have been here first. */
        remove_thread(earlier->earlier, first_note(thread)->note.thread);
        remove_thread(earlier->notes, first_note(thread)->note.thread);
        g_ptr_array_extend(earlier->notes, thread->notes, /* func= */ NULL, /* user_data= */ NULL);
        g_ptr_array_sort(earlier->notes, notes_compare_dates);
        g_ptr_array_set_size(thread->notes, 0);
        earlier->resolved = thread->resolved > 0 ? earlier->resolved : 0;
}

/* The threads come first in `all`. Of two that claim an outage, the older one keeps it. */
static void explain_outages(const GPtrArray *all, unsigned n_threads) {
        g_autoptr(GPtrArray) stories = g_ptr_array_new();
        _cleanup_(spans_freep) Spans *spans = NULL;

        FOREACH (Story, story, all)
                if (story->is_compared)
                        g_ptr_array_add(stories, story);
        apply_notes(stories, n_threads);
        FOREACH (Story, together, stories)
                while (together->heir && together->heir != together && together->outages->len > 0)
                        g_ptr_array_add(together->heir->outages,
                                        g_ptr_array_steal_index(together->outages, 0));
        spans = spans_of(stories, /* first= */ 0);
        for (unsigned i = 0; i < n_threads; i++) {
                g_ptr_array_sort(((Story *) stories->pdata[i])->outages, compare_outages);
                join_earlier_thread(stories, spans, i);
        }
}

/* ---- what is published ---- */

/* It borrows the ID of the service. */
static PageOutage public_outage(const Outage *outage) {
        return (PageOutage){
                .service = outage->source->service->id,
                .since = usec_of(outage->starts_in_gap ? outage->start : outage->time.start - outage->lead),
                .until = usec_of(outage->time.end),
                .again = (usec_t) outage->again * USEC_PER_SEC,
                .unobserved = outage->unobserved,
                .first_until = (usec_t) first_pause(outage) * USEC_PER_SEC,
                .seen_up = outage->unobserved ? known_up(outage) : 0,
        };
}

/* One thread can have any number of outages. Of old ones, a page needs only the first and the last one
 * of each service. */
static GPtrArray *list_outages(const Story *story) {
        g_autoptr(GHashTable) last = g_hash_table_new(NULL, NULL); /* Outage by Source */
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL); /* of Source */
        GPtrArray *list = object_list_new(&page_outage_type);

        FOREACH (Outage, outage, story->outages)
                g_hash_table_insert(last, (void *) outage->source, outage);
        FOREACH (const Outage, outage, story->outages) {
                const PageOutage public = public_outage(outage);
                const bool is_first = g_hash_table_add(seen, (void *) outage->source);

                if (outage->n_newer < DETAILED_OUTAGES_MAX || is_first ||
                                g_hash_table_lookup(last, outage->source) == outage)
                        g_ptr_array_add(list, page_outage_copy(&public));
        }
        return list;
}

static void publish_outages(const Story *story, PageIncident *incident) {
        g_autoptr(GHashTable) down = g_hash_table_new(NULL, NULL); /* seconds by Source */

        incident->outages = list_outages(story);
        FOREACH (const Outage, outage, story->outages) {
                const Source *source = outage->source;
                const size_t sum = GPOINTER_TO_SIZE(g_hash_table_lookup(down, source)) + outage->down;
                const PageOutage public = public_outage(outage);

                g_hash_table_insert(down, (void *) source, GSIZE_TO_POINTER(sum));
                incident->down = MAX(incident->down, sum);
                incident->at_least |= outage->at_least || outage->unobserved;
                incident->until = MAX(incident->until, public.until ?: USEC_INFINITY);
                /* The weakest confirmation is true of all services. */
                if (public.until == 0 && source->confirmed > 0 &&
                                (incident->confirmed == 0 || source->confirmed < incident->confirmed)) {
                        incident->confirmed = source->confirmed;
                        incident->locations = source->locations;
                }
        }
}

/* Whether the title of the note can stand above the state or the duration of the outages: those that
 * continue, or all of a past incident. */
static bool title_fits(const Story *story, const StatusNote *note, bool is_past) {
        FOREACH (const Outage, outage, story->outages)
                if ((is_past || outage->time.end == TIME_OPEN) && !note_names(note, outage->source))
                        return false;
        return true;
}

char *public_note_id(const PageData *data, const char *note_id) {
        return public_id("%s %s", data->id, note_id);
}

/* The recovery from the trouble that had begun by the instant `at`. 0: there is none. */
static usec_t recovery_from(const Outage *outage, usec_t at) {
        if (public_outage(outage).since > at)
                return 0;
        for (unsigned i = 0; i < outage->pauses->len; i++) {
                const Interval *pause = &g_array_index(outage->pauses, Interval, i);

                if (usec_of(pause->end) > at)
                        return usec_of(pause->start);
        }
        return known_up(outage);
}

/* From the ID of a thread to its first note, which is a later one if that was withdrawn. */
static GHashTable *first_notes_of(const PageBuilder *builder) {
        GHashTable *first_notes = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = list_length(builder->notes); i-- > 0;) {
                NoteInfo *info = builder->notes->pdata[i];

                (void) g_hash_table_insert(first_notes, info->note.thread, info);
        }
        return first_notes;
}

/* The recovery that the author of the note could see. 0: there is none. */
static usec_t recovery_before(const Outage *outage, const NoteInfo *info) {
        const DownSpell *spell = spell_known_at(outage, moment_of_note(info));

        if (!info->note.keeps_steps)
                return recovery_from(outage, info->at);
        if (!spell || spells_show_down(outage, moment_of_note(info)))
                return 0;
        return spell->has_recovered ? usec_of(spell->time.end) : known_up(outage);
}

/* If the first note was withdrawn, the next one may have come hours after the recovery. */
static bool follows_recovery(const PageBuilder *builder, const NoteInfo *info) {
        const bool is_first = g_str_equal(info->note.id, info->note.thread);
        const usec_t earliest = usec_sub(info->at, is_first ? LATE_NOTE_SEC * USEC_PER_SEC : USEC_PER_DAY);
        const Interval time = { seconds_of(earliest), seconds_of(info->at) };

        if (list_length(info->note.incidents) > 0)
                return true;
        FOREACH (const Source, source, builder->sources) {
                if (!note_names(&info->note, source))
                        continue;
                for (unsigned i = source->outages->len; spans_previous(source->spans, time, &i);) {
                        const usec_t recovered = recovery_before(source->outages->pdata[i], info);

                        if (recovered > earliest && recovered <= info->at)
                                return true;
                }
        }
        return false;
}

static const NoteInfo *oldest_note(const Story *story) {
        return story->earlier->len > 0 ? story->earlier->pdata[0] : story->notes->pdata[0];
}

/* If a note begins a thread, only a recovery gives it a state to keep: "It works again" explains that
 * outage. Without one, "Payments fail" reports trouble that no check sees. */
static bool has_state_to_keep(const PageBuilder *builder, GHashTable *first_notes, const NoteInfo *info) {
        return g_hash_table_lookup(first_notes, info->note.thread) != info ||
               follows_recovery(builder, info);
}

/* Whether the note only adds its text. */
static bool keeps_state(const Story *story, const NoteInfo *info) {
        return info->note.keeps_state && (info != oldest_note(story) || story->begins_with_state);
}

static bool was_down(const Story *story, const PageIncident *incident, const NoteInfo *info) {
        if (!story->keeps_steps)
                return incident_was_down(incident, info->at);
        FOREACH (const Outage, outage, story->outages)
                if (spells_show_down(outage, moment_of_note(info)))
                        return true;
        return false;
}

/* An update has the status of the whole incident. So "The search works again" is not published as resolved
 * while the payments still fail. parts: up to this note. */
static PageUpdate *update_of(const PageBuilder *builder, const Story *story, const PageIncident *incident,
                const NoteInfo *info, Parts *parts) {
        const bool is_settled = parts_is_settled(parts, &info->note);
        const StatusNote *lead = is_settled ? parts_lead(parts) : &info->note;
        const bool keeps = keeps_state(story, info);
        const char *status = object_enum_name(object_field(&status_note_type, "status"), lead);
        const bool explains_recovery = keeps && g_str_equal(info->note.id, info->note.thread) &&
                                       !was_down(story, incident, info);
        g_autofree char *id = public_note_id(builder->data, info->note.id);

        if (explains_recovery && lead->status < NOTE_MONITORING && !note_is_notice(lead))
                status = note_status_to_string(NOTE_MONITORING);
        return page_update_copy(&(PageUpdate){
                        .id = id,
                        .at = info->at,
                        .edited = info->edited,
                        .status = (char *) status,
                        .impact = lead->impact,
                        .text = info->note.text,
                        .keeps_state = keeps || is_settled,
        });
}

/* As title_fits(), when the note was written. */
static bool title_fitted(const Story *story, const NoteInfo *info) {
        const Moment moment = moment_of_note(info);

        FOREACH (const Outage, outage, story->outages) {
                const bool counts = info->note.status == NOTE_RESOLVED
                                                    ? spell_known_at(outage, moment) != NULL
                                                    : spells_show_down(outage, moment);

                if (counts && !note_names(&info->note, outage->source))
                        return false;
        }
        return true;
}

/* Newest note first. A title that cannot head the incident begins the text of its note. If a later outage
 * displaces it, that text is published already, so the title stands beside it. */
static void publish_title(
                const Story *story, const NoteInfo *info, PageIncident *incident, PageUpdate *update) {
        const bool is_replaced = incident->title;
        const bool heads = !is_replaced && title_fits(story, &info->note, incident->until != USEC_INFINITY);
        const bool begins_text = story->keeps_steps ? !title_fitted(story, info) : !is_replaced && !heads;

        if (heads)
                incident->title = g_strdup(info->note.title);
        if (begins_text) {
                g_free(update->text);
                update->text = g_strconcat(info->note.title, "\n", info->note.text, NULL);
        } else if (story->keeps_steps && !g_str_equal(incident->title ?: "", info->note.title))
                update->title = g_strdup(info->note.title);
}

/* It also adds the notes to the parts. */
static void publish_notes(
                const PageBuilder *builder, const Story *story, Parts *parts, PageIncident *incident) {
        if (story->notes->len > 0)
                incident->until = MAX(incident->until, story->resolved ?: USEC_INFINITY);
        incident->updates = object_list_new(&page_update_type);
        FOREACH (const NoteInfo, info, story->earlier)
                parts_add(parts, &info->note);
        FOREACH (const NoteInfo, info, story->notes) {
                parts_add(parts, &info->note);
                g_ptr_array_insert(incident->updates, 0, update_of(builder, story, incident, info, parts));
        }
        for (unsigned i = story->notes->len; i > 0; i--) {
                const NoteInfo *info = story->notes->pdata[i - 1];
                PageUpdate *update = incident->updates->pdata[story->notes->len - i];

                update->settled = parts_is_settled(parts, &info->note);
                incident->all |= info->note.all;
                if (text_is_set(info->note.title))
                        publish_title(story, info, incident, update);
        }
}

static bool impairs(const StatusNote *note) {
        return text_is_set(note->impact) && !note_is_notice(note);
}

/* The last note of the part that has last named the service. NULL: none has, or that part is settled. */
static const StatusNote *last_word_on(const Story *story, Parts *parts, const Source *source) {
        for (unsigned i = story->notes->len; i-- > 0;) {
                const StatusNote *note = story->notes->pdata[i];

                if (note_names(note, source))
                        return parts_is_settled(parts, note) ? NULL : parts_last(parts, note);
        }
        return NULL;
}

/* The note that gave the service its impact: the newest that names it, and does not only add its text.
 * NULL: there is none, or a later note of its part has ended the impact. last: of last_word_on(). */
static const NoteInfo *impairing_note(
                const Story *story, Parts *parts, const Source *source, const StatusNote *last) {
        const unsigned n_earlier = story->earlier->len;

        for (unsigned i = n_earlier + story->notes->len; i-- > 0;) {
                const NoteInfo *info = i < n_earlier ? story->earlier->pdata[i]
                                                     : story->notes->pdata[i - n_earlier];

                if (info->note.keeps_others && !note_names(&info->note, source) &&
                                parts_last(parts, &info->note) != last)
                        continue;
                if (!impairs(&info->note) || info->note.status == NOTE_RESOLVED)
                        break;
                if (note_names(&info->note, source) && !keeps_state(story, info))
                        return info;
        }
        return NULL;
}

/* From the outage that the service had at that instant, in whichever incident. 0: there is none. */
static usec_t recovery_since(const Source *source, usec_t at) {
        const Interval until_then = { INT64_MIN, seconds_of(at) };

        for (unsigned i = source->outages->len; spans_previous(source->spans, until_then, &i);) {
                const Outage *outage = source->outages->pdata[i];
                const usec_t recovered = recovery_from(outage, at);

                if (public_outage(outage).since <= at)
                        return recovered >= at ? recovered : 0;
        }
        return 0;
}

/* An impact holds for each service that its note names, until that service recovers. The last note can lower
 * it for its whole part. */
static void publish_impacts(
                const PageBuilder *builder, const Story *story, Parts *parts, PageIncident *incident) {
        g_autoptr(GStrvBuilder) degraded = g_strv_builder_new(), disrupted = g_strv_builder_new();

        FOREACH (const Source, source, builder->sources) {
                const StatusNote *last = last_word_on(story, parts, source);
                const NoteInfo *info = last ? impairing_note(story, parts, source, last) : NULL;
                const usec_t recovered = info ? recovery_since(source, info->at) : 0;

                incident->recovered = MAX(incident->recovered, recovered);
                if (!info || recovered > 0)
                        continue;
                if (note_impact_of(info->note.impact) == IMPACT_MAJOR &&
                                note_impact_of(last->impact) == IMPACT_MAJOR)
                        g_strv_builder_add(disrupted, source->service->id);
                else
                        g_strv_builder_add(degraded, source->service->id);
        }
        incident->degraded = g_strv_builder_end(degraded);
        incident->disrupted = g_strv_builder_end(disrupted);
}

static bool affects(const Story *story, const Source *source) {
        FOREACH (const Outage, outage, story->outages)
                if (outage->source == source)
                        return true;
        FOREACH (const NoteInfo, info, story->notes)
                if (strv_has(info->note.checks, source->check_id) ||
                                (info->note.all && impairs(&info->note)))
                        return true;
        return false;
}

/* For an open thread whose outages belong to other incidents, or were withdrawn. An outage after the last
 * report does not count if the thread has an impact, or if the outage was a false alarm. */
static usec_t recovery_of(const PageBuilder *builder, const Story *thread, const PageUpdate *report) {
        _cleanup_(topic_freep) Topic *topic = topic_new(thread->notes, thread->resolved);
        const Interval reach = topic_reach(topic, CLAIM_OVERLAPS);
        usec_t recovered = 0;

        FOREACH (const Source, source, builder->sources) {
                if (!topic_names(topic, source))
                        continue;
                for (unsigned i = source->outages->len; spans_previous(source->spans, reach, &i);) {
                        const Outage *outage = source->outages->pdata[i];

                        if (!topic_claims(topic, outage, CLAIM_OVERLAPS))
                                continue;
                        if (known_up(outage) == 0)
                                return 0;
                        if (text_is_set(report->impact) || outage->is_withdrawn)
                                recovered = MAX(recovered, recovery_from(outage, report->at));
                        else
                                recovered = MAX(recovered, known_up(outage));
                }
        }
        return recovered;
}

/* When each service that the note names has recovered. */
static Moment calm_after(const PageBuilder *builder, const NoteInfo *info) {
        Moment calm = {};

        FOREACH (const Source, source, builder->sources) {
                Moment recovery;

                if (calm.second == TIME_OPEN || !impairs(&info->note))
                        break;
                if (!note_names(&info->note, source))
                        continue;
                recovery = spells_recovery_after(source, moment_of_note(info));
                if (moment_compare(recovery, calm) > 0)
                        calm = recovery;
        }
        return calm;
}

static void publish_steps(const PageBuilder *builder, const Story *story, int64_t detailed_from,
                PageIncident *incident) {
        _cleanup_(course_freep) Course *course = course_new();
        unsigned i = story->notes->len;

        FOREACH (const Outage, outage, story->outages)
                course_add_outage(course, outage, detailed_from);
        FOREACH (const NoteInfo, info, story->notes)
                course_add_note(course, incident->updates->pdata[--i], moment_of_note(info),
                                story->outages->len > 0 ? calm_after(builder, info) : MOMENT_NEVER);
        incident->steps = course_steps(course);
}

/* An incident that began under an earlier release keeps the steps that readers of the feed have got. */
static bool keeps_steps(const Story *story) {
        FOREACH (const Outage, outage, story->outages)
                if (!outage->keeps_steps)
                        return false;
        FOREACH (const NoteInfo, info, story->notes)
                if (!info->note.keeps_steps)
                        return false;
        return true;
}

static PageIncident *publish(
                const PageBuilder *builder, GHashTable *first_notes, int64_t detailed_from, Story *story) {
        g_autoptr(GStrvBuilder) services = g_strv_builder_new();
        _cleanup_(parts_freep) Parts *parts = parts_new();
        PageIncident *incident = page_incident_new();

        if (story->id)
                incident->id = g_strdup(story->id);
        else
                incident->id = public_id("%s thread %s", builder->data->id, first_note(story)->note.thread);
        FOREACH (const Source, source, builder->sources)
                if (affects(story, source))
                        g_strv_builder_add(services, source->service->id);
        incident->services = g_strv_builder_end(services);

        if (story->notes->len > 0)
                story->begins_with_state = has_state_to_keep(builder, first_notes, oldest_note(story));
        story->keeps_steps = keeps_steps(story);
        incident->since = story->since;
        publish_outages(story, incident);
        publish_notes(builder, story, parts, incident);
        if (incident->until == USEC_INFINITY)
                incident->until = 0;
        if (incident->until == 0 && story->outages->len == 0)
                incident->recovered = recovery_of(builder, story, page_incident_report(incident));
        if (story->notes->len > 0 && story->resolved == 0)
                publish_impacts(builder, story, parts, incident);
        if (story->keeps_steps)
                publish_steps(builder, story, detailed_from, incident);
        return incident;
}

static usec_t since_of(const Story *story) {
        usec_t since = USEC_INFINITY;

        FOREACH (const Outage, outage, story->outages)
                since = MIN(since, public_outage(outage).since);
        FOREACH (const NoteInfo, info, story->notes)
                since = MIN(since, info->at);
        return since;
}

static bool is_open(const Story *story) {
        FOREACH (const Outage, outage, story->outages)
                if (outage->time.end == TIME_OPEN)
                        return true;
        return story->notes->len > 0 && story->resolved == 0;
}

static int compare_stories(const void *a, const void *b) {
        const usec_t x = (*(Story *const *) a)->since, y = (*(Story *const *) b)->since;

        return (x < y) - (x > y);
}

/* A resolved thread leaves the page with its outage. Otherwise it would return under its own ID. */
static bool is_shown(const PageBuilder *builder, const Story *story) {
        const int64_t start = builder->range.start;
        const NoteInfo *first;

        FOREACH (const Outage, outage, story->outages)
                if (outage->time.end > start)
                        return true;
        if (story->notes->len == 0)
                return false;
        if (story->resolved == 0 || is_news(builder, story->resolved))
                return true;
        first = first_note(story);
        if (!first->note.keeps_ids)
                return seconds_of(((const NoteInfo *) story->notes->pdata[story->notes->len - 1])->at) >=
                       start;
        FOREACH (const NoteIncident, named, first->note.incidents)
                if (seconds_of(named->since) < start &&
                                first->at < named->since + (PAGE_DAYS - 1) * USEC_PER_DAY)
                        return false;
        return seconds_of(first->at) >= start + LATE_NOTE_SEC;
}

static bool is_named_in(const Story *story, const Outage *outage) {
        FOREACH (const NoteInfo, info, story->notes)
                if (note_claims(info, outage, CLAIM_NAMED))
                        return true;
        return false;
}

/* Only whole incidents are left out, so that no ID depends on the page's `after`. An outage is short only if
 * that is known. */
static bool is_too_short(const PageBuilder *builder, const Story *story) {
        if (story->notes->len > 0 && story->heir != story)
                return false; /* a thread */
        FOREACH (const Outage, outage, story->outages)
                if ((outage->down + outage->unseen) * USEC_PER_SEC >= builder->data->after_usec ||
                                outage->unobserved || is_named_in(story, outage))
                        return false;
        return true;
}

/* Only after the stories are complete, so that the other outages and the notes keep their IDs. */
static void drop_withdrawn(const GPtrArray *stories) {
        FOREACH (const Story, story, stories)
                for (unsigned i = story->outages->len; i-- > 0;)
                        if (((const Outage *) story->outages->pdata[i])->is_withdrawn)
                                g_ptr_array_remove_index(story->outages, i);
}

/* ---- the end of the list ---- */

typedef struct Limit {
        unsigned n;   /* stories so far, newest first */
        usec_t since; /* of the last one within the limit */
} Limit;

static usec_t end_of(const Story *story) {
        usec_t end = story->resolved;

        FOREACH (const Outage, outage, story->outages)
                end = MAX(end, usec_of(outage->time.end));
        return end;
}

/* A long incident may begin before the 50 newest ones. Readers must still learn of its end. */
static bool limit_admits(Limit *limit, const PageBuilder *builder, const Story *story) {
        if (limit->n++ >= PAST_INCIDENTS_MAX)
                return end_of(story) > limit->since && is_news(builder, end_of(story));
        limit->since = story->since;
        return true;
}

/* Whether the range can take a part of the story away, which would change its entry or its ID. An open
 * thread without outages has nothing to lose. */
static bool outlasts_range(const PageBuilder *builder, const Story *story) {
        const int64_t start = builder->range.start;

        FOREACH (const Outage, outage, story->outages)
                if (outage->start < start)
                        return true;
        FOREACH (const NoteInfo, info, story->notes)
                FOREACH (const NoteIncident, named, info->note.incidents)
                        if (seconds_of(named->since) < start)
                                return true;
        return seconds_of(story->since) < start && (story->outages->len > 0 || !is_open(story));
}

static int compare_instants(const void *a, const void *b) {
        return (*(const int64_t *) a > *(const int64_t *) b) - (*(const int64_t *) a < *(const int64_t *) b);
}

/* The start of the oldest spell that incidents list one by one. */
static int64_t start_of_details(const PageBuilder *builder) {
        g_autoptr(GArray) starts =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(int64_t));

        FOREACH (const Source, source, builder->sources)
                FOREACH (const Outage, outage, source->outages)
                        for (unsigned i = 0; i < outage->spells->len; i++)
                                g_array_append_val(starts,
                                                g_array_index(outage->spells, DownSpell, i).time.start);
        if (starts->len <= DETAILED_OUTAGES_MAX)
                return INT64_MIN;
        g_array_sort(starts, compare_instants);
        return g_array_index(starts, int64_t, starts->len - DETAILED_OUTAGES_MAX);
}

/* The feed counts open incidents too. Otherwise a relapse would bring the 51st past one back. */
static GPtrArray *list_incidents(const PageBuilder *builder, const GPtrArray *stories) {
        GPtrArray *incidents = object_list_new(&page_incident_type);
        g_autoptr(GHashTable) first_notes = first_notes_of(builder);
        const int64_t detailed_from = start_of_details(builder);
        Limit page = {}, feed = {};

        FOREACH (Story, story, stories) {
                PageIncident *incident;
                bool fits_feed;

                if (!is_shown(builder, story) || is_too_short(builder, story))
                        continue;
                fits_feed = limit_admits(&feed, builder, story) || is_open(story);
                if (!is_open(story) && !limit_admits(&page, builder, story)) {
                        builder->data->omitted_incidents++;
                        continue;
                }
                incident = publish(builder, first_notes, detailed_from, story);
                incident->not_in_feed =
                                !fits_feed || (outlasts_range(builder, story) &&
                                                              !is_news(builder, incident_updated(incident)));
                g_ptr_array_add(incidents, incident);
        }
        return incidents;
}

GPtrArray *incidents_assemble(const PageBuilder *builder) {
        g_autoptr(GPtrArray) stories = g_ptr_array_new_with_free_func(story_free);
        unsigned n_threads;

        FOREACH (Source, source, builder->sources) {
                find_recoveries(source);
                FOREACH (Outage, outage, source->outages)
                        spells_finish(outage);
                index_outages(source);
        }
        add_threads(builder, stories);
        n_threads = stories->len;
        add_outages(builder, stories);
        explain_outages(stories, n_threads);
        drop_withdrawn(stories);
        FOREACH (Story, story, stories)
                story->since = since_of(story);
        g_ptr_array_sort(stories, compare_stories);
        return list_incidents(builder, stories);
}
