/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../alerts/fixture.h"

#include <json-glib/json-glib.h>

#include "base/limits.h"
#include "former/reasons.h"
#include "model/item-note.h"
#include "wire/codec.h"
#include "wording/message.h"
#include "wording/request.h"
#include "wording/sample.h"
#include "wording/template-rules.h"
#include "wording/time-text.h"

#define AT_WALL "2026-05-12 15:01:32 UTC"
#define WHY "for details, run: quctl why "

static Value *value;
static unsigned flags;

static void start(void) {
        value = fixture_value(3, 1, 30 * SEC);
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x.example", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        fixture_commit_status(&value, CHECK, CHECK_UP, 3);
}

static void finish(void) {
        value = value_unref(value);
}

/* The check as `kind`, then DOWN. */
static void go_down(CheckKind kind, const char *name, const char *target, const char *detail) {
        _cleanup_(transition_freep) Transition *transition = NULL;
        Check *check = check_copy(value_object(value, RECORD_CHECK, CHECK));

        g_free(check->name);
        g_free(check->target);
        check->type = kind;
        check->name = g_strdup(name);
        check->target = g_strdup(target);
        if (kind == CHECK_HTTP) {
                check->expect_status = g_strdup("204");
                check->body_match = g_strdup("all is well");
        }
        fixture_put(&value, RECORD_CHECK, check);
        transition = fixture_transition(value, CHECK, CHECK_DOWN, WALL);
        g_free(transition->detail);
        transition->detail = g_strdup(detail);
        fixture_apply(&value, fixture_decide(value, transition));
}

static Message *render(const char *alert_id, NoticeEvent event) {
        Message *message = NULL;

        g_assert_cmpint(message_render(value, fixture_find(value, alert_id, event), &message, &flags, NULL),
                        ==, 0);
        return message;
}

static void test_http(void) {
        _cleanup_(message_freep) Message *message = NULL;

        start();
        go_down(CHECK_HTTP, "homepage", "https://joe:secret@example.com/x",
                        "status 503 Service Unavailable");
        message = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(message->subject, ==, "DOWN homepage");
        g_assert_cmpstr(message->body, ==,
                        "status 503 Service Unavailable\nhttps://***@example.com/x\nseen by 2 of 3 nodes "
                        "that monitor it\n"
                        "\ndown since " AT_WALL "\n" WHY "homepage\n");
        g_assert_cmpuint(message->date, ==, WALL);
        g_assert_cmpuint(flags, ==, 0);
        finish();
}

static void test_tcp_and_icmp(void) {
        _cleanup_(message_freep) Message *tcp = NULL, *icmp = NULL;

        start();
        go_down(CHECK_TCP, "db", "db.example:5432", "connection refused");
        tcp = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(tcp->subject, ==, "DOWN db");
        g_assert_cmpstr(tcp->body, ==,
                        "connection refused\ndb.example:5432\nseen by 2 of 3 nodes that monitor it\n"
                        "\ndown since " AT_WALL "\n" WHY "db\n");
        finish();

        start();
        go_down(CHECK_ICMP, "gateway", "192.0.2.1", "");
        icmp = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(icmp->subject, ==, "DOWN gateway");
        g_assert_cmpstr(icmp->body, ==,
                        "192.0.2.1\nseen by 2 of 3 nodes that monitor it\n\ndown since " AT_WALL "\n" WHY
                        "gateway\n");
        finish();
}

static Message *mail_of(const Notice *notice, const char *body_template) {
        return message_make(ALERT_SMTP, notice, NULL, NULL, body_template, &flags, NULL);
}

static void assert_mail(const Notice *notice, const char *subject, const char *body) {
        _cleanup_(message_freep) Message *message = mail_of(notice, NULL);

        g_assert_cmpstr(message->subject, ==, subject);
        g_assert_cmpstr(message->body, ==, body);
}

static void test_recovered_and_up(void) {
        _cleanup_(notice_freep) Notice *recovered = sample_event(CHECK_TCP, NOTICE_RECOVERED, "n", WALL);
        _cleanup_(notice_freep) Notice *up = sample_event(CHECK_TCP, NOTICE_UP, "n", WALL);

        assert_mail(recovered, "RECOVERED database",
                        "was down for 12 min\ndb.example.com:5432\n\nup since " AT_WALL "\n" WHY
                        "database\n");
        assert_mail(up, "UP database",
                        "it is up; monitoring of this check has begun\ndb.example.com:5432\n\nup "
                        "since " AT_WALL "\n" WHY "database\n");
}

