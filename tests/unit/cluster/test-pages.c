/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/limits.h"
#include "cluster/page-checks.h"
#include "config/hand-edit.h"
#include "config/replace.h"
#include "planner.h"

#define PLANNER(p) _cleanup_(planner_done) Planner p = { .value = fixture_value(0, 3, 0) }
#define SHOP                                                                                                \
        "{'id':'p','name':'shop','tags':['t'],'groups':[{'name':'G','checks':['name-1']}],"                 \
        "'labels':[{'check':'name-1','label':'One'}]}"

static const char *add(Planner *p, const char *body) {
        return planner_ask(p, CHANGE_ADD_PAGE, "page", NULL, body);
}

static void edit_check(Planner *p, const char *name, const char *body) {
        assert_done(planner_ask(p, CHANGE_EDIT, "check", name, body));
}

/* "GROUP/LABEL " of each check of the page "p" */
static const char *shown(const Planner *p) {
        const Page *page = value_object(p->value, RECORD_PAGE, "p");
        _cleanup_(selectors_freep) Selectors *by_tag = checks_by_tag(p->value);
        g_autoptr(GArray) checks = page_checks(p->value, page, NULL);
        g_autoptr(GArray) indexed = page_checks_indexed(p->value, by_tag, page, NULL);
        g_autoptr(GString) text = g_string_new(NULL);

        g_assert_cmpuint(indexed->len, ==, checks->len);
        for (unsigned i = 0; i < checks->len; i++) {
                const PageCheck *a = &g_array_index(checks, PageCheck, i);
                const PageCheck *b = &g_array_index(indexed, PageCheck, i);

                g_assert_true(a->check == b->check && a->group == b->group);
        }
        for (unsigned i = 0; i < checks->len; i++)
                g_string_append_printf(text, "%s/%s ", g_array_index(checks, PageCheck, i).group ?: "",
                                g_array_index(checks, PageCheck, i).label);
        return g_intern_string(g_strchomp(text->str));
}

static void test_rules(void) {
        static const char *const cases[][2] = {
                { "{}", "name: missing" },
                { "{'name':'../x'}", "name: is a part of the page's address" },
                { "{'name':'beat'}", "/beat" },
                { "{'name':'a','url':'javascript:alert(1)'}", "url: " },
                { "{'name':'a','url':'https://u:p@example.org/'}", "url: " },
                { "{'name':'a','time_zone':'Berlin'}", "time_zone: " },
                { "{'name':'a','logo':'https://example.org/a.png'}", "logo: " },
                { "{'name':'a','css':'</style>'}", "css: " },
                { "{'name':'a','language':'de_DE'}", "language: not a language tag" },
                { "{'name':'a','language':'it'}",
                                "language: it is not built in; use one of de, en, es, fr" },
                { "{'name':'a','words':'since = {x}'}", "words: line 1: " },
                { "{'name':'a','checks':['none']}", "checks: there is no check" },
                { "{'name':'a','groups':[{'name':'G'},{'name':'G'}]}", "groups[1].name: " },
                { "{'name':'a','groups':[{'name':'G','checks':['none']}]}", "groups[0].checks: " },
                { "{'name':'a','labels':[{'check':'name-1'}]}", "labels[0].label: " },
                { "{'name':'a','labels':[{'check':'none','label':'x'}]}", "labels[0].check: " },
        };
        PLANNER(p);

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_refused(add(&p, cases[i][0]), cases[i][1]);
}

static void raise_level(Planner *p, uint64_t level) {
        fixture_put(&p->value, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ level }));
}

/* fields: JSON that follows the name */
static void add_pages(Planner *p, unsigned first, unsigned end, const char *fields) {
        for (unsigned i = first; i < end; i++) {
                g_autofree char *body = g_strdup_printf("{'name':'p%u'%s}", i, fields);

                assert_done(add(p, body));
        }
}

static void test_most_pages(void) {
        _cleanup_(document_freep) Document *document = document_new();
        g_autofree char *refusal = NULL;
        PLANNER(p);

        document->pages = object_list_new(&page_type);
        for (unsigned i = 0; i < 16; i++)
                g_ptr_array_add(document->pages, page_new());
        raise_level(&p, LEVEL_2_0);
        g_assert_null(change_level_refusal(p.value, &document_type, document));
        g_ptr_array_add(document->pages, page_new());
        refusal = change_level_refusal(p.value, &document_type, document);
        g_assert_nonnull(refusal);

        add_pages(&p, 0, 16, "");
        assert_refused(add(&p, "{'name':'more'}"), "more than 16 pages needs all nodes to be upgraded");
        assert_done(planner_ask(&p, CHANGE_EDIT_PAGE, "page", "p0", "{'title':'Still editable'}"));

        raise_level(&p, LEVEL_2_1);
        g_assert_null(change_level_refusal(p.value, &document_type, document));
        add_pages(&p, 16, PAGES_MAX, "");
        assert_refused(add(&p, "{'name':'more'}"), "maximum of 256 pages");
}

