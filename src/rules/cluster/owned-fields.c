/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/owned-fields.h"

#include <assert.h>

#include "base/names.h"
#include "base/short-list.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "model/warning-fields.h"

constexpr unsigned NAMED_MAX = 6; /* in the warning */

/* These are void without a secret that a PUT drops. */
static const char *const login_fields[] = { "oauth_url", "oauth_client", "oauth_scope", "oauth_params",
        "login_url", "login_token", "token_header", "client_cert", nullptr };
/* The master derives these from the token and its PUT. */
static const char *const derived_fields[] = { "json_comparisons", "no_default_alerts", nullptr };
/* With these, a probe does more than to read from a target, or reaches further than the token could. */
static const char *const pinning_fields[] = { "method", "data", "send", "proxy", "via", nullptr };

static bool put_writes(const Field *field) {
        return field->flags & (FIELD_TOKEN | FIELD_SECRET) || g_strv_contains(login_fields, field->name) ||
               g_strv_contains(derived_fields, field->name);
}

void owned_fields_keep(Check *put, const Check *stored) {
        assert(put);
        assert(stored);

        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++)
                if (!put_writes(field) && !(field->flags & FIELD_INTERNAL))
                        object_copy_field(field, put, stored);
        if (!put->token) /* an empty one revokes it */
                put->token = g_strdup(stored->token);
        put->disabled_by_user = stored->disabled_by_user;
        put->disabled |= stored->disabled_by_user;
}

const Field *owned_fields_pin_target(const Check *put, const Check *stored) {
        if (object_field_equal(object_field(&check_type, "target"), put, stored))
                return nullptr;
        for (const char *const *name = pinning_fields; *name; name++)
                if (!object_field_is_empty(object_field(&check_type, *name), stored))
                        return object_field(&check_type, *name);
        return nullptr;
}

static bool has_same_request(const Check *a, const Check *b) {
        return object_field_equal(object_field(&check_type, "target"), a, b) &&
               object_field_equal(object_field(&check_type, "headers"), a, b);
}

void owned_fields_follow_user(Check *check, const Check *old) {
        const bool is_owned = text_is_set(check->owner);
        const bool has_same_owner = is_owned && old && g_strcmp0(old->owner, check->owner) == 0;
        const bool was_disabled_by_token = has_same_owner && old->disabled && !old->disabled_by_user &&
                                           !check->disabled_by_user;

        check->sent_by_token = has_same_owner && old->sent_by_token && has_same_request(old, check);
        check->disabled_by_user = is_owned && check->disabled && !was_disabled_by_token;
}

/* ---- the warning ---- */

static bool owner_has_token(const Value *value, const char *owner, const char *action) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_TOKEN, &n);

        for (size_t i = 0; i < n; i++)
                if (api_token_owns(records[i]->object, owner) &&
                                api_token_allows(records[i]->object, action))
                        return true;
        return false;
}

static bool is_undone(const Field *field, const Check *old, const Check *check, bool has_side_effects) {
        if (!put_writes(field) || object_field_equal(field, old, check))
                return false;
        if (field->offset == offsetof(Check, no_default_alerts) ||
                        field->offset == offsetof(Check, depends_on))
                return !has_side_effects;
        if (field->offset == offsetof(Check, disabled))
                return !old->disabled_by_user && !check->disabled_by_user;
        if (field->offset == offsetof(Check, token)) /* the pipeline may have chosen the old one */
                return text_is_set(old->token);
        return true;
}

static bool has_undone_field(const Check *old, const Check *check, bool has_side_effects) {
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++)
                if (is_undone(field, old, check, has_side_effects))
                        return true;
        return false;
}

/* The removal of a check changes the dependencies of others, and an alert their no_default_alerts. */
static bool may_have_side_effects(const Value *before, const Value *after) {
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_CHECK);
        while (record_walk_next(&walk))
                if (!walk.new)
                        return true;
        return value_differs(before, after, RECORD_BIT(RECORD_ALERT));
}

/* A PUT replaces all fields of a window. */
static void add_edited_windows(const Value *before, const Value *after, GPtrArray *names) {
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_WINDOW);
        while (record_walk_next(&walk)) {
                const Maintenance *old = walk.old ? walk.old->object : nullptr;
                const Maintenance *window = walk.new ? walk.new->object : nullptr;

                if (old && window && g_strcmp0(old->owner, window->owner) == 0 &&
                                owner_has_token(after, window->owner, BUS_ACTION_ON_CALL))
                        g_ptr_array_add(names, window->name);
        }
}

static void add_edited_checks(const Value *before, const Value *after, GPtrArray *names) {
        const bool has_side_effects = may_have_side_effects(before, after);
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_CHECK);
        while (record_walk_next(&walk)) {
                const Check *old = walk.old ? walk.old->object : nullptr;
                const Check *check = walk.new ? walk.new->object : nullptr;

                if (old && check && g_strcmp0(old->owner, check->owner) == 0 &&
                                owner_has_token(after, check->owner, BUS_ACTION_CONFIGURE) &&
                                has_undone_field(old, check, has_side_effects))
                        g_ptr_array_add(names, check->name);
        }
}

void owned_fields_warn(const Value *before, const Value *after, GPtrArray *warnings) {
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        g_autoptr(GString) text = g_string_new("the next PUT of a token will undo this edit of ");
        size_t n_tokens;

        (void) value_slice(after, RECORD_TOKEN, &n_tokens);
        if (n_tokens == 0)
                return;
        add_edited_checks(before, after, names);
        add_edited_windows(before, after, names);
        if (names->len == 0)
                return;

        short_list_append(text, names, NAMED_MAX);
        g_string_append(text, ". Make the change in the pipeline of the owner, or remove the owner");
        g_ptr_array_add(warnings, diagnostic_new(0, 0, WARNING_FIELD_OVERWRITTEN, g_strdup(text->str)));
}
