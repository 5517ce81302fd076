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

/* What the node knows about the logins of a check. */
typedef enum Phase {
        PHASE_UNPROVEN, /* none was tried, or the last one was refused, or has failed before its timeout */
        PHASE_ACCEPTED, /* the last one that the server has answered was accepted */
        PHASE_DELAYED,  /* the last one has timed out, and connection control can explain that */
} Phase;

typedef enum Extra { EXTRA_UNASKED, EXTRA_ALLOWED, EXTRA_USED } Extra;

typedef struct Kept {
        int fd;
        bool has_sent_password;
        usec_t since_usec;
} Kept;

typedef struct Standing {
        Phase phase;
        LateVote vote; /* it counts in PHASE_DELAYED */
        GQueue kept;   /* of Kept, the oldest first */
        GQueue probes; /* that run, the oldest first */
        usec_t longest_wait;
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

static LateAnswer examine(const Kept *login) {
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

static void kept_free(void *p) {
        Kept *kept = p;

        (void) login_program_close_server(kept->fd);
        g_free(kept);
}

/* ---- one check ---- */

static bool has_room(const Standing *standing) {
        return standing->kept.length + standing->probes.length < LATE_LOGIN_CONNECTIONS_MAX;
}

static void end_wait(Standing *standing, Phase phase) {
        g_queue_clear_full(&standing->kept, kept_free);
        standing->phase = phase;
        standing->extra = EXTRA_UNASKED;
}

static void standing_free(void *p) {
        Standing *standing = p;

        g_queue_clear_full(&standing->kept, kept_free);
        g_queue_clear(&standing->probes);
        (void) reason_free(standing->vote.reason);
        g_free(standing);
}

/* Closes the kept connections whose wait is over. */
static void update(Standing *standing, usec_t now_usec) {
        for (GList *link = standing->kept.head, *next; link; link = next) {
                Kept *kept = link->data;
                const usec_t waited = usec_sub(now_usec, kept->since_usec);
                const usec_t limit = MAX(LATE_LOGIN_WAIT_USEC, 2 * standing->longest_wait);
                const LateAnswer answer = examine(kept);

                next = link->next;
                if (answer == LATE_UNANSWERED && waited < limit)
                        continue;

                standing->longest_wait = MAX(standing->longest_wait, waited);
                if (answer == LATE_ACCEPTED)
                        return end_wait(standing, PHASE_ACCEPTED);
                if (answer == LATE_REFUSED && standing->phase == PHASE_ACCEPTED)
                        standing->phase = PHASE_UNPROVEN;
                standing->extra = EXTRA_UNASKED;
                g_queue_delete_link(&standing->kept, link);
                kept_free(kept);
        }
}

static void keep(Standing *standing, const LateLogin *login, usec_t now_usec) {
        const Kept kept = { login->fd, login->has_sent_password, now_usec };

        keep_alive(login->fd);
        g_queue_push_tail(&standing->kept, g_memdup2(&kept, sizeof kept));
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
                (void) g_hash_table_insert(logins->by_check, g_strdup(check_id), standing);
        }
        return standing;
}

const LateVote *late_logins_awaited(LateLogins *logins, const char *check_id, usec_t now_usec) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);
        bool may_add_extra;

        if (!standing)
                return NULL;

        update(standing, now_usec);
        may_add_extra = standing->extra == EXTRA_ALLOWED;
        if (standing->phase != PHASE_DELAYED || has_room(standing) || may_add_extra)
                return NULL;
        return &standing->vote;
}

void *late_logins_note_start(LateLogins *logins, const char *check_id, void *probe) {
        Standing *standing = get_standing(logins, check_id);
        void *replaced = NULL;

        if (!has_room(standing))
                replaced = g_queue_pop_head(&standing->probes);
        if (!has_room(standing)) {
                kept_free(g_queue_pop_tail(&standing->kept));
                standing->extra = EXTRA_USED;
        }
        g_queue_push_tail(&standing->probes, probe);
        return replaced;
}

void late_logins_note_outcome(LateLogins *logins, const char *check_id, bool is_accepted) {
        Standing *standing = get_standing(logins, check_id);

        end_wait(standing, is_accepted ? PHASE_ACCEPTED : PHASE_UNPROVEN);
        standing->longest_wait = 0;
}

Lateness late_logins_keep(LateLogins *logins, const char *check_id, const void *probe,
                const LateLogin *login, usec_t now_usec) {
        Standing *standing = get_standing(logins, check_id);
        Lateness lateness;

        assert(login->fd >= 0 && login->vote.reason);

        (void) g_queue_remove(&standing->probes, probe);
        update(standing, now_usec);
        if (standing->phase == PHASE_ACCEPTED && !login->is_distrusted) {
                /* The oldest login is answered first, and the next probe needs the other connection. */
                if (standing->kept.length == 0)
                        keep(standing, login, now_usec);
                else
                        (void) login_program_close_server(login->fd);
                return LATENESS_FAILURE;
        }

        lateness = standing->phase == PHASE_DELAYED ? LATENESS_REPEATED : LATENESS_FIRST;
        standing->phase = PHASE_DELAYED;
        (void) reason_free(standing->vote.reason);
        standing->vote = (LateVote){ login->vote.result, reason_copy(login->vote.reason) };
        keep(standing, login, now_usec);
        return lateness;
}

/* If a probe has failed in another way, the rounds must confirm that failure. An older connection is still
 * kept: a server that is full of delayed logins would otherwise get one more for each that it ends. */
void late_logins_note_end(LateLogins *logins, const char *check_id, const void *probe) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (standing && g_queue_remove(&standing->probes, probe) && standing->phase == PHASE_DELAYED)
                standing->phase = PHASE_UNPROVEN;
}

void late_logins_allow_extra(LateLogins *logins, const char *check_id) {
        Standing *standing = g_hash_table_lookup(logins->by_check, check_id);

        if (standing && standing->kept.length == LATE_LOGIN_CONNECTIONS_MAX &&
                        standing->extra == EXTRA_UNASKED)
                standing->extra = EXTRA_ALLOWED;
}

void late_logins_forget(LateLogins *logins, const char *check_id) {
        (void) g_hash_table_remove(logins->by_check, check_id);
}
