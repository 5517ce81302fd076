/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How a command says what it did. People get a plain sentence, with names instead of IDs and without
 * versions. Scripts get the released line:
 *
 *   terminal   Added page public.
 *   pipe       added page public — cluster version 21
 *
 * A phrase is written as a pipe gets it: in lower case, and without a full stop. Like inform(), these
 * functions print nothing with --quiet or --json. If a released line is no such phrase, its command
 * prints that line unless is_for_people(). */

#include "ctl/context.h"

void confirm_phrase(const Context *context, const char *format, ...) G_GNUC_PRINTF(2, 3);
/* For a change that has made this version of the configuration. */
void confirm_change(const Context *context, uint64_t version, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* For people only. about: "for check". results: of TestResult, all delivered. */
void confirm_test(
                const Context *context, const char *about, const char *id_or_name, const GPtrArray *results);

/* What a confirmation calls the object in the first argument. The result is borrowed. */
const char *confirm_subject(const Context *context, const char *id_or_name);
