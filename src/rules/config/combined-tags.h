/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The entries such as "shop+prod" by which a configuration selects its checks: model/tags.h. */

#include "model/document.h"

/* Adds those of the document that select one of its enabled checks to a set, which borrows them. */
void combined_tags_collect_used(GHashTable *set, const Document *document);
