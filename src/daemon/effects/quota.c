/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/quota.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"

struct Quota {
        GPtrArray *taken; /* one node ID for each running test */
};

Quota *quota_new(void) {
        Quota *quota = g_new0(Quota, 1);

        quota->taken = g_ptr_array_new_with_free_func(g_free);
        return quota;
}

Quota *quota_free(Quota *quota) {
        if (!quota)
                return NULL;

        g_ptr_array_unref(quota->taken);
        g_free(quota);
        return NULL;
}

static unsigned n_of_node(const Quota *quota, const char *node_id) {
        unsigned n = 0;

        for (unsigned i = 0; i < quota->taken->len; i++)
                n += strcmp(g_ptr_array_index(quota->taken, i), node_id) == 0;
        return n;
}

bool quota_take(Quota *quota, const char *node_id, char **reterr_text) {
        assert(quota);
        assert(node_id);
        assert(reterr_text);

        if (n_of_node(quota, node_id) >= TESTS_PER_NODE)
                *reterr_text = g_strdup_printf(
                                "This node already has %d tests in progress. Wait for one to finish.",
                                TESTS_PER_NODE);
        else if (quota->taken->len >= TESTS_AT_ONCE)
                *reterr_text = g_strdup_printf(
                                "The cluster already has %d tests in progress. Try again in a minute.",
                                TESTS_AT_ONCE);
        else {
                g_ptr_array_add(quota->taken, g_strdup(node_id));
                return true;
        }
        return false;
}

void quota_return(Quota *quota, const char *node_id) {
        guint i;

        assert(quota);

        if (g_ptr_array_find_with_equal_func(quota->taken, node_id, g_str_equal, &i))
                g_ptr_array_remove_index_fast(quota->taken, i);
}
