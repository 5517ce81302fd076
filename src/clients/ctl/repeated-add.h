/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Users correct a mistake by repeating the command that added the object. The error then names the edit that
 * has the same effect:
 *
 *   quctl alert add smtp ops --default --smtp-host mail.example.com --smtp-port 465 …
 *   error: There is already an alert named "ops". To change it, run:
 *       quctl alert edit ops --smtp-port 465
 */

#include "ctl/context.h"

/* For the error Exists. Does nothing unless the verb adds an object. */
void repeated_add_advise(Context *context, ClientError *error);
/* Before a prompt: fails if the verb adds an object whose name is taken. */
ExitStatus repeated_add_refuse(Context *context);
