/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A cache for the current cluster state: the ordered lists, and the pending notifications of each alert. */

#include "alerts/alerts.h"
#include "manager/manager.h"

typedef struct Snapshot Snapshot;

/* lifecycle */
Snapshot *snapshot_new(Manager *manager);
Snapshot *snapshot_free(Snapshot *snapshot);
DEFINE_CLEANUP(Snapshot, snapshot_free);
/* Call this in a turn after each commit. Otherwise the replaced records stay in memory until a client asks
 * again. */
void snapshot_drop_outdated(Snapshot *snapshot);

/* questions; borrowed until the loop turns */
const Value *snapshot_value(Snapshot *snapshot);
const GPtrArray *snapshot_list(Snapshot *snapshot, RecordKind kind); /* of Check, Alert or Peer */
Record *const *snapshot_tagged(Snapshot *snapshot, const char *tag, size_t *ret_n); /* checks, by ID */

typedef struct AlertState {
        unsigned pending; /* notifications */
        AlertFailure failure;
} AlertState;
const AlertState *snapshot_alert_state(Snapshot *snapshot, const char *alert_id);

/* alert_index_find(). The caller frees the array. */
GPtrArray *snapshot_alerts_of(Snapshot *snapshot, const Check *check);
/* hours_list_periods(), for an alert of the current cluster state. The caller frees the array. */
GPtrArray *snapshot_periods_of(Snapshot *snapshot, const Alert *alert);
