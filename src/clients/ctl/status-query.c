/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/status-query.h"

#include "base/limits.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "problems/of-checks.h"
#include "problems/overview.h"
#include "wire/codec.h"

bool status_query_is_given(const Arguments *arguments) {
        static const Flag flags[] = { STATUS_QUERY_FLAGS };

        for (size_t i = 0; i < G_N_ELEMENTS(flags); i++)
                if (arguments_given(arguments, flags[i].name))
                        return true;
        return false;
}

CheckQuery status_query_of(const Context *context, const Arguments *arguments) {
        const char *sort = arguments_text(arguments, "sort");
        const bool has_usual_limit = is_for_people(context) && !arguments_given(arguments, "limit");

        return (CheckQuery){
                .states = (char **) arguments_list(arguments, "state"),
                .group = (char *) arguments_text(arguments, "group"),
                .search = (char *) arguments_text(arguments, "search"),
                .sort = sort ? (CheckOrder) check_order_from_string(sort) : ORDER_URGENCY,
                .offset = arguments_number(arguments, "offset"),
                .limit = has_usual_limit ? STATUS_TERMINAL_ROWS : arguments_number(arguments, "limit"),
                .folded = (char **) arguments_list(arguments, "fold"),
        };
}

static ExitStatus ask_daemon(Context *context, CheckQuery query, CheckList *list, Answer **ret) {
        g_autoptr(GString) json = g_string_new("{\"query\":");
        _cleanup_(answer_freep) Answer *answer = NULL;
        ClientError error = {};
        int r;

        query.tags = (char **) list->tags;
        codec_encode(&check_query_type, &query, json);
        g_string_append_c(json, '}');
        r = client_call(context->client, "QueryChecks", json->str, &answer, &error);
        if (r < 0)
                return error_print(&error);
        if (!answer->summary || !answer->summary->headline || !answer->summary->text || !answer->counts)
                return fail(STATUS_FAILED, "The answer of the daemon has no summary.");

        list->n_down = (unsigned) answer->summary->groups[GROUP_DOWN];
        FOREACH (const ProblemCount, count, answer->summary->counts)
                if (count->kind == PROBLEM_CHECK_STALE)
                        list->n_unprobed += (unsigned) count->n_due;
        for (char **tag = answer->counts->tags; tag && *tag; tag++)
                (void) g_hash_table_remove(list->unseen, *tag);
        *ret = TAKE_PTR(answer);
        return STATUS_DONE;
}

static ExitStatus read_all_rows(Context *context, const CheckQuery *query, CheckList *list,
                ClusterReading reading, Answer **ret) {
        g_autoptr(GPtrArray) checks = NULL, page = NULL;
        Answer *answer;
        ExitStatus status;

        list->states = NULL; /* the headline also counts the checks that --state hides */
        status = check_list_read(list, context, &checks);
        if (status != STATUS_DONE)
                return status;

        reading.at = client_time(context->client);
        reading.checks = checks;
        answer = answer_new();
        answer->summary = overview_of(&reading);
        answer->checks = object_list_new(&check_info_type);
        page = check_query_run(query, &reading, &answer->counts);
        FOREACH (CheckInfo, check, page) { /* a copy would double the memory */
                g_ptr_array_add(answer->checks, g_memdup2(check, sizeof *check));
                *check = (CheckInfo){};
        }
        *ret = answer;
        return STATUS_DONE;
}

ExitStatus status_query_answer(Context *context, const CheckQuery *query, CheckList *list,
                bool counts_alerts, const ClusterReading *cluster, Answer **ret) {
        const bool fits_one_call = query->limit > 0 && query->limit <= BUS_LIST_MAX;

        if (fits_one_call && !list->named && !counts_alerts)
                return ask_daemon(context, *query, list, ret);
        return read_all_rows(context, query, list, *cluster, ret);
}

ExitStatus status_query_count_unprobed(Context *context, CheckList *list) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        if (list->stale->len == 0)
                return STATUS_DONE;
        status = daemon_call(context, "GetSummary", "{}", &answer);
        if (status != STATUS_DONE)
                return status;
        if (!answer->summary)
                return fail(STATUS_FAILED, "The answer of the daemon has no summary.");

        for (unsigned i = 0; i < list->stale->len; i++) {
                const StaleCheck *check = &g_array_index(list->stale, StaleCheck, i);

                list->n_unprobed +=
                                cannot_probe_due_at(check->since, check->interval,
                                                answer->summary->cannot_probe_after) <= answer->summary->at;
        }
        return STATUS_DONE;
}
