/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides which programs may run. */

#include <sys/types.h>

/* Looks a name or an absolute path up in the directories. Only root and `owner` may be able to change the
 * program, and any directory or symbolic link that leads to it. The caller
 * frees the path or the text. */
int program_find(char *const *directories, uid_t owner, const char *name, char **ret_path,
                char **reterr_text);
