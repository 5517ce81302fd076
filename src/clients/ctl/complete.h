/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shell completion, generated from the table of verbs. The scripts in src/clients/ctl/completion/ run "quctl
 * --complete SHELL".
 *
 * QUPTIME_COMPLETE_LINE contains the command up to the cursor. It is not an argument, because it may contain
 * a secret. QUPTIME_COMPLETE_BREAKS contains bash's $COMP_WORDBREAKS.
 *
 * Each output line is one candidate. For bash, the line is the quoted replacement. For zsh and fish, it is
 * the whole argument, a tab and a description. The line "TAB files TAB BEGINNING TAB PREFIX" requests file
 * names that start with BEGINNING, each preceded by PREFIX.
 *
 * Names of checks, alerts and nodes come from a local daemon, within two seconds. Completion never prints
 * errors or control characters.
 *
 * "quctl --complete table" prints the table for the test that compares help, manual and completion. */

#include "ctl/context.h"

/* what follows --complete; NULL-terminated */
ExitStatus complete_run(char *const *argv);
