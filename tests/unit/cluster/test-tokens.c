/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scope of a token, as the master judges it. The token "ci" has the tags preview and review, and may
 * probe the hosts below preview.example.com. */

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "cluster/tag-index.h"
#include "cluster/token-reach.h"
#include "model/error-parts.h"
#include "model/kinds.h"
#include "planner.h"

#define NOW (UINT64_C(1800000000) * USEC_PER_SEC)
#define RIGHTS "'allow':['on-call','configure']"
#define SCOPE "'tags':['preview','review'],'targets':['*.preview.example.com','192.0.2.7']"
#define TARGET "'type':'http','target':'https://42.preview.example.com/'"
#define PREVIEW TARGET ",'tags':['preview']"
#define SMTP "'type':'smtp','smtp_host':'mail','smtp_from':'q@example.com','smtp_to':['a@example.com']"

#define assert_answer(planner, expected, expected_field)                                                    \
        do {                                                                                                \
                const ChangeAnswer *answer_ = (planner)->answer;                                            \
                g_test_message("%s", answer_->text ?: "");                                                  \
                g_assert_cmpstr(change_outcome_to_string(answer_->outcome), ==, expected);                  \
                g_assert_cmpstr(answer_->error ? answer_->error->field ?: "" : "", ==, expected_field);     \
        } while (0)

/* The ID of a token is its name here. members: of a JSON object, with ' for ". */
static void ask(Planner *planner, const char *token, ChangeKind kind, const char *noun, const char *target,
                const char *members) {
        g_autofree char *id = planner_id(planner);
        g_autofree char *json = g_strdelimit(g_strdup_printf("{%s}", members), "'", '"');
        const Change change = {
                .id = id,
                .kind = kind,
                .object_kind = (char *) noun,
                .target = (char *) target,
                .body = json,
                .asked_at = planner->now,
                .token = (char *) token,
        };
        Delta *delta;

        (void) change_answer_free(planner->answer);
        change_plan(planner->value, &change, planner->now, "leader", planner_id, planner, &delta,
                        &planner->answer);
        g_assert_true((planner->answer->outcome == CHANGE_DONE) == (delta != NULL));
        if (delta)
                fixture_apply(&planner->value, delta);
}

static void put_check(Planner *planner, const char *name, const char *members) {
        ask(planner, "ci", CHANGE_PUT, "check", name, members);
}

static void put_window(Planner *planner, const char *name, const char *members) {
        ask(planner, "ci", CHANGE_PUT, "window", name, members);
}

static void by_operator(Planner *planner, ChangeKind kind, const char *noun, const char *target,
                const char *members) {
        ask(planner, /* token= */ NULL, kind, noun, target, members);
        assert_answer(planner, "done", "");
}

static void add_token(Planner *planner, const char *name, const char *members) {
        _cleanup_(secret_freep) char *key = beat_key_encode(&(BeatKeyNumbers){ .secret = { 1 } });
        g_autofree char *grant = g_strdup_printf(
                        "'id':'%s','beat_key':'%s','request':{'name':'%s',%s}", name, key, name, members);

        ask(planner, /* token= */ NULL, CHANGE_ADD_TOKEN, /* noun= */ NULL, /* target= */ NULL, grant);
}

/* "git" shares a tag with the token, "prod" has another, and "alpha" is the check of a node. */
static Planner begin(void) {
        Planner planner = { .value = fixture_value(2, 0, USEC_PER_MINUTE), .now = NOW };
        Peer *peer = fixture_peer(0);

        peer->name = g_strdup("alpha");
        fixture_put(&planner.value, RECORD_PEER, peer);
        fixture_put(&planner.value, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ LEVEL_OWN }));
        by_operator(&planner, CHANGE_ADD, "alert", NULL, "'name':'pager','default':true," SMTP);
        by_operator(&planner, CHANGE_ADD, "alert", NULL, "'name':'chat','tags':['preview']," SMTP);
        by_operator(&planner, CHANGE_ADD, "check", NULL, "'id':'git-id','name':'git'," PREVIEW);
        by_operator(&planner, CHANGE_ADD, "check", NULL,
                        "'id':'prod-id','name':'prod','tags':['prod']," TARGET);
        g_assert_nonnull(value_check(planner.value, "alpha"));
        add_token(&planner, "ci", RIGHTS "," SCOPE);
        assert_answer(&planner, "done", "");
        return planner;
}

static uint64_t version(const Planner *planner) {
        return value_meta(planner->value)->version;
}

/* ---- checks ---- */

