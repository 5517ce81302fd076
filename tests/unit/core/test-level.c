/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When the cluster's level rises, what holds it back, and what waits for it. */

#include <string.h>

#include "cluster.h"
#include "wire/codec.h"

enum { A, B, C, D };

static void assert_level(uint64_t level) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                if (cluster.hosts[i].core)
                        g_assert_cmpuint(value_level(core_value(cluster.hosts[i].core)), ==, level);
}

static void assert_held_back(void) {
        cluster_play(30 * SEC);
        assert_level(LEVEL_MIN);
}

static Upgrade upgrade_of(unsigned member, unsigned seen_by) {
        return core_upgrade_of(cluster.hosts[seen_by].core, cluster.hosts[member].id);
}

static bool is_master(unsigned i) {
        return core_is_master(cluster.hosts[i].core, cluster_now());
}

static void begin_with_c_missing(void) {
        cluster_begin_before_upgrade(3);
        host_upgrade(A);
        host_upgrade(B);
}

/* Adds a member that never connects. */
static void begin_join(void) {
        g_autofree char *body = g_strdup_printf("{'node_id':'id-5','name':'new','advertise':'new:1',"
                                                "'fingerprint':'sha256:%064u','cert_pem':'x'}",
                        5);

        assert_done(cluster_change(CHANGE_ADD, "peer", NULL, body));
}

static void test_new_cluster(void) {
        _cleanup_(value_unrefp) Value *value =
                        consensus_first_value("cluster", &(Peer){ .node_id = "id-0" }, 1);

        g_assert_cmpuint(value_level(value), ==, LEVEL_OWN);
}

static void test_single_node(void) {
        cluster_begin_before_upgrade(1);
        assert_held_back();
        host_upgrade(A);
        assert_level(LEVEL_OWN);
        cluster_end();
}

static void test_rises_after_the_last_node(void) {
        static const unsigned orders[][3] = { { A, B, C }, { C, B, A } };

        for (size_t i = 0; i < G_N_ELEMENTS(orders); i++) {
                uint64_t version;

                cluster_begin_before_upgrade(3);
                version = value_meta(cluster_value())->version;
                for (size_t j = 0; j < 3; j++) {
                        assert_held_back();
                        host_upgrade(orders[i][j]);
                }
                assert_level(LEVEL_OWN);
                g_assert_cmpuint(value_meta(cluster_value())->version, ==, version);
                cluster_end();
        }
}

/* ---- below LEVEL_MIN ---- */

/* C has died before the cluster could rise to the level of the last release. */
static void begin_behind(void) {
        cluster_begin_at_level(3, LEVEL_UNRECORDED);
        cluster_play(MINUTE);
        g_assert_true(is_master(A));
        host_stop(C);
}

static void test_missing_record(void) {
        _cleanup_(value_unrefp) Value *value = value_new_empty();

        g_assert_cmpuint(value_level(value), ==, 11);
        g_assert_cmpuint(value_level_of_nodes(value), ==, LEVEL_MIN);
}

static void test_follower_stays_behind(void) {
        begin_behind();
        host_upgrade(B);
        cluster.taker = &cluster.hosts[B];
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        assert_level(LEVEL_UNRECORDED);
        cluster_end();
}

static void test_master_catches_up(void) {
        begin_behind();
        host_upgrade(A);
        cluster_play(3 * MINUTE);
        g_assert_true(is_master(A));
        assert_level(LEVEL_MIN);

        host_upgrade(B);
        assert_held_back();
        host_upgrade(C);
        assert_level(LEVEL_OWN);
        cluster_end();
}

static bool refuse_changes_below_level_min(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_COMMITTED && value_level(effect->commit.after) < LEVEL_MIN)
                g_assert_null(value_check(effect->commit.after, "first"));
        return false;
}

/* The follower asks while there is no master, so its change waits for the new one. */
static void test_no_change_comes_first(void) {
        Change *change = change_copy(&(Change){ .id = "early",
                        .kind = CHANGE_ADD,
                        .object_kind = "check",
                        .body = "{\"name\":\"first\",\"type\":\"beat\",\"every\":\"1h\"}" });

        begin_behind();
        cluster_options.intercept = refuse_changes_below_level_min;
        for (unsigned i = A; i <= B; i++) {
                host_stop(i);
                cluster.hosts[i].runs_last_release = false;
        }
        host_start(A);
        host_start(B);
        core_submit(cluster.hosts[B].core, cluster_now(), change, cluster.now + MINUTE);
        cluster_play(MINUTE);
        g_assert_nonnull(value_check(cluster_value(), "first"));
        assert_level(LEVEL_MIN);
        cluster_end();
        cluster_options.intercept = NULL;
}

