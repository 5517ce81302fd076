/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who was told what: the last deliveries, as a node remembers them. The register keeps what is owed, what
 * RECOVERED goes by and what failed; a notice that has arrived leaves it, and with it what the relay said.
 * This is the memory of that, for people alone: it is bounded (TELLINGS_MAX) and ends with the daemon. Who
 * sent tells the other nodes, so that the words survive the master that heard them. */

#include "cluster/value.h"
#include "model/notice.h"

typedef struct DeliveryReport {
        char *notice;    /* its id */
        char *event;     /* notice_event_to_string() */
        uint64_t number; /* of the transition */
        char *alert;     /* its name then */
        char *alert_id;
        char *recipient;
        char *result; /* delivery_state_to_string() */
        uint64_t attempts;
        char *answer;    /* the relay's last words, secrets removed; "": not known here */
        char *node_id;   /* who made the last attempt; "": not known here */
        usec_t created;  /* CLOCK_REALTIME of the transition, like all here */
        usec_t at;       /* of the last attempt, 0: none yet, or not known */
        usec_t retry_at; /* before which the next is not made, 0: at once, or never */
        bool kept;       /* in the register */
} DeliveryReport;
DECLARE_OBJECT(DeliveryReport, delivery_report);

/* node_id: may be NULL; copied. Consumes nothing. */
DeliveryReport *delivery_report_new_of(
                const Notice *notice, const Recipient *recipient, const char *node_id);
/* What is the same delivery: what is newer there, and what is not known here, is taken over (moved). */
void delivery_report_merge(DeliveryReport *report, DeliveryReport *other);
bool delivery_report_is_same(const DeliveryReport *a, const DeliveryReport *b);
/* whether it is about an event, and in a state, that there is: of one that another node made */
bool delivery_report_is_valid(const DeliveryReport *report);

typedef struct DeliveryHistory DeliveryHistory;

/* lifecycle */
DeliveryHistory *delivery_history_new(void);
DeliveryHistory *delivery_history_free(DeliveryHistory *history);
DEFINE_CLEANUP(DeliveryHistory, delivery_history_free);

/* Something came of an attempt, or of the notice; at: CLOCK_REALTIME. */
void delivery_history_add(DeliveryHistory *history, const Notice *notice, const Recipient *recipient,
                const char *node_id, usec_t at);
/* Another node says so; consumed. What is not sound is not taken. */
void delivery_history_receive(DeliveryHistory *history, const char *check_id, DeliveryReport *report);
/* NULL: nothing is remembered; borrowed until the next step */
const DeliveryReport *delivery_history_find(
                const DeliveryHistory *history, const char *notice_id, const char *recipient);
/* Appends copies of what is remembered about the check, oldest first. */
void delivery_history_list(const DeliveryHistory *history, const char *check_id, GPtrArray *reports);
size_t delivery_history_length(const DeliveryHistory *history);