static void test_put_repeats(void) {
        _cleanup_(planner_done) Planner planner = begin();
        const uint64_t before = version(&planner);
        g_autofree char *id = NULL;

        for (unsigned i = 0; i < 3; i++) {
                put_check(&planner, "pr-1", PREVIEW ",'bearer':'own','json':['load <= 5']");
                assert_answer(&planner, "done", "");
                g_assert_true(planner.answer->created == (i == 0));
                g_assert_cmpstr(planner.answer->token, ==, "ci");
        }
        g_assert_cmpuint(version(&planner), ==, before + 1);
        g_assert_cmpstr(value_check(planner.value, "pr-1")->owner, ==, "ci");
        g_assert_cmpint(value_check(planner.value, "pr-1")->follow, ==, FOLLOW_OFF);

        id = g_strdup(value_check(planner.value, "pr-1")->id);
        put_check(&planner, "pr-1", PREVIEW);
        g_assert_cmpstr(value_check(planner.value, "pr-1")->id, ==, id);
        g_assert_null(value_check(planner.value, "pr-1")->bearer);
        put_check(&planner, "pr-1", "'type':'icmp','target':'192.0.2.7','tags':['preview']");
        assert_answer(&planner, "invalid", "type");
}

static void test_put_keeps_fields_of_operator(void) {
        _cleanup_(planner_done) Planner planner = begin();
        const Check *check;

        put_check(&planner, "pr-1", PREVIEW);
        by_operator(&planner, CHANGE_EDIT, "check", "pr-1",
                        "'alert_ids':['pager'],'nodes':['alpha'],'method':'DELETE','bearer':'of-operator'");
        put_check(&planner, "pr-1", PREVIEW ",'interval':'1m'");
        assert_answer(&planner, "done", "");
        check = value_check(planner.value, "pr-1");
        g_assert_cmpuint(g_strv_length(check->alert_ids), ==, 1);
        g_assert_cmpuint(g_strv_length(check->nodes), ==, 1);
        g_assert_cmpstr(check->method, ==, "DELETE");
        g_assert_null(check->bearer);

        put_check(&planner, "pr-1",
                        "'type':'http','target':'https://43.preview.example.com/','tags':['preview']");
        assert_answer(&planner, "forbidden", "target");
}

/* Otherwise a token could aim the nodes at any address behind that line. */
static void test_path_pins_target(void) {
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-2", PREVIEW);
        put_check(&planner, "pr-1", PREVIEW ",'via':'pr-2'");
        assert_answer(&planner, "forbidden", "via");

        put_check(&planner, "pr-1", PREVIEW);
        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'via':'pr-2'");
        put_check(&planner, "pr-1",
                        "'type':'http','target':'https://43.preview.example.com/','tags':['preview']");
        assert_answer(&planner, "forbidden", "target");
}

static bool is_disabled_after_put(Planner *planner) {
        put_check(planner, "pr-1", PREVIEW);
        assert_answer(planner, "done", "");
        return value_check(planner->value, "pr-1")->disabled;
}

static void test_who_enables(void) {
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-1", PREVIEW ",'disabled':true");
        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'alert_ids':['pager']");
        g_assert_false(is_disabled_after_put(&planner));

        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'disabled':true");
        g_assert_true(is_disabled_after_put(&planner));
        put_check(&planner, "pr-1", PREVIEW ",'disabled':true");
        g_assert_true(is_disabled_after_put(&planner));

        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'disabled':false");
        g_assert_false(is_disabled_after_put(&planner));

        put_check(&planner, "pr-1", PREVIEW ",'disabled':true");
        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'disabled':true");
        g_assert_true(is_disabled_after_put(&planner));
}

static void test_refused_checks(void) {
        static const struct {
                const char *field, *members;
        } cases[] = {
                { "tags", TARGET },
                { "tags", TARGET ",'tags':['prod']" },
                { "tags", TARGET ",'tags':['preview','prod']" },
                { "interval", PREVIEW ",'interval':'1s'" },
                { "interval", PREVIEW ",'interval':'9.9s'" },
                { "follow", PREVIEW ",'follow':'on'" },
                { "headers", PREVIEW ",'headers':['Accept: a','hOST: prod.example.com']" },
                { "bearer", PREVIEW ",'bearer':{'credential':'prod'}" },
                { "bearer", PREVIEW ",'bearer':{'kept':true}" },
                { "password", PREVIEW ",'user':'a','password':{'credential':'prod'}" },
                { "secret_headers", PREVIEW ",'secret_headers':{'credential':'prod'}" },
        };
        _cleanup_(planner_done) Planner planner = begin();

        for (unsigned exists = 0; exists < 2; exists++) {
                for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                        put_check(&planner, "pr-1", cases[i].members);
                        assert_answer(&planner, "forbidden", cases[i].field);
                }
                put_check(&planner, "pr-1", PREVIEW ",'interval':'10s','follow':'off'");
                assert_answer(&planner, "done", "");
        }
}

