/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A message between nodes, similar to JSON-RPC 2.0. A notification has a method and params. A call also has
 * an ID. A reply has the ID and either a result or an error. The method's handler decodes params and
 * result. */

#include "model/field.h"

typedef struct Envelope {
        char *method; /* "" in an answer */
        uint64_t id;  /* 0: notification */
        char *params; /* JSON object as text */
        char *result; /* JSON object as text */
        char *error;  /* a sentence */
} Envelope;
DECLARE_OBJECT(Envelope, envelope);
