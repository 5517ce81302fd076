/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The clauses about the mailed report. laws.c lists them under their laws. */

#include "truth.h"

char *report_miscounts(const Trial *trial);
char *report_availability(const Trial *trial);
char *report_differs(const Trial *trial);
char *report_omits(const Trial *trial);
char *report_repeats(const Trial *trial);
