/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/command-login.h"

#include <string.h>

#include "base/secret.h"
#include "base/url-login.h"
#include "base/url-mask.h"
#include "model/run.h"

#define MASK "***"
/* Shorter texts would match by chance, and so be guessed from what is hidden. */
#define WHOLE_MIN_BYTES 3
#define PIECE_MIN_BYTES 4                           /* between the delimiters of a URL */
#define RUN_MIN_BYTES 6                             /* any other part */
#define MASKED_MAX_BYTES (2 * RUN_OUTPUT_MAX_BYTES) /* bounds the time; the runner keeps less */

/* ---- finding logins ---- */

/* The length of the first word of a command, which may contain quoted spaces. */
static size_t word_length(const char *text) {
        char quote = 0;
        size_t n;

        for (n = 0; text[n] && (quote || !strchr(" \t\n", text[n])); n++)
                if (text[n] == '\\' && quote != '\'' && text[n + 1])
                        n++;
                else if (text[n] == quote)
                        quote = 0;
                else if (!quote && strchr("'\"", text[n]))
                        quote = text[n];
        return n;
}

static bool is_port(const char *text) {
        const size_t n = strspn(text, G_CSET_DIGITS);

        return n > 0 && !g_ascii_isalpha(text[n]);
}

/* The "@" that ends the login, or NULL. login: the text after "://". end: of its word. */
static const char *find_at(const char *login, const char *end) {
        const size_t n = (size_t) (end - login), n_authority = MIN(n, strcspn(login, "/?#"));
        const char *at = url_login_end(login, n, LOGIN_POSSIBLE), *colon = memchr(login, ':', n);

        if (memchr(login, '@', n))
                return at;
        /* a password with a space that is not quoted */
        if (!colon || colon > login + n_authority || *login == '[' || is_port(colon + 1))
                return NULL;
        at = strchr(end, '@');
        return at ? memrchr(at, '@', strcspn(at, " \t\n")) : NULL;
}

typedef struct Search {
        const char *rest;
        const char *word_end;
} Search;

/* Returns the start of the next login, or NULL. Afterwards search->rest is at its "@". */
static const char *next_login(Search *search) {
        const char *scheme;

        while ((scheme = strstr(search->rest, "://"))) {
                const char *login = scheme + strlen("://"), *at;

                while (search->word_end < login)
                        search->word_end += word_length(search->word_end) ?: 1;
                at = find_at(login, search->word_end);
                search->rest = at ?: login;
                if (at)
                        return login;
        }
        return NULL;
}

char *command_masked(const char *command) {
        Search search = { .rest = command, .word_end = command };
        GString *s = g_string_new(NULL);

        for (const char *login; (login = next_login(&search)); command = search.rest) {
                g_string_append_len(s, command, login - command);
                g_string_append(s, MASK);
        }
        return g_string_free(g_string_append(s, command), /* free_segment= */ FALSE);
}

char *command_shown(const char *command) {
        g_autofree char *without_logins = command_masked(command);

        return text_mask_keys(without_logins);
}

/* ---- output ---- */

typedef struct Output {
        const char *text;
        bool *hidden; /* for each byte */
} Output;

static void hide(const Output *output, const char *at, size_t n) {
        memset(output->hidden + (at - output->text), true, n);
}

static void hide_each(const Output *output, const char *secret, size_t n) {
        const char *end = output->text + strlen(output->text);

        for (const char *p = output->text; (p = memmem(p, (size_t) (end - p), secret, n)); p++)
                hide(output, p, n);
}

static size_t common_length(const char *a, const char *b) {
        size_t n = 0;

        while (a[n] && a[n] == b[n])
                n++;
        return n;
}

