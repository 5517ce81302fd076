/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Format 0 has the mark (store/mark.h) in the configuration directory. */

#include "api/paths.h"
#include "store/store.h"

char *former_mark_path(const Paths *paths); /* the caller frees */

/* Verifies the database by that mark, if it exists. The mark counts until today's mark is durable. */
int former_mark_move(const Paths *paths, const Durable *durable, char **reterr_text);
