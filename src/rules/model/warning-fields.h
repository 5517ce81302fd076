/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The field of the warning about the incidents that an alert can no longer end. Clients ask the user before
 * they make a change with this warning. cockpit/forms/effects.js has the same word. */
#define WARNING_FIELD_INCIDENTS "incidents"
