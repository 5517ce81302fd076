/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a token reaches in one value: alerts and pages by its tags, checks and windows by its owner. */

#include "cluster/value.h"

const ApiToken *token_named(const Value *value, const char *name); /* NULL: there is none */
/* Whether an enabled alert selects a check with these tags. */
bool tags_have_alert(const Value *value, char *const *tags);
/* Whether the token could select all that the window covers. */
bool token_sees_window(const Value *value, const ApiToken *token, const Maintenance *window);
/* Whether the API shows the token its settings. */
bool token_reads_check(const ApiToken *token, const Check *check);
bool token_reads_window(const Value *value, const ApiToken *token, const Maintenance *window);
size_t token_n_checks(const Value *value, const ApiToken *token); /* of its owner */
size_t token_n_windows(const Value *value, const ApiToken *token);
/* Of TokenInfo, sorted by name. The list is for a field of an object, which then owns it. */
GPtrArray *tokens_list(const Value *value, usec_t now);
