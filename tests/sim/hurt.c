/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* No accepted command stops a working cluster. A scene hurts a cluster of two to five nodes in one way, and
 * gives it each change of its voters, addresses and election timeout. Whatever the answer, the cluster must
 * commit again while it is still hurt, also after all its nodes have restarted. The oracle knows nothing of
 * the guard's rules. But a change that is plainly harmless must be accepted. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"
#include "wire/codec.h"

#define CLIENT_USEC (10 * USEC_PER_SEC) /* as long as the daemon waits for a change */
#define AGAIN_USEC (90 * USEC_PER_SEC)  /* for several elections that a far node wins */
#define NOTICED_USEC (6 * USEC_PER_SEC)
#define FAR_USEC (130 * USEC_PER_MSEC)
#define SLOW_WRITE_USEC (400 * USEC_PER_MSEC)
#define WRONG_ADDRESS "127.0.0.1:7"
#define SHORT_TIMEOUT "300ms"

typedef enum Harm { MAY_HARM, HARMLESS } Harm;

/* ---- the cluster ---- */

static size_t n_voters(const Sim *sim) {
        return value_n_voters(sim->oracle->newest);
}

static SimNode *voter(Sim *sim, size_t i) {
        return sim_find(sim, value_voter(sim->oracle->newest, i % n_voters(sim)));
}

static SimNode *some_voter(Sim *sim) {
        return voter(sim, sim_random(sim, n_voters(sim)));
}

static bool is_lost(const Sim *sim, const SimNode *node) {
        return !node->up || node->disk.broken_until > sim->now;
}

/* One that is neither dead nor full. */
static SimNode *sound_voter(Sim *sim) {
        const size_t first = sim_random(sim, n_voters(sim));

        for (size_t i = 0; i < n_voters(sim); i++)
                if (!is_lost(sim, voter(sim, first + i)))
                        return voter(sim, first + i);
        return voter(sim, first);
}

static bool ask(Sim *sim, SimNode *node, Change *change) {
        g_autofree char *id = g_strdup(change->id);
        const usec_t end = sim->now + 2 * CLIENT_USEC;
        const SimAsked *asked;

        if (!node->up) {
                (void) change_free(change);
                return false;
        }
        operators_submit_within(sim, node, change, CLIENT_USEC);
        asked = g_hash_table_lookup(sim->asked, id);
        while (!asked->answered && node->up && sim->now < end && !sim->failure)
                scene_pass(sim, 100 * USEC_PER_MSEC);
        return asked->answered && asked->outcome == CHANGE_DONE;
}

static Change *edit_of(Sim *sim, const char *id, const char *field, const char *value) {
        Change *change = operators_change(sim, CHANGE_EDIT, id ? peer_type.name : document_type.name);

        change->target = g_strdup(id);
        change->body = g_strdup_printf("{\"%s\":\"%s\"}", field, value);
        return change;
}

static Change *removal_of(Sim *sim, const char *id) {
        Change *change = operators_change(sim, CHANGE_REMOVE, peer_type.name);

        change->target = g_strdup(id);
        return change;
}

/* The oracle. */
static void expect_master(Sim *sim, const char *when, const char *what) {
        const usec_t end = sim->now + AGAIN_USEC;

        while (sim->now < end && !sim->failure) {
                g_autofree char *url = g_strdup_printf(HEARTBEAT_URL "?%u", sim->next_name);

                if (ask(sim, sound_voter(sim), edit_of(sim, /* id= */ NULL, "heartbeat_url", url)))
                        return;
                scene_pass(sim, USEC_PER_SEC);
        }
        sim_fail(sim, "the cluster has no master %s %s", when, what);
}

static bool answers_at_address(const Sim *sim, const SimNode *node) {
        const Peer *peer = value_peer(sim->oracle->newest, node->id);

        return peer && g_strcmp0(peer->advertise, NODE_ADDRESS) == 0;
}

/* Open connections outlast a wrong address. A new one needs the right address of either side. */
static void restart_all(Sim *sim) {
        for (size_t i = 0; i < n_voters(sim); i++) {
                SimNode *node = voter(sim, i);

                for (size_t k = 0; k < n_voters(sim); k++)
                        if (k != i && !answers_at_address(sim, node) &&
                                        !answers_at_address(sim, voter(sim, k)))
                                sim->net.cut[node->index][voter(sim, k)->index] = true;
                if (node->up)
                        faults_restart(sim, node, 1 + sim_random(sim, USEC_PER_SEC));
        }
        scene_pass(sim, 2 * USEC_PER_SEC);
}

