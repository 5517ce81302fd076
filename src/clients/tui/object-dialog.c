/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/object-dialog.h"

#include <assert.h>
#include <string.h>

#include "base/secret.h"
#include "display/trial-lines.h"
#include "tui/grave-warning.h"
#include "tui/popup.h"
#include "tui/view.h"
#include "wire/codec.h"

#define NO_NODE "00000000-0000-4000-8000-000000000000" /* if there is no master */
#define ARGUMENTS_BYTES 16384 /* preallocated, because growing would leave copies of a secret */

typedef struct Methods {
        const ObjectType *type;
        const char *add, *edit;
        GPtrArray *(*rows)(const Client *client); /* structs that begin with one of the type */
} Methods;

static const Methods methods[] = {
        { &check_type, "AddCheck", "EditCheck", client_checks },
        { &alert_type, "AddAlert", "EditAlert", client_alerts },
};

typedef struct ObjectDialog {
        FormDialog base;
        const ObjectType *type;
        PresetTable *table; /* owns the type, or NULL */
        const Methods *methods;
        const char *kind;
        void *row; /* the original; NULL when adding */
        bool collided;
        bool removed;
} ObjectDialog;

static const char *row_string(const ObjectDialog *self, const void *row, const char *name) {
        const Field *field = object_field(self->type, name);

        return field ? *FIELD_AT(char *const, field, row) ?: "" : "";
}

static uint64_t row_revision(const ObjectDialog *self, const void *row) {
        return *FIELD_AT(const uint64_t, object_field(self->type, "revision"), row);
}

/* The arguments of the method that adds, edits or tries; the caller overwrites and frees them. */
static char *arguments(const ObjectDialog *self, bool is_trial) {
        GString *json = g_string_sized_new(ARGUMENTS_BYTES);

        if (self->row) {
                g_string_append(json, "{\"id_or_name\":");
                codec_append_text(json, row_string(self, self->row, "id"));
                g_string_append_printf(json, ",\"fields\":{\"revision\":%" G_GUINT64_FORMAT,
                                row_revision(self, self->row));
        } else
                g_string_append_printf(json, "{\"%s\":{\"type\":\"%s\"",
                                is_trial ? "fields" : self->type->name, self->kind);
        object_form_append(self->base.form, self->type, /* is_new= */ !self->row, json);
        g_string_append(json, "}}");
        return g_string_free(json, /* free_segment= */ FALSE);
}

static void split_target(const ObjectDialog *self) {
        const char *warning = self->type == &check_type
                                              ? object_form_split_target(self->base.form, self->kind)
                                              : NULL;

        if (warning)
                form_set_remark(self->base.form, warning);
}

static void store(FormDialog *dialog) {
        const ObjectDialog *self = (ObjectDialog *) dialog;
        _cleanup_(secret_freep) char *json = arguments(self, /* is_trial= */ false);
        /* The form of a built-in check has no name. */
        g_autofree char *done = g_strdup_printf("%s %s %s.", self->row ? "Updated" : "Added",
                        self->type->name,
                        form_input(dialog->form, "name") ? input_text(form_input(dialog->form, "name"))
                                                         : ((const Check *) self->row)->name);

        form_dialog_call(dialog, self->row ? self->methods->edit : self->methods->add, json, "Saving …",
                        done, /* answered= */ NULL);
}

static void on_confirmed(bool yes, void *dialog) {
        if (yes)
                store(dialog);
}

/* The edit itself reports what has made the preview fail. */
static void on_previewed(
                ActionContext *context, FormDialog *dialog, const char *error, const Answer *answer) {
        g_autofree char *warning = grave_warning_sentence(answer);

        if (!dialog)
                context->report(context->userdata, /* is_good= */ false, "Nothing was saved.");
        else if (warning)
                dialogs_push(context->dialogs, question_new("Warning", warning, "Save anyway?",
                                on_confirmed, dialog, /* free_userdata= */ NULL));
        else
                store(dialog);
}