static void test_gathered_line_keeps_the_end_of_a_log(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_RECOVERED, "n", WALL);
        Transition *failure = notice_add_item(
                        notice, NOTICE_DOWN, sample_transition(CHECK_BEAT, NOTICE_DOWN, "n", WALL))
                                              ->transition;
        _cleanup_(message_freep) Message *message = NULL;

        g_free(failure->check->name);
        failure->check->name = g_strdup("the nightly backup of the database");
        g_free(failure->detail);
        failure->detail = g_strdup_printf("the job failed: …%0153d no space left", 0);
        former_reasons_read(&notice_type, notice);
        message = mail_of(notice, NULL);
        g_assert_nonnull(strstr(message->body, "the job failed: …00"));
        g_assert_nonnull(strstr(message->body, "00 no space left ("));
}

static void test_a_mail_names_every_check(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_RECOVERED, "n", WALL);
        _cleanup_(message_freep) Message *message = NULL;
        g_auto(GStrv) lines = NULL;

        for (unsigned i = 0; i < 1000; i++) {
                Check *check = notice_add_item(
                                notice, NOTICE_DOWN, sample_transition(CHECK_ICMP, NOTICE_DOWN, "n", WALL))
                                               ->transition->check;

                g_free(check->name);
                check->name = g_strdup_printf("host-%u", i);
        }
        message = mail_of(notice, "{{.Title}} of {{.Count}}\n");
        lines = g_strsplit(message->body, "\n", -1);
        g_assert_cmpstr(message->subject, ==, "DOWN host-0 and 999 more, RECOVERED database");
        g_assert_cmpuint(g_strv_length(lines), ==, 1001);
        g_assert_cmpstr(lines[19], ==, "DOWN host-19 of 1001");
        g_assert_cmpstr(lines[20], ==,
                        "DOWN host-20: no reply (down since " AT_WALL ")"); /* the template runs 20 times */
        g_assert_cmpstr(lines[1000], ==, "RECOVERED database: was down for 12 min (up since " AT_WALL ")");
}

static void test_cannot_probe_is_not_counted_as_down(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_DOWN, "n", WALL);
        _cleanup_(message_freep) Message *message = NULL;

        (void) notice_add_item(
                        notice, NOTICE_CANNOT_PROBE, sample_transition(CHECK_HTTP, NOTICE_DOWN, "n", WALL));
        message = mail_of(notice, NULL);
        g_assert_cmpstr(message->subject, ==, "DOWN database, CANNOT PROBE homepage");
}

static NoticeItem *add_event(Notice *notice, NoticeEvent event, const char *name, const char *thread) {
        NoticeItem *item = notice_add_item(notice, event, sample_transition(CHECK_TCP, event, "n", WALL));

        g_free(item->transition->check->name);
        item->transition->check->name = g_strdup(name);
        item->thread = g_strdup(thread);
        return item;
}

static void test_each_verb_counts_its_own(void) {
        _cleanup_(notice_freep) Notice *notice = notice_copy(&(Notice){ .id = "n" });
        _cleanup_(message_freep) Message *ends = NULL, *all = NULL;

        (void) add_event(notice, NOTICE_UP, "new", NULL);
        (void) add_event(notice, NOTICE_CLOSED, "typo", "first");
        (void) add_event(notice, NOTICE_RECOVERED, "web", "second");
        (void) add_event(notice, NOTICE_RECOVERED, "shop", "second");
        ends = mail_of(notice, NULL);
        g_assert_cmpstr(ends->subject, ==, "RECOVERED web, shop, UNWATCHED typo, UP new");
        g_assert_cmpuint(g_strv_length(ends->replies_to), ==, 2);

        (void) add_event(notice, NOTICE_ALERT_FAILING, "chat", NULL);
        (void) add_event(notice, NOTICE_DOWN, "db", NULL);
        all = mail_of(notice, NULL);
        g_assert_true(g_str_has_prefix(all->subject, "DOWN db, ALERT FAILING chat, RECOVERED web, shop"));
        g_assert_null(all->replies_to);
}

static void assert_says(const Notice *notice, const char *words) {
        _cleanup_(message_freep) Message *message = mail_of(notice, NULL);

        g_assert_cmpstr(strstr(message->body, words) ? words : message->body, ==, words);
}