static void heal(Sim *sim) {
        net_heal(sim);
        for (SimNode *node = sim->nodes; node < sim->nodes + sim->n_nodes; node++) {
                node->disk.broken_until = node->disk.delay = sim->net.lines[node->index].delay = 0;
                if (node->member && !value_peer(sim->oracle->newest, node->id))
                        node_leave(sim, node);
                node_start(sim, node);
        }
}

/* One step towards a sound cluster of this size. Returns false if none is left. */
static bool repair(Sim *sim, size_t size) {
        g_autoptr(GPtrArray) peers = value_in_order(sim->oracle->newest, RECORD_PEER);

        FOREACH (const Peer, peer, peers) {
                const SimNode *node = sim_find(sim, peer->node_id);

                if (!node || !node->member) {
                        (void) ask(sim, faults_leader(sim) ?: sound_voter(sim),
                                        removal_of(sim, peer->node_id));
                        return true;
                }
                if (!answers_at_address(sim, node)) {
                        (void) ask(sim, sound_voter(sim), edit_of(sim, node->id, "advertise", NODE_ADDRESS));
                        return true;
                }
        }
        if (value_meta(sim->oracle->newest)->election_timeout != ELECTION_NEW_USEC)
                (void) ask(sim, sound_voter(sim), edit_of(sim, /* id= */ NULL, "election_timeout", "3s"));
        else if (n_voters(sim) > size)
                (void) ask(sim, sound_voter(sim), removal_of(sim, some_voter(sim)->id));
        else if (peers->len < size)
                operators_join(sim);
        else
                return n_voters(sim) < peers->len;
        return true;
}

static void begin_again(Sim *sim, size_t size) {
        const usec_t end = sim->now + REST_USEC;

        for (heal(sim); !sim->failure && repair(sim, size); heal(sim)) {
                scene_pass(sim, USEC_PER_SEC);
                if (sim->now > end)
                        sim_fail(sim, "a sound cluster does not accept its repair");
        }
        play_rest(sim, "the repair of the cluster");
}

/* ---- what hurts; a majority always keeps working ---- */

static void hit_minority(Sim *sim, void (*hit)(Sim *sim, SimNode *node)) {
        const size_t first = sim_random(sim, n_voters(sim));

        for (size_t i = 0; i < (n_voters(sim) - 1) / 2; i++)
                hit(sim, voter(sim, first + i));
}

static void switch_off(Sim *sim, SimNode *node) {
        node_crash(sim, node);
        node->restart_at = 0;
}

static void fill_disk(Sim *sim, SimNode *node) {
        sim_say(sim, node, "has a full disk");
        node->disk.broken_until = USEC_INFINITY;
}

static void kill_nodes(Sim *sim) {
        hit_minority(sim, switch_off);
}

static void fill_disks(Sim *sim) {
        hit_minority(sim, fill_disk);
}

static void cut_link(Sim *sim) {
        const size_t i = sim_random(sim, n_voters(sim));
        const int a = voter(sim, i)->index, b = voter(sim, i + 1)->index;

        if (n_voters(sim) < 3)
                return;
        sim_say(sim, NULL, "the link between n%d and n%d is cut", a, b);
        sim->net.cut[a][b] = sim->net.cut[b][a] = true;
}

/* One node is far away, or all are. */
static void slow_lines(Sim *sim) {
        const size_t n = sim_chance(sim, 50) ? 1 : n_voters(sim), first = sim_random(sim, n_voters(sim));

        sim_say(sim, NULL, "%zu lines are slow", n);
        for (size_t i = 0; i < n; i++)
                sim->net.lines[voter(sim, first + i)->index].delay = n == 1 ? FAR_USEC : FAR_USEC / 2;
}

static void slow_disks(Sim *sim) {
        for (size_t i = 0; i < n_voters(sim); i++)
                voter(sim, i)->disk.delay = SLOW_WRITE_USEC;
}

/* ---- the changes ---- */

/* A harmless change waits for a master, so that only a refusal can fail it. */
static void give(Sim *sim, Change *change, Harm harm) {
        if (harm == HARMLESS)
                expect_master(sim, "before", "a harmless change");
        if (!ask(sim, sound_voter(sim), change) && harm == HARMLESS)
                sim_fail(sim, "a harmless change is not accepted");
}

static void remove_sound(Sim *sim) {
        give(sim, removal_of(sim, sound_voter(sim)->id), MAY_HARM);
}

static void remove_master(Sim *sim) {
        give(sim, removal_of(sim, (faults_leader(sim) ?: some_voter(sim))->id), MAY_HARM);
}

static void remove_lost(Sim *sim) {
        for (size_t i = 0; i < n_voters(sim); i++)
                if (is_lost(sim, voter(sim, i)))
                        return give(sim, removal_of(sim, voter(sim, i)->id), HARMLESS);
}

