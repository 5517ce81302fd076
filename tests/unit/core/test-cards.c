/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cards after an earlier, lesser trouble, and what clients say of them: history/cards.h. */

#include "base/text.h"
#include "cluster.h"
#include "display/incident.h"
#include "model/beat.h"
#include "model/reason.h"
#include "wire/codec.h"

#define TRIFLE "logrotate.service: failed"
#define DATABASE "postgresql.service: failed"

static GPtrArray *cards;

static void report(const char *name, bool is_server, const char *failure) {
        const Beat beat = { .check_id = (char *) name,
                .at = cluster_now().realtime,
                .failed = text_is_set(failure),
                .lists_findings = is_server,
                .message = (char *) failure };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);
        g_autofree char *check = g_strdup_printf(
                        "{'id':'%s','name':'%s','type':'beat','every':'2h','grace':'1m'}", name, name);

        if (!value_check(cluster_value(), name))
                assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
        cluster_play(5 * SEC);
}

static void job(const char *name, const char *failure) {
        report(name, /* is_server= */ false, failure);
}

static void server(const char *name, const char *findings) {
        report(name, /* is_server= */ true, findings);
}

static void acknowledge(const char *name) {
        g_autofree char *body =
                        g_strdup_printf("{'checks':['%s'],'by':'root','until':%" G_GUINT64_FORMAT "}", name,
                                        cluster_now().realtime + USEC_PER_DAY);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, body));
}

static void begin(void) {
        cluster_begin(1);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'second','type':'smtp','default':true,'after':'15m','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['second@example.com']}"));
}

static void end(void) {
        g_clear_pointer(&cards, g_ptr_array_unref);
        cluster_end();
}

/* Reads all cards. */
static const Card *first_card(void) {
        Core *core = cluster.hosts[0].core;
        const Instant at = host_now(&cluster.hosts[0]);
        const KnowledgeNow now = { core_consensus(core), core_verdict(core), at.boottime, at.realtime };
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(cluster_value(), &rule_timing_default, /* master= */ NULL, at.realtime);
        uint64_t total;

        g_clear_pointer(&cards, g_ptr_array_unref);
        cards = cards_list(holds, /* open_notes= */ NULL, &(CardFilter){}, &total);
        g_ptr_array_set_free_func(cards, card_free_item);
        FOREACH (Card, card, cards)
                card_add_knowledge(card, &now);
        g_assert_cmpuint(cards->len, >, 0);
        return cards->pdata[0];
}

/* "cart login | db1" */
static void assert_cards(const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);

        (void) first_card();
        FOREACH (const Card, card, cards) {
                g_string_append(text, text->len > 0 ? "| " : "");
                FOREACH (const CardCheck, check, card->checks)
                        g_string_append_printf(text, "%s ", check->name);
        }
        g_assert_cmpstr(g_strchomp(text->str), ==, expected);
}

static void assert_findings(unsigned max, const char *expected) {
        g_auto(GStrv) lines = card_findings_lines(first_card()->checks, max);
        g_autofree char *text = g_strjoinv("\n", lines);

        g_assert_cmpstr(text, ==, expected);
}

static void assert_warning(const char *acknowledged, const char *expected) {
        g_autofree char *text = NULL;

        (void) first_card();
        text = cards_left_out_text(cards, (char *[]){ (char *) acknowledged, NULL });
        g_assert_cmpstr(text, ==, expected);
}

static void test_earlier_blip(void) {
        static const unsigned minutes[] = { 3, 9, 11 };

        for (size_t i = 0; i < G_N_ELEMENTS(minutes); i++) {
                begin();
                job("cart", "503");
                cluster_play(30 * SEC);
                job("cart", "");
                cluster_play(minutes[i] * MINUTE);
                job("cart", "503");
                job("login", "503");
                cluster_play(MINUTE);
                assert_cards("cart login");

                acknowledge("login");
                job("cart", "");
                job("login", "");
                cluster_play(20 * SEC);
                g_assert_cmpstr(first_card()->title, ==, "2 checks are up again");
                end();
        }
}

static bool is_slow;

static bool probe_slow_site(Host *host, const CoreEffect *effect) {
        const Observation slow = { .result = OBSERVATION_FAILED,
                .detail = "too slow: took 2s",
                .reason = &(Reason){ .kind = REASON_TOO_SLOW, .text = "too slow: took 2s" } };

        if (effect->kind != CORE_PROBE)
                return false;
        core_probed(host->core, host_now(host), effect->number,
                        is_slow ? observation_copy(&slow) : observation_new());
        return true;
}

/* Between the first good probe and UP, only the stored status says why the check is down. */
static void test_slow_site_is_never_called_down(void) {
        cluster_options.intercept = probe_slow_site;
        is_slow = true;
        begin();
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'shop','type':'http','target':'http://shop/','slower_than':'1s'}"));
        cluster_play(5 * MINUTE);
        g_assert_cmpint(cluster_state("shop"), ==, CHECK_DOWN);

        is_slow = false;
        for (unsigned i = 0; i < 300 && cluster_state("shop") == CHECK_DOWN; i++) {
                g_assert_cmpstr(first_card()->title, ==, "shop is too slow");
                cluster_play(SEC);
        }
        g_assert_cmpint(cluster_state("shop"), ==, CHECK_UP);
        end();
        cluster_options.intercept = NULL;
}

