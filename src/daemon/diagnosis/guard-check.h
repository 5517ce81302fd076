/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tries out what the daemon needs of its libraries, above all the guards of net/guards.h. A library that is
 * linked differently bypasses them without a sign. Takes some milliseconds, and uses no network. */

#define GUARD_REMEDY "use the shared library of GnuTLS, and the full libcurl"

/* Returns a sentence for users for each problem, without a full stop, and NULL at the end. The caller frees
 * only the array. */
const char **guard_check(void);
