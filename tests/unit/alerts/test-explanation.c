/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/explanation.h"

#include <string.h>

#include "base/limits.h"
#include "delivery/notices.h"
#include "fixture.h"
#include "wire/codec.h"

static Notice notice_of(const char *id, uint64_t number) {
        static Check check = { .id = (char *) CHECK };
        static Transition transition = { .check = &check };
        static NoticeItem item = { .transition = &transition };
        static void *first = &item;
        static GPtrArray items = { &first, 1 };

        transition.number = number;
        return (Notice){
                .id = (char *) id,
                .items = &items,
                .alert_name = (char *) "ops",
                .sequence = number,
                .created = WALL,
        };
}

static Recipient recipient_of(DeliveryState state, uint64_t attempts, const char *answer) {
        return (Recipient){
                .address = (char *) "a@x", .state = state, .attempts = attempts, .answer = (char *) answer
        };
}

static void add(DeliveryHistory *history, const char *id, DeliveryState state, uint64_t attempts,
                const char *answer, const char *node) {
        Notice notice = notice_of(id, 1);
        Recipient recipient = recipient_of(state, attempts, answer);

        delivery_history_add(history, &notice, &recipient, node, WALL + attempts * SEC);
}

static void tellings_free(GPtrArray *reports) {
        for (guint i = 0; i < reports->len; i++)
                (void) delivery_report_free(g_ptr_array_index(reports, i));
        g_ptr_array_unref(reports);
}

static unsigned count_reports(const DeliveryHistory *history) {
        GPtrArray *reports = g_ptr_array_new();
        unsigned n;

        delivery_history_list(history, CHECK, reports);
        n = reports->len;
        tellings_free(reports);
        return n;
}

/* ---- what was told ---- */

static void test_told_keeps_the_words(void) {
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        GPtrArray *reports = g_ptr_array_new();
        const DeliveryReport *report;

        add(history, "n", DELIVERY_OWED, 1, "450 busy", "node-0");
        add(history, "n", DELIVERY_DELIVERED, 2, "250 ok\r\nqueued", "node-1");
        /* it left the register in the commit that says so */
        add(history, "n", DELIVERY_DELIVERED, 0, NULL, NULL);
        add(history, "n", DELIVERY_OWED, 1, "450 busy", "node-0"); /* late news */
        g_assert_cmpuint(count_reports(history), ==, 1);
        delivery_history_list(history, CHECK, reports);
        g_assert_cmpuint(reports->len, ==, 1);
        report = g_ptr_array_index(reports, 0);
        g_assert_cmpstr(report->result, ==, "delivered");
        g_assert_cmpstr(report->answer, ==, "250 ok  queued");
        g_assert_cmpstr(report->node_id, ==, "node-1");
        g_assert_cmpuint(report->attempts, ==, 2);
        g_assert_cmpuint(report->at, ==, WALL + 2 * SEC);
        delivery_history_list(history, "another", reports);
        g_assert_cmpuint(reports->len, ==, 1);
        tellings_free(reports);
}

static void test_told_gives_up_after_a_retry(void) {
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        GPtrArray *reports = g_ptr_array_new();

        add(history, "n", DELIVERY_OWED, 9, "450 busy", "node-0"); /* the attempt */
        add(history, "n", DELIVERY_GAVE_UP, 9, "450 busy", NULL);  /* what the commit made of it */
        delivery_history_list(history, CHECK, reports);
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(reports, 0))->result, ==, "expired");
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(reports, 0))->node_id, ==, "node-0");
        tellings_free(reports);
}

