/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Enable, disable and remove checks, by name or by tag. Each check is a change of its own, but a mistyped
 * name or tag prevents all of them. */

#include "ctl/ask.h"
#include "ctl/change.h"
#include "ctl/check-list.h"
#include "ctl/document.h"
#include "ctl/output.h"

/* A tag may select more than the user thinks. */
static bool is_confirmed(const Context *context, const Arguments *arguments, const GPtrArray *checks) {
        const bool removes_by_tag =
                        context->verb == &verb_check_remove && arguments_given(arguments, "tags");
        g_autofree char *question =
                        g_strdup_printf("Remove %u check%s?", checks->len, checks->len == 1 ? "" : "s");

        if (!removes_by_tag || arguments_bool(arguments, "yes") || !ask_possible())
                return true;
        FOREACH (const Check, check, checks)
                inform(context, "%s", check->name);
        return ask_yes(question);
}

static ExitStatus change_each(Context *context, const GPtrArray *checks) {
        FOREACH (const Check, check, checks) {
                const ExitStatus status = change_one(context, check->id, check->name);

                if (status != STATUS_DONE)
                        return status;
                warnings_show_of_change(context);
                context->changed_version = 0;
        }
        return STATUS_DONE;
}

static ExitStatus change_selected(Context *context, const Arguments *arguments) {
        const bool has_tags = arguments_given(arguments, "tags");
        _cleanup_(check_list_done) CheckList list = {};
        g_autoptr(GPtrArray) checks = NULL;
        ExitStatus status;

        if (!has_tags && arguments_n_words(arguments) == 0)
                return fail(STATUS_USAGE, "Too few arguments. Usage: quctl %s ID|NAME…, or --tags TAG,…",
                                context->verb->name);
        if (!has_tags && arguments_n_words(arguments) == 1)
                return change_simply(context, arguments);

        status = check_list_init(&list, context, arguments);
        if (status == STATUS_DONE)
                status = check_list_read(&list, context, &checks);
        if (status == STATUS_DONE)
                status = check_list_require_tags(&list);
        if (status != STATUS_DONE)
                return status;

        if (!is_confirmed(context, arguments, checks))
                return fail(STATUS_FAILED, ABORTED_TEXT);
        return change_each(context, checks);
}

static const Flag switch_flags[] = { CHECK_TAGS_FLAG, {} };

static const Flag remove_flags[] = {
        CHECK_TAGS_FLAG,
        { .name = "yes", .letter = 'y', .type = FLAG_BOOL, .help = "Remove by tag without asking" },
        {},
};

const Verb verb_check_enable = {
        .name = "check enable",
        .args = "[ID|NAME]",
        .help = "Enable checks",
        .flags = switch_flags,
        .listed_by = "ListChecks",
        .method = "EnableCheck",
        .done = "enabled",
        .run = change_selected,
};

const Verb verb_check_disable = {
        .name = "check disable",
        .args = "[ID|NAME]",
        .help = "Disable checks",
        .flags = switch_flags,
        .listed_by = "ListChecks",
        .method = "DisableCheck",
        .done = "disabled",
        .run = change_selected,
};

const Verb verb_check_remove = {
        .name = "check remove",
        .args = "[ID|NAME]",
        .help = "Remove checks",
        .flags = remove_flags,
        .listed_by = "ListChecks",
        .method = "RemoveCheck",
        .done = "removed",
        .run = change_selected,
};
