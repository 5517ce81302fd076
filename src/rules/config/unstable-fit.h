/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* UNSTABLE has the class "expiring", which a user's template or preset may take for the end of a
 * certificate. Such an alert is passed over for UNSTABLE, unless no other alert would get it. */

#include "config/yaml-tree.h"
#include "model/alert.h"

typedef enum UnstableFit {
        UNSTABLE_FITS,
        UNSTABLE_MISREAD_BY_SUBJECT, /* template_may_misread_unstable() */
        UNSTABLE_MISREAD_BY_BODY,
        UNSTABLE_LACKS_BLOCK, /* its preset has a request for "expiring", but none for "unstable" */
        UNSTABLE_DECLINED     /* its preset sends no UNSTABLE at all */
} UnstableFit;

/* It parses only a user's own preset that contains the name of one of these two events. */
UnstableFit alert_unstable_fit(const Alert *alert);

/* A comment is enough to name it. The text may be NULL in both. */
bool template_names_unstable(const char *text);
/* It tells events apart by .Event, but does not name UNSTABLE. */
bool template_may_misread_unstable(const char *text);
/* It may, and its result for UNSTABLE is a sentence about a certificate: "{{else}}The certificate ends". */
bool template_has_misread_unstable(const char *text, const char *result);
bool text_mentions_certificate(const char *text); /* a guess */

/* What UNSTABLE changes in the request of a preset: NULL, a mapping, or the scalar "none". */
const Tree *preset_unstable_block(const Tree *preset);
