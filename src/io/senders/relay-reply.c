/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/relay-reply.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"

struct RelayReply {
        GString *text;
        bool over; /* the next line begins another one */
};

RelayReply *relay_reply_new(void) {
        RelayReply *reply = g_new(RelayReply, 1);

        *reply = (RelayReply){ g_string_new(NULL), true };
        return reply;
}

RelayReply *relay_reply_free(RelayReply *reply) {
        if (!reply)
                return NULL;
        g_string_free(reply->text, TRUE);
        g_free(reply);
        return NULL;
}

static size_t without_end(const char *line, size_t n) {
        while (n > 0 && (line[n - 1] == '\n' || line[n - 1] == '\r'))
                n--;
        return n;
}

/* The length of "535-5.7.8 " or of "535-" in a later line, as far as the text has these codes already. */
static size_t repeated_length(const char *text, const char *line) {
        const size_t code = strlen("535 ");
        size_t enhanced;

        if (strnlen(text, code) < code || strnlen(line, code) < code || strncmp(text, line, code - 1) != 0)
                return 0;
        enhanced = strspn(line + code, "0123456789.");
        if (line[code + enhanced] == ' ' && strncmp(text + code, line + code, enhanced + 1) == 0)
                return code + enhanced + 1;
        return code;
}

void relay_text_append(GString *text, const char *line) {
        if (text->len > 0) {
                line += repeated_length(text->str, line);
                g_string_append_c(text, ' ');
        }
        g_string_append(text, line);
        if (text->len > 3 && text->str[3] == '-')
                text->str[3] = ' ';
}

/* "250-first", "250 last" */
void relay_reply_line(RelayReply *reply, const char *line, size_t n) {
        assert(reply);
        assert(line || n == 0);

        n = without_end(line, n);
        if (reply->over)
                g_string_truncate(reply->text, 0);
        if (reply->text->len + n < RELAY_ANSWER_MAX_BYTES) {
                g_autofree char *copy = g_strndup(line ?: "", n);

                relay_text_append(reply->text, copy);
        }
        reply->over = n < 4 || line[3] != '-';
}

unsigned relay_reply_code(const RelayReply *reply) {
        const char *text;
        unsigned code = 0;

        assert(reply);

        text = reply->text->str;
        for (unsigned i = 0; i < 3; i++) {
                if (!g_ascii_isdigit(text[i]))
                        return 0;
                code = code * 10 + (unsigned) (text[i] - '0');
        }
        return g_ascii_isdigit(text[3]) ? 0 : code;
}

AttemptResult relay_result(unsigned code) {
        switch (code) {
        case 530: /* authentication, or STARTTLS, is required: RFC 4954, RFC 3207 */
        case 534: /* the mechanism is too weak */
        case 535: /* wrong user or password */
        case 538: /* the mechanism needs encryption */
                return ATTEMPT_NEEDS_EDIT;
        default:
                return code < 400 ? ATTEMPT_DELIVERED : code < 500 ? ATTEMPT_RETRY : ATTEMPT_REFUSED;
        }
}

/* Only the enhanced code (RFC 3463, RFC 7505) tells which address is wrong. Postfix refuses a recipient with
 * "550 5.1.1", but it answers RCPT also if it dislikes the sender or the client. */
static const char *field_of_address(const char *reply) {
        static const struct {
                const char *code, *field;
        } codes[] = {
                { "5.1.1 ", "smtp_to" },
                { "5.1.2 ", "smtp_to" },
                { "5.1.3 ", "smtp_to" },
                { "5.1.6 ", "smtp_to" },
                { "5.1.10 ", "smtp_to" },
                { "5.1.7 ", "smtp_from" },
                { "5.1.8 ", "smtp_from" },
        };

        for (size_t i = 0; strlen(reply) > strlen("550 ") && i < G_N_ELEMENTS(codes); i++)
                if (g_str_has_prefix(reply + strlen("550 "), codes[i].code))
                        return codes[i].field;
        return NULL;
}

Reason relay_reason(unsigned code, const char *reply) {
        Reason reason = { REASON_MAIL_STATUS, .quote = (char *) reply, .status = code };

        if (relay_result(code) == ATTEMPT_NEEDS_EDIT) {
                reason.kind = REASON_LOGIN_REFUSED;
                reason.field = code == 530 ? "smtp_user" : code == 538 ? "smtp_starttls" : "smtp_password";
        } else if (relay_result(code) == ATTEMPT_RETRY)
                reason.fault = FAULT_SERVICE;
        else if (field_of_address(reply)) {
                reason.fault = FAULT_SETTINGS;
                reason.field = (char *) field_of_address(reply);
        }
        return reason;
}

const char *relay_reply_text(const RelayReply *reply) {
        assert(reply);
        return reply->text->str;
}
