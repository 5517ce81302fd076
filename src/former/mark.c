/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/mark.h"

#include <string.h>
#include <unistd.h>

#include "base/names.h"
#include "store/mark.h"

char *former_mark_path(const Paths *paths) {
        return paths_config(paths, FILE_MARK);
}

int former_mark_move(const Paths *paths, const Durable *durable, char **reterr_text) {
        g_autofree char *old = former_mark_path(paths);
        int r;

        if (strcmp(old, paths->mark) == 0 || access(old, F_OK) < 0)
                return 0;
        r = mark_check(old, paths->database, durable->state_id, durable->generation, reterr_text);
        if (r < 0)
                return r;
        if (mark_write(paths->mark, durable->state_id, durable->generation) >= 0)
                (void) unlink(old);
        return 0;
}
