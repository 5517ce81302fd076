/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What users must know about a change of the configuration: the pending notifications that it drops, the
 * incidents that it leaves open, and the warnings that it causes (config/warnings.h). */

#include "cluster/value.h"
#include "config/diagnostic.h"

/* The configuration of a value, including the checks of nodes. Only its lists are filled. It borrows the
 * objects from the value. */
Document configuration_borrow(const Value *value);
void configuration_done(Document *document);

/* How many pending notifications of the alert lose a recipient if the configuration becomes `after`. */
size_t change_n_dropped(const Value *before, const Document *after, const char *alert_id);

/* Adds Diagnostics. now is CLOCK_REALTIME. */
void change_warn(const Value *before, const Document *after, usec_t now, GPtrArray *warnings);
/* The same, with the field that each concerns. If the change leaves alerts and nodes alone, it usually
 * visits only a few checks. */
void change_warn_committed(Value *before, Value *after, usec_t now, GPtrArray *warnings);
