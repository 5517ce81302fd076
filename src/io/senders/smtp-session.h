/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The SMTP state machine after authentication (RFC 5321 section 4.1): MAIL, RCPT, DATA, message, final dot.
 * No I/O. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct SmtpSession SmtpSession;

/* lifecycle; addresses without angle brackets; mail: lines end with CRLF. All copied. */
SmtpSession *smtp_session_new(const char *from, const char *to, const char *mail);
SmtpSession *smtp_session_free(SmtpSession *session);
DEFINE_CLEANUP(SmtpSession, smtp_session_free);

/* steps */
/* what is to be sent now; borrowed until the next step */
const char *smtp_session_output(const SmtpSession *session, size_t *ret_n);
bool smtp_session_has_output(const SmtpSession *session);
void smtp_session_sent(SmtpSession *session, size_t n);
/* -EBADMSG: no SMTP replies, or one over RELAY_ANSWER_MAX_BYTES */
int smtp_session_feed(SmtpSession *session, const char *bytes, size_t n);

/* questions */
/* True before the message and before the final dot. The caller must then check send_allowed_t. */
bool smtp_session_needs_permission(const SmtpSession *session);
bool smtp_session_is_complete(const SmtpSession *session);  /* the dot is out, at least in part */
bool smtp_session_is_over(const SmtpSession *session);      /* the final reply has arrived */
unsigned smtp_session_code(const SmtpSession *session);     /* of that reply */
const char *smtp_session_reply(const SmtpSession *session); /* borrowed; its lines are joined */
