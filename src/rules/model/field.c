/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/field.h"

#include <assert.h>
#include <string.h>

#include "base/secret.h"
#include "model/field-memory.h"
#include "model/kinds.h"

void *object_new(const ObjectType *type) {
        assert(type);

        /* g_malloc0() would call calloc(), which bypasses the thread's cache in glibc. */
        return memset(g_malloc(type->size), 0, type->size);
}

void object_clear_field(const Field *field, void *object) {
        assert(field);
        assert(object);

        switch (field->type) {
        case FIELD_STRING:
        case FIELD_JSON: {
                char **text = FIELD_AT(char *, field, object);

                if (field->flags & FIELD_SECRET)
                        *text = secret_free(*text);
                g_clear_pointer(text, g_free);
                break;
        }
        case FIELD_BOOL:
                *FIELD_AT(bool, field, object) = false;
                break;
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_DURATION:
        case FIELD_USEC:
        case FIELD_TIME:
                *FIELD_AT(uint64_t, field, object) = 0;
                break;
        case FIELD_ENUM:
                *FIELD_AT(int, field, object) = 0;
                if (field->newer)
                        g_clear_pointer(&G_STRUCT_MEMBER(char *, object, field->newer), g_free);
                break;
        case FIELD_STRV:
                g_clear_pointer(FIELD_AT(char **, field, object), g_strfreev);
                break;
        case FIELD_OBJECT: {
                void **child = FIELD_AT(void *, field, object);

                *child = object_free(field->object, *child);
                break;
        }
        case FIELD_LIST: {
                GPtrArray **list = FIELD_AT(GPtrArray *, field, object);

                for (unsigned i = 0; *list && i < (*list)->len; i++)
                        (void) object_free(field->object, g_ptr_array_index(*list, i));
                if (*list) {
                        g_ptr_array_set_free_func(*list, NULL);
                        g_ptr_array_unref(*list);
                        *list = NULL;
                }
                break;
        }
        }
}

/* Most fields are unset. Skipping them before the switch by type saves a jump that is hard to predict. */
static bool is_null(const Field *field, const void *object) {
        return field_is_pointer(field) && !*FIELD_AT(void *const, field, object);
}

void *object_free(const ObjectType *type, void *object) {
        assert(type);

        for (size_t i = 0; object && i < type->n_fields; i++)
                if (field_owned_memory(&type->fields[i], object))
                        object_clear_field(&type->fields[i], object);
        g_free(object);
        return NULL;
}

GPtrArray *object_list_new(const ObjectType *type) {
        (void) type;
        return g_ptr_array_new();
}

static GPtrArray *object_list_copy(const ObjectType *type, const GPtrArray *list) {
        GPtrArray *copy;

        if (!list)
                return NULL;
        copy = g_ptr_array_sized_new(list->len);
        for (unsigned i = 0; i < list->len; i++)
                g_ptr_array_add(copy, object_copy(type, g_ptr_array_index(list, i)));
        return copy;
}

static void copy_to_empty(const Field *field, void *to, const void *from) {
        switch (field->type) {
        case FIELD_STRING:
        case FIELD_JSON:
                *FIELD_AT(char *, field, to) = g_strdup(*FIELD_AT(char *const, field, from));
                break;
        case FIELD_BOOL:
                *FIELD_AT(bool, field, to) = *FIELD_AT(const bool, field, from);
                break;
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_DURATION:
        case FIELD_USEC:
        case FIELD_TIME:
                *FIELD_AT(uint64_t, field, to) = *FIELD_AT(const uint64_t, field, from);
                break;
        case FIELD_ENUM:
                *FIELD_AT(int, field, to) = *FIELD_AT(const int, field, from);
                if (field->newer)
                        G_STRUCT_MEMBER(char *, to, field->newer) = g_strdup(object_newer_name(field, from));
                break;
        case FIELD_STRV:
                *FIELD_AT(char **, field, to) = g_strdupv(*FIELD_AT(char **const, field, from));
                break;
        case FIELD_OBJECT:
                *FIELD_AT(void *, field, to) =
                                object_copy(field->object, *FIELD_AT(void *const, field, from));
                break;
        case FIELD_LIST:
                *FIELD_AT(GPtrArray *, field, to) =
                                object_list_copy(field->object, *FIELD_AT(GPtrArray *const, field, from));
                break;
        }
}

