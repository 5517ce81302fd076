/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a message was not delivered. Records and clients have the sentence, the `answer`, and beside it
 * a brief reason:
 *
 *   answer   TLS: the mail server does not offer STARTTLS; check --smtp-port, or …
 *   reason   {"fault":"settings","field":"smtp_port","text":"TLS: the mail server does not offer STARTTLS"}
 *
 * A reason with a field but another fault says which setting to check if the alert has never worked. A
 * refused connection is a wrong port then, and otherwise a server that is away.
 *
 * The caller frees all results that are not const. */

#include "model/alert.h"
#include "model/reason.h"

/* Gives a reason without a field the one that its kind points to, if there is one. A host that does not
 * exist is the fault of that field. */
void reason_blame_alert(Reason *reason, const Alert *alert);

/* The kind, fault, status and field. It has a text only if the sentence has a hint for a shell. */
Reason *reason_brief(const Reason *reason);

/* The same for a brief reason from another node, which may exceed its limits. NULL gives NULL. */
Reason *reason_received(const Reason *reason);

/* For clients and decisions: the brief reason, with the fact as its text. reason may be NULL. */
Reason *answer_reason(const Alert *alert, const char *answer, const Reason *reason);

/* These accept NULL for the answer and for the brief reason. */
const char *answer_fact(const char *answer, const Reason *reason); /* names no option and no command */
/* Of a test message, for a form: the fact, and the label of the setting to check. */
char *answer_for_form(const char *answer, const Reason *reason);
