/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks of nodes in a Document, which lists only the edited ones (model/node-check.h). */

#include "config/diagnostic.h"
#include "model/document.h"

/* Gives the entries without an ID the ID of the node that they name. */
void node_entries_identify(Document *document);
int node_entries_validate(const Document *document, Diagnostic **reterr);
/* The checks of the document in their places, followed by those that it implies. The elements are borrowed
 * from the document and from `derived`, which gets the checks of nodes. */
GPtrArray *node_entries_expand(const Document *document, GPtrArray *derived);
/* For a backup of another cluster: moves entries to the peers of the same name. Drops the entries of other
 * nodes and the references to them. warnings may be NULL. */
void node_entries_adopt(Document *backup, const GPtrArray *peers, GPtrArray *warnings);
