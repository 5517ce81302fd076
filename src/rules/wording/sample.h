/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sample notifications, for testing alerts and previewing templates. */

#include "wording/template-variables.h"

/* A transition of the kind's example check, seen by three nodes. */
Transition *sample_transition(CheckKind kind, NoticeEvent event, const char *node_id, usec_t when);
/* A typical probe detail for such a transition. The caller frees it. */
char *sample_detail(CheckKind kind, NoticeEvent event);
/* id: of the notification, copied */
Notice *sample_notice(Transition *transition_consumed, NoticeEvent event, const char *id);

/* Like sample_notice() of sample_transition(), with typical times and names for the event. */
Notice *sample_event(CheckKind kind, NoticeEvent event, const char *node_id, usec_t when);
MessageContext *sample_context(void); /* the variables of a DOWN */

/* Reads a JSON object of template variables: "Check", "From", "Verb", "Snapshot" and so on. Missing ones
 * stay empty, and unknown ones are ignored. "Gathered" is a list of such objects. Interval and Timeout are
 * texts ("30s"). `event` overrides the object's event unless it is negative. -EBADMSG: malformed. */
int sample_notice_from_json(const char *text, size_t n, int event, Notice **ret, char **reterr_text);
