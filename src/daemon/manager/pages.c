/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/pages.h"

#include <errno.h>

#include "api/answer.h"
#include "core/history.h"
#include "diagnosis/trial.h"
#include "manager/page-reading.h"
#include "page/notes.h"
#include "page/preview.h"
#include "page/sequel.h"

struct Pages {
        LocalNode *local;
        Archive *archive;
};

Pages *pages_new(Archive *archive) {
        Pages *pages = g_new0(Pages, 1);

        pages->local = archive_local(archive);
        pages->archive = archive;
        return pages;
}

Pages *pages_free(Pages *pages) {
        g_free(pages);
        return NULL;
}

/* ---- queries ---- */

typedef enum Wanted { WANTED_NOTES, WANTED_DATA, WANTED_HEADLINE, WANTED_PREVIEW } Wanted;

/* It owns its members, except for the call. */
typedef struct Query {
        Call *call;
        Wanted wanted;
        NoteInfo *draft;      /* a note that the page shows as if it had just been added, or NULL */
        bool has_status;      /* of the draft, as for sequel_complete() */
        char **names;         /* of the pages that would show the draft */
        PageBuilder *builder; /* NULL for WANTED_NOTES */
        Present *present;     /* of the builder */
        GPtrArray *notes;
        Answer *results; /* once they are made */
} Query;

/* The notes as they would be after AddNote(). It completes the draft. */
static GPtrArray *notes_with_draft(const GArray *stored_events, Query *query) {
        g_autoptr(GPtrArray) stored = notes_current(stored_events);
        g_autoptr(GArray) events =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(DatedEvent));
        HistoryEvent event = { .kind = HISTORY_NOTE, .note = &query->draft->note };
        const DatedEvent dated = { .at = (int64_t) (query->draft->at / USEC_PER_SEC), .event = &event };

        sequel_complete(&query->draft->note, stored, query->has_status);
        g_array_append_vals(events, stored_events->data, stored_events->len);
        g_array_append_val(events, dated);
        return notes_current(events);
}

static Answer *results_of(Query *query) {
        _cleanup_(page_data_freep) PageData *page =
                        query->builder ? page_builder_finish(query->builder) : NULL;
        Answer *results = answer_new();

        switch (query->wanted) {
        case WANTED_NOTES:
                results->notes = TAKE_PTR(query->notes);
                if (results->notes)
                        g_ptr_array_set_free_func(results->notes, NULL); /* the answer frees them */
                break;
        case WANTED_DATA:
                results->page = TAKE_PTR(page);
                break;
        case WANTED_HEADLINE:
                results->preview = page_preview_headline(page);
                break;
        case WANTED_PREVIEW:
                results->preview = page_preview_render(page, query->draft ? query->draft->note.id : NULL);
                results->names = TAKE_PTR(query->names);
                break;
        }
        return results;
}

/* On the thread of the history, because many notes take long to assemble and to render. */
static int run_query(HistoryDb *db, const History *history, void *userdata) {
        Query *query = userdata;
        g_autoptr(GArray) note_events = NULL;
        int r;

        g_clear_pointer(&query->notes, g_ptr_array_unref);
        r = page_reading_notes(db, history, &note_events);
        if (r < 0)
                return r;

        query->notes = query->draft ? notes_with_draft(note_events, query) : notes_current(note_events);
        if (query->builder)
                r = page_reading_past(db, history, query->present, query->notes, query->builder);
        if (r < 0)
                return r;

        query->results = results_of(query);
        if (query->wanted != WANTED_DATA)
                return 0;
        return page_reading_feed(
                        db, history, query->present, note_events, query->builder, query->results->page);
}

/* If the file cannot be read, a page still shows the present. */
static void on_query_done(void *userdata, int r) {
        Query *query = userdata;

        if (r >= 0 || (query->builder && r != -EBUSY && r != -ECANCELED))
                call_answer_results(
                                query->call, query->results ? TAKE_PTR(query->results) : results_of(query));
        else
                archive_fail_call(query->call, r);
        (void) answer_free(query->results);
        (void) note_info_free(query->draft);
        g_strfreev(query->names);
        (void) page_builder_free(query->builder);
        (void) present_free(query->present);
        g_clear_pointer(&query->notes, g_ptr_array_unref);
        g_free(query);
}

