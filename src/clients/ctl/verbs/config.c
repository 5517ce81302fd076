/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl config: show, compare and apply the cluster configuration. */

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/names.h"
#include "config/portable.h"
#include "config/yaml-json.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/change.h"
#include "ctl/confirm.h"
#include "ctl/document.h"
#include "ctl/exported-keys.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/verbs.h"
#include "display/text.h"

#define PLANS_MAX 50

#define ADOPT_FLAG                                                                                          \
        { .name = "adopt", .type = FLAG_BOOL, .help = "Restore the configuration from a backup" }

#define ADD_FLAG                                                                                            \
        { .name = "add", .type = FLAG_BOOL, .help = "Add the entries of the file, and keep all others" }

#define REPLACE_FLAG                                                                                        \
        {                                                                                                   \
                .name = "replace", .type = FLAG_BOOL,                                                       \
                .help = "Match by name, and remove what the files do not list"                              \
        }

#define OWNER_FLAG                                                                                          \
        {                                                                                                   \
                .name = "owner", .type = FLAG_TEXT, .value = "NAME", .max = NAME_MAX_BYTES,                 \
                .help = "With --replace: replace only the checks and windows of this owner"                 \
        }

/* ---- show ---- */

#define BAD_REPLY_TEXT                                                                                      \
        "The reply of the daemon is not valid YAML. Check that quctl and quptimed have the same version."

static ExitStatus make_portable(char **text) {
        _cleanup_(document_freep) Document *document = NULL;

        if (yaml_parse(&document_type, *text, strlen(*text), (void **) &document,
                            /* reterr= */ NULL) < 0)
                return fail(STATUS_FAILED, BAD_REPLY_TEXT);
        g_free(*text);
        *text = portable_text(document);
        return STATUS_DONE;
}

static ExitStatus print_json(const Context *context, const char *text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        g_autoptr(GString) json = g_string_new(NULL);

        if (tree_parse(text, strlen(text), &tree, &diagnostic) < 0 || !tree)
                return fail(STATUS_FAILED, BAD_REPLY_TEXT);
        tree_to_json(json, tree, /* type= */ NULL); /* as deep as the tree, which has a limit */
        json_print(json->str, context->json);
        return STATUS_DONE;
}

static ExitStatus run_show(Context *context, const Arguments *arguments) {
        const bool is_portable = arguments_bool(arguments, "portable");
        g_autofree char *text = NULL;
        ExitStatus status;
        uint64_t version;

        status = draft_fetch(context, &text, &version);
        if (status == STATUS_DONE) /* a portable file goes into Git, so its keys stay masked */
                status = is_portable ? make_portable(&text) : exported_keys_restore(context, &text);
        if (status != STATUS_DONE)
                return status;
        pager_open(context);
        if (context->json != JSON_OFF)
                return print_json(context, text);
        text_print_lines(text);
        return STATUS_DONE;
}

static const Flag show_flags[] = {
        { .name = "portable",
                        .type = FLAG_BOOL,
                        .help = "Omit IDs, versions, nodes and what has an owner, for a file in Git" },
        {},
};

const Verb verb_config_show = {
        .name = "config show",
        .help = "Show the cluster configuration",
        .more = "You can edit the output and pass it to \"quctl config apply\".\n"
                "Secrets are shown as {kept: true}, which leaves them unchanged.\n",
        .flags = show_flags,
        .run = run_show,
};

/* ---- files ---- */

static const char *label_of(const char *path) {
        return g_str_equal(path, "-") ? "(standard input)" : path;
}

/* the caller frees with secret_free() */
static ExitStatus read_file(Context *context, const char *path, char **ret) {
        int r;

        r = read_value(context, path, DOCUMENT_MAX_BYTES, ret);
        return r < 0 ? read_value_fail(r, label_of(path), DOCUMENT_MAX_BYTES) : STATUS_DONE;
}

/* ---- diff ---- */

typedef struct Proposal {
        ConfigFiles files;
        char *text;
        Draft draft;
        GPtrArray *differences;
        bool has_grave_warning;
} Proposal;

static void proposal_done(Proposal *proposal) {
        config_files_done(&proposal->files);
        (void) secret_free(proposal->text);
        g_clear_pointer(&proposal->differences, g_ptr_array_unref);
}

