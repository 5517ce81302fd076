/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-charset.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/western.h"
#include "probes/converters.h"

#define LABEL_CHARACTERS G_CSET_a_2_z G_CSET_DIGITS "-_."
#define REPLACEMENT "\xef\xbf\xbd"
#define WESTERN "WINDOWS-1252"
#define ESCAPE 0x1b /* ISO-2022-JP has only the bytes of ASCII */
#define BOM_MAX_BYTES 3

struct HttpCharset {
        char *label;     /* of Content-Type, or NULL */
        bool is_markup;  /* the body may declare one */
        GString *input;  /* not yet converted */
        size_t n_passed; /* until the decision: so much of the input was ASCII, and is passed on already */
        bool is_decided;
        bool has_converter;
        bool lacks_converter; /* other hosts have one */
        bool has_failed;
        GIConv converter;
        bool may_be_utf8;
        bool repairs;
};

/* ---- labels ---- */

/* The label after `key` and "=" in a text in lower case, or NULL. */
static char *label_after(const char *text, const char *key) {
        const char *p = strstr(text, key);

        if (!p)
                return NULL;
        p += strlen(key);
        p += strspn(p, " \t\r\n");
        if (*p != '=')
                return NULL;
        p += 1 + strspn(p + 1, " \t\r\n\"'");
        return strspn(p, LABEL_CHARACTERS) > 0 ? g_strndup(p, strspn(p, LABEL_CHARACTERS)) : NULL;
}

static char *label_in_markup(const GString *input) {
        g_autofree char *text = g_ascii_strdown(input->str, (gssize) MIN(input->len, CHARSET_SEARCH_BYTES));
        char *label = NULL;

        for (const char *p = strchr(text, '<'); p && !label;) {
                const bool is_comment = g_str_has_prefix(p, "<!--");
                const char *end = strstr(p, is_comment ? "-->" : ">");
                g_autofree char *tag = end ? g_strndup(p, (size_t) (end - p)) : NULL;

                if (!tag)
                        break;
                if (g_str_has_prefix(tag, "<meta"))
                        label = label_after(tag, "charset");
                else if (g_str_has_prefix(tag, "<?xml"))
                        label = label_after(tag, "encoding");
                p = strchr(end, '<');
        }
        if (label && g_str_has_prefix(label, "utf")) /* a page that could be read this far is not UTF-16 */
                g_clear_pointer(&label, g_free);
        return label;
}

/* Browsers read these labels as larger character sets (WHATWG Encoding, section 4.2), or iconv lacks them.
 * NULL: UTF-8. */
static const char *iconv_name(const char *label) {
        static const struct {
                const char *labels;
                const char *name;
        } aliases[] = {
                { " utf-8 utf8 unicode-1-1-utf-8 ", NULL },
                { " iso-8859-1 iso8859-1 iso88591 iso_8859-1 latin1 l1 us-ascii ascii cp1252 windows-1252 "
                  "x-cp1252 latin-1 ansi_x3.4-1968 cp819 ibm819 ",
                                WESTERN },
                { " iso-8859-9 latin5 ", "WINDOWS-1254" },
                { " x-cp1250 win-1250 ", "WINDOWS-1250" },
                { " x-cp1251 win-1251 cp-1251 ", "WINDOWS-1251" },
                { " x-mac-roman ", "MACINTOSH" },
                { " x-mac-cyrillic x-mac-ukrainian ", "MACCYRILLIC" },
                { " iso-8859-8-i iso-8859-8-e logical visual ", "ISO-8859-8" },
                { " iso-8859-6-i iso-8859-6-e ", "ISO-8859-6" },
                { " iso-8859-11 tis-620 windows-874 dos-874 ", "CP874" },
                { " gb2312 gb_2312 gb_2312-80 gbk x-gbk chinese ", "GB18030" },
                { " big5 cn-big5 x-x-big5 ", "BIG5-HKSCS" },
                { " shift_jis shift-jis sjis x-sjis ms_kanji ms932 ", "CP932" },
                { " euc-jp x-euc-jp ", "EUC-JP-MS" },
                { " euc-kr ks_c_5601-1987 ksc5601 korean windows-949 ", "CP949" },
                { " utf-16 ucs-2 unicode ", "UTF-16LE" },
        };
        g_autofree char *word = g_strconcat(" ", label, " ", NULL);

        for (size_t i = 0; i < G_N_ELEMENTS(aliases); i++)
                if (strstr(aliases[i].labels, word))
                        return aliases[i].name;
        return label;
}

/* ---- deciding ---- */

/* Removes the mark. */
static const char *take_bom(GString *input) {
        static const char *const marks[][2] = { { "\xef\xbb\xbf", "utf-8" }, { "\xff\xfe", "utf-16le" },
                { "\xfe\xff", "utf-16be" } };

        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++)
                if (g_str_has_prefix(input->str, marks[i][0])) {
                        g_string_erase(input, 0, (gssize) strlen(marks[i][0]));
                        return marks[i][1];
                }
        return NULL;
}

static bool can_decide(const HttpCharset *charset) {
        const GString *input = charset->input;

        if (charset->is_markup && !charset->label)
                return input->len >= CHARSET_SEARCH_BYTES;
        return input->len >= BOM_MAX_BYTES || (input->len > 0 && (unsigned char) *input->str < 0xef);
}

