/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns what people type into the form in which it is stored. Anything else is returned as it is, for
 * validation to judge. The caller frees the results. */

#include <stdbool.h>

char *spelling_of_zone(const char *name);         /* "europe/berlin" */
char *spelling_of_schedule(const char *schedule); /* the same, "Sun..Thu", and pasted spaces and dashes */
char *spelling_of_statuses(const char *statuses); /* "2xx", "200 301" */
char **spelling_of_durations(char *const *typed); /* "1h 4h" is two, and "1h 30m" is one */
bool spelling_lists_durations(const char *text);  /* its words do not look like one duration */
