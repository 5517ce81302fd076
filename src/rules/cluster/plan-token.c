/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scope of a token. The master judges it on its newest value, because the node that took the call may
 * lag. That node has judged only the right to call the method.
 *
 * The request is judged first, so that no error of a planner can tell of what the token does not see. Then
 * each old and new record of the delta is judged, whichever planner has made it. */

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "cluster/page-checks.h"
#include "cluster/plan.h"
#include "cluster/token-reach.h"
#include "config/host.h"
#include "config/secrets.h"
#include "model/credential.h"
#include "model/tags.h"
#include "wire/codec.h"

/* field: of the request, or NULL */
G_GNUC_PRINTF(3, 4) static bool forbid(Plan *plan, const char *field, const char *format, ...) {
        g_autofree char *text = NULL;
        va_list args;

        va_start(args, format);
        text = g_strdup_vprintf(format, args);
        va_end(args);
        (void) plan_refuse(plan, CHANGE_FORBIDDEN, "%s", text);
        return plan_blame(plan, field, /* remedy_consumed= */ NULL);
}

/* ---- rules for several kinds of objects ---- */

static bool owns(Plan *plan, const ObjectType *type, const void *stored) {
        const char *owner = *FIELD_AT(char *const, object_field(type, "owner"), stored);

        if (api_token_owns(plan->token, owner))
                return true;
        /* The target may be an ID, and the token must not learn its name. */
        (void) plan_refuse(plan, CHANGE_EXISTS, "The %s \"%s\" does not belong to the owner of this token.",
                        type->name, plan->change->target ?: "");
        return plan_blame(plan, "name", /* remedy_consumed= */ NULL);
}

static bool forbid_tag(Plan *plan, const char *tag) {
        /* An alert for "shop" would not apply to a check with the single tag "shop+staging". */
        if (strv_has(plan->token->tags, tag))
                return forbid(plan, "tags", "Give the check each part of \"%s\" as a separate tag.", tag);
        for (char **entry = plan->token->tags; *entry; entry++) {
                g_auto(GStrv) parts = tag_parts(*entry);

                if (strv_has(parts, tag))
                        return forbid(plan, "tags", "This token has \"%s\" only as a part of \"%s\".", tag,
                                        *entry);
        }
        return forbid(plan, "tags", "\"%s\" is not a tag of this token.", tag);
}

/* Tags page people and publish checks, so a single foreign one is too many. */
static bool has_only_own_tags(Plan *plan, const Check *check) {
        g_auto(GStrv) own = api_token_check_tags(plan->token, check);

        for (char **tag = check->tags; !plan->token->all && tag && *tag; tag++)
                if (!strv_has(own, *tag))
                        return forbid_tag(plan, *tag);
        return true;
}

/* "eu+us" also selects a check with this very tag, which a token for "eu" does not see. */
static bool is_foreign_tag(const Plan *plan, const char *entry) {
        size_t n;
        Record *const *records = value_index(plan->value, RECORD_CHECK, VALUE_WITH_TAGS, &n);

        if (plan->token->all || strv_has(plan->token->tags, entry))
                return false;
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (strv_has(check->tags, entry) && !api_token_sees(plan->token, check))
                        return true;
        }
        return false;
}

static bool selects_only_seen(Plan *plan, char *const *entries) {
        for (; entries && *entries; entries++)
                if (!api_token_covers(plan->token, *entries) || is_foreign_tag(plan, *entries))
                        return forbid_tag(plan, *entries);
        return true;
}

/* A check that the token does not see gets the same answer as an absent one. A planner may look an ID or a
 * name up first, so both must be seen. */
static bool sees_each(Plan *plan, const char *field, char *const *references) {
        for (; references && *references; references++) {
                const Check *by_id = value_check(plan->value, *references);
                const Check *by_name = dependencies_find(plan->value, *references);
                g_autofree char *problem = NULL;

                if (by_id && by_name && api_token_sees(plan->token, by_id) &&
                                api_token_sees(plan->token, by_name))
                        continue;
                problem = g_strdup_printf("there is no check \"%s\"", *references);
                return plan_refuse_field(plan, field, problem);
        }
        return true;
}

static bool may_select(Plan *plan, bool all, char *const *tags, char *const *checks) {
        if (all && !plan->token->all)
                return forbid(plan, "all", "This token sees only the checks with its tags.");
        return selects_only_seen(plan, tags) && sees_each(plan, "checks", checks);
}

static bool ends_in_time(Plan *plan, usec_t end) {
        return end <= usec_add(plan->change->asked_at, TOKEN_WINDOW_MAX_USEC) ||
               forbid(plan, "duration", "A token can silence checks for at most %d hours.",
                               (int) (TOKEN_WINDOW_MAX_USEC / USEC_PER_HOUR));
}

/* ---- the request ---- */

