/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/node-dialog.h"

#include <assert.h>

#include "base/limits.h"
#include "config/validate.h"
#include "display/text.h"
#include "model/invitation.h"
#include "model/peer.h"
#include "tui/form-dialog.h"
#include "tui/popup.h"

typedef struct NodeDialog {
        FormDialog base;
        char *node_id;     /* NULL when adding */
        char *fingerprint; /* of the new node */
        char *address;     /* from which the fingerprint was fetched */
} NodeDialog;

static const char *address_of(const FormDialog *dialog) {
        return input_text(form_input(dialog->form, "address"));
}

static char *validate(const FormDialog *dialog) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        Peer peer = { .node_id = (char *) "new", .advertise = (char *) address_of(dialog) };

        if (!*address_of(dialog) &&
                        !((const NodeDialog *) dialog)->node_id) /* a member may be outbound-only */
                return g_strdup("enter host:port, for example alpha.example.com:9901");
        return peer_validate(&peer, &diagnostic) < 0 ? g_strdup(diagnostic->text) : NULL;
}

static void left(FormDialog *dialog, Input *input) {
        g_autofree char *problem = validate(dialog);

        if (input == form_input(dialog->form, "address"))
                input_set_error(input, problem);
}

static bool is_valid(FormDialog *dialog) {
        g_autofree char *problem = validate(dialog);

        form_set_error(dialog->form, /* name= */ NULL, NULL);
        form_set_error(dialog->form, "address", problem);
        return !problem;
}

static void done(FormDialog *dialog) {
        NodeDialog *self = (NodeDialog *) dialog;

        g_free(self->node_id);
        g_free(self->fingerprint);
        g_free(self->address);
}

static NodeDialog *make(
                ActionContext *context, const FormDialogKind *kind, const char *title, const char *address) {
        const Field *field = object_field(&peer_type, "advertise");
        Form *form = form_new(title);

        form_add(form, input_new(&(InputSpec){ .name = field->alias,
                                                 .max = field->max,
                                                 .standard = field->value,
                                                 .help = field->help },
                                       address));
        return form_dialog_new(sizeof(NodeDialog), kind, context, form);
}

/* ---- adding ---- */

static void on_added(ActionContext *context, FormDialog *dialog, const char *error, const Answer *answer) {
        g_autofree char *text = NULL;

        if (dialog && error) {
                form_set_error(dialog->form, /* name= */ NULL, error);
                return;
        }
        if (dialog)
                dialog->dialog.done = true;
        text = error ? g_strdup(error) : g_strdup_printf("Added node %s.", answer->name);
        context->report(context->userdata, !error, text);
}

static void on_compared(bool yes, void *userdata) {
        NodeDialog *self = userdata;
        g_autofree char *json =
                        client_arguments("address", self->address, "fingerprint", self->fingerprint, NULL);

        if (!yes) {
                form_set_error(self->base.form, /* name= */ NULL, "Cancelled. Nothing was changed.");
                return;
        }
        form_dialog_call(&self->base, "AddNode", json, "Adding the node. This can take a minute …",
                        /* done_text= */ NULL, on_added);
}

static void ask(NodeDialog *self, const Answer *node) {
        g_autoptr(GString) text = g_string_new(NULL);
        g_autofree char *question = NULL;

        g_string_append_printf(text, "remote node  %s\nfingerprint\n%s\n", node->node_id ?: "-",
                        node->fingerprint ?: "-");
        if (node->state && *node->state)
                g_string_append_printf(text, "state        %s\n", node->state);
        g_string_append(text, "\nRun \"quctl fingerprint\" on the new node and compare the "
                              "fingerprints.\n" NODE_GETS_PASSWORDS_TEXT);
        question = g_strdup_printf("Trust this fingerprint and add %s to the cluster?", self->address);
        dialogs_push(self->base.context->dialogs,
                        question_new("Add a node", text->str, question, on_compared, self,
                                        /* free_userdata= */ NULL));
}

/* If the dialog was closed, the fingerprint is discarded and nothing is trusted. */
static void on_probed(ActionContext *context, FormDialog *dialog, const char *error, const Answer *node) {
        NodeDialog *self = (NodeDialog *) dialog;

        (void) context;

        if (!dialog)
                return;
        if (error) {
                form_set_error(dialog->form, /* name= */ NULL, error);
                return;
        }
        g_free(self->fingerprint);
        self->fingerprint = g_strdup(node->fingerprint ?: "");
        ask(self, node);
}

static void save_new(FormDialog *dialog) {
        NodeDialog *self = (NodeDialog *) dialog;
        g_autofree char *busy = NULL, *json = NULL;

        if (!is_valid(dialog))
                return;
        g_free(self->address);
        self->address = g_strdup(address_of(dialog));
        busy = g_strdup_printf("Fetching the fingerprint of %s …", self->address);
        json = client_arguments("address", self->address, NULL);
        form_dialog_call(dialog, "ProbeNode", json, busy,
                        /* done_text= */ NULL, on_probed);
}

Dialog *node_dialog_add(ActionContext *context) {
        static const FormDialogKind kind = {
                .footer = "Ctrl-S fetch fingerprint  Esc cancel",
                .save = save_new,
                .left = left,
                .done = done,
        };

        return &make(context, &kind, "Add a node", /* address= */ NULL)->base.dialog;
}

/* ---- editing ---- */

static void save_edited(FormDialog *dialog) {
        const char *name = input_text(form_input(dialog->form, "name"));
        g_autofree char *fields = client_arguments("name", name, "advertise", address_of(dialog), NULL);
        g_autofree char *target = client_arguments("id_or_name", ((NodeDialog *) dialog)->node_id, NULL);
        g_autofree char *json =
                        g_strdup_printf("%.*s,\"fields\":%s}", (int) strlen(target) - 1, target, fields);
        g_autofree char *text = *address_of(dialog) ? g_strdup_printf("Node %s is now at %s.", name,
                                                                      address_of(dialog))
                                                    : g_strdup_printf("Node %s is outbound-only.", name);

        if (!is_valid(dialog))
                return;
        form_set_error(dialog->form, "name", node_name_is_valid(name) ? NULL : NODE_NAME_RULE);
        if (node_name_is_valid(name))
                form_dialog_call(dialog, "EditNode", json, "Saving …", text, /* answered= */ NULL);
}

Dialog *node_dialog_edit(ActionContext *context, const PeerInfo *peer) {
        static const FormDialogKind kind = {
                .footer = "Ctrl-S save  Esc cancel",
                .save = save_edited,
                .left = left,
                .done = done,
        };
        const Field *field = object_field(&peer_type, "name");
        NodeDialog *self;

        assert(peer);

        self = make(context, &kind, "Edit a node", peer->peer.advertise);
        form_add(self->base.form, input_new(&(InputSpec){ .name = field->name,
                                                            .max = field->max,
                                                            .help = field->help },
                                                  peer_name(&peer->peer)));
        self->node_id = g_strdup(peer->peer.node_id);
        return &self->base.dialog;
}
