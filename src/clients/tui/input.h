/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One field of a form, with its initial and current value. All texts are copied. */

#include "tui/canvas.h"
#include "tui/key.h"

typedef enum InputKind {
        INPUT_LINE,
        INPUT_LINES, /* Enter starts a new line */
        INPUT_WORDS, /* a list on one line, separated by commas */
        /* hidden; the stored value is kept unless the user types or presses Backspace */
        INPUT_SECRET,
        INPUT_BOOL, /* Space toggles */
        INPUT_SET   /* multiple choice; Space toggles one */
} InputKind;

typedef struct InputSpec {
        const char *name;    /* unique in the form */
        const char *label;   /* NULL: the name; "body-match" is shown as "Body match" */
        const char *section; /* a title above the first input that has it; may be NULL */
        InputKind kind;
        size_t max;           /* bytes of a text; members of a set */
        const char *standard; /* placeholder */
        const char *help;     /* shown while the field has the focus */
        const char *hint;     /* additional help, or NULL */
        unsigned height;      /* lines of INPUT_LINES */
} InputSpec;

typedef enum InputSecret {
        INPUT_SECRET_NONE,
        INPUT_SECRET_KEPT,
        INPUT_SECRET_REMOVED,
        INPUT_SECRET_TYPED
} InputSecret;

typedef enum InputResult {
        INPUT_UNUSED, /* the form handles the key */
        INPUT_USED,
        INPUT_FULL /* past the limit: nothing was changed */
} InputResult;

typedef struct Input Input;

/* lifecycle */

/* value: the initial value; NULL is "". For a secret, any non-empty text means "set". For INPUT_BOOL, "true"
 * means on. */
Input *input_new(const InputSpec *spec, const char *value);
/* choices: NULL-terminated pairs of value and label. chosen: values or labels; an unknown one becomes a new
 * choice. Both may be NULL. */
Input *input_new_set(const InputSpec *spec, const char *const *choices, char *const *chosen);
Input *input_free(Input *input);
DEFINE_CLEANUP(Input, input_free);

/* steps */

InputResult input_key(Input *input, const Key *key);
/* Fills the canvas, which is input_height() lines high, or less. */
void input_draw(Input *input, Canvas *canvas, bool focus);
/* Replaces the current value, as if the user had typed it. */
void input_type(Input *input, const char *text);
/* Replaces the initial value after a concurrent edit. If the user did not edit the field, the current value
 * follows. Returns false if the two edits conflict. */
bool input_rebase(Input *input, const char *value);
bool input_rebase_set(Input *input, char *const *chosen);
/* NULL clears the error. */
void input_set_error(Input *input, const char *text);

/* questions; texts are borrowed unless it says otherwise */

const char *input_name(const Input *input);
const char *input_label(const Input *input);
const char *input_section(const Input *input);
const char *input_hint(const Input *input);
const char *input_error(const Input *input);
InputKind input_kind(const Input *input);
unsigned input_height(const Input *input);
bool input_is_changed(const Input *input);
char *input_help(const Input *input); /* caller frees */
const char *input_text(const Input *input);
bool input_bool(const Input *input);
InputSecret input_secret(const Input *input);
char **input_words(const Input *input); /* of INPUT_WORDS and INPUT_SET; caller frees */
char *input_limit(const Input *input);  /* the error for INPUT_FULL; caller frees */