static bool may_set(Plan *plan, const Field *field, const void *object) {
        const char *secret;

        if (object_field_is_empty(field, object))
                return true;
        if (!(field->flags & FIELD_TOKEN))
                return forbid(plan, field->name, "A token cannot set \"%s\".", field->name);
        if (!(field->flags & FIELD_SECRET))
                return true;

        secret = *FIELD_AT(char *const, field, object);
        if (credential_of(secret) || secret_is_mark(secret))
                return forbid(plan, field->name,
                                "A token cannot use a stored secret. Send the secret itself.");
        return true;
}

static bool may_set_all(Plan *plan, const ObjectType *type, const void *object) {
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (!may_set(plan, field, object))
                        return false;
        return true;
}

/* Either would lead the probe from an allowed host to another site. */
static bool stays_at_target(Plan *plan, const Check *check, const bool *named) {
        const bool names_follow = named[object_field(&check_type, "follow") - check_type.fields];

        if (api_token_may_probe_any(plan->token))
                return true;
        if (names_follow && check->follow == FOLLOW_ON)
                return forbid(plan, "follow", "Only a token for any target can follow redirects.");
        for (char **header = check->headers; header && *header; header++)
                if (g_ascii_strncasecmp(*header, "host:", strlen("host:")) == 0)
                        return forbid(plan, "headers",
                                        "Only a token for any target can set the header Host.");
        return true;
}

static bool admits_check(Plan *plan, const Check *check, const bool *named) {
        if (!g_strv_contains(api_token_kinds, check_type_name(check))) {
                g_autofree char *kinds = g_strjoinv(", ", (char **) api_token_kinds);

                return forbid(plan, "type", "A token can add only these types of checks: %s.", kinds);
        }
        return may_set_all(plan, &check_type, check) && stays_at_target(plan, check, named) &&
               sees_each(plan, "depends_on", check->depends_on);
}

static bool admits_window(Plan *plan, const Maintenance *window) {
        return may_set_all(plan, &maintenance_type, window) &&
               may_select(plan, window->all, window->tags, window->checks);
}

static bool admits_body(Plan *plan, const ObjectType *type) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;
        void *object = object_new(type);
        bool named[FIELDS_MAX], admitted;

        if (codec_update_input(type, body, strlen(body), object, named, &diagnostic, &error) < 0)
                admitted = plan_refuse_undecodable(plan, diagnostic, error);
        else if (type == &check_type)
                admitted = admits_check(plan, object, named);
        else
                admitted = admits_window(plan, object);
        (void) object_free(type, object);
        return admitted;
}

/* Another token of the owner may have put it, with other tags or rights. */
static bool may_change_window(Plan *plan, const Maintenance *stored) {
        if (!token_sees_window(plan->value, plan->token, stored))
                return forbid(plan, "name", "The window covers checks that this token does not see.");
        if (text_is_set(stored->announce) && !api_token_allows(plan->token, BUS_ACTION_ANNOUNCE))
                return forbid(plan, "name",
                                "The window is announced, so the token needs the right announce.");
        return true;
}

static bool admits_object(Plan *plan) {
        const DocumentList *list = document_list_of(plan->change->object_kind);
        const void *stored;

        if (!list || (list->type != &check_type && list->type != &maintenance_type))
                return forbid(plan, /* field= */ NULL, "A token can change only checks and windows.");
        stored = plan_find(plan, list, plan->change->target);
        if (stored && !owns(plan, list->type, stored))
                return false;
        if (stored && list->type == &maintenance_type && !may_change_window(plan, stored))
                return false;
        return plan->change->kind == CHANGE_REMOVE || admits_body(plan, list->type);
}

/* The selection counts, and not what is down. Otherwise the answer would tell the state of foreign
 * checks. */
