/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "config/diagnostic.h"
#include "wording/template-trial.h"

/* The fact of the only warning, or "". */
static const char *said(const char *body, const char *body_before) {
        Alert alert = { .id = (char *) "1", .name = (char *) "ops", .body_template = (char *) body },
              old = alert;
        g_autoptr(GPtrArray) alerts = g_ptr_array_new(), old_alerts = g_ptr_array_new();
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();

        old.body_template = (char *) body_before;
        g_ptr_array_add(alerts, &alert);
        g_ptr_array_add(old_alerts, &old);
        templates_try(&(Document){ .alerts = alerts }, &(Document){ .alerts = old_alerts },
                        /* with_field= */ true, warnings);
        if (warnings->len == 0)
                return "";
        g_assert_cmpuint(warnings->len, ==, 1);
        g_assert_cmpstr(((Diagnostic *) warnings->pdata[0])->field, ==, "body_template");
        return g_intern_string(diagnostic_fact(warnings->pdata[0]));
}

#define assert_warns(body, start)                                                                           \
        g_assert_true(g_str_has_prefix(said(body, NULL), "the body template of alert ops " start))

static void test_trial(void) {
        g_assert_cmpstr(said("{{.Check.Name}} is {{.Verb}} since {{.When}}", NULL), ==, "");
        g_assert_cmpstr(said("{{.Name}}", "{{.Name}}"), ==, "");
        assert_warns("a\n{{.Name}}", "fails in line 2 for a sample DOWN: ");
        assert_warns("{{if eq .Event \"down\"}}down{{end}}",
                        "fails in line 1 for a sample RECOVERED: the result is empty");
        assert_warns("a {{if eq .Check.Name \"db\"}}{{.Check.Nmae}}{{end}}",
                        "uses the unknown variable .Nmae");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wording/template-trial", test_trial);
        return g_test_run();
}
