/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads and writes node.yaml, trust.yaml and keys/. These files are never replicated. All but the public key
 * and the certificate have mode 0600.
 *
 * Loading fails with a message and -ENOENT (missing), -EBADMSG (invalid) or -EACCES (unreadable, or
 * accessible to other users). Saving creates the directories. */

#include "api/paths.h"
#include "base/secret.h"
#include "model/document.h"

#define FILE_NEXT_KEY DIR_KEYS "/next.pem" /* exists during keys_replace() */

int node_load(const Paths *paths, NodeConfig **ret, char **reterr_text);
int node_save(const Paths *paths, const NodeConfig *node);

int trust_load(const Paths *paths, TrustFile **ret, char **reterr_text); /* no file: an empty one */
int trust_save(const Paths *paths, const TrustFile *trust);

/* PEM texts; the caller frees, the private key with secret_free() */
int keys_load(const Paths *paths, char **ret_private_pem, char **ret_cert_pem, char **reterr_text);
int keys_save(const Paths *paths, const char *private_pem, const char *public_pem, const char *cert_pem);
/* Like keys_save(), but atomic. -ENOTRECOVERABLE: the disk may have either key. */
int keys_replace(const Paths *paths, const char *private_pem, const char *public_pem, const char *cert_pem);
