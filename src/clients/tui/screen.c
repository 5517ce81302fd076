/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each cell is placed at its own column, because the terminal, ncurses and GLib may disagree on the width of
 * a character. ncurses sends only the cells that changed. */

#include "tui/screen.h"

#include <assert.h>
#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <term.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

#include "api/container.h"
#include "display/text.h"
#include "tui/keyboard.h"

/* After this time, an escape byte is the Escape key and not the start of a sequence. */
#define ESCAPE_DELAY_MSEC 50

struct Screen {
        SCREEN *terminal;
        Canvas *canvas;
        bool color;
        bool ascii;
        bool suspended;
        Keyboard keyboard;
};

/* The state that the handler of fatal signals restores. */
static struct {
        volatile sig_atomic_t armed;
        struct termios modes;
        char restore[256]; /* sequences that restore the cursor and the screen */
        size_t n_restore;
        int stderr_saved; /* the real one, -1: not redirected */
        int stderr_kept;  /* buffers the redirected output */
} saved = { .stderr_saved = -1, .stderr_kept = -1 };

/* ---- standard error ---- */

/* A sanitizer exits without a signal, so its report would be lost if standard error were redirected. */
#if defined(__SANITIZE_ADDRESS__)
#define IS_SANITIZED 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define IS_SANITIZED 1
#endif
#endif
#ifndef IS_SANITIZED
#define IS_SANITIZED 0
#endif

static void stderr_divert(void) {
        if (IS_SANITIZED || saved.stderr_saved >= 0 || !isatty(STDERR_FILENO))
                return;
        (void) fflush(stderr);
        saved.stderr_kept = memfd_create("stderr", MFD_CLOEXEC);
        if (saved.stderr_kept < 0)
                return;
        saved.stderr_saved = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
        if (saved.stderr_saved >= 0)
                (void) dup2(saved.stderr_kept, STDERR_FILENO);
}

/* safe in a signal handler */
static void stderr_back(void) {
        char buffer[512];
        ssize_t n;

        if (saved.stderr_saved < 0)
                return;
        (void) dup2(saved.stderr_saved, STDERR_FILENO);
        (void) lseek(saved.stderr_kept, 0, SEEK_SET);
        while ((n = read(saved.stderr_kept, buffer, sizeof(buffer))) > 0)
                if (write(STDERR_FILENO, buffer, (size_t) n) != n)
                        break;
        (void) close(saved.stderr_saved);
        (void) close(saved.stderr_kept);
        saved.stderr_saved = saved.stderr_kept = -1;
}

/* ---- capabilities ---- */

/* NULL: not supported */
static const char *capability(const char *name) {
        const char *sequence = tigetstr(name);

        return sequence == (const char *) -1 ? NULL : sequence;
}

/* For extended capabilities, which ncurses does not send. */
static void send_capability(const char *name) {
        const char *sequence = capability(name);
        ssize_t n;

        if (!sequence)
                return;
        n = write(STDOUT_FILENO, sequence, strlen(sequence));
        (void) n;
}

/* ---- fatal signals ---- */

static const int fatal_signals[] = { SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS };

static void on_fatal_signal(int number) {
        ssize_t n;

        if (saved.armed) {
                saved.armed = 0;
                n = write(STDOUT_FILENO, saved.restore, saved.n_restore);
                (void) n;
                (void) tcsetattr(STDIN_FILENO, TCSANOW, &saved.modes);
                stderr_back();
        }
        /* its default action, once this returns */
        (void) signal(number, SIG_DFL);
        (void) raise(number);
}

static void add_capability(const char *name) {
        const char *sequence = capability(name);
        size_t n;

        if (!sequence)
                return;
        n = strlen(sequence);
        if (saved.n_restore + n > sizeof(saved.restore))
                return;
        memcpy(saved.restore + saved.n_restore, sequence, n);
        saved.n_restore += n;
}

