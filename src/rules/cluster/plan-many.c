/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans one edit or one removal of many checks. Each check must pass the rules of a change of its own. If
 * one does not, the whole change is refused. */

#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "cluster/checks-edit.h"
#include "cluster/plan.h"
#include "config/normalize.h"
#include "model/error-parts.h"
#include "model/remedy.h"
#include "wire/codec.h"

#define CHECKS_PER_STEP 500

/* Each check is judged without the edits of the others. That would miss two equal names, for example. These
 * fields concern no other check, and are too small to inflate the cluster state. */
static const char *const shared_fields[] = { "disabled", "interval", "timeout", NULL };

static bool set_fields(Plan *plan, Check *check) {
        const char *json = plan->checks_edit->fields ?: "{}";
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *error = NULL;
        bool named[FIELDS_MAX];

        if (codec_update_input(&check_type, json, strlen(json), check, named, &diagnostic, &error) < 0)
                return plan_refuse_undecodable(plan, diagnostic, error);
        for (size_t i = 0; i < check_type.n_fields; i++)
                if (named[i] && !g_strv_contains(shared_fields, check_type.fields[i].name))
                        return plan_refuse_field(plan, "fields",
                                        "only disabled, interval and timeout can be set for many checks");
        plan_token_notes_disabling(plan, check, named);
        return true;
}

static void set_tags(const ChecksEdit *edit, Check *check) {
        g_autoptr(GPtrArray) tags = g_ptr_array_new();
        char **old = check->tags;

        for (char **tag = old; tag && *tag; tag++)
                if (!strv_has(edit->remove_tags, *tag))
                        g_ptr_array_add(tags, *tag);
        if (text_is_set(edit->add_tag) &&
                        !g_ptr_array_find_with_equal_func(tags, edit->add_tag, g_str_equal, NULL))
                g_ptr_array_add(tags, edit->add_tag);
        g_ptr_array_add(tags, NULL);
        check->tags = tags->pdata[0] ? g_strdupv((char **) tags->pdata) : NULL;
        g_strfreev(old);
}

/* The refusal of an edit does not say which check it is about. */
static bool blame_check(Plan *plan, const Check *check) {
        const char *name = check->name ?: check->id;
        g_autofree char *text = TAKE_PTR(plan->answer->text);
        g_autofree char *field = g_strdup(plan->answer->error->field);

        plan->answer->text = g_strdup_printf("Check \"%s\": %s", name, text);
        return plan_blame(plan, field, remedy_of(REMEDY_EDIT_CHECK, name));
}

static bool edit_check(Plan *plan, const Check *base) {
        _cleanup_(check_freep) Check *check = check_copy(base);

        if (!set_fields(plan, check))
                return false;
        set_tags(plan->checks_edit, check);
        object_normalize(&check_type, check);
        return plan_put_edited(plan, &document_lists[DOCUMENT_CHECKS], base, check) ||
               blame_check(plan, base);
}

static bool remove_check(Plan *plan, const Check *check) {
        return plan_remove_check(plan, check) || blame_check(plan, check);
}

static bool decode(Plan *plan) {
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;

        if (codec_decode_as(&checks_edit_type, body, strlen(body), CODEC_PEOPLE,
                            (void **) &plan->checks_edit, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        if (!plan->checks_edit->checks || !*plan->checks_edit->checks)
                return plan_refuse_field(plan, "checks", "missing; name at least one check");
        return true;
}

static bool plan_step(Plan *plan, bool (*change_check)(Plan *plan, const Check *check)) {
        char *const *next;

        if (plan->n_steps == 0 && !decode(plan))
                return false;

        next = plan->checks_edit->checks + (size_t) plan->n_steps++ * CHECKS_PER_STEP;
        for (unsigned i = 0; i < CHECKS_PER_STEP && *next; i++, next++) {
                const Check *check = plan_find(plan, &document_lists[DOCUMENT_CHECKS], *next);

                if (!check)
                        return plan_refuse_missing(plan, &check_type, *next);
                if (!change_check(plan, check))
                        return false;
        }
        plan->has_more = *next != NULL;
        return true;
}

bool plan_edit_checks(Plan *plan) {
        return plan_step(plan, edit_check) && (plan->has_more || plan_survives_outage(plan));
}

bool plan_remove_checks(Plan *plan) {
        return plan_step(plan, remove_check);
}
