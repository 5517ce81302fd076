/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/list.h"
#include "cluster/changed-checks.h"
#include "cluster/value.h"

static Check *some_check(const char *id, const char *name, uint64_t order) {
        Check *check = check_new();

        check->id = g_strdup(id);
        check->name = g_strdup(name);
        check->type = CHECK_TCP;
        check->order = order;
        return check;
}

static Peer *some_peer(const char *id, bool joining) {
        Peer *peer = peer_new();

        peer->node_id = g_strdup(id);
        peer->fingerprint = g_strdup_printf("sha256:%s", id);
        peer->joining = joining;
        return peer;
}

static Value *some_value(void) {
        _cleanup_(value_unrefp) Value *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_new();

        delta_put_object(delta, RECORD_CHECK, some_check("c2", "two", 2));
        delta_put_object(delta, RECORD_CHECK, some_check("c1", "one", 3));
        delta_put_object(delta, RECORD_PEER, some_peer("pb", false));
        delta_put_object(delta, RECORD_PEER, some_peer("pa", false));
        delta_put_object(delta, RECORD_PEER, some_peer("pc", true));
        return value_apply(empty, delta);
}

static void test_find(void) {
        _cleanup_(value_unrefp) Value *value = some_value();

        g_assert_cmpstr(value_check(value, "c1")->name, ==, "one");
        g_assert_cmpstr(value_check(value, "two")->id, ==, "c2");
        g_assert_null(value_check(value, "three"));
        g_assert_null(value_alert(value, "c1"));
        g_assert_cmpstr(value_peer_by_fingerprint(value, "sha256:pb")->node_id, ==, "pb");
        g_assert_cmpuint(value_n_records(value), ==, 5);
        g_assert_null(value_meta(value));
}

static void test_voters_are_sorted_and_do_not_join(void) {
        _cleanup_(value_unrefp) Value *value = some_value();

        g_assert_cmpuint(value_n_voters(value), ==, 2);
        g_assert_cmpstr(value_voter(value, 0), ==, "pa");
        g_assert_cmpint(value_voter_rank(value, "pb"), ==, 1);
        g_assert_cmpint(value_voter_rank(value, "pc"), ==, -ENOENT);
}

static void test_apply_shares_what_it_leaves(void) {
        _cleanup_(value_unrefp) Value *value = some_value(), *next = NULL;
        _cleanup_(delta_freep) Delta *delta = delta_new();
        size_t n, m;

        delta_delete(delta, RECORD_CHECK, "c1");
        delta_delete(delta, RECORD_CHECK, "absent");
        next = value_apply(value, delta);

        g_assert_null(value_check(next, "c1"));
        g_assert_nonnull(value_check(value, "c1"));
        g_assert_true(value_slice(value, RECORD_PEER, &n) == value_slice(next, RECORD_PEER, &m));
        g_assert_cmpuint(n, ==, m);
}

static void test_the_last_op_of_a_key_wins(void) {
        _cleanup_(value_unrefp) Value *value = some_value(), *next = NULL;
        _cleanup_(delta_freep) Delta *delta = delta_new();

        delta_delete(delta, RECORD_CHECK, "c1");
        delta_put_object(delta, RECORD_CHECK, some_check("c1", "uno", 1));
        delta_put_object(delta, RECORD_CHECK, some_check("c3", "three", 1));
        delta_delete(delta, RECORD_CHECK, "c3");
        next = value_apply(value, delta);

        g_assert_cmpstr(value_check(next, "c1")->name, ==, "uno");
        g_assert_null(value_check(next, "c3"));
}

/* whatever way a value came about, its hash is that of its records; the difference leads from one to the
 * other */
static void test_hash_and_difference(void) {
        g_autoptr(GRand) rand = g_rand_new_with_seed(7);
        _cleanup_(value_unrefp) Value *value = some_value(), *first = some_value();

        for (unsigned round = 0; round < 200; round++) {
                _cleanup_(delta_freep) Delta *delta = delta_new(), *back = NULL;
                _cleanup_(value_unrefp) Value *next = NULL, *anew = NULL, *again = NULL;
                g_autoptr(GPtrArray) all = g_ptr_array_new();
                size_t n;

                for (int i = g_rand_int_range(rand, 0, 5); i > 0; i--) {
                        g_autofree char *id = g_strdup_printf("c%d", g_rand_int_range(rand, 0, 20));

                        if (g_rand_boolean(rand))
                                delta_delete(delta, RECORD_CHECK, id);
                        else
                                delta_put_object(delta, RECORD_CHECK,
                                                some_check(id, id, g_rand_int(rand) % 3));
                }
                next = value_apply(value, delta);

                for (RecordKind kind = 0; kind < _RECORD_KIND_MAX; kind++) {
                        Record *const *records = value_slice(next, kind, &n);

                        for (size_t i = 0; i < n; i++)
                                g_ptr_array_add(all, records[i]);
                }
                anew = value_new((Record *const *) all->pdata, all->len);
                g_assert_cmpmem(value_hash(anew), sizeof(RecordDigest), value_hash(next),
                                sizeof(RecordDigest));

                back = delta_between(first, next);
                again = value_apply(first, back);
                g_assert_cmpmem(value_hash(again), sizeof(RecordDigest), value_hash(next),
                                sizeof(RecordDigest));

                (void) value_unref(value);
                value = g_steal_pointer(&next);
        }
}