static void test_told_by_another(void) {
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        DeliveryReport *report = delivery_report_new();

        report->notice = g_strdup("n");
        report->event = g_strdup("DOWN");
        report->alert = g_strdup("o\033[31mps");
        report->recipient = g_strdup("a@x");
        report->result = g_strdup("delivered");
        report->answer = g_strdup("250\nok");
        report->kept = true;
        delivery_history_receive(history, CHECK, delivery_report_copy(report));
        g_assert_cmpstr(delivery_history_find(history, "n", "a@x")->answer, ==, "250 ok");
        g_assert_cmpstr(delivery_history_find(history, "n", "a@x")->alert, ==, "o [31mps");
        g_assert_false(delivery_history_find(history, "n", "a@x")->kept);
        g_assert_null(delivery_history_find(history, "n", "b@x"));
        g_free(report->result);
        report->result = g_strdup("eaten");
        g_free(report->recipient);
        report->recipient = g_strdup("b@x");
        delivery_history_receive(history, CHECK, delivery_report_copy(report));
        g_free(report->result);
        report->result = g_strdup("pending");
        g_free(report->event);
        report->event = g_strdup("PARTY");
        delivery_history_receive(history, CHECK, report);
        g_assert_cmpuint(count_reports(history), ==, 1);
}

static void test_told_is_bounded(void) {
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        GPtrArray *reports = g_ptr_array_new();

        for (unsigned i = 0; i < DELIVERY_REPORTS_MAX + 10; i++) {
                g_autofree char *id = g_strdup_printf("%u", i);

                add(history, id, DELIVERY_DELIVERED, 1, "ok", "node-0");
                add(history, "often", DELIVERY_DELIVERED, 1, "ok", "node-0");
        }
        g_assert_cmpuint(count_reports(history), ==, DELIVERY_REPORTS_MAX);
        delivery_history_list(history, CHECK, reports);
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(reports, reports->len - 1))->notice, ==,
                        "often");
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(reports, 0))->notice, ==, "11");
        tellings_free(reports);
}

/* ---- what one node knows ---- */

static Observation *observation(ObservationResult result, usec_t age) {
        Observation *o = observation_new();

        o->check_id = g_strdup(CHECK);
        o->revision = 1;
        o->result = result;
        o->detail = g_strdup(result == OBSERVATION_FAILED ? "timeout" : "");
        o->address = g_strdup("127.0.0.1");
        o->connect = 1234;
        o->age = age;
        return o;
}

/* node k of three, whose own vote is `own` old; master or not */
static Explanation *explain(
                const Value *value, unsigned k, bool leads, usec_t own, const DeliveryHistory *history) {
        g_autofree char *node_id = g_strdup_printf("node-%u", k);
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new(node_id, &verdict_timing_default);
        _cleanup_(check_view_freep) CheckView *view = NULL;
        usec_t now = 1000 * SEC;
        Judgement judgement;
        Explanation *e;

        verdict_configure(verdict, value, now);
        if (leads) {
                verdict_lead(verdict, 5, now);
                for (unsigned i = 0; i < 2; i++) {
                        g_autofree char *other = g_strdup_printf("node-%u", i);

                        verdict_observe(verdict, other, observation(OBSERVATION_FAILED, 7 * SEC), now);
                }
        } else
                verdict_observe(verdict, node_id, observation(OBSERVATION_FAILED, own), now);
        view = verdict_view(verdict, CHECK, /* with_votes= */ true, now);
        g_assert_cmpint(verdict_judgement(verdict, CHECK, now, &judgement), ==, 0);
        e = explanation_new_of(&(ExplanationSources){ .value = value,
                        .check = value_object(value, RECORD_CHECK, CHECK),
                        .view = view,
                        .judgement = &judgement,
                        .history = history,
                        .node_id = node_id,
                        .master = leads ? node_id : "",
                        .term = 5 });
        judgement_done(&judgement);
        return e;
}

static const ExplainedVote *vote(const Explanation *e, guint i) {
        return g_ptr_array_index(e->votes, i);
}

static Value *a_value(void) {
        Value *value = fixture_value(3, 1, 30 * SEC);

        fixture_put(&value, RECORD_ALERT, fixture_smtp("mail", "a@x,b@x", /* is_default= */ true));
        fixture_flip(&value, CHECK_UP, WALL);
        fixture_flip(&value, CHECK_DOWN, WALL + SEC);
        return value;
}

