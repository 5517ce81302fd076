/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The mean response times of a report. Each node stores only the times of its own probes, and may not probe
 * a check at all. So the sums of all nodes are added, and the figure is the same whichever node is asked.
 * A node that is silent, busy or of 2.0.0 is left out, and never fails the report. */

#include "api/answer.h"
#include "archive/archive.h"
#include "transport/transport.h"

/* On the history's thread: this node's own sums for the rows of a part of GetReport(). *ret: as
 * SumsResult.sums, and frees its elements. */
[[nodiscard]] int response_means_read(HistoryDb *db, const Answer *part, GPtrArray **ret);
/* Adds the sums of the other nodes to these, sets ReportRow.mean_response, and answers with the part. */
void response_means_answer(Archive *archive, Answer *part_consumed, GPtrArray *sums_consumed, Call *call);

/* Answers METHOD_SUMS. */
void response_means_call(Archive *archive, const char *params, TransportCall *call);
