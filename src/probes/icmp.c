/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* icmp: the target answers an echo request. Up to ECHO_PACKETS requests are spread over the time-out and the
 * first answer wins, so that one lost packet is no outage. A check with a condition on loss sends
 * ECHO_LOSS_PACKETS in the first half of its timeout, and waits for all of them. */

#include <errno.h>

#include "base/limits.h"
#include "config/condition.h"
#include "config/host.h"
#include "net/clock.h"
#include "probes/context.h"
#include "probes/icmp-socket.h"

#define LOSS_PERIOD_MAX_USEC (200 * USEC_PER_MSEC)

typedef struct Icmp {
        Probe *probe;
        Resolve *resolve;
        usec_t resolved_usec;
        Echo *echo;
        sd_event_source *next; /* request */
        usec_t period_usec;
        bool measures_loss;
        unsigned n_sent, n_results, n_answered;
        usec_t round_trips_usec; /* their sum */
        char *error;             /* the first from the path */
} Icmp;

static void icmp_unable(Icmp *icmp, int error) {
        g_autofree char *text = dial_error_text(error);

        if (error == EACCES || error == EPERM)
                probe_finish(icmp->probe, OBSERVATION_ABSTAINED,
                                "no ICMP permission (net.ipv4.ping_group_range)");
        else
                probe_finish(icmp->probe, OBSERVATION_ABSTAINED, text);
}

/* All requests have their result, or the time is up. */
static void icmp_judge(Icmp *icmp) {
        Probe *probe = icmp->probe;
        Observation *observation = probe->observation;
        g_autofree char *failure = NULL;

        if (icmp->n_answered == 0) {
                failure = g_strdup(icmp->error ?: "no reply");
                return probe_finish(probe, OBSERVATION_FAILED, failure);
        }
        observation->first_byte = icmp->round_trips_usec / icmp->n_answered;
        if (icmp->measures_loss) /* the time between the requests is not the target's */
                observation->total = observation->resolve + observation->first_byte;
        failure = conditions_failure(probe->check, SUBJECT_LOSS, 100 - 100 * icmp->n_answered / icmp->n_sent)
                                  ?: conditions_failure(probe->check, SUBJECT_RTT, observation->first_byte);
        probe_finish(probe, failure ? OBSERVATION_FAILED : OBSERVATION_OK, failure ?: "");
}

static void on_echo(void *userdata, EchoResult result, usec_t round_trip_usec, const char *detail) {
        Icmp *icmp = userdata;

        if (result == ECHO_UNABLE)
                return probe_finish(icmp->probe, OBSERVATION_ABSTAINED, detail);
        if (result == ECHO_FAILED && !icmp->error)
                icmp->error = g_strdup(detail);
        if (result == ECHO_ANSWERED)
                probe_note_reached(icmp->probe);
        icmp->n_answered += result == ECHO_ANSWERED;
        icmp->round_trips_usec += round_trip_usec;
        if (!icmp->measures_loss || ++icmp->n_results == ECHO_LOSS_PACKETS)
                icmp_judge(icmp);
}

static int on_next(sd_event_source *source, uint64_t usec, void *userdata) {
        Icmp *icmp = userdata;

        if (echo_send(icmp->echo) < 0)
                return 0; /* earlier requests may still be answered */
        if (++icmp->n_sent < (icmp->measures_loss ? ECHO_LOSS_PACKETS : ECHO_PACKETS) &&
                        sd_event_source_set_time(source, usec + icmp->period_usec) >= 0)
                (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        return 0;
}

static int icmp_ask(Icmp *icmp) {
        Probe *probe = icmp->probe;
        const usec_t left = usec_sub(probe->deadline_usec, now_boottime());
        int r;

        r = echo_send(icmp->echo);
        if (r < 0)
                return r;
        icmp->n_sent = 1;
        icmp->period_usec = icmp->measures_loss ? MIN(left / 2 / ECHO_LOSS_PACKETS, LOSS_PERIOD_MAX_USEC)
                                                : probe->timeout / ECHO_PACKETS;
        return sd_event_add_time_relative(probe->context->network->event, &icmp->next, CLOCK_BOOTTIME,
                        icmp->period_usec, 10 * USEC_PER_MSEC, on_next, icmp);
}

/* The first address of a family that this node has a socket for. */
static void icmp_use_addresses(Icmp *icmp, const Address *addresses, size_t n) {
        Observation *observation = icmp->probe->observation;
        int r = -EADDRNOTAVAIL;

        for (size_t i = 0; i < n; i++) {
                r = echo_new(icmp->probe->context->icmp, addresses + i, on_echo, icmp, &icmp->echo);
                if (r < 0)
                        continue;
                g_free(observation->address);
                observation->address = address_to_string(addresses + i);
                r = icmp_ask(icmp);
                break;
        }
        if (r < 0)
                icmp_unable(icmp, -r);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Icmp *icmp = userdata;
        Probe *probe = icmp->probe;

        icmp->resolve = NULL;
        probe->observation->resolve = now_boottime() - probe->began_usec;
        probe->own_delay = answer->own_delay;
        probe_note_lookup(probe, answer);
        if (answer->result == RESOLVE_FOUND)
                icmp_use_addresses(icmp, answer->addresses, answer->n_addresses);
        else
                probe_finish(probe, probe_result_of_lookup(answer->result), answer->detail);
}

static int icmp_start(Probe *probe) {
        const char *host = probe->check->target;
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

static void icmp_expired(Probe *probe) {
        Icmp *icmp = probe->work;
        const char *detail;
        ResolveResult result;

        if (!icmp->resolve)
                return icmp_judge(icmp);

        result = resolve_expire(TAKE_PTR(icmp->resolve), &detail);
        probe_finish(probe, probe_result_of_lookup(result), detail);
}

static void icmp_cancel(Probe *probe) {
        Icmp *icmp = TAKE_PTR(probe->work);

        if (!icmp)
                return;
        (void) resolve_cancel(icmp->resolve);
        (void) echo_free(icmp->echo);
        (void) sd_event_source_disable_unref(icmp->next);
        g_free(icmp->error);
        g_free(icmp);
}

const ProbeVTable icmp_probe = {
        .start = icmp_start,
        .expired = icmp_expired,
        .cancel = icmp_cancel,
};
