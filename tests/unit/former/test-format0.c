/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The conversion of stored format 0. tests/versions/test_releases.py runs a daemon on the result. */

#include "../store/fixture.h"
#include "../store/recorder.h"
#include "alerts/alerts.h"
#include "delivery/notices.h"
#include "former/format0.h"
#include "release.h"
#include "store/database.h"

static Meta stored_meta(const char *directory) {
        g_autofree char *path = g_build_filename(directory, "register.db", NULL);
        sqlite3 *db;
        Meta meta;

        g_assert_cmpint(sqlite3_open(path, &db), ==, SQLITE_OK);
        g_assert_cmpint(meta_read(db, &meta, NULL), ==, 0);
        g_assert_cmpint(sqlite3_close(db), ==, SQLITE_OK);
        return meta;
}

static Meta opened_meta(const char *directory) {
        g_autofree char *path = g_build_filename(directory, "register.db", NULL), *error = NULL;
        _cleanup_(database_freep) Database *database = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        Meta meta = {};

        if (database_open(path, /* state_id= */ NULL, &database, &durable, &error) < 0)
                g_error("%s", error);
        meta_copy(&meta, database_meta(database));
        g_assert_true(digest_equal(&meta.accepted_hash, value_hash(durable->accepted)));
        g_assert_true(digest_equal(&meta.committed_hash, value_hash(durable->committed)));
        return meta;
}

static void test_only_the_records_change(void) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(meta_done) Meta before = {}, after = {};

        release_create(&releases[0], directory);
        before = stored_meta(directory);
        after = opened_meta(directory);
        g_assert_false(meta_equal(&before, &after));
        before.accepted_hash = after.accepted_hash;
        before.committed_hash = after.committed_hash;
        g_assert_true(meta_equal(&before, &after));
}

static void test_format1_stays(void) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(meta_done) Meta before = {}, after = {};

        release_create(&releases[1], directory);
        before = stored_meta(directory);
        after = opened_meta(directory);
        g_assert_true(meta_equal(&before, &after));
}

static void test_power_loss(void) {
        static const Survival survivals[] = { SURVIVES_NOTHING, SURVIVES_ALL, SURVIVES_SECTORS_4096 };
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(meta_done) Meta expected = {};
        size_t first, n_points = 0;

        recorder_start(directory);
        release_create(&releases[0], directory);
        first = recorder_n_operations();
        expected = opened_meta(directory);
        recorder_stop();

        recorder_skip_fsync(true);
        for (size_t n = first; n <= recorder_n_operations(); n++) {
                if (recorder_is_within_writes(n) && n % 8 != 0)
                        continue;
                for (size_t i = 0; i < G_N_ELEMENTS(survivals); i++, n_points++) {
                        _cleanup_(fixture_directory_freep) char *remains = fixture_directory_new();
                        _cleanup_(meta_done) Meta found = {};

                        recorder_materialize(n, survivals[i], (uint32_t) n, remains);
                        found = opened_meta(remains);
                        g_assert_true(meta_equal(&found, &expected));
                }
        }
        g_test_message("%zu crash points", n_points);
        g_assert_cmpuint(n_points, >, 20);
        recorder_skip_fsync(false);
        recorder_done();
}

/* ---- single records ---- */

static void put_notice(GPtrArray *notices, unsigned number, const char *event, unsigned seconds,
                const char *state) {
        g_autofree char *id = g_strdup_printf("0123456789abcdef-%010u-0123456789abcdef", number);
        g_autofree char *body = g_strdup_printf(
                        "{\"id\":\"%s\",\"check_id\":\"c\",\"alert_id\":\"a\",\"sequence\":%u,\"event\":\"%"
                        "s\","
                        "\"transition\":{\"check\":{\"id\":\"c\",\"type\":\"http\",\"expect_status\":204},"
                        "\"when\":%u000000},\"created\":%u000000,\"recipients\":[{\"address\":\"webhook\","
                        "\"state\":\"%s\",\"attempts\":1,\"refusals\":1}]}",
                        id, number, event, seconds, seconds, state);

        g_assert_cmpint(format0_read_notice(notices, body, strlen(body)), ==, 0);
}

static Value *converted(const Delta *delta, GPtrArray *notices) {
        g_autoptr(GPtrArray) none = format0_notices_new();
        _cleanup_(value_unrefp) Value *empty = value_new_empty(), *old = value_apply(empty, delta);
        Value *value = format0_convert(old, notices);

        g_assert_nonnull(value);
        g_assert_null(format0_convert(value, none));
        return value;
}

static void test_order_survives_a_slower_clock(void) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        g_autoptr(GPtrArray) notices = format0_notices_new();
        _cleanup_(value_unrefp) Value *value = NULL;
        Record *const *records;
        size_t n;

        put_notice(notices, 9, "DOWN", 2000, "owed");
        put_notice(notices, 10, "RECOVERED", 1000, "owed");
        value = converted(delta, notices);
        records = notices_of_alert(value, "a", &n);
        g_assert_cmpuint(n, ==, 2);
        g_assert_cmpint(notice_first(records[0]->object)->event, ==, NOTICE_DOWN);
        g_assert_cmpstr(notice_first(records[0]->object)->incident, ==, "c-9");
        g_assert_cmpstr(notice_first(records[1]->object)->incident, ==, "c-9");
}

/* One node has stopped before the DOWN was delivered, another after it. */
static void test_id_is_the_same_in_each_version(void) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        g_autoptr(GPtrArray) notices = format0_notices_new();
        _cleanup_(value_unrefp) Value *earlier = NULL, *later = NULL;
        Record *const *records;
        size_t n;

        put_notice(notices, 2, "RECOVERED", 2000, "owed");
        later = converted(delta, notices);
        put_notice(notices, 1, "DOWN", 1000, "owed");
        earlier = converted(delta, notices);
        records = notices_of_alert(later, "a", &n);
        g_assert_cmpuint(n, ==, 1);
        g_assert_nonnull(value_find(earlier, RECORD_NOTICE, records[0]->id));
}

static void test_only_an_open_refusal_counts(void) {
        const Alert alert = { .id = (char *) "a", .type_name = (char *) "discord" };
        _cleanup_(delta_freep) Delta *delta = delta_new();
        g_autoptr(GPtrArray) notices = format0_notices_new();

        put_notice(notices, 1, "DOWN", 1000, "refused");
        delta_put_object(delta, RECORD_CHECK, check_copy(&(Check){ .id = (char *) "c" }));
        for (uint64_t transitions = 1; transitions <= 2; transitions++) {
                _cleanup_(value_unrefp) Value *value = NULL;
                AlertFailure failure;

                delta_put_object(delta, RECORD_STATUS,
                                check_status_copy(&(CheckStatus){ .check_id = (char *) "c",
                                                .state = transitions == 1 ? CHECK_DOWN : CHECK_UP,
                                                .transitions = transitions }));
                value = converted(delta, notices);
                g_assert_cmpint(alert_failure(value, &alert, &failure), ==, transitions == 1);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/former/format0/only-the-records-change", test_only_the_records_change);
        g_test_add_func("/former/format0/format1-stays", test_format1_stays);
        g_test_add_func("/former/format0/power-loss", test_power_loss);
        g_test_add_func("/former/format0/order", test_order_survives_a_slower_clock);
        g_test_add_func("/former/format0/ids", test_id_is_the_same_in_each_version);
        g_test_add_func("/former/format0/refusal", test_only_an_open_refusal_counts);
        return g_test_run();
}
