/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a node that joins another cluster asks of the manager. */

#include "node/interface.h"
#include "store/store.h"

typedef struct Lifecycle {
        /* The work of "quctl init". -EINVAL: an option is invalid. */
        int (*initialize)(void *userdata, const InitOptions *options, char **reterr_text);
        /* Stop and start the core, and all parts that depend on the cluster state. store is consumed. */
        void (*stop_parts)(void *userdata);
        int (*start_parts)(void *userdata, Store *store, const Durable *durable, char **reterr_text);
        /* "quctl join" was answered, and its Invitee must be freed. undo: reset the node. */
        void (*join_ended)(void *userdata, bool undo);
        void *userdata;
} Lifecycle;
