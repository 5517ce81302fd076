/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/kept-tokens.h"

#include "base/list.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "model/document-list.h"
#include "model/remedy.h"

#define NAMES_SHOWN_MAX 10

/* Deleting the line looks like a way to revoke the token, so the user must learn that it is not. */
static Diagnostic *warn_of(const GPtrArray *checks) {
        const Check *first = checks->pdata[0];
        Remedy *remedy = remedy_of_edit(
                        REMEDY_EDIT_CHECK, checks->len == 1 ? first->name : NULL, "token", "");
        g_autofree char *command = remedy_to_command(remedy);
        g_autofree char *advice = g_strdup_printf("to remove it, write token: \"\" or run \"%s\"; to keep "
                                                  "it without this warning, write token: {kept: true}",
                        command);
        g_autoptr(GString) fact = g_string_new(checks->len == 1 ? "check " : "checks ");

        for (unsigned i = 0; i < MIN(checks->len, NAMES_SHOWN_MAX); i++)
                g_string_append_printf(
                                fact, "%s%s", i > 0 ? ", " : "", ((const Check *) checks->pdata[i])->name);
        if (checks->len > NAMES_SHOWN_MAX)
                g_string_append_printf(fact, " and %u more", checks->len - NAMES_SHOWN_MAX);
        g_string_append(fact, ": the omitted token stays valid");
        return diagnostic_new_advised(/* field= */ NULL, fact->str, advice, remedy);
}

void tokens_keep_omitted(
                Document *edited, const Document *base, const Document *current, GPtrArray *warnings) {
        g_autoptr(GHashTable) in_base = document_list_index(&document_lists[DOCUMENT_CHECKS], base);
        g_autoptr(GHashTable) in_current = document_list_index(&document_lists[DOCUMENT_CHECKS], current);
        g_autoptr(GPtrArray) kept = g_ptr_array_new();

        FOREACH (Check, check, edited->checks) {
                const Check *old = g_hash_table_lookup(in_base, check->id ?: "");
                Check *now = g_hash_table_lookup(in_current, check->id ?: "");

                if (check->type != CHECK_BEAT || check->token)
                        continue;
                if (old) /* the merge keeps a token that was changed since */
                        object_copy_field(object_field(&check_type, "token"), check, old);
                if (now && text_is_set(now->token))
                        g_ptr_array_add(kept, now);
        }
        if (warnings && kept->len > 0)
                g_ptr_array_add(warnings, warn_of(kept));
}
