/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/levels-file.h"

#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "node/identity-files.h"
#include "store/file.h"

typedef struct Writing {
        char *path, *text;
} Writing;

static char *path_of(const LocalNode *local) {
        return g_build_filename(local->files->paths->state_dir, "levels.json", NULL);
}

char *levels_file_read(const LocalNode *local) {
        g_autofree char *path = path_of(local);
        char *text = NULL;
        size_t size = 0;

        return file_read(path, SMALL_FILE_MAX_BYTES, &text, &size) < 0 ? NULL : text;
}

static void write_file(void *userdata) {
        const Writing *writing = userdata;

        /* The old text may name too high a level. */
        if (file_replace(writing->path, writing->text, strlen(writing->text), 0600) < 0)
                (void) unlink(writing->path);
}

static void on_written(void *userdata, int error) {
        g_autofree Writing *writing = userdata;

        g_free(writing->path);
        g_free(writing->text);
}

void levels_file_write(LocalNode *local, char *text_consumed) {
        Writing *writing = g_new0(Writing, 1);

        writing->path = path_of(local);
        writing->text = text_consumed;
        store_run(local->store, write_file, on_written, writing);
}