static void install_fatal_handlers(void) {
        struct sigaction action = { .sa_handler = on_fatal_signal, .sa_flags = (int) SA_RESETHAND };

        saved.n_restore = 0;
        add_capability("BD");
        add_capability("sgr0");
        add_capability("cnorm");
        add_capability("rmkx");
        add_capability("rmcup");
        if (!tigetstr("rmcup"))
                add_capability("clear");
        if (IS_SANITIZED)
                return;
        for (size_t i = 0; i < G_N_ELEMENTS(fatal_signals); i++)
                (void) sigaction(fatal_signals[i], &action, NULL);
}

static void remove_fatal_handlers(void) {
        saved.armed = 0;
        for (size_t i = 0; !IS_SANITIZED && i < G_N_ELEMENTS(fatal_signals); i++)
                (void) signal(fatal_signals[i], SIG_DFL);
}

/* ---- styles ---- */

static void prepare_colors(Screen *screen) {
        screen->color = color_wanted() && has_colors();
        if (!screen->color)
                return;
        (void) start_color();
        /* keep the user's background colour */
        if (use_default_colors() == ERR) {
                screen->color = false;
                return;
        }
        (void) init_pair(STYLE_GOOD, COLOR_GREEN, -1);
        (void) init_pair(STYLE_BAD, COLOR_RED, -1);
        (void) init_pair(STYLE_ALARM, COLOR_RED, -1);
        (void) init_pair(STYLE_KEY, COLOR_CYAN, -1);
}

/* Bold and reverse keep the styles distinct without colour. */
static attr_t attributes_of(Style style) {
        static const attr_t attributes[_STYLE_MAX] = {
                [STYLE_BAD] = A_BOLD,
                [STYLE_DIM] = A_DIM,
                [STYLE_NOTICE] = A_BOLD,
                [STYLE_ALARM] = A_REVERSE,
                [STYLE_HEADER] = A_BOLD,
                [STYLE_BAR] = A_BOLD,
                [STYLE_KEY] = A_BOLD,
                [STYLE_FRAME] = A_DIM,
                [STYLE_FIELD] = A_UNDERLINE,
        };
        const unsigned base = style & ~(unsigned) STYLE_SELECTED;
        attr_t found = base < _STYLE_MAX ? attributes[base] : 0;

        if (style & STYLE_SELECTED)
                found = (found & ~A_DIM) ^ A_REVERSE; /* dim and reverse is often unreadable */
        return found;
}

static short pair_of(const Screen *screen, Style style) {
        const unsigned base = style & ~(unsigned) STYLE_SELECTED;

        if (!screen->color)
                return 0;
        return base == STYLE_GOOD || base == STYLE_BAD || base == STYLE_ALARM || base == STYLE_KEY
                               ? (short) base
                               : 0;
}

static wchar_t ascii_of(gunichar c) {
        static const struct {
                gunichar character;
                char ascii;
        } table[] = {
                { 0x25cf, '*' },
                { 0x25cb, 'o' },
                { 0x2500, '-' },
                { 0x2502, '|' },
                { 0x250c, '+' },
                { 0x2510, '+' },
                { 0x2514, '+' },
                { 0x2518, '+' },
                { 0x251c, '+' },
                { 0x2524, '+' },
                { 0x2026, '~' },
                { 0x2013, '-' },
                { 0x2014, '-' },
                { 0x25b2, '^' },
                { 0x25bc, 'v' },
                { 0x2191, '^' },
                { 0x2193, 'v' },
                { 0x2190, '<' },
                { 0x2192, '>' },
                { 0x00b7, '.' },
                { 0x2039, '<' },
                { 0x203a, '>' },
                { 0x2022, '*' },
        };

        if (c < 0x7f)
                return (wchar_t) c;
        for (size_t i = 0; i < G_N_ELEMENTS(table); i++)
                if (table[i].character == c)
                        return (wchar_t) table[i].ascii;
        return L'?';
}

