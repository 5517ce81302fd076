/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/object-form.h"

#include <string.h>

#include "config/preset.h"
#include "ctl/verbs.h"
#include "model/alert.h"
#include "model/check.h"
#include "model/credential.h"

/* ---- rows as the daemon lists them ---- */

static Check *check_row(void) {
        Check *row = check_new();

        row->id = g_strdup("c-1");
        row->name = g_strdup("home");
        row->type = CHECK_HTTP;
        row->target = g_strdup("https://***@example.com/");
        row->interval = 30 * USEC_PER_SEC;
        row->timeout = 10 * USEC_PER_SEC;
        row->expect_status = g_strdup("200");
        row->alert_ids = g_strsplit("chat", ",", -1);
        row->revision = 7;
        return row;
}

static Alert *alert_row(const char *id, const char *name, const char *type) {
        Alert *row = alert_new();

        row->id = g_strdup(id);
        row->name = g_strdup(name);
        row->type_name = g_strdup(type);
        row->revision = 9;
        return row;
}

static Alert *mail_row(void) {
        Alert *row = alert_row("a-1", "oncall", "smtp");

        row->is_default = true;
        row->smtp_host = g_strdup("mail.example.com");
        row->smtp_port = 587;
        row->smtp_user = g_strdup("quptime");
        row->smtp_password = g_strdup(SECRET_KEPT);
        row->smtp_from = g_strdup("q@example.com");
        row->smtp_to = g_strsplit("a@example.com,b@example.com", ",", -1);
        row->smtp_starttls = true;
        row->body_template = g_strdup("{{.Verb}}\n");
        return row;
}

static GPtrArray *alert_rows(void) {
        GPtrArray *rows = g_ptr_array_new_with_free_func(alert_free_item);

        g_ptr_array_add(rows, mail_row());
        g_ptr_array_add(rows, alert_row("a-2", "chat", "discord"));
        return rows;
}

static Form *check_form(const Check *row) {
        g_autoptr(GPtrArray) alerts = alert_rows();

        return object_form_make(&check_type, "http", row, alerts);
}

static Form *mail_form(const Alert *row) {
        return object_form_make(&alert_type, "smtp", row, NULL);
}

static const PresetTable *chat_table(void) {
        static PresetTable *table;
        _cleanup_(preset_freep) Preset *preset = NULL;

        if (!table && preset_parse("discord", preset_built_in("discord"), &preset, NULL, NULL) >= 0)
                table = preset_table_new(preset);
        return table;
}

static Form *chat_form(const Alert *alert) {
        void *row = object_form_row(chat_table(), alert);
        Form *form = object_form_make(&chat_table()->type, "discord", row, NULL);

        (void) object_free(&chat_table()->type, row);
        return form;
}

/* ---- what would be sent ---- */

/* expected: JSON without its quotation marks */
static void assert_sent(const Form *form, const ObjectType *type, bool is_new, const char *expected) {
        g_autoptr(GString) json = g_string_new("{");

        object_form_append(form, type, is_new, json);
        (void) g_string_replace(json, "\"", "", 0);
        for (size_t i = 0; is_new && type == &check_type && i < type->n_fields; i++) {
                g_autofree char *unticked = g_strdup_printf(",%s:false", type->fields[i].name);

                (void) g_string_replace(json, unticked, "", 0);
        }
        g_assert_cmpstr(json->str + 1, ==, expected);
}

static void type_into(Form *form, const char *name, const char *text) {
        Input *input = form_input(form, name);

        g_assert_nonnull(input);
        input_type(input, text);
}

static void assert_validated(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char *name, const char *part) {
        const char *where = NULL;
        g_autofree char *text = object_form_validate(form, type, kind, row, &where);

        if (!part) {
                g_assert_cmpstr(text, ==, NULL);
                return;
        }
        g_assert_nonnull(text);
        if (!strstr(text, part))
                g_error("\"%s\" has no \"%s\"", text, part);
        g_assert_cmpstr(where, ==, name);
}

/* ---- checks ---- */

