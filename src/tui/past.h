/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads the Past of one check in the background: the days, the response times, then the incidents. */

#include "tui/actions.h"
#include "tui/past-lines.h"

typedef struct PastReader PastReader;

PastReader *past_reader_new(ActionContext *context, const char *check_id); /* context: borrowed */
PastReader *past_reader_free(PastReader *reader);
DEFINE_CLEANUP(PastReader, past_reader_free);

/* Starts to read, unless a reading is in progress. Each answer causes a redraw. */
void past_reader_read(PastReader *reader, usec_t now_realtime);
const Past *past_reader_past(const PastReader *reader);