static void test_down_again(void) {
        _cleanup_(notice_freep) Notice *notice = notice_copy(&(Notice){ .id = "n" });
        NoticeItem *item = add_event(notice, NOTICE_DOWN, "-it's $(db)", NULL);

        item->since = WALL - USEC_PER_DAY;
        item->changed = WALL - 3 * USEC_PER_MINUTE;
        item->outages = 4;
        item_note_add(item, NOTED_AGAIN);
        item_note_add(item, NOTED_MAINTENANCE);
        assert_says(notice, "\ndown for 3 min; 4 outages since 2026-05-11 15:01 UTC (it was down "
                            "during or shortly after maintenance)\n"
                            "\ndown since 2026-05-12 14:58:32 UTC\n" WHY "-- '-it'\\''s $(db)'\n");

        item->down = 3 * USEC_PER_HOUR + 59 * USEC_PER_SEC;
        assert_says(notice, "\ndown for 3 min; 4 outages since 2026-05-11 15:01 UTC (it was down "
                            "during or shortly after maintenance)\n"
                            "a recovery message follows once it has been up for 10 min\n");
        item->event = NOTICE_RECOVERED;
        assert_says(notice, "was down for 3 h 59 s in 4 outages\n");
}

/* These were pending at the upgrade from the second release. */
static void test_older_notices(void) {
        static const char stored[] =
                        "{'id':'n','alert_id':'ops','items':[{'event':'UNWATCHED','since':1000000,"
                        "'transition':{'check':{'name':'a','type':'tcp'},'from':'down','when':61000000}},"
                        "{'event':'RECOVERED','since':1000000,"
                        "'transition':{'check':{'name':'b','type':'tcp'},'when':31000000}}]}";
        g_autofree char *json = g_strdelimit(g_strdup(stored), "'", '"'), *error = NULL;
        _cleanup_(notice_freep) Notice *bundle = NULL,
                                       *down = sample_event(CHECK_TCP, NOTICE_DOWN, "n", WALL);
        NoticeItem *item = down->items->pdata[0];

        (void) codec_decode(&notice_type, json, strlen(json), (void **) &bundle, &error);
        g_assert_cmpstr(error, ==, NULL);
        assert_says(bundle, "RECOVERED b: was down for 30 s (up since ");
        assert_says(bundle, "UNWATCHED a: was down for 60 s before the check was disabled");

        item->transition->not_ok = 2;
        item->since = WALL - 5 * USEC_PER_MINUTE;
        item->note = g_strdup("again");
        assert_says(down, "\nseen by 2 of 3 nodes that monitor it\ndown for 5 min (again)\n");
}

static void test_time_without_a_master(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_DOWN, "n", WALL);
        NoticeItem *item = notice->items->pdata[0];
        g_autofree char *today = NULL, *observed = NULL;

        item->since = WALL - 5 * USEC_PER_MINUTE;
        item->unwatched = unwatched_new();
        *item->unwatched = (Unwatched){ WALL - USEC_PER_MINUTE, WALL, USEC_PER_MINUTE };
        today = unwatched_text(item, NULL);
        g_assert_true(g_str_has_prefix(today, "not observed from "));
        observed = downtime_text(item);
        g_assert_cmpstr(observed, ==, "4 min or more");
}

static void test_unwatched_and_collapsed(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_CLOSED, "n", WALL);

        ((NoticeItem *) notice->items->pdata[0])->collapsed = 4;
        assert_mail(notice, "UNWATCHED database",
                        "may still be down; was down for 12 min before the check was disabled, removed or "
                        "changed\n"
                        "db.example.com:5432\nno recovery message will follow\n"
                        "4 more outages while this alert was failing\n\nat " AT_WALL "\n");
}

static void test_the_same_bytes_at_every_try(void) {
        _cleanup_(message_freep) Message *first = NULL, *again = NULL, *other = NULL;

        start();
        go_down(CHECK_HTTP, "homepage", "https://example.com/", "timeout");
        first = render("ops", NOTICE_DOWN);
        other = render("oncall", NOTICE_DOWN);
        /* attempts and other changes of the value leave no trace */
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x.example,z@x.example", false));
        (void) fixture_outcome(&value, fixture_find(value, "ops", NOTICE_DOWN), "a@x.example", ATTEMPT_RETRY,
                        WALL + SEC);
        again = render("ops", NOTICE_DOWN);
        g_assert_true(message_equal(first, again));
        g_assert_cmpstr(first->message_id, !=, other->message_id);
        finish();
}

static void set_private_url(const char *url) {
        ClusterMeta *meta = cluster_meta_copy(value_meta(value));

        g_free(meta->private_url);
        meta->private_url = g_strdup(url);
        fixture_put(&value, RECORD_META, meta);
}

static void test_link_keeps_its_bytes(void) {
        _cleanup_(message_freep) Message *first = NULL, *again = NULL, *chat = NULL;

        start();
        set_private_url("https://example.org/private");
        go_down(CHECK_HTTP, "homepage", "https://example.com/", "timeout");
        first = render("ops", NOTICE_DOWN);
        chat = render("oncall", NOTICE_DOWN);
        g_assert_true(g_str_has_suffix(first->body, "\nhttps://example.org/private/check/" CHECK "\n"));
        g_assert_true(g_str_has_suffix(chat->body, "\nhttps://example.org/private/check/" CHECK));
        set_private_url("https://example.net/");
        again = render("ops", NOTICE_DOWN);
        g_assert_true(message_equal(first, again));
        finish();
}