static void test_master(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 0, true, 0, NULL), *again = NULL;
        g_autofree char *text = NULL;

        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_MASTER);
        g_assert_cmpstr(e->state, ==, "down");
        g_assert_cmpuint(e->since, ==, WALL + SEC);
        g_assert_cmpuint(e->transitions, ==, 2);
        g_assert_cmpstr(e->decided_detail, ==, "connection refused");
        g_assert_cmpuint(e->majority, ==, 2);
        g_assert_cmpuint(e->rounds_needed, ==, 2);
        g_assert_cmpuint(e->fresh_for, ==, 90 * SEC);
        g_assert_cmpstr(e->phase, ==, "calm");
        g_assert_cmpstr(e->alerts[0], ==, "mail-name");
        g_assert_cmpuint(e->votes->len, ==, 3);
        g_assert_cmpstr(vote(e, 0)->result, ==, "failed");
        g_assert_cmpstr(vote(e, 0)->detail, ==, "timeout");
        g_assert_cmpuint(vote(e, 0)->connect, ==, 1234);
        g_assert_cmpuint(vote(e, 1)->age, ==, 7 * SEC);
        g_assert_true(vote(e, 1)->counts);
        g_assert_cmpstr(vote(e, 2)->result, ==, "silent");
        g_assert_cmpuint(e->deliveries->len, ==, 4); /* UP and DOWN to two */
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(e->deliveries, 0))->event, ==, "DOWN");
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(e->deliveries, 0))->recipient, ==, "a@x");
        g_assert_cmpstr(((DeliveryReport *) g_ptr_array_index(e->deliveries, 0))->result, ==, "pending");
        g_assert_true(((DeliveryReport *) g_ptr_array_index(e->deliveries, 0))->kept);

        /* over the wire */
        text = codec_encode_text(&explanation_type, e);
        g_assert_cmpint(codec_decode(&explanation_type, text, strlen(text), (void **) &again, NULL), ==, 0);
        g_assert_true(explanation_equal(e, again));
}

static void test_secrets_stay(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = NULL;
        Check *check = check_copy(value_object(value, RECORD_CHECK, CHECK));
        g_autofree char *text = NULL;

        check->type = CHECK_HTTP;
        g_free(check->target);
        check->target = g_strdup("https://user:hunter2@example.test/");
        fixture_put(&value, RECORD_CHECK, check);
        e = explain(value, 0, true, 0, NULL);
        text = codec_encode_text(&explanation_type, e);
        g_assert_null(strstr(text, "hunter2"));
        g_assert_nonnull(strstr(text, "https://***@example.test/"));
}

/* ---- what the others know ---- */

static void test_the_master_counts(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 1, false, 3 * SEC, NULL);

        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_NODES);
        g_assert_null(e->phase);
        explanation_merge(e, explain(value, 0, true, 0, NULL));
        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_MASTER);
        g_assert_cmpstr(e->node_id, ==, "node-1");
        g_assert_cmpstr(e->master, ==, "node-0");
        g_assert_cmpuint(vote(e, 1)->age, ==, 7 * SEC); /* what counts, not what we know better */
        g_assert_cmpuint(e->not_ok, ==, 2);
        g_assert_cmpstr(e->phase, ==, "calm");
        explanation_merge(e, explain(value, 2, false, 1 * SEC, NULL));
        g_assert_cmpstr(vote(e, 2)->result, ==, "silent");
}

static void test_without_a_master_each_speaks_for_itself(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 1, false, 3 * SEC, NULL);

        explanation_merge(e, explain(value, 2, false, 100 * SEC, NULL));
        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_NODES);
        g_assert_cmpstr(vote(e, 0)->result, ==, "silent");
        g_assert_cmpuint(vote(e, 1)->age, ==, 3 * SEC);
        g_assert_cmpuint(vote(e, 2)->age, ==, 100 * SEC);
        g_assert_false(vote(e, 2)->counts);
}

