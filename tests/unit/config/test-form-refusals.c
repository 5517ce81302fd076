/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Fills the forms of checks and alerts with mistakes, and reads each refusal as a form does. */

#include <string.h>

#include "../no-shell.h"
#include "config/validate.h"
#include "model/error-parts.h"
#include "model/form-words.h"
#include "model/kinds.h"
#include "model/remedy.h"
#include "wire/codec.h"

/* As JSON. Each is tried in each field, as it is and as the only entry of a list. */
static const char *const mistakes[] = { "true", "false", "1", "5", "70000", "\"x\"", "\"a b\"", "\"a:b\"",
        "\"a\\nb\"", "\"***\"", "\"1ms\"", "\"999d\"", "\"(\"", "\"\\\\q\"", "\"TRACE\"", "\"ANY\"",
        "\"10.0.0\"", "\"a..b\"", "\"192.0.2.1\"", "\"224.0.0.1\"", "\"Host: a\"", "\"Cookie: a\"",
        "\"Content-Length: 1\"", "\"Mars/Olympus\"", "\"02:00 Mars/Olympus\"", "\"02:00\"",
        "\"09:00-17:00\"", "\"mail.example.com:25\"", "\"status = 1\"", "\"a <= b\"", "\"/bin/a | b\"",
        "\"a@b..c\"", "\"https://u:p@example.com/\"", "\"http://example.com/\"", "\"PRIVATE KEY\"" };

/* Values that are right by themselves. Each is tried together with each other one. */
static const char *const settings[] = { "\"method\":\"HEAD\"", "\"data\":\"a\"", "\"secret_data\":\"a\"",
        "\"user\":\"a\"", "\"password\":\"a\"", "\"bearer\":\"a\"", "\"ip\":4", "\"ip\":6",
        "\"target\":\"192.0.2.1\"", "\"proxy\":\"http://proxy.example.com:3128\"", "\"all_addresses\":true",
        "\"invert\":true", "\"slower_than\":\"1s\"", "\"quote_body\":true", "\"ignore_expiry\":true",
        "\"conditions\":[\"expiry > 7d\"]", "\"body_match\":\"a\"", "\"expect_status\":204",
        "\"dns_answers\":[\"192.0.2.1\"]", "\"dns_rcode\":\"NXDOMAIN\"", "\"send\":\"\"", "\"every\":\"1d\"",
        "\"schedule\":\"02:00 UTC\"", "\"oauth_client\":\"a\",\"oauth_secret\":\"b\"",
        "\"oauth_url\":\"https://u:p@example.com/\"", "\"oauth_url\":\"https://example.com/\"",
        "\"smtp_starttls\":false", "\"ca\":\"-----BEGIN CERTIFICATE-----\"", "\"hours_for\":\"8h\"",
        "\"hours\":\"09:00-17:00\"", "\"hours\":\"09:00 Mars/Olympus\"" };

typedef struct Form {
        const ObjectType *type;
        char *valid;       /* the members of an object that is accepted */
        GHashTable *texts; /* of the refusals so far, as a shell gets them */
} Form;

static Diagnostic *submit(const Form *form, const char *members) {
        g_autofree char *valid = g_strconcat("{", form->valid, "}", NULL);
        g_autofree char *edit = g_strconcat("{", members, "}", NULL), *text = NULL;
        Diagnostic *refusal = NULL;
        void *object = NULL;
        int r;

        g_assert_cmpint(codec_decode(form->type, valid, strlen(valid), &object, NULL), ==, 0);
        r = codec_update_input(
                        form->type, edit, strlen(edit), object, /* ret_named= */ NULL, &refusal, &text);
        if (r >= 0)
                r = object_validate(form->type, object, &refusal);
        if (r >= 0)
                r = object_validate_usable(form->type, object, /* base= */ NULL, &refusal);
        if (r >= 0 && form->type == &check_type)
                (void) check_validate_possible(object, /* base= */ NULL, &refusal);
        (void) object_free(form->type, object);
        return refusal;
}

