/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of problems, from rows as the daemon gives them. */

#include <string.h>

#include "former/sentences.h"
#include "model/answer-reason.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "model/setting.h"
#include "model/to-phrase.h"
#include "problems/advice.h"
#include "problems/headline.h"
#include "problems/hints.h"

#define MINUTE USEC_PER_MINUTE
#define NOW (20000 * USEC_PER_DAY)

typedef struct World {
        NodeInfo *node;
        GPtrArray *peers, *alerts, *checks;
        Overview *overview;
} World;

static PeerInfo *add_peer(World *w, const char *name) {
        const PeerInfo peer = { .peer = { .node_id = (char *) name, .name = (char *) name }, .live = true };

        g_ptr_array_add(w->peers, peer_info_copy(&peer));
        return w->peers->pdata[w->peers->len - 1];
}

static AlertInfo *add_alert(World *w, const char *name, const char *type) {
        const AlertInfo alert = {
                .alert = { .id = (char *) name, .name = (char *) name, .type_name = (char *) type }
        };

        g_ptr_array_add(w->alerts, alert_info_copy(&alert));
        return w->alerts->pdata[w->alerts->len - 1];
}

static CheckInfo *add_check(World *w, const char *name, CheckState state) {
        const CheckInfo check = { .check = { .id = (char *) name, .name = (char *) name },
                .state = state,
                .since = NOW - MINUTE };

        g_ptr_array_add(w->checks, check_info_copy(&check));
        return w->checks->pdata[w->checks->len - 1];
}

static HoldInfo *add_hold(CheckInfo *check, HoldKind kind) {
        HoldInfo *hold = hold_info_copy(&(HoldInfo){ .kind = kind, .until = NOW + MINUTE });

        check->holds = check->holds ?: object_list_new(&hold_info_type);
        g_ptr_array_add(check->holds, hold);
        return hold;
}

static World world_new(void) {
        World w = {
                .node = node_info_copy(&(NodeInfo){
                                .initialized = true, .quorum = true, .directory = (char *) "/etc/quptime" }),
                .peers = g_ptr_array_new_with_free_func(peer_info_free_item),
                .alerts = g_ptr_array_new_with_free_func(alert_info_free_item),
                .checks = g_ptr_array_new_with_free_func(check_info_free_item),
        };

        (void) add_peer(&w, "alpha");
        return w;
}

static void world_done(World *w) {
        (void) node_info_free(w->node);
        g_ptr_array_unref(w->peers);
        g_ptr_array_unref(w->alerts);
        g_ptr_array_unref(w->checks);
        (void) overview_free(w->overview);
}

/* The daemon shows a stored answer with the reason that it has recovered. */
static void read_answer(const AlertInfo *alert, const char *answer, Reason **reason) {
        if (answer && !*reason)
                *reason = reason_from_answer(answer, alert_kind(&alert->alert) == ALERT_SMTP);
}

static void read_world(World *w) {
        FOREACH (AlertInfo, alert, w->alerts)
                if (alert->failed_test)
                        read_answer(alert, alert->failed_test->answer, &alert->failed_test->reason);
        (void) overview_free(w->overview);
        w->overview = overview_of(&(ClusterReading){ NOW, w->node, w->peers, w->alerts, w->checks });
}

