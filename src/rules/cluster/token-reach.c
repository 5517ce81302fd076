/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/token-reach.h"

#include <assert.h>
#include <string.h>

#include "base/names.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "cluster/page-checks.h"
#include "model/tags.h"

const ApiToken *token_named(const Value *value, const char *name) {
        size_t n;
        Record *const *records;

        assert(value);

        records = value_slice(value, RECORD_TOKEN, &n);
        for (size_t i = 0; i < n; i++) {
                const ApiToken *token = records[i]->object;

                if (g_strcmp0(token->name, name) == 0)
                        return token;
        }
        return NULL;
}

bool tags_have_alert(const Value *value, char *const *tags) {
        size_t n;
        Record *const *records;

        assert(value);

        records = value_slice(value, RECORD_ALERT, &n);
        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;

                if (!alert->disabled && !alert->customer && tags_select(alert->tags, tags))
                        return true;
        }
        return false;
}

bool token_sees_window(const Value *value, const ApiToken *token, const Maintenance *window) {
        assert(token);
        assert(window);

        for (char **entry = window->tags; entry && *entry; entry++)
                if (!api_token_covers(token, *entry))
                        return false;
        for (char **reference = window->checks; reference && *reference; reference++) {
                const Check *check = dependencies_find(value, *reference);

                if (check && !api_token_sees(token, check))
                        return false;
        }
        return token->all || !window->all;
}

bool token_reads_check(const ApiToken *token, const Check *check) {
        return api_token_owns(token, check->owner) && api_token_sees(token, check);
}

bool token_reads_window(const Value *value, const ApiToken *token, const Maintenance *window) {
        return api_token_owns(token, window->owner) && token_sees_window(value, token, window);
}

size_t token_n_checks(const Value *value, const ApiToken *token) {
        size_t n, n_owned = 0;
        Record *const *records;

        assert(value);
        assert(token);

        records = value_index(value, RECORD_CHECK, VALUE_OWNED, &n);
        for (size_t i = 0; i < n; i++)
                n_owned += api_token_owns(token, ((const Check *) records[i]->object)->owner);
        return n_owned;
}

size_t token_n_windows(const Value *value, const ApiToken *token) {
        size_t n, n_owned = 0;
        Record *const *records;

        assert(value);
        assert(token);

        records = value_slice(value, RECORD_WINDOW, &n);
        for (size_t i = 0; i < n; i++)
                n_owned += api_token_owns(token, ((const Maintenance *) records[i]->object)->owner);
        return n_owned;
}

/* ---- for clients ---- */

/* Whether some check of the token would take the default alerts. */
static bool may_take_default_alerts(const Value *value, const ApiToken *token) {
        if (token->default_alerts != DEFAULT_ALERTS_UNSET)
                return token->default_alerts == DEFAULT_ALERTS_ON;
        for (char **entry = token->tags; entry && *entry; entry++) {
                g_auto(GStrv) parts = tag_parts(*entry);

                if (!tags_have_alert(value, parts))
                        return true;
        }
        return false;
}

static char **reached_alerts(const Value *value, const ApiToken *token) {
        g_autoptr(GPtrArray) alerts = value_in_order(value, RECORD_ALERT);
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();
        g_auto(GStrv) tags = api_token_check_tags(token, /* check= */ NULL);
        const bool takes_defaults = may_take_default_alerts(value, token);

        FOREACH (const Alert, alert, alerts) {
                const bool by_tag =
                                token->all ? alert->tags && *alert->tags : tags_select(alert->tags, tags);

                if (!alert->disabled && (by_tag || (alert->is_default && takes_defaults)))
                        g_strv_builder_add(names, alert->name);
        }
        return g_strv_builder_end(names);
}

static char **reached_pages(const Value *value, const ApiToken *token) {
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();
        g_auto(GStrv) tags = api_token_check_tags(token, /* check= */ NULL);

        FOREACH (const Page, page, pages)
                if (token->all || page_selects_tags(page, tags))
                        g_strv_builder_add(names, page->name);
        return g_strv_builder_end(names);
}

static TokenInfo *info_of(const Value *value, const ApiToken *token, usec_t now) {
        TokenInfo *info = token_info_copy(&(TokenInfo){ .token = *token });

        g_clear_pointer(&info->token.id, g_free);
        info->ended = api_token_has_ended(token, now);
        if (api_token_allows(token, BUS_ACTION_CONFIGURE))
                info->alerts = reached_alerts(value, token);
        info->pages = reached_pages(value, token);
        info->checks = token_n_checks(value, token);
        info->windows = token_n_windows(value, token);
        return info;
}

static int compare_names(const void *a, const void *b) {
        return strcmp((*(TokenInfo *const *) a)->token.name, (*(TokenInfo *const *) b)->token.name);
}

GPtrArray *tokens_list(const Value *value, usec_t now) {
        GPtrArray *list = object_list_new(&token_info_type);
        size_t n;
        Record *const *records;

        assert(value);

        records = value_slice(value, RECORD_TOKEN, &n);
        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(list, info_of(value, records[i]->object, now));
        g_ptr_array_sort(list, compare_names);
        return list;
}
