/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "ctl/verbs.h"

/* In a terminal, asks before the node in the first argument is removed, if that node is live. The verb must
 * have the option --yes. */
ExitStatus live_node_confirm(Context *context, const Arguments *arguments);
