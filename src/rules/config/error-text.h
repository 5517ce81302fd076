/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Errors quote no values, except for names that were not found. A user may have typed a URL or a join token
 * instead of a name. */

/* Hides all but the scheme and host of each quoted URL, and all of a quoted join token. The caller frees the
 * result. */
char *error_text_masked(const char *text);
