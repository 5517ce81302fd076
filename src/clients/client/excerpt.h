/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a frugal client reads of a large cluster: one page of QueryChecks(), with the problems first. It also
 * reads the checks that it has seen down, because their recovery moves them off that page. */

#include "api/answer.h"

#define EXCERPT_ROWS 200

typedef struct Excerpt Excerpt;

Excerpt *excerpt_new(void);
Excerpt *excerpt_free(Excerpt *excerpt);

char *excerpt_arguments(const Excerpt *excerpt); /* of the next call; the caller frees */
/* Notes the answer. Returns false if the client should read all checks instead: the cluster is small, or has
 * more troubles than a page holds. In a mass outage, following signals costs less than reading again. */
bool excerpt_suffices(Excerpt *excerpt, const Answer *answer);
