/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The records that a dns check expects. Users write them as dig prints them (RFC 1035 section 5.1): the data
 * alone or the whole line, with "*" for any text. */

#include <stdbool.h>

#include "model/dns.h"

/* Returns the texts between the wildcards, in the spelling of a record. The caller frees. */
char **dns_answer_parts(const DnsRecordType *type, const char *answer);
/* record: its parts with a space between them, without quotes, and names without the last dot */
bool dns_answer_matches(const DnsRecordType *type, const char *answer, const char *record);
/* false: no record of this type can match */
bool dns_answer_is_possible(const DnsRecordType *type, const char *answer);
