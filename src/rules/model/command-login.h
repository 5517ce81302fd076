/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The user and password of a URL in a command. quptime does not parse such a URL, so its password may
 * contain any character. If a URL is ambiguous, too much is hidden rather than too little. */

/* The command with each login as "***". The caller frees the result. */
char *command_masked(const char *command);
/* The same, and the keys in its URLs are masked too: base/url-mask.h. */
char *command_shown(const char *command);

/* Hides the passwords in what the command printed: also if they are percent-decoded or encoded, split or cut
 * off. A login without a password is a token, and is hidden too. The output need not be UTF-8. Replaces
 * *text, which may be NULL. */
void command_mask_output(const char *command, char **text);
