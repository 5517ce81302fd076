/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/editions.h"

#include <assert.h>

#include "base/text.h"
#include "page/formats.h"
#include "page/notes.h"
#include "page/planned-work.h"
#include "page/sources.h"

#define EDITIONS_MAX 32 /* each costs as much as the incidents of a page; entries before them are dropped */

/* Goes back from today's page, one edit at a time. */
typedef struct Walk {
        const PageBuilder *builder;
        const EditionSources *sources;
        PageData *today;
        GPtrArray *followed; /* of PageIncident: those of today that all editions so far have agreed with */

        const DatedEvent *edit; /* the last one that was undone */
        const PageLook *look;   /* before that edit, like the next two */
        GPtrArray *notes;
        GHashTable *by_check; /* of Source, borrowed; a check that is missing must be read */

        GPtrArray *own_sources; /* those that the builder does not have */
        GPtrArray *own_services;
} Walk;

static void walk_done(Walk *walk) {
        g_ptr_array_unref(walk->followed);
        g_clear_pointer(&walk->notes, g_ptr_array_unref);
        g_hash_table_unref(walk->by_check);
        g_ptr_array_unref(walk->own_sources);
        g_ptr_array_unref(walk->own_services);
}

static int64_t updated_at(const PageIncident *incident) {
        return (int64_t) (incident_updated(incident) / USEC_PER_SEC);
}

/* Readers need a present incident more than they mind a second mail about it. */
static void drop(PageIncident *incident) {
        if (incident->until > 0 || incident_is_monitoring(incident))
                incident->not_in_feed = true;
}

/* ---- the edits ---- */

static bool withdraws_note(const HistoryEvent *event) {
        return event->note && !text_is_set(event->note->text);
}

static bool is_edit(const PageBuilder *builder, const DatedEvent *dated) {
        const HistoryEvent *event = dated->event;

        /* Before HISTORY_UPGRADE, nodes have rewritten entries, and readers have seen the results. */
        if (dated->number < builder->upgrade.number || dated->at < builder->range.start)
                return false;
        if (event->look)
                return g_strcmp0(event->look->page, builder->look->page) == 0;
        return event->kind == HISTORY_WITHDRAWN || withdraws_note(event);
}

static void add_edits(const PageBuilder *builder, const GArray *events, GPtrArray *edits) {
        for (unsigned i = 0; i < events->len; i++)
                if (is_edit(builder, &g_array_index(events, DatedEvent, i)))
                        g_ptr_array_add(edits, &g_array_index(events, DatedEvent, i));
}

static int compare_edits(const void *a, const void *b) {
        const uint64_t x = (*(DatedEvent *const *) a)->number, y = (*(DatedEvent *const *) b)->number;

        return (x < y) - (x > y);
}

/* Of DatedEvent, borrowed, newest first. */
static GPtrArray *edits_of(const PageBuilder *builder, const EditionSources *sources) {
        GPtrArray *edits = g_ptr_array_new();
        GHashTableIter iter;
        void *withdrawals;

        add_edits(builder, sources->looks, edits);
        add_edits(builder, sources->notes, edits);
        g_hash_table_iter_init(&iter, sources->cluster->withdrawals);
        while (g_hash_table_iter_next(&iter, /* key= */ NULL, &withdrawals))
                add_edits(builder, withdrawals, edits);
        g_ptr_array_sort(edits, compare_edits);
        return edits;
}

static GPtrArray *notes_before_withdrawal(const GArray *events, uint64_t number) {
        g_autoptr(GArray) kept =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(DatedEvent));

        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);

                if (dated->number < number || !withdraws_note(dated->event))
                        g_array_append_vals(kept, dated, 1);
        }
        return notes_current(kept);
}

/* Returns whether the page may have been different. */
static bool undo(Walk *walk, const DatedEvent *edit) {
        const HistoryEvent *event = edit->event;

        walk->edit = edit;
        if (event->look)
                walk->look = event->look;
        else if (event->note) {
                g_clear_pointer(&walk->notes, g_ptr_array_unref);
                walk->notes = notes_before_withdrawal(walk->sources->notes, edit->number);
        } else {
                (void) g_hash_table_remove(walk->by_check, event->check);
                return page_look_find(walk->look, event->check);
        }
        return true;
}

/* ---- steps in the second of an edit ---- */

static bool has_note_after_edit(const Walk *walk, const PageIncident *incident) {
        const GArray *events = walk->sources->notes;

        for (unsigned i = events->len; i-- > 0;) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);
                g_autofree char *id = NULL;

                if (dated->number <= walk->edit->number)
                        break;
                id = public_note_id(walk->today, dated->event->note->id ?: "");
                FOREACH (const PageUpdate, update, incident->updates)
                        if (g_str_equal(update->id, id))
                                return true;
        }
        return false;
}