static void test_link_to_cockpit(void) {
        static const char *const cases[][2] = {
                { "https://a:9090", "\nhttps://a:9090/quptime#/check/" CHECK "\n" },
                { "https://a/admin/quptime/", "\nhttps://a/admin/quptime#/check/" CHECK "\n" },
                { "https://quptime/", "\nhttps://quptime/quptime#/check/" CHECK "\n" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(message_freep) Message *message = NULL;
                ClusterMeta *meta;

                start();
                set_private_url("https://example.org/private");
                meta = cluster_meta_copy(value_meta(value));
                meta->cockpit_url = g_strdup(cases[i][0]);
                fixture_put(&value, RECORD_META, meta);
                go_down(CHECK_HTTP, "homepage", "https://example.com/", "timeout");
                message = render("ops", NOTICE_DOWN);
                g_assert_true(g_str_has_suffix(message->body, cases[i][1]));
                finish();
        }
}

static void test_link(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_TCP, NOTICE_DOWN, "n", WALL);
        _cleanup_(message_freep) Message *own = NULL, *several = NULL, *in_cockpit = NULL;
        Check *check = notice_first(notice)->transition->check;

        notice->private_url = g_strdup("https://example.org/");
        g_free(check->id);
        check->id = g_strdup("a/b <c>");
        own = mail_of(notice, "see {{.Link}}.");
        g_assert_cmpstr(own->body, ==, "see https://example.org/check/a%2Fb%20%3Cc%3E.");
        (void) add_event(notice, NOTICE_DOWN, "web", NULL);
        several = mail_of(notice, NULL);
        g_assert_true(g_str_has_suffix(several->body, "\nhttps://example.org/\n"));
        g_assert_null(strstr(several->body, WHY));

        g_free(notice->private_url);
        notice->private_url = g_strdup("https://a/quptime#/");
        in_cockpit = mail_of(notice, NULL);
        g_assert_true(g_str_has_suffix(
                        in_cockpit->body, "\nhttps://a/quptime#/checks?incident=a%2Fb%20%3Cc%3E\n"));
}

static void test_the_message_id(void) {
        _cleanup_(message_freep) Message *message = NULL, *nowhere = NULL;

        start();
        go_down(CHECK_TCP, "db", "db.example:5432", "x");
        message = render("ops", NOTICE_DOWN);
        g_assert_true(g_str_has_suffix(message->message_id, ".quptime@" FIXTURE_CLUSTER_ID));
        g_assert_cmpint(strspn(message->message_id, "0123456789abcdef"), ==, 32);
        g_assert_cmpstr(message->notice_id, ==, fixture_find(value, "ops", NOTICE_DOWN)->id);
        fixture_put(&value, RECORD_META, cluster_meta_new());
        nowhere = render("ops", NOTICE_DOWN);
        g_assert_true(g_str_has_suffix(nowhere->message_id, ".quptime@invalid"));
        finish();
}

static void test_nothing_breaks_out_of_a_line(void) {
        _cleanup_(message_freep) Message *message = NULL;

        start();
        go_down(CHECK_TCP, "evil\r\nBcc: x@y", "a:1\nb", "words\r\nWhen: never\x1b[31m");
        message = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(message->subject, ==, "DOWN evil  Bcc: x@y");
        g_assert_nonnull(strstr(message->body, "words  When: never [31m\na:1 b\n"));
        g_assert_null(strchr(message->body, '\r'));
        message = message_free(message);
        finish();

        start(); /* NEL, LINE SEPARATOR, RIGHT-TO-LEFT OVERRIDE, CSI */
        go_down(CHECK_TCP,
                        "a\xc2\x85"
                        "b\u2028c",
                        "d\u202ee:1",
                        "\xc2\x9b"
                        "2J");
        message = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(message->subject, ==, "DOWN a  b   c");
        g_assert_nonnull(strstr(message->body, "  2J\nd   e:1\n"));
        finish();
}

static void test_a_long_target_is_cut(void) {
        _cleanup_(message_freep) Message *message = NULL;
        g_autofree char *path = g_strnfill(1900, 'p');
        g_autofree char *target = g_strconcat("https://example.com/", path, NULL);

        start();
        go_down(CHECK_HTTP, "long", target, "x");
        message = render("ops", NOTICE_DOWN);
        g_assert_cmpint(g_utf8_strlen(message->body, -1), <, 320);
        g_assert_nonnull(strstr(message->body, "ppp…\n"));
        finish();
}

/* Discord */

