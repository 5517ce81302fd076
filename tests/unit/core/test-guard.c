/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master's guard: what it refuses, what it advises, and what it must accept. The scenes of
 * tests/sim/hurt.c show that the cluster keeps working. */

#include <string.h>

#include "cluster.h"
#include "model/error-parts.h"
#include "model/remedy.h"

#define MSEC USEC_PER_MSEC
#define NOWHERE "192.0.2.99:7"

static ClusterTiming timing;
static const Host *deaf; /* it ignores requests to dial, like an older version */
static char *advice;     /* the remedy of the last answer */
static unsigned n_dials;
static bool has_slow_disks;
static struct {
        uint64_t number; /* 0: none is under way */
        usec_t since;
} writes[3];

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_WRITE && has_slow_disks) {
                writes[host - cluster.hosts] = (typeof(*writes)){ effect->number, cluster.now };
                return true;
        }
        n_dials += effect->kind == CORE_DIAL;
        if (effect->kind == CORE_ANSWER) {
                g_free(advice);
                advice = effect->answer->error ? remedy_to_command(effect->answer->error->remedy) : NULL;
        }
        return effect->kind == CORE_DIAL && host == deaf;
}

static void begin(unsigned n) {
        timing = CLUSTER_TIMING_DEFAULT;
        timing.election_default = ELECTION_NEW_USEC;
        cluster_options = (ClusterOptions){ .timing = &timing, .intercept = intercept };
        deaf = NULL;
        cluster_begin(n);
}

/* With the patience of the daemon. */
static ChangeOutcome ask(ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        const Host *host = cluster.hosts;
        Change *change = change_new();

        while (!host->core || core_is_removed(host->core))
                host++;
        change->id = g_strdup_printf("%" G_GUINT64_FORMAT, cluster.now);
        change->kind = kind;
        change->object_kind = g_strdup(object_kind);
        change->target = g_strdup(target);
        change->body = g_strdelimit(g_strdup(body), "'", '"');
        core_submit(host->core, cluster_now(), change, cluster.now + 10 * SEC);
        cluster_play(11 * SEC);
        return cluster.outcome;
}

static ChangeOutcome remove_node(const char *name) {
        return ask(CHANGE_REMOVE, "peer", value_node_id(cluster_value(), name), "");
}

static ChangeOutcome move(const char *name, const char *address) {
        g_autofree char *body = g_strdup_printf("{'advertise':'%s'}", address);

        return ask(CHANGE_EDIT, "peer", name, body);
}

static ChangeOutcome set_timeout(const char *timeout) {
        g_autofree char *body = g_strdup_printf("{'election_timeout':'%s'}", timeout);

        return ask(CHANGE_EDIT, document_type.name, NULL, body);
}

/* From cluster.yaml, up to the entry of the next node. */
static ChangeOutcome delete_by_hand(const char *node_id, const char *next_id) {
        g_autofree char *text = cluster_yaml();
        const char *start = g_strrstr_len(text, strstr(text, node_id) - text, "- "),
                   *end = g_strrstr_len(text, strstr(text, next_id) - text, "- ");
        g_autofree char *entry = g_strndup(start, (size_t) (end - start));

        return cluster_edit(entry, "");
}

static const char *master_of(unsigned i) {
        return consensus_master(core_consensus(cluster.hosts[i].core), cluster.now);
}

#define assert_warning(words) g_assert_nonnull(strstr(cluster.refusal ?: "", words))

/* ---- voters ---- */

static void test_dead_node(const void *is_noticed) {
        begin(3);
        host_stop(2);
        cluster_play(is_noticed ? 10 * SEC : 0);
        assert_refused(remove_node("b"), "Without b, the cluster would have no quorum: the master gets no "
                                         "answer from c. First bring c back, or remove it");
        g_assert_cmpstr(advice, ==, "quctl node remove c");
        assert_refused(remove_node("a"), "Without a,");
        assert_refused(delete_by_hand("id-1", "id-2"), "Without b,");
        assert_done(remove_node("c"));
        assert_done(remove_node("b"));
        g_assert_cmpuint(value_n_voters(cluster_value()), ==, 1);
        cluster_end();
}

/* No write has failed yet. */
static void test_full_disk(void) {
        begin(3);
        cluster.hosts[2].disk_is_full = true;
        assert_refused(remove_node("b"), "c does not count: disk full");
        assert_done(remove_node("c"));
        cluster_end();
}

static void test_hanging_disk(void) {
        begin(3);
        cluster.hosts[2].disk_hangs = true;
        assert_refused(remove_node("b"), "c did not store a test change in time");
        cluster_end();
}

