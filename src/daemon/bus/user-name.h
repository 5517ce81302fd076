/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <sys/types.h>

/* The login name, or "uid 1000" if the user database does not answer at once. The caller frees it. */
char *user_name(uid_t uid);