void object_copy_field(const Field *field, void *to, const void *from) {
        assert(field);
        assert(to);
        assert(from);

        if (to == from || (is_null(field, from) && is_null(field, to)))
                return;
        object_clear_field(field, to);
        copy_to_empty(field, to, from);
}

void *object_copy(const ObjectType *type, const void *object) {
        void *copy;

        assert(type);

        if (!object)
                return NULL;
        copy = object_new(type);
        for (size_t i = 0; i < type->n_fields; i++)
                if (!is_null(&type->fields[i], object))
                        copy_to_empty(&type->fields[i], copy, object);
        return copy;
}

bool field_is_of_kind(const Field *field, const char *kind) {
        assert(field);
        assert(kind);

        return !field->kinds || kinds_include(field->kinds, kind, kind_traits(kind));
}

const char *field_allowed_controls(const Field *field) {
        static const char *const of_lines[] = { "body_match", "send", "match", "cert_pem", NULL };

        if (field->entry_max > 0)
                return "\t";
        if (field->type == FIELD_STRING && field->flags & FIELD_REPEATED)
                return "\n";
        return field->flags & (FIELD_TEXT | FIELD_FILE) || g_strv_contains(of_lines, field->name) ? "\n\r\t"
                                                                                                  : "";
}

const Field *object_field(const ObjectType *type, const char *name) {
        assert(type);
        assert(name);

        for (size_t i = 0; i < type->n_fields; i++)
                if (strcmp(type->fields[i].name, name) == 0)
                        return &type->fields[i];
        return NULL;
}

const char *object_newer_name(const Field *field, const void *object) {
        return field->newer ? G_STRUCT_MEMBER(char *, object, field->newer) : NULL;
}

const char *object_enum_name(const Field *field, const void *object) {
        return object_newer_name(field, object)
                               ?: strtab_to_string(field->names, *FIELD_AT(const int, field, object));
}

const char *object_kind(const ObjectType *type, const void *object) {
        const Field *field = object_field(type, "type");

        if (field && field->type == FIELD_ENUM)
                return object_enum_name(field, object);
        return field ? *FIELD_AT(char *const, field, object) : NULL;
}

static const Field *field_find_newer(const Field *field, const void *object, uint64_t level) {
        const Field *found = NULL;

        if (object_field_is_empty(field, object))
                return NULL;
        if (field->since > level || (field->value_since && field->value_since(object) > level))
                return field;
        if (field->type == FIELD_OBJECT)
                return object_find_newer(field->object, *FIELD_AT(void *const, field, object), level);
        if (field->type == FIELD_LIST) {
                const GPtrArray *list = *FIELD_AT(GPtrArray *const, field, object);

                for (unsigned i = 0; !found && i < list->len; i++)
                        found = object_find_newer(field->object, list->pdata[i], level);
        }
        return found;
}

const Field *object_find_newer(const ObjectType *type, const void *object, uint64_t level) {
        const Field *found = NULL;

        for (size_t i = 0; object && !found && i < type->n_fields; i++)
                found = field_find_newer(&type->fields[i], object, level);
        return found;
}

bool object_field_is_empty(const Field *field, const void *object) {
        if (is_null(field, object))
                return true;

        switch (field->type) {
        case FIELD_STRING:
        case FIELD_JSON: {
                const char *text = *FIELD_AT(char *const, field, object);

                return !text || !*text;
        }
        case FIELD_BOOL:
                return !*FIELD_AT(const bool, field, object);
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_DURATION:
        case FIELD_USEC:
        case FIELD_TIME:
                return *FIELD_AT(const uint64_t, field, object) == 0;
        case FIELD_ENUM:
                return *FIELD_AT(const int, field, object) == 0 && !object_newer_name(field, object);
        case FIELD_STRV: {
                char *const *strv = *FIELD_AT(char **const, field, object);

                return !strv || !strv[0];
        }
        case FIELD_OBJECT:
                return !*FIELD_AT(void *const, field, object);
        case FIELD_LIST: {
                const GPtrArray *list = *FIELD_AT(GPtrArray *const, field, object);

                return !list || list->len == 0;
        }
        }
        return true;
}

