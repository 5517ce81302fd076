/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/coordinator.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/voters.h"
#include "verdict/messages.h"
#include "wire/codec.h"

#define PUSH_EVERY_USEC (1 * USEC_PER_SEC)
#define PUSH_REST_USEC (100 * USEC_PER_MSEC) /* until the next VIEWS_BATCH_MAX */
/* Until the next OBSERVE_BATCH_MAX of a greeting. The changes that waited for the master go in between. */
#define GREET_REST_USEC (50 * USEC_PER_MSEC)
/* After a commit, the master's notifier reads all states. So further transitions wait this long and are
 * batched. */
#define COMMIT_USEC_PER_RECORD 20
/* After a longer lapse of the lease, the answers to the rounds are too old. */
#define LAPSE_MAX_USEC HISTORY_BLIND_MIN_USEC

/* The last view change that was pushed to a follower. */
typedef struct Follower {
        char *node_id;
        uint64_t told;
} Follower;

struct Coordinator {
        char *node_id;
        Verdict *verdict;
        coordinator_follow_t follow;
        const void *userdata;
        Value *value;
        GQueue effects;        /* of CoordinatorEffect */
        GPtrArray *batch;      /* of Observation: for the master at the end of the turn */
        GPtrArray *followers;  /* of Follower, while leading */
        GPtrArray *decided;    /* of Transition, to be committed, in order */
        unsigned n_committing; /* how many of the first ones are being committed */
        unsigned n_at_once;    /* the limit for n_committing; lower after a conflict */
        uint64_t number;       /* of the current or last change */
        usec_t commit_at;      /* the next change, at the earliest */
        usec_t push_at;        /* USEC_INFINITY: nothing to push */
        usec_t count_at;       /* the next search for stale votes, at the earliest */
        char *greet_from;      /* the check at which the greeting continues; NULL: it is complete */
        usec_t greet_at;
        uint64_t term;    /* in which this node was last master */
        usec_t lapsed_at; /* it still leads that term, but has no lease; 0: no lapse */
        char *last_leader;
};

/* ---- lifecycle ---- */

static void follower_destroy(gpointer data) {
        Follower *follower = data;

        g_free(follower->node_id);
        g_free(follower);
}

CoordinatorEffect *coordinator_effect_free(CoordinatorEffect *effect) {
        if (!effect)
                return NULL;

        switch (effect->kind) {
        case COORDINATOR_SEND:
                send_effect_done(&effect->send);
                break;
        case COORDINATOR_PROBE:
                g_free(effect->probe.check_id);
                break;
        case COORDINATOR_CERTIFICATES:
        case COORDINATOR_REACH:
        case COORDINATOR_COMMIT:
                (void) change_free(effect->proposal.change);
                break;
        }
        g_free(effect);
        return NULL;
}

Coordinator *coordinator_new(const char *node_id, const VerdictTiming *timing, coordinator_follow_t follow,
                const void *userdata) {
        Coordinator *coordinator = g_new0(Coordinator, 1);

        assert(node_id);

        coordinator->node_id = g_strdup(node_id);
        coordinator->verdict = verdict_new(node_id, timing);
        coordinator->follow = follow;
        coordinator->userdata = userdata;
        coordinator->value = value_new_empty();
        g_queue_init(&coordinator->effects);
        coordinator->batch = g_ptr_array_new_with_free_func(observation_free_item);
        coordinator->followers = g_ptr_array_new_with_free_func(follower_destroy);
        coordinator->decided = g_ptr_array_new_with_free_func(transition_free_item);
        coordinator->n_at_once = UINT_MAX;
        coordinator->push_at = USEC_INFINITY;
        coordinator->last_leader = g_strdup("");
        return coordinator;
}

Coordinator *coordinator_free(Coordinator *coordinator) {
        if (!coordinator)
                return NULL;

        g_queue_clear_full(&coordinator->effects, coordinator_effect_free_item);
        g_ptr_array_unref(coordinator->batch);
        g_ptr_array_unref(coordinator->followers);
        g_ptr_array_unref(coordinator->decided);
        (void) value_unref(coordinator->value);
        (void) verdict_free(coordinator->verdict);
        g_free(coordinator->greet_from);
        g_free(coordinator->last_leader);
        g_free(coordinator->node_id);
        g_free(coordinator);
        return NULL;
}

