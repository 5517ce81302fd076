/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/token-names.h"

#include <assert.h>

#include "base/short-list.h"
#include "base/text.h"
#include "ctl/output.h"
#include "model/api-token.h"

#define NAMES_SHOWN_MAX 10

char **token_names_read(Context *context) {
        _cleanup_(client_error_done) ClientError ignored = {};
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();
        g_autoptr(GPtrArray) tokens = NULL;

        assert(context->client);

        (void) client_read(context->client, "ListTokens", &tokens, &ignored);
        FOREACH (const TokenInfo, info, tokens)
                if (!info->ended)
                        g_strv_builder_add(names, info->token.name);
        return g_strv_builder_end(names);
}

void token_names_warn_missing(Context *context, char *const *names) {
        g_autoptr(GPtrArray) missing = g_ptr_array_new();
        g_autoptr(GString) list = g_string_new(NULL);
        g_auto(GStrv) present = NULL;

        assert(context);

        if (!names || !*names)
                return;
        present = token_names_read(context);
        for (; *names; names++)
                if (!strv_has(present, *names))
                        g_ptr_array_add(missing, *names);
        if (missing->len == 0)
                return;

        short_list_append(list, missing, NAMES_SHOWN_MAX);
        warn("A backup has no tokens of the HTTP API, so these are not restored: %s. Their pipelines need "
             "new ones%s.",
                        list->str, shell_only(", from \"quctl token add\""));
}
