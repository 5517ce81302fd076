/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One register, driven by hand; whole clusters are played in tests/sim. */

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "../../message-types-consensus.h"
#include "base/limits.h"
#include "consensus/consensus.h"
#include "consensus/messages.h"
#include "wire/codec.h"

#define E USEC_PER_SEC

typedef struct Play {
        Consensus *consensus;
        usec_t now;
        uint64_t write; /* under way; 0: none */
        bool is_whole;  /* that write */
        unsigned n_writes;
        unsigned n_sent, n_urgent;
        unsigned n_committed;
        unsigned n_forgetful;
        unsigned n_implausible;
        unsigned n_two_hosts;
        bool disk_failed;
        bool removed;
        bool missed; /* of the last commit */
        char *last_method;
        char *last_params;
        ChangeAnswer *answer;
        uint64_t shown_term, shown_seq;
} Play;

static Value *cluster_of(unsigned n) {
        Value *value = NULL;

        for (unsigned i = 1; i <= n; i++) {
                _cleanup_(peer_freep) Peer *peer = peer_new();

                peer->node_id = g_strdup_printf("n%u", i);
                peer->advertise = g_strdup("127.0.0.1:9901");
                peer->fingerprint = g_strdup_printf("sha256:%064x", i);
                if (!value) {
                        value = consensus_first_value("k", peer, 1);
                } else {
                        _cleanup_(delta_freep) Delta *delta = delta_new();
                        Value *next;

                        delta_put_object(delta, RECORD_PEER, TAKE_PTR(peer));
                        next = value_apply(value, delta);
                        (void) value_unref(value);
                        value = next;
                }
        }
        return value;
}

static void take(Play *play, ConsensusEffects *effects) {
        ConsensusEffect *effect;

        while ((effect = consensus_effects_take(effects))) {
                switch (effect->kind) {
                case CONSENSUS_PERSIST:
                        g_assert_cmpuint(play->write, ==, 0); /* one at a time */
                        play->write = effect->write->number;
                        play->is_whole = effect->write->whole;
                        play->n_writes++;
                        break;
                case CONSENSUS_SEND:
                        play->n_sent++;
                        play->n_urgent += effect->send.urgent;
                        g_free(play->last_method);
                        g_free(play->last_params);
                        play->last_method = g_strdup(effect->send.method);
                        play->last_params = g_strdup(effect->send.params);
                        break;
                case CONSENSUS_COMMITTED:
                        g_assert_true(effect->commit.term > play->shown_term ||
                                        (effect->commit.term == play->shown_term &&
                                                        effect->commit.seq > play->shown_seq));
                        play->shown_term = effect->commit.term;
                        play->shown_seq = effect->commit.seq;
                        play->n_committed++;
                        play->missed = effect->commit.missed;
                        break;
                case CONSENSUS_LOST_STATE:
                        play->n_forgetful++;
                        break;
                case CONSENSUS_TWO_HOSTS:
                        play->n_two_hosts++;
                        break;
                case CONSENSUS_IMPLAUSIBLE:
                        play->n_implausible++;
                        break;
                case CONSENSUS_DISK:
                        play->disk_failed = !effect->disk.writable;
                        break;
                case CONSENSUS_REMOVED:
                        play->removed = effect->removal.confirmed;
                        break;
                case CONSENSUS_ANSWER:
                        (void) change_answer_free(play->answer);
                        play->answer = g_steal_pointer(&effect->answer);
                        break;
                default:
                        break;
                }
                (void) consensus_effect_free(effect);
        }
        g_assert_cmpuint(consensus_deadline(play->consensus), >, play->now);
}

static void tick(Play *play) {
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;

        consensus_tick(play->consensus, play->now, &effects);
        take(play, &effects);
}

static void advance(Play *play, usec_t by) {
        for (usec_t until = play->now + by; play->now < until;) {
                play->now = MIN(until, consensus_deadline(play->consensus));
                tick(play);
        }
}

static void finish_write(Play *play, int error) {
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        uint64_t number = play->write;

        g_assert_cmpuint(number, >, 0);
        play->write = 0;
        consensus_persisted(play->consensus, play->now, number, error, &effects);
        take(play, &effects);
}

/* what a message's table does not allow is refused, and changes nothing */
static int say(Play *play, const char *from, const char *method, const ObjectType *type,
                const void *message) {
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        g_autofree char *params = codec_encode_text(type, message), *error = NULL;
        int r;

        r = consensus_receive(
                        play->consensus, play->now, from, method, params, strlen(params), &effects, &error);
        take(play, &effects);
        return r;
}

static void hear(Play *play, const char *from, const char *method, const ObjectType *type,
                const void *message) {
        g_assert_cmpint(say(play, from, method, type, message), ==, 0);
}

static void start_with(Play *play, const char *node_id, Value *value) {
        ConsensusSetup setup = {
                .node_id = node_id,
                .seed = 1,
                .incarnation = 1,
                .durable = &(Durable){ .term = 1,
                                .accepted_term = 1,
                                .accepted_seq = 1,
                                .accepted = value,
                                .committed_term = 1,
                                .committed_seq = 1,
                                .committed = value },
        };

        *play = (Play){ .now = 100 * USEC_PER_SEC, .shown_term = 1, .shown_seq = 1 };
        play->consensus = consensus_new(&setup, play->now);
        tick(play);
}

static void start(Play *play, const char *node_id, unsigned n_voters) {
        _cleanup_(value_unrefp) Value *value = cluster_of(n_voters);

        start_with(play, node_id, value);
}

static void stop(Play *play) {
        (void) consensus_free(play->consensus);
        (void) change_answer_free(play->answer);
        g_free(play->last_method);
        g_free(play->last_params);
}

