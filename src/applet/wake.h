/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports that this computer has woken from sleep, or that its network has changed. */

#include <stdbool.h>

typedef struct Wake Wake;
typedef void (*wake_t)(void *userdata, bool has_slept);

Wake *wake_new(wake_t woken, void *userdata);
Wake *wake_free(Wake *wake);

bool wake_has_network(void); /* there is a default route */
