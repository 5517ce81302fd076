/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/hold-dialog.h"

#include "base/limits.h"
#include "client/cards.h"
#include "ctl/call.h"
#include "display/incident.h"
#include "tui/form-dialog.h"

#define FINDINGS_SHOWN 12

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
        char *check_name;
} HoldDialog;

/* NULL: the check has none. */
static char *own_findings(const HoldDialog *self) {
        const GPtrArray *checks = client_checks(self->base.context->client);

        FOREACH (const CheckInfo, check, checks)
                if (g_strcmp0(check->check.id, self->check_id) == 0 && check_info_has_findings(check))
                        return g_strdup(check->detail);
        return NULL;
}

/* The client reads no card while only one check is down. */
static void add_findings(HoldDialog *self, const GPtrArray *escalating) {
        g_auto(GStrv) lines = card_findings_lines(escalating, FINDINGS_SHOWN);
        g_autofree char *text = *lines ? g_strjoinv("\n", lines) : own_findings(self);

        if (text)
                form_set_remark(self->base.form, text);
}

/* The dialog keeps this list, so a check that fails while it is open is not covered. */
static void add_incident(HoldDialog *self) {
        static const InputSpec spec = { .name = "others",
                .label = "Failed with",
                .kind = INPUT_SET,
                .max = CHANGE_AFFECTED_MAX,
                .help = "Acknowledge these checks too" };
        const Card *card = card_of_check(client_cards(self->base.context->client), self->check_id);
        g_autoptr(GPtrArray) escalating = card_escalating(card);
        g_autoptr(GPtrArray) choices =
                        g_ptr_array_new_null_terminated(0, /* element_free_func= */ NULL, TRUE);
        g_autoptr(GPtrArray) ids = g_ptr_array_new_null_terminated(0, /* element_free_func= */ NULL, TRUE);

        FOREACH (const CardCheck, check, escalating)
                if (!g_str_equal(check->id, self->check_id)) {
                        g_ptr_array_add(choices, check->id);
                        g_ptr_array_add(choices, check->name);
                        g_ptr_array_add(ids, check->id);
                }
        if (ids->len > 0)
                form_add(self->base.form,
                                input_new_set(&spec, (const char **) choices->pdata, (char **) ids->pdata));
        add_findings(self, escalating);
}

static char **chosen_ids(const HoldDialog *self) {
        const Input *input = form_input(self->base.form, "others");
        g_auto(GStrv) others = input ? input_words(input) : NULL;
        g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
        const GPtrArray *checks = client_checks(self->base.context->client);

        g_strv_builder_add(ids, self->check_id);
        /* The daemon would refuse all if one has recovered meanwhile. */
        FOREACH (const CheckInfo, check, checks)
                if (check->state == CHECK_DOWN && strv_has(others, check->check.id))
                        g_strv_builder_add(ids, check->check.id);
        return g_strv_builder_end(ids);
}

static char *done_text(const HoldDialog *self, char **ids) {
        const GPtrArray *cards =
                        self->kind == HOLD_ACKNOWLEDGED ? client_cards(self->base.context->client) : NULL;
        g_autofree char *left_out = cards_left_out_text(cards, ids);
        g_autofree char *many = ids[1] ? g_strdup_printf("%u checks", g_strv_length(ids)) : NULL;

        return g_strconcat(kinds[self->kind].done, " ", many ?: self->check_name, left_out ? ". " : ".",
                        left_out, NULL);
}

static void save(FormDialog *dialog) {
        HoldDialog *self = (HoldDialog *) dialog;
        g_autoptr(GString) json = g_string_new(NULL);
        g_auto(GStrv) ids = chosen_ids(self);
        g_autofree char *text = done_text(self, ids);

        g_string_printf(json, "{\"%s\":{", kinds[self->kind].argument);
        append_list(json, "checks", ids);
        append_field(json, "reason", input_text(form_input(dialog->form, "reason")));
        append_field(json, "duration", input_text(form_input(dialog->form, "duration")));
        g_string_append(json, "}}");
        form_dialog_call(dialog, kinds[self->kind].method, json->str, "Saving …", text,
                        /* answered= */ NULL);
}

static void done(FormDialog *dialog) {
        HoldDialog *self = (HoldDialog *) dialog;

        g_free(self->check_id);
        g_free(self->check_name);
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
        self->check_name = g_strdup(check->name);
        if (kind == HOLD_ACKNOWLEDGED)
                add_incident(self);
        return &self->base.dialog;
}