static void replace(Sim *sim) {
        g_autofree char *expires =
                        usec_to_rfc3339(WALL_USEC + sim->now + USEC_PER_HOUR, /* without_fraction= */ true);
        Change *change = operators_change(sim, CHANGE_INVITE, "");

        change->target = g_strdup(some_voter(sim)->id);
        change->secret = cluster_secret_encode(&(JoinKey){});
        change->body = g_strdup_printf("{\"id\":\"token\",\"expires\":\"%s\"}", expires);
        g_hash_table_add(sim->removable, g_strdup(change->target));
        give(sim, change, MAY_HARM);
}

static void join(Sim *sim) {
        operators_join(sim);
        scene_pass(sim, CLIENT_USEC);
}

/* One node becomes outbound-only or gets a wrong address, and then each of the others gets a wrong one. */
static void mistype_addresses(Sim *sim) {
        const size_t first = sim_random(sim, n_voters(sim));

        for (size_t i = 0; i < n_voters(sim); i++) {
                const char *address = i == 0 && sim_chance(sim, 50) ? "" : WRONG_ADDRESS;

                give(sim, edit_of(sim, voter(sim, first + i)->id, "advertise", address), MAY_HARM);
        }
}

static void move_and_remove(Sim *sim) {
        const size_t first = sim_random(sim, n_voters(sim));

        give(sim, edit_of(sim, voter(sim, first)->id, "advertise", WRONG_ADDRESS), HARMLESS);
        give(sim, edit_of(sim, voter(sim, first + 1)->id, "advertise", ""), MAY_HARM);
        give(sim, removal_of(sim, voter(sim, first + 2)->id), MAY_HARM);
}

static void shorten_timeout(Sim *sim) {
        give(sim, edit_of(sim, /* id= */ NULL, "election_timeout", SHORT_TIMEOUT), MAY_HARM);
}

static void shorten_and_remove(Sim *sim) {
        SimNode *node = sound_voter(sim);

        operators_set_election(sim, node, ELECTION_MIN_USEC); /* by a whole configuration */
        scene_pass(sim, CLIENT_USEC);
        remove_sound(sim);
}

static void raise_timeout(Sim *sim) {
        give(sim, edit_of(sim, /* id= */ NULL, "election_timeout", "5s"), HARMLESS);
}

static const struct {
        const char *name;
        void (*give)(Sim *sim);
} changes[] = {
        { "the removal of a sound node", remove_sound },
        { "the removal of the master", remove_master },
        { "the removal of a lost node", remove_lost },
        { "a replacement", replace },
        { "a join", join },
        { "wrong addresses", mistype_addresses },
        { "a move and a removal", move_and_remove },
        { "a shorter election timeout", shorten_timeout },
        { "a shorter election timeout and a removal", shorten_and_remove },
        { "a longer election timeout", raise_timeout },
};

static void play(Sim *sim) {
        static const size_t sizes[] = { 2, 3, 3, 3, 3, 4, 5 };
        const size_t size = sizes[sim_random(sim, G_N_ELEMENTS(sizes))];

        sim->net.is_prompt = true;
        self_watch_clear_stage(sim, faults_leader(sim));
        for (size_t i = 0; i < G_N_ELEMENTS(changes) && !sim->failure; i++) {
                begin_again(sim, size);
                sim_say(sim, NULL, "---- %s ----", changes[i].name);
                sim->script->act(sim);
                if (sim_chance(sim, 50)) /* otherwise the master has not noticed it yet */
                        scene_pass(sim, NOTICED_USEC);
                changes[i].give(sim);
                scene_pass(sim, NOTICED_USEC);
                expect_master(sim, "after", changes[i].name);
                restart_all(sim);
                expect_master(sim, "after a restart that follows", changes[i].name);
        }
        begin_again(sim, size);
}

static bool is_possible(Sim *sim) {
        return faults_leader(sim);
}

const Script hurt_scripts[] = {
        { "hurt-dead", "The cluster is changed beside dead nodes", 10, SCRIPT_SPARE_HOSTS, play, is_possible,
                        .act = kill_nodes },
        { "hurt-full", "The cluster is changed beside full disks", 10, SCRIPT_SPARE_HOSTS, play, is_possible,
                        .act = fill_disks },
        { "hurt-cut", "The cluster is changed beside a cut link", 10, SCRIPT_SPARE_HOSTS, play, is_possible,
                        .act = cut_link },
        { "hurt-far", "The cluster is changed on slow lines", 10, SCRIPT_SPARE_HOSTS, play, is_possible,
                        .act = slow_lines },
        { "hurt-slow", "The cluster is changed on slow disks", 5, SCRIPT_SPARE_HOSTS, play, is_possible,
                        .act = slow_disks },
        {},
};
