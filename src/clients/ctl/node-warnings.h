/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Warnings about likely mistakes in setting up nodes. Each names the command that corrects the mistake. */

#include "ctl/context.h"

/* Looks up the host of an advertised address. node: its name, ID or address. then: the rest of the last
 * sentence, or "". */
void warn_of_unknown_host(const Context *context, const char *node, const char *address, const char *then);
/* Before a host joins: it may be meant to replace a dead node. */
void warn_of_offline_nodes(const Context *context);
/* After a host has joined as this node. */
void warn_of_predecessor(const Context *context, const char *node_name);
/* After this host has joined. Servers and jobs learn its address, but the cluster enables no socket. */
void warn_of_closed_beat_port(const Context *context);
