/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The output of a plug-in, by the Monitoring Plugins Development Guidelines:
 *
 *   SUMMARY | PERFORMANCE DATA
 *   more text
 *   more text | PERFORMANCE DATA
 *   PERFORMANCE DATA
 *
 * Performance data is a list of 'LABEL'=VALUE[UNIT];WARNING;CRITICAL;MIN;MAX. All input is valid UTF-8. */

#include <glib.h>

#define READINGS_MAX 64
#define READING_PART_MAX_BYTES 128 /* of a label, a value or a unit */

char *plugin_output_summary(const char *output); /* caller frees */

/* The performance data as "LABEL=VALUE UNIT". VALUE is a finite decimal number, and UNIT may be empty.
 * Leaves out malformed entries, repeated labels and entries over the limits. The caller frees. */
char **plugin_output_readings(const char *output);

/* Splits one of these in place. Returns the label, or NULL if the text has another form. */
const char *reading_split(char *reading, const char **ret_value, const char **ret_unit);
