/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/private-checks.h"

#include <assert.h>
#include <errno.h>

#include "base/list.h"
#include "base/text.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "model/vantage.h"

#define POLL_USEC (250 * USEC_PER_MSEC)
#define SILENT_WAIT_USEC (2 * USEC_PER_SEC)
/* Without any new vote. A probe of an unreachable address takes its whole timeout, which is 48 s for a
 * check from Uptime Kuma, and a new node may begin it 15 s after the join. */
#define PATIENCE_USEC (65 * USEC_PER_SEC)
/* Thousands of checks take a new node minutes, and a mere warning must not hold a script for so long. */
#define WARNING_WAIT_USEC (20 * USEC_PER_SEC)
#define WARNED_NAMES_MAX 10

#define COMMAND "\"quctl check private\""
#define PRIVATE_HEADING "These checks work only from some nodes, at a private address"
#define RISK "The other nodes can block their verdict, or cause a false DOWN."

/* ---- measuring ---- */

/* Asks until all nodes have voted on all checks, no further vote arrives, or the time is up. */
static int measure(const Context *context, usec_t wait_max, Answer **ret, ClientError *reterr) {
        const usec_t start = (usec_t) g_get_monotonic_time();
        uint64_t fewest = UINT64_MAX;
        usec_t progress_at = start;
        bool has_explained = false;

        for (;;) {
                _cleanup_(answer_freep) Answer *answer = NULL;
                const usec_t now = (usec_t) g_get_monotonic_time();
                int r;

                r = client_call(context->client, "ListPrivateChecks", /* json= */ NULL, &answer, reterr);
                /* After a join, the signals for all new checks are unread. Each call reads some of them. */
                if (r == -ENOBUFS && now < progress_at + PATIENCE_USEC && now - start < wait_max) {
                        client_error_done(reterr);
                        g_usleep(POLL_USEC);
                        continue;
                }
                if (r < 0)
                        return r;

                if (answer->pending < fewest) {
                        fewest = answer->pending;
                        progress_at = now;
                }
                if (answer->pending == 0 || now >= progress_at + PATIENCE_USEC || now - start >= wait_max) {
                        *ret = TAKE_PTR(answer);
                        return 0;
                }
                if (!has_explained && now >= start + SILENT_WAIT_USEC && is_for_people(context)) {
                        inform(context, "Waiting until each node has probed each check.");
                        has_explained = true;
                }
                /* A long list takes the daemon longer, so it is asked less often. */
                g_usleep(POLL_USEC + 4 * ((usec_t) g_get_monotonic_time() - now));
        }
}

static void warn_of_gaps(const Answer *answer) {
        if (text_is_set(answer->text))
                warn("Could not measure which nodes reach each check: %s. Nodes outside the network of a "
                     "private target can cause a false DOWN. Run " COMMAND " later.",
                                answer->text);
        else if (answer->pending > 0)
                warn("Some nodes have not yet probed %" G_GUINT64_FORMAT
                     " of the checks. To see whether they "
                     "reach the targets, run " COMMAND " later.",
                                answer->pending);
}

/* ---- the lists ---- */

/* Borrows the rows. */
static GPtrArray *select_rows(const Answer *answer, Vantage kind) {
        GPtrArray *rows = g_ptr_array_new();

        FOREACH (PrivateCheck, row, answer->private_checks)
                if (row->kind == kind)
                        g_ptr_array_add(rows, row);
        return rows;
}

