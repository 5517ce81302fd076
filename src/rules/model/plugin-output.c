/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/plugin-output.h"

#include <math.h>
#include <string.h>

#include "base/text.h"

#define BLANKS " \t\r\n"

/* Python names the exception after the frames, which are indented. */
static const char *skip_traceback(const char *output) {
        if (!g_str_has_prefix(output, "Traceback (most recent call last):"))
                return output;
        for (const char *end = strchr(output, '\n'); end; end = strchr(end + 1, '\n'))
                if (g_ascii_isalpha(end[1]))
                        return end + 1;
        return output;
}

char *plugin_output_summary(const char *output) {
        output = skip_traceback(output + strspn(output, BLANKS));
        return g_strchomp(g_strndup(output, strcspn(output, "|\n")));
}

/* Within quotes, a label may contain spaces, and two quotes mean one. */
static char *take_label(const char **text) {
        GString *label = g_string_new(NULL);
        const char *p = *text;
        bool quoted = false;

        for (; *p && !strchr(quoted ? "\n" : "=" BLANKS, *p); p++)
                if (*p != '\'')
                        g_string_append_c(label, *p);
                else if (quoted && p[1] == '\'')
                        g_string_append_c(label, *p++);
                else
                        quoted = !quoted;
        *text = p;
        return g_string_free(label, /* free_segment= */ FALSE);
}

static void add_reading(GPtrArray *readings, const char *label, const char *text) {
        g_autofree char *all = g_strndup(text, strcspn(text, ";" BLANKS)), *prefix = NULL;
        char *unit;
        /* Some plug-ins print a decimal comma. */
        double value = g_ascii_strtod(g_strdelimit(all, ",", '.'), &unit);
        size_t n = (size_t) (unit - all);

        if (n == 0 || !isfinite(value) || strspn(all, G_CSET_DIGITS "+-.eE") < n || strpbrk(unit, "=.") ||
                        strlen(all) > READING_PART_MAX_BYTES || text_has_control(unit, ""))
                return;
        if (!*label || strchr(label, '=') || strlen(label) > READING_PART_MAX_BYTES ||
                        text_has_control(label, ""))
                return;

        prefix = g_strconcat(label, "=", NULL);
        for (unsigned i = 0; i < readings->len; i++)
                if (g_str_has_prefix(g_ptr_array_index(readings, i), prefix))
                        return;
        g_ptr_array_add(readings, g_strdup_printf("%s%.*s %s", prefix, (int) n, all, unit));
}

/* Reads everything after the first "|". */
static void add_readings(GPtrArray *readings, const char *text) {
        const char *p = strchr(text, '|');

        while (p && *p && readings->len < READINGS_MAX) {
                g_autofree char *label = NULL;

                p += strspn(p, "|" BLANKS);
                label = take_label(&p);
                if (*p == '=')
                        add_reading(readings, label, p + 1);
                p += strcspn(p, BLANKS);
        }
}

char **plugin_output_readings(const char *output) {
        g_auto(GStrv) parts = g_strsplit(output, "\n", 2);
        GPtrArray *readings = g_ptr_array_new();

        for (char **part = parts; *part; part++)
                add_readings(readings, *part);
        g_ptr_array_add(readings, NULL);
        return (char **) g_ptr_array_free(readings, /* free_seg= */ FALSE);
}

const char *reading_split(char *reading, const char **ret_value, const char **ret_unit) {
        char *equals = strchr(reading, '='), *blank = equals ? strchr(equals, ' ') : NULL;

        if (!blank)
                return NULL;
        *equals = *blank = '\0';
        *ret_value = equals + 1;
        *ret_unit = blank + 1;
        return reading;
}
