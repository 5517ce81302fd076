/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* icmp: the target answers an echo request. Up to ECHO_PACKETS requests are spread over the time-out and the
 * first answer wins, so that one lost packet is no outage. A check with a condition on loss sends
 * ECHO_LOSS_PACKETS in the first half of its timeout, and waits for all of them.
 *
 * The addresses of a name race as in net/dial.h, and the first one that answers is judged. */

#include <errno.h>

#include "base/limits.h"
#include "config/condition.h"
#include "config/host.h"
#include "net/clock.h"
#include "probes/context.h"
#include "probes/icmp-socket.h"

#define LOSS_PERIOD_MAX_USEC (200 * USEC_PER_MSEC)

typedef struct Icmp Icmp;

/* The requests to one address. */
typedef struct Ping {
        Icmp *icmp;
        Address address;
        Echo *echo;            /* NULL: not begun, or ended */
        sd_event_source *next; /* request */
        usec_t began_usec, period_usec;
        unsigned n_sent, n_results, n_answered;
        usec_t round_trips_usec; /* their sum */
} Ping;

struct Icmp {
        Probe *probe;
        Resolve *resolve;
        bool measures_loss;
        Ping *pings, *winner;
        size_t n_pings, n_begun;
        sd_event_source *timer; /* for the next address */
        char *error;            /* the first from the path */
        char *unable;
        ReasonKind unable_kind;
};

static void icmp_try_next(Icmp *icmp);

static void ping_stop(Ping *ping) {
        ping->echo = echo_free(ping->echo);
        ping->next = sd_event_source_disable_unref(ping->next);
}

static void note_address(const Ping *ping) {
        Observation *observation = ping->icmp->probe->observation;

        g_free(observation->address);
        observation->address = address_to_string(&ping->address);
}

/* All requests have their result, or the time is up. */
static void icmp_judge(Icmp *icmp) {
        const Ping *ping = icmp->winner;
        Probe *probe = icmp->probe;
        Observation *observation = probe->observation;
        g_autofree char *failure = NULL;

        if (!ping)
                return probe_finish_as(probe, OBSERVATION_FAILED,
                                icmp->error ? REASON_OTHER : REASON_TIMEOUT, icmp->error ?: "no reply");
        observation->first_byte = ping->round_trips_usec / ping->n_answered;
        if (icmp->measures_loss) /* the time between the requests is not the target's */
                observation->total = observation->resolve + observation->first_byte;
        failure = conditions_failure(
                        probe->check, SUBJECT_LOSS, 100 - 100 * ping->n_answered / ping->n_sent);
        if (failure)
                return probe_finish_as(probe, OBSERVATION_FAILED, REASON_WRONG_ANSWER, failure);
        failure = conditions_failure(probe->check, SUBJECT_RTT, observation->first_byte);
        if (failure)
                probe_finish_with(probe, OBSERVATION_FAILED,
                                &(Reason){ .kind = REASON_WRONG_ANSWER,
                                                .text = failure,
                                                .subject = (char *) REASON_SUBJECT_RTT });
        else
                probe_finish(probe, OBSERVATION_OK, "");
}

static void icmp_choose(Icmp *icmp, Ping *winner) {
        icmp->winner = winner;
        icmp->timer = sd_event_source_disable_unref(icmp->timer);
        for (size_t i = 0; i < icmp->n_begun; i++)
                if (&icmp->pings[i] != winner)
                        ping_stop(&icmp->pings[i]);
        icmp->probe->began_usec += winner->began_usec - icmp->pings[0].began_usec;
        note_address(winner);
        probe_note_reached(icmp->probe);
}

static void on_echo(void *userdata, EchoResult result, usec_t round_trip_usec, ReasonKind kind,
                const char *detail) {
        Ping *ping = userdata;
        Icmp *icmp = ping->icmp;

        if (result == ECHO_UNABLE && icmp->winner)
                return probe_finish_as(icmp->probe, OBSERVATION_ABSTAINED, kind, detail);
        if (result == ECHO_UNABLE && !icmp->unable) {
                icmp->unable = g_strdup(detail);
                icmp->unable_kind = kind;
        }
        if (result == ECHO_FAILED && !icmp->error)
                icmp->error = g_strdup(detail);
        if (result == ECHO_ANSWERED && !icmp->winner)
                icmp_choose(icmp, ping);
        ping->n_answered += result == ECHO_ANSWERED;
        ping->round_trips_usec += round_trip_usec;
        if (result != ECHO_UNABLE && icmp->measures_loss && ++ping->n_results < ECHO_LOSS_PACKETS)
                return;
        if (icmp->winner)
                return icmp_judge(icmp);
        ping_stop(ping);
        icmp_try_next(icmp);
}

