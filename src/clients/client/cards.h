/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's incidents, as a part of the live copy: see ClientObserver.with_cards. */

#include "client/client.h"
#include "history/cards.h"

/* Of Card: the last answer of ListIncidentCards(), which follows the checks by a moment. Borrowed until the
 * next changed(). NULL: fewer than two checks are down. */
const GPtrArray *client_cards(const Client *client);