static void test_targets(void) {
        static const struct {
                const char *type, *target, *outcome;
        } cases[] = {
                { "http", "https://a.b.PREVIEW.example.com:8443/x", "done" },
                { "http", "http://192.0.2.7/", "done" },
                { "tcp", "a.preview.example.com:22", "done" },
                { "tls", "a.preview.example.com", "done" },
                { "icmp", "192.0.2.7", "done" },
                { "http", "https://preview.example.com/", "forbidden" },
                { "http", "https://xpreview.example.com/", "forbidden" },
                { "http", "https://a.preview.example.com.example.org/", "forbidden" },
                { "http", "https://a.preview.example.com@example.org/", "forbidden" },
                { "http", "https://a.preview.example.com:x@example.org/", "forbidden" },
                { "http", "https://example.org/a.preview.example.com", "forbidden" },
                { "http", "https://example.org?.preview.example.com", "forbidden" },
                { "http", "https://example.org#.preview.example.com", "forbidden" },
                { "http", "https://ü.preview.example.com/", "forbidden" },
                { "http", "http://192.0.2.70/", "forbidden" },
                { "http", "http://[2001:db8::1%25a.preview.example.com]/", "forbidden" },
                { "tcp", "example.org:22", "forbidden" },
                { "tls", "example.org", "forbidden" },
                { "icmp", "2001:db8::1%a.preview.example.com", "forbidden" },
        };
        _cleanup_(planner_done) Planner planner = begin();

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *name = g_strdup_printf("pr-%zu", i);
                g_autofree char *members = g_strdup_printf("'type':'%s','target':'%s','tags':['preview']",
                                cases[i].type, cases[i].target);

                g_test_message("%s", members);
                put_check(&planner, name, members);
                assert_answer(&planner, cases[i].outcome,
                                g_str_equal(cases[i].outcome, "done") ? "" : "target");
        }
}

static void test_every_type(void) {
        _cleanup_(planner_done) Planner planner = begin();
        g_autoptr(GString) admitted = g_string_new(NULL);

        for (size_t i = 0; i < check_kind_table.n; i++) {
                const char *type = strtab_to_string(&check_kind_table, (int) i);
                g_autofree char *members = g_strdup_printf("'type':'%s','tags':['preview']", type);

                put_check(&planner, "pr-1", members);
                if (planner.answer->outcome == CHANGE_FORBIDDEN)
                        assert_answer(&planner, "forbidden", "type");
                else
                        g_string_append_printf(admitted, " %s", type);
        }
        g_assert_cmpstr(admitted->str, ==, " http tcp icmp tls beat");
}

static const char *filled_value(const Field *field) {
        switch (field->type) {
        case FIELD_BOOL:
                return "true";
        case FIELD_UINT:
        case FIELD_USEC:
                return "4";
        case FIELD_DURATION:
                return "'1m'";
        case FIELD_TIME:
                return "'2030-01-01T00:00:00Z'";
        case FIELD_STRV:
                return "['1']";
        case FIELD_STRING:
                return "'1'";
        default:
                g_error("no value for the type of %s", field->name);
        }
}

/* Returns the open fields. */
static char *refuse_closed_fields(Planner *planner, const ObjectType *type, const char *valid) {
        GString *open = g_string_new(NULL);

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                g_autofree char *members = NULL;

                if (field->flags & FIELD_TOKEN) {
                        g_string_append_printf(open, " %s", field->name);
                        continue;
                }
                members = g_strdup_printf("%s,'%s':%s", valid, field->name, filled_value(field));
                g_test_message("%s", members);
                ask(planner, "ci", CHANGE_PUT, type->name, "x", members);
                if (field->flags & FIELD_INTERNAL && !(field->flags & FIELD_SHOWN))
                        g_assert_cmpint(planner->answer->outcome, ==, CHANGE_INVALID); /* for any caller */
                else
                        assert_answer(planner, "forbidden", field->twin ?: field->name);
        }
        return g_string_free(open, /* free_segment= */ FALSE);
}

/* Before you open a field, read "A token of the HTTP API" in docs/development/threats.md. */
static void test_every_field(void) {
        _cleanup_(planner_done) Planner planner = begin();
        g_autofree char *of_check = refuse_closed_fields(&planner, &check_type, PREVIEW);
        g_autofree char *of_window = refuse_closed_fields(&planner, &maintenance_type, "'tags':['preview']");

        g_assert_cmpstr(of_check, ==,
                        " name type target interval timeout expect_status body_match depends_on tags after"
                        " description disabled json follow headers user password bearer secret_headers"
                        " slower_than ip every schedule grace max_runtime token starttls insecure "
                        "ignore_expiry"
                        " unstable");
        g_assert_cmpstr(of_window, ==, " name checks tags all duration reason announce");
}

