/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One connection to a mail server, which libcurl takes through greeting, TLS and login. libcurl shows each
 * reply before it acts on it, and the connection ends there if the next step would be wrong:
 *
 * - If the alert requires TLS, the certificate is verified before the password or token is sent.
 * - If the server offers STARTTLS, no password is sent without TLS. */

#include "model/alert.h"
#include "model/reason.h"
#include "net/network.h"
#include "senders/sender.h"

typedef struct SmtpConnection SmtpConnection;

/* libcurl cannot change its mind within a connection, so another mode needs another connection. */
typedef enum SmtpMode {
        SMTP_MODE_USUAL,  /* STARTTLS if it is offered; PLAIN or LOGIN */
        SMTP_MODE_HASHED, /* the same, with a mechanism that hashes the password */
        SMTP_MODE_BARE,   /* neither TLS nor login */
} SmtpMode;

typedef struct SmtpFailure {
        AttemptResult result;
        const Reason *reason;
        SmtpMode next_mode; /* that may succeed at once; SMTP_MODE_USUAL: none */
        bool is_silent;     /* the time ran out before the server said anything */
        bool rejects_token; /* also after a 4xx, which may be about this token alone */
} SmtpFailure;

/* failure: borrowed for the call; NULL: the connection is ready for a mail. May free the connection. */
typedef void (*smtp_opened_t)(void *userdata, const SmtpFailure *failure);

typedef struct SmtpConnectionOptions {
        Network *network;   /* borrowed */
        const Alert *alert; /* borrowed */
        SmtpMode mode;
        bool logs_in;
        const char *token;    /* borrowed; if it is set, it replaces the password */
        usec_t starttls_usec; /* as MAIL_STARTTLS_USEC */
} SmtpConnectionOptions;

/* lifecycle; options: copied. opened is called once, and never from within. */
int smtp_connection_new(const SmtpConnectionOptions *options, smtp_opened_t opened, void *userdata,
                SmtpConnection **ret);
SmtpConnection *smtp_connection_free(SmtpConnection *connection);
DEFINE_CLEANUP(SmtpConnection, smtp_connection_free);

/* Ends a connection that is not ready yet: calls opened synchronously. timeout: the text for users. */
void smtp_connection_expire(SmtpConnection *connection, const char *timeout);

/* Of a ready connection; borrowed. The handle is for curl_easy_send() and curl_easy_recv(). */
CURL *smtp_connection_easy(const SmtpConnection *connection);
int smtp_connection_fd(const SmtpConnection *connection);
