/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether an edit leaves a check at its server. */

#include "model/check.h"

/* The same host, port and server name, in any spelling. For a private host, also the same proxy. */
bool check_has_same_server(const Check *a, const Check *b);
/* False if one of them has no port. */
bool check_has_same_port(const Check *a, const Check *b);
