/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The first line is a connection string. It is then also used as the password of another one. */
#include <errno.h>

#include "base/text.h"
#include "config/connection-string.h"
#include "promise.h"

static void promise_plain_target(const char *text) {
        _cleanup_(connection_string_done) ConnectionString string = {};
        const char *problem = NULL;
        const int r = connection_string_split(text, &string, &problem);

        PROMISE((r == -ENOMSG) == (connection_string_kind(text) < 0));
        if (r == -EINVAL)
                promise_sentence(problem, 160);
        if (r < 0)
                return;
        PROMISE(!strpbrk(string.target, "@/?#=, ") && g_utf8_validate(string.target, -1, NULL));
        PROMISE(connection_string_kind(string.target) == -ENOMSG);
        /* A control character would turn the password into a kept secret or a credential. */
        PROMISE(!string.password || !text_has_control(string.password, ""));
}

/* Whatever the password is, none of it becomes the target or the database. */
static void promise_hidden(const char *password) {
        g_autofree char *text = g_strconcat("postgres://monitor:", password, "@db:6432/shop", NULL);
        _cleanup_(connection_string_done) ConnectionString string = {};

        if (connection_string_split(text, &string, /* reterr_problem= */ NULL) < 0)
                return;
        PROMISE(g_str_equal(string.target, "db:6432") && g_str_equal(string.database, "shop"));
        PROMISE(g_str_equal(string.user, "monitor"));
        PROMISE(strchr(password, '%') || g_str_equal(string.password ?: "", password));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        Input input = input_of(data, size);
        g_autofree char *line = input_line(&input), *lower = g_ascii_strdown(line, -1);

        promise_plain_target(line);
        /* "//db:1?user=a@b" is a valid string of its own. */
        if (!strstr(lower, "user=") && !strstr(lower, "username=") && !strstr(lower, "password="))
                promise_hidden(line);
        return 0;
}
