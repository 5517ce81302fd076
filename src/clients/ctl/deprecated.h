/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The deprecated commands, options and JSON members of quctl (docs/upgrading-older.md). The daemon's side is
 * bus/deprecated.h. */

#include "config/yaml-tree.h"
#include "ctl/verbs.h"

extern const Verb verb_trust_remove;

/* ---- config check --adopt ---- */

#define DEPRECATED_ADOPT_FLAG                                                                               \
        { .name = "adopt", .type = FLAG_BOOL, .help = "Deprecated: check a file of qu; use quptime-import" }
/* Replaces a cluster.yaml of qu by what quptime-import makes of it. That program prints each repair. */
ExitStatus deprecated_adopt(char **text);

/* ---- JSON ---- */

/* These append members to an open object that already has one. */
void deprecated_append_members(GString *json, const ObjectType *type, const void *object);
void deprecated_append_status(GString *json, const NodeInfo *node);
void deprecated_append_delivery(GString *json, const char *notification_id);
void deprecated_complete_configuration(Tree *configuration);