/* The explanation claims that this voter has made n probes. */
static Explanation *with_probes(Explanation *e, guint voter, unsigned n) {
        ExplainedVote *claimed = g_ptr_array_index(e->votes, voter);

        claimed->recent = object_list_new(&recent_probe_type);
        for (unsigned i = 0; i < n; i++)
                g_ptr_array_add(claimed->recent, recent_probe_new());
        return e;
}

static void test_recent_probes_come_from_their_node(void) {
        _cleanup_(value_unrefp) Value *value = a_value();

        for (unsigned with_master = 0; with_master < 2; with_master++)
                for (unsigned first = 0; first < 2; first++) {
                        _cleanup_(explanation_freep) Explanation *e =
                                        with_probes(explain(value, 1, false, SEC, NULL), 1, 11);
                        Explanation *answers[] = {
                                with_probes(with_probes(explain(value, 0, with_master, SEC, NULL), 0, 10), 1,
                                                50),
                                with_probes(with_probes(explain(value, 2, false, SEC, NULL), 2, 12), 0, 50),
                        };

                        explanation_merge(e, answers[first]);
                        g_assert_null(vote(e, first == 0 ? 2 : 0)->recent);
                        explanation_merge(e, answers[1 - first]);
                        for (guint i = 0; i < 3; i++)
                                g_assert_cmpuint(list_length(vote(e, i)->recent), ==, 10 + i);
                }
}

static void test_recent_probes_are_bounded(void) {
        _cleanup_(value_unrefp) Value *value = a_value();

        for (unsigned n = RECENT_PROBES_MAX; n <= RECENT_PROBES_MAX + 1; n++) {
                _cleanup_(explanation_freep)
                                Explanation *e = with_probes(explain(value, 0, true, 0, NULL), 0, n),
                                            *again = NULL;
                g_autofree char *text = codec_encode_text(&explanation_type, e);
                const int r = codec_decode(&explanation_type, text, strlen(text), (void **) &again, NULL);

                g_assert_cmpint(r == 0, ==, n == RECENT_PROBES_MAX);
        }
}

static void test_deliveries_are_merged(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        _cleanup_(explanation_freep) Explanation *e = NULL;
        const Notice *down = fixture_find(value, "mail", NOTICE_DOWN);
        Recipient sent = recipient_of(DELIVERY_DELIVERED, 1, "250 ok");
        const DeliveryReport *report;

        delivery_history_add(history, down, &sent, "node-0", WALL + 2 * SEC);
        e = explain(value, 1, false, 0, NULL);
        explanation_merge(e, explain(value, 0, true, 0, history));
        g_assert_cmpuint(e->deliveries->len, ==, 4);
        report = g_ptr_array_index(e->deliveries, 0);
        g_assert_cmpstr(report->recipient, ==, "a@x");
        g_assert_cmpstr(report->result, ==, "delivered");
        g_assert_cmpstr(report->answer, ==, "250 ok");
        g_assert_cmpstr(report->node_id, ==, "node-0");
        g_assert_true(report->kept);
        report = g_ptr_array_index(e->deliveries, 1);
        g_assert_cmpstr(report->result, ==, "pending");
}

static void test_cancelled_deliveries_are_dropped(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        _cleanup_(explanation_freep) Explanation *e = NULL;
        Recipient busy = recipient_of(DELIVERY_OWED, 1, "450 busy");

        add(history, "of a removed alert", DELIVERY_OWED, 1, "450 busy", "node-0");
        add(history, "delivered before that", DELIVERY_DELIVERED, 1, "250 ok", "node-0");
        delivery_history_add(history, fixture_find(value, "mail", NOTICE_DOWN), &busy, "node-0", WALL);
        e = explain(value, 0, true, 0, history);
        g_assert_cmpuint(e->deliveries->len, ==, 6);
        explanation_drop_cancelled(e, value);
        g_assert_cmpuint(e->deliveries->len, ==, 5);
        FOREACH (const DeliveryReport, report, e->deliveries)
                g_assert_cmpstr(report->notice, !=, "of a removed alert");
}

