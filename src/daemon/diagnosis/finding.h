/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One line of "quctl doctor". */

#include "model/info.h"
#include "node/local.h"

typedef enum Grade { GRADE_OK, GRADE_WARN, GRADE_FAIL } Grade;

/* remedy: NULL if there is nothing to do */
void finding_add(GPtrArray *findings, const char *name, Grade grade, const char *remedy, const char *format,
                ...) __attribute__((format(printf, 5, 6)));
/* Gives the last finding its remedy as data, for a client without a shell. It is copied, and may be NULL. */
void finding_offer(GPtrArray *findings, const struct Remedy *remedy);

/* Without a quorum, no finding may advise a change: see remedy_advise_change(). The first function is for
 * advice that is only a text, and the second one corrects the findings whose remedy is also data. */
const char *finding_change(const LocalNode *local, const char *advice);
void findings_postpone_changes(const LocalNode *local, GPtrArray *findings);
