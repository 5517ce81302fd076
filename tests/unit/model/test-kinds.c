/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Goes over all kinds of checks, so a new kind fails here if it lacks what its siblings have. */

#include "../fixture.h"
#include "config/connection-string.h"
#include "config/diagnostic.h"
#include "config/normalize.h"
#include "config/validate.h"
#include "model/kinds.h"
#include "probes/dialogue.h"
#include "schedule/destination.h"

#define PROBE_NAME(kind, probe) [kind] = #probe,
static const char *const probe_names[_CHECK_KIND_MAX] = { CHECK_KINDS(PROBE_NAME) };
#define HAS_DIALOGUE(kind, dialogue) [kind] = true,
static const bool has_dialogue[_CHECK_KIND_MAX] = { DIALOGUES(HAS_DIALOGUE) };

static bool has_field(CheckKind kind, const char *name) {
        return field_is_of_kind(object_field(&check_type, name), check_kinds[kind].name);
}

static void expect_traits(CheckKind kind) {
        const CheckKindInfo *info = &check_kinds[kind];
        const bool is_database = check_kind_has(kind, KIND_DATABASE);

        g_assert_cmpint(has_dialogue[kind], ==, g_str_equal(probe_names[kind], "dialogue_probe"));
        g_assert_cmpint(check_kind_has(kind, KIND_SQL_CLIENT), ==,
                        g_str_equal(probe_names[kind], "login_probe"));
        g_assert_cmpint(check_kind_has(kind, KIND_LOGIN), ==, info->unseen_without_login != NULL);
        if (has_dialogue[kind])
                g_assert_true(check_kind_has(kind, KIND_DATABASE | KIND_TLS_FIRST));
        if (info->tls_port > 0 || info->tls_schemes)
                g_assert_true(check_kind_has(kind, KIND_TLS_FIRST));
        if (info->schemes || info->traits & (KIND_LOGIN | KIND_SQL_CLIENT))
                g_assert_true(is_database);
        if (is_database)
                g_assert_true(info->form == TARGET_ADDRESS && info->port > 0);
        if (is_database || info->traits & (KIND_TLS_FIRST | KIND_SERVER_NAME | KIND_HEADERS))
                g_assert_true(check_kind_has(kind, KIND_DIALS | KIND_CERTIFICATE));
}

static void expect_options(CheckKind kind) {
        const bool has_host = check_kind_has_host(kind);

        g_assert_cmpint(has_field(kind, "resolvers"), ==, has_host || kind == CHECK_DOMAIN);
        g_assert_cmpint(has_field(kind, "ip"), ==, has_host && kind != CHECK_DNS);
        g_assert_cmpint(has_field(kind, "slower_than"), ==, has_host && kind != CHECK_ICMP);
        g_assert_cmpint(has_field(kind, "tls"), ==, check_kind_has(kind, KIND_TLS_FIRST));
        g_assert_cmpint(has_field(kind, "password"), ==,
                        check_kind_has(kind, KIND_LOGIN) || kind == CHECK_HTTP);
}

static void expect_distance_between_probes(CheckKind kind) {
        const Check check = { .type = kind, .target = (char *) check_kinds[kind].example.target };
        Destination destination = {};

        g_assert_cmpint(destination_of_check(&check, &destination), ==, check_kind_has_host(kind));
        destination_done(&destination);
}

static void expect_connection_string(CheckKind kind) {
        g_autofree char *url = g_strconcat(check_kinds[kind].name, "://db", NULL);
        g_autofree char *address = g_strdup_printf("db:%u", check_kinds[kind].port);
        _cleanup_(check_freep) Check *check =
                        check_copy(&(Check){ .name = "a", .type = kind, .target = url });

        g_assert_cmpint(connection_string_kind(url) == (int) kind, ==,
                        check_is_database(check) || kind == CHECK_GRPC);
        if (!check_is_database(check))
                return;
        object_normalize(&check_type, check);
        g_assert_cmpstr(check->target, ==, address);
        g_assert_cmpint(check_validate(check, NULL), ==, 0);
}

