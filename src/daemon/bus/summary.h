/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's own list of problems. It is made of the rows that clients get, so both agree. */

#include "bus/bus.h"
#include "problems/overview.h"

ClusterReading summary_begin_reading(Bus *bus); /* with what overview_builder_add() needs */
/* show_check_holds(), except that a window on all checks adds no healthy node to the counts. */
void summary_show_holds(Bus *bus, const ClusterReading *reading, const Check *check, CheckInfo *row);
/* Copies only the parts of the check that its problems need. */
void summary_add_check(Bus *bus, OverviewBuilder *builder, const Check *check);
Overview *summary_finish(Bus *bus, OverviewBuilder *builder); /* the caller frees */

/* The findings of the daemon's tests, and the problems that no test finds. The caller frees the list. */
GPtrArray *summary_complete_findings(Bus *bus, const GPtrArray *tested);
