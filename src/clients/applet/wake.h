/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports that this computer has woken from sleep, or that its network has changed. */

#include <stdbool.h>

typedef enum Network {
        NETWORK_ONLINE,
        NETWORK_NO_ROUTE, /* there is no default route */
        NETWORK_PORTAL    /* it waits for a login in the browser, as in a hotel */
} Network;

typedef struct Wake Wake;
typedef void (*wake_t)(void *userdata, bool has_slept);

Wake *wake_new(wake_t woken, void *userdata);
Wake *wake_free(Wake *wake);

Network wake_network(void);
