/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/wait-selection.h"

#include <assert.h>
#include <stdarg.h>

#include "cluster/token-reach.h"
#include "model/tags.h"

typedef struct Selection {
        const Value *value;
        const ApiToken *token;
        GHashTable *chosen; /* of Check */
        GPtrArray *checks;  /* the same, in order */
        WaitRefusal *refusal;
} Selection;

G_GNUC_PRINTF(4, 5)
static bool refuse(const Selection *selection, ChangeOutcome outcome, const char *field, const char *format,
                ...) {
        va_list args;

        va_start(args, format);
        *selection->refusal = (WaitRefusal){ outcome, field, g_strdup_vprintf(format, args) };
        va_end(args);
        return false;
}

static void choose(const Selection *selection, const Check *check) {
        if (g_hash_table_add(selection->chosen, (Check *) check))
                g_ptr_array_add(selection->checks, (Check *) check);
}

/* A check that the caller does not see counts as absent. */
static bool select_name(const Selection *selection, const char *name) {
        const Check *check = value_check(selection->value, name);

        if (!check || !api_token_sees(selection->token, check)) {
                /* A user may pass a URL with a password instead of a name. */
                g_autofree char *shown = check_target_masked(&(Check){ .target = (char *) name });

                return refuse(selection, CHANGE_NOT_FOUND, "checks", "No check named \"%.128s\".", shown);
        }
        if (!check_has_probe(check))
                return refuse(selection, CHANGE_REFUSED, "checks", "The %s check \"%s\" has no probe.",
                                check_type_name(check), check->name);
        if (check->disabled)
                return refuse(selection, CHANGE_REFUSED, "checks",
                                "The check \"%s\" is disabled. Enable it first.", check->name);
        choose(selection, check);
        return true;
}

/* The pipeline has put this check, and believes that its wait probes it. */
static bool is_disabled_for_owner(const ApiToken *token, const Check *check) {
        return token && check->disabled_by_user && token_reads_check(token, check);
}

/* Each tag must match, because a typing mistake must not look healthy. A tag beyond the token is refused
 * even if only seen checks have it. Otherwise the answer would tell whether others exist. */
static bool select_tag(const Selection *selection, const char *tag) {
        size_t n;
        Record *const *records = value_slice(selection->value, RECORD_CHECK, &n);
        bool is_used = false, is_wider = selection->token && !api_token_covers(selection->token, tag);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!tag_selects(tag, check->tags) || !check_has_probe(check))
                        continue;
                if (is_disabled_for_owner(selection->token, check))
                        return refuse(selection, CHANGE_REFUSED, "tags",
                                        "An operator has disabled the check \"%s\", so it cannot be "
                                        "awaited.",
                                        check->name);
                if (check->disabled)
                        continue;
                if (api_token_sees(selection->token, check)) {
                        choose(selection, check);
                        is_used = true;
                } else
                        is_wider = true;
        }
        if (!is_used)
                return refuse(selection, CHANGE_NOT_FOUND, "tags",
                                "No enabled check with a probe has the tag \"%.128s\".", tag);
        if (is_wider)
                return refuse(selection, CHANGE_FORBIDDEN, "tags",
                                "The tag \"%.128s\" selects more than this token sees.", tag);
        return true;
}

static bool select_all(const Selection *selection, const WaitRequest *request) {
        for (char *const *name = request->checks; name && *name; name++)
                if (!select_name(selection, *name))
                        return false;
        for (char *const *tag = request->tags; tag && *tag; tag++)
                if (!select_tag(selection, *tag))
                        return false;
        return selection->checks->len > 0 ||
               refuse(selection, CHANGE_INVALID, "checks", "Select checks by name or by tag.");
}

GPtrArray *wait_select(
                const Value *value, const ApiToken *token, const WaitRequest *request, WaitRefusal *reterr) {
        g_autoptr(GHashTable) chosen = g_hash_table_new(nullptr, nullptr);
        g_autoptr(GPtrArray) checks = g_ptr_array_new();

        assert(value);
        assert(request);
        assert(reterr);

        if (!select_all(&(Selection){ value, token, chosen, checks, reterr }, request))
                return nullptr;
        return TAKE_PTR(checks);
}
