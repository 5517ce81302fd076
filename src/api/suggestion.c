/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/suggestion.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "base/token-guess.h"
#include "base/url-login.h"
#include "config/connection-string.h"
#include "model/kinds.h"
#include "model/peer.h"

#define HASH_DIGITS 8

/* MySQL and MariaDB block a host after 100 probes of a tcp check, and with it that host's applications. */
static CheckKind kind_of_address(const char *address) {
        uint16_t port;

        if (address_split(address, /* ret_host= */ NULL, &port) >= 0 &&
                        port == check_kinds[CHECK_MYSQL].port)
                return CHECK_MYSQL;
        return CHECK_TCP;
}

const char *suggestion_kind(const char *target) {
        const int database = connection_string_kind(target);

        if (database >= 0)
                return check_kind_to_string(database);
        if (g_regex_match_simple("^\\w+://", target, G_REGEX_RAW, 0))
                return "http";
        if (g_regex_match_simple("^(\\w[^:/@\\s]*|\\[.*\\]):\\d+$", target, G_REGEX_RAW, 0))
                return check_kind_to_string(kind_of_address(target));
        return NULL;
}

char *suggestion_host_and_path(const char *target) {
        const char *start = url_split(target, LOGIN_LIKELY).host;
        const size_t n = strcspn(start, "?#");

        return g_strndup(start, n > 0 && start[n - 1] == '/' ? n - 1 : n);
}

/* A new password must not rename the check, so the hash omits the login. */
static char *with_hash(const char *name, const char *target) {
        const UrlParts url = url_split(target, LOGIN_LIKELY);
        g_autofree char *public =
                        g_strdup_printf("%.*s%s", (int) (url.authority - target), target, url.host);
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, public, -1);
        g_autofree char *start = text_clean(name, NAME_MAX_BYTES - strlen("~") - HASH_DIGITS);

        return g_strdup_printf("%s~%.*s", start, HASH_DIGITS, hash);
}

/* Any part of an invalid string may be its password. */
static char *name_of_connection_string(const char *target) {
        _cleanup_(connection_string_done) ConnectionString string = {};

        if (connection_string_split(target, &string, /* reterr_problem= */ NULL) < 0)
                return g_strdup(suggestion_kind(target));
        return text_clean(string.target, NAME_MAX_BYTES);
}

/* Status pages show names. So a name ends before a segment of the path that looks like a token. */
static char *name_of_target(const char *target) {
        const char *kind = suggestion_kind(target);
        g_autofree char *without_arguments =
                        g_strndup(target, kind ? strlen(target) : strcspn(target, " \t"));
        g_autofree char *name = suggestion_host_and_path(without_arguments);

        if (!kind && strchr(without_arguments, '=') && connection_string_is_of_dotnet(target))
                return g_strdup("database"); /* any part may be the password */
        for (char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
                g_autofree char *segment = g_strndup(slash + 1, strcspn(slash + 1, "/"));

                if (looks_like_token(segment)) {
                        *slash = '\0';
                        return with_hash(name, without_arguments);
                }
        }
        return text_clean(name, NAME_MAX_BYTES);
}

char *suggestion_name(const char *target) {
        return connection_string_kind(target) >= 0 ? name_of_connection_string(target)
                                                   : name_of_target(target);
}
