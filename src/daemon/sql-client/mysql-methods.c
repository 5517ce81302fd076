/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/mysql-methods.h"

#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct {
        const char *name;
        bool is_loaded; /* libmariadb has parsec from version 3.4 on */
} methods[] = {
        { "mysql_native_password" },
        { "caching_sha2_password" },
        { "sha256_password" },
        { "client_ed25519" },
        { "parsec" },
        { "mysql_clear_password" },
};

/* The plug-ins must match the library. The archive and the packages have them beside their copy of it.
 * Without such a folder, the library is the host's, and knows where its plug-ins are. */
static void use_folder_beside_library(MYSQL *connection) {
        char folder[PATH_MAX];
        const char *slash;
        Dl_info library;

        /* The text is a constant within the library. */
        if (!dladdr(mysql_get_client_info(), &library) || !(slash = strrchr(library.dli_fname, '/')))
                return;
        (void) snprintf(folder, sizeof folder, "%.*s/libmariadb3/plugin", (int) (slash - library.dli_fname),
                        library.dli_fname);
        if (access(folder, X_OK) == 0)
                (void) mysql_options(connection, MYSQL_PLUGIN_DIR, folder);
}

void mysql_methods_load(MYSQL *connection) {
        use_folder_beside_library(connection);
        for (size_t i = 0; i < sizeof methods / sizeof *methods; i++)
                methods[i].is_loaded = mysql_client_find_plugin(
                                connection, methods[i].name, MYSQL_METHOD_PLUGIN_TYPE);
}

bool mysql_methods_have(const char *name) {
        for (size_t i = 0; i < sizeof methods / sizeof *methods; i++)
                if (strcmp(methods[i].name, name) == 0)
                        return methods[i].is_loaded;
        return false;
}
