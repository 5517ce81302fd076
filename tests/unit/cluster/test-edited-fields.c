/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "../../time-zones.h"
#include "base/list.h"
#include "cluster/edited-fields.h"
#include "planner.h"

#define PLANNER(p)                                                                                          \
        _cleanup_(planner_done) Planner p = { .value = fixture_value(0, 3, 0), .now = USEC_PER_DAY }
#define TOKEN "aB3dE9xQ7zK2mP5w"

/* A line for each field: "name: old -> new", and " lost a|b" if it has lost entries. */
static const char *said(Planner *p, const char *noun, const char *target, const char *body) {
        _cleanup_(value_unrefp) Value *before = value_ref(p->value);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GPtrArray) rows = NULL;

        assert_done(planner_ask(
                        p, g_str_equal(noun, "page") ? CHANGE_EDIT_PAGE : CHANGE_EDIT, noun, target, body));
        rows = edited_fields_find(before, p->value, noun, p->answer->object_id);
        FOREACH (const EditedField, row, rows) {
                g_autofree char *lost = row->lost && *row->lost ? g_strjoinv("|", row->lost) : NULL;

                g_string_append_printf(text, "%s: %s -> %s%s%s\n", row->field, row->from, row->to,
                                lost ? " lost " : "", lost ?: "");
        }
        return g_intern_string(g_strchomp(text->str));
}

#define assert_said(p, noun, name, body, expected) g_assert_cmpstr(said(p, noun, name, body), ==, expected)

static void add(Planner *p, const char *noun, const char *body) {
        assert_done(planner_ask(p, CHANGE_ADD, noun, NULL, body));
}

static void test_recipients(void) {
        PLANNER(p);

        add(&p, "alert",
                        "{'name':'mail','type':'smtp','smtp_host':'h','smtp_from':'q@x','smtp_to':['a@x']}");
        assert_said(&p, "alert", "mail", "{'smtp_to':['b@x']}", "smtp_to: [a@x] -> [b@x] lost a@x");
        assert_said(&p, "alert", "mail", "{'smtp_to':['b@x']}", "");
        assert_said(&p, "alert", "mail", "{'smtp_to':['b@x','c@x']}", "smtp_to: [b@x] -> [b@x, c@x]");
        (void) said(&p, "alert", "mail", "{'smtp_to':['a@x','b@x','c@x','d@x','e@x','f@x']}");
        assert_said(&p, "alert", "mail", "{'smtp_to':['a@x','b@x','c@x','d@x','e@x']}",
                        "smtp_to: […, f@x] -> […] lost f@x");

        add(&p, "alert", "{'name':'phones','type':'telegram','token':'1:hunter','to':['1','2']}");
        assert_said(&p, "alert", "phones", "{'to':['2']}", "to: [1, 2] -> [2] lost 1");
        assert_said(&p, "alert", "phones", "{'token':'2:hunter'}", "token: *** -> ***");

        assert_said(&p, "check", "name-0", "{'alert_ids':['mail']}", "alert_ids: (none) -> [mail]");
        assert_said(&p, "check", "name-0", "{'alert_ids':['phones']}",
                        "alert_ids: [mail] -> [phones] lost mail");
}

static void test_conditions(void) {
        PLANNER(p);

        add(&p, "check",
                        "{'name':'web','type':'http','target':'https://x/','conditions':['body contains "
                        "a']}");
        assert_said(&p, "check", "web", "{'conditions':['body contains b']}",
                        "conditions: [body contains a] -> [body contains b] lost body contains a");
        assert_said(&p, "check", "web", "{'body_match':'ok'}", "body_match: (none) -> \"ok\"");
        assert_said(&p, "check", "web", "{'body_match':'fine'}", "body_match: \"ok\" -> \"fine\" lost ok");
        assert_said(&p, "check", "web", "{'tags':['a']}", "tags: (none) -> [a]");
        assert_said(&p, "check", "web", "{'tags':['b']}", "tags: [a] -> [b]");
}

static void test_secrets(void) {
        PLANNER(p);

        add(&p, "check",
                        "{'name':'web','type':'http','target':'https://ann:hunter@x/push/" TOKEN
                        "?key=hunter&page=2',"
                        "'headers':['X-Foo: hunter','Accept: "
                        "a/b'],'data':'hunter','proxy':'http://u:hunter@p:1'}");
        assert_said(&p, "check", "web", "{'target':'https://x/ok','headers':[],'data':'','proxy':''}",
                        "target: \"https://***@x/push/***?key=***&page=2\" -> \"https://x/ok\"\n"
                        "headers: [X-Foo: ***, Accept: a/b] -> (none)\n"
                        "data: \"***\" -> (none)\n"
                        "proxy: \"http://***@p:1\" -> (none)");
        assert_said(&p, "check", "web", "{'description':'See https://wiki/a?key=hunter now'}",
                        "description: (none) -> \"See https://wiki/a?key=*** now\"");

        add(&p, "alert",
                        "{'name':'run','type':'command','command':'/bin/n --key=" TOKEN
                        " https://u:hunter@x/?key=hunter'}");
        assert_said(&p, "alert", "run", "{'command':'/bin/n -v'}",
                        "command: \"/bin/n --key=*** https://***@x/?key=***\" -> \"/bin/n -v\"");
}

static void test_long_text(void) {
        g_autofree char *start = g_strnfill(200, '.');
        g_autofree char *old = g_strdup_printf("{'description':'%sé old'}", start),
                        *new = g_strdup_printf("{'description':'%sé new'}", start);
        PLANNER(p);

        (void) said(&p, "check", "name-0", old);
        assert_said(&p, "check", "name-0", new,
                        "description: \"…..................é old\" -> \"…..................é new\"");
}

static void test_other_objects(void) {
        PLANNER(p);

        assert_done(planner_ask(&p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'shop','checks':['name-0']}"));
        assert_said(&p, "page", "shop", "{'checks':['name-1'],'time_zone':'Europe/Berlin'}",
                        "time_zone: UTC (default) -> \"Europe/Berlin\"\nchecks: [name-0] -> [name-1]");
        assert_said(&p, "document", "", "{'heartbeat_url':'https://x/hunter'}",
                        "heartbeat_url: (none) -> ***");
}

/* The page stores the IDs of its checks. */
static void test_page_items(void) {
        PLANNER(p);

        assert_done(planner_ask(&p, CHANGE_ADD_PAGE, "page", NULL, "{'name':'shop','checks':['name-0']}"));
        assert_said(&p, "page", "shop", "{'labels':[{'check':'name-0','label':'Cart'}]}",
                        "labels: (none) -> [name-0=Cart]");
        assert_said(&p, "page", "shop", "{'groups':[{'name':'A','checks':['name-1'],'tags':['web']}]}",
                        "groups: (none) -> [A=name-1, A=tag web]");
        assert_said(&p, "page", "shop", "{'groups':[{'name':'B','checks':['name-2']}]}",
                        "groups: [A=name-1, A=tag web] -> [B=name-2]");
        assert_said(&p, "page", "shop", "{'links':[{'text':'Help','url':'https://x/help'}]}",
                        "links: (none) -> [Help=https://x/help]");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/cluster/edited-fields/recipients", test_recipients);
        g_test_add_func("/cluster/edited-fields/conditions", test_conditions);
        g_test_add_func("/cluster/edited-fields/secrets", test_secrets);
        g_test_add_func("/cluster/edited-fields/long-text", test_long_text);
        g_test_add_func("/cluster/edited-fields/other-objects", test_other_objects);
        g_test_add_func("/cluster/edited-fields/page-items", test_page_items);
        return g_test_run();
}