/* Only the settings of a preset can lead to other incidents, and only an owner undoes an edit. */
static bool may_have_grave_warning(const ObjectDialog *self) {
        return self->row &&
               ((self->table && self->table->preset->per_incident) || *row_string(self, self->row, "owner"));
}

static void preview_edit(ObjectDialog *self) {
        GString *text = g_string_sized_new(ARGUMENTS_BYTES);
        _cleanup_(secret_freep) char *json = NULL;

        grave_warning_begin_request(text, self->methods->edit, row_string(self, self->row, "id"));
        g_string_append_printf(text, ",\"fields\":{\"revision\":%" G_GUINT64_FORMAT,
                        row_revision(self, self->row));
        object_form_append(self->base.form, self->type, /* is_new= */ false, text);
        json = g_string_free(g_string_append(text, "}}}"), /* free_segment= */ FALSE);
        form_dialog_call(&self->base, "PreviewWarnings", json, "Saving …", /* done_text= */ NULL,
                        on_previewed);
}

static void save(FormDialog *dialog) {
        ObjectDialog *self = (ObjectDialog *) dialog;
        g_autofree char *problem = NULL;
        const char *name = NULL;

        for (unsigned i = 0; form_input_at(dialog->form, i) && !self->collided; i++)
                input_set_error(form_input_at(dialog->form, i), NULL);
        form_set_error(dialog->form, /* name= */ NULL, NULL);
        if (self->collided) {
                self->collided = false; /* warn only once */
                form_set_error(dialog->form,
                                /* name= */ NULL,
                                "Another user changed the same field. Save again to overwrite that change.");
                return;
        }
        split_target(self);
        problem = object_form_validate(dialog->form, self->type, self->kind, self->row, &name);
        if (problem) {
                form_set_error(dialog->form, name, problem);
                return;
        }
        if (self->row && !form_is_changed(dialog->form)) {
                dialog->dialog.done = true;
                dialog->context->report(
                                dialog->context->userdata, /* is_good= */ true, "Nothing was changed.");
                return;
        }

        if (may_have_grave_warning(self))
                preview_edit(self);
        else
                store(dialog);
}

static void left(FormDialog *dialog, Input *input) {
        ObjectDialog *self = (ObjectDialog *) dialog;
        g_autofree char *problem = NULL;
        const char *name = NULL;

        input_set_error(input, NULL);
        split_target(self);
        problem = object_form_validate(dialog->form, self->type, self->kind, self->row, &name);
        if (problem && g_strcmp0(name, input_name(input)) == 0)
                input_set_error(input, problem);
}

static const void *find_row(const ObjectDialog *self) {
        const GPtrArray *rows = self->methods->rows(self->base.context->client);
        const char *id = row_string(self, self->row, "id");

        for (unsigned i = 0; rows && i < rows->len; i++) {
                const void *row = g_ptr_array_index(rows, i);

                if (strcmp(row_string(self, row, "id"), id) == 0)
                        return row;
        }
        return NULL;
}

static void refresh(FormDialog *dialog) {
        ObjectDialog *self = (ObjectDialog *) dialog;
        const void *row;

        if (!self->row || client_problem(dialog->context->client))
                return;
        row = find_row(self);
        if (!row) {
                if (!self->removed)
                        form_set_error(dialog->form,
                                        /* name= */ NULL,
                                        "Another user removed this entry. Press Esc to close the form.");
                self->removed = true;
                return;
        }
        if (row_revision(self, row) == row_revision(self, self->row))
                return;
        (void) object_free(self->type, self->row);
        self->row = self->table ? object_form_row(self->table, row) : object_copy(self->type, row);
        self->collided = object_form_rebase(dialog->form, self->type, self->row) || self->collided;
        form_set_error(dialog->form,
                        /* name= */ NULL,
                        "Another user changed this entry. Fields that you did not edit were updated.");
}

