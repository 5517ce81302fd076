/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fills a manual with the fields of the tables in src/rules/model/, and prints it: fields VERSION TEMPLATE
 *
 *     @fields=check      lists every field of that table, with its type, default and limit
 *     @field=interval    the lines below describe this field; without them its help text is used
 *     @end
 *
 * So a new field needs no edit in the manual, and the description of a removed field fails the build. */

#include <stdio.h>
#include <stdlib.h>

#include "model/document.h"
#include "model/kinds.h"

static const char *type_name(const Field *field) {
        switch (field->type) {
        case FIELD_BOOL:
                return "boolean";
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_USEC:
                return "integer";
        case FIELD_DURATION:
                return "duration";
        case FIELD_TIME:
                return "time";
        case FIELD_STRV:
        case FIELD_LIST:
                return "list";
        case FIELD_OBJECT:
                return "mapping";
        default:
                return field->flags & FIELD_SECRET ? "secret" : "string";
        }
}

static void print_help(const char *help) {
        g_autoptr(GString) s = g_string_new(help);

        s->str[0] = g_ascii_toupper(s->str[0]);
        (void) g_string_replace(s, "\\", "\\e", 0);
        (void) g_string_replace(s, "-", "\\-", 0);
        (void) g_string_replace(s, "…", "...", 0);
        printf("\\&%s%s\n", s->str, g_str_has_suffix(s->str, ".") ? "" : ".");
}

static void print_field(const Field *field, const GString *description) {
        g_autofree char *choices = field->type == FIELD_ENUM ? strtab_to_list(field->names) : NULL;
        g_autofree char *kinds = field->kinds ? kinds_spelled_out(field->kinds) : NULL;

        printf(".TP\n\\fB%s\\fR (%s", field->name, choices ?: type_name(field));
        if (kinds && *kinds == '!')
                printf(", not for type %s", kinds + 1);
        else if (kinds)
                printf(", only for type %s", kinds);
        if (field->flags & (FIELD_REQUIRED | FIELD_NEEDED))
                printf(", required");
        /* Field.standard of a boolean is only for quctl and D-Bus: a file omits what is false */
        if (field->type == FIELD_BOOL || field->standard)
                printf(", default: %s", field->type == FIELD_BOOL ? "false" : field->standard);
        printf(")\n");

        if (description)
                printf("%s", description->str);
        else if (field->help)
                print_help(field->help);
        if (field->max > 0 && (field->help || field->type == FIELD_LIST))
                printf("At most %zu %s.\n", field->max, field->type == FIELD_STRING ? "bytes" : "entries");
}

static const ObjectType *find_type(const char *name) {
        const ObjectType *types[] = { &document_type, &peer_type, &check_type, &alert_type,
                &maintenance_type, &page_type, &node_config_type, &trust_entry_type };

        for (size_t i = 0; i < G_N_ELEMENTS(types); i++)
                if (g_str_equal(types[i]->name, name))
                        return types[i];
        return NULL;
}

/* Advances *line from "@fields" to "@end". Returns false at a line that is wrong. */
static bool print_table(char ***line) {
        const ObjectType *type = find_type(**line + strlen("@fields="));
        g_autofree GString **descriptions = NULL;
        GString *current = NULL;

        if (!type)
                return false;

        descriptions = g_new0(GString *, type->n_fields);
        while (*++*line && !g_str_equal(**line, "@end"))
                if (g_str_has_prefix(**line, "@field=")) {
                        const Field *field = object_field(type, **line + strlen("@field="));

                        if (!field)
                                return false;
                        current = descriptions[field - type->fields] = g_string_new(NULL);
                } else if (current)
                        g_string_append_printf(current, "%s\n", **line);
                else
                        return false;

        for (size_t i = 0; i < type->n_fields; i++) {
                g_autoptr(GString) description = descriptions[i];

                if (!(type->fields[i].flags & (FIELD_INTERNAL | FIELD_SETTINGS)))
                        print_field(&type->fields[i], description);
        }
        return **line;
}

int main(int argc, char **argv) {
        g_autoptr(GString) page = NULL;
        g_autofree char *text = NULL;
        g_auto(GStrv) lines = NULL;

        if (argc != 3 || !g_file_get_contents(argv[2], &text, NULL, NULL)) {
                fprintf(stderr, "Usage: %s VERSION TEMPLATE\n", argv[0]);
                return EXIT_FAILURE;
        }

        page = g_string_new(g_strchomp(text));
        (void) g_string_replace(page, "@VERSION@", argv[1], 0);
        lines = g_strsplit(page->str, "\n", -1);
        for (char **line = lines; *line; line++)
                if (!g_str_has_prefix(*line, "@fields="))
                        puts(*line);
                else if (!print_table(&line)) {
                        fprintf(stderr, "%s:%td: expected a known table, a known field or @end\n", argv[2],
                                        line - lines + 1);
                        return EXIT_FAILURE;
                }
        return EXIT_SUCCESS;
}
