/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quptimed --recover" on the only node: replaces its unusable files by what the intact ones say.
 *
 * The node gets a new key. So it cannot vote twice, even if all its files are from before it got peers. */

#include "node/remains.h"

/* The caller holds the lock, and has found that no file names another node. After a crash, call it again.
 * Afterwards, Remains.is_current says whether the states of the checks were kept. No file is lost, except
 * for the old key: Remains.passed_over names those that were not used. */
int rebuild_node(const Paths *paths, Remains *remains, char **reterr_text);
