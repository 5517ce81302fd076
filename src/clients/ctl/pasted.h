/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A connection string as the target of "check add" or "check edit". */

#include "ctl/verbs.h"

/* Warns of a part that is dropped. Fails if the string and an option set the same field. */
ExitStatus pasted_examine(const Verb *verb, const Arguments *arguments);
/* For a new check, turns the string into the host and options, so that prompts and advice see these. The
 * daemon splits any other string, or says what is wrong with it. */
void pasted_split(const Verb *verb, Arguments *arguments);
