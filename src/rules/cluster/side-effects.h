/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What else a change does: what becomes public or leaves a page, which labels, badges and windows are
 * dropped, what a window on a node covers, which alerts a tag adds or removes, which beat URLs stop working,
 * and what a pipeline will undo. It compares two values, so the way in which the change was made does not
 * matter. The sentences fit a preview as well. */

#include "cluster/value.h"

/* Adds Diagnostics. */
void side_effects_warn(const Value *before, const Value *after, GPtrArray *warnings);
/* False if side_effects_warn() finds nothing, whatever becomes of the checks. */
bool side_effects_are_possible(const Value *before);

#define PAGE_LIMIT_REMEDY "select fewer checks, or add another page"
/* The sentence about the checks that a page has no room for. The caller frees it. */
char *page_limit_text(const Page *page, size_t n_omitted);