static int on_next(sd_event_source *source, uint64_t usec, void *userdata) {
        Ping *ping = userdata;

        if (echo_send(ping->echo) < 0)
                return 0; /* earlier requests may still be answered */
        if (++ping->n_sent < (ping->icmp->measures_loss ? ECHO_LOSS_PACKETS : ECHO_PACKETS) &&
                        sd_event_source_set_time(source, usec + ping->period_usec) >= 0)
                (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        return 0;
}

static int on_head_start_over(sd_event_source *source, uint64_t usec, void *userdata) {
        icmp_try_next(userdata);
        return 0;
}

static int ping_start(Ping *ping) {
        Icmp *icmp = ping->icmp;
        Probe *probe = icmp->probe;
        sd_event *event = probe->context->network->event;
        const usec_t left = usec_sub(probe->deadline_usec, now_boottime());
        const size_t n_untried = icmp->n_pings - icmp->n_begun;
        int r;

        ping->began_usec = now_boottime();
        r = echo_new(probe->context->icmp, &ping->address, on_echo, ping, &ping->echo);
        if (r >= 0)
                r = echo_send(ping->echo);
        if (r < 0)
                return r;
        if (!*probe->observation->address)
                note_address(ping);
        ping->n_sent = 1;
        ping->period_usec = icmp->measures_loss ? MIN(left / 2 / ECHO_LOSS_PACKETS, LOSS_PERIOD_MAX_USEC)
                                                : probe->timeout / ECHO_PACKETS;
        r = sd_event_add_time_relative(event, &ping->next, CLOCK_BOOTTIME, ping->period_usec,
                        10 * USEC_PER_MSEC, on_next, ping);
        if (r < 0 || n_untried == 0)
                return r;
        return sd_event_add_time_relative(event, &icmp->timer, CLOCK_BOOTTIME,
                        dial_head_start(probe->deadline_usec, n_untried), USEC_PER_MSEC, on_head_start_over,
                        icmp);
}

static void icmp_try_next(Icmp *icmp) {
        icmp->timer = sd_event_source_disable_unref(icmp->timer);
        while (icmp->n_begun < icmp->n_pings) {
                Ping *ping = &icmp->pings[icmp->n_begun++];
                const int r = ping_start(ping);

                if (r >= 0)
                        return;
                ping_stop(ping);
                if (icmp->unable)
                        continue;
                icmp->unable_kind = dial_error_kind(-r);
                icmp->unable = r == -EACCES || r == -EPERM ? g_strdup("no ICMP permission "
                                                                      "(net.ipv4.ping_group_range)")
                                                           : dial_error_text(-r);
        }
        for (size_t i = 0; i < icmp->n_pings; i++)
                if (icmp->pings[i].echo)
                        return;
        probe_note_rejection(icmp->probe);
        if (icmp->error)
                probe_finish(icmp->probe, OBSERVATION_FAILED, icmp->error);
        else
                probe_finish_as(icmp->probe, OBSERVATION_ABSTAINED, icmp->unable_kind, icmp->unable);
}

static void icmp_use_addresses(Icmp *icmp, const Address *addresses, size_t n) {
        icmp->pings = g_new(Ping, n);
        icmp->n_pings = n;
        for (size_t i = 0; i < n; i++)
                icmp->pings[i] = (Ping){ .icmp = icmp, .address = addresses[i] };
        icmp_try_next(icmp);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Icmp *icmp = userdata;
        Probe *probe = icmp->probe;

        icmp->resolve = NULL;
        probe->observation->resolve = now_boottime() - probe->began_usec;
        probe->own_delay += answer->own_delay;
        probe_note_lookup(probe, answer);
        if (answer->result == RESOLVE_FOUND)
                icmp_use_addresses(icmp, answer->addresses, answer->n_addresses);
        else
                probe_finish_unresolved(probe, answer);
}

static int icmp_start(Probe *probe) {
        const char *host = probe->pinned_address ?: probe->check->target;
        const DialOptions options = probe_dial_options(probe);
        Icmp *icmp;

        probe->work = icmp = g_new0(Icmp, 1);
        icmp->probe = probe;
        icmp->measures_loss = check_has_condition(probe->check, SUBJECT_LOSS);

        if (!text_is_host(host)) {
                probe_finish(probe, OBSERVATION_ABSTAINED, "target is not a host");
                return 0;
        }
        icmp->resolve = resolve_start_in(
                        options.resolver, options.family, host, 0, probe->patience, on_resolved, icmp);
        return 0;
}

/* Whether all unanswered requests have an IP version that this node lacks. */
static bool lacks_family(const Icmp *icmp) {
        FamilyMemory *families = icmp->probe->context->network->dial.families;

        for (const Ping *ping = icmp->pings; ping < icmp->pings + icmp->n_begun; ping++)
                if (ping->echo && !family_memory_excuses(families, &ping->address))
                        return false;
        return !icmp->error;
}

static void icmp_expired(Probe *probe) {
        Icmp *icmp = probe->work;

        if (icmp->resolve)
                probe_expire_lookup(probe, TAKE_PTR(icmp->resolve));
        else if (lacks_family(icmp))
                probe_finish_with(probe, OBSERVATION_ABSTAINED, &(Reason){ .kind = REASON_NO_ROUTE });
        else
                icmp_judge(icmp);
}

static void icmp_cancel(Probe *probe) {
        Icmp *icmp = TAKE_PTR(probe->work);

        if (!icmp)
                return;
        (void) resolve_cancel(icmp->resolve);
        for (size_t i = 0; i < icmp->n_begun; i++)
                ping_stop(&icmp->pings[i]);
        (void) sd_event_source_disable_unref(icmp->timer);
        g_free(icmp->pings);
        g_free(icmp->unable);
        g_free(icmp->error);
        g_free(icmp);
}

const ProbeVTable icmp_probe = {
        .start = icmp_start,
        .expired = icmp_expired,
        .cancel = icmp_cancel,
};
