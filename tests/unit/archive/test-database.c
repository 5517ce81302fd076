/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* history.db without its thread: entries, their expiry, damage, and response times. */

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "archive/entry-table.h"
#include "archive/import.h"
#include "archive/loss.h"
#include "archive/repair.h"
#include "archive/response-table.h"
#include "archive/rows.h"
#include "base/zone.h"
#include "history/numbers.h"
#include "model/level.h"
#include "store/schema.h"

#define START (20000 * SECONDS_PER_DAY)
#define START_USEC ((usec_t) START * USEC_PER_SEC)
#define MONTH (30 * SECONDS_PER_DAY)
#define EVERYTHING ((usec_t) INT64_MAX)

typedef struct Fixture {
        char *directory;
        char *path;
        HistoryDb *db;
} Fixture;

static int reopen(Fixture *f) {
        int r;

        (void) history_db_free(f->db);
        f->db = history_db_new(f->path, "cluster");
        r = history_db_open(f->db);
        if (r >= 0)
                r = schema_execute(f->db->sql, "PRAGMA synchronous = OFF");
        return r < 0 ? r : entry_table_load(f->db);
}

static void set_up(Fixture *f, const void *data) {
        f->directory = g_dir_make_tmp("quptime-archive-XXXXXX", NULL);
        g_assert_nonnull(f->directory);
        f->path = g_build_filename(f->directory, "history.db", NULL);
        g_assert_cmpint(reopen(f), ==, 0);
}

static void tear_down(Fixture *f, const void *data) {
        (void) history_db_free(f->db);
        g_assert_cmpint(g_unlink(f->path), ==, 0);
        g_assert_cmpint(g_rmdir(f->directory), ==, 0);
        g_free(f->path);
        g_free(f->directory);
}

static int64_t number_from(Fixture *f, const char *sql) {
        int64_t number = -1;

        g_assert_cmpint(history_db_run(f->db, &number, sql, ""), ==, 1);
        return number;
}

/* ---- entries ---- */

/* In the events, ' stands for ". */
static Record *entry_new(uint64_t number, int64_t at, const char *events) {
        g_autofree char *id = history_entry_id(number), *body = NULL;
        Record *record = NULL;

        body = g_strdup_printf("{'id':'%s','number':%" G_GUINT64_FORMAT ",'at':%" G_GINT64_FORMAT
                               ",'events':[%s]}",
                        id, number, at, events);
        g_assert_cmpint(record_decode(RECORD_ENTRY, id, g_strdelimit(body, "'", '"'), strlen(body), &record,
                                        NULL),
                        ==, 0);
        return record;
}

static void store(Fixture *f, uint64_t number, int64_t at, const char *events) {
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(record_unref_item);

        g_ptr_array_add(records, entry_new(number, at, events));
        g_assert_cmpint(entry_table_store(f->db, records), ==, 0);
}

#define SNAPSHOT "{'kind':'snapshot','entries':1,'monthly':true}"
#define CHECK(id) "{'kind':'check','check':'" id "','name':'" id "'}"
#define UP(id) "{'kind':'state','check':'" id "','state':'up'}"
#define DOWN(id) "{'kind':'state','check':'" id "','state':'down','incident':{'id':'i','since':1}}"

static int read_seconds(Fixture *f, const History *history, const char *id, Seconds *ret) {
        const Interval range = { START, (int64_t) history->until };
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        _cleanup_(check_past_freep) CheckPast *past = NULL;
        _cleanup_(report_row_freep) ReportRow *row = NULL;
        int r;

        r = history_reader_new(f->db, history, range.start, range.end, &reader);
        if (r >= 0)
                r = history_reader_check(reader, id, &past);
        if (r < 0)
                return r;
        row = report_row_of(&(Subject){ (char *) id, (char *) id }, past, &range, &(SlotLabels){},
                        &(SlotLabels){});
        *ret = row->seconds;
        return 0;
}

#define WITHDRAWN(since, until)                                                                             \
        "{'kind':'withdrawn','check':'web','incident':{'id':'i','since':1},'since':" #since                 \
        ",'until':" #until "}"

/* A report on one month reads no later snapshot, but it must find a later withdrawal. */
static void test_late_withdrawal(Fixture *f, const void *data) {
        const History history = { .first = 1, .next = 7, .since = START, .until = START + 3 * MONTH };
        g_autoptr(GPtrArray) unstored = g_ptr_array_new_with_free_func(record_unref_item);

        store(f, 1, START, SNAPSHOT "," CHECK("web") "," UP("web"));
        store(f, 2, START + 100, DOWN("web"));
        store(f, 3, START + 160, UP("web"));
        store(f, 4, START + MONTH, SNAPSHOT "," CHECK("web") "," UP("web"));
        store(f, 5, START + 2 * MONTH, SNAPSHOT "," CHECK("web") "," UP("web"));
        g_ptr_array_add(unstored, entry_new(6, START + 2 * MONTH + 1, WITHDRAWN(1728000100, 1728000160)));

        for (unsigned is_stored = 0; is_stored <= 1; is_stored++) {
                _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                _cleanup_(report_row_freep) ReportRow *row = NULL;
                const Interval range = { START, START + 1000 };

                f->db->unstored = is_stored ? NULL : unstored;
                if (is_stored) {
                        g_assert_cmpint(entry_table_store(f->db, unstored), ==, 0);
                        g_assert_cmpint(reopen(f), ==, 0);
                }
                g_assert_cmpint(history_reader_new(f->db, &history, range.start, range.end, &reader), ==, 0);
                g_assert_true(history_reader_cluster(reader)->is_cut);
                g_assert_cmpint(history_reader_check(reader, "web", &past), ==, 0);
                row = report_row_of(&(Subject){}, past, &range, &(SlotLabels){}, &(SlotLabels){});
                g_assert_cmpuint(row->withdrawn, ==, 60);
                g_assert_cmpuint(row->seconds.of[TIME_BLIND], ==, 60);
                g_assert_cmpuint(row->seconds.of[TIME_UP], ==, 940);
        }
}

