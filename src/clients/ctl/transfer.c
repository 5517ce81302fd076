/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/transfer.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/secret.h"
#include "base/text.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "wire/codec.h"

#define HEADER_MAX_BYTES 1024 /* the first line of an export */

void transfer_closep(FILE **file) {
        if (*file && *file != stdin)
                (void) fclose(*file);
}

ExitStatus transfer_fail(const char *action, const char *path) {
        return fail(STATUS_FAILED, "Cannot %s %s: %s.", action, path, g_strerror(errno));
}

ExitStatus transfer_done(const Context *context, ExitStatus status, const char *text) {
        if (status == STATUS_DONE && context->json != JSON_OFF)
                json_print("{}", context->json);
        if (status == STATUS_DONE)
                confirm_phrase(context, "%s", text);
        return status;
}

/* /tmp may be in memory. A container may have nothing else to write to. */
FILE *transfer_open_spool(void) {
        const char *const directories[] = { g_getenv("TMPDIR") ?: "/var/tmp", "/tmp", "/dev/shm" };

        for (size_t i = 0; i < G_N_ELEMENTS(directories); i++) {
                g_autofree char *path = g_build_filename(directories[i], "quctl-XXXXXX", NULL);
                const int fd = mkostemp(path, O_CLOEXEC);

                if (fd < 0)
                        continue;
                (void) unlink(path);
                return fdopen(fd, "w+");
        }
        return NULL;
}

/* ---- export ---- */

static bool put(FILE *file, const char *text) {
        if (file == stdout) {
                text_print_lines(text);
                return true;
        }
        return fputs(text, file) >= 0;
}

/* sum may be NULL. */
static ExitStatus write_history(
                Context *context, Export *export, FILE *file, const char *path, GChecksum *sum) {
        g_autofree char *cursor = NULL;

        do {
                g_autofree char *json = client_arguments("cursor", cursor, NULL);
                _cleanup_(answer_freep) Answer *answer = NULL;
                const ExitStatus status = daemon_call(context, "ExportHistory", json, &answer);

                if (status != STATUS_DONE)
                        return status;
                if (!put(file, answer->text ?: ""))
                        return transfer_fail("write", path);
                if (sum && answer->text)
                        g_checksum_update(sum, (const guchar *) answer->text, -1);
                if (!answer->range || !answer->range->complete)
                        export->doubt = "This node lacks a part of the history.";
                export->since = answer->range ? answer->range->since : 0;
                g_free(cursor);
                cursor = TAKE_PTR(answer->next_cursor);
        } while (text_is_set(cursor));
        return fflush(file) == 0 ? STATUS_DONE : transfer_fail("write", path);
}

/* The format has the checksum in the first line, and nothing after the history. */
static ExitStatus write_with_head(Context *context, Export *export, FILE *file, const char *path) {
        g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
        _cleanup_(transfer_closep) FILE *spool = transfer_open_spool();
        _cleanup_(secret_freep) char *head = NULL;
        g_autofree char *line = NULL;
        ExitStatus status;
        size_t size = 0;
        bool is_written;

        if (!spool)
                return transfer_fail("write", SPOOL_LABEL);
        status = write_history(context, export, spool, SPOOL_LABEL, sum);
        if (status != STATUS_DONE)
                return status;

        head = export->make_head(sum, export->userdata);
        is_written = fseek(spool, 0, SEEK_SET) == 0 && put(file, head);
        while (is_written && getline(&line, &size, spool) > 0)
                is_written = put(file, line);
        return is_written && feof(spool) && fflush(file) == 0 ? STATUS_DONE : transfer_fail("write", path);
}

static ExitStatus write_all(Context *context, Export *export, FILE *file, const char *path) {
        return export->make_head ? write_with_head(context, export, file, path)
                                 : write_history(context, export, file, path, /* sum= */ NULL);
}

static ExitStatus write_stream(Context *context, Export *export, FILE *file, const char *path) {
        const ExitStatus status = write_all(context, export, file, path);

        if (status == STATUS_DONE && export->doubt)
                return fail(STATUS_FAILED, "%s The output is incomplete. Run \"quctl doctor\".",
                                export->doubt);
        return status;
}

