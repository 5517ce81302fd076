/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/values.h"
#include "ctl/ask.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/file-text.h"
#include "base/limits.h"
#include "base/text.h"
#include "ctl/ask.h"
#include "ctl/output.h"
#include "ctl/repeated-add.h"
#include "model/ca-advice.h"

static ExitStatus set(Arguments *arguments, const Flag *flag, const char *text) {
        g_autofree char *error = NULL;

        if (arguments_set(arguments, flag->name, text, &error) < 0)
                return fail(STATUS_USAGE, "%s", error);
        return STATUS_DONE;
}

static ExitStatus ask(Context *context, Arguments *arguments, const Flag *flag) {
        _cleanup_(secret_freep) char *secret = NULL;
        g_autofree char *prompt = g_strdup_printf("Enter %s (input is hidden):", flag->name);
        ExitStatus status;
        int r;

        status = context->verb->before_prompt ? context->verb->before_prompt(context)
                                              : repeated_add_refuse(context);
        if (status != STATUS_DONE)
                return status;

        r = flag->bits & FLAG_PASTED ? ask_node_token(prompt, flag->max, &secret)
                                     : ask_hidden(prompt, flag->max ?: DETAIL_MAX_BYTES, &secret);
        if (r == -ECANCELED)
                return fail(STATUS_FAILED, ABORTED_TEXT);
        if (r < 0)
                return fail(STATUS_FAILED, "Cannot read --%s from the terminal: %s.", flag->name,
                                g_strerror(-r));
        if (!*secret)
                return fail(STATUS_USAGE, "--%s must not be empty.", flag->name);
        return set(arguments, flag, secret);
}

/* A user may pass the secret instead of its file. So a path is quoted only if its directory exists. */
static char *file_label(const Flag *flag, const Flag *named, const char *path) {
        g_autofree char *directory = g_path_get_dirname(path);

        if (!(flag->bits & FLAG_SECRET) || (strchr(path, '/') && g_file_test(directory, G_FILE_TEST_IS_DIR)))
                return g_strdup(path);
        return g_strdup_printf("the file of --%s", named->name);
}

static bool is_plain_secret(const Flag *flag) {
        const Field *field = flag->field ? object_field(&check_type, flag->field) : NULL;

        return flag->bits & FLAG_SECRET && !(field && field->flags & FIELD_TEXT);
}

static int read_flag_value(Context *context, const Flag *flag, const char *path, size_t max, char **ret) {
        _cleanup_(secret_freep) char *text = NULL;
        int r;

        r = read_value(context, path, FILE_TEXT_MAX_BYTES(max), &text);
        if (r < 0)
                return r;

        if (is_plain_secret(flag))
                file_text_trim(text);
        else
                file_text_chomp(text);
        if (strlen(text) > max)
                return -EFBIG;
        *ret = TAKE_PTR(text);
        return 0;
}

/* Sets flag from a file. named: the option that the user typed, for messages. */
static ExitStatus load(Context *context, Arguments *arguments, const Flag *flag, const Flag *named,
                const char *path) {
        _cleanup_(secret_freep) char *text = NULL;
        size_t max = flag->max ?: DETAIL_MAX_BYTES;
        int r;

        if (flag->bits & FLAG_SECRET && g_str_equal(path, "-") && ask_possible())
                return ask(context, arguments, flag);

        r = read_flag_value(context, flag, path, max, &text);
        if (r < 0) {
                g_autofree char *label = file_label(flag, named, path);

                if (r == -ENOENT && named != flag && is_plain_secret(flag))
                        return fail(STATUS_FAILED,
                                        "Cannot read %s: %s. To type the value instead, use \"--%s -\".",
                                        label, g_strerror(-r), named->name);
                if (r == -EFBIG)
                        return fail(STATUS_FAILED, "Cannot read %s: the file is longer than %zu bytes%s.",
                                        label, max, ca_advice_if_too_long(flag->name));
                return read_value_fail(r, label, max);
        }

        if (flag->bits & (FLAG_SECRET | FLAG_FILE) && !*text)
                return fail(STATUS_FAILED, "Cannot use --%s: the file %s is empty.", named->name, path);
        if (is_plain_secret(flag) && !(flag->bits & FLAG_PASTED) && text_has_blank_end(text))
                warn("The value for --%s begins or ends with a space, which counts as part of it.",
                                named->name);
        return set(arguments, flag, text);
}

