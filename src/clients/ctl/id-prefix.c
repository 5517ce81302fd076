/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/id-prefix.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "ctl/output.h"
#include "display/text.h"

#define PREFIX_LEAST 4 /* a shorter prefix is probably a typo */
#define UUID_LENGTH 36
#define ID_SHOWN_LEAST 8

static bool may_be_prefix(const char *typed) {
        size_t n = strlen(typed);

        return n >= PREFIX_LEAST && n < UUID_LENGTH && strspn(typed, "0123456789abcdefABCDEF-") == n;
}

const char *row_text(const ObjectType *type, const char *field, const void *row) {
        const Field *found = object_field(type, field);

        if (!found)
                return NULL;
        if (found->type == FIELD_ENUM)
                return object_enum_name(found, row);
        return *FIELD_AT(char *const, found, row);
}

const char *row_id(const ObjectType *type, const void *row) {
        return row_text(type, "id", row) ?: row_text(type, "node_id", row) ?: "";
}

const void *row_find(const GPtrArray *rows, const ObjectType *type, const char *id_or_name) {
        const void *named = NULL;

        assert(rows);
        assert(id_or_name);

        for (unsigned i = 0; i < rows->len; i++) {
                const void *row = g_ptr_array_index(rows, i);

                if (strcmp(row_id(type, row), id_or_name) == 0)
                        return row;
                if (g_strcmp0(row_text(type, "name", row), id_or_name) == 0)
                        named = row;
        }
        return named;
}

static int compare_texts(const void *a, const void *b) {
        return strcmp(*(const char *const *) a, *(const char *const *) b);
}

int ids_shown(const Context *context, const GPtrArray *rows, const ObjectType *type) {
        g_autofree const char **ids = NULL;
        size_t needed = ID_SHOWN_LEAST;

        assert(context);
        assert(rows);

        if (context->full || !output_is_terminal())
                return INT_MAX;

        ids = g_new0(const char *, rows->len + 1);
        for (unsigned i = 0; i < rows->len; i++)
                ids[i] = row_id(type, g_ptr_array_index(rows, i));
        qsort(ids, rows->len, sizeof *ids, compare_texts);
        for (unsigned i = 1; i < rows->len; i++) {
                size_t common = 0;

                while (ids[i][common] && ids[i][common] == ids[i - 1][common])
                        common++;
                needed = MAX(needed, common + 1);
        }
        return (int) MIN(needed, (size_t) INT_MAX);
}

int id_length(const Context *context) {
        return is_for_people(context) ? ID_SHOWN_LEAST : INT_MAX;
}

ExitStatus id_complete_in(const GPtrArray *rows, const ObjectType *type, const char *typed, char **ret) {
        const char *found = NULL;

        assert(rows);
        assert(typed);
        assert(ret);

        for (unsigned i = 0; i < rows->len; i++) {
                const void *row = g_ptr_array_index(rows, i);

                if (strcmp(row_id(type, row), typed) == 0 ||
                                g_strcmp0(row_text(type, "name", row), typed) == 0) {
                        *ret = g_strdup(typed);
                        return STATUS_DONE;
                }
        }
        for (unsigned i = 0; i < rows->len; i++) {
                const void *row = g_ptr_array_index(rows, i);
                const char *id = row_id(type, row);
                const bool is_address = g_strcmp0(row_text(type, "advertise", row), typed) == 0;

                if (!is_address && !(may_be_prefix(typed) &&
                                                   g_ascii_strncasecmp(id, typed, strlen(typed)) == 0))
                        continue;
                if (found && is_address)
                        return fail(STATUS_USAGE,
                                        "Nodes %s and %s both have the address %s. Use the node ID.", found,
                                        id, typed);
                if (found)
                        return fail(STATUS_USAGE,
                                        "The prefix \"%s\" matches several IDs, including %s and %s. Use a "
                                        "longer prefix.",
                                        typed, found, id);
                found = id;
        }
        *ret = g_strdup(found ?: typed);
        return STATUS_DONE;
}

static ExitStatus list_candidates(Context *context, const char *member, const char *typed, GPtrArray **ret) {
        return client_type(member) == &check_info_type ? daemon_find_checks(context, typed, ret)
                                                       : daemon_list(context, member, ret);
}

ExitStatus id_complete(Context *context, const char *member, const char *typed, char **ret) {
        g_autoptr(GPtrArray) rows = NULL;
        ExitStatus status;

        assert(typed);
        assert(ret);

        if (!may_be_prefix(typed) && !(client_type(member) == &peer_info_type && strchr(typed, ':'))) {
                *ret = g_strdup(typed);
                return STATUS_DONE;
        }
        status = list_candidates(context, member, typed, &rows);
        return status == STATUS_DONE ? id_complete_in(rows, client_type(member), typed, ret) : status;
}

ExitStatus id_find_name(Context *context, const char *member, const char *id, char **ret) {
        g_autoptr(GPtrArray) rows = NULL;
        const ExitStatus status = list_candidates(context, member, id, &rows);
        const void *row = status == STATUS_DONE ? row_find(rows, client_type(member), id) : NULL;
        const char *name = row ? row_text(client_type(member), "name", row) : NULL;

        if (status == STATUS_DONE)
                *ret = text_is_set(name) ? g_strdup(name) : g_strndup(id, ID_SHOWN_LEAST);
        return status;
}
