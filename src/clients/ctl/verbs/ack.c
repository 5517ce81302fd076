/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/limits.h"
#include "base/text.h"
#include "ctl/call.h"
#include "ctl/change.h"
#include "ctl/confirm.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "ctl/selection.h"
#include "display/incident.h"

static void print_findings(const Context *context, const GPtrArray *cards, char *const *acknowledged) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new();
        g_auto(GStrv) lines = NULL;

        FOREACH (const Card, card, cards)
                FOREACH (CardCheck, check, card->checks)
                        if (strv_has(acknowledged, check->name ?: ""))
                                g_ptr_array_add(checks, check);
        lines = card_findings_lines(checks, CARDS_FINDINGS_MAX);
        for (char **line = lines; *line; line++)
                if (is_for_people(context))
                        inform(context, "  %s", *line);
                else if (wants_text(context)) /* scripts read one line, but a person may be behind ssh */
                        warn("This covers %s", *line);
}

static void warn_of_others(const GPtrArray *cards, char *const *acknowledged) {
        g_autofree char *left_out = cards_left_out_text(cards, acknowledged);

        if (left_out)
                warn("%s The escalation continues. \"quctl ack\" takes several checks, --incident, --tags "
                     "or --all.",
                                left_out);
}

/* If no check of the incident escalates, the daemon renews or refuses the named one. */
static ExitStatus append_incident(Context *context, const Arguments *arguments, GString *json) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new_null_terminated(1, /* element_free_func= */ NULL, TRUE);
        g_autoptr(GPtrArray) cards = NULL, escalating = NULL;
        g_autofree char *named = NULL;
        ExitStatus status;

        if (arguments_n_words(arguments) != 1 || arguments_given(arguments, "tags") ||
                        arguments_bool(arguments, "all"))
                return fail(STATUS_USAGE,
                                "--incident needs exactly one check, and neither --tags nor --all.");
        status = daemon_connect(context);
        if (status == STATUS_DONE)
                status = id_complete(context, "ListChecks", arguments_word(arguments, 0), &named);
        if (status != STATUS_DONE)
                return status;
        cards = selection_read_cards(context, (char *[]){ named, NULL });
        if (!cards)
                return fail(STATUS_FAILED,
                                "Cannot read the incidents. Name the checks instead of using --incident.");

        FOREACH (const Card, card, cards)
                if (card->is_selected && !escalating)
                        escalating = card_escalating(card);
        FOREACH (const CardCheck, check, escalating)
                g_ptr_array_add(ids, check->id);
        if (ids->len == 0)
                g_ptr_array_add(ids, named);
        append_list(json, "checks", (char **) ids->pdata);
        return STATUS_DONE;
}

static ExitStatus run(Context *context, const Arguments *arguments) {
        g_autoptr(GString) json = g_string_new("{\"request\":{");
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autofree char *names = NULL;
        ExitStatus status;

        if (context->verb == &verb_ack && arguments_bool(arguments, "incident"))
                status = append_incident(context, arguments, json);
        else
                status = selection_append(context, arguments, /* first= */ 0, json);
        if (status == STATUS_DONE)
                status = change_call(context, TAKE_PTR(json), arguments, &answer);
        if (status != STATUS_DONE)
                return status;

        if (!answer->names || !*answer->names) {
                inform(context, "No selected check is %s. Nothing was changed.",
                                context->verb == &verb_ack ? "down" : "acknowledged");
                return STATUS_DONE;
        }
        names = g_strjoinv(", ", answer->names);
        confirm_phrase(context, "%s %s%s", context->verb->done, names,
                        g_strv_length(answer->names) < CHANGE_AFFECTED_MAX ? "" : ", …");
        if (context->verb == &verb_ack) {
                g_autoptr(GPtrArray) cards = selection_read_cards(context, answer->names);

                if (is_for_people(context) || arguments_bool(arguments, "incident"))
                        print_findings(context, cards, answer->names);
                warn_of_others(cards, answer->names);
        }
        return STATUS_DONE;
}

static const Flag ack_flags[] = {
        SELECTION_FLAGS,
        { .name = "incident", .type = FLAG_BOOL, .help = "Include the checks that failed with this one" },
        DURATION_AND_REASON_FLAGS("12h"),
        {},
};

const Verb verb_ack = {
        .name = "ack",
        .args = "[CHECK]",
        .help = "Acknowledge outages and stop their reminders",
        .flags = ack_flags,
        .method = "Acknowledge",
        .done = "acknowledged",
        .run = run,
};

const Verb verb_unack = {
        .name = "unack",
        .args = "[CHECK]",
        .help = "End acknowledgements",
        .flags = (const Flag[]){ SELECTION_FLAGS, {} },
        .method = "Unacknowledge",
        .done = "ended the acknowledgement of",
        .run = run,
};
