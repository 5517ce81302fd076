/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of TryAlert(). It plans an addition or an edit, commits nothing, and sends a test
 * message through the resulting alert. Only this node knows that alert, so only this node sends.
 *
 * The node remembers the result. If a user then saves an alert with that destination through this node, the
 * change carries the result to the master, which commits both together. */

#include "node/local.h"
#include "senders/sender.h"

typedef struct AlertTrials AlertTrials;

AlertTrials *alert_trials_new(LocalNode *local, SenderContext *senders);
AlertTrials *alert_trials_free(AlertTrials *trials); /* fails the waiting calls */

/* id_or_name: "" for a new alert. fields: JSON, as for AddAlert() or EditAlert(). */
void alert_trials_try(AlertTrials *trials, const char *id_or_name, const char *fields, Call *call);
/* Sets Change.trial if the change saves an alert whose destination was tried. Accepts any change. */
void alert_trials_attach(AlertTrials *trials, Change *change);
