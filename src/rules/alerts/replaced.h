/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The outage of a node that is being replaced. It stays open without a check, and ends with RECOVERED when
 * the new node has joined. If the invitation expires first, it ends with UNWATCHED. */

#include "alerts/holds.h"

/* Must follow incidents_on_change(), which closes the outage of every removed check. */
void replaced_on_change(const Value *before, const Value *after, const Transition *by, Delta *delta);
void replaced_update(Holds *holds, const Transition *by, Delta *delta);