static ExitStatus complete_file(Context *context, const Verb *verb, const Flag *file, Arguments *arguments) {
        const Flag *flag = flag_find(verb->flags, file->file_of, /* letter= */ 0);

        assert(flag);
        if (!arguments_given(arguments, file->name) || arguments_given(arguments, flag->name))
                return STATUS_DONE;
        return load(context, arguments, flag, file, arguments_text(arguments, file->name));
}

/* the flag that was given and names a credential for this one, or NULL */
static const Flag *credential_flag(const Verb *verb, const Flag *flag, const Arguments *arguments) {
        for (const Flag *other = verb->flags; other && other->name; other++)
                if (g_strcmp0(other->stands_for, flag->name) == 0 && arguments_given(arguments, other->name))
                        return other;
        return NULL;
}

static ExitStatus check_credential(const Verb *verb, const Flag *flag, const Arguments *arguments) {
        const Flag *credential = credential_flag(verb, flag, arguments);

        if (credential && arguments_given(arguments, flag->name))
                return fail(STATUS_USAGE, "Use only one of --%s and --%s.", flag->name, credential->name);
        return STATUS_DONE;
}

static bool is_replaced_by_oauth(const Flag *flag, const Arguments *arguments) {
        return g_str_equal(flag->name, "smtp-password") && arguments_given(arguments, "oauth-url");
}

static ExitStatus complete_secret(Context *context, const Flag *flag, Arguments *arguments) {
        bool needed = flag->bits & FLAG_REQUIRED || arguments_wants_value(arguments, flag->name) ||
                      (flag->asked_with && arguments_given(arguments, flag->asked_with) &&
                                      !is_replaced_by_oauth(flag, arguments));

        if (g_strcmp0(arguments_text(arguments, flag->name), "-") == 0)
                return load(context, arguments, flag, flag, "-");
        if (arguments_given(arguments, flag->name))
                return STATUS_DONE;
        if (needed && ask_possible())
                return ask(context, arguments, flag);
        if (arguments_wants_value(arguments, flag->name))
                return fail(STATUS_USAGE, "--%s needs a value: %s.", flag->name, flag->value);
        return STATUS_DONE;
}

ExitStatus values_complete(Context *context, const Verb *verb, Arguments *arguments) {
        ExitStatus status = STATUS_DONE;

        for (const Flag *flag = verb->flags; flag && flag->name && status == STATUS_DONE; flag++)
                if (flag->file_of)
                        status = complete_file(context, verb, flag, arguments);
                else if (flag->bits & FLAG_FILE && text_is_set(arguments_text(arguments, flag->name)))
                        status = load(context, arguments, flag, flag, arguments_text(arguments, flag->name));

        for (const Flag *flag = verb->flags; flag && flag->name && status == STATUS_DONE; flag++)
                if (flag->bits & (FLAG_SECRET | FLAG_FILE))
                        status = check_credential(verb, flag, arguments);

        /* report missing options before prompting for a secret */
        for (const Flag *flag = verb->flags; flag && flag->name && status == STATUS_DONE; flag++)
                if (flag->bits & FLAG_REQUIRED && !arguments_given(arguments, flag->name) &&
                                !credential_flag(verb, flag, arguments) &&
                                !(flag->bits & FLAG_SECRET && ask_possible()))
                        status = fail(STATUS_USAGE,
                                        "--%s is required. Run \"quctl %s -h\" to list the options.",
                                        flag->name, verb->name);

        for (const Flag *flag = verb->flags; flag && flag->name && status == STATUS_DONE; flag++)
                if (flag->bits & FLAG_SECRET && !credential_flag(verb, flag, arguments))
                        status = complete_secret(context, flag, arguments);
        return status;
}
