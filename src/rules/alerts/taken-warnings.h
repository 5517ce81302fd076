/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A change that adds an alert, shortens its delay or attaches it to a check can take EXPIRING and UNSTABLE
 * from another alert (alerts/precedence.h). Its user must learn of that. */

#include "model/document.h"

/* Adds a Diagnostic for each alert that loses a warning, although the change leaves that alert alone. */
void taken_warnings_report(const Document *before, const Document *after, GPtrArray *diagnostics);
