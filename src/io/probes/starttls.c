/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/starttls.h"

#include <assert.h>
#include <string.h>

#include "net/detail.h"

#define QUOTED_MAX_BYTES 100

/* ---- replies; bytes after a reply are rejected, because only the client may begin the handshake ---- */

/* Skips the lines that announce another line: "250-" of SMTP, and untagged responses of IMAP. */
static StarttlsReply read_lines(const char *expected, const char *reply, size_t size) {
        const char *end = reply + size, *newline;
        size_t n = strlen(expected);

        for (const char *line = reply; (newline = memchr(line, '\n', (size_t) (end - line)));
                        line = newline + 1) {
                if (*expected == 'a' && *line == '*')
                        continue;
                if ((size_t) (newline - line) < n || g_ascii_strncasecmp(line, expected, n) != 0)
                        return STARTTLS_REJECTED;
                if (line[n] != '-')
                        return newline + 1 == end ? STARTTLS_ACCEPTED : STARTTLS_REJECTED;
        }
        return STARTTLS_INCOMPLETE;
}

static StarttlsReply read_byte(const char *expected, const char *reply, size_t size) {
        return size == 1 && *reply == *expected ? STARTTLS_ACCEPTED : STARTTLS_REJECTED;
}

/* Reads the tag and length of a BER element. Active Directory pads lengths to four bytes. */
static bool ber_enter(const uint8_t **p, const uint8_t *end, uint8_t tag, size_t *ret_length) {
        size_t length, n;

        if (end - *p < 2 || **p != tag)
                return false;
        length = (*p)[1];
        *p += 2;
        if (length & 0x80) {
                n = length & 0x7f;
                if (n > 4 || n > (size_t) (end - *p))
                        return false;
                for (length = 0; n > 0; n--)
                        length = length << 8 | *(*p)++;
        }
        *ret_length = length;
        return true;
}

static bool ber_take_number(const uint8_t **p, const uint8_t *end, uint8_t tag, uint8_t number) {
        size_t length;

        return ber_enter(p, end, tag, &length) && length == 1 && *p < end && *(*p)++ == number;
}

/* RFC 4511 section 4.12: SEQUENCE { messageID 1, ExtendedResponse { resultCode success, … } } */
static StarttlsReply read_ldap(const char *expected, const char *reply, size_t size) {
        const uint8_t *p = (const uint8_t *) reply, *end = p + size;
        size_t length;

        if (!ber_enter(&p, end, 0x30, &length))
                return size < 6 ? STARTTLS_INCOMPLETE : STARTTLS_REJECTED;
        if (length > (size_t) (end - p))
                return STARTTLS_INCOMPLETE;
        if (p + length == end && ber_take_number(&p, end, 0x02, 1) && ber_enter(&p, end, 0x78, &length) &&
                        ber_take_number(&p, end, 0x0a, 0))
                return STARTTLS_ACCEPTED;
        return STARTTLS_REJECTED;
}

/* ---- protocols ---- */

#define SEND(bytes) bytes, sizeof(bytes) - 1

/* clang-format off */
static const StarttlsStep steps[_STARTTLS_MAX][4] = {
        [STARTTLS_SMTP] = { /* RFC 3207 */
                { SEND(""), read_lines, "220" },
                { SEND("EHLO quptime.invalid\r\n"), read_lines, "250" },
                { SEND("STARTTLS\r\n"), read_lines, "220" },
                { SEND("QUIT\r\n") },
        },
        [STARTTLS_IMAP] = { /* RFC 9051 section 6.2.1 */
                { SEND(""), read_lines, "* OK" },
                { SEND("a STARTTLS\r\n"), read_lines, "a OK" },
                { SEND("b LOGOUT\r\n") },
        },
        [STARTTLS_POP3] = { /* RFC 2595 section 4 */
                { SEND(""), read_lines, "+OK" },
                { SEND("STLS\r\n"), read_lines, "+OK" },
                { SEND("QUIT\r\n") },
        },
        [STARTTLS_LDAP] = { /* RFC 4511 sections 4.14 and 4.3 */
                { SEND("\x30\x1d\x02\x01\x01\x77\x18\x80\x16" "1.3.6.1.4.1.1466.20037"), read_ldap },
                { SEND("\x30\x05\x02\x01\x02\x42\x00") },
        },
        [STARTTLS_POSTGRES] = { /* SSLRequest of its frontend/backend protocol */
                { SEND("\x00\x00\x00\x08\x04\xd2\x16\x2f"), read_byte, "S" },
        },
};
/* clang-format on */

const StarttlsStep *starttls_first_step(Starttls protocol) {
        assert(protocol < _STARTTLS_MAX);
        return steps[protocol];
}

static char *rejection_text(const StarttlsStep *step, const char *reply, size_t size) {
        g_autofree char *quoted = NULL;

        if (step->read != read_lines)
                return g_strdup("STARTTLS: the server does not offer TLS");
        while (size > 0 && g_ascii_isspace(reply[size - 1]))
                size--;
        quoted = detail_clean(reply, MIN(size, QUOTED_MAX_BYTES));
        return g_strdup_printf("STARTTLS: unexpected reply \"%s\"", quoted);
}

StarttlsReply starttls_read(const StarttlsStep *step, const char *reply, size_t size, char **reterr_detail) {
        StarttlsReply result;

        assert(step->read);

        if (size > STARTTLS_REPLY_MAX_BYTES) {
                *reterr_detail = g_strdup("STARTTLS: the reply is too long");
                return STARTTLS_REJECTED;
        }
        result = size > 0 ? step->read(step->expected, reply, size) : STARTTLS_INCOMPLETE;
        if (result == STARTTLS_REJECTED)
                *reterr_detail = rejection_text(step, reply, size);
        return result;
}
