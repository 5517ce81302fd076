/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Renders a notification as a message. The bytes are the same on every node and in every attempt. So a
 * repeat has the same Message-ID (mail) or notification ID (webhook). */

#include "cluster/value.h"
#include "model/notice.h"

typedef enum MessageFlags {
        MESSAGE_SUBJECT_FELL_BACK = 1 << 0, /* the template failed, so the default text was used */
        MESSAGE_BODY_FELL_BACK = 1 << 1
} MessageFlags;

/* A mail is the subject and the body. For other kinds these two are a preview: a request needs secrets, so
 * the sender builds it (wording/request.h).
 *
 * If a template fails, that field gets the default text and a flag in *ret_flags. A Diagnostic is added to
 * `faults`, which may be NULL. -ENOENT: the alert was removed. */
int message_render(const Value *value, const Notice *notice, Message **ret, unsigned *ret_flags,
                GPtrArray *faults);

/* Like message_render(), but a preset gets its preview only if the alert has a template, which may have
 * faults. Otherwise the subject and the body are NULL, and only the request renders the texts. */
int message_render_for_sender(const Value *value, const Notice *notice, Message **ret, GPtrArray *faults);
/* Adds the subject and the body to a message that has neither. Returns MessageFlags. */
unsigned message_write_texts(Message *message, AlertKind type, GPtrArray *faults);

/* Which text is sent if a template fails for this notice: "the default", or "another". For UNSTABLE and
 * STABLE, that may be the verb alone. */
const char *message_replacement(const Notice *notice);

/* Like message_render(), without a cluster state. A template that is NULL or "" selects the default text. */
Message *message_make(AlertKind type, const Notice *notice, const char *cluster_id,
                const char *subject_template, const char *body_template, unsigned *ret_flags,
                GPtrArray *faults);