static ExitStatus proposal_read(Proposal *proposal, Context *context, const Arguments *arguments) {
        const char *path = arguments_word(arguments, 0);
        const size_t n = arguments_n_words(arguments);

        proposal->draft = (Draft){ .label = n > 1 ? "the configuration" : label_of(path),
                .adopt = arguments_bool(arguments, "adopt"),
                .add = arguments_bool(arguments, "add"),
                .owner = arguments_text(arguments, "owner") };
        if (proposal->draft.owner && (!*proposal->draft.owner || !arguments_bool(arguments, "replace")))
                return fail(STATUS_USAGE, "--owner needs a name, and --replace.");
        if (proposal->draft.add && (proposal->draft.adopt || arguments_bool(arguments, "replace")))
                return fail(STATUS_USAGE, "--add cannot be combined with --adopt or --replace.");
        if (!arguments_bool(arguments, "replace"))
                return n > 1 || g_file_test(path, G_FILE_TEST_IS_DIR)
                                       ? fail(STATUS_USAGE, "A directory or several files need --replace.")
                                       : read_file(context, path, &proposal->text);
        if (proposal->draft.adopt)
                return fail(STATUS_USAGE, "--adopt cannot be combined with --replace.");

        for (size_t i = 0; i < n; i++) {
                ExitStatus status =
                                config_files_add(&proposal->files, context, arguments_word(arguments, i));

                if (status != STATUS_DONE)
                        return status;
        }
        proposal->draft.replace = &proposal->files;
        proposal->text = yaml_emit(
                        &document_type, proposal->files.document, /* comment= */ NULL, YAML_BLANK_SECRETS);
        /* An empty list is not written, and a missing one would keep the pages. */
        if (proposal->files.lists_pages && list_length(proposal->files.document->pages) == 0) {
                _cleanup_(secret_freep) char *text = proposal->text;

                proposal->text = g_strconcat(text, "pages: []\n", NULL);
        }
        return STATUS_DONE;
}

/* Asks the daemon what the files would change. */
static ExitStatus proposal_plan(Proposal *proposal, Context *context) {
        _cleanup_(client_error_done) ClientError error = { 0 };
        const bool is_first = !proposal->differences;
        g_autoptr(GPtrArray) warnings = NULL;
        ExitStatus status;

        proposal->draft.expected = 0;
        proposal->draft.remove_node = NULL; /* borrowed from the differences */
        g_clear_pointer(&proposal->differences, g_ptr_array_unref);
        status = draft_check(context, &proposal->draft, &proposal->differences, &warnings, &error);
        if (status != STATUS_DONE)
                return draft_fail(status, &proposal->draft, &error);
        proposal->has_grave_warning = warnings_find_grave(warnings);
        if (is_first)
                warnings_show(warnings, proposal->draft.label);
        return STATUS_DONE;
}

static ExitStatus proposal_init(Proposal *proposal, Context *context, const Arguments *arguments) {
        const ExitStatus status = proposal_read(proposal, context, arguments);

        proposal->draft.text = proposal->text;
        return status == STATUS_DONE ? proposal_plan(proposal, context) : status;
}

static const Flag diff_flags[] = { ADD_FLAG, ADOPT_FLAG, REPLACE_FLAG, OWNER_FLAG, {} };

static ExitStatus show_plan(Context *context, const GPtrArray *differences) {
        if (context->json != JSON_OFF)
                json_print_list(&document_change_type, differences, context->json);
        else if (!context->quiet) {
                pager_open(context);
                differences_show(context, differences);
        }
        return differences->len > 0 ? STATUS_DIFFERENT : STATUS_DONE;
}

static ExitStatus run_diff(Context *context, const Arguments *arguments) {
        _cleanup_(proposal_done) Proposal proposal = {};
        ExitStatus status = proposal_init(&proposal, context, arguments);

        return status == STATUS_DONE ? show_plan(context, proposal.differences) : status;
}

const Verb verb_config_diff = {
        .name = "config diff",
        .args = "FILE [FILE]",
        .help = "Show what a configuration file would change",
        .more = "If FILE is \"-\", standard input is read. Secrets are compared but not shown.\n"
                "The exit status is 5 if there are differences.\n",
        .flags = diff_flags,
        .run = run_diff,
};

/* ---- apply ---- */

static const Flag apply_flags[] = {
        { .name = "yes",
                        .letter = 'y',
                        .type = FLAG_BOOL,
                        .help = "Remove checks, alerts and nodes without asking" },
        ADD_FLAG,
        ADOPT_FLAG,
        REPLACE_FLAG,
        OWNER_FLAG,
        { .name = "dry-run", .type = FLAG_BOOL, .help = "Only show what would change" },
        {},
};

static bool lists_any(const Tree *tree, const DocumentList *list) {
        const Tree *entries = tree_get(tree, list->name);
        const GPtrArray *items = entries ? entries->items : NULL;

        FOREACH (const Tree, entry, items) {
                const Tree *type = tree_get(entry, "type");

                if (list->type != &check_type || !type ||
                                !g_str_equal(type->text, check_kind_to_string(CHECK_NODE)))
                        return true;
        }
        return false;
}

/* Refuses removals that suggest a half-written configuration. */
static ExitStatus refuse_suspicious(const GPtrArray *differences, const Draft *draft, const char *removed) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;

        (void) tree_parse(draft->text, strlen(draft->text), &tree, &diagnostic);
        for (size_t i = DOCUMENT_CHECKS; i <= DOCUMENT_ALERTS; i++) {
                const DocumentList *list = &document_lists[i];
                const char *label = !lists_any(tree, list) ? draft->label
                                    : draft->replace       ? draft->replace->emptied_by[i]
                                                           : NULL;

                if (label && differences_n_removed(differences, list->type->name) > 0)
                        return fail(STATUS_FAILED,
                                        "There is no %s in %s. Nothing was changed. To remove %s, use "
                                        "--yes.",
                                        list->type->name, label, removed);
        }
        return STATUS_DONE;
}

