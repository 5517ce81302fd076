/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "base/limits.h"
#include "cluster/beat-url.h"
#include "cluster/side-effects.h"
#include "config/diagnostic.h"
#include "model/level.h"
#include "planner.h"

#define PLANNER(p, n)                                                                                       \
        _cleanup_(planner_done) Planner p = { .value = fixture_value(0, n, 0), .now = USEC_PER_DAY }
#define ID "7c9e6679-7425-40de-944b-e07fc1f90ae7"
#define TOKEN "0123456789abcdef0123456789abcdef"

/* The warnings, one in each line. */
static const char *said(
                Planner *p, ChangeKind kind, const char *noun, const char *target, const char *body) {
        _cleanup_(value_unrefp) Value *before = value_ref(p->value);
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        g_autoptr(GString) text = g_string_new(NULL);

        assert_done(planner_ask(p, kind, noun, target, body));
        side_effects_warn(before, p->value, warnings);
        FOREACH (const Diagnostic, warning, warnings)
                g_string_append_printf(text, "%s\n", warning->text);
        return g_intern_string(g_strchomp(text->str));
}

#define assert_edit(p, name, body, expected)                                                                \
        g_assert_cmpstr(said(p, CHANGE_EDIT, "check", name, body), ==, expected)
#define assert_removal(p, name, expected)                                                                   \
        g_assert_cmpstr(said(p, CHANGE_REMOVE, "check", name, NULL), ==, expected)

static void test_pages(void) {
        PLANNER(p, 3);

        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", NULL,
                                        "{'name':'shop','checks':['name-0'],'tags':['t'],"
                                        "'labels':[{'check':'name-1','label':'One'}]}"),
                        ==, "");
        assert_edit(&p, "name-1", "{'tags':['t']}",
                        "page shop now publishes the state, history and notes of name-1 as \"One\"");
        assert_edit(&p, "name-1", "{'name':'private'}", "");
        assert_edit(&p, "name-0", "{'interval':'1h'}", "");
        assert_edit(&p, "name-0", "{'name':'zero'}", "page shop now shows \"name-0\" as \"zero\"");
        assert_removal(&p, "name-2", "");
        assert_removal(&p, "private",
                        "page shop no longer shows private\npage shop loses the label \"One\" of private");
        g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "shop", "{'name':'store','checks':[]}"), ==,
                        "the address /shop/ of page store stops working\npage store no longer shows zero");
        g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "store", "{'css':'@import url(a);'}"), ==,
                        "the security policy of page store blocks each @import in its style sheet; "
                        "use installed fonts, and images in data: URLs");
        g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "store", "{'title':'Store'}"), ==, "");
}

#define assert_page_edit(p, name, body, expected)                                                           \
        g_assert_cmpstr(said(p, CHANGE_EDIT_PAGE, "page", name, body), ==, expected)
#define TAKEN_HOST "the URL of page b shows page a, which has the same host; give one of them another URL"
#define KEPT_WORDS                                                                                          \
        "page a keeps its own phrases from the previous language, so it may mix two languages; "            \
        "run \"quctl page edit a --words "

static void test_root_of_a_host(void) {
        PLANNER(p, 0);

        assert_done(planner_ask(
                        &p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'a','url':'https://example.org'}"));
        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'b','url':'http://EXAMPLE.org/'}"),
                        ==, TAKEN_HOST);
        assert_page_edit(&p, "b", "{'title':'B'}", "");
        assert_page_edit(&p, "a", "{'only_by_name':true}", "");
        assert_page_edit(&p, "a", "{'only_by_name':false}", TAKEN_HOST);
}

#define TWO_TARGETS                                                                                         \
        "check name-0 and its second check slow now have different targets; also edit the target of "