/* ---- effects ---- */

static void send_text(
                Coordinator *coordinator, const char *node_id, const char *method, const char *params) {
        CoordinatorEffect *effect = g_new0(CoordinatorEffect, 1);

        effect->kind = COORDINATOR_SEND;
        effect->send.node = g_strdup(node_id);
        effect->send.method = method;
        effect->send.params = g_strdup(params);
        g_queue_push_tail(&coordinator->effects, effect);
}

static void send(Coordinator *coordinator, const char *node_id, const char *method, const ObjectType *type,
                const void *params) {
        g_autofree char *text = codec_encode_text(type, params);

        send_text(coordinator, node_id, method, text);
}

static void probe(Coordinator *coordinator, const char *check_id, uint64_t round) {
        CoordinatorEffect *effect = g_new0(CoordinatorEffect, 1);

        effect->kind = COORDINATOR_PROBE;
        effect->probe.check_id = g_strdup(check_id);
        effect->probe.round = round;
        g_queue_push_tail(&coordinator->effects, effect);
}

/* ---- to the master ---- */

static bool has_other_leader(const Coordinator *coordinator, const CoordinatorNow *now) {
        return *now->leader && strcmp(now->leader, coordinator->node_id) != 0;
}

static void send_observations(
                Coordinator *coordinator, GPtrArray *observations, bool greets, const CoordinatorNow *now) {
        if (!has_other_leader(coordinator, now))
                return;

        FOREACH (Observation, observation, observations)
                probe_omit_plain_scope(observation);
        for (unsigned i = 0; i < observations->len || (greets && i == 0); i += OBSERVE_BATCH_MAX) {
                unsigned n = MIN(OBSERVE_BATCH_MAX, observations->len - i);
                g_autoptr(GPtrArray) some = g_ptr_array_sized_new(n);

                for (unsigned k = 0; k < n; k++)
                        g_ptr_array_add(some, g_ptr_array_index(observations, i + k));
                send(coordinator, now->leader, METHOD_OBSERVE, &observe_params_type,
                                &(ObserveParams){ .observations = some, .greets = greets && i == 0 });
        }
}

static void flush(Coordinator *coordinator, const CoordinatorNow *now) {
        if (coordinator->batch->len == 0)
                return;
        send_observations(coordinator, coordinator->batch, /* greets= */ false, now);
        g_ptr_array_set_size(coordinator->batch, 0);
}

static void continue_greeting(Coordinator *coordinator, bool begins, const CoordinatorNow *now) {
        g_autoptr(GPtrArray) own = NULL;

        if (!has_other_leader(coordinator, now)) {
                g_clear_pointer(&coordinator->greet_from, g_free);
                return;
        }
        own = verdict_some_own_observations(
                        coordinator->verdict, &coordinator->greet_from, OBSERVE_BATCH_MAX, now->now_usec);
        send_observations(coordinator, own, begins, now);
        coordinator->greet_at = now->now_usec + GREET_REST_USEC;
}

void coordinator_greet(Coordinator *coordinator, const CoordinatorNow *now) {
        assert(coordinator);

        g_free(coordinator->greet_from);
        coordinator->greet_from = g_strdup("");
        continue_greeting(coordinator, /* begins= */ true, now);
}

void coordinator_seen(Coordinator *coordinator, Observation *observation, const CoordinatorNow *now) {
        assert(coordinator);
        assert(observation);

        g_ptr_array_add(coordinator->batch, observation_copy(observation));
        verdict_observe(coordinator->verdict, coordinator->node_id, observation, now->now_usec);
}

/* ---- rounds ---- */

/* The master asks for one probe with this number. */
static void asked(Coordinator *coordinator, const RoundParams *round, const CoordinatorNow *now) {
        const Check *check = value_object(coordinator->value, RECORD_CHECK, round->check_id);
        Observation *observation;

        if (check && check->revision == round->revision) {
                probe(coordinator, round->check_id, round->round);
                return;
        }

        /* The master has another revision of the check, so this node abstains. */
        observation = observation_new();
        observation->check_id = g_strdup(round->check_id);
        observation->revision = round->revision;
        observation->round = round->round;
        observation->result = OBSERVATION_ABSTAINED;
        observation->detail = g_strdup("another revision of the check is configured here");
        coordinator_seen(coordinator, observation, now);
}

