/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options of the verbs that add and edit checks, alerts and peers, from the tables of their fields
 * (model/field.h). */

#include "ctl/options.h"
#include "model/field.h"

#define FLAG_DRY_RUN "dry-run"             /* of "check add", "check edit" and the next two */
#define FLAG_YES "yes"                     /* of "check edit", "alert edit" and "alert remove" */

#define ALERT_CHANGE_FLAGS \
        { .name = FLAG_YES, .letter = 'y', .type = FLAG_BOOL, \
                .help = "Do not ask if incidents would stay open" }, \
        { .name = FLAG_DRY_RUN, .type = FLAG_BOOL, .help = "Only show what else the change affects" }

#define FLAG_RELOAD_PRESET "reload-preset" /* of "alert edit" */

/* kind: of a new object, "http"; NULL: for an edit. The flags are never freed. */
const Flag *flags_from_fields(const ObjectType *type, const char *kind);