/* The body of the request to Discord; valid until the next call. */
static const char *content_of(const Message *message) {
        static HttpRequest *request;

        request = http_request_free(request);
        g_assert_cmpint(http_request_new(&(Alert){ .type_name = "discord" }, "", message, &request,
                                        &(Diagnostic *){ NULL }),
                        ==, 0);
        return request->body;
}

static JsonObject *parse(const Message *message, JsonNode **ret_root) {
        *ret_root = json_from_string(content_of(message), NULL);
        g_assert_nonnull(*ret_root);
        return json_node_get_object(*ret_root);
}

static void test_discord(void) {
        _cleanup_(message_freep) Message *message = NULL;
        g_autoptr(JsonNode) root = NULL;
        g_autofree char *expected = NULL;
        JsonObject *object, *mentions;

        start();
        go_down(CHECK_HTTP, "homepage", "https://joe:secret@example.com/", "status 503 Service Unavailable");
        message = render("oncall", NOTICE_DOWN);
        object = parse(message, &root);
        expected = g_strdup_printf(
                        "🔴 DOWN homepage\nstatus 503 Service Unavailable\nhttps://***@example.com/\n"
                        "seen by 2 of 3 nodes that monitor it\ndown since " AT_WALL "\n" WHY
                        "homepage\n-# notice %s",
                        message->short_id);
        g_assert_cmpstr(json_object_get_string_member(object, "content"), ==, expected);
        mentions = json_object_get_object_member(object, "allowed_mentions");
        g_assert_cmpuint(json_array_get_length(json_object_get_array_member(mentions, "parse")), ==, 0);
        g_assert_cmpuint(json_object_get_size(object), ==, 3);
        g_assert_cmpint(json_object_get_int_member(object, "flags"), ==, 4);
        g_assert_null(strstr(content_of(message), "secret"));
        finish();
}

static void test_discord_neutralises_data(void) {
        _cleanup_(message_freep) Message *message = NULL;

        start();
        go_down(CHECK_HTTP, "**x** @everyone <@1> `c` [a](b) \\", "https://example.com/`@here`",
                        "`@everyone` <@&5> ```\nfence");
        message = render("oncall", NOTICE_DOWN);
        g_assert_nonnull(strstr(content_of(message),
                        "\\\\*\\\\*x\\\\*\\\\* @\u200beveryone <@\u200b1> \\\\`c\\\\` [a]\u200b(b)"));
        g_assert_nonnull(strstr(content_of(message), "https://example.com/%60%40here%60"));
        g_assert_nonnull(strstr(
                        content_of(message), "\\\\`@\u200beveryone\\\\` <@\u200b&5> \\\\`\\\\`\\\\` fence"));
        finish();
}

/* tests and templates */

static void test_the_test_message(void) {
        _cleanup_(notice_freep) Notice *mail = NULL, *webhook = NULL;
        _cleanup_(message_freep) Message *message = NULL, *posted = NULL;

        start();
        mail = alerts_test_notice(value, value_alert(value, "ops"), "uuid-1", "node-1", 3, WALL);
        g_assert_cmpint(message_render(value, mail, &message, &flags, NULL), ==, 0);
        g_assert_cmpstr(message->subject, ==, "TEST quptime alert ops-name");
        g_assert_cmpstr(message->body, ==,
                        "only a test, nothing is down\nnotifications through the alert ops-name reach you; "
                        "sent by "
                        "node-1\n\nat " AT_WALL "\n");
        webhook = alerts_test_notice(value, value_alert(value, "oncall"), "uuid-2", "node-1", 3, WALL);
        g_assert_cmpint(message_render(value, webhook, &posted, &flags, NULL), ==, 0);
        g_assert_nonnull(strstr(content_of(posted), "only a test"));
        g_assert_cmpstr(message->message_id, !=, posted->message_id);
        finish();
}

/* The alert with templates of its own, and a DOWN rendered with it. */
static Message *go_down_with(Alert *alert, const char *subject, const char *body, GPtrArray *faults) {
        g_autofree char *id = g_strdup(alert->id);
        Message *message = NULL;

        start();
        alert->subject_template = g_strdup(subject);
        alert->body_template = g_strdup(body);
        fixture_put(&value, RECORD_ALERT, alert);
        go_down(CHECK_TCP, "db", "db.example:5432", "x @here <@1>");
        g_assert_cmpint(message_render(value, fixture_find(value, id, NOTICE_DOWN), &message, &flags,
                                        faults),
                        ==, 0);
        finish();
        return message;
}

