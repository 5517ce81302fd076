/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A mail server may answer 550 for three minutes, because of a mistake of its own. So a rejected DOWN is
 * retried every 15 minutes while its check is down, and at once after an edit or a successful test. So is
 * the STILL DOWN about a further failure.
 *
 * Between two retries the recipient stays DELIVERY_REFUSED, so no other message waits for it. A retry makes
 * it pending again, until each node has had one attempt: delivery/attempt-result.c. The other recipients
 * keep their states, and the message keeps its ID and its bytes.
 *
 * But a message may also have events that are no longer true. Its DOWNs then move to a new notification:
 *
 *   10:00   "DOWN api and db" is rejected
 *   10:05   api recovers
 *   10:15   "DOWN db" is a new message, and the old one keeps only api */

#include "alerts/holds.h"

/* Whether this recipient gets the DOWNs of the notification again while their checks are down. A program
 * that rejects a message has chosen to, by its exit status. */
[[nodiscard]] bool rejected_is_retried(const Alert *alert, const Recipient *recipient);

/* Adds the retries that are due. */
void rejected_retry(Holds *holds, uint64_t term, Delta *delta);