static void test_every_change(void) {
        static const char *const nouns[] = { "alert", "peer", "page", "document", "token" };
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-1", PREVIEW);
        for (ChangeKind kind = 0; kind < _CHANGE_KIND_MAX; kind++) {
                if (kind == CHANGE_PUT || kind == CHANGE_REMOVE || kind == CHANGE_ACKNOWLEDGE)
                        continue;
                ask(&planner, "ci", kind, "check", "pr-1", "");
                assert_answer(&planner, "forbidden", "");
        }
        for (size_t i = 0; i < G_N_ELEMENTS(nouns); i++) {
                ask(&planner, "ci", CHANGE_PUT, nouns[i], "chat", "");
                assert_answer(&planner, "forbidden", "");
                ask(&planner, "ci", CHANGE_REMOVE, nouns[i], "chat", "");
                assert_answer(&planner, "forbidden", "");
        }
}

static void test_other_owners(void) {
        static const char *const targets[] = { "git", "git-id", "prod", "prod-id", "alpha", "node-0",
                "theirs" };
        _cleanup_(planner_done) Planner planner = begin();

        add_token(&planner, "other", RIGHTS "," SCOPE);
        ask(&planner, "other", CHANGE_PUT, "check", "theirs", PREVIEW);
        for (size_t i = 0; i < G_N_ELEMENTS(targets); i++) {
                put_check(&planner, targets[i], PREVIEW);
                assert_answer(&planner, "exists", "name");
                ask(&planner, "ci", CHANGE_REMOVE, "check", targets[i], "");
                assert_answer(&planner, "exists", "name");
        }

        by_operator(&planner, CHANGE_ADD, "window", NULL, "'name':'dba','tags':['preview']");
        put_window(&planner, "dba", "'tags':['preview']");
        assert_answer(&planner, "exists", "name");
        ask(&planner, "ci", CHANGE_REMOVE, "window", "dba", "");
        assert_answer(&planner, "exists", "name");

        add_token(&planner, "heir", RIGHTS "," SCOPE ",'owner':'other'");
        ask(&planner, "heir", CHANGE_REMOVE, "check", "theirs", "");
        assert_answer(&planner, "done", "");
}

static void assert_untouchable(Planner *planner, const char *field) {
        put_check(planner, "pr-1", PREVIEW ",'interval':'1m'");
        assert_answer(planner, "forbidden", field);
        ask(planner, "ci", CHANGE_REMOVE, "check", "pr-1", "");
        assert_answer(planner, "forbidden", field);
}

static void test_old_foreign_tag(void) {
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-1", PREVIEW);
        by_operator(&planner, CHANGE_EDIT, "check", "pr-1", "'tags':['preview','prod']");
        assert_untouchable(&planner, "tags");
}

static void test_pages(void) {
        static const char *const pages[] = {
                "'checks':['pr-1']",
                "'groups':[{'name':'g','checks':['pr-1']}]",
                "'checks':['git'],'degraded_by':[{'check':'git','by':'pr-1'}]",
                "'tags':['review']",
                "'groups':[{'name':'g','tags':['review']}]",
        };
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-1", TARGET ",'tags':['review']");
        for (size_t i = 0; i < G_N_ELEMENTS(pages); i++) {
                g_autofree char *page = g_strconcat("'name':'public',", pages[i], NULL);

                by_operator(&planner, CHANGE_ADD_PAGE, "page", NULL, page);
                assert_untouchable(&planner, "");
                by_operator(&planner, CHANGE_REMOVE_PAGE, "page", "public", "");
        }

        by_operator(&planner, CHANGE_ADD_PAGE, "page", NULL, "'name':'public','tags':['preview']");
        put_check(&planner, "pr-1", PREVIEW);
        assert_answer(&planner, "forbidden", "");
        put_check(&planner, "pr-2", PREVIEW);
        assert_answer(&planner, "forbidden", "");
        add_token(&planner, "herald", "'allow':['configure','announce']," SCOPE);
        ask(&planner, "herald", CHANGE_PUT, "check", "pr-2", PREVIEW);
        assert_answer(&planner, "done", "");
}

static void test_dependencies(void) {
        _cleanup_(planner_done) Planner planner = begin();

        put_check(&planner, "pr-1", PREVIEW ",'depends_on':['prod']");
        g_assert_cmpstr(planner.answer->text, ==, "depends_on: there is no check \"prod\"");
        put_check(&planner, "pr-1", PREVIEW ",'depends_on':['none']");
        g_assert_cmpstr(planner.answer->text, ==, "depends_on: there is no check \"none\"");
        put_check(&planner, "pr-1", PREVIEW ",'depends_on':['git']");
        assert_answer(&planner, "done", "");

        put_check(&planner, "pr-1", PREVIEW);
        by_operator(&planner, CHANGE_EDIT, "check", "prod", "'depends_on':['pr-1']");
        by_operator(&planner, CHANGE_EDIT, "check", "git", "'depends_on':['prod']");
        put_check(&planner, "pr-1", PREVIEW ",'depends_on':['git']");
        g_assert_cmpstr(planner.answer->text, ==,
                        "depends_on: forms a cycle; remove one of these dependencies");

        /* Another team cannot block the clean-up. */
        ask(&planner, "ci", CHANGE_REMOVE, "check", "pr-1", "");
        assert_answer(&planner, "done", "");
}

