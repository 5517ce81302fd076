/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/headline.h"

#include <assert.h>
#include <string.h>

#include "base/text.h"

/* A statement is the name of the only subject between `before` and `one`, or else the number and `many`. A
 * problem without a subject is stated by its fact. */
static const struct {
        const char *before, *one, *many;
        bool is_in_text; /* of Overview.text; all others are in Overview.attention */
} statements[_PROBLEM_KIND_MAX] = {
        [PROBLEM_NO_QUORUM] = { .is_in_text = true },
        [PROBLEM_NODE_LAGGING] = { .is_in_text = true },
        [PROBLEM_CHECK_DOWN] = { .is_in_text = true },
        [PROBLEM_NODE_OFFLINE] = { "Node ", "is offline", "nodes are offline", true },
        [PROBLEM_NODE_UNCOUNTED] = { "Node ", "is not counted", "nodes are not counted", true },
        [PROBLEM_ALERT_FAILING] = { "Alert ", "is failing", "alerts are failing", true },
        [PROBLEM_ALERT_UNTESTED] = { "Alert ", "failed its last test", "alerts failed their last test" },
        [PROBLEM_NO_ALERT] = { "", "has no enabled alert", "checks have no enabled alert" },
        [PROBLEM_CHECK_STALE] = { "", "is without a current state", "checks are without a current state",
                        true },
        [PROBLEM_CHECK_UNSTABLE] = { "", "is up, but unstable", "checks are up, but unstable", true },
        [PROBLEM_CHECK_EXPIRING] = { "", "expires soon", "checks expire soon" },
        [PROBLEM_CHECK_DISPUTED] = { "", "fails on some nodes", "checks fail on some nodes" },
};

static const Problem *find_worst(const Overview *overview, ProblemKind kind) {
        FOREACH (const Problem, problem, overview->problems)
                if (problem->kind == kind)
                        return problem;
        return NULL;
}

/* A node that is not live may run, and reject this one. "Not counted" is also true of those that are off. */
static ProblemKind find_wording(const Overview *overview, ProblemKind kind) {
        FOREACH (const Problem, problem, overview->problems)
                if (kind == PROBLEM_NODE_OFFLINE && problem->kind == kind && problem_reason(problem))
                        return PROBLEM_NODE_UNCOUNTED;
        return kind;
}

static bool has_expired(const Overview *overview, ProblemKind kind, Severity least) {
        FOREACH (const Problem, problem, overview->problems)
                if (problem->kind == kind && problem->severity >= least && problem->has_expired)
                        return true;
        return false;
}

/* NULL: no problem of this kind has that severity or a higher one. */
static char *state_kind(const Overview *overview, ProblemKind kind, Severity least) {
        const unsigned n = (unsigned) overview_count(overview, kind, least);
        const Problem *worst = find_worst(overview, kind);
        const ProblemKind as = find_wording(overview, kind);

        if (n == 0 || !worst)
                return NULL;
        if (!statements[kind].many || !text_is_set(worst->subject))
                return g_strdup(worst->fact);
        if (has_expired(overview, kind, least))
                return n == 1 ? g_strdup(worst->fact)
                              : g_strdup_printf("%u checks have expired or expire soon", n);
        if (n == 1)
                return g_strconcat(statements[as].before, worst->subject, " ", statements[as].one, NULL);
        return g_strdup_printf("%u %s", n, statements[as].many);
}

static void append_sentence(GString *text, const char *statement) {
        if (statement)
                g_string_append_printf(text, "%s%s.", text->len > 0 ? " " : "", statement);
}