#define MARKED "{'kind':'check','check':'web','name':'web','unstable_since':1728000100000000}"

/* A row describes the whole period, also beyond the snapshots around the range. */
static void test_long_unstable_period(Fixture *f, const void *data) {
        const History history = { .first = 1, .next = 7, .since = START, .until = START + 4 * MONTH };
        const Interval ranges[] = { { START, START + 1000 }, { START + 3 * MONTH, START + 4 * MONTH } };

        store(f, 1, START, SNAPSHOT "," CHECK("web") "," UP("web"));
        store(f, 2, START + 100, MARKED);
        for (int month = 1; month <= 3; month++)
                store(f, 2 + (uint64_t) month, START + month * MONTH, SNAPSHOT "," MARKED "," UP("web"));
        store(f, 6, START + 3 * MONTH + 900, CHECK("web"));

        for (const Interval *range = ranges; range < ranges + G_N_ELEMENTS(ranges); range++) {
                _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                _cleanup_(report_row_freep) ReportRow *report = NULL;
                g_autoptr(GPtrArray) rows = NULL;
                const IncidentRow *row;

                g_assert_cmpint(history_reader_new(f->db, &history, range->start, range->end, &reader), ==,
                                0);
                g_assert_cmpint(history_reader_check_whole(reader, "web", &past), ==, 0);
                report = report_row_of(&(Subject){}, past, range, &(SlotLabels){}, &(SlotLabels){});
                g_assert_cmpuint(report->unstable, ==, 900);
                rows = incident_rows_of_marks(reader, &(Subject){}, past);
                g_assert_cmpuint(rows->len, ==, 1);
                row = rows->pdata[0];
                g_assert_cmpuint(row->start, ==, START_USEC + 100 * USEC_PER_SEC);
                g_assert_cmpuint(row->unstable, ==, 3 * MONTH + 800);
                g_assert_cmpuint(row->end - row->start, ==, row->unstable * USEC_PER_SEC);
        }
}

#define TAGGED(id) "{'kind':'check','check':'" id "','name':'" id "','tags':['x']}"

/* A named check must not take the place of a tagged one that comes before it. */
static void test_subjects_in_parts(Fixture *f, const void *data) {
        static const struct {
                const char *first;
                unsigned max;
                const char *ids;
        } cases[] = { { "", 9, "abdef" }, { "", 2, "ab" }, { "b", 3, "bde" }, { "e", 2, "ef" } };
        const HistoryFilter filter = { .checks = (char *[]){ "f", "a", NULL },
                .tags = (char *[]){ "x", NULL } };

        store(f, 1, START, SNAPSHOT "," CHECK("f") "," TAGGED("e") "," TAGGED("d"));
        store(f, 2, START, CHECK("c") "," TAGGED("b") "," TAGGED("a"));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GString) ids = g_string_new(NULL);
                g_autoptr(GPtrArray) subjects = NULL;
                const char *unknown;

                g_assert_cmpint(subjects_select_from(f->db, &filter, /* period= */ NULL, cases[i].first,
                                                cases[i].max, &subjects, &unknown),
                                ==, 0);
                FOREACH (const Subject, subject, subjects)
                        g_string_append(ids, subject->check_id);
                g_assert_cmpstr(ids->str, ==, cases[i].ids);
        }
}

#define NAMED(id, name) "{'kind':'check','check':'" id "','name':'" name "'}"

/* a is removed, b is renamed, and c has the name now. */
static void test_subjects_by_name(Fixture *f, const void *data) {
        static const struct {
                const char *word;
                Interval time;
                const char *ids;
        } cases[] = {
                { "shop", { 0, 400 }, "abc" },
                { "shop", { 0, 50 }, "ac" },
                { "shop", { 100, 150 }, "c" },
                { "shop", { 250, 400 }, "bc" },
                { "shop", { 300, 400 }, "c" },
                { "new", { 0, 400 }, "b" },
                { "new", { 250, 400 }, NULL },
                { "c", { 0, 400 }, "c" },
        };

        store(f, 1, START, SNAPSHOT "," NAMED("a", "shop") "," NAMED("b", "new") "," NAMED("d", "shops"));
        store(f, 2, START + 100, "{'kind':'check','check':'a','removed':true}");
        store(f, 3, START + 200, NAMED("b", "shop"));
        store(f, 4, START + 300, NAMED("b", "old") "," NAMED("c", "shop"));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const HistoryFilter filter = { .checks = (char *[]){ (char *) cases[i].word, NULL } };
                const SubjectPeriod period = { { START + cases[i].time.start, START + cases[i].time.end },
                        { 1, 4 } };
                g_autoptr(GString) ids = g_string_new(NULL);
                g_autoptr(GPtrArray) subjects = NULL;
                const char *unknown;

                g_assert_cmpint(subjects_select_from(f->db, &filter, &period, "", 9, &subjects, &unknown),
                                ==, cases[i].ids ? 0 : -ENOENT);
                FOREACH (const Subject, subject, subjects)
                        g_string_append(ids, subject->check_id);
                g_assert_cmpstr(ids->str, ==, cases[i].ids ?: "");
        }
}