static void test_second_check(void) {
        PLANNER(p, 3);

        assert_edit(&p, "name-0", "{'target':'a:80'}", "");
        assert_edit(&p, "name-1",
                        "{'name':'slow','target':'a:80','slower_than':'1s','depends_on':['name-0']}", "");
        g_assert_true(side_effects_are_possible(p.value));
        assert_edit(&p, "name-0", "{'target':'b:80'}", TWO_TARGETS "slow");
        assert_edit(&p, "slow", "{'target':'b:80'}", "");
        assert_done(planner_ask(&p, CHANGE_ADD_PAGE, "page", NULL,
                        "{'name':'a','degraded_by':[{'check':'name-0','by':'slow'}]}"));
        assert_edit(&p, "slow", "{'target':'c:80'}", TWO_TARGETS "name-0");
        assert_edit(&p, "slow", "{'name':'replica','target':'d:80'}", "");
        assert_removal(&p, "replica",
                        "page a no longer shows name-0 as degraded by replica, also in the past");
        g_assert_false(page_names_check(
                        value_listed(p.value, &document_lists[DOCUMENT_PAGES], "a"), "name-0"));
}

static void test_orphaned_second_check(void) {
        PLANNER(p, 2);

        assert_edit(&p, "name-0", "{'target':'a:80'}", "");
        assert_edit(&p, "name-1",
                        "{'name':'slow','target':'a:80','slower_than':'1s','depends_on':['name-0']}", "");
        assert_removal(&p, "name-0",
                        "the second check slow keeps probing the target of name-0, and sending "
                        "notifications; to remove it too, run \"quctl check remove slow\"");
}

static void test_swapped_second_check(void) {
        PLANNER(p, 2);

        assert_done(planner_ask(&p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'a','checks':['name-0']}"));
        assert_page_edit(&p, "a", "{'degraded_by':[{'check':'name-1','by':'name-0'}]}",
                        "page a does not show name-1, so name-0 cannot degrade it; name the shown check "
                        "first");
        assert_page_edit(&p, "a", "{'title':'Shop'}", "");
        assert_page_edit(&p, "a", "{'degraded_by':[{'check':'name-0','by':'name-1'}]}", "");
}

static void test_invalid_second_checks(void) {
        static const char *const entries[] = { "{'check':'name-0'}", "{'check':'name-0','by':'name-0'}",
                "{'check':'name-0','by':'typo'}", "{'check':'typo','by':'name-0'}",
                "{'check':'name-0','by':'name-1'},{'check':'name-0','by':'name-2'}" };
        PLANNER(p, 3);

        for (size_t i = 0; i < G_N_ELEMENTS(entries); i++) {
                g_autofree char *json = g_strdup_printf("{'name':'a','degraded_by':[%s]}", entries[i]);

                assert_refused(planner_ask(&p, CHANGE_ADD_PAGE, "page", NULL, json), "degraded_by");
        }
}

static void test_folded_without_a_group(void) {
        PLANNER(p, 1);

        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", NULL,
                                        "{'name':'a','groups':[{'name':'G'}],'folded':['G','H']}"),
                        ==, "page a has no group \"H\" to fold; correct or remove that name");
        assert_page_edit(&p, "a", "{'title':'A'}", "");
        assert_page_edit(&p, "a", "{'groups':[]}",
                        "page a has no group \"G\" to fold; correct or remove that name");
}

static void test_words_of_another_language(void) {
        PLANNER(p, 0);

        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", NULL,
                                        "{'name':'a','language':'de','words':'feed = a'}"),
                        ==, "");
        assert_page_edit(&p, "a", "{'language':'de-CH'}", "");
        assert_page_edit(&p, "a", "{'language':'fr'}", KEPT_WORDS "''\"");
        assert_page_edit(&p, "a", "{'language':'it'}", KEPT_WORDS "FILE\"");
        assert_page_edit(&p, "a", "{'language':'es','words':'feed = b'}", "");
}

#define TARGET_WARNING(name)                                                                                \
        "page a publishes the target in the name of " name                                                  \
        "; to show another name, run \"quctl page edit a --label '" name "=TEXT'\""