static void test_add_check(void) {
        _cleanup_(form_freep) Form *form = check_form(NULL);
        _cleanup_(form_freep) Form *tcp = object_form_make(&check_type, "tcp", NULL, NULL);

        g_assert_false(form_is_changed(form));
        assert_validated(form, &check_type, "http", NULL, "name", "missing");
        type_into(form, "name", "home");
        assert_validated(form, &check_type, "http", NULL, "target", "missing");
        type_into(form, "target", "example.com");
        assert_validated(form, &check_type, "http", NULL, "target", "http");
        type_into(form, "target", "https://example.com/");
        assert_validated(form, &check_type, "http", NULL, NULL, NULL);
        type_into(form, "interval", "5");
        assert_validated(form, &check_type, "http", NULL, "interval", "not a duration");
        type_into(form, "interval", "5s");
        type_into(form, "timeout", "6s");
        assert_validated(form, &check_type, "http", NULL, "timeout", "longer than the interval");
        type_into(form, "timeout", "");
        type_into(form, "expect_status", "42");
        assert_validated(form, &check_type, "http", NULL, "expect_status", "not an HTTP status");
        type_into(form, "expect_status", "404");
        assert_validated(form, &check_type, "http", NULL, NULL, NULL);
        assert_sent(form, &check_type, true,
                        "name:home,target:https://example.com/,interval:5s,expect_status:404");

        g_assert_null(form_input(tcp, "expect_status"));
        g_assert_null(form_input(tcp, "body_match"));
        g_assert_nonnull(form_input(tcp, "suppress_alert_ids"));
}

static void test_misread(void) {
        _cleanup_(form_freep) Form *form = check_form(NULL);
        static const struct {
                const char *name, *text, *problem;
        } cases[] = {
                { "interval", "1m30s", NULL },
                { "interval", "30", "not a duration" },
                { "interval", "soon", "not a duration" },
                { "interval", "-1s", "negative" },
                { "interval", "", NULL },
                { "expect_status", "404", NULL },
                { "ip", "4x", "not a whole number" },
                { "ip", "-1", "negative" },
                { "ip", "99999999999999999999", "not a whole number" },
        };

        type_into(form, "name", "home");
        type_into(form, "target", "https://example.com/");
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                type_into(form, cases[i].name, cases[i].text);
                assert_validated(form, &check_type, "http", NULL, cases[i].problem ? cases[i].name : NULL,
                                cases[i].problem);
        }
}

static void test_edit_check(void) {
        _cleanup_(check_freep) Check *row = check_row();
        _cleanup_(form_freep) Form *form = check_form(row);
        g_auto(GStrv) alerts = NULL;

        /* references may be names; they are sent as ids where something is sent */
        alerts = input_words(form_input(form, "alert_ids"));
        g_assert_cmpstr(alerts[0], ==, "a-2");
        g_assert_null(alerts[1]);

        g_assert_false(form_is_changed(form));
        assert_validated(form, &check_type, "http", row, NULL, NULL);
        assert_sent(form, &check_type, false, "");

        /* the standard time-out follows the interval, and is not sent */
        type_into(form, "interval", "5s");
        assert_validated(form, &check_type, "http", row, NULL, NULL);
        type_into(form, "body_match", "welcome");
        type_into(form, "expect_status", "");
        assert_sent(form, &check_type, false, "interval:5s,expect_status:,body_match:welcome");
}

/* Somebody else edits the same check while the form is open. */
static void test_rebase(void) {
        _cleanup_(check_freep) Check *row = check_row();
        _cleanup_(form_freep) Form *form = check_form(row);

        type_into(form, "name", "start");
        row->interval = USEC_PER_MINUTE;
        g_clear_pointer(&row->alert_ids, g_strfreev);
        row->revision = 8;
        g_assert_false(object_form_rebase(form, &check_type, row));
        g_assert_cmpstr(input_text(form_input(form, "interval")), ==, "1m0s");
        assert_sent(form, &check_type, false, "name:start");

        g_free(row->name);
        row->name = g_strdup("front");
        g_assert_true(object_form_rebase(form, &check_type, row));
        g_assert_cmpstr(input_text(form_input(form, "name")), ==, "start");
        g_assert_nonnull(strstr(input_error(form_input(form, "name")), "\"front\""));
}

/* ---- alerts ---- */

