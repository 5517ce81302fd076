/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Remembers how the last login of a check has ended, if that was a failure or an abstention.
 *
 * After five failed logins in five minutes, Supavisor blocks further ones for 30 s. Its answer is the same
 * whether the account is missing or the database is dead, and the probes alone can cause it. So a probe that
 * meets the block repeats the vote of the last login:
 *
 *   the last login                            the block
 *   abstained, because the user is unknown    abstains with that cause
 *   failed, because the database is dead      fails with that cause
 *   worked, or there was none                 abstains, and names the block */

#include "model/observation.h"

typedef struct LastLogins LastLogins;

typedef struct LastLogin {
        ObservationResult result; /* never OBSERVATION_OK */
        struct Reason *reason;
} LastLogin;

LastLogins *last_logins_new(void);
LastLogins *last_logins_free(LastLogins *logins);

/* reason: copied */
void last_logins_note(LastLogins *logins, const char *check_id, ObservationResult result,
                const struct Reason *reason);
/* Borrowed until the next change. NULL: there is nothing to repeat. */
const LastLogin *last_logins_find(const LastLogins *logins, const char *check_id);
void last_logins_forget(LastLogins *logins, const char *check_id);
