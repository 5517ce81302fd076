/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/plugin-output.h"

static void test_outputs(void) {
        static const struct {
                const char *output, *summary, *readings;
        } cases[] = {
                { "", "", "" },
                { "Traceback (most recent call last):\n  File \"x\", line 1\nKeyError: 'a'\n",
                                "KeyError: 'a'", "" },
                { "OK a=1\nb=2", "OK a=1", "" },
                { "DISK OK | /=2643MB;5948;5958;0;5968\n", "DISK OK", "/=2643 MB" },
                { "OK|a=1\ntext x=9\nmore | b=-2.5s\nc=1e3%;;", "OK", "a=1 ,b=-2.5 s,c=1e3 %" },
                { "|'it''s a b'=0,5ms", "", "it's a b=0.5 ms" },
                { "|a=1 a=2", "", "a=1 " },
                { "|a=U b=nan c=1e999 d=0x10 =1 e 'f=g'=1 h=1.2.3 ok=1 'open=1", "", "ok=1 " },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_auto(GStrv) readings = plugin_output_readings(cases[i].output);
                g_autofree char *summary = plugin_output_summary(cases[i].output),
                                *all = g_strjoinv(",", readings);

                g_assert_cmpstr(summary, ==, cases[i].summary);
                g_assert_cmpstr(all, ==, cases[i].readings);
        }
}

static void test_limits(void) {
        g_autoptr(GString) output = g_string_new("|");
        g_auto(GStrv) readings = NULL;

        g_string_append_printf(output, "%0*d=1", READING_PART_MAX_BYTES + 1, 0);
        for (int i = 0; i <= READINGS_MAX; i++)
                g_string_append_printf(output, " %0*d=2", READING_PART_MAX_BYTES, i);
        readings = plugin_output_readings(output->str);
        g_assert_cmpuint(g_strv_length(readings), ==, READINGS_MAX);
        g_assert_true(g_str_has_suffix(readings[0], "=2 "));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/plugin-output/outputs", test_outputs);
        g_test_add_func("/plugin-output/limits", test_limits);
        return g_test_run();
}