static bool knows_check(Fixture *f, const char *name) {
        const HistoryFilter filter = { .checks = (char *[]){ (char *) name, NULL } };
        g_autoptr(GPtrArray) subjects = NULL;
        const char *unknown;

        return subjects_select(f->db, &filter, &subjects, &unknown) == 0;
}

/* Each month has a snapshot and twenty outages of a minute. Only the first month has the check "gone". */
static void add_month(Fixture *f, History *history) {
        const int64_t at = (int64_t) history->until;

        g_ptr_array_add(history->months, history_month_copy(&(HistoryMonth){ history->next }));
        store(f, history->next++, at,
                        at == START ? SNAPSHOT "," CHECK("web") "," UP("web") "," CHECK("gone")
                                    : SNAPSHOT "," CHECK("web") "," UP("web"));
        for (int64_t day = 1; day <= 20; day++) {
                store(f, history->next++, at + day * SECONDS_PER_DAY, DOWN("web"));
                store(f, history->next++, at + day * SECONDS_PER_DAY + 60, UP("web"));
        }
        history->until += MONTH;
        history_expire(history);
}

static void test_expiry(Fixture *f, const void *data) {
        _cleanup_(history_freep) History *history = history_copy(&(History){ .first = HISTORY_FIRST_NUMBER,
                        .next = HISTORY_FIRST_NUMBER,
                        .since = START,
                        .until = START });
        unsigned n_steps = 0;
        Seconds seconds = {};
        usec_t since = 0;
        int64_t n_pages;
        int r;

        history->months = object_list_new(&history_month_type);
        for (unsigned i = 0; i < HISTORY_MONTHS; i++)
                add_month(f, history);
        g_assert_cmpint(entry_table_expire(f->db, history->first), ==, 0);
        g_assert_true(knows_check(f, "gone"));

        for (unsigned i = 0; i < 7; i++)
                add_month(f, history);
        n_pages = number_from(f, "PRAGMA page_count");
        while ((r = entry_table_expire(f->db, history->first)) > 0)
                n_steps++;
        g_assert_cmpint(r, ==, 0);
        g_assert_cmpuint(n_steps, >, 1);

        g_assert_cmpint(reopen(f), ==, 0);
        g_assert_cmpint(number_from(f, "SELECT count(*) FROM entry"), ==, (int64_t) HISTORY_MONTHS * 41);
        g_assert_cmpint(number_from(f, "SELECT min(number) FROM event"), ==, (int64_t) history->first);
        g_assert_cmpint(number_from(f, "PRAGMA page_count"), <, n_pages);
        g_assert_false(knows_check(f, "gone"));
        g_assert_cmpint(entry_table_since(f->db, history, &since), ==, 0);
        g_assert_cmpuint(since, ==, (START + 7 * MONTH) * USEC_PER_SEC);
        g_assert_cmpint(read_seconds(f, history, "web", &seconds), ==, 0);
        g_assert_cmpuint(seconds.of[TIME_DOWN], ==, (uint64_t) HISTORY_MONTHS * 20 * 60);
        g_assert_cmpuint(seconds.of[TIME_UP] + seconds.of[TIME_DOWN], ==, HISTORY_MONTHS * MONTH);
}

static const History three_entries = { .first = 1, .next = 4, .since = START, .until = START + 1000 };

static void store_an_outage(Fixture *f) {
        store(f, 1, START, SNAPSHOT "," CHECK("web") "," UP("web"));
        store(f, 2, START + 100, DOWN("web"));
        store(f, 3, START + 200, UP("web"));
}

/* The outage of web ends with these events. Returns the end of its row. */
static usec_t assert_outage(Fixture *f, const char *events, bool at_least, bool unobserved) {
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        _cleanup_(check_past_freep) CheckPast *past = NULL;
        g_autoptr(GPtrArray) rows = NULL;
        _cleanup_(report_row_freep) ReportRow *report = NULL;
        const IncidentRow *row;

        store(f, 3, START + 200, events);
        g_assert_cmpint(history_reader_new(f->db, &three_entries, START, START + 1000, &reader), ==, 0);
        g_assert_cmpint(history_reader_check(reader, "web", &past), ==, 0);
        rows = incident_rows_of_check(
                        reader, &(Subject){ (char *) "web", (char *) "web" }, past, /* separate= */ false);
        row = rows->pdata[rows->len - 1];
        g_assert_true(row->at_least == at_least && row->unobserved == unobserved);
        g_assert_cmpint(row->planned, ==, row->down == 0);
        report = report_row_of(&(Subject){}, past, &(Interval){ START, START + 1000 }, &(SlotLabels){},
                        &(SlotLabels){});
        g_assert_cmpint(report->at_least, ==, at_least);
        g_assert_cmpuint(report->incidents, ==, !row->planned);
        return row->end;
}

