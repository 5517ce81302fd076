/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/queries.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "api/answer.h"
#include "archive/entry-table.h"
#include "archive/listing.h"
#include "archive/response-means.h"
#include "archive/rows.h"
#include "base/text.h"
#include "base/zone.h"
#include "core/history.h"
#include "former/screen-text.h"
#include "wire/codec.h"

#define DEFAULT_RANGE (7 * SECONDS_PER_DAY)
#define PART_SUBJECTS_MAX (HISTORY_PART_ROWS_MAX + 2) /* with those at this cursor and at the next */

/* As text: "NEXT.UNTIL.SKIP.CHECK". */
typedef struct Cursor {
        uint64_t next; /* as in History; 0: this is the first part */
        uint64_t until;
        uint64_t skip;  /* rows of the check that earlier parts had */
        char *check_id; /* "": the gaps, which come first */
} Cursor;

typedef struct Query {
        Archive *archive;
        Call *call;
        bool lists_incidents;
        HistoryFilter *filter;
        GTimeZone *zone;
        Present *present;
        Cursor cursor;
        uint64_t limit;
        GPtrArray *rows; /* of the check at the cursor, and then at the next cursor; may be NULL */
        /* from the thread */
        Answer *answer;
        GPtrArray *sums;     /* for HistoryFilter.means, or NULL */
        const char *unknown; /* with -ENOENT */
} Query;

/* One run on the thread. */
typedef struct Part {
        Query *query;
        History history; /* borrows its members */
        Interval range;
        HistoryReader *reader;
        GPtrArray *subjects;
        Answer *answer;
} Part;

static Query *query_free(Query *query) {
        if (!query)
                return NULL;

        (void) history_filter_free(query->filter);
        g_clear_pointer(&query->zone, g_time_zone_unref);
        (void) present_free(query->present);
        g_free(query->cursor.check_id);
        g_clear_pointer(&query->rows, g_ptr_array_unref);
        (void) answer_free(query->answer);
        g_clear_pointer(&query->sums, g_ptr_array_unref);
        g_free(query);
        return NULL;
}
DEFINE_CLEANUP(Query, query_free);

static void part_done(Part *part) {
        (void) history_reader_free(part->reader);
        g_clear_pointer(&part->subjects, g_ptr_array_unref);
        (void) answer_free(part->answer);
}

/* ---- cursors ---- */

static bool cursor_parse(const char *text, Cursor *ret) {
        g_auto(GStrv) words = g_strsplit(text, ".", 4);

        if (*text && (g_strv_length(words) != 4 ||
                                     !g_ascii_string_to_unsigned(
                                                     words[0], 10, 1, INT64_MAX, &ret->next, NULL) ||
                                     !g_ascii_string_to_unsigned(words[1], 10, 0,
                                                     RFC3339_LAST_USEC / USEC_PER_SEC, &ret->until, NULL) ||
                                     !g_ascii_string_to_unsigned(
                                                     words[2], 10, 0, UINT32_MAX, &ret->skip, NULL)))
                return false;
        ret->check_id = g_strdup(*text ? words[3] : "");
        return true;
}

static void continue_at(Part *part, const char *check_id, uint64_t skip) {
        part->answer->next_cursor = g_strdup_printf("%" PRIu64 ".%" PRIu64 ".%" PRIu64 ".%s",
                        part->history.next, part->history.until, skip, check_id);
}

/* ---- the thread ---- */

/* An upper bound, known before the slots are made. */
static uint64_t count_slots(const HistoryFilter *filter, const Interval *range) {
        const int64_t length = range->end - range->start;

        return (uint64_t) ((filter->days ? length / SECONDS_PER_DAY + 2 : 0) +
                           (filter->hours ? length / SECONDS_PER_HOUR + 2 : 0));
}

static bool belongs_in_report(
                const Part *part, const Subject *subject, const CheckPast *past, const ReportRow *row) {
        return subject->is_named ||
               row->seconds.of[TIME_ABSENT] < (uint64_t) (part->range.end - part->range.start) ||
               (past->exists && part->range.end >= (int64_t) part->history.until);
}

static int compare_keys(const void *a, const void *b) {
        const int64_t x = (*(Subject *const *) a)->key, y = (*(Subject *const *) b)->key;

        return (x > y) - (x < y);
}

