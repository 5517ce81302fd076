/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds a mail (RFC 5322, 2047 and 2045). Lines end with CRLF. No input can inject a header or make a line
 * longer than 998 bytes. */

#include "model/alert.h"
#include "model/notice.h"

/* Gives the same bytes on every attempt. NULL if the sender or recipient is invalid. The caller frees. */
char *mail_build(const Alert *alert, const char *recipient, const Message *message);

/* "Subject: text", folded, with the line's end. Plain ASCII stays as it is; all else becomes base64 words of
 * UTF-8, cut on code points. Control characters become blanks. Caller frees. */
char *mail_header(const char *name, const char *text);
/* "From: address". NULL if the address is invalid. */
char *mail_address_header(const char *name, const char *address);
/* LF becomes CRLF, RFC 2045 section 6.7 */
char *mail_quoted_printable(const char *text);