static void test_lower_bounds(Fixture *f, const void *data) {
        usec_t end;

        store_an_outage(f);
        assert_outage(f, UP("web"), /* at_least= */ false, /* unobserved= */ false);
        assert_outage(f, "{'kind':'gap','since':1728000150,'until':1728000200}," UP("web"),
                        /* at_least= */ true, /* unobserved= */ false);
        assert_outage(f, "{'kind':'check','check':'web','name':'web','disabled':true}",
                        /* at_least= */ true, /* unobserved= */ true);
        end = assert_outage(f,
                        "{'kind':'gap','since':1728000150,'until':1728000200},"
                        "{'kind':'check','check':'web','name':'web','disabled':true}",
                        /* at_least= */ true, /* unobserved= */ true);
        g_assert_cmpuint(end, ==, (START + 150) * USEC_PER_SEC);

        /* The whole outage is planned. */
        store(f, 2, START + 100,
                        "{'kind':'state','check':'web','state':'down','since':1728000100,'until':"
                        "1728000200}");
        assert_outage(f, UP("web"), /* at_least= */ false, /* unobserved= */ false);
}

#define DOWN_BY(cause)                                                                                      \
        "{'kind':'state','check':'web','state':'down','detail':'" cause "','incident':{'id':'x','since':1}" \
        "}"
#define WINDOW_UNTIL(end) "{'kind':'period','period':'p','all':true,'since':1728000300,'until':" #end "}"

