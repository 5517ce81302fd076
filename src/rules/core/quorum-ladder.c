/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/quorum-ladder.h"

#include <assert.h>

#include "base/text.h"
#include "core/state.h"

/* What is known about one alert. */
typedef struct Rung {
        uint64_t failed; /* the number of its last attempt that has failed; 0: none has */
        bool is_reached; /* a recipient has the message */
        /* as of the last review */
        usec_t delay;
        bool is_on_duty;
        bool watches_cluster;
        bool is_held;
        bool is_due;
} Rung;

struct QuorumLadder {
        GHashTable *rungs; /* ID of an alert -> Rung */
        usec_t earlier_usec;
        usec_t hopeless_since; /* CLOCK_BOOTTIME; 0: the other nodes may have a master */
        bool is_certain;
};

QuorumLadder *quorum_ladder_new(usec_t earlier_usec) {
        QuorumLadder *ladder = g_new0(QuorumLadder, 1);

        ladder->rungs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        ladder->earlier_usec = earlier_usec;
        return ladder;
}

QuorumLadder *quorum_ladder_free(QuorumLadder *ladder) {
        if (ladder)
                g_hash_table_unref(ladder->rungs);
        g_free(ladder);
        return NULL;
}

static Rung *rung_get(QuorumLadder *ladder, const char *alert_id) {
        Rung *rung = g_hash_table_lookup(ladder->rungs, alert_id);

        if (!rung) {
                rung = g_new0(Rung, 1);
                (void) g_hash_table_insert(ladder->rungs, g_strdup(alert_id), rung);
        }
        return rung;
}

/* ---- whether the monitoring has failed for certain ---- */

/* A silent node may be well. A live one says whether it counts, and whether it has a master. */
static bool may_have_master(const Core *core, Instant now, const char *node_id) {
        const Heartbeat *said =
                        consensus_heartbeat(core->consensus, now.boottime, node_id, /* ret_age= */ NULL);
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return !life.live || (life.problem == PEER_PROBLEM_NONE && (!said || text_is_set(said->leader)));
}

static bool others_may_have_quorum(const Core *core, Instant now) {
        const size_t n = value_n_voters(core->value);
        size_t n_possible = 0;

        for (size_t i = 0; i < n; i++) {
                const char *voter = value_voter(core->value, i);

                n_possible += !g_str_equal(voter, core->node_id) && may_have_master(core, now, voter);
        }
        return n_possible * 2 > n;
}

/* A node that returns has no master for a moment, so its word counts only after 30 s. One of two voters
 * needs no word, because the other is no majority. */
static void review_certainty(QuorumLadder *ladder, const Core *core, Instant now, const Loss *loss) {
        bool has_lasted;

        if (others_may_have_quorum(core, now))
                ladder->hopeless_since = 0;
        else if (ladder->hopeless_since == 0)
                ladder->hopeless_since = now.boottime;
        has_lasted = ladder->hopeless_since > 0 &&
                     now.boottime >= ladder->hopeless_since + core->timing.no_quorum / 10;
        if (has_lasted || value_n_voters(core->value) <= 2 || loss_is_unsteady(loss, core, now.boottime))
                ladder->is_certain = true;
}

/* ---- which alerts the loss concerns ---- */

static bool can_send(const Core *core, const Alert *alert) {
        return !alert->disabled && !alert->customer &&
               peer_is_among(value_peer(core->value, core->node_id), alert->senders);
}

static bool has_default_alert(const Holds *holds) {
        FOREACH (const Alert, alert, holds->alerts)
                if (alert->is_default && !alert->disabled)
                        return true;
        return false;
}

/* Without a default alert, the alerts of the checks must say that these are not watched. */
static bool watches_cluster(const Holds *holds, const Alert *alert) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_CHECK, &n);

        if (alert->is_default || has_default_alert(holds))
                return alert->is_default;
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!check->disabled && alert_applies(alert, check))
                        return true;
        }
        return false;
}

/* ---- whose turn it is ---- */

