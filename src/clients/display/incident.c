/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/incident.h"

#include "base/limits.h"
#include "base/text.h"
#include "model/findings.h"

#define NAMED_MAX 10
#define SERVERS_NAMED_MAX 3 /* before one finding */

static bool is_among(const CardCheck *check, char *const *ids_or_names) {
        return strv_has(ids_or_names, check->id ?: "") || strv_has(ids_or_names, check->name ?: "");
}

static bool has_any(const Card *card, char *const *ids_or_names) {
        FOREACH (const CardCheck, check, card->checks)
                if (is_among(check, ids_or_names))
                        return true;
        return false;
}

const CardCheck *card_find_check(const Card *card, const char *id_or_name) {
        const GPtrArray *checks = card ? card->checks : NULL;

        FOREACH (const CardCheck, check, checks)
                if (is_among(check, (char *[]){ (char *) id_or_name, NULL }))
                        return check;
        return NULL;
}

const Card *card_of_check(const GPtrArray *cards, const char *id_or_name) {
        FOREACH (const Card, card, cards)
                if (card_find_check(card, id_or_name))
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
        bool failed_together = true;
        unsigned n = 0;

        FOREACH (const Card, card, cards) {
                const bool is_own = card->is_selected || has_any(card, ids_or_names);

                /* a forgotten trifle wakes no further level */
                if (!is_own && !text_is_set(card->next_alert))
                        continue;
                FOREACH (const CardCheck, check, card->checks)
                        if (check->escalates && !check->is_behind && !is_among(check, ids_or_names)) {
                                append_check(names, n++, check);
                                failed_together &= is_own;
                        }
        }
        if (n == 0)
                return NULL;
        return g_strdup_printf("%s failed %s, and %s not acknowledged.", names->str,
                        failed_together ? "at the same time" : "too", n == 1 ? "is" : "are");
}

/* ---- findings ---- */

/* The texts are borrowed. */
typedef struct SharedFinding {
        ListedFinding finding; /* with the newest date; acknowledged if it is so on all servers */
        const char *servers[SERVERS_NAMED_MAX + 1];
        unsigned n_servers;
} SharedFinding;

static void share(
                GHashTable *by_text, GPtrArray *all, const CardCheck *server, const ListedFinding *finding) {
        SharedFinding *shared = g_hash_table_lookup(by_text, finding->text);

        if (!shared) {
                shared = g_new0(SharedFinding, 1);
                shared->finding = *finding;
                g_ptr_array_add(all, shared);
                (void) g_hash_table_insert(by_text, finding->text, shared);
        }
        shared->finding.since = MAX(shared->finding.since, finding->since);
        shared->finding.is_acknowledged &= finding->is_acknowledged;
        if (shared->n_servers < SERVERS_NAMED_MAX)
                shared->servers[shared->n_servers] = server->name;
        shared->n_servers++;
}

static int compare_shared(const void *a, const void *b) {
        const ListedFinding *x = &(*(SharedFinding *const *) a)->finding;
        const ListedFinding *y = &(*(SharedFinding *const *) b)->finding;

        if (x->is_acknowledged != y->is_acknowledged)
                return x->is_acknowledged ? 1 : -1;
        return (x->since < y->since) - (x->since > y->since);
}

/* A silence is worse than any finding, so it counts as the newest. */
static GPtrArray *list_shared(const GPtrArray *checks) {
        g_autoptr(GHashTable) by_text = g_hash_table_new(g_str_hash, g_str_equal);
        GPtrArray *all = g_ptr_array_new_with_free_func(g_free);

        FOREACH (const CardCheck, check, checks) {
                const ListedFinding silence = { (char *) outage_word(OUTAGE_SILENT), USEC_INFINITY,
                        check->is_acknowledged };

                if (check->is_silent)
                        share(by_text, all, check, &silence);
                FOREACH (const ListedFinding, finding, check->findings)
                        share(by_text, all, check, finding);
        }
        g_ptr_array_sort(all, compare_shared);
        return all;
}

static char *shared_text(const SharedFinding *shared) {
        g_autofree char *names = g_strjoinv(", ", (char **) shared->servers);
        GString *text = g_string_new(names);

        if (shared->n_servers > SERVERS_NAMED_MAX)
                g_string_append_printf(text, " and %u more", shared->n_servers - SERVERS_NAMED_MAX);
        g_string_append_printf(text, ": %s%s", shared->finding.text,
                        shared->finding.is_acknowledged ? " (acknowledged)" : "");
        return g_string_free(text, /* free_segment= */ FALSE);
}

char **card_findings_lines(const GPtrArray *checks, unsigned max) {
        g_autoptr(GPtrArray) all = list_shared(checks);
        const unsigned n = MIN(all->len, max), n_rest = all->len - n;
        char **lines = g_new0(char *, n + 2);

        for (unsigned i = 0; i < n; i++)
                lines[i] = shared_text(all->pdata[i]);
        if (n_rest > 0)
                lines[n] = g_strdup_printf("and %u more finding%s", n_rest, n_rest == 1 ? "" : "s");
        return lines;
}