static void test_add_alert(void) {
        _cleanup_(form_freep) Form *form = mail_form(NULL);

        g_assert_false(form_is_changed(form));
        g_assert_null(form_input(form, "url"));
        type_into(form, "name", "oncall");
        assert_validated(form, &alert_type, "smtp", NULL, "smtp_host", "missing");
        type_into(form, "smtp_host", "mail.example.com");
        type_into(form, "smtp_from", "q@example.com");
        type_into(form, "smtp_to", "a@example.com, b@example.com");
        type_into(form, "body_template", "{{if .Check}}\nup");
        assert_validated(form, &alert_type, "smtp", NULL, "body_template", "line ");
        type_into(form, "body_template", "");
        assert_validated(form, &alert_type, "smtp", NULL, NULL, NULL);
        assert_sent(form, &alert_type, true,
                        "name:oncall,default:false,smtp_host:mail.example.com,smtp_from:q@example.com,"
                        "smtp_to:[a@example.com,b@example.com],smtp_starttls:true,smtp_implicit_tls:false,"
                        "customer:false");
}

/* A secret is kept, replaced, removed, or named, and never more than one of these. */
static void test_secrets(void) {
        static const Key backspace = { .kind = TYPED_BACKSPACE };
        _cleanup_(alert_freep) Alert *row = mail_row();
        _cleanup_(form_freep) Form *form = mail_form(row);
        Input *password = form_input(form, "smtp_password");

        g_assert_cmpint(input_secret(password), ==, INPUT_SECRET_KEPT);
        g_assert_cmpstr(input_text(form_input(form, "smtp_password.credential")), ==, "");
        assert_validated(form, &alert_type, "smtp", row, NULL, NULL);
        assert_sent(form, &alert_type, false, "");

        input_type(password, "hunter2");
        assert_sent(form, &alert_type, false, "smtp_password:hunter2");
        type_into(form, "smtp_password.credential", "mail.password");
        assert_validated(form, &alert_type, "smtp", row, "smtp_password", "not both");
        input_type(password, "");
        assert_sent(form, &alert_type, false, "smtp_password:{credential:mail.password}");
        type_into(form, "smtp_password.credential", "a/b");
        assert_validated(form, &alert_type, "smtp", row, "smtp_password.credential",
                        "invalid credential name");
        type_into(form, "smtp_password.credential", "");
        (void) input_key(password, &backspace);
        assert_sent(form, &alert_type, false, "smtp_password:");
}

static void test_credential(void) {
        _cleanup_(alert_freep) Alert *alert = alert_row("a-2", "chat", "discord");
        g_autofree char *mark = credential_mark("chat.webhook");
        _cleanup_(form_freep) Form *form = NULL;
        Input *webhook;
        void *row;

        alert_set(alert, "url", mark);
        row = object_form_row(chat_table(), alert);
        form = chat_form(alert);
        webhook = form_input(form, "url");
        g_assert_cmpint(input_secret(webhook), ==, INPUT_SECRET_NONE);
        g_assert_cmpstr(input_text(form_input(form, "url.credential")), ==, "chat.webhook");
        assert_validated(form, &chat_table()->type, "discord", row, NULL, NULL);
        assert_sent(form, &chat_table()->type, false, "");

        /* what is typed takes the place of the one that was named */
        input_type(webhook, "not a URL");
        assert_validated(form, &chat_table()->type, "discord", row, "url", "URL");
        input_type(webhook, "https://discord.com/api/webhooks/1/x");
        assert_validated(form, &chat_table()->type, "discord", row, NULL, NULL);
        assert_sent(form, &chat_table()->type, false, "url:https://discord.com/api/webhooks/1/x");

        input_type(webhook, "");
        type_into(form, "url.credential", "");
        assert_validated(form, &chat_table()->type, "discord", row, "url", "missing");
        assert_sent(form, &chat_table()->type, false, "url:");
        (void) object_free(&chat_table()->type, row);
}