/* Each row is "START-END OUTAGES CAUSES", in seconds since START. The history has six entries. */
static void assert_rows_between(Fixture *f, int from, int to, const char *expected) {
        const History history = { .first = 1, .next = 7, .since = START, .until = START + 1000 };
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        _cleanup_(check_past_freep) CheckPast *past = NULL;
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GPtrArray) rows = NULL;

        g_assert_cmpint(history_reader_new(f->db, &history, START + from, START + to, &reader), ==, 0);
        g_assert_cmpint(history_reader_check_whole(reader, "web", &past), ==, 0);
        rows = incident_rows_of_check(
                        reader, &(Subject){ (char *) "web", (char *) "web" }, past, /* separate= */ false);
        FOREACH (const IncidentRow, row, rows) {
                g_autofree char *later = g_strjoinv("+", row->later_causes ?: (char *[]){ NULL });

                g_string_append_printf(text, "%d-%d %d %s+%s%s; ",
                                (int) ((row->start - START_USEC) / USEC_PER_SEC),
                                (int) (usec_sub(row->end, START_USEC) / USEC_PER_SEC), (int) row->outages,
                                row->cause, later, row->planned ? " planned" : "");
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static void assert_rows(Fixture *f, const char *expected) {
        assert_rows_between(f, 0, 1000, expected);
}

static void test_planned_work_after_an_outage(Fixture *f, const void *data) {
        store(f, 1, START, SNAPSHOT "," CHECK("web") "," UP("web"));
        store(f, 2, START + 100, DOWN_BY("crash"));
        store(f, 3, START + 200, UP("web"));
        store(f, 4, START + 300, WINDOW_UNTIL(1728002000));
        store(f, 5, START + 400, DOWN_BY("repair"));
        store(f, 6, START + 500, DOWN_BY("repair"));
        assert_rows(f, "100-200 1 crash+; 400-0 1 repair+ planned; ");
        store(f, 6, START + 500, UP("web"));
        assert_rows(f, "100-200 1 crash+; 400-500 1 repair+ planned; ");
        assert_rows_between(f, 0, 300, "100-200 1 crash+; ");
        assert_rows_between(f, 300, 1000, "400-500 1 repair+ planned; ");

        /* The work outlasts its window, so the incident goes on. */
        store(f, 4, START + 300, WINDOW_UNTIL(1728000450));
        store(f, 5, START + 400, DOWN_BY("repair"));
        store(f, 6, START + 500, UP("web"));
        assert_rows(f, "100-500 2 crash+repair; ");
}

/* After --recover, the cluster uses numbers again. */
static void test_contradiction(Fixture *f, const void *data) {
        Seconds seconds = {};

        store_an_outage(f);
        f->db->renewed = false;
        store(f, 2, START + 100, DOWN("web"));
        g_assert_true(numbers_has(f->db->held, 3));
        g_assert_false(f->db->renewed);

        store(f, 2, START + 500, CHECK("db"));
        g_assert_true(f->db->renewed);
        g_assert_true(numbers_has(f->db->held, 1) && numbers_has(f->db->held, 2));
        g_assert_false(numbers_has(f->db->held, 3));

        store(f, 3, START + 900, DOWN("web"));
        g_assert_cmpint(reopen(f), ==, 0);
        g_assert_cmpint(read_seconds(f, &three_entries, "web", &seconds), ==, 0);
        g_assert_cmpuint(seconds.of[TIME_UP], ==, 900);
        g_assert_cmpuint(seconds.of[TIME_DOWN], ==, 100);
}

/* Fetched entries arrive newest first. */
static void test_pages_are_full(Fixture *f, const void *data) {
        g_autofree char *filler = g_strnfill(200, 'x');
        g_autofree char *event = g_strdup_printf("{'kind':'snapshot','detail':'%s'}", filler);
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(record_unref_item);
        const int64_t n_empty = number_from(f, "PRAGMA page_count");
        int64_t size;

        for (uint64_t number = 2000; number > 0; number--) {
                g_ptr_array_add(records, entry_new(number, START, event));
                if (records->len < 500)
                        continue;
                g_assert_cmpint(entry_table_store(f->db, records), ==, 0);
                g_ptr_array_set_size(records, 0);
        }
        size = (number_from(f, "PRAGMA page_count") - n_empty) * number_from(f, "PRAGMA page_size");
        g_assert_cmpint(size, <, number_from(f, "SELECT sum(length(body)) FROM entry") * 14 / 10);
}

/* The second import frees the pages of the first. */
static void test_import_after_unfinished_one(Fixture *f, const void *data) {
        const History history = { .first = 1000, .next = 1000, .since = START, .until = START };
        g_autoptr(GString) part = g_string_new("{'quptime_history':1,'next':301,'until':1000}\n");
        _cleanup_(import_freep) Import *first = import_new(&history, LEVEL_OWN),
                                       *second = import_new(&history, LEVEL_OWN);
        _cleanup_(history_change_freep) HistoryChange *change = NULL;
        g_autofree char *error = NULL;

        for (unsigned number = 300; number > 1; number--)
                g_string_append_printf(part, "{'number':%u,'at':900,'events':[" UP("web") "]}\n", number);
        g_string_append(part, "{'number':1,'at':800,'events':[" SNAPSHOT "]}\n");
        (void) g_strdelimit(part->str, "'", '"');

        g_assert_cmpint(import_read(first, f->db, part->str, &change, &error), ==, 0);
        g_assert_cmpint(import_read(second, f->db, part->str, &change, &error), ==, 0);
        g_assert_cmpint(import_read(second, f->db, HISTORY_EXPORT_END "\n", &change, &error), ==, 1);
        g_assert_cmpuint(change->since, ==, 800);
}

/* Nodes of LEVEL_MIN could not copy such entries. */
static void test_import_waits_for_the_level(Fixture *f, const void *data) {
        static const char export[] = "{\"quptime_history\":1,\"next\":2,\"until\":1000}\n"
                                     "{\"number\":1,\"at\":900,\"events\":[{\"kind\":\"state\","
                                     "\"check\":\"web\",\"reason_kind\":\"timeout\"}]}\n";
        const History history = { .first = 1000, .next = 1000, .since = START, .until = START };
        _cleanup_(import_freep) Import *early = import_new(&history, LEVEL_MIN),
                                       *late = import_new(&history, LEVEL_OWN);
        _cleanup_(history_change_freep) HistoryChange *change = NULL;
        g_autofree char *error = NULL;

        g_assert_cmpint(import_read(late, f->db, export, &change, &error), ==, 0);
        g_assert_cmpint(import_read(early, f->db, export, &change, &error), ==, -EINVAL);
        g_assert_nonnull(strstr(error, "needs all nodes to be upgraded"));
}

#define NOTE(text) "{'kind':'note','note':{'id':'n','thread':'n','text':'" text "'}}"

/* Returns the number of note events, or the error. */
static int count_notes(Fixture *f) {
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        g_autoptr(GArray) events = NULL;
        int r;

        g_assert_cmpint(history_reader_new(f->db, &three_entries, START, START, &reader), ==, 0);
        r = history_reader_notes(reader, &events);
        return r < 0 ? r : (int) events->len;
}

/* The second entry withdraws the note of the first. */
static void test_unstored_notes(Fixture *f, const void *data) {
        g_autoptr(GPtrArray) unstored = g_ptr_array_new_with_free_func(record_unref_item);

        store(f, 1, START, SNAPSHOT "," NOTE("Payments fail."));
        g_ptr_array_add(unstored, entry_new(3, START, UP("web")));
        f->db->unstored = unstored;
        g_assert_cmpint(count_notes(f), ==, -ENODATA);
        g_ptr_array_insert(unstored, 0, entry_new(2, START, NOTE("")));
        g_assert_cmpint(count_notes(f), ==, 2);

        f->db->unstored = NULL;
        store(f, 3, START, UP("web"));
        g_assert_cmpint(count_notes(f), ==, 1);
        f->db->offered = 2;
        g_assert_cmpint(count_notes(f), ==, -ENODATA);
}

/* ---- damage ---- */

static void test_changed_entry(Fixture *f, const void *data) {
        g_autoptr(GPtrArray) texts = NULL;
        Seconds seconds;

        store_an_outage(f);
        g_assert_cmpint(schema_execute(f->db->sql,
                                        "UPDATE entry SET body = replace(body, '\"i\"', '\"j\"')"),
                        ==, 0);
        g_assert_cmpint(read_seconds(f, &three_entries, "web", &seconds), ==, -EBADMSG);
        g_assert_cmpint(entry_table_read(f->db, &(HistoryRange){ 1, 3 }, &texts), ==, -EBADMSG);
        g_assert_cmpint(reopen(f), ==, -EBADMSG);
}

/* A start reads only the newest entries. The index of each older one must still be compared. */
static void test_verified_in_steps(Fixture *f, const void *data) {
        g_autofree char *filler = g_strnfill(200000, 'x');
        g_autofree char *large = g_strdup_printf(UP("web") ",{'kind':'snapshot','filler':'%s'}", filler);
        const uint64_t first = 8185, last = 8198; /* in two blocks of the index */
        int r;

        for (uint64_t number = first; number <= last; number++)
                store(f, number, START, large);
        for (uint64_t damaged = first - 1; damaged <= last; damaged++) {
                g_assert_cmpint(history_db_run(f->db, NULL, "UPDATE event SET at = ? + (number = ?)", "ii",
                                                (int64_t) START, damaged),
                                ==, 0);
                r = reopen(f);
                g_assert_true(numbers_has(f->db->held, first) && (damaged > first || r == 0));
                while (r >= 0 && f->db->unverified > 0)
                        r = entry_table_verify(f->db);
                g_assert_cmpint(r, ==, damaged < first ? 0 : -EBADMSG);
        }
}

static bool is_accepted(Fixture *f, const History *history) {
        Loss loss = {};

        g_assert_cmpint(loss_find(f->db, history, history->next, &loss), ==, 0);
        return loss_is_accepted(&loss, history);
}

static void test_accepted_loss(Fixture *f, const void *data) {
        History history = { .first = 1, .next = 7, .since = START, .until = START };

        store(f, 1, START, SNAPSHOT);
        store(f, 6, START, UP("web"));
        g_assert_false(is_accepted(f, &history));
        history.accepted_loss = &(HistoryLoss){ .first = 2, .last = 5, .entries = 3 };
        g_assert_false(is_accepted(f, &history));
        store(f, 3, START, UP("web"));
        g_assert_true(is_accepted(f, &history));
        store(f, 2, START, UP("web"));
        g_assert_true(is_accepted(f, &history));
        history.next++;
        g_assert_false(is_accepted(f, &history));
}

static void test_damaged_file(Fixture *f, const void *data) {
        const size_t page = (size_t) number_from(f, "PRAGMA page_size");
        g_autofree char *whole = NULL;
        size_t size;

        store_an_outage(f);
        history_db_close(f->db);
        g_assert_true(g_file_get_contents(f->path, &whole, &size, NULL));

        for (size_t at = 0; at < size; at += page) {
                g_autofree char *damaged = g_memdup2(whole, size);

                memset(damaged + at, 0xff, page);
                g_assert_true(g_file_set_contents_full(f->path, damaged, (gssize) size, 0, 0600, NULL));
                g_assert_cmpint(reopen(f), ==, -EBADMSG);
        }
        g_assert_true(g_file_set_contents_full(f->path, whole, (gssize) size / 2, 0, 0600, NULL));
        g_assert_cmpint(reopen(f), ==, -EBADMSG);
        g_assert_true(g_file_set_contents_full(f->path, whole, (gssize) size, 0, 0600, NULL));
        g_assert_cmpint(reopen(f), ==, 0);
}

static void test_foreign_file(Fixture *f, const void *data) {
        g_assert_cmpint(schema_execute(f->db->sql, "UPDATE meta SET value = 'another'"), ==, 0);
        g_assert_cmpint(reopen(f), ==, -ESTALE);

        g_assert_cmpint(schema_connect(f->path, &f->db->sql, NULL), ==, 0);
        g_assert_cmpint(schema_execute(f->db->sql, "PRAGMA user_version = 2"), ==, 0);
        g_assert_cmpint(reopen(f), ==, -ENOTSUP);
}

/* ---- response times ---- */

static void probe(Fixture *f, const char *id, usec_t after_start, usec_t duration) {
        unsaved_times_add(f->db->unsaved, id, START_USEC + after_start, duration);
}

static void save_all(Fixture *f) {
        g_assert_cmpint(response_table_save(f->db, USEC_INFINITY), ==, 1);
}

/* expected: "HOURS_AFTER_START:COUNT,SUM,MINIMUM,MAXIMUM " for each */
static void assert_times(Fixture *f, const char *id, ResponseRange range, const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GPtrArray) times = NULL;

        range.to = range.to ?: EVERYTHING;
        g_assert_cmpint(response_table_read(f->db, id, &range, &times), ==, 0);
        FOREACH (const ResponseTime, time, times)
                g_string_append_printf(text, "%u:%u,%u,%u,%u ",
                                (unsigned) ((time->start - START_USEC) / USEC_PER_HOUR),
                                (unsigned) time->count, (unsigned) time->sum, (unsigned) time->minimum,
                                (unsigned) time->maximum);
        g_assert_cmpstr(text->str, ==, expected);
}

