/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/confirm.h"

#include "api/answer.h"
#include "base/list.h"
#include "ctl/output.h"

static void print(const Context *context, const char *phrase, const char *released) {
        if (is_for_people(context))
                inform(context, "%c%s%s", g_ascii_toupper(*phrase), phrase + 1,
                                g_str_has_suffix(phrase, ".") ? "" : ".");
        else
                inform(context, "%s", released);
}

void confirm_phrase(const Context *context, const char *format, ...) {
        g_autofree char *phrase = NULL;
        va_list ap;

        va_start(ap, format);
        phrase = g_strdup_vprintf(format, ap);
        va_end(ap);
        print(context, phrase, phrase);
}

void confirm_change(const Context *context, uint64_t version, const char *format, ...) {
        g_autofree char *phrase = NULL, *released = NULL;
        va_list ap;

        va_start(ap, format);
        phrase = g_strdup_vprintf(format, ap);
        va_end(ap);
        released = g_strdup_printf("%s — cluster version %" G_GUINT64_FORMAT, phrase, version);
        print(context, phrase, released);
}

void confirm_test(const Context *context, const char *about, const char *id_or_name,
                const GPtrArray *results) {
        g_autoptr(GPtrArray) lines = lines_new();

        confirm_phrase(context, "sent a test message %s %s", about, confirm_subject(context, id_or_name));
        FOREACH (const TestResult, result, results) {
                g_auto(GStrv) answers = g_strsplit(result->answer ?: "", "\n", -1);

                for (char **answer = answers; *answer; answer++) {
                        Line *line = lines_add(lines);

                        line_printf(line, COLOR_NONE, "  %s: ", result->alert);
                        line_hang(line);
                        line_add(line, COLOR_NONE, g_strchug(*answer));
                }
        }
        if (wants_text(context))
                print_wrapped(lines, wanted_width(context));
}

const char *confirm_subject(const Context *context, const char *id_or_name) {
        return context->subject_name && g_uuid_string_is_valid(id_or_name) ? context->subject_name
                                                                           : id_or_name;
}
