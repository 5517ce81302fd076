/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads systemd credentials from $CREDENTIALS_DIRECTORY (systemd.exec(5)). Nothing is cached. */

#include "base/secret.h"

/* directory may be NULL. One trailing newline is removed. Free *ret with secret_free(). Errors never contain
 * the value. -ENOENT: missing. -EFBIG: over SECRET_FIELD_MAX_BYTES. -EBADMSG: not one line of UTF-8. */
int credential_read(const char *directory, const char *name, char **ret, char **reterr_text);
/* The same for a value that may contain these control characters. */
int credential_read_lines(const char *directory, const char *name, const char *controls, char **ret,
                char **reterr_text);
