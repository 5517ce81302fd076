/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A node that has fallen behind gets the whole cluster state in one message. So the state must fit
 * FRAME_MAX_TRUSTED even if all checks are down and all alerts fail. */

#include "model/document.h"

/* The pending notifications in such a message: NOTICES_MAX_BYTES, quoted. */
#define OUTAGE_NOTICES_BYTES (19 * 1024 * 1024)

/* The label that each check of a full shared incident keeps, if their tags differ: alerts/kept-tags.h. */
#define OUTAGE_JOINED_TAGS_BYTES ((size_t) 256)

/* The size of that message, for probe details of a usual length. */
size_t outage_size(const Document *document);

/* -E2BIG: the configuration has more pairs of a check and an alert than PAIRS_ADVISED_MAX and than `before`,
 * and the message would be too large. The caller frees the text. */
int outage_size_validate(const Document *document, const Document *before, char **reterr_text);
