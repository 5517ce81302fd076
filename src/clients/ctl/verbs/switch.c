/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Enable and disable an alert. These idempotent methods have their own polkit action, org.quptime1.pause, so
 * that more users can be allowed to call them. */

#include "ctl/change.h"

const Verb verb_alert_enable = {
        .name = "alert enable",
        .args = "ID|NAME",
        .help = "Enable an alert",
        .listed_by = "ListAlerts",
        .method = "EnableAlert",
        .done = "enabled",
        .run = change_simply,
};

const Verb verb_alert_disable = {
        .name = "alert disable",
        .args = "ID|NAME",
        .help = "Disable an alert",
        .listed_by = "ListAlerts",
        .method = "DisableAlert",
        .done = "disabled",
        .run = change_simply,
};
