/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A master's notifier in virtual time. It is called as the core calls it, but no other part of a node
 * commits anything. So only its own wake-ups can cause a pass. Rounds stay unanswered unless a test answers
 * them. */

#include "fixture.h"

#define MINUTE USEC_PER_MINUTE

typedef struct Master {
        Value *value;
        Verdict *verdict;
        Outbox *outbox;
        Notifier *notifier;
        usec_t now;         /* CLOCK_BOOTTIME; the wall clock is WALL later */
        GHashTable *rounds; /* ID of a check -> uint64_t *, its latest round */
} Master;

/* All that is due now happens. */
static inline void master_settle(Master *m) {
        for (bool is_committing = true; is_committing;) {
                g_autoptr(GPtrArray) effects = NULL;
                Delta *delta;

                verdict_configure(m->verdict, m->value, m->now);
                verdict_tick(m->verdict, m->now);
                delta = notifier_plan(m->notifier, m->value, TERM, m->now, WALL + m->now);
                is_committing = delta && !delta_is_empty(delta);
                if (is_committing) {
                        fixture_apply(&m->value, delta);
                        notifier_answered(m->notifier, CHANGE_DONE, m->now);
                } else
                        (void) delta_free(delta);

                verdict_tick(m->verdict, m->now);
                effects = verdict_take_effects(m->verdict);
                FOREACH (const VerdictEffect, effect, effects)
                        (void) g_hash_table_insert(m->rounds, g_strdup(effect->check_id),
                                        g_memdup2(&effect->round, sizeof effect->round));
        }
}

static inline void master_wait(Master *m, usec_t span) {
        const usec_t end = m->now + span;

        master_settle(m);
        while (m->now < end) {
                const usec_t next = MIN(notifier_deadline(m->notifier), verdict_next_deadline(m->verdict));

                m->now = CLAMP(next, m->now + 1, end);
                master_settle(m);
        }
}

static inline void master_observe(Master *m, const char *node_id, const char *check_id,
                ObservationResult result, uint64_t round) {
        const Observation observation = {
                .check_id = (char *) check_id, .revision = 1, .round = round, .result = result
        };

        verdict_configure(m->verdict, m->value, m->now);
        verdict_observe(m->verdict, node_id, observation_copy(&observation), m->now);
        master_settle(m);
}

/* An ordinary probe of the master itself. */
static inline void master_vote(Master *m, const char *check_id, ObservationResult result) {
        master_observe(m, "node-0", check_id, result, /* round= */ 0);
}

static inline void master_answer_round(Master *m, const char *check_id, ObservationResult result) {
        const uint64_t *round = g_hash_table_lookup(m->rounds, check_id);

        g_assert_true(verdict_is_deciding(m->verdict, check_id));
        g_assert_nonnull(round);
        master_observe(m, "node-0", check_id, result, *round);
}

/* Commits a new state, without rounds. */
static inline void master_flip(Master *m, const char *check_id, CheckState to) {
        _cleanup_(transition_freep) Transition *transition =
                        fixture_transition(m->value, check_id, to, WALL + m->now);

        fixture_apply(&m->value,
                        incidents_on_transitions(m->value, &transition, 1, &rule_timing_default, NULL));
        master_settle(m);
}

/* Whether the alert "ops" has a notification with that event of CHECK. */
static inline bool master_has_sent(const Master *m, NoticeEvent event) {
        size_t n;
        Record *const *records = notices_of_alert(m->value, "ops", &n);

        for (size_t i = 0; i < n; i++)
                FOREACH (const NoticeItem, item, ((const Notice *) records[i]->object)->items)
                        if (item->event == event && g_str_equal(notice_item_check_id(item), CHECK))
                                return true;
        return false;
}

/* The checks are probed so rarely that a vote stays fresh during a test. "ops" is the default alert. */
static inline Master master_begin(unsigned n_nodes, unsigned n_checks) {
        Master m = {
                .value = fixture_value(n_nodes, n_checks, 20 * MINUTE),
                .verdict = verdict_new("node-0", &verdict_timing_default),
                .outbox = outbox_new(/* gather_usec= */ 0),
                .now = SEC,
                .rounds = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
        };

        m.notifier = notifier_new("node-0", &rule_timing_default, m.verdict, m.outbox);
        fixture_put(&m.value, RECORD_ALERT, fixture_discord("ops", /* is_default= */ true));
        verdict_configure(m.verdict, m.value, m.now);
        verdict_lead(m.verdict, TERM, m.now);
        return m;
}

static inline void master_done(Master *m) {
        g_hash_table_unref(m->rounds);
        (void) notifier_free(m->notifier);
        (void) outbox_free(m->outbox);
        (void) verdict_free(m->verdict);
        (void) value_unref(m->value);
}

/* ---- situations ---- */

static inline void master_go_down(Master *m, const char *check_id) {
        master_flip(m, check_id, CHECK_DOWN);
        master_vote(m, check_id, OBSERVATION_FAILED);
}

/* CHECK depends on the check with this name. */
static inline void master_add_dependency(Master *m, const char *name) {
        Check *check = check_copy(value_object(m->value, RECORD_CHECK, CHECK));

        check->depends_on = g_strsplit(name, ",", -1);
        fixture_put(&m->value, RECORD_CHECK, check);
}

static inline void master_set_delay(Master *m, usec_t delay) {
        Alert *alert = fixture_discord("ops", /* is_default= */ true);

        alert->after_usec = delay;
        fixture_put(&m->value, RECORD_ALERT, alert);
}

/* CHECK comes up after its second outage. Returns when its RECOVERED has waited for 10 minutes. */
static inline void master_hold_recovery(Master *m, ObservationResult last_vote) {
        for (int i = 0; i < 2; i++) {
                master_flip(m, CHECK, CHECK_DOWN);
                master_flip(m, CHECK, CHECK_UP);
        }
        for (const Notice *sent; (sent = fixture_summary(m->value, "ops", NULL).oldest_owed);)
                (void) fixture_outcome(&m->value, sent, "webhook", ATTEMPT_DELIVERED, WALL + m->now);
        master_vote(m, CHECK, last_vote);
        master_wait(m, rule_timing_default.calm);
        g_assert_false(master_has_sent(m, NOTICE_RECOVERED));
}

/* Of three nodes, two are down, and "ops" knows that. Returns when CANNOT PROBE of CHECK is overdue. */
static inline void master_lose_voters(Master *m) {
        fixture_commit_status(&m->value, CHECK, CHECK_UP, 1);
        for (unsigned i = 1; i <= 2; i++) {
                Check *node = fixture_check(i, 20 * MINUTE);

                g_free(node->id);
                node->id = g_strdup_printf("node-%u", i);
                node->type = CHECK_NODE; /* the outage of another type is polled, which hides wake-ups */
                fixture_put(&m->value, RECORD_CHECK, check_copy(node));
                master_flip(m, node->id, CHECK_DOWN);
                (void) check_free(node);
        }
        master_wait(m, 120 * MINUTE);
        g_assert_false(master_has_sent(m, NOTICE_CANNOT_PROBE));
}
