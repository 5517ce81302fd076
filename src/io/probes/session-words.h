/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reasons for the votes of verdict/session-probe.h. */

#include "model/reason.h"
#include "verdict/session-probe.h"

typedef struct SessionWords {
        const Reason *failure; /* the last one that a session has met; NULL: the page has passed */
        unsigned status;       /* of that failure */
        const Reason *problem; /* of the login, if it was refused or has given no session; otherwise NULL */
        bool is_oauth;
} SessionWords;

/* step: one that ends the probe, other than SESSION_STEP_VOTE. The caller frees. */
[[nodiscard]] Reason *session_step_reason(SessionStep step, const SessionWords *words);
[[nodiscard]] bool session_step_fails(SessionStep step); /* otherwise the node abstains */
