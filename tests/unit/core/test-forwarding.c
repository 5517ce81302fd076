/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A follower repeats a change until the master answers, and the master applies it once. */

#include <glib.h>

#include "cluster.h"
#include "consensus/messages.h"

static const char *method_to_lose; /* NULL: it was lost */

static bool lose_one_message(Host *host, const CoreEffect *effect) {
        if (effect->kind != CORE_SEND || g_strcmp0(effect->send.method, method_to_lose) != 0)
                return false;
        method_to_lose = NULL;
        return true;
}

static void add_check_on(const Host *host) {
        Change *change = change_new();

        change->id = g_strdup("forwarded");
        change->kind = CHANGE_ADD;
        change->object_kind = g_strdup("check");
        change->body = g_strdup("{\"name\":\"web\",\"type\":\"tcp\",\"target\":\"h:1\"}");
        cluster.outcome = CHANGE_UNKNOWN_OUTCOME;
        core_submit(host->core, cluster_now(), change, cluster.now + MINUTE);
}

static void test_lost(const void *method) {
        const Host *follower = &cluster.hosts[1];
        uint64_t version;

        cluster_begin(3);
        g_assert_false(core_is_master(follower->core, cluster_now()));
        version = value_meta(cluster_value())->version;
        method_to_lose = method;
        cluster_options.intercept = lose_one_message;

        add_check_on(follower);
        cluster_play(MINUTE);
        g_assert_null(method_to_lose);
        assert_done(cluster.outcome);
        g_assert_nonnull(value_check(core_value(follower->core), "web"));
        g_assert_cmpuint(value_meta(cluster_value())->version, ==, version + 1);

        cluster_options.intercept = NULL;
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/core/forwarding/lost-change", CONSENSUS_METHOD_CHANGE, test_lost);
        g_test_add_data_func("/core/forwarding/lost-answer", CONSENSUS_METHOD_ANSWER, test_lost);
        return g_test_run();
}
