/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a mail server offers in its reply to EHLO (RFC 5321 section 4.1.1.1), and the way to log in that
 * follows from it. No I/O. */

#include <stdbool.h>
#include <stddef.h>

#include "base/limits.h"

/* Begins as zeroes. */
typedef struct SmtpOffer {
        bool is_complete;
        bool has_starttls;
        bool has_auth;
        bool has_xoauth2;
        unsigned usable; /* a bit for each mechanism that needs only a password */
        char mechanisms[MAIL_MECHANISMS_MAX_BYTES + 1]; /* all of them, in the server's words; may be cut */
} SmtpOffer;

typedef struct SmtpMechanism {
        const char *name;
        bool is_hashed; /* the password itself is not sent */
} SmtpMechanism;

/* steps: one line of any reply, with its end. Only the first reply with code 250 counts. */
void smtp_offer_line(SmtpOffer *offer, const char *line, size_t n);

/* questions */
/* With TLS, PLAIN and LOGIN come first: Cyrus SASL offers the hashed mechanisms even if it cannot verify
 * them. Without TLS, the hashed ones come first. NULL: none is usable. */
const SmtpMechanism *smtp_offer_mechanism(const SmtpOffer *offer, bool has_tls);

/* The argument of EHLO (RFC 5321 section 4.1.4): the host name if it is fully qualified, or else the numeric
 * address of this side as a literal. The caller frees. */
char *smtp_client_name(const char *host_name, const char *address);
