/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The columns of the three tabs: their cells, sort orders and filter texts. */

#include "tui/list.h"

typedef enum Tab { TAB_PEERS, TAB_CHECKS, TAB_ALERTS, _TAB_MAX } Tab;

#define BAR_HOURS 24 /* in the row of a check */

extern const ListModel *const tab_models[_TAB_MAX]; /* of PeerInfo, CheckInfo, AlertInfo */