static void test_times_merge(Fixture *f, const void *data) {
        probe(f, "web", 0, 30);
        probe(f, "web", USEC_PER_HOUR - 1, 10);
        probe(f, "db", 0, 7);
        assert_times(f, "web", (ResponseRange){}, "0:2,40,10,30 ");

        save_all(f);
        g_assert_cmpint(reopen(f), ==, 0);
        probe(f, "web", USEC_PER_DAY, 2);
        probe(f, "web", USEC_PER_HOUR, 5); /* the clock has stepped back */
        probe(f, "web", 1, 50);
        for (unsigned i = 0; i < 2; i++) {
                assert_times(f, "web", (ResponseRange){}, "0:3,90,10,50 1:1,5,5,5 24:1,2,2,2 ");
                assert_times(f, "web", (ResponseRange){ .days = true }, "0:4,95,5,50 24:1,2,2,2 ");
                assert_times(f, "web",
                                (ResponseRange){ START_USEC + USEC_PER_HOUR + 1, START_USEC + USEC_PER_DAY },
                                "1:1,5,5,5 ");
                assert_times(f, "web", (ResponseRange){ START_USEC + 1, START_USEC + 2, true },
                                "0:4,95,5,50 ");
                assert_times(f, "db", (ResponseRange){}, "0:1,7,7,7 ");
                assert_times(f, "other", (ResponseRange){}, "");
                g_assert_cmpint(response_table_save(f->db, USEC_INFINITY), ==, i == 0);
        }
}

