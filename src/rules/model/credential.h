/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A field with FIELD_CREDENTIAL may name a systemd credential (systemd.exec(5)) instead of containing the
 * secret. Each node then reads the value from its own $CREDENTIALS_DIRECTORY.
 *
 * YAML and JSON use {credential: NAME}. Structs use a string that begins with a control character, which a
 * real secret cannot contain. */

#include <stdbool.h>

#include "model/alert.h"

/* systemd's rule: printable ASCII without ':' and '/', at most CREDENTIAL_NAME_MAX_BYTES; and not dots
 * alone */
bool credential_name_is_valid(const char *name);
char *credential_mark(const char *name); /* the form used in structs; the caller frees */
/* the name, borrowed from value; NULL: the value is the secret itself, or unset */
const char *credential_of(const char *value);

char **alert_credentials(const Alert *alert); /* their names; the caller frees; NULL: none */
