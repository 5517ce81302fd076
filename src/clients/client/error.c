/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A D-Bus error is only a name and a message. So the daemon puts the position and the field
 * into the message, as "line 9:3: checks[7].name: PROBLEM". Only this file reads that form. */

#include "client/error.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#include "base/names.h"

void client_error_done(ClientError *error) {
        g_free(error->name);
        g_free(error->text);
        g_free(error->field);
        g_free(error->problem);
        *error = (ClientError){};
}

static int fill(ClientError *reterr, int code, const char *remedy, char *problem_consumed) {
        assert(reterr);
        assert(code < 0);

        *reterr = (ClientError){
                .code = code,
                .text = remedy ? g_strconcat(problem_consumed, ". ", remedy, NULL)
                               : g_strdup(problem_consumed),
                .problem = problem_consumed,
                .remedy = remedy,
        };
        return code;
}

int client_error_set(ClientError *reterr, int code, const char *format, ...) {
        char *problem;
        va_list ap;

        va_start(ap, format);
        problem = g_strdup_vprintf(format, ap);
        va_end(ap);
        return fill(reterr, code, /* remedy= */ NULL, problem);
}

int client_error_set_remedy(ClientError *reterr, int code, const char *remedy, const char *format, ...) {
        char *problem;
        va_list ap;

        va_start(ap, format);
        problem = g_strdup_vprintf(format, ap);
        va_end(ap);
        return fill(reterr, code, remedy, problem);
}

/* These return the rest of the message. */

static const char *read_position(const char *message, ClientError *error) {
        guint64 line, column;
        char *end;

        if (!g_str_has_prefix(message, "line "))
                return message;
        line = g_ascii_strtoull(message + strlen("line "), &end, 10);
        if (*end != ':')
                return message;
        column = g_ascii_strtoull(end + 1, &end, 10);
        if (!g_str_has_prefix(end, ": ") || line == 0 || line > UINT_MAX || column > UINT_MAX)
                return message;

        error->line = (unsigned) line;
        error->column = (unsigned) column;
        return end + strlen(": ");
}

static const char *read_field(const char *message, ClientError *error) {
        const size_t n = strspn(message, G_CSET_a_2_z G_CSET_DIGITS "_.[]");

        if (!g_ascii_islower(*message) || !g_str_has_prefix(message + n, ": "))
                return message;
        error->field = g_strndup(message, n);
        return message + n + strlen(": ");
}

int client_error_set_from_daemon(ClientError *reterr, int code, const char *name, const char *message) {
        assert(reterr);

        *reterr = (ClientError){ .code = code, .name = g_strdup(name), .text = g_strdup(message) };
        reterr->problem = g_strdup(read_field(read_position(message, reterr), reterr));
        if (g_str_equal(name, BUS_ERROR_CONFLICT))
                reterr->remedy = "Run \"quctl config show\" to get the current cluster configuration.";
        return code;
}
