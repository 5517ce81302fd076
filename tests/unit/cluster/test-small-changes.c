/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What spares a change of one check a pass over all checks must give the same results as that pass. */

#include "../fixture.h"
#include "alerts/change-warnings.h"
#include "base/limits.h"
#include "base/list.h"
#include "cluster/changed-checks.h"
#include "cluster/id-prefix.h"
#include "cluster/recent-versions.h"
#include "config/warnings.h"
#include "consensus/messages.h"

#define NOW (UINT64_C(1800000000) * USEC_PER_SEC)
#define N_CHECKS 8

/* ---- warnings ---- */

/* Each name is in the list with a chance of 1 in `odds`. */
static char **random_names(GRand *rand, const char *prefix, int n, int odds) {
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();

        for (int i = 0; i < n; i++) {
                g_autofree char *name = g_strdup_printf("%s-%d", prefix, i);

                if (g_rand_int_range(rand, 0, odds) == 0)
                        g_strv_builder_add(builder, name);
        }
        return g_strv_builder_end(builder);
}

static void change_randomly(Value **value, GRand *rand) {
        Check *check = fixture_check((unsigned) g_rand_int_range(rand, 0, N_CHECKS), USEC_PER_MINUTE);
        _cleanup_(check_freep) Check *unused = NULL;
        int what = g_rand_int_range(rand, 0, 8);

        check->disabled = g_rand_boolean(rand);
        check->after_usec = g_rand_boolean(rand) ? USEC_PER_MINUTE : 0;
        check->tags = random_names(rand, "tag", 3, 5);
        check->alert_ids = random_names(rand, "alert", 2, 4);
        check->suppress_alert_ids = random_names(rand, "alert", 3, 8);
        check->depends_on = random_names(rand, "name", N_CHECKS, N_CHECKS);
        if (what > 1) {
                fixture_put(value, RECORD_CHECK, check);
                return;
        }

        unused = check;
        if (what == 0)
                fixture_delete(value, RECORD_CHECK, check->id);
        else {
                g_auto(GStrv) checks = random_names(rand, "name", N_CHECKS, 4);

                fixture_put(value, RECORD_WINDOW,
                                maintenance_copy(&(Maintenance){ .id = (char *) "w",
                                                .name = (char *) "work",
                                                .start = NOW,
                                                .checks = checks,
                                                .tags = unused->tags }));
        }
}

