/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The requests of built-in presets, and the identity of an incident. */

#include "../core/cluster.h"
#include "base/limits.h"
#include "config/settings.h"
#include "fixture.h"
#include "wire/codec.h"
#include "wording/message.h"
#include "wording/opening.h"
#include "wording/request.h"
#include "wording/sample.h"
#include "wording/sms.h"

#define assert_has(text, part) g_assert_cmpstr(strstr(text, part) ? (part) : (text), ==, part)

static HttpRequest *request_of(const Alert *alert, const Message *message) {
        HttpRequest *request = NULL;

        g_assert_cmpint(http_request_new(alert, "+4930123456", message, &request, &(Diagnostic *){ NULL }),
                        ==, 0);
        return request;
}

static void assert_discord(const char *url, const char *expected) {
        _cleanup_(alert_freep) Alert *alert = alert_copy(&(Alert){ .type_name = "discord" });
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, NOTICE_DOWN, "n", WALL);
        _cleanup_(http_request_freep) HttpRequest *request = NULL;

        alert_set(alert, "url", url);
        request = request_of(alert, &(Message){ .notice = notice, .short_id = "1" });
        g_assert_cmpstr(request->url, ==, expected);
        g_assert_null(strstr(request->body, "\"nonce\""));
}

static void test_discord_waits(void) {
        assert_discord("https://h/1", "https://h/1?wait=true");
        assert_discord("https://h/1?wait=false&thread_id=2&", "https://h/1?thread_id=2&wait=true");
}

/* ---- the identity of an incident ---- */

/* The caller frees the result. */
static char *labels_of(const Alert *alert, const Message *message) {
        _cleanup_(http_request_freep) HttpRequest *request = request_of(alert, message);
        const char *start = strstr(request->body, "\"labels\"");

        return g_strndup(start, strcspn(start, "}"));
}

/* Plays until the alert "am" has got the event, and returns its labels. */
static char *play_until(NoticeEvent event) {
        g_ptr_array_set_size(cluster.mails, 0);
        cluster.hosts[0].probes_fail = cluster.hosts[1].probes_fail = event == NOTICE_DOWN;
        cluster_play(MINUTE);
        FOREACH (const Message, message, cluster.mails)
                if (g_str_equal(message->notice->alert_name, "am") &&
                                notice_first(message->notice)->event == event)
                        return labels_of(value_alert(cluster_value(), "am"), message);
        g_assert_not_reached();
}

static void begin_with_alertmanager(void) {
        cluster_begin(2);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'am','type':'alertmanager-api','default':true,'server':'http://am'}"));
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'shop','type':'http','target':'http://shop/','interval':'10s'}"));
}

static void test_labels_outlast_edits(void) {
        g_autofree char *fired = NULL, *resolved = NULL, *next = NULL;

        begin_with_alertmanager();
        fired = play_until(NOTICE_DOWN);
        assert_has(fired, "\"alertname\":\"shop\",\"instance\":\"http://shop/\",\"incident\":");
        assert_has(fired, "\"severity\":\"critical\"");
        assert_done(cluster_change(
                        CHANGE_EDIT, "check", "shop", "{'name':'store','target':'http://store/'}"));
        assert_done(cluster_change(CHANGE_EDIT, "alert", "am", "{'severity':'page'}"));
        resolved = play_until(NOTICE_RECOVERED);
        g_assert_cmpstr(resolved, ==, fired);

        next = play_until(NOTICE_DOWN);
        assert_has(next, "\"alertname\":\"store\",\"instance\":\"http://store/\"");
        assert_has(next, "\"severity\":\"page\"");
        cluster_end();
}

static char *labels_in(const Value *value, NoticeEvent event) {
        _cleanup_(message_freep) Message *message = NULL;
        unsigned flags;

        g_assert_cmpint(message_render(value, fixture_find(value, "am", event), &message, &flags, NULL), ==,
                        0);
        return labels_of(value_object(value, RECORD_ALERT, "am"), message);
}

