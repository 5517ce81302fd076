/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dial.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <sys/socket.h>
#include <time.h>

#include "base/limits.h"
#include "model/to-phrase.h"
#include "net/clock.h"
#include "net/detail.h"

typedef struct Attempt {
        Dial *dial;
        Address address;
        int fd;
        usec_t began_usec;
} Attempt;

struct Dial {
        DialOptions options;
        usec_t deadline_usec;
        dial_done_t done;
        void *userdata;

        Resolve *resolve;
        Attempt *attempts;
        size_t n_attempts, n_begun, n_open;
        sd_event_source *timer; /* for the next attempt */

        usec_t began_usec;
        usec_t resolved_usec;
        usec_t own_delay;
        char *address;
        AddressScope scope; /* of that address */
        char *failure;      /* the target's first error; takes precedence over `unable` */
        char *unable;
        ReasonKind failure_kind, unable_kind;
        bool is_refused;
};

bool dial_error_is_local(int error) {
        switch (error) {
        case EMFILE:
        case ENFILE:
        case ENOBUFS:
        case ENOMEM:
        case EACCES:
        case EPERM:
        case ENETUNREACH:
        case ENETDOWN:
        case EHOSTUNREACH:
        case EADDRNOTAVAIL:
        case EAFNOSUPPORT:
        case EPROTONOSUPPORT:
                return true;
        default:
                return false;
        }
}

char *dial_error_text(int error) {
        switch (error) {
        case EMFILE:
        case ENFILE:
                return g_strdup("no file descriptors left");
        case EACCES:
        case EPERM:
                return g_strdup("no permission to connect");
        case ENETUNREACH:
        case EHOSTUNREACH:
                return g_strdup(reason_kind_to_phrase(REASON_NO_ROUTE));
        case EAFNOSUPPORT:
        case EADDRNOTAVAIL:
                return g_strdup("no address of this family on this node");
        default:
                return detail_from_errno(error);
        }
}

ReasonKind dial_error_kind(int error) {
        return error == ENETUNREACH || error == EHOSTUNREACH ? REASON_NO_ROUTE : REASON_OTHER;
}

usec_t dial_head_start(usec_t deadline_usec, size_t n_untried) {
        const usec_t share = usec_sub(deadline_usec, now_boottime()) / (n_untried + 1);

        return CLAMP(share, 10 * USEC_PER_MSEC, DIAL_ATTEMPT_MIN_USEC); /* RFC 8305 section 5 */
}

static void attempt_close(Attempt *attempt) {
        poller_forget(attempt->dial->options.poller, attempt->fd);
        attempt->fd = close_fd(attempt->fd);
}

static Dial *dial_free(Dial *dial) {
        if (!dial)
                return NULL;

        (void) resolve_cancel(dial->resolve);
        (void) sd_event_source_disable_unref(dial->timer);
        for (size_t i = 0; i < dial->n_begun; i++)
                attempt_close(&dial->attempts[i]);
        g_free(dial->attempts);
        g_free(dial->address);
        g_free(dial->failure);
        g_free(dial->unable);
        g_free(dial);
        return NULL;
}

/* winner: NULL unless it has connected */
static void dial_report(
                Dial *dial, Attempt *winner, DialResult result, ReasonKind kind, const char *detail) {
        _cleanup_(closep) int fd = winner ? TAKE_FD(winner->fd) : -1;
        usec_t now = now_boottime();
        usec_t resolved = dial->resolved_usec ?: now;
        usec_t detour = winner ? winner->began_usec - dial->attempts[0].began_usec : 0;
        DialOutcome outcome = {
                .result = result,
                .fd = &fd,
                .scope = dial->scope,
                .kind = kind,
                .detail = detail,
                .address = dial->address ?: "",
                .resolve = resolved - dial->began_usec,
                .connect = now - resolved - detour,
                .detour = detour,
                .own_delay = dial->own_delay,
                .is_refused = dial->is_refused,
        };

        poller_forget(dial->options.poller, fd); /* before another owns the descriptor */
        dial->done(dial->userdata, &outcome);
        (void) dial_free(dial);
}

static void dial_finish(Dial *dial, DialResult result, ReasonKind kind, const char *detail) {
        dial_report(dial, /* winner= */ NULL, result, kind, detail);
}

static void dial_finish_unresolved(Dial *dial, const ResolveAnswer *answer) {
        dial_finish(dial, answer->result == RESOLVE_FAILED ? DIAL_FAILED : DIAL_UNABLE, answer->kind,
                        answer->detail);
}

static void dial_note_failure(Dial *dial, int error) {
        if (dial->failure)
                return;
        dial->failure = error == ETIMEDOUT ? g_strdup("dial timeout") : detail_from_errno(error);
        dial->failure_kind = error == ETIMEDOUT      ? REASON_TIMEOUT
                             : error == ECONNREFUSED ? REASON_CONNECTION_REFUSED
                                                     : REASON_OTHER;
}

static void dial_next(Dial *dial);

static void dial_note_address(Dial *dial, const Address *address) {
        g_free(dial->address);
        dial->address = address_to_string(address);
        dial->scope = address_scope(address);
}

static void dial_note_unable(Dial *dial, int error) {
        if (dial->unable)
                return;
        dial->unable = dial_error_text(error);
        dial->unable_kind = dial_error_kind(error);
}

