/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/alert-dialog.h"

#include "base/list.h"
#include "base/text.h"
#include "model/kinds.h"
#include "tui/popup.h"

typedef struct Choice {
        ActionContext *context;
        Alert *alert; /* NULL when adding */
        Answer *answer;
} Choice;

static void choice_free(void *userdata) {
        Choice *choice = userdata;

        (void) alert_free(choice->alert);
        (void) answer_free(choice->answer);
        g_free(choice);
}

static void open_form(const Choice *choice, const Preset *preset) {
        ActionContext *context = choice->context;

        if (preset && !text_is_set(preset->problem))
                dialogs_push(context->dialogs, object_dialog_of_preset(context, preset, choice->alert));
        else
                context->report(context->userdata, /* is_good= */ false,
                                preset ? preset->problem
                                       : "Cannot edit: this node does not know the type. Upgrade quptime.");
}

static void on_preset(unsigned i, void *userdata) {
        const Choice *choice = userdata;

        open_form(choice, choice->answer->types->pdata[i]);
}

static void pick_preset(Choice *choice_consumed) {
        g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);

        FOREACH (const Preset, preset, choice_consumed->answer->types)
                g_ptr_array_add(lines, g_strdup_printf("%-16s  %s", preset->name, preset->title));
        g_ptr_array_add(lines, NULL);
        dialogs_push(choice_consumed->context->dialogs,
                        picker_new("Choose a service", (const char *const *) lines->pdata, on_preset,
                                        choice_consumed, choice_free));
}

static void on_presets(void *userdata, const ClientError *error, const Answer *answer) {
        Choice *choice = userdata;

        if (error)
                choice->context->report(choice->context->userdata, /* is_good= */ false, error->text);
        else if (choice->alert)
                open_form(choice, presets_find(answer->types, choice->alert->type_name));
        else if (list_length(answer->types) > 0) {
                choice->answer = answer_copy(answer);
                pick_preset(choice);
                return;
        }
        choice_free(choice);
}

static void begin(ActionContext *context, AlertKind kind, const Alert *alert) {
        if (kind == ALERT_PRESET)
                client_ask(context->client, "ListAlertTypes", NULL, on_presets,
                                g_memdup2(&(Choice){ context, alert_copy(alert) }, sizeof(Choice)));
        else
                dialogs_push(context->dialogs,
                                object_dialog_new(context, &alert_type, alert_kinds[kind].name, alert));
}

static void on_kind(unsigned i, void *userdata) {
        begin(userdata, i, /* alert= */ NULL);
}

void alert_dialog_add(ActionContext *context) {
        g_auto(GStrv) lines = g_new0(char *, _ALERT_KIND_MAX + 1);

        for (AlertKind kind = 0; kind < ALERT_PRESET; kind++)
                lines[kind] = g_strdup_printf("%-7s  %s", alert_kinds[kind].name, alert_kinds[kind].help);
        lines[ALERT_PRESET] = g_strdup("other    Choose a service: chat, push, on-call or SMS");
        dialogs_push(context->dialogs, picker_new("Add an alert", (const char *const *) lines, on_kind,
                                                       context, /* free_userdata= */ NULL));
}

void alert_dialog_edit(ActionContext *context, const Alert *alert) {
        begin(context, alert_kind(alert), alert);
}
