/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/retry.h"

#include <assert.h>
#include <glib.h>

#include "base/limits.h"

static const usec_t plan[] = {
        RETRY_SOONEST_USEC,
        15 * USEC_PER_SEC,
        30 * USEC_PER_SEC,
        1 * USEC_PER_MINUTE,
        2 * USEC_PER_MINUTE,
        5 * USEC_PER_MINUTE,
        10 * USEC_PER_MINUTE,
        15 * USEC_PER_MINUTE,
};

enum {
        PAUSES_MAX = G_N_ELEMENTS(plan) + GIVE_UP_USEC / (15 * USEC_PER_MINUTE),
        PLAN_BEATS_SERVER = 4 /* from this pause on, the server cannot shorten the delay */
};

static bool has(char *const *node_ids, const char *node_id) {
        return node_ids && g_strv_contains((const char *const *) node_ids, node_id);
}

const char *retry_node(char *const *able, const char *master, char *const *tried, bool master_last) {
        bool may_master = master && has(able, master) && !has(tried, master);

        if (may_master && !master_last)
                return master;
        for (char *const *node_id = able; node_id && *node_id; node_id++)
                if (!has(tried, *node_id) && g_strcmp0(*node_id, master) != 0)
                        return *node_id;
        return may_master ? master : NULL;
}

usec_t retry_delay(uint64_t pauses, usec_t retry_after_usec, uint64_t seed) {
        usec_t planned = plan[MIN(MAX(pauses, 1), G_N_ELEMENTS(plan)) - 1];
        usec_t wished = MIN(retry_after_usec, RETRY_AFTER_MAX_USEC);
        usec_t delay;

        if (wished == 0)
                delay = planned;
        else if (pauses < PLAN_BEATS_SERVER)
                delay = MAX(wished, USEC_PER_SEC);
        else
                delay = MAX(wished, planned);
        return delay + seed % (delay / 10);
}

void retry_note_node(char ***list, const char *node_id) {
        g_autoptr(GStrvBuilder) nodes = g_strv_builder_new();

        for (char **p = *list; p && *p; p++)
                if (g_strcmp0(*p, node_id) != 0)
                        g_strv_builder_add(nodes, *p);
        if (node_id)
                g_strv_builder_add(nodes, node_id);
        g_strfreev(*list);
        *list = g_strv_builder_end(nodes);
}

uint64_t retry_seed(const char *notice_id, const char *recipient, uint64_t attempts) {
        g_autofree char *text = NULL, *hash = NULL;

        assert(notice_id);
        assert(recipient);

        text = g_strdup_printf("%s\n%s\n%" G_GUINT64_FORMAT, notice_id, recipient, attempts);
        hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
        hash[16] = '\0';
        return g_ascii_strtoull(hash, /* endptr= */ NULL, /* base= */ 16);
}

bool retry_is_late(uint64_t pauses) {
        return pauses >= G_N_ELEMENTS(plan);
}

bool retry_gives_up(usec_t created_usec, usec_t now_usec, uint64_t pauses) {
        if (!retry_is_late(pauses))
                return false;
        return now_usec >= usec_add(created_usec, GIVE_UP_USEC) || pauses >= PAUSES_MAX;
}