/* Several rows, numbers of several sizes, and then a damaged row. */
static void test_times_of_many_checks(Fixture *f, const void *data) {
        for (unsigned round = 1; round <= 2; round++) {
                for (unsigned i = 0; i < 100; i++) {
                        g_autofree char *id = g_strdup_printf("check-%u", i);

                        probe(f, id, 0, (usec_t) round * i * i * i * i);
                }
                save_all(f);
        }
        for (unsigned i = 0; i < 100; i++) {
                const unsigned n = i * i * i * i;
                g_autofree char *id = g_strdup_printf("check-%u", i);
                g_autofree char *expected = g_strdup_printf("0:2,%u,%u,%u ", 3 * n, n, 2 * n);

                assert_times(f, id, (ResponseRange){}, expected);
                assert_times(f, id, (ResponseRange){ .days = true }, expected);
        }

        g_assert_cmpint(schema_execute(f->db->sql, "UPDATE response SET times = substr(times, 1, 20)"), ==,
                        0);
        assert_times(f, "check-1", (ResponseRange){}, "");
        probe(f, "check-1", 0, 5);
        save_all(f);
        assert_times(f, "check-1", (ResponseRange){}, "0:1,5,5,5 ");
}

/* The bits of a sum say which probes it has. */
static void assert_sum(Fixture *f, usec_t from_hour, usec_t to_hour, usec_t expected) {
        char *ids[] = { (char *) "unknown", (char *) "web", (char *) "db", NULL };
        ResponseTime totals[3] = {};

        g_assert_cmpint(response_table_sum(f->db, ids, START_USEC + from_hour * USEC_PER_HOUR,
                                        START_USEC + to_hour * USEC_PER_HOUR, totals),
                        ==, 0);
        g_assert_cmpuint(totals[0].count, ==, 0);
        g_assert_cmpuint(totals[1].sum, ==, expected);
        g_assert_cmpuint(totals[2].sum, ==, 1000 * expected);
        g_assert_cmpuint(totals[1].count, ==, (unsigned) __builtin_popcountll(expected));
}

static void test_times_of_a_report(Fixture *f, const void *data) {
        static const usec_t hours[] = { 22, 23, 24, 47, 48, 49 };

        for (size_t i = 0; i < G_N_ELEMENTS(hours); i++) {
                probe(f, "web", hours[i] * USEC_PER_HOUR, 1U << i);
                probe(f, "db", hours[i] * USEC_PER_HOUR, 1000U << i);
                if (hours[i] < 49)
                        save_all(f);
        }
        assert_sum(f, 0, 72, 0b111111);
        assert_sum(f, 23, 49, 0b011110);
        assert_sum(f, 24, 48, 0b001100);
        assert_sum(f, 25, 47, 0);
        assert_sum(f, 47, 50, 0b111000);

        /* Without its hours, a day counts only as a whole. */
        save_all(f);
        g_assert_cmpint(schema_execute(f->db->sql, "DELETE FROM period WHERE length = 3600000000"), ==, 0);
        assert_sum(f, 23, 49, 0b001100);
        assert_sum(f, 0, 72, 0b111111);
}

static void test_times_survive_a_failed_save(Fixture *f, const void *data) {
        probe(f, "web", 0, 5);
        g_assert_cmpint(schema_execute(f->db->sql, "PRAGMA query_only = ON"), ==, 0);
        g_assert_cmpint(response_table_save(f->db, USEC_INFINITY), ==, -EROFS);
        g_assert_cmpint(schema_execute(f->db->sql, "PRAGMA query_only = OFF"), ==, 0);
        save_all(f);
        g_assert_cmpint(reopen(f), ==, 0);
        assert_times(f, "web", (ResponseRange){}, "0:1,5,5,5 ");
}

static int run_nothing(void *userdata) {
        return 0;
}

