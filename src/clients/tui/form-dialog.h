/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A form as a dialog. It asks before discarding changes, and calls the daemon without blocking. If the call
 * fails, the form shows the error and keeps its input. If the form was closed, the footer shows the
 * result. */

#include "tui/actions.h"
#include "tui/form.h"

typedef struct FormDialog FormDialog;

typedef struct FormDialogKind {
        const char *footer;
        void (*save)(FormDialog *dialog); /* validates, then calls form_dialog_call() */
        /* all of the following may be NULL */
        void (*left)(FormDialog *dialog, Input *input);  /* validates the input that lost the focus */
        void (*refresh)(FormDialog *dialog);             /* called before drawing */
        bool (*key)(FormDialog *dialog, const Key *key); /* gets keys that the form does not use */
        void (*done)(FormDialog *dialog);                /* frees the members after FormDialog */
} FormDialogKind;

/* The first member of each kind of form. */
struct FormDialog {
        Dialog dialog;
        const FormDialogKind *kind;
        ActionContext *context; /* borrowed */
        Form *form;
        void *request; /* the pending call */
};

/* allocates size bytes, which begin with a FormDialog; form: consumed */
void *form_dialog_new(size_t size, const FormDialogKind *kind, ActionContext *context, Form *form_consumed);

/* error: NULL on success. dialog: NULL if it was closed. */
typedef void (*FormAnswered)(
                ActionContext *context, FormDialog *dialog, const char *error, const Answer *answer);
/* method, json: as for client_ask(). busy: shown during the call. answered: called once, later. If answered
 * is NULL, a failure is shown in the form, and success closes the form and reports done_text (copied). */
void form_dialog_call(FormDialog *dialog, const char *method, const char *json, const char *busy,
                const char *done_text, FormAnswered answered);
