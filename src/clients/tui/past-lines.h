/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The history of one check, as its detail view shows it. This file knows no bus. */

#include "display/past.h"
#include "display/styled-text.h"

void past_add_lines(const Past *past, unsigned width, bool ascii, GPtrArray *lines);
