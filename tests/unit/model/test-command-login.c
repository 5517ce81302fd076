/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "model/command-login.h"

static void test_output(void) {
        static const struct {
                const char *command, *output, *expected;
        } cases[] = {
                { "c x://u:hunter2@h", "x://u:hunter2@h is down\nhunter2|'hunter2'=1",
                                "x://u:***@h is down\n***|'***'=1" },
                { "c x://u:1@h", "x://u:1@h took 1 s", "x://u:***@h took 1 s" },
                { "c x://:1@h", "x://:1@h at 10:15", "x://:***@h at 10:15" },
                { "c https://t0ken@h", "bad t0ken", "bad ***" },
                { "c x://u:p%40ss%2Fw@h", "p@ss/w or p%40ss%2Fw", "*** or ***" },
                { "c 'x://u:p ss/w@h'", "p%20ss%2Fw", "***" },
                { "c 'x://u:it'\\''s \"x\"@h'", "it's \"x\".", "***." },
                { "c x://u:100%@h", "100% of h", "*** of h" },
                { "c x://u:abc/defg@hijk@h", "port abc, path /defg, host hijk",
                                "port ***, path /***, host ***" },
                { "c x://u:hunter2@h", "x://u:h", "x://u:***" },
                { "c x://u:hunter2@h", "was hunt...\nwas hun\nhunting", "was ***...\nwas ***\nhunting" },
                { "c x://u:correcthorse@h", "...cthorse@h", "...***@h" },
                { "c x://u:ääääx@h", "äääö \xFF", "*** \xFF" },
                { "c x://u:first@h --to=y://v:second@i", "first second", "*** ***" },
                { "c http://h:80/ -w @10", "http://h:80/ @10", "http://h:80/ @10" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *output = g_strdup(cases[i].output);

                command_mask_output(cases[i].command, &output);
                g_assert_cmpstr(output, ==, cases[i].expected);
                command_mask_output(cases[i].command, &output); /* the daemon after the runner */
                g_assert_cmpstr(output, ==, cases[i].expected);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/command-login/output", test_output);
        return g_test_run();
}
