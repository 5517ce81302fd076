/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/pages.h"

#include <errno.h>

#include "api/answer.h"
#include "archive/reader.h"
#include "archive/response-table.h"
#include "core/history.h"
#include "page/builder.h"
#include "page/notes.h"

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

typedef struct Query {
        Call *call;
        PageBuilder *builder; /* NULL: only the notes are wanted */
        Present *present;     /* of the builder */
        GPtrArray *notes;
        PageData *page; /* once the builder has finished */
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

/* On the thread of the history, because many notes take long to assemble. */
static int run_query(HistoryDb *db, const History *history, void *userdata) {
        Query *query = userdata;
        const int r = read_past(db, history, query);

        if (r >= 0 && query->builder)
                query->page = page_builder_finish(query->builder);
        return r;
}

static Answer *results_of(Query *query) {
        Answer *results = answer_new();

        if (query->builder) {
                if (!query->page)
                        query->page = page_builder_finish(query->builder);
                results->page = TAKE_PTR(query->page);
        } else if (query->notes) {
                results->notes = TAKE_PTR(query->notes);
                g_ptr_array_set_free_func(results->notes, NULL); /* the answer frees them */
        }
        return results;
}

/* If the file cannot be read, a page still shows the present. */
static void on_query_done(void *userdata, int r) {
        Query *query = userdata;

        if (r >= 0 || (query->builder && r != -EBUSY && r != -ECANCELED))
                call_answer_results(query->call, results_of(query));
        else
                archive_fail_call(query->call, r);
        (void) page_data_free(query->page);
        (void) page_builder_free(query->builder);
        (void) present_free(query->present);
        g_clear_pointer(&query->notes, g_ptr_array_unref);
        g_free(query);
}

static void ask(Pages *pages, PageBuilder *builder_consumed, Present *present_consumed, Call *call) {
        Query *query = g_new(Query, 1);
        int r;

        *query = (Query){ .call = call, .builder = builder_consumed, .present = present_consumed };
        r = archive_query(pages->archive, builder_consumed ? WORKER_PAGES : WORKER_NOTES, run_query,
                        on_query_done, query);
        if (r < 0)
                on_query_done(query, r);
}

void pages_get(Pages *pages, const char *id_or_name, Call *call) {
        const Page *page = value_listed(pages->local->value, &document_lists[DOCUMENT_PAGES], id_or_name);
        const KnowledgeNow now = local_knowledge(pages->local);
        const PagePresent present = {
                .value = pages->local->value,
                .now = now.realtime,
                .unknown_since = knowledge_of_cluster(&now).stale_since,
                .know = know,
                .userdata = &now,
        };

        if (page)
                ask(pages, page_builder_new(page, &present), core_history_present(pages->local->core, &now),
                                call);
        else
                call_fail(call, CHANGE_NOT_FOUND,
                                "There is no page \"%s\". Run \"quctl page list\" to list the pages.",
                                id_or_name);
}

void pages_list_notes(Pages *pages, Call *call) {
        ask(pages, /* builder_consumed= */ NULL, /* present_consumed= */ NULL, call);
}