static void fill(Planner *planner, const char *noun, unsigned max, const char *members) {
        for (unsigned i = 0; i <= max; i++) {
                g_autofree char *name = g_strdup_printf("pr-%u", i);

                ask(planner, "ci", CHANGE_PUT, noun, name, members);
                assert_answer(planner, i < max ? "done" : "forbidden", "");
        }
}

static void test_quotas(void) {
        _cleanup_(planner_done) Planner planner = begin();

        fill(&planner, "check", 100, PREVIEW);
        fill(&planner, "window", 16, "'tags':['preview']");
        put_check(&planner, "pr-0", PREVIEW ",'interval':'1m'");
        assert_answer(&planner, "done", "");
        put_window(&planner, "pr-0", "'tags':['review']");
        assert_answer(&planner, "done", "");

        add_token(&planner, "ci-2", RIGHTS "," SCOPE ",'owner':'ci'");
        ask(&planner, "ci-2", CHANGE_PUT, "check", "more", PREVIEW);
        assert_answer(&planner, "forbidden", "");
}

/* ---- who is notified ---- */

static void assert_alerts(const Planner *planner, const char *check, const char *expected) {
        g_autoptr(GPtrArray) alerts = value_in_order(planner->value, RECORD_ALERT);
        g_autoptr(GPtrArray) effective = effective_alerts(value_check(planner->value, check), alerts);
        g_autoptr(GString) names = g_string_new(NULL);

        FOREACH (const Alert, alert, effective)
                g_string_append_printf(names, "%s%s", names->len > 0 ? " " : "", alert->name);
        g_assert_cmpstr(names->str, ==, expected);
}

/* The check gets the name of the token. */
static void assert_notified(Planner *planner, const char *token, const char *tag, const char *expected) {
        g_autofree char *members = g_strdup_printf(TARGET ",'tags':['%s']", tag);

        ask(planner, token, CHANGE_PUT, "check", token, members);
        assert_answer(planner, "done", "");
        assert_alerts(planner, token, expected);
}

static void test_no_check_fails_unheard(void) {
        _cleanup_(planner_done) Planner planner = begin();

        assert_notified(&planner, "ci", "preview", "chat");
        assert_notified(&planner, "ci", "review", "pager");
        add_token(&planner, "all", RIGHTS ",'all':true,'targets':['any']");
        assert_notified(&planner, "all", "preview", "pager chat");
        g_assert_cmpint(value_check(planner.value, "all")->follow, ==, FOLLOW_ON);

        by_operator(&planner, CHANGE_EDIT, "alert", "chat", "'disabled':true");
        assert_notified(&planner, "ci", "preview", "pager");
        add_token(&planner, "undecided", RIGHTS "," SCOPE);
        assert_answer(&planner, "invalid", "default_alerts");
        add_token(&planner, "on-call", "'allow':['on-call'],'tags':['preview']");
        assert_answer(&planner, "done", "");
        add_token(&planner, "loud", RIGHTS "," SCOPE ",'default_alerts':'on'");
        assert_notified(&planner, "loud", "preview", "pager");
        add_token(&planner, "silent", RIGHTS "," SCOPE ",'default_alerts':'off'");
        assert_notified(&planner, "silent", "preview", "");
}

static void test_checks_follow_alerts(void) {
        static const struct {
                ChangeKind kind;
                const char *members, *expected;
        } steps[] = {
                { CHANGE_EDIT, "'disabled':true", "pager" },
                { CHANGE_EDIT, "'disabled':false", "chat" },
                { CHANGE_EDIT, "'tags':['prod']", "pager" },
                { CHANGE_EDIT, "'tags':['preview']", "chat" },
                { CHANGE_REMOVE, "", "pager" },
        };
        _cleanup_(planner_done) Planner planner = begin();

        add_token(&planner, "silent", RIGHTS "," SCOPE ",'default_alerts':'off'");
        add_token(&planner, "loud", RIGHTS "," SCOPE ",'default_alerts':'on'");
        assert_notified(&planner, "ci", "preview", "chat");
        assert_notified(&planner, "silent", "preview", "chat");
        assert_notified(&planner, "loud", "preview", "pager chat");
        by_operator(&planner, CHANGE_EDIT, "check", "git", "'owner':'files','no_default_alerts':true");

        for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
                by_operator(&planner, steps[i].kind, "alert", "chat", steps[i].members);
                assert_alerts(&planner, "ci", steps[i].expected);
                g_assert_true(value_check(planner.value, "silent")->no_default_alerts);
                g_assert_true(value_check(planner.value, "git")->no_default_alerts);
                g_assert_false(value_check(planner.value, "loud")->no_default_alerts);
        }
}