static void test_names_that_are_targets(void) {
        PLANNER(p, 0);

        assert_done(planner_ask(&p, CHANGE_ADD, "check", NULL,
                        "{'name':'intra.example.com/health','type':'http','target':'https://"
                        "u:p@intra.example.com/health'}"));
        assert_done(planner_ask(
                        &p, CHANGE_ADD, "check", NULL, "{'name':'db','type':'tcp','target':'db:5432'}"));
        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", NULL,
                                        "{'name':'a','checks':['db','intra.example.com/health']}"),
                        ==, TARGET_WARNING("intra.example.com/health"));
        g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "a", "{'title':'A'}"), ==, "");
        assert_edit(&p, "db", "{'name':'db:5432'}",
                        "page a now shows \"db\" as \"db:5432\"\n" TARGET_WARNING("db:5432"));
        g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "a",
                                        "{'labels':[{'check':'db:5432','label':'Database'}]}"),
                        ==, "");
}

static void test_alerts(void) {
        PLANNER(p, 2);

        g_assert_cmpstr(said(&p, CHANGE_ADD, "alert", NULL,
                                        "{'name':'ops','type':'command','command':'/bin/"
                                        "true','tags':['t']}"),
                        ==, "");
        assert_edit(&p, "name-0", "{'tags':['t']}", "alert ops now applies to name-0");
        assert_edit(&p, "name-1", "{'tags':['t','u'],'suppress_alert_ids':['ops']}", "");
        assert_edit(&p, "name-1", "{'tags':['u'],'suppress_alert_ids':[]}", "");
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "alert", "ops", "{'tags':['u']}"), ==,
                        "alert ops now applies to name-1\nalert ops no longer applies to name-0");
        assert_edit(&p, "name-1", "{'tags':[]}", "alert ops no longer applies to name-1");
}

static void test_copied_customer(void) {
        PLANNER(p, 2);

        fixture_put(&p.value, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ LEVEL_2_1 }));
        assert_edit(&p, "name-0", "{'tags':['acme']}", "");
        assert_edit(&p, "name-1", "{'tags':['bolt']}", "");
        g_assert_cmpstr(said(&p, CHANGE_ADD, "alert", NULL,
                                        "{'name':'acme','type':'command','command':'/bin/true',"
                                        "'customer':true,'tags':['acme']}"),
                        ==, "");
        g_assert_cmpstr(said(&p, CHANGE_ADD, "alert", NULL,
                                        "{'name':'bolt','type':'command','command':'/bin/true',"
                                        "'customer':true,'tags':['acme','bolt']}"),
                        ==, "alert bolt applies to checks that already have a customer: name-0");
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "alert", "bolt", "{'after':'5m'}"), ==, "");
}

static void test_limit(void) {
        PLANNER(p, PAGE_CHECKS_MAX + 1);

        for (unsigned i = 1; i <= PAGE_CHECKS_MAX; i++) {
                g_autofree char *name = g_strdup_printf("name-%u", i);

                assert_edit(&p, name, "{'tags':['t']}", "");
        }
        g_assert_true(g_str_has_suffix(said(&p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'a','tags':['t']}"),
                        "name-12 and 188 more"));
        assert_edit(&p, "name-0", "{'tags':['t']}",
                        "page a now publishes the state, history and notes of name-0\n"
                        "page a no longer shows name-200\n"
                        "page a shows at most 200 checks, and leaves out 1; " PAGE_LIMIT_REMEDY);
}