static void add_plain_check(const char *name, const char *rest) {
        g_autofree char *body = g_strdup_printf(
                        "{'name':'%s','type':'http','target':'http://a/','json':['a=1','b\\\\!=2']%s}", name,
                        rest);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

/* Gives each http check of A the entry that an import of 1.7.0 stored. No change can store it any more. */
static void store_comparisons(void) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        _cleanup_(value_unrefp) Value *before = NULL;
        size_t n;
        Record *const *records = value_slice(cluster_value(), RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *stored = records[i]->object;
                Check *check;

                if (stored->type != CHECK_HTTP)
                        continue;
                check = check_copy(stored);
                g_free(check->json[0]);
                check->json[0] = g_strdup("status != error");
                delta_put_object(delta, RECORD_CHECK, check);
        }
        host_stop(A);
        before = cluster.hosts[A].disk.committed;
        cluster.hosts[A].disk.committed = value_apply(before, delta);
        host_start(A);
        cluster_play(20 * SEC);
}

static void assert_entries(const char *name, const char *plain, const char *comparison) {
        const Check *check = value_check(cluster_value(), name);
        g_autofree char *joined = g_strjoinv("|", check->json);

        g_assert_cmpstr(joined, ==, plain);
        g_assert_cmpstr(check->json_comparisons ? check->json_comparisons[0] : NULL, ==, comparison);
}

static void test_stored_comparisons(void) {
        cluster_begin_at_level(1, LEVEL_UNRECORDED);
        cluster.hosts[A].failing = "down";
        add_plain_check("down", "");
        add_plain_check("disabled", ",'disabled':true");
        add_plain_check("up", "");
        store_comparisons();
        cluster_play(5 * MINUTE);
        g_assert_cmpint(cluster_state("down"), ==, CHECK_DOWN);

        host_upgrade(A);
        cluster_play(MINUTE);
        assert_level(LEVEL_OWN);
        assert_entries("down", "b\\!=2", "status != error");
        assert_entries("disabled", "b\\!=2", "status != error");
        assert_entries("up", "status != error|b\\!=2", NULL);
        cluster_end();
}

static void test_more_comparisons_than_one_commit_takes(void) {
        enum { N = CHANGES_BATCHED_MAX + 2 };
        char names[N][16];

        cluster_begin_at_level(1, LEVEL_UNRECORDED);
        for (unsigned i = 0; i < N; i++) {
                (void) g_snprintf(names[i], sizeof names[i], "api%u", i);
                add_plain_check(names[i], ",'disabled':true");
        }
        store_comparisons();
        host_upgrade(A);
        assert_level(LEVEL_OWN);
        for (unsigned i = 0; i < N; i++)
                assert_entries(names[i], "b\\!=2", "status != error");
        cluster_end();
}

/* The first rise has kept the entry, because its check was up. Now the target has a real outage. */
static void test_second_rise_edits_no_check(void) {
        uint64_t version;

        cluster_begin_before_upgrade(1);
        cluster.hosts[A].failing = "down";
        add_plain_check("down", "");
        store_comparisons();
        cluster_play(5 * MINUTE);
        g_assert_cmpint(cluster_state("down"), ==, CHECK_DOWN);
        version = value_meta(cluster_value())->version;

        host_upgrade(A);
        assert_level(LEVEL_OWN);
        assert_entries("down", "status != error|b\\!=2", NULL);
        g_assert_cmpuint(value_meta(cluster_value())->version, ==, version);
        cluster_end();
}

/* ---- what holds the level back ---- */

/* It was upgraded, but it may return with the last release. */
static void test_dead_member(void) {
        cluster_begin_before_upgrade(3);
        host_upgrade(A);
        host_upgrade(C);
        host_stop(C);
        host_upgrade(B);
        assert_held_back();

        cluster.hosts[C].runs_last_release = true;
        host_start(C);
        assert_held_back();
        host_upgrade(C);
        assert_level(LEVEL_OWN);
        cluster_end();
}

static void test_removal_releases(const void *is_dead) {
        begin_with_c_missing();
        if (is_dead)
                host_stop(C);
        assert_held_back();
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        g_assert_cmpuint(value_level(cluster_value()), ==, LEVEL_OWN);
        cluster_end();
}

static void test_joining_member(void) {
        begin_with_c_missing();
        begin_join();
        host_upgrade(C);
        assert_held_back();
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "new", NULL));
        assert_level(LEVEL_OWN);
        cluster_end();
}

/* The master proposes the rise while the join is not committed yet. */
static void test_join_just_before_the_rise(void) {
        begin_with_c_missing();
        cluster_play(MINUTE);
        g_assert_true(is_master(A));
        cluster.hosts[A].delay = 100 * USEC_PER_MSEC;
        host_stop(C);
        cluster.hosts[C].runs_last_release = false;
        host_start(C);
        begin_join();
        assert_held_back();
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "new", NULL));
        assert_level(LEVEL_OWN);
        cluster_end();
}

