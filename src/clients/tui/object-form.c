/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/object-form.h"

#include <assert.h>
#include <string.h>

#include "api/form-fields.h"
#include "base/limits.h"
#include "base/secret.h"
#include "config/connection-string.h"
#include "config/json-entries.h"
#include "config/normalize.h"
#include "config/secrets.h"
#include "config/settings.h"
#include "config/validate.h"
#include "ctl/call.h"
#include "ctl/verbs.h"
#include "model/credential.h"
#include "wire/codec.h"
#include "wording/message.h"
#include "wording/sample.h"
#include "wording/template-rules.h"

#define FEW_LINES 2
#define BODY_LINES 6
#define FIELDS_BYTES 16384 /* preallocated, because growing would leave copies of a secret */

/* ---- fields and inputs ---- */

/* Inputs are named like the paths in the codec's errors: "FIELD" and "FIELD.credential". */
static Input *credential_input(const Form *form, const Field *field) {
        g_autofree char *name = g_strconcat(field->name, ".credential", NULL);

        return form_input(form, name);
}

static InputKind kind_of(const Field *field) {
        if (field->flags & FIELD_ALERTS)
                return INPUT_SET;
        if (field->flags & FIELD_SECRET)
                return INPUT_SECRET;
        switch (form_field_input(field)) {
        case FORM_TEXT:
        case FORM_LINES:
                return INPUT_LINES;
        case FORM_BOOL:
                return INPUT_BOOL;
        case FORM_COMMAS:
                return INPUT_WORDS;
        default:
                return INPUT_LINE;
        }
}

static size_t max_of(const Field *field) {
        const size_t max = field->max > 0 ? field->max : DETAIL_MAX_BYTES;

        return field->type == FIELD_STRV ? max * DETAIL_MAX_BYTES : max;
}

/* The initial text of an input; for a secret, only whether it is set. Caller frees. */
static char *text_of(const Field *field, const void *row) {
        if (!row || object_field_is_empty(field, row))
                return g_strdup("");
        switch (field->type) {
        case FIELD_BOOL:
                return g_strdup("true");
        case FIELD_UINT:
                return g_strdup_printf("%" G_GUINT64_FORMAT, *FIELD_AT(const uint64_t, field, row));
        case FIELD_DURATION:
                return usec_to_duration(*FIELD_AT(const usec_t, field, row));
        case FIELD_ENUM:
                return g_strdup(object_enum_name(field, row));
        case FIELD_STRV:
                return g_strjoinv(field->flags & FIELD_REPEATED ? "\n" : ", ",
                                *FIELD_AT(char **const, field, row));
        default:
                if (field->flags & FIELD_SECRET)
                        return g_strdup(credential_of(*FIELD_AT(char *const, field, row)) ? "" : "set");
                return g_strdup(*FIELD_AT(char *const, field, row));
        }
}

static const char *credential_in(const Field *field, const void *row) {
        return row ? credential_of(*FIELD_AT(char *const, field, row)) : NULL;
}

/* ---- making the form ---- */

/* ".Check.Name .Check.Type …", from the lines of the verb's help that have them; caller frees. */
static char *hint_of(const char *text) {
        g_auto(GStrv) lines = g_strsplit(text ?: "", "\n", -1);
        GString *hint = g_string_new("Variables, used like {{.When}}:");

        for (char **line = lines; *line; line++) {
                const char *end = strstr(*line, "}}");

                if (g_str_has_prefix(*line, "  {{") && end)
                        g_string_append_printf(hint, " %.*s", (int) (end - *line - 4), *line + 4);
        }
        return g_string_free(hint, /* free_segment= */ FALSE);
}

static char *help_of(const Field *field, const FormField *words) {
        return g_strconcat(words->help, kind_of(field) == INPUT_SET ? " (Space selects)" : "", NULL);
}

/* Choices of a set: ids and names, in turn. Only alerts that apply by default or by a tag can be
 * suppressed. */
static const char **choices_of(const Field *field, const GPtrArray *alerts) {
        const bool defaults = strcmp(field->name, "suppress_alert_ids") == 0;
        GPtrArray *choices = g_ptr_array_new();

        for (unsigned i = 0; alerts && i < alerts->len; i++) {
                const Alert *alert = g_ptr_array_index(alerts, i);

                if ((defaults && !alert->is_default && !alert->tags) || !alert->id || !alert->name)
                        continue;
                g_ptr_array_add(choices, alert->id);
                g_ptr_array_add(choices, alert->name);
        }
        g_ptr_array_add(choices, NULL);
        return (const char **) g_ptr_array_free(choices, /* free_segment= */ FALSE);
}