/* "nas, router and 3 more" */
static char *join_names(const GPtrArray *rows, unsigned max) {
        GString *text = g_string_new(NULL);

        for (unsigned i = 0; i < MIN(rows->len, max); i++)
                g_string_append_printf(
                                text, "%s%s", i > 0 ? ", " : "", ((PrivateCheck *) rows->pdata[i])->name);
        if (rows->len > max)
                g_string_append_printf(text, " and %u more", rows->len - max);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* The checks that are outside the offer. NULL: there are none. */
static char *describe_apart(const Answer *answer, Vantage kind, unsigned max) {
        g_autoptr(GPtrArray) rows = select_rows(answer, kind);
        g_autofree char *names = join_names(rows, max);

        if (rows->len == 0)
                return NULL;
        if (kind == VANTAGE_DOWN)
                return g_strdup_printf("These checks of private addresses are down, so they could not be "
                                       "measured: %s. When they work again, run " COMMAND ".",
                                names);
        return g_strdup_printf(
                        "These checks fail from some nodes, but have a public address, so that may be a "
                        "real outage: %s. See \"quctl why CHECK\".",
                        names);
}

/* Returns whether a check awaits the offer. */
static bool warn_of_all(const Answer *answer) {
        g_autoptr(GPtrArray) rows = select_rows(answer, VANTAGE_PRIVATE);
        g_autofree char *names = join_names(rows, WARNED_NAMES_MAX);

        warn_of_gaps(answer);
        if (rows->len > 0)
                warn(PRIVATE_HEADING ": %s. " RISK " To probe them only from there, run " COMMAND ".",
                                names);
        for (Vantage kind = VANTAGE_DOWN; kind <= VANTAGE_PUBLIC; kind++) {
                g_autofree char *text = describe_apart(answer, kind, WARNED_NAMES_MAX);

                if (text)
                        warn("%s", text);
        }
        return rows->len > 0;
}

static void show_apart(const Context *context, const Answer *answer) {
        for (Vantage kind = VANTAGE_DOWN; kind <= VANTAGE_PUBLIC; kind++) {
                g_autofree char *text = describe_apart(answer, kind, UINT_MAX);

                if (text)
                        inform(context, "%s", text);
        }
}

/* ---- the offer ---- */

static char *join_nodes(const PrivateCheck *row) {
        return row->nodes ? g_strjoinv(", ", row->nodes) : g_strdup("");
}

/* The name of the node if one node alone reaches all these checks. Otherwise NULL. */
static const char *find_only_node(const GPtrArray *rows) {
        const char *node = NULL;

        FOREACH (const PrivateCheck, row, rows) {
                if (!row->nodes || g_strv_length(row->nodes) != 1 ||
                                (node && !g_str_equal(node, *row->nodes)))
                        return NULL;
                node = *row->nodes;
        }
        return node;
}

static void show_offer(const Context *context, const GPtrArray *rows) {
        const char *node = find_only_node(rows);

        inform(context, PRIVATE_HEADING ":");
        FOREACH (const PrivateCheck, row, rows) {
                g_autofree char *nodes = join_nodes(row);

                inform(context, "  %s (from %s)", row->name, nodes);
        }
        inform(context, RISK);
        if (node)
                inform(context, "If only %s probes them, they are not monitored while %s is away.", node,
                                node);
        else
                inform(context, "If only these nodes probe them, they are not monitored while half of them "
                                "are away.");
}

static bool ask_to_limit(const GPtrArray *rows) {
        g_autofree char *nodes = text_escape(find_only_node(rows) ?: "these nodes");
        g_autofree char *question = g_strdup_printf("Probe them only from %s?", nodes);

        return ask_yes(question);
}

/* By its revision, the edit fails if another user has changed the check since it was measured. */
static int limit_nodes(const Context *context, const PrivateCheck *row, ClientError *reterr) {
        g_autofree char *revision = g_strdup_printf("%" G_GUINT64_FORMAT, row->revision);
        g_autoptr(GString) json = g_string_new("{");

        assert(row->kind == VANTAGE_PRIVATE);

        append_field(json, "id_or_name", row->id);
        append_name(json, "fields");
        g_string_append_c(json, '{');
        append_field(json, "revision", revision);
        append_list(json, "nodes", row->nodes);
        g_string_append(json, "}}");
        return client_call(context->client, "EditCheck", json->str, /* ret= */ NULL, reterr);
}

static ExitStatus limit_all(const Context *context, const GPtrArray *rows) {
        for (unsigned i = 0; i < rows->len; i++) {
                _cleanup_(client_error_done) ClientError error = {};
                const PrivateCheck *row = rows->pdata[i];

                if (limit_nodes(context, row, &error) < 0)
                        return fail(error_status(&error),
                                        "Stopped at %s, after %u of %u checks: %s To continue, run " COMMAND
                                        ".",
                                        row->name, i, rows->len, error.text);
        }
        inform(context, "%u %s now probed only from %s.", rows->len,
                        rows->len == 1 ? "check is" : "checks are", find_only_node(rows) ?: "these nodes");
        return STATUS_DONE;
}

typedef enum Outcome { OUTCOME_SETTLED, OUTCOME_DECLINED, OUTCOME_FAILED } Outcome;

static Outcome offer(const Context *context, const Answer *answer, bool yes) {
        g_autoptr(GPtrArray) rows = select_rows(answer, VANTAGE_PRIVATE);

        warn_of_gaps(answer);
        show_apart(context, answer);
        if (rows->len == 0)
                return OUTCOME_SETTLED;

        show_offer(context, rows);
        if (yes || (ask_is_welcome(context) && ask_to_limit(rows)))
                return limit_all(context, rows) == STATUS_DONE ? OUTCOME_SETTLED : OUTCOME_FAILED;
        inform(context, "No check was changed. To accept later, run \"quctl check private --yes\".");
        return OUTCOME_DECLINED;
}

/* ---- around a join ---- */

/* The join does not depend on it, so a failure is only a warning. NULL: there is no answer. */
static Answer *measure_for_join(Context *context, JoinStage stage, usec_t wait_max) {
        _cleanup_(client_error_done) ClientError error = {};
        Answer *answer = NULL;
        int r;

        assert(context);
        assert(stage == BEFORE_JOIN || stage == AFTER_JOIN);

        if (daemon_connect(context) != STATUS_DONE)
                return NULL;
        r = measure(context, wait_max, &answer, &error);
        if (r < 0 && stage == AFTER_JOIN)
                warn("Could not measure which nodes reach each check. Run " COMMAND ". %s", error.text);
        return answer;
}

void private_checks_warn(Context *context, JoinStage stage) {
        _cleanup_(answer_freep) Answer *answer = measure_for_join(context, stage, WARNING_WAIT_USEC);

        if (answer)
                (void) warn_of_all(answer);
}

bool private_checks_offer(Context *context, JoinStage stage) {
        _cleanup_(answer_freep) Answer *answer = measure_for_join(context, stage, USEC_INFINITY);
        bool is_settled;

        if (!answer)
                return true;
        if (ask_is_welcome(context))
                is_settled = offer(context, answer, /* yes= */ false) == OUTCOME_SETTLED;
        else
                is_settled = !warn_of_all(answer);
        return is_settled && answer->pending == 0; /* a probe that still runs may be of a private target */
}

/* ---- quctl check private ---- */

static ExitStatus run_private(Context *context, const Arguments *arguments) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ClientError error = {};
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;
        if (measure(context, USEC_INFINITY, &answer, &error) < 0)
                return error_print(&error);

        if (context->json != JSON_OFF)
                daemon_print_results(context, "ListPrivateChecks", answer);
        if (list_length(answer->private_checks) == 0 && answer->pending == 0 && !text_is_set(answer->text))
                inform(context, "No check works only from some nodes.");
        if (offer(context, answer, arguments_bool(arguments, "yes")) == OUTCOME_FAILED)
                return STATUS_FAILED;
        return text_is_set(answer->text) ? STATUS_FAILED : STATUS_DONE;
}

static const Flag private_flags[] = {
        { .name = "yes", .letter = 'y', .type = FLAG_BOOL, .help = "Change the checks without asking" },
        {},
};

const Verb verb_check_private = {
        .name = "check private",
        .help = "Find the checks that only some nodes reach",
        .more = "The command offers to probe each private target only from the nodes that reach it.\n",
        .flags = private_flags,
        .method = "ListPrivateChecks",
        .run = run_private,
};
