/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The turns of unstable checks (alerts/turns.h) in a whole cluster, with the default times. The checks s0 to
 * s4 are unstable, and s5 is steady. Nothing is left to chance. */

#include <string.h>

#include "alerts/ladder.h"
#include "cluster.h"
#include "delivery/notices.h"
#include "history/cards.h"

#define N_SITES 6
#define STEADY 5
#define TURNS_LINE "come together, every 15 minutes"
#define MAIL "'type':'smtp','smtp_host':'mail','smtp_from':'q@example.com','smtp_to':['a@example.com']"

typedef enum Health {
        WORKS,
        FLAKY,   /* every third probe fails, so it is up but unstable */
        GASPING, /* it answers once in 80 seconds, so it is down */
        DEAD
} Health;

static struct {
        Health health;
        unsigned n_probes[3];
        usec_t answered_at[3];
} sites[N_SITES];
static const char *broken_alert; /* its mail server is away */

static bool answers(unsigned site, size_t node) {
        const unsigned n = sites[site].n_probes[node]++;

        if (sites[site].health == GASPING)
                return cluster.now >= sites[site].answered_at[node] + 80 * SEC;
        return sites[site].health == WORKS || (sites[site].health == FLAKY && n % 3 != 0);
}

static void probe(Host *host, const CoreEffect *effect) {
        const unsigned site = (unsigned) (((const Check *) effect->probe.check->object)->name[1] - '0');
        const size_t node = (size_t) (host - cluster.hosts);
        Observation *observation = observation_new();

        if (answers(site, node))
                sites[site].answered_at[node] = cluster.now;
        else {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup("status 502");
        }
        core_probed(host->core, host_now(host), effect->number, observation);
}

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_DELIVER)
                host->sending_fails = g_strcmp0(((const Alert *) effect->deliver.alert->object)->name,
                                                      broken_alert) == 0;
        if (effect->kind == CORE_PROBE)
                probe(host, effect);
        return effect->kind == CORE_PROBE;
}

static void set(unsigned site, Health health) {
        sites[site].health = health;
        for (size_t node = 0; node < 3; node++)
                sites[site].answered_at[node] = cluster.now;
}

G_GNUC_PRINTF(4, 5)
static void change(ChangeKind kind, const char *object, const char *name, const char *format, ...) {
        g_autofree char *json = NULL;
        va_list arguments;

        va_start(arguments, format);
        json = g_strdup_vprintf(format, arguments);
        va_end(arguments);
        assert_done(cluster_change(kind, object, name, json));
}

