/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What it means if a file omits smtp_starttls. An alert that sends to another host then requires STARTTLS,
 * as one from quctl does, so that only a verified server gets its mails and its password. An alert for this
 * host does not: a local Postfix has no certificate for "localhost".
 *
 * Stored data, such as a backup, is read without this rule. There, an omitted field is false. */

#include "config/yaml-tree.h"
#include "model/document.h"

/* The alerts of the document that send to another host, and whose entries in the tree omit the field. The
 * document was decoded from the tree, and lends the alerts. The caller unrefs the array. */
GPtrArray *starttls_find_omitted(const Document *document, const Tree *tree);

/* Sets the field of such an alert. stored: the same alert in the cluster, or NULL. If that alert does not
 * verify its server, true could cut off a relay without a valid certificate, and false would not be the
 * default. The user must then choose, so this returns -EINVAL. */
int starttls_take_default(Alert *alert, const Alert *stored, Diagnostic **reterr);
