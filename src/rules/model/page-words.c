/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/page-words.h"

#include <string.h>

#include "base/list.h"
#include "base/text.h"

#define BYTE_ORDER_MARK "\xef\xbb\xbf"
#define QUOTED_MAX_BYTES 40
#define COUNT "{count}"

const PageLanguage *page_language_find(const char *tag) {
        g_autofree char *primary = g_strndup(tag ?: "", strcspn(tag ?: "", "-"));

        for (const PageLanguage *language = page_languages; language->tag; language++)
                if (g_ascii_strcasecmp(language->tag, primary) == 0)
                        return language;
        return NULL;
}

char *page_language_tags(void) {
        GString *tags = g_string_new(NULL);

        for (const PageLanguage *language = page_languages; language->tag; language++)
                g_string_append_printf(tags, "%s%s", tags->len > 0 ? ", " : "", language->tag);
        return g_string_free(tags, /* free_segment= */ FALSE);
}

/* ---- one phrase ---- */

/* Each with its braces, also if it is malformed: "a {b} c} {d" has "{b}", "}" and "{d". */
static char **placeholders_of(const char *form) {
        g_autoptr(GStrvBuilder) found = g_strv_builder_new();

        for (const char *p = form; (p = strpbrk(p, "{}"));) {
                const size_t size = strcspn(p, "}");
                g_autofree char *placeholder = g_strndup(p, size + 1);

                g_strv_builder_add(found, placeholder);
                p += strlen(placeholder);
        }
        return g_strv_builder_end(found);
}

/* The bars repeat some phrases thousands of times. So a short phrase must stay short. */
static size_t form_max_bytes(const char *english) {
        return 100 + 4 * strlen(english);
}

/* A singular may spell out its count: "Ein Dienst". */
static char *form_mistake(const char *form, const char *english, bool is_singular) {
        g_auto(GStrv) given = placeholders_of(form), needed = placeholders_of(english);

        if (!*form)
                return g_strdup("has an empty form");
        if (strlen(form) > form_max_bytes(english))
                return g_strdup_printf("is longer than %zu bytes", form_max_bytes(english));
        for (char **each = given; *each; each++) {
                g_autofree char *quoted = text_clean(*each, QUOTED_MAX_BYTES);

                if (!strv_has(needed, *each))
                        return g_strdup_printf("has the unknown placeholder \"%s\"", quoted);
                if (strv_has(each + 1, *each))
                        return g_strdup_printf("has the placeholder %s twice", quoted);
        }
        for (char **each = needed; *each; each++)
                if (!strv_has(given, *each) && !(is_singular && g_str_equal(*each, COUNT)))
                        return g_strdup_printf("lacks the placeholder %s", *each);
        return NULL;
}

/* More than two English forms are a list, such as the months. */
static char *phrase_mistake(char **forms, char **english) {
        const unsigned n = g_strv_length(forms), n_english = g_strv_length(english);
        const bool is_counted = n_english == 2 || strstr(*english, COUNT);
        const bool has_right_number = is_counted ? n <= 2 : n == n_english;
        char *mistake = NULL;

        if (!has_right_number)
                return g_strdup("has the wrong number of \"|\"");
        for (unsigned i = 0; !mistake && i < n; i++)
                mistake = form_mistake(forms[i], *english, /* is_singular= */ n == 2 && i == 0);
        return mistake;
}

/* ---- a file ---- */

static GHashTable *table_new(void) {
        return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_strfreev);
}

/* Also removes the no-break spaces of word processors. text: valid UTF-8 */
static char *strip(char *text) {
        char *start = text, *end = text + strlen(text);

        while (*start && g_unichar_isspace(g_utf8_get_char(start)))
                start = g_utf8_next_char(start);
        while (end > start && g_unichar_isspace(g_utf8_get_char(g_utf8_prev_char(end))))
                end = g_utf8_prev_char(end);
        *end = '\0';
        return memmove(text, start, (size_t) (end - start) + 1);
}