static Input *make_input(
                const Field *field, const FormField *words, const void *row, const GPtrArray *alerts) {
        g_autofree char *help = help_of(field, words), *value = text_of(field, row);
        g_autofree char *hint =
                        g_str_has_suffix(field->name, "_template") ? hint_of(verb_alert_edit.more) : NULL;
        g_autofree const char **choices = NULL;
        InputSpec spec = {
                .name = field->name,
                .label = words->label,
                .section = words->section,
                .kind = kind_of(field),
                .max = max_of(field),
                .standard = field->standard,
                .help = help,
                .hint = hint,
                .height = g_str_has_prefix(field->name, "body") ? BODY_LINES : FEW_LINES,
        };

        if (spec.kind == INPUT_SET) {
                choices = choices_of(field, alerts);
                spec.standard = "(none available)";
                return input_new_set(&spec, choices, row ? *FIELD_AT(char **const, field, row) : NULL);
        }
        /* A checkbox has no placeholder, so it starts with the default. */
        return input_new(&spec, !row && spec.kind == INPUT_BOOL ? field->standard : value);
}

static Input *make_credential_input(const Field *field, const FormField *words, const void *row) {
        g_autofree char *name = g_strconcat(field->name, ".credential", NULL);

        return input_new(&(InputSpec){ .name = name,
                                         .label = "  or its credential",
                                         .section = words->section,
                                         .max = CREDENTIAL_NAME_MAX_BYTES,
                                         .help = "Name of the systemd credential that contains the secret "
                                                 "on each node" },
                        credential_in(field, row));
}

/* The object of a PresetTable is an Alert, followed by one member for each field of the preset. */
static bool is_of_preset(const Field *field) {
        return field->offset >= sizeof(Alert);
}

void *object_form_row(const PresetTable *table, const Alert *alert) {
        void *row = alert ? object_new(&table->type) : NULL;

        for (size_t i = 0; row && i < table->type.n_fields; i++) {
                const Field *field = &table->fields[i];
                const Setting *setting = alert_setting(alert, field->name);

                if (!is_of_preset(field))
                        object_copy_field(field, row, alert);
                else if (setting && field->type == FIELD_STRV)
                        *FIELD_AT(char **, field, row) = g_strdupv(setting->list);
                else if (setting)
                        *FIELD_AT(char *, field, row) = g_strdup(setting->value);
        }
        return row;
}

static Alert *alert_of_row(const ObjectType *type, const void *row) {
        Alert *alert = alert_new();

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (!is_of_preset(field))
                        object_copy_field(field, alert, row);
                else if (field->type == FIELD_STRV)
                        alert_put_setting(alert, field->name,
                                        &(Setting){ .name = (char *) field->name,
                                                        .list = *FIELD_AT(char **const, field, row) });
                else
                        alert_set(alert, field->name, *FIELD_AT(char *const, field, row));
        return alert;
}

Form *object_form_make(const ObjectType *type, const char *kind, const void *row, const GPtrArray *alerts) {
        g_autoptr(GPtrArray) described = NULL;
        g_autofree char *title = NULL;
        Form *form;

        assert(type);
        assert(kind);

        title = g_strdup_printf("%s %s %s", row ? "Edit" : "Add", kind, type->name);
        form = form_new(title);
        described = form_fields_of(type, kind);
        FOREACH (const FormField, words, described) {
                const Field *field = object_field(type, words->name);

                if (form_field_input(field) == FORM_FILE)
                        continue;
                form_add(form, make_input(field, words, row, alerts));
                if (field->flags & FIELD_CREDENTIAL)
                        form_add(form, make_credential_input(field, words, row));
        }
        return form;
}

/* ---- reading ---- */

/* A credential name and a typed secret replace each other. */
static void append_secret(GString *json, const Field *field, const Input *secret, const Input *credential) {
        const bool renamed = credential && input_is_changed(credential);

        if (input_secret(secret) == INPUT_SECRET_TYPED)
                append_field(json, field->name, input_text(secret));
        else if (renamed && *input_text(credential)) {
                append_name(json, field->name);
                g_string_append_c(json, '{');
                append_field(json, "credential", input_text(credential));
                g_string_append_c(json, '}');
        } else if (renamed || input_secret(secret) == INPUT_SECRET_REMOVED)
                append_field(json, field->name, "");
}

/* Whether to send the field for a new object. Booleans are always sent. */
static bool has_value(const Input *input) {
        return input_kind(input) == INPUT_BOOL || (input_kind(input) != INPUT_SET && *input_text(input));
}