static void test_deliveries_are_cut(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        _cleanup_(explanation_freep) Explanation *e = NULL;
        Recipient sent = recipient_of(DELIVERY_DELIVERED, 1, "250 ok");

        for (unsigned i = 0; i < EXPLAINED_DELIVERIES_MAX; i++) {
                g_autofree char *id = g_strdup_printf("%u", i);
                Notice notice = notice_of(id, 100 + i);

                delivery_history_add(history, &notice, &sent, "node-0", WALL);
        }
        e = explain(value, 1, false, 0, history);
        g_assert_cmpuint(e->deliveries->len, ==, EXPLAINED_DELIVERIES_MAX);
        g_assert_cmpuint(((DeliveryReport *) g_ptr_array_index(e->deliveries, 0))->number, ==,
                        100 + EXPLAINED_DELIVERIES_MAX - 1);
}

/* A memory full of one check, by chance or by a lying leader, and everybody may ask: it is not a matter of
 * seconds. What the register keeps and what is remembered is told once. */
static void test_a_full_memory(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(delivery_history_freep) DeliveryHistory *history = delivery_history_new();
        const Notice *down = fixture_find(value, "mail", NOTICE_DOWN);
        Recipient sent = recipient_of(DELIVERY_DELIVERED, 1, "250 ok");
        _cleanup_(explanation_freep) Explanation *e = NULL;
        unsigned n_same = 0;

        for (unsigned i = 1; i < DELIVERY_REPORTS_MAX; i++) {
                g_autofree char *id = g_strdup_printf("%u", i);
                Notice notice = notice_of(id, 0);

                delivery_history_add(history, &notice, &sent, "node-0", WALL);
        }
        delivery_history_add(history, down, &sent, "node-0", WALL + 2 * SEC);
        g_assert_cmpuint(count_reports(history), ==, DELIVERY_REPORTS_MAX);
        e = explain(value, 1, false, 0, history);
        explanation_merge(e, explain(value, 2, false, 0, history));
        g_assert_cmpuint(e->deliveries->len, ==, EXPLAINED_DELIVERIES_MAX);
        for (guint i = 0; i < e->deliveries->len; i++) {
                const DeliveryReport *report = g_ptr_array_index(e->deliveries, i);

                if (g_strcmp0(report->notice, down->id) != 0 || g_strcmp0(report->recipient, "a@x") != 0)
                        continue;
                n_same++;
                g_assert_true(report->kept);
                g_assert_cmpstr(report->result, ==, "delivered");
        }
        g_assert_cmpuint(n_same, ==, 1);
}

static void test_another_check_is_not_merged(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 1, false, 0, NULL);
        Explanation *other = explain(value, 0, true, 0, NULL);

        g_free(other->id);
        other->id = g_strdup("another");
        explanation_merge(e, other);
        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_NODES);
}

static void set(char **text, const char *to) {
        g_free(*text);
        *text = g_strdup(to);
}

/* Only the master withholds messages. A newer one may have other reasons. */
static void test_withheld_comes_from_the_master(void) {
        static const Withheld rows[] = { { "sms", "DOWN", "down unconfirmed" },
                { "o\033ps", "PARTY", "later" } };
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 1, false, 3 * SEC, NULL);
        const Withheld *newer;

        for (int leads = 0; leads <= 1; leads++) {
                Explanation *other = explain(value, 0, leads, 0, NULL);

                other->withheld = object_list_new(&withheld_type);
                for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
                        g_ptr_array_add(other->withheld, withheld_copy(&rows[i]));
                explanation_merge(e, other);
                g_assert_cmpuint(list_length(e->withheld), ==, leads ? 2 : 0);
        }
        g_assert_true(withheld_equal(e->withheld->pdata[0], &rows[0]));
        newer = e->withheld->pdata[1];
        g_assert_cmpstr(newer->alert, ==, "o ps");
        g_assert_null(newer->event);
        g_assert_null(newer->reason);
}