static void test_five_nodes(void) {
        begin(5);
        host_stop(4);
        assert_done(remove_node("b"));
        assert_done(remove_node("c"));
        assert_refused(remove_node("d"), "no answer from e");
        cluster_end();
}

/* The master cannot know that b reaches c, but its successor does. */
static void test_master_leaves(void) {
        begin(3);
        cluster.hosts[0].is_cut_from[2] = true;
        cluster_play(10 * SEC);
        assert_refused(remove_node("b"), "no answer from c");
        (void) remove_node("a");
        g_assert_cmpuint(value_n_voters(core_value(cluster.hosts[1].core)), ==, 2);
        g_assert_cmpstr(master_of(2), ==, "id-1");
        cluster_end();
}

static void test_other_changes_pass(void) {
        Change *change = change_new();

        begin(3);
        cluster.hosts[2].disk_hangs = true;
        change->id = g_strdup("waits");
        change->kind = CHANGE_REMOVE;
        change->object_kind = g_strdup("peer");
        change->target = g_strdup("id-1");
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + 10 * SEC);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        cluster_end();
}

/* ---- addresses ---- */

static void test_wrong_addresses(void) {
        begin(2);
        assert_done(move("b", NOWHERE));
        assert_warning("b cannot be reached at " NOWHERE " (refused)");
        assert_refused(move("a", NOWHERE), "a cannot be reached at " NOWHERE);
        g_assert_cmpstr(advice, ==, "quctl node edit a --advertise HOST:PORT");
        assert_refused(move("a", ""), "a is outbound-only, and b cannot be reached");
        assert_done(move("b", "192.0.2.2:9902"));
        g_assert_null(cluster.refusal);
        assert_done(move("a", NOWHERE));
        assert_warning("a cannot be reached");
        cluster_end();
}

static void test_outbound_only(void) {
        begin(3);
        assert_done(move("c", ""));
        g_assert_null(cluster.refusal);
        assert_done(move("a", NOWHERE));
        assert_refused(remove_node("b"), "and c is outbound-only. First make a reachable");
        assert_done(move("a", "192.0.2.1:9902"));
        assert_done(remove_node("b"));
        assert_refused(cluster_edit("192.0.2.1:9902", NOWHERE), "a cannot be reached");
        cluster_end();
}

static void test_no_evidence(void) {
        begin(2);
        deaf = &cluster.hosts[1];
        assert_done(move("b", ""));
        assert_done(move("a", NOWHERE));
        assert_warning("a cannot be reached");
        cluster_end();
}

static void test_only_the_leader_asks(void) {
        static const char request[] = "{\"id\":1,\"address\":\"" NOWHERE "\",\"within\":1000000}";

        begin(3);
        for (unsigned from = 0; from < 2; from++) {
                n_dials = 0;
                g_assert_cmpint(core_receive(cluster.hosts[2].core, cluster_now(), cluster.hosts[from].id,
                                                CONSENSUS_METHOD_DIAL, request, strlen(request), NULL),
                                ==, 0);
                cluster_play(SEC);
                g_assert_cmpuint(n_dials, ==, from == 0);
        }
        cluster_end();
}

static void test_single_node(void) {
        begin(1);
        assert_done(move("a", NOWHERE));
        assert_warning("no other node can join");
        assert_done(set_timeout("300ms"));
        cluster_end();
}

/* An older master has accepted them all. */
static void test_one_correction_at_a_time(void) {
        begin(5);
        assert_done(move("a", ""));
        deaf = &cluster.hosts[0];
        for (const char *name = "b\0c\0d\0e\0"; *name; name += 2)
                assert_done(move(name, NOWHERE));
        deaf = NULL;
        assert_done(move("b", "192.0.2.2:9901"));
        cluster_end();
}

/* ---- the election timeout ---- */

static void test_slow_lines(void) {
        begin(3);
        cluster.hosts[1].delay = cluster.hosts[2].delay = 130 * MSEC;
        assert_refused(set_timeout("300ms"),
                        "300ms is too short for b, which needs 260 ms for a round trip");
        g_assert_cmpstr(advice, ==, "quctl cluster edit --election-timeout 3s");
        assert_done(set_timeout("1s"));
        (void) cluster_edit("election_timeout: 1s", "election_timeout: 300ms");
        cluster_play(5 * SEC);
        assert_refused(cluster.outcome, "300ms is too short");
        assert_done(set_timeout("10s"));
        cluster_end();
}