static bool has_recovery_after_edit(const Walk *walk, const PageIncident *incident) {
        const PageLook *look = walk->edit->event->look;

        if (!look)
                return false;
        FOREACH (const LookService, service, look->services) {
                g_autofree char *id = public_service_id(walk->today, service->check);

                FOREACH (const PageOutage, outage, incident->outages)
                        if (service->is_down && g_str_equal(outage->service, id) &&
                                        outage->until == (usec_t) walk->edit->at * USEC_PER_SEC)
                                return true;
        }
        return false;
}

/* Such an entry was published anew after the edit, so this edition and earlier ones no longer matter. */
static bool has_step_after_edit(const Walk *walk, const PageIncident *incident) {
        const int64_t updated = updated_at(incident);

        if (updated != walk->edit->at)
                return updated > walk->edit->at;
        return has_note_after_edit(walk, incident) || has_recovery_after_edit(walk, incident);
}

/* ---- one edition ---- */

static const Source *source_of_today(const Walk *walk, const char *check_id) {
        FOREACH (const Source, source, walk->builder->sources)
                if (g_str_equal(source->check_id, check_id))
                        return source;
        return NULL;
}

static int read_source(Walk *walk, const PageBuilder *edition, const char *check_id) {
        const EditionSources *sources = walk->sources;
        const Source *today = source_of_today(walk, check_id);
        _cleanup_(check_past_freep) CheckPast *past = NULL;
        Source *source;
        int r;

        r = sources->read_check(check_id, walk->edit->number, sources->userdata, &past);
        if (r < 0)
                return r;

        source = source_new(check_id, today ? today->service : page_service_new());
        if (today)
                source->open = history_incident_copy(today->open);
        else {
                source->service->id = public_service_id(walk->today, check_id);
                g_ptr_array_add(walk->own_services, source->service);
        }
        source_set_outages(source, edition, past, sources->until);
        g_ptr_array_add(walk->own_sources, source);
        (void) g_hash_table_insert(walk->by_check, source->check_id, source);
        return 0;
}

/* *ret has only what the entries of its incidents need. */
static int assemble_edition(Walk *walk, PageData **ret) {
        _cleanup_(page_data_freep) PageData *data = page_data_copy(&(PageData){ .id = walk->today->id,
                        .at = walk->today->at,
                        .unknown_since = walk->today->unknown_since,
                        .url = walk->today->url,
                        .time_zone = walk->today->time_zone,
                        .after_usec = walk->look->after_usec });
        g_autoptr(GPtrArray) shown = g_ptr_array_new();
        PageBuilder edition = *walk->builder;

        edition.data = data;
        edition.sources = shown;
        edition.notes = walk->notes;
        data->services = object_list_new(&page_service_type);
        FOREACH (const LookService, service, walk->look->services) {
                Source *source;
                int r = 0;

                if (!g_hash_table_contains(walk->by_check, service->check))
                        r = read_source(walk, &edition, service->check);
                if (r < 0)
                        return r;

                source = g_hash_table_lookup(walk->by_check, service->check);
                g_ptr_array_add(shown, source);
                g_ptr_array_add(data->services, page_service_copy(&(PageService){ .id = source->service->id,
                                                                .label = service->label,
                                                                .group = service->group,
                                                                .state = source->service->state }));
        }
        data->incidents = incidents_assemble(&edition);
        *ret = TAKE_PTR(data);
        return 0;
}

/* Of PageFormerLabel: the services of the incident whose checks were renamed since the edition. A label is
 * no rename, because users set one to hide a name. */
static GPtrArray *renamed_services(const Walk *walk, const PageIncident *incident) {
        GPtrArray *labels = object_list_new(&page_former_label_type);

        FOREACH (const Source, source, walk->builder->sources) {
                const LookService *was, *is;

                if (!strv_has(incident->services, source->service->id))
                        continue;
                was = page_look_find(walk->look, source->check_id);
                is = page_look_find(walk->builder->look, source->check_id);
                if (was && !is->is_labelled && !was->is_labelled && g_strcmp0(was->label, is->label) != 0)
                        g_ptr_array_add(labels, page_former_label_copy(&(PageFormerLabel){
                                                                source->service->id, was->label }));
        }
        return labels;
}

static const PageIncident *find_entry(const PageData *data, const char *id) {
        FOREACH (const PageIncident, incident, data->incidents)
                if (!incident->not_in_feed && g_str_equal(incident->id, id))
                        return incident;
        return NULL;
}

/* Returns whether today's data can give the entry of the edition. If so, the incident gets the labels for
 * that. */
