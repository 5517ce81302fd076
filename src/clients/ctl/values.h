/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads option values from files, prompts for secrets, and reports missing options. An inline value takes
 * precedence over a file. */

#include "ctl/verbs.h"

ExitStatus values_complete(Context *context, const Verb *verb, Arguments *arguments);
