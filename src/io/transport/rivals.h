/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* While the address of a dialled connection is silent, dials the node's other addresses beside it (RFC
 * 8305). A rival that opens first takes its place, with its handler, owner and deadline. */

#include "transport/connection.h"

typedef struct Rivals Rivals;

/* *place: the enlisted connection, or NULL once it has ended. The addresses are copied, and may include its
 * own. Returns NULL if there is no other. */
Rivals *rivals_new(Connection **place, const Address *addresses, size_t n);
Rivals *rivals_free(Rivals *rivals); /* before *place gets another connection; NULL is fine */
