/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/why.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/selection.h"
#include "ctl/verbs.h"
#include "ctl/why-json.h"
#include "display/incident.h"
#include "model/explanation.h"

static void show(Context *context, const Explanation *explanation) {
        const bool is_down = g_strcmp0(explanation->state, "down") == 0;
        g_autoptr(GPtrArray) cards =
                        is_down ? selection_read_cards(context, (char *[]){ explanation->id, NULL }) : NULL;
        const WhyStyle style = {
                .now_realtime = daemon_time(context),
                .width = wanted_width(context),
                .no_headers = context->no_legend,
                .for_people = is_for_people(context),
                .is_brief = is_for_people(context),
                .card = card_of_check(cards, explanation->id),
        };
        g_autoptr(GPtrArray) lines = why_lines(explanation, &style);

        if (style.for_people)
                why_prepend_cause(lines, explanation, style.now_realtime);
        print_wrapped(lines, style.width);
}

static ExitStatus run_why(Context *context, const Arguments *arguments) {
        g_autofree char *json = client_arguments("id_or_name", arguments_word(arguments, 0), NULL);
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        if (arguments_bool(arguments, "summary") && context->json == JSON_OFF)
                return fail(STATUS_USAGE, "--summary needs --json.");

        status = daemon_call(context, "ExplainCheck", json, &answer);
        if (status != STATUS_DONE)
                return status;

        pager_open(context);
        if (context->json == JSON_OFF) {
                show(context, answer->explanation);
                return STATUS_DONE;
        }
        if (arguments_bool(arguments, "summary")) {
                g_autofree char *summary = why_summary_json(context, answer->explanation);

                json_print(summary, context->json);
                return STATUS_DONE;
        }
        json_print_object(&explanation_type, answer->explanation, /* names= */ NULL, context->json);
        return STATUS_DONE;
}

static const Flag why_flags[] = {
        { .name = "summary",
                        .type = FLAG_BOOL,
                        .help = "Print the text and the history as JSON, for front ends" },
        {},
};

const Verb verb_why = {
        .name = "why",
        .args = "ID|NAME",
        .help = "Explain the state of a check",
        .listed_by = "ListChecks",
        .flags = why_flags,
        .run = run_why,
};