static void test_discord_is_cut_on_a_code_point(void) {
        _cleanup_(message_freep) Message *message =
                        go_down_with(fixture_discord("oncall", true), NULL, "{{range 1500}}😀{{end}}", NULL);
        g_autoptr(JsonNode) root = NULL;
        const char *content = json_object_get_string_member(parse(message, &root), "content");

        g_assert_cmpint(g_utf8_strlen(content, -1), ==, 1000);
        g_assert_true(g_str_has_suffix(content, "😀…"));
}

static void test_own_templates(void) {
        _cleanup_(message_freep) Message *message = NULL;

        message = go_down_with(fixture_smtp("ops", "a@x.example", true),
                        "[{{.Verb}}] {{.Check.Name}}\r\n{{.From}}\n{{.To}}\n\n",
                        "{{.Snapshot.OKCount}}+{{.Snapshot.NotOK}}={{.Snapshot.Reports}} {{.NodeID}} "
                        "{{.When}}\n"
                        "{{.Check.Interval}} {{.Check.Timeout}} {{.Check.Type}} {{.VerbLower}}\n",
                        NULL);
        g_assert_cmpuint(flags, ==, 0);
        g_assert_cmpstr(message->subject, ==, "[DOWN] db up down");
        g_assert_cmpstr(message->body, ==, "1+2=3 node-0 2026-05-12T15:01:32Z\n30s 10s tcp down\n");
}

static void test_a_subject_is_one_clean_line(void) {
        _cleanup_(message_freep) Message *message = NULL;

        message = go_down_with(fixture_smtp("ops", "a@x.example", true), "a\x1b\n\nBcc: b{{\"\\xff\\r\"}}",
                        "{{\"\\x00\\xff\"}}", NULL);
        g_assert_cmpstr(message->subject, ==, "a   Bcc: b\ufffd");
        g_assert_cmpstr(message->body, ==, "\ufffd\ufffd");
}

static void test_one_field_falls_back(void) {
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        _cleanup_(message_freep) Message *message = NULL;
        const Diagnostic *fault;

        message = go_down_with(fixture_smtp("ops", "a@x.example", true), "{{.Verb}}!", "\n  {{.Check.Nope}}",
                        faults);
        g_assert_cmpuint(flags, ==, MESSAGE_BODY_FELL_BACK);
        g_assert_cmpstr(message->subject, ==, "DOWN!");
        g_assert_true(g_str_has_prefix(message->body, "x @here <@1>\ndb.example:5432\n"));
        g_assert_cmpuint(faults->len, ==, 1);
        fault = g_ptr_array_index(faults, 0);
        g_assert_cmpstr(fault->field, ==, "body_template");
        g_assert_cmpuint(fault->line, ==, 2);
        g_assert_cmpuint(fault->column, ==, 5);
        g_assert_cmpstr(fault->text, ==,
                        "can't evaluate field Nope in type *config.Check\n"
                        "      {{.Check.Nope}}\n"
                        "        ^~~~~~~~~~~");
}

static void test_templates_that_do_not_end(void) {
        _cleanup_(message_freep) Message *message = NULL;

        message = go_down_with(fixture_smtp("ops", "a@x.example", true),
                        "{{define \"t\"}}{{template \"t\"}}{{end}}{{template \"t\"}}",
                        "{{range 1000000}}0123456789{{end}}", NULL);
        g_assert_cmpuint(flags, ==, MESSAGE_SUBJECT_FELL_BACK | MESSAGE_BODY_FELL_BACK);
        g_assert_true(g_str_has_prefix(message->subject, "DOWN db"));
}

static void assert_mentions(const Message *message, const char *content, const char *mentions) {
        g_autoptr(JsonNode) root = NULL;
        JsonObject *object = parse(message, &root);
        g_autofree char *allowed = json_to_string(json_object_get_member(object, "allowed_mentions"), FALSE);

        g_assert_cmpstr(json_object_get_string_member(object, "content"), ==, content);
        g_assert_cmpstr(allowed, ==, mentions);
}

static void test_discord_as_written(void) {
        _cleanup_(message_freep) Message *plain = NULL, *literal = NULL, *other = NULL, *empty = NULL;

        plain = go_down_with(fixture_discord("oncall", true), "unused",
                        "**{{.Check.Name}}** {{.Snapshot.Detail}}\n", NULL);
        g_assert_cmpuint(flags, ==, 0);
        assert_mentions(plain, "**db** x @\u200bhere <@\u200b1>\n", "{\"parse\":[]}");

        literal = go_down_with(fixture_discord("oncall", true), NULL,
                        "@everyone <@!12><@&34>{{if eq .Verb \"UP\"}}<@56>{{end}} {{.Snapshot.Detail}}",
                        NULL);
        assert_mentions(literal, "@everyone <@!12><@&34> x @\u200bhere <@\u200b1>",
                        "{\"parse\":[\"everyone\"],\"users\":[\"12\"],\"roles\":[\"34\"]}");

        other = go_down_with(fixture_discord("oncall", true), NULL,
                        "<@7> <@{{.Snapshot.Reports}}> @{{\"everyone\"}} {{.Snapshot.Detail}}", NULL);
        assert_mentions(other, "<@7> <@3> @everyone x @\u200bhere <@\u200b1>",
                        "{\"parse\":[],\"users\":[\"7\"]}");

        empty = go_down_with(fixture_discord("oncall", true), NULL, "{{if false}}x{{end}} \n", NULL);
        g_assert_cmpuint(flags, ==, MESSAGE_BODY_FELL_BACK);
        g_assert_nonnull(strstr(empty->body, "DOWN db"));
}

