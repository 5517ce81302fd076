/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The C library loads a module for most character sets. A host may lack those modules. */

#include <stdbool.h>

/* The self-contained archive has them in the folder "converters" beside its C library. This sets
 * $GCONV_PATH, so call it before the first thread, and only in a process that passes its environment to no
 * program. */
void converters_use_bundled(void);

/* A character set of the web that this host cannot convert, or NULL. */
const char *converters_find_missing(void);

/* After iconv has rejected the name: whether this host is the cause, and not an invented name. */
bool converter_is_missing(const char *name);
