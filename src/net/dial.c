/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dial.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <sys/socket.h>
#include <time.h>

#include "base/limits.h"
#include "net/clock.h"
#include "net/detail.h"

struct Dial {
        DialOptions options;
        usec_t deadline_usec;
        dial_done_t done;
        void *userdata;

        Resolve *resolve;
        Address *addresses;
        size_t n_addresses;
        size_t next;

        int fd;
        sd_event_source *timer; /* of one address among several */

        usec_t began_usec;
        usec_t resolved_usec;
        usec_t own_delay;
        char *address;
        AddressScope scope; /* of the present address */
        char *failure;      /* the target's first error; takes precedence over `unable` */
        char *unable;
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
                return g_strdup("no route from this node");
        case EAFNOSUPPORT:
        case EADDRNOTAVAIL:
                return g_strdup("no address of this family on this node");
        default:
                return detail_from_errno(error);
        }
}

static Dial *dial_free(Dial *dial) {
        if (!dial)
                return NULL;

        (void) resolve_cancel(dial->resolve);
        poller_forget(dial->options.poller, dial->fd);
        (void) sd_event_source_disable_unref(dial->timer);
        (void) close_fd(dial->fd);
        g_free(dial->addresses);
        g_free(dial->address);
        g_free(dial->failure);
        g_free(dial->unable);
        g_free(dial);
        return NULL;
}

static void dial_finish(Dial *dial, DialResult result, const char *detail) {
        usec_t now = now_boottime();
        usec_t resolved = dial->resolved_usec ?: now;
        DialOutcome outcome = {
                .result = result,
                .fd = &dial->fd,
                .scope = dial->scope,
                .detail = detail,
                .address = dial->address ?: "",
                .resolve = resolved - dial->began_usec,
                .connect = now - resolved,
                .own_delay = dial->own_delay,
                .is_refused = dial->is_refused,
        };

        poller_forget(dial->options.poller, dial->fd); /* before another owns the descriptor */
        dial->done(dial->userdata, &outcome);
        (void) dial_free(dial);
}

static void dial_next(Dial *dial);

/* Records the error and tries the next address. */
static void dial_drop_address(Dial *dial, int error, bool at_once) {
        dial->is_refused |= error == ECONNREFUSED || error == ECONNRESET;
        if (at_once && dial_error_is_local(error)) {
                if (!dial->unable)
                        dial->unable = dial_error_text(error);
        } else if (!dial->failure)
                dial->failure = error == ETIMEDOUT ? g_strdup("dial timeout") : detail_from_errno(error);

        poller_forget(dial->options.poller, dial->fd);
        dial->timer = sd_event_source_disable_unref(dial->timer);
        dial->fd = close_fd(dial->fd);
        dial_next(dial);
}

static void on_connected(void *userdata, int fd, uint32_t events) {
        Dial *dial = userdata;
        int error = 0;
        socklen_t length = sizeof(error);

        if (events != EPOLLOUT && getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &length) < 0)
                error = errno;
        if (error != 0)
                dial_drop_address(dial, error, /* at_once= */ false);
        else
                dial_finish(dial, DIAL_CONNECTED, "");
}

static int on_address_timeout(sd_event_source *source, uint64_t usec, void *userdata) {
        dial_drop_address(userdata, ETIMEDOUT, /* at_once= */ false);
        return 0;
}

/* Divides the remaining time, so that an unresponsive address leaves time for the next ones. */
static int dial_arm_share(Dial *dial) {
        usec_t left = usec_sub(dial->deadline_usec, now_boottime());
        size_t n = dial->n_addresses - dial->next;

        if (n == 0)
                return 0; /* the last one has all that is left: the caller's deadline */
        return sd_event_add_time_relative(dial->options.event, &dial->timer, CLOCK_BOOTTIME,
                        MAX(left / (n + 1), DIAL_ATTEMPT_MIN_USEC), 10 * USEC_PER_MSEC, on_address_timeout,
                        dial);
}

static int dial_connect(Dial *dial, const Address *address) {
        int r;

        dial->fd = dial->options.make_socket(
                        address->sa.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_TCP);
        if (dial->fd < 0)
                return -errno;

        if (connect(dial->fd, &address->sa, address->length) < 0 && errno != EINPROGRESS)
                return -errno;

        r = poller_add(dial->options.poller, dial->fd, EPOLLOUT | EPOLLONESHOT, on_connected, dial);
        if (r < 0)
                return r;
        return dial_arm_share(dial);
}

static void dial_next(Dial *dial) {
        Address *address;
        int r;

        if (dial->next == dial->n_addresses) {
                dial_finish(dial, dial->failure ? DIAL_FAILED : DIAL_UNABLE,
                                dial->failure ?: (dial->unable ?: "no address"));
                return;
        }

        address = dial->addresses + dial->next++;
        g_free(dial->address);
        dial->address = address_to_string(address);
        dial->scope = address_scope(address);
        if (dial->scope < dial->options.redirected) {
                if (!dial->failure)
                        dial->failure = g_strdup_printf(DIAL_REFUSED_FORMAT, dial->address);
                dial_next(dial);
                return;
        }

        r = dial_connect(dial, address);
        if (r < 0)
                dial_drop_address(dial, -r, /* at_once= */ true);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Dial *dial = userdata;

        dial->resolve = NULL;
        dial->resolved_usec = now_boottime();
        dial->own_delay = answer->own_delay;
        if (dial->options.resolved)
                dial->options.resolved(dial->options.resolved_userdata, answer);
        if (answer->result != RESOLVE_FOUND) {
                dial_finish(dial, answer->result == RESOLVE_FAILED ? DIAL_FAILED : DIAL_UNABLE,
                                answer->detail);
                return;
        }

        dial->addresses = g_memdup2(answer->addresses, answer->n_addresses * sizeof(*answer->addresses));
        dial->n_addresses = answer->n_addresses;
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
        dial->fd = -1;
        dial->began_usec = now_boottime();
        dial->resolve = resolve_start_in(
                        options->resolver, options->family, host, port, patience_usec, on_resolved, dial);
        return dial;
}

void dial_expire(Dial *dial, dial_done_t done) {
        const char *detail;
        ResolveResult result;

        assert(dial);
        assert(done);

        dial->done = done;
        if (!dial->resolve) {
                dial_finish(dial, DIAL_FAILED, dial->failure ?: "dial timeout");
                return;
        }
        result = resolve_expire(TAKE_PTR(dial->resolve), &detail);
        dial_finish(dial, result == RESOLVE_FAILED ? DIAL_FAILED : DIAL_UNABLE, detail);
}

Dial *dial_cancel(Dial *dial) {
        return dial_free(dial);
}
