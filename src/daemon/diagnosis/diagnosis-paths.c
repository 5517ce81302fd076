/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What "quctl doctor" finds about lines that work, but not from each node. That is no outage, so no alert
 * learns of it. But the next dead tunnel or node would leave an office unmonitored. */

#include <assert.h>

#include "base/list.h"
#include "cluster/paths.h"
#include "diagnosis/diagnosis.h"
#include "diagnosis/finding.h"
#include "model/remedy.h"

constexpr unsigned NAMED_MAX = 10;

/* A node that has never reached the path has no vote, and is not named, because that may be intended. The
 * caller frees. */
static char *nodes_without_line(const Value *value, const CheckView *view) {
        GString *names = g_string_new(nullptr);

        FOREACH (const Vote, vote, view->votes)
                if (vote->observation && vote->observation->result != OBSERVATION_OK)
                        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "",
                                        value_node_name(value, vote->node_id));
        return g_string_free(names, /* free_segment= */ names->len == 0);
}

static void report(const Check *path, const char *nodes, GPtrArray *findings) {
        _cleanup_(remedy_freep) Remedy *remedy = remedy_of(REMEDY_EXPLAIN_CHECK, path->name);
        g_autofree char *command = remedy_to_command(remedy);
        g_autofree char *advice =
                        g_strdup_printf("check the tunnel or route there, and run \"%s\"", command);

        finding_add(findings, "lines", GRADE_WARN, advice, "%s is up, but does not answer from %s",
                        path->name, nodes);
        finding_offer(findings, remedy);
}

void diagnosis_check_paths(const LocalNode *local, GPtrArray *findings) {
        const Value *value = core_value(local->core);
        g_autoptr(GHashTable) seen = g_hash_table_new(nullptr, nullptr);
        size_t n;
        Record *const *records = value_index(value, RECORD_CHECK, VALUE_WITH_PATH, &n);
        unsigned n_found = 0;

        assert(findings);

        for (size_t i = 0; i < n; i++) {
                const Check *path = check_path(value, records[i]->object);
                _cleanup_(check_view_freep) CheckView *view = nullptr;
                g_autofree char *nodes = nullptr;

                if (!path || !g_hash_table_add(seen, (void *) path))
                        continue;
                view = verdict_view(core_verdict(local->core), path->id, /* with_votes= */ true,
                                instant_now().boottime);
                if (view && view->live && view->state == CHECK_UP && view->ok > 0)
                        nodes = nodes_without_line(value, view);
                if (nodes && n_found++ < NAMED_MAX)
                        report(path, nodes, findings);
        }
        if (n_found > NAMED_MAX)
                finding_add(findings, "lines", GRADE_WARN, "run \"quctl status\"",
                                "further lines that do not answer from each node: %u", n_found - NAMED_MAX);
}
