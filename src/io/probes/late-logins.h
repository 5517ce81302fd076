/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* After three refused logins, MySQL's connection control answers each further one a second later than the
 * last. It keeps the connection meanwhile, even if the client has left. With a delay of 10 min, a probe
 * every 30 s would hold 20 connections, and more each hour, until the server refuses all clients.
 *
 * So a node keeps the connection of a login that has timed out, and never has more than two connections for
 * a check. One such login proves no delay, because a thread or a proxy may be stuck. So the next probe logs
 * in as usual: a prompt answer ends the wait, and a closed port is a failure. If that login hangs too, the
 * probes repeat its vote until the server answers or closes one of the two. A kept connection needs no
 * program, and is examined when the next probe is due.
 *
 * If the last answered login was accepted, the server has no reason for a delay. A timeout is then a
 * failure, and the probes go on. The first connection is still kept, because a late refusal ends that. */

#include "model/observation.h"

#define LATE_LOGIN_CONNECTIONS_MAX 2 /* of a check: those that are kept, and those of its running probes */
/* After the first login that hangs, the next one begins within this time, whatever the check's interval. */
#define LATE_LOGIN_RETRY_USEC (30 * USEC_PER_SEC)
/* A proxy may keep a connection that its server has forgotten, so each wait has a limit. That is this time,
 * or twice the longest wait so far, which keeps it ahead of a growing delay. */
#define LATE_LOGIN_WAIT_USEC (15 * USEC_PER_MINUTE)
/* The server closes the connection after a refusal. An answer that it has not closed for so long was an
 * acceptance. The node cannot read the answer itself, which may be encrypted. */
#define LATE_LOGIN_CLOSE_USEC USEC_PER_SEC

typedef struct LateLogins LateLogins;

typedef struct LateVote {
        ObservationResult result;
        struct Reason *reason;
} LateVote;

typedef struct LateLogin {
        int fd;
        bool has_sent_password; /* or an empty one; so the next answer accepts or refuses the login */
        bool is_distrusted;     /* the node has withheld the password, so the server will refuse it */
        LateVote vote;          /* of the check during the wait */
} LateLogin;

typedef enum Lateness {
        LATENESS_FAILURE,  /* the last answered login was accepted, so no delay explains the timeout */
        LATENESS_FIRST,    /* the next login will show whether the server delays all of them */
        LATENESS_REPEATED, /* the login before has timed out too */
} Lateness;

LateLogins *late_logins_new(void);
LateLogins *late_logins_free(LateLogins *logins);

/* The vote that a probe repeats instead of connecting, borrowed until the next call. NULL: it may start. */
const LateVote *late_logins_awaited(LateLogins *logins, const char *check_id, usec_t now_usec);
/* A probe is about to connect. Returns NULL, or an older probe that the caller must end, because the check
 * would have too many connections. That happens if a round begins while a probe hangs. */
void *late_logins_note_start(LateLogins *logins, const char *check_id, void *probe);
/* The server has accepted or refused a login in time. That ends a wait. */
void late_logins_note_outcome(LateLogins *logins, const char *check_id, bool is_accepted);
/* The login of a probe has timed out. Its descriptor is consumed, and its reason is copied. */
Lateness late_logins_keep(LateLogins *logins, const char *check_id, const void *probe,
                const LateLogin *login, usec_t now_usec);
void late_logins_note_end(LateLogins *logins, const char *check_id, const void *probe);

/* A user has asked for a probe, perhaps after switching the delays off. Each wait allows one such login, so
 * that a script cannot fill the server either. It replaces the newer one of the kept connections. */
void late_logins_allow_extra(LateLogins *logins, const char *check_id);
void late_logins_forget(LateLogins *logins, const char *check_id);