static void test_assets_of_all_pages(void) {
        g_autofree char *css = g_strnfill(PAGE_ASSET_MAX_BYTES, 'a');
        g_autofree char *fields = g_strdup_printf(",'css':'%s'", css);
        const unsigned n_fitting = PAGES_ASSETS_MAX_BYTES / PAGE_ASSET_MAX_BYTES;
        PLANNER(p);

        g_assert_cmpuint(PAGES_ASSETS_MAX_BYTES % PAGE_ASSET_MAX_BYTES, ==, 0);
        raise_level(&p, LEVEL_2_1);
        add_pages(&p, 0, n_fitting, fields);
        assert_refused(add(&p, "{'name':'more','css':'a'}"), "1376257 bytes, but at most 1376256");
        assert_done(add(&p, "{'name':'more'}"));
        assert_refused(planner_ask(&p, CHANGE_EDIT_PAGE, "page", "more", "{'css':'a'}"), "of all pages");
        assert_done(planner_ask(&p, CHANGE_EDIT_PAGE, "page", "p0", "{'css':'a'}"));
        assert_done(planner_ask(&p, CHANGE_EDIT_PAGE, "page", "more", "{'css':'a'}"));
}

static void test_combined_tags(void) {
        PLANNER(p);

        edit_check(&p, "name-0", "{'tags':['shop']}");
        edit_check(&p, "name-1", "{'tags':['prod','shop']}");
        edit_check(&p, "name-2", "{'tags':['prod','db']}");
        assert_done(add(&p,
                        "{'id':'p','name':'a','tags':['db'],'groups':[{'name':'G','tags':['shop+prod']}]}"));
        g_assert_cmpstr(shown(&p), ==, "/name-2 G/name-1");
}

static void test_selection_follows_checks(void) {
        PLANNER(p);

        assert_done(add(&p, SHOP));
        edit_check(&p, "name-1", "{'tags':['t'],'name':'one'}");
        edit_check(&p, "name-2", "{'tags':['t']}");
        g_assert_cmpstr(shown(&p), ==, "/name-2 G/One");
        assert_done(planner_ask(&p, CHANGE_REMOVE, "check", "one", NULL));
        edit_check(&p, "name-0", "{'name':'one'}");
        g_assert_cmpstr(shown(&p), ==, "/name-2");
}

static void test_most_checks(void) {
        _cleanup_(value_unrefp) Value *value = fixture_value(0, PAGE_CHECKS_MAX + 1, 0);
        g_autoptr(GPtrArray) checks = value_in_order(value, RECORD_CHECK), names = g_ptr_array_new();
        g_autoptr(GArray) selected = NULL;
        size_t omitted;

        FOREACH (const Check, check, checks)
                g_ptr_array_add(names, check->name);
        g_ptr_array_add(names, NULL);
        selected = page_checks(value, &(Page){ .checks = (char **) names->pdata }, &omitted);
        g_assert_cmpuint(selected->len, ==, PAGE_CHECKS_MAX);
        g_assert_cmpuint(omitted, ==, 1);
}

static void test_tags_give_way_to_names(void) {
        _cleanup_(planner_done) Planner p = { .value = fixture_value(0, PAGE_CHECKS_MAX + 1, 0) };

        for (unsigned i = 0; i <= PAGE_CHECKS_MAX; i++) {
                g_autofree char *name = g_strdup_printf("name-%u", i);

                edit_check(&p, name, "{'tags':['t']}");
        }
        assert_done(add(&p, SHOP));
        g_assert_true(g_str_has_suffix(shown(&p), "/name-199 G/One"));
}

static void test_older_nodes(void) {
        _cleanup_(document_freep) Document *document = NULL;
        PLANNER(p);

        /* as after a rename under an older master */
        fixture_put(&p.value, RECORD_PAGE,
                        page_copy(&(Page){ .id = "p",
                                        .name = "shop",
                                        .checks = (char *[]){ "old", "name-0", NULL } }));
        assert_done(planner_ask(&p, CHANGE_EDIT_PAGE, "page", "shop", "{'title':'Shop'}"));
        g_assert_cmpstr(shown(&p), ==, "/name-0");

        document = value_document(p.value);
        object_clear_field(object_field(&document_type, "pages"), document);
        assert_done(planner_apply(&p, document));
        g_assert_nonnull(value_find(p.value, RECORD_PAGE, "p"));
}

/* The names of the pages after an edit that has these last lines, or the error. */
static const char *pages_after(Planner *p, const char *lines) {
        _cleanup_(document_freep) Document *current = value_document(p->value);
        g_autofree char *text =
                        g_strconcat("checks: [{name: name-1, type: tcp, target: 'a:1'}]\n", lines, NULL);
        _cleanup_(hand_edit_freep) HandEdit *edit = hand_edit_judge(&(HandEditInput){ .text = text,
                        .size = strlen(text),
                        .asked = true,
                        .replace = true,
                        .current = current,
                        .next_id = planner_id,
                        .userdata = p });
        g_autoptr(GString) names = g_string_new(NULL);

        if (!edit->merged)
                return g_intern_string(edit->reason);
        FOREACH (const Page, page, edit->merged->pages)
                g_string_append(names, page->name);
        return g_intern_string(names->str);
}