static char *state_warnings(const Overview *overview, bool (*is_wanted)(ProblemKind kind)) {
        GString *text = g_string_new(NULL);

        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++) {
                g_autofree char *statement =
                                is_wanted(kind) ? state_kind(overview, kind, SEVERITY_WARNING) : NULL;

                append_sentence(text, statement);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* ---- Overview.text ---- */

typedef struct Speech {
        Overview *overview;
        GString *text;
} Speech;

/* The first statement is the headline, and sets the state. Accepts NULL. */
static void say(Speech *speech, CheckState state, char *statement_consumed) {
        g_autofree char *statement = statement_consumed;

        append_sentence(speech->text, statement);
        if (!statement || speech->overview->headline)
                return;
        speech->overview->headline = TAKE_PTR(statement);
        speech->overview->state = state;
}

static void say_kind(Speech *speech, CheckState state, ProblemKind kind) {
        say(speech, state, state_kind(speech->overview, kind, SEVERITY_INFO));
}

static void say_group(Speech *speech, CheckState state, CheckGroup group, const char *noun,
                const char *predicate) {
        const unsigned n = (unsigned) speech->overview->groups[group];

        if (n > 0)
                say(speech, state,
                                g_strdup_printf("%u %s%s %s", n, noun, n == 1 ? " is" : "s are", predicate));
}

/* A check stays down while no node can probe it, as behind a challenge for bots. */
static void say_outages(Speech *speech, bool is_blind, bool sees_outage) {
        const Overview *overview = speech->overview;
        const unsigned n = (unsigned) overview->groups[GROUP_DOWN];
        const bool is_past = is_blind || !sees_outage;
        const char *down = is_past && !is_blind ? "last seen down" : "down";
        /* NULL also if the only one is the check of a lost node, which gets its own statement */
        const Problem *outage = find_worst(overview, PROBLEM_CHECK_DOWN);

        if (n > 1)
                say(speech, CHECK_DOWN,
                                g_strdup_printf("%u of %u checks %s %s", n, (unsigned) overview->n_checks,
                                                is_past ? "were" : "are", down));
        else if (outage && !is_past && outage->claim_size > 0)
                say(speech, CHECK_DOWN, g_strndup(outage->fact, outage->claim_size));
        else if (outage)
                say(speech, CHECK_DOWN,
                                g_strdup_printf("%s %s %s", outage->subject, is_past ? "was" : "is", down));
}

static void say_other_checks(Speech *speech) {
        const Overview *overview = speech->overview;
        const unsigned n_up = (unsigned) overview->groups[GROUP_UP];

        if (n_up > 1 && n_up == overview->n_checks)
                say(speech, CHECK_UP, g_strdup_printf("All %u checks are up", n_up));
        else
                say_group(speech, CHECK_UP, GROUP_UP,
                                overview->groups[GROUP_UNSTABLE] > 0 ? "other check" : "check", "up");
        say_group(speech, CHECK_UNKNOWN, GROUP_WAITING, "check", "waiting for the first result");
        if (!overview->headline)
                say(speech, CHECK_UNKNOWN, g_strdup("Nothing is monitored"));
        say_group(speech, CHECK_UNKNOWN, GROUP_DISABLED, "check", "disabled");
}

static bool is_for_attention(ProblemKind kind) {
        return !statements[kind].is_in_text;
}

/* "3 of 15 checks are down" stays, unless there is a more exact word for one of the three. */
static char *title_of(const Overview *overview, bool is_blind, OutageTally outages) {
        const Problem *worst = find_worst(overview, PROBLEM_CHECK_DOWN);

        if (is_blind || !worst || outage_tally_is_plain(outages))
                return g_strdup(overview->headline);
        return outage_title(outages, worst->subject);
}

void headline_write(Overview *overview, const char *blindness, OutageTally outages, OutageTally titled) {
        Speech speech = { overview, g_string_new(NULL) };

        assert(!overview->headline);

        if (blindness)
                say(&speech, CHECK_UNKNOWN, g_strconcat("Status unknown: ", blindness, NULL));
        say_outages(&speech, blindness, outage_tally_is_current(outages));
        say_kind(&speech, CHECK_DOWN, PROBLEM_NODE_OFFLINE);
        say_kind(&speech, CHECK_DOWN, PROBLEM_NODE_UNCOUNTED);
        say_kind(&speech, CHECK_DOWN, PROBLEM_ALERT_FAILING);
        if (!blindness) {
                say_group(&speech, CHECK_UNKNOWN, GROUP_STALE, "check", "without a current state");
                overview->is_unstable = overview->groups[GROUP_UNSTABLE] > 0 && !overview->headline;
                say_kind(&speech, CHECK_UP, PROBLEM_CHECK_UNSTABLE);
        }
        if (!blindness && overview->groups[GROUP_DOWN] == 0)
                say_other_checks(&speech);
        overview->text = g_string_free(speech.text, /* free_segment= */ FALSE);
        overview->title = title_of(overview, blindness, titled);
        overview->attention = state_warnings(overview, is_for_attention);
}

/* ---- other texts ---- */

char *overview_after_headline(const Overview *overview) {
        /* A daemon may have sent the overview, so its text need not begin with the headline. */
        const char *text = overview->text ?: "";
        const size_t n_skipped = MIN(strlen(text), strlen(overview->headline ?: "") + strlen("."));

        return g_strconcat(text + n_skipped, text_is_set(overview->attention) ? " " : "",
                        overview->attention, NULL);
}

static bool is_other_trouble(ProblemKind kind) {
        return kind != PROBLEM_NO_QUORUM && kind != PROBLEM_CHECK_DOWN;
}

char *overview_other_troubles(const Overview *overview) {
        return state_warnings(overview, is_other_trouble);
}

/* A row has the state of its check or node. Its other problems would be lost among the healthy rows. */
static bool is_left_to_row(ProblemKind kind, Severity severity) {
        if (kind == PROBLEM_CHECK_DOWN || kind == PROBLEM_CHECK_STALE || kind == PROBLEM_CHECK_UNSTABLE ||
                        kind == PROBLEM_NODE_OFFLINE)
                return true;
        return severity == SEVERITY_INFO &&
               (kind == PROBLEM_CHECK_DISPUTED || kind == PROBLEM_CHECK_EXPIRING ||
                               kind == PROBLEM_NO_ALERT);
}

GPtrArray *overview_beside_rows(const Overview *overview, unsigned max_per_kind, unsigned *ret_n_more) {
        GPtrArray *problems = g_ptr_array_new();
        unsigned n_taken[_PROBLEM_KIND_MAX] = {}, n_all = 0;

        FOREACH (Problem, problem, overview->problems)
                if (!is_left_to_row(problem->kind, problem->severity) &&
                                n_taken[problem->kind]++ < max_per_kind)
                        g_ptr_array_add(problems, problem);
        FOREACH (const ProblemCount, count, overview->counts)
                if (!is_left_to_row(count->kind, count->severity))
                        n_all += (unsigned) count->count;
        *ret_n_more = MAX(n_all, problems->len) - problems->len;
        return problems;
}
