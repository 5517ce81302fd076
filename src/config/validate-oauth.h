/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules for the four OAuth settings, which mail alerts and http checks share. */

#include "config/diagnostic.h"

/* NULL if the settings are valid, or all empty. The caller frees. */
Diagnostic *oauth_problem(const char *url, const char *client, const char *scope, const char *secret);
