/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The clauses that only a server can break. laws.c lists them under their laws. */

#include "truth.h"

char *gap_counts_as_up(const Trial *trial);
char *late_counts_as_up(const Trial *trial);
char *silence_too_short(const Trial *trial);
char *cause_forgotten(const Trial *trial);
char *silence_unnamed(const Trial *trial);
char *silence_before_delay(const Trial *trial);
char *passing_finding_told(const Trial *trial);
