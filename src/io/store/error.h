/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Error messages of the daemon. */

#include <glib.h>

static inline void error_store(char *text_consumed, char **reterr_text) {
        /* The text can quote a damaged file. */
        if (reterr_text)
                *reterr_text = g_utf8_make_valid(text_consumed, -1);
        g_free(text_consumed);
}

/* Formats a message into reterr_text, which may be NULL, and evaluates to the negative errno r. */
#define FAIL(r, reterr_text, ...)                                                                           \
        ({                                                                                                  \
                int _error = (r);                                                                           \
                error_store(g_strdup_printf(__VA_ARGS__), reterr_text);                                     \
                _error;                                                                                     \
        })

/* Ends every error about a database that cannot be trusted. node/remains.h adapts it to the cluster. */
#define RESET_ADVICE RESET_REASON " Run " RESET_COMMAND "."
#define RESET_REASON "This node cannot start, because it could vote twice."
#define RESET_COMMAND "\"quptimed --reset\" and add the node again"
