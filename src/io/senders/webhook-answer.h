/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Classifies a webhook's response (RFC 9110, and the JSON errors of services). No I/O. */

#include "model/reason.h"
#include "net/http-head.h"
#include "senders/sender.h"
#include "wording/request.h"

/* head->value is Retry-After. *ret_retry_after_usec is 0 if the server set no delay. The caller frees
 * *ret_reason, which also words a success. */
AttemptResult webhook_judge(const HttpRequest *request, const HttpHead *head, const char *body,
                size_t body_size, usec_t now_realtime_usec, usec_t *ret_retry_after_usec,
                Reason **ret_reason);

/* Parses Retry-After (RFC 9110 section 10.2.3). Returns at most RETRY_AFTER_MAX_USEC, or 0 if invalid. */
usec_t webhook_wait(const char *retry_after, usec_t now_realtime_usec);
