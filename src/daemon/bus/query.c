/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/query.h"

#include <assert.h>

#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "bus/error.h"
#include "bus/internal.h"
#include "bus/message-size.h"
#include "bus/recent-errors.h"
#include "bus/summary.h"
#include "problems/query.h"

#define PENDING_MAX 32
#define CHECKS_PER_STEP 16 /* the clock is read after each step */

typedef struct Query {
        Bus *bus;
        CheckQuery *query;
        Value *value;      /* owns the checks */
        GPtrArray *checks; /* of Check: which to add; each is read as it is at its turn */
        unsigned position; /* in the checks, and later in the page */
        OverviewBuilder *builder;
        QueryRun *run;
        GPtrArray *page; /* of Check; NULL until all are added */
} Query;

static void query_free(void *state) {
        Query *query = state;

        g_clear_pointer(&query->page, g_ptr_array_unref);
        (void) query_run_free(query->run);
        (void) overview_builder_free(query->builder);
        g_ptr_array_unref(query->checks);
        (void) value_unref(query->value);
        (void) check_query_free(query->query);
        g_free(query);
}

/* NULL: it was removed after the call. */
static const Check *find_current(const Query *query, const Check *check) {
        const Value *current = snapshot_value(query->bus->snapshot);

        return current == query->value ? check : value_object(current, RECORD_CHECK, check->id);
}

static void add_check(Query *query, const Check *listed) {
        const Check *check = find_current(query, listed);
        const ClusterReading reading = summary_begin_reading(query->bus);
        _cleanup_(check_info_freep) CheckInfo *row = check_info_new();
        g_autofree char *target = NULL;

        if (!check || !check_query_covers(query->query, check))
                return;

        /* The check is borrowed with its secrets. Of these, a search could only reveal the target's. */
        if (text_is_set(query->query->search))
                target = check_target_masked(check);
        row->check = *check;
        row->check.target = target;
        show_check_state(query->bus, check, row);
        summary_show_holds(query->bus, &reading, check, row);
        if (query->query->sort == ORDER_RESPONSE)
                row->response_time = show_response_time(query->bus, check);
        overview_builder_add(query->builder, &reading, row);
        query_run_add(query->run, &reading, row, listed);
        row->check = (Check){};
}

static int append_measured(sd_bus_message *reply, const ObjectType *type, const void *object, size_t *size) {
        for (size_t i = 0; i < type->n_fields; i++)
                *size += message_entry_size(&type->fields[i], object);
        return message_append_object(reply, type, object);
}

static int begin_page(Query *query, sd_bus_message *reply, size_t *size) {
        _cleanup_(overview_freep) Overview *overview = summary_finish(query->bus, query->builder);
        _cleanup_(query_counts_freep) QueryCounts *counts = NULL;
        int r;

        query->page = query_run_finish(query->run, &counts);
        query->position = 0;
        r = append_measured(reply, &overview_type, overview, size);
        if (r >= 0)
                r = append_measured(reply, &query_counts_type, counts, size);
        return r < 0 ? r : sd_bus_message_open_container(reply, 'a', "a{sv}");
}

static int append_row(Query *query, const Check *listed, sd_bus_message *reply, size_t *size) {
        const Check *check = find_current(query, listed);
        _cleanup_(check_info_freep) CheckInfo *row = check ? show_check(query->bus, check) : NULL;

        return row ? append_measured(reply, &check_info_type, row, size) : 0;
}

static int query_step(void *state, sd_bus_message *reply, size_t *size) {
        Query *query = state;
        int r = 0;

        if (query->page && query->position == query->page->len) {
                r = sd_bus_message_close_container(reply);
                return r < 0 ? r : 0;
        }
        if (query->page)
                r = append_row(query, query->page->pdata[query->position++], reply, size);
        else if (query->position == query->checks->len)
                r = begin_page(query, reply, size);
        else
                for (unsigned n = 0; n < CHECKS_PER_STEP && query->position < query->checks->len; n++)
                        add_check(query, query->checks->pdata[query->position++]);
        return r < 0 ? r : 1;
}

static int read_query(const Request *request, CheckQuery **ret, sd_bus_error *reterr) {
        _cleanup_(check_query_freep) CheckQuery *query = NULL;
        int r;

        r = bus_decode(request->connection->bus, &check_query_type, request->dictionary->str,
                        (void **) &query, reterr);
        if (r < 0)
                return r;
        if (!check_query_knows_group(query))
                return bus_error_setf(
                                reterr, BUS_ERROR_INVALID, "There is no group \"%.64s\".", query->group);

        query->limit = MIN(query->limit ?: BUS_LIST_MAX, BUS_LIST_MAX);
        *ret = TAKE_PTR(query);
        return 0;
}

const ReplyKind query_reply_kind = {
        .append = query_step,
        .free = query_free,
        .advice = "Ask for fewer rows.",
        .pending_max = PENDING_MAX,
};

int query_begin(const Request *request, void **ret_state, sd_bus_error *reterr) {
        Query query = { .bus = request->connection->bus };
        int r;

        assert(request->dictionary);
        assert(ret_state);

        r = read_query(request, &query.query, reterr);
        if (r < 0)
                return r;

        query.value = value_ref((Value *) snapshot_value(query.bus->snapshot));
        query.checks = g_ptr_array_ref((GPtrArray *) snapshot_list(query.bus->snapshot, RECORD_CHECK));
        query.builder = overview_builder_new();
        query.run = query_run_new(query.query);
        *ret_state = g_memdup2(&query, sizeof query);
        return 0;
}
