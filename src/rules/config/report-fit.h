/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which alerts can get a report. */

#include "model/alert.h"

#define REPORT_UNFIT_TEXT "an on-call or SMS service would raise an alarm for it; use a mail or chat alert"

bool alert_takes_reports(const Alert *alert);
