/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* everyday-outputs.c: reads a node's page, history and report for the judge. */

#include "../unit/core/archives.h"
#include "judge.h"

/* Returns whether any check is degraded. */
bool outputs_read_present(const Host *host, const Day *day, Evidence *evidence, int t);
void outputs_read_past(const Host *host, usec_t began, Evidence *evidence); /* began: second 0 */
void outputs_read_history(const Host *host, Evidence *evidence);
void outputs_read_forecasts(const Host *host, Watched what, usec_t began, int t, GArray *forecasts);
char *outputs_read_report(const Host *host);
Totals outputs_read_totals(const Host *host, Watched what); /* not read, if there is no such check */