static void ask_round(Coordinator *coordinator, const VerdictEffect *effect, const CoordinatorNow *now) {
        RoundParams params = {
                .term = now->term,
                .check_id = effect->check_id,
                .revision = effect->revision,
                .round = effect->round,
        };
        g_autofree char *text = codec_encode_text(&round_params_type, &params);
        const Check *check = value_object(coordinator->value, RECORD_CHECK, effect->check_id);
        Voters voters = check ? check_voters(coordinator->value, check) : (Voters){};

        for (size_t i = 0; i < value_n_voters(coordinator->value); i++) {
                const char *voter = value_voter(coordinator->value, i);

                if (voters_include(voters, (int) i) && strcmp(voter, coordinator->node_id) != 0)
                        send_text(coordinator, voter, METHOD_ROUND, text);
        }
        asked(coordinator, &params, now);
}

/* ---- decisions ---- */

/* Voters fail a node only after a minute of silence, and at their next probe. Its outage began with that
 * silence. If the master has missed the node for even longer, other voters still heard it. Then only the
 * minute is certain. */
static void date_from_last_contact(Transition *down, const CoordinatorNow *now) {
        const usec_t longest = now->node_silent + check_interval(down->check) + down->lead;
        usec_t silence;
        PeerLife life;

        consensus_peer_life(now->consensus, now->now_usec, down->check->id, &life);
        silence = life.last_message > 0 ? usec_sub(now->now_usec, life.last_message) : 0;
        if (silence < now->node_silent) /* it is down for another reason */
                return;
        down->from_contact = silence <= longest;
        down->lead = down->from_contact ? silence : now->node_silent;
}

static void decide(Coordinator *coordinator, VerdictEffect *effect, const CoordinatorNow *now) {
        Transition *transition = TAKE_PTR(effect->transition);

        transition->node_id = g_strdup(coordinator->node_id);
        transition->node_name = g_strdup(value_node_name(coordinator->value, coordinator->node_id));
        transition->term = now->term;
        transition->when = now->realtime_usec;
        transition->skipped = now->skipped;
        if (transition->to == CHECK_DOWN && transition->check->type == CHECK_NODE)
                date_from_last_contact(transition, now);
        g_ptr_array_add(coordinator->decided, transition);
}

/* Removes the first n transitions. Checks whose transition was not committed are judged again. */
static void drop_decided(Coordinator *coordinator, unsigned n, bool committed, const CoordinatorNow *now) {
        for (unsigned i = 0; i < n; i++) {
                const Transition *transition = g_ptr_array_index(coordinator->decided, i);

                if (!committed || transition->number == 0)
                        verdict_transition_failed(
                                        coordinator->verdict, transition->check->id, now->now_usec);
        }
        g_ptr_array_remove_range(coordinator->decided, 0, n);
}

/* Drops transitions that the verdict has withdrawn since. */
static void drop_overtaken(Coordinator *coordinator) {
        for (unsigned i = 0; i < coordinator->decided->len; i++) {
                const Transition *transition = g_ptr_array_index(coordinator->decided, i);

                if (!verdict_is_proposed(coordinator->verdict, transition->check->id))
                        g_ptr_array_remove_index(coordinator->decided, i--);
        }
}

/* Commits the waiting transitions as one change. */
static void commit_decided(Coordinator *coordinator, const CoordinatorNow *now) {
        size_t n_records = value_n_records(coordinator->value);

        if (coordinator->n_committing == 0)
                drop_overtaken(coordinator);
        while (coordinator->n_committing == 0 && coordinator->decided->len > 0 &&
                        now->now_usec >= coordinator->commit_at) {
                size_t n = 0;
                _cleanup_(delta_freep) Delta *delta = coordinator->follow(coordinator->value,
                                (Transition *const *) coordinator->decided->pdata,
                                MIN(coordinator->decided->len, coordinator->n_at_once),
                                coordinator->userdata, &n);
                CoordinatorEffect *effect;

                if (!delta) {
                        drop_decided(coordinator, (unsigned) n, /* committed= */ false, now);
                        continue;
                }
                verdict_follow_transitions(coordinator->verdict, delta, now->now_usec, now->realtime_usec);
                coordinator->n_committing = (unsigned) n;
                coordinator->commit_at = usec_add(now->now_usec, n_records * COMMIT_USEC_PER_RECORD);
                effect = g_new0(CoordinatorEffect, 1);
                effect->kind = COORDINATOR_COMMIT;
                effect->proposal.change = change_from_delta(coordinator->value, delta);
                effect->proposal.number = ++coordinator->number;
                g_queue_push_tail(&coordinator->effects, effect);
        }
}