static int compare_report_rows(const void *a, const void *b) {
        return strcmp((*(ReportRow *const *) a)->id, (*(ReportRow *const *) b)->id);
}

/* Adds the rows of n subjects, in the order of their keys. IDs are random, so in their order nearly each
 * lookup would miss SQLite's small cache. */
static int add_report_rows(Part *part, unsigned first, unsigned n, SlotLabels *days, SlotLabels *hours) {
        g_autoptr(GPtrArray) subjects = g_ptr_array_sized_new(n);

        for (unsigned i = first; i < first + n; i++)
                g_ptr_array_add(subjects, part->subjects->pdata[i]);
        g_ptr_array_sort(subjects, compare_keys);

        FOREACH (const Subject, subject, subjects) {
                _cleanup_(report_row_freep) ReportRow *row = NULL;
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                int r;

                r = history_reader_check(part->reader, subject->check_id, &past);
                if (r < 0)
                        return r;
                present_complete(part->query->present, subject->check_id, past);
                row = report_row_of(subject, past, &part->range, days, hours);
                if (part->query->filter->structured)
                        report_row_structure(row);
                if (belongs_in_report(part, subject, past, row))
                        g_ptr_array_add(part->answer->report, TAKE_PTR(row));
        }
        return 0;
}

static int fill_report(Part *part) {
        const HistoryFilter *filter = part->query->filter;
        const unsigned limit = (unsigned) MIN(part->query->limit,
                        HISTORY_PART_SLOTS_MAX / MAX(count_slots(filter, &part->range), 1));
        const unsigned n_readable = MIN(part->subjects->len, HISTORY_PART_ROWS_MAX);
        _cleanup_(slot_labels_done) SlotLabels days = {}, hours = {};
        unsigned n_read = 0;
        GPtrArray *report;

        if (limit == 0)
                return -E2BIG;
        if (filter->days)
                slot_labels_init_days(&days, part->query->zone, &part->range);
        if (filter->hours)
                slot_labels_init_hours(&hours, part->query->zone, &part->range);
        days.with_marks = hours.with_marks = filter->unstable || filter->structured;

        report = part->answer->report = object_list_new(&report_row_type);
        while (report->len < limit && n_read < n_readable) { /* a subject may have no row */
                const unsigned n = MIN(limit - report->len, n_readable - n_read);
                const int r = add_report_rows(part, n_read, n, &days, &hours);

                if (r < 0)
                        return r;
                n_read += n;
        }
        g_ptr_array_sort(report, compare_report_rows);
        if (n_read < part->subjects->len)
                continue_at(part, ((const Subject *) part->subjects->pdata[n_read])->check_id, 0);
        return 0;
}

/* Returns false if the part is full. */
static bool add_incident_rows(Part *part, const char *check_id, GPtrArray *rows_consumed) {
        g_autoptr(GPtrArray) rows = rows_consumed;
        const Cursor *cursor = &part->query->cursor;

        for (uint64_t i = g_str_equal(check_id, cursor->check_id) ? cursor->skip : 0; i < rows->len; i++) {
                IncidentRow *row = rows->pdata[i];

                if (part->answer->incidents->len >= part->query->limit) {
                        continue_at(part, check_id, i);
                        part->query->rows = g_steal_pointer(&rows);
                        return false;
                }
                row->causes = causes_from_phrases(row->cause, row->later_causes);
                g_ptr_array_add(part->answer->incidents, g_steal_pointer(&rows->pdata[i]));
        }
        return true;
}

static GPtrArray *rows_of_check(const Part *part, const Subject *subject, const CheckPast *past) {
        GPtrArray *rows = incident_rows_of_check(part->reader, subject, past, part->query->filter->separate);

        if (part->query->filter->unstable)
                g_ptr_array_extend_and_steal(rows, incident_rows_of_marks(part->reader, subject, past));
        return rows;
}

/* A list of some checks has only the gaps in which one of them existed. After a restore, the checks also
 * have the gaps of their former cluster. */
