/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/mail.h"

#include <assert.h>
#include <glib.h>
#include <string.h>
#include <time.h>

#include "base/zone.h"
#include "config/validate.h"

#define LINE_MAX_BYTES 76       /* RFC 2045 section 6.7, RFC 2047 section 2 */
#define WORD_BEGIN "=?UTF-8?B?" /* at most 75 bytes with what is between */
#define WORD_END "?="
#define ADDRESS_MAX_BYTES 320 /* 64 + "@" + 255, RFC 5321 section 4.5.3.1 */

static bool is_control(unsigned char c) {
        return c < 0x20 || c == 0x7f;
}

/* Valid UTF-8 in which nothing can end a line. */
static char *one_line(const char *text) {
        char *line = g_utf8_make_valid(text, -1);

        for (char *p = line; *p; p++)
                if (is_control((unsigned char) *p))
                        *p = ' ';
        return g_strstrip(line);
}

/* ASCII that no reader could take for an encoded word, in words short enough to fold */
static bool is_plain(const char *text) {
        size_t word = 0;

        for (const char *p = text; *p; p++) {
                if ((unsigned char) *p >= 0x80)
                        return false;
                word = *p == ' ' ? 0 : word + 1;
                if (word > LINE_MAX_BYTES - 16)
                        return false;
        }
        return !strstr(text, "=?");
}

/* columns of the line that is being written */
static size_t column(const GString *out) {
        const char *line = g_strrstr(out->str, "\r\n");

        return line ? (size_t) (out->str + out->len - line) - 2 : out->len;
}

/* " word", on a new line when it would not fit on this one */
static void append_word(GString *out, const char *word) {
        if (column(out) + 1 + strlen(word) > LINE_MAX_BYTES && *word)
                g_string_append(out, "\r\n");
        g_string_append_c(out, ' ');
        g_string_append(out, word);
}

static void append_plain(GString *out, const char *text) {
        g_auto(GStrv) words = g_strsplit(text, " ", -1);

        for (char **word = words; *word; word++)
                append_word(out, *word);
}

/* how many bytes of text, cut on a code point, fit into n of base64 */
static size_t encodable(const char *text, size_t n) {
        size_t most = n / 4 * 3, used = 0;

        while (text[used] && used + (size_t) g_utf8_skip[(unsigned char) text[used]] <= most)
                used += (size_t) g_utf8_skip[(unsigned char) text[used]];
        return used;
}

static void append_encoded(GString *out, const char *text) {
        while (*text) {
                size_t taken = column(out) + 1 + strlen(WORD_BEGIN WORD_END);
                size_t n = taken < LINE_MAX_BYTES ? encodable(text, LINE_MAX_BYTES - taken) : 0;
                g_autofree char *base64 = NULL;

                if (n == 0) { /* on a new line there is always room for one */
                        g_string_append(out, "\r\n");
                        continue;
                }
                base64 = g_base64_encode((const guchar *) text, n);
                g_string_append_printf(out, " " WORD_BEGIN "%s" WORD_END, base64);
                text += n;
        }
}

static void append_text(GString *out, const char *text) {
        if (is_plain(text))
                append_plain(out, text);
        else
                append_encoded(out, text);
}

char *mail_header(const char *name, const char *text) {
        g_autofree char *line = NULL;
        GString *out;

        assert(name);
        assert(text);

        line = one_line(text);
        out = g_string_new(name);
        g_string_append_c(out, ':');
        append_text(out, line);
        g_string_append(out, "\r\n");
        return g_string_free(out, FALSE);
}

char *mail_address_header(const char *name, const char *address) {
        GString *out;

        /* validated again, because a recipient may come from another node */
        if (mail_address_validate(address, /* reterr_text= */ NULL) < 0 ||
                        strlen(address) > ADDRESS_MAX_BYTES)
                return NULL;

        out = g_string_new(name);
        g_string_append_c(out, ':');
        append_word(out, address);
        g_string_append(out, "\r\n");
        return g_string_free(out, FALSE);
}

/* RFC 5322 section 3.4. A quoted string is not folded: the limit of the field keeps the line short
 * enough. */