static void test_taking_over(void) {
        _cleanup_(planner_done) Planner planner = begin();

        assert_notified(&planner, "ci", "preview", "chat");
        by_operator(&planner, CHANGE_EDIT, "check", "ci", "'owner':'other'");
        assert_alerts(&planner, "ci", "chat");
        by_operator(&planner, CHANGE_EDIT, "check", "ci", "'owner':''");
        assert_alerts(&planner, "ci", "pager chat");

        by_operator(&planner, CHANGE_EDIT, "check", "ci", "'owner':'ci','no_default_alerts':true");
        by_operator(&planner, CHANGE_EDIT, "check", "ci", "'owner':'','no_default_alerts':true");
        by_operator(&planner, CHANGE_EDIT, "check", "ci", "'interval':'1m'");
        assert_alerts(&planner, "ci", "chat");
}

/* ---- windows and acknowledgements ---- */

static void test_refused_windows(void) {
        static const struct {
                const char *outcome, *field, *members;
        } cases[] = {
                { "forbidden", "all", "'all':true" },
                { "forbidden", "tags", "'tags':['preview','prod']" },
                { "invalid", "checks", "'checks':['git','prod']" },
                { "invalid", "checks", "'checks':['prod-id']" },
                { "forbidden", "tags", "'tags':['review']" }, /* of a node */
                { "forbidden", "checks", "'checks':['alpha']" },
                { "forbidden", "checks", "'checks':['node-0']" },
                { "forbidden", "schedule", "'tags':['preview'],'schedule':'03:00 UTC'" },
                { "forbidden", "duration", "'tags':['preview'],'duration':'24h1s'" },
                { "done", "", "'tags':['preview'],'checks':['git'],'duration':'24h'" },
        };
        _cleanup_(planner_done) Planner planner = begin();

        by_operator(&planner, CHANGE_EDIT, "check", "alpha", "'tags':['review']");
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                put_window(&planner, "job", cases[i].members);
                assert_answer(&planner, cases[i].outcome, cases[i].field);
        }
}

static void assert_window(const Planner *planner, usec_t start, usec_t duration) {
        const Maintenance *window = value_listed(planner->value, &document_lists[DOCUMENT_WINDOWS], "job");

        assert_answer(planner, "done", "");
        g_assert_cmpuint(window->start, ==, start);
        g_assert_cmpuint(window->duration, ==, duration);
}

static void test_combined_tags(void) {
        _cleanup_(planner_done) Planner planner = begin();

        add_token(&planner, "two", RIGHTS ",'tags':['preview+eu','review'],'targets':['*.example.com']");
        ask(&planner, "two", CHANGE_PUT, "check", "pr-1", TARGET ",'tags':['eu','preview']");
        assert_answer(&planner, "done", "");
        g_assert_true(value_check(planner.value, "pr-1")->no_default_alerts); /* "chat" has it */
        ask(&planner, "two", CHANGE_PUT, "check", "pr-2", TARGET ",'tags':['review','preview']");
        assert_answer(&planner, "forbidden", "tags");
        ask(&planner, "two", CHANGE_PUT, "check", "pr-2", TARGET ",'tags':['preview+eu']");
        assert_answer(&planner, "forbidden", "tags");

        ask(&planner, "two", CHANGE_PUT, "window", "job", "'tags':['preview']");
        assert_answer(&planner, "forbidden", "tags");
        ask(&planner, "two", CHANGE_PUT, "window", "job", "'tags':['eu+preview','review+prod']");
        assert_answer(&planner, "done", "");

        by_operator(&planner, CHANGE_EDIT, "check", "prod", "'tags':['review+us']");
        ask(&planner, "two", CHANGE_PUT, "window", "job", "'tags':['review+us']");
        assert_answer(&planner, "forbidden", "tags");
}

static void test_window_keeps_its_start(void) {
        _cleanup_(planner_done) Planner planner = begin();

        put_window(&planner, "job", "'tags':['preview'],'duration':'15m'");
        planner.now += 10 * USEC_PER_MINUTE;
        put_window(&planner, "job", "'tags':['preview'],'duration':'15m'");
        assert_window(&planner, NOW, 25 * USEC_PER_MINUTE);
        put_window(&planner, "job", "'tags':['preview'],'duration':'24h'");
        assert_window(&planner, NOW, USEC_PER_DAY + 10 * USEC_PER_MINUTE);

        planner.now += USEC_PER_DAY; /* it is over, but not removed yet */
        put_window(&planner, "job", "'tags':['preview'],'duration':'15m'");
        assert_window(&planner, planner.now, 15 * USEC_PER_MINUTE);
}

