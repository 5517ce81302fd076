/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The text of a shared incident, and the tags in requests. */

#include <string.h>

#include "base/limits.h"
#include "wording/opening.h"
#include "wording/request.h"
#include "wording/sample.h"
#include "wording/texts.h"

#define WHEN USEC_PER_DAY
#define assert_has(text, part) g_assert_cmpstr(strstr(text, part) ? (part) : (text), ==, part)

static char *body_of(const char *type, Notice *notice, const char *body_template) {
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        const Message message = {
                .notice = notice, .short_id = "1", .body_template = (char *) body_template
        };

        g_assert_cmpint(http_request_new(&(Alert){ .type_name = (char *) type }, "webhook", &message,
                                        &request, &(Diagnostic *){ NULL }),
                        ==, 0);
        return g_strdup(request->body);
}

static Notice *tagged(NoticeEvent event, const char *tags) {
        Notice *notice = sample_event(CHECK_HTTP, event, "n", WHEN);

        notice_first(notice)->transition->check->tags = g_strsplit(tags, ",", -1);
        return notice;
}

/* Each check has a reason of its own, and a name of that many digits. */
static Notice *shared(unsigned n, int digits) {
        Notice *notice = notice_new();

        for (unsigned i = 0; i < n; i++) {
                Transition *transition = sample_transition(CHECK_HTTP, NOTICE_DOWN, "n", WHEN);

                g_free(transition->check->name);
                transition->check->name = g_strdup_printf("%0*u", digits, i);
                transition_set_reasons(transition, /* reasons= */ NULL, LEVEL_OWN);
                g_free(transition->detail);
                transition->detail = g_strdup_printf(
                                "reason number %u, which is long enough to fill a good part of a line", i);
                notice_add_item(notice, NOTICE_DOWN, transition)->shared = g_strdup("shared-1");
        }
        return notice;
}

static void assert_names_all(unsigned n, int digits, const char *body_template) {
        _cleanup_(notice_freep) Notice *notice = shared(n, digits);
        g_autofree char *body = body_of("opsgenie", notice, body_template);

        assert_has(body, "\"alias\":\"shared-1\"");
        FOREACH (const NoticeItem, item, notice->items)
                assert_has(body, item->transition->check->name);
        g_assert_null(strstr(body, "20 checks"));
        g_assert_null(strstr(body, "events in all"));
}

static void test_all_names_fit(void) {
        assert_names_all(71, 8, /* body_template= */ NULL);
        assert_names_all(71, 8, "{{.Verb}} {{.Snapshot.Detail}} at {{.Check.Name}}");
        assert_names_all(SHARED_NAMES_MAX_BYTES / 10, 8, /* body_template= */ NULL);
        assert_names_all(SHARED_NAMES_MAX_BYTES / (NAME_MAX_BYTES + 2), NAME_MAX_BYTES,
                        /* body_template= */ NULL);
}

static void test_moved_is_no_recovery(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, NOTICE_MOVED, "n", WHEN);
        g_autofree char *body = body_of(
                        "pagerduty", notice, "{{if eq .Event \"recovered\"}}is back{{else}}fails{{end}}");

        assert_has(body, "\"event_action\":\"resolve\"");
        assert_has(body, "a newer incident has replaced this one");
        g_assert_null(strstr(body, "is back"));
}

static void test_tags_in_requests(void) {
        static const char list[] = "\"tags\":[\"shop\",\"a\\\"b\"]", text[] = "\"tags\":\"shop,a\\\"b\"";
        static const char *const cases[][2] = { { "webhook", list }, { "pagerduty", list },
                { "opsgenie", list }, { "jsm", list }, { "incidentio", list }, { "grafana-oncall", list },
                { "splunk", text }, { "zenduty", text } };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(notice_freep) Notice *with = tagged(NOTICE_DOWN, "shop,a\"b"),
                                               *without = tagged(NOTICE_DOWN, "");
                g_autofree char *body = body_of(cases[i][0], with, NULL),
                                *bare = body_of(cases[i][0], without, NULL);

                assert_has(body, cases[i][1]);
                g_assert_null(strstr(bare, "tags"));
        }
}

static void test_tags_in_a_template(void) {
        _cleanup_(notice_freep) Notice *notice = tagged(NOTICE_RECOVERED, "shop,<!channel>");
        g_autofree char *body = body_of("slack", notice, "{{range .Check.Tags}}#{{.}} {{end}}");

        assert_has(body, "#shop #&lt;!channel&gt;");
}

