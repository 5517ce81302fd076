/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/incident.h"

#include "base/limits.h"
#include "base/text.h"

#define NAMED_MAX 10

static bool is_among(const CardCheck *check, char *const *ids_or_names) {
        return strv_has(ids_or_names, check->id ?: "") || strv_has(ids_or_names, check->name ?: "");
}

static bool has_any(const Card *card, char *const *ids_or_names) {
        FOREACH (const CardCheck, check, card->checks)
                if (is_among(check, ids_or_names))
                        return true;
        return false;
}

const Card *card_of_check(const GPtrArray *cards, const char *id_or_name) {
        FOREACH (const Card, card, cards)
                if (has_any(card, (char *[]){ (char *) id_or_name, NULL }))
                        return card;
        return NULL;
}

static const char *remark_on(const CardCheck *check) {
        if (check->escalates)
                return "";
        return check->is_acknowledged ? " (acknowledged)" : " (in maintenance)";
}

static void append_check(GString *names, unsigned n_before, const CardCheck *check) {
        if (n_before < NAMED_MAX)
                g_string_append_printf(names, "%s%s%s", n_before > 0 ? ", " : "", check->name ?: "",
                                remark_on(check));
        else if (n_before == NAMED_MAX)
                g_string_append(names, " and more");
}

char *card_others_text(const Card *card, const char *check_id) {
        const GPtrArray *checks = card ? card->checks : NULL;
        g_autoptr(GString) names = g_string_new(NULL);
        unsigned n = 0;

        FOREACH (const CardCheck, check, checks)
                if (check->is_down && g_strcmp0(check->id, check_id) != 0)
                        append_check(names, n++, check);
        return n > 0 ? g_strconcat("failed with ", names->str, NULL) : NULL;
}

GPtrArray *card_escalating(const Card *card) {
        const GPtrArray *checks = card ? card->checks : NULL;
        GPtrArray *escalating = g_ptr_array_new();

        FOREACH (CardCheck, check, checks)
                if (check->escalates && check->id && check->name &&
                                escalating->len < CHANGE_AFFECTED_MAX - 1)
                        g_ptr_array_add(escalating, check);
        return escalating;
}

char *cards_left_out_text(const GPtrArray *cards, char *const *ids_or_names) {
        g_autoptr(GString) names = g_string_new(NULL);
        unsigned n = 0;

        FOREACH (const Card, card, cards) {
                if (!card->is_selected && !has_any(card, ids_or_names))
                        continue;
                FOREACH (const CardCheck, check, card->checks)
                        if (check->escalates && !check->is_behind && !is_among(check, ids_or_names))
                                append_check(names, n++, check);
        }
        if (n == 0)
                return NULL;
        return g_strdup_printf("%s failed at the same time, and %s not acknowledged.", names->str,
                        n == 1 ? "is" : "are");
}