static void test_certificate_is_a_warning(void) {
        _cleanup_(value_unrefp) Value *value = fixture_value(1, 1, 30 * SEC);
        g_autofree char *expiring = NULL, *down = NULL, *unwatched = NULL;

        fixture_put(&value, RECORD_ALERT,
                        alert_copy(&(Alert){ .id = "am",
                                        .name = "am",
                                        .type_name = "alertmanager-api",
                                        .preset = (char *) preset_built_in("alertmanager-api"),
                                        .is_default = true,
                                        .per_incident = true }));
        fixture_put(&value, RECORD_CERTIFICATE,
                        certificate_copy(&(Certificate){
                                        .check_id = CHECK, .expires = WALL + USEC_PER_DAY }));
        fixture_notify(&value, WALL);
        fixture_flip(&value, CHECK_DOWN, WALL + SEC);
        fixture_delete(&value, RECORD_CERTIFICATE, CHECK);
        fixture_notify(&value, WALL + MINUTE);

        expiring = labels_in(value, NOTICE_EXPIRING);
        down = labels_in(value, NOTICE_DOWN);
        unwatched = labels_in(value, NOTICE_CLOSED);
        assert_has(expiring, "\"severity\":\"warning\"");
        assert_has(down, "\"severity\":\"critical\"");
        g_assert_cmpstr(unwatched, ==, expiring);
}

static void test_opening_is_small(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_EXEC, NOTICE_EXPIRING, "n", WALL);
        _cleanup_(alert_freep) Alert *alert = alert_new();
        _cleanup_(opening_freep) Opening *opening = NULL;
        g_autofree char *quotes = g_strnfill(NAME_MAX_BYTES, '"'), *json = NULL;
        Check *check = notice_first(notice)->transition->check;

        g_free(check->name);
        g_free(check->target);
        check->name = g_strdup(quotes);
        check->target = g_strnfill(TARGET_MAX_BYTES, '\\');
        alert_put_setting(alert, "severity",
                        &(Setting){ .name = "severity", .value = quotes, .is_public = true });
        opening = opening_of(alert, notice_first(notice));
        json = codec_encode_text(&opening_type, opening);
        g_assert_cmpuint(strlen(json), <=, 384);
}

/* ---- SMS ---- */

static void assert_sms(const char *text, size_t max, const char *expected) {
        const char *cut = strstr(text, ": …");
        g_autofree char *sms = sms_shorten(text, cut ? cut + strlen(": …") : NULL, max);

        g_assert_cmpstr(sms, ==, expected);
}

static void test_sms(void) {
        assert_sms("12345678", 8, "12345678");
        assert_sms("a: the job failed: …copied [ä] disk full", 31, "a: the job failed: ...disk full");
        assert_sms("a: the job failed: …disk full", 10, "a: the ...");
        assert_sms("123456789", 8, "12345...");
        assert_sms("cut…", 8, "cut...");
        assert_sms("[1234]", 8, "[1234]");
        assert_sms("[1234]5", 8, "[123...");
        assert_sms("1234€678", 8, "1234...");
        assert_sms("1234😀678", 8, "1234...");
        assert_sms("123", 2, "..");
}

static void test_default_texts_fit_the_sms_alphabet(void) {
        for (NoticeEvent event = 0; event < _NOTICE_EVENT_MAX; event++) {
                _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, event, "n", WALL);
                _cleanup_(http_request_freep) HttpRequest *request =
                                request_of(&(Alert){ .type_name = "seven" }, &(Message){ .notice = notice });

                g_assert_true(g_str_is_ascii(request->body) && !strchr(request->body, '`'));
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/alerts/corrections/discord-waits", test_discord_waits);
        g_test_add_func("/alerts/corrections/labels-outlast-edits", test_labels_outlast_edits);
        g_test_add_func("/alerts/corrections/certificate-is-a-warning", test_certificate_is_a_warning);
        g_test_add_func("/alerts/corrections/opening-is-small", test_opening_is_small);
        g_test_add_func("/alerts/corrections/sms", test_sms);
        g_test_add_func("/alerts/corrections/default-texts-fit-the-sms-alphabet",
                        test_default_texts_fit_the_sms_alphabet);
        return g_test_run();
}
