/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Refusals and warnings for alerts that take turns, and for hours that end for good. */

#include <errno.h>
#include <string.h>

#include "base/list.h"
#include "config/validate.h"
#include "config/warnings.h"
#include "config/yaml.h"

constexpr usec_t NOW = 1798761600 * USEC_PER_SEC; /* Friday, 2027-01-01, in turn 1/2 */

#define WEEKLY "Mon 08:00 UTC"
#define GAP "all alerts have hours, so at other times no outage is reported for 1 check: web"

/* turns: one default alert for each, separated by spaces. "-" has no turn. */
static Document *document_of(const char *hours, const char *length, const char *turns) {
        g_autoptr(GString) text = g_string_new("checks: [{id: c, name: web, type: tcp}]\nalerts:\n");
        g_auto(GStrv) words = g_strsplit(turns, " ", -1);
        void *document = nullptr;

        for (unsigned i = 0; words[i]; i++)
                g_string_append_printf(text,
                                "- {id: a%u, name: a%u, type: command, default: true, hours: '%s', "
                                "hours_for: %s, turn: '%s'}\n",
                                i, i, hours, length, g_str_equal(words[i], "-") ? "" : words[i]);
        g_assert_cmpint(yaml_parse(&document_type, text->str, text->len, &document, nullptr), ==, 0);
        return document;
}

/* Consumes the documents. */
static const char *warnings_of(Document *document, Document *before, usec_t now) {
        g_autoptr(GPtrArray) warnings = warnings_find(document, before, now);
        g_autoptr(GString) facts = g_string_new(nullptr);

        FOREACH (const ConfigWarning, warning, warnings)
                g_string_append_printf(facts, "%s\n", warning->fact);
        (void) document_free(document);
        (void) document_free(before);
        return g_intern_string(g_strchomp(facts->str));
}

/* The result must not depend on the day of the change. */
static void assert_on_each_day(const char *hours, const char *length, const char *turns, const char *facts) {
        for (unsigned day = 0; day < 6 * 7; day++)
                g_assert_cmpstr(warnings_of(document_of(hours, length, turns), nullptr,
                                                NOW + day * USEC_PER_DAY),
                                ==, facts);
}

static void test_gaps(void) {
        assert_on_each_day(WEEKLY, "7d", "1/2 2/2", "");
        assert_on_each_day(WEEKLY, "7d", "1/2 2/4 4/4", "");
        assert_on_each_day(WEEKLY, "14d", "1/4 3/4", "");
        assert_on_each_day("hourly UTC", "1h", "1/2 2/2", "");
        assert_on_each_day(WEEKLY, "7d", "1/2 1/2", GAP);
        assert_on_each_day(WEEKLY, "7d", "1/4 2/4 3/4", GAP);
        assert_on_each_day(WEEKLY, "7d", "1/2 1/3 2/3", GAP);
        assert_on_each_day(WEEKLY, "167h", "1/2 2/2", GAP);
        assert_on_each_day("hourly UTC", "1h", "1/3 2/3", GAP);
}

static void test_hours_that_end(void) {
        static const char ending[] = "2027-01-04/14 08:00 UTC";

        g_assert_cmpstr(warnings_of(document_of(ending, "31d", "-"), nullptr, NOW + 4 * USEC_PER_DAY), ==,
                        "the hours of alert a0 never start again after Thu 2027-02-18 08:00:00 UTC, so it "
                        "then reports no outage");
        g_assert_cmpstr(warnings_of(document_of(ending, "7d", "-"), document_of(ending, "7d", "-"), NOW), ==,
                        "");
        /* Both dates are in the other turn. */
        g_assert_cmpstr(warnings_of(document_of(ending, "7d", "1/2"), document_of(ending, "7d", "2/2"), NOW),
                        ==, "the hours of alert a0 never start again, so it reports no outage");
}

static void assert_refusal(const char *hours, const char *turn, const char *field, const char *words) {
        const Alert alert = {
                .id = (char *) "a",
                .name = (char *) "a",
                .type_name = (char *) "command",
                .command = (char *) "/bin/true",
                .hours = (char *) hours,
                .hours_for_usec = hours ? USEC_PER_DAY : 0,
                .turn = (char *) turn,
        };
        _cleanup_(diagnostic_freep) Diagnostic *problem = nullptr;

        g_assert_cmpint(alert_validate(&alert, &problem), ==, -EINVAL);
        g_assert_cmpstr(problem->field, ==, field);
        g_assert_cmpstr(strstr(problem->text, words) ? words : problem->text, ==, words);
        g_assert_cmpint(alert_validate(&alert, nullptr), ==, -EINVAL);
}

static void test_refusals(void) {
        assert_refusal(WEEKLY, "odd", "turn", "enter 1/2 for the first of each two weeks");
        assert_refusal(WEEKLY, "3/2", "turn", "use 2 to 12 weeks");
        assert_refusal(nullptr, "1/2", "hours", "a turn needs the start of its periods");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/turns/gaps", test_gaps);
        g_test_add_func("/turns/hours-that-end", test_hours_that_end);
        g_test_add_func("/turns/refusals", test_refusals);
        return g_test_run();
}