static void test_one_far_node(void) {
        begin(3);
        cluster.hosts[2].delay = 130 * MSEC;
        cluster_play(5 * SEC);
        assert_done(set_timeout("300ms"));
        assert_warning("too short for c");
        assert_refused(remove_node("b"), "First raise the timeout to 3s");
        assert_done(set_timeout("3s"));
        assert_done(remove_node("b"));
        cluster_end();
}

static void edit_alert(unsigned n) {
        Change *change = change_new();

        change->id = g_strdup_printf("edit %u", n);
        change->kind = CHANGE_EDIT;
        change->object_kind = g_strdup("alert");
        change->target = g_strdup("ops");
        change->body = g_strdup_printf("{\"smtp_from\":\"q%u@example.com\"}", n);
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + 10 * SEC);
}

/* An alert is edited all the time, so c answers each proposal after the next one was made. */
static void test_slow_disks(void) {
        static const usec_t takes[] = { 200 * MSEC, 200 * MSEC, 220 * MSEC };
        Change *change = change_new();

        begin(3);
        has_slow_disks = true;
        change->id = g_strdup("shorter");
        change->kind = CHANGE_EDIT;
        change->object_kind = g_strdup(document_type.name);
        change->body = g_strdup("{\"election_timeout\":\"300ms\"}");
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + 10 * SEC);
        for (unsigned step = 0; step < 600; step++) {
                if (step % 10 == 0 && step < 300)
                        edit_alert(step);
                cluster_play(10 * MSEC);
                for (unsigned i = 0; i < G_N_ELEMENTS(writes); i++) {
                        if (writes[i].number == 0 || cluster.now < writes[i].since + takes[i])
                                continue;
                        core_written(cluster.hosts[i].core, cluster_now(), writes[i].number, 0);
                        writes[i].number = 0;
                }
        }
        has_slow_disks = false;
        g_assert_cmpuint(value_meta(consensus_accepted(core_consensus(cluster.hosts[0].core)))
                                         ->election_timeout,
                        ==, 0);
        assert_refused(cluster.outcome, "ms to store a change");
        cluster_end();
}

/* ---- a leader without a lease ---- */

static void test_no_lease_no_master(void) {
        begin(2);
        assert_done(set_timeout("300ms"));
        cluster.hosts[1].delay = 130 * MSEC;
        cluster_play(MINUTE);
        g_assert_cmpstr(consensus_leader(core_consensus(cluster.hosts[1].core)), !=, "");
        g_assert_cmpstr(master_of(0), ==, "");
        g_assert_cmpstr(master_of(1), ==, "");
        cluster_play(6 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, >, 0);
        FOREACH (const Message, mail, cluster.mails)
                g_assert_true(g_str_has_prefix(mail->subject, "NO QUORUM"));
        cluster_end();
}

static void test_far_leader_makes_way(void) {
        begin(3);
        assert_done(set_timeout("300ms"));
        for (unsigned i = 0; i < 13; i++) {
                cluster.hosts[0].delay += 10 * MSEC;
                cluster_play(SEC);
        }
        cluster_play(20 * SEC);
        g_assert_cmpstr(master_of(2), ==, "id-1");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/core/guard/dead-node/noticed", "noticed", test_dead_node);
        g_test_add_data_func("/core/guard/dead-node/just-died", NULL, test_dead_node);
        g_test_add_func("/core/guard/full-disk", test_full_disk);
        g_test_add_func("/core/guard/hanging-disk", test_hanging_disk);
        g_test_add_func("/core/guard/five-nodes", test_five_nodes);
        g_test_add_func("/core/guard/master-leaves", test_master_leaves);
        g_test_add_func("/core/guard/other-changes-pass", test_other_changes_pass);
        g_test_add_func("/core/guard/wrong-addresses", test_wrong_addresses);
        g_test_add_func("/core/guard/outbound-only", test_outbound_only);
        g_test_add_func("/core/guard/no-evidence", test_no_evidence);
        g_test_add_func("/core/guard/only-the-leader-asks", test_only_the_leader_asks);
        g_test_add_func("/core/guard/single-node", test_single_node);
        g_test_add_func("/core/guard/one-correction-at-a-time", test_one_correction_at_a_time);
        g_test_add_func("/core/guard/slow-lines", test_slow_lines);
        g_test_add_func("/core/guard/slow-disks", test_slow_disks);
        g_test_add_func("/core/guard/one-far-node", test_one_far_node);
        g_test_add_func("/core/guard/no-lease-no-master", test_no_lease_no_master);
        g_test_add_func("/core/guard/far-leader-makes-way", test_far_leader_makes_way);
        return g_test_run();
}
