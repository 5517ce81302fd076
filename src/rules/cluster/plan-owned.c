/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the master adds to the checks and windows of owners. plan-token.c judges what a token may ask for. */

#include <assert.h>

#include "base/names.h"
#include "base/text.h"
#include "cluster/owned-fields.h"
#include "cluster/plan.h"
#include "cluster/token-reach.h"

static bool can_record_writers(const Plan *plan) {
        return value_level(plan->value) >= LEVEL_2_1;
}

/* ---- the change of a token ---- */

char **plan_token_scope(const Plan *plan) {
        return plan->token && can_record_writers(plan) ? g_strdupv(plan->token->tags) : nullptr;
}

static void complete_check(const Plan *plan, Check *check) {
        const ApiToken *token = plan->token;

        if (token->default_alerts == DEFAULT_ALERTS_UNSET)
                check->no_default_alerts = tags_have_alert(plan->value, check->tags);
        else
                check->no_default_alerts = token->default_alerts == DEFAULT_ALERTS_OFF;
        if (check->type == CHECK_HTTP && !api_token_may_probe_any(token))
                check->follow = FOLLOW_OFF;
        check->sent_by_token = can_record_writers(plan);
}

void plan_token_completes(const Plan *plan, const ObjectType *type, void *object) {
        char **owner;

        assert(plan->token);
        assert(type == &check_type || type == &maintenance_type);

        owner = FIELD_AT(char *, object_field(type, "owner"), object);
        g_free(*owner);
        *owner = g_strdup(plan->token->owner);
        if (type == &check_type)
                complete_check(plan, object);
        else
                ((Maintenance *) object)->scope = plan_token_scope(plan);
}

bool plan_token_keeps_others(Plan *plan, Check *put, const Check *stored) {
        const Field *pin = owned_fields_pin_target(put, stored);

        if (pin) {
                (void) plan_refuse(plan, CHANGE_FORBIDDEN,
                                "An operator has set \"%s\", so a token cannot change the target.",
                                pin->name);
                return plan_blame(plan, "target", /* remedy_consumed= */ nullptr);
        }
        owned_fields_keep(put, stored);
        return true;
}

bool plan_token_claims(const Plan *plan, const ObjectType *type, const void *stored, const void *put) {
        const Check *old = stored, *check = put;

        if (type != &check_type)
                return false;
        if (plan->token)
                return check->sent_by_token != old->sent_by_token;
        return check->disabled_by_user && !old->disabled_by_user;
}

/* ---- the changes of users ---- */

void plan_token_notes_disabling(const Plan *plan, Check *check, const bool *named) {
        if (named[object_field(&check_type, "disabled") - check_type.fields] && can_record_writers(plan))
                check->disabled_by_user = check->disabled && text_is_set(check->owner);
}

void plan_token_follows_users(Plan *plan) {
        g_autoptr(GPtrArray) marked = g_ptr_array_new();

        if (plan->token || !can_record_writers(plan))
                return;
        FOREACH (const DeltaOp, op, plan->delta->ops) {
                const Check *check = op->kind == RECORD_CHECK && op->record ? op->record->object : nullptr;
                Check copy;

                if (!check)
                        continue;
                copy = *check;
                owned_fields_follow_user(&copy, value_object(plan->value, RECORD_CHECK, op->id));
                if (copy.sent_by_token != check->sent_by_token ||
                                copy.disabled_by_user != check->disabled_by_user)
                        g_ptr_array_add(marked, check_copy(&copy));
        }
        FOREACH (Check, check, marked)
                delta_put_object(plan->delta, RECORD_CHECK, check);
}

static bool changes_alerts(const Delta *delta) {
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_ALERT)
                        return true;
        return false;
}

/* Whether tokens write the owner's checks, and the user has chosen the default alerts for none of them. */
static bool leaves_default_alerts_open(const Value *value, const char *owner) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_TOKEN, &n);
        bool has_token = false;

        for (size_t i = 0; i < n; i++) {
                const ApiToken *token = records[i]->object;

                if (!api_token_owns(token, owner) || !api_token_allows(token, BUS_ACTION_CONFIGURE))
                        continue;
                if (token->default_alerts != DEFAULT_ALERTS_UNSET)
                        return false;
                has_token = true;
        }
        return has_token;
}

/* A preview gave up the default alerts for the alert with its tag. If that one is removed, disabled or loses
 * the tag, the preview would fail unheard until its next PUT. */
void plan_token_follows_alerts(Plan *plan) {
        _cleanup_(value_unrefp) Value *after = nullptr;
        Record *const *records;
        size_t n;

        assert(plan);

        (void) value_slice(plan->value, RECORD_TOKEN, &n);
        if (n == 0 || !changes_alerts(plan->delta))
                return;

        after = value_apply(plan->value, plan->delta);
        records = value_index(after, RECORD_CHECK, VALUE_OWNED, &n);
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;
                bool has_alert;
                Check *copy;

                if (!leaves_default_alerts_open(after, check->owner))
                        continue;
                has_alert = tags_have_alert(after, check->tags);
                if (has_alert == check->no_default_alerts ||
                                has_alert == tags_have_alert(plan->value, check->tags))
                        continue;

                copy = check_copy(check);
                copy->no_default_alerts = has_alert;
                copy->revision = plan->meta->version;
                delta_put_object(plan->delta, RECORD_CHECK, copy);
        }
}
