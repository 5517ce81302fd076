/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/failing-alerts.h"

#include "base/text.h"

static bool has_sender(const AlertInfo *alert, const GPtrArray *peers) {
        FOREACH (const PeerInfo, peer, peers)
                if (peer->live && peer_is_among(&peer->peer, alert->alert.senders) &&
                                !(alert->lacking && g_strv_contains((const char *const *) alert->lacking,
                                                                    peer->peer.node_id)))
                        return true;
        return false;
}

bool alert_is_failing(const AlertInfo *alert, const GPtrArray *peers) {
        return !alert->alert.disabled && (alert->failing_since > 0 || !has_sender(alert, peers));
}

const char *alert_failure_reason(const AlertInfo *alert) {
        if (alert->failing_since == 0)
                return "no live node can send it";
        return alert->answer ?: "";
}

char *failing_alerts_text(const GPtrArray *alerts, const GPtrArray *peers) {
        g_autoptr(GString) names = g_string_new(NULL);
        const AlertInfo *last = NULL;
        const char *reason;
        unsigned n = 0;

        FOREACH (const AlertInfo, alert, alerts) {
                if (!alert_is_failing(alert, peers))
                        continue;
                g_string_append_printf(names, "%s%s", n > 0 ? ", " : "", alert->alert.name ?: "");
                last = alert;
                n++;
        }
        if (!last)
                return NULL;
        if (n > 1)
                return g_strdup_printf("%u alerts are failing: %s", n, names->str);
        reason = alert_failure_reason(last);
        return g_strdup_printf(
                        "Alert %s is failing%s%s", names->str, text_is_set(reason) ? ": " : "", reason);
}
