/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/late-logins.h"

#include <assert.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>

#include "model/reason.h"
#include "probes/login-program.h"

/* A host that is gone ends the wait after 40 s. */
#define KEEPALIVE_SEC 10
#define KEEPALIVE_TRIES 3

struct LateLogins {
        GHashTable *by_check; /* check ID -> Standing */
};

typedef enum Extra { EXTRA_UNASKED, EXTRA_ALLOWED, EXTRA_USED } Extra;

typedef struct Standing {
        bool was_accepted; /* the last login that the server has answered */
        usec_t longest_wait;

        /* Its descriptor is -1 after the wait. Its vote stays until the next probe has ended. */
        LateLogin late;
        const void *next_probe; /* the first one after the wait, while it runs */
        usec_t kept_usec;
        Extra extra;
} Standing;

/* ---- the connection ---- */

typedef enum LateAnswer {
        LATE_UNANSWERED,
        LATE_ACCEPTED,
        LATE_REFUSED,
        LATE_ENDED, /* without a sign of what the server thinks of the password */
} LateAnswer;

static void set_option(int fd, int level, int name, int value) {
        (void) setsockopt(fd, level, name, &value, sizeof value);
}

static void keep_alive(int fd) {
        set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, KEEPALIVE_SEC);
        set_option(fd, IPPROTO_TCP, TCP_KEEPINTVL, KEEPALIVE_SEC);
        set_option(fd, IPPROTO_TCP, TCP_KEEPCNT, KEEPALIVE_TRIES);
        set_option(fd, SOL_SOCKET, SO_KEEPALIVE, true);
        /* The kernel sends no keepalive while the last bytes of the login are unacknowledged. */
        set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, (KEEPALIVE_TRIES + 1) * KEEPALIVE_SEC * 1000);
}

static usec_t age_of_answer(int fd) {
        struct tcp_info info;

        if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){ sizeof info }) < 0)
                return USEC_INFINITY;
        return info.tcpi_last_data_recv * USEC_PER_MSEC;
}

static LateAnswer examine(const LateLogin *login) {
        struct pollfd event = { .fd = login->fd, .events = POLLIN | POLLRDHUP };
        int n_bytes = 0;

        if (poll(&event, 1, /* timeout= */ 0) <= 0)
                return LATE_UNANSWERED;
        (void) ioctl(login->fd, FIONREAD, &n_bytes);
        if (n_bytes == 0 || !login->has_sent_password)
                return LATE_ENDED;
        if (event.revents != POLLIN)
                return LATE_REFUSED;
        return age_of_answer(login->fd) < LATE_LOGIN_CLOSE_USEC ? LATE_UNANSWERED : LATE_ACCEPTED;
}

/* ---- one check ---- */

static void end_wait(Standing *standing) {
        standing->late.fd = login_program_close_server(standing->late.fd);
        standing->extra = EXTRA_UNASKED;
}

static void standing_free(void *p) {
        Standing *standing = p;

        end_wait(standing);
        (void) reason_free(standing->late.reason);
        g_free(standing);
}

static void update(Standing *standing, usec_t now_usec) {
        const usec_t waited = usec_sub(now_usec, standing->kept_usec);
        LateAnswer answer;

        if (standing->late.fd < 0)
                return;
        answer = examine(&standing->late);
        if (answer == LATE_UNANSWERED && waited < MAX(LATE_LOGIN_WAIT_USEC, 2 * standing->longest_wait))
                return;

        if (answer == LATE_ACCEPTED || answer == LATE_REFUSED)
                standing->was_accepted = answer == LATE_ACCEPTED;
        standing->longest_wait = MAX(standing->longest_wait, waited);
        end_wait(standing);
}

/* ---- all checks ---- */

LateLogins *late_logins_new(void) {
        LateLogins *logins = g_new0(LateLogins, 1);

        logins->by_check = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, standing_free);
        return logins;
}

LateLogins *late_logins_free(LateLogins *logins) {
        if (logins)
                g_hash_table_unref(logins->by_check);
        g_free(logins);
        return NULL;
}

static Standing *get_standing(LateLogins *logins, const char *check_id) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (!standing) {
                standing = g_new0(Standing, 1);
                standing->late.fd = -1;
                (void) g_hash_table_insert(logins->by_check, g_strdup(check_id), standing);
        }
        return standing;
}

void late_logins_note_outcome(LateLogins *logins, const char *check_id, bool is_accepted) {
        Standing *standing = get_standing(logins, check_id);

        end_wait(standing);
        standing->late.reason = reason_free(standing->late.reason);
        standing->was_accepted = is_accepted;
        standing->longest_wait = 0;
}

bool late_logins_keep(LateLogins *logins, const char *check_id, const LateLogin *login, usec_t now_usec) {
        Standing *standing = get_standing(logins, check_id);

        assert(login->fd >= 0 && login->reason);

        update(standing, now_usec);
        if (login->is_distrusted)
                standing->was_accepted = false;
        if (standing->late.fd < 0) {
                (void) reason_free(standing->late.reason);
                standing->late = *login;
                standing->late.reason = reason_copy(login->reason);
                standing->kept_usec = now_usec;
                keep_alive(login->fd);
        } else {
                /* The older login is answered first. */
                (void) login_program_close_server(login->fd);
                if (standing->extra == EXTRA_ALLOWED)
                        standing->extra = EXTRA_USED;
        }
        return !standing->was_accepted;
}

void late_logins_note_start(LateLogins *logins, const char *check_id, const void *owner) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (standing && !standing->next_probe)
                standing->next_probe = owner;
}

void late_logins_note_end(LateLogins *logins, const char *check_id, const void *owner) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (!standing || standing->next_probe != owner)
                return;
        standing->next_probe = NULL;
        if (standing->late.fd < 0)
                standing->late.reason = reason_free(standing->late.reason);
}

const LateLogin *late_logins_awaited(LateLogins *logins, const char *check_id, usec_t now_usec) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (!standing)
                return NULL;
        update(standing, now_usec);
        if (!standing->late.reason || standing->was_accepted)
                return NULL;
        if (standing->next_probe)
                return &standing->late;
        return standing->late.fd < 0 || standing->extra == EXTRA_ALLOWED ? NULL : &standing->late;
}

void late_logins_allow_extra(LateLogins *logins, const char *check_id) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (standing && standing->late.fd >= 0 && standing->extra == EXTRA_UNASKED)
                standing->extra = EXTRA_ALLOWED;
}

void late_logins_forget(LateLogins *logins, const char *check_id) {
        (void) g_hash_table_remove(logins->by_check, check_id);
}
