/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps the mail server's last reply (RFC 5321 section 4.2.1) while libcurl handles greeting, STARTTLS and
 * AUTH. */

#include <stdbool.h>
#include <stddef.h>

#include "model/reason.h"
#include "senders/sender.h"

typedef struct RelayReply RelayReply;

RelayReply *relay_reply_new(void);
RelayReply *relay_reply_free(RelayReply *reply);
DEFINE_CLEANUP(RelayReply, relay_reply_free);

/* steps: one line with its end; past RELAY_ANSWER_MAX_BYTES of one reply the rest is dropped */
void relay_reply_line(RelayReply *reply, const char *line, size_t n);

/* Joins the lines of a reply to one sentence: "535-5.7.8 Wrong" and "535 5.7.8 login." give
 * "535 5.7.8 Wrong login." line: without its end. */
void relay_text_append(GString *text, const char *line);

/* Classifies the final reply code. */
AttemptResult relay_result(unsigned code);
/* The reply is its quote, and stays borrowed. */
Reason relay_reason(unsigned code, const char *reply);

/* questions */
unsigned relay_reply_code(const RelayReply *reply);    /* three digits, or 0 */
const char *relay_reply_text(const RelayReply *reply); /* without the last line's end; borrowed */