static int find_gap_rows(Part *part, GPtrArray **ret) {
        const HistoryFilter *filter = part->query->filter;
        const bool selects = (filter->checks && *filter->checks) || (filter->tags && *filter->tags);
        const bool is_of_cluster = !selects || part->subjects->len >= PART_SUBJECTS_MAX;
        const bool asks_checks = !is_of_cluster || history_reader_has_overlap(part->reader);
        const GArray *own = history_reader_cluster(part->reader)->gaps;
        g_autoptr(GArray) gaps =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Interval));

        if (is_of_cluster)
                g_array_append_vals(gaps, own->data, own->len);
        for (unsigned i = 0; asks_checks && i < part->subjects->len; i++) {
                const Subject *subject = part->subjects->pdata[i];
                const int r = history_reader_add_gaps(part->reader, subject->check_id, gaps);

                if (r < 0)
                        return r;
        }
        *ret = incident_rows_of_gaps(part->reader, gaps);
        return 0;
}

static int fill_incidents(Part *part) {
        g_autoptr(GPtrArray) kept = g_steal_pointer(&part->query->rows);
        const char *first = part->query->cursor.check_id;
        unsigned n_read = 0;
        int r;

        part->answer->incidents = object_list_new(&incident_row_type);
        r = !kept && !*first ? find_gap_rows(part, &kept) : 0;
        if (r < 0)
                return r;
        if (kept && !add_incident_rows(part, first, g_ptr_array_ref(kept)))
                return 0;
        FOREACH (const Subject, subject, part->subjects) {
                _cleanup_(check_past_freep) CheckPast *past = NULL;

                if (kept && g_str_equal(subject->check_id, first))
                        continue;
                if (n_read++ >= HISTORY_PART_ROWS_MAX) {
                        continue_at(part, subject->check_id, 0);
                        break;
                }
                r = history_reader_check_whole(part->reader, subject->check_id, &past);
                if (r < 0)
                        return r;
                present_complete(part->query->present, subject->check_id, past);
                if (!add_incident_rows(part, subject->check_id, rows_of_check(part, subject, past)))
                        break;
        }
        return 0;
}

static Interval range_of(const HistoryFilter *filter, uint64_t until) {
        const int64_t from = (int64_t) (filter->from / USEC_PER_SEC);
        const int64_t to =
                        filter->to > 0 ? (int64_t) (filter->to / USEC_PER_SEC) : MAX(from, (int64_t) until);

        return (Interval){ filter->from > 0 ? from : MAX(to - DEFAULT_RANGE, 0), to };
}

static int run_query(HistoryDb *db, const History *history, void *userdata) {
        Query *query = userdata;
        _cleanup_(part_done) Part part = {
                .query = query, .history = present_history(query->present, history), .answer = answer_new()
        };
        usec_t since = 0;
        int r;

        if (query->cursor.next > 0) {
                if (query->cursor.next < history->first || query->cursor.next > history->next)
                        return -ESRCH;
                part.history.next = query->cursor.next;
                part.history.until = query->cursor.until;
        }
        part.range = range_of(query->filter, part.history.until);

        r = entry_table_since(db, &part.history, &since);
        if (r >= 0)
                r = history_reader_new(db, &part.history, part.range.start, part.range.end, &part.reader);
        if (r < 0)
                return r;

        const SubjectPeriod period = history_reader_period(part.reader);

        r = subjects_select_from(db, query->filter, &period, query->cursor.check_id, PART_SUBJECTS_MAX,
                        &part.subjects, &query->unknown);
        if (r >= 0)
                r = query->lists_incidents ? fill_incidents(&part) : fill_report(&part);
        if (r < 0)
                return r;

        part.answer->range = report_range_copy(&(ReportRange){
                        .from = (usec_t) part.range.start * USEC_PER_SEC,
                        .to = (usec_t) part.range.end * USEC_PER_SEC,
                        .since = since,
                        .until = part.history.until * USEC_PER_SEC,
                        .complete = history_reader_cluster(part.reader)->complete,
        });
        if (query->filter->means && !query->lists_incidents)
                r = response_means_read(db, part.answer, &query->sums);
        if (r < 0)
                return r;

        query->answer = TAKE_PTR(part.answer);
        return 0;
}

/* ---- the loop ---- */

static char *listing_key(const Query *query, const char *cursor) {
        g_autofree char *filter = codec_encode_text(&history_filter_type, query->filter);

        return g_strconcat(filter, cursor, NULL);
}

