/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All checks fail at once. The tests count commits, bytes and simulated time. */

#include <string.h>

#include "cluster.h"
#include "config/outage-size.h"
#include "consensus/messages.h"
#include "delivery/notices.h"
#include "wire/codec.h"

#define N_NODES 3
#define STEP_USEC (100 * USEC_PER_MSEC)

typedef struct Cost {
        size_t n_writes, n_records, n_bytes; /* of all nodes together */
        size_t n_offers, n_whole;            /* to the last node */
} Cost;

static Cost cost;
static GPtrArray *delayed; /* offers to the last node; NULL: they arrive at once */

static bool count(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_WRITE && effect->write->delta) {
                cost.n_writes++;
                cost.n_records += effect->write->delta->ops->len;
        }
        if (effect->kind != CORE_SEND || strcmp(effect->send.method, CONSENSUS_METHOD_OFFER) != 0)
                return false;
        cost.n_bytes += strlen(effect->send.params);
        if (g_strcmp0(effect->send.node, cluster.hosts[N_NODES - 1].id) != 0)
                return false;
        cost.n_offers++;
        cost.n_whole += !strstr(effect->send.params, "\"base_seq\":");
        if (delayed)
                g_ptr_array_add(delayed, g_strdup(effect->send.params));
        return delayed;
}

static char *with_checks(unsigned first, unsigned n) {
        GString *text = g_string_new("checks:\n");

        for (unsigned i = first; i < first + n; i++)
                g_string_append_printf(text, "  - {name: c%u, type: tcp, target: 'db:1'}\n", i);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void begin(unsigned n_checks) {
        g_autofree char *checks = with_checks(0, n_checks);

        cluster_options = (ClusterOptions){ .intercept = count, .stride = STEP_USEC / 10 };
        cluster_begin(N_NODES);
        assert_done(cluster_change(CHANGE_REMOVE, "alert", "ops", NULL));
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'hook','type':'webhook','default':true,'url':'https://hook.example/'}"));
        assert_done(cluster_edit("checks: []\n", checks));
        cluster_play(20 * SEC);
        cost = (Cost){};
}

/* Plays until each check has had its message. A repeat fails the test. */
static void play_event(NoticeEvent event, unsigned n_checks) {
        g_autoptr(GHashTable) named = g_hash_table_new(g_str_hash, g_str_equal);
        const usec_t end = cluster.now + 20 * SEC;

        g_ptr_array_set_size(cluster.mails, 0);
        for (unsigned i = 0; i < N_NODES; i++)
                cluster.hosts[i].probes_fail = event == NOTICE_DOWN;
        while (cluster.mails->len < n_checks && cluster.now < end)
                cluster_play(SEC);
        cluster_play(SEC);

        FOREACH (const Message, message, cluster.mails) {
                const NoticeItem *item = notice_first(message->notice);

                g_assert_cmpint(item->event, ==, event);
                g_assert_true(g_hash_table_add(named, item->transition->check->name));
        }
        g_assert_cmpuint(cluster.mails->len, ==, n_checks);
}

static Cost cost_of_outage(unsigned n_checks) {
        uint64_t term;

        begin(n_checks);
        term = consensus_term(core_consensus(cluster.hosts[0].core));
        play_event(NOTICE_DOWN, n_checks);
        play_event(NOTICE_RECOVERED, n_checks);
        g_assert_cmpuint(consensus_term(core_consensus(cluster.hosts[0].core)), ==, term);
        g_assert_cmpuint(cost.n_whole, ==, 0);
        g_test_message("%u checks: %zu writes, %zu records, %zu bytes", n_checks, cost.n_writes,
                        cost.n_records, cost.n_bytes);
        cluster_end();
        return cost;
}

static void test_cost_is_linear(void) {
        const unsigned n_few = 30, factor = 6;
        const Cost few = cost_of_outage(n_few), many = cost_of_outage(factor * n_few);

        g_assert_cmpuint(many.n_writes, <=, factor * few.n_writes);
        g_assert_cmpuint(many.n_records, <=, factor * few.n_records);
        g_assert_cmpuint(many.n_bytes, <=, factor * few.n_bytes);
}

static void add_check(unsigned number) {
        g_autofree char *id = g_strdup_printf("add-%u", number);
        g_autofree char *body =
                        g_strdup_printf("{\"name\":\"%s\",\"type\":\"tcp\",\"target\":\"db:1\"}", id);

        core_submit(cluster.hosts[0].core, cluster_now(),
                        change_copy(&(Change){ .id = id,
                                        .kind = CHANGE_ADD,
                                        .object_kind = (char *) "check",
                                        .body = body }),
                        cluster.now + SEC);
        cluster_play(STEP_USEC);
        assert_done(cluster.outcome);
}

static void deliver_delayed(void) {
        g_autoptr(GPtrArray) offers = g_steal_pointer(&delayed);
        const Host *to = &cluster.hosts[N_NODES - 1];

        FOREACH (const char, params, offers)
                g_assert_cmpint(core_receive(to->core, host_now(to), cluster.hosts[0].id,
                                                CONSENSUS_METHOD_OFFER, params, strlen(params), NULL),
                                ==, 0);
}

static void assert_last_node_follows(void) {
        cluster_play(SEC);
        g_assert_false(value_differs(
                        cluster_value(), core_value(cluster.hosts[N_NODES - 1].core), RECORD_KINDS_ALL));
}

