/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/form-fields.h"

#include <string.h>

#include "base/text.h"
#include "model/kinds.h"
#include "model/node-check.h"

static const Field form_field_fields[] = {
        FIELD(FormField, name, FIELD_STRING),
        FIELD(FormField, label, FIELD_STRING),
        FIELD(FormField, input, FIELD_STRING),
        FIELD(FormField, help, FIELD_STRING),
        FIELD_AS("default", FormField, standard, FIELD_STRING),
        FIELD(FormField, example, FIELD_STRING),
        FIELD(FormField, choices, FIELD_STRV),
        FIELD(FormField, titles, FIELD_STRV),
        FIELD(FormField, refers_to, FIELD_STRING),
        FIELD(FormField, required, FIELD_BOOL),
        FIELD(FormField, everyday, FIELD_BOOL),
        FIELD(FormField, secret, FIELD_BOOL),
        FIELD(FormField, credential, FIELD_BOOL),
};
const ObjectType form_field_type = OBJECT_TYPE(FormField, "field", form_field_fields);

static const char *const input_names[] = {
        [FORM_LINE] = "line",
        [FORM_DURATION] = "duration",
        [FORM_TEXT] = "text",
        [FORM_FILE] = "file",
        [FORM_COMMAS] = "commas",
        [FORM_LINES] = "lines",
        [FORM_BOOL] = "bool",
        [FORM_CHOICE] = "choice",
};

/* ---- for all forms ---- */

const Preset *form_preset(const ObjectType *type) {
        return type != &alert_type && type->name == alert_type.name ? ((const PresetTable *) type)->preset
                                                                    : NULL;
}

/* Chat messages have no subject. */
bool form_has_subject(const ObjectType *type) {
        return !form_preset(type) || form_preset(type)->has_subject;
}

bool form_has_field(const ObjectType *type, const char *kind, const Field *field) {
        if (type == &check_type && check_kind_from_string(kind) == CHECK_NODE && !node_check_may_edit(field))
                return false;
        if (!form_has_subject(type) && g_str_equal(field->name, "subject_template"))
                return false;
        return field->help && field_is_of_kind(field, kind);
}

FormInput form_field_input(const Field *field) {
        switch (field->type) {
        case FIELD_BOOL:
                return FORM_BOOL;
        case FIELD_DURATION:
                return FORM_DURATION;
        case FIELD_ENUM:
                return FORM_CHOICE;
        case FIELD_STRV:
                return field->flags & FIELD_REPEATED ? FORM_LINES : FORM_COMMAS;
        default:
                if (field->flags & FIELD_FILE)
                        return FORM_FILE;
                return field->flags & (FIELD_TEXT | FIELD_REPEATED) ? FORM_TEXT : FORM_LINE;
        }
}

/* For lists, secrets and a command, the help after a semicolon is about the command line. */
char *form_field_help(const Field *field) {
        const int n = (int) strcspn(field->help, ";");

        switch (form_field_input(field)) {
        case FORM_LINES:
                return g_strdup_printf("%.*s, one %s in each line", n, field->help, field->value);
        case FORM_COMMAS:
                return g_strdup_printf("%.*s, separated by commas", n, field->help);
        default:
                if (field->flags & FIELD_SECRET || field == object_field(&alert_type, "command"))
                        return g_strndup(field->help, n);
                return g_strdup(field->help);
        }
}

/* ---- the rows of ListFields() ---- */

static bool is_everyday(const ObjectType *type, const char *kind, const Field *field) {
        static const char *const names[] = { "expect_status", "body_match", "alert_ids", "tags", "send",
                "match", "dns_record", "dns_answers", "every", "schedule", "grace", "starttls", "default",
                "smtp_port", "smtp_user", "smtp_password", "smtp_starttls", NULL };
        const Preset *preset = form_preset(type);

        if (field->flags & FIELD_NEEDED || (preset && preset_field(preset, field->name)))
                return true;
        if (g_str_equal(field->name, "interval")) /* a beat check has "every" */
                return check_kind_from_string(kind) != CHECK_BEAT;
        return g_strv_contains(names, field->name);
}

/* "oauth_url" becomes "OAuth URL". */
static char *label_of(const Field *field) {
        static const char *const spellings[] = { "CA", "ID", "IP", "JSON", "OAuth", "RDAP", "STARTTLS",
                "TLS", "URL" };
        g_auto(GStrv) words = g_strsplit_set(field->option ?: field->alias ?: field->name, "-_", -1);
        char *label;

        for (char **word = words; *word; word++)
                for (size_t i = 0; i < G_N_ELEMENTS(spellings); i++)
                        if (g_ascii_strcasecmp(*word, spellings[i]) == 0)
                                (void) g_strlcpy(*word, spellings[i], strlen(*word) + 1);
        label = g_strjoinv(" ", words);
        *label = g_ascii_toupper(*label);
        return label;
}