static char *sender_header(const Alert *alert) {
        g_autofree char *bare = mail_address_header("From", alert->smtp_from ?: "");
        g_autofree char *name = one_line(alert->smtp_from_name ?: ""), *address = NULL;
        GString *out;

        if (!bare || !*name)
                return g_steal_pointer(&bare);

        out = g_string_new("From:");
        if (g_str_is_ascii(name) && !strstr(name, "=?")) {
                g_string_append(out, " \"");
                for (const char *p = name; *p; p++)
                        g_string_append_printf(out, strchr("\"\\", *p) ? "\\%c" : "%c", *p);
                g_string_append_c(out, '"');
        } else
                append_encoded(out, name);
        address = g_strdup_printf("<%s>", alert->smtp_from);
        append_word(out, address);
        g_string_append(out, "\r\n");
        return g_string_free(out, FALSE);
}

char *mail_quoted_printable(const char *text) {
        GString *out = g_string_new(NULL);
        size_t line = 0;

        assert(text);

        for (const unsigned char *p = (const unsigned char *) text; *p; p++) {
                bool at_end = p[1] == '\n' || p[1] == 0;
                bool literal = (*p >= 0x21 && *p <= 0x7e && *p != '=') ||
                               ((*p == ' ' || *p == '\t') && !at_end);
                size_t n = literal ? 1 : 3;

                if (*p == '\n') {
                        g_string_append(out, "\r\n");
                        line = 0;
                        continue;
                }
                if (line + n > LINE_MAX_BYTES - 1) { /* one column for the soft break */
                        g_string_append(out, "=\r\n");
                        line = 0;
                }
                g_string_append_printf(out, literal ? "%c" : "=%02X", *p);
                line += n;
        }
        return g_string_free(out, FALSE);
}

/* "Tue, 12 May 2026 15:01:32 +0000", whatever the locale */
static char *mail_date(usec_t realtime_usec) {
        static const char *const days[] = { "Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat" };
        static const char *const months[] = { "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep",
                "Oct", "Nov", "Dec" };
        const struct tm t = zone_split_time((int64_t) (realtime_usec / USEC_PER_SEC));

        return g_strdup_printf("%s, %02d %s %04d %02d:%02d:%02d +0000", days[t.tm_wday], t.tm_mday,
                        months[t.tm_mon], t.tm_year + 1900, t.tm_hour, t.tm_min, t.tm_sec);
}

/* Ends the line. Not folded and not encoded: an identifier is compared byte by byte. */
static void append_id(GString *out, const char *id) {
        g_string_append(out, " <");
        for (const char *p = id; *p; p++)
                g_string_append_c(out, g_ascii_isgraph(*p) ? *p : '_');
        g_string_append(out, ">\r\n");
}

/* RFC 5322, section 3.6.4. In-Reply-To may name several parents, but References is a single chain. */
static char *id_headers(const Message *message) {
        GString *out = g_string_new("Message-ID:");

        append_id(out, message->message_id ?: "");
        if (message->replies_to && *message->replies_to) {
                g_string_append(out, "In-Reply-To:");
                for (char **p = message->replies_to; *p; p++)
                        append_id(out, *p);
                g_string_append(out, "References:");
                append_id(out, *message->replies_to);
        }
        return g_string_free(out, FALSE);
}

char *mail_build(const Alert *alert, const char *recipient, const Message *message) {
        g_autofree char *from = NULL, *to = NULL, *subject = NULL, *id = NULL, *date = NULL, *body = NULL;

        assert(alert);
        assert(recipient);
        assert(message);

        from = sender_header(alert);
        to = mail_address_header("To", recipient);
        if (!from || !to)
                return NULL;

        subject = mail_header("Subject", message->subject ?: "");
        id = id_headers(message);
        date = mail_date(message->date);
        body = mail_quoted_printable(message->body ?: "");

        /* Auto-Submitted (RFC 3834) suppresses out-of-office replies */
        return g_strdup_printf("%s%s%sDate: %s\r\n%s"
                               "MIME-Version: 1.0\r\n"
                               "Content-Type: text/plain; charset=utf-8\r\n"
                               "Content-Transfer-Encoding: quoted-printable\r\n"
                               "Auto-Submitted: auto-generated\r\n"
                               "\r\n"
                               "%s\r\n",
                        from, to, subject, date, id, body);
}