static void test_opsgenie_cuts_a_long_tag(void) {
        g_autofree char *tag = g_strnfill(51, 'x'), *cut = g_strdup_printf("\"tags\":[\"%.49s…\"]", tag);
        _cleanup_(notice_freep) Notice *notice = tagged(NOTICE_DOWN, tag);
        g_autofree char *body = body_of("opsgenie", notice, NULL);

        assert_has(body, cut);
        assert_has(body, tag);
}

static void test_opsgenie_keeps_the_frequent_tags(void) {
        _cleanup_(notice_freep) Notice *notice = shared(30, 2);
        g_autofree char *body = NULL;

        for (unsigned i = 0; i < notice->items->len; i++) {
                const NoticeItem *item = notice->items->pdata[i];
                g_autofree char *tags = g_strdup_printf("host-%02u,team-%s", i, i < 3 ? "db" : "web");

                item->transition->check->tags = g_strsplit(tags, ",", -1);
        }
        body = body_of("opsgenie", notice, NULL);
        assert_has(body, "\"tags\":[\"team-web\",\"team-db\",\"host-00\",");
        assert_has(body, "\"host-17\"]");
}

/* events: of one check, each about another incident. */
static void assert_title(const NoticeEvent *events, size_t n, const char *incident, const char *expected) {
        _cleanup_(notice_freep) Notice *notice = notice_new();
        g_autofree char *body = NULL;

        for (size_t i = 0; i < n; i++) {
                NoticeItem *item = notice_add_item(
                                notice, events[i], sample_transition(CHECK_HTTP, events[i], "n", WHEN));

                g_free(item->incident);
                item->incident = g_strdup_printf("%s-%zu", i == 0 ? incident : "web", (i + 1) / 2);
        }
        body = body_of("slack", notice, NULL);
        assert_has(body, expected);
}

static void test_a_check_is_named_once(void) {
        assert_title((NoticeEvent[]){ NOTICE_RECOVERED, NOTICE_RECOVERED }, 2, "web",
                        "RECOVERED homepage\\nwas down");
        assert_title((NoticeEvent[]){ NOTICE_CLOSED, NOTICE_CLOSED }, 2, "web-unprobed",
                        "UNWATCHED homepage\\n");
        assert_title((NoticeEvent[]){ NOTICE_DOWN, NOTICE_DOWN }, 2, "web", "DOWN homepage\\n");
}

static void test_label(void) {
        g_autofree char *few = opening_label((char *[]){ "shop", "prod", NULL }), *many = NULL;
        g_auto(GStrv) tags = g_new0(char *, REFERENCES_MAX + 1);

        g_assert_cmpstr(few, ==, ",prod,shop,");
        g_assert_null(opening_label((char *[]){ NULL }));

        for (unsigned i = 0; i < REFERENCES_MAX; i++)
                tags[i] = g_strdup_printf("%0*u", NAME_MAX_BYTES, i);
        many = opening_label(tags);
        g_assert_cmpuint(strlen(many), <=, TAGS_LABEL_MAX_BYTES);
        g_assert_true(g_regex_match_simple("^(,\\d{128}){7},…,$", many, 0, 0));
}

/* An incident of a release without the label must end without it. A test has no beginning to agree with. */
static void test_only_the_opening_gives_the_label(void) {
        _cleanup_(notice_freep) Notice *notice = tagged(NOTICE_RECOVERED, "shop");
        g_autofree char *real = body_of("alertmanager-api", notice, NULL), *test = NULL;

        g_assert_null(strstr(real, "tags"));
        ((NoticeItem *) notice->items->pdata[0])->is_test = true;
        test = body_of("alertmanager-api", notice, NULL);
        assert_has(test, "\"tags\":\",shop,\"");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wording/shared/all-names-fit", test_all_names_fit);
        g_test_add_func("/wording/shared/moved-is-no-recovery", test_moved_is_no_recovery);
        g_test_add_func("/wording/shared/tags-in-requests", test_tags_in_requests);
        g_test_add_func("/wording/shared/tags-in-a-template", test_tags_in_a_template);
        g_test_add_func("/wording/shared/opsgenie-cuts-a-long-tag", test_opsgenie_cuts_a_long_tag);
        g_test_add_func("/wording/shared/opsgenie-keeps-the-frequent-tags",
                        test_opsgenie_keeps_the_frequent_tags);
        g_test_add_func("/wording/shared/label", test_label);
        g_test_add_func("/wording/shared/only-the-opening-gives-the-label",
                        test_only_the_opening_gives_the_label);
        g_test_add_func("/wording/shared/a-check-is-named-once", test_a_check_is_named_once);
        return g_test_run();
}
