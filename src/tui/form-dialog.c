/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/form-dialog.h"

#include <assert.h>

#include "tui/change-report.h"
#include "tui/popup.h"

/* A pending call. It may outlive its dialog. */
typedef struct Request {
        ActionContext *context;
        FormDialog *dialog; /* NULL: closed */
        char *done_text;
        FormAnswered answered;
} Request;

/* ---- calls ---- */

static void answered_plainly(
                const Request *request, FormDialog *dialog, const char *error, const Answer *answer) {
        if (dialog && error)
                form_set_error(dialog->form, /* name= */ NULL, error);
        else if (dialog)
                dialog->dialog.done = true;
        if (!error)
                change_report(request->context, answer, request->done_text);
        else if (!dialog)
                request->context->report(request->context->userdata, /* is_good= */ false, error);
}

static void on_answer(void *userdata, const ClientError *failure, const Answer *answer) {
        const char *error = failure ? failure->text : NULL;
        Request *request = userdata;
        FormDialog *dialog = request->dialog;
        ActionContext *context = request->context;

        if (dialog) {
                dialog->request = NULL;
                form_set_busy(dialog->form, NULL);
        }
        if (request->answered)
                request->answered(context, dialog, error, answer);
        else
                answered_plainly(request, dialog, error, answer);
        g_free(request->done_text);
        g_free(request);
        context->redraw(context->userdata);
}

void form_dialog_call(FormDialog *dialog, const char *method, const char *json, const char *busy,
                const char *done_text, FormAnswered answered) {
        Request *request = g_new0(Request, 1);

        assert(dialog);
        assert(!dialog->request);

        request->context = dialog->context;
        request->dialog = dialog;
        request->done_text = g_strdup(done_text ?: "");
        request->answered = answered;
        dialog->request = request;
        form_set_error(dialog->form, /* name= */ NULL, NULL);
        form_set_busy(dialog->form, busy);
        client_ask(dialog->context->client, method, json, on_answer, request);
}

/* ---- the dialog ---- */

static void draw(Dialog *base, Canvas *canvas) {
        FormDialog *dialog = (FormDialog *) base;

        if (dialog->kind->refresh && !form_is_busy(dialog->form))
                dialog->kind->refresh(dialog);
        form_draw(dialog->form, canvas);
}

static void on_discard(bool yes, void *userdata) {
        FormDialog *dialog = userdata;

        if (yes)
                dialog->dialog.done = true;
}

static DialogResult cancel(FormDialog *dialog) {
        if (form_is_busy(dialog->form) || !form_is_changed(dialog->form))
                return DIALOG_DONE;
        dialogs_push(dialog->context->dialogs,
                        question_new("Close the form", "", "Discard your changes?", on_discard, dialog,
                                        /* free_userdata= */ NULL));
        return DIALOG_STAYS;
}

static DialogResult key(Dialog *base, const Key *key) {
        FormDialog *dialog = (FormDialog *) base;

        switch (form_key(dialog->form, key)) {
        case FORM_UNUSED:
                if (dialog->kind->key)
                        (void) dialog->kind->key(dialog, key);
                break;
        case FORM_USED:
                break;
        case FORM_LEFT:
                form_set_error(dialog->form, /* name= */ NULL, NULL);
                if (dialog->kind->left && form_left(dialog->form))
                        dialog->kind->left(dialog, form_left(dialog->form));
                break;
        case FORM_SAVE:
                dialog->kind->save(dialog);
                break;
        case FORM_CANCEL:
                return cancel(dialog);
        }
        return DIALOG_STAYS;
}

static void dialog_done(Dialog *base) {
        FormDialog *dialog = (FormDialog *) base;
        Request *request = dialog->request;

        if (request)
                request->dialog = NULL;
        if (dialog->kind->done)
                dialog->kind->done(dialog);
        (void) form_free(dialog->form);
        g_free(dialog);
}

static const char *footer_of(Dialog *base) {
        return form_is_busy(((FormDialog *) base)->form) ? "Esc close without waiting"
                                                         : ((FormDialog *) base)->kind->footer;
}

static const DialogVTable vtable = {
        .draw = draw,
        .key = key,
        .free = dialog_done,
        .footer_of = footer_of,
};

void *form_dialog_new(size_t size, const FormDialogKind *kind, ActionContext *context, Form *form_consumed) {
        FormDialog *dialog = g_malloc0(size);

        assert(size >= sizeof(FormDialog));
        assert(kind && kind->save);
        assert(context);
        assert(form_consumed);

        dialog->dialog.vtable = &vtable;
        dialog->kind = kind;
        dialog->context = context;
        dialog->form = form_consumed;
        return dialog;
}