static void show_cell(const Screen *screen, int y, int x, const Cell *cell) {
        wchar_t text[1 + CANVAS_COMBINING_MAX + 1] = {};
        cchar_t glyph;
        size_t n = 0;
        int width;

        text[n++] = screen->ascii ? ascii_of(cell->characters[0]) : (wchar_t) cell->characters[0];
        width = wcwidth(text[0]);
        if (width < 1 || width > cell->width) {
                text[0] = L'?'; /* unknown to the C library, or too wide */
                width = 1;
        }
        for (size_t i = 1; i <= CANVAS_COMBINING_MAX && cell->characters[i] && !screen->ascii; i++)
                if (wcwidth((wchar_t) cell->characters[i]) == 0)
                        text[n++] = (wchar_t) cell->characters[i];

        if (setcchar(&glyph, text, attributes_of(cell->style), pair_of(screen, cell->style), NULL) == ERR)
                return;
        (void) mvadd_wch(y, x, &glyph);
        if (width < cell->width) {
                (void) setcchar(&glyph, L" ", attributes_of(cell->style), pair_of(screen, cell->style),
                                NULL);
                (void) mvadd_wch(y, x + 1, &glyph);
        }
}

Canvas *screen_canvas(Screen *screen) {
        return screen->canvas;
}

void screen_show(Screen *screen) {
        unsigned y, x;

        assert(screen);

        if (screen->suspended)
                return;
        for (y = 0; y < canvas_height(screen->canvas); y++)
                for (x = 0; x < canvas_width(screen->canvas); x++) {
                        const Cell *cell = canvas_cell(screen->canvas, y, x);

                        if (cell->width > 0)
                                show_cell(screen, (int) y, (int) x, cell);
                }
        if (canvas_where_cursor(screen->canvas, &y, &x)) {
                (void) move((int) y, (int) x);
                (void) curs_set(1);
        } else
                (void) curs_set(0);
        (void) refresh();
}

/* ---- keys ---- */

static void prepare_paste(void) {
        if (!capability("BE") || !capability("BD") || !capability("PS") || !capability("PE"))
                return;
        keyboard_define_paste(capability("PS"), capability("PE"));
        send_capability("BE");
}

bool screen_read_key(Screen *screen, Key *ret) {
        assert(screen);

        return !screen->suspended && keyboard_read(&screen->keyboard, saved.modes.c_cc[VINTR], ret);
}

static bool is_hung_up(int fd) {
        struct termios modes;

        return tcgetattr(fd, &modes) < 0;
}

bool screen_is_gone(void) {
        return is_hung_up(STDIN_FILENO) || is_hung_up(STDOUT_FILENO);
}

/* ---- lifecycle ---- */

static int refuse(char **reterr_text, int error, const char *text) {
        *reterr_text = g_strdup(text);
        return error;
}

static int check_terminal(char **reterr_text) {
        const char *name = getenv("TERM");
        const char *place;
        bool can_move;
        int error;

        if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
                return refuse(reterr_text, -ENOTTY,
                                "The dashboard needs a terminal for input and output. Use \"quctl status\" "
                                "instead.");
        if (!name || !*name)
                return refuse(reterr_text, -EINVAL,
                                "Cannot start the dashboard: $TERM is not set. Set it, for example with "
                                "\"export TERM=xterm\".");
        if (setupterm(NULL, STDOUT_FILENO, &error) == ERR) {
                *reterr_text = g_strdup_printf("Unknown terminal type \"%s\". Correct $TERM, or %s.", name,
                                advice_for_here("install the package ncurses-term", "set it to \"xterm\""));
                return -EINVAL;
        }
        place = tigetstr("cup");
        can_move = place && place != (const char *) -1;
        (void) del_curterm(cur_term); /* newterm() reads it again */
        if (!can_move) {
                *reterr_text = g_strdup_printf("Terminal type \"%s\" has no cursor addressing. Correct "
                                               "$TERM, or use \"quctl status\" instead.",
                                name);
                return -EINVAL;
        }
        return 0;
}

