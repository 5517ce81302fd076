/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Clients of 1.2.0 and 1.3.0 skip a property that they do not know. But inside a known one, an unknown
 * member or name makes them reject the whole reply or signal. properties.txt lists what they accept, and
 * this test compares what the daemon can send with it. */

#include <stdio.h>
#include <stdlib.h>

#include "model/hold.h"
#include "model/info.h"
#include "model/problem.h"
#include "model/to-phrase.h"

typedef struct Comparison {
        char **accepted;
        unsigned n_compared, n_rejected;
} Comparison;

static bool is_accepted(const Comparison *comparison, const char *line) {
        return g_strv_contains((const char *const *) comparison->accepted, line);
}

static void compare_line(Comparison *comparison, const char *line) {
        comparison->n_compared++;
        if (is_accepted(comparison, line))
                return;
        comparison->n_rejected++;
        (void) printf("Released clients reject %s. See docs/development/compatibility.md.\n", line);
}

static bool is_member_sent(const Field *field) {
        return field->type != FIELD_EXTRA &&
               (!(field->flags & FIELD_INTERNAL) || field->flags & FIELD_SHOWN);
}

static bool is_name_sent(const Field *field, int value) {
        if (field->names == &hold_kind_table)
                return hold_kind_is_in(value, HOLD_IN_CHECK);
        if (field->names == &problem_kind_table)
                return (int) local_problem_kind((ProblemKind) value) == value;
        if (field->names == &reason_kind_table)
                return (int) reason_kind_in_property((ReasonKind) value) == value;
        return true;
}

static void compare_field(Comparison *comparison, const char *path, const Field *field) {
        if (!is_member_sent(field))
                return;
        compare_line(comparison, path);
        for (int value = 0; field->names && (size_t) value < field->names->n; value++) {
                g_autofree char *line = g_strjoin("=", path, strtab_to_string(field->names, value), NULL);

                if (is_name_sent(field, value))
                        compare_line(comparison, line);
        }
        for (size_t i = 0; field->object && i < field->object->n_fields; i++) {
                g_autofree char *inner = g_strjoin("/", path, field->object->fields[i].name, NULL);

                compare_field(comparison, inner, &field->object->fields[i]);
        }
}

static void compare_properties(Comparison *comparison, const ObjectType *type) {
        for (size_t i = 0; i < type->n_fields; i++) {
                g_autofree char *path = g_strjoin("/", type->name, type->fields[i].name, NULL);

                /* They read the properties of a check only from PropertiesChanged, which has no
                 * constants. */
                if (type == &check_info_type && type->fields[i].flags & FIELD_FIXED)
                        continue;
                if (is_accepted(comparison, path))
                        compare_field(comparison, path, &type->fields[i]);
        }
}

int main(int argc, char *argv[]) {
        g_autofree char *text = NULL;
        g_auto(GStrv) lines = NULL;
        Comparison comparison = {};

        g_assert_true(argc == 2 &&
                        g_file_get_contents(argv[1], &text, /* length= */ NULL, /* error= */ NULL));
        lines = g_strsplit(text, "\n", /* max_tokens= */ -1);
        comparison.accepted = lines;
        compare_properties(&comparison, &node_info_type);
        compare_properties(&comparison, &check_info_type);
        return comparison.n_compared > 0 && comparison.n_rejected == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
