/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/expectations.h"

#include <string.h>

#include "base/pattern.h"
#include "base/text.h"
#include "config/condition.h"
#include "wire/json-path.h"

static ObservationResult because(ObservationResult result, char *detail_consumed, char **ret_detail) {
        *ret_detail = detail_consumed;
        return result;
}

static ObservationResult search_is_too_costly(char **ret_detail) {
        return because(OBSERVATION_ABSTAINED,
                        g_strdup("regular expression needs too much time or memory; simplify it"),
                        ret_detail);
}

bool expectations_may_quote(const Check *check) {
        return !check_has_secret(check, /* or_credential= */ true);
}

static ObservationResult judge_text(const Comparison *comparison, const char *text, size_t size,
                bool is_quotable, const SearchLimit *limit, char **ret_detail) {
        g_autofree char *found = NULL;
        const int r = comparison->of_length ? comparison_holds_for_length(comparison, size)
                                            : comparison_holds(comparison, text, size, limit);

        if (r != 0)
                return r > 0 ? OBSERVATION_OK : search_is_too_costly(ret_detail);
        if (comparison->of_length)
                found = g_strdup_printf("%zu", size);
        else if (is_quotable)
                found = g_strconcat("\"", text, "\"", NULL);
        return because(OBSERVATION_FAILED, comparison_failure(comparison, found), ret_detail);
}

ObservationResult expectations_judge_headers(
                const Check *check, const HttpHead *head, const SearchLimit *limit, char **ret_detail) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_HEADER);
        ObservationResult result = OBSERVATION_OK;

        for (unsigned i = 0; i < conditions->len && result == OBSERVATION_OK; i++) {
                const Condition *condition = &g_array_index(conditions, Condition, i);
                g_autofree char *value = http_head_values(head, condition->header);
                const bool is_quotable = expectations_may_quote(check) &&
                                         g_ascii_strcasecmp(condition->header, "Set-Cookie") != 0;

                if (value)
                        result = judge_text(&condition->comparison, value, strlen(value), is_quotable, limit,
                                        ret_detail);
                else if (!comparison_allows_missing(&condition->comparison))
                        result = because(OBSERVATION_FAILED,
                                        g_strdup_printf("response has no header %s", condition->header),
                                        ret_detail);
        }
        return result;
}

static bool has_comparisons(const Check *check) {
        return check->json_comparisons && *check->json_comparisons;
}

bool expectations_need_body(const Check *check) {
        return has_comparisons(check) || check_has_condition(check, SUBJECT_BODY);
}

bool expectations_only_search(const Check *check) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_BODY);

        for (unsigned i = 0; i < conditions->len; i++) {
                const Comparison *comparison = &g_array_index(conditions, Condition, i).comparison;

                if (comparison->of_length || comparison->op != OPERATOR_CONTAINS || comparison->is_negated)
                        return false;
        }
        return !has_comparisons(check);
}

static bool is_search(const Comparison *comparison) {
        return comparison->op == OPERATOR_CONTAINS || comparison->op == OPERATOR_MATCHES;
}

bool expectations_identify_page(const Check *check) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_BODY);

        for (unsigned i = 0; i < conditions->len; i++) {
                const Comparison *comparison = &g_array_index(conditions, Condition, i).comparison;

                if (!comparison->of_length && !comparison->is_negated && comparison->op != OPERATOR_EXISTS)
                        return true;
        }
        return text_is_set(check->body_match) || text_is_set(check->body_regex) ||
               (check->json && *check->json) || has_comparisons(check);
}

static bool names_bytes(const Comparison *comparison) {
        return comparison->op == OPERATOR_MATCHES && pattern_names_bytes(comparison->value);
}

bool expectations_name_bytes(const Check *check) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_BODY);

        for (unsigned i = 0; i < conditions->len; i++)
                if (names_bytes(&g_array_index(conditions, Condition, i).comparison))
                        return true;
        return pattern_names_bytes(check->body_regex ?: "");
}

/* Whether the result for the beginning of a body is also the result for the whole. */
static bool is_final(const Comparison *comparison, size_t size, bool holds) {
        if (comparison->of_length)
                return g_ascii_strtoull(comparison->value, NULL, 10) < size;
        if (is_search(comparison))
                return holds != comparison->is_negated;
        return size > strlen(comparison->value);
}

static ObservationResult judge_body(const Check *check, const Comparison *comparison, const BodyForms *forms,
                const SearchLimit *limit, char **ret_detail) {
        const GString *body = forms->text, *bytes = forms->bytes, *shown = forms->shown;
        g_autofree char *trimmed = NULL;

        /* A match in any form counts, so the text decides only if the others have none. */
        if (bytes && names_bytes(comparison) &&
                        pattern_search(comparison->value, bytes->str, bytes->len, limit->is_late,
                                        limit->userdata) != 0)
                body = bytes;
        else if (shown && is_search(comparison) &&
                        comparison_holds(comparison, shown->str, shown->len, limit) !=
                                        comparison->is_negated)
                body = shown;
        if (comparison->of_length || comparison->op > OPERATOR_AT_LEAST || strlen(body->str) != body->len)
                return judge_text(comparison, body->str, body->len, /* is_quotable= */ false, limit,
                                ret_detail);
        trimmed = g_strstrip(g_strdup(body->str)); /* "OK" usually comes with a line break */
        return judge_text(comparison, trimmed, strlen(trimmed), expectations_may_quote(check), limit,
                        ret_detail);
}

ObservationResult expectations_judge_body(const Check *check, const BodyForms *body, bool is_cut,
                const SearchLimit *limit, char **ret_detail) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_BODY);
        bool is_open = is_cut && has_comparisons(check), is_costly = false;
        int r;

        /* A failure is certain, even if another condition cannot be decided. */
        for (unsigned i = 0; i < conditions->len; i++) {
                const Comparison *comparison = &g_array_index(conditions, Condition, i).comparison;
                g_autofree char *detail = NULL;
                const ObservationResult result = judge_body(check, comparison, body, limit, &detail);

                if (result == OBSERVATION_ABSTAINED)
                        is_costly = true;
                else if (is_cut && !is_final(comparison, body->text->len, result == OBSERVATION_OK))
                        is_open = true;
                else if (result == OBSERVATION_FAILED)
                        return because(result, TAKE_PTR(detail), ret_detail);
        }
        r = is_cut || !has_comparisons(check)
                            ? 1
                            : json_compare(check->json_comparisons, body->text->str, body->text->len,
                                              expectations_may_quote(check), limit, ret_detail);
        if (r == 0)
                return json_is_too_deep(body->text->str, body->text->len) ? OBSERVATION_ABSTAINED
                                                                          : OBSERVATION_FAILED;
        if (r < 0 || is_costly)
                return search_is_too_costly(ret_detail);
        if (is_open)
                return because(OBSERVATION_ABSTAINED,
                                g_strdup("body is larger than 1 MiB, the most that quptime reads"),
                                ret_detail);
        return OBSERVATION_OK;
}