static void on_done(void *userdata, int r) {
        _cleanup_(query_freep) Query *query = userdata;

        if (r >= 0 && query->rows) {
                g_autofree char *key = listing_key(query, query->answer->next_cursor);

                listings_put(archive_listings(query->archive), key, TAKE_PTR(query->rows), now_boottime());
        }
        if (r >= 0 && !query->lists_incidents)
                FOREACH (ReportRow, row, query->answer->report)
                        row->removed = !value_find(
                                        archive_local(query->archive)->value, RECORD_CHECK, row->id);
        if (r >= 0 && query->lists_incidents)
                FOREACH (IncidentRow, row, query->answer->incidents)
                        row->removed = text_is_set(row->check_id) &&
                                       !value_find(archive_local(query->archive)->value, RECORD_CHECK,
                                                       row->check_id);
        if (r >= 0 && query->sums)
                response_means_answer(
                                query->archive, TAKE_PTR(query->answer), TAKE_PTR(query->sums), query->call);
        else if (r >= 0)
                call_answer_results(query->call, TAKE_PTR(query->answer));
        else if (r == -ENOENT && query->unknown) {
                g_autofree char *fact = g_strdup_printf(UNKNOWN_SUBJECT_FORMAT, query->unknown);

                call_fail_with_hint(query->call, CHANGE_NOT_FOUND, /* field= */ NULL, fact,
                                UNKNOWN_SUBJECT_HINT);
        } else if (r == -E2BIG)
                call_fail(query->call, CHANGE_INVALID,
                                "The range has more than %d days or hours. Use a shorter range.",
                                HISTORY_PART_SLOTS_MAX);
        else if (r == -ESRCH)
                call_fail(query->call, CHANGE_CONFLICT,
                                "The cursor is no longer valid. Start again without it.");
        else
                archive_fail_call(query->call, r);
}

/* Returns the error, or NULL. */
static char *read_request(Query *query, const HistoryRequest *request) {
        const HistoryFilter *filter;
        char *error = NULL;

        if (codec_decode_as(&history_filter_type, request->filter, strlen(request->filter), CODEC_PEOPLE,
                            (void **) &query->filter, &error) < 0)
                return error;
        filter = query->filter;
        if (filter->to > 0 && filter->from > filter->to)
                return g_strdup(REVERSED_RANGE_TEXT);
        query->zone = zone_from_name(text_is_set(filter->time_zone) ? filter->time_zone : "UTC");
        if (!query->zone)
                return g_strdup_printf("The time zone is unknown%s. Use UTC or a name from \"timedatectl "
                                       "list-timezones\".",
                                zone_unknown_remark());
        if (!cursor_parse(request->cursor, &query->cursor))
                return g_strdup(INVALID_CURSOR_TEXT);
        query->limit = request->limit > 0 ? MIN(request->limit, HISTORY_PART_ROWS_MAX)
                                          : HISTORY_PART_ROWS_MAX;
        return NULL;
}

static void ask(Archive *archive, const HistoryRequest *request, Call *call, bool lists_incidents) {
        const LocalNode *local = archive_local(archive);
        const KnowledgeNow now = local_knowledge(local);
        Query *query = g_new(Query, 1);
        g_autofree char *error = NULL;
        int r;

        *query = (Query){ .archive = archive, .call = call, .lists_incidents = lists_incidents };
        error = read_request(query, request);
        if (error) {
                call_fail(call, CHANGE_INVALID, "%s", error);
                (void) query_free(query);
                return;
        }
        query->present = core_history_present(local->core, &now);
        if (lists_incidents) {
                g_autofree char *key = listing_key(query, request->cursor);

                query->rows = listings_take(archive_listings(archive), key);
        }
        r = archive_query(archive, WORKER_REPORTS, run_query, on_done, query);
        if (r < 0)
                on_done(query, r);
}

void archive_get_report(Archive *archive, const HistoryRequest *request, Call *call) {
        ask(archive, request, call, /* lists_incidents= */ false);
}

void archive_list_incidents(Archive *archive, const HistoryRequest *request, Call *call) {
        ask(archive, request, call, /* lists_incidents= */ true);
}
