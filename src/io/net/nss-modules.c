/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/nss-modules.h"

#include <dlfcn.h>
#include <glib.h>

static char *module_problem(const char *service) {
        g_autofree char *file = g_strdup_printf("libnss_%s.so.2", service);
        const char *error;
        void *module;

        if (g_str_equal(service, "files") || g_str_equal(service, "dns")) /* parts of the C library */
                return NULL;
        module = dlopen(file, RTLD_LAZY | RTLD_NODELETE);
        if (module) {
                (void) dlclose(module);
                return NULL;
        }
        /* The error begins with the object at fault. That is the bare name only if no file was found, and
         * then all programs of the host skip the module. */
        error = dlerror();
        if (!error || g_str_has_prefix(error, file))
                return NULL;
        return g_strdup_printf("cannot load the NSS module %s (%s)", service, error);
}

char *nss_modules_problem(const char *path, const char *database) {
        g_autofree char *text = NULL, *line = NULL;
        g_autofree char *pattern = g_strdup_printf("^[ \t]*%s[ \t]*:([^#\n]*)", database);
        g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
        g_autoptr(GMatchInfo) match = NULL;
        g_auto(GStrv) services = NULL;
        char *problem = NULL;

        if (!g_file_get_contents(path, &text, NULL, NULL) || !g_regex_match(regex, text, 0, &match))
                return NULL;
        line = g_match_info_fetch(match, 1);
        services = g_regex_split_simple("\\s|\\[.*?]", line, G_REGEX_RAW, 0);
        for (char **service = services; *service && !problem; service++)
                if (**service)
                        problem = module_problem(*service);
        return problem;
}
