/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one form in which a check compares: SUBJECT OPERATOR VALUE, as in "load <= 5", "len(items) > 0",
 * "body !contains Error" or "error !exists". The subjects are in wire/json-path.h and config/condition.h. */

#include <stdbool.h>
#include <stddef.h>

typedef enum Operator {
        OPERATOR_EQUAL, /* == or =; negated: != */
        OPERATOR_LESS,
        OPERATOR_AT_MOST,
        OPERATOR_GREATER,
        OPERATOR_AT_LEAST,
        OPERATOR_CONTAINS, /* "!" negates the three words */
        OPERATOR_MATCHES,
        OPERATOR_EXISTS,
} Operator;

typedef struct Comparison {
        char *subject; /* with its backslashes */
        bool of_length;
        Operator op;
        bool is_negated;
        char *value; /* without its quotes */
        bool is_quoted;
        bool is_plain;  /* SUBJECT=VALUE, without spaces and len() */
        char *left;     /* for messages: the text before the operator, */
        char *expected; /* and the rest */
} Comparison;

/* Bounds the search for a regular expression: see pattern_search(). */
typedef struct SearchLimit {
        bool (*is_late)(void *userdata);
        void *userdata;
} SearchLimit;

/* Splits at the first operator without a backslash. false: there is no operator or no subject. */
bool comparison_init(Comparison *comparison, const char *text);
void comparison_done(Comparison *comparison);

/* Why the value does not fit the operator, or NULL. The caller frees. */
char *comparison_problem(const Comparison *comparison);
/* A subject that is missing passes only "!exists". */
bool comparison_allows_missing(const Comparison *comparison);
/* text: the subject, with a NUL after its size. Returns 1 or 0, or -ETIME if a search hit its limit. */
int comparison_holds(const Comparison *comparison, const char *text, size_t size, const SearchLimit *limit);
bool comparison_holds_for_length(const Comparison *comparison, size_t length);
/* No value of one subject passes both. A search is assumed to pass. */
bool comparisons_conflict(const Comparison *a, const Comparison *b);
/* Describes a failure. found: NULL if it must not be quoted. The caller frees. */
char *comparison_failure(const Comparison *comparison, const char *found);