/* It answers pings, but its offers arrive many commits late. The leader repeats an offer after 2 s. */
static void test_slow_follower_gets_deltas(void) {
        static const unsigned n_commits[] = { 15, 50 };
        unsigned number = 0;

        begin(1);
        for (size_t i = 0; i < G_N_ELEMENTS(n_commits); i++) {
                delayed = g_ptr_array_new_with_free_func(g_free);
                for (unsigned k = 0; k < n_commits[i]; k++)
                        add_check(number++);
                g_assert_cmpuint(delayed->len, <=, 1 + n_commits[i] * STEP_USEC / (2 * SEC));
                deliver_delayed();
                assert_last_node_follows();
        }
        g_assert_cmpuint(cost.n_whole, ==, 0);
        cluster_end();
}

static void test_dead_follower_gets_no_offers(void) {
        begin(1);
        host_stop(N_NODES - 1);
        add_check(0);
        cluster_play(5 * SEC);
        cost = (Cost){};
        for (unsigned i = 1; i < 30; i++)
                add_check(i);
        g_assert_cmpuint(cost.n_offers, ==, 0);
        host_start(N_NODES - 1);
        assert_last_node_follows();
        cluster_end();
}

/* The bytes of the checks and their outages in an offer of the whole value. */
static size_t real_size(void) {
        static const RecordKind kinds[] = { RECORD_ALERT, RECORD_CHECK, RECORD_STATUS, RECORD_INCIDENT };
        _cleanup_(delta_freep) Delta *delta = delta_new();
        _cleanup_(offer_freep) Offer *offer = offer_new();
        g_autofree char *text = NULL;

        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
                size_t n;
                Record *const *records = value_slice(cluster_value(), kinds[k], &n);

                for (size_t i = 0; i < n; i++)
                        delta_put(delta, record_ref(records[i]));
        }
        offer->records = delta_to_wire(delta);
        text = codec_encode_text(&offer_type, offer);
        return strlen(text);
}

static void assert_estimate(void) {
        _cleanup_(document_freep) Document *document = value_document(cluster_value());
        const double ratio = (double) (outage_size(document) - OUTAGE_NOTICES_BYTES) / (double) real_size();

        g_test_message("estimate: %.2f times the real size", ratio);
        g_assert_cmpfloat_with_epsilon(ratio, 1, 0.1);
}

static void test_estimated_size(void) {
        const unsigned n_checks = 20;

        g_assert_cmpuint(OUTAGE_NOTICES_BYTES, >, NOTICES_MAX_BYTES);
        begin(n_checks);
        play_event(NOTICE_DOWN, n_checks);
        assert_estimate();
        for (unsigned i = 0; i < 6; i++) {
                g_autofree char *body = g_strdup_printf(
                                "{'name':'a%u','type':'slack','default':true,'url':'https://a.example/'}",
                                i);

                assert_done(cluster_change(CHANGE_ADD, "alert", NULL, body));
        }
        assert_estimate();
        cluster_end();
}

#define TOO_LARGE "nodes can transfer only 64 MiB"

static ChangeOutcome adopt(const char *backup) {
        (void) core_edit(cluster.hosts[0].core, cluster_now(),
                        &(EditRequest){ .source = EDIT_SENT,
                                        .text = backup,
                                        .size = strlen(backup),
                                        .adopt = true,
                                        .cause = "test" });
        cluster.outcome = CHANGE_UNKNOWN_OUTCOME;
        cluster_play(SEC);
        return cluster.outcome;
}

static void test_too_many_pairs(void) {
        g_autofree char *fits = with_checks(0, 600), *more = with_checks(600, 200);
        g_autoptr(GString) alerts = g_string_new("alerts:\n");

        cluster_options = (ClusterOptions){ .stride = SEC };
        cluster_begin(1);
        cluster.hosts[0].cannot_probe = true; /* or every alert would get UP */
        for (unsigned i = 1; i < 250; i++)
                g_string_append_printf(alerts,
                                "  - {name: a%u, type: smtp, default: true, smtp_host: m, smtp_from: q@x, "
                                "smtp_to: [a@x]}\n",
                                i);
        assert_done(cluster_edit("alerts:\n", alerts->str));
        assert_done(cluster_edit("checks: []\n", fits)); /* three times the advised limit */
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'one','type':'tcp','target':'db:1'}"));
        assert_refused(cluster_edit("checks:\n", more), TOO_LARGE);

        /* A backup is stored data. From there, only changes that add pairs are refused. */
        assert_done(adopt(more));
        assert_refused(cluster_change(CHANGE_ADD, "check", NULL,
                                       "{'name':'two','type':'tcp','target':'db:1'}"),
                        TOO_LARGE);
        assert_refused(cluster_change(CHANGE_ADD, "alert", NULL,
                                       "{'name':'chat','type':'slack','default':true,'url':'https://"
                                       "a.example/'}"),
                        TOO_LARGE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "one", "{'target':'another.example:1'}"));
        assert_done(cluster_edit("name: c7\n", "name: renamed\n"));
        assert_done(cluster_change(CHANGE_EDIT, "check", "one", "{'disabled':true}"));
        assert_refused(cluster_change(CHANGE_EDIT, "check", "one", "{'disabled':false}"), TOO_LARGE);
        assert_done(cluster_change(CHANGE_REMOVE, "alert", "a1", NULL));
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/outage/cost-is-linear", test_cost_is_linear);
        g_test_add_func("/outage/slow-follower", test_slow_follower_gets_deltas);
        g_test_add_func("/outage/dead-follower", test_dead_follower_gets_no_offers);
        g_test_add_func("/outage/estimated-size", test_estimated_size);
        g_test_add_func("/outage/too-many-pairs", test_too_many_pairs);
        return g_test_run();
}
