/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Prompts, and values from files. */

#include <stdbool.h>
#include <stddef.h>

#include "base/secret.h"
#include "ctl/context.h"

#define ABORTED_TEXT "Aborted. Nothing was changed."

/* True if standard input is a terminal. */
bool ask_possible(void);
/* True if a person also sees the output, and has asked for neither JSON nor silence. */
bool ask_is_welcome(const Context *context);
/* Replaces a pipe by the terminal, if the output goes there. Call it after the pipe was read. */
void ask_at_terminal(void);

/* Prints the question and reads a line, also from a pipe, because scripts for qu answer that way. Only "y"
 * and "yes" in any case mean yes. */
bool ask_yes(const char *question);

/* Reads a line without echo, with the prompt on standard error. Restores the terminal even after a signal.
 * -ECANCELED: end of input; -E2BIG: more than max bytes; -ENOTTY. Free with secret_free(). */
int ask_hidden(const char *prompt, size_t max, char **ret);
/* The same, but reads further lines while the token of a new node is incomplete, up to an empty one. */
int ask_node_token(const char *prompt, size_t max, char **ret);

/* Reads a file, or standard input for "-". -EBUSY: standard input was already read; -EFBIG: more than max
 * bytes; -EBADMSG: NUL or invalid UTF-8. Caller frees. */
int read_value(Context *context, const char *path, size_t max, char **ret);
/* Prints why read_value() returned r. label: what the message calls the file. */
ExitStatus read_value_fail(int r, const char *label, size_t max);
