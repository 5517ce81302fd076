/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Imports a cluster.yaml of qu, which validated almost nothing. Invalid values are corrected, each with a
 * warning. Checks and alerts that could never work are skipped. */

#include "config/diagnostic.h"
#include "config/merge.h"
#include "model/document.h"

/* The result passes document_validate(). Returns -EBADMSG if the text cannot be parsed or exceeds a
 * limit. presets: as for alert_bind(). */
int document_adopt_text(const char *text, size_t size, const GPtrArray *presets, object_id_t next_id,
                void *userdata, Document **ret, GPtrArray *warnings, Diagnostic **reterr);
