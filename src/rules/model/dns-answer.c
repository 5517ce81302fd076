/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/dns-answer.h"

#include <arpa/inet.h>
#include <glib.h>
#include <string.h>

#define BLANKS " \t"
#define DIG_GROUP_BYTES 56 /* dig puts a space after so many hexadecimal or base64 digits */

static bool is_text(const DnsRecordType *type) {
        return *type->layout == 'S';
}

static bool is_address(const DnsRecordType *type) {
        return g_ascii_tolower(*type->layout) == 'a';
}

static bool keeps_case(const DnsRecordType *type) {
        return strpbrk(type->layout, "Sb");
}

static char last_letter(const DnsRecordType *type) {
        return type->layout[strlen(type->layout) - 1];
}

/* ---- words ---- */

/* Splits at blanks outside quotes. The words keep their quotes and escapes. */
static GPtrArray *split_words(const char *text) {
        GPtrArray *words = g_ptr_array_new_with_free_func(g_free);

        while (*(text += strspn(text, BLANKS))) {
                const char *begin = text;

                for (bool is_quoted = false; *text && (is_quoted || !strchr(BLANKS, *text)); text++)
                        if (*text == '\\' && text[1])
                                text++;
                        else if (*text == '"')
                                is_quoted = !is_quoted;
                g_ptr_array_add(words, g_strndup(begin, (size_t) (text - begin)));
        }
        return words;
}

static bool is_number(const char *word, guint64 max) {
        return (word[0] != '0' || !word[1]) && g_ascii_string_to_unsigned(word, 10, 0, max, NULL, NULL);
}

/* Drops "example.com. 300 IN MX". */
static void drop_head(const DnsRecordType *type, GPtrArray *words) {
        if (words->len > 4 && is_number(words->pdata[1], UINT32_MAX) && g_str_equal(words->pdata[2], "IN") &&
                        g_str_equal(words->pdata[3], type->name))
                g_ptr_array_remove_range(words, 0, 4);
}

static bool has_digits_at_end(const DnsRecordType *type) {
        return strchr("xb", last_letter(type));
}

static void join_groups(const DnsRecordType *type, GPtrArray *words) {
        unsigned first = 0;

        while (first + 1 < strlen(type->layout) && first < words->len &&
                        strlen(words->pdata[first]) < DIG_GROUP_BYTES)
                first++;
        while (first + 1 < words->len) {
                char *joined = g_strconcat(words->pdata[first], words->pdata[first + 1], NULL);

                g_ptr_array_remove_range(words, first, 2);
                g_ptr_array_insert(words, (int) first, joined);
        }
}

/* A text without quotes is one word. */
static GPtrArray *words_of(const DnsRecordType *type, const char *answer) {
        GPtrArray *words = split_words(answer);

        drop_head(type, words);
        if (has_digits_at_end(type))
                join_groups(type, words);
        if (is_text(type) && (words->len == 0 || *(char *) words->pdata[0] != '"')) {
                g_ptr_array_set_size(words, 0);
                g_ptr_array_add(words, g_strdup(answer));
        }
        return words;
}

/* ---- reading ---- */

typedef struct Parts {
        GStrvBuilder *done;
        GString *open;
} Parts;

static void end_part(Parts *parts) {
        g_strv_builder_add(parts->done, parts->open->str);
        g_string_truncate(parts->open, 0);
}

/* A name keeps its escapes, because they are a part of the spelling of a record. */
static void read_word(const char *word, bool is_name, Parts *parts) {
        while (*word) {
                char c = *word++;

                if (c == '*')
                        end_part(parts);
                else if (c == '\\' && !is_name && *word) {
                        c = dns_unescape(&word);
                        if (c)
                                g_string_append_c(parts->open, c);
                        else
                                g_string_append(parts->open, "\\x00");
                } else if (c != '"')
                        g_string_append_c(parts->open, c);
        }
}

/* With wildcards, the position of a word does not tell what it is. */
static bool may_be_name(const DnsRecordType *type, const char *word) {
        return strchr(type->layout, 'n') && !strpbrk(word, "\"=");
}

static char *canonical_address(const char *word) {
        char text[INET6_ADDRSTRLEN];
        struct in6_addr bytes;

        return g_strdup(inet_pton(AF_INET6, word, &bytes) > 0
                                        ? inet_ntop(AF_INET6, &bytes, text, sizeof text)
                                        : word);
}

/* The caller frees the result. */
static char *canonical_word(const DnsRecordType *type, const char *word) {
        if (is_address(type))
                return canonical_address(word);
        if (last_letter(type) == 'p' && g_str_has_prefix(word, "key7=")) /* as dig 9.18 prints it */
                return g_strconcat("dohpath", strchr(word, '='), NULL);
        return g_strdup(word);
}

