/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Secrets are write-only. Readers get a placeholder, and writing the placeholder back keeps the value. The
 * placeholder is `{kept: true}` for secret fields, and `***` for the login and the keys in a URL. The name
 * of a credential is not secret. */

#include <stdbool.h>

#include "config/diagnostic.h"
#include "model/alert.h"
#include "model/document.h"

bool secret_is_mark(const char *value);
/* Replaces every secret by its placeholder, recursively. */
void secret_mask(const ObjectType *type, void *object);
/* The same, but the keys in URLs stay: base/url-mask.h. */
void secret_mask_without_keys(const ObjectType *type, void *object);
/* The field in which "***" stands for a key, or NULL. */
const Field *secret_masked_key(const ObjectType *type, const void *object);

/* Replaces placeholders by the secrets from base, which may be NULL. Returns -ENOKEY and the field if base
 * has no value, or if the secret would be sent to a different destination. */
int secret_resolve(const ObjectType *type, void *object, const void *base, const Field **reterr_field);
/* The same for each object, whose base has the same id, with a diagnostic. */
int document_resolve_secrets(Document *document, const Document *base, Diagnostic **reterr);
/* A secret of `current` that the editor did not have, and that `merged` sends to another server. NULL:
 * none. */
const Field *secret_redirected_by_merge(const Check *current, const Check *edited, const Check *merged);
const Field *secret_of_mail_redirected_by_merge(
                const Alert *current, const Alert *edited, const Alert *merged);
/* Replaces placeholders by valid values, so that a client can validate the rest of the check. */
void secret_assume_kept(Check *check);
void secret_assume_kept_in_alert(Alert *alert);
const char *secret_nothing_kept(const Field *field); /* the sentence for -ENOKEY; static */
Diagnostic *secret_nothing_kept_in(const Field *field, const char *path); /* the same, at this path */
