/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The destination of an alert is the fields that decide whether a message arrives, and where: the server,
 * the login, the recipients, the command and the settings of a preset. The result of a test stays true while
 * these fields stay the same, whatever the name, the delay or the texts are. */

#include "model/alert.h"

/* field: of alert_type, or of the type of a PresetTable. */
bool alert_field_is_destination(const Field *field);
bool alert_same_destination(const Alert *a, const Alert *b);