static const char *referent_of(const Field *field) {
        if (field->flags & FIELD_ALERTS)
                return "alerts";
        if (field->flags & FIELD_NODES)
                return "nodes";
        return field == object_field(&check_type, "depends_on") ? "checks" : NULL;
}

static char **choices_of(const Field *field) {
        g_autoptr(GStrvBuilder) choices = g_strv_builder_new();

        for (int i = 0; field->type == FIELD_ENUM && strtab_to_string(field->names, i); i++)
                g_strv_builder_add(choices, strtab_to_string(field->names, i));
        return g_strv_builder_end(choices);
}

static FormField *describe_field(const ObjectType *type, const char *kind, const Field *field) {
        FormField *row = form_field_new();

        *row = (FormField){
                .name = g_strdup(field->name),
                .label = label_of(field),
                .input = g_strdup(input_names[form_field_input(field)]),
                .help = referent_of(field) ? g_strdup(field->help) : form_field_help(field),
                .standard = g_strdup(field->standard),
                .choices = choices_of(field),
                .refers_to = g_strdup(referent_of(field)),
                .required = field->flags & FIELD_NEEDED,
                .everyday = is_everyday(type, kind, field),
                .secret = field->flags & FIELD_SECRET,
                .credential = field->flags & FIELD_CREDENTIAL,
        };
        if (field == object_field(&check_type, "target")) {
                const CheckKindInfo *info = &check_kinds[check_kind_from_string(kind)];

                g_free(row->help);
                row->help = g_strconcat("Probe this ", target_form_value(info->form), NULL);
                row->example = g_strdup(info->example.target);
        }
        return row;
}

static GPtrArray *list_fields_of(const ObjectType *type, const char *kind) {
        GPtrArray *rows = g_ptr_array_new_with_free_func(form_field_free_item);

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (form_has_field(type, kind, field))
                        g_ptr_array_add(rows, describe_field(type, kind, field));
        return rows;
}

static GPtrArray *list_choice_of_kind(GStrvBuilder *choices, GStrvBuilder *titles) {
        GPtrArray *rows = g_ptr_array_new_with_free_func(form_field_free_item);
        FormField *row = form_field_copy(&(FormField){ .name = "type",
                        .label = "Type",
                        .input = (char *) input_names[FORM_CHOICE],
                        .required = true,
                        .everyday = true });

        row->choices = g_strv_builder_end(choices);
        row->titles = g_strv_builder_end(titles);
        g_ptr_array_add(rows, row);
        return rows;
}

static GPtrArray *list_check_kinds(void) {
        g_autoptr(GStrvBuilder) choices = g_strv_builder_new(), titles = g_strv_builder_new();

        for (const CheckKindInfo *kind = check_kinds; kind < check_kinds + _CHECK_KIND_MAX; kind++)
                if (kind->help) {
                        g_autofree char *title = g_strdup_printf(
                                        "%.*s (%s)", (int) strcspn(kind->help, ";"), kind->help, kind->name);

                        g_strv_builder_add(choices, kind->name);
                        g_strv_builder_add(titles, title);
                }
        return list_choice_of_kind(choices, titles);
}

static GPtrArray *list_alert_kinds(const GPtrArray *presets) {
        g_autoptr(GStrvBuilder) choices = g_strv_builder_new(), titles = g_strv_builder_new();

        for (AlertKind kind = 0; kind < ALERT_PRESET; kind++) {
                g_strv_builder_add(choices, alert_kinds[kind].name);
                g_strv_builder_add(titles, alert_kinds[kind].title);
        }
        FOREACH (const Preset, preset, presets)
                if (!text_is_set(preset->problem)) {
                        g_strv_builder_add(choices, preset->name);
                        g_strv_builder_add(titles, preset->title ?: preset->name);
                }
        return list_choice_of_kind(choices, titles);
}

static GPtrArray *list_alert_fields(const char *kind, const GPtrArray *presets) {
        const Preset *preset = presets_find(presets, kind);
        _cleanup_(preset_table_freep) PresetTable *table = NULL;

        if (!alert_type_is_preset(kind))
                return list_fields_of(&alert_type, kind);
        if (!preset)
                return NULL;
        table = preset_table_new(preset);
        return list_fields_of(&table->type, kind);
}

GPtrArray *form_fields_list(const char *object, const char *kind, const GPtrArray *presets) {
        if (g_str_equal(object, alert_type.name))
                return *kind ? list_alert_fields(kind, presets) : list_alert_kinds(presets);
        if (!g_str_equal(object, check_type.name))
                return NULL;
        if (!*kind)
                return list_check_kinds();
        return check_kind_from_string(kind) >= 0 ? list_fields_of(&check_type, kind) : NULL;
}