/* One that is broken already does not keep people from changing something else. */
static void test_broken_template(void) {
        _cleanup_(alert_freep) Alert *row = mail_row();
        _cleanup_(form_freep) Form *form = NULL;

        g_free(row->body_template);
        row->body_template = g_strdup("{{.Check.");
        form = mail_form(row);
        type_into(form, "smtp_port", "25");
        assert_validated(form, &alert_type, "smtp", row, NULL, NULL);
        type_into(form, "smtp_port", "99999");
        assert_validated(form, &alert_type, "smtp", row, "smtp_port", "not a port");
        type_into(form, "smtp_port", "25");
        type_into(form, "body_template", "{{.Check.X.");
        assert_validated(form, &alert_type, "smtp", row, "body_template", "line 1");
}

/* The list of variables is that of `alert add smtp --help`. */
static void test_hint(void) {
        _cleanup_(form_freep) Form *form = mail_form(NULL);
        const char *hint = input_hint(form_input(form, "body_template"));
        g_auto(GStrv) lines = g_strsplit(verb_alert_add.more, "\n", -1);
        unsigned n = 0;

        g_assert_cmpstr(hint, ==, input_hint(form_input(form, "subject_template")));
        g_assert_null(input_hint(form_input(form, "name")));
        for (char **line = lines; *line; line++) {
                g_autofree char *name = NULL;

                if (!g_str_has_prefix(*line, "  {{"))
                        continue;
                name = g_strndup(*line + 4, strcspn(*line + 4, "}"));
                g_assert_nonnull(strstr(hint, name));
                n++;
        }
        g_assert_cmpuint(n, ==, 16);
}

static void test_preview(void) {
        _cleanup_(form_freep) Form *form = mail_form(NULL);
        g_autofree char *text = NULL;
        g_auto(GStrv) lines = NULL;

        type_into(form, "subject_template", "{{.Check.Name}} {{.Verb}}");
        type_into(form, "body_template", "{{.Check.Nothing}}");
        lines = object_form_preview(form, &alert_type, "smtp", /* row= */ NULL, "node", USEC_PER_SEC);
        text = g_strjoinv("\n", lines);
        g_assert_nonnull(strstr(text, "Subject: homepage DOWN"));
        g_assert_nonnull(strstr(text, "body_template, line 1"));
        g_assert_nonnull(strstr(text, "The default text is sent instead"));
}

/* Discord has no subject: what is set all the same stays as it is, and no field promises that it matters. */
static void test_no_subject(void) {
        _cleanup_(alert_freep) Alert *row = alert_row("a-2", "chat", "discord");
        _cleanup_(form_freep) Form *form = NULL, *mail = mail_form(NULL);

        row->subject_template = g_strdup("{{.Verb}}");
        form = chat_form(row);
        g_assert_null(form_input(form, "subject_template"));
        g_assert_nonnull(form_input(form, "body_template"));
        g_assert_nonnull(form_input(mail, "subject_template"));
        type_into(form, "name", "talk");
        assert_sent(form, &alert_type, false, "name:talk");
}

/* A beat check has neither target nor timeout, and its token cannot be a credential. */
static void test_beat(void) {
        const Check row = { .name = (char *) "backup",
                .type = CHECK_BEAT,
                .every = USEC_PER_DAY,
                .token = (char *) SECRET_KEPT };
        _cleanup_(form_freep) Form *form = object_form_make(&check_type, "beat", &row, NULL);

        g_assert_null(form_input(form, "target"));
        assert_validated(form, &check_type, "beat", &row, NULL, NULL);
        type_into(form, "schedule", "daily");
        assert_validated(form, &check_type, "beat", &row, "every", "cannot be combined");
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/tui/object-form/beat", test_beat);
        g_test_add_func("/tui/object-form/add-check", test_add_check);
        g_test_add_func("/tui/object-form/misread", test_misread);
        g_test_add_func("/tui/object-form/edit-check", test_edit_check);
        g_test_add_func("/tui/object-form/rebase", test_rebase);
        g_test_add_func("/tui/object-form/add-alert", test_add_alert);
        g_test_add_func("/tui/object-form/secrets", test_secrets);
        g_test_add_func("/tui/object-form/credential", test_credential);
        g_test_add_func("/tui/object-form/broken-template", test_broken_template);
        g_test_add_func("/tui/object-form/hint", test_hint);
        g_test_add_func("/tui/object-form/preview", test_preview);
        g_test_add_func("/tui/object-form/no-subject", test_no_subject);
        return g_test_run();
}
