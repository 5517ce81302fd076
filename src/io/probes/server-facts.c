/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/server-facts.h"

#include <gnutls/crypto.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"

#define SHA256_BYTES 32

/* A list of what is allowed, because any other header may carry a session or echo a request. Request IDs
 * come first, so that the limit spares them. */
static const char *const identifying_headers[] = { "x-request-id", "request-id", "x-correlation-id",
        "cf-ray", "x-amzn-requestid", "x-amz-request-id", "x-amz-cf-id", "x-amzn-trace-id", "x-azure-ref",
        "x-ms-request-id", "x-github-request-id", "fly-request-id", "x-vercel-id", "x-cloud-trace-context",
        "x-varnish", "server", "via", "x-served-by", "x-backend-server", "x-cache", NULL };

static ServerFacts *server_facts_of(Observation *observation) {
        observation->facts = observation->facts ?: server_facts_new();
        return observation->facts;
}

/* NULL: the list is incomplete or too long, so it cannot be compared. */
static char *address_list(const ResolveAnswer *answer) {
        g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *list = NULL;

        if (answer->lacks_family || answer->has_more)
                return NULL;
        for (size_t i = 0; i < answer->n_addresses; i++)
                g_ptr_array_add(texts, address_to_string(&answer->addresses[i]));
        g_ptr_array_sort(texts, compare_strings_at);
        g_ptr_array_add(texts, NULL);
        list = g_strjoinv(", ", (char **) texts->pdata);
        return strlen(list) <= EVIDENCE_VALUE_MAX_BYTES ? TAKE_PTR(list) : NULL;
}

void server_facts_note_addresses(Observation *observation, const ResolveAnswer *answer) {
        if (observation->facts)
                g_clear_pointer(&observation->facts->addresses, g_free);
        if (!answer->is_literal)
                server_facts_of(observation)->addresses = address_list(answer);
}

void server_facts_note_dial(Observation *observation, bool is_connected) {
        if (!observation->facts)
                return;
        g_clear_pointer(&observation->facts->certificate, g_free);
        observation->facts->was_connected = is_connected;
}

void server_facts_note_certificate(Observation *observation, const TlsPeer *peer) {
        uint8_t hash[SHA256_BYTES];

        if (observation->facts)
                g_clear_pointer(&observation->facts->certificate, g_free);
        if (peer && peer->n_sent > 0 &&
                        gnutls_hash_fast(GNUTLS_DIG_SHA256, peer->sent[0].data, peer->sent[0].size, hash) >=
                                        0)
                server_facts_of(observation)->certificate =
                                g_strdup_printf("%02X:%02X:%02X:%02X", hash[0], hash[1], hash[2], hash[3]);
}

void server_facts_note_origin(Observation *observation, const char *origin) {
        ServerFacts *facts = server_facts_of(observation);
        g_autofree char *before = NULL, *route = NULL;

        if (g_str_equal(route_last_origin(facts->route), origin))
                return;
        before = TAKE_PTR(facts->route);
        route = before ? g_strjoin(" ", before, origin, NULL) : g_strdup(origin);
        facts->route = text_clean(route, DETAIL_MAX_BYTES);
}

void server_facts_note_headers(Observation *observation, const HttpHead *head) {
        g_autoptr(GStrvBuilder) headers = g_strv_builder_new();
        ServerFacts *facts = server_facts_of(observation);
        unsigned n = 0;

        for (const char *const *name = identifying_headers; *name && n < EVIDENCE_HEADERS_MAX; name++) {
                g_autofree char *value =
                                text_clean(http_head_value(head, *name) ?: "", EVIDENCE_VALUE_MAX_BYTES);
                g_autofree char *line = g_strjoin(": ", *name, value, NULL);

                if (!*value)
                        continue;
                g_strv_builder_add(headers, line);
                n++;
        }
        g_strfreev(facts->headers);
        facts->headers = n > 0 ? g_strv_builder_end(headers) : NULL;
}
