/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/edited.h"

#include <assert.h>

#include "api/answer.h"
#include "api/methods.h"
#include "base/list.h"
#include "cluster/edited-fields.h"
#include "ctl/output.h"
#include "ctl/verbs.h"

static void print_fields(const Context *context, const GPtrArray *rows) {
        g_autoptr(GPtrArray) lines = lines_new();

        FOREACH (const EditedField, row, rows) {
                Line *line = lines_add(lines);

                line_printf(line, COLOR_NONE, "  %s: ", row->field ?: "");
                line_hang(line);
                if (g_strcmp0(row->from, row->to) == 0)
                        line_add(line, COLOR_NONE, "changed (not shown)");
                else
                        line_printf(line, COLOR_NONE, "%s -> %s", row->from ?: "", row->to ?: "");
        }
        print_wrapped(lines, wanted_width(context));
}

static void warn_of_losses(const GPtrArray *rows) {
        FOREACH (const EditedField, row, rows) {
                g_autofree char *lost = row->lost ? g_strjoinv("\", \"", row->lost) : NULL;

                if (lost && *lost)
                        warn("the edit has removed \"%s\" from %s; an option replaces the whole setting",
                                        lost, row->field ?: "");
        }
}

void edited_show(Context *context) {
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autofree char *json = NULL;

        assert(context->verb);

        /* A verb without options, such as "alert default", has said all in its confirmation. */
        if (context->changed_version == 0 || !context->verb->flags ||
                        !method_has_flag(context->verb->method, METHOD_EDITS))
                return;

        /* The change is made, so a failure is no error. */
        json = g_strdup_printf("{\"version\":%" G_GUINT64_FORMAT "}", context->changed_version);
        if (client_call(context->client, "ListEditedFields", json, &answer, &error) < 0)
                return;
        if (is_for_people(context) && wants_text(context))
                print_fields(context, answer->edited_fields);
        else
                warn_of_losses(answer->edited_fields);
}