static void append_lines(GString *json, const Field *field, const char *text) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        g_autofree char **filled = g_new0(char *, g_strv_length(lines) + 1);

        for (size_t i = 0, n = 0; lines[i]; i++)
                if (*g_strstrip(lines[i]))
                        filled[n++] = lines[i];
        append_list(json, field->name, filled);
}

static void append_input(GString *json, const Field *field, const Input *input) {
        g_auto(GStrv) words = NULL;

        if (field->type == FIELD_STRV && input_kind(input) == INPUT_LINES)
                return append_lines(json, field, input_text(input));
        switch (input_kind(input)) {
        case INPUT_WORDS:
        case INPUT_SET:
                words = input_words(input);
                append_list(json, field->name, words);
                break;
        case INPUT_BOOL:
                append_field(json, field->name, input_bool(input) ? "true" : "false");
                break;
        default:
                append_field(json, field->name, input_text(input));
        }
}

void object_form_append(const Form *form, const ObjectType *type, bool is_new, GString *json) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                const Input *input = form_input(form, field->name);

                if (input && input_kind(input) == INPUT_SECRET)
                        append_secret(json, field, input, credential_input(form, field));
                else if (input && (input_is_changed(input) || (is_new && has_value(input))))
                        append_input(json, field, input);
        }
}

/* Builds the object that saving would produce. -EBADMSG: a value is invalid. */
static int read_object(const Form *form, const ObjectType *type, const char *kind, const void *row,
                void **ret, Diagnostic **reterr) {
        const Field *kinds = object_field(type, "type");
        GString *json = g_string_sized_new(FIELDS_BYTES);
        _cleanup_(secret_freep) char *text = NULL;

        *ret = row ? object_copy(type, row) : object_new(type);
        if (kinds->type == FIELD_ENUM)
                *FIELD_AT(int, kinds, *ret) = strtab_from_string(kinds->names, kind);
        else if (!row)
                *FIELD_AT(char *, kinds, *ret) = g_strdup(kind);
        g_string_append_c(json, '{');
        object_form_append(form, type, /* is_new= */ !row, json);
        g_string_append_c(json, '}');
        text = g_string_free(json, /* free_segment= */ FALSE);
        return codec_update_input(type, text, strlen(text), *ret, /* ret_named= */ NULL, reterr,
                        /* reterr_text= */ NULL);
}

static void forget_object(const ObjectType *type, void *object) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                char *secret = field->flags & FIELD_SECRET ? *FIELD_AT(char *, field, object) : NULL;

                if (secret)
                        explicit_bzero(secret, strlen(secret));
        }
        (void) object_free(type, object);
}

static void type_into(const Form *form, const char *name, const char *text) {
        if (text)
                input_type(form_input(form, name), text);
}

const char *object_form_split_target(const Form *form, const char *kind) {
        _cleanup_(connection_string_done) ConnectionString string = {};
        const Input *target = form_input(form, "target");

        if (!target ||
                        connection_string_split(input_text(target), &string, /* reterr_problem= */ NULL) <
                                        0 ||
                        !g_str_equal(kind, check_kind_to_string(string.kind)))
                return NULL;
        type_into(form, "target", string.target);
        type_into(form, "user", string.user);
        type_into(form, "password", string.password);
        type_into(form, "database", string.database);
        type_into(form, "tls", string.tls ? "true" : NULL);
        return string.warning;
}

/* ---- validating ---- */

static int validate_check(const Form *form, Check *check, const void *row, Diagnostic **reterr) {
        object_normalize(&check_type, check);
        if (row)
                secret_assume_kept(check);
        if (form_input(form, "timeout") && !input_is_changed(form_input(form, "timeout")) &&
                        check->timeout <= TIMEOUT_DEFAULT_USEC)
                check->timeout = 0; /* it may be the default one, which follows the interval */
        g_clear_pointer(&check->json_comparisons, g_strfreev); /* the json of a row includes them */
        json_entries_sort(check, /* base= */ NULL);
        return check_validate(check, reterr);
}

/* A template that was already invalid does not block other edits. */
static int validate_alert(
                const ObjectType *type, const void *object, const Alert *before, Diagnostic **reterr) {
        _cleanup_(alert_freep) Alert *alert = alert_of_row(type, object);
        g_autoptr(GPtrArray) presets = g_ptr_array_new();
        int r;

        if (form_preset(type))
                g_ptr_array_add(presets, (void *) form_preset(type));
        secret_assume_kept_in_alert(alert);
        object_normalize(&alert_type, alert);
        r = alert_validate(alert, reterr);
        if (r >= 0)
                r = alert_bind(alert, /* before= */ NULL, presets, reterr);
        return r < 0 ? r : alert_templates_validate(alert, before, reterr);
}