static void test_kind(const void *data) {
        const CheckKind kind = GPOINTER_TO_INT(data);

        g_assert_nonnull(check_kinds[kind].name);
        g_assert_nonnull(check_kinds[kind].help);
        expect_traits(kind);
        expect_options(kind);
        expect_distance_between_probes(kind);
        expect_connection_string(kind);
}

/* A mistyped word would silently match no kind. */
static void expect_known_words(const char *kinds) {
        g_auto(GStrv) words = g_strsplit(kinds + (*kinds == '!'), " ", -1);

        for (char **word = words; *word; word++) {
                g_autofree char *spelled = kinds_spelled_out(*word);

                g_assert_cmpstr(spelled, !=, "");
                g_assert_true(**word == '@' || check_kind_from_string(*word) >= 0);
        }
}

/* Manuals print this list. */
static void test_fields_name_kinds(void) {
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++) {
                g_autofree char *spelled = NULL;
                g_auto(GStrv) names = NULL;

                if (!field->kinds)
                        continue;
                expect_known_words(field->kinds);
                spelled = kinds_spelled_out(field->kinds + (*field->kinds == '!'));
                names = g_strsplit(spelled, " ", -1);
                for (char **name = names; *name; name++)
                        g_assert_cmpint(check_kind_from_string(*name), >=, 0);
                for (CheckKind kind = 0; kind < _CHECK_KIND_MAX; kind++)
                        g_assert_cmpint(has_field(kind, field->name), ==,
                                        strv_has(names, check_kinds[kind].name) != (*field->kinds == '!'));
        }
}

/* The fields that the kind has, apart from those that a kind without traits has. */
static char *list_fields(const char *kind, KindTraits traits) {
        GString *names = g_string_new(nullptr);

        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++)
                if (field->kinds && *field->kinds != '!' && kinds_include(field->kinds, kind, traits))
                        g_string_append_printf(names, "%s%s", names->len > 0 ? " " : "", field->name);
        return g_string_free(names, /* free_segment= */ FALSE);
}

static void expect_fields(const char *kind, KindTraits traits, const char *expected) {
        g_autofree char *names = list_fields(kind, traits);

        g_assert_cmpstr(names, ==, expected);
}

/* No field names this kind. */
static void test_traits_give_the_fields(void) {
        expect_fields("new", 0, "");
        expect_fields("new", KIND_DIALS, "resolvers slower_than ip");
        expect_fields("new", KIND_DIALS | KIND_CERTIFICATE | KIND_TLS_FIRST,
                        "resolvers slower_than ip tls ca insecure ignore_expiry client_cert client_key");
        expect_fields("new", KIND_SERVER_NAME, "server_name");
        expect_fields("new", KIND_HEADERS, "headers bearer secret_headers proxy");
        expect_fields("new", KIND_EACH_ADDRESS, "all_addresses");
        expect_fields("new", KIND_INVERTIBLE, "invert");
        expect_fields("new", KIND_LOGIN, "user password");
}

static void test_grpc_is_named_only_by_its_own_field(void) {
        expect_fields("grpc", /* traits= */ 0, "grpc_service");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        for (CheckKind kind = 0; kind < CHECK_NODE; kind++) {
                g_autofree char *path =
                                g_strconcat("/model/kinds/", check_kinds[kind].name ?: "unnamed", NULL);

                g_test_add_data_func(path, GINT_TO_POINTER(kind), test_kind);
        }
        g_test_add_func("/model/kinds/fields-name-kinds", test_fields_name_kinds);
        g_test_add_func("/model/kinds/traits-give-the-fields", test_traits_give_the_fields);
        g_test_add_func("/model/kinds/grpc-is-named-only-by-its-own-field",
                        test_grpc_is_named_only_by_its_own_field);
        return g_test_run();
}