/* n1 of three becomes leader, n2 agrees with everything */
static void lead_with(Play *play, Value *value) {
        VoteAnswer yes = { .term = 2, .trial = true, .granted = true, .own_term = 1 };
        Pong pong = { .term = 2, .durable_term = 2, .durable_seq = 2, .held_term = 2, .held_seq = 2 };

        start_with(play, "n1", value);
        advance(play, 2 * E);
        hear(play, "n2", CONSENSUS_METHOD_VOTED, &vote_answer_type, &yes);
        finish_write(play, 0);
        yes.trial = false;
        yes.own_term = 2;
        hear(play, "n2", CONSENSUS_METHOD_VOTED, &vote_answer_type, &yes);
        finish_write(play, 0);
        pong.sent = play->now;
        pong.election_timeout = E;
        hear(play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_true(consensus_acts(play->consensus, play->now));
        g_assert_cmpstr(consensus_leader(play->consensus), ==, "n1");
}

static void lead(Play *play) {
        _cleanup_(value_unrefp) Value *value = cluster_of(3);

        lead_with(play, value);
}

static void test_sole_voter_leads_once_its_term_is_durable(void) {
        Play play;

        start(&play, "n1", 1);
        g_assert_cmpuint(play.write, >, 0);
        g_assert_false(consensus_acts(play.consensus, play.now));
        g_assert_cmpstr(consensus_leader(play.consensus), ==, "");
        finish_write(&play, 0);
        g_assert_true(consensus_acts(play.consensus, play.now));
        g_assert_cmpuint(consensus_term(play.consensus), ==, 2);
        g_assert_cmpuint(play.n_committed, ==, 1);
        stop(&play);
}

static void test_no_vote_leaves_before_it_is_durable(void) {
        VoteRequest request = { .term = 5, .accepted_term = 1, .accepted_seq = 1 };
        unsigned n;
        Play play;

        start(&play, "n2", 3);
        play.now += E;
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        n = play.n_sent;
        g_assert_cmpstr(play.last_method, !=, CONSENSUS_METHOD_VOTED);
        finish_write(&play, 0);
        g_assert_cmpuint(play.n_sent, ==, n + 1);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_VOTED);
        g_assert_nonnull(strstr(play.last_params, "\"granted\":true"));
        stop(&play);
}

static void test_a_failed_write_is_as_if_nothing_had_happened(void) {
        VoteRequest request = { .term = 5, .accepted_term = 1, .accepted_seq = 1 };
        Play play;

        start(&play, "n2", 3);
        play.now += E;
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        finish_write(&play, -EIO);
        g_assert_true(play.disk_failed);
        g_assert_cmpstr(play.last_method, !=, CONSENSUS_METHOD_VOTED);

        /* no votes and no standing until a write succeeds; it is tried by itself */
        play.n_sent = 0;
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.n_sent, ==, 0);
        advance(&play, 3 * E);
        g_assert_cmpuint(play.write, >, 0);
        g_assert_true(play.is_whole);
        finish_write(&play, 0);
        g_assert_false(play.disk_failed);
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        finish_write(&play, 0);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_VOTED);
        stop(&play);
}

static void test_a_slow_disk_keeps_the_lease(void) {
        Change change = {
                .id = (char *) "c",
                .kind = CHANGE_ADD,
                .object_kind = (char *) "check",
                .body = (char *) "{\"name\":\"web\",\"type\":\"tcp\",\"target\":\"a:1\"}",
        };
        Pong pong = { .term = 2, .durable_term = 2, .durable_seq = 2, .held_term = 2, .held_seq = 2 };
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        Play play;

        lead(&play);
        while (play.write) /* the mark of the commit */
                finish_write(&play, 0);
        consensus_submit(play.consensus, play.now, &change, play.now + 60 * E, &effects);
        take(&play, &effects);
        g_assert_cmpuint(play.write, >, 0); /* and is not done for long */

        for (unsigned i = 0; i < 50; i++) {
                advance(&play, E / 10);
                g_assert_cmpstr(play.last_method, !=, CONSENSUS_METHOD_OFFER);
                pong.sent = play.now;
                pong.election_timeout = E;
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
                g_assert_true(consensus_acts(play.consensus, play.now));
        }

        finish_write(&play, 0);
        pong.durable_seq = pong.held_seq = 3;
        hear(&play, "n3", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_nonnull(play.answer);
        g_assert_cmpint(play.answer->outcome, ==, CHANGE_DONE);
        g_assert_cmpuint(play.answer->version, ==, 2);
        stop(&play);
}

static void test_lease_ends_by_itself(void) {
        Play play;

        lead(&play);
        g_assert_false(consensus_acts(play.consensus, play.now + E * 3 / 4));
        g_assert_true(consensus_acts(play.consensus, play.now + E * 3 / 4 - 1));
        advance(&play, E + 1);
        g_assert_cmpstr(consensus_leader(play.consensus), ==, "");
        stop(&play);
}

static void test_who_answered_a_ping_is_silent(void) {
        Ping ping = { .term = 2, .sent = 7, .election_timeout = E };
        VoteRequest request = { .term = 3, .accepted_term = 1, .accepted_seq = 1 };
        Play play;

        start(&play, "n2", 3);
        play.now += 2 * E;
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        g_assert_cmpstr(play.last_method, !=,
                        CONSENSUS_METHOD_PONG); /* the new term is not yet on the disk */
        finish_write(&play, 0);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_PONG);
        g_assert_nonnull(strstr(play.last_params, "\"sent\":7"));

        play.n_sent = 0;
        play.now += E - 1;
        hear(&play, "n3", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.write, ==, 0);
        request.handover = 1; /* of another term than the promise was made in */
        hear(&play, "n3", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.write, ==, 0);
        request.handover = 2;
        hear(&play, "n3", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.write, >, 0);
        stop(&play);
}

/* The time from the last ping of n1 until this node asks for votes. */
static usec_t wait_before_standing(const char *node_id) {
        Ping ping = { .term = 1, .sent = 7, .election_timeout = E };
        usec_t waited = 0;
        Play play;

        start(&play, node_id, 5);
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        for (; g_strcmp0(play.last_method, CONSENSUS_METHOD_VOTE) != 0; waited += USEC_PER_MSEC) {
                g_assert_cmpuint(waited, <, 2 * E);
                advance(&play, USEC_PER_MSEC);
        }
        stop(&play);
        return waited;
}

