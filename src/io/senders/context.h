/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Private to senders/. */

#include <glib.h>

#include "senders/reasons.h"
#include "senders/sender.h"
#include "senders/smtp-slots.h"
#include "senders/tokens.h"

struct SenderContext {
        Network *network; /* borrowed */
        usec_t mail_deadline_usec;
        usec_t mail_reply_usec;
        usec_t mail_starttls_usec;
        usec_t webhook_deadline_usec;
        SmtpSlots *mail_slots;
        Tokens *tokens;
        GHashTable *presets; /* see preset_cache_new(); only a few stay while nothing runs */

        GQueue running;
        GQueue finished; /* waiting for their done function */
        sd_event_source *deliver;
};

struct Sending {
        GList link;
        SenderContext *context;
        const SenderVTable *vtable;
        Alert *alert;
        char *recipient;
        Message *message; /* NULL: only connects */
        send_allowed_t allowed;
        send_done_t done;
        void *userdata;
        bool finished;

        AttemptResult result;
        usec_t retry_after_usec;
        bool skipped;
        bool may_have_arrived;
        char *answer;
        Reason *reason; /* brief; NULL if the message was delivered */
        void *work;     /* private to the kind */
};

/* Ends the attempt. The reason is copied, cleaned and redacted, and gives the answer: also that of a
 * success. done is called asynchronously. */
void sending_finish(Sending *sending, AttemptResult result, usec_t retry_after_usec, const Reason *reason);
/* The same if the service takes no such event. */
void sending_skip(Sending *sending);
bool sending_is_allowed(Sending *sending);

extern const SenderVTable smtp_sender;
extern const SenderVTable command_sender;
extern const SenderVTable webhook_sender;
