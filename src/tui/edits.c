/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/edits.h"

#include <assert.h>
#include <string.h>

#include "model/kinds.h"
#include "tui/node-dialog.h"
#include "tui/object-dialog.h"
#include "tui/popup.h"

/* ---- adding ---- */

static void on_check_kind(unsigned i, void *userdata) {
        ActionContext *context = userdata;

        dialogs_push(context->dialogs,
                        object_dialog_new(context, &check_type, check_kinds[i].name, /* row= */ NULL));
}

static void on_alert_kind(unsigned i, void *userdata) {
        ActionContext *context = userdata;

        dialogs_push(context->dialogs,
                        object_dialog_new(context, &alert_type, alert_kinds[i].name, /* row= */ NULL));
}

/* Each choice begins with the kind: that is its key. */
static Dialog *pick_kind(
                ActionContext *context, const ObjectType *type, const char *title, PickerPicked picked) {
        const StrTab *kinds = object_field(type, "type")->names;
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
        g_auto(GStrv) choices = NULL;

        for (int i = 0; (size_t) i < kinds->n; i++) {
                g_autofree char *choice =
                                g_strdup_printf("%-7s  %s", strtab_to_string(kinds, i), kind_help(type, i));

                g_strv_builder_add(builder, choice);
        }
        choices = g_strv_builder_end(builder);
        return picker_new(title, (const char *const *) choices, picked, context, /* free_userdata= */ NULL);
}

void edit_add(ActionContext *context, Tab tab, const void *row) {
        (void) row;

        dialogs_push(context->dialogs,
                        tab == TAB_PEERS ? node_dialog_add(context)
                        : tab == TAB_CHECKS
                                        ? pick_kind(context, &check_type, "Add a check", on_check_kind)
                                        : pick_kind(context, &alert_type, "Add an alert", on_alert_kind));
}

/* ---- editing ---- */

void edit_change(ActionContext *context, Tab tab, const void *row) {
        const ObjectType *type = tab == TAB_CHECKS ? &check_type : &alert_type;
        const Field *kinds = object_field(type, "type");
        const char *kind;

        if (tab == TAB_PEERS) {
                dialogs_push(context->dialogs, node_dialog_edit(context, row));
                return;
        }
        kind = strtab_to_string(kinds->names, *FIELD_AT(const int, kinds, row));
        if (kind)
                dialogs_push(context->dialogs, object_dialog_new(context, type, kind, row));
        else
                context->report(context->userdata,
                                /* is_good= */ false,
                                "its type is one that only a newer version knows: there is no form for it "
                                "here");
}

/* ---- removing ---- */

/* What is asked about, and then done. */
typedef struct Removal {
        ActionContext *context;
        const char *member;
        const char *id_name; /* of its argument */
        char *id;
        char *done_text;
} Removal;

static void free_removal(void *userdata) {
        Removal *removal = userdata;

        g_free(removal->id);
        g_free(removal->done_text);
        g_free(removal);
}

static void on_removed(void *userdata, const ClientError *error, const Answer *answer) {
        /* of an alert: the checks that had it */
        char **from = answer ? answer->detached_from : NULL;
        g_autofree char *names = from ? g_strjoinv(", ", from) : NULL, *text = NULL;
        Removal *removal = userdata;

        text = g_strconcat(removal->done_text, names ? "; detached from: " : NULL, names, NULL);
        removal->context->report(removal->context->userdata, !error, error ? error->text : text);
        free_removal(removal);
}

static void on_answered(bool yes, void *userdata) {
        Removal *removal = userdata, *request;
        g_autofree char *json = client_arguments(removal->id_name, removal->id, NULL);

        if (!yes)
                return;
        request = g_new0(Removal, 1);
        request->context = removal->context;
        request->done_text = g_strdup(removal->done_text);
        client_ask(removal->context->client, removal->member, json, on_removed, request);
}

static void ask(ActionContext *context, const char *member, const char *noun, const char *id,
                const char *name, const char *text) {
        Removal *removal = g_new0(Removal, 1);
        g_autofree char *title = g_strdup_printf("Remove the %s", noun);
        g_autofree char *question = g_strdup_printf("Remove the %s %s?", noun, name);

        removal->context = context;
        removal->member = member;
        removal->id_name = strcmp(member, "RemoveNode") == 0 ? "node_id" : "id_or_name";
        removal->id = g_strdup(id);
        removal->done_text = g_strdup_printf("%s %s is removed", noun, name);
        dialogs_push(context->dialogs,
                        question_new(title, text, question, on_answered, removal, free_removal));
}

void edit_remove(ActionContext *context, Tab tab, const void *row) {
        const PeerInfo *peer = row;
        const Check *check = row;
        const AlertInfo *alert = row;

        switch (tab) {
        case TAB_PEERS:
                ask(context, "RemoveNode", "node", peer->peer.node_id, peer->peer.node_id,
                                peer->self ? "It is this node itself. Its key is barred for good: it can "
                                             "only come back "
                                             "with a new identity."
                                           : "Its key is barred for good: it can only come back with a new "
                                             "identity.");
                break;
        case TAB_CHECKS:
                ask(context, "RemoveCheck", "check", check->id, check->name, "Its state is forgotten, too.");
                break;
        case TAB_ALERTS:
                ask(context, "RemoveAlert", "alert", alert->alert.id, alert->alert.name,
                                alert->owed > 0 ? "It is detached from all checks, and what it has not "
                                                  "delivered is "
                                                  "dropped."
                                                : "It is detached from all checks.");
                break;
        case _TAB_MAX:
                break;
        }
}