static void test_the_smallest_living_node_stands_first(void) {
        g_assert_cmpuint(wait_before_standing("n2"), >=, E);
        g_assert_cmpuint(wait_before_standing("n3"), >=, wait_before_standing("n2") + E / 8);
        g_assert_cmpuint(wait_before_standing("n4"), >=, wait_before_standing("n3") + E / 8);
        g_assert_cmpuint(wait_before_standing("n5"), >=, wait_before_standing("n4") + E / 8);
}

static PeerProblem problem_of(Play *play, const char *node) {
        PeerLife life;

        consensus_peer_life(play->consensus, play->now, node, &life);
        return life.problem;
}

static void test_a_returning_peer_answers_before_it_gets_an_offer(void) {
        Change change = {
                .id = (char *) "c",
                .kind = CHANGE_ADD,
                .object_kind = (char *) "check",
                .body = (char *) "{\"name\":\"web\",\"type\":\"tcp\",\"target\":\"a:1\"}",
        };

        for (int has_forgotten = 0; has_forgotten <= 1; has_forgotten++) {
                ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
                Pong pong = { .term = 2, .election_timeout = E };
                unsigned n_sent;
                Play play;

                pong.durable_term = pong.durable_seq = pong.held_term = pong.held_seq =
                                has_forgotten ? 1 : 2;
                lead(&play);
                consensus_submit(play.consensus, play.now, &change, play.now + 60 * E, &effects);
                take(&play, &effects);
                while (play.write)
                        finish_write(&play, 0);
                advance(&play, E / 20);

                n_sent = play.n_sent;
                consensus_connected(play.consensus, play.now, "n2", &effects);
                take(&play, &effects);
                pong.wants_whole = true; /* to an offer that was still on its way */
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
                g_assert_cmpuint(play.n_sent, ==, n_sent + 1);
                g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_PING);

                pong.wants_whole = false;
                pong.sent = play.now;
                pong.told_term = pong.told_seq = 2;
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
                g_assert_cmpuint(play.n_forgetful, ==, has_forgotten);
                g_assert_cmpstr(play.last_method, ==,
                                has_forgotten ? CONSENSUS_METHOD_PING : CONSENSUS_METHOD_OFFER);
                stop(&play);
        }
}

static void test_a_peer_that_forgot_is_not_counted(void) {
        Pong pong = {
                .term = 2,
                .told_term = 2,
                .told_seq = 2,
                .durable_term = 1,
                .durable_seq = 1,
                .election_timeout = E,
        };
        Play play;

        lead(&play);
        advance(&play, E / 2);
        pong.sent = play.now;
        hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_cmpuint(play.n_forgetful, ==, 1);
        g_assert_false(consensus_acts(play.consensus, play.now));
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_ROLLED_BACK);
        pong = (Pong){ .term = 2, .durable_term = 2, .durable_seq = 2, .election_timeout = E };
        for (unsigned i = 0; i < 20 && g_strcmp0(play.last_method, CONSENSUS_METHOD_HEARTBEAT) != 0; i++) {
                advance(&play, E / 10);
                pong.sent = play.now; /* n3 keeps n1 in the lead */
                hear(&play, "n3", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        }
        g_assert_nonnull(strstr(play.last_params,
                        "\"uncounted\":[{\"node_id\":\"n2\",\"problem\":\"rolled-back\"}]"));
        stop(&play);
}

static void hear_uncounted(Play *play, const char *from, const char *node, const char *problem) {
        Uncounted uncounted = { .node_id = (char *) node, .problem = (char *) problem };
        g_autoptr(GPtrArray) list = g_ptr_array_new();
        Heartbeat heartbeat = { .incarnation = 1, .term = 1, .leader = (char *) "n1", .uncounted = list };

        g_ptr_array_add(list, &uncounted);
        hear(play, from, CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
}

static void test_every_node_learns_who_does_not_count(void) {
        Heartbeat heartbeat = { .incarnation = 1, .term = 1, .leader = (char *) "n1" };
        Play play;

        start(&play, "n3", 3);
        /* about others only the leader is believed */
        hear_uncounted(&play, "n2", "n1", "rolled-back");
        g_assert_cmpint(problem_of(&play, "n1"), ==, PEER_PROBLEM_NONE);
        hear_uncounted(&play, "n2", "n2", "disk");
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_DISK);
        hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_NONE);

        hear_uncounted(&play, "n1", "n2", "rolled-back");
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_ROLLED_BACK);
        hear_uncounted(&play, "n1", "n3", "rolled-back"); /* this node itself */
        g_assert_cmpint(problem_of(&play, "n3"), ==, PEER_PROBLEM_ROLLED_BACK);
        hear_uncounted(&play, "n1", "n2", "of a newer version");
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_NONE);
        stop(&play);
}

/* both hosts say hello, again and again */
static void see_two_hosts(Play *play, const char *node) {
        consensus_sighted(play->consensus, play->now, node, 11, "192.0.2.1");
        consensus_sighted(play->consensus, play->now, node, 12, "192.0.2.7");
}

static void test_a_copied_node_keeps_no_leader(void) {
        Pong pong = { .term = 2, .durable_term = 2, .durable_seq = 2, .held_term = 2, .held_seq = 2 };
        Play play;

        lead(&play);
        for (unsigned i = 0; i < 120 && consensus_acts(play.consensus, play.now); i++) {
                see_two_hosts(&play, "n2");
                while (play.write)
                        finish_write(&play, 0);
                advance(&play, E / 10);
                pong.sent = play.now;
                pong.election_timeout = E;
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        }
        g_assert_false(consensus_acts(play.consensus, play.now));
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_TWO_HOSTS);
        g_assert_cmpuint(play.n_two_hosts, ==, 1);

        /* the copy is reset, and says no more */
        advance(&play, 34 * E);
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_NONE);
        stop(&play);
}

