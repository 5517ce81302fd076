/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/pasted.h"

#include "config/connection-string.h"
#include "ctl/output.h"

static bool split(const Verb *verb, const Arguments *arguments, ConnectionString *ret) {
        const char *target;

        if (verb->type != &check_type)
                return false;
        target = verb->kind ? arguments_word(arguments, arguments_n_words(arguments) - 1)
                            : arguments_text(arguments, "target");
        if (!target || connection_string_split(target, ret, /* reterr_problem= */ NULL) < 0)
                return false;
        return !verb->kind || g_str_equal(verb->kind, check_kind_to_string(ret->kind));
}

static bool sets_password(const Arguments *arguments) {
        return arguments_given(arguments, "password") || arguments_wants_value(arguments, "password") ||
               arguments_given(arguments, "password-file") ||
               arguments_given(arguments, "password-credential");
}

static const char *find_double(const ConnectionString *string, const Arguments *arguments) {
        if (string->user && arguments_given(arguments, "user"))
                return "user";
        if (string->password && sets_password(arguments))
                return "password";
        return string->database && arguments_given(arguments, "database") ? "database" : NULL;
}

ExitStatus pasted_examine(const Verb *verb, const Arguments *arguments) {
        _cleanup_(connection_string_done) ConnectionString string = {};
        const char *field;

        if (!split(verb, arguments, &string))
                return STATUS_DONE;
        field = find_double(&string, arguments);
        if (field)
                return fail(STATUS_USAGE, "Both the connection string and an option set the %s. Remove one.",
                                field);
        if (string.warning)
                warn("%s", string.warning);
        return STATUS_DONE;
}

static bool set(Arguments *arguments, const char *option, const char *text) {
        g_autofree char *error = NULL;

        return !text || arguments_set(arguments, option, text, &error) >= 0;
}

void pasted_split(const Verb *verb, Arguments *arguments) {
        _cleanup_(connection_string_done) ConnectionString string = {};

        if (!verb->kind || !split(verb, arguments, &string))
                return;
        if (set(arguments, "user", string.user) && set(arguments, "password", string.password) &&
                        set(arguments, "database", string.database) &&
                        set(arguments, "tls", string.tls ? "true" : NULL))
                arguments_replace_word(arguments, arguments_n_words(arguments) - 1, string.target);
}
