/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "alert edit" and "alert remove" first show a person which incidents the alert could no longer end. */

#include "ctl/verbs.h"

ExitStatus alert_change_edit(Context *context, const Arguments *arguments);
ExitStatus alert_change_remove(Context *context, const Arguments *arguments);