static void test_a_copied_node_gets_no_vote(void) {
        VoteRequest request = { .term = 5, .accepted_term = 1, .accepted_seq = 1 };
        Play play;

        start(&play, "n3", 3);
        for (unsigned i = 0; i < 10; i++) {
                play.now += E;
                see_two_hosts(&play, "n1");
        }
        tick(&play);
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.write, ==, 0);
        hear(&play, "n2", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        g_assert_cmpuint(play.write, >, 0);
        stop(&play);
}

/* any peer may tell a node that another host has its identity */
static void test_a_copied_node_learns_of_it(void) {
        Uncounted uncounted = {
                .node_id = (char *) "n1",
                .problem = (char *) "two-hosts",
                .hosts = (char *) "192.0.2.1 and 192.0.2.7",
        };
        g_autoptr(GPtrArray) list = g_ptr_array_new();
        Heartbeat heartbeat = { .incarnation = 3, .term = 1, .uncounted = list };
        PeerLife life;
        Play play;

        g_ptr_array_add(list, &uncounted);
        start(&play, "n1", 3);
        hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
        consensus_peer_life(play.consensus, play.now, "n1", &life);
        g_assert_cmpint(life.problem, ==, PEER_PROBLEM_TWO_HOSTS);
        g_assert_cmpstr(life.hosts, ==, "192.0.2.1 and 192.0.2.7");
        advance(&play, E);
        g_assert_cmpuint(play.n_two_hosts, ==, 1);
        stop(&play);
}

/* One peer alone may say so, and lie: the others would no longer listen to this node. */
static void test_a_copied_node_is_no_witness(void) {
        Play play;

        start(&play, "n1", 3);
        for (unsigned i = 0; i < 12; i++) {
                consensus_sighted(play.consensus, play.now, "n1", 12, "192.0.2.7");
                advance(&play, E / 2);
                consensus_sighted(play.consensus, play.now, "n1", 12, "192.0.2.7");
                advance(&play, E / 2);
                if (g_strcmp0(play.last_method, CONSENSUS_METHOD_HEARTBEAT) == 0)
                        g_assert_null(strstr(play.last_params, "two-hosts"));
        }
        g_assert_cmpint(problem_of(&play, "n1"), ==, PEER_PROBLEM_TWO_HOSTS);
        stop(&play);
}

static void test_a_disk_that_hangs_is_a_problem(void) {
        VoteRequest request = { .term = 5, .accepted_term = 1, .accepted_seq = 1 };
        Play play;

        start(&play, "n2", 3);
        play.now += E;
        hear(&play, "n1", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        advance(&play, 9 * E);
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_NONE);
        advance(&play, 2 * E);
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_DISK);
        finish_write(&play, 0);
        g_assert_cmpint(problem_of(&play, "n2"), ==, PEER_PROBLEM_NONE);
        stop(&play);
}

static void test_without_a_leader_nothing_is_changed(void) {
        Change change = { .id = (char *) "c", .kind = CHANGE_REMOVE };
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        Play play;

        start(&play, "n2", 3);
        consensus_submit(play.consensus, play.now, &change, play.now + E, &effects);
        take(&play, &effects);
        g_assert_null(play.answer);
        advance(&play, E);
        g_assert_cmpint(play.answer->outcome, ==, CHANGE_NO_QUORUM);
        stop(&play);
}

static void test_what_is_no_message(void) {
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        g_autofree char *error = NULL, *other = NULL;
        Play play;

        start(&play, "n2", 3);
        g_assert_cmpint(consensus_receive(play.consensus, play.now, "n1", "register.dance", "{}", 2,
                                        &effects, &error),
                        ==, -EOPNOTSUPP);
        g_assert_cmpint(consensus_receive(play.consensus, play.now, "n1", "register.ping",
                                        "{\"term\":\"x\"}", 12, &effects, &other),
                        ==, -EBADMSG);
        g_assert_nonnull(error);
        g_assert_nonnull(other);
        g_assert_null(consensus_effects_take(&effects));
        stop(&play);
}

/* E goes down and up again while nothing is heard of n2; the middle value may still reach its disk, and it
 * would be silent for that one's E only, should it start anew */
static Value *with_election(const Value *value, usec_t election) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta = cluster_meta_copy(value_meta(value));

        meta->election_timeout = election;
        delta_put_object(delta, RECORD_META, meta);
        return value_apply(value, delta);
}

static void set_election(Play *play, const char *id, usec_t election) {
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        _cleanup_(document_freep) Document *document = value_document(consensus_committed(play->consensus));
        g_autofree char *body = NULL;
        Change change = { .id = (char *) id, .kind = CHANGE_DOCUMENT };

        document->election_timeout = election;
        body = codec_encode_text_as(&document_type, document, CODEC_PEOPLE);
        change.body = body;
        consensus_submit(play->consensus, play->now, &change, play->now + 600 * E, &effects);
        take(play, &effects);
        finish_write(play, 0);
}

