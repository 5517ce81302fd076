/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/condition.h"

#include <string.h>

#define HEADER_PREFIX "header."
#define HEADER_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_."
#define KIND(kind) (1u << (kind))

static const struct {
        const char *name;
        unsigned kinds;
        const char *example;
} subjects[] = {
        [SUBJECT_BODY] = { "body", KIND(CHECK_HTTP), "body !contains Error" },
        [SUBJECT_HEADER] = { HEADER_PREFIX, KIND(CHECK_HTTP), "header.Content-Type contains json" },
        [SUBJECT_EXPIRY] = { "expiry", KIND(CHECK_HTTP) | KIND(CHECK_TLS) | KIND(CHECK_DOMAIN),
                        "expiry > 7d" },
        [SUBJECT_LOSS] = { "loss", KIND(CHECK_ICMP), "loss <= 20%" },
        [SUBJECT_RTT] = { "rtt", KIND(CHECK_ICMP), "rtt < 100ms" },
};

static void condition_done(Condition *condition) {
        comparison_done(&condition->comparison);
}

static void condition_done_item(void *condition) {
        condition_done(condition);
}

static bool find_subject(Condition *condition, CheckKind kind) {
        const char *name = condition->comparison.subject;

        if (g_ascii_strncasecmp(name, HEADER_PREFIX, strlen(HEADER_PREFIX)) == 0) {
                condition->header = name + strlen(HEADER_PREFIX);
                if (!*condition->header || name[strspn(name, HEADER_CHARACTERS)])
                        return false;
                name = HEADER_PREFIX;
        }
        for (size_t i = 0; i < G_N_ELEMENTS(subjects); i++)
                if (subjects[i].kinds & KIND(kind) && g_ascii_strcasecmp(name, subjects[i].name) == 0) {
                        condition->subject = (Subject) i;
                        return true;
                }
        return false;
}

static char *with_examples(const char *problem, CheckKind kind) {
        GString *text = g_string_new(problem);
        const char *separator = "; for example";

        for (size_t i = 0; i < G_N_ELEMENTS(subjects); i++)
                if (subjects[i].kinds & KIND(kind)) {
                        g_string_append_printf(text, "%s '%s'", separator, subjects[i].example);
                        separator = " or";
                }
        return g_string_free(text, /* free_segment= */ FALSE);
}

static bool read_percent(const char *value, uint64_t *ret) {
        g_autofree char *digits = g_strndup(value, strlen(value) - g_str_has_suffix(value, "%"));
        guint64 percent;

        if (!g_ascii_string_to_unsigned(g_strchomp(digits), 10, 0, 100, &percent, NULL))
                return false;
        *ret = percent;
        return true;
}

/* The time left has a lower limit. Loss and delay have an upper limit, which some measurement must pass. */
static bool read_limit(Condition *condition) {
        Comparison *comparison = &condition->comparison;
        const bool is_loss = condition->subject == SUBJECT_LOSS;

        if (comparison->of_length ||
                        (is_loss ? !read_percent(comparison->value, &condition->limit)
                                 : usec_from_duration(comparison->value, &condition->limit) < 0))
                return false;
        if (condition->subject == SUBJECT_EXPIRY)
                return comparison->op == OPERATOR_GREATER || comparison->op == OPERATOR_AT_LEAST;
        if (is_loss && condition->limit == 0)
                return comparison->op == OPERATOR_AT_MOST ||
                       (comparison->op == OPERATOR_EQUAL && !comparison->is_negated);
        return condition->limit > 0 &&
               (comparison->op == OPERATOR_LESS || comparison->op == OPERATOR_AT_MOST);
}

/* Returns the problem, or NULL. */
static char *condition_init(Condition *condition, CheckKind kind, const char *text) {
        *condition = (Condition){};
        if (!comparison_init(&condition->comparison, text))
                return with_examples("not SUBJECT OPERATOR VALUE", kind);
        if (!find_subject(condition, kind))
                return with_examples("unknown subject", kind);
        if (condition->subject == SUBJECT_BODY && condition->comparison.op == OPERATOR_EXISTS)
                return g_strdup("a body always exists; use 'len(body) > 0' or 'len(body) == 0'");
        if (condition->subject == SUBJECT_BODY || condition->subject == SUBJECT_HEADER)
                return comparison_problem(&condition->comparison);
        if (read_limit(condition))
                return NULL;
        return g_strdup_printf("not a limit that a healthy target passes; write it like '%s'",
                        subjects[condition->subject].example);
}

bool condition_has_subject(CheckKind kind, const char *text) {
        _cleanup_(condition_done) Condition condition = {};

        return comparison_init(&condition.comparison, text) && find_subject(&condition, kind);
}

char *condition_problem(CheckKind kind, const char *text) {
        _cleanup_(condition_done) Condition condition = {};

        return condition_init(&condition, kind, text);
}

GArray *conditions_about(const Check *check, Subject subject) {
        GArray *conditions = g_array_new(FALSE, FALSE, sizeof(Condition));

        g_array_set_clear_func(conditions, condition_done_item);
        for (char **text = check->conditions; text && *text; text++) {
                Condition condition;
                g_autofree char *problem = condition_init(&condition, check->type, *text);

                if (!problem && condition.subject == subject)
                        g_array_append_val(conditions, condition);
                else
                        condition_done(&condition);
        }
        return conditions;
}

bool check_has_condition(const Check *check, Subject subject) {
        g_autoptr(GArray) conditions = check->conditions ? conditions_about(check, subject) : NULL;

        return conditions && conditions->len > 0;
}

static char *measurement_text(Subject subject, uint64_t measured) {
        if (subject == SUBJECT_LOSS)
                return g_strdup_printf("%" G_GUINT64_FORMAT "%%", measured);
        if (subject == SUBJECT_RTT)
                return usec_to_duration(measured);
        return g_strdup_printf("in %" G_GUINT64_FORMAT "d%" G_GUINT64_FORMAT "h", measured / USEC_PER_DAY,
                        measured % USEC_PER_DAY / USEC_PER_HOUR);
}

static bool limit_allows(const Condition *condition, uint64_t measured) {
        const Operator op = condition->comparison.op;

        if (measured == condition->limit)
                return op != OPERATOR_LESS && op != OPERATOR_GREATER;
        return (measured > condition->limit) == (condition->subject == SUBJECT_EXPIRY);
}

char *conditions_failure(const Check *check, Subject subject, uint64_t measured) {
        g_autoptr(GArray) conditions = conditions_about(check, subject);

        for (unsigned i = 0; i < conditions->len; i++) {
                const Condition *condition = &g_array_index(conditions, Condition, i);

                if (!limit_allows(condition, measured)) {
                        g_autofree char *found = measurement_text(subject, measured);

                        return comparison_failure(&condition->comparison, found);
                }
        }
        return NULL;
}