/* A member that claims to lead may say what it likes, but in our words, and of our voters only. */
static void test_lies_are_made_fit_to_be_shown(void) {
        _cleanup_(value_unrefp) Value *value = a_value();
        _cleanup_(explanation_freep) Explanation *e = explain(value, 1, false, 3 * SEC, NULL);
        Explanation *liar = explain(value, 0, true, 0, NULL);
        ExplainedVote **votes = (ExplainedVote **) liar->votes->pdata;
        unsigned n_voters = e->votes->len, n_told = e->deliveries->len;
        g_autofree char *advertise = g_strdup(vote(e, 0)->advertise);
        RoundView *round = round_view_new();
        DeliveryReport *report = delivery_report_new();
        ExplainedVote *twin;

        liar->term = UINT64_C(1) << 62;
        set(&liar->phase, "\033]0;party\007");
        set(&liar->candidate, "sideways");
        set(&liar->detail, "two\nlines\xe2\x80\xae");
        set(&votes[0]->result, "\033[2J");
        set(&votes[0]->advertise, "evil\n:1");
        set(&votes[1]->detail, "a\tb");
        set(&votes[1]->address, "\033[1m");
        set(&votes[2]->node_id, "nobody");
        twin = explained_vote_copy(vote(liar, 1));
        set(&twin->detail, "twin");
        g_ptr_array_add(liar->votes, twin);
        round->said = g_strdup("\033");
        g_ptr_array_add(liar->rounds, round);
        report->notice = g_strdup("x");
        report->event = g_strdup("DOWN");
        report->result = g_strdup("eaten");
        g_ptr_array_add(liar->deliveries, report);
        explanation_merge(e, liar);

        g_assert_cmpstr(e->source, ==, EXPLAINED_BY_MASTER);
        g_assert_null(e->phase);
        g_assert_null(e->candidate);
        g_assert_cmpstr(e->detail, ==, "two lines   ");
        g_assert_cmpuint(e->votes->len, ==, n_voters);
        g_assert_cmpstr(vote(e, 0)->result, ==, "silent");
        g_assert_cmpstr(vote(e, 0)->advertise, ==, advertise);
        g_assert_cmpstr(vote(e, 1)->detail, ==, "a b");
        g_assert_cmpstr(vote(e, 1)->address, ==, " [1m");
        g_assert_cmpstr(vote(e, 2)->node_id, ==, "node-2");
        g_assert_cmpstr(vote(e, 2)->result, ==, "silent");
        g_assert_null(((RoundView *) g_ptr_array_index(e->rounds, e->rounds->len - 1))->said);
        g_assert_cmpuint(e->deliveries->len, ==, n_told);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/explanation/told/keeps-the-words", test_told_keeps_the_words);
        g_test_add_func("/explanation/told/gives-up-after-a-retry", test_told_gives_up_after_a_retry);
        g_test_add_func("/explanation/told/by-another", test_told_by_another);
        g_test_add_func("/explanation/told/is-bounded", test_told_is_bounded);
        g_test_add_func("/explanation/master", test_master);
        g_test_add_func("/explanation/secrets-stay", test_secrets_stay);
        g_test_add_func("/explanation/merge/the-master-counts", test_the_master_counts);
        g_test_add_func("/explanation/merge/without-a-master", test_without_a_master_each_speaks_for_itself);
        g_test_add_func("/explanation/merge/recent-probes", test_recent_probes_come_from_their_node);
        g_test_add_func("/explanation/merge/recent-probes-are-bounded", test_recent_probes_are_bounded);
        g_test_add_func("/explanation/merge/deliveries", test_deliveries_are_merged);
        g_test_add_func("/explanation/merge/deliveries-are-cut", test_deliveries_are_cut);
        g_test_add_func("/explanation/merge/a-full-memory", test_a_full_memory);
        g_test_add_func("/explanation/merge/withheld", test_withheld_comes_from_the_master);
        g_test_add_func("/explanation/merge/lies", test_lies_are_made_fit_to_be_shown);
        g_test_add_func("/explanation/merge/another-check", test_another_check_is_not_merged);
        g_test_add_func("/explanation/cancelled-deliveries", test_cancelled_deliveries_are_dropped);
        return g_test_run();
}
