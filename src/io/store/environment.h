/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The settings of node.yaml as environment variables, for containers: QUPTIME_BIND_PORT sets bind_port.
 * An empty variable counts as unset. Errors name the variable. */

#include "model/document.h"

/* podman-compose 1.3 passes "${QUPTIME_NAME:-alpha}" of compose.yaml on as it is, unless the user has set
 * that variable. This replaces such a value by its default. Call it before any thread starts. */
void environment_fill_in_defaults(void);

const char *environment_get(const char *name); /* NULL if unset */

/* Overrides the settings. The identity and the secrets of a node stay as they are. */
int environment_apply(NodeConfig *config, char **reterr_text);

/* The cluster secret for a new node, or NULL. Free it with secret_free(). */
int environment_cluster_secret(char **ret, char **reterr_text);
