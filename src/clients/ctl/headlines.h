/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells a person at a terminal if a command has altered the headline of a status page. It compares the pages
 * before and after the command, so it needs no rule about which change has which effect. A page that cannot
 * be read is left out. */

#include "ctl/context.h"

#define HEADLINE_FORMAT "The headline of page %s is now \"%s\"."

/* Call this before a change. Only the first call of a command reads the headlines. */
void headlines_remember(Context *context);
void headlines_forget(Context *context, const char *page); /* the caller names that headline itself */
void headlines_show_changed(Context *context);
/* For a stored window that has not begun: the headlines that it would cause if it began now. */
void headlines_show_planned(Context *context, const char *window);