/* expected: "SEVERITY KIND SUBJECT" for each problem, with "!" if it is due */
static void assert_list(World *w, const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);

        read_world(w);
        FOREACH (const Problem, problem, w->overview->problems) {
                g_string_append_printf(text, "%s%s %s %s%s", text->len > 0 ? ", " : "",
                                severity_to_string(problem->severity), problem_kind_to_string(problem->kind),
                                problem->subject ?: "-", problem->is_due ? "!" : "");
                g_assert_null(strstr(problem->fact, "quctl"));
                g_assert_null(strstr(problem->fact, "--"));
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static const Problem *worst(const World *w) {
        return w->overview->problems->pdata[0];
}

static void assert_advice(const World *w, const char *expected) {
        g_autofree char *advice = problem_advice(worst(w));

        g_assert_cmpstr(advice, ==, expected);
}

static void test_outage(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *shop = add_check(&w, "shop", CHECK_DOWN);
        g_autofree char *id = NULL;

        shop->detail = g_strdup("timeout; the port may need --starttls");
        (void) reasons_add(&shop->reasons, &(Reason){ .text = "timeout" });
        shop->outage = outage_info_copy(&(OutageInfo){ (char *) "1.0", .due_at = NOW + 1 });
        assert_list(&w, "critical check-down shop");
        g_assert_cmpstr(worst(&w)->fact, ==, "shop is down: timeout");
        id = g_strdup(worst(&w)->id);

        /* The daemon's answer counts, also against an old acknowledgement. */
        shop->outage->due_at = NOW;
        shop->since += 30 * USEC_PER_SEC;
        shop->detail[0] = 'T';
        (void) add_hold(shop, HOLD_ACKNOWLEDGED);
        assert_list(&w, "critical check-down shop!");
        g_assert_cmpstr(worst(&w)->id, ==, id);
        shop->outage->id[2] = '3';
        read_world(&w);
        g_assert_cmpstr(worst(&w)->id, !=, id);

        shop->outage->due_at = 0;
        shop->outage->is_behind = true;
        assert_list(&w, "warning check-down shop");
        (void) add_hold(shop, HOLD_MAINTENANCE);
        assert_list(&w, "info check-down shop");
        g_assert_cmpint(w.overview->severity, ==, SEVERITY_INFO);
        g_assert_cmpint(w.overview->state, ==, CHECK_DOWN);
}

static void test_outages_by_their_holds(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *child = add_check(&w, "child", CHECK_DOWN);

        child->check.depends_on = g_strsplit("gateway", ",", -1);
        (void) add_hold(child, HOLD_NO_ALERT);
        (void) add_hold(add_check(&w, "gateway", CHECK_DOWN), HOLD_NO_ALERT);
        (void) add_hold(add_check(&w, "acked", CHECK_DOWN), HOLD_ACKNOWLEDGED);
        (void) add_hold(add_check(&w, "delayed", CHECK_DOWN), HOLD_WAITING);
        add_hold(add_check(&w, "night", CHECK_DOWN), HOLD_WAITING)->only_hours = true;
        assert_list(&w, "critical check-down gateway!, critical check-down night!, critical check-down "
                        "acked, "
                        "critical check-down delayed, warning check-down child");
}

static void test_each_hint_has_a_fact_and_a_remedy(void) {
        for (Hint hint = 0; hint < _HINT_MAX; hint++) {
                g_autoptr(GPtrArray) problems = problem_list_new();

                g_assert_null(strstr(hint_plain_text(hint), "quctl"));
                hint_add_problem(hint, /* directory= */ NULL, problems);
                FOREACH (const Problem, problem, problems) {
                        g_assert_null(strchr(problem->fact, '"'));
                        g_assert_nonnull(problem->remedy);
                }
        }
}

static void test_checks_that_are_up(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *mail = add_check(&w, "mail", CHECK_UP), *blog = add_check(&w, "blog", CHECK_UP);

        mail->certificate_expires = NOW + 5 * USEC_PER_DAY;
        mail->certificate_warning = NOW + 1; /* it is short-lived */
        blog->ok = 2;
        blog->total = 3;
        blog->detail = g_strdup("refused");
        assert_list(&w, "info check-disputed blog");
        g_assert_cmpstr(worst(&w)->fact, ==, "blog is up, but only 2 of 3 nodes confirm it: refused");

        mail->certificate_warning = NOW;
        blog->dissent = g_strdup("bravo: refused");
        assert_list(&w, "warning check-expiring mail!, warning check-disputed blog");
        g_assert_cmpstr(worst(&w)->fact, ==, "The certificate of mail expires in 5 days");
        g_assert_cmpstr(w.overview->attention, ==, "mail expires soon. blog fails on some nodes.");
        g_assert_cmpstr(w.overview->text, ==, "All 2 checks are up.");
        g_assert_cmpint(w.overview->state, ==, CHECK_UP);

        mail->certificate_expires = NOW - 1;
        assert_list(&w, "warning check-expiring mail!, warning check-disputed blog");
        g_assert_true(g_str_has_prefix(w.overview->attention, "The certificate of mail has expired. "));

        (void) add_hold(mail, HOLD_MAINTENANCE);
        blog->check.disabled = true;
        assert_list(&w, "info check-expiring mail");
}

static void test_without_verdict(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *shop = add_check(&w, "shop", CHECK_UP);

        shop->stale_reason = g_strdup("few-votes");
        shop->stale_since = NOW - CANNOT_PROBE_USEC + 1;
        assert_list(&w, "warning check-stale shop");
        shop->stale_since--;
        assert_list(&w, "warning check-stale shop!");
        assert_advice(&w, "run \"quctl why shop\"");
        (void) reasons_add(&shop->reasons,
                        &(Reason){ REASON_TOKEN_REFUSED, .text = "no OAuth token", .field = "oauth_url",
                                        .abstains = true, .votes = 1 });
        assert_list(&w, "warning check-stale shop!");
        assert_advice(&w, "run \"quctl check edit shop --oauth-url URL\"");
        (void) add_hold(shop, HOLD_BEHIND);
        assert_list(&w, "info check-stale shop");

        g_free(shop->stale_reason);
        shop->stale_reason = g_strdup("no-master");
        w.node->quorum = false;
        assert_list(&w, "critical no-quorum -!");
        shop->stale_since = NOW - NO_QUORUM_USEC + 1;
        assert_list(&w, "critical no-quorum -");
}

static void test_no_change_is_advised_without_a_quorum(void) {
        _cleanup_(world_done) World w = world_new();

        w.node->problems = problem_list_new();
        hint_add_problem(HINT_TWO_NODES, /* directory= */ NULL, w.node->problems);
        read_world(&w);
        assert_advice(&w, "run \"quctl node invite\"");
        w.node->quorum = false;
        assert_list(&w, "critical no-quorum -, info few-nodes -");
        FOREACH (const Problem, problem, w.overview->problems)
                g_assert_cmpint(problem->remedy->action, ==, REMEDY_DIAGNOSE);
}

static void test_node_that_rejects_this_one(void) {
        _cleanup_(world_done) World w = world_new();
        PeerInfo *bravo = add_peer(&w, "bravo");

        bravo->live = false;
        bravo->problem = g_strdup("it runs, but belongs to another cluster");
        assert_list(&w, "critical node-offline bravo");
        g_assert_nonnull(strstr(w.overview->text, "Node bravo is not counted."));
        g_assert_cmpstr(worst(&w)->fact, ==,
                        "Node bravo is not counted: it runs, but belongs to another cluster");

        add_peer(&w, "charlie")->live = false;
        read_world(&w);
        g_assert_nonnull(strstr(w.overview->text, "2 nodes are not counted."));
        g_clear_pointer(&bravo->problem, g_free);
        read_world(&w);
        g_assert_nonnull(strstr(w.overview->text, "2 nodes are offline."));
}

static void test_lost_node(void) {
        _cleanup_(world_done) World w = world_new();
        PeerInfo *bravo = add_peer(&w, "bravo");
        CheckInfo *check = add_check(&w, "bravo", CHECK_UP);
        g_autofree char *id = NULL;

        check->check.type = CHECK_NODE;
        bravo->problem = g_strdup("its disk is full");
        assert_list(&w, "critical node-uncounted bravo");
        check->state = CHECK_DOWN;
        assert_list(&w, "critical node-uncounted bravo!");
        id = g_strdup(worst(&w)->id);
        bravo->live = false;
        assert_list(&w, "critical node-offline bravo!");
        g_assert_cmpstr(worst(&w)->id, ==, id);
        (void) add_hold(check, HOLD_MAINTENANCE); /* it has announced a reboot */
        assert_list(&w, "info node-offline bravo");
}

static void test_title_leaves_out_a_lost_node(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *server = add_check(&w, "bravo-host", CHECK_DOWN);
        g_autofree char *rest = NULL;

        (void) reasons_add(&server->reasons, &(Reason){ .kind = REASON_SERVER_LATE });
        add_peer(&w, "bravo")->live = false;
        add_check(&w, "bravo", CHECK_DOWN)->check.type = CHECK_NODE;
        read_world(&w);
        rest = overview_after_headline(w.overview);
        g_assert_cmpstr(w.overview->title, ==, "bravo-host is not reporting");
        g_assert_cmpstr(rest, ==, " Node bravo is offline.");
        g_assert_cmpstr(w.overview->text, ==, "2 of 2 checks are down. Node bravo is offline.");
        g_assert_cmpuint(w.overview->groups[GROUP_DOWN], ==, 2);

        (void) add_check(&w, "shop", CHECK_DOWN);
        read_world(&w);
        g_assert_cmpstr(w.overview->title, ==, "1 check is down, 1 server is not reporting");
}

static void test_no_alert(void) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *shop = add_check(&w, "shop", CHECK_UP);
        AlertInfo *ops;

        assert_list(&w, "");
        ops = add_alert(&w, "ops", "smtp");
        ops->alert.is_default = ops->alert.disabled = true;
        assert_list(&w, "warning no-alert -!");
        assert_advice(&w, "run \"quctl alert enable ops\"");
        (void) add_alert(&w, "chat", "slack");
        assert_list(&w, "warning no-alert shop!");
        assert_advice(&w, "run \"quctl alert enable ops\"");
        shop->check.suppress_alert_ids = g_strsplit("ops", ",", -1);
        assert_list(&w, "info no-alert shop");
}

