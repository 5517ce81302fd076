/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules for the settings of an alert. They come from its preset, which users never write into
 * cluster.yaml. So an alert that was read from users must be bound to its preset before it is stored. */

#include "config/preset.h"
#include "model/document.h"

/* Stores the preset in the alert and validates the settings; SECRET_KEPT counts as valid. The preset is that
 * of `before`, else the one in `presets`, else the built-in one. Both arguments may be NULL.
 *
 * -ENOENT: the preset has no field for the setting that the diagnostic names. -EINVAL: any other error. */
int alert_bind(Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr);
/* Binds all alerts, also after an error. Reports the first error; reterr may be NULL. */
int document_bind(Document *document, const Document *before, const GPtrArray *presets, Diagnostic **reterr);

/* Whether the edit may send the secrets of base to another server. */
bool settings_are_redirected(const Alert *base, const Alert *edited);
bool setting_is_stored_secret(const Setting *setting); /* neither a credential nor a placeholder */
/* Like secret_resolve(). */
int settings_resolve(Alert *alert, const Alert *base, Diagnostic **reterr);
