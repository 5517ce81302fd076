/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The recent deliveries, for `quctl why`. Delivered notifications leave the cluster state, and the server's
 * answer with them. This history keeps up to DELIVERY_REPORTS_MAX events, in memory only. The master sends
 * each report to all nodes, so that it survives a failover. */

#include "cluster/value.h"
#include "model/explanation.h"
#include "model/notice.h"

/* node_id: may be NULL; copied. Consumes nothing. */
DeliveryReport *delivery_report_new_of(const Notice *notice, const NoticeItem *item,
                const Recipient *recipient, const char *node_id);
/* Moves newer or missing data from another report of the same delivery. */
void delivery_report_merge(DeliveryReport *report, DeliveryReport *other);
bool delivery_report_is_same(const DeliveryReport *a, const DeliveryReport *b);
/* Whether a report from another node has a known event and result. */
bool delivery_report_is_valid(const DeliveryReport *report);

typedef struct DeliveryHistory DeliveryHistory;

/* lifecycle */
DeliveryHistory *delivery_history_new(void);
DeliveryHistory *delivery_history_free(DeliveryHistory *history);
DEFINE_CLEANUP(DeliveryHistory, delivery_history_free);

/* Records an attempt or a final state. at: CLOCK_REALTIME. */
void delivery_history_add(DeliveryHistory *history, const Notice *notice, const Recipient *recipient,
                const char *node_id, usec_t at);
/* Consumes a report from another node. Invalid reports are ignored. */
void delivery_history_receive(DeliveryHistory *history, const char *check_id, DeliveryReport *report);
/* NULL: nothing is remembered; borrowed until the next step */
const DeliveryReport *delivery_history_find(
                const DeliveryHistory *history, const char *notice_id, const char *recipient);
/* Appends copies of the check's reports, oldest first. */
void delivery_history_list(const DeliveryHistory *history, const char *check_id, GPtrArray *reports);