static void test_failed_test(void) {
        _cleanup_(world_done) World w = world_new();
        AlertInfo *ops = add_alert(&w, "ops", "smtp");

        ops->failed_test = failed_test_copy(&(FailedTest){
                        .at = NOW, .answer = (char *) "authentication failed: 535 5.7.8 no" });
        assert_list(&w, "warning alert-untested ops!");
        assert_advice(&w, "run \"quctl alert edit ops --smtp-password-file -\", then \"quctl alert test "
                          "ops\"");
        ops->alert.revision++;
        assert_list(&w, "warning alert-untested ops!");
        assert_advice(&w, "run \"quctl alert test ops\"");
        ops->failing_since = NOW - ALERT_FAILING_USEC + 1;
        assert_list(&w, "critical alert-failing ops");
        ops->failing_since--;
        assert_list(&w, "critical alert-failing ops!");
}

static void test_remedy_of_a_webhook(void) {
        _cleanup_(world_done) World w = world_new();
        AlertInfo *chat = add_alert(&w, "chat", "slack");

        alert_set(&chat->alert, "url", SECRET_KEPT);
        chat->failed_test = failed_test_copy(&(FailedTest){ .at = NOW, .answer = (char *) "status 404" });
        read_world(&w);
        assert_advice(&w, "run \"quctl alert edit chat --url-file -\", then \"quctl alert test chat\"");
}

