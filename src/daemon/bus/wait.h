/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* WaitForChecks(): the limits of a call. core/waits.c does the waiting. */

#include "bus/request.h"

request_handler_t wait_for_checks;
