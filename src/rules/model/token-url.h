/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The gate of oauth_url, in checks and alerts. An older node rejects a configuration in which that URL has
 * no TLS. */

#include <glib.h>
#include <stdbool.h>
#include <string.h>

#include "model/level.h"

#define PLAIN_TOKEN_URL_GATE(function)                                                                      \
        { LEVEL_SEVENTH_RELEASE, "A token URL can use http://", .applies = (function) }

/* before: may be NULL */
static inline bool token_url_becomes_plain(const char *url, const char *before) {
        return g_ascii_strncasecmp(url, "http:", strlen("http:")) == 0 && g_strcmp0(url, before) != 0;
}