/* An error about a field that has no input names the field. */
static char *find_input(const Form *form, const char *field, char *text_consumed, const char **ret_name) {
        const Input *input = field ? form_input(form, field) : NULL;
        char *text;

        *ret_name = input ? input_name(input) : NULL;
        if (input || !field)
                return text_consumed;
        text = g_strdup_printf("%s: %s", field, text_consumed);
        g_free(text_consumed);
        return text;
}

static const Input *secret_given_twice(const Form *form, const ObjectType *type) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Input *input = form_input(form, type->fields[i].name);
                const Input *credential = input ? credential_input(form, &type->fields[i]) : NULL;

                if (credential && input_secret(input) == INPUT_SECRET_TYPED &&
                                input_is_changed(credential) && *input_text(credential))
                        return input;
        }
        return NULL;
}

char *object_form_validate(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char **ret_name) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        const Input *twice = secret_given_twice(form, type);
        char *text = NULL;
        void *object;
        int r;

        if (twice) {
                *ret_name = input_name(twice);
                return g_strdup("enter the secret or a credential name, not both");
        }
        r = read_object(form, type, kind, row, &object, &diagnostic);
        if (r >= 0)
                r = type == &check_type ? validate_check(form, object, row, &diagnostic)
                                        : validate_alert(type, object, row, &diagnostic);
        if (r < 0 && diagnostic->line > 0)
                text = g_strdup_printf("line %u, column %u: %s", diagnostic->line, diagnostic->column,
                                diagnostic->text);
        else if (r < 0)
                text = g_strdup(diagnostic_fact(diagnostic));
        if (r < 0)
                text = find_input(form, diagnostic->field, text, ret_name);
        forget_object(type, object);
        return text;
}

/* ---- concurrent edits ---- */

static bool rebase_input(Input *input, const Field *field, const void *row) {
        g_autofree char *value = text_of(field, row), *text = NULL;
        const bool is_shown = input_kind(input) != INPUT_SET && input_kind(input) != INPUT_SECRET;

        if (input_kind(input) == INPUT_SET ? input_rebase_set(input, *FIELD_AT(char **const, field, row))
                                           : input_rebase(input, value))
                return true;
        text = is_shown ? g_strdup_printf("another user set \"%.200s\"; saving overwrites that value", value)
                        : g_strdup("another user changed this field; saving overwrites that change");
        input_set_error(input, text);
        return false;
}

bool object_form_rebase(Form *form, const ObjectType *type, const void *row) {
        bool collided = false;

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                Input *input = form_input(form, field->name);
                Input *credential = input ? credential_input(form, field) : NULL;

                if (input && !rebase_input(input, field, row))
                        collided = true;
                if (credential && !input_rebase(credential, credential_in(field, row) ?: "")) {
                        input_set_error(credential,
                                        "another user changed this field; saving overwrites that change");
                        collided = true;
                }
        }
        return collided;
}

/* ---- preview ---- */

/* Only a mail has a footer. Other kinds with a subject look like a command. */
static AlertKind layout_of(const ObjectType *type, const char *kind) {
        if (!form_has_subject(type))
                return ALERT_PRESET;
        return alert_kind_from_string(kind) == ALERT_SMTP ? ALERT_SMTP : ALERT_COMMAND;
}

char **object_form_preview(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char *node_id, usec_t now_realtime) {
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        g_autoptr(GString) text = g_string_new(NULL);
        _cleanup_(message_freep) Message *message = NULL;
        _cleanup_(notice_freep) Notice *notice = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        unsigned flags;
        Alert *alert;

        (void) read_object(form, type, kind, row, (void **) &alert, &ignored);
        notice = sample_event(CHECK_HTTP, NOTICE_DOWN, node_id, now_realtime);
        message = message_make(layout_of(type, kind), notice, /* cluster_id= */ NULL,
                        alert->subject_template, alert->body_template, &flags, faults);
        if (form_has_subject(type))
                g_string_append_printf(text, "Subject: %s\n\n", message->subject);
        g_string_append(text, message->body);
        for (unsigned i = 0; i < faults->len; i++) {
                const Diagnostic *fault = g_ptr_array_index(faults, i);

                g_string_append_printf(text,
                                "\n%s, line %u, column %u: %s\nThe default text is sent instead.\n",
                                fault->field, fault->line, fault->column, fault->text);
        }
        forget_object(type, alert);
        return g_strsplit(text->str, "\n", -1);
}