static void test_a_test_uses_the_templates(void) {
        _cleanup_(notice_freep) Notice *test = NULL;
        _cleanup_(message_freep) Message *message = NULL;
        Alert *alert = fixture_smtp("ops", "a@x.example", true);

        start();
        alert->subject_template = g_strdup("{{.Check.Name}} going {{.Verb}}");
        alert->body_template = g_strdup("{{.Nope}}");
        fixture_put(&value, RECORD_ALERT, alert);
        test = alerts_test_notice(value, value_alert(value, "ops"), "uuid", "node-1", 3, WALL);
        g_assert_cmpint(message_render(value, test, &message, &flags, NULL), ==, 0);
        g_assert_cmpuint(flags, ==, MESSAGE_BODY_FELL_BACK);
        g_assert_cmpstr(message->subject, ==, "homepage going DOWN");
        g_assert_true(g_str_has_prefix(message->body, "only a test"));
        finish();
}

/* An edit of the alert does not reach back to what it owes. */
static void test_the_template_of_the_transition(void) {
        _cleanup_(message_freep) Message *message = NULL;
        Alert *alert = fixture_smtp("ops", "a@x.example", true);

        start();
        alert->subject_template = g_strdup("before {{.Verb}}");
        fixture_put(&value, RECORD_ALERT, alert);
        go_down(CHECK_TCP, "db", "db.example:5432", "x");
        alert = fixture_smtp("ops", "a@x.example", true);
        alert->subject_template = g_strdup("after");
        fixture_put(&value, RECORD_ALERT, alert);
        message = render("ops", NOTICE_DOWN);
        g_assert_cmpstr(message->subject, ==, "before DOWN");
        finish();
}

/* ---- refused when added ---- */

static int check_alert(const char *body, const Alert *before, char **ret_text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(alert_freep) Alert *alert = fixture_smtp("ops", "a@x.example", true);
        int r;

        alert->body_template = g_strdup(body);
        r = alert_templates_validate(alert, before, &diagnostic);
        g_free(*ret_text);
        *ret_text = diagnostic ? diagnostic_to_string(diagnostic, NULL) : NULL;
        return r;
}

static void test_refused_with_its_place(void) {
        _cleanup_(alert_freep) Alert *before = fixture_smtp("ops", "a@x.example", true);
        g_autofree char *text = NULL;

        g_assert_cmpint(check_alert("a\nbc {{if eq .Verb \"DOWN\"-}}x{{end}}", NULL, &text), ==, 0);
        g_assert_cmpint(check_alert("a\nbc {{upper .Verb}}", NULL, &text), ==, -EINVAL);
        g_assert_cmpstr(text, ==,
                        "line 2:6: body_template: function \"upper\" not defined\n"
                        "    bc {{upper .Verb}}\n"
                        "         ^~~~~");

        /* what was adopted as it was may stay while something else is changed */
        before->body_template = g_strdup("{{end}}");
        g_assert_cmpint(check_alert("{{end}}", before, &text), ==, 0);
        g_assert_cmpint(check_alert("{{end}} ", before, &text), ==, -EINVAL);
        g_assert_cmpint(check_alert("", before, &text), ==, 0);
}