char **dns_answer_parts(const DnsRecordType *type, const char *answer) {
        g_autoptr(GPtrArray) words = words_of(type, answer);
        g_autoptr(GStrvBuilder) done = g_strv_builder_new();
        g_autoptr(GString) open = g_string_new(NULL);
        Parts parts = { done, open };
        char **result;

        for (unsigned i = 0; i < words->len; i++) {
                g_autofree char *word = canonical_word(type, words->pdata[i]);
                const bool is_name = may_be_name(type, word);

                if (is_name && strlen(word) > 1 && g_str_has_suffix(word, "."))
                        word[strlen(word) - 1] = 0;
                if (i > 0 && !is_text(type))
                        g_string_append_c(open, ' ');
                read_word(word, is_name, &parts);
        }
        end_part(&parts);

        result = g_strv_builder_end(done);
        for (char **part = result; !keeps_case(type) && *part; part++)
                for (char *p = *part; *p; p++)
                        *p = g_ascii_tolower(*p);
        return result;
}

/* ---- comparing ---- */

/* Never backtracks. */
static bool parts_match(char *const *parts, const char *text) {
        if (!parts[0] || !parts[1])
                return g_str_equal(text, parts[0] ?: "");
        if (!g_str_has_prefix(text, *parts))
                return false;
        for (text += strlen(*parts++); parts[1]; text += strlen(*parts++)) {
                text = strstr(text, *parts);
                if (!text)
                        return false;
        }
        return g_str_has_suffix(text, *parts);
}

/* The spelling for an answer that is pasted without escapes: quotes and final dots do not count. */
static char *literal(const DnsRecordType *type, const char *text) {
        g_autofree char *address = is_address(type) ? canonical_address(text) : NULL;
        GString *s = g_string_new(NULL);

        /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): GLib's macros test the text for NULL */
        for (const char *p = address ?: text; *p; p++)
                if (strncmp(p, "\" \"", 3) == 0)
                        p += 2;
                else if (*p != '"' && !(*p == '.' && strchr(" ", p[1]) && strchr(type->layout, 'n')))
                        g_string_append_c(s, keeps_case(type) ? *p : g_ascii_tolower(*p));
        return g_string_free(s, /* free_segment= */ FALSE);
}

bool dns_answer_matches(const DnsRecordType *type, const char *answer, const char *record) {
        g_autofree char *folded = keeps_case(type) ? g_strdup(record) : g_ascii_strdown(record, -1);
        g_autofree char *literal_answer = literal(type, answer), *literal_record = literal(type, record);
        g_auto(GStrv) parts = dns_answer_parts(type, answer);
        g_auto(GStrv) literal_parts = g_strsplit(literal_answer, "*", -1);

        return parts_match(parts, folded) || parts_match(literal_parts, literal_record);
}

/* ---- validating ---- */

/* letter: of DnsRecordType.layout */
static bool has_characters_of(char letter, const char *word) {
        const char *allowed;

        switch (letter) {
        case '1':
        case '2':
        case '4':
                return word[strspn(word, G_CSET_DIGITS)] == '*' || !word[strspn(word, G_CSET_DIGITS)];
        case 'a':
                allowed = G_CSET_DIGITS ".*";
                break;
        case 'A':
                allowed = G_CSET_DIGITS "abcdefABCDEF.:*";
                break;
        case 'x':
                allowed = G_CSET_DIGITS "abcdefABCDEF*";
                break;
        case 'b':
                allowed = G_CSET_DIGITS G_CSET_a_2_z G_CSET_A_2_Z "+/=*";
                break;
        case 'n':
                return !strstr(word, "://") && !strstr(word, "..") && !strchr(word, ',');
        default:
                return true;
        }
        return !word[strspn(word, allowed)];
}

static bool is_whole(char letter, const char *word) {
        struct in6_addr bytes;

        if (g_ascii_isdigit(letter))
                /* NOLINTNEXTLINE(clang-analyzer-core.*): it is 1, 2 or 4 */
                return is_number(word, (1ULL << 8 * (letter - '0')) - 1);
        if (letter == 'a' || letter == 'A')
                return inet_pton(letter == 'a' ? AF_INET : AF_INET6, word, &bytes) > 0;
        return letter != 'x' || strlen(word) % 2 == 0;
}

bool dns_answer_is_possible(const DnsRecordType *type, const char *answer) {
        g_autoptr(GPtrArray) words = words_of(type, answer);
        const size_t n_letters = strlen(type->layout);

        if (words->len > n_letters && !strchr("StpLM", last_letter(type)))
                return false;
        for (unsigned i = 0; i < MIN(words->len, n_letters); i++) {
                g_autofree char *word = g_strdup(words->pdata[i]);

                (void) g_strstrip(g_strdelimit(word, "\"", ' '));
                if (!has_characters_of(type->layout[i], word))
                        return false;
                if (strchr(word, '*')) /* it may stand for any number of parts */
                        return true;
                if (!is_whole(type->layout[i], word))
                        return false;
        }
        return words->len >= n_letters - !!strchr("pM", last_letter(type));
}
