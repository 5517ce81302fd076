/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reasons that all senders share. A sender sets the fault, because the advice follows from it. It sets a
 * field if its protocol points to one, and model/answer-reason.h adds the others. */

#include "model/reason.h"
#include "net/curl-loop.h"
#include "net/dial.h"
#include "net/network.h"

/* For a cause without a kind. The text is borrowed. */
#define REASON_OF(whose_fault, sentence) (&(Reason){ .fault = (whose_fault), .text = (char *) (sentence) })
#define REASON_NO_MEMORY REASON_OF(FAULT_NODE, "out of memory")
#define REASON_OF_TIMEOUT(sentence) (&(Reason){ REASON_TIMEOUT, FAULT_SERVICE, .text = (char *) (sentence) })

Reason *reason_of_failed_dial(const DialOutcome *outcome);
/* For a transfer without an answer. The text is borrowed. */
Reason reason_of_failed_transfer(const Transfer *transfer, const char *text);
/* Verifies the certificate. NULL: it is valid for the host. ca: as for authorities_trust(). */
Reason *reason_to_distrust(Network *network, const char *ca, const TlsPeer *peer, const char *host);