/* Removing a node is permanent, so it always needs a confirmation. */
static ExitStatus refuse_unasked(const GPtrArray *differences, const Draft *draft, const char *removed) {
        const char *peer = differences_removed_peer(differences);

        if (refuse_suspicious(differences, draft, removed) != STATUS_DONE)
                return STATUS_FAILED;
        if (peer)
                return fail(STATUS_FAILED,
                                "%s does not list node %s. Nothing was changed. Add the node to the file, "
                                "or use --yes to remove the node permanently.",
                                draft->label, peer);
        return STATUS_DONE;
}

static ExitStatus confirm(const Context *context, const Proposal *proposal) {
        const GPtrArray *differences = proposal->differences;
        const Draft *draft = &proposal->draft;
        g_autofree char *removed = differences_removed(differences), *question = NULL;

        if (!removed && proposal->has_grave_warning && ask_is_welcome(context))
                return ask_yes("Apply anyway?") ? STATUS_DONE : fail(STATUS_FAILED, ABORTED_TEXT);
        if (!removed || (!ask_possible() && refuse_unasked(differences, draft, removed) == STATUS_DONE))
                return STATUS_DONE;
        if (wants_text(context))
                differences_propose(context, differences);
        if (!ask_possible())
                return STATUS_FAILED;
        question = g_strdup_printf("Remove %s?", removed);
        return ask_yes(question) ? STATUS_DONE : fail(STATUS_FAILED, ABORTED_TEXT);
}

static ExitStatus report_applied(
                const Context *context, const Proposal *proposal, bool yes, uint64_t version) {
        g_autofree char *removed = differences_removed(proposal->differences);
        const bool has_asked = !yes && ask_possible();

        if (wants_text(context))
                differences_show(context, proposal->differences);
        if (removed && !has_asked && !context->quiet)
                warn("Removed %s that %s does not list.", removed, proposal->draft.label);
        if (is_for_people(context))
                confirm_phrase(context, "applied the changes");
        else
                inform(context, "cluster version now %" G_GUINT64_FORMAT, version);
        return proposal->draft.replace ? STATUS_DIFFERENT : STATUS_DONE;
}

/* The daemon applies only the plan that was confirmed here, so the report is true, and nothing is removed
 * unseen. If another change has altered the plan meanwhile, this makes a new one. */
static ExitStatus apply(Context *context, Proposal *proposal, bool yes) {
        Draft *draft = &proposal->draft;

        for (unsigned n_plans = 1; proposal->differences->len > 0; n_plans++) {
                _cleanup_(client_error_done) ClientError error = { 0 };
                ExitStatus status = yes ? STATUS_DONE : confirm(context, proposal);
                uint64_t version = 0;

                if (status != STATUS_DONE)
                        return status;
                draft_allow_peers(draft, proposal->differences);
                draft_expect(draft, proposal->differences);
                status = draft_apply(context, draft, &version, &error);
                if (status == STATUS_DONE)
                        return report_applied(context, proposal, yes, version);
                if (g_strcmp0(error.name, BUS_ERROR_CONFLICT) != 0 || n_plans == PLANS_MAX)
                        return draft_fail(status, draft, &error);

                status = proposal_plan(proposal, context);
                if (status != STATUS_DONE)
                        return status;
        }
        confirm_phrase(context, "no changes");
        if (context->json != JSON_OFF)
                json_print("{}", context->json);
        return STATUS_DONE;
}

static ExitStatus run_apply(Context *context, const Arguments *arguments) {
        _cleanup_(proposal_done) Proposal proposal = {};
        const ExitStatus status = proposal_init(&proposal, context, arguments);

        if (status != STATUS_DONE)
                return status;
        if (!arguments_bool(arguments, "dry-run"))
                return apply(context, &proposal, arguments_bool(arguments, "yes"));
        if (proposal.differences->len == 0)
                confirm_phrase(context, "no changes");
        return show_plan(context, proposal.differences);
}

const Verb verb_config_apply = {
        .name = "config apply",
        .args = "FILE [FILE]",
        .help = "Apply a configuration file",
        .more = "If FILE is \"-\", standard input is read. Changes made in the cluster since the\n"
                "file's \"version:\" are kept.\n"
                "On a terminal, quctl asks before it removes a check, an alert or a node.\n"
                "Without a terminal, removing the last check or the last alert needs --yes.\n"
                "\nWith --replace, the files list all checks, alerts, windows and pages that have no "
                "owner.\n"
                "The exit status is then 5 if anything changed. See \"man quptime-git\".\n",
        .flags = apply_flags,
        .method = "ApplyDocument",
        .run = run_apply,
};

const Verb verb_cluster_edit = {
        .name = "cluster edit",
        .help = "Change settings of the whole cluster",
        .type = &document_type,
        .method = "EditCluster",
        .done = "updated",
        .run = change_edit,
};
