/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/response-means.h"

#include <assert.h>
#include <string.h>

#include "archive/response-table.h"
#include "base/limits.h"
#include "base/list.h"
#include "node/messages.h"
#include "node/poll.h"
#include "wire/codec.h"

/* Any user may ask, and must leave room for other calls between the nodes. Further reports have only the
 * times of this node. */
static constexpr unsigned INQUIRIES_MAX = 16;
static constexpr size_t RESULT_MAX_BYTES = (size_t) HISTORY_PART_ROWS_MAX * 256;

/* ---- the thread ---- */

static SumsParams *question_about(const Answer *part) {
        g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
        SumsParams *params = sums_params_new();

        FOREACH (const ReportRow, row, part->report)
                g_strv_builder_add(ids, row->id);
        *params = (SumsParams){ g_strv_builder_end(ids), part->range->from, part->range->to };
        return params;
}

static int read_sums(HistoryDb *db, const SumsParams *params, GPtrArray **ret) {
        const unsigned n = params->checks ? g_strv_length(params->checks) : 0;
        g_autofree ResponseTime *totals = g_new0(ResponseTime, n);
        const int r = response_table_sum(db, params->checks, params->from, params->to, totals);

        if (r < 0)
                return r;

        *ret = g_ptr_array_new_full(n, response_time_free_item);
        for (unsigned i = 0; i < n; i++)
                g_ptr_array_add(*ret, response_time_copy(&totals[i]));
        return 0;
}

int response_means_read(HistoryDb *db, const Answer *part, GPtrArray **ret) {
        _cleanup_(sums_params_freep) SumsParams *params = question_about(part);

        return read_sums(db, params, ret);
}

/* ---- answering another node ---- */

typedef struct Reading {
        TransportCall *call;
        SumsParams *params;
        GPtrArray *sums; /* from the thread */
} Reading;

static int run_reading(HistoryDb *db, const History *history, void *userdata) {
        Reading *reading = userdata;

        return read_sums(db, reading->params, &reading->sums);
}

static void on_read(void *userdata, int r) {
        g_autofree Reading *reading = userdata;
        g_autoptr(GPtrArray) sums = reading->sums;

        if (r >= 0) {
                g_autofree char *result = codec_encode_text(&sums_result_type, &(SumsResult){ sums });

                transport_call_reply(reading->call, result);
        } else
                transport_call_fail(reading->call, archive_error_text(r));
        (void) sums_params_free(reading->params);
}

void response_means_call(Archive *archive, const char *params, TransportCall *call) {
        g_autofree char *error = nullptr;
        SumsParams *decoded;
        Reading *reading;
        int r;

        if (codec_decode(&sums_params_type, params, strlen(params), (void **) &decoded, &error) < 0) {
                transport_call_fail(call, error);
                return;
        }

        reading = g_new(Reading, 1);
        *reading = (Reading){ .call = call, .params = decoded };
        r = archive_query(archive, WORKER_OTHER_NODES, run_reading, on_read, reading);
        if (r < 0)
                on_read(reading, r);
}

/* ---- asking the other nodes ---- */

typedef struct Inquiry {
        Archive *archive;
        Call *call;
        Answer *part;
        GPtrArray *sums; /* one for each row */
        Poll *poll;
} Inquiry;

static void inquiry_free(Inquiry *inquiry) {
        archive_unwatch(inquiry->archive, inquiry);
        (void) poll_free(inquiry->poll);
        (void) answer_free(inquiry->part);
        g_ptr_array_unref(inquiry->sums);
        g_free(inquiry);
}

static void on_stop(void *userdata, int error) {
        Inquiry *inquiry = userdata;

        archive_fail_call(inquiry->call, error);
        inquiry_free(inquiry);
}

/* json may be NULL. */
static void add_sums(GPtrArray *sums, const char *json) {
        _cleanup_(sums_result_freep) SumsResult *result = nullptr;

        if (!json || strlen(json) > RESULT_MAX_BYTES ||
                        codec_decode(&sums_result_type, json, strlen(json), (void **) &result, nullptr) <
                                        0 ||
                        list_length(result->sums) != sums->len)
                return;
        for (unsigned i = 0; i < sums->len; i++)
                response_time_merge(sums->pdata[i], result->sums->pdata[i]);
}

static void finish(Inquiry *inquiry) {
        for (unsigned i = 0; i < inquiry->sums->len; i++) {
                const ResponseTime *total = inquiry->sums->pdata[i];
                ReportRow *row = inquiry->part->report->pdata[i];

                /* A server or job gets no request, so nothing responds. */
                if (total->count > 0 && !row->is_beat)
                        row->mean_response = total->sum / total->count;
        }
        call_answer_results(inquiry->call, TAKE_PTR(inquiry->part));
        inquiry_free(inquiry);
}

static void on_answers(void *userdata) {
        Inquiry *inquiry = userdata;

        FOREACH (const PollAnswer, answer, poll_answers(inquiry->poll))
                add_sums(inquiry->sums, answer->result);
        finish(inquiry);
}

static void ask_other_nodes(Inquiry *inquiry) {
        _cleanup_(sums_params_freep) SumsParams *params = question_about(inquiry->part);
        g_autofree char *json = codec_encode_text(&sums_params_type, params);
        const PollQuestion question = {
                .method = METHOD_SUMS, .params = json, .only_live = true, .within = EXPLAIN_ASK_USEC
        };

        inquiry->poll = poll_new(archive_local(inquiry->archive), &question, on_answers, inquiry);
        archive_watch(inquiry->archive, on_stop, inquiry);
}

void response_means_answer(Archive *archive, Answer *part_consumed, GPtrArray *sums_consumed, Call *call) {
        const bool has_peers = local_count(archive_local(archive), RECORD_PEER) > 1;
        Inquiry *inquiry = g_new(Inquiry, 1);

        assert(sums_consumed->len == list_length(part_consumed->report));

        *inquiry = (Inquiry){
                .archive = archive, .call = call, .part = part_consumed, .sums = sums_consumed
        };
        if (has_peers && inquiry->sums->len > 0 && archive_count_watchers(archive, on_stop) < INQUIRIES_MAX)
                ask_other_nodes(inquiry);
        else
                finish(inquiry);
}