/* The time that counts for the delays. Planned work on this node explains its loss, so after a window on
 * the node, the time counts from the window's end. */
static usec_t age_of_loss(
                const QuorumLadder *ladder, const Core *core, Instant now, const Loss *loss, Holds *holds) {
        const Check *own = value_object(core->value, RECORD_CHECK, core->node_id);
        const Period *window = own ? holds_period(holds, own, /* longer= */ USEC_INFINITY) : NULL;
        const usec_t age = usec_add(ladder->earlier_usec, now.boottime - loss->since);

        return window ? MIN(age, usec_sub(now.realtime, window->end)) : age;
}

/* Hours never hold NO QUORUM back. But an alert that is on duty does not wait behind one that is not. */
static bool is_earlier(const Rung *one, const Rung *other) {
        return one->delay < other->delay && (one->is_on_duty || !other->is_on_duty);
}

/* A level that fails is skipped. But if the node is offline, all levels fail, and the first retry after its
 * return must not be that of the last level. So each failure of the earlier level allows one attempt:
 *
 *   attempt   to    result      then sms
 *         1   ops   fails       is due
 *         2   sms   fails       is held
 *         3   ops   delivered   stays held until its own delay has passed */
static bool is_skipped(const Rung *earlier, const Rung *later) {
        return !earlier->is_reached && earlier->failed > later->failed;
}

/* watchers: of Rung, the alerts that this node may send any loss to */
static bool has_earlier_level(const GPtrArray *watchers, const Rung *rung) {
        FOREACH (const Rung, other, watchers)
                if (is_earlier(other, rung) && !is_skipped(other, rung))
                        return true;
        return false;
}

void quorum_ladder_review(QuorumLadder *ladder, const Core *core, Instant now, const Loss *loss,
                const Unconfirmed *unconfirmed) {
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(core->value, &core->timing, /* master= */ NULL, now.realtime);
        const usec_t age = age_of_loss(ladder, core, now, loss, holds);
        g_autoptr(GPtrArray) watchers = g_ptr_array_new();

        assert(loss->since > 0);

        review_certainty(ladder, core, now, loss);
        FOREACH (const Alert, alert, holds->alerts) {
                Rung *rung = rung_get(ladder, alert->id);

                rung->delay = alert->after_usec;
                rung->is_on_duty = !holds_is_off_duty(holds, alert);
                rung->watches_cluster = can_send(core, alert) && watches_cluster(holds, alert);
                if (rung->watches_cluster)
                        g_ptr_array_add(watchers, rung);
        }
        FOREACH (const Alert, alert, holds->alerts) {
                Rung *rung = rung_get(ladder, alert->id);
                /* Unless the alert watches the cluster, only its failing checks concern it. */
                const usec_t since =
                                rung->watches_cluster ? 0 : unconfirmed_failing_since(unconfirmed, alert);
                const usec_t waited = rung->watches_cluster ? age : MIN(age, usec_sub(now.boottime, since));

                rung->is_held = !ladder->is_certain && !rung->is_reached && waited < rung->delay &&
                                has_earlier_level(watchers, rung);
                rung->is_due = !rung->is_held && since != USEC_INFINITY && can_send(core, alert);
        }
}

void quorum_ladder_note_delivered(QuorumLadder *ladder, const char *alert_id) {
        rung_get(ladder, alert_id)->is_reached = true;
}

void quorum_ladder_note_failed(QuorumLadder *ladder, const char *alert_id, uint64_t number) {
        rung_get(ladder, alert_id)->failed = number;
}

bool quorum_ladder_is_due(const QuorumLadder *ladder, const char *alert_id) {
        const Rung *rung = g_hash_table_lookup(ladder->rungs, alert_id);

        return rung && rung->is_due;
}

bool quorum_ladder_holds(const QuorumLadder *ladder, const char *alert_id) {
        const Rung *rung = g_hash_table_lookup(ladder->rungs, alert_id);

        return rung && rung->is_held;
}
