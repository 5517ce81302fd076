/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Alert secrets that are systemd credentials. They are read just before use and never replicated. */

#include "model/alert.h"

/* Returns the names that this node can read. The caller frees the list. */
char **credentials_readable(char *const *names);

/* Copies the alert and replaces its credential, if any, with the secret. Errors never contain the secret. */
int credentials_resolve(const Alert *alert, Alert **ret, char **reterr_text);
