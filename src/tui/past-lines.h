/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The history of one check, as its detail view shows it. This file knows no bus. */

#include "api/history.h"
#include "display/styled-text.h"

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

void past_add_lines(const Past *past, unsigned width, bool ascii, GPtrArray *lines);