static void go_down(Planner *planner, const char *name) {
        const Check *check = value_check(planner->value, name);
        CheckStatus *status = fixture_status(check->id, CHECK_DOWN, 2);
        Incident *incident = incident_copy(&(Incident){ .id = (char *) name,
                        .phase = INCIDENT_OPEN,
                        .transition = &(Transition){ .check = (Check *) check } });

        status->incident = g_strdup(name);
        fixture_put(&planner->value, RECORD_STATUS, status);
        fixture_put(&planner->value, RECORD_INCIDENT, incident);
}

static void acknowledge(Planner *planner, const char *selection, usec_t duration) {
        g_autofree char *members =
                        g_strdup_printf("%s,'until':%" G_GUINT64_FORMAT, selection, NOW + duration);

        ask(planner, "ci", CHANGE_ACKNOWLEDGE, "check", /* target= */ NULL, members);
}

static void test_acknowledgements(void) {
        _cleanup_(planner_done) Planner planner = begin();

        for (unsigned is_down = 0; is_down < 2; is_down++) {
                acknowledge(&planner, "'all':true", USEC_PER_HOUR);
                assert_answer(&planner, "forbidden", "all");
                acknowledge(&planner, "'tags':['prod']", USEC_PER_HOUR);
                assert_answer(&planner, "forbidden", "tags");
                acknowledge(&planner, "'tags':['unused']", USEC_PER_HOUR);
                assert_answer(&planner, "forbidden", "tags");
                acknowledge(&planner, "'checks':['prod']", USEC_PER_HOUR);
                assert_answer(&planner, "invalid", "checks");
                acknowledge(&planner, "'checks':['git']", USEC_PER_DAY + 1);
                assert_answer(&planner, "forbidden", "duration");
                acknowledge(&planner, "'checks':['git']", USEC_PER_DAY);
                assert_answer(&planner, "done", "");
                assert_list(planner.answer->affected, is_down ? "git" : "");

                go_down(&planner, "git");
                go_down(&planner, "prod");
        }
}

static void test_window_of_other_scope(void) {
        _cleanup_(planner_done) Planner planner = begin();

        add_token(&planner, "release", "'owner':'ci','allow':['on-call'],'tags':['prod']");
        ask(&planner, "release", CHANGE_PUT, "window", "migration", "'checks':['prod'],'duration':'1h'");
        assert_answer(&planner, "done", "");
        put_window(&planner, "migration", "'tags':['preview'],'duration':'1h'");
        g_assert_cmpint(planner.answer->outcome, !=, CHANGE_DONE);
        ask(&planner, "ci", CHANGE_REMOVE, "window", "migration", "");
        g_assert_cmpint(planner.answer->outcome, !=, CHANGE_DONE);
}

static void test_windows_for_people(void) {
        _cleanup_(planner_done) Planner planner = begin();
        unsigned n_windows = 0;

        for (unsigned i = 0; i < WINDOWS_MAX; i++) {
                g_autofree char *token = g_strdup_printf("team%u", i / 16),
                                *name = g_strdup_printf("job%u", i);

                if (i % 16 == 0)
                        add_token(&planner, token, "'allow':['on-call'],'tags':['preview']");
                ask(&planner, token, CHANGE_PUT, "window", name, "'tags':['preview'],'duration':'1h'");
                n_windows += planner.answer->outcome == CHANGE_DONE;
        }
        g_assert_cmpuint(n_windows, ==, WINDOWS_MAX - WINDOWS_RESERVED);
        by_operator(&planner, CHANGE_ADD, "window", NULL, "'name':'dba','checks':['prod'],'duration':'1h'");
}

/* ---- the tokens themselves ---- */

static void test_refused_tokens(void) {
        static const struct {
                const char *field, *members;
        } cases[] = {
                { "tags", "'allow':['test']" },
                { "tags", "'tags':['a b']" },
                { "all", "'all':true,'tags':['a']" },
                { "allow", "'all':true,'allow':['manage-trust']" },
                { "owner", "'all':true,'owner':' a'" },
                { "targets", "'all':true," RIGHTS },
                { "targets", "'all':true,'targets':['any']" },
                { "targets", "'all':true," RIGHTS ",'targets':['any','example.com']" },
                { "targets", "'all':true," RIGHTS ",'targets':['*']" },
                { "targets", "'all':true," RIGHTS ",'targets':['*.']" },
                { "targets", "'all':true," RIGHTS ",'targets':['a*.example.com']" },
                { "targets", "'all':true," RIGHTS ",'targets':['https://example.com']" },
                { "targets", "'all':true," RIGHTS ",'targets':['example.com:443']" },
        };
        _cleanup_(planner_done) Planner planner = begin();

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                add_token(&planner, "new", cases[i].members);
                assert_answer(&planner, "invalid", cases[i].field);
        }
        add_token(&planner, "ci", "'all':true");
        assert_answer(&planner, "exists", "name");
}