static bool list_equal(const ObjectType *type, const GPtrArray *a, const GPtrArray *b) {
        unsigned n_a = a ? a->len : 0, n_b = b ? b->len : 0;

        if (n_a != n_b)
                return false;
        for (unsigned i = 0; i < n_a; i++)
                if (!object_equal(type, g_ptr_array_index(a, i), g_ptr_array_index(b, i)))
                        return false;
        return true;
}

bool object_field_equal(const Field *field, const void *a, const void *b) {
        bool empty_a = object_field_is_empty(field, a), empty_b = object_field_is_empty(field, b);

        if (empty_a || empty_b)
                return empty_a == empty_b;

        switch (field->type) {
        case FIELD_STRING:
        case FIELD_JSON:
                return strcmp(*FIELD_AT(char *const, field, a), *FIELD_AT(char *const, field, b)) == 0;
        case FIELD_BOOL:
                return *FIELD_AT(const bool, field, a) == *FIELD_AT(const bool, field, b);
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_DURATION:
        case FIELD_USEC:
        case FIELD_TIME:
                return *FIELD_AT(const uint64_t, field, a) == *FIELD_AT(const uint64_t, field, b);
        case FIELD_ENUM:
                return *FIELD_AT(const int, field, a) == *FIELD_AT(const int, field, b) &&
                       g_strcmp0(object_newer_name(field, a), object_newer_name(field, b)) == 0;
        case FIELD_STRV:
                return g_strv_equal((const char *const *) *FIELD_AT(char **const, field, a),
                                (const char *const *) *FIELD_AT(char **const, field, b));
        case FIELD_OBJECT:
                return object_equal(field->object, *FIELD_AT(void *const, field, a),
                                *FIELD_AT(void *const, field, b));
        case FIELD_LIST:
                return list_equal(field->object, *FIELD_AT(GPtrArray *const, field, a),
                                *FIELD_AT(GPtrArray *const, field, b));
        }
        return false;
}

bool object_equal(const ObjectType *type, const void *a, const void *b) {
        assert(type);

        if (!a || !b)
                return a == b;
        for (size_t i = 0; i < type->n_fields; i++)
                if (!object_field_equal(&type->fields[i], a, b))
                        return false;
        return true;
}

/* Levenshtein's distance, one row at a time; names are short */
static size_t distance(const char *a, const char *b) {
        size_t n = strlen(b);
        g_autofree size_t *row = g_new(size_t, n + 1);

        for (size_t j = 0; j <= n; j++)
                row[j] = j;
        for (size_t i = 0; a[i]; i++) {
                size_t diagonal = row[0];

                row[0] = i + 1;
                for (size_t j = 0; j < n; j++) {
                        size_t replace = diagonal + (a[i] != b[j]);

                        diagonal = row[j + 1];
                        row[j + 1] = MIN(replace, MIN(row[j], row[j + 1]) + 1);
                }
        }
        return row[n];
}

const char *object_nearest_field(const ObjectType *type, const char *name) {
        const char *nearest = NULL;
        size_t best;

        assert(type);
        assert(name);

        if (strlen(name) > 64) /* not a typo; bounds the work */
                return NULL;

        best = strlen(name) / 3 + 1;
        for (size_t i = 0; i < type->n_fields; i++) {
                size_t d;

                if (type->fields[i].flags & (FIELD_INTERNAL | FIELD_SETTINGS))
                        continue;
                d = distance(name, type->fields[i].name);
                if (d <= best && (!nearest || d < best)) {
                        best = d;
                        nearest = type->fields[i].name;
                }
        }
        return nearest;
}
