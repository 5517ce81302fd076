/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Members of JSON and YAML that only the releases up to 1.8.0 write. The decoder reads such a member after
 * all fields of its object, and the reader puts the value where it belongs today. */

#include "wire/decoder.h"

typedef struct FormerMember FormerMember;

const FormerMember *former_member_find(const ObjectType *type, const ScanText *name); /* NULL: it is none */
/* The scanner is at the member's value. place: of the object. */
int former_member_read(const FormerMember *member, Decoder *decoder, const Place *place, void *object);
