/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The resolvers of each node, in the plays where targets have names. A target that refuses or says nothing
 * does so through its name servers. The resolvers reply to the control questions, and verdict/lookup.c
 * judges the replies, as in the daemon. */

#include "scene.h"
#include "scripts.h"
#include "verdict/lookup.h"

/* A resolver replies the same to all questions, except for what it has in its cache. */
static const struct {
        const char *words;
        LookupReply reply;
        bool has_cache;
} faults[] = {
        { "works" },
        { "is stopped", LOOKUP_REFUSED },
        { "drops packets", LOOKUP_SILENT },
        { "fails every query", LOOKUP_SERVFAIL },
        { "sends garbage", LOOKUP_GARBAGE },
        { "denies every name", LOOKUP_NO_NAME },
        { "denies every record", LOOKUP_NO_DATA },
        { "has lost its upstream", LOOKUP_SERVFAIL, .has_cache = true },
        { "waits for its upstream", LOOKUP_SILENT, .has_cache = true },
};

static bool is_denial(LookupReply reply) {
        return reply == LOOKUP_NO_NAME || reply == LOOKUP_NO_DATA;
}

static size_t n_resolvers(const SimNode *node) {
        return 1 + (size_t) node->index % 2;
}

static bool is_internal(const SimNode *node) {
        return node->index % 3 == 2;
}

bool resolvers_fail(const SimNode *node) {
        return node->resolver_faults[0] > 0 || node->resolver_faults[1] > 0;
}

/* ---- lookups ---- */

static LookupServer working_server(const SimNode *node, LookupReply name) {
        LookupServer server = { .reach = is_internal(node) ? LOOKUP_REACH_UNKNOWN : LOOKUP_REACH_INTERNET };

        server.replies[LOOKUP_NAME] = name;
        server.replies[LOOKUP_FRESH] = is_internal(node) ? LOOKUP_REFUSED : LOOKUP_NO_NAME;
        server.replies[LOOKUP_SIBLING] = LOOKUP_NO_NAME;
        server.replies[LOOKUP_KNOWN] = is_internal(node) ? LOOKUP_REFUSED : LOOKUP_FOUND;
        server.replies[LOOKUP_ROOT] = server.replies[LOOKUP_KNOWN];
        return server;
}

static LookupServer ask_server(const SimNode *node, unsigned fault, LookupReply name) {
        LookupServer server = working_server(node, name);

        if (fault == 0)
                return server;
        server.replies[LOOKUP_NAME] = server.replies[LOOKUP_FRESH] = faults[fault].reply;
        if (!faults[fault].has_cache || is_internal(node))
                server.replies[LOOKUP_SIBLING] = faults[fault].reply;
        if (!faults[fault].has_cache)
                server.replies[LOOKUP_KNOWN] = server.replies[LOOKUP_ROOT] = faults[fault].reply;
        return server;
}

static LookupReply name_of(Sim *sim, const SimTarget *target) {
        if (target->state == TARGET_REFUSES)
                return sim_chance(sim, 50) ? LOOKUP_NO_NAME : LOOKUP_SERVFAIL;
        return target->state == TARGET_SILENT ? LOOKUP_SILENT : LOOKUP_FOUND;
}

/* A query takes the first answer. */
static LookupReply first_answer(const LookupEvidence *evidence) {
        for (size_t i = 0; i < evidence->n_servers; i++) {
                LookupReply reply = evidence->servers[i].replies[LOOKUP_NAME];

                if (reply == LOOKUP_FOUND || is_denial(reply))
                        return reply;
        }
        return evidence->servers[0].replies[LOOKUP_NAME];
}

static void check_blame(Sim *sim, const SimNode *node, LookupReply name, LookupBlame blame) {
        if (name == LOOKUP_FOUND && blame != LOOKUP_BLAME_RESOLVER)
                sim_fail(sim, "n%d blames a name for its own resolver", node->index);
        if (name != LOOKUP_FOUND && node->resolver_faults[0] == 0 && blame != LOOKUP_BLAME_NAME &&
                        !is_denial(faults[node->resolver_faults[1]].reply))
                sim_fail(sim, "n%d blames its resolver for a name that fails", node->index);
}