static bool other_key(FormDialog *dialog, const Key *key) {
        ObjectDialog *self = (ObjectDialog *) dialog;
        const NodeInfo *node = client_node(dialog->context->client);
        char **lines;

        if (key->kind != TYPED_CONTROL || key->character != 'p')
                return false;
        lines = object_form_preview(dialog->form, self->type, self->kind, self->row,
                        node && node->master && *node->master ? node->master : NO_NODE,
                        (usec_t) g_get_real_time());
        dialogs_push(dialog->context->dialogs, view_new("Preview", lines));
        return true;
}

static GPtrArray *make_trial(void *userdata, unsigned width) {
        const Answer *answer = userdata;
        GPtrArray *lines = lines_new();

        trial_add_lines(answer->trial, &(TableStyle){ .fit = width }, (usec_t) g_get_real_time(), lines);
        FOREACH (const DocumentWarning, warning, answer->warnings)
                line_add(lines_add(lines), COLOR_NOTICE, warning->text);
        return lines;
}

static void on_tried(ActionContext *context, FormDialog *dialog, const char *error, const Answer *answer) {
        static const ViewKind kind = {
                .make = make_trial, .free = answer_free_item, .footer = "Esc back to the form"
        };

        if (dialog && error)
                form_set_error(dialog->form, /* name= */ NULL, error);
        else if (dialog)
                dialogs_push(context->dialogs,
                                view_new_made("Dry run: nothing is saved", &kind, answer_copy(answer)));
}

static bool try_key(FormDialog *dialog, const Key *key) {
        const ObjectDialog *self = (ObjectDialog *) dialog;
        _cleanup_(secret_freep) char *json = NULL;
        g_autofree char *problem = NULL;
        const char *name = NULL;

        if (key->kind != TYPED_CONTROL || key->character != 't' || form_is_busy(dialog->form))
                return false;

        split_target(self);
        problem = object_form_validate(dialog->form, self->type, self->kind, self->row, &name);
        if (problem) {
                form_set_error(dialog->form, name, problem);
                return true;
        }
        json = arguments(self, /* is_trial= */ true);
        form_dialog_call(dialog, "TryCheck", json, "Trying …", /* done_text= */ NULL, on_tried);
        return true;
}

static void done(FormDialog *dialog) {
        ObjectDialog *self = (ObjectDialog *) dialog;

        (void) object_free(self->type, self->row);
        (void) preset_table_free(self->table);
}

Dialog *object_dialog_new(
                ActionContext *context, const ObjectType *type, const char *kind, const void *row) {
        static const FormDialogKind with_trial = {
                .footer = "Tab next  Ctrl-S save  Ctrl-T try  Esc cancel",
                .key = try_key,
                .save = save,
                .left = left,
                .refresh = refresh,
                .done = done,
        };
        static const FormDialogKind with_preview = {
                .footer = "Tab next  Ctrl-S save  Ctrl-P preview  Esc cancel",
                .save = save,
                .left = left,
                .refresh = refresh,
                .key = other_key,
                .done = done,
        };
        Form *form;
        ObjectDialog *self;

        assert(context);
        assert(type);

        form = object_form_make(type, kind, row, client_alerts(context->client));
        self = form_dialog_new(sizeof(ObjectDialog), type == &check_type ? &with_trial : &with_preview,
                        context, form);
        self->type = type;
        self->methods = type == &check_type ? &methods[0] : &methods[1];
        self->kind = kind;
        self->row = object_copy(type, row);
        return &self->base.dialog;
}

Dialog *object_dialog_of_preset(ActionContext *context, const Preset *preset, const Alert *row) {
        PresetTable *table = preset_table_new(preset);
        void *converted = object_form_row(table, row);
        Dialog *dialog = object_dialog_new(context, &table->type, table->preset->name, converted);

        ((ObjectDialog *) dialog)->table = table;
        (void) object_free(&table->type, converted);
        return dialog;
}
