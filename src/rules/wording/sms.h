/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Texts for SMS. One character outside the GSM alphabet (3GPP TS 23.038) turns 160 characters into three
 * messages, and "…" is such a character. */

#include <stddef.h>

/* Writes "…" as "...", and cuts the text to `max` units, which end with "..." if something was cut. The
 * characters of the alphabet's extension table count twice. log: NULL, or the place within the last line
 * of text that is cut first (see reason_find_cut_log()). The caller frees the result. */
char *sms_shorten(const char *text, const char *log, size_t max);
