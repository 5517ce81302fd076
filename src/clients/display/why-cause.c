/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentence with which the explanation of a check begins. */

#include <string.h>

#include "base/text.h"
#include "display/cells.h"
#include "display/why.h"
#include "display/words.h"
#include "former/screen-text.h"
#include "model/findings.h"
#include "model/to-phrase.h"
#include "problems/outage-words.h"

static bool has_result(const ExplainedVote *vote, const char *result) {
        return vote->counts && g_strcmp0(vote->result, result) == 0;
}

/* Why the vote is not for "up", in the words of the first vote with that cause. NULL: it has another
 * result. */
static const char *objection_of(const Explanation *e, const ExplainedVote *vote, const char *result) {
        if (!has_result(vote, result))
                return NULL;
        FOREACH (const ExplainedVote, first, e->votes)
                if (has_result(first, result) &&
                                votes_share_cause(first->detail, first->reason, vote->detail, vote->reason))
                        return first->detail ?: "";
        return NULL;
}

/* After the error of a job or server, the names of the nodes would read as the place of that error. And the
 * name of the only node tells a person nothing. */
static bool names_nodes(const Explanation *e, bool for_people) {
        const bool is_only_node = e->voters == 1 && e->asked == 0;

        return !why_is_about_beats(e) && !(for_people && is_only_node);
}

/* "timeout (alpha, bravo); no route (charlie)", or "". */
static char *reasons_text(const Explanation *e, const char *result, bool for_people) {
        g_autoptr(GHashTable) said = g_hash_table_new(g_str_hash, g_str_equal);
        GString *text = g_string_new(NULL);

        FOREACH (const ExplainedVote, vote, e->votes) {
                const char *reason = objection_of(e, vote, result), *separator = " (";
                g_autofree char *shown = screen_text_from_phrase(reason);

                if (!reason || !g_hash_table_add(said, (char *) reason))
                        continue;
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", for_people ? shown : reason);
                if (!names_nodes(e, for_people))
                        continue;
                FOREACH (const ExplainedVote, other, e->votes)
                        if (g_strcmp0(objection_of(e, other, result), reason) == 0) {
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

/* As after a restore in a cluster with other node names. NULL: the check has a node. */
static char *missing_nodes_text(const Explanation *e) {
        g_autofree char *names = NULL;

        if (e->voters > 0 || !e->missing_nodes || !*e->missing_nodes)
                return NULL;
        names = g_strjoinv(" or ", e->missing_nodes);
        return g_strdup_printf("no node probes it, because the cluster has no node named %s", names);
}

static char *doubt_text(const Explanation *e, const char *failures, bool for_people) {
        g_autofree char *abstentions = reasons_text(e, "abstained", for_people);
        g_autofree char *age = text_age(e->stale_for);
        g_autofree char *missing = missing_nodes_text(e);
        const char *reason = missing ?: *abstentions ? abstentions : failures;

        if (!e->quorum)
                reason = "this node has no quorum";
        if (e->stale)
                return g_strdup_printf("%s has had no current state for %s: %s", e->name, age,
                                *reason ? reason : "too few votes");
        return g_strdup_printf("%s has no state yet%s%s", e->name, *reason ? ": " : ".", reason);
}

char *why_unstable(const Explanation *e, usec_t now_realtime) {
        g_autofree char *length = NULL, *reason = NULL;

        if (!text_is_set(e->instability))
                return NULL;
        length = unstable_length(e->unstable_since, e->unstable_until, now_realtime);
        if (e->stale || !e->quorum)
                reason = g_strdup("too few votes to know whether probes still fail");
        else
                reason = unstable_reason((Instability) instability_from_string(e->instability),
                                e->unstable_detail, e->unstable_until, now_realtime);
        return g_strdup_printf("for %s: %s", length, reason);
}

static char *up_text(const Explanation *e, const char *age, const char *failures, usec_t now_realtime) {
        g_autofree char *unstable = why_unstable(e, now_realtime);
        const char *objections = text_is_set(e->dissent) ? e->dissent : failures;

        if (unstable)
                return g_strdup_printf("%s is up, but %s unstable %s", e->name,
                                e->unstable_until > 0 ? "was" : "has been", unstable);
        if (*failures && why_is_about_beats(e))
                return g_strdup_printf("%s has been up for %s, but now fails: %s", e->name, age, failures);
        return g_strdup_printf("%s has been up for %s%s%s", e->name, age,
                        *objections ? ", but probes fail: " : ".", objections);
}

static char *findings_text(const Explanation *e) {
        const bool is_cut = findings_are_cut(e->findings);
        const ListedFinding *first = e->findings->pdata[0];
        const char *predicate = outage_predicate(OUTAGE_FINDINGS);

        if (e->findings->len == 1)
                return g_strdup_printf("%s %s: %s", e->name, predicate, first->text);
        return g_strdup_printf("%s %s. The newest of %s%u findings: %s", e->name, predicate,
                        is_cut ? "at least " : "", e->findings->len, first->text);
}

static char *down_text(const Explanation *e, const char *age, const char *failures, bool for_people) {
        const Reason *failed_run = why_find_reason(e, REASON_JOB_FAILED);
        g_autofree char *decided = for_people ? screen_text_from_phrase(e->decided_detail)
                                              : g_strdup(e->decided_detail ?: "");
        const char *reason = *failures ? failures : decided;
        g_autofree char *text = NULL;

        if (why_has_current_findings(e))
                return findings_text(e);
        if (why_find_reason(e, REASON_SERVER_LATE)) {
                text = text_time(e->last_beat);
                return g_strdup_printf("%s %s, and may be off. Its last report was at %s (%s)", e->name,
                                outage_predicate(OUTAGE_SILENT), text, failures);
        }
        if (failed_run && strchr(e->beat_output ?: "", '\n')) /* the lines follow below */
                text = reason_to_phrase(&(Reason){ .kind = failed_run->kind, .status = failed_run->status });
        return g_strdup_printf("%s has been down for %s: %s", e->name, age, text ?: reason);
}

char *why_cause(const Explanation *e, usec_t now_realtime, bool for_people) {
        g_autofree char *age = text_age(usec_sub(now_realtime, e->since)),
                        *failures = reasons_text(e, "failed", for_people);

        if (e->disabled)
                return g_strdup_printf("%s is disabled.", e->name);

        if (e->late_since > 0 && current_state(e) != CHECK_UNKNOWN)
                return why_late(e, now_realtime);

        switch (current_state(e)) {
        case CHECK_DOWN:
                return down_text(e, age, failures, for_people);
        case CHECK_UP:
                return up_text(e, age, failures, now_realtime);
        default:
                return doubt_text(e, failures, for_people);
        }
}

void why_prepend_cause(GPtrArray *lines, const Explanation *explanation, usec_t now_realtime) {
        g_autofree char *cause = why_cause(explanation, now_realtime, /* for_people= */ true);
        const CheckState state = current_state(explanation);
        const bool is_marked = state == CHECK_UP &&
                               (text_is_set(explanation->instability) || explanation->late_since > 0);
        Line *line = line_new();

        line_add(line, is_marked ? COLOR_NOTICE : headline_color(state), cause);
        g_ptr_array_insert(lines, 0, line_new());
        g_ptr_array_insert(lines, 0, line);
}
