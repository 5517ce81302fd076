/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds unknown names and cycles in depends_on and via. The search has its own stack, because a chain
 * can be as long as the list of checks. */

#include <errno.h>

#include "config/validate.h"
#include "model/path.h"

#define CYCLE_SHOWN_MAX 4

typedef struct Visit {
        const Check *check;
        unsigned next; /* as for check_dependency_at() */
        struct Visit *from;
        enum { UNSEEN, ON_PATH, FINISHED } state;
} Visit;

/* `last` depends on `first`, which is on the path to `last`. */
static char *cycle_text(const Visit *first, const Visit *last) {
        g_autoptr(GString) path = g_string_new(first->check->name);
        unsigned n = 0;

        for (const Visit *visit = last; visit != first && n++ < CYCLE_SHOWN_MAX; visit = visit->from) {
                g_string_prepend(path, " -> ");
                g_string_prepend(path, n == CYCLE_SHOWN_MAX ? "…" : visit->check->name ?: "");
        }
        return g_strdup_printf("%s -> %s is a cycle; remove one of these dependencies",
                        first->check->name ?: "", path->str);
}

/* Whether the reference that the visit has followed last is its `via`. */
static bool is_at_path(const Visit *visit) {
        return visit->next == 1 && check_has_path(visit->check);
}

/* Why the visit's last reference is wrong, or NULL. other: what that names. */
static char *find_problem(const Visit *visit, const char *name, const Visit *other) {
        const char *obstacle = other && is_at_path(visit) ? path_obstacle(other->check) : NULL;

        if (!other)
                return g_strdup_printf(is_at_path(visit) ? "there is no check \"%s\"; add it first"
                                                         : NO_SUCH_CHECK_FORMAT,
                                name);
        if (other->state == ON_PATH)
                return cycle_text(other, visit);
        if (!obstacle)
                return NULL;
        return g_strdup_printf("check \"%s\" cannot test a line, because %s", name, obstacle);
}

/* Returns the check that has a problem, or NULL. */
static const Visit *search(GHashTable *known, Visit *visit, char **reterr_text) {
        while (visit) {
                const char *name = check_dependency_at(visit->check, visit->next);
                Visit *other;

                visit->state = name ? ON_PATH : FINISHED;
                if (!name) {
                        visit = visit->from;
                        continue;
                }
                visit->next++;
                other = g_hash_table_lookup(known, name);
                *reterr_text = find_problem(visit, name, other);
                if (!other || *reterr_text)
                        return visit;
                if (other->state == UNSEEN) {
                        other->from = visit;
                        visit = other;
                }
        }
        return NULL;
}

int dependencies_validate(
                const GPtrArray *checks, unsigned n_first, WrongDependency *reterr, char **reterr_text) {
        g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
        g_autofree Visit *visits = g_new(Visit, list_length(checks));

        for (unsigned i = 0; i < list_length(checks); i++) {
                const Check *check = g_ptr_array_index(checks, i);

                visits[i] = (Visit){ .check = check };
                (void) g_hash_table_insert(known, check->id, &visits[i]);
                (void) g_hash_table_insert(known, check->name ?: check->id, &visits[i]);
        }
        for (unsigned i = 0; i < n_first; i++) {
                const Visit *wrong =
                                visits[i].state == UNSEEN ? search(known, &visits[i], reterr_text) : NULL;

                if (wrong) {
                        *reterr = (WrongDependency){ .index = (unsigned) (wrong - visits),
                                .field = is_at_path(wrong) ? "via" : "depends_on" };
                        return -EINVAL;
                }
        }
        return 0;
}
