/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/mark.h"

#include <errno.h>

#include "../store/fixture.h"
#include "store/mark.h"

#define STATE_ID "8d3f0c5e"

static int move_at(const Paths *paths, uint64_t generation) {
        const Durable durable = { .state_id = STATE_ID, .generation = generation };
        g_autofree char *text = NULL;

        return former_mark_move(paths, &durable, &text);
}

static void test_move(void) {
        _cleanup_(fixture_directory_freep) char *config = fixture_directory_new();
        _cleanup_(fixture_directory_freep) char *elsewhere = fixture_directory_new();
        g_autofree char *mark = g_build_filename(elsewhere, "mark", NULL), *text = NULL;
        const Paths paths = { .config_dir = config, .mark = mark, .database = "register.db" };
        g_autofree char *old = former_mark_path(&paths);

        g_assert_cmpint(move_at(&paths, 5), ==, 0);
        g_assert_false(g_file_test(mark, G_FILE_TEST_EXISTS));

        g_assert_cmpint(mark_write(old, STATE_ID, 5), ==, 0);
        g_assert_cmpint(move_at(&paths, 4), ==, -ESTALE);
        g_assert_true(g_file_test(old, G_FILE_TEST_EXISTS));

        g_assert_cmpint(move_at(&paths, 5), ==, 0);
        g_assert_false(g_file_test(old, G_FILE_TEST_EXISTS));
        g_assert_cmpint(mark_check(mark, paths.database, STATE_ID, 4, &text), ==, -ESTALE);
}

static void test_stays_until_the_new_one_is_written(void) {
        _cleanup_(fixture_directory_freep) char *config = fixture_directory_new();
        g_autofree char *mark = g_build_filename(config, "missing", "mark", NULL);
        const Paths paths = { .config_dir = config, .mark = mark, .database = "register.db" };
        g_autofree char *old = former_mark_path(&paths);

        g_assert_cmpint(mark_write(old, STATE_ID, 5), ==, 0);
        g_assert_cmpint(move_at(&paths, 5), ==, 0);
        g_assert_true(g_file_test(old, G_FILE_TEST_EXISTS));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/former/mark/move", test_move);
        g_test_add_func("/former/mark/stays-until-the-new-one-is-written",
                        test_stays_until_the_new_one_is_written);
        return g_test_run();
}