static void try(const Form *form, char *members_consumed) {
        g_autofree char *members = members_consumed;
        _cleanup_(diagnostic_freep) Diagnostic *refusal = submit(form, members);
        _cleanup_(error_parts_freep) ErrorParts *parts = NULL;

        /* A form sends no unknown key, and none twice. */
        if (!refusal || !refusal->field || !g_hash_table_add(form->texts, g_strdup(refusal->text)))
                return;
        parts = error_parts_of(refusal);
        g_test_message("%s: %s", parts->field, parts->fact);
        assert_needs_no_shell(parts->fact);
}

static void fill(const Form *form) {
        for (const FormWords *words = form_words_of(form->type); words->name; words++)
                for (size_t i = 0; words->label && i < G_N_ELEMENTS(mistakes); i++) {
                        try(form, g_strdup_printf("\"%s\":%s", words->name, mistakes[i]));
                        try(form, g_strdup_printf("\"%s\":[%s]", words->name, mistakes[i]));
                }
        for (size_t i = 0; i < G_N_ELEMENTS(settings); i++)
                for (size_t k = 0; k < i; k++)
                        try(form, g_strconcat(settings[i], ",", settings[k], NULL));
}

static void test_checks(void) {
        g_autoptr(GHashTable) texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        for (CheckKind kind = 0; kind < _CHECK_KIND_MAX; kind++) {
                const char *more = kind == CHECK_UDP    ? ",\"send\":\"a\""
                                   : kind == CHECK_BEAT ? ",\"every\":\"1h\""
                                                        : "";
                g_autofree char *valid = g_strdup_printf(
                                "\"name\":\"web\",\"type\":\"%s\",\"target\":\"%s\"%s",
                                check_kind_to_string(kind), check_kinds[kind].example.target ?: "", more);

                fill(&(Form){ &check_type, valid, texts });
        }
        g_assert_cmpuint(g_hash_table_size(texts), >=, 100);
}

#define MAIL                                                                                                \
        "\"name\":\"ops\",\"type\":\"smtp\",\"smtp_host\":\"mail.example.com\","                            \
        "\"smtp_from\":\"a@example.com\",\"smtp_to\":[\"b@example.com\"]"

static void test_alerts(void) {
        g_autoptr(GHashTable) texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        fill(&(Form){ &alert_type, (char *) MAIL, texts });
        fill(&(Form){ &alert_type,
                        (char *) "\"name\":\"ops\",\"type\":\"command\",\"command\":\"/bin/true\"", texts });
        g_assert_cmpuint(g_hash_table_size(texts), >=, 30);
}

static void test_each_reader_has_its_words(void) {
        _cleanup_(diagnostic_freep) Diagnostic *port = submit(
                        &(Form){ &alert_type, (char *) MAIL }, "\"smtp_host\":\"mail.example.com:25\"");
        _cleanup_(diagnostic_freep) Diagnostic *braces = diagnostic_new_naming(
                        &check_type, "ip", "%s; remove {ip=0} or {proxy}", "{user} %s");

        g_assert_cmpstr(port->text, ==,
                        "not a host name or address; set the port in smtp_port (--smtp-port)");
        g_assert_cmpstr(port->fact, ==, "not a host name or address; set the port in \"Port\"");
        g_assert_cmpint(port->remedy->action, ==, REMEDY_EDIT_ALERT);
        g_assert_cmpstr(port->remedy->field, ==, "smtp_port");

        g_assert_cmpstr(braces->text, ==, "{user} %s; remove ip (--ip 0) or proxy");
        g_assert_cmpstr(braces->fact, ==, "{user} %s; remove \"IP version\" or \"Proxy\"");
        g_assert_cmpstr(braces->remedy->value, ==, "0");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/form-refusals/checks", test_checks);
        g_test_add_func("/form-refusals/alerts", test_alerts);
        g_test_add_func("/form-refusals/each-reader-has-its-words", test_each_reader_has_its_words);
        return g_test_run();
}
