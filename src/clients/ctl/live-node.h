/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "ctl/verbs.h"

/* Before the node in the first argument is removed, if it is live: warns if an offline node may need it, and
 * asks in a terminal. The verb must have the option --yes. */
ExitStatus live_node_confirm(Context *context, const Arguments *arguments);
