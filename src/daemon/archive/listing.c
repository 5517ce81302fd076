/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/listing.h"

#include "base/list.h"

#define LISTINGS_MAX 4
#define KEPT_USEC (30 * USEC_PER_SEC)

typedef struct Listing {
        char *key;
        GPtrArray *rows;
        usec_t at;
} Listing;

static void listing_free(void *p) {
        Listing *listing = p;

        g_free(listing->key);
        g_ptr_array_unref(listing->rows);
        g_free(listing);
}

GPtrArray *listings_new(void) {
        return g_ptr_array_new_with_free_func(listing_free);
}

void listings_put(GPtrArray *listings, const char *key, GPtrArray *rows_consumed, usec_t now) {
        Listing *listing = g_new(Listing, 1);

        *listing = (Listing){ g_strdup(key), rows_consumed, now };
        if (listings->len == LISTINGS_MAX)
                g_ptr_array_remove_index(listings, 0);
        g_ptr_array_add(listings, listing);
}

GPtrArray *listings_take(GPtrArray *listings, const char *key) {
        FOREACH (Listing, listing, listings)
                if (g_str_equal(listing->key, key)) {
                        GPtrArray *rows = g_ptr_array_ref(listing->rows);

                        (void) g_ptr_array_remove(listings, listing);
                        return rows;
                }
        return NULL;
}

void listings_expire(GPtrArray *listings, usec_t now) {
        while (listings->len > 0 && ((const Listing *) listings->pdata[0])->at + KEPT_USEC <= now)
                g_ptr_array_remove_index(listings, 0);
}