static void test_refusal_of_a_room(void) {
        static const struct {
                const char *type, *secret, *destination, *answer, *field;
        } cases[] = {
                { "matrix", "token", "room", "status 401: Invalid access token passed.", "token" },
                { "matrix", "token", "room", "status 403: User @bot:example.org not in room" },
                { "telegram", "token", "topic",
                                "status 403: Forbidden: bot was kicked from the group chat" },
                { "webex", "token", "room", "status 404: Could not find a room with provided ID." },
                { "mattermost", "url", "channel", "status 404: Couldn't find the channel." },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(world_done) World w = world_new();
                AlertInfo *chat = add_alert(&w, "chat", cases[i].type);
                _cleanup_(reason_freep) Reason *reason = NULL;

                alert_set(&chat->alert, cases[i].secret, SECRET_KEPT);
                alert_put_setting(&chat->alert, cases[i].destination,
                                &(Setting){ .name = (char *) cases[i].destination,
                                                .value = (char *) "1",
                                                .is_public = true });
                read_answer(chat, cases[i].answer, &chat->reason);
                reason = answer_reason(&chat->alert, cases[i].answer, chat->reason);
                g_assert_cmpstr(reason->field, ==, cases[i].field);
        }
}

static void test_mistyped_server(void) {
        static const struct {
                const char *type, *answer, *option;
        } cases[] = {
                { "smtp", "resolve: no such host (smpt.example.com:587)", "--smtp-host HOST" },
                { "smtp", "TLS: certificate is not valid for a.example; it is for b.example",
                                "--smtp-host HOST" },
                { "smtp", "connection refused (smtp.example.com:465)", "--smtp-port PORT" },
                { "smtp", "proxy p:1: resolve: no such host (smtp.example.com:465)", "--proxy URL" },
                { "webhook", "TLS: certificate issuer is not trusted: the certificate is self-signed",
                                "--ca FILE" },

                { "webhook", "resolve: no such host", "--url-file -" },
                { "webhook", "status 302; redirects are not followed, so enter the final URL",
                                "--url-file -" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(world_done) World w = world_new();
                AlertInfo *ops = add_alert(&w, "ops", cases[i].type);
                g_autofree char *advice = g_strdup_printf(
                                "run \"quctl alert edit ops %s\", then \"quctl alert test ops\"",
                                cases[i].option);

                if (alert_kind(&ops->alert) != ALERT_SMTP)
                        alert_set(&ops->alert, "url", SECRET_KEPT);
                ops->failed_test = failed_test_copy(
                                &(FailedTest){ .at = NOW, .answer = (char *) cases[i].answer });
                read_world(&w);
                assert_advice(&w, advice);
        }
}

static void test_server_that_is_down_is_not_mistyped(void) {
        _cleanup_(world_done) World w = world_new();
        AlertInfo *ops = add_alert(&w, "ops", "smtp");

        ops->failing_since = NOW;
        ops->answer = g_strdup("connection refused (smtp.example.com:587)");
        read_world(&w);
        g_assert_null(worst(&w)->remedy->field);
}

/* The answer always says something else than the reason, because only the reason may count. */
static void test_advice_follows_the_cause(void) {
        static const struct {
                Reason reason;
                const char *advice; /* NULL: none */
        } cases[] = {
                { { REASON_MAIL_STATUS, FAULT_SERVICE, .status = 421 },
                                "retrying at 09:14; to try now, run \"quctl alert test ops\"" },
                { { REASON_CONNECTION_REFUSED, FAULT_SERVICE, .field = "smtp_port" },
                                "retrying at 09:14; to try now, run \"quctl alert test ops\"" },
                { { REASON_MAIL_STATUS, FAULT_SETTINGS, .field = "smtp_to" },
                                "run \"quctl alert edit ops --smtp-to ADDRESS\", then \"quctl alert test "
                                "ops\"" },
                { { REASON_LOGIN_REFUSED },
                                "run \"quctl alert edit ops --help\", then \"quctl alert test ops\"" },
                { { REASON_NO_ROUTE }, "run \"quctl doctor\"" },
                { { REASON_MAIL_STATUS, .status = 554 }, NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(world_done) World w = world_new();
                AlertInfo *ops = add_alert(&w, "ops", "smtp");
                g_autofree char *advice = NULL;

                ops->failing_since = NOW;
                ops->retry_at = NOW + MINUTE;
                ops->answer = g_strdup("554 run rsync --delete; check --smtp-port");
                ops->reason = reason_copy(&cases[i].reason);
                read_world(&w);
                advice = problem_advice_with_retry(
                                worst(&w), worst(&w)->retry_at == NOW + MINUTE ? "09:14" : NULL);
                g_assert_cmpstr(advice, ==, cases[i].advice);
                g_assert_cmpstr(worst(&w)->fact, ==,
                                "Alert ops is failing: 554 run rsync --delete; check --smtp-port");
        }
}

static void test_failed_program_points_to_its_log(void) {
        _cleanup_(world_done) World w = world_new();
        AlertInfo *pager = add_alert(&w, "pager", "command");

        pager->failing_since = NOW;
        pager->answer = g_strdup("exit status 1");
        pager->reason = reason_copy(&(Reason){ .status = 1 });
        read_world(&w);
        assert_advice(&w, "run \"journalctl -u 'quptime-runner@alerts'\" on the node that has tried");
}

static void test_unknown_host_is_not_away(void) {
        _cleanup_(world_done) World w = world_new();
        AlertInfo *fixed = add_alert(&w, "phone", "telegram");

        fixed->failing_since = NOW;
        fixed->answer = g_strdup("resolve: no such host");
        read_world(&w);
        assert_advice(&w, NULL);
        alert_set(&fixed->alert, "server", "https://typo.example");
        read_world(&w);
        g_assert_cmpstr(worst(&w)->remedy->field, ==, "server");
}

static void test_other_port(void) {
        _cleanup_(world_done) World w = world_new();

        w.node->problems = problem_list_new();
        hint_add_problem(HINT_OTHER_PORT, /* directory= */ NULL, w.node->problems);
        read_world(&w);
        assert_advice(&w, "run \"quctl node edit NODE --advertise HOST:PORT\"");
}

static void test_mass_outage(void) {
        _cleanup_(world_done) World w = world_new();
        g_autoptr(GPtrArray) shown = NULL;
        unsigned n_more;

        add_alert(&w, "ops", "smtp")->failing_since = NOW;
        for (unsigned i = 0; i < 1000; i++) {
                g_autofree char *name = g_strdup_printf("c%u", i);

                add_check(&w, name, CHECK_DOWN)->since = NOW - (i == 500 ? 0 : MINUTE);
        }
        read_world(&w);
        g_assert_cmpuint(w.overview->problems->len, ==, 2 * PROBLEMS_PER_KIND_MAX + 1);
        g_assert_cmpstr(worst(&w)->subject, ==, "c500");
        g_assert_cmpuint(overview_count(w.overview, PROBLEM_CHECK_DOWN, SEVERITY_CRITICAL), ==, 1000);
        g_assert_cmpstr(w.overview->text, ==, "1000 of 1000 checks are down. Alert ops is failing.");

        shown = overview_beside_rows(w.overview, 3, &n_more);
        g_assert_cmpuint(shown->len, ==, 1 + 3); /* the alert, and checks without one */
        g_assert_cmpuint(n_more, ==, 1000 - 3);
}

static void assert_fact_of(const Reason *reason, const char *expected) {
        _cleanup_(world_done) World w = world_new();
        CheckInfo *check = add_check(&w, "a: b", CHECK_DOWN);

        check->detail = reason_to_phrase(reason);
        check->reasons = reasons_new();
        g_ptr_array_add(check->reasons, reason_for_clients(reason));
        read_world(&w);
        g_assert_cmpstr(worst(&w)->fact, ==, expected);
        g_assert_cmpstr(problem_reason(worst(&w)), ==, expected + strlen("a: b is down: "));
}

static void test_words_of_others_stay(void) {
        assert_fact_of(&(Reason){ .kind = REASON_JOB_FAILED,
                                       .quote = "rsync --delete returned 23; quctl backup --all" },
                        "a: b is down: the job failed: rsync --delete returned 23; quctl backup --all");
        assert_fact_of(&(Reason){ .text = "no TLS", .hint = "the port may need --starttls" },
                        "a: b is down: no TLS");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/overview/advice-follows-the-cause", test_advice_follows_the_cause);
        g_test_add_func("/overview/words-of-others", test_words_of_others_stay);
        g_test_add_func("/overview/no-change-without-a-quorum", test_no_change_is_advised_without_a_quorum);
        g_test_add_func("/overview/rejecting-node", test_node_that_rejects_this_one);
        g_test_add_func("/overview/outage", test_outage);
        g_test_add_func("/overview/outages-by-their-holds", test_outages_by_their_holds);
        g_test_add_func("/overview/each-hint-has-a-fact-and-a-remedy",
                        test_each_hint_has_a_fact_and_a_remedy);
        g_test_add_func("/overview/checks-that-are-up", test_checks_that_are_up);
        g_test_add_func("/overview/without-verdict", test_without_verdict);
        g_test_add_func("/overview/lost-node", test_lost_node);
        g_test_add_func("/problems/title-leaves-out-a-lost-node", test_title_leaves_out_a_lost_node);
        g_test_add_func("/overview/no-alert", test_no_alert);
        g_test_add_func("/overview/failed-test", test_failed_test);
        g_test_add_func("/overview/remedy-of-a-webhook", test_remedy_of_a_webhook);
        g_test_add_func("/overview/refusal-of-a-room", test_refusal_of_a_room);
        g_test_add_func("/overview/mistyped-server", test_mistyped_server);
        g_test_add_func("/overview/server-that-is-down-is-not-mistyped",
                        test_server_that_is_down_is_not_mistyped);
        g_test_add_func("/overview/other-port", test_other_port);
        g_test_add_func("/overview/mass-outage", test_mass_outage);
        g_test_add_func("/overview/failed-program-points-to-its-log", test_failed_program_points_to_its_log);
        g_test_add_func("/overview/unknown-host-is-not-away", test_unknown_host_is_not_away);
        return g_test_run();
}