static void test_end_of_a_token(void) {
        _cleanup_(planner_done) Planner planner = begin();
        const uint64_t before = version(&planner);

        add_token(&planner, "brief", RIGHTS "," SCOPE ",'duration':'1h'");
        by_operator(&planner, CHANGE_REMOVE_TOKEN, "token", "ci", "");
        g_assert_cmpuint(version(&planner), ==, before);
        put_check(&planner, "pr-1", PREVIEW);
        assert_answer(&planner, "forbidden", "");

        planner.now += USEC_PER_HOUR - 1;
        ask(&planner, "brief", CHANGE_PUT, "check", "pr-1", PREVIEW);
        assert_answer(&planner, "done", "");
        planner.now++;
        ask(&planner, "brief", CHANGE_REMOVE, "check", "pr-1", "");
        assert_answer(&planner, "forbidden", "");
}

static void test_adds_the_key_for_beats(void) {
        _cleanup_(planner_done)
                        Planner planner = { .value = fixture_value(2, 0, USEC_PER_MINUTE), .now = NOW };

        g_assert_null(value_beat_key(planner.value));
        add_token(&planner, "ci", "'all':true");
        g_assert_nonnull(token_named(planner.value, "ci"));
        g_assert_nonnull(value_beat_key(planner.value));
}

/* ---- the index of tags ---- */

static void assert_index(const TagIndex *index, const Value *value, const char *tag) {
        size_t n, n_found, position = 0;
        Record *const *all = value_slice(value, RECORD_CHECK, &n);
        Record *const *found = tag_index_find(index, tag, &n_found);

        for (size_t i = 0; i < n; i++) {
                if (!strv_has(((const Check *) all[i]->object)->tags, tag))
                        continue;
                g_assert_cmpuint(position, <, n_found);
                g_assert_true(found[position] == all[i]);
                position = records_seek_after(found, n_found, all[i]->id);
        }
        g_assert_cmpuint(position, ==, n_found);
}

static void test_tag_index(void) {
        static const char *const tags[] = { "", "a", "b", "a b", "a a" };
        _cleanup_(value_unrefp) Value *value = fixture_value(1, 0, USEC_PER_MINUTE);
        _cleanup_(tag_index_freep) TagIndex *index = tag_index_new();

        for (unsigned i = 0; i < 1000; i++) {
                _cleanup_(check_freep) Check *check =
                                fixture_check(g_test_rand_int_range(0, 12), USEC_PER_MINUTE);

                check->tags = g_strsplit(tags[g_test_rand_int_range(0, G_N_ELEMENTS(tags))], " ", -1);
                if (g_test_rand_int_range(0, 3) == 0)
                        fixture_delete(&value, RECORD_CHECK, check->id);
                else
                        fixture_put(&value, RECORD_CHECK, TAKE_PTR(check));
                if (g_test_rand_bit())
                        continue; /* it may skip values */
                tag_index_follow(index, value);
                assert_index(index, value, "a");
                assert_index(index, value, "b");
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/tokens/put-repeats", test_put_repeats);
        g_test_add_func("/tokens/put-keeps-fields-of-operator", test_put_keeps_fields_of_operator);
        g_test_add_func("/tokens/path-pins-target", test_path_pins_target);
        g_test_add_func("/tokens/who-enables", test_who_enables);
        g_test_add_func("/tokens/refused-checks", test_refused_checks);
        g_test_add_func("/tokens/targets", test_targets);
        g_test_add_func("/tokens/every-type", test_every_type);
        g_test_add_func("/tokens/every-field", test_every_field);
        g_test_add_func("/tokens/every-change", test_every_change);
        g_test_add_func("/tokens/other-owners", test_other_owners);
        g_test_add_func("/tokens/old-foreign-tag", test_old_foreign_tag);
        g_test_add_func("/tokens/pages", test_pages);
        g_test_add_func("/tokens/dependencies", test_dependencies);
        g_test_add_func("/tokens/quotas", test_quotas);
        g_test_add_func("/tokens/no-check-fails-unheard", test_no_check_fails_unheard);
        g_test_add_func("/tokens/checks-follow-alerts", test_checks_follow_alerts);
        g_test_add_func("/tokens/taking-over", test_taking_over);
        g_test_add_func("/tokens/refused-windows", test_refused_windows);
        g_test_add_func("/tokens/window-keeps-its-start", test_window_keeps_its_start);
        g_test_add_func("/tokens/acknowledgements", test_acknowledgements);
        g_test_add_func("/tokens/window-of-other-scope", test_window_of_other_scope);
        g_test_add_func("/tokens/windows-for-people", test_windows_for_people);
        g_test_add_func("/tokens/refused-tokens", test_refused_tokens);
        g_test_add_func("/tokens/end-of-a-token", test_end_of_a_token);
        g_test_add_func("/tokens/combined-tags", test_combined_tags);
        g_test_add_func("/tokens/adds-the-key-for-beats", test_adds_the_key_for_beats);
        g_test_add_func("/tokens/tag-index", test_tag_index);
        return g_test_run();
}