static int rename_durably(const char *from, const char *to) {
        g_autofree char *directory = g_path_get_dirname(to);
        _cleanup_(closep) int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

        if (rename(from, to) < 0)
                return -1;
        /* A directory may be writable but not readable, and some file systems cannot sync one. */
        return fd < 0 || fsync(fd) >= 0 || errno == EINVAL ? 0 : -1;
}

/* A file without a name vanishes if the command is killed. Not every file system has such files. */
static int open_draft(const char *draft, bool *ret_has_name) {
        g_autofree char *directory = g_path_get_dirname(draft);
        const int fd = access("/proc/self/fd", F_OK) < 0
                                       ? -1
                                       : open(directory, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);

        *ret_has_name = fd < 0;
        return fd >= 0 ? fd : open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
}

static int name_draft(int fd, const char *draft) {
        g_autofree char *open_file = g_strdup_printf("/proc/self/fd/%d", fd);

        return linkat(AT_FDCWD, open_file, AT_FDCWD, draft, AT_SYMLINK_FOLLOW);
}

/* The header is the first line of an export, and the second of a backup. */
bool transfer_is_earlier(const Export *export, const char *path) {
        _cleanup_(transfer_closep) FILE *file = fopen(path, "re");
        _cleanup_(history_export_freep) HistoryExport *header = NULL;
        g_autoptr(GString) line = g_string_new(NULL);
        unsigned n_lines = 0;
        int c;

        for (size_t i = 0; file && n_lines < 2 && i < BACKUP_HEAD_MAX_BYTES + HEADER_MAX_BYTES &&
                           (c = getc_unlocked(file)) != EOF;
                        i++) {
                if (line->len < HEADER_MAX_BYTES)
                        g_string_append_c(line, (char) c);
                if (c != '\n')
                        continue;
                if (codec_decode(&history_export_type, line->str, line->len, (void **) &header, NULL) >= 0)
                        return header->until > 0 && header->until < export->since / USEC_PER_SEC;
                g_string_truncate(line, 0);
                n_lines++;
        }
        return false;
}

static int keep_earlier(const Export *export, const char *path) {
        g_autofree char *kept =
                        g_strdup_printf("%s.before-%" G_GUINT64_FORMAT, path, export->since / USEC_PER_SEC);

        if (!transfer_is_earlier(export, path))
                return 0;
        if (rename(path, kept) < 0)
                return -1;
        warn("%s had an earlier history, which this cluster lacks. It was moved to %s.", path, kept);
        return 0;
}

static ExitStatus write_and_replace(Context *context, Export *export, const char *path) {
        g_autofree char *draft = g_strdup_printf("%s.%08x", path, g_random_int()), *name = NULL;
        bool has_name = false;
        const bool exists = access(path, F_OK) >= 0;
        const int fd = open_draft(draft, &has_name);
        _cleanup_(transfer_closep) FILE *file = fd < 0 ? NULL : fdopen(fd, "w");
        ExitStatus status;

        if (!file)
                return transfer_fail("write", path);
        status = write_all(context, export, file, path);
        name = g_strconcat(path, export->doubt && (exists || export->marks_doubt) ? INCOMPLETE_SUFFIX : "",
                        NULL);
        if (status == STATUS_DONE &&
                        (fsync(fd) < 0 || (!has_name && name_draft(fd, draft) < 0) ||
                                        keep_earlier(export, name) < 0 || rename_durably(draft, name) < 0))
                status = transfer_fail("write", name);
        if (status != STATUS_DONE) {
                (void) unlink(draft);
                return status;
        }

        export->is_written = true;
        if (!export->doubt)
                return STATUS_DONE;
        return fail(STATUS_FAILED, "%s The incomplete data is in %s%s. Run \"quctl doctor\".", export->doubt,
                        name, exists ? ", and the existing file is unchanged" : "");
}

/* A link, a device or a pipe must stay what it is. NULL: the path names no file that can be replaced. */
static char *replaceable_path(const char *path) {
        g_autofree char *target = NULL;
        struct stat file;

        if (lstat(path, &file) < 0 || S_ISREG(file.st_mode))
                return g_strdup(path);
        if (g_str_has_prefix(path, "/dev/fd/") || g_str_has_prefix(path, "/proc/"))
                return NULL;
        target = realpath(path, NULL);
        return target && stat(target, &file) >= 0 && S_ISREG(file.st_mode) ? g_steal_pointer(&target) : NULL;
}

