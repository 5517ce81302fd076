/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A check of a node's own host stands for each host: cluster/each-host.h. The durations are the real
 * ones. */

#include "cluster/each-host.h"
#include "cluster/hosts.h"
#include "sights.h"

#define SERVICE "'type':'tcp','target':'localhost:8080'"
#define DISK "'type':'exec','target':'check_disk -w 10% -p /'"

static const Sight cannot_run = { OBSERVATION_ABSTAINED, "", REASON_OTHER };

static void begin_on_all(unsigned n, const char *fields) {
        begin(n, n);
        add_check("nas", fields);
        assert_mails(MINUTE, "UP nas");
}

static void start_window(const char *nodes) {
        g_autofree char *body = g_strdup_printf("{'name':'work','checks':[%s],'duration':'30m'}", nodes);

        assert_done(cluster_change(CHANGE_ADD, "window", nullptr, body));
        cluster_play(2 * SEC);
}

static void test_which_checks(void) {
        static const struct {
                const char *fields;
                bool each_host;
        } rows[] = {
                { SERVICE, true },
                { SERVICE ",'invert':true", true },
                { SERVICE ",'probes':1", true },
                { DISK, true },
                { "'type':'http','target':'http://[::1]:8080/health'", true },
                { "'type':'redis','target':'127.0.0.1:6379'", true },
                { "'type':'dns','target':'example.org','resolvers':['127.0.0.1']", true },
                { "'type':'exec','target':'check_pgsql -H localhost'", true },
                { "'type':'exec','target':'check_backups -d /srv'", false },
                { "'type':'http','target':'http://localhost/','proxy':'" LAN ":3128'", false },
                { SERVICE ",'nodes':['a','b','c']", false },
                { DISK ",'nodes':['a','b','c']", false },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_test_message("%s", rows[i].fields);
                begin_on_all(3, rows[i].fields);
                sights[1] = refused;
                assert_mails(2 * MINUTE, rows[i].each_host ? "DOWN nas" : "");
                cluster_end();
        }
}

static void test_one_host_fails(void) {
        for (unsigned i = 0; i < 3; i++) {
                g_autofree char *cause = g_strdup_printf("connection-refused (on %c)", 'a' + i);

                begin_on_all(3, SERVICE);
                sights[i] = refused;
                assert_mails(MINUTE, "DOWN nas");
                assert_mail_says(0, cause);

                /* The hosts that pass cause no rounds, and the outage counts as observed. */
                n_probes[(i + 1) % 3] = 0;
                assert_mails(30 * MINUTE, "");
                g_assert_cmpuint(n_probes[(i + 1) % 3], <=, 61);
                g_assert_null(value_find(cluster_value(), RECORD_BLIND, find_check("nas")->id));

                sights[i] = at_home;
                assert_mails(MINUTE, "RECOVERED nas");
                cluster_end();
        }
}

static void test_all_failed_hosts_are_named(void) {
        begin_on_all(3, DISK);
        sights[0] = sights[2] = refused;
        sights[2].takes = 5 * SEC;
        g_assert_true(play_slowly(MINUTE));
        g_assert_cmpstr(((const CheckStatus *) value_object(
                                         cluster_value(), RECORD_STATUS, find_check("nas")->id))
                                        ->detail,
                        ==, "connection-refused (on a and c)");
        cluster_end();
}

static void test_failures_of_different_hosts(void) {
        begin_on_all(3, SERVICE);
        sights[0] = refused;
        sights[0].rounds = ROUNDS_ODD;
        sights[1] = refused;
        sights[1].rounds = ROUNDS_EVEN;
        g_assert_false(play_slowly(2 * MINUTE));
        g_assert_cmpuint(n_probes[2], >, 20);
        cluster_end();
}

static void test_recovery_needs_each_failed_host(void) {
        begin_on_all(3, SERVICE);
        sights[0] = refused;
        assert_mails(MINUTE, "DOWN nas");
        sights[1] = refused;
        cluster_play(MINUTE);
        sights[0] = at_home;
        cluster_play(2 * MINUTE);
        host_stop(1);
        assert_mails(30 * MINUTE, "DOWN b");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);

        sights[1] = at_home;
        host_start(1);
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

