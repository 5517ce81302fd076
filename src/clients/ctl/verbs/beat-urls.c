/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "check urls" and "cluster rotate-beat-key". */

#include <glib.h>
#include <string.h>

#include "base/names.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/yaml.h"
#include "ctl/beat-token.h"
#include "ctl/confirm.h"
#include "ctl/document.h"
#include "ctl/node-file.h"
#include "ctl/output.h"
#include "ctl/verbs.h"

static ExitStatus read_with_secrets(Context *context, Document **ret) {
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        ExitStatus status;

        if (context->host || context->machine)
                return fail(STATUS_USAGE, "The token is read from " FILE_CLUSTER
                                          " on the disk. Run the command on the node itself.");
        status = daemon_node(context, &node);
        if (status == STATUS_DONE)
                status = node_file_read(context, node, "the token may be wrong", &text);
        if (status != STATUS_DONE)
                return status;
        if (yaml_parse(&document_type, text, strlen(text), (void **) ret,
                            /* reterr= */ NULL) < 0)
                return fail(STATUS_FAILED, "Cannot parse " FILE_CLUSTER ".");
        return STATUS_DONE;
}

static ExitStatus run_urls(Context *context, const Arguments *arguments) {
        const char *id_or_name = arguments_word(arguments, 0);
        g_autofree char *word = text_shell_word(id_or_name);
        _cleanup_(document_freep) Document *document = NULL;
        const ExitStatus status = read_with_secrets(context, &document);
        const Check *check;

        if (status != STATUS_DONE)
                return status;
        check = document_check(document, id_or_name);
        if (!check || check->type != CHECK_BEAT)
                return fail(STATUS_FAILED,
                                "There is no beat check \"%s\". Run \"quctl check list\" to list the "
                                "checks.",
                                id_or_name);
        if (!text_is_set(check->token))
                return fail(STATUS_FAILED,
                                "This check has no token. Run \"quctl check edit %s --new-token\".", word);
        return beat_token_print_again(context, check, arguments_bool(arguments, "for-server"));
}

static const Flag urls_flags[] = {
        { .name = "for-server", .type = FLAG_BOOL, .help = "Print the commands to paste on a server" },
        {},
};

const Verb verb_check_urls = {
        .name = "check urls",
        .args = "ID|NAME",
        .help = "Print the URL file of a server or job",
        .more = "The token stays the same. Run the command as root, on a node.\n",
        .flags = urls_flags,
        .listed_by = "ListChecks",
        .run = run_urls,
};

static void list_checks_with_tokens(const Context *context, const Document *document) {
        bool is_first = true;

        FOREACH (const Check, check, document->checks) {
                g_autofree char *word = NULL;

                if (check->type != CHECK_BEAT || !text_is_set(check->token))
                        continue;
                if (is_first)
                        inform(context, "Each URL file and each curl line with the previous pin no longer "
                                        "works.\nPrint the new lines:");
                is_first = false;
                word = text_shell_word(check->name);
                inform(context, "  quctl check urls %s", word);
        }
}

static ExitStatus run_rotate(Context *context, const Arguments *arguments) {
        _cleanup_(document_freep) Document *document = NULL;
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = daemon_call(context, "RotateBeatKey", "{}", &answer);
        if (status != STATUS_DONE)
                return status;
        confirm_phrase(context, "rotated the key for beats");
        if (wants_text(context) && draft_get_document(context, &document) == STATUS_DONE)
                list_checks_with_tokens(context, document);
        return STATUS_DONE;
}

const Verb verb_cluster_rotate_beat_key = {
        .name = "cluster rotate-beat-key",
        .help = "Replace a stolen key for beats",
        .more = "Each server and job with a pin then needs the new lines of \"quctl check urls\".\n"
                "That also applies to a curl line in a crontab.\n"
                "A restore does not undo this.\n",
        .method = "RotateBeatKey",
        .run = run_rotate,
};
