/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Texts about the history. The caller frees them. */

#include "api/history.h"
#include "client/client.h"

#define HISTORY_INCOMPLETE_TEXT                                                                             \
        "This node lacks a part of the history, which counts as not observed. Run \"quctl doctor\" "        \
        "for the remedy."

char *text_seconds(uint64_t seconds);                  /* exact: "0s", "2m5s", "3d4h" */
char *text_time_down(uint64_t seconds, bool at_least); /* ">=3m4s" */
char *text_percent(const char *figure);                /* "99.950%", or "-" if it is empty */
char *text_response_time(usec_t usec);                 /* "0.4ms", "12ms", "1.25s" */
/* "availability 99.950%, observed 99.990%". The one figure means little without the other. The time
 * unstable follows, if there is any. */
char *text_figures(const ReportRow *row);
/* "mean 12ms, min 9.1ms, max 1.25s" of all ResponseTime; NULL if they have no probe. */
char *text_response_times(const GPtrArray *times);
/* "2026-11-03 04:00:05" for the format "%F %T" */
char *text_in_zone(usec_t realtime_usec, GTimeZone *zone, const char *format);

/* Why a method of the history failed, as a sentence. */
char *history_error_text(const ClientError *error);

/* False if the check has been down again since. */
bool incident_is_withdrawn(const IncidentRow *row);
/* The end of an incident: "ongoing", or a time, with its date unless that is the date of the start. */
char *incident_end_text(const IncidentRow *row, GTimeZone *zone);
/* The causes of an outage, or how long the check was unstable or not observed. until: the end of recorded
 * time. */
char *incident_cause_text(const IncidentRow *row, usec_t until);
char *incident_released_cause_text(const IncidentRow *row, usec_t until); /* as scripts know it */
/* "4m2s", or ">=4m2s" for a lower bound */
char *incident_down_text(const IncidentRow *row);
