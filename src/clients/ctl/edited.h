/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Says what an edit has replaced. People get a line for each field, below the confirmation:
 *
 *   Updated alert ops.
 *     smtp_to: [ann@example.com] -> [bob@example.com]
 *
 * The output of a script stays as it is, so a lost recipient or condition is a warning there. */

#include "ctl/context.h"

/* Call it after the verb has succeeded. It does nothing unless that verb is an edit. */
void edited_show(Context *context);
