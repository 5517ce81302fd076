/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/pattern.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <errno.h>
#include <glib.h>
#include <pcre2.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/western.h"

#define ON_BYTES PCRE2_NEVER_UTF
#define ON_CHARACTERS (PCRE2_UTF | PCRE2_NEVER_BACKSLASH_C)

G_DEFINE_AUTOPTR_CLEANUP_FUNC(pcre2_code, pcre2_code_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(pcre2_compile_context, pcre2_compile_context_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(pcre2_match_context, pcre2_match_context_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(pcre2_match_data, pcre2_match_data_free)

/* PCRE2's own match limit restarts at each position of the text, so only callouts can limit the time. */
static pcre2_code *compile(const char *pattern, uint32_t mode, char **reterr_text) {
        g_autoptr(pcre2_compile_context) context = pcre2_compile_context_create(NULL);
        PCRE2_UCHAR message[256];
        pcre2_code *code;
        size_t offset;
        int error;

        if (context)
                (void) pcre2_set_newline(context, PCRE2_NEWLINE_ANYCRLF);
        code = pcre2_compile((PCRE2_SPTR) pattern, PCRE2_ZERO_TERMINATED,
                        PCRE2_AUTO_CALLOUT | PCRE2_MULTILINE | PCRE2_NEVER_UCP | mode, &error, &offset,
                        context);
        if (!code && reterr_text) {
                (void) pcre2_get_error_message(error, message, sizeof message);
                *reterr_text = g_strdup_printf("%s at byte %zu", (const char *) message, offset);
        }
        return code;
}

/* On bytes, because a node of any version must accept the pattern. */
int pattern_validate(const char *pattern, char **reterr_text) {
        g_autoptr(pcre2_code) code = compile(pattern, ON_BYTES, reterr_text);

        return code ? 0 : -EINVAL;
}

/* p: after a backslash */
static bool is_high_byte(const char *p) {
        if ((*p == 'x' || *p == 'o') && p[1] == '{')
                return strtoul(p + 2, NULL, *p == 'x' ? 16 : 8) >= 0x80;
        if (*p == 'x')
                return g_ascii_xdigit_value(p[1]) >= 8 && g_ascii_isxdigit(p[2]);
        return (*p == '2' || *p == '3') && strspn(p, "01234567") >= 3;
}

bool pattern_names_bytes(const char *pattern) {
        for (const char *p = strchr(pattern, '\\'); p && p[1]; p = strchr(p + 2, '\\'))
                if (is_high_byte(p + 1))
                        return true;
        return false;
}

typedef struct Limit {
        bool (*is_late)(void *userdata);
        void *userdata;
} Limit;

static int on_step(pcre2_callout_block *block, void *userdata) {
        const Limit *limit = userdata;

        return limit->is_late(limit->userdata) ? PCRE2_ERROR_CALLOUT : 0;
}

static int match(const pcre2_code *code, const char *text, size_t size, uint32_t options, Limit limit) {
        g_autoptr(pcre2_match_context) context = pcre2_match_context_create(NULL);
        g_autoptr(pcre2_match_data) data = pcre2_match_data_create(1, NULL);
        int r;

        if (!context || !data)
                return -ENOMEM;
        (void) pcre2_set_callout(context, on_step, &limit);
        (void) pcre2_set_heap_limit(context, REGEX_HEAP_MAX_BYTES / 1024);
        r = pcre2_match(code, (PCRE2_SPTR) text, size, 0, options, data, context);
        return r >= 0 ? 1 : r == PCRE2_ERROR_NOMATCH || r == PCRE2_ERROR_PARTIAL ? 0 : -ETIME;
}

static int search(const char *pattern, const char *text, size_t size, uint32_t options, bool is_decoded,
                Limit limit) {
        g_autoptr(pcre2_code) on_bytes = compile(pattern, ON_BYTES, NULL);
        g_autoptr(pcre2_code) on_characters = NULL;
        g_autoptr(GString) repaired = NULL;
        int r;

        if (!on_bytes)
                return -EINVAL;
        if (is_decoded || !pattern_names_bytes(pattern) || strstr(pattern, "\\x{"))
                on_characters = compile(pattern, ON_CHARACTERS, NULL);
        r = !on_characters || pattern_names_bytes(pattern) ? match(on_bytes, text, size, options, limit) : 0;
        if (r != 0 || !on_characters)
                return r;
        if (g_utf8_validate_len(text, size, NULL))
                return match(on_characters, text, size, options | PCRE2_NO_UTF_CHECK, limit);

        if (limit.is_late(limit.userdata))
                return -ETIME;
        repaired = g_string_new(NULL);
        (void) western_repair(text, size, /* is_last= */ !(options & PCRE2_PARTIAL_HARD), repaired);
        return match(on_characters, repaired->str, repaired->len, options | PCRE2_NO_UTF_CHECK, limit);
}

int pattern_search(const char *pattern, const char *text, size_t size, bool (*is_late)(void *userdata),
                void *userdata) {
        return search(pattern, text, size, 0, /* is_decoded= */ false, (Limit){ is_late, userdata });
}

int pattern_search_decoded(const char *pattern, const char *text, size_t size,
                bool (*is_late)(void *userdata), void *userdata) {
        return search(pattern, text, size, 0, /* is_decoded= */ true, (Limit){ is_late, userdata });
}

int pattern_search_beginning(const char *pattern, const char *text, size_t size,
                bool (*is_late)(void *userdata), void *userdata) {
        return search(pattern, text, size, PCRE2_PARTIAL_HARD, /* is_decoded= */ false,
                        (Limit){ is_late, userdata });
}
