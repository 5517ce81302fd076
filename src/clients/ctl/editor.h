/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs the user's editor on a file (0600) in a private directory (0700), so that swap files are removed too.
 * Terminating signals are blocked until editor_close(), so that the cleanup always runs. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct Editor Editor;

/* name: the file name, for syntax highlighting. -errno: cannot create the directory. */
int editor_open(const char *name, Editor **ret);
/* keep: the file stays where it is */
Editor *editor_close(Editor *editor, bool keep);
static inline Editor *editor_discard(Editor *editor) {
        return editor_close(editor, /* keep= */ false);
}
DEFINE_CLEANUP(Editor, editor_discard);

const char *editor_path(const Editor *editor);
int editor_write(Editor *editor, const char *text);
/* Like read_value() in ctl/ask.h. Free with secret_free(). */
int editor_read(Editor *editor, size_t max, char **ret);

/* Runs the editor and waits. ret_program: its name, borrowed, also set on failure. -ENOENT: not found; -EIO:
 * the editor failed; -EINTR: quctl received a terminating signal. */
int editor_run(Editor *editor, const char **ret_program);

/* Prints the question and returns the first letter of the answer. -ECANCELED: end of input; -EINTR:
 * terminating signal. */
int editor_ask(Editor *editor, const char *question, char *ret);
