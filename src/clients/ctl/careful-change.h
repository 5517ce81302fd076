/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Changes that first show a person a grave warning, if they have one: model/warning-fields.h. */

#include "ctl/verbs.h"

ExitStatus careful_edit(Context *context, const Arguments *arguments);
ExitStatus careful_remove(Context *context, const Arguments *arguments);
