/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A pipeline and an operator may both write one check. Each field belongs to one of them:
 *
 *   fields                                a PUT of a token
 *   those with FIELD_TOKEN                replaces them
 *   secrets that probes send, and logins  drops them, or the token could send them to another server
 *   all others, such as alerts and nodes  keeps them
 *
 * Two fields of the token have an exception. A job keeps its token unless the PUT has one, because its URL
 * would stop working. And only an operator enables what an operator has disabled.
 *
 * A token reads the keys in the target, and the headers, only while they are those that a token of the owner
 * has sent. */

#include "cluster/value.h"

/* Completes the check of a PUT from the stored one. */
void owned_fields_keep(Check *put, const Check *stored);
/* The field of an operator that forbids the new target of this PUT, or NULL. For example, an operator's
 * DELETE must not go to a URL of the token's choice. */
[[nodiscard]] const Field *owned_fields_pin_target(const Check *put, const Check *stored);
/* Sets who has written what, after a change that is not the PUT of a token. old may be NULL. */
void owned_fields_follow_user(Check *check, const Check *old);

/* Adds a Diagnostic with WARNING_FIELD_OVERWRITTEN if the next PUT of a token will undo a difference. */
void owned_fields_warn(const Value *before, const Value *after, GPtrArray *warnings);
