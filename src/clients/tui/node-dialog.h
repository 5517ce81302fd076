/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The dialogs that add a node and change its address. */

#include "tui/actions.h"

Dialog *node_dialog_add(ActionContext *context);
Dialog *node_dialog_edit(ActionContext *context, const PeerInfo *peer);
