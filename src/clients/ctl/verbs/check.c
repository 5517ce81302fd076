/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>

#include "base/text.h"
#include "client/hold-text.h"
#include "ctl/call.h"
#include "ctl/check-list.h"
#include "ctl/check-trial.h"
#include "ctl/confirm.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/show.h"
#include "ctl/verbs.h"
#include "display/cells.h"
#include "display/text.h"
#include "display/words.h"

const Verb verb_check_add = {
        .name = "check add",
        .type = &check_type,
        .method = "AddCheck",
        .run = check_add,
};

static void add_row(Table *table, const CheckInfo *info) {
        const Check *check = &info->check;
        const usec_t every = check->type == CHECK_BEAT ? check->every : check_interval(check);
        const char *target = text_is_set(check->schedule) ? check->schedule : check->target;
        g_autofree char *tags = check->tags ? g_strjoinv(", ", check->tags) : NULL;
        g_autofree char *interval = duration_text(every);
        g_autoptr(GString) alerts = g_string_new(NULL);

        FOREACH (const NotifiedAlert, alert, info->alerts)
                g_string_append_printf(alerts, "%s%s", alerts->len > 0 ? ", " : "", alert->name);
        table_add(table, check->name);
        table_add(table, check_info_noun(info));
        table_add_color(table, check_marked_word(info), check_state_color(info));
        table_add(table, text_is_set(target) ? target : "-");
        table_add(table, every > 0 ? interval : "-");
        table_add(table, alerts->len > 0 ? alerts->str : "-");
        table_add(table, tags ?: "-");
}

/* Below the table, because a column would have no room beside the targets. */
static void print_troubles(const Context *context, const GPtrArray *checks) {
        g_autoptr(GPtrArray) lines = lines_new();

        FOREACH (const CheckInfo, check, checks) {
                g_autofree char *reason = NULL;

                if (!check_is_marked(check) && !check_dissent(check))
                        continue;
                if (lines->len == 0)
                        (void) lines_add(lines);
                reason = check_reason(check, daemon_time(context));
                line_printf(lines_add(lines), COLOR_NONE, "%s is %s; %s", check->check.name,
                                check_marked_word(check), reason);
        }
        print_wrapped(lines, wanted_width(context));
}

static void list_for_people(const Context *context, const GPtrArray *checks, bool with_tags) {
        static const char *const headers[] = { "NAME", "TYPE", "STATE", "TARGET", "EVERY", "ALERTS",
                "TAGS" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ false);

        FOREACH (const CheckInfo, check, checks)
                add_row(table, check);
        if (!with_tags)
                table_remove_column(table, "TAGS");
        table_print(table, &style, stdout);
        print_troubles(context, checks);
}

static ExitStatus run_list(Context *context, const Arguments *arguments) {
        _cleanup_(check_list_done) CheckList list = {};
        g_autoptr(GPtrArray) checks = NULL;
        ExitStatus status;

        status = check_list_init(&list, context, arguments);
        if (status != STATUS_DONE)
                return status;

        list.all = arguments_bool(arguments, "all");
        if (context->json != JSON_OFF) {
                JsonOutput output = { .mode = context->json };

                status = check_list_write_json(&list, context, &output, /* keys= */ NULL);
                if (status == STATUS_DONE)
                        json_end(&output);
                return status == STATUS_DONE ? check_list_require_tags(&list) : status;
        }

        status = check_list_read(&list, context, &checks);
        if (status != STATUS_DONE)
                return status;

        pager_open(context);
        if (is_for_people(context))
                list_for_people(context, checks, list.shows_tags);
        else
                show_checks(context, checks, list.shows_tags, daemon_time(context));
        return check_list_require_tags(&list);
}

static const Flag list_flags[] = { CHECK_STATE_FLAG, CHECK_TAG_FLAGS,
        { .name = "all", .type = FLAG_BOOL, .help = "Also show the checks of nodes that are up" }, {} };

const Verb verb_check_list = {
        .name = "check list",
        .args = "[ID|NAME]",
        .flags = list_flags,
        .help = "List the checks and their states",
        .run = run_list,
};

const Verb verb_check_edit = {
        .name = "check edit",
        .args = "ID|NAME",
        .help = "Change a check",
        .listed_by = "ListChecks",
        .type = &check_type,
        .method = "EditCheck",
        .done = "updated",
        .run = check_edit,
};

static const Flag test_flags[] = {
        { .name = "state",
                        .type = FLAG_TEXT,
                        .value = "STATE",
                        .choices = "down recovered up unstable stable",
                        .standard = "down",
                        .help = "Simulate this event: down, recovered, up, unstable or stable" },
        {},
};

static ExitStatus run_test(Context *context, const Arguments *arguments) {
        const char *id_or_name = arguments_word(arguments, 0), *state = arguments_text(arguments, "state");
        g_autofree char *json = client_arguments("id_or_name", id_or_name, "state", state ?: "down", NULL);
        g_autofree char *name = text_escape(id_or_name), *text = NULL, *escaped = NULL;
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;
        bool delivered;

        status = daemon_call(context, "TestCheck", json, &answer);
        if (status != STATUS_DONE)
                return status;
        text = test_results_text(answer->results, /* is_check= */ true, &delivered);
        escaped = text_escape_lines(text);
        if (!delivered)
                return fail(STATUS_FAILED, "%s", text);
        if (is_for_people(context))
                confirm_test(context, "for check", id_or_name, answer->results);
        else if (wants_text(context))
                (void) printf("test of %s: %s\n", name, escaped);
        return STATUS_DONE;
}

const Verb verb_check_test = {
        .name = "check test",
        .args = "ID|NAME",
        .help = "Send a test notification for a check",
        .more = "This command does not probe. To probe now, run \"quctl check probe\".\n"
                "To try a check without saving it, add --dry-run to \"check add\" or \"check edit\".\n",
        .flags = test_flags,
        .listed_by = "ListChecks",
        .method = "TestCheck",
        .run = run_test,
};
