/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/page-survey.h"

#include <string.h>

#include "api/answer.h"
#include "base/text.h"
#include "cluster/page-checks.h"
#include "cluster/public-checks.h"
#include "core/history.h"
#include "manager/page-reading.h"
#include "manager/rehearsal.h"
#include "page/notes.h"
#include "page/preview.h"
#include "page/sequel.h"
#include "wire/codec.h"

/* It owns its members, except for the first two. */
typedef struct Survey {
        Archive *archive;
        Call *call;
        Present *present;
        GPtrArray *builders; /* of PageBuilder; for a change in pairs, before and after it */
        StatusNote *draft;   /* NULL: it is about a change */
        Sequel sequel;
        Answer *results;
} Survey;

/* ---- on the thread of the history ---- */

static PagePreview *finish_headline(PageBuilder *builder) {
        _cleanup_(page_data_freep) PageData *data = page_builder_finish(builder);

        return page_preview_headline(data);
}

static void compare_headlines(const Survey *survey) {
        survey->results->previews = object_list_new(&page_preview_type);
        for (unsigned i = 0; i < survey->builders->len; i += 2) {
                _cleanup_(page_preview_freep) PagePreview *before =
                                finish_headline(survey->builders->pdata[i]);
                _cleanup_(page_preview_freep) PagePreview *after =
                                finish_headline(survey->builders->pdata[i + 1]);

                if (page_preview_differs(before, after))
                        g_ptr_array_add(survey->results->previews, TAKE_PTR(after));
        }
}

static void find_threads(Survey *survey, const GPtrArray *notes) {
        g_autoptr(GPtrArray) found = NULL;

        FOREACH (PageBuilder, builder, survey->builders) {
                _cleanup_(page_data_freep) PageData *data = page_builder_finish(builder);

                sequel_add_page(&survey->sequel, builder, data, survey->draft->checks);
        }
        found = sequel_find_threads(&survey->sequel, notes, survey->draft);
        survey->results->notes = object_list_new(&note_info_type);
        FOREACH (const NoteInfo, info, found)
                g_ptr_array_add(survey->results->notes, note_info_copy(info));
}

static int run_survey(HistoryDb *db, const History *history, void *userdata) {
        Survey *survey = userdata;
        g_autoptr(GArray) note_events = NULL;
        g_autoptr(GPtrArray) notes = NULL;
        int r;

        r = page_reading_notes(db, history, &note_events);
        if (r < 0)
                return r;

        notes = notes_current(note_events);
        for (unsigned i = 0; r >= 0 && i < survey->builders->len; i++)
                r = page_reading_past(db, history, survey->present, notes, survey->builders->pdata[i]);
        if (r < 0)
                return r;

        if (survey->draft)
                find_threads(survey, notes);
        else
                compare_headlines(survey);
        return 0;
}

/* ---- on the loop ---- */

static char **names_of(const Value *value, GHashTable *ids) {
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();
        GHashTableIter iter;
        void *id;

        for (g_hash_table_iter_init(&iter, ids); g_hash_table_iter_next(&iter, &id, NULL);) {
                const Check *check = value_object(value, RECORD_CHECK, id);

                if (check)
                        g_strv_builder_add(names, check->name);
        }
        return g_strv_builder_end(names);
}

static void on_done(void *userdata, int r) {
        Survey *survey = userdata;

        if (r < 0)
                archive_fail_call(survey->call, r);
        else {
                survey->results->names =
                                names_of(archive_local(survey->archive)->value, survey->sequel.checks);
                call_answer_results(survey->call, TAKE_PTR(survey->results));
        }
        FOREACH (PageBuilder, builder, survey->builders)
                (void) page_builder_free(builder);
        g_ptr_array_unref(survey->builders);
        (void) present_free(survey->present);
        (void) status_note_free(survey->draft);
        (void) answer_free(survey->results);
        sequel_done(&survey->sequel);
        g_free(survey);
}

static Survey *survey_new(Archive *archive, const KnowledgeNow *now, Call *call) {
        Survey *survey = g_new(Survey, 1);

        *survey = (Survey){
                .archive = archive,
                .call = call,
                .present = core_history_present(archive_local(archive)->core, now),
                .builders = g_ptr_array_new(),
                .results = answer_new(),
        };
        sequel_init(&survey->sequel);
        return survey;
}

static void ask(Survey *survey_consumed) {
        const int r = archive_query(
                        survey_consumed->archive, WORKER_NOTES, run_survey, on_done, survey_consumed);

        if (r < 0)
                on_done(survey_consumed, r);
}

/* ---- a change ---- */

