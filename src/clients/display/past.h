/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads the Past of one check in the background: the days, the response times, then the incidents. */

#include "client/client.h"
#include "display/table.h"

#define PAST_DAYS 90
#define PAST_RESPONSE_HOURS (7 * 24)
#define PAST_INCIDENTS_MAX 10

/* A pointer is NULL until its answer arrives. */
typedef struct Past {
        GTimeZone *zone;
        ReportRow *report; /* with days */
        ReportRange range;
        GPtrArray *response_times; /* of ResponseTime, by the hour */
        usec_t response_from;
        GPtrArray *incidents; /* of IncidentRow: the newest ones, newest first */
        uint64_t n_incidents; /* including the older ones */
        char *problem;        /* why the missing answers will not arrive */
} Past;

typedef struct PastReader PastReader;

/* client: borrowed. redraw is called for each answer, before the Past shows it. */
PastReader *past_reader_new(
                Client *client, const char *check_id, void (*redraw)(void *userdata), void *userdata);
PastReader *past_reader_free(PastReader *reader);
DEFINE_CLEANUP(PastReader, past_reader_free);

/* Starts to read, unless a reading is in progress. */
void past_reader_read(PastReader *reader, usec_t now_realtime);
const Past *past_reader_past(const PastReader *reader);

/* Selects the last PAST_DAYS local days. */
void past_filter_days(HistoryFilter *filter, usec_t now_realtime);

/* Appends the table of past->incidents. */
void past_add_incidents(const Past *past, const TableStyle *style, GPtrArray *lines);
