/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* After three refused logins, MySQL's connection control answers each further one a second later than the
 * last. It keeps the connection meanwhile, even if the client has left. With a delay of 10 min, a probe
 * every 30 s would hold 20 connections, and more each hour, until the server refuses all clients.
 *
 * So a node keeps the connection of a login that has timed out, and starts no other login for that check
 * until the server answers or closes it. A check has at most one such connection, and needs no program for
 * it. The connection is examined when the next probe is due.
 *
 * If the last answered login was accepted, the server has no reason for a delay. A timeout is then a
 * failure, and the probes go on. The first connection is still kept, because a late refusal ends that. */

#include "model/observation.h"

/* A proxy may keep a connection that its server has forgotten, so each wait has a limit. That is this time,
 * or twice the longest wait so far, which keeps it ahead of a growing delay. */
#define LATE_LOGIN_WAIT_USEC (15 * USEC_PER_MINUTE)
/* The server closes the connection after a refusal. An answer that it has not closed for so long was an
 * acceptance. The node cannot read the answer itself, which may be encrypted. */
#define LATE_LOGIN_CLOSE_USEC USEC_PER_SEC

typedef struct LateLogins LateLogins;

typedef struct LateLogin {
        int fd;
        bool has_sent_password; /* or an empty one; so the next answer accepts or refuses the login */
        bool is_distrusted;     /* the node has withheld the password, so the server will refuse it */
        /* the vote of the check during the wait */
        ObservationResult result;
        struct Reason *reason;
} LateLogin;

LateLogins *late_logins_new(void);
LateLogins *late_logins_free(LateLogins *logins);

/* The server has accepted or refused a login in time. That ends a wait. */
void late_logins_note_outcome(LateLogins *logins, const char *check_id, bool is_accepted);
/* A login has timed out. Its descriptor is consumed, and its reason is copied. Returns false if that is a
 * failure, because the last answered login was accepted. */
bool late_logins_keep(LateLogins *logins, const char *check_id, const LateLogin *login, usec_t now_usec);
/* A round may ask for a vote while a probe runs. After a wait, that probe will probably time out too. So the
 * round waits for it as well, instead of adding a second connection. `owner` only identifies the probe. */
void late_logins_note_start(LateLogins *logins, const char *check_id, const void *owner);
void late_logins_note_end(LateLogins *logins, const char *check_id, const void *owner);
/* The login that the check waits for, borrowed until the next call. NULL: another login may start. */
const LateLogin *late_logins_awaited(LateLogins *logins, const char *check_id, usec_t now_usec);

/* A user has asked for a probe, perhaps after switching the delays off. Each wait allows one such login, so
 * that a script cannot fill the server either. */
void late_logins_allow_extra(LateLogins *logins, const char *check_id);
void late_logins_forget(LateLogins *logins, const char *check_id);
