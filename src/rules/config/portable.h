/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The configuration as a start for "quctl config apply --replace": only what a user would write. */

#include "model/document.h"

/* YAML without IDs, versions, peers and one-off windows. References are names. The caller frees it. */
char *portable_text(const Document *document);
