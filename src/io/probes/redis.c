/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Redis and Valkey: AUTH if there is a password, and PING. Both go out together, and the reply to each is
 * one line of RESP: "+" and a status, or "-" and an error. */

#include <string.h>

#include "base/text.h"
#include "probes/dialogue.h"

typedef struct Line {
        const char *text;
        size_t size; /* without CR LF */
} Line;

/* The first word of an error is its code. The words after it differ between Redis and Valkey, so they count
 * only for the general code ERR. */
static const struct {
        const char *start;
        DatabaseAnswer answer;
        const char *cause;
} errors[] = {
        { "-NOAUTH ", DATABASE_REFUSES_LOGIN },
        { "-WRONGPASS ", DATABASE_REFUSES_LOGIN },
        { "-NOPERM ", DATABASE_REFUSES_LOGIN, "the user may not run PING" },
        { "-ERR wrong number of arguments for 'auth'", DATABASE_REFUSES_LOGIN,
                        "the server takes a password only without a user" },
        { "-ERR max number of clients", DATABASE_FULL },
        { "-LOADING ", DATABASE_NOT_READY, "the server is loading its data" },
        { "-MISCONF ", DATABASE_NOT_READY, "the server cannot save its data, and refuses writes" },
        { "-BUSY ", DATABASE_NOT_READY, "the server is blocked by a script" },
        { "-MASTERDOWN ", DATABASE_NOT_READY, "the replica has lost its primary" },
        { "-DENIED ", DATABASE_NOT_READY, "the server is in protected mode, and takes only local clients" },
};

static void write_argument(GString *out, const char *argument) {
        g_string_append_printf(out, "$%zu\r\n%s\r\n", strlen(argument), argument);
}

static void redis_write(const DialogueRequest *request, GString *out) {
        /* A password alone stands for the user "default". Servers before Redis 6 know only that form. */
        const bool names_user = text_is_set(request->user) && strcmp(request->user, "default") != 0;

        if (request->password) {
                g_string_append(out, names_user ? "*3\r\n" : "*2\r\n");
                write_argument(out, "AUTH");
                if (names_user)
                        write_argument(out, request->user);
                write_argument(out, request->password);
        }
        g_string_append(out, "*1\r\n");
        write_argument(out, "PING");
}

static bool line_starts_with(const Line *line, const char *start) {
        return line->size >= strlen(start) && memcmp(line->text, start, strlen(start)) == 0;
}

static bool line_is(const Line *line, const char *text) {
        return line->size == strlen(text) && line_starts_with(line, text);
}

/* false: it is incomplete. The bytes of another protocol give an empty line, without a wait for its end. */
static bool read_line(const char *text, size_t size, Line *ret) {
        const bool is_resp = size == 0 || *text == '+' || *text == '-';
        const char *end = is_resp ? memmem(text, size, "\r\n", 2) : text;

        if (!end)
                return false;
        *ret = (Line){ text, (size_t) (end - text) };
        return true;
}

/* A server without a password rejects AUTH, and serves the connection all the same. The second form is that
 * of servers before Redis 6. */
static bool passes_login(const Line *line) {
        return line_is(line, "+OK") || line_starts_with(line, "-ERR AUTH <password> called without") ||
               line_starts_with(line, "-ERR Client sent AUTH, but no password");
}

static DialogueReply judge_failure(const Line *line, bool is_login) {
        if (!line_starts_with(line, "-"))
                return (DialogueReply){ .answer = DATABASE_OTHER_PROTOCOL };
        for (size_t i = 0; i < G_N_ELEMENTS(errors); i++)
                if (line_starts_with(line, errors[i].start))
                        return (DialogueReply){ .answer = errors[i].answer, .cause = errors[i].cause };
        /* Old servers and proxies have no code for a wrong password: "ERR invalid password". */
        if (is_login && line_starts_with(line, "-ERR "))
                return (DialogueReply){ .answer = DATABASE_REFUSES_LOGIN };
        return (DialogueReply){ .answer = DATABASE_NOT_READY,
                .cause = "the server answers with an error",
                .words = line->text + 1,
                .words_size = line->size - 1 };
}

static bool redis_read(
                const DialogueRequest *request, const uint8_t *bytes, size_t size, DialogueReply *ret) {
        const char *text = (const char *) bytes;
        size_t at = 0;
        Line line;

        if (request->password) {
                if (!read_line(text, size, &line))
                        return false;
                if (!passes_login(&line)) {
                        *ret = judge_failure(&line, /* is_login= */ true);
                        return true;
                }
                at = line.size + strlen("\r\n");
        }

        if (!read_line(text + at, size - at, &line))
                return false;
        if (line_is(&line, "+PONG"))
                *ret = (DialogueReply){ .answer = DATABASE_SERVES };
        else
                *ret = judge_failure(&line, /* is_login= */ false);
        return true;
}

const Dialogue redis_dialogue = { .write = redis_write, .read = redis_read };