usec_t resolvers_look_up(Sim *sim, const SimNode *node, const SimTarget *target, SimProbe *probe) {
        LookupEvidence evidence = { .n_servers = n_resolvers(node) };
        LookupReply name = name_of(sim, target), answer;
        LookupSymptom symptom;
        LookupBlame blame;
        usec_t lasts = 20 * USEC_PER_MSEC;

        for (size_t i = 0; i < evidence.n_servers; i++)
                evidence.servers[i] = ask_server(node, node->resolver_faults[i], name);
        answer = first_answer(&evidence);
        if (answer == LOOKUP_FOUND)
                return 0;

        symptom = is_denial(answer) ? LOOKUP_DENIED : LOOKUP_FAILED;
        blame = lookup_blame(&evidence, symptom, /* is_final= */ false);
        if (blame == LOOKUP_BLAME_OPEN) {
                blame = lookup_blame(&evidence, symptom, /* is_final= */ true);
                lasts = check_timeout(probe->check);
        }
        check_blame(sim, node, name, blame);
        probe->result = blame == LOOKUP_BLAME_NAME ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED;
        probe->detail = blame == LOOKUP_BLAME_NAME ? "cannot resolve" : "this node's resolver fails";
        if (blame == LOOKUP_BLAME_NAME && name == LOOKUP_SILENT)
                probe->detail = "the lookup timed out";
        return lasts;
}

/* ---- faults ---- */

static void set_fault(Sim *sim, SimNode *node, size_t resolver, unsigned fault) {
        node->resolver_faults[resolver] = fault;
        sim_say(sim, node, "has a resolver %zu that %s", resolver, faults[fault].words);
}

static void break_all(Sim *sim) {
        unsigned fault = 1 + (unsigned) sim_random(sim, G_N_ELEMENTS(faults) - 1);

        for (unsigned i = 0; i < sim->n_nodes; i++)
                for (size_t k = 0; k < n_resolvers(&sim->nodes[i]); k++)
                        set_fault(sim, &sim->nodes[i], k, fault);
        targets_look(sim);
}

void resolvers_heal(Sim *sim) {
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].resolver_faults[0] = sim->nodes[i].resolver_faults[1] = 0;
        targets_look(sim);
}

void resolvers_change(Sim *sim) {
        SimNode *node = &sim->nodes[sim_random(sim, sim->n_nodes)];
        size_t resolver = sim_random(sim, n_resolvers(node));

        if (sim_chance(sim, 20))
                return break_all(sim);
        if (sim_chance(sim, 30)) {
                sim_say(sim, NULL, "all resolvers work");
                return resolvers_heal(sim);
        }
        set_fault(sim, node, resolver, (unsigned) sim_random(sim, G_N_ELEMENTS(faults)));
        targets_look(sim);
}

/* ---- the scene ---- */

static void play(Sim *sim) {
        usec_t decide = SCENE_DECIDE_USEC + 2 * sim->rules.gather;

        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"2s\",\"timeout\":"
                         "\"1s\"");
        scene_pass(sim, 10 * USEC_PER_SEC);
        break_all(sim);
        scene_pass(sim, sim->rules.cannot_probe + decide);
        scene_expect(sim, NOTICE_DOWN, 0, "all resolvers fail");
        scene_expect(sim, NOTICE_CANNOT_PROBE, 1, "all resolvers fail");

        resolvers_heal(sim);
        targets_all(sim, sim_chance(sim, 50) ? TARGET_REFUSES : TARGET_SILENT);
        scene_pass(sim, decide);
        scene_expect(sim, NOTICE_DOWN, 1, "the servers of a name fail");
        scene_end(sim);
}

const Script resolver_scripts[] = {
        { "resolvers", "All resolvers fail, then the servers of the name", 40, SCRIPT_NAMES, play },
        {},
};
