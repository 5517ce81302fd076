/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl check wait: the gate of a deployment. The daemon does the waiting. */

#include "ctl/call.h"
#include "ctl/check-list.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "model/wait.h"

#define DEFAULT_TIMEOUT "5m"
#define ANSWER_SLACK_USEC (30 * USEC_PER_SEC)

static ExitStatus append_checks(Context *context, const Arguments *arguments, GString *json) {
        const size_t n = arguments_n_words(arguments);
        g_auto(GStrv) checks = g_new0(char *, n + 1);
        ExitStatus status = STATUS_DONE;

        for (size_t i = 0; i < n && status == STATUS_DONE; i++)
                status = id_complete(context, "ListChecks", arguments_word(arguments, i), &checks[i]);
        append_list(json, "checks", checks);
        return status;
}

static ExitStatus report(const Context *context, const Answer *answer, const char *timeout) {
        const unsigned total = (unsigned) answer->total;

        if (answer->up) {
                inform(context, "%u %s up.", total, total == 1 ? "check is" : "checks are");
                return STATUS_DONE;
        }
        FOREACH (const NotUp, check, answer->not_up)
                inform(context, "%s: %s", check->name, check->detail);
        return fail(STATUS_UNHEALTHY, "%u of %u %s not up within %s.", list_length(answer->not_up), total,
                        total == 1 ? "check was" : "checks were", timeout);
}

static ExitStatus run_wait(Context *context, const Arguments *arguments) {
        const char *timeout = arguments_text(arguments, "timeout") ?: DEFAULT_TIMEOUT;
        char *const *tags = arguments_list(arguments, "tags");
        g_autoptr(GString) json = g_string_new("{\"request\":{");
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;
        usec_t duration;

        if (arguments_n_words(arguments) == 0 && !(tags && *tags))
                return fail(STATUS_USAGE,
                                "Too few arguments. Usage: quctl check wait ID|NAME…, or --tags TAG,…");
        if (usec_from_duration(timeout, &duration) < 0 || duration == 0 || duration > WAIT_MAX_USEC)
                return fail(STATUS_USAGE,
                                "Invalid --timeout. Use a duration of at most 1h, such as 90s or 5m.");

        context->answer_usec = duration + ANSWER_SLACK_USEC;
        status = append_checks(context, arguments, json);
        if (status != STATUS_DONE)
                return status;

        append_list(json, "tags", tags);
        append_field(json, "timeout", timeout);
        g_string_append(json, "}}");
        status = daemon_call(context, "WaitForChecks", json->str, &answer);
        return status == STATUS_DONE ? report(context, answer, timeout) : status;
}

static const Flag wait_flags[] = {
        CHECK_TAGS_FLAG,
        { .name = "timeout",
                        .type = FLAG_TEXT,
                        .value = "DURATION",
                        .standard = DEFAULT_TIMEOUT,
                        .help = "Fail after this time, at most 1h" },
        {},
};

const Verb verb_check_wait = {
        .name = "check wait",
        .args = "[ID|NAME]",
        .help = "Probe checks, and wait until they are up",
        .more = "Only probes that begin after this command count. At the timeout, the exit status is 6.\n",
        .flags = wait_flags,
        .listed_by = "ListChecks",
        .method = "WaitForChecks",
        .run = run_wait,
};