static void decide(HttpCharset *charset) {
        /* The mark of UTF-32 begins like that of UTF-16. */
        const char *marked = g_strcmp0(charset->label, "utf-32") == 0 ? NULL : take_bom(charset->input);
        const char *label = marked ?: charset->label, *name;
        g_autofree char *declared = !label && charset->is_markup ? label_in_markup(charset->input) : NULL;

        name = label || declared ? iconv_name(label ?: declared) : NULL;
        g_string_erase(charset->input, 0, (gssize) charset->n_passed);
        charset->is_decided = true;
        if (!name)
                return;
        charset->converter = g_iconv_open("UTF-8", name);
        charset->has_converter = (intptr_t) charset->converter != -1;
        charset->lacks_converter = !charset->has_converter && converter_is_missing(name);
        /* Many servers declare it by default, whatever they send. */
        charset->may_be_utf8 = g_str_equal(name, WESTERN);
}

/* ---- converting ---- */

/* Text of such bytes needs no converter. UTF-16 has zeros between them. */
static bool is_plain(unsigned char byte) {
        return byte != 0 && byte != ESCAPE && byte < 0x80;
}

static void pass_ascii(HttpCharset *charset, GString *text) {
        const GString *input = charset->input;

        for (; !charset->label && charset->n_passed < input->len; charset->n_passed++) {
                const unsigned char byte = (unsigned char) input->str[charset->n_passed];

                if (byte >= 0x80 || byte == ESCAPE)
                        return;
                g_string_append_c(text, (char) byte);
        }
}

/* Up to the first byte that is not UTF-8. */
static void pass_utf8(HttpCharset *charset, bool is_last, GString *text) {
        GString *input = charset->input;
        const char *end;
        size_t n_left;

        (void) g_utf8_validate_len(input->str, input->len, &end);
        n_left = input->len - (size_t) (end - input->str);
        if (n_left > 0 && (is_last || n_left > 3 ||
                                          g_utf8_get_char_validated(end, (gssize) n_left) != (gunichar) -2))
                charset->may_be_utf8 = false;
        g_string_append_len(text, input->str, end - input->str);
        g_string_erase(input, 0, end - input->str);
}

/* There is no converter. */
static void pass_on(HttpCharset *charset, bool is_last, GString *text) {
        GString *input = charset->input;
        size_t n = input->len;

        for (size_t i = 0; charset->lacks_converter && i < n; i++)
                charset->has_failed |= !is_plain((unsigned char) input->str[i]);
        if (charset->repairs && !charset->lacks_converter)
                n = western_repair(input->str, input->len, is_last, text);
        else
                g_string_append_len(text, input->str, (gssize) n);
        g_string_erase(input, 0, (gssize) n);
}

static void convert(HttpCharset *charset, bool is_last, GString *text) {
        char *in = charset->input->str, buffer[4096], *out;
        size_t n_in = charset->input->len, n_out;

        while (n_in > 0) {
                int error;

                out = buffer;
                n_out = sizeof(buffer);
                error = g_iconv(charset->converter, &in, &n_in, &out, &n_out) == (size_t) -1 ? errno : 0;
                g_string_append_len(text, buffer, out - buffer);
                if (error == EINVAL && !is_last) /* the rest of the character follows */
                        break;
                if (error != 0 && error != E2BIG && n_in > 0) {
                        g_string_append(text, REPLACEMENT);
                        in++;
                        n_in--;
                }
        }
        g_string_erase(charset->input, 0, in - charset->input->str);
        if (!is_last)
                return;
        out = buffer;
        n_out = sizeof(buffer);
        (void) g_iconv(charset->converter, NULL, NULL, &out, &n_out); /* it may wait for a combining mark */
        g_string_append_len(text, buffer, out - buffer);
}

void http_charset_convert(HttpCharset *charset, const char *piece, size_t n, bool is_last, GString *text) {
        g_string_append_len(charset->input, piece, (gssize) n);
        if (!charset->is_decided && !is_last && !can_decide(charset))
                return pass_ascii(charset, text);
        if (!charset->is_decided)
                decide(charset);

        if (!charset->has_converter)
                return pass_on(charset, is_last, text);
        if (charset->may_be_utf8)
                pass_utf8(charset, is_last, text);
        if (!charset->may_be_utf8)
                convert(charset, is_last, text);
}

bool http_charset_has_failed(const HttpCharset *charset) {
        return charset->has_failed;
}

/* ---- lifecycle ---- */

HttpCharset *http_charset_new(const char *content_type) {
        g_autofree char *type = g_ascii_strdown(content_type ?: "", -1);
        HttpCharset *charset = g_new0(HttpCharset, 1);

        charset->label = label_after(type, "charset");
        charset->is_markup = !*type || strstr(type, "html") || strstr(type, "xml");
        charset->input = g_string_new(NULL);
        return charset;
}

void http_charset_repair(HttpCharset *charset) {
        charset->repairs = true;
}

HttpCharset *http_charset_free(HttpCharset *charset) {
        if (!charset)
                return NULL;
        if (charset->has_converter)
                (void) g_iconv_close(charset->converter);
        (void) g_string_free(charset->input, /* free_segment= */ TRUE);
        g_free(charset->label);
        g_free(charset);
        return NULL;
}
