/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/limits.h"
#include "ctl/change.h"
#include "ctl/confirm.h"
#include "ctl/output.h"
#include "ctl/selection.h"

static ExitStatus run(Context *context, const Arguments *arguments) {
        g_autoptr(GString) json = g_string_new("{\"request\":{");
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autofree char *names = NULL;
        ExitStatus status;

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
        return STATUS_DONE;
}

const Verb verb_ack = {
        .name = "ack",
        .args = "[CHECK]",
        .help = "Acknowledge outages and stop their reminders",
        .flags = (const Flag[]){ SELECTION_FLAGS, DURATION_AND_REASON_FLAGS("12h"), {} },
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
