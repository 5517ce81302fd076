/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds what only a newer version of quptime understands: see docs/development/compatibility.md. */

#include "config/diagnostic.h"
#include "model/document.h"
#include "model/notice.h"

/* These return the first such part, as in `field "proxy"` or `type "grpc"`, or NULL. The caller frees. */
char *newer_part(const ObjectType *type, const void *object);
char *newer_part_for_sending(const Alert *alert, const Notice *notice); /* notice may be NULL */
bool newer_is_alert_kind(const Alert *alert);
/* Why this node abstains or does not send. Consumes the part; NULL gives NULL. */
char *newer_reason(char *part);

/* This version cannot validate such parts. So an edit may keep, copy or remove those of base and current,
 * and everything else is a typing mistake. Returns the first, or NULL. */
Diagnostic *newer_find_mistake(const Document *edited, const Document *base, const Document *current);

/* Adds a Diagnostic for each alert that gets a setting which the older node does not know. node: its name;
 * NULL: there is none. */
void newer_warn_of_older_node(
                const Document *document, const Document *before, const char *node, GPtrArray *warnings);
