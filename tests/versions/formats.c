/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists the stored and wire formats, one line for each promise to other versions. With the path of a
 * database, loads it and prints each record as this version would encode it. With "-", does that for each
 * line "NAME params|result JSON" of the input. */

#include <stdio.h>
#include <string.h>

#include "../message-types.h"
#include "store/database.h"

static const MessageType messages[] = { ALL_MESSAGE_TYPES };

static bool is_record(const ObjectType *type) {
        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++)
                if (record_object_type(kind) == type)
                        return true;
        return false;
}

static void print_field(const char *path, const Field *field) {
        static const char *const types[] = { "string", "bool", "uint", "int", "duration", "usec", "time",
                "enum", "strings", "object", "list", "json", "extra" };

        (void) printf("%s %s", path, types[field->type]);
        if (field->max > 0)
                (void) printf(" max=%zu", field->max);
        if (field->standard)
                (void) printf(" default=%s", field->standard);
        /* a name on a line of its own leaves room for more */
        for (size_t i = 0; field->type == FIELD_ENUM && i < field->names->n; i++) {
                if (field->newer && i > 0)
                        (void) printf("\n%s", path);
                (void) printf(" \"%s\"", strtab_to_string(field->names, (int) i));
        }
        (void) printf("\n");
}

static void print_type(const char *path, const ObjectType *type) {
        (void) printf("%s requires", path);
        for (size_t i = 0; i < type->n_fields; i++)
                if (type->fields[i].flags & FIELD_REQUIRED)
                        (void) printf(" %s", type->fields[i].name);
        (void) printf("\n");

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                g_autofree char *inner = g_strconcat(path, "/", field->name, NULL);

                print_field(inner, field);
                if (field->object && !is_record(field->object))
                        print_type(inner, field->object);
        }
}

static int print_database(const char *path) {
        _cleanup_(database_freep) Database *database = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        g_autofree char *error = NULL;

        if (database_open(path, /* state_id= */ NULL, &database, &durable, &error) < 0)
                g_error("%s", error);
        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++) {
                size_t n;
                Record *const *records = value_slice(durable->accepted, kind, &n);

                for (size_t i = 0; i < n; i++) {
                        g_autofree char *body =
                                        codec_encode_text(record_object_type(kind), records[i]->object);

                        (void) puts(records[i]->newer ?: body);
                }
        }
        return 0;
}

static const ObjectType *find_type(const char *name, bool is_result) {
        const int kind = record_kind_from_string(name);

        for (size_t i = 0; i < G_N_ELEMENTS(messages); i++)
                if (g_str_equal(messages[i].method, name) && messages[i].is_result == is_result)
                        return messages[i].type;
        return kind < 0 ? &empty_type : record_object_type(kind);
}

static int print_input(void) {
        g_autofree char *line = NULL;
        size_t size = 0;

        while (getline(&line, &size, stdin) > 0) {
                g_auto(GStrv) parts = g_strsplit(line, " ", 3);
                const ObjectType *type = find_type(parts[0], g_str_equal(parts[1], "result"));
                g_autofree char *error = NULL, *text = NULL;
                void *object;

                if (codec_decode(type, parts[2], strlen(parts[2]), &object, &error) < 0)
                        g_error("%s: %s", parts[0], error);
                text = codec_encode_text(type, object);
                (void) puts(object_extra(type, object) ?: text); /* a member must be known, not just kept */
                (void) object_free(type, object);
        }
        return 0;
}

int main(int argc, char *argv[]) {
        if (argc > 1)
                return g_str_equal(argv[1], "-") ? print_input() : print_database(argv[1]);
        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++)
                print_type(record_kind_to_string(kind), record_object_type(kind));
        for (size_t i = 0; i < G_N_ELEMENTS(messages); i++)
                print_type(messages[i].method, messages[i].type);
        return 0;
}
