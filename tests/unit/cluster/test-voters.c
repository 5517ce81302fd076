/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which nodes check_voters() chooses. */

#include "base/limits.h"
#include "cluster/voters.h"

#define N_CHECKS 2000

static void put(Value **value, RecordKind kind, void *object_consumed) {
        _cleanup_(value_unrefp) Value *before = *value;
        _cleanup_(delta_freep) Delta *delta = delta_new();

        delta_put_object(delta, kind, object_consumed);
        *value = value_apply(before, delta);
}

static void add_node(Value **value, unsigned i) {
        g_autofree char *id = g_strdup_printf("n%02u", i);

        put(value, RECORD_PEER, peer_copy(&(Peer){ .node_id = id }));
}

static void set_probes(Value **value, const char *probes) {
        put(value, RECORD_META,
                        cluster_meta_copy(&(ClusterMeta){
                                        .cluster_id = (char *) "c", .probes = (char *) probes }));
}

/* The lists have commas. */
static void set_probers(Value **value, const char *standby, const char *absent) {
        Probers *probers = probers_new();

        probers->standby = g_strsplit(standby, ",", -1);
        probers->absent = g_strsplit(absent, ",", -1);
        put(value, RECORD_PROBERS, probers);
}

static Value *new_cluster(unsigned n_nodes, const char *probes) {
        Value *value = value_new_empty();

        set_probes(&value, probes);
        for (unsigned i = 0; i < n_nodes; i++)
                add_node(&value, i);
        return value;
}

static Voters voters_of(const Value *value, Check check) {
        Voters voters;

        check.id = check.id ?: (char *) "web";
        voters = check_voters(value, &check);
        g_assert_cmpint(__builtin_popcountll(voters.mask), ==, voters.n);
        return voters;
}

static uint64_t mask_of(const Value *value, unsigned number) {
        g_autofree char *id = g_strdup_printf("check-%u", number);

        return voters_of(value, (Check){ .id = id }).mask;
}

static void test_numbers(void) {
        _cleanup_(value_unrefp) Value *plain = new_cluster(9, NULL), *three = new_cluster(9, "3");

        g_assert_cmpuint(voters_of(plain, (Check){}).n, ==, 9);
        g_assert_cmpuint(voters_of(plain, (Check){ .probes = (char *) "5" }).n, ==, 5);
        g_assert_cmpuint(voters_of(three, (Check){}).n, ==, 3);
        g_assert_cmpuint(voters_of(three, (Check){ .probes = (char *) "all" }).n, ==, 9);
        g_assert_cmpuint(voters_of(three, (Check){ .probes = (char *) "64" }).n, ==, 9);
        g_assert_cmpuint(voters_of(three, (Check){ .type = CHECK_NODE }).n, ==, 9);
        g_assert_cmpuint(voters_of(three, (Check){ .type = CHECK_BEAT }).n, ==, 9);
}

/* Nodes of different versions must agree. */
static void test_never_changes(void) {
        _cleanup_(value_unrefp) Value *value = new_cluster(9, "3");

        g_assert_cmphex(mask_of(value, 0), ==, 0x46);
        g_assert_cmphex(mask_of(value, 1), ==, 0x112);
        g_assert_cmphex(mask_of(value, 2), ==, 0x61);
}

static void test_nodes_narrow_first(void) {
        _cleanup_(value_unrefp) Value *value = new_cluster(9, "3");
        g_auto(GStrv) four = g_strsplit("n00,n01,n02,n03", ",", -1),
                      two = g_strsplit("n07,n08,gone", ",", -1);

        g_assert_cmpuint(voters_of(value, (Check){ .nodes = four }).n, ==, 3);
        g_assert_cmphex(voters_of(value, (Check){ .nodes = four }).mask, <=, 0xf);
        set_probers(&value, "", "n01,n07");
        g_assert_cmphex(voters_of(value, (Check){ .nodes = four }).mask, ==, 0xd);
        g_assert_cmphex(voters_of(value, (Check){ .nodes = two }).mask, ==, 0x180);
}

static void test_majority_never_shrinks(void) {
        _cleanup_(value_unrefp) Value *value = new_cluster(5, "3");

        set_probers(&value, "n03", "n00,n01,n02");
        for (unsigned i = 0; i < 20; i++) {
                g_assert_cmpint(__builtin_popcountll(mask_of(value, i)), ==, 3);
                g_assert_cmphex(mask_of(value, i) & 0x18, ==, 0x18);
        }
}

static void test_few_checks_move(void) {
        _cleanup_(value_unrefp) Value *nine = new_cluster(9, "3"), *ten = new_cluster(10, "3"),
                                      *absent = value_ref(ten);

        set_probers(&absent, "", "n09");
        for (unsigned i = 0; i < N_CHECKS; i++) {
                g_assert_cmphex(mask_of(ten, i) & ~mask_of(nine, i) & ~(UINT64_C(1) << 9), ==, 0);
                g_assert_cmphex(mask_of(absent, i), ==, mask_of(nine, i));
        }
}

static void test_even_up_to_the_limit(void) {
        _cleanup_(value_unrefp) Value *value = new_cluster(PEERS_MAX, "3");
        const unsigned mean = N_CHECKS * 3 / PEERS_MAX;
        unsigned n[PEERS_MAX] = {};

        for (unsigned i = 0; i < N_CHECKS; i++) {
                const uint64_t mask = mask_of(value, i);

                for (unsigned node = 0; node < PEERS_MAX; node++)
                        n[node] += mask >> node & 1;
        }
        for (unsigned node = 0; node < PEERS_MAX; node++) {
                g_assert_cmpuint(n[node], >, mean * 2 / 3);
                g_assert_cmpuint(n[node], <, mean * 4 / 3);
        }
        g_assert_cmpuint(voters_of(value, (Check){ .probes = (char *) "63" }).n, ==, 63);
        g_assert_cmphex(voters_of(value, (Check){ .probes = (char *) "64" }).mask, ==, UINT64_MAX);
}

static void test_may_differ(void) {
        _cleanup_(value_unrefp) Value *base = new_cluster(4, "3"), *same = value_ref(base),
                                      *number = value_ref(base), *absent = value_ref(base),
                                      *more = value_ref(base);

        put(&same, RECORD_META,
                        cluster_meta_copy(&(ClusterMeta){
                                        .cluster_id = (char *) "c", .version = 7, .probes = (char *) "3" }));
        set_probes(&number, "all");
        set_probers(&absent, "", "n01");
        add_node(&more, 4);
        g_assert_false(voters_may_differ(base, same));
        g_assert_true(voters_may_differ(base, number));
        g_assert_true(voters_may_differ(base, absent));
        g_assert_true(voters_may_differ(base, more));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/voters/numbers", test_numbers);
        g_test_add_func("/voters/never-changes", test_never_changes);
        g_test_add_func("/voters/nodes-narrow-first", test_nodes_narrow_first);
        g_test_add_func("/voters/majority-never-shrinks", test_majority_never_shrinks);
        g_test_add_func("/voters/few-checks-move", test_few_checks_move);
        g_test_add_func("/voters/even-up-to-the-limit", test_even_up_to_the_limit);
        g_test_add_func("/voters/may-differ", test_may_differ);
        return g_test_run();
}
