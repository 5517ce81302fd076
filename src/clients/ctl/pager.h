/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The pager, chosen and configured as in systemd's tools. */

#include "ctl/context.h"

/* Redirects standard output to the pager, if one is wanted. Print errors first, because the pager takes over
 * the terminal. Further calls do nothing. */
void pager_open(Context *context);
/* Waits until the pager exits. Returns true if there was a pager; write errors are then expected. */
bool pager_close(Context *context);
