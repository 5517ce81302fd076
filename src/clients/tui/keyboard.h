/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decodes the input of ncurses into keys, for tui/screen.c. */

#include <termios.h>
#include <wchar.h>

#include "tui/key.h"

typedef struct Keyboard {
        bool pasting; /* inside a bracketed paste */
        int ahead;    /* result of a get_wch(3NCURSES) that read ahead; ERR: none */
        wint_t ahead_character;
} Keyboard;

/* Call these after newterm(). begin, end: the sequences that the terminal sends around pasted text. */
void keyboard_init(Keyboard *keyboard);
void keyboard_define_paste(const char *begin, const char *end);

/* Returns false if no key is pending. The character `interrupt` is reported as Ctrl-C. */
bool keyboard_read(Keyboard *keyboard, cc_t interrupt, Key *ret);