static void set_modes(void) {
        struct termios modes;

        (void) cbreak();
        (void) noecho();
        (void) nonl();
        (void) nodelay(stdscr, TRUE);
        (void) keypad(stdscr, TRUE);
        (void) intrflush(stdscr, FALSE);
        if (!getenv("ESCDELAY"))
                (void) set_escdelay(ESCAPE_DELAY_MSEC);
        /* Read Ctrl-S, Ctrl-Q, Ctrl-V, Ctrl-O and Ctrl-C as keys. As a signal, Ctrl-C would also end the
         * ssh(1) or pkttyagent(1) child. */
        if (tcgetattr(STDIN_FILENO, &modes) >= 0) {
                modes.c_cc[VINTR] = _POSIX_VDISABLE;
                modes.c_iflag &= ~(tcflag_t) (IXON | IXOFF);
                modes.c_lflag &= ~(tcflag_t) IEXTEN;
                (void) tcsetattr(STDIN_FILENO, TCSADRAIN, &modes);
                (void) def_prog_mode();
        }
}

static void take_size(int *ret_width, int *ret_height) {
        struct winsize size;

        if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) >= 0 && size.ws_col > 0 && size.ws_row > 0) {
                *ret_width = size.ws_col;
                *ret_height = size.ws_row;
        } else {
                *ret_width = COLS;
                *ret_height = LINES;
        }
}

void screen_resize(Screen *screen) {
        int width, height;

        assert(screen);

        take_size(&width, &height);
        (void) resizeterm(height, width);
        (void) clearok(stdscr, TRUE);
        (void) canvas_free(screen->canvas);
        screen->canvas = canvas_new_memory((unsigned) width, (unsigned) height);
}

int screen_new(Screen **ret, char **reterr_text) {
        _cleanup_(screen_freep) Screen *screen = NULL;
        int r;

        assert(ret);
        assert(reterr_text);

        r = check_terminal(reterr_text);
        if (r < 0)
                return r;

        screen = g_new0(Screen, 1);
        (void) setlocale(LC_CTYPE, "");
        screen->ascii = !output_is_utf8();
        if (tcgetattr(STDIN_FILENO, &saved.modes) < 0)
                return refuse(reterr_text, -errno,
                                "Failed to read the terminal settings. Use \"quctl status\" instead.");
        screen->terminal = newterm(NULL, stdout, stdin);
        if (!screen->terminal)
                return refuse(reterr_text, -EINVAL,
                                "Failed to initialize the terminal. Use \"quctl status\" instead.");

        install_fatal_handlers();
        saved.armed = 1;
        stderr_divert();
        set_modes();
        keyboard_init(&screen->keyboard);
        prepare_paste();
        prepare_colors(screen);
        screen_resize(screen);
        *ret = TAKE_PTR(screen);
        return 0;
}

void screen_suspend(Screen *screen) {
        assert(screen);

        if (screen->suspended)
                return;
        screen->suspended = true;
        screen->keyboard.pasting = false;
        send_capability("BD");
        (void) curs_set(1);
        (void) endwin();
        /* ncurses may have saved the modified modes */
        (void) tcsetattr(STDIN_FILENO, TCSADRAIN, &saved.modes);
        saved.armed = 0;
        stderr_back();
}

void screen_resume(Screen *screen, bool take_modes) {
        assert(screen);

        if (screen->suspended) {
                if (take_modes)
                        (void) tcgetattr(STDIN_FILENO, &saved.modes);
                stderr_divert();
                saved.armed = 1;
                send_capability("BE");
        }
        screen->suspended = false;
        (void) reset_prog_mode();
        screen_resize(screen);
}

Screen *screen_free(Screen *screen) {
        if (!screen)
                return NULL;
        if (screen->terminal) {
                screen_suspend(screen);
                remove_fatal_handlers();
                delscreen(screen->terminal);
        }
        (void) canvas_free(screen->canvas);
        g_free(screen);
        return NULL;
}