static void test_a_lease_outlives_no_smaller_time_out(void) {
        VoteAnswer yes = { .term = 2, .trial = true, .granted = true, .own_term = 1 };
        Pong pong = { .term = 2, .election_timeout = 10 * E };
        _cleanup_(value_unrefp) Value *first = cluster_of(3), *value = with_election(first, 10 * E);
        usec_t heard;
        Play play;

        start_with(&play, "n1", value);
        advance(&play, 20 * E);
        hear(&play, "n2", CONSENSUS_METHOD_VOTED, &vote_answer_type, &yes);
        finish_write(&play, 0);
        yes.trial = false;
        hear(&play, "n2", CONSENSUS_METHOD_VOTED, &vote_answer_type, &yes);
        finish_write(&play, 0);
        advance(&play, E);

        /* the last word of n2; n3 goes on */
        pong.durable_term = pong.held_term = 2;
        pong.durable_seq = pong.held_seq = 2;
        pong.sent = heard = play.now;
        hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        hear(&play, "n3", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        while (play.write)
                finish_write(&play, 0);
        g_assert_true(consensus_acts(play.consensus, heard + 7 * E));

        set_election(&play, "short", E);
        pong.durable_seq = pong.held_seq = 3; /* the guard's trial */
        pong.sent = ++play.now;
        hear(&play, "n3", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        finish_write(&play, 0);
        g_assert_false(consensus_acts(play.consensus, heard + E));
        pong.durable_seq = pong.held_seq = 4;
        pong.election_timeout = E;
        pong.sent = ++play.now;
        hear(&play, "n3", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_nonnull(play.answer);
        g_assert_cmpint(play.answer->outcome, ==, CHANGE_DONE);

        set_election(&play, "long", 10 * E);
        g_assert_true(consensus_acts(play.consensus, play.now));
        g_assert_false(consensus_acts(play.consensus, heard + E));

        /* past the short one */
        pong.durable_seq = pong.held_seq = 5;
        pong.election_timeout = 10 * E;
        pong.sent = ++play.now;
        hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_true(consensus_acts(play.consensus, play.now + 7 * E));
        stop(&play);
}

static void test_a_ping_is_answered_to_who_sent_it(void) {
        Ping ping = { .term = 2, .sent = 7, .election_timeout = E };
        VoteAnswer yes = { .term = 3, .trial = true, .granted = true, .own_term = 2 };
        _cleanup_(offer_freep) Offer *offer = offer_new();
        _cleanup_(value_unrefp) Value *value = cluster_of(3), *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_between(empty, value);
        char hash[RECORD_DIGEST_TEXT_SIZE];
        Play play;

        /* the write takes longer than n2 waits for n1 */
        start(&play, "n2", 3);
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        advance(&play, 3 * E);
        finish_write(&play, 0);
        advance(&play, 3 * E);
        hear(&play, "n3", CONSENSUS_METHOD_VOTED, &vote_answer_type, &yes);
        finish_write(&play, 0);

        /* n3 wins */
        ping.term = 3;
        ping.sent = 5;
        hear(&play, "n3", CONSENSUS_METHOD_PING, &ping_type, &ping);
        g_assert_nonnull(strstr(play.last_params, "\"sent\":5"));
        offer->term = offer->value_term = 3;
        offer->value_seq = 2;
        offer->records = delta_to_wire(delta);
        offer->hash = g_strdup(record_digest_to_string(value_hash(value), hash));
        hear(&play, "n3", CONSENSUS_METHOD_OFFER, &offer_type, offer);
        finish_write(&play, 0);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_PONG);
        g_assert_nonnull(strstr(play.last_params, "\"durable_seq\":2"));
        g_assert_null(strstr(play.last_params, "\"sent\":7"));

        /* nothing is committed in a term to come; believed, it would hide what is committed now */
        ping.sent = 6;
        ping.committed_term = 9;
        ping.committed_seq = 9;
        hear(&play, "n3", CONSENSUS_METHOD_PING, &ping_type, &ping);
        ping.committed_term = 3;
        ping.committed_seq = 2;
        hear(&play, "n3", CONSENSUS_METHOD_PING, &ping_type, &ping);
        g_assert_cmpuint(play.n_committed, ==, 1);
        stop(&play);
}

/* n1, the leader of term 2, has committed the value with this number, and n2 gets it now */
static void follow_to(Play *play, uint64_t seq) {
        Ping ping = {
                .term = 2,
                .sent = play->now,
                .election_timeout = E,
                .committed_term = 2,
                .committed_seq = seq,
        };
        _cleanup_(offer_freep) Offer *offer = offer_new();
        _cleanup_(value_unrefp) Value *value = cluster_of(3), *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_between(empty, value);
        char hash[RECORD_DIGEST_TEXT_SIZE];

        offer->term = offer->value_term = 2;
        offer->value_seq = seq;
        offer->records = delta_to_wire(delta);
        offer->hash = g_strdup(record_digest_to_string(value_hash(value), hash));
        hear(play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        hear(play, "n1", CONSENSUS_METHOD_OFFER, &offer_type, offer);
        while (play->write)
                finish_write(play, 0);
        g_assert_cmpuint(play->shown_seq, ==, seq);
}

static void test_an_offer_of_an_old_term_makes_no_leader(void) {
        const VoteRequest request = { .term = 5, .accepted_term = 1, .accepted_seq = 1 };
        const Offer offer = { .term = 2, .value_term = 2, .value_seq = 2, .hash = (char *) "0" };
        Play play;

        start(&play, "n2", 3);
        play.now += E;
        hear(&play, "n3", CONSENSUS_METHOD_VOTE, &vote_request_type, &request);
        finish_write(&play, 0);
        hear(&play, "n1", CONSENSUS_METHOD_OFFER, &offer_type, &offer);
        g_assert_cmpstr(consensus_leader(play.consensus), ==, "");
        stop(&play);
}

static void test_a_handover_can_be_delayed(void) {
        Pong pong = { .term = 2,
                .election_timeout = E,
                .durable_term = 2,
                .durable_seq = 2,
                .held_term = 2,
                .held_seq = 2 };
        const Heartbeat heartbeat = { .incarnation = 1, .term = 2, .hears_majority = true };
        Play play;

        lead(&play);
        consensus_resign(play.consensus, true);
        consensus_delay_handover(play.consensus, play.now + 4 * E);
        for (unsigned i = 0; i < 40; i++) {
                g_assert_true(consensus_acts(play.consensus, play.now));
                advance(&play, E / 10);
                pong.sent = play.now;
                hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        }
        g_assert_false(consensus_acts(play.consensus, play.now));
        stop(&play);
}

static void test_one_voter_leaves_with_each_commit(void) {
        const Change changes[] = {
                { .id = (char *) "a",
                                .kind = CHANGE_REMOVE,
                                .object_kind = (char *) "peer",
                                .target = (char *) "n3" },
                { .id = (char *) "b",
                                .kind = CHANGE_REMOVE,
                                .object_kind = (char *) "peer",
                                .target = (char *) "n2" },
        };
        Pong pong = { .term = 2,
                .election_timeout = E,
                .durable_term = 2,
                .durable_seq = 2,
                .held_term = 2,
                .held_seq = 2 };
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        Play play;

        lead(&play);
        for (unsigned i = 0; i < 6; i++) { /* until n3 is dead, so that no guard waits */
                advance(&play, E / 2);
                pong.sent = play.now;
                hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        }
        while (play.write)
                finish_write(&play, 0);
        advance(&play, E * 4 / 5); /* both wait for the lease */
        for (size_t i = 0; i < G_N_ELEMENTS(changes); i++)
                consensus_submit(play.consensus, play.now, &changes[i], play.now + 60 * E, &effects);
        take(&play, &effects);
        pong.sent = play.now;
        hear(&play, "n2", CONSENSUS_METHOD_PONG, &pong_type, &pong);
        g_assert_cmpuint(value_n_voters(consensus_accepted(play.consensus)), ==, 2);
        stop(&play);
}

static void test_what_was_committed_during_an_absence_is_marked(void) {
        Play play;

        start(&play, "n2", 3);
        follow_to(&play, 5);
        g_assert_true(play.missed);
        advance(&play, E / 10);
        follow_to(&play, 6);
        g_assert_false(play.missed);
        advance(&play, E / 10);
        follow_to(&play, 9); /* a slow disk or link is no absence */
        g_assert_false(play.missed);

        play.now += 60 * E; /* the host slept, or was cut off */
        follow_to(&play, 12);
        g_assert_true(play.missed);
        follow_to(&play, 13);
        g_assert_false(play.missed);
        stop(&play);
}

/* n3 hears of n1's lead from n2 alone; what n1 refused in an earlier term comes late through n2 */
static void test_a_late_refusal_does_not_count(void) {
        Change change = { .id = (char *) "c", .kind = CHANGE_REMOVE };
        Heartbeat heartbeat = { .incarnation = 1, .term = 1, .leader = (char *) "n1" };
        ChangeAnswer refusal = { .id = (char *) "c", .outcome = CHANGE_NOT_FOUND };
        ForwardAnswer answer = { .id = (char *) "c", .answer = &refusal, .value_term = 1, .value_seq = 1 };
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        Play play;

        start(&play, "n3", 3);
        hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
        g_assert_cmpstr(consensus_via(play.consensus), ==, "n2");
        consensus_submit(play.consensus, play.now, &change, play.now + 60 * E, &effects);
        take(&play, &effects);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_CHANGE);

        heartbeat.term = 2;
        for (unsigned i = 0; i < 3; i++) {
                hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
                advance(&play, E);
        }
        hear(&play, "n2", CONSENSUS_METHOD_ANSWER, &forward_answer_type, &answer);
        g_assert_null(play.answer);
        stop(&play);
}

static void test_a_refusal_is_told(void) {
        Change change = { .id = (char *) "c", .kind = CHANGE_REMOVE };
        Heartbeat heartbeat = { .incarnation = 1, .term = 1, .leader = (char *) "n1" };
        ChangeAnswer refusal = { .id = (char *) "c", .outcome = CHANGE_NOT_FOUND };
        ForwardAnswer answer = { .id = (char *) "c", .answer = &refusal, .value_term = 1, .value_seq = 1 };
        ConsensusEffects effects = CONSENSUS_EFFECTS_INIT;
        Play play;

        start(&play, "n3", 3);
        hear(&play, "n2", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
        consensus_submit(play.consensus, play.now, &change, play.now + 60 * E, &effects);
        take(&play, &effects);
        hear(&play, "n2", CONSENSUS_METHOD_ANSWER, &forward_answer_type, &answer);
        g_assert_nonnull(play.answer);
        g_assert_cmpint(play.answer->outcome, ==, CHANGE_NOT_FOUND);
        stop(&play);
}

/* n4 has been invited, and nobody has seen it hold the value */
static Value *with_a_phantom(void) {
        _cleanup_(value_unrefp) Value *value = cluster_of(3);
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Peer *peer = peer_new();
        Check *check = check_new();

        peer->node_id = g_strdup("n4");
        peer->joining = true;
        delta_put_object(delta, RECORD_PEER, peer);
        check->id = g_strdup("c1");
        check->name = g_strdup("web");
        delta_put_object(delta, RECORD_CHECK, check);
        return value_apply(value, delta);
}

static void asks(Play *play, const char *from, Change *change, bool relayed) {
        Forward forward = { .change = change, .term = 2, .relayed = relayed };

        g_clear_pointer(&play->last_params, g_free);
        hear(play, from, CONSENSUS_METHOD_CHANGE, &forward_type, &forward);
}

/* What the leader does of itself, nobody else may ask of it. */
static void test_only_the_leader_may(void) {
        _cleanup_(value_unrefp) Value *value = with_a_phantom();
        ChangeOp flip = { (char *) "status", (char *) "c1", (char *) "*",
                (char *) "{\"check_id\":\"c1\",\"state\":\"down\",\"transitions\":1}" };
        g_autoptr(GPtrArray) ops = g_ptr_array_new();
        Change changes[] = {
                { .id = (char *) "promote", .kind = CHANGE_PROMOTE, .target = (char *) "n4" },
                { .id = (char *) "flip", .kind = CHANGE_RECORDS, .ops = ops },
                { .id = (char *) "in its name",
                                .kind = CHANGE_RECORDS,
                                .ops = ops,
                                .origin = (char *) "n1" },
        };
        Play play;

        g_ptr_array_add(ops, &flip);
        lead_with(&play, value);
        while (play.write)
                finish_write(&play, 0);
        for (size_t i = 0; i < 2 * G_N_ELEMENTS(changes); i++) {
                asks(&play, "n2", &changes[i / 2], /* relayed= */ i % 2);
                g_assert_cmpuint(play.write, ==, 0);
                g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_ANSWER);
                g_assert_nonnull(strstr(play.last_params, "\"refused\""));
        }
        stop(&play);
}

static void test_a_flood_of_changes_keeps_nobody_out(void) {
        Change change = { .kind = CHANGE_REMOVE, .object_kind = (char *) "check", .target = (char *) "c" };
        Play play;

        lead(&play);
        while (play.write)
                finish_write(&play, 0);
        play.now += E * 3 / 4; /* no lease: what is asked waits */
        for (unsigned i = 0; i < 2 * CHANGES_QUEUED_MAX; i++) {
                g_autofree char *id = g_strdup_printf("flood-%u", i);

                change.id = id;
                asks(&play, "n2", &change, /* relayed= */ false);
        }
        play.n_sent = 0;
        change.id = (char *) "honest";
        asks(&play, "n3", &change, /* relayed= */ false);
        g_assert_cmpuint(play.n_sent, ==, 0); /* it waits for its turn */
        stop(&play);
}

/* One liar, or one that is mistaken, puts no node out of the cluster. */
static void test_a_removal_needs_a_majority(void) {
        Removed removed = { .version = 7 };
        Ping ping = { .term = 2, .sent = 7, .election_timeout = E };
        Play play;

        start(&play, "n1", 5);
        for (unsigned i = 0; i < 3; i++) {
                hear(&play, "n2", CONSENSUS_METHOD_REMOVED, &removed_type, &removed);
                hear(&play, "n3", CONSENSUS_METHOD_REMOVED, &removed_type, &removed);
                hear(&play, "n9", CONSENSUS_METHOD_REMOVED, &removed_type, &removed);
        }
        g_assert_false(play.removed);
        hear(&play, "n4", CONSENSUS_METHOD_PING, &ping_type, &ping);
        finish_write(&play, 0);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_PONG);

        hear(&play, "n5", CONSENSUS_METHOD_REMOVED, &removed_type, &removed);
        g_assert_true(play.removed);
        play.n_sent = 0;
        ping.sent++;
        hear(&play, "n4", CONSENSUS_METHOD_PING, &ping_type, &ping);
        g_assert_cmpuint(play.n_sent, ==, 0);
        stop(&play);
}

/* Nobody leads, and n3 says that it does and what is committed. Believed for good, that would hide every
 * later commit, and a leader that believed it could never act. */
static void test_a_fetched_lie_does_not_last(void) {
        _cleanup_(value_unrefp) Value *value = cluster_of(3), *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_between(empty, value);
        _cleanup_(offer_freep) Offer *lie = offer_new();
        Heartbeat heartbeat = { .incarnation = 1,
                .term = 1,
                .leader = (char *) "n3",
                .committed_term = 9,
                .committed_seq = 900 };
        Ping ping = { .term = 2, .election_timeout = E, .committed_term = 2, .committed_seq = 2 };
        char hash[RECORD_DIGEST_TEXT_SIZE];
        Play play;

        start(&play, "n2", 3);
        advance(&play, 2 * E); /* it first waits for an offer */
        lie->value_term = 9;
        lie->value_seq = 900;
        lie->records = delta_to_wire(delta);
        lie->hash = g_strdup(record_digest_to_string(value_hash(value), hash));
        hear(&play, "n3", CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat);
        g_assert_cmpstr(play.last_method, ==, CONSENSUS_METHOD_FETCH);
        hear(&play, "n3", CONSENSUS_METHOD_VALUE, &offer_type, lie);
        g_assert_cmpuint(play.shown_term, ==, 9);

        /* n1 leads, and has committed its own */
        for (unsigned i = 0; i < 60; i++) {
                ping.sent = play.now;
                hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
                if (play.write)
                        finish_write(&play, 0);
                advance(&play, E / 10);
        }
        g_assert_cmpuint(consensus_term(play.consensus), >, 9); /* which ends the lead of term 2 */
        stop(&play);
}

/* Whatever members, joiners and strangers say: nothing crashes, what is shown never goes back, one write at
 * a time is under way (all of which take() holds), and the register still asks to be woken in the future. */
static uint64_t some_number(GRand *rand) {
        static const uint64_t numbers[] = {
                0,
                1,
                2,
                3,
                4,
                5,
                6,
                100,
                INT64_MAX / 2,
                INT64_MAX,
        };

        return numbers[g_rand_int(rand) % G_N_ELEMENTS(numbers)];
}

static void fill(GRand *rand, const ObjectType *type, void *object, usec_t now) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (field->type == FIELD_UINT)
                        *FIELD_AT(uint64_t, field, object) = some_number(rand);
                else if (field->type == FIELD_USEC)
                        *FIELD_AT(usec_t, field, object) = g_rand_boolean(rand) ? some_number(rand) : now;
                else if (field->type == FIELD_BOOL)
                        *FIELD_AT(bool, field, object) = g_rand_boolean(rand);
                else if (field->type == FIELD_ENUM)
                        *FIELD_AT(int, field, object) = (int) (g_rand_int(rand) % field->names->n);
                else if (field->type == FIELD_STRING)
                        *FIELD_AT(char *, field, object) = g_strdup_printf("n%u", g_rand_int(rand) % 5);
                else if (field->type == FIELD_OBJECT && g_rand_boolean(rand)) {
                        *FIELD_AT(void *, field, object) = object_new(field->object);
                        fill(rand, field->object, *FIELD_AT(void *, field, object), now);
                }
        }
}