static void test_last_release_joins(void) {
        begin_with_c_missing();
        cluster.hosts[D].runs_last_release = true;
        cluster_add(D, "d");
        host_upgrade(C);
        assert_held_back();
        host_upgrade(D);
        assert_level(LEVEL_OWN);
        cluster_end();
}

static void test_upgrade_of(void) {
        cluster_begin_before_upgrade(4);
        host_upgrade(A);
        host_upgrade(B);
        host_stop(D);
        for (unsigned seen_by = A; seen_by <= B; seen_by++) {
                g_assert_cmpint(upgrade_of(A, seen_by), ==, UPGRADE_DONE);
                g_assert_cmpint(upgrade_of(B, seen_by), ==, UPGRADE_DONE);
                g_assert_cmpint(upgrade_of(C, seen_by), ==, UPGRADE_MISSING);
                g_assert_cmpint(upgrade_of(D, seen_by), ==, UPGRADE_UNKNOWN);
        }

        host_upgrade(D);
        host_upgrade(C);
        host_stop(D);
        g_assert_cmpint(upgrade_of(D, /* seen_by= */ A), ==, UPGRADE_DONE); /* it holds nothing back now */
        cluster_end();
}

/* The master sees the last upgrade, but cannot store the rise. */
static void test_failover(void) {
        begin_with_c_missing();
        cluster_play(MINUTE);
        g_assert_true(is_master(A));
        cluster.hosts[A].disk_is_full = true;
        host_upgrade(C);
        g_assert_true(is_master(B) || is_master(C));
        g_assert_cmpuint(value_level(core_value(cluster.hosts[B].core)), ==, LEVEL_OWN);

        cluster.hosts[A].disk_is_full = false;
        cluster_play(MINUTE);
        assert_level(LEVEL_OWN);
        cluster_end();
}

static void test_never_falls(void) {
        begin_with_c_missing();
        host_upgrade(C);
        assert_done(cluster_edit("peers:", "probes: 1\npeers:"));
        for (unsigned i = A; i <= C; i++)
                host_stop(i);
        cluster.hosts[C].runs_last_release = true;
        for (unsigned i = A; i <= C; i++)
                host_start(i);
        cluster_play(MINUTE);
        assert_level(LEVEL_OWN);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        assert_level(LEVEL_OWN);
        cluster_end();
}

/* ---- a new field ---- */

#define TOO_NEW                                                                                             \
        "The setting \"noindex\" needs all nodes to be upgraded from " LEVEL_MIN_VERSION                    \
        ". Nothing was changed. "                                                                           \
        "Run \"quctl doctor\" to see which node is missing."

static bool has_noindex(const ObjectType *type, const void *object) {
        if (object && type == &document_type)
                FOREACH (const Page, page, ((const Document *) object)->pages)
                        if (page->noindex)
                                return true;
        return object && type == &page_type && ((const Page *) object)->noindex;
}

/* These tests take Page.noindex for a field of this release, so that they outlast each move of the levels.
 * /field/find-newer tests the real function. */
/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
const Field *__real_object_find_newer(const ObjectType *type, const void *object, uint64_t level);
const Field *__wrap_object_find_newer(const ObjectType *type, const void *object, uint64_t level);

const Field *__wrap_object_find_newer(const ObjectType *type, const void *object, uint64_t level) {
        if (level < LEVEL_OWN && has_noindex(type, object))
                return object_field(&page_type, "noindex");
        return __real_object_find_newer(type, object, level);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

/* A is the master. */
static void begin_with_page(unsigned taker) {
        begin_with_c_missing();
        cluster_play(MINUTE);
        g_assert_true(is_master(A));
        cluster.taker = &cluster.hosts[taker];
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL, "{'name':'shop','title':'Old'}"));
}

/* Each of these ways gives a page the title "New", and perhaps the field noindex. */

static ChangeOutcome by_addition(bool noindex) {
        return cluster_change(CHANGE_ADD_PAGE, "page", NULL,
                        noindex ? "{'name':'hidden','title':'New','noindex':true}"
                                : "{'name':'listed','title':'New','noindex':false}");
}

static ChangeOutcome by_edit(bool noindex) {
        return cluster_change(CHANGE_EDIT_PAGE, "page", "shop",
                        noindex ? "{'title':'New','noindex':true}" : "{'title':'New','noindex':false}");
}

static const char *new_lines(bool noindex) {
        return noindex ? "title: New\n    noindex: true" : "title: New\n    noindex: false";
}

static ChangeOutcome by_apply(bool noindex) {
        return cluster_apply("title: Old", new_lines(noindex), /* is_dry_run= */ false);
}

static ChangeOutcome by_dry_run(bool noindex) {
        return cluster_apply("title: Old", new_lines(noindex), /* is_dry_run= */ true);
}

