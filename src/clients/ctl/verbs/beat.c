/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/beat.h"
#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/output.h"
#include "ctl/verbs.h"

static const Flag beat_flags[] = {
        { .name = "start",
                        .type = FLAG_BOOL,
                        .field = "start",
                        .help = "Report that the job begins, to measure or limit its duration" },
        { .name = "fail", .type = FLAG_BOOL, .field = "fail", .help = "Report that the job failed" },
        { .name = "message",
                        .type = FLAG_TEXT,
                        .bits = FLAG_BYTES,
                        .value = "TEXT",
                        .max = SMALL_FILE_MAX_BYTES,
                        .help = "Show this text with the beat" },
        { .name = "token",
                        .type = FLAG_TEXT,
                        .bits = FLAG_SECRET,
                        .value = "TOKEN",
                        .max = SECRET_FIELD_MAX_BYTES,
                        .help = "Authorize with the token of the check, not polkit" },
        { .name = "token-file",
                        .type = FLAG_TEXT,
                        .value = "FILE",
                        .max = PATH_MAX,
                        .file_of = "token",
                        .help = "Read --token from a file (-: standard input)" },
        {},
};

static const char *reported(const Arguments *arguments) {
        if (arguments_bool(arguments, "start"))
                return "the start";
        return arguments_bool(arguments, "fail") ? "a failed run" : "a run";
}

/* Prints nothing into a pipe, because cron would mail it. */
static ExitStatus run_beat(Context *context, const Arguments *arguments) {
        const char *token = arguments_text(arguments, "token");
        /* A job's output may be long, or not UTF-8. That must not cost the beat. */
        g_autofree char *message = beat_lines(arguments_text(arguments, "message"),
                        arguments_bool(arguments, "fail"), BEAT_MESSAGE_MAX_BYTES);
        _cleanup_(answer_freep) Answer *answer = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        ExitStatus status;
        GString *json;

        if (arguments_bool(arguments, "start") && (arguments_bool(arguments, "fail") || *message))
                return fail(STATUS_USAGE, "--start cannot be combined with --fail or --message.");

        json = g_string_append_c(g_string_sized_new(2 * SECRET_FIELD_MAX_BYTES), '{');
        append_field(json, "id_or_name", arguments_word(arguments, 0));
        if (token)
                append_field(json, "token", token);
        g_string_append(json, ",\"options\":{");
        append_field(json, "message", message);
        append_fields(json, beat_flags, arguments);
        text = g_string_free(g_string_append(json, "}}"), /* free_segment= */ FALSE);
        status = daemon_call(context, token ? "BeatWithToken" : "Beat", text, &answer);
        if (status == STATUS_DONE && is_for_people(context))
                confirm_phrase(context, "reported %s of %s", reported(arguments),
                                confirm_subject(context, arguments_word(arguments, 0)));
        return status;
}

const Verb verb_beat = {
        .name = "beat",
        .args = "ID|NAME",
        .help = "Report that a job has run",
        .flags = beat_flags,
        .listed_by = "ListChecks",
        .method = "Beat",
        .run = run_beat,
};
