/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The conversion of each release's database to today's layout, with a fault at each operation. */

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../store/fixture.h"
#include "../store/recorder.h"
#include "former/layout.h"
#include "model/level.h"
#include "release.h"
#include "store/database.h"
#include "store/schema.h"

#define LAST_OPERATIONS 10
#define RENAME_SEEDS 32

static char *path_in(const char *directory) {
        return g_build_filename(directory, "register.db", NULL);
}

/* Opening compares each record with its digest, and their sums with those in Meta. */
static Database *open_in(const char *directory) {
        g_autofree char *path = path_in(directory), *error = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        Database *database = NULL;

        if (database_open(path, /* state_id= */ NULL, &database, &durable, &error) < 0)
                g_error("%s", error);
        return database;
}

static int64_t number_in(const char *directory, const char *sql) {
        _cleanup_(schema_disconnectp) sqlite3 *db = NULL;
        g_autofree char *path = path_in(directory);
        int64_t number = 0;

        g_assert_cmpint(schema_connect(path, &db, /* reterr_text= */ NULL), ==, 0);
        g_assert_cmpint(schema_query_int(db, sql, &number), ==, 0);
        return number;
}

static unsigned count_files(const char *directory) {
        g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);
        unsigned n = 0;

        while (g_dir_read_name(dir))
                n++;
        return n;
}

static void assert_converted(const char *directory) {
        g_assert_cmpuint(count_files(directory), ==, 1);
        g_assert_cmpint(number_in(directory, "PRAGMA page_size;"), ==, REGISTER_PAGE_BYTES);
        g_assert_cmpint(number_in(directory, "SELECT min(a.rowid + c.rowid) FROM accepted a, committed c;"),
                        >, 0);
}

/* A vote, a beat, a new record, and a change of that record. */
static void write_more(Database *database) {
        _cleanup_(consensus_write_freep) ConsensusWrite *batch = fixture_batch(3);

        batch->term = database_meta(database)->term + 1;
        batch->vote = g_strdup("another");
        fixture_put(batch->delta, "k3", "changed");
        fixture_put_beat(batch->delta, "job", batch->term);
        g_assert_cmpint(database_begin(database), ==, 0);
        g_assert_cmpint(database_write_batch(database, batch), ==, 0);
        g_assert_cmpint(database_commit(database), ==, 0);
}

/* The next start finds one of the two states, and finishes the conversion. */
static void assert_survives(
                size_t n, Survival survival, uint32_t seed, const Meta *either, const Meta *other) {
        _cleanup_(fixture_directory_freep) char *remains = fixture_directory_new();
        Database *database;

        recorder_materialize(n, survival, seed, remains);
        database = open_in(remains);
        g_assert_true(meta_equal(database_meta(database), either) ||
                        meta_equal(database_meta(database), other));
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        (void) database_free(database);
        g_assert_cmpuint(count_files(remains), ==, 1);
}

static void test_all_rows_stay(const void *release) {
        static const char differences[] =
                        "SELECT count(*) FROM (SELECT * FROM old.%1$s EXCEPT SELECT * FROM main.%1$s);";
        static const char *const tables[] = { "meta", "accepted", "committed", "documents" };
        _cleanup_(fixture_directory_freep) char *old = fixture_directory_new();
        _cleanup_(fixture_directory_freep) char *new = fixture_directory_new();
        g_autofree char *path = path_in(new),
                        *attach = g_strdup_printf("ATTACH '%s/register.db' AS old;", old);
        _cleanup_(schema_disconnectp) sqlite3 *db = NULL;
        Database *database;

        release_create(release, old);
        (void) database_free(open_in(old));
        release_create(release, new);
        database = open_in(new);
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        (void) database_free(database);
        assert_converted(new);
        g_assert_cmpint(number_in(new, "SELECT count(*) FROM documents;"), >, 0);
        g_assert_cmpint(number_in(new, "SELECT count(*) FROM sqlite_master WHERE type = 'table';"), ==,
                        G_N_ELEMENTS(tables));

        g_assert_cmpint(sqlite3_open(path, &db), ==, SQLITE_OK);
        g_assert_cmpint(schema_execute(db, attach), ==, 0);
        g_assert_true(layout_is_current(db));
        for (size_t i = 0; i < G_N_ELEMENTS(tables); i++) {
                g_autofree char *sql = g_strdup_printf(differences, tables[i]);
                int64_t n_missing = -1;

                g_assert_cmpint(schema_query_int(db, sql, &n_missing), ==, 0);
                g_assert_cmpint(n_missing, ==, 0);
        }
}

/* Each point gets a kill and a power cut, whose kinds take turns. The last points, from the checkpoint to
 * the first new transaction, get every kind. QUPTIME_LONG=1 tries all kinds everywhere. */