void coordinator_answered(Coordinator *coordinator, uint64_t number, ChangeOutcome outcome,
                const CoordinatorNow *now) {
        unsigned n;

        assert(coordinator);

        if (coordinator->n_committing == 0 || number != coordinator->number)
                return; /* from before the lease was lost */

        n = coordinator->n_committing;
        coordinator->n_committing = 0;
        /* Notifications change the same records, so a single transition also gets a second try. */
        if (outcome == CHANGE_CONFLICT && coordinator->n_at_once > 1) {
                coordinator->n_at_once = MAX(n / 2, 1);
                return;
        }
        coordinator->n_at_once = UINT_MAX;
        drop_decided(coordinator, n, outcome == CHANGE_DONE, now);
}

/* The next master judges these checks again. */
static void forget_decided(Coordinator *coordinator, const CoordinatorNow *now) {
        coordinator->n_committing = 0;
        coordinator->n_at_once = UINT_MAX;
        drop_decided(coordinator, coordinator->decided->len, /* committed= */ false, now);
}

/* The verdict offers these records again until they are committed, so the answer is not needed. */
static void commit_facts(Coordinator *coordinator, CoordinatorEffectKind kind, Delta *delta_consumed,
                const CoordinatorNow *now) {
        _cleanup_(delta_freep) Delta *delta = delta_consumed;
        CoordinatorEffect *effect;

        if (!delta || !now->is_master)
                return;
        effect = g_new0(CoordinatorEffect, 1);
        effect->kind = kind;
        effect->proposal.change = change_from_delta(coordinator->value, delta);
        g_queue_push_tail(&coordinator->effects, effect);
}

static void judge(Coordinator *coordinator, const CoordinatorNow *now) {
        g_autoptr(GPtrArray) effects = NULL;

        verdict_set_lateness(coordinator->verdict, now->lateness);
        verdict_tick(coordinator->verdict, now->now_usec);
        effects = verdict_take_effects(coordinator->verdict);
        for (unsigned i = 0; i < effects->len; i++) {
                VerdictEffect *effect = g_ptr_array_index(effects, i);

                if (effect->kind == VERDICT_TRANSITION)
                        decide(coordinator, effect, now);
                else
                        ask_round(coordinator, effect, now);
        }
        commit_decided(coordinator, now);
}

/* ---- views for the followers ---- */

static Follower *follower_get(Coordinator *coordinator, const char *node_id) {
        Follower *follower;

        for (unsigned i = 0; i < coordinator->followers->len; i++) {
                follower = g_ptr_array_index(coordinator->followers, i);
                if (strcmp(follower->node_id, node_id) == 0)
                        return follower;
        }
        follower = g_new0(Follower, 1);
        follower->node_id = g_strdup(node_id);
        g_ptr_array_add(coordinator->followers, follower);
        return follower;
}