static bool admits_acknowledgement(Plan *plan) {
        _cleanup_(acknowledgement_freep) Acknowledgement *request = NULL;
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;

        if (codec_decode(&acknowledgement_type, body, strlen(body), (void **) &request, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        return may_select(plan, request->all, request->tags, request->checks) &&
               ends_in_time(plan, request->until);
}

bool plan_token_admits_request(Plan *plan) {
        assert(plan);

        plan->token = value_object(plan->value, RECORD_TOKEN, plan->change->token);
        if (!plan->token || api_token_has_ended(plan->token, plan->change->asked_at))
                return forbid(plan, /* field= */ NULL, "The token has ended or was removed.");
        plan->answer->token = g_strdup(plan->token->name);

        switch (plan->change->kind) {
        case CHANGE_PUT:
        case CHANGE_REMOVE:
                return admits_object(plan);
        case CHANGE_ACKNOWLEDGE:
                return admits_acknowledgement(plan);
        default:
                return forbid(plan, /* field= */ NULL, "A token cannot make this change.");
        }
}

/* ---- the delta ---- */

static bool may_publish(Plan *plan, const Check *check) {
        size_t n;
        Record *const *pages = value_slice(plan->value, RECORD_PAGE, &n);

        if (api_token_allows(plan->token, BUS_ACTION_ANNOUNCE))
                return true;
        for (size_t i = 0; i < n; i++)
                if (page_selects_check(pages[i]->object, check))
                        return forbid(plan, /* field= */ NULL,
                                        "A status page shows this check, so the token needs the right "
                                        "announce.");
        return true;
}

static bool may_probe(Plan *plan, const Check *check) {
        g_autofree char *host = check_target_host(check);

        if (check->type != CHECK_BEAT && !api_token_may_probe(plan->token, host))
                return forbid(plan, "target", "The host is not among the targets of this token.");
        if (check_interval(check) < TOKEN_INTERVAL_MIN_USEC)
                return forbid(plan, "interval", "The checks of a token need an interval of at least %ds.",
                                (int) (TOKEN_INTERVAL_MIN_USEC / USEC_PER_SEC));
        return true;
}

/* Each owner has a quota, but many owners together could fill the cluster. */
static bool leaves_room(Plan *plan, RecordKind kind, size_t max, const char *plural) {
        size_t n;

        (void) value_slice(plan->value, kind, &n);
        return n < max ||
               plan_refuse(plan, CHANGE_REFUSED,
                               "The cluster has %zu %s, and keeps the rest of its room for people.", n,
                               plural);
}

/* old or new may be NULL, here and below. */
static bool judge_check(Plan *plan, const Check *old, const Check *new) {
        if (old && !(owns(plan, &check_type, old) && has_only_own_tags(plan, old) && may_publish(plan, old)))
                return false;
        if (!new)
                return true;
        if (!has_only_own_tags(plan, new))
                return false;
        if (!api_token_sees(plan->token, new))
                return forbid(plan, "tags", "The check needs at least one tag of this token.");
        if (!old && token_n_checks(plan->value, plan->token) >= OWNER_CHECKS_MAX)
                return forbid(plan, /* field= */ NULL, "The owner of this token already has %d checks.",
                                OWNER_CHECKS_MAX);
        return may_publish(plan, new) && may_probe(plan, new) &&
               (old || leaves_room(plan, RECORD_CHECK, CHECKS_MAX - CHECKS_RESERVED, "checks"));
}

/* A window on a node also covers the checks that run there, whatever their tags: cluster/hosts.h. */
static bool spares_nodes(Plan *plan, const Maintenance *window) {
        size_t n;
        Record *const *records = value_index(plan->value, RECORD_CHECK, VALUE_NODE_CHECKS, &n);

        for (size_t i = 0; i < n && !plan->token->all; i++) {
                const Check *node = records[i]->object;
                const bool is_named =
                                strv_has(window->checks, node->name) || strv_has(window->checks, node->id);

                if (is_named || tags_select(window->tags, node->tags))
                        return forbid(plan, is_named ? "checks" : "tags",
                                        "The window would cover a node, and with it the checks of others.");
        }
        return true;
}

static bool judge_window(Plan *plan, const Maintenance *old, const Maintenance *new) {
        if (old && !owns(plan, &maintenance_type, old))
                return false;
        if (!new)
                return true;
        if (!old && token_n_windows(plan->value, plan->token) >= OWNER_WINDOWS_MAX)
                return forbid(plan, /* field= */ NULL, "The owner of this token already has %d windows.",
                                OWNER_WINDOWS_MAX);
        return spares_nodes(plan, new) &&
               ends_in_time(plan, usec_add(new->start, maintenance_duration(new))) &&
               (old || leaves_room(plan, RECORD_WINDOW, WINDOWS_MAX - WINDOWS_RESERVED, "windows"));
}

static bool sees_check(const Plan *plan, const char *check_id) {
        const Check *check = value_object(plan->value, RECORD_CHECK, check_id);

        return check && api_token_sees(plan->token, check);
}

static bool judge_op(Plan *plan, const DeltaOp *op) {
        const void *old = value_object(plan->value, op->kind, op->id);
        const void *new = op->record ? op->record->object : NULL;

        if (op->kind == RECORD_CHECK)
                return judge_check(plan, old, new);
        if (op->kind == RECORD_WINDOW)
                return judge_window(plan, old, new);

        /* A removed check takes its state along, and an acknowledgement changes the other two kinds. */
        if (op->kind == RECORD_STATUS && !new && g_strcmp0(op->id, plan->answer->object_id) == 0)
                return true;
        if (op->kind == RECORD_INCIDENT && new &&
                        sees_check(plan, ((const Incident *) new)->transition->check->id))
                return true;
        if (op->kind == RECORD_BEAT && sees_check(plan, op->id))
                return true;
        return forbid(plan, /* field= */ NULL, "A token cannot make this change.");
}

bool plan_token_admits_delta(Plan *plan) {
        assert(plan->token);

        FOREACH (const DeltaOp, op, plan->delta->ops)
                if (!judge_op(plan, op))
                        return false;
        return true;
}
