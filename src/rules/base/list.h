/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists in objects: a GPtrArray, or strings that end with NULL. For both, NULL is an empty list. */

#include <glib.h>
#include <stdbool.h>

static inline unsigned list_length(const GPtrArray *list) {
        return list ? list->len : 0;
}

/* Declares `Type *element` and runs the body for each element. The body must not change the list. */
#define FOREACH(Type, element, list)                                                                        \
        for (Type * element,                                                                                \
                        **element##_at = list_length(list) > 0 ? (Type **) (void *) (list)->pdata : NULL;   \
                        element##_at && (void *) element##_at != (void *) ((list)->pdata + (list)->len) &&  \
                        (element = *element##_at);                                                          \
                        element##_at++)

/* The position of the first element from `from` on that does not sort before the key. The cost depends only
 * on the distance, so sorted keys are found in one pass. */
static inline size_t sorted_seek(
                void *const *elements, size_t n, size_t from, GCompareFunc compare, const void *key) {
        size_t low = from, high = from;

        for (size_t step = 1; high < n && compare(elements[high], key) < 0; step *= 2) {
                low = high + 1;
                high = MIN(high + step, n);
        }
        while (low < high) {
                size_t middle = low + (high - low) / 2;

                if (compare(elements[middle], key) < 0)
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

/* For sorting an array of strings. */
static inline int compare_strings_at(const void *a, const void *b) {
        return g_strcmp0(*(char *const *) a, *(char *const *) b);
}

static inline bool strv_has(char *const *list, const char *text) {
        return list && text && g_strv_contains((const char *const *) list, text);
}

static inline bool strv_overlap(char *const *a, char *const *b) {
        for (; a && *a; a++)
                if (strv_has(b, *a))
                        return true;
        return false;
}

static inline void strv_remove(char **list, const char *text) {
        char **end = list;

        for (char **p = list; p && *p; p++)
                if (g_str_equal(*p, text))
                        g_free(*p);
                else
                        *end++ = *p;
        if (end)
                *end = NULL;
}
