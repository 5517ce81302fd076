/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quctl config apply --replace": a document that lists all checks, alerts and windows by name. */

#include "model/document-list.h"

/* Turns such a document into an edit of `current`. Objects get the ID of their namesake of the same type, or
 * a new one. Peers, omitted settings and omitted one-off windows come from `current`. Listed objects keep
 * their index. */
void replace_complete(Document *wanted, const Document *current, object_id_t next_id, void *userdata);
/* After validation: writes the checks of nodes as the cluster would, so that they do not differ forever. */
void replace_normalize(Document *wanted);
/* Whether this top-level field is a setting of the cluster. */
bool replace_is_setting(const Field *field);
