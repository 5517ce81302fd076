/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Eighty databases freeze at once, so their probes need more programs than a node may run. Each node has the
 * real queue. With --verbose, the test prints the delays. */

#include "cluster.h"
#include "model/kinds.h"
#include "schedule/program-queue.h"

#define N_FROZEN 80
#define STEP (500 * USEC_PER_MSEC)

typedef enum Health { HEALTHY, STOPPED, FROZEN } Health;

typedef struct Login {
        ProgramTicket ticket;
        Host *host;
        uint64_t number;
        Record *check;
        usec_t began;
} Login;

static struct World {
        Health many, one; /* the eighty, and the database "shop" */
        ProgramQueue *queues[3];
        GQueue logins;
        usec_t shop_probed[3], longest_pause; /* between two probes of "shop" by one node */
        usec_t longest_wait;                  /* of these probes */
} world;

static ProgramQueue *queue_of(const Host *host) {
        return world.queues[host - cluster.hosts];
}

static void login_free(void *p) {
        Login *login = p;

        program_queue_leave(queue_of(login->host), &login->ticket);
        (void) record_unref(login->check);
        g_free(login);
}

static bool on_effect(Host *host, const CoreEffect *effect) {
        const ProgramTicket *needless;
        Login *login;

        if (effect->kind != CORE_PROBE || !check_needs_program(effect->probe.check->object))
                return false;
        login = g_new(Login, 1);
        *login = (Login){ .host = host, .number = effect->number, .check = record_ref(effect->probe.check) };
        login->ticket = (ProgramTicket){ login, login->check->object, cluster.now,
                .is_for_round = effect->probe.round != 0 };
        g_queue_push_tail(&world.logins, login);
        needless = program_queue_add(queue_of(host), &login->ticket);
        if (needless) {
                login = needless->owner;
                core_probe_dropped(host->core, login->number);
                g_queue_remove(&world.logins, login);
                login_free(login);
        }
        return true;
}

/* Returns whether the login has ended. */
static bool answer(const Login *login) {
        const Check *check = login->check->object;
        const bool is_shop = g_str_equal(check->name, "shop");
        const Health health = is_shop ? world.one : world.many;
        const Observation observation = { .result = health == HEALTHY ? OBSERVATION_OK : OBSERVATION_FAILED,
                .detail = (char *) (health == HEALTHY ? "" : "no reply"),
                .address = check->target,
                .total = cluster.now - login->began };

        if (health == FROZEN && observation.total < check_timeout(check))
                return false;
        if (is_shop) {
                usec_t *probed = &world.shop_probed[login->host - cluster.hosts];

                world.longest_pause = MAX(world.longest_pause, cluster.now - (*probed ?: cluster.now));
                world.longest_wait = MAX(world.longest_wait, login->began - login->ticket.since);
                *probed = cluster.now;
        }
        program_queue_note_duration(queue_of(login->host), check, observation.total);
        core_probed(login->host->core, host_now(login->host), login->number, observation_copy(&observation));
        return true;
}

static void step(void) {
        unsigned n_programs[3] = {};

        for (size_t i = 0; i < G_N_ELEMENTS(world.queues); i++)
                for (ProgramTicket *ticket; (ticket = program_queue_take(world.queues[i]));)
                        ((Login *) ticket->owner)->began = cluster.now;
        for (GList *link = world.logins.head, *next; link; link = next) {
                Login *login = link->data;

                next = link->next;
                if (login->ticket.state != TICKET_HAS_PLACE)
                        continue;
                g_assert_cmpuint(++n_programs[login->host - cluster.hosts], <=, 32);
                if (answer(login)) {
                        g_queue_delete_link(&world.logins, link);
                        login_free(login);
                }
        }
        cluster_play(STEP);
}

static unsigned count(CheckState state) {
        unsigned n = 0;

        for (unsigned i = 0; i < N_FROZEN; i++) {
                g_autofree char *name = g_strdup_printf("db%u", i);

                n += cluster_state(name) == state;
        }
        return n;
}

