/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options of "alert add TYPE" and "alert edit" depend on a preset, which only the daemon may have. */

#include "config/preset.h"
#include "ctl/verbs.h"

/* The daemon's presets, or the built-in ones if it does not answer. Prints no error. The caller frees. */
GPtrArray *presets_ask(Context *context);

bool verb_depends_on_preset(const Verb *verb);
/* Replaces such a verb by one with the options of the preset; the result is never freed. names: the words
 * that named the verb. argument: its first one, or NULL. */
ExitStatus verb_specialize(Context *context, const Verb **verb, char *const *names, const char *argument);

/* Hides from the process list every option that may be a secret of a preset. */
void argv_blank_settings(char **argv);