static void test_adopted_with_a_warning(void) {
        _cleanup_(document_freep) Document *document = document_new();
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        Alert *alert = fixture_smtp("ops", "a@x.example", true);

        alert->subject_template = g_strdup("{{if}}");
        document->alerts = object_list_new(&alert_type);
        g_ptr_array_add(document->alerts, fixture_smtp("other", "a@x.example", true));
        g_ptr_array_add(document->alerts, alert);
        g_assert_cmpint(document_templates_validate(document, NULL, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->field, ==, "alerts[1].subject_template");
        g_assert_cmpint(document_templates_validate(document, document, NULL), ==, 0);
        for (guint i = 0; i < document->alerts->len; i++)
                (void) alert_free(g_ptr_array_index(document->alerts, i));
        g_ptr_array_unref(document->alerts);
        document->alerts = NULL;
}

static void test_no_alert_no_message(void) {
        Message *message = NULL;

        start();
        go_down(CHECK_TCP, "db", "db.example:5432", "x");
        fixture_delete(&value, RECORD_ALERT, "ops");
        g_assert_cmpint(message_render(value, fixture_find(value, "ops", NOTICE_DOWN), &message, &flags,
                                        NULL),
                        ==, -ENOENT);
        g_assert_null(message);
        finish();
}

static void test_of_a_real_check(void) {
        static const NoticeEvent events[] = { NOTICE_DOWN, NOTICE_RECOVERED, NOTICE_UP };
        static const char *const verbs[] = { "DOWN", "RECOVERED", "UP" };

        start();
        for (size_t i = 0; i < G_N_ELEMENTS(events); i++) {
                const Check *check = value_object(value, RECORD_CHECK, CHECK);
                _cleanup_(notice_freep) Notice *notice = alerts_check_test_notice(value,
                                value_alert(value, "ops"), check, events[i], "uuid-1", "node-1", 3, WALL);
                _cleanup_(message_freep) Message *message = NULL;

                g_assert_cmpstr(notice->id, ==, "uuid-1");
                ((NoticeItem *) notice->items->pdata[0])->is_test = true;
                g_assert_cmpint(message_render(value, notice, &message, &flags, NULL), ==, 0);
                g_assert_true(g_str_has_prefix(message->subject, "TEST "));
                g_assert_true(g_str_has_prefix(message->body, "only a test"));
                g_assert_nonnull(strstr(message->subject, verbs[i]));
                g_assert_nonnull(strstr(message->subject, check->name));
                g_assert_cmpuint(notice_first(notice)->transition->total, ==, 3);
                g_assert_cmpuint(notice_first(notice)->transition->ok, ==, events[i] == NOTICE_DOWN ? 0 : 3);
        }
        finish();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/wording/message/http", test_http);
        g_test_add_func("/wording/message/tcp-and-icmp", test_tcp_and_icmp);
        g_test_add_func("/wording/message/recovered-and-up", test_recovered_and_up);
        g_test_add_func("/wording/message/released-words", test_time_without_a_master);
        g_test_add_func("/wording/message/unwatched-and-collapsed", test_unwatched_and_collapsed);
        g_test_add_func("/wording/message/end-of-a-log", test_gathered_line_keeps_the_end_of_a_log);
        g_test_add_func("/wording/message/gathered-mail", test_a_mail_names_every_check);
        g_test_add_func("/wording/message/same-bytes", test_the_same_bytes_at_every_try);
        g_test_add_func("/wording/message/link-same-bytes", test_link_keeps_its_bytes);
        g_test_add_func("/wording/message/link", test_link);
        g_test_add_func("/wording/message/link-to-cockpit", test_link_to_cockpit);
        g_test_add_func("/wording/message/message-id", test_the_message_id);
        g_test_add_func("/wording/message/one-line", test_nothing_breaks_out_of_a_line);
        g_test_add_func("/wording/message/long-target", test_a_long_target_is_cut);
        g_test_add_func("/wording/message/discord", test_discord);
        g_test_add_func("/wording/message/discord-neutralises", test_discord_neutralises_data);
        g_test_add_func("/wording/message/discord-is-cut", test_discord_is_cut_on_a_code_point);
        g_test_add_func("/wording/message/test", test_the_test_message);
        g_test_add_func("/wording/message/templates", test_own_templates);
        g_test_add_func("/wording/message/clean-subject", test_a_subject_is_one_clean_line);
        g_test_add_func("/wording/message/templates-fall-back", test_one_field_falls_back);
        g_test_add_func("/wording/message/endless-templates", test_templates_that_do_not_end);
        g_test_add_func("/wording/message/discord-as-written", test_discord_as_written);
        g_test_add_func("/wording/message/test-templates", test_a_test_uses_the_templates);
        g_test_add_func("/wording/message/templates-of-then", test_the_template_of_the_transition);
        g_test_add_func("/wording/message/templates-refused", test_refused_with_its_place);
        g_test_add_func("/wording/message/templates-adopted", test_adopted_with_a_warning);
        g_test_add_func("/wording/message/no-alert", test_no_alert_no_message);
        g_test_add_func("/message/test/real-check", test_of_a_real_check);
        g_test_add_func("/wording/message/cannot-probe", test_cannot_probe_is_not_counted_as_down);
        g_test_add_func("/wording/message/verbs", test_each_verb_counts_its_own);
        g_test_add_func("/wording/message/down-again", test_down_again);
        g_test_add_func("/wording/message/older-notices", test_older_notices);
        return g_test_run();
}
