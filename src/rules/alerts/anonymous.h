/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Alerts with tags may belong to different customers. Such an alert still reports that another one fails,
 * because it may be the last way to reach a person. But it learns neither that alert's name nor its
 * error. */

#include "cluster/value.h"
#include "model/notice.h"

/* Whether it selects its checks by tags, and is no default alert. */
[[nodiscard]] bool alert_is_for_tags(const Alert *alert);

/* Makes an item about a failing alert anonymous, if this reader must not learn more. The item keeps that
 * alert's ID, which orders the messages. wording/message.c hides it. */
void anonymous_apply(const Value *value, const Alert *reader, NoticeItem *item);
