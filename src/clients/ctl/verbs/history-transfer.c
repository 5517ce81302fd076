/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "history export" and "history import". */

#include <glib.h>

#include "ctl/output.h"
#include "ctl/transfer.h"
#include "ctl/verbs.h"

static ExitStatus run_export(Context *context, const Arguments *arguments) {
        Export export = {};
        ExitStatus status;

        if (arguments_n_words(arguments) > 1)
                return fail(STATUS_USAGE, "Name only one file. Usage: quctl history export [FILE]");
        status = transfer_export(context, &export, arguments_word(arguments, 0) ?: "-");
        return export.is_written ? transfer_done(context, status, "exported the history") : status;
}

const Verb verb_history_export = {
        .name = "history export",
        .args = "[FILE]",
        .help = "Write the history to a file or standard output",
        .run = run_export,
};

static ExitStatus run_import(Context *context, const Arguments *arguments) {
        const char *path = arguments_word(arguments, 0);
        const bool is_stdin = g_str_equal(path, "-");
        _cleanup_(transfer_closep) FILE *file = is_stdin ? stdin : fopen(path, "re");
        ExitStatus status;

        if (!file)
                return transfer_fail("read", path);
        status = transfer_import(context, file, /* n_read= */ 0, is_stdin ? "Standard input" : path);
        return transfer_done(context, status, "imported the history");
}

const Verb verb_history_import = {
        .name = "history import",
        .args = "FILE",
        .help = "Add missing history from an exported file",
        .run = run_import,
};