static ChangeOutcome by_hand(bool noindex) {
        return cluster_edit("title: Old", new_lines(noindex));
}

static void assert_config_has(const char *text, bool expected) {
        g_autofree char *yaml = cluster_yaml();

        g_assert_cmpint(strstr(yaml, text) != NULL, ==, expected);
}

static void assert_waits_for_the_rise(ChangeOutcome (*change)(bool noindex), unsigned taker) {
        const bool stores = change != by_dry_run;

        begin_with_page(taker);
        g_assert_cmpint(change(/* noindex= */ true), ==, CHANGE_REFUSED);
        g_assert_cmpstr(cluster.refusal, ==, TOO_NEW);
        assert_config_has("title: New", false);

        assert_done(change(/* noindex= */ false));
        assert_config_has("title: New", stores);
        assert_config_has("noindex", false);
        assert_done(cluster_change(CHANGE_EDIT_PAGE, "page", "shop", "{'title':'Old'}"));

        host_upgrade(C);
        assert_level(LEVEL_OWN);
        assert_done(change(/* noindex= */ true));
        assert_config_has("noindex: true", stores);
        cluster_end();
}

static void test_new_field(const void *taker) {
        assert_waits_for_the_rise(by_addition, GPOINTER_TO_UINT(taker));
        assert_waits_for_the_rise(by_edit, GPOINTER_TO_UINT(taker));
        assert_waits_for_the_rise(by_apply, GPOINTER_TO_UINT(taker));
        assert_waits_for_the_rise(by_dry_run, GPOINTER_TO_UINT(taker));
        assert_waits_for_the_rise(by_hand, GPOINTER_TO_UINT(taker));
}

/* A master of the last release does not know the rule, so the refusal must not come from the master. */
static void test_follower_refuses_by_itself(void) {
        begin_with_page(B);
        cluster.hosts[B].is_cut_off = true;
        assert_refused(by_addition(/* noindex= */ true), TOO_NEW);
        assert_refused(by_edit(/* noindex= */ true), TOO_NEW);
        assert_refused(by_apply(/* noindex= */ true), TOO_NEW);
        assert_refused(by_hand(/* noindex= */ true), TOO_NEW);
        cluster_end();
}

/* No node has judged this configuration before the master plans it. */
static void test_master_refuses_by_itself(void) {
        _cleanup_(document_freep) Document *document = NULL;
        Change *change = change_new();

        begin_with_page(B);
        document = value_document(cluster_value());
        FOREACH (Page, page, document->pages)
                page->noindex = true;
        change->id = g_strdup("unjudged");
        change->kind = CHANGE_DOCUMENT_WITH_PAGES;
        change->base_version = document->version;
        change->body = codec_encode_text_as(&document_type, document, CODEC_PEOPLE);
        core_submit(cluster.taker->core, cluster_now(), change, cluster.now + 2 * SEC);
        cluster_play(2 * SEC);
        assert_refused(cluster.outcome, TOO_NEW);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/level/new-cluster", test_new_cluster);
        g_test_add_func("/level/single-node", test_single_node);
        g_test_add_func("/level/rises-after-the-last-node", test_rises_after_the_last_node);
        g_test_add_func("/level/missing-record", test_missing_record);
        g_test_add_func("/level/follower-stays-behind", test_follower_stays_behind);
        g_test_add_func("/level/master-catches-up", test_master_catches_up);
        g_test_add_func("/level/no-change-comes-first", test_no_change_comes_first);
        g_test_add_func("/level/stored-comparisons", test_stored_comparisons);
        g_test_add_func("/level/many-stored-comparisons", test_more_comparisons_than_one_commit_takes);
        g_test_add_func("/level/second-rise-edits-no-check", test_second_rise_edits_no_check);
        g_test_add_func("/level/dead-member", test_dead_member);
        g_test_add_data_func("/level/removal-of-an-older-member", NULL, test_removal_releases);
        g_test_add_data_func("/level/removal-of-a-dead-member", "dead", test_removal_releases);
        g_test_add_func("/level/joining-member", test_joining_member);
        g_test_add_func("/level/join-just-before-the-rise", test_join_just_before_the_rise);
        g_test_add_func("/level/last-release-joins", test_last_release_joins);
        g_test_add_func("/level/upgrade-of", test_upgrade_of);
        g_test_add_func("/level/failover", test_failover);
        g_test_add_func("/level/never-falls", test_never_falls);
        g_test_add_data_func("/level/new-field-on-the-master", GUINT_TO_POINTER(A), test_new_field);
        g_test_add_data_func("/level/new-field-on-a-follower", GUINT_TO_POINTER(B), test_new_field);
        g_test_add_func("/level/follower-refuses-by-itself", test_follower_refuses_by_itself);
        g_test_add_func("/level/master-refuses-by-itself", test_master_refuses_by_itself);
        return g_test_run();
}
