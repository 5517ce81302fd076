/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How all clients describe what holds notifications back. The caller frees the texts that are not const. */

#include "model/explanation.h"

/* In the client's time zone: "04:00" within the next 20 hours, else "2027-01-03 04:00". */
char *local_time_text(usec_t realtime_usec, usec_t now_realtime);
char *past_time_text(usec_t realtime_usec, usec_t now_realtime); /* likewise, within the last 20 hours */
/* "1m", "1h30m", "7s", "500ms" */
char *duration_text(usec_t usec);
/* As a pipe and --full have it: "DOWN at 03:06" */
char *hold_text(const HoldInfo *hold, usec_t now_realtime);
/* For people: "message in 44s" */
char *hold_phrase(const HoldInfo *hold, usec_t now_realtime);
/* The same for scripts, which read it in --summary: "DOWN due in 44s" */
char *hold_phrase_for_scripts(const HoldInfo *hold, usec_t now_realtime);
/* To follow a state: " (maintenance until 04:00, behind router)", or "". */
char *holds_text(const GPtrArray *holds, usec_t now_realtime);
/* People get the word in the subject of the message, "STILL DOWN". Scripts keep "REMINDER". */
const char *event_word(const char *event, bool for_people);
/* "DOWN to sms waits for a round that confirms the outage" */
char *withheld_text(const Withheld *withheld, bool for_people);
/* "sms after 10m: DOWN due at 14:15" */
char *ladder_step_text(const LadderStep *step, usec_t now_realtime);
