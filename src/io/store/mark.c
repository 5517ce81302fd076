/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/mark.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "store/access.h"
#include "store/error.h"
#include "store/file.h"

/* The comment is part of the format: a file with another one is rejected. */
static char *mark_text(const char *state_id, uint64_t generation) {
        g_autofree char *body = NULL, *sum = NULL;

        body = g_strdup_printf(
                        "# Written by quptimed: how far this node's register has come. A register that is "
                        "behind is an old copy.\n"
                        "state_id: %s\n"
                        "generation: %" G_GUINT64_FORMAT "\n",
                        state_id, generation);
        sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, body, -1);
        return g_strdup_printf("%schecksum: %s\n", body, sum);
}

static bool line_of(char *const *lines, const char *name, const char **ret) {
        for (; *lines; lines++)
                if (g_str_has_prefix(*lines, name)) {
                        *ret = *lines + strlen(name);
                        return true;
                }
        return false;
}

/* The last line has the checksum of all bytes before it. */
static bool is_intact(const char *text) {
        const char *last = g_strrstr(text, "\nchecksum: ");
        g_autofree char *sum = NULL, *expected = NULL;

        if (!last)
                return false;
        last++;
        sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, last - text);
        expected = g_strdup_printf("checksum: %s\n", sum);
        return strcmp(last, expected) == 0;
}

static int parse(const char *text, char **ret_state_id, uint64_t *ret_generation) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", /* max_tokens= */ 8);
        const char *state_id, *number;
        uint64_t generation;

        if (!line_of(lines, "state_id: ", &state_id) || !line_of(lines, "generation: ", &number) ||
                        !g_ascii_string_to_unsigned(number, 10, 0, G_MAXUINT64, &generation, NULL))
                return -EBADMSG;
        if (!is_intact(text))
                return -EBADMSG;

        *ret_state_id = g_strdup(state_id);
        *ret_generation = generation;
        return 0;
}

static int fail_damaged(const char *path, char **reterr_text) {
        return FAIL(-EBADMSG, reterr_text,
                        "%s is damaged, so the daemon cannot check that the database is current. If "
                        "no data was lost or restored on this disk, delete the file. Otherwise "
                        "run " RESET_COMMAND ".",
                        path);
}

int mark_check(const char *path, const char *database_path, const char *state_id, uint64_t generation,
                char **reterr_text) {
        g_autofree char *text = NULL, *marked_id = NULL;
        uint64_t marked;
        size_t size;
        int r;

        assert(path);
        assert(database_path);
        assert(state_id);

        r = file_read(path, SMALL_FILE_MAX_BYTES, &text, &size);
        if (r == -ENOENT)
                return 0;
        if (r < 0) {
                g_autofree char *advice = file_owner_advice(path, r);

                return FAIL(r, reterr_text, "Cannot read %s: %s.%s", path, g_strerror(-r), advice);
        }
        if (strlen(text) != size || parse(text, &marked_id, &marked) < 0)
                return fail_damaged(path, reterr_text);
        if (strcmp(marked_id, state_id) != 0 || generation >= marked)
                return 0;

        return FAIL(-ESTALE, reterr_text,
                        "%s is out of date (transaction %" G_GUINT64_FORMAT
                        ", but %s records %" G_GUINT64_FORMAT
                        "). It was restored from a copy, or its log was lost. " RESET_ADVICE,
                        database_path, generation, path, marked);
}

int mark_write(const char *path, const char *state_id, uint64_t generation) {
        g_autofree char *text = NULL;

        assert(path);
        assert(state_id);

        text = mark_text(state_id, generation);
        return file_replace(path, text, strlen(text), 0600);
}

/* The text fits into one sector, so a power cut leaves the old one or the new one. */
int mark_advance(const char *path, const char *state_id, uint64_t generation) {
        g_autofree char *text = mark_text(state_id, generation);
        _cleanup_(closep) int fd = open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
        const ssize_t size = (ssize_t) strlen(text);
        struct stat st;

        if (fd >= 0 && fstat(fd, &st) >= 0 && st.st_size == size &&
                        pwrite(fd, text, (size_t) size, 0) == size)
                return 0;
        return mark_write(path, state_id, generation);
}
