/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* tests/integration/test_import_lists.py measures the same for quptime-import. The words that must stay are
 * in tests/data/import/names.txt. */

#include <glib.h>
#include <string.h>

#include "base/token-guess.h"

#define N_TOKENS 3000 /* of each kind */

#define LOWER G_CSET_a_2_z
#define UPPER G_CSET_A_2_Z
#define DIGITS G_CSET_DIGITS

/* form: a random character replaces each "#". */
static unsigned count_shown(const char *alphabet, const char *form) {
        g_autoptr(GRand) random = g_rand_new_with_seed(1);
        g_autofree char *token = g_strdup(form);
        unsigned n_shown = 0;

        for (unsigned n = 0; n < N_TOKENS; n++) {
                for (size_t i = 0; form[i]; i++)
                        if (form[i] == '#')
                                token[i] = alphabet[g_rand_int_range(random, 0, (int) strlen(alphabet))];
                n_shown += !looks_like_token(token);
        }
        return n_shown;
}

static void test_rate(void) {
        static const char *const kinds[][2] = {
                { LOWER UPPER DIGITS, "################" },
                { LOWER UPPER DIGITS "-_", "################" },
                { LOWER UPPER DIGITS "-_", "######################" },
                { LOWER UPPER, "################" },
                { LOWER DIGITS, "################" },
                { LOWER "234567", "################" },
                { UPPER "234567", "################" },
                { DIGITS "abcdef", "################" },
                { LOWER, "################" },
                { LOWER, "####################" },
                { LOWER, "####-####-####-####" },
                { LOWER, "health-################.json" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                const unsigned n_shown = count_shown(kinds[i][0], kinds[i][1]);

                g_test_message("%u shown of %s from %s", n_shown, kinds[i][1], kinds[i][0]);
                g_assert_cmpuint(n_shown, <, N_TOKENS / 1000);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/base/token-guess/rate", test_rate);
        return g_test_run();
}