ExitStatus transfer_export(Context *context, Export *export, const char *path) {
        _cleanup_(transfer_closep) FILE *file = NULL;
        g_autofree char *replaced = NULL;
        int fd;

        if (g_str_equal(path, "-") || g_str_equal(path, "/dev/stdout"))
                return write_stream(context, export, stdout, "standard output");
        replaced = replaceable_path(path);
        if (replaced)
                return write_and_replace(context, export, replaced);

        fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        file = fd < 0 ? NULL : fdopen(fd, "w");
        if (!file)
                return transfer_fail("write", path);
        export->is_written = true;
        return write_stream(context, export, file, path);
}

/* ---- import ---- */

/* The bus takes only valid text. */
static ExitStatus check_line(const char *line, size_t size, uint64_t number, const char *path) {
        if (number == 1 && g_str_has_prefix(line, BACKUP_START))
                return fail(STATUS_FAILED,
                                "%s is a backup. Use \"quctl restore\". For its history alone, import "
                                "the file without its first line.",
                                path);
        if (size <= EXPORT_LINE_MAX_BYTES && g_utf8_validate_len(line, size, NULL) &&
                        !noncharacter_find(line, size))
                return STATUS_DONE;
        if (number > 1)
                return fail(STATUS_FAILED,
                                "Line %" G_GUINT64_FORMAT " of the export is damaged. To import the "
                                "other lines, delete it. Nothing was imported.",
                                number);
        return fail(STATUS_FAILED,
                        "%s is not the output of \"quctl history export\". If it is compressed, "
                        "unpack it first.",
                        path);
}

/* Reads whole lines until the part is full. It is empty at the end of the file. */
static ExitStatus read_part(FILE *file, const char *path, GString *part, uint64_t *n_lines) {
        ExitStatus status = STATUS_DONE;
        int c = 0;

        g_string_truncate(part, 0);
        while (status == STATUS_DONE && c != EOF && part->len < (size_t) HISTORY_TEXT_BYTES) {
                const size_t start = part->len;

                for (c = 0; c != '\n' && part->len - start <= EXPORT_LINE_MAX_BYTES &&
                                (c = getc_unlocked(file)) != EOF;)
                        g_string_append_c(part, (char) c);
                if (ferror(file))
                        return transfer_fail("read", path);
                status = check_line(part->str + start, part->len - start, ++*n_lines, path);
        }
        return status;
}

/* No entry precedes the number 1, so the answer has only the range. */
static void warn_if_incomplete(Context *context) {
        _cleanup_(client_error_done) ClientError error = { 0 };
        _cleanup_(answer_freep) Answer *answer = NULL;

        if (client_call(context->client, "ExportHistory", "{\"cursor\":\"1\"}", &answer, &error) >= 0 &&
                        answer->range && !answer->range->complete)
                warn("The history is still incomplete, because the file lacks entries too. Run \"quctl "
                     "doctor\" to see which. Another file can fill them.");
}

ExitStatus transfer_import(Context *context, FILE *file, unsigned n_read, const char *label) {
        g_autoptr(GString) part = g_string_new(NULL);
        g_autofree char *cursor = NULL;
        uint64_t n_lines = n_read;

        do {
                _cleanup_(answer_freep) Answer *answer = NULL;
                g_autofree char *json = NULL;
                ExitStatus status;

                status = read_part(file, label, part, &n_lines);
                if (status != STATUS_DONE)
                        return status;
                if (part->len == 0)
                        return fail(STATUS_FAILED, "%s is %s. Nothing was imported.", label,
                                        cursor ? "cut short" : "empty");
                /* The daemon counts empty lines, so its errors name the line of the file. */
                for (; n_read > 0; n_read--)
                        g_string_prepend_c(part, '\n');
                json = client_arguments("text", part->str, "cursor", cursor, NULL);
                status = daemon_call(context, "ImportHistory", json, &answer);
                if (status != STATUS_DONE)
                        return status;
                g_free(cursor);
                cursor = TAKE_PTR(answer->next_cursor);
        } while (text_is_set(cursor));
        warn_if_incomplete(context);
        return STATUS_DONE;
}