/* Both return how long it took. */
static usec_t play_until_many(unsigned n, CheckState state, usec_t at_most) {
        const usec_t began = cluster.now;

        while (count(state) < n) {
                g_assert_cmpuint(cluster.now - began, <, at_most);
                step();
        }
        return cluster.now - began;
}

static usec_t play_until_shop(CheckState state, usec_t at_most) {
        const usec_t began = cluster.now;

        while (cluster_state("shop") != state) {
                g_assert_cmpuint(cluster.now - began, <, at_most);
                step();
        }
        return cluster.now - began;
}

/* "shop" has the default times. */
static void begin(unsigned n_nodes, const char *times) {
        g_autoptr(GString) text = g_string_new(
                        "\nchecks:\n  - {id: shop, name: shop, type: postgres, target: shop.example.com}");

        world = (struct World){ .queues = { program_queue_new(), program_queue_new(),
                                                program_queue_new() } };
        cluster_begin(n_nodes);
        for (unsigned i = 0; i < N_FROZEN; i++)
                g_string_append_printf(text,
                                "\n  - {id: db%u, name: db%u, type: mysql, target: db%u.example.com, %s}", i,
                                i, i, times);
        assert_done(cluster_edit("\nchecks: []", text->str));
        (void) play_until_many(N_FROZEN, CHECK_UP, MINUTE);
        (void) play_until_shop(CHECK_UP, MINUTE);
}

static void end(void) {
        g_queue_clear_full(&world.logins, login_free);
        for (size_t i = 0; i < G_N_ELEMENTS(world.queues); i++)
                (void) program_queue_free(world.queues[i]);
        cluster_end();
}

static void freeze(unsigned n_nodes, const char *times, usec_t timeout, usec_t all_within) {
        usec_t first, last, stopped, frozen;

        begin(n_nodes, times);
        world.many = FROZEN;
        first = play_until_many(1, CHECK_DOWN, all_within);
        last = first + play_until_many(N_FROZEN, CHECK_DOWN, all_within - first);
        /* A vote counts for three intervals. */
        g_assert_cmpuint(world.longest_pause, <, 3 * (30 * SEC));
        g_assert_cmpint(cluster_state("shop"), ==, CHECK_UP);

        /* As without the eighty: an interval, and two rounds. */
        world.longest_wait = 0;
        world.one = STOPPED;
        stopped = play_until_shop(CHECK_DOWN, 40 * SEC);
        world.one = HEALTHY;
        (void) play_until_shop(CHECK_UP, 40 * SEC);
        g_assert_cmpuint(world.longest_wait, <=, STEP);
        /* Each of its two rounds may wait until a frozen database frees a place. */
        world.one = FROZEN;
        frozen = play_until_shop(CHECK_DOWN, 70 * SEC + 2 * timeout);

        world.many = HEALTHY;
        (void) play_until_many(N_FROZEN, CHECK_UP, 2 * MINUTE);
        g_test_message("%u nodes, %s: first DOWN after %u s, last after %u s; the healthy one paused for at "
                       "most %u s, and was DOWN %u s after its stop, %u s after its freeze",
                        n_nodes, times, (unsigned) (first / SEC), (unsigned) (last / SEC),
                        (unsigned) (world.longest_pause / SEC), (unsigned) (stopped / SEC),
                        (unsigned) (frozen / SEC));
        end();
}

static void test_default_times(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2)
                freeze(n_nodes, "interval: 30s, timeout: 10s", 10 * SEC, 2 * MINUTE);
}

static void test_times_of_kuma(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2)
                freeze(n_nodes, "interval: 60s, timeout: 48s", 48 * SEC, 9 * MINUTE);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = on_effect;
        g_test_add_func("/core/frozen-databases/default-times", test_default_times);
        g_test_add_func("/core/frozen-databases/times-of-kuma", test_times_of_kuma);
        return g_test_run();
}
