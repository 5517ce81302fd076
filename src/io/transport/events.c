/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rate limits for journal events, which other hosts can trigger at will. Each combination of kind, address
 * and peer is logged once per interval. An attacker may have many addresses, so all unauthenticated clients
 * also share one budget; the excess is logged as a count. Failed joins are always logged, because
 * admission.c limits them. */

#include <assert.h>

#include "transport/state.h"

#define LOGGED_MAX 256 /* then the table is cleared, to bound memory */

DEFINE_STRTAB(transport_event_kind, TransportEventKind, "stranger", "flood", "join-failed", "join-proven",
                "barred", "wrong-key", "refused", "unreachable", "protocol");

typedef struct LoggedEvent {
        usec_t at;
        unsigned suppressed;
} LoggedEvent;

/* the address as connections are counted: AddressKey */
static char *address_group(const char *address) {
        g_autofree char *host = NULL;
        Address numeric;
        AddressKey key;

        if (address_split(address, &host, NULL) < 0 || address_from_string(host, &numeric) < 0)
                return g_strdup(address);
        key = address_key(&numeric);
        return g_base64_encode(key.bytes, sizeof key.bytes);
}

static void emit(Transport *transport, TransportEventKind kind, const char *address, const char *node_id,
                const Fingerprint *fingerprint, const char *text, unsigned suppressed) {
        char buffer[FINGERPRINT_TEXT_SIZE];
        const TransportEvent event = {
                .kind = kind,
                .address = address,
                .node_id = node_id ?: "",
                .fingerprint = fingerprint ? fingerprint_to_string(fingerprint, buffer) : "",
                .text = text,
                .suppressed = suppressed,
        };

        if (transport->callbacks.event)
                transport->callbacks.event(transport->userdata, &event);
}

static int on_dropped(sd_event_source *source, uint64_t usec, void *userdata) {
        Transport *transport = userdata;
        g_autofree char *text =
                        g_strdup_printf("the last of %u more unauthenticated connections that were rejected",
                                        transport->n_dropped);

        transport->n_dropped = 0;
        transport->dropped_timer = sd_event_source_disable_unref(transport->dropped_timer);
        emit(transport, TRANSPORT_EVENT_UNAUTHENTICATED, transport->dropped_address, NULL, NULL, text, 0);
        return 0;
}

static void count_dropped(Transport *transport, const char *address) {
        transport->n_dropped++;
        g_free(transport->dropped_address);
        transport->dropped_address = g_strdup(address);
        if (!transport->dropped_timer)
                (void) sd_event_add_time_relative(transport->event, &transport->dropped_timer,
                                CLOCK_BOOTTIME, transport->times.event, 0, on_dropped, transport);
}

/* ret_suppressed: similar events that were dropped since the last one */
static bool may_log(Transport *transport, TransportEventKind kind, const char *address, const char *node_id,
                unsigned *ret_suppressed) {
        /* a client that knows the secret may claim any NodeID */
        bool is_peer = kind != TRANSPORT_EVENT_JOIN_PROVEN && node_id && link_by_node_id(transport, node_id);
        bool is_rejected = !is_peer && kind != TRANSPORT_EVENT_JOIN_PROVEN;
        bool is_dialled = kind == TRANSPORT_EVENT_UNREACHABLE || kind == TRANSPORT_EVENT_WRONG_KEY;
        g_autofree char *place = is_peer && !is_dialled ? g_strdup("") : address_group(address);
        g_autofree char *key = g_strdup_printf("%d %s %s", (int) kind, place, is_peer ? node_id : "");
        usec_t now = transport_now(transport);
        LoggedEvent *logged = g_hash_table_lookup(transport->logged, key);

        if (logged && usec_sub(now, logged->at) < transport->times.event) {
                logged->suppressed++;
                if (is_rejected)
                        count_dropped(transport, address);
                return false;
        }
        if (!is_peer && !admission_may_log(&transport->admission, now)) {
                if (is_rejected)
                        count_dropped(transport, address);
                return false;
        }
        *ret_suppressed = logged && is_peer ? logged->suppressed : 0;
        if (g_hash_table_size(transport->logged) >= LOGGED_MAX)
                g_hash_table_remove_all(transport->logged);
        logged = g_new0(LoggedEvent, 1);
        logged->at = now;
        (void) g_hash_table_insert(transport->logged, g_steal_pointer(&key), logged);
        return true;
}

void transport_log(Transport *transport, TransportEventKind kind, const char *address, const char *node_id,
                const Fingerprint *fingerprint, const char *text) {
        unsigned suppressed = 0;

        assert(transport);

        if (kind == TRANSPORT_EVENT_JOIN_FAILED || may_log(transport, kind, address, node_id, &suppressed))
                emit(transport, kind, address, node_id, fingerprint, text, suppressed);
}
