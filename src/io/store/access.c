/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/access.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <pwd.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <unistd.h>

#include "api/container.h"
#include "base/cleanup.h"

#define IMAGE_USER 9901 /* USER in packaging/container/Containerfile */
/* A container that keeps restarting accepts no "docker exec", and its own root has no capabilities. */
#define AS_ROOT_WITH_VOLUMES                                                                                \
        "docker run --rm --user 0 --volumes-from quptime $(docker inspect -f '{{.Image}}' quptime)"

/* ---- owners ---- */

static char *user_name(uid_t user) {
        const struct passwd *entry = getpwuid(user);

        return entry ? g_strdup(entry->pw_name) : g_strdup_printf("user %u", (unsigned) user);
}

static char *way_to_own(const char *directory, uid_t owner) {
        g_autofree char *word = g_shell_quote(directory);
        g_autofree char *command = g_strdup_printf("chown -R %u:%u %s", geteuid(), getegid(), word);

        if (!is_in_container())
                return g_strdup_printf("%s \"%s\".",
                                owner == 0 ? "Run" : "Start the daemon as the owner, or run", command);
        /* The other containers and volumes expect the image's user too, so no chown would be enough. */
        if (geteuid() != IMAGE_USER)
                return g_strdup_printf("The image needs user %d. Remove \"user:\" from the Compose file, or "
                                       "--user from the command.",
                                IMAGE_USER);
        return g_strdup_printf("Run \"" AS_ROOT_WITH_VOLUMES " %s\".", command);
}

/* path is the directory, or a file in it. NULL: the owner is not the cause. */
static char *owner_advice(const char *path, const char *directory, int error) {
        g_autofree char *owner = NULL, *self = NULL, *way_out = NULL;
        struct stat st;

        if ((error != -EACCES && error != -EPERM) || stat(path, &st) < 0 || st.st_uid == geteuid())
                return NULL;

        owner = user_name(st.st_uid);
        self = user_name(geteuid());
        way_out = way_to_own(directory, st.st_uid);
        return g_strdup_printf(
                        " %s belongs to %s, but the daemon runs as %s. %s", path, owner, self, way_out);
}

char *directory_owner_advice(const char *directory, int error) {
        assert(directory);

        return owner_advice(directory, directory, error) ?: g_strdup("");
}

char *file_owner_advice(const char *path, int error) {
        g_autofree char *directory = NULL;

        assert(path);

        directory = g_path_get_dirname(path);
        return owner_advice(path, directory, error) ?: directory_owner_advice(directory, error);
}

/* ---- modes ---- */

char *file_closing_command(const char *path) {
        g_autofree char *directory = NULL, *word = NULL;

        assert(path);

        if (!is_in_container())
                return g_strdup_printf("chmod 0600 %s", path);
        directory = g_path_get_dirname(path);
        word = g_shell_quote(directory);
        return g_strdup_printf(AS_ROOT_WITH_VOLUMES " chmod -R go= %s", word);
}

/* Takes the steps of file_replace(). A file system with a fixed private mode passes. */
static bool ignores_chmod(const char *directory) {
        g_autofree char *path = g_build_filename(directory, ".mode-XXXXXX", NULL);
        _cleanup_(closep) int fd = g_mkstemp_full(path, O_WRONLY | O_CLOEXEC, 0600);
        struct stat st;
        bool is_open;

        if (fd < 0)
                return false;
        (void) fchmod(fd, 0600);
        is_open = fstat(fd, &st) >= 0 && (st.st_mode & 0077) != 0;
        fd = close_fd(fd); /* some network shares cannot remove an open file */
        (void) unlink(path);
        return is_open;
}

char *directory_mode_advice(const char *directory) {
        assert(directory);

        if (!ignores_chmod(directory))
                return g_strdup("");
        return g_strdup_printf(" The file system of %s ignores chmod. Move the node's files to %s, or mount "
                               "the file system so that only their owner has access.",
                        directory, advice_for_here("one such as ext4", "a Docker volume"));
}
