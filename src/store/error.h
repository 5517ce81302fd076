/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Error messages of the daemon. */

/* Ends every error about a database that cannot be trusted. */
#define RESET_ADVICE                                                                                        \
        "This node cannot start, because it could vote twice. Run \"quptimed --reset\" and add the node "   \
        "again."
