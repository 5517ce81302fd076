/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options --new-token and --for-server of beat checks. */

#include "ctl/context.h"
#include "ctl/options.h"

extern const Flag beat_token_flags[2];
extern const ObjectType new_token_type; /* what --json prints */

/* True if one of these options was given. */
bool beat_token_is_wanted(const Flag *flags, const Arguments *arguments);
/* If so, sets context->new_token, and appends the fields that the options set. */
ExitStatus beat_token_generate(Context *context, const Arguments *arguments, GString *json);
/* Prints the commands that send a beat. With --quiet, prints only the token, or only the commands for the
 * server. With --json, the object includes the answer to the change. Fails without a pin. */
ExitStatus beat_token_print(
                Context *context, const Arguments *arguments, const Answer *answer, const char *id_or_name);
/* Prints only the URL file, or the commands for the server. check: with its token in clear. */
ExitStatus beat_token_print_again(Context *context, const Check *check, bool is_for_server);