/* an offer that can be taken: a liar's value is well-formed, too */
static void make_true(GRand *rand, Offer *offer) {
        _cleanup_(value_unrefp) Value *value = cluster_of(1 + g_rand_int(rand) % 3),
                                      *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_between(empty, value);
        char hash[RECORD_DIGEST_TEXT_SIZE];

        offer->value_term = offer->term;
        offer->base_term = offer->base_seq = 0;
        offer->records = delta_to_wire(delta);
        g_free(offer->hash);
        offer->hash = g_strdup(record_digest_to_string(value_hash(value), hash));
}

/* What a node claims is bounded: further ahead than an honest one can be is not heard, and told once in a
 * while; a long way ahead is gone once per E. */
static void test_nobody_uses_up_the_terms(void) {
        Ping ping = { .term = UINT64_C(1) + TERM_AHEAD_MAX + 1, .sent = 5, .election_timeout = E };
        VoteAnswer refusal = { .term = 1, .own_term = INT64_MAX };
        Play play;

        start(&play, "n2", 3);
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        hear(&play, "n1", CONSENSUS_METHOD_VOTED, &vote_answer_type, &refusal);
        g_assert_cmpuint(play.write, ==, 0);
        g_assert_cmpuint(play.n_implausible, ==, 1);

        ping.term--;
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        finish_write(&play, 0);
        g_assert_cmpuint(consensus_term(play.consensus), ==, ping.term);
        ping.term += TERM_LEAP_MAX + 1;
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        g_assert_cmpuint(play.write, ==, 0);
        play.now += E;
        hear(&play, "n1", CONSENSUS_METHOD_PING, &ping_type, &ping);
        finish_write(&play, 0);
        g_assert_cmpuint(consensus_term(play.consensus), ==, ping.term);
        g_assert_cmpuint(play.n_implausible, ==, 1);
        stop(&play);
}

