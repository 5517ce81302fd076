/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/list.h"

#define N_MAX 40

static unsigned n_compared;

static int compare(const void *element, const void *key) {
        n_compared++;
        return GPOINTER_TO_INT(element) - GPOINTER_TO_INT(key);
}

/* The elements are 2, 2, 4, 4 and so on, so the keys are before, among, between and behind them. */
static void test_seek_finds_what_a_scan_finds(void) {
        void *elements[N_MAX];

        for (int i = 0; i < N_MAX; i++)
                elements[i] = GINT_TO_POINTER(i / 2 * 2 + 2);
        for (size_t n = 0; n <= N_MAX; n++)
                for (size_t from = 0; from <= n; from++)
                        for (int key = 1; key <= N_MAX + 1; key++) {
                                size_t found = sorted_seek(elements, n, from, compare, GINT_TO_POINTER(key));
                                size_t expected = from;

                                while (expected < n && GPOINTER_TO_INT(elements[expected]) < key)
                                        expected++;
                                g_assert_cmpuint(found, ==, expected);
                        }
}

static void test_seek_is_cheap_near_and_far(void) {
        g_autoptr(GPtrArray) list = g_ptr_array_new();
        size_t position = 0;

        for (int i = 0; i < 1024; i++)
                g_ptr_array_add(list, GINT_TO_POINTER(i));

        n_compared = 0;
        for (unsigned i = 0; i < list->len; i++)
                position = sorted_seek(list->pdata, list->len, position, compare, list->pdata[i]);
        g_assert_cmpuint(n_compared, <=, 2 * list->len);

        n_compared = 0;
        g_assert_cmpuint(sorted_seek(list->pdata, list->len, 0, compare, list->pdata[1000]), ==, 1000);
        g_assert_cmpuint(n_compared, <=, 20);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/list/seek-finds-what-a-scan-finds", test_seek_finds_what_a_scan_finds);
        g_test_add_func("/list/seek-is-cheap-near-and-far", test_seek_is_cheap_near_and_far);
        return g_test_run();
}
