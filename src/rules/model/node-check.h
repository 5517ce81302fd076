/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The built-in check of a node. It has the ID of its node, and all but a few fields are derived from the
 * node. A Document lists it only if a user has edited one of those few. */

#include "model/document.h"
#include "model/info.h"

#define NODE_CHECK_PREFIX "node:" /* of its name, while another check has the name of the node */
#define NODE_CHECK_FIXED_TEXT                                                                               \
        "cannot be set for the check of a node; you can set alerts, tags, dependencies and disabled"

/* others: all checks, to avoid their names. edits: supplies the editable fields; may be NULL. */
Check *node_check_new(const Peer *peer, const GPtrArray *others, const Check *edits);
/* The form in a Document, or NULL if it is not edited. */
Check *node_check_entry(const Check *check);

bool node_check_may_edit(const Field *field);
/* The first field that differs although users cannot edit it, or NULL. */
const Field *node_check_fixed_difference(const Check *a, const Check *b);
/* The peer whose check has this ID or name, or NULL. */
const Peer *node_check_peer(const GPtrArray *peers, const char *id_or_name);
/* Lists omit the check of a node while it is up, unedited and not in maintenance. */
bool node_check_is_hidden(const CheckInfo *info);
