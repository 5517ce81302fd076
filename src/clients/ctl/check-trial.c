/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/check-trial.h"

#include "base/text.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/careful-change.h"
#include "ctl/change.h"
#include "ctl/document.h"
#include "ctl/fields.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/votes.h"
#include "model/kinds.h"
#include "model/peer.h"
#include "model/remedy.h"

/* Tries what the command line would save, and shows the result. */
static ExitStatus try_change(Context *context, const Arguments *arguments, Answer **ret) {
        const Verb *verb = context->verb;
        GString *json = g_string_append_c(g_string_sized_new(FIELDS_BYTES), '{');
        _cleanup_(secret_freep) char *text = NULL;
        ClientError error = {};
        ExitStatus status;

        append_field(json, "id_or_name", verb->kind ? "" : arguments_word(arguments, 0));
        append_name(json, "fields");
        g_string_append_c(json, '{');
        if (verb->kind)
                change_append_new(json, verb, arguments);
        else
                change_clear_companions(json, verb, arguments);
        append_fields(json, verb->flags, arguments);
        text = g_string_free(g_string_append(json, "}}"), /* free_segment= */ FALSE);

        status = daemon_try(context, "TryCheck", text, ret, &error);
        if (error.text) {
                change_name_option(verb, arguments, &error);
                return error_print(&error);
        }
        if (status == STATUS_DONE)
                trial_show(context, (*ret)->trial);
        return status;
}

static ExitStatus dry_run(Context *context, const Arguments *arguments) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = try_change(context, arguments, &answer);
        if (status != STATUS_DONE)
                return status;

        if (context->json != JSON_OFF)
                json_print_object(&trial_type, answer->trial, /* names= */ NULL, context->json);
        if (answer->warnings)
                warnings_show(answer->warnings, /* label= */ NULL);
        inform(context, "Nothing was saved.");
        return answer->trial->state == CHECK_UP ? STATUS_DONE : STATUS_UNHEALTHY;
}

static void advise_on_target(const Context *context, const char *name) {
        _cleanup_(remedy_freep) Remedy *remedy =
                        remedy_of_edit(REMEDY_EDIT_CHECK, name, "target", /* value= */ NULL);
        g_autofree char *command = remedy_to_command(remedy);

        inform(context, "If the target is mistyped, run: %s", command);
}

static void advise_on_beats(const Context *context, const char *name) {
        g_autofree char *word = text_shell_word(name);

        inform(context, "After the job, run \"quctl beat %s\".", word);
        inform(context, "For a job on another host, run \"quctl check edit %s --new-token\".", word);
}

/* A tcp check does these servers no harm, so their ports only cause this advice. At the port of MySQL, the
 * type is tcp only if the options have asked for it. */
static void advise_on_type(const Context *context, const char *target) {
        uint16_t port;

        if (!is_for_people(context) || !g_str_equal(context->verb->kind, check_kinds[CHECK_TCP].name) ||
                        address_split(target, /* ret_host= */ NULL, &port) < 0)
                return;
        for (const CheckKindInfo *kind = check_kinds; kind < check_kinds + _CHECK_KIND_MAX; kind++)
                if (kind->port == port && kind != &check_kinds[CHECK_MYSQL])
                        inform(context,
                                        "A tcp check sees only that the port is open. To see more failures, "
                                        "use \"quctl check add %s\".",
                                        kind->name);
}

/* The short form may have guessed the type from the port. */
static void advise_on_other_service(const Context *context, const Arguments *arguments) {
        if (g_str_equal(context->verb->kind, check_kinds[CHECK_MYSQL].name) &&
                        !arguments_text(arguments, "user"))
                warn("If the server is not MySQL or MariaDB, use \"quctl check add tcp NAME HOST:PORT\".");
}

ExitStatus check_add(Context *context, const Arguments *arguments) {
        const bool is_probed = flag_find(context->verb->flags, FLAG_DRY_RUN, /* letter= */ 0) &&
                               !arguments_bool(arguments, "disabled");
        ExitStatus status;

        if (arguments_bool(arguments, FLAG_DRY_RUN))
                return dry_run(context, arguments);

        status = change_add(context, arguments);
        if (status != STATUS_DONE || !is_for_people(context) || context->quiet)
                return status;
        if (g_str_equal(context->verb->kind, "beat") && !context->new_token)
                advise_on_beats(context, arguments_word(arguments, 0));
        if (is_probed && votes_await(context, arguments_word(arguments, 0), /* nodes= */ NULL,
                                         /* began_usec= */ 0) == CHECK_DOWN)
                advise_on_target(context, arguments_word(arguments, 0));
        return status;
}

ExitStatus check_edit(Context *context, const Arguments *arguments) {
        if (arguments_bool(arguments, FLAG_DRY_RUN))
                return dry_run(context, arguments);
        return careful_edit(context, arguments);
}

ExitStatus check_try_and_add(Context *context, const Arguments *arguments) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        if (arguments_bool(arguments, FLAG_DRY_RUN))
                return dry_run(context, arguments);

        status = try_change(context, arguments, &answer);
        if (status != STATUS_DONE)
                return status;

        trial_warn(answer->trial);
        advise_on_type(context, arguments_word(arguments, 1));
        if (answer->trial->state != CHECK_UP)
                advise_on_other_service(context, arguments);
        if (answer->trial->state == CHECK_UP || arguments_bool(arguments, "yes"))
                return change_add(context, arguments);
        if (!ask_is_welcome(context))
                return fail(STATUS_FAILED, "%s Nothing was saved. To add the check anyway, use --yes.",
                                answer->trial->text);
        if (!ask_yes("Add the check anyway?"))
                return fail(STATUS_FAILED, ABORTED_TEXT);
        return change_add(context, arguments);
}
