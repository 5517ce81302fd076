/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/watched-file.h"

#include <unistd.h>

#include "base/limits.h"
#include "core/history.h"
#include "node/identity-files.h"
#include "store/file.h"

static char *path_of(const LocalNode *local) {
        return g_build_filename(local->files->paths->state_dir, "watched.json", NULL);
}

char *watched_file_take(const LocalNode *local) {
        g_autofree char *path = path_of(local);
        char *text = NULL;
        size_t size = 0;

        if (file_read(path, SMALL_FILE_MAX_BYTES, &text, &size) < 0)
                return NULL;
        (void) unlink(path);
        return text;
}

void watched_file_write(const LocalNode *local) {
        g_autofree char *path = NULL, *text = NULL;

        if (!local->core)
                return;

        path = path_of(local);
        text = core_history_watched(local->core, instant_now());
        (void) g_file_set_contents_full(path, text, /* length= */ -1,
                        G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_ONLY_EXISTING, 0600, NULL);
}
