/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <string.h>

#include "api/suggestion.h"
#include "base/limits.h"

/* path: of tests/data/import/names.txt, with which quptime-import is tested too. */
static void test_names(const void *path) {
        g_autofree char *text = NULL;
        g_auto(GStrv) lines = NULL;

        g_assert_true(g_file_get_contents(path, &text, NULL, NULL));
        lines = g_strsplit(g_strchomp(text), "\n", -1);
        for (char **line = lines; *line; line++) {
                g_auto(GStrv) words = g_strsplit(*line, " ", 2);
                g_autofree char *name = suggestion_name(words[0]);

                if (**line != '#')
                        g_assert_cmpstr(name, ==, words[1]);
        }
}

static void test_long_path(void) {
        g_autoptr(GString) url = g_string_new("https://example.com/");
        g_autofree char *plain = NULL, *hashed = NULL;

        while (url->len < (size_t) 2 * NAME_MAX_BYTES)
                g_string_append(url, "words/");
        plain = suggestion_name(url->str);
        hashed = suggestion_name(g_string_append(url, "aB3dE9xQ7z")->str);
        g_assert_cmpuint(strlen(plain), ==, NAME_MAX_BYTES);
        g_assert_cmpuint(strlen(hashed), ==, NAME_MAX_BYTES);
        g_assert_nonnull(strchr(hashed, '~'));
}

static void test_kinds(void) {
        static const char *const cases[][2] = {
                { "db:3306", "mysql" },
                { "[::1]:3306", "mysql" },
                { "db:33060", "tcp" },
                { "db:13306", "tcp" },
                { "db:5432", "tcp" },
                { "http://db:3306", "http" },
                { "postgres://db:3306", "postgres" },
                { "grpc://orders:50051", "grpc" },
                { "grpcs://orders", "grpc" },
                { "db", NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                g_assert_cmpstr(suggestion_kind(cases[i][0]), ==, cases[i][1]);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/api/suggestion/names", argv[1], test_names);
        g_test_add_func("/api/suggestion/long-path", test_long_path);
        g_test_add_func("/api/suggestion/kinds", test_kinds);
        return g_test_run();
}
