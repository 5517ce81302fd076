/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What "quctl doctor" finds about checks from which the nodes abstain. The list of problems has an entry for
 * each of them, but one expired secret may blind hundreds. So there is one finding for each reason. */

#include <glib.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "diagnosis/diagnosis.h"
#include "diagnosis/finding.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"
#include "verdict/ballot.h"

#define GROUPS_MAX 10
#define CAUSE_MAX_BYTES (DETAIL_MAX_BYTES - NAME_MAX_BYTES - 64) /* the rest of a finding fits beside it */

typedef struct Group {
        char *phrase;
        Reason *reason;
        const Check *first;
        unsigned n;
} Group;

typedef struct Groups {
        Group groups[GROUPS_MAX];
        size_t n;
        unsigned n_others; /* checks with further reasons */
} Groups;

/* The most frequent reason, if the abstentions leave no majority. Otherwise NULL. The caller frees. */
static Reason *find_abstention(const Verdict *verdict, const Check *check, usec_t now_usec) {
        _cleanup_(check_view_freep) CheckView *view =
                        verdict_view(verdict, check->id, /* with_votes= */ false, now_usec);
        g_autoptr(GPtrArray) reasons = NULL;
        const Reason *most = NULL;

        if (!view || !view->live || view->abstained + majority_of(view->total) <= view->total)
                return NULL;
        reasons = reasons_or_text(view->reasons, view->detail);
        FOREACH (const Reason, reason, reasons)
                if (reason->abstains && (!most || reason->votes > most->votes))
                        most = reason;
        return most ? reason_copy(most) : NULL;
}

static void count_check(Groups *all, const Check *check, Reason *reason) {
        g_autofree char *whole = NULL, *phrase = NULL;

        g_clear_pointer(&reason->hint, g_free); /* the remedy takes its place */
        whole = reason_to_phrase(reason);
        phrase = text_clean(whole, CAUSE_MAX_BYTES);
        for (Group *group = all->groups; group < all->groups + all->n; group++)
                if (g_str_equal(group->phrase, phrase)) {
                        group->n++;
                        return;
                }
        if (all->n < GROUPS_MAX)
                all->groups[all->n++] = (Group){ TAKE_PTR(phrase), reason_copy(reason), check, .n = 1 };
        else
                all->n_others++;
}

static void report(const Group *group, GPtrArray *findings) {
        const char *name = group->first->name, *field = group->reason->field;
        const bool needs_edit = reason_fault(group->reason) == FAULT_SETTINGS && text_is_set(field);
        _cleanup_(remedy_freep) Remedy *remedy =
                        needs_edit ? remedy_of_edit(REMEDY_EDIT_CHECK, name, field, /* value= */ NULL)
                                   : remedy_of(REMEDY_EXPLAIN_CHECK, name);
        g_autofree char *command = remedy_to_command(remedy);
        g_autofree char *advice = g_strdup_printf("run \"%s\"", command);

        if (group->n == 1)
                finding_add(findings, "unprobed checks", GRADE_WARN, advice, "%s cannot be probed: %s", name,
                                group->phrase);
        else
                finding_add(findings, "unprobed checks", GRADE_WARN, advice,
                                "%u checks cannot be probed, such as %s: %s", group->n, name, group->phrase);
        finding_offer(findings, remedy);
}

void diagnosis_check_abstentions(const LocalNode *local, GPtrArray *findings) {
        const Verdict *verdict = core_verdict(local->core);
        const usec_t now = instant_now().boottime;
        g_autoptr(GArray) unprobed = verdict_unprobed(verdict, now);
        Groups all = {};

        for (unsigned i = 0; i < unprobed->len; i++) {
                const Check *check = g_array_index(unprobed, Unprobed, i).check;
                _cleanup_(reason_freep) Reason *reason =
                                check->type == CHECK_NODE ? NULL : find_abstention(verdict, check, now);

                if (reason)
                        count_check(&all, check, reason);
        }
        for (Group *group = all.groups; group < all.groups + all.n; group++) {
                report(group, findings);
                g_free(group->phrase);
                (void) reason_free(group->reason);
        }
        if (all.n_others > 0)
                finding_add(findings, "unprobed checks", GRADE_WARN, "run \"quctl status\"",
                                "further checks that cannot be probed: %u", all.n_others);
}
