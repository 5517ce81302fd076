/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whole nights on a line that loses packets, with the default times: verdict/line.h. One node is the hardest
 * case, and three take long. So only QUPTIME_LONG=1 plays each loss on three nodes, and five nights of each
 * kind. */

#include <string.h>

#include "base/list.h"
#include "office.h"

static const char *const devices[] = { "printer", "nas", "web-wiki", "web-router" };

typedef struct Night {
        unsigned n_nodes;
        LineKind kind;
        double loss;
        usec_t bad_for; /* and then good for as long; 0: all night */
} Night;

static void begin(const Night *night, uint32_t seed) {
        office_begin(night->n_nodes, seed);
        office.kind = night->kind;
        for (size_t i = 0; i < G_N_ELEMENTS(devices); i++)
                office_add_device(devices[i], "");
        office_play(3 * MINUTE);
}

static uint64_t count_outages(void) {
        uint64_t n = 0;

        for (size_t i = 0; i < G_N_ELEMENTS(devices); i++)
                n += ((const CheckStatus *) value_object(cluster_value(), RECORD_STATUS, devices[i]))
                                     ->transitions /
                     2;
        return n;
}

static void test_night(const void *userdata) {
        const Night *night = userdata;
        const usec_t lasts = 8 * USEC_PER_HOUR, span = night->bad_for ?: lasts;

        for (uint32_t seed = 1; seed <= (g_getenv("QUPTIME_LONG") ? 5U : 1U); seed++) {
                begin(night, seed);
                for (unsigned i = 0; i < lasts / span; i++) {
                        office.loss = i % 2 == 0 ? night->loss : 0;
                        office_play(span);
                }
                g_test_message("seed %u: %u false outages, %u failures counted", seed,
                                (unsigned) count_outages(), office.n_recorded);
                if (count_outages() > 0)
                        g_test_fail_printf("a device went down, with the seed %u", seed);
                office_end();
        }
}

/* The rule against false alarms must not hide the real one. */
static void test_dead_device(const void *userdata) {
        const Night *night = userdata;
        unsigned n_minutes = 0;

        begin(night, /* seed= */ 1);
        office.loss = night->loss;
        office_play(USEC_PER_HOUR);
        office.dead_device = "printer";
        for (; n_minutes < 10 && cluster_state("printer") != CHECK_DOWN; n_minutes++)
                office_play(MINUTE);
        g_test_message("down within %u min", n_minutes);
        g_assert_cmpint(cluster_state("printer"), ==, CHECK_DOWN);
        office_end();
}

static void add(const char *name, Night night, GTestDataFunc test) {
        g_autofree char *path = g_strdup_printf("/core/lossy-lines/%s/%s/%u-percent/%u-nodes", name,
                        night.kind == LINE_TUNNEL ? "tunnel" : "route", (unsigned) (night.loss * 100 + 0.5),
                        night.n_nodes);

        g_test_add_data_func_full(path, g_memdup2(&night, sizeof night), test, g_free);
}

int main(int argc, char **argv) {
        static const double losses[] = { 0.1, 0.2, 0.3, 0.4, 0.6 };

        g_test_init(&argc, &argv, nullptr);
        for (LineKind kind = LINE_TUNNEL; kind <= LINE_ROUTE; kind++)
                for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                        for (size_t i = 0; i < G_N_ELEMENTS(losses); i++) {
                                const bool plays_all = n_nodes == 1 || g_getenv("QUPTIME_LONG");

                                if (plays_all)
                                        add("night", (Night){ n_nodes, kind, losses[i] }, test_night);
                                if (plays_all || i == 2)
                                        add("spells", (Night){ n_nodes, kind, losses[i], 30 * MINUTE },
                                                        test_night);
                        }
                        add("dead-device", (Night){ n_nodes, kind, 0.2 }, test_dead_device);
                }
        return g_test_run();
}
