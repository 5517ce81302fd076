/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Carries out CORE_DIAL: tests whether a node answers at an address. */

#include "node/local.h"

void address_test_start(LocalNode *local, DialEffect dial_consumed);
