/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wire/comparison.h"

#include <glib.h>
#include <string.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "base/pattern.h"
#include "wire/scan.h"

typedef struct Spelling {
        const char *text;
        Operator op;
        bool is_negated;
} Spelling;

/* A spelling stands before those that are its prefix. A word needs a space before it. */
static const Spelling spellings[] = {
        { "==", OPERATOR_EQUAL },
        { "=", OPERATOR_EQUAL },
        { "!=", OPERATOR_EQUAL, true },
        { "<=", OPERATOR_AT_MOST },
        { "<", OPERATOR_LESS },
        { ">=", OPERATOR_AT_LEAST },
        { ">", OPERATOR_GREATER },
        { " contains", OPERATOR_CONTAINS },
        { " !contains", OPERATOR_CONTAINS, true },
        { " matches", OPERATOR_MATCHES },
        { " !matches", OPERATOR_MATCHES, true },
        { " exists", OPERATOR_EXISTS },
        { " !exists", OPERATOR_EXISTS, true },
};

/* ---- parsing ---- */

static const Spelling *spelling_at(const char *p) {
        for (const Spelling *s = spellings; s < spellings + G_N_ELEMENTS(spellings); s++)
                if (g_str_has_prefix(p, s->text) && (*p != ' ' || strchr(" ", p[strlen(s->text)])))
                        return s;
        return NULL;
}

/* The content of one JSON string, or of a text in single quotes. NULL: the value is neither. */
static char *unquote(const char *value) {
        _cleanup_(scan_done) Scan scan = {};
        const size_t n = strlen(value);
        ScanText text;

        if (*value == '\'' && strchr(value + 1, '\'') == value + n - 1)
                return g_strndup(value + 1, n - 2);
        if (*value != '"' || scan_init(&scan, value, n) < 0 || scan_string(&scan, &text) < 0 ||
                        scan_end(&scan) < 0)
                return NULL;
        return scan_text_value(&text, NULL);
}

static void set_subject(Comparison *comparison) {
        const char *left = comparison->left;

        comparison->of_length = g_str_has_prefix(left, "len(") && g_str_has_suffix(left, ")");
        comparison->subject = comparison->of_length ? g_strstrip(g_strndup(left + strlen("len("),
                                                                      strlen(left) - strlen("len()")))
                                                    : g_strdup(left);
}

bool comparison_init(Comparison *comparison, const char *text) {
        g_autofree char *written = NULL;
        const char *p = text, *rest;
        const Spelling *spelling;

        *comparison = (Comparison){};
        for (; !(spelling = spelling_at(p)); p++) {
                if (!*p)
                        return false;
                p += *p == '\\' && p[1];
        }
        rest = p + strlen(spelling->text);
        written = g_strstrip(g_strdup(rest));

        comparison->left = g_strstrip(g_strndup(text, (size_t) (p - text)));
        comparison->expected = g_strstrip(g_strdup(p));
        set_subject(comparison);
        comparison->op = spelling->op;
        comparison->is_negated = spelling->is_negated;
        comparison->value = unquote(written);
        comparison->is_quoted = comparison->value;
        if (!comparison->value)
                comparison->value = TAKE_PTR(written);
        if (!*comparison->subject)
                return false;
        comparison->is_plain = g_str_equal(spelling->text, "=") && !comparison->of_length && *rest != ' ' &&
                               (p[-1] != ' ' || p[-2] == '\\');
        return true;
}

void comparison_done(Comparison *comparison) {
        g_free(comparison->subject);
        g_free(comparison->value);
        g_free(comparison->left);
        g_free(comparison->expected);
        *comparison = (Comparison){};
}

/* ---- numbers ---- */

static bool read_number(const char *text, double *ret) {
        char *end;

        if (!*text || text[strspn(text, G_CSET_DIGITS "+-.eE")])
                return false;
        *ret = g_ascii_strtod(text, &end);
        return !*end;
}

/* Compares two decimal numbers, and integers exactly. false: one is not a number. */
static bool numbers_compare(const char *a, const char *b, int *ret_order) {
        gint64 i, j;
        double x, y;

        if (!read_number(a, &x) || !read_number(b, &y))
                return false;
        if (g_ascii_string_to_signed(a, 10, G_MININT64, G_MAXINT64, &i, NULL) &&
                        g_ascii_string_to_signed(b, 10, G_MININT64, G_MAXINT64, &j, NULL))
                *ret_order = (i > j) - (i < j);
        else
                *ret_order = (x > y) - (x < y);
        return true;
}

static bool number_passes(const Comparison *comparison, const char *text) {
        int order;

        if (!numbers_compare(text, comparison->value, &order))
                return false;
        switch (comparison->op) {
        case OPERATOR_LESS:
                return order < 0;
        case OPERATOR_AT_MOST:
                return order <= 0;
        case OPERATOR_GREATER:
                return order > 0;
        case OPERATOR_AT_LEAST:
                return order >= 0;
        default:
                return (order == 0) != comparison->is_negated;
        }
}

/* ---- questions ---- */

static bool comparison_is_ordering(const Comparison *comparison) {
        return comparison->op >= OPERATOR_LESS && comparison->op <= OPERATOR_AT_LEAST;
}

bool comparison_allows_missing(const Comparison *comparison) {
        return comparison->op == OPERATOR_EXISTS && comparison->is_negated;
}

/* "===", "!==", "=>" and "=<" of other languages would become a part of the value. */
static bool has_foreign_operator(const Comparison *comparison) {
        const char *written = comparison->expected;
        double number;

        if (g_str_has_prefix(written, "=>") || g_str_has_prefix(written, "=<"))
                return read_number(written + 2 + strspn(written + 2, " "), &number);
        return g_str_has_prefix(written, "===") || g_str_has_prefix(written, "!==") ||
               g_str_has_prefix(written, "<>");
}

