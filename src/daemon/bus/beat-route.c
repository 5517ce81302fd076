/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/beat-route.h"

#include "base/list.h"
#include "base/text.h"
#include "bus/internal.h"

/* With beat_url, the administrator has chosen the only way, and the nodes' own ports may be closed. */
static int append_hosts(sd_bus_message *reply, const Value *value) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);
        g_autoptr(GPtrArray) hosts = g_ptr_array_new_with_free_func(g_free);
        const ClusterMeta *meta = value_meta(value);
        const bool has_one_url = meta && text_is_set(meta->beat_url);

        FOREACH (const Peer, peer, peers) {
                uint16_t port;
                char *host;

                if (!has_one_url && address_split(peer->advertise ?: "", &host, &port) >= 0)
                        g_ptr_array_add(hosts, host);
        }
        g_ptr_array_add(hosts, NULL);
        return sd_bus_message_append_strv(reply, (char **) hosts->pdata);
}

int get_beat_route(const Request *request, sd_bus_error *reterr) {
        const Value *value = snapshot_value(request->connection->bus->snapshot);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        g_autofree char *pin = beat_key_pin(value_beat_key(value));
        int r;

        r = sd_bus_message_new_method_return(request->message, &reply);
        if (r >= 0)
                r = append_hosts(reply, value);
        if (r >= 0)
                r = sd_bus_message_append(reply, "s", pin ?: "");
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int reply_beat_key(const Request *request, sd_bus_error *reterr) {
        const Value *value = snapshot_value(request->connection->bus->snapshot);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        int r;

        r = sd_bus_message_new_method_return(request->message, &reply);
        if (r >= 0)
                r = sd_bus_message_sensitive(reply);
        if (r >= 0)
                r = sd_bus_message_append(reply, "s", value_beat_key(value) ?: "");
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}