static void test_most_badges(void) {
        PLANNER(p, 2);

        assert_done(planner_ask(
                        &p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'a','checks':['name-0','name-1']}"));
        assert_done(planner_ask(&p, CHANGE_EDIT, "check", "name-0", "{'name':'zero'}"));
        assert_done(planner_ask(&p, CHANGE_EDIT, "check", "name-1", "{'name':'one'}"));
        assert_done(planner_ask(&p, CHANGE_REMOVE, "check", "one", NULL)); /* its address gives way first */
        for (unsigned i = 1; i <= PAGE_BADGES_MAX; i++) {
                g_autofree char *body = g_strdup_printf("{'labels':[{'check':'zero','label':'%u'}]}", i);

                g_assert_cmpstr(said(&p, CHANGE_EDIT_PAGE, "page", "a", body), ==,
                                i < PAGE_BADGES_MAX ? "" : "page a loses the badge name-0.svg of zero");
        }
}

static void test_windows(void) {
        PLANNER(p, 3);

        assert_done(planner_ask(
                        &p, CHANGE_ADD, "window", NULL, "{'name':'w','checks':['name-0','name-1']}"));
        assert_done(planner_ask(&p, CHANGE_ADD, "window", NULL, "{'name':'tagged','tags':['t']}"));
        assert_edit(&p, "name-2", "{'tags':['t']}", "window tagged now covers name-2");
        assert_edit(&p, "name-2", "{'tags':['u']}", "window tagged no longer covers name-2");
        assert_edit(&p, "name-0", "{'name':'zero'}", "");
        assert_removal(&p, "zero", "window w no longer covers zero");
        assert_removal(&p, "name-1", "window w is removed with name-1");
        g_assert_cmpstr(said(&p, CHANGE_REMOVE, "window", "tagged", NULL), ==, "");
}

static void add_node(Planner *p, const char *name) {
        g_autofree char *id = g_strconcat("id-", name, NULL);

        fixture_put(&p->value, RECORD_PEER, peer_copy(&(Peer){ .node_id = id, .name = (char *) name }));
        fixture_put(&p->value, RECORD_CHECK,
                        check_copy(&(Check){ .id = id, .name = (char *) name, .type = CHECK_NODE }));
}

#define REACH(window)                                                                                       \
        "window " window " also covers what runs on its nodes: disk\n"                                      \
        "window " window " holds back CANNOT PROBE, but not DOWN, for name-0"

static void test_windows_on_nodes(void) {
        PLANNER(p, 2);

        add_node(&p, "a");
        add_node(&p, "b");
        assert_edit(&p, "name-0", "{'nodes':['b']}", "");
        assert_done(planner_ask(&p, CHANGE_ADD, "check", NULL,
                        "{'name':'disk','type':'exec','target':'check_disk','nodes':['b']}"));
        g_assert_cmpstr(said(&p, CHANGE_ADD, "window", NULL, "{'checks':['a']}"), ==, "");
        g_assert_cmpstr(said(&p, CHANGE_ADD, "window", NULL, "{'checks':['b']}"), ==, REACH("b"));
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "window", "b", "{'reason':'kernel'}"), ==, "");
        g_assert_cmpstr(said(&p, CHANGE_ADD, "window", NULL, "{'all':true}"), ==, "");
        g_assert_cmpstr(said(&p, CHANGE_ADD, "window", NULL, "{'tags':['t']}"), ==, "");
        assert_edit(&p, "b", "{'tags':['t']}", "window t now covers b\n" REACH("t"));
        assert_edit(&p, "b", "{'tags':[]}", "window t no longer covers b");
        assert_edit(&p, "disk", "{'nodes':['a']}",
                        "window a now covers disk\nwindow b no longer covers disk");
        assert_edit(&p, "disk", "{'target':'check_ping -H db'}", "window a no longer covers disk");
}

static void test_dependencies(void) {
        PLANNER(p, REFERENCES_MAX + 3);
        g_autoptr(GString) body = g_string_new("{'depends_on':['name-1'");

        for (unsigned i = 4; i < REFERENCES_MAX + 3; i++)
                g_string_append_printf(body, ",'name-%u'", i);
        assert_edit(&p, "name-0", g_string_append(body, "]}")->str, "");
        assert_edit(&p, "name-1", "{'depends_on':['name-2','name-3']}", "");
        g_assert_true(g_str_has_suffix(
                        said(&p, CHANGE_REMOVE, "check", "name-1", NULL), "do not pass to name-0"));
        assert_removal(&p, "name-4", "a removed check no longer holds back the notifications of name-0");
}

static void add_job(Planner *p, const char *members) {
        g_autofree char *body = g_strdup_printf("{'type':'beat','every':'1h',%s}", members);

        assert_done(planner_ask(p, CHANGE_ADD, "check", NULL, body));
}

static void test_beats(void) {
        PLANNER(p, 0);

        add_job(&p, "'id':'" ID "','name':'job','token':'" TOKEN "'");
        assert_edit(&p, ID, "{'every':'2h'}", "");
        assert_edit(&p, ID, "{'name':'nightly'}",
                        "a beat URL or \"quctl beat\" stops working if it has the name job");
        assert_edit(&p, ID, "{'token':'another-token-that-is-long'}",
                        "the previous beat URL stops working for nightly");
        assert_removal(&p, ID, "the previous beat URL stops working for nightly");
}

