/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentence with which the explanation of a check begins. */

#include "base/text.h"
#include "display/cells.h"
#include "display/why.h"

/* Why the vote is not for "up", or NULL. */
static const char *objection_of(const ExplainedVote *vote, const char *result) {
        return vote->counts && g_strcmp0(vote->result, result) == 0 ? vote->detail ?: "" : NULL;
}

/* "timeout (alpha, bravo); no route (charlie)", or "" */
static char *reasons_text(const Explanation *e, const char *result) {
        g_autoptr(GHashTable) said = g_hash_table_new(g_str_hash, g_str_equal);
        GString *text = g_string_new(NULL);

        FOREACH (const ExplainedVote, vote, e->votes) {
                const char *reason = objection_of(vote, result), *separator = " (";

                if (!reason || !g_hash_table_add(said, (char *) reason))
                        continue;
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", reason);
                FOREACH (const ExplainedVote, other, e->votes)
                        if (g_strcmp0(objection_of(other, result), reason) == 0) {
                                g_string_append_printf(text, "%s%s", separator, other->name ?: "");
                                separator = ", ";
                        }
                g_string_append_c(text, ')');
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

static CheckState current_state(const Explanation *e) {
        const int state = check_state_from_string(e->state ?: "");

        return e->disabled || e->stale || state < 0 ? CHECK_UNKNOWN : (CheckState) state;
}

static char *doubt_text(const Explanation *e, const char *failures) {
        g_autofree char *abstentions = reasons_text(e, "abstained"), *age = text_age(e->stale_for);
        const char *reason = *abstentions ? abstentions : failures;

        if (!e->quorum)
                reason = "this node has no quorum";
        if (e->stale)
                return g_strdup_printf("%s has had no current state for %s: %s", e->name, age,
                                *reason ? reason : "too few votes");
        return g_strdup_printf("%s has no state yet%s%s", e->name, *reason ? ": " : ".", reason);
}

static char *why_cause(const Explanation *e, usec_t now_realtime) {
        g_autofree char *age = text_age(usec_sub(now_realtime, e->since)),
                        *failures = reasons_text(e, "failed");

        if (e->disabled)
                return g_strdup_printf("%s is disabled.", e->name);

        switch (current_state(e)) {
        case CHECK_DOWN:
                return g_strdup_printf("%s has been down for %s: %s", e->name, age,
                                *failures ? failures : (e->decided_detail ?: ""));
        case CHECK_UP:
                return g_strdup_printf("%s has been up for %s%s%s", e->name, age,
                                *failures ? ", but probes fail: " : ".", failures);
        default:
                return doubt_text(e, failures);
        }
}

void why_prepend_cause(GPtrArray *lines, const Explanation *explanation, usec_t now_realtime) {
        g_autofree char *cause = why_cause(explanation, now_realtime);
        Line *line = line_new();

        line_add(line, headline_color(current_state(explanation)), cause);
        g_ptr_array_insert(lines, 0, line_new());
        g_ptr_array_insert(lines, 0, line);
}