/* Most followers need the same views, so the encoded message is reused. */
static void push(Coordinator *coordinator, const CoordinatorNow *now) {
        g_autoptr(GPtrArray) views = NULL;
        g_autofree char *params = NULL;
        uint64_t since = 0, until = 0;
        bool has_rest = false;
        size_t n;
        Record *const *peers = value_slice(coordinator->value, RECORD_PEER, &n);

        if (now->now_usec < coordinator->push_at)
                return;
        if (n <= 1) { /* until a peer is added */
                coordinator->push_at = USEC_INFINITY;
                return;
        }
        if (now->now_usec >= coordinator->count_at) { /* too costly for each batch */
                verdict_find_stale_votes(coordinator->verdict, now->now_usec);
                coordinator->count_at = now->now_usec + PUSH_EVERY_USEC;
        }
        for (size_t i = 0; i < n; i++) {
                Follower *follower;

                if (strcmp(peers[i]->id, coordinator->node_id) == 0)
                        continue;
                follower = follower_get(coordinator, peers[i]->id);
                if (!views || follower->told != since) {
                        g_clear_pointer(&views, g_ptr_array_unref);
                        g_free(params);
                        views = check_view_list_new();
                        since = follower->told;
                        until = verdict_changed_views(
                                        coordinator->verdict, since, VIEWS_BATCH_MAX, now->now_usec, views);
                        params = codec_encode_text(&views_params_type,
                                        &(ViewsParams){ .term = now->term, .views = views });
                }
                follower->told = until;
                has_rest = has_rest || views->len == VIEWS_BATCH_MAX;
                if (views->len > 0)
                        send_text(coordinator, peers[i]->id, METHOD_VIEWS, params);
        }
        coordinator->push_at = now->now_usec + (has_rest ? PUSH_REST_USEC : PUSH_EVERY_USEC);
}

/* ---- events ---- */

void coordinator_configure(Coordinator *coordinator, const Value *value, const CoordinatorNow *now) {
        size_t n_peers;

        assert(coordinator);
        assert(value);

        (void) value_unref(coordinator->value);
        coordinator->value = value_ref((Value *) value);
        verdict_configure(coordinator->verdict, value, now->now_usec);
        (void) value_slice(value, RECORD_PEER, &n_peers);
        if (verdict_is_leading(coordinator->verdict) && n_peers > 1)
                coordinator->push_at = MIN(coordinator->push_at, now->now_usec + PUSH_EVERY_USEC);
}

/* No other node can have been master within the term, so the rounds only pause. */
static bool keeps_rounds(const Coordinator *coordinator, const CoordinatorNow *now) {
        const bool is_long_lapse = coordinator->lapsed_at > 0 &&
                                   now->now_usec >= coordinator->lapsed_at + LAPSE_MAX_USEC;

        return coordinator->term == now->term && strcmp(now->leader, coordinator->node_id) == 0 &&
               !is_long_lapse;
}

void coordinator_leadership(Coordinator *coordinator, const CoordinatorNow *now) {
        assert(coordinator);

        if (verdict_is_leading(coordinator->verdict) && !keeps_rounds(coordinator, now)) {
                verdict_follow(coordinator->verdict, now->now_usec);
                forget_decided(coordinator, now);
                coordinator->push_at = USEC_INFINITY;
        }
        if (now->is_master && !verdict_is_leading(coordinator->verdict)) {
                coordinator->term = now->term;
                verdict_lead(coordinator->verdict, now->term, now->now_usec);
                g_ptr_array_set_size(coordinator->followers, 0);
                coordinator->push_at = coordinator->count_at = now->now_usec;
        }
        if (now->is_master || !verdict_is_leading(coordinator->verdict))
                coordinator->lapsed_at = 0;
        else if (coordinator->lapsed_at == 0)
                coordinator->lapsed_at = now->now_usec;

        if (!now->is_master && strcmp(now->leader, coordinator->last_leader) != 0)
                verdict_forget_views(coordinator->verdict, now->now_usec);
        g_free(coordinator->last_leader);
        coordinator->last_leader = g_strdup(now->leader);
}

void coordinator_connected(Coordinator *coordinator, const char *node_id, const CoordinatorNow *now) {
        assert(coordinator);

        follower_get(coordinator, node_id)->told = 0;
        if (strcmp(node_id, now->leader) == 0)
                coordinator_greet(coordinator, now);
}

/* A lying peer may send control characters, and these texts end up in mails and terminals. */
static void clean(char **text) {
        char *cleaned = *text ? text_clean(*text, DETAIL_MAX_BYTES) : NULL;

        g_free(*text);
        *text = cleaned;
}

static int receive_observations(Coordinator *coordinator, const char *from, const char *params, size_t size,
                const CoordinatorNow *now, char **reterr_text) {
        _cleanup_(observe_params_freep) ObserveParams *observe = NULL;
        int r;

        r = codec_decode(&observe_params_type, params, size, (void **) &observe, reterr_text);
        if (r < 0)
                return r;

        if (observe->greets)
                follower_get(coordinator, from)->told = 0;
        for (unsigned i = 0; observe->observations && i < observe->observations->len; i++) {
                Observation *observation = observation_copy(g_ptr_array_index(observe->observations, i));

                clean(&observation->detail);
                clean(&observation->address);
                verdict_observe(coordinator->verdict, from, observation, now->now_usec);
        }
        return 0;
}

