/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/quorum-file.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/names.h"
#include "loop/journal.h"
#include "node/identity-files.h"
#include "store/file.h"

#define RESERVED_BYTES 32768

typedef struct Writing {
        char *path, *text;
        int error;
} Writing;

static char *path_of(const LocalNode *local) {
        return g_build_filename(local->files->paths->state_dir, FILE_QUORUM, NULL);
}

/* A crash may leave a damaged text, which the core ignores. */
static int overwrite(const char *path, const char *text, size_t size) {
        _cleanup_(closep) int fd = open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);

        if (fd < 0 || write(fd, text, size) != (ssize_t) size || ftruncate(fd, (off_t) size) < 0 ||
                        fdatasync(fd) < 0)
                return -EIO;
        return 0;
}

static void write_padded(void *userdata) {
        Writing *writing = userdata;
        g_autofree char *padded = g_strdup_printf("%-*s\n", RESERVED_BYTES - 1, writing->text);

        writing->error = file_replace(writing->path, padded, strlen(padded), 0600);
        if (writing->error < 0 && overwrite(writing->path, padded, strlen(padded)) >= 0)
                writing->error = 0;
}

static void on_written(void *userdata, int error) {
        g_autofree Writing *writing = userdata;

        if (writing->error < 0)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot write %s: %s. After a restart, a notification about the quorum may "
                                "be repeated or missing.",
                                writing->path, g_strerror(-writing->error));
        g_free(writing->path);
        g_free(writing->text);
}

void quorum_file_write(LocalNode *local, char *text_consumed) {
        const Writing writing = { path_of(local), text_consumed };

        store_run(local->store, write_padded, on_written, g_memdup2(&writing, sizeof writing));
}

char *quorum_file_open(LocalNode *local) {
        g_autofree char *path = path_of(local);
        char *text = NULL;
        size_t size = 0;
        int r;

        r = file_read(path, DOCUMENT_MAX_BYTES, &text, &size);
        if (r == -ENOENT || (r >= 0 && size < RESERVED_BYTES))
                quorum_file_write(local, g_strdup(text ?: "{}"));
        return text;
}