/* As after a restore from a configuration without IDs. */
static void test_url_with_a_lost_id(void) {
        PLANNER(p, 1);

        add_job(&p, "'name':'job','token':'" TOKEN "'");
        g_assert_true(beat_url_check(p.value, ID, TOKEN) == value_check(p.value, "job"));
        g_assert_null(beat_url_check(p.value, ID, "0123456789abcdef0123456789abcdee"));
        g_assert_null(beat_url_check(p.value, ID, NULL));
        g_assert_null(beat_url_check(p.value, "other", TOKEN));
        add_job(&p, "'name':'copy','token':'" TOKEN "'");
        g_assert_null(beat_url_check(p.value, ID, TOKEN));
}

#define UNREAD "no status page shows a check of window w, so no one reads its announcement"

static void test_unread_announcement(void) {
        PLANNER(p, 2);

        g_assert_cmpstr(said(&p, CHANGE_ADD, "window", nullptr,
                                        "{'name':'w','checks':['name-0'],'announce':'New disks'}"),
                        ==, UNREAD);
        assert_done(planner_ask(&p, CHANGE_ADD_PAGE, "page", nullptr, "{'name':'a','checks':['name-1']}"));
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "window", "w", "{'reason':'disks'}"), ==, "");
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "window", "w", "{'announce':'Larger disks'}"), ==, UNREAD);
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "window", "w", "{'checks':['name-1']}"), ==, "");
        g_assert_cmpstr(said(&p, CHANGE_EDIT, "window", "w", "{'checks':['name-0']}"), ==, UNREAD);
}

static void test_services_of_one_name(void) {
        PLANNER(p, 2);

        g_assert_cmpstr(said(&p, CHANGE_ADD_PAGE, "page", nullptr,
                                        "{'name':'a','checks':['name-0'],"
                                        "'groups':[{'name':'Europe','checks':['name-1']}],'labels':"
                                        "[{'check':'name-0','label':'API'},{'check':'name-1','label':'API'}]"
                                        "}"),
                        ==, "");
        assert_page_edit(&p, "a", "{'checks':[],'groups':[{'name':'Europe','checks':['name-0','name-1']}]}",
                        "page a shows several services as \"API\" in Europe");
        assert_page_edit(&p, "a", "{'title':'Status'}", "");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/side-effects/pages", test_pages);
        g_test_add_func("/side-effects/root-of-a-host", test_root_of_a_host);
        g_test_add_func("/side-effects/second-check", test_second_check);
        g_test_add_func("/side-effects/orphaned-second-check", test_orphaned_second_check);
        g_test_add_func("/side-effects/swapped-second-check", test_swapped_second_check);
        g_test_add_func("/side-effects/invalid-second-checks", test_invalid_second_checks);
        g_test_add_func("/side-effects/folded-without-a-group", test_folded_without_a_group);
        g_test_add_func("/side-effects/words-of-another-language", test_words_of_another_language);
        g_test_add_func("/side-effects/copied-customer", test_copied_customer);
        g_test_add_func("/side-effects/limit", test_limit);
        g_test_add_func("/side-effects/most-badges", test_most_badges);
        g_test_add_func("/side-effects/windows", test_windows);
        g_test_add_func("/side-effects/dependencies", test_dependencies);
        g_test_add_func("/side-effects/beats", test_beats);
        g_test_add_func("/side-effects/url-with-a-lost-id", test_url_with_a_lost_id);
        g_test_add_func("/side-effects/alerts", test_alerts);
        g_test_add_func("/side-effects/names-that-are-targets", test_names_that_are_targets);
        g_test_add_func("/side-effects/windows-on-nodes", test_windows_on_nodes);
        g_test_add_func("/side-effects/unread-announcement", test_unread_announcement);
        g_test_add_func("/side-effects/services-of-one-name", test_services_of_one_name);
        return g_test_run();
}
