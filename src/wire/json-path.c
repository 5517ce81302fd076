/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wire/json-path.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "wire/scan.h"

typedef struct Expectation {
        const char *text;
        char **steps;                  /* keys and indices */
        const char *value;             /* within text */
        const char *found, *found_end; /* the JSON value at the path, or NULL */
} Expectation;

static void expectation_done(Expectation *expectation) {
        g_strfreev(expectation->steps);
}

static bool expectation_init(Expectation *expectation, const char *text) {
        g_autoptr(GStrvBuilder) steps = g_strv_builder_new();
        const char *p = text + (text[0] == '$' && text[1] && strchr(".[=", text[1]));

        if (*text == '=')
                return false;
        for (p += g_str_has_prefix(p, ".=") || g_str_has_prefix(p, ".["); *p != '=';) {
                g_autoptr(GString) step = g_string_new(NULL);
                const bool is_index = *p == '[';

                for (p += is_index || *p == '.'; !strchr(".[]=", *p); p++) {
                        p += *p == '\\' && p[1];
                        g_string_append_c(step, *p);
                }
                if (step->len == 0 ||
                                (is_index && (*p++ != ']' || strspn(step->str, G_CSET_DIGITS) < step->len)))
                        return false;
                g_strv_builder_add(steps, step->str);
        }
        *expectation = (Expectation){ text, g_strv_builder_end(steps), p + 1 };
        return true;
}

bool json_expectation_is_valid(const char *text) {
        _cleanup_(expectation_done) Expectation expectation = {};

        return expectation_init(&expectation, text);
}

/* ---- finding ---- */

/* here: the expectations whose first `depth` steps lead to the next value. The scanner limits the depth. */
static int walk(Scan *scan, Expectation *const *here, size_t depth);

static int walk_members(Scan *scan, Expectation *const *here, size_t depth, bool is_object) {
        bool first = true;
        int r;

        for (size_t index = 0; (r = scan_next(scan, is_object ? '}' : ']', &first)) > 0; index++) {
                Expectation *next[JSON_EXPECTATIONS_MAX + 1], **end = next;
                g_autofree char *key = NULL;
                char number[24], *digits = number + sizeof number - 1;
                ScanText name;

                if (is_object && scan_name(scan, &name) < 0)
                        return -EBADMSG;
                if (is_object && *here)
                        key = scan_text_value(&name, NULL);
                *digits = 0;
                for (size_t rest = index; rest > 0 || !*digits;
                                rest /= 10) /* printf would dominate the time */
                        *--digits = (char) ('0' + rest % 10);
                for (Expectation *const *e = here; *e; e++)
                        if ((*e)->steps[depth] && strcmp((*e)->steps[depth], key ?: digits) == 0)
                                *end++ = *e;
                *end = NULL;
                if (walk(scan, next, depth + 1) < 0)
                        return -EBADMSG;
        }
        return r;
}

static int walk(Scan *scan, Expectation *const *here, size_t depth) {
        const char first = scan_peek(scan), *begin = scan->p;
        int r;

        if (first == '{' || first == '[')
                r = scan_enter(scan, first) < 0 ? -EBADMSG : walk_members(scan, here, depth, first == '{');
        else
                r = scan_skip(scan);
        for (; *here; here++)
                if (!(*here)->steps[depth]) {
                        (*here)->found = begin;
                        (*here)->found_end = scan->p;
                }
        return r;
}

/* ---- comparing ---- */

/* json: a valid value. Integers are compared as text, because a double cannot hold the large ones. */
static bool is_equal(const char *json, const char *value) {
        g_autofree char *string = NULL;
        char *end;

        if (strcmp(json, value) == 0)
                return true;
        if (*json == '"') {
                string = scan_text_value(&(ScanText){ json + 1, strlen(json) - 2, .escaped = true }, NULL);
                return strcmp(string, value) == 0;
        }
        return (*json == '-' || g_ascii_isdigit(*json)) && (strpbrk(json, ".eE") || strpbrk(value, ".eE")) &&
               g_ascii_strtod(json, NULL) == g_ascii_strtod(value, &end) && *value && !*end;
}

static char *mismatch(const Expectation *e, bool may_quote) {
        g_autofree char *path = g_strndup(e->text, (size_t) (e->value - 1 - e->text)), *found = NULL;

        if (!e->found)
                return g_strdup_printf("JSON has no %s", path);
        found = g_strndup(e->found, (size_t) (e->found_end - e->found));
        if (is_equal(found, e->value))
                return NULL;
        if (!may_quote || strlen(found) > QUOTE_MAX_BYTES)
                return g_strdup_printf("JSON %s is not %s", path, e->value);
        return g_strdup_printf("JSON %s is %s, expected %s", path, found, e->value);
}

char *json_mismatch(char *const *texts, const char *text, size_t size, bool may_quote) {
        Expectation expectations[JSON_EXPECTATIONS_MAX], *all[JSON_EXPECTATIONS_MAX + 1] = {};
        const size_t mark =
                        size >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0; /* RFC 8259 section 8.1 */
        char *detail = NULL;
        size_t n = 0;
        Scan scan;

        for (; texts[n] && n < JSON_EXPECTATIONS_MAX && expectation_init(&expectations[n], texts[n]); n++)
                all[n] = &expectations[n];
        if (scan_init(&scan, text + mark, size - mark) < 0 || walk(&scan, all, 0) < 0 || scan_end(&scan) < 0)
                detail = g_strdup_printf("body is not valid JSON: %s", scan.error);
        else if (texts[n])
                detail = g_strdup("invalid JSON path");
        scan_done(&scan);

        for (size_t i = 0; i < n; i++) {
                detail = detail ?: mismatch(all[i], may_quote);
                expectation_done(all[i]);
        }
        return detail;
}
