/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What all planners call. It calls none of them. */

#include "cluster/plan.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/limits.h"
#include "base/short-list.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "model/error-parts.h"
#include "model/remedy.h"
#include "wire/codec.h"

#define WARNING_NAMES_MAX 5

/* text: the whole error. parts: the same, with its field. */
static bool refuse(Plan *plan, ChangeOutcome outcome, const char *text, const Diagnostic *parts) {
        if (plan->answer->outcome != CHANGE_DONE)
                return false;

        plan->answer->outcome = outcome;
        g_free(plan->answer->text); /* a warning */
        plan->answer->text = g_utf8_make_valid(text, (gssize) MIN(strlen(text), CHANGE_TEXT_MAX_BYTES / 4));
        plan->answer->error = error_parts_of(parts);
        return false;
}

bool plan_refuse(Plan *plan, ChangeOutcome outcome, const char *format, ...) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        va_list args;

        va_start(args, format);
        diagnostic = diagnostic_new(0, 0, /* field= */ NULL, g_strdup_vprintf(format, args));
        va_end(args);
        return refuse(plan, outcome, diagnostic->text, diagnostic);
}

bool plan_refuse_with_hint(Plan *plan, ChangeOutcome outcome, const char *hint, const char *format, ...) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        va_list args;

        va_start(args, format);
        diagnostic = diagnostic_new(0, 0, /* field= */ NULL, g_strdup_vprintf(format, args));
        va_end(args);
        (void) diagnostic_add_shell_hint(diagnostic, hint);
        return refuse(plan, outcome, diagnostic->text, diagnostic);
}

bool plan_refuse_worded(Plan *plan, ChangeOutcome outcome, const char *text, const char *fact) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic =
                        diagnostic_new_worded(/* field= */ NULL, text, fact);

        return refuse(plan, outcome, diagnostic->text, diagnostic);
}

bool plan_refuse_missing(Plan *plan, const ObjectType *type, const char *name) {
        const char *noun = type == &peer_type ? "node" : type->name;
        g_autofree char *hint = g_strdup_printf(" Run \"quctl %s list\" to list the %ss.",
                        type == &maintenance_type ? "maintenance" : noun, noun);

        return plan_refuse_with_hint(plan, CHANGE_NOT_FOUND, hint, "There is no %s \"%s\".", noun, name);
}

bool plan_refuse_diagnostic(Plan *plan, const Diagnostic *diagnostic) {
        g_autofree char *text = diagnostic_to_string(diagnostic, /* file= */ NULL);

        return refuse(plan, CHANGE_INVALID, text, diagnostic);
}

bool plan_refuse_undecodable(Plan *plan, const Diagnostic *diagnostic, const char *text) {
        return refuse(plan, CHANGE_INVALID, text, diagnostic);
}

bool plan_refuse_field(Plan *plan, const char *field, const char *text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = diagnostic_new(0, 0, field, g_strdup(text));

        return plan_refuse_diagnostic(plan, diagnostic);
}

bool plan_blame(Plan *plan, const char *field, Remedy *remedy_consumed) {
        ErrorParts *parts = plan->answer->error;

        assert(parts);

        remedy_free(parts->remedy);
        g_free(parts->field);
        parts->field = g_strdup(field);
        parts->remedy = remedy_consumed;
        return false;
}

void plan_warn(Plan *plan, const char *before, const GPtrArray *names, const char *after) {
        g_autoptr(GString) text = g_string_new(before);

        if (names->len == 0)
                return;
        short_list_append_prose(text, names, WARNING_NAMES_MAX);
        g_free(plan->answer->text);
        plan->answer->text = text_clean(g_string_append(text, after)->str, CHANGE_TEXT_MAX_BYTES / 4);
}

void plan_name_object(Plan *plan, const DocumentList *list, const void *object) {
        plan->answer->object_id = g_strdup(document_list_id(list, object));
        plan->answer->object_name = g_strdup(document_list_label(list, object));
}

void plan_affects(Plan *plan, const char *name) {
        unsigned n = plan->answer->affected ? g_strv_length(plan->answer->affected) : 0;

        if (n >= CHANGE_AFFECTED_MAX)
                return;
        plan->answer->affected = g_renew(char *, plan->answer->affected, n + 2);
        plan->answer->affected[n] = g_strdup(name);
        plan->answer->affected[n + 1] = NULL;
}

bool plan_differs(const ObjectType *type, const void *a, const void *b) {
        if (type == &alert_type && g_strcmp0(((const Alert *) a)->preset, ((const Alert *) b)->preset) != 0)
                return true;
        for (size_t i = 0; i < type->n_fields; i++)
                if (!(type->fields[i].flags & FIELD_INTERNAL) && !object_field_equal(&type->fields[i], a, b))
                        return true;
        return false;
}