static void test_document_is_in_order(void) {
        _cleanup_(value_unrefp) Value *value = some_value();
        _cleanup_(document_freep) Document *document = value_document(value);

        g_assert_cmpuint(document->checks->len, ==, 2);
        g_assert_cmpstr(((Check *) document->checks->pdata[0])->id, ==, "c2");
        g_assert_cmpuint(document->peers->len, ==, 3);
        g_assert_cmpuint(document->alerts->len, ==, 0);
}

#define N_IDS 700 /* several chunks */

static void put_random(Delta *delta, GRand *rand, Record **expected, unsigned i, bool removes) {
        g_autofree char *id = g_strdup_printf("%04u", i),
                        *name = g_strdup_printf("n%d", g_rand_int_range(rand, 0, N_IDS));
        Check *check = some_check(id, name, i);

        if (g_rand_boolean(rand))
                check->alert_ids = g_strsplit(g_rand_boolean(rand) ? "a" : "a,b", ",", -1);
        expected[i] = record_new(RECORD_CHECK, check);
        if (removes) {
                expected[i] = record_unref(expected[i]);
                delta_delete(delta, RECORD_CHECK, id);
        } else
                delta_put(delta, expected[i]);
}

static void assert_lists(const Value *value, Record *const *expected) {
        size_t n, n_indexed, n_named, weight = 0, at = 0, indexed_at = 0;
        Record *const *all = value_slice(value, RECORD_CHECK, &n);
        Record *const *indexed = value_index(value, RECORD_CHECK, VALUE_WITH_ALERTS, &n_indexed);

        for (size_t i = 0; i < N_IDS; i++) {
                const Check *check = expected[i] ? expected[i]->object : NULL;
                Record *const *named =
                                check ? value_named(value, RECORD_CHECK, check->name, &n_named) : NULL;
                unsigned n_found = 0;

                if (!check)
                        continue;
                g_assert_true(at < n && all[at++] == expected[i]);
                g_assert_cmpuint(expected[i]->n_ref, ==, 1); /* all earlier values are gone */
                for (size_t k = 0; k < n_named; k++) {
                        g_assert_cmpstr(named[k]->name, ==, check->name);
                        n_found += named[k] == expected[i];
                }
                g_assert_cmpuint(n_found, ==, 1);
                if (check->alert_ids) {
                        g_assert_true(indexed_at < n_indexed && indexed[indexed_at++] == expected[i]);
                        weight += g_strv_length(check->alert_ids);
                }
        }
        g_assert_cmpuint(at, ==, n);
        g_assert_cmpuint(indexed_at, ==, n_indexed);
        g_assert_cmpuint(weight, ==, value_index_weight(value, RECORD_CHECK, VALUE_WITH_ALERTS));
}

/* Runs and scattered changes, which split, join and empty the chunks. */
static void test_random_changes(void) {
        _cleanup_(value_unrefp) Value *value = value_new_empty();
        g_autoptr(GRand) rand = g_rand_new_with_seed(1);
        Record *expected[N_IDS] = {};

        for (unsigned round = 0; round < 150; round++) {
                unsigned step = g_rand_boolean(rand) ? 1 : (unsigned) g_rand_int_range(rand, 2, 200);
                unsigned i = (unsigned) g_rand_int_range(rand, 0, N_IDS), n = 1U << round % 9, n_changed = 0;
                g_autoptr(GPtrArray) ids = NULL;
                Delta *delta = delta_new();
                Value *before = value;

                for (; n > 0 && i < N_IDS; n--, i += step) {
                        bool existed = expected[i];

                        put_random(delta, rand, expected, i, /* removes= */ round % 4 == 3);
                        n_changed += existed || expected[i];
                }
                value = value_apply(before, delta);
                ids = changed_checks(before, value, RECORD_BIT(RECORD_CHECK));
                g_assert_cmpuint(ids->len, ==, n_changed);
                FOREACH (const char, id, ids)
                        g_assert_true(value_find(before, RECORD_CHECK, id) !=
                                        value_find(value, RECORD_CHECK, id));
                (void) delta_free(delta);
                (void) value_unref(before);
                assert_lists(value, expected);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/value/find", test_find);
        g_test_add_func("/value/voters", test_voters_are_sorted_and_do_not_join);
        g_test_add_func("/value/apply-shares", test_apply_shares_what_it_leaves);
        g_test_add_func("/value/last-op-wins", test_the_last_op_of_a_key_wins);
        g_test_add_func("/value/hash-and-difference", test_hash_and_difference);
        g_test_add_func("/value/document-in-order", test_document_is_in_order);
        g_test_add_func("/value/random-changes", test_random_changes);
        return g_test_run();
}
