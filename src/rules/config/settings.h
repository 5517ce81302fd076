/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules for the settings of an alert. They come from its preset, which users never write into
 * cluster.yaml. So an alert that was read from users must be bound to its preset before it is stored. */

#include "config/preset.h"
#include "model/document.h"

enum { SETTINGS_RELOAD_PRESET = 1 << 0, SETTINGS_FROM_YAML = 1 << 1 };

/* The decoder reads a user's value for a FIELD_YIELDS as a setting. This moves it to the alert's own field,
 * unless the preset has that name. Call it before anything reads those fields. -EINVAL: a wrong value. */
int settings_take_own(Alert *alert, const Alert *before, const GPtrArray *presets, unsigned flags,
                Diagnostic **reterr);
int document_take_own(
                Document *document, const Document *before, const GPtrArray *presets, Diagnostic **reterr);

/* Stores the preset in the alert and validates the settings; SECRET_KEPT counts as valid. The preset is that
 * of `before`, else the one in `presets`, else the built-in one. Both arguments may be NULL.
 *
 * -ENOENT: the preset has no field for the setting that the diagnostic names. -EINVAL: any other error. */
int alert_bind(Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr);
/* Calls settings_take_own() and binds all alerts, also after an error. Reports the first error; reterr may
 * be NULL. */
int document_bind(Document *document, const Document *before, const GPtrArray *presets, Diagnostic **reterr);

/* "proxy" or "CA" if that differs, so that another server could pose as the same one. Otherwise NULL. */
const char *alert_route_change(const Alert *base, const Alert *edited);
/* Whether the edit may send the secrets of base to another server. */
bool settings_are_redirected(const Alert *base, const Alert *edited);
bool setting_is_stored_secret(const Setting *setting); /* neither a credential nor a placeholder */
/* Like secret_resolve(). */
int settings_resolve(Alert *alert, const Alert *base, Diagnostic **reterr);