static void test_nothing_splits_a_card(void) {
        begin();
        job("cart", "503");
        job("login", "503");
        server("db1", TRIFLE);
        cluster_play(20 * MINUTE);
        job("cart", "");
        cluster_play(MINUTE);
        job("cart", "503");
        server("db1", DATABASE "; " TRIFLE);
        cluster_play(MINUTE);
        assert_cards("cart login db1");
        end();
}

static void test_database_behind_a_trifle(void) {
        begin();
        server("db1", TRIFLE);
        server("web1", TRIFLE);
        cluster_play(30 * MINUTE);
        acknowledge("db1");
        server("db1", DATABASE "; " TRIFLE);
        job("shop", "503");
        cluster_play(MINUTE);
        assert_cards("db1 shop | web1");
        assert_findings(9, "db1: " DATABASE "\ndb1: " TRIFLE " (acknowledged)");
        g_assert_cmpstrv(first_card()->notified, ((const char *[]){ "ops", NULL }));
        g_assert_cmpstr(first_card()->next_alert, ==, "second");

        server("db1", TRIFLE);
        assert_cards("shop | db1 web1");
        end();
}

static void test_silence_behind_a_trifle(void) {
        begin();
        server("db1", TRIFLE);
        cluster_play(30 * MINUTE);
        acknowledge("db1");
        cluster_play(92 * MINUTE);
        g_assert_cmpstr(first_card()->title, ==, "db1 is not reporting");
        g_assert_cmpstr(first_card()->next_alert, ==, "second");
        job("shop", "503");
        cluster_play(20 * SEC);
        assert_cards("db1 shop");
        assert_findings(1, "db1: not reporting\nand 1 more finding");
        end();
}

/* The second level knows of web1, but not of db1, whose trifle was acknowledged in time. */
static void test_next_for_an_alert_that_was_told(void) {
        begin();
        server("web1", TRIFLE);
        server("db1", TRIFLE);
        cluster_play(MINUTE);
        acknowledge("db1");
        server("db1", TRIFLE);
        cluster_play(60 * MINUTE);
        server("web1", TRIFLE);
        cluster_play(63 * MINUTE);
        g_assert_true(strv_has(first_card()->notified, "second"));
        g_assert_cmpstr(first_card()->next_alert, ==, "second");
        end();
}

static void test_thirteen_servers(void) {
        begin();
        for (unsigned i = 1; i <= 13; i++) {
                g_autofree char *name = g_strdup_printf("s%u", i);

                server(name, TRIFLE);
        }
        cluster_play(5 * MINUTE);
        server("s13", DATABASE "; " TRIFLE);
        g_assert_cmpstr(first_card()->title, ==, "13 servers have problems");
        assert_findings(9, "s13: " DATABASE "\ns1, s2, s3 and 10 more: " TRIFLE);
        end();
}

static void test_warning_of_other_cards(void) {
        begin();
        job("cart", "503");
        cluster_play(5 * MINUTE);
        job("login", "503");
        cluster_play(MINUTE);
        assert_cards("login | cart");
        assert_warning("login", "cart failed too, and is not acknowledged.");
        cluster_play(15 * MINUTE);
        assert_warning("login", NULL);
        end();
}

static void test_what_needs_a_person_is_not_cut_off(void) {
        begin();
        job("shop", "503");
        for (unsigned i = 0; i < CARDS_MAX; i++) {
                g_autofree char *name = g_strdup_printf("s%u", i);

                cluster_play(150 * SEC);
                server(name, TRIFLE);
                cluster_play(20 * SEC);
                acknowledge(name);
        }
        g_assert_cmpstr(first_card()->title, ==, "shop is down");
        g_assert_cmpuint(cards->len, ==, CARDS_MAX);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/cards/earlier-blip", test_earlier_blip);
        g_test_add_func("/cards/nothing-splits-a-card", test_nothing_splits_a_card);
        g_test_add_func("/cards/database-behind-a-trifle", test_database_behind_a_trifle);
        g_test_add_func("/cards/silence-behind-a-trifle", test_silence_behind_a_trifle);
        g_test_add_func("/cards/next-for-an-alert-that-was-told", test_next_for_an_alert_that_was_told);
        g_test_add_func("/cards/thirteen-servers", test_thirteen_servers);
        g_test_add_func("/cards/warning-of-other-cards", test_warning_of_other_cards);
        g_test_add_func("/cards/what-needs-a-person", test_what_needs_a_person_is_not_cut_off);
        g_test_add_func("/cards/slow-site-is-never-called-down", test_slow_site_is_never_called_down);
        return g_test_run();
}
