/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/suggestion.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "base/url-login.h"

#define HASH_DIGITS 8
#define TOKEN_MIN_BYTES 8
/* Hexadecimal digits, long runs that are no words, or letters with a long number that is no year. German
 * compounds with "sch" have many consonants in a row. */
#define RANDOM                                                                                              \
        "(?i:[0-9a-f]{12})|[a-z]{28}|[A-Z0-9]{16}|(?=[a-z0-9]{16})[a-z]*[0-9]+[a-z]|"                       \
        "(?=[a-z]{14})(?![a-z]*sch)[a-z]*[b-df-hj-np-tv-xz]{6}|[A-Za-z]{2}(?!19|20)[0-9]{4}"
/* A number, a size such as 1920x1080, or a word. */
#define PIECE "[0-9]+(?:x[0-9]+)?|[A-Z]?[a-z]+|[A-Z]+(?![a-z])"

const char *suggestion_kind(const char *target) {
        if (g_regex_match_simple("^\\w+://", target, G_REGEX_RAW, 0))
                return "http";
        if (g_regex_match_simple("^(\\w[^:/@\\s]*|\\[.*\\]):\\d+$", target, G_REGEX_RAW, 0))
                return "tcp";
        return NULL;
}

char *suggestion_host_and_path(const char *target) {
        const char *start = url_split(target, LOGIN_LIKELY).host;
        const size_t n = strcspn(start, "?#");

        return g_strndup(start, n > 0 && start[n - 1] == '/' ? n - 1 : n);
}

/* ---- tokens; quptime_import/names.py has the same rules ---- */

static bool matches(const char *pattern, const char *text) {
        return g_regex_match_simple(pattern, text, G_REGEX_RAW, 0);
}

/* Each number or scrap of letters counts for a token, and each long word against it. So "Ab12cd34" has 4,
 * and "v1alpha1" has 2. */
static int oddness(const char *run) {
        g_auto(GStrv) pieces = g_regex_split_simple("(" PIECE ")", run, G_REGEX_RAW, 0);
        int sum = 0;

        for (char **piece = pieces; *piece; piece++)
                if (strlen(*piece) < 3 || !strpbrk(*piece, "aeiouyAEIOUY"))
                        sum += **piece != '\0';
                else
                        sum -= strlen(*piece) >= 5;
        return sum;
}

bool suggestion_is_token(const char *segment) {
        g_auto(GStrv) parts = g_regex_split_simple("%[0-9A-Fa-f]{2}", segment, G_REGEX_RAW, 0);
        g_autofree char *text = g_strjoinv("-", parts);
        g_auto(GStrv) runs = g_regex_split_simple("[^0-9A-Za-z]+", text, G_REGEX_RAW, 0);

        for (char **run = runs; *run && strlen(text) >= TOKEN_MIN_BYTES; run++)
                if (matches(RANDOM, *run) || oddness(*run) >= (strlen(*run) >= TOKEN_MIN_BYTES ? 3 : 4))
                        return true;
        return false;
}

/* ---- the name ---- */

/* A new password must not rename the check, so the hash omits the login. */
static char *with_hash(const char *name, const char *target) {
        const UrlParts url = url_split(target, LOGIN_LIKELY);
        g_autofree char *public =
                        g_strdup_printf("%.*s%s", (int) (url.authority - target), target, url.host);
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, public, -1);
        g_autofree char *start = text_clean(name, NAME_MAX_BYTES - strlen("~") - HASH_DIGITS);

        return g_strdup_printf("%s~%.*s", start, HASH_DIGITS, hash);
}

/* Status pages show names. So a name ends before a segment of the path that looks like a token. */
char *suggestion_name(const char *target) {
        const char *kind = suggestion_kind(target);
        g_autofree char *without_arguments =
                        g_strndup(target, kind ? strlen(target) : strcspn(target, " \t"));
        g_autofree char *name = suggestion_host_and_path(without_arguments);

        for (char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
                g_autofree char *segment = g_strndup(slash + 1, strcspn(slash + 1, "/"));

                if (suggestion_is_token(segment)) {
                        *slash = '\0';
                        return with_hash(name, without_arguments);
                }
        }
        return text_clean(name, NAME_MAX_BYTES);
}
