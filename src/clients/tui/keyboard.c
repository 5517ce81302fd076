/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/keyboard.h"

#include <assert.h>
#include <curses.h>
#include <unistd.h>

static const struct {
        int code;
        KeyKind kind;
} special_keys[] = {
        { KEY_UP, TYPED_UP },
        { KEY_DOWN, TYPED_DOWN },
        { KEY_LEFT, TYPED_LEFT },
        { KEY_RIGHT, TYPED_RIGHT },
        { KEY_PPAGE, TYPED_PAGE_UP },
        { KEY_NPAGE, TYPED_PAGE_DOWN },
        { KEY_HOME, TYPED_HOME },
        { KEY_END, TYPED_END },
        { KEY_FIND, TYPED_HOME },
        { KEY_SELECT, TYPED_END },
        { KEY_BTAB, TYPED_BACKTAB },
        { KEY_ENTER, TYPED_ENTER },
        { KEY_DC, TYPED_DELETE },
        { KEY_BACKSPACE, TYPED_BACKSPACE },
        { KEY_IC, TYPED_INSERT },
};

/* Some terminals differ from their $TERM, for example tmux(1) and PuTTY as "xterm". Without these sequences,
 * their keys would be read as Escape and other keys. */
static const struct {
        const char *sequence;
        int code;
} more_sequences[] = {
        { "\033[A", KEY_UP },
        { "\033OA", KEY_UP },
        { "\033[B", KEY_DOWN },
        { "\033OB", KEY_DOWN },
        { "\033[C", KEY_RIGHT },
        { "\033OC", KEY_RIGHT },
        { "\033[D", KEY_LEFT },
        { "\033OD", KEY_LEFT },
        { "\033[H", KEY_HOME },
        { "\033OH", KEY_HOME },
        { "\033[1~", KEY_HOME },
        { "\033[7~", KEY_HOME },
        { "\033[F", KEY_END },
        { "\033OF", KEY_END },
        { "\033[4~", KEY_END },
        { "\033[8~", KEY_END },
        { "\033[2~", KEY_IC },
        { "\033[3~", KEY_DC },
        { "\033[Z", KEY_BTAB },
        { "\033OM", KEY_ENTER },
        { "\033[5~", KEY_PPAGE },
        { "\033[6~", KEY_NPAGE },
};

void keyboard_init(Keyboard *keyboard) {
        *keyboard = (Keyboard){ .ahead = ERR };
        for (size_t i = 0; i < G_N_ELEMENTS(more_sequences); i++)
                if (key_defined(more_sequences[i].sequence) == 0)
                        (void) define_key(more_sequences[i].sequence, more_sequences[i].code);
}

/* Bracketed paste keeps pasted line breaks and tabs from acting as keys. See BE, BD, PS and PE in
 * user_caps(5). */
enum { CODE_PASTE_BEGIN = KEY_MAX + 1, CODE_PASTE_END };

void keyboard_define_paste(const char *begin, const char *end) {
        (void) define_key(begin, CODE_PASTE_BEGIN);
        (void) define_key(end, CODE_PASTE_END);
}

static Key key_of_pasted(gunichar c) {
        if (c == '\r')
                c = '\n';
        if ((c < ' ' && c != '\n' && c != '\t') || (c >= 0x7f && c < 0xa0) || !g_unichar_validate(c))
                return (Key){ .kind = TYPED_NOTHING };
        return (Key){ .kind = TYPED_CHARACTER, .character = c, .pasted = true };
}

static Key key_of_code(int code) {
        for (size_t i = 0; i < G_N_ELEMENTS(special_keys); i++)
                if (special_keys[i].code == code)
                        return (Key){ .kind = special_keys[i].kind };
        return (Key){ .kind = TYPED_NOTHING };
}

static Key key_of_character(gunichar c, cc_t interrupt) {
        if (c != _POSIX_VDISABLE && c == interrupt)
                return (Key){ .kind = TYPED_CONTROL, .character = 'c' };
        switch (c) {
        case '\t':
                return (Key){ .kind = TYPED_TAB };
        case '\r':
        case '\n':
                return (Key){ .kind = TYPED_ENTER };
        case 0x1b:
                return (Key){ .kind = TYPED_ESCAPE };
        case 0x7f:
        case '\b':
                return (Key){ .kind = TYPED_BACKSPACE };
        default:
                if (c > 0 && c <= 26)
                        return (Key){ .kind = TYPED_CONTROL, .character = 'a' + c - 1 };
                if (c < ' ' || (c >= 0x80 && c < 0xa0) || !g_unichar_validate(c))
                        return (Key){ .kind = TYPED_NOTHING };
                return (Key){ .kind = TYPED_CHARACTER, .character = c };
        }
}

static int next_character(Keyboard *keyboard, wint_t *ret) {
        const int ahead = keyboard->ahead;

        if (ahead == ERR)
                return get_wch(ret);
        keyboard->ahead = ERR;
        *ret = keyboard->ahead_character;
        return ahead;
}

/* Skips the rest of an unknown escape sequence, such as Ctrl with a function key (ECMA-48, section 5.4, and
 * the single shift of F1 to F4). */
static bool skip_sequence(Keyboard *keyboard) {
        wint_t c = 0;
        int r;

        r = next_character(keyboard, &c);
        if (r == OK && c == 'O')
                return next_character(keyboard, &c) != ERR;
        if (r != OK || c != '[') {
                keyboard->ahead = r;
                keyboard->ahead_character = c;
                return false;
        }
        do
                r = next_character(keyboard, &c);
        while (r == OK && c >= 0x20 && c < 0x40);
        return true;
}

bool keyboard_read(Keyboard *keyboard, cc_t interrupt, Key *ret) {
        wint_t c = 0;
        int r;

        assert(keyboard);
        assert(ret);

        r = next_character(keyboard, &c);
        if (r == ERR)
                return false;
        if (r == KEY_CODE_YES && (c == CODE_PASTE_BEGIN || c == CODE_PASTE_END)) {
                keyboard->pasting = c == CODE_PASTE_BEGIN;
                *ret = (Key){ .kind = TYPED_NOTHING };
        } else if (r == OK && c == 0x1b && skip_sequence(keyboard))
                *ret = (Key){ .kind = TYPED_NOTHING };
        else if (keyboard->pasting)
                *ret = r == KEY_CODE_YES ? (Key){ .kind = TYPED_NOTHING } : key_of_pasted((gunichar) c);
        else
                *ret = r == KEY_CODE_YES ? key_of_code((int) c) : key_of_character((gunichar) c, interrupt);
        return true;
}