static char *joined(const GPtrArray *warnings) {
        GString *text = g_string_new(NULL);

        FOREACH (const Diagnostic, warning, warnings)
                g_string_append_printf(text, "%s\n", warning->text);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* Returns the warnings. */
static char *compare_warnings(Value *before, Value *after) {
        g_autoptr(GPtrArray) of_all = diagnostic_list_new(), of_few = diagnostic_list_new();
        _cleanup_(configuration_done) Document document = configuration_borrow(after);
        g_autofree char *expected = NULL;
        char *found;

        change_warn(before, &document, NOW, of_all);
        change_warn_committed(before, after, NOW, of_few);
        expected = joined(of_all);
        found = joined(of_few);
        g_assert_cmpstr(found, ==, expected);
        return found;
}

static void put_alerts(Value **value, unsigned n, bool is_default) {
        for (unsigned i = 0; i < n; i++) {
                g_autofree char *name = g_strdup_printf("alert-%u", i);

                fixture_put(value, RECORD_ALERT,
                                alert_copy(&(Alert){ .id = name, .name = name, .is_default = is_default }));
        }
}

static void test_warnings(void) {
        static const char *const kinds[] = { "no alert applies", "applies to no check", "also suppresses",
                "which is disabled", "no enabled check has", "only disabled checks",
                "alert-2 selects the tag", "alert-2 applies to no check", "all alerts have hours",
                "waits longer" };
        _cleanup_(value_unrefp) Value *value = fixture_value(3, N_CHECKS, USEC_PER_MINUTE);
        g_autoptr(GRand) rand = g_rand_new_with_seed(1);
        g_autoptr(GString) all = g_string_new(NULL);

        put_alerts(&value, 2, /* is_default= */ false);
        fixture_put(&value, RECORD_ALERT,
                        alert_copy(&(Alert){ .id = (char *) "alert-2",
                                        .name = (char *) "alert-2",
                                        .tags = (char *[]){ (char *) "tag-1", (char *) "tag-2", NULL },
                                        .hours = (char *) "08:00 UTC",
                                        .hours_for_usec = USEC_PER_HOUR }));
        for (unsigned i = 0; i < 1500; i++) {
                _cleanup_(value_unrefp) Value *before = value_ref(value);
                g_autofree char *text = NULL;

                change_randomly(&value, rand);
                text = compare_warnings(before, value);
                g_string_append(all, text);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
                g_assert_nonnull(strstr(all->str, kinds[i]));
}

static void test_warning_of_size(void) {
        const unsigned n_alerts = 200, n_checks = PAIRS_ADVISED_MAX / n_alerts;
        _cleanup_(value_unrefp) Value *value = fixture_value(1, n_checks, USEC_PER_MINUTE), *before = NULL;
        g_autofree char *text = NULL;

        put_alerts(&value, n_alerts, /* is_default= */ true);
        before = value_ref(value);
        fixture_put(&value, RECORD_CHECK, fixture_check(n_checks, USEC_PER_MINUTE));
        text = compare_warnings(before, value);
        g_assert_nonnull(strstr(text, "pairs of a check and an alert"));
}

/* ---- prefixes ---- */

static void assert_meant(const Value *value, const char *text, const char *expected) {
        g_autoptr(GPtrArray) checks = checks_meant_by(value, text);
        g_autoptr(GString) ids = g_string_new(NULL);

        FOREACH (const Check, check, checks)
                g_string_append_printf(ids, "%s ", check->id);
        g_assert_cmpstr(ids->str, ==, expected);
}

static void test_prefixes(void) {
        static const char *const ids[] = { "cafe-2", "CAFE-1", "caFf", "caf", "d", "\xc3\xa4" };
        _cleanup_(value_unrefp) Value *value = value_new_empty();

        assert_meant(value, "cafe", "");
        for (unsigned i = 0; i < G_N_ELEMENTS(ids); i++) {
                Check *check = fixture_check(i, USEC_PER_MINUTE);

                g_free(check->id);
                check->id = g_strdup(ids[i]);
                check->order = i;
                fixture_put(&value, RECORD_CHECK, check);
        }
        assert_meant(value, "cAfe", "cafe-2 CAFE-1 ");
        assert_meant(value, "CAF", "cafe-2 CAFE-1 caFf caf ");
        assert_meant(value, "caf", "caf ");
        assert_meant(value, "name-4", "d ");
        assert_meant(value, "\xc3", "\xc3\xa4 ");
        assert_meant(value, "cafe-22", "");
        assert_meant(value, "name", "");
        assert_meant(value, "", "");
}

/* ---- earlier versions ---- */

static void commit(RecentVersions *recent, Value **value, Delta *delta) {
        _cleanup_(value_unrefp) Value *before = value_ref(*value);
        ClusterMeta *meta = cluster_meta_copy(value_meta(before));

        meta->version++;
        delta_put_object(delta, RECORD_META, meta);
        fixture_apply(value, delta);
        recent_versions_add(recent, before, *value);
}

static void test_recent_versions(void) {
        _cleanup_(recent_versions_freep) RecentVersions *recent = recent_versions_new(), *copy = NULL;
        _cleanup_(value_unrefp) Value *value = fixture_value(1, 2, USEC_PER_MINUTE);
        const uint64_t first = value_meta(value)->version + 1;
        RecordDigest hashes[DOCUMENTS_KEPT + 2];
        Delta *delta;

        for (unsigned i = 0; i < G_N_ELEMENTS(hashes); i++) {
                _cleanup_(check_freep) Check *removed = fixture_check(i % 3, USEC_PER_MINUTE);

                delta = delta_new();
                delta_delete(delta, RECORD_CHECK, removed->id);
                delta_put_object(delta, RECORD_CHECK, fixture_check(i % 5, (i + 1) * USEC_PER_MINUTE));
                commit(recent, &value, delta);
                hashes[i] = *value_hash(value);
        }
        copy = recent_versions_copy(recent);

        /* A change that is too large to undo hides all versions before it. */
        delta = delta_new();
        delta_put_object(delta, RECORD_CHECK, fixture_check(0, USEC_PER_MINUTE));
        ((DeltaOp *) delta->ops->pdata[0])->record->body_size = RECORD_BODY_MAX_BYTES;
        commit(recent, &value, delta);
        delta = delta_new();
        delta_put_object(delta, RECORD_CHECK, fixture_check(0, USEC_PER_HOUR));
        commit(recent, &value, delta);
        g_assert_null(recent_versions_restore(recent, value_meta(value)->version - 1));
        g_assert_null(recent_versions_restore(recent, value_meta(value)->version - 2));

        g_assert_null(recent_versions_restore(copy, first));
        for (unsigned i = 1; i < G_N_ELEMENTS(hashes); i++) {
                _cleanup_(value_unrefp) Value *restored = recent_versions_restore(copy, first + i);

                g_assert_cmpmem(value_hash(restored), sizeof(RecordDigest), &hashes[i],
                                sizeof(RecordDigest));
        }
}

/* ---- whole values ---- */

/* Otherwise a node that is sent the whole value would have each record twice. */
static void test_received_records_are_shared(void) {
        _cleanup_(value_unrefp) Value *known = fixture_value(1, N_CHECKS, USEC_PER_MINUTE),
                                      *sent = fixture_value(1, N_CHECKS, USEC_PER_MINUTE),
                                      *empty = value_new_empty(), *received = NULL;
        _cleanup_(delta_freep) Delta *whole = NULL, *decoded = NULL;
        g_autoptr(GPtrArray) wire = NULL, ids = NULL;

        fixture_put(&sent, RECORD_CHECK, fixture_check(3, USEC_PER_HOUR));
        whole = delta_between(empty, sent);
        wire = delta_to_wire(whole);
        g_ptr_array_set_free_func(wire, wire_record_free_item);
        g_assert_cmpint(delta_from_wire(wire, known, &decoded, NULL), ==, 0);
        received = value_apply(empty, decoded);
        g_assert_false(value_differs(received, sent, RECORD_KINDS_ALL));
        ids = changed_checks(known, received, RECORD_BIT(RECORD_CHECK));
        g_assert_cmpuint(ids->len, ==, 1);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/small-changes/warnings", test_warnings);
        g_test_add_func("/small-changes/warning-of-size", test_warning_of_size);
        g_test_add_func("/small-changes/prefixes", test_prefixes);
        g_test_add_func("/small-changes/recent-versions", test_recent_versions);
        g_test_add_func("/small-changes/received-records", test_received_records_are_shared);
        return g_test_run();
}