static void hide_password(const Output *output, const char *password) {
        const size_t length = strlen(password);

        if (length >= WHOLE_MIN_BYTES)
                hide_each(output, password, length);
        /* A program that parses the URL differently prints pieces as host, port or path. */
        for (size_t i = 0, n; i < length; i += n + 1) {
                n = strcspn(password + i, "@/:#?&= ");
                if (n >= (i == 0 ? WHOLE_MIN_BYTES : PIECE_MIN_BYTES))
                        hide_each(output, password + i, n);
        }
        for (size_t i = 0; i + RUN_MIN_BYTES <= length; i++)
                hide_each(output, password + i, RUN_MIN_BYTES);
        for (const char *p = output->text; *p; p++) {
                const size_t n = common_length(p, password);

                if (n >= WHOLE_MIN_BYTES && (strchr("\r\n", p[n]) || g_str_has_prefix(p + n, "...")))
                        hide(output, p, n); /* cut off */
        }
}

/* After "user:" even one character is recognized. */
static void hide_login(const Output *output, const char *login) {
        const char *colon = strchr(login, ':');
        const size_t n_user = colon ? (size_t) (colon - login) + 1 : 0;

        hide_password(output, login + n_user);
        for (const char *p = output->text; colon && *p; p++) {
                const size_t n = common_length(p, login);

                if (n > n_user && (n_user > 1 || p[n] == '@'))
                        hide(output, p + n_user, n - n_user);
        }
}

static void hide_all_forms(const Output *output, const char *start, const char *end) {
        _cleanup_(secret_freep) char *login = g_strndup(start, (size_t) (end - start)),
                                     *decoded = g_uri_unescape_string(login, /* illegal_characters= */ NULL),
                                     *encoded = g_uri_escape_string(login, ":", /* allow_utf8= */ FALSE);

        hide_login(output, login);
        if (decoded && !g_str_equal(decoded, login))
                hide_login(output, decoded);
        if (!g_str_equal(encoded, login))
                hide_login(output, encoded);
}

static void hide_logins_of(const Output *output, Search search) {
        for (const char *login; (login = next_login(&search));)
                hide_all_forms(output, login, search.rest);
}

static bool continues_character(char c) {
        return ((unsigned char) c & 0xC0) == 0x80;
}

/* Hides whole characters, so that valid UTF-8 stays valid. */
static char *apply_mask(const Output *output) {
        GString *s = g_string_new(NULL);
        bool was_hidden = false;

        for (size_t i = 0, n; output->text[i]; i += n) {
                bool is_hidden = output->hidden[i];

                for (n = 1; continues_character(output->text[i + n]); n++)
                        is_hidden = is_hidden || output->hidden[i + n];
                if (!is_hidden)
                        g_string_append_len(s, output->text + i, (gssize) n);
                else if (!was_hidden)
                        g_string_append(s, MASK);
                was_hidden = is_hidden;
        }
        return g_string_free(s, /* free_segment= */ FALSE);
}

static void mask_logins_in_output(const char *command, char **text) {
        g_autofree bool *hidden = NULL;
        g_auto(GStrv) argv = NULL;
        const char *problem;
        Output output;
        char *masked;

        if (!strstr(command, "://") || !strchr(command, '@'))
                return;
        (*text)[strnlen(*text, MASKED_MAX_BYTES)] = '\0';
        hidden = g_new0(bool, strlen(*text) + 1);
        output = (Output){ .text = *text, .hidden = hidden };

        hide_logins_of(&output, (Search){ .rest = command, .word_end = command });
        (void) command_split(command, &argv, &problem); /* the program sees no quotes */
        for (char **word = argv; word && *word; word++)
                hide_logins_of(&output, (Search){ .rest = *word, .word_end = *word + strlen(*word) });

        masked = apply_mask(&output);
        (void) secret_free(*text);
        *text = masked;
}

void command_mask_output(const char *command, char **text) {
        g_auto(GStrv) keys = NULL;
        char *masked;

        if (!*text)
                return;
        mask_logins_in_output(command, text);
        keys = text_keys(command);
        if (!*keys)
                return;
        masked = text_mask_echoes(*text, keys);
        (void) secret_free(*text);
        *text = masked;
}
