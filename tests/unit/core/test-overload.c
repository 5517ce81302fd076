/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An overloaded host: half of the requests to its twelve sites time out, and then it dies. Whatever lessens
 * the flood of mails must not delay that news, nor push a mail into a time that should be quiet. */

#include "base/list.h"
#include "cluster.h"

#define N_SITES 12

typedef struct HangingProbe {
        uint64_t number;
        usec_t timeout, deadline;
} HangingProbe;

static struct {
        int percent; /* of the requests that hang */
        GRand *chance;
        GQueue hanging;         /* of HangingProbe, the oldest first */
        GHashTable *known_down; /* names of the sites with a DOWN and no RECOVERED */
        unsigned n_downs;
} world;

static void answer(uint64_t number, const Observation *observation) {
        core_probed(cluster.hosts[0].core, host_now(&cluster.hosts[0]), number,
                        observation_copy(observation));
}

static void start_probe(const CoreEffect *effect) {
        const usec_t timeout = check_timeout(effect->probe.check->object);
        const HangingProbe probe = { effect->number, timeout, cluster.now + timeout };

        if (g_rand_int_range(world.chance, 0, 100) < world.percent)
                g_queue_push_tail(&world.hanging, g_memdup2(&probe, sizeof probe));
        else
                answer(effect->number, &(Observation){ .result = OBSERVATION_OK });
}

static void read_mail(const Message *mail) {
        FOREACH (const NoticeItem, item, mail->notice->items) {
                const char *site = item->transition->check->name;

                if (item->event == NOTICE_DOWN) {
                        (void) g_hash_table_add(world.known_down, g_strdup(site));
                        world.n_downs++;
                } else if (item->event == NOTICE_RECOVERED)
                        (void) g_hash_table_remove(world.known_down, site);
        }
}

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_PROBE)
                start_probe(effect);
        else if (effect->kind == CORE_DELIVER)
                read_mail(effect->deliver.message);
        return effect->kind == CORE_PROBE;
}

static bool has_timed_out(const HangingProbe *probe) {
        return probe && probe->deadline <= cluster.now;
}

/* Returns the number of DOWN events. */
static unsigned play(int percent, usec_t lasts) {
        world.percent = percent;
        world.n_downs = 0;
        for (usec_t passed = 0; passed < lasts; passed += SEC) {
                while (has_timed_out(g_queue_peek_head(&world.hanging))) {
                        g_autofree HangingProbe *probe = g_queue_pop_head(&world.hanging);
                        const Observation timeout = { .result = OBSERVATION_FAILED,
                                .detail = (char *) "timeout",
                                .total = probe->timeout };

                        answer(probe->number, &timeout);
                }
                cluster_play(SEC);
        }
        return world.n_downs;
}

/* All sites but site0 have the tag "others". */
static void begin_flood(void) {
        world.percent = 0;
        world.chance = g_rand_new_with_seed(1);
        world.known_down = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        cluster_begin(1);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        for (int i = 0; i < N_SITES; i++) {
                g_autofree char *check = g_strdup_printf(
                                "{'name':'site%d','type':'tcp','target':'192.168.1.5:%d','tags':['%s']}", i,
                                8000 + i, i > 0 ? "others" : "first");

                assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
        }
        g_assert_cmpuint(play(0, MINUTE), ==, 0);
        g_assert_cmpuint(play(50, 20 * MINUTE), >, 0);
}

static void end(void) {
        cluster_end();
        g_queue_clear_full(&world.hanging, g_free);
        g_hash_table_unref(world.known_down);
        g_rand_free(world.chance);
}

/* The remedy of docs/notifications.md. */
static void test_death_beside_a_window(void) {
        begin_flood();
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'tags':['others'],'duration':'25m'}"));
        (void) play(50, 20 * MINUTE);
        g_assert_cmpuint(play(100, 3 * MINUTE), <=, 1);
        g_assert_true(g_hash_table_contains(world.known_down, "site0"));
        g_assert_cmpuint(play(100, 2 * MINUTE), ==, 0);
        (void) play(100, 4 * MINUTE);
        g_assert_cmpuint(g_hash_table_size(world.known_down), ==, N_SITES);
        end();
}

static void test_no_down_in_a_window(void) {
        begin_flood();
        g_assert_cmpuint(play(100, 130 * SEC), >, 0);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'1h'}"));
        g_assert_cmpuint(play(100, 15 * MINUTE), ==, 0);
        end();
}

/* The hours end three to four minutes after the death. */
static void test_no_down_after_the_hours(void) {
        g_autoptr(GDateTime) start = NULL;
        g_autofree char *hours = NULL;

        begin_flood();
        start = g_date_time_new_from_unix_utc((gint64) ((cluster_now().realtime - 56 * MINUTE) / SEC));
        hours = g_date_time_format(start, "{'hours':'%H:%M UTC','hours_for':'1h'}");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", hours));
        (void) play(100, 4 * MINUTE);
        g_assert_cmpuint(g_hash_table_size(world.known_down), ==, N_SITES);
        g_assert_cmpuint(play(100, 15 * MINUTE), ==, 0);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = intercept;
        g_test_add_func("/overload/death-beside-a-window", test_death_beside_a_window);
        g_test_add_func("/overload/no-down-in-a-window", test_no_down_in_a_window);
        g_test_add_func("/overload/no-down-after-the-hours", test_no_down_after_the_hours);
        return g_test_run();
}
