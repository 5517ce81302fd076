/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/pages.h"

#include <assert.h>
#include <errno.h>

#include "api/answer.h"
#include "archive/reader.h"
#include "archive/response-table.h"
#include "core/history.h"
#include "diagnosis/trial.h"
#include "page/builder.h"
#include "page/notes.h"
#include "page/preview.h"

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

static Knowledge know(const char *check_id, const void *userdata) {
        return knowledge_of_check(userdata, check_id, /* ret_view= */ NULL);
}

/* ---- queries ---- */

typedef enum Wanted { WANTED_NOTES, WANTED_DATA, WANTED_HEADLINE, WANTED_PREVIEW } Wanted;

/* It owns its members, except for the call. */
typedef struct Query {
        Call *call;
        Wanted wanted;
        StatusNote *draft;    /* a note that the page shows as if it had just been added, or NULL */
        char **names;         /* of the pages that would show the draft */
        PageBuilder *builder; /* NULL for WANTED_NOTES */
        Present *present;     /* of the builder */
        GPtrArray *notes;
        Answer *results; /* once they are made */
} Query;

static int read_hours(HistoryDb *db, PageBuilder *builder, unsigned index) {
        const usec_t end = (usec_t) page_builder_range(builder).end * USEC_PER_SEC;
        const ResponseRange range = { .from = usec_sub(end, PAGE_HOURS * USEC_PER_HOUR), .to = end };
        g_autoptr(GPtrArray) times = NULL;
        GPtrArray *hours;
        int r;

        r = response_table_read(db, page_builder_check(builder, index), &range, &times);
        if (r < 0)
                return r;

        hours = object_list_new(&page_hour_type);
        FOREACH (const ResponseTime, time, times)
                g_ptr_array_add(hours, page_hour_copy(&(PageHour){ time->start, time->sum / time->count }));
        page_builder_set_hours(builder, index, hours);
        return 0;
}

static int read_services(HistoryDb *db, HistoryReader *reader, const History *history, const Query *query) {
        PageBuilder *builder = query->builder;
        const char *id;

        for (unsigned i = 0; (id = page_builder_check(builder, i)); i++) {
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                int r;

                r = history_reader_check(reader, id, &past);
                if (r < 0)
                        return r;
                present_complete(query->present, id, past);
                page_builder_set_past(builder, i, past, (int64_t) history->until);
                r = read_hours(db, builder, i);
                if (r < 0)
                        return r;
        }
        return 0;
}

static void add_draft(GArray *events, const Query *query) {
        const DatedEvent dated = {
                .at = page_builder_range(query->builder).end - 1, /* this second */
                .event = history_event_copy(&(HistoryEvent){ .kind = HISTORY_NOTE, .note = query->draft }),
        };

        g_array_append_val(events, dated);
}

static int read_notes(HistoryDb *db, const History *history, Query *query) {
        const int64_t until = (int64_t) history->until;
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        g_autoptr(GArray) events = NULL;
        int r;

        r = history_reader_new(db, history, until, until, &reader);
        if (r >= 0)
                r = history_reader_notes(reader, &events);
        if (r < 0)
                return r;
        if (query->draft)
                add_draft(events, query);
        g_clear_pointer(&query->notes, g_ptr_array_unref);
        query->notes = notes_current(events);
        return 0;
}

static int read_past(HistoryDb *db, const History *recorded, Query *query) {
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        History history;
        Interval range;
        int r;

        if (recorded->first == recorded->next)
                return 0;
        r = read_notes(db, recorded, query);
        if (r < 0 || !query->builder)
                return r;

        page_builder_set_notes(query->builder, TAKE_PTR(query->notes));
        range = page_builder_range(query->builder);
        history = present_history(query->present, recorded);
        r = history_reader_new(db, &history, range.start, range.end, &reader);
        if (r < 0)
                return r;
        page_builder_set_announcements(query->builder, history_reader_cluster(reader));
        r = read_services(db, reader, &history, query);
        page_builder_set_history(query->builder, (int64_t) history.since,
                        r >= 0 && history_reader_cluster(reader)->complete);
        return r;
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
                results->preview = page_preview_render(page, query->draft ? query->draft->id : NULL);
                results->names = TAKE_PTR(query->names);
                break;
        }
        return results;
}

/* On the thread of the history, because many notes take long to assemble and to render. */
static int run_query(HistoryDb *db, const History *history, void *userdata) {
        Query *query = userdata;
        const int r = read_past(db, history, query);

        if (r >= 0)
                query->results = results_of(query);
        return r;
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
        (void) status_note_free(query->draft);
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
        const PagePresent present = {
                .value = value,
                .now = now.realtime,
                .unknown_since = knowledge_of_cluster(&now).stale_since,
                .know = know,
                .userdata = &now,
        };

        assert(page);

        query_consumed->builder = page_builder_new(page, &present);
        query_consumed->present = core_history_present(pages->local->core, &now);
        ask(pages, query_consumed);
}

/* ---- what is stored ---- */

/* Fails the call if there is no such page. */
static const Page *find_page(Pages *pages, const char *id_or_name, Call *call) {
        const Page *page = value_listed(pages->local->value, &document_lists[DOCUMENT_PAGES], id_or_name);

        if (!page)
                call_fail(call, CHANGE_NOT_FOUND,
                                "There is no page \"%s\". Run \"quctl page list\" to list the pages.",
                                id_or_name);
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
        query->draft = status_note_copy(value_object(planned, RECORD_NOTE, outcome->object_id));
        query->names = TAKE_PTR(outcome->affected);
        ask_for_page(pages, pages->local->value, page, query);
}
