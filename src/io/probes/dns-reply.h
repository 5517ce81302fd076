/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares a DNS response (RFC 1035 section 4.1) with what a check expects. Only records of the queried name
 * count, or of the name that its CNAME records lead to. */

#include "model/check.h"

/* These return NULL if the response is as expected, or else a detail that the caller must clean and free.
 * The record type of the check must be valid. */
char *dns_reply_mismatch(const Check *check, const uint8_t *packet, size_t size);
char *dns_rcode_mismatch(const Check *check, unsigned rcode);
/* Whether the mismatch is only a limit of quptime. */
bool dns_reply_exceeds_limit(const uint8_t *packet, size_t size);
