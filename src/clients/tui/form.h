/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A form: scrolling fields with their errors, Save and Cancel, and the help of the focused field. It knows
 * neither the bus nor the meaning of its fields.
 *
 * Tab, Shift-Tab, Enter and the arrows move between fields. Ctrl-S saves, and Escape cancels. */

#include "tui/input.h"

typedef enum FormResult {
        FORM_UNUSED, /* the form does not use this key */
        FORM_USED,
        FORM_LEFT, /* the focus moved; form_left() is the previous field */
        FORM_SAVE,
        FORM_CANCEL
} FormResult;

typedef struct Form Form;

/* lifecycle; title: copied */
Form *form_new(const char *title);
Form *form_free(Form *form);
DEFINE_CLEANUP(Form, form_free);
void form_add(Form *form, Input *input_consumed);
void form_set_remark(Form *form, const char *text); /* lines below the fields; copied */

/* steps */
FormResult form_key(Form *form, const Key *key);
void form_draw(Form *form, Canvas *canvas);
/* Sets the error of a field and focuses the field. If name is NULL or unknown, sets the error of the whole
 * form. A NULL text clears the error. */
void form_set_error(Form *form, const char *name, const char *text);
/* Shows a text such as "Saving …" instead of the help, and ignores all keys except Escape. NULL ends that
 * state. The text is copied. */
void form_set_busy(Form *form, const char *text);

/* questions */
Input *form_input(const Form *form, const char *name); /* NULL: no such field */
Input *form_input_at(const Form *form, unsigned i);    /* NULL past the end */
Input *form_left(const Form *form);                    /* the field of FORM_LEFT */
bool form_is_changed(const Form *form);
bool form_is_busy(const Form *form);
