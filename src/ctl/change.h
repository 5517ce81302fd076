/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The shared implementation of the verbs that change checks and alerts. The Verb provides the method and the
 * options. */

#include "ctl/verbs.h"

ExitStatus change_add(Context *context, const Arguments *arguments);
ExitStatus change_edit(Context *context, const Arguments *arguments);
/* a method whose one argument is the object */
ExitStatus change_simply(Context *context, const Arguments *arguments);

/* Calls the verb's method. The JSON ends inside a dictionary, to which the given options are added. */
ExitStatus change_call(Context *context, GString *json_consumed, const Arguments *arguments, Answer **ret);
