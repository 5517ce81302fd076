/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the two ends of a beat need from the cluster state: the hosts, the pin and the key. */

#include "bus/request.h"

request_handler_t get_beat_route;
request_handler_t reply_beat_key; /* only for a caller that has ACCESS_WEB_SERVER */
