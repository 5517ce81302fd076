/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks that get no verdict while a node or a path is down, such as those that only this node probes.
 * Its DOWN names them, because their own CANNOT PROBE is held back behind it. */

#include "cluster/value.h"
#include "model/notice.h"

/* Only those to which the alert applies. NULL if there are none, or if the item is not the DOWN of a path,
 * or of a node that is away. The caller frees the result. */
Unmonitored *unmonitored_find(const Value *value, const NoticeItem *item, const Alert *alert);