static bool reproduce(const Walk *walk, View *today, View *edition, PageIncident *incident) {
        const PageIncident *published = find_entry(edition->data, incident->id);
        _cleanup_(page_incident_freep) PageIncident *trial = NULL;
        g_autoptr(GBytes) was = NULL, is = NULL;

        if (!published)
                return false;
        trial = page_incident_copy(incident);
        object_clear_field(object_field(&page_incident_type, "former_labels"), trial);
        trial->former_labels = renamed_services(walk, incident);
        was = feed_entry(edition, published);
        is = feed_entry(today, trial);
        if (!g_bytes_equal(was, is))
                return false;

        object_copy_field(object_field(&page_incident_type, "former_labels"), incident, trial);
        return true;
}

/* If the edit takes a withdrawal back, the entries from before that withdrawal return as they were. Returns
 * its time, or INT64_MIN for other edits. */
static int64_t undone_withdrawal_at(const Walk *walk) {
        const HistoryEvent *event = walk->edit->event;
        const GArray *events;

        if (event->kind != HISTORY_WITHDRAWN || !event->removed)
                return INT64_MIN;
        events = g_hash_table_lookup(walk->sources->cluster->withdrawals, event->check);
        for (unsigned i = events->len; i-- > 0;) {
                const DatedEvent *earlier = &g_array_index(events, DatedEvent, i);

                if (earlier->number < walk->edit->number)
                        return is_edit(walk->builder, earlier) ? earlier->at : INT64_MIN;
        }
        return INT64_MIN;
}

static int compare_edition(Walk *walk) {
        const int64_t returns_until = undone_withdrawal_at(walk);
        _cleanup_(page_data_freep) PageData *data = NULL;
        View today, edition;
        int r;

        r = assemble_edition(walk, &data);
        if (r < 0)
                return r;

        view_init(&today, walk->today);
        view_init(&edition, data);
        for (unsigned i = walk->followed->len; i-- > 0;) {
                PageIncident *incident = walk->followed->pdata[i];

                if (updated_at(incident) > returns_until && !reproduce(walk, &today, &edition, incident))
                        drop(g_ptr_array_remove_index(walk->followed, i));
        }
        view_done(&today);
        view_done(&edition);
        return 0;
}

/* ---- all editions ---- */

static void drop_followed(Walk *walk) {
        FOREACH (PageIncident, incident, walk->followed)
                drop(incident);
        g_ptr_array_set_size(walk->followed, 0);
}

static int walk_back(Walk *walk) {
        g_autoptr(GPtrArray) edits = edits_of(walk->builder, walk->sources);
        unsigned n_editions = 0;

        FOREACH (const DatedEvent, edit, edits) {
                int r;

                if (!undo(walk, edit))
                        continue;
                for (unsigned i = walk->followed->len; i-- > 0;)
                        if (has_step_after_edit(walk, walk->followed->pdata[i]))
                                (void) g_ptr_array_remove_index(walk->followed, i);
                if (n_editions++ == EDITIONS_MAX ||
                                g_strcmp0(walk->look->wording, walk->builder->look->wording) != 0)
                        drop_followed(walk);
                if (walk->followed->len == 0)
                        break;
                r = compare_edition(walk);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* Entries that this node lacks may hide an edit, or a part of an incident. INT64_MIN: it has all. */
static int64_t end_of_last_hole(const ClusterPast *cluster) {
        int64_t end = cluster->until;

        for (unsigned i = cluster->restarts->len; i-- > 0;) {
                const Restart *restart = &g_array_index(cluster->restarts, Restart, i);

                if (restart->is_hole)
                        return end;
                end = restart->at;
        }
        return INT64_MIN;
}

int editions_apply(const PageBuilder *builder, const EditionSources *sources, PageData *data) {
        _cleanup_(walk_done) Walk walk = {
                .builder = builder,
                .sources = sources,
                .today = data,
                .followed = g_ptr_array_new(),
                .by_check = g_hash_table_new(g_str_hash, g_str_equal),
                .own_sources = g_ptr_array_new_with_free_func(source_free),
                .own_services = g_ptr_array_new_with_free_func(page_service_free_item),
        };
        int64_t known_from;
        int r;

        assert(builder);
        assert(sources);
        assert(data);

        if (builder->is_before_upgrade)
                return 0;
        planned_work_keep_entries(builder, sources->looks, data);
        walk.look = builder->look;
        walk.notes = builder->notes ? g_ptr_array_ref(builder->notes) : NULL;
        FOREACH (Source, source, builder->sources)
                (void) g_hash_table_insert(walk.by_check, source->check_id, source);
        known_from = end_of_last_hole(sources->cluster);
        FOREACH (PageIncident, incident, data->incidents) {
                if (updated_at(incident) < known_from)
                        drop(incident);
                if (!incident->not_in_feed)
                        g_ptr_array_add(walk.followed, incident);
        }
        r = walk_back(&walk);
        if (r < 0)
                drop_followed(&walk);
        return r;
}