static int receive_round(Coordinator *coordinator, const char *from, const char *params, size_t size,
                const CoordinatorNow *now, char **reterr_text) {
        _cleanup_(round_params_freep) RoundParams *round = NULL;
        int r;

        r = codec_decode(&round_params_type, params, size, (void **) &round, reterr_text);
        if (r < 0)
                return r;

        /* Only the master may request probes. */
        if (strcmp(from, now->leader) == 0)
                asked(coordinator, round, now);
        return 0;
}

static int receive_views(Coordinator *coordinator, const char *from, const char *params, size_t size,
                const CoordinatorNow *now, char **reterr_text) {
        _cleanup_(views_params_freep) ViewsParams *views = NULL;
        int r;

        if (strcmp(from, now->leader) != 0)
                return 0; /* from a former master */

        r = codec_decode(&views_params_type, params, size, (void **) &views, reterr_text);
        if (r < 0)
                return r;

        for (unsigned i = 0; views->views && i < views->views->len; i++)
                verdict_merge_view(coordinator->verdict, check_view_copy(g_ptr_array_index(views->views, i)),
                                now->now_usec);
        return 0;
}

int coordinator_receive(Coordinator *coordinator, const char *from, const char *method, const char *params,
                size_t size, const CoordinatorNow *now, char **reterr_text) {
        assert(coordinator);
        assert(from);
        assert(method);

        if (strcmp(method, METHOD_OBSERVE) == 0)
                return receive_observations(coordinator, from, params, size, now, reterr_text);
        if (strcmp(method, METHOD_ROUND) == 0)
                return receive_round(coordinator, from, params, size, now, reterr_text);
        if (strcmp(method, METHOD_VIEWS) == 0)
                return receive_views(coordinator, from, params, size, now, reterr_text);
        return -EOPNOTSUPP;
}

/* ---- the end of a turn ---- */

CoordinatorEffect *coordinator_next(Coordinator *coordinator, const CoordinatorNow *now) {
        assert(coordinator);

        if (verdict_is_leading(coordinator->verdict) != now->is_master || coordinator->lapsed_at > 0)
                coordinator_leadership(coordinator, now);
        if (g_queue_is_empty(&coordinator->effects) && coordinator->lapsed_at == 0) {
                flush(coordinator, now);
                if (coordinator->greet_from && now->now_usec >= coordinator->greet_at)
                        continue_greeting(coordinator, /* begins= */ false, now);
                judge(coordinator, now);
                commit_facts(coordinator, COORDINATOR_CERTIFICATES,
                                verdict_take_certificates(coordinator->verdict, now->now_usec), now);
                commit_facts(coordinator, COORDINATOR_REACH,
                                verdict_take_reach(coordinator->verdict, now->now_usec, now->realtime_usec),
                                now);
                if (verdict_is_leading(coordinator->verdict))
                        push(coordinator, now);
        }
        return g_queue_pop_head(&coordinator->effects);
}

usec_t coordinator_next_deadline(const Coordinator *coordinator) {
        usec_t commit_at;

        assert(coordinator);

        if (coordinator->lapsed_at > 0)
                return coordinator->lapsed_at + LAPSE_MAX_USEC;
        commit_at = coordinator->n_committing == 0 && coordinator->decided->len > 0 ? coordinator->commit_at
                                                                                    : USEC_INFINITY;
        commit_at = MIN(commit_at, verdict_certificates_deadline(coordinator->verdict));
        commit_at = MIN(commit_at, verdict_reach_deadline(coordinator->verdict));
        if (coordinator->greet_from)
                commit_at = MIN(commit_at, coordinator->greet_at);
        return MIN(commit_at, MIN(verdict_next_deadline(coordinator->verdict), coordinator->push_at));
}

Verdict *coordinator_verdict(const Coordinator *coordinator) {
        assert(coordinator);
        return coordinator->verdict;
}
