/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/hold-dialog.h"

#include "base/limits.h"
#include "ctl/call.h"
#include "tui/form-dialog.h"

static const struct {
        const char *title, *done, *method, *argument, *duration, *help;
} kinds[] = {
        [HOLD_MAINTENANCE] = { "Start maintenance of", "Started maintenance of", "AddWindow", "window", "1h",
                        "Hold DOWN and reminders back for this time" },
        [HOLD_ACKNOWLEDGED] = { "Acknowledge", "Acknowledged", "Acknowledge", "request", "12h",
                        "Stop reminders for this time" },
};

typedef struct HoldDialog {
        FormDialog base;
        HoldKind kind;
        char *check_id;
        char *done_text;
} HoldDialog;

static void save(FormDialog *dialog) {
        HoldDialog *self = (HoldDialog *) dialog;
        g_autoptr(GString) json = g_string_new(NULL);

        g_string_printf(json, "{\"%s\":{", kinds[self->kind].argument);
        append_list(json, "checks", (char *[]){ self->check_id, NULL });
        append_field(json, "reason", input_text(form_input(dialog->form, "reason")));
        append_field(json, "duration", input_text(form_input(dialog->form, "duration")));
        g_string_append(json, "}}");
        form_dialog_call(dialog, kinds[self->kind].method, json->str, "Saving …", self->done_text,
                        /* answered= */ NULL);
}

static void done(FormDialog *dialog) {
        HoldDialog *self = (HoldDialog *) dialog;

        g_free(self->check_id);
        g_free(self->done_text);
}

Dialog *hold_dialog_new(ActionContext *context, HoldKind kind, const Check *check) {
        static const FormDialogKind form_kind = {
                .footer = "Ctrl-S save  Esc cancel", .save = save, .done = done
        };
        const InputSpec inputs[] = {
                { .name = "reason", .max = DETAIL_MAX_BYTES, .help = "Give a reason for other users" },
                { .name = "duration",
                                .max = NAME_MAX_BYTES,
                                .standard = kinds[kind].duration,
                                .help = kinds[kind].help },
        };
        g_autofree char *title = g_strdup_printf("%s %s", kinds[kind].title, check->name);
        HoldDialog *self = form_dialog_new(sizeof *self, &form_kind, context, form_new(title));

        for (size_t i = 0; i < G_N_ELEMENTS(inputs); i++)
                form_add(self->base.form, input_new(&inputs[i], /* value= */ NULL));
        self->kind = kind;
        self->check_id = g_strdup(check->id);
        self->done_text = g_strdup_printf("%s %s.", kinds[kind].done, check->name);
        return &self->base.dialog;
}
