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
