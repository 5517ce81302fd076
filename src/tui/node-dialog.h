/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The dialogs of nodes: inviting one, after a look at its fingerprint, and telling where one has moved
 * to. */

#include "tui/actions.h"

Dialog *node_dialog_add(ActionContext *context);
Dialog *node_dialog_edit(ActionContext *context, const PeerInfo *peer);
