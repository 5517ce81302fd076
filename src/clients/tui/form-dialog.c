/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/form-dialog.h"

#include <assert.h>

#include "base/names.h"
#include "base/text.h"
#include "model/error-parts.h"
#include "tui/change-report.h"
#include "tui/headline-report.h"
#include "tui/popup.h"

/* A pending call. It may outlive its dialog. */
typedef struct Request {
        ActionContext *context;
        FormDialog *dialog; /* NULL: closed */
        char *done_text;
        FormAnswered answered;
        bool acknowledges;
        char *error; /* while the daemon is asked for its parts */
} Request;

/* ---- calls ---- */

static void answered_plainly(
                const Request *request, FormDialog *dialog, const char *error, const Answer *answer) {
        if (dialog && error)
                form_set_error(dialog->form, /* name= */ NULL, error);
        else if (dialog)
                dialog->dialog.done = true;
        if (!error)
                change_report(request->context, answer, request->done_text, /* is_from_form= */ true);
        else if (!dialog)
                request->context->report(request->context->userdata, /* is_good= */ false, error);
        if (!error && request->acknowledges)
                change_report_last_warnings(request->context, request->done_text);
}

/* parts: of the error, or NULL */
static void finish(Request *request, const Answer *answer, const ErrorParts *parts) {
        FormDialog *dialog = request->dialog;
        ActionContext *context = request->context;

        if (dialog) {
                dialog->request = NULL;
                form_set_busy(dialog->form, NULL);
        }
        if (dialog && parts && text_is_set(parts->field) && form_input(dialog->form, parts->field))
                form_set_error(dialog->form, parts->field, parts->fact);
        else if (request->answered)
                request->answered(context, dialog, request->error, answer);
        else
                answered_plainly(request, dialog, request->error, answer);
        g_free(request->error);
        g_free(request->done_text);
        g_free(request);
        context->redraw(context->userdata);
}

/* If this call fails too, the form shows the whole error. */
static void on_explained(void *userdata, const ClientError *failure, const Answer *answer) {
        finish(userdata, /* answer= */ NULL, answer ? answer->error : NULL);
}

static bool may_concern_a_field(const ClientError *failure) {
        return g_strcmp0(failure->name, BUS_ERROR_INVALID) == 0 ||
               g_strcmp0(failure->name, BUS_ERROR_EXISTS) == 0;
}

static void on_answer(void *userdata, const ClientError *failure, const Answer *answer) {
        Request *request = userdata;

        request->error = failure ? g_strdup(failure->text) : NULL;
        if (failure && request->dialog && may_concern_a_field(failure)) {
                g_autofree char *json = client_arguments("text", failure->text, NULL);

                client_ask(request->context->client, "ExplainError", json, on_explained, request);
        } else
                finish(request, answer, /* parts= */ NULL);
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
        request->acknowledges = g_str_equal(method, "Acknowledge");
        dialog->request = request;
        form_set_error(dialog->form, /* name= */ NULL, NULL);
        form_set_busy(dialog->form, busy);
        headline_report_ask(dialog->context, method, json, on_answer, request);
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
