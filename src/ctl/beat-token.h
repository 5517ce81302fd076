/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The option --new-token of beat checks. */

#include "ctl/context.h"
#include "ctl/options.h"

#define FLAG_NEW_TOKEN "new-token"

extern const Flag beat_token_flag;

/* Sets context->new_token if the option was given. */
ExitStatus beat_token_generate(Context *context, const Arguments *arguments);
/* Prints the command that sends a beat. With --quiet, prints only the token. With --json, the object
 * includes the answer to the change. */
void beat_token_print(Context *context, const Answer *answer, const char *id_or_name);
