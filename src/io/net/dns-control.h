/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the control questions that verdict/lookup.h judges. Unlike a DnsQuery, each goes to all servers
 * at once.
 *
 * A lookup that succeeds in time causes none, except for two questions that survey the servers. Any other
 * lookup causes at most _LOOKUP_QUESTION_MAX questions to each server, each sent at most six times. */

#include "base/usec.h"
#include "net/dns-memory.h"
#include "net/dns-query.h"
#include "verdict/lookup.h"

/* DnsControls has what is known about the servers of one client. DnsControl accompanies one lookup. */
typedef struct DnsControls DnsControls;
typedef struct DnsControl DnsControl;

DnsControls *dns_controls_new(const DnsClient *client, DnsMemory *memory); /* borrowed; memory may be NULL */
DnsControls *dns_controls_free(DnsControls *controls); /* after all its DnsControl objects */
/* One of the servers has sent this reply to a probe. */
void dns_controls_note(DnsControls *controls, const DnsMessage *message);
/* A target on the internet has answered a probe. */
void dns_controls_note_online(DnsControls *controls);
/* Learns whether the servers reach the internet, unless that is known. A lookup does this by itself. */
void dns_controls_survey(DnsControls *controls);
/* The result of a test of the uplink that has ended after since_usec. LOOKUP_BLAME_RESOLVER: it is dead.
 * LOOKUP_BLAME_OPEN: a test runs now, so ask again; with is_final, its replies so far decide instead.
 * All callers share one test, because a flood of questions would make a working resolver fail. */
LookupBlame dns_controls_test_uplink(DnsControls *controls, usec_t since_usec, bool is_final);

/* The function may free the control. */
typedef void (*dns_control_done_t)(void *userdata, LookupBlame blame);

/* Call it when the lookup begins. The questions are sent after patience_usec, unless it has ended. */
DnsControl *dns_control_new(DnsControls *controls, const char *name, unsigned type, usec_t patience_usec);
DnsControl *dns_control_free(DnsControl *control); /* NULL is fine */

/* The query has found the name. If a later server had it, its denial will count while the first is dead. */
void dns_control_note_found(DnsControl *control, const DnsQuery *query);
bool dns_control_misses_first_server(const DnsControl *control);
/* The name was denied. Sends the questions for that, while the lookup may continue. */
void dns_control_note_denial(DnsControl *control);
/* The lookup has ended badly. done is called once, within seconds, and never from within. */
void dns_control_judge(DnsControl *control, LookupSymptom symptom, dns_control_done_t done, void *userdata);
/* The blame by the replies so far. A lookup that has not ended counts as failed, unless it was denied. */
LookupBlame dns_control_expire(const DnsControl *control);
/* The time since the lookup began, or 0 if the first server has shown that it is faster. */
usec_t dns_control_own_delay(const DnsControl *control);
