/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/path.h"

#include <assert.h>

#include "base/list.h"
#include "base/text.h"

bool check_has_path(const Check *check) {
        assert(check);

        return text_is_set(check->via);
}

bool check_names_path(const Check *check, const Check *path) {
        return check_has_path(check) &&
               (g_strcmp0(check->via, path->id) == 0 || g_strcmp0(check->via, path->name) == 0);
}

bool checks_name_path(const GPtrArray *checks, const Check *path) {
        FOREACH (const Check, check, checks)
                if (check_names_path(check, path))
                        return true;
        return false;
}

const char *check_dependency_at(const Check *check, unsigned i) {
        const unsigned n_paths = check_has_path(check);

        if (i < n_paths)
                return check->via;
        return check->depends_on ? check->depends_on[i - n_paths] : nullptr;
}

unsigned check_n_dependencies(const Check *check) {
        return check_has_path(check) + (check->depends_on ? g_strv_length(check->depends_on) : 0);
}

bool check_has_dependencies(const Check *check) {
        return check_dependency_at(check, 0) != nullptr;
}

/* A node may probe a path once a second, so that must be cheap for both sides. */
static bool can_test_line(CheckKind kind) {
        return kind == CHECK_ICMP || kind == CHECK_TCP || kind == CHECK_UDP || kind == CHECK_TLS ||
               kind == CHECK_HTTP;
}

const char *path_obstacle(const Check *path) {
        if (!can_test_line(path->type))
                return "its type is not icmp, tcp, udp, tls or http";
        if (check_has_path(path))
                return "it is behind a line itself";
        if (path->invert)
                return "it is inverted";
        if (path->slower_than > 0)
                return "it fails if it is only slow";
        if (check_logs_in_first(path) || text_is_set(path->user) || text_is_set(path->password))
                return "it logs in";
        return nullptr;
}
