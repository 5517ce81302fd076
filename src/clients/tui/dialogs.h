/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A stack of dialogs, drawn between the header and the footer. The topmost dialog gets the keys. A dialog
 * never blocks: the daemon's answers arrive in callbacks, which may close the dialog or open another. */

#include <stdbool.h>

#include "base/cleanup.h"

typedef struct Canvas Canvas;
typedef struct Key Key;
typedef struct Dialog Dialog;
typedef struct Dialogs Dialogs;

typedef enum DialogResult { DIALOG_STAYS, DIALOG_DONE } DialogResult;

typedef struct DialogVTable {
        void (*draw)(Dialog *dialog, Canvas *canvas);
        DialogResult (*key)(Dialog *dialog, const Key *key);
        void (*free)(Dialog *dialog);
        const char *footer; /* one line of key hints; NULL: use footer_of() */
        const char *(*footer_of)(Dialog *dialog);
} DialogVTable;

/* The first member of each kind of dialog. */
struct Dialog {
        const DialogVTable *vtable;
        bool done; /* a callback sets this to close the dialog */
};

/* lifecycle; NULL is fine */
Dialog *dialog_free(Dialog *dialog);
DEFINE_CLEANUP(Dialog, dialog_free);
Dialogs *dialogs_new(void);
Dialogs *dialogs_free(Dialogs *dialogs);
DEFINE_CLEANUP(Dialogs, dialogs_free);

/* steps */
void dialogs_push(Dialogs *dialogs, Dialog *dialog_consumed);
/* Returns false if no dialog is open. A dialog may push other dialogs while it handles the key. */
bool dialogs_key(Dialogs *dialogs, const Key *key);
void dialogs_draw(Dialogs *dialogs, Canvas *canvas);

/* questions */
bool dialogs_are_open(Dialogs *dialogs);
const char *dialogs_footer(Dialogs *dialogs); /* of the topmost; NULL: none is open */
