/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chat services show text as text, and no previews. */
#include "wording/markdown.h"
#include "wording/request.h"
#include "wording/sample.h"

#define assert_has(text, part) g_assert_cmpstr(strstr(text, part) ? (part) : (text), ==, part)

static void test_quote(void) {
        static const struct {
                const char *text, *backslash, *code;
        } cases[] = {
                { "'*.sql' and '*.gz'", "'\\*.sql' and '\\*.gz'", "`'*.sql'` and `'*.gz'`" },
                { "\\\\nas\\backup\\_old", "\\\\\\nas\\backup\\\\\\_old", "`\\\\nas\\backup\\_old`" },
                { "my_db __init__.py", "my_db \\_\\_init\\_\\_.py", "my_db `__init__.py`" },
                { "`a` ~b~ c||d", "\\`a\\` \\~b\\~ c\\|\\|d", "`\u02cba\u02cb` `~b~` `c||d`" },
                { "<b>1 < 2&amp;", "\\<b>1 < 2&\u200bamp;", "`<b>1` < 2&amp;" },
                { "# a # b\n > c\n[::1]:80", "\\# a # b\n \\> c\n\\[::1]:80",
                                "`#` a # b\n `>` c\n`[::1]:80`" },
                { "- a - b\n12. c\n-5 d\n1.5 e", "\\- a - b\n12\\. c\n-5 d\n1.5 e",
                                "- a - b\n12. c\n-5 d\n1.5 e" },
                { "*(https://h/~a/_b_?c=*&d;`)", "\\*(https://h/~a/_b_?c=*&d;%60)",
                                "`*(`https://h/~a/_b_?c=*&d;%60)" },
                { "[2001:db8:100::1]:80 fd00::a:1", "`[2001:db8:100::1]:80` `fd00::a:1`",
                                "`[2001:db8:100::1]:80` `fd00::a:1`" },
                { "08:10:00 db:5432: a: b:", "08:10:00 db:5432: a: b:", "08:10:00 db:5432: a: b:" },
                { " \nä\\", " \nä\\\\", " \n`ä\\`" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *backslash = markdown_quote(cases[i].text, MARKDOWN_BACKSLASH);
                g_autofree char *code = markdown_quote(cases[i].text, MARKDOWN_CODE);

                g_assert_cmpstr(backslash, ==, cases[i].backslash);
                g_assert_cmpstr(code, ==, cases[i].code);
        }
}

static void test_card(void) {
        static const char *const cases[][2] = {
                { "Shop | EU ~a `b` <c> d:100:", "Shop | EU ~a `b` <c> d:100:" },
                { "- a\n1. b\n# c\n[::1]:80", "- a\n1. b\n# c\n\\[::1]:80" },
                { "*.gz my_db __init__", "\\*.gz my_db \\_\\_init\\_\\_" },
                { "\\\\nas (C:\\)", "\\\\nas (C:\\\\)" },
                { "https://h/my_db/_a_?b=*", "https://h/my_db/%5Fa%5F?b=%2A" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *quoted = markdown_quote(cases[i][0], MARKDOWN_CARD);

                g_assert_cmpstr(quoted, ==, cases[i][1]);
        }
}

static void test_links_keep_their_address(void) {
        static const char *const always[] = { "&", "&amp;", NULL };
        static const char *const defuse[] = { "@", "@-", "](", "]-(", NULL };
        static const char *const cases[][2] = {
                { "@all https://h/@ann?a&b=@ @all", "@-all https://h/%40ann?a&amp;b=%40 @-all" },
                { "https://***@h @a", "https://***@-h @-a" },
                { "[a](https://h/) [https://h/](https://evil/)",
                                "[a]-(https://h/) [https://h/%5D%28https://evil/)" },
                { "https://\n@a /@b http://", "https://\n@-a /@-b http://" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *escaped = markdown_escape(cases[i][0], &(Escapes){ always, defuse });

                g_assert_cmpstr(escaped, ==, cases[i][1]);
        }
}

static Notice *outage(void) {
        Notice *notice = sample_event(CHECK_HTTP, NOTICE_DOWN, "n", USEC_PER_DAY);
        Transition *transition = notice_first(notice)->transition;

        g_free(transition->check->name);
        transition->check->name = g_strdup("_web");
        g_free(transition->detail);
        transition->detail = g_strdup("no *.gz");
        return notice;
}

static void assert_request(const char *type, Notice *notice, const char *template, const char *part) {
        const Message message = { .notice = notice, .short_id = "1", .body_template = (char *) template };
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        g_assert_cmpint(http_request_new(&(Alert){ .type_name = (char *) type }, "to", &message, &request,
                                        &fault),
                        ==, 0);
        assert_has(request->body, part);
}

static void test_default_texts(void) {
        _cleanup_(notice_freep) Notice *notice = outage();

        assert_request("discord", notice, NULL, "DOWN \\\\_web\\nno \\\\*.gz\\n");
        assert_request("discord", notice, NULL, "quctl why \\\\_web\\n-# notice 1");
        assert_request("mattermost", notice, NULL, "no \\\\*.gz");
        assert_request("nextcloud-talk", notice, NULL, "no \\\\*.gz");
        assert_request("teams", notice, NULL, "DOWN \\\\_web\"");
        assert_request("slack", notice, NULL, "no `*.gz`");
        assert_request("googlechat", notice, NULL, "no `*.gz`");
        assert_request("rocketchat", notice, NULL, "no `*.gz`");
        assert_request("zulip", notice, NULL, "topic=_web&content=%F0%9F%94%B4%20DOWN%20%60_web%60");
        assert_request("telegram", notice, NULL, "DOWN _web\\nno *.gz\\n");

        g_ptr_array_add(notice->items, notice_item_copy(notice_first(notice)));
        assert_request("discord", notice, NULL,
                        "DOWN \\\\_web and 1 more\\nthese 2 checks: no \\\\*.gz\\non example.com\\nDOWN "
                        "\\\\_web\\n");
}

static void test_own_template(void) {
        _cleanup_(notice_freep) Notice *notice = outage();

        assert_request("discord", notice, "**{{.Verb}}** {{.Snapshot.Detail}}", "\"**DOWN** no \\\\*.gz\"");
        assert_request("discord", notice, "`{{.Snapshot.Detail}}`", "\"`no *.gz`\"");
        assert_request("discord", notice, "{{if eq .Check.Name \"_web\"}}_ours_{{end}}", "\"_ours_\"");
}

#define RUNBOOK "Run `ssh root@db ps | grep *sql`, **call Bob**, see [this](https://wiki/@ops/_db_)"

static void test_description_is_sent_as_typed(void) {
        static const char *const chats[] = { "discord", "googlechat", "mattermost", "nextcloud-talk",
                "rocketchat", "slack", "teams", "telegram" };
        _cleanup_(notice_freep) Notice *notice = outage();
        Check *check = notice_first(notice)->transition->check;

        check->description = g_strdup(RUNBOOK);
        for (unsigned n_items = 1; n_items <= 2; n_items++) {
                for (size_t i = 0; i < G_N_ELEMENTS(chats); i++) {
                        assert_request(chats[i], notice, NULL, RUNBOOK);
                        assert_request(chats[i], notice, "{{.Text}}", RUNBOOK);
                        assert_request(chats[i], notice, "{{.Check.Description}}", RUNBOOK);
                }
                assert_request("slack", notice, NULL, "no `*.gz`");
                g_ptr_array_add(notice->items, notice_item_copy(notice_first(notice)));
        }
        g_free(check->description);
        check->description = g_strdup("a && b > c"); /* Slack decodes these three */
        assert_request("slack", notice, NULL, "a &amp;&amp; b &gt; c");
}

static void test_previews(void) {
        _cleanup_(notice_freep) Notice *notice = outage();

        assert_request("discord", notice, "own", ",\"flags\":4}");
        assert_request("slack", notice, NULL, ",\"unfurl_links\":false,\"unfurl_media\":false}");
        assert_request("mattermost", notice, NULL, ",\"props\":{\"remove_link_preview\":\"true\"}}");
        assert_request("rocketchat", notice, NULL, ",\"parseUrls\":false}");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wording/markdown/quote", test_quote);
        g_test_add_func("/wording/markdown/card", test_card);
        g_test_add_func("/wording/markdown/links", test_links_keep_their_address);
        g_test_add_func("/wording/markdown/description", test_description_is_sent_as_typed);
        g_test_add_func("/wording/markdown/default-texts", test_default_texts);
        g_test_add_func("/wording/markdown/own-template", test_own_template);
        g_test_add_func("/wording/markdown/previews", test_previews);
        return g_test_run();
}