static void compare_pages(Archive *archive, Value *before, Value *after, Call *call) {
        const KnowledgeNow now = local_knowledge(archive_local(archive));
        g_autoptr(GPtrArray) pages = value_in_order(before, RECORD_PAGE);
        _cleanup_(selectors_freep) Selectors *tags_before = checks_by_tag(before);
        _cleanup_(selectors_freep) Selectors *tags_after = checks_by_tag(after);
        Survey *survey = survey_new(archive, &now, call);

        FOREACH (const Page, page, pages) {
                const Page *changed = value_object(after, RECORD_PAGE, page->id);

                g_ptr_array_add(survey->builders, page_reading_begin(&now, before, tags_before, page));
                g_ptr_array_add(survey->builders, page_reading_begin(&now, after, tags_after, changed));
        }
        ask(survey);
}

void page_survey_change(Archive *archive, const Change *change, char *const *targets, Call *call) {
        rehearsal_start(archive, change, targets, compare_pages, call);
}

/* ---- a note ---- */

void page_survey_note(Archive *archive, const char *note, Call *call) {
        const LocalNode *local = archive_local(archive);
        const KnowledgeNow now = local_knowledge(local);
        g_autoptr(GPtrArray) pages = value_in_order(local->value, RECORD_PAGE);
        g_autofree char *error = NULL;
        StatusNote *draft;
        Survey *survey;

        if (codec_decode_as(&status_note_type, note, strlen(note), CODEC_PEOPLE, (void **) &draft, &error) <
                        0)
                return call_fail(call, CHANGE_INVALID, "%s", error);

        sequel_replace_names(local->value, draft->checks);
        survey = survey_new(archive, &now, call);
        survey->draft = draft;
        FOREACH (const Page, page, pages) {
                Page whole = *page;

                whole.after_usec = 0; /* a note also publishes an incident that is still too short */
                if (page_shows_any(local->value, page, draft->checks))
                        g_ptr_array_add(survey->builders,
                                        page_reading_begin(&now, local->value, /* by_tag= */ NULL, &whole));
        }
        ask(survey);
}

/* ---- the checks ---- */

/* How the pages show a check. */
typedef struct Showing {
        NoteImpact impact; /* the worst on any page */
        GStrvBuilder *pages;
} Showing;

static void showing_free(void *data) {
        Showing *showing = data;

        g_strv_builder_unref(showing->pages);
        g_free(showing);
}

static void add_showing(GHashTable *showings, const char *id, const Page *page, NoteImpact impact) {
        Showing *showing = g_hash_table_lookup(showings, id);

        if (!showing) {
                showing = g_new(Showing, 1);
                *showing = (Showing){ .impact = IMPACT_NONE, .pages = g_strv_builder_new() };
                (void) g_hash_table_insert(showings, g_strdup(id), showing);
        }
        showing->impact = MAX(showing->impact, impact);
        g_strv_builder_add(showing->pages, page->name);
}

/* From the ID of a service's check to its Showing. */
static GHashTable *find_showings(const LocalNode *local) {
        GHashTable *showings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, showing_free);
        g_autoptr(GPtrArray) pages = value_in_order(local->value, RECORD_PAGE);
        _cleanup_(selectors_freep) Selectors *by_tag = checks_by_tag(local->value);
        const KnowledgeNow now = local_knowledge(local);

        FOREACH (const Page, page, pages) {
                _cleanup_(page_builder_freep) PageBuilder *builder =
                                page_reading_begin(&now, local->value, by_tag, page);
                const char *id;

                for (unsigned i = 0; (id = page_builder_check(builder, i)); i++)
                        add_showing(showings, id, page, page_builder_impact(builder, i));
        }
        return showings;
}

static PublicCheck *describe_check(const Check *check, const GPtrArray *services, GHashTable *showings) {
        const Showing *own = g_hash_table_lookup(showings, check->id);
        PublicCheck *row = public_check_copy(&(PublicCheck){ .id = check->id, .name = check->name });
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();
        NoteImpact worst = IMPACT_NONE;

        FOREACH (const Check, service, services) {
                const Showing *showing = g_hash_table_lookup(showings, service->id);

                g_strv_builder_add(names, service->name);
                if (showing)
                        worst = MAX(worst, showing->impact);
        }
        row->services = g_strv_builder_end(names);
        row->impact = g_strdup(note_impact_to_string(worst));
        row->pages = own ? g_strv_builder_end(own->pages) : nullptr;
        return row;
}

void page_survey_checks(const LocalNode *local, Call *call) {
        g_autoptr(GHashTable) table = public_services(local->value), showings = find_showings(local);
        Answer *results = answer_new();
        GHashTableIter iter;
        void *id, *services;

        results->public_checks = object_list_new(&public_check_type);
        for (g_hash_table_iter_init(&iter, table); g_hash_table_iter_next(&iter, &id, &services);)
                g_ptr_array_add(results->public_checks,
                                describe_check(value_object(local->value, RECORD_CHECK, id), services,
                                                showings));
        call_answer_results(call, results);
}
