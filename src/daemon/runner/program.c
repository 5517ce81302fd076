/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "runner/program.h"

#include <errno.h>
#include <glib.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/names.h"
#include "store/error.h"

#define LINKS_MAX 8

/* In a sticky directory, other users cannot replace an entry that they do not own. */
static bool others_can_write(const struct stat *st) {
        return st->st_mode & (S_IWGRP | S_IWOTH) && !S_ISLNK(st->st_mode) &&
               !(S_ISDIR(st->st_mode) && st->st_mode & S_ISVTX);
}

static char *link_target(const char *path) {
        g_autofree char *parent = g_path_get_dirname(path), *link = g_file_read_link(path, NULL);

        return link ? g_build_filename(g_path_is_absolute(link) ? "/" : parent, link, NULL) : NULL;
}

static int verify(const char *path, uid_t owner, unsigned n_links, char **reterr_text) {
        g_autofree char *parent = g_path_get_dirname(path), *target = NULL;
        struct stat st;
        int r;

        r = strcmp(parent, path) == 0 ? 0 : verify(parent, owner, n_links, reterr_text);
        if (r < 0)
                return r;
        if (lstat(path, &st) < 0)
                return FAIL(-EACCES, reterr_text, "cannot access %s: %s", path, g_strerror(errno));
        if ((st.st_uid != 0 && st.st_uid != owner) || others_can_write(&st))
                return FAIL(-EPERM, reterr_text, "%s must be owned by root and writable only by root", path);
        if (!S_ISLNK(st.st_mode))
                return 0;

        target = link_target(path);
        if (!target || n_links >= LINKS_MAX)
                return FAIL(-ELOOP, reterr_text, "cannot follow the symbolic link %s", path);
        return verify(target, owner, n_links + 1, reterr_text);
}

/* A script gets this path as $0. check_log looks for utils.sh beside it, and check_postgres acts on its
 * name. So only links that keep the name are followed. */
static char *path_to_run(const char *verified) {
        g_autofree char *target = link_target(verified);

        return target && g_str_has_suffix(target, strrchr(verified, '/')) ? path_to_run(target)
                                                                          : g_strdup(verified);
}

static int accept_program(
                const char *directory, const char *path, uid_t owner, char **ret_path, char **reterr_text) {
        struct stat st;
        int r;

        /* Even with the sticky bit, any user could add a hard link to a program of root. */
        if (stat(directory, &st) < 0 || st.st_mode & (S_IWGRP | S_IWOTH))
                return FAIL(-EPERM, reterr_text, "%s must be writable only by root", directory);
        r = verify(path, owner, 0, reterr_text);
        if (r < 0)
                return r;
        if (!g_file_test(path, G_FILE_TEST_IS_REGULAR) || access(path, X_OK) < 0)
                return FAIL(-EACCES, reterr_text, "%s must be a file that all users can execute", path);

        *ret_path = path_to_run(path);
        return 0;
}

int program_find(char *const *directories, uid_t owner, const char *name, char **ret_path,
                char **reterr_text) {
        g_autofree char *base = g_path_get_basename(name), *all = g_strjoinv(", ", (char **) directories);

        for (char *const *directory = directories; *directory; directory++) {
                g_autofree char *path = g_build_filename(*directory, base, NULL);

                if (!g_path_is_absolute(*directory))
                        return FAIL(-EINVAL, reterr_text,
                                        "\"%s\" in " ENV_PROGRAMS " must be an absolute path", *directory);
                if ((strcmp(name, base) == 0 || strcmp(name, path) == 0) &&
                                (access(path, F_OK) >= 0 || errno == EACCES))
                        return accept_program(*directory, path, owner, ret_path, reterr_text);
        }
        return FAIL(-ENOENT, reterr_text, "%s is not a program in %s", name, all);
}
