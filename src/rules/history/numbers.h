/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A set of entry numbers: a GArray of HistoryRange, ascending, with a hole between any two. */

#include "model/history.h"

GArray *numbers_new(void);
void numbers_add(GArray *numbers, HistoryRange range);

bool numbers_has(const GArray *numbers, uint64_t number);
/* The newest range of the set, cut at `last`. {0, 0}: there is none. */
HistoryRange numbers_newest(const GArray *numbers, uint64_t last);
/* The newest part of `within` that the set lacks. {0, 0}: there is none. */
HistoryRange numbers_newest_hole(const GArray *numbers, HistoryRange within);
/* Fills in first, last and earlier from the part of the set that lies in `within`. */
void numbers_describe(const GArray *numbers, HistoryRange within, HistoryStanding *standing);
