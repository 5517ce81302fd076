/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The methods of org.quptime1.Manager. api/methods.h describes them; one handler checks the permission,
 * reads the arguments and calls the manager's verb. */

#include <glib.h>

#include "model/field.h"

/* The dictionaries of Join(), MakeNodeToken(), AddNodeByToken(), ApplyDocument() and PreviewChange(). */
extern const ObjectType join_options_type, node_token_options_type, new_node_options_type,
                document_options_type, change_draft_type;

/* Adds all methods and signals. The handler's userdata is the Connection. */
void add_methods(GArray *vtable);
