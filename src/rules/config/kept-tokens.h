/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* quctl generates the token of a job, so the files in Git lack it. Applying them must not revoke it. */

#include "model/document.h"

/* Gives each beat check of `edited` that omits its token the one of `base`. An empty token is not omitted.
 * The checks must have their IDs. If `current` has such a token, adds a Diagnostic to warnings, which may be
 * NULL. */
void tokens_keep_omitted(
                Document *edited, const Document *base, const Document *current, GPtrArray *warnings);
