/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/careful-change.h"

#include "api/answer.h"
#include "base/secret.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/change.h"
#include "ctl/document.h"
#include "ctl/fields.h"
#include "ctl/output.h"

/* The arguments of PreviewWarnings(). The caller overwrites and frees them. */
static char *preview_request(Context *context, const Arguments *arguments) {
        char *const targets[] = { (char *) arguments_word(arguments, 0), nullptr };
        GString *json = g_string_sized_new(FIELDS_BYTES);

        g_string_append_c(json, '{');
        append_field(json, "method", context->verb->method);
        append_name(json, "change");
        g_string_append_c(json, '{');
        append_list(json, "targets", targets);
        if (context->verb->type) {
                change_begin_edited_fields(json, context, arguments);
                append_fields(json, context->verb->flags, arguments);
                g_string_append_c(json, '}');
        }
        return g_string_free(g_string_append(json, "}}"), /* free_segment= */ FALSE);
}

static ExitStatus dry_run(Context *context, const Arguments *arguments) {
        _cleanup_(secret_freep) char *json = preview_request(context, arguments);
        _cleanup_(answer_freep) Answer *answer = nullptr;
        const ExitStatus status = daemon_call(context, "PreviewWarnings", json, &answer);

        if (status != STATUS_DONE)
                return status;
        if (answer->warnings)
                warnings_show(answer->warnings, /* label= */ nullptr);
        inform(context, "Nothing was changed. To make the change, repeat the command without --dry-run.");
        return STATUS_DONE;
}

/* A failed preview asks nothing, because the change itself reports what is wrong. */
static bool is_confirmed(Context *context, const Arguments *arguments, const char *question) {
        _cleanup_(secret_freep) char *json = preview_request(context, arguments);
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = nullptr;
        const char *grave;

        if (client_call(context->client, "PreviewWarnings", json, &answer, &error) < 0)
                return true;
        grave = warnings_find_grave(answer->warnings);
        if (!grave)
                return true;
        warn("%s", grave);
        return ask_yes(question);
}

static ExitStatus run(Context *context, const Arguments *arguments, const char *question,
                ExitStatus (*change)(Context *context, const Arguments *arguments)) {
        ExitStatus status;

        if (arguments_bool(arguments, FLAG_DRY_RUN))
                return dry_run(context, arguments);
        ask_at_terminal();
        if (arguments_bool(arguments, FLAG_YES) || !ask_is_welcome(context))
                return change(context, arguments);

        status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;
        if (!is_confirmed(context, arguments, question))
                return fail(STATUS_FAILED, ABORTED_TEXT);
        return change(context, arguments);
}

ExitStatus careful_edit(Context *context, const Arguments *arguments) {
        return run(context, arguments,
                        context->verb->type == &check_type ? "Change the check anyway?"
                                                           : "Change the alert anyway?",
                        change_edit);
}

ExitStatus careful_remove(Context *context, const Arguments *arguments) {
        return run(context, arguments, "Remove the alert anyway?", change_simply);
}
