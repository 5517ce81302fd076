/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/discreet.h"

#include <assert.h>
#include <string.h>

#include "base/token-guess.h"
#include "base/url-mask.h"
#include "model/alert.h"
#include "model/check.h"
#include "model/command-login.h"
#include "model/proxy.h"

#define HIDDEN "***"

/* Any other header may carry a key. */
static bool is_harmless_header(const char *name) {
        static const char *const harmless[] = { "accept", "accept-encoding", "accept-language",
                "cache-control", "connection", "content-type", "host", "upgrade", "user-agent", NULL };
        g_autofree char *lower = g_ascii_strdown(name, -1);

        return g_strv_contains(harmless, lower);
}

static char *hide_header(const char *header) {
        g_autofree char *name = g_strndup(header, strcspn(header, ":"));

        return is_harmless_header(name) ? g_strdup(header) : g_strconcat(name, ": " HIDDEN, NULL);
}

/* "key=abc" becomes "key=***". A parameter without a name may be the key itself. */
static void append_parameter(GString *to, const char *parameter, size_t n) {
        const char *equals = memchr(parameter, '=', n);
        const size_t n_name = equals ? (size_t) (equals - parameter) : 0;
        g_autofree char *name = g_strndup(parameter, n_name);

        if (equals && !looks_like_token(name))
                g_string_append_printf(to, "%s=", name);
        if (n > 0)
                g_string_append(to, HIDDEN);
}

/* Hides the tokens among the parts that the separators divide. */
static void append_parts(GString *to, const char *text, const char *separators) {
        while (*text) {
                const size_t n = strcspn(text, separators), n_separators = strspn(text + n, separators);
                g_autofree char *part = g_strndup(text, n);

                g_string_append(to, looks_like_token(part) ? HIDDEN : part);
                g_string_append_len(to, text + n, (gssize) n_separators);
                text += n + n_separators;
        }
}

static char *hide_in_command(const char *command) {
        g_autofree char *discreet = command_shown(command);
        GString *hidden = g_string_new(NULL);

        append_parts(hidden, discreet, " \t\"'=/");
        return g_string_free(hidden, /* free_segment= */ FALSE);
}

static char *hide_in_check(const Field *field, const Check *check, const char *text) {
        GString *parameter;

        switch (field->offset) {
        case offsetof(Check, headers):
                return hide_header(text);
        case offsetof(Check, data):
        case offsetof(Check, send):
                return g_strdup(HIDDEN);
        case offsetof(Check, oauth_params):
                parameter = g_string_new(NULL);
                append_parameter(parameter, text, strlen(text));
                return g_string_free(parameter, /* free_segment= */ FALSE);
        case offsetof(Check, target):
                return check->type == CHECK_EXEC ? hide_in_command(text) : check_target_masked(check);
        default:
                return text_mask_urls(text);
        }
}

char *discreet_text(const ObjectType *type, const Field *field, const void *object, const char *text) {
        assert(field);
        assert(object);
        assert(text);

        if (field->flags & FIELD_PROXY)
                return proxy_masked(text);
        if (type == &check_type)
                return hide_in_check(field, object, text);
        if (type == &alert_type && field->offset == offsetof(Alert, command))
                return hide_in_command(text);
        return text_mask_urls(text);
}
