/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The configuration as a whole must stay small enough to be read again: as cluster.yaml, as the output of
 * "quctl config show", and as a change that a node sends to the master. */

#include "model/document.h"

/* The size of an object in the largest of these texts, estimated generously from its JSON. It is cheap. */
size_t document_size_estimate(const char *json, size_t size);

/* Both return -E2BIG if the configuration would grow beyond the limit. A configuration that is already too
 * large may shrink. The caller frees the text. */
int document_size_judge(size_t size, size_t size_before, char **reterr_text);
int document_size_validate(const Document *document, const Document *before, char **reterr_text);
