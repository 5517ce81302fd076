/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The clauses about a target that fails some of its requests. laws.c lists them under their laws. */

#include "truth.h"

char *period_too_long(const Trial *trial);
char *period_not_shown(const Trial *trial);
char *period_too_short(const Trial *trial);
char *period_differs(const Trial *trial);
char *outage_hidden(const Trial *trial);
char *down_is_old(const Trial *trial);
char *hang_vanishes(const Trial *trial);
char *loud_warning(const Trial *trial);
char *frequent_warnings(const Trial *trial);
char *page_flickers(const Trial *trial);
char *still_degraded(const Trial *trial);
char *stable_missing(const Trial *trial);

/* Their measures. */
int time_up_since_down(const Trial *trial);
int count_page_changes(const Trial *trial);
