/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Fills a ClientError. Each function returns the code. */

#include "client/client.h"

int client_error_set(ClientError *reterr, int code, const char *format, ...) G_GNUC_PRINTF(3, 4);
/* The format has no full stop. remedy must be static. */
int client_error_set_remedy(ClientError *reterr, int code, const char *remedy, const char *format, ...)
                G_GNUC_PRINTF(4, 5);
/* name: "org.quptime1.Error.…" */
int client_error_set_from_daemon(ClientError *reterr, int code, const char *name, const char *message);
