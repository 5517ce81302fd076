/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quctl check add TARGET" takes the kind and the name from the target. It becomes a variant of the verb of
 * that kind. */

#include "ctl/verbs.h"

#define SHORT_ADD_HELP "To try a check and then add it, run \"quctl check add URL\" or \"… HOST:PORT\".\n"

/* argv: what follows "check add". Returns NULL if that is not the short form. */
const Verb *short_add_find(char *const *argv);
/* Puts the name before the target, as the long form has it. Ignores other verbs. */
void short_add_name(const Verb *verb, Arguments *arguments);
/* For a host without a scheme or a port: the commands that may be meant. Otherwise NULL. The caller
 * frees. */
char *short_add_advice(const char *word);