static void test_nobody_uses_up_the_seqs(void) {
        _cleanup_(value_unrefp) Value *value = cluster_of(3);
        char hash[RECORD_DIGEST_TEXT_SIZE];
        Offer offer = {
                .term = 2,
                .value_term = 2,
                .value_seq = 1 + SEQ_AHEAD_MAX + 1,
                .base_term = 1,
                .base_seq = 1,
                .hash = record_digest_to_string(value_hash(value), hash),
        };
        Play play;

        start(&play, "n2", 3);
        hear(&play, "n1", CONSENSUS_METHOD_OFFER, &offer_type, &offer);
        g_assert_cmpuint(play.write, ==, 0);
        g_assert_cmpuint(play.n_implausible, ==, 1);
        offer.value_seq--;
        hear(&play, "n1", CONSENSUS_METHOD_OFFER, &offer_type, &offer);
        g_assert_cmpuint(play.write, >, 0);
        stop(&play);
}

static void test_liars(void) {
        static const MessageType kinds[] = { CONSENSUS_MESSAGE_TYPES };
        g_autoptr(GRand) rand = g_rand_new_with_seed(11);

        for (unsigned round = 0; round < 60; round++) {
                Play play;

                start(&play, round % 3 ? "n1" : "n2", round % 4 ? 3 : 1);
                for (unsigned i = 0; i < 400; i++) {
                        unsigned kind = g_rand_int(rand) % G_N_ELEMENTS(kinds);
                        g_autofree char *from = g_strdup_printf("n%u", g_rand_int(rand) % 5);
                        void *message = object_new(kinds[kind].type);

                        fill(rand, kinds[kind].type, message, play.now);
                        if (kinds[kind].type == &offer_type && g_rand_boolean(rand))
                                make_true(rand, message);
                        (void) say(&play, from, kinds[kind].method, kinds[kind].type, message);
                        (void) object_free(kinds[kind].type, message);
                        if (play.write && g_rand_boolean(rand))
                                finish_write(&play, g_rand_int(rand) % 10 ? 0 : -EIO);
                        advance(&play, g_rand_int(rand) % (E / 5));
                }
                stop(&play);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/consensus/sole-voter", test_sole_voter_leads_once_its_term_is_durable);
        g_test_add_func("/consensus/vote-waits-for-the-disk", test_no_vote_leaves_before_it_is_durable);
        g_test_add_func("/consensus/failed-write", test_a_failed_write_is_as_if_nothing_had_happened);
        g_test_add_func("/consensus/slow-disk-keeps-the-lease", test_a_slow_disk_keeps_the_lease);
        g_test_add_func("/consensus/lease-ends", test_lease_ends_by_itself);
        g_test_add_func("/consensus/silence", test_who_answered_a_ping_is_silent);
        g_test_add_func("/consensus/smallest-stands-first", test_the_smallest_living_node_stands_first);
        g_test_add_func("/consensus/returning-peer", test_a_returning_peer_answers_before_it_gets_an_offer);
        g_test_add_func("/consensus/forgetful-peer", test_a_peer_that_forgot_is_not_counted);
        g_test_add_func("/consensus/two-hosts/lease", test_a_copied_node_keeps_no_leader);
        g_test_add_func("/consensus/two-hosts/vote", test_a_copied_node_gets_no_vote);
        g_test_add_func("/consensus/two-hosts/told", test_a_copied_node_learns_of_it);
        g_test_add_func("/consensus/two-hosts/no-witness", test_a_copied_node_is_no_witness);
        g_test_add_func("/consensus/missed", test_what_was_committed_during_an_absence_is_marked);
        g_test_add_func("/consensus/uncounted", test_every_node_learns_who_does_not_count);
        g_test_add_func("/consensus/disk-hangs", test_a_disk_that_hangs_is_a_problem);
        g_test_add_func("/consensus/lease-and-smaller-time-out", test_a_lease_outlives_no_smaller_time_out);
        g_test_add_func("/consensus/ping-of-another", test_a_ping_is_answered_to_who_sent_it);
        g_test_add_func("/consensus/late-refusal", test_a_late_refusal_does_not_count);
        g_test_add_func("/consensus/refusal", test_a_refusal_is_told);
        g_test_add_func("/consensus/no-leader", test_without_a_leader_nothing_is_changed);
        g_test_add_func("/consensus/no-message", test_what_is_no_message);
        g_test_add_func("/consensus/terms-are-not-used-up", test_nobody_uses_up_the_terms);
        g_test_add_func("/consensus/seqs-are-not-used-up", test_nobody_uses_up_the_seqs);
        g_test_add_func("/consensus/only-the-leader-may", test_only_the_leader_may);
        g_test_add_func("/consensus/flood-of-changes", test_a_flood_of_changes_keeps_nobody_out);
        g_test_add_func("/consensus/removal-needs-a-majority", test_a_removal_needs_a_majority);
        g_test_add_func("/consensus/fetched-lie", test_a_fetched_lie_does_not_last);
        g_test_add_func("/consensus/liars", test_liars);
        g_test_add_func("/consensus/old-offer", test_an_offer_of_an_old_term_makes_no_leader);
        g_test_add_func("/consensus/delayed-handover", test_a_handover_can_be_delayed);
        g_test_add_func("/consensus/one-voter-at-a-time", test_one_voter_leaves_with_each_commit);
        return g_test_run();
}
