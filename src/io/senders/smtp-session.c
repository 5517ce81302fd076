/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/smtp-session.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "senders/relay-reply.h"

typedef enum Step { STEP_MAIL, STEP_RCPT, STEP_DATA, STEP_MESSAGE, STEP_DOT, STEP_OVER } Step;

struct SmtpSession {
        Step step;
        GString *output[STEP_OVER]; /* what each step sends */
        size_t sent;                /* of the present step */
        GString *input;             /* an unfinished line */
        GString *reply;             /* the lines of the present one */
        unsigned code;
};

/* RFC 5321 section 4.5.2 */
static void append_stuffed(GString *out, const char *mail) {
        bool at_start = true;

        for (const char *p = mail; *p; p++) {
                if (at_start && *p == '.')
                        g_string_append_c(out, '.');
                g_string_append_c(out, *p);
                at_start = *p == '\n';
        }
        if (!at_start) /* the dot needs a line of its own */
                g_string_append(out, "\r\n");
}

SmtpSession *smtp_session_new(const char *from, const char *to, const char *mail) {
        SmtpSession *session = g_new0(SmtpSession, 1);

        assert(from);
        assert(to);
        assert(mail);

        for (Step step = 0; step < STEP_OVER; step++)
                session->output[step] = g_string_new(NULL);
        g_string_printf(session->output[STEP_MAIL], "MAIL FROM:<%s>\r\n", from);
        g_string_printf(session->output[STEP_RCPT], "RCPT TO:<%s>\r\n", to);
        g_string_assign(session->output[STEP_DATA], "DATA\r\n");
        append_stuffed(session->output[STEP_MESSAGE], mail);
        g_string_assign(session->output[STEP_DOT], ".\r\n");
        session->input = g_string_new(NULL);
        session->reply = g_string_new(NULL);
        return session;
}

SmtpSession *smtp_session_free(SmtpSession *session) {
        if (!session)
                return NULL;

        for (Step step = 0; step < STEP_OVER; step++)
                g_string_free(session->output[step], TRUE);
        g_string_free(session->input, TRUE);
        g_string_free(session->reply, TRUE);
        g_free(session);
        return NULL;
}

/* ---- sending ---- */

const char *smtp_session_output(const SmtpSession *session, size_t *ret_n) {
        assert(session);
        assert(ret_n);

        if (session->step == STEP_OVER) {
                *ret_n = 0;
                return "";
        }
        *ret_n = session->output[session->step]->len - session->sent;
        return session->output[session->step]->str + session->sent;
}

bool smtp_session_has_output(const SmtpSession *session) {
        size_t n;

        (void) smtp_session_output(session, &n);
        return n > 0;
}

static void smtp_session_step(SmtpSession *session, Step step) {
        session->step = step;
        session->sent = 0;
}

void smtp_session_sent(SmtpSession *session, size_t n) {
        assert(session);
        assert(session->step < STEP_OVER);

        session->sent += n;
        assert(session->sent <= session->output[session->step]->len);
        /* the only step that is not followed by a reply */
        if (session->step == STEP_MESSAGE && session->sent == session->output[STEP_MESSAGE]->len)
                smtp_session_step(session, STEP_DOT);
}

/* ---- receiving ---- */

/* An early error, such as 421, applies to the current command. An early or unexpected success counts as a
 * temporary failure. */
static void on_reply(SmtpSession *session) {
        bool good = session->step == STEP_DATA ? session->code / 100 == 3 : session->code / 100 == 2;

        if (session->step == STEP_OVER)
                return;
        if (session->code < 400 && (!good || smtp_session_has_output(session)))
                session->code = 400;
        if (session->code >= 400 || session->step >= STEP_MESSAGE) {
                smtp_session_step(session, STEP_OVER);
                return;
        }
        smtp_session_step(session, session->step + 1);
        g_string_truncate(session->reply, 0);
}

static int on_line(SmtpSession *session, const char *line) {
        for (unsigned i = 0; i < 3; i++)
                if (!g_ascii_isdigit(line[i]))
                        return -EBADMSG;
        if (line[0] < '2' || line[0] > '5' || (line[3] && line[3] != ' ' && line[3] != '-'))
                return -EBADMSG;
        if (session->reply->len + strlen(line) > RELAY_ANSWER_MAX_BYTES)
                return -EBADMSG;

        relay_text_append(session->reply, line);
        if (line[3] == '-')
                return 0;

        session->code = (unsigned) g_ascii_strtoull(line, NULL, 10);
        on_reply(session);
        return 0;
}

int smtp_session_feed(SmtpSession *session, const char *bytes, size_t n) {
        int r;

        assert(session);
        assert(bytes || n == 0);

        for (size_t i = 0; i < n; i++) {
                if (session->step == STEP_OVER)
                        return 0;
                if (bytes[i] != '\n') {
                        if (bytes[i] == 0 || session->input->len >= RELAY_ANSWER_MAX_BYTES)
                                return -EBADMSG;
                        g_string_append_c(session->input, bytes[i]);
                        continue;
                }
                if (g_str_has_suffix(session->input->str, "\r"))
                        g_string_truncate(session->input, session->input->len - 1);
                r = on_line(session, session->input->str);
                if (r < 0)
                        return r;
                g_string_truncate(session->input, 0);
        }
        return 0;
}

/* ---- questions ---- */

bool smtp_session_needs_permission(const SmtpSession *session) {
        assert(session);
        return (session->step == STEP_MESSAGE || session->step == STEP_DOT) && session->sent == 0;
}

bool smtp_session_is_complete(const SmtpSession *session) {
        assert(session);
        return session->step == STEP_DOT && session->sent > 0;
}

bool smtp_session_is_over(const SmtpSession *session) {
        assert(session);
        return session->step == STEP_OVER;
}

unsigned smtp_session_code(const SmtpSession *session) {
        assert(session);
        return session->code;
}

const char *smtp_session_reply(const SmtpSession *session) {
        assert(session);
        return session->reply->str;
}