/* The events of this time without the warnings, as "ops: DOWN s1 RECOVERED s2; sms: DOWN s1". */
static char *play(usec_t lasts) {
        GString *text = g_string_new(NULL);

        g_free(cluster_play_for_mails(lasts));
        FOREACH (const Message, mail, cluster.mails) {
                if (notice_is_warning(mail->notice))
                        continue;
                g_string_append_printf(text, "%s%s:", text->len > 0 ? "; " : "", mail->notice->alert_name);
                FOREACH (const NoticeItem, item, mail->notice->items)
                        g_string_append_printf(text, " %s %s", notice_event_to_string(item->event),
                                        item->transition->check->name);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

#define assert_sent(lasts, expected)                                                                        \
        do {                                                                                                \
                g_autofree char *events = play(lasts);                                                      \
                g_assert_cmpstr(events, ==, expected);                                                      \
        } while (false)

static bool were_turns_announced(void) {
        FOREACH (const Message, mail, cluster.mails)
                if (mail->body && strstr(mail->body, TURNS_LINE))
                        return true;
        return false;
}

static void begin_unstable(unsigned n_nodes) {
        memset(sites, 0, sizeof sites);
        broken_alert = NULL;
        cluster_begin(n_nodes);
        change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}");
        for (unsigned i = 0; i < N_SITES; i++)
                change(CHANGE_ADD, "check", NULL, "{'name':'s%u','type':'tcp','target':'s%u:80'}", i, i);
        cluster_play(MINUTE);
        for (unsigned i = 0; i < STEADY; i++)
                set(i, FLAKY);
        assert_sent(18 * MINUTE, "");
}

/* The fourth message has left within the last minute. */
static void use_free_messages(void) {
        set(3, GASPING);
        assert_sent(2 * MINUTE, "ops: DOWN s3");
        set(3, FLAKY);
        assert_sent(MINUTE, "ops: RECOVERED s3");
        set(4, GASPING);
        assert_sent(2 * MINUTE, "ops: DOWN s4");
        g_assert_false(were_turns_announced());
        set(4, FLAKY);
        assert_sent(MINUTE, "ops: RECOVERED s4");
}

static void begin_turns(unsigned n_nodes) {
        begin_unstable(n_nodes);
        use_free_messages();
        g_assert_true(were_turns_announced());
}

static void add_sms(void) {
        change(CHANGE_ADD, "alert", NULL, "{'name':'sms','default':true,'after':'5m'," MAIL "}");
}

static void assert_death_is_told(void) {
        set(0, DEAD);
        assert_sent(155 * SEC, "ops: DOWN s0");
}

static void assert_on_card(Holds *holds, usec_t at) {
        g_autoptr(GPtrArray) notes = g_ptr_array_new();
        g_autoptr(GPtrArray) cards = cards_list(holds, notes, &(CardFilter){}, &(uint64_t){ 0 });
        const Card *card = cards->pdata[0];

        g_ptr_array_set_free_func(cards, card_free_item);
        g_assert_cmpstr(card->next_reason, ==, "awaits turn");
        g_assert_cmpuint(card->next_at, ==, at);
}

/* What a node shows from the cluster state alone. Returns the time left. */
static usec_t assert_shown(const char *name, NoticeEvent event) {
        const usec_t now = cluster_now().realtime;
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(cluster_value(), &rule_timing_default, /* master= */ NULL, now);
        _cleanup_(explanation_freep) Explanation *why = explanation_new();
        const Check *check = value_check(cluster_value(), name);
        HoldInfo status = ladder_recovery(holds, check);
        const LadderStep *step;

        why->ladder = ladder_new(holds, check);
        step = why->ladder->pdata[0];
        g_assert_cmpstr(step->next, ==, notice_event_to_string(event));
        g_assert_cmpstr(step->held, ==, "awaits turn");
        g_assert_true(event == NOTICE_RECOVERED || ladder_next(holds, check, &status));
        g_assert_cmpstr(status.reason, ==, "awaits turn");
        g_assert_cmpuint(status.until, ==, step->next_at);
        g_assert_false(status.only_hours);
        if (event == NOTICE_DOWN)
                assert_on_card(holds, step->next_at);
        return step->next_at - now;
}

/* ---- the rule ---- */

static void test_together(void) {
        usec_t left;

        begin_turns(1);
        set(0, GASPING);
        set(2, GASPING);
        assert_sent(4 * MINUTE, "");
        g_assert_cmpint(cluster_state("s2"), ==, CHECK_DOWN);
        set(1, GASPING);
        set(2, FLAKY);
        left = assert_shown("s0", NOTICE_DOWN);
        g_assert_cmpuint(left / MINUTE, ==, 10);
        assert_sent(left - SEC, "");
        assert_sent(8 * SEC, "ops: DOWN s0 DOWN s1");
        g_assert_false(were_turns_announced());

        set(0, FLAKY);
        assert_sent(2 * MINUTE, "");
        set(1, FLAKY);
        left = assert_shown("s0", NOTICE_RECOVERED);
        g_assert_cmpuint(left / MINUTE, ==, 8);
        assert_sent(left - SEC, "");
        assert_sent(8 * SEC, "ops: RECOVERED s0 RECOVERED s1");

        assert_sent(30 * MINUTE, "");
        use_free_messages();
        g_assert_true(were_turns_announced());
        cluster_end();
}

static void test_death(void) {
        unsigned n_probes;

        begin_turns(1);
        set(1, GASPING);
        assert_sent(3 * MINUTE, "");
        n_probes = sites[0].n_probes[0];
        set(0, DEAD);
        assert_sent(115 * SEC, "");
        assert_sent(40 * SEC, "ops: DOWN s0 DOWN s1");
        g_assert_cmpuint(sites[0].n_probes[0] - n_probes, <, 40);
        cluster_end();
}

static void test_steady_check(void) {
        begin_turns(1);
        set(0, GASPING);
        assert_sent(3 * MINUTE, "");
        set(STEADY, GASPING);
        assert_sent(95 * SEC, "ops: DOWN s5");
        set(STEADY, WORKS);
        assert_sent(40 * SEC, "ops: RECOVERED s5");
        cluster_end();
}

/* The UNSTABLE of s5 is stuck, so its DOWN is the first news. */
static void test_first_news(void) {
        begin_turns(1);
        add_sms();
        broken_alert = "ops";
        set(STEADY, FLAKY);
        assert_sent(6 * MINUTE, "");
        set(STEADY, GASPING);
        assert_sent(6 * MINUTE, "sms: DOWN s5");
        cluster_end();
}

static void test_marks_end_one_by_one(void) {
        begin_turns(1);
        set(1, GASPING);
        set(0, DEAD);
        assert_sent(155 * SEC, "ops: DOWN s0 DOWN s1");
        set(0, WORKS);
        set(1, WORKS);
        assert_sent(2 * MINUTE, "");
        change(CHANGE_EDIT, "check", "s0", "{'unstable':'off'}");
        assert_sent(9 * MINUTE, "ops: RECOVERED s0 RECOVERED s1");
        cluster_end();
}

/* ---- other alerts ---- */

static void test_later_level(void) {
        begin_turns(1);
        add_sms();
        set(1, GASPING);
        assert_sent(13 * MINUTE, "");
        assert_sent(3 * MINUTE, "ops: DOWN s1; sms: DOWN s1");
        assert_death_is_told();
        assert_sent(3 * MINUTE, "sms: DOWN s0");
        cluster_end();
}

static void add_webhook(const char *after) {
        change(CHANGE_ADD, "alert", NULL,
                        "{'name':'hook','default':true,'after':'%s','type':'webhook','url':'https://"
                        "hook.example.com/'}",
                        after);
}

static void test_webhook_as_later_level(void) {
        begin_turns(1);
        add_webhook("5m");
        set(0, GASPING);
        assert_sent(3 * MINUTE, "");
        assert_sent(155 * SEC, "ops: DOWN s0; hook: DOWN s0");
        cluster_end();
}

static void test_webhook_gets_each_event(void) {
        begin_turns(1);
        add_webhook("1m");
        for (unsigned i = 0; i < 3; i++) {
                g_autofree char *down = g_strdup_printf("hook: DOWN s%u", i),
                                *up = g_strdup_printf("hook: RECOVERED s%u", i);

                set(i, GASPING);
                assert_sent(2 * MINUTE, down);
                set(i, FLAKY);
                assert_sent(MINUTE, up);
        }
        cluster_end();
}

/* ---- nothing else hides a death ---- */

static void test_acknowledgement(void) {
        begin_turns(1);
        add_sms();
        assert_death_is_told();
        change(CHANGE_ACKNOWLEDGE, "", NULL, "{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + USEC_PER_DAY);
        cluster_play(20 * SEC);
        set(0, FLAKY);
        assert_sent(4 * MINUTE, "ops: RECOVERED s0");
        assert_death_is_told();
        assert_sent(3 * MINUTE, "sms: DOWN s0");
        cluster_end();
}

static void test_window(void) {
        begin_turns(1);
        set(0, GASPING);
        assert_sent(3 * MINUTE, "");
        change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'4m'}");
        set(0, DEAD);
        assert_sent(6 * MINUTE - 15 * SEC, "");
        assert_sent(20 * SEC, "ops: DOWN s0");
        cluster_end();
}

static void test_steady_check_behind(void) {
        begin_turns(1);
        add_sms();
        change(CHANGE_EDIT, "check", "s5", "{'depends_on':['s0']}");
        set(0, GASPING);
        set(STEADY, DEAD);
        assert_sent(95 * SEC, "ops: DOWN s0");
        assert_sent(4 * MINUTE, "sms: DOWN s0");
        cluster_end();
}

static void test_unstable_check_behind(void) {
        begin_turns(1);
        change(CHANGE_EDIT, "check", "s1", "{'depends_on':['s0']}");
        set(0, GASPING);
        set(1, GASPING);
        assert_sent(4 * MINUTE, "");
        set(1, DEAD);
        assert_sent(155 * SEC, "ops: DOWN s0");
        cluster_end();
}

static void set_hours(const char *alert, usec_t from) {
        const unsigned minute = (unsigned) (from % USEC_PER_DAY / MINUTE);

        change(CHANGE_EDIT, "alert", alert, "{'hours':'%02u:%02u UTC','hours_for':'1h'}", minute / 60,
                        minute % 60);
}

/* The shift ends while its DOWN waits. */
static void test_hours(void) {
        usec_t handover;

        begin_turns(1);
        add_sms();
        handover = cluster_now().realtime + 8 * MINUTE;
        set_hours("ops", handover - USEC_PER_HOUR);
        set_hours("sms", handover);
        set(0, GASPING);
        assert_sent(7 * MINUTE - SEC, "");
        assert_sent(70 * SEC, "sms: DOWN s0");
        cluster_end();
}

/* The second minute has rounds, although the next probe is far away. */
static void test_long_interval(void) {
        begin_unstable(1);
        change(CHANGE_EDIT, "check", "s0", "{'interval':'5m'}");
        assert_sent(45 * MINUTE, "");
        use_free_messages();
        set(0, DEAD);
        for (int i = 0; i < 360 && cluster_state("s0") != CHECK_DOWN; i++)
                cluster_play(SEC);
        assert_sent(MINUTE, "");
        assert_sent(25 * SEC, "ops: DOWN s0");
        cluster_end();
}

static void test_failing_mail_server(void) {
        begin_turns(1);
        add_sms();
        broken_alert = "ops";
        set(0, DEAD);
        assert_sent(335 * SEC, "sms: DOWN s0");
        broken_alert = NULL;
        assert_sent(6 * MINUTE, "ops: DOWN s0");
        cluster_end();
}

static void test_restart(void) {
        begin_turns(1);
        set(0, GASPING);
        assert_sent(3 * MINUTE, "");
        host_stop(0);
        host_start(0);
        assert_sent(MINUTE, "ops: DOWN s0");
        cluster_end();
}

static void test_three_nodes(void) {
        begin_turns(3);
        set(0, DEAD);
        assert_sent(115 * SEC, "");
        assert_sent(40 * SEC, "ops: DOWN s0");
        cluster_end();
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = intercept;
        g_test_add_func("/turns/together", test_together);
        g_test_add_func("/turns/death", test_death);
        g_test_add_func("/turns/steady-check", test_steady_check);
        g_test_add_func("/turns/first-news", test_first_news);
        g_test_add_func("/turns/marks-end-one-by-one", test_marks_end_one_by_one);
        g_test_add_func("/turns/later-level", test_later_level);
        g_test_add_func("/turns/webhook-as-later-level", test_webhook_as_later_level);
        g_test_add_func("/turns/webhook-gets-each-event", test_webhook_gets_each_event);
        g_test_add_func("/turns/acknowledgement", test_acknowledgement);
        g_test_add_func("/turns/window", test_window);
        g_test_add_func("/turns/steady-check-behind", test_steady_check_behind);
        g_test_add_func("/turns/unstable-check-behind", test_unstable_check_behind);
        g_test_add_func("/turns/hours", test_hours);
        g_test_add_func("/turns/long-interval", test_long_interval);
        g_test_add_func("/turns/failing-mail-server", test_failing_mail_server);
        g_test_add_func("/turns/restart", test_restart);
        g_test_add_func("/turns/three-nodes", test_three_nodes);
        return g_test_run();
}
