/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/unstable-event.h"

#include <string.h>

#include "config/unstable-fit.h"

#define N_TRIALS 4

typedef struct Trial {
        GHashTable *branches;
        GString *text;
} Trial;

static Trial try_event(
                const Template *template, TemplateContext variables, const char *event, size_t steps) {
        GString *text = g_string_new(NULL);

        variables.event = template_string(event);
        return (Trial){ .branches = template_branches(template, &variables, steps, text), .text = text };
}

/* A template may also recognize a change of state by its verb or by the states. */
static Trial try_change(const Template *template, TemplateContext variables, bool is_down, size_t steps) {
        const char *event = is_down ? "down" : "recovered";

        variables.verb = template_string(is_down ? "DOWN" : "RECOVERED");
        variables.verb_lower = template_string(event);
        variables.from = template_string(is_down ? "up" : "down");
        variables.to = variables.snapshot.state = template_string(is_down ? "down" : "up");
        return try_event(template, variables, event, steps);
}

static void trial_done(Trial *trial) {
        g_hash_table_unref(trial->branches);
        (void) g_string_free(trial->text, /* free_segment= */ TRUE);
}

/* Whether the trial takes a branch that neither of the others takes. second may be NULL. */
static bool has_own_branch(const Trial *trial, const Trial *first, const Trial *second) {
        GHashTableIter iter;
        void *branch;

        for (g_hash_table_iter_init(&iter, trial->branches); g_hash_table_iter_next(&iter, &branch, NULL);)
                if (!g_hash_table_contains(first->branches, branch) &&
                                !(second && g_hash_table_contains(second->branches, branch)))
                        return true;
        return false;
}

/* Only the branches count that UNSTABLE takes instead of those for "expiring". If there are none, it reads
 * like an event that has no branch either. */
static bool reads_like(const Trial *unstable, const Trial *other, const Trial *expiring) {
        if (has_own_branch(unstable, expiring, /* second= */ NULL))
                return !has_own_branch(unstable, expiring, other);
        return !has_own_branch(other, unstable, /* second= */ NULL);
}

static bool names_unstable(const char *text) {
        return strstr(text, "UNSTABLE") || strstr(text, "unstable");
}

const char *unstable_event_for(
                const Template *template, const TemplateContext *variables, size_t steps_max) {
        const size_t steps = steps_max / N_TRIALS;
        _cleanup_(trial_done) Trial unstable = try_event(template, *variables, "unstable", steps);
        _cleanup_(trial_done) Trial expiring = try_event(template, *variables, "expiring", steps);
        _cleanup_(trial_done) Trial recovered =
                        try_change(template, *variables, /* is_down= */ false, steps);
        _cleanup_(trial_done) Trial down = try_change(template, *variables, /* is_down= */ true, steps);

        if (!has_own_branch(&expiring, &unstable, /* second= */ NULL) ||
                        !reads_like(&unstable, &recovered, &expiring))
                return "unstable";
        /* A branch that DOWN takes too calls nothing fine, so it is better than one about a certificate. And
         * if it alone names the event, it needs no stand-in. */
        if (!reads_like(&unstable, &down, &expiring))
                return "expiring";
        if (text_mentions_certificate(expiring.text->str))
                return "unstable";
        if (names_unstable(unstable.text->str) && !names_unstable(expiring.text->str))
                return "unstable";
        return "expiring";
}
