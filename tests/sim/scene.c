/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scene.h"

#include "oracle.h"

#define STEP_USEC (250 * USEC_PER_MSEC)

void scene_pass(Sim *sim, usec_t usec) {
        play_until(sim, sim->now + usec, NULL);
}

static bool has_master(Sim *sim) {
        return faults_leader(sim);
}

static bool find_master(Sim *sim) {
        play_until(sim, sim->now + SCENE_DECIDE_USEC, has_master);
        if (!has_master(sim))
                sim_fail(sim, "the scene has no master");
        return !sim->failure;
}

SimNode *scene_member(Sim *sim) {
        const Value *value = sim->oracle->newest;
        size_t n = value_n_voters(value), first = sim_random(sim, n);

        for (size_t i = 0; i < n; i++) {
                SimNode *node = sim_find(sim, value_voter(value, (first + i) % n));

                if (node && node_runs(sim, node))
                        return node;
        }
        return NULL;
}

bool scene_ask(Sim *sim, SimNode *node, Change *change, usec_t within) {
        g_autofree char *id = g_strdup(change->id);
        usec_t end = sim->now + within;
        const SimAsked *asked;

        operators_submit(sim, node, change);
        asked = g_hash_table_lookup(sim->asked, id);
        while (!asked->answered && sim->now < end && !sim->failure)
                scene_pass(sim, STEP_USEC);
        return asked->answered && asked->outcome == CHANGE_DONE;
}

void scene_change(Sim *sim, ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        Change *change;

        if (!find_master(sim))
                return;
        change = operators_change(sim, kind, object_kind);
        change->target = g_strdup(target);
        change->body = g_strdup(body);
        if (!scene_ask(sim, faults_leader(sim), change, SCENE_DECIDE_USEC))
                sim_fail(sim, "a change of the scene is not done: %s", body);
}

void scene_begin(Sim *sim, const char *fields) {
        g_autofree char *check = g_strdup_printf(
                        "{\"id\":\"%s\",\"name\":\"%s\",%s}", SCENE_CHECK, SCENE_CHECK, fields);

        sim->scene = g_new0(Scene, 1);
        sim->scene->accepted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        sim->net.is_prompt = true;
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].clock.wall_error = 0;
        scene_pass(sim, 6 * USEC_PER_SEC); /* until every node has noticed that */
        targets_all(sim, TARGET_UP);
        if (!find_master(sim))
                return;
        self_watch_clear_stage(sim, faults_leader(sim));
        scene_change(sim, CHANGE_ADD, "check", NULL, check);
}

void scene_end(Sim *sim) {
        g_hash_table_unref(sim->scene->accepted);
        g_clear_pointer(&sim->scene, g_free);
}

void scene_accepts(Sim *sim, const SimAttempt *attempt) {
        if (!sim->scene || g_strcmp0(attempt->alert_id, sim->witness) != 0 ||
                        !g_hash_table_add(sim->scene->accepted, g_strdup(attempt->notice_id)))
                return;
        FOREACH (const NoticeItem, item, attempt->notice->items) {
                if (item->event == NOTICE_NO_QUORUM)
                        (void) g_strlcpy(sim->scene->note, item->note, sizeof sim->scene->note);
                if (g_strcmp0(notice_item_check_id(item), SCENE_CHECK) != 0)
                        continue;
                sim->scene->n_events[item->event]++;
                (void) g_strlcpy(sim->scene->detail, item->transition->detail ?: "",
                                sizeof sim->scene->detail);
        }
}

bool scene_is_up(Sim *sim) {
        const CheckStatus *status = value_object(sim->oracle->newest, RECORD_STATUS, SCENE_CHECK);

        return status && status->state == CHECK_UP;
}

bool scene_has_all_up(Sim *sim) {
        const Value *value = sim->oracle->newest;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const SimNode *node = sim_find(sim, value_voter(value, i));

                if (!node || !node->up)
                        return false;
        }
        return true;
}

void scene_expect(Sim *sim, NoticeEvent event, unsigned n, const char *when) {
        if (sim->scene->n_events[event] != n)
                sim_fail(sim, "%s: %u times %s instead of %u", when, sim->scene->n_events[event],
                                notice_event_to_string(event), n);
}