static void test_missing_list_is_unchanged(void) {
        PLANNER(p);

        assert_done(add(&p, SHOP));
        g_assert_cmpstr(pages_after(&p, ""), ==, "shop");
        g_assert_cmpstr(pages_after(&p, "pages: []"), ==, "");
        g_assert_cmpstr(pages_after(&p, "pages: [{name: new, checks: [name-1]}]"), ==, "new");
        assert_refused(pages_after(&p, "pages:\n- name: new\n  checks: [name-2]"),
                        "pages[0].checks: there is no");
}

/* The file is older than the restore that has set the origin. */
static void test_replace_keeps_the_origin(void) {
        _cleanup_(document_freep) Document *current = NULL, *wanted = NULL;
        PLANNER(p);

        assert_done(add(&p, "{'name':'shop','origin':'old'}"));
        current = value_document(p.value);
        wanted = document_copy(current);
        object_clear_field(object_field(&page_type, "origin"), wanted->pages->pdata[0]);
        replace_complete(wanted, current, /* owner= */ NULL, planner_id, &p);
        g_assert_cmpstr(((const Page *) wanted->pages->pdata[0])->origin, ==, "old");
}

static void test_links_and_after(void) {
        PLANNER(p);

        assert_refused(add(&p, "{'name':'a','links':[{'text':'A','url':'javascript:a'}]}"),
                        "does not begin");
        assert_refused(add(&p, "{'name':'a','links':[{'text':'A'}]}"), "does not begin");
        assert_refused(add(&p, "{'name':'a','links':[{'text':'A','url':'mailto:a'}]}"), "must be like");
        assert_refused(add(&p, "{'name':'a','links':[{'text':'A','url':'http://a b'}]}"), "space");
        assert_refused(add(&p, "{'name':'a','links':[{'text':'A','url':'http://me:secret@a/'}]}"), "login");
        assert_refused(add(&p, "{'name':'a','links':[{'url':'http://a'}]}"), "missing");
        assert_refused(add(&p, "{'name':'a','links':[{'text':'A','url':'http://a'},{'text':'A','url':'http:/"
                               "/b'}]}"),
                        "in use");
        assert_refused(add(&p, "{'name':'a','after':'24h1s'}"), "at most 24h");
        assert_done(add(&p, "{'name':'a','after':'24h','description':'a\\nb','links':[{'text':'A','url':'"
                            "https://a/@b?c=d'},{'text':'B','url':'mailto:a@b'}]}"));
}

static void test_notes(void) {
        const StatusNote *note;
        uint64_t version;
        PLANNER(p);

        assert_done(add(&p, SHOP));
        version = value_meta(p.value)->version;
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':' ','all':true}"), "empty");
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a'}"), "name checks");
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'\\u001b','all':true}"), "control");
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a','all':true,'status':'x'}"),
                        "status");
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a','all':true,'impact':'x'}"),
                        "impact");
        assert_refused(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a','checks':['none']}"),
                        "no check");

        assert_done(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a','checks':['name-0']}"));
        assert_list(p.answer->affected, "");
        assert_done(planner_ask(&p, CHANGE_NOTE, NULL, NULL, "{'text':'a','checks':['name-1']}"));
        assert_list(p.answer->affected, "shop");
        note = value_object(p.value, RECORD_NOTE, p.answer->object_id);
        g_assert_cmpstr(note->thread, ==, note->id);
        assert_list(note->checks, value_check(p.value, "name-1")->id);
        g_assert_cmpuint(value_meta(p.value)->version, ==, version);
        g_assert_nonnull(value_find(p.value, RECORD_CHANGE, p.answer->id));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/cluster/pages/rules", test_rules);
        g_test_add_func("/cluster/pages/most-pages", test_most_pages);
        g_test_add_func("/cluster/pages/assets-of-all-pages", test_assets_of_all_pages);
        g_test_add_func("/cluster/pages/combined-tags", test_combined_tags);
        g_test_add_func("/cluster/pages/selection-follows-checks", test_selection_follows_checks);
        g_test_add_func("/cluster/pages/most-checks", test_most_checks);
        g_test_add_func("/cluster/pages/tags-give-way-to-names", test_tags_give_way_to_names);
        g_test_add_func("/cluster/pages/older-nodes", test_older_nodes);
        g_test_add_func("/cluster/pages/missing-list-is-unchanged", test_missing_list_is_unchanged);
        g_test_add_func("/cluster/pages/replace-keeps-the-origin", test_replace_keeps_the_origin);
        g_test_add_func("/cluster/pages/notes", test_notes);
        g_test_add_func("/cluster/pages/links-and-after", test_links_and_after);
        return g_test_run();
}
