/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words for a request that fails because there is no quorum. They give the cause that this node sees: a
 * single node with a full disk must not blame other nodes. The caller frees each text. */

#include "consensus/consensus.h"

#define REFUSAL_NO_CHANGE "Nothing was changed."

/* consequence: a sentence, such as REFUSAL_NO_CHANGE. */
char *refusal_without_quorum(const Consensus *c, usec_t now, const char *consequence);
/* For a change that may have been proposed. */
char *refusal_without_confirmation(const Consensus *c, usec_t now);