static void attempt_fail(Attempt *attempt, int error, bool at_once) {
        Dial *dial = attempt->dial;

        dial->is_refused |= error == ECONNREFUSED || error == ECONNRESET;
        if (at_once && dial_error_is_local(error))
                dial_note_unable(dial, error);
        else if (family_memory_excuses(dial->options.families, &attempt->address))
                dial_note_unable(dial, ENETUNREACH);
        else
                dial_note_failure(dial, error);
        attempt_close(attempt);
}

static void dial_give_up(Dial *dial) {
        if (dial->failure)
                dial_finish(dial, DIAL_FAILED, dial->failure_kind, dial->failure);
        else
                dial_finish(dial, DIAL_UNABLE, dial->unable_kind, dial->unable ?: "no address");
}

static void on_connected(void *userdata, int fd, uint32_t events) {
        Attempt *attempt = userdata;
        Dial *dial = attempt->dial;
        int error = 0;
        socklen_t length = sizeof(error);

        if (events != EPOLLOUT && getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &length) < 0)
                error = errno;
        family_memory_note(dial->options.families, &attempt->address, error);
        if (dial->n_begun > 1)
                dial_note_address(dial, &attempt->address);
        if (error == 0)
                return dial_report(dial, attempt, DIAL_CONNECTED, REASON_OTHER, "");
        attempt_fail(attempt, error, /* at_once= */ false);
        dial->n_open--;
        dial_next(dial);
}

static int on_head_start_over(sd_event_source *source, uint64_t usec, void *userdata) {
        dial_next(userdata);
        return 0;
}

static int attempt_connect(Attempt *attempt) {
        const Address *address = &attempt->address;
        Dial *dial = attempt->dial;
        const size_t n_untried = dial->n_attempts - dial->n_begun;
        int r;

        attempt->fd = dial->options.make_socket(
                        address->sa.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_TCP);
        if (attempt->fd < 0)
                return -errno;

        if (connect(attempt->fd, &address->sa, address->length) < 0 && errno != EINPROGRESS)
                return -errno;

        r = poller_add(dial->options.poller, attempt->fd, EPOLLOUT | EPOLLONESHOT, on_connected, attempt);
        if (r < 0 || n_untried == 0)
                return r;
        return sd_event_add_time_relative(dial->options.event, &dial->timer, CLOCK_BOOTTIME,
                        dial_head_start(dial->deadline_usec, n_untried), USEC_PER_MSEC, on_head_start_over,
                        dial);
}

static void dial_next(Dial *dial) {
        dial->timer = sd_event_source_disable_unref(dial->timer);
        while (dial->n_begun < dial->n_attempts) {
                Attempt *attempt = &dial->attempts[dial->n_begun++];
                int r;

                attempt->began_usec = now_boottime();
                dial_note_address(dial, &attempt->address);
                if (dial->scope < dial->options.redirected) {
                        if (!dial->failure)
                                dial->failure = g_strdup_printf(DIAL_REFUSED_FORMAT, dial->address);
                        continue;
                }
                r = attempt_connect(attempt);
                if (r >= 0) {
                        dial->n_open++;
                        return;
                }
                attempt_fail(attempt, -r, /* at_once= */ true);
        }
        if (dial->n_open == 0)
                dial_give_up(dial);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Dial *dial = userdata;

        dial->resolve = NULL;
        dial->resolved_usec = now_boottime();
        dial->own_delay = answer->own_delay;
        if (dial->options.resolved)
                dial->options.resolved(dial->options.resolved_userdata, answer);
        if (answer->result != RESOLVE_FOUND)
                return dial_finish_unresolved(dial, answer);

        dial->n_attempts = answer->n_addresses;
        dial->attempts = g_new(Attempt, dial->n_attempts);
        for (size_t i = 0; i < dial->n_attempts; i++)
                dial->attempts[i] = (Attempt){ .dial = dial, .address = answer->addresses[i], .fd = -1 };
        dial_next(dial);
}

Dial *dial_start(const DialOptions *options, const char *host, uint16_t port, usec_t deadline_usec,
                usec_t patience_usec, dial_done_t done, void *userdata) {
        Dial *dial;

        assert(options);
        assert(host);
        assert(done);

        dial = g_new0(Dial, 1);
        dial->options = *options;
        dial->deadline_usec = deadline_usec;
        dial->done = done;
        dial->userdata = userdata;
        dial->began_usec = now_boottime();
        if (options->pinned_host && g_ascii_strcasecmp(host, options->pinned_host) == 0)
                host = options->pinned_address;
        dial->resolve = resolve_start_in(
                        options->resolver, options->family, host, port, patience_usec, on_resolved, dial);
        return dial;
}

void dial_expire(Dial *dial, dial_done_t done) {
        ResolveAnswer answer;

        assert(dial);
        assert(done);

        dial->done = done;
        if (!dial->resolve) {
                for (size_t i = 0; i < dial->n_begun; i++)
                        if (dial->attempts[i].fd >= 0) {
                                dial_note_address(dial, &dial->attempts[i].address);
                                attempt_fail(&dial->attempts[i], ETIMEDOUT, /* at_once= */ false);
                        }
                dial_give_up(dial);
                return;
        }
        answer = resolve_expire(TAKE_PTR(dial->resolve));
        dial_finish_unresolved(dial, &answer);
}

Dial *dial_cancel(Dial *dial) {
        return dial_free(dial);
}
