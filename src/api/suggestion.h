/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a target suggests for a new check: in "quctl check add TARGET", and through SuggestCheck(). */

const char *suggestion_kind(const char *target); /* NULL if it is not clear */

/* The caller frees these. Both omit a login and a query. A name also omits arguments, and has a hash in
 * place of a token. */
char *suggestion_host_and_path(const char *target);
char *suggestion_name(const char *target);
