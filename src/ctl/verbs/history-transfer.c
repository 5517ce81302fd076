/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "history export" and "history import". Both stream, because a history can have hundreds of megabytes. */

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/text.h"
#include "ctl/call.h"
#include "ctl/history-filter.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "display/history-text.h"

static void close_filep(FILE **file) {
        if (*file && *file != stdin)
                (void) fclose(*file);
}

static ExitStatus fail_file(const char *action, const char *path) {
        return fail(STATUS_FAILED, "Cannot %s %s: %s.", action, path, g_strerror(errno));
}

static ExitStatus report_done(const Context *context, ExitStatus status, const char *text) {
        if (status == STATUS_DONE && context->json != JSON_OFF)
                json_print("{}", context->json);
        if (status == STATUS_DONE)
                inform(context, "%s", text);
        return status;
}

/* ---- export ---- */

static ExitStatus export_to(Context *context, FILE *file, const char *path) {
        g_autofree char *cursor = NULL;
        bool complete = true;

        do {
                g_autofree char *json = client_arguments("cursor", cursor, NULL);
                _cleanup_(answer_freep) Answer *answer = NULL;
                const ExitStatus status = daemon_call(context, "ExportHistory", json, &answer);

                if (status != STATUS_DONE)
                        return status;
                if (file == stdout)
                        text_print_lines(answer->text ?: "");
                else if (fputs(answer->text ?: "", file) < 0)
                        return fail_file("write", path);
                complete = complete && answer->range && answer->range->complete;
                g_free(cursor);
                cursor = TAKE_PTR(answer->next_cursor);
        } while (text_is_set(cursor));

        if (!complete)
                warn(HISTORY_INCOMPLETE_TEXT);
        return fflush(file) == 0 ? STATUS_DONE : fail_file("write", path);
}

/* A failed export must not destroy the previous backup. */
static ExitStatus export_and_replace(Context *context, const char *path) {
        g_autofree char *draft = g_strconcat(path, ".XXXXXX", NULL);
        const int fd = g_mkstemp(draft); /* mode 0600 */
        _cleanup_(close_filep) FILE *file = fd < 0 ? NULL : fdopen(fd, "w");
        ExitStatus status;

        if (!file)
                return fail_file("write", path);
        status = export_to(context, file, path);
        if (status == STATUS_DONE && (fsync(fd) < 0 || rename(draft, path) < 0))
                status = fail_file("write", path);
        if (status != STATUS_DONE)
                (void) unlink(draft);
        return status;
}

static ExitStatus run_export(Context *context, const Arguments *arguments) {
        const char *path = arguments_word(arguments, 0) ?: "-";
        _cleanup_(close_filep) FILE *file = NULL;
        struct stat existing;

        if (arguments_n_words(arguments) > 1)
                return fail(STATUS_USAGE, "Name only one file. Usage: quctl history export [FILE]");
        if (g_str_equal(path, "-") || g_str_equal(path, "/dev/stdout"))
                return export_to(context, stdout, "standard output");

        /* A link, a device or a pipe must stay what it is. */
        if (lstat(path, &existing) < 0 || S_ISREG(existing.st_mode))
                return report_done(context, export_and_replace(context, path), "exported the history");
        file = fopen(path, "we");
        if (!file)
                return fail_file("write", path);
        return report_done(context, export_to(context, file, path), "exported the history");
}

const Verb verb_history_export = {
        .name = "history export",
        .args = "[FILE]",
        .help = "Write the history to a file or standard output",
        .run = run_export,
};

/* ---- import ---- */

/* Reads whole lines until the part is full. It is empty at the end of the file. */
static ExitStatus read_part(FILE *file, const char *path, GString *part) {
        int c = 0;

        g_string_truncate(part, 0);
        while (part->len <= (size_t) HISTORY_TEXT_MAX_BYTES &&
                        (c != '\n' || part->len < (size_t) HISTORY_TEXT_BYTES) &&
                        (c = getc_unlocked(file)) != EOF)
                g_string_append_c(part, (char) c);
        if (ferror(file))
                return fail_file("read", path);
        if (part->len > (size_t) HISTORY_TEXT_MAX_BYTES ||
                        !g_utf8_validate_len(part->str, part->len, NULL) ||
                        noncharacter_find(part->str, part->len))
                return fail(STATUS_FAILED,
                                "%s is not the output of \"quctl history export\". If it is compressed, "
                                "unpack it first.",
                                path);
        return STATUS_DONE;
}

static ExitStatus import_from(Context *context, FILE *file, const char *path) {
        g_autoptr(GString) part = g_string_new(NULL);
        g_autofree char *cursor = NULL;

        do {
                _cleanup_(answer_freep) Answer *answer = NULL;
                g_autofree char *json = NULL;
                ExitStatus status;

                status = read_part(file, path, part);
                if (status != STATUS_DONE)
                        return status;
                if (part->len == 0)
                        return fail(STATUS_FAILED, "%s is %s. Nothing was imported.", path,
                                        cursor ? "cut short" : "empty");
                json = client_arguments("text", part->str, "cursor", cursor, NULL);
                status = daemon_call(context, "ImportHistory", json, &answer);
                if (status != STATUS_DONE)
                        return status;
                g_free(cursor);
                cursor = TAKE_PTR(answer->next_cursor);
        } while (text_is_set(cursor));
        return STATUS_DONE;
}

static ExitStatus run_import(Context *context, const Arguments *arguments) {
        const char *path = arguments_word(arguments, 0);
        const bool is_stdin = g_str_equal(path, "-");
        _cleanup_(close_filep) FILE *file = is_stdin ? stdin : fopen(path, "re");
        ExitStatus status;

        if (!file)
                return fail_file("read", path);
        status = import_from(context, file, is_stdin ? "Standard input" : path);
        return report_done(context, status, "imported the history");
}

const Verb verb_history_import = {
        .name = "history import",
        .args = "FILE",
        .help = "Add the exported history of an earlier cluster",
        .run = run_import,
};
