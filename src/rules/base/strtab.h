/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names of an enumeration, in one table: DEFINE_STRTAB(check_state, CheckState, "unknown", "up", "down")
 * makes check_state_to_string(), check_state_from_string() (-EINVAL for an unknown name),
 * check_state_table. DEFINE_STRTAB_OF() takes the names from an array of structs, whose first members they
 * are. */

#include <errno.h>
#include <stddef.h>
#include <string.h>

typedef struct StrTab {
        const void *names; /* by value, from 0 */
        size_t size;       /* from one name to the next */
        size_t n;
} StrTab;

/* NULL out of range */
static inline const char *strtab_to_string(const StrTab *table, int value) {
        return value >= 0 && (size_t) value < table->n
                               ? *(const char *const *) ((const char *) table->names +
                                                         (size_t) value * table->size)
                               : NULL;
}

/* -EINVAL: no such name */
static inline int strtab_from_string(const StrTab *table, const char *name) {
        for (size_t i = 0; name && i < table->n; i++)
                if (strcmp(strtab_to_string(table, (int) i), name) == 0)
                        return (int) i;
        return -EINVAL;
}

/* For what a user has typed: ignores case, and takes a boolean for "on", "off" and "none". -EINVAL: no such
 * name. */
int strtab_from_input(const StrTab *table, const char *text);

/* "http, tcp or icmp"; the caller frees */
char *strtab_to_list(const StrTab *table);

#define DECLARE_STRTAB(prefix, type)                                                                        \
        extern const StrTab prefix##_table;                                                                 \
        const char *prefix##_to_string(type value);                                                         \
        int prefix##_from_string(const char *name)

#define DEFINE_STRTAB(prefix, type, ...)                                                                    \
        static const char *const prefix##_names[] = { __VA_ARGS__ };                                        \
        DEFINE_STRTAB_OF(prefix, type, prefix##_names)

#define DEFINE_STRTAB_OF(prefix, type, array)                                                               \
        const StrTab prefix##_table = { array, sizeof *(array), sizeof(array) / sizeof *(array) };          \
        const char *prefix##_to_string(type value) {                                                        \
                return strtab_to_string(&prefix##_table, (int) value);                                      \
        }                                                                                                   \
        int prefix##_from_string(const char *name) {                                                        \
                return strtab_from_string(&prefix##_table, name);                                           \
        }                                                                                                   \
        struct _strtab_needs_semicolon_