static Query *query_new(Wanted wanted, Call *call) {
        Query *query = g_new(Query, 1);

        *query = (Query){ .wanted = wanted, .call = call };
        return query;
}

static void ask(Pages *pages, Query *query_consumed) {
        const int r = archive_query(pages->archive, query_consumed->builder ? WORKER_PAGES : WORKER_NOTES,
                        run_query, on_query_done, query_consumed);

        if (r < 0)
                on_query_done(query_consumed, r);
}

/* value: the cluster state that has the page */
static void ask_for_page(Pages *pages, const Value *value, const Page *page, Query *query_consumed) {
        const KnowledgeNow now = local_knowledge(pages->local);

        query_consumed->builder = page_reading_begin(&now, value, /* by_tag= */ NULL, page);
        query_consumed->present = core_history_present(pages->local->core, &now);
        ask(pages, query_consumed);
}

/* ---- what is stored ---- */

/* Fails the call if there is no such page. */
static const Page *find_page(Pages *pages, const char *id_or_name, Call *call) {
        const Page *page = value_listed(pages->local->value, &document_lists[DOCUMENT_PAGES], id_or_name);

        if (!page) {
                g_autofree char *fact = g_strdup_printf("There is no page \"%s\".", id_or_name);

                call_fail_with_hint(call, CHANGE_NOT_FOUND, /* field= */ NULL, fact,
                                " Run \"quctl page list\" to list the pages.");
        }
        return page;
}

void pages_get(Pages *pages, const char *id_or_name, Call *call) {
        const Page *page = find_page(pages, id_or_name, call);

        if (page)
                ask_for_page(pages, pages->local->value, page, query_new(WANTED_DATA, call));
}

void pages_get_headline(Pages *pages, const char *id_or_name, Call *call) {
        const Page *page = find_page(pages, id_or_name, call);

        if (page)
                ask_for_page(pages, pages->local->value, page, query_new(WANTED_HEADLINE, call));
}

void pages_list_notes(Pages *pages, Call *call) {
        ask(pages, query_new(WANTED_NOTES, call));
}

/* ---- what is not stored ---- */

static void refuse(Call *call, const ChangeAnswer *outcome) {
        call_answer(call, &(ManagerAnswer){ .outcome = outcome->outcome,
                                          .text = outcome->text,
                                          .error = outcome->error });
}

void pages_preview_page(Pages *pages, const char *id_or_name, const char *fields, Call *call) {
        _cleanup_(change_answer_freep) ChangeAnswer *outcome = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;

        planned = trial_plan(pages->local, &page_type, id_or_name, fields, &outcome);
        if (!planned)
                return refuse(call, outcome);
        ask_for_page(pages, planned, value_object(planned, RECORD_PAGE, outcome->object_id),
                        query_new(WANTED_PREVIEW, call));
}

void pages_preview_note(Pages *pages, const char *id_or_name, const char *note, Call *call) {
        _cleanup_(change_answer_freep) ChangeAnswer *outcome = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;
        const char *first;
        const Page *page;
        Query *query;

        planned = trial_plan(pages->local, &status_note_type, /* id_or_name= */ "", note, &outcome);
        if (!planned)
                return refuse(call, outcome);
        first = outcome->affected ? *outcome->affected : NULL;
        if (!*id_or_name && !first)
                return call_fail(call, CHANGE_NOT_FOUND, "No status page would show this note.");
        page = find_page(pages, *id_or_name ? id_or_name : first, call);
        if (!page)
                return;

        query = query_new(WANTED_PREVIEW, call);
        query->draft = note_info_copy(&(NoteInfo){
                        .note = *(const StatusNote *) value_object(planned, RECORD_NOTE, outcome->object_id),
                        .at = local_time(pages->local),
        });
        query->has_status = sequel_has_status(note);
        query->names = TAKE_PTR(outcome->affected);
        ask_for_page(pages, pages->local->value, page, query);
}