/* The master dies just after its DOWN, so the next one knows only the committed records. */
static void test_death_repairs_nothing(void) {
        begin_on_all(4, DISK);
        sights[0] = refused;
        while (cluster_state("nas") != CHECK_DOWN)
                cluster_play(SEC / 10);
        host_stop(0);
        cluster_play(30 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);

        assert_done(cluster_change(CHANGE_REMOVE, "peer", "a", nullptr));
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void acknowledge(void) {
        g_autofree char *body = g_strdup_printf("{'all':true,'until':%" G_GUINT64_FORMAT ",'by':'ann'}",
                        cluster_now().realtime + 24 * HOUR);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", nullptr, body));
        cluster_play(MINUTE);
}

static void test_further_host_is_told(void) {
        begin_on_all(3, DISK ",'interval':'1h'");
        sights[1] = refused;
        assert_mails(HOUR + MINUTE, "DOWN nas");
        acknowledge();

        /* One lost request is no news. */
        sights[0].fails_every = 1000;
        n_probes[0] = 999;
        assert_mails(2 * HOUR, "");

        sights[2] = outside;
        assert_mails(HOUR + MINUTE, "STILL DOWN nas");
        assert_mail_says(0, "connection-refused (on b); timeout (on c)");
        assert_mails(5 * HOUR, "");
        cluster_end();
}

static void test_host_that_passes_once_is_no_further_failure(void) {
        begin_on_all(3, SERVICE);
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        for (unsigned i = 0; i < 3; i++) {
                const unsigned before = n_probes[1];

                sights[1] = at_home;
                while (n_probes[1] == before)
                        cluster_play(SEC / 4);
                sights[1] = refused;
                assert_mails(5 * MINUTE, "");
        }
        cluster_end();
}

/* The upgrade wakes no one. */
static void test_upgrade_in_an_outage(void) {
        prepare(1);
        cluster_begin_before_upgrade(3);
        add_check("nas", DISK);
        assert_mails(MINUTE, "DOWN nas");
        host_upgrade(0);
        host_upgrade(1);
        g_ptr_array_set_size(cluster.mails, 0);
        host_upgrade(2);
        g_assert_cmpuint(cluster.mails->len, ==, 0);
        assert_mails(15 * MINUTE, "");
        g_assert_true(check_is_of_each_host(cluster_value(), find_check("nas")));
        cluster_end();
}

static void test_host_that_has_passed_again_may_die(void) {
        begin_on_all(3, SERVICE);
        sights[1] = sights[2] = refused;
        assert_mails(MINUTE, "DOWN nas");
        sights[1] = at_home;
        cluster_play(MINUTE);
        host_stop(1);
        sights[2] = at_home;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void test_dead_node_hides_no_other_host(void) {
        begin_on_all(3, SERVICE);
        host_stop(2);
        assert_mails(30 * MINUTE, "DOWN c");
        assert_note("Each node probes its own host, so one host that fails is an outage. c is away.");
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, find_check("nas")->id));
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

static void test_service_of_one_host(void) {
        begin_on_all(1, SERVICE);
        sights[1] = sights[2] = refused;
        join(1);
        join(2);
        assert_mails(HOUR, "");
        assert_note("Each node probes its own host, so one host that fails is an outage. b and c vote after "
                    "their first pass.");

        sights[1] = at_home;
        assert_mails(3 * MINUTE, "");
        assert_voters("ab");
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

static void test_command_for_a_service_of_one_host(void) {
        begin_on_all(1, "'type':'exec','target':'check_pgsql -H localhost'");
        sights[1] = sights[2] = refused;
        join(1);
        join(2);
        assert_mails(15 * MINUTE, "");
        assert_voters("a");
        cluster_end();
}

static void test_service_of_no_host(void) {
        begin(3, 0);
        sights[0].takes = 8 * SEC;
        sights[0].result = OBSERVATION_OK;
        add_check("nas", SERVICE);
        g_assert_false(play_slowly(MINUTE));

        sights[0] = refused;
        edit("{'target':'localhost:8081'}");
        g_assert_true(play_slowly(MINUTE));
        cluster_end();
}

static void test_disk_counts_without_a_pass(void) {
        begin_on_all(1, DISK);
        sights[1] = refused;
        sights[2] = cannot_run;
        join(1);
        join(2);
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        assert_voters("ab");

        /* A new limit concerns the same hosts, so b is not overtaken by the faster a. */
        sights[1].takes = 8 * SEC;
        edit("{'target':'check_disk -w 9% -p /'}");
        for (unsigned i = 0; i < 4 * 60; i++)
                g_assert_true(play_slowly(SEC / 4));
        cluster_end();
}

static void test_host_that_cannot_probe_is_told(void) {
        begin_on_all(3, DISK);
        sights[2] = cannot_run;
        assert_mails(15 * MINUTE, "CANNOT PROBE nas");
        assert_mail_says(0, "(on c)");

        sights[1] = refused;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        sights[1] = at_home;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void test_node_in_maintenance(void) {
        begin_on_all(3, SERVICE);
        start_window("'b'");
        sights[1] = refused;
        assert_mails(20 * MINUTE, "");
        assert_note("Each node probes its own host, so one host that fails is an outage. b is in "
                    "maintenance.");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);

        sights[2] = refused;
        assert_mails(MINUTE, "DOWN nas");
        assert_mail_says(0, "(on c)");
        sights[2] = at_home;
        assert_mails(MINUTE, "RECOVERED nas");

        /* Its services get two minutes to start. */
        assert_mails(9 * MINUTE + 30 * SEC, "");
        assert_mails(3 * MINUTE, "DOWN nas");
        cluster_end();
}

static void test_all_hosts_in_maintenance(void) {
        begin(3, 2);
        add_check("nas", SERVICE);
        assert_mails(MINUTE, "UP nas");
        start_window("'a','b'");
        g_assert_true(period_reaches(cluster_value(),
                        value_slice(cluster_value(), RECORD_PERIOD, &(size_t){})[0]->object,
                        find_check("nas")));
        sights[0] = sights[1] = refused;
        assert_mails(30 * MINUTE, "");
        assert_mails(5 * MINUTE, "DOWN nas");
        cluster_end();
}

static void test_node_votes_from_the_end_of_its_window(void) {
        begin_on_all(3, SERVICE);
        start_window("'b'");
        sights[1] = refused;
        assert_mails(30 * MINUTE + 45 * SEC, "");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        sights[1] = at_home;
        assert_mails(10 * MINUTE, "");
        cluster_end();
}

static void test_edit_repairs_nothing(void) {
        static const char *const rows[][2] = {
                { SERVICE, "{'target':'127.0.0.1:8080'}" },
                { "'type':'exec','target':'check_http -H localhost -w 5'",
                                "{'target':'check_http -H localhost -w 10'}" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                begin_on_all(3, rows[i][0]);
                sights[1] = refused;
                assert_mails(MINUTE, "DOWN nas");
                edit(rows[i][1]);
                assert_mails(10 * MINUTE, "");
                g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
                cluster_end();
        }
}

static void test_disabling_repairs_nothing(void) {
        begin_on_all(3, SERVICE);
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        edit("{'disabled':true}");
        cluster_play(15 * MINUTE);
        restart_all(3);
        cluster_play(MINUTE);
        edit("{'disabled':false}");
        assert_mails(MINUTE, "DOWN nas");
        sights[1] = at_home;
        assert_mails(15 * MINUTE, "RECOVERED nas");
        cluster_end();
}

static void test_window_repairs_nothing(void) {
        begin_on_all(3, DISK);
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        start_window("'b'");
        assert_mails(20 * MINUTE, "");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);

        assert_done(cluster_change(CHANGE_REMOVE, "check", "nas", nullptr));
        cluster_play(MINUTE);
        assert_mail_says(cluster.mails->len - 1, "may still be down");
        cluster_end();
}

static void test_one_unstable_host(void) {
        begin_on_all(3, SERVICE);
        sights[1].fails_every = 4;
        assert_mails(HOUR, "UNSTABLE nas");
        assert_mail_says(0, "(on b)");
        cluster_end();
}

static void test_one_old_certificate(void) {
        begin(3, 3);
        for (unsigned i = 0; i < 3; i++)
                sights[i].certificate_end = cluster_now().realtime + 80 * USEC_PER_DAY;
        add_check("nas", "'type':'tls','target':'localhost:443'");
        assert_mails(MINUTE, "UP nas");
        sights[2].certificate_end = cluster_now().realtime + 5 * USEC_PER_DAY;
        assert_mails(10 * MINUTE, "EXPIRING nas");
        host_stop(2);
        assert_mails(HOUR, "DOWN c");
        cluster_end();
}

static void test_cluster_shrinks(void) {
        begin_on_all(2, DISK);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "b", nullptr));
        host_stop(1);
        cluster_play(MINUTE);
        g_assert_null(value_find(cluster_value(), RECORD_REACH, find_check("nas")->id));
        sights[0] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

/* All nodes must count alike, so the majority decides until the last one is upgraded. */
static void test_upgrade(void) {
        prepare(3);
        cluster_begin_before_upgrade(3);
        sights[1] = refused;
        add_check("nas", DISK ",'interval':'24h'");
        host_upgrade(0);
        host_upgrade(1);
        cluster_play(5 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        host_upgrade(2);
        cluster_play(MINUTE);
        g_assert_true(check_is_of_each_host(cluster_value(), find_check("nas")));
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/each-host/which-checks", test_which_checks);
        g_test_add_func("/each-host/one-host-fails", test_one_host_fails);
        g_test_add_func("/each-host/all-failed-hosts-are-named", test_all_failed_hosts_are_named);
        g_test_add_func("/each-host/failures-of-different-hosts", test_failures_of_different_hosts);
        g_test_add_func("/each-host/recovery-needs-each-failed-host", test_recovery_needs_each_failed_host);
        g_test_add_func("/each-host/death-repairs-nothing", test_death_repairs_nothing);
        g_test_add_func("/each-host/host-that-has-passed-again-may-die",
                        test_host_that_has_passed_again_may_die);
        g_test_add_func("/each-host/dead-node-hides-no-other-host", test_dead_node_hides_no_other_host);
        g_test_add_func("/each-host/service-of-one-host", test_service_of_one_host);
        g_test_add_func("/each-host/command-for-a-service-of-one-host",
                        test_command_for_a_service_of_one_host);
        g_test_add_func("/each-host/service-of-no-host", test_service_of_no_host);
        g_test_add_func("/each-host/disk-counts-without-a-pass", test_disk_counts_without_a_pass);
        g_test_add_func("/each-host/host-that-cannot-probe-is-told", test_host_that_cannot_probe_is_told);
        g_test_add_func("/each-host/node-in-maintenance", test_node_in_maintenance);
        g_test_add_func("/each-host/all-hosts-in-maintenance", test_all_hosts_in_maintenance);
        g_test_add_func("/each-host/node-votes-from-the-end-of-its-window",
                        test_node_votes_from_the_end_of_its_window);
        g_test_add_func("/each-host/edit-repairs-nothing", test_edit_repairs_nothing);
        g_test_add_func("/each-host/disabling-repairs-nothing", test_disabling_repairs_nothing);
        g_test_add_func("/each-host/window-repairs-nothing", test_window_repairs_nothing);
        g_test_add_func("/each-host/one-unstable-host", test_one_unstable_host);
        g_test_add_func("/each-host/one-old-certificate", test_one_old_certificate);
        g_test_add_func("/each-host/cluster-shrinks", test_cluster_shrinks);
        g_test_add_func("/each-host/upgrade", test_upgrade);
        g_test_add_func("/each-host/further-host-is-told", test_further_host_is_told);
        g_test_add_func("/each-host/host-that-passes-once-is-no-further-failure",
                        test_host_that_passes_once_is_no_further_failure);
        g_test_add_func("/each-host/upgrade-in-an-outage", test_upgrade_in_an_outage);
        return g_test_run();
}
