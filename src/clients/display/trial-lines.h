/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Formats a Trial for quctl and the dashboard. */

#include "api/trial.h"
#include "display/table.h"

/* Appends its sentence, and a row for each node. */
void trial_add_lines(const Trial *trial, const TableStyle *style, usec_t now_realtime, GPtrArray *lines);
