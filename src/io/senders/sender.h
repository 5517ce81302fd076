/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A sender makes one attempt to deliver one message to one recipient. It never blocks the event loop.
 * Retries are in delivery/retry.h. */

#include "alerts/alerts.h"
#include "model/alert.h"
#include "model/notice.h"
#include "net/network.h"

typedef struct SenderContext SenderContext;
typedef struct Sending Sending; /* one attempt in flight */

/* The outcome has a result, an answer and a reason without secrets, and perhaps retry_after_usec and
 * skipped. */
typedef void (*send_done_t)(void *userdata, const AttemptOutcome *outcome);
/* Called right before the last bytes are sent; false aborts with ATTEMPT_RETRY. Must not start or cancel a
 * Sending. */
typedef bool (*send_allowed_t)(void *userdata);
#define ANSWER_NOT_ALLOWED "not sent: this node is no longer responsible for the notification"

/* for tests */
typedef struct SenderOptions {
        usec_t mail_deadline_usec;    /* 0: MAIL_DEADLINE_USEC */
        usec_t mail_reply_usec;       /* 0: MAIL_REPLY_USEC */
        usec_t mail_starttls_usec;    /* 0: MAIL_STARTTLS_USEC */
        usec_t webhook_deadline_usec; /* 0: WEBHOOK_DEADLINE_USEC; also for a token */
} SenderOptions;

/* network: borrowed; options: copied; NULL for none */
int sender_context_new(Network *network, const SenderOptions *options, SenderContext **ret);
/* cancels what is in flight; not from within a done */
SenderContext *sender_context_free(SenderContext *context);
DEFINE_CLEANUP(SenderContext, sender_context_free);

/* alert and message are copied. done is never called from within. recipient: a mail address, or "webhook".
 */
int send_start(SenderContext *context, const Alert *alert, const char *recipient, const Message *message,
                send_allowed_t allowed, send_done_t done, void *userdata, Sending **ret);
/* Connects to the alert's server as for a message, as far as TLS, and sends it neither a message nor a
 * secret. An alert with OAuth first fetches a new token. ATTEMPT_DELIVERED: it answers. */
int send_connect(
                SenderContext *context, const Alert *alert, send_done_t done, void *userdata, Sending **ret);
Sending *send_cancel(Sending *sending); /* no call-back follows; returns NULL */

typedef struct SenderVTable {
        int (*start)(Sending *sending);
        void (*cancel)(Sending *sending);
} SenderVTable;
extern const SenderVTable *const sender_vtables[_ALERT_KIND_MAX];
