/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/target-dial.h"

#include <errno.h>

#include "net/route.h"
#include "probes/context.h"
#include "probes/proxy-control.h"

struct TargetDial {
        Proxy *proxy; /* nullptr: the connection is direct, and has no control */
        ProxyControl *control;
        Route *route;
        dial_done_t done;
        void *userdata;
};

static void on_routed(void *userdata, const DialOutcome *outcome) {
        TargetDial *dial = userdata;

        dial->route = nullptr; /* it frees itself */
        dial->done(dial->userdata, outcome);
        (void) target_dial_cancel(dial);
}

/* The route has blamed the proxy for the silence, but the proxy has answered its control request. */
static void on_target_silent(void *userdata, const DialOutcome *of_route) {
        TargetDial *dial = userdata;
        g_autofree char *detail = proxy_text(dial->proxy, "the server does not answer");
        DialOutcome outcome = *of_route;

        outcome.result = DIAL_FAILED;
        outcome.kind = REASON_TIMEOUT;
        outcome.detail = detail;
        outcome.blames_proxy = false;
        on_routed(dial, &outcome);
}

int target_dial_start(Probe *probe, const char *host, uint16_t port, dial_done_t done, void *userdata,
                TargetDial **ret) {
        RouteOptions options = {
                .network = probe->context->network,
                .dial = probe_dial_options(probe),
                .deadline_usec = probe->deadline_usec,
                .patience_usec = probe->patience,
        };
        Proxy *proxy = nullptr;
        const char *problem;
        TargetDial *dial;

        if (proxy_is_set(probe->check->proxy) && proxy_new(probe->check->proxy, &proxy, &problem) < 0)
                return -EINVAL;

        dial = g_new(TargetDial, 1);
        *dial = (TargetDial){ .proxy = proxy, .done = done, .userdata = userdata };
        if (proxy)
                dial->control = proxy_control_new(options.network, proxy,
                                probe->deadline_usec - probe->timeout / 2, probe->deadline_usec);
        options.proxy = proxy;
        dial->route = route_start(&options, host, port, on_routed, dial);
        *ret = dial;
        return 0;
}

void target_dial_expire(TargetDial *dial) {
        const bool target_is_silent =
                        route_awaits_tunnel(dial->route) && proxy_control_is_answered(dial->control);

        route_expire(dial->route, target_is_silent ? on_target_silent : on_routed);
}

TargetDial *target_dial_cancel(TargetDial *dial) {
        if (!dial)
                return nullptr;
        (void) route_cancel(dial->route);
        (void) proxy_control_free(dial->control);
        (void) proxy_free(dial->proxy);
        g_free(dial);
        return nullptr;
}
