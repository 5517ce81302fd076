/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/spelling.h"

#include <string.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "base/text.h"
#include "base/usec.h"
#include "base/zone.h"

/* ---- zones ---- */

static bool is_zone(const char *name) {
        g_autoptr(GTimeZone) zone = zone_from_name(name);

        return zone;
}

/* Words of tzdata begin with a capital, except for these. */
static void append_zone_word(GString *name, const char *word, size_t length) {
        static const char *const exceptions[] = { "US", "UTC", "GMT", "CET", "EET", "MET", "WET", "EST",
                "MST", "HST", "NZ", "GB", "ACT", "NSW", "of", "es", "au", "McMurdo", "DumontDUrville" };

        for (size_t i = 0; i < G_N_ELEMENTS(exceptions); i++)
                if (strlen(exceptions[i]) == length &&
                                g_ascii_strncasecmp(word, exceptions[i], length) == 0) {
                        g_string_append(name, exceptions[i]);
                        return;
                }
        for (size_t i = 0; i < length; i++)
                g_string_append_c(name, i == 0 ? g_ascii_toupper(word[i]) : g_ascii_tolower(word[i]));
}

char *spelling_of_zone(const char *name) {
        g_autoptr(GString) usual = g_string_new(NULL);

        for (const char *p = name; *p;) {
                const size_t length = strspn(p, G_CSET_a_2_z G_CSET_A_2_Z) ?: 1;

                append_zone_word(usual, *p == ' ' ? "_" : p, length);
                p += length;
        }
        return g_strdup(!g_str_equal(usual->str, name) && !is_zone(name) && is_zone(usual->str) ? usual->str
                                                                                                : name);
}

/* ---- schedules ---- */

/* Word processors replace spaces and hyphens. */
static char *without_typography(const char *text) {
        GString *plain = g_string_new(NULL);

        if (!g_utf8_validate(text, -1, NULL))
                return g_string_free(g_string_append(plain, text), /* free_segment= */ FALSE);
        for (const char *p = text; *p; p = g_utf8_next_char(p)) {
                const gunichar c = g_utf8_get_char(p);

                if (g_unichar_type(c) == G_UNICODE_SPACE_SEPARATOR)
                        g_string_append_c(plain, ' ');
                else if (g_unichar_type(c) == G_UNICODE_DASH_PUNCTUATION)
                        g_string_append_c(plain, '-');
                else
                        g_string_append_unichar(plain, c);
        }
        return g_string_free(plain, /* free_segment= */ FALSE);
}

static const char *const weekdays[] = { "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
        "Sunday" };

static int weekday_of(const char *word, size_t length) {
        for (int i = 0; i < (int) G_N_ELEMENTS(weekdays); i++)
                if ((length == 3 || length == strlen(weekdays[i])) &&
                                g_ascii_strncasecmp(word, weekdays[i], length) == 0)
                        return i;
        return -1;
}

/* A range of systemd cannot pass the end of the week. */
static char *unwrap_range(const char *range) {
        const size_t length = strcspn(range, ".-");
        const char *end = range + length + strspn(range + length, ".-");
        const int first = weekday_of(range, length), last = weekday_of(end, strlen(end));

        if (last < 0 || first <= last)
                return g_strdup(range);
        return g_strdup_printf("%.3s%s,%s%.3s", weekdays[first], first < 6 ? "..Sun" : "",
                        last > 0 ? "Mon.." : "", weekdays[last]);
}

static char *unwrap_weekdays(const char *word) {
        g_auto(GStrv) ranges = g_strsplit(word, ",", -1);

        for (char **range = ranges; *range; range++) {
                g_autofree char *typed = *range;

                *range = unwrap_range(typed);
        }
        return g_strjoinv(",", ranges);
}

char *spelling_of_schedule(const char *schedule) {
        g_autofree char *plain = without_typography(schedule);
        g_auto(GStrv) words = g_strsplit(plain, " ", -1);

        for (char **word = words; *word; word++) {
                g_autofree char *typed = *word;

                *word = word == words ? unwrap_weekdays(typed) : spelling_of_zone(typed);
        }
        return g_strjoinv(" ", words);
}

/* ---- lists ---- */

char *spelling_of_statuses(const char *statuses) {
        g_autofree char *plain = without_typography(statuses);
        GString *usual = g_string_new(NULL);

        for (const char *p = plain; *p; p++) {
                const bool follows_word = p > plain && g_ascii_isalnum(p[-1]);

                if (!follows_word && g_ascii_isdigit(*p) && g_ascii_strncasecmp(p + 1, "xx", 2) == 0) {
                        g_string_append_printf(usual, "%c00-%c99", *p, *p);
                        p += 2;
                } else if (follows_word && *p == ' ' && g_ascii_isdigit(p[strspn(p, " ")]))
                        g_string_append_c(usual, ',');
                else
                        g_string_append_c(usual, *p);
        }
        return g_string_free(usual, /* free_segment= */ FALSE);
}

/* The parts of one duration get smaller, and each has another unit. */
bool spelling_lists_durations(const char *text) {
        g_auto(GStrv) words = text_words(text);
        usec_t previous = USEC_INFINITY, usec;
        const char *previous_unit = "";
        bool is_list = false;

        for (char **word = words; *word; word++) {
                const char *unit = *word + strspn(*word, G_CSET_DIGITS ".");

                if (!*unit || usec_from_duration(*word, &usec) < 0)
                        return false;
                is_list = is_list || usec >= previous || g_str_equal(unit, previous_unit);
                previous = usec;
                previous_unit = unit;
        }
        return is_list;
}

static bool are_reminders(char **list) {
        usec_t earliest = USEC_PER_MINUTE, usec;

        for (char **entry = list; *entry; entry++) {
                if (usec_from_duration(*entry, &usec) < 0 || usec < earliest)
                        return false;
                earliest = usec_add(usec, 1);
        }
        return g_strv_length(list) <= REMINDERS_MAX;
}

/* A stored value may have several words that add up, so a split must not cause a refusal. */
char **spelling_of_durations(char *const *typed) {
        g_auto(GStrv) split = NULL;
        g_autoptr(GStrvBuilder) durations = g_strv_builder_new();

        for (char *const *list = typed; *list; list++) {
                g_auto(GStrv) words = text_words(*list);

                if (spelling_lists_durations(*list))
                        g_strv_builder_addv(durations, (const char **) words);
                else
                        g_strv_builder_add(durations, *list);
        }
        split = g_strv_builder_end(durations);
        return are_reminders(split) ? TAKE_PTR(split) : g_strdupv((char **) typed);
}