static char *compare_with_english(GHashTable *english, const char *name, char **forms) {
        char **original = g_hash_table_lookup(english, name);
        g_autofree char *mistake = original ? phrase_mistake(forms, original) : NULL;
        g_autofree char *quoted = text_clean(name, QUOTED_MAX_BYTES);
        g_autofree char *joined = mistake ? g_strjoinv(" | ", original) : NULL;

        if (!original)
                return g_strdup_printf("there is no phrase \"%s\"; quptime-status-page(7) says where they "
                                       "are listed",
                                quoted);
        return mistake ? g_strdup_printf("%s %s; in English it is \"%s\"", name, mistake, joined) : NULL;
}

/* Adds the phrase of the line, or returns its mistake. english: NULL while English itself is read. */
static char *read_line(GHashTable *phrases, char *line, GHashTable *english) {
        g_auto(GStrv) forms = NULL;
        g_autofree char *name = NULL;
        char *sign, *mistake;

        if (!*strip(line) || *line == '#')
                return NULL;
        sign = strchr(line, '=');
        if (!sign)
                return g_strdup("\"=\" is missing; write a phrase as in \"state-up = Online\"");
        name = strip(g_ascii_strdown(line, sign - line));
        if (!*strip(sign + 1)) /* not yet translated */
                return NULL;
        forms = g_strsplit(sign + 1, "|", -1);
        for (char **form = forms; *form; form++)
                (void) strip(*form);

        mistake = english ? compare_with_english(english, name, forms) : NULL;
        if (mistake)
                return mistake;
        if (g_hash_table_contains(phrases, name))
                return g_strdup_printf("%s is given twice; remove one of the lines", name);
        g_hash_table_insert(phrases, g_steal_pointer(&name), g_steal_pointer(&forms));
        return NULL;
}

/* *ret_mistake, which is optional, must be NULL before. It gets the first mistake. */
static GHashTable *read_text(const char *text, GHashTable *english, char **ret_mistake) {
        g_autofree char *valid = g_utf8_make_valid(text ?: "", -1);
        const char *start = valid + (g_str_has_prefix(valid, BYTE_ORDER_MARK) ? strlen(BYTE_ORDER_MARK) : 0);
        GHashTable *phrases = table_new();

        for (unsigned number = 1; *start; number++) {
                const size_t size = strcspn(start, "\r\n");
                g_autofree char *line = g_strndup(start, size), *mistake = read_line(phrases, line, english);

                if (mistake && ret_mistake && !*ret_mistake)
                        *ret_mistake = g_strdup_printf("line %u: %s", number, mistake);
                start += size;
                start += *start == '\r';
                start += *start == '\n';
        }
        return phrases;
}

static GHashTable *read_english(void) {
        return read_text(page_language_find("en")->text, /* english= */ NULL, /* ret_mistake= */ NULL);
}

char *page_words_mistake(const char *text) {
        g_autoptr(GHashTable) english = read_english();
        char *mistake = NULL;

        g_hash_table_unref(read_text(text, english, &mistake));
        return mistake;
}

static void fill_gaps(GHashTable *phrases, GHashTable *fallback) {
        GHashTableIter iter;
        void *name, *forms;

        g_hash_table_iter_init(&iter, fallback);
        while (g_hash_table_iter_next(&iter, &name, &forms))
                if (!g_hash_table_contains(phrases, name))
                        g_hash_table_insert(phrases, g_strdup(name), g_strdupv(forms));
}

GHashTable *page_words_new(const char *language, const char *own) {
        const PageLanguage *built_in = page_language_find(language);
        g_autoptr(GHashTable) english = read_english();
        g_autoptr(GHashTable) translated =
                        read_text(built_in ? built_in->text : NULL, english, /* ret_mistake= */ NULL);
        GHashTable *phrases = read_text(own, english, /* ret_mistake= */ NULL);

        fill_gaps(phrases, translated);
        fill_gaps(phrases, english);
        return phrases;
}