static void test_kill_and_power_cut(const void *release) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(meta_done) Meta before = {}, after = {};
        size_t first, renamed, converted, written;
        Database *database;

        recorder_start(directory);
        release_create(release, directory);
        database = open_in(directory);
        write_more(database); /* a log that would destroy the new file */
        meta_copy(&before, database_meta(database));
        first = recorder_n_operations();
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        converted = recorder_n_operations();
        renamed = converted - 2; /* a sync of the directory and a new log follow */
        write_more(database);
        meta_copy(&after, database_meta(database));
        written = recorder_n_operations();
        recorder_stop();
        (void) database_free(database);

        g_test_message("%zu operations", converted - first);
        g_assert_cmpuint(converted - first, >, 20);
        for (size_t n = first; n <= written; n++)
                for (Survival survival = 0; survival < _SURVIVAL_MAX; survival++)
                        if (survival == SURVIVES_ALL || survival == n % _SURVIVAL_MAX ||
                                        n + LAST_OPERATIONS >= converted || g_getenv("QUPTIME_LONG"))
                                assert_survives(n, survival, (uint32_t) n, n == written ? &after : &before,
                                                n <= converted ? &before : &after);

        /* Directly after the rename, the new file must not meet the old log. */
        for (uint32_t seed = 0; seed < RENAME_SEEDS; seed++)
                assert_survives(renamed, SURVIVES_SECTORS_4096, seed, &before, &before);
        recorder_done();
}

/* Returns whether the conversion has reached the fault. */
static bool fill_disk_at(const Release *release, size_t n, size_t n_failing) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        g_autofree char *draft = g_build_filename(directory, "register.db.new", NULL);
        _cleanup_(database_freep) Database *database = NULL;
        bool has_failed;
        int r;

        recorder_start(directory);
        release_create(release, directory);
        database = open_in(directory);
        recorder_fill_disk(n, n_failing);
        r = database_convert_layout(database);
        has_failed = recorder_free_disk();
        g_assert_true(r == 0 || (has_failed && (r == -ENOSPC || r == -EIO)));
        g_assert_false(g_file_test(draft, G_FILE_TEST_EXISTS));

        write_more(database);
        recorder_stop();
        assert_survives(recorder_n_operations(), n % _SURVIVAL_MAX, (uint32_t) n, database_meta(database),
                        database_meta(database));
        recorder_done();
        return has_failed;
}

static void test_full_disk(const void *release) {
        size_t n = 0;

        while (fill_disk_at(release, n, /* n_failing= */ 1) && fill_disk_at(release, n, SIZE_MAX))
                n++;
        g_test_message("%zu operations", n);
        g_assert_cmpuint(n, >, 20);
}

static void test_only_once(void) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(database_freep) Database *database = NULL;
        size_t n;

        recorder_start(directory);
        release_create(&releases[3], directory);
        database = open_in(directory);
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        n = recorder_n_operations();
        (void) database_free(database);

        /* The next start needs no free space. Only the empty log goes and comes. */
        database = open_in(directory);
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        g_assert_cmpuint(recorder_n_operations(), ==, n + 2);
        recorder_stop();
        recorder_done();
}

static void test_link_and_owner(void) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(fixture_directory_freep) char *elsewhere = fixture_directory_new();
        g_autofree char *link = path_in(directory), *path = path_in(elsewhere);
        const uid_t owner = geteuid() == 0 ? 65534 : geteuid();
        Database *database;
        struct stat st;

        release_create(&releases[4], elsewhere);
        if (chown(path, owner, (gid_t) -1) < 0) {
                g_test_skip("this user namespace has no other user");
                return;
        }
        g_assert_cmpint(symlink(path, link), ==, 0);
        database = open_in(directory);
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        (void) database_free(database);

        assert_converted(elsewhere);
        g_assert_true(g_file_test(link, G_FILE_TEST_IS_SYMLINK));
        g_assert_cmpint(stat(path, &st), ==, 0);
        g_assert_cmpuint(st.st_uid, ==, owner);
        g_assert_cmpuint(st.st_mode & 07777, ==, 0600);
}

static void add_for_each_release(const char *name, GTestDataFunc test) {
        for (size_t i = 0; i < G_N_ELEMENTS(releases); i++) {
                g_autofree char *path = g_strdup_printf("%s/%s", name, releases[i].folder);

                g_test_add_data_func(path, &releases[i], test);
        }
}

/* The cluster's level can rise while a full disk keeps a node from converting its file. */
static void test_version_stays(void) {
        _cleanup_(fixture_directory_freep) char *directory = fixture_directory_new();
        _cleanup_(consensus_write_freep) ConsensusWrite *batch = fixture_batch(3);
        Database *database;

        release_create(&releases[3], directory);
        database = open_in(directory);
        delta_put_object(batch->delta, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ LEVEL_OWN }));
        g_assert_cmpint(database_begin(database), ==, 0);
        g_assert_cmpint(database_write_batch(database, batch), ==, 0);
        g_assert_cmpint(database_commit(database), ==, 0);
        (void) database_free(database);

        database = open_in(directory);
        g_assert_cmpint(database_convert_layout(database), ==, 0);
        (void) database_free(database);
        assert_converted(directory);
        g_assert_cmpint(number_in(directory, "PRAGMA user_version;"), ==, LEVEL_OWN);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        recorder_skip_fsync(true);
        add_for_each_release("/former/layout/all-rows-stay", test_all_rows_stay);
        add_for_each_release("/former/layout/kill-and-power-cut", test_kill_and_power_cut);
        add_for_each_release("/former/layout/full-disk", test_full_disk);
        g_test_add_func("/former/layout/only-once", test_only_once);
        g_test_add_func("/former/layout/link-and-owner", test_link_and_owner);
        g_test_add_func("/former/layout/version-stays", test_version_stays);
        return g_test_run();
}
