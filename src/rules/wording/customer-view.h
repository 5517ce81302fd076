/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a customer may read of a notification. The facts are removed before the notification is stored, so
 * that templates, presets and programs lack them too.
 *
 *   stays     the check's name and target, why it has failed, the times, and the numbers of votes
 *   removed   its description, tags and alerts, the link, acknowledgements, the names of nodes, why a node
 *             cannot probe, and each command
 */

#include "cluster/value.h"
#include "model/alert.h"
#include "model/notice.h"

/* Does nothing unless the alert is a customer's. Call it last, when the notification is complete. */
void customer_view_apply(const Alert *alert, Notice *notice);

/* Of Reason: copies of those that are about the target, without their circumstances and advice. reasons
 * may be nullptr. The caller frees the list. */
[[nodiscard]] GPtrArray *customer_view_reasons(const GPtrArray *reasons);

/* A check may move to another customer during an outage, with another name and target. So if the alert no
 * longer applies to the check, or that is gone, its UNWATCHED repeats what the DOWN has said. check: the
 * present one, or nullptr */
void customer_view_hide_former_check(const Alert *alert, const Check *check, NoticeItem *item);

/* A tunnel and a proxy are the provider's means, and their addresses explain nothing to a customer:
 *
 *   connection refused, 127.0.0.1:1081                no connection to the site
 *   proxy 127.0.0.1:1081: cannot reach the server     no good answer */
void customer_view_hide_tunnels(const Value *value, const Alert *alert, Notice *notice);
