/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* If a request through a proxy gets no answer, either the proxy or the target is silent. A control request,
 * which the proxy answers by itself, tells them apart. */

#include "model/proxy.h"
#include "net/network.h"

typedef struct ProxyControl ProxyControl;

/* Sends the control request at that time (CLOCK_BOOTTIME). network and proxy are borrowed. */
ProxyControl *proxy_control_new(
                Network *network, const Proxy *proxy, usec_t begin_usec, usec_t deadline_usec);
ProxyControl *proxy_control_free(ProxyControl *control);
bool proxy_control_is_answered(const ProxyControl *control);
