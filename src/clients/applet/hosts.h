/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A list of hosts, as the user types it: "ann@alpha, ann@bravo:2222". */

#include <stdbool.h>

#define HOSTS_MAX 16

/* NULL: the list is empty or too long, or a host is invalid. The caller frees it with g_strfreev(). */
char **hosts_split(const char *text);
bool hosts_are_valid(const char *text); /* also if the text is empty, which means this computer */