static void test_times_survive_a_repair(Fixture *f, const void *data) {
        Repair repair = {};

        probe(f, "db", 0, 5);
        save_all(f);
        store_an_outage(f);
        g_assert_cmpint(schema_execute(f->db->sql, "UPDATE entry SET sum = 7 WHERE number = 2"), ==, 0);
        history_db_close(f->db);
        g_assert_cmpint(repair_and_run(f->db, run_nothing, NULL, &repair), ==, 0);
        g_assert_cmpint(g_unlink(repair.moved_to), ==, 0);
        g_free(repair.moved_to);
        g_assert_cmpint(number_from(f, "SELECT count(*) FROM entry"), ==, 2);
        assert_times(f, "db", (ResponseRange){}, "0:1,5,5,5 ");
        assert_times(f, "web", (ResponseRange){}, "");
}

static void test_running_hour_is_not_written(Fixture *f, const void *data) {
        probe(f, "web", 0, 1);
        g_assert_cmpint(response_table_save(f->db, START_USEC + 5), ==, 0);
        probe(f, "web", USEC_PER_HOUR, 2);
        g_assert_cmpint(response_table_save(f->db, START_USEC + USEC_PER_HOUR + 5), ==, 1);
        assert_times(f, "web", (ResponseRange){}, "0:1,1,1,1 1:1,2,2,2 ");
        g_assert_cmpint(reopen(f), ==, 0);
        assert_times(f, "web", (ResponseRange){}, "0:1,1,1,1 ");
}

static void test_unsaved_times_are_bounded(Fixture *f, const void *data) {
        for (usec_t hour = 0; hour < 100; hour++)
                probe(f, "web", hour * USEC_PER_HOUR, 1);
        assert_times(f, "web", (ResponseRange){}, "0:1,1,1,1 1:1,1,1,1 2:1,1,1,1 ");
}

static void assert_kept(Fixture *f, bool days, unsigned n, usec_t oldest) {
        g_autoptr(GPtrArray) times = NULL;

        g_assert_cmpint(response_table_read(f->db, "web", &(ResponseRange){ 0, EVERYTHING, days }, &times),
                        ==, 0);
        g_assert_cmpuint(times->len, ==, n);
        g_assert_cmpuint(((ResponseTime *) times->pdata[0])->start, ==, START_USEC + oldest);
}

static void test_times_expire(Fixture *f, const void *data) {
        probe(f, "removed", 0, 1);
        for (usec_t day = 0; day < RESPONSE_DAYS_KEPT + 5; day++) {
                probe(f, "web", day * USEC_PER_DAY, 1);
                save_all(f);
        }
        assert_kept(f, /* days= */ true, RESPONSE_DAYS_KEPT, 5 * USEC_PER_DAY);
        assert_kept(f, /* days= */ false, RESPONSE_HOURS_KEPT,
                        (RESPONSE_DAYS_KEPT + 5 - RESPONSE_HOURS_KEPT) * USEC_PER_DAY);
        g_assert_cmpint(number_from(f, "SELECT count(*) FROM response"), ==,
                        RESPONSE_DAYS_KEPT + RESPONSE_HOURS_KEPT);

        /* A clock that is far ahead or behind costs one day. */
        probe(f, "web", 10000 * USEC_PER_DAY, 1);
        save_all(f);
        assert_kept(f, /* days= */ true, RESPONSE_DAYS_KEPT, 6 * USEC_PER_DAY);
        probe(f, "web", 0, 1);
        save_all(f);
        assert_kept(f, /* days= */ true, RESPONSE_DAYS_KEPT, 0);
}

int main(int argc, char **argv) {
        static const struct {
                const char *path;
                void (*run)(Fixture *f, const void *data);
        } tests[] = {
                { "/archive/entries/expiry", test_expiry },
                { "/archive/entries/lower-bounds", test_lower_bounds },
                { "/archive/entries/planned-work-after-an-outage", test_planned_work_after_an_outage },
                { "/archive/entries/contradiction", test_contradiction },
                { "/archive/entries/pages-are-full", test_pages_are_full },
                { "/archive/import/after-unfinished-one", test_import_after_unfinished_one },
                { "/archive/import/waits-for-the-level", test_import_waits_for_the_level },
                { "/archive/damage/changed-entry", test_changed_entry },
                { "/archive/damage/verified-in-steps", test_verified_in_steps },
                { "/archive/entries/late-withdrawal", test_late_withdrawal },
                { "/archive/entries/long-unstable-period", test_long_unstable_period },
                { "/archive/subjects/in-parts", test_subjects_in_parts },
                { "/archive/subjects/by-name", test_subjects_by_name },
                { "/archive/damage/accepted-loss", test_accepted_loss },
                { "/archive/damage/file", test_damaged_file },
                { "/archive/damage/foreign-file", test_foreign_file },
                { "/archive/times/merge", test_times_merge },
                { "/archive/times/many-checks", test_times_of_many_checks },
                { "/archive/times/report", test_times_of_a_report },
                { "/archive/times/failed-save", test_times_survive_a_failed_save },
                { "/archive/times/repair", test_times_survive_a_repair },
                { "/archive/notes/unstored", test_unstored_notes },
                { "/archive/times/running-hour", test_running_hour_is_not_written },
                { "/archive/times/bounded", test_unsaved_times_are_bounded },
                { "/archive/times/expiry", test_times_expire },
        };

        g_test_init(&argc, &argv, NULL);
        for (size_t i = 0; i < G_N_ELEMENTS(tests); i++)
                g_test_add(tests[i].path, Fixture, NULL, set_up, tests[i].run, tear_down);
        return g_test_run();
}