/* In "a == 1 && b == 2", all after the first operator would be the value. */
static bool joins_comparisons(const Comparison *comparison) {
        static const char *const joints[] = { " && ", " || ", " and ", " or " };

        if (comparison->is_quoted || comparison->is_plain || comparison->op == OPERATOR_MATCHES)
                return false;
        for (size_t i = 0; i < G_N_ELEMENTS(joints); i++) {
                const char *rest = strstr(comparison->value, joints[i]);
                _cleanup_(comparison_done) Comparison second = {};

                if (rest && comparison_init(&second, rest + strlen(joints[i])) &&
                                second.op != OPERATOR_EXISTS && !strchr(second.subject, ' '))
                        return true;
        }
        return false;
}

static char *length_problem(const Comparison *comparison) {
        if (comparison->op > OPERATOR_AT_LEAST ||
                        !g_ascii_string_to_unsigned(comparison->value, 10, 0, G_MAXINT64, NULL, NULL))
                return g_strdup("compare a length with a whole number, as in len(items) >= 1");
        if (comparison->op == OPERATOR_LESS && !comparison_holds_for_length(comparison, 0))
                return g_strdup("a length is never less than 0; use == 0");
        return NULL;
}

char *comparison_problem(const Comparison *comparison) {
        g_autofree char *problem = NULL;
        double number;

        if (has_foreign_operator(comparison))
                return g_strdup("unknown operator; use ==, !=, <, <=, > or >=, or put the value in quotes");
        if (joins_comparisons(comparison))
                return g_strdup("give each comparison as an entry of its own, and all must hold; for one of "
                                "several values use matches, and put a text with an operator in quotes");
        if (comparison->of_length)
                return length_problem(comparison);
        if (comparison_is_ordering(comparison) && !read_number(comparison->value, &number))
                return g_strdup("<, <=, > and >= need a number, such as 5 or 0.75");
        if (comparison->op == OPERATOR_EXISTS && *comparison->value)
                return g_strdup("exists takes no value; write \"exists\" or \"!exists\"");
        if ((comparison->op == OPERATOR_CONTAINS || comparison->op == OPERATOR_MATCHES) &&
                        !*comparison->value)
                return g_strdup("the text after the operator is missing");
        if (comparison->op == OPERATOR_MATCHES && pattern_validate(comparison->value, &problem) < 0)
                return g_strdup_printf("not a regular expression: %s", problem);
        return NULL;
}

int comparison_holds(const Comparison *comparison, const char *text, size_t size, const SearchLimit *limit) {
        const char *value = comparison->value;
        int r = 1;

        if (comparison_is_ordering(comparison))
                return strlen(text) == size && number_passes(comparison, text);
        if (comparison->op == OPERATOR_EQUAL)
                r = size == strlen(value) && memcmp(text, value, size) == 0;
        else if (comparison->op == OPERATOR_CONTAINS)
                r = memmem(text, size, value, strlen(value)) != NULL;
        else if (comparison->op == OPERATOR_MATCHES)
                r = pattern_search(value, text, size, limit->is_late, limit->userdata);
        return r < 0 ? r : (r > 0) != comparison->is_negated;
}

bool comparison_holds_for_length(const Comparison *comparison, size_t length) {
        g_autofree char *text = g_strdup_printf("%zu", length);

        return number_passes(comparison, text);
}

static bool is_lower_bound(const Comparison *comparison) {
        return comparison->op == OPERATOR_GREATER || comparison->op == OPERATOR_AT_LEAST;
}

/* a: "== VALUE" */
static bool value_is_excluded(const Comparison *a, const Comparison *b) {
        int order;

        if (b->op == OPERATOR_MATCHES ||
                        (b->op == OPERATOR_EQUAL && b->is_quoted && !a->is_quoted && b->is_negated))
                return false;
        if (b->op == OPERATOR_EQUAL && numbers_compare(a->value, b->value, &order))
                return (order == 0) == b->is_negated;
        return comparison_holds(b, a->value, strlen(a->value), /* limit= */ NULL) == 0;
}

static bool excludes(const Comparison *a, const Comparison *b) {
        if (comparison_allows_missing(a))
                return !comparison_allows_missing(b);
        if (a->of_length != b->of_length || a->is_negated)
                return false;
        if (a->op == OPERATOR_EQUAL)
                return value_is_excluded(a, b);
        if (is_lower_bound(a) && comparison_is_ordering(b) && !is_lower_bound(b))
                return !number_passes(a, b->value) || !number_passes(b, a->value);
        if (a->op != b->op || !b->is_negated)
                return false;
        return a->op == OPERATOR_CONTAINS ? strstr(a->value, b->value) != NULL
                                          : g_str_equal(a->value, b->value);
}

bool comparisons_conflict(const Comparison *a, const Comparison *b) {
        return excludes(a, b) || excludes(b, a);
}

char *comparison_failure(const Comparison *comparison, const char *found) {
        const char *left = comparison->left, *value = comparison->value;

        if (comparison->op == OPERATOR_EXISTS)
                return g_strdup_printf("%s exists", left);
        if (comparison->op == OPERATOR_CONTAINS)
                return g_strdup_printf("%s %s \"%s\"", left,
                                comparison->is_negated ? "contains" : "does not contain", value);
        if (comparison->op == OPERATOR_MATCHES)
                return g_strdup_printf("%s %s %s", left,
                                comparison->is_negated ? "matches" : "does not match", value);
        if (!found || strlen(found) > QUOTE_MAX_BYTES)
                return g_strdup_printf("%s is not as expected: %s", left, comparison->expected);
        return g_strdup_printf("%s is %s, expected %s", left, found, comparison->expected);
}
