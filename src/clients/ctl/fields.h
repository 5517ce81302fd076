/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options of the verbs that add and edit checks, alerts and peers, from the tables of their fields
 * (model/field.h). */

#include "ctl/options.h"
#include "model/field.h"

#define FLAG_DRY_RUN "dry-run"             /* of "check add" and "check edit" */
#define FLAG_RELOAD_PRESET "reload-preset" /* of "alert edit" */

/* kind: of a new object, "http"; NULL: for an edit. The flags are never freed. */
const Flag *flags_from_fields(const ObjectType *type, const char *kind);
