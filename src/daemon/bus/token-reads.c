/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/token-reads.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "bus/internal.h"
#include "bus/recent-errors.h"
#include "bus/token-reply.h"
#include "bus/token-rows.h"
#include "cluster/tag-index.h"
#include "cluster/token-reach.h"
#include "model/tags.h"
#include "wire/codec.h"
#include "wire/json-writer.h"

typedef struct Listing Listing;

/* One of the three lists. */
typedef struct Resource {
        const ObjectType *type;
        const char *plural;
        bool (*may_read)(const Value *value, const ApiToken *token, const void *object);
        void (*collect)(Listing *listing);
        token_row_t *append;
} Resource;

struct Listing {
        const Resource *resource;
        Bus *bus;
        const ApiToken *token;
        const TokenFilter *filter;
        size_t limit;
        GTree *found; /* ID -> object: the rows of the page, and at least one more if a page follows */
};

static bool has_tags(const TokenFilter *filter) {
        return filter->tags && *filter->tags;
}

static bool is_listed(const Listing *listing, const void *object) {
        char *const *tags = *FIELD_AT(char **const, object_field(listing->resource->type, "tags"), object);

        return listing->resource->may_read(manager_value(listing->bus->manager), listing->token, object) &&
               (!has_tags(listing->filter) || tags_select(listing->filter->tags, tags));
}

/* records: sorted by ID */
static void collect_from(Listing *listing, Record *const *records, size_t n) {
        size_t n_taken = 0;

        for (size_t i = records_seek_after(records, n, listing->filter->after ?: "");
                        i < n && n_taken <= listing->limit; i++) {
                if (!is_listed(listing, records[i]->object))
                        continue;
                g_tree_insert(listing->found, records[i]->id, records[i]->object);
                n_taken++;
        }
}

/* ---- the lists ---- */

static bool sees_check(const Value *value, const ApiToken *token, const void *object) {
        return api_token_sees(token, object);
}

static bool owns_check(const Value *value, const ApiToken *token, const void *object) {
        return token_reads_check(token, object);
}

static bool owns_window(const Value *value, const ApiToken *token, const void *object) {
        return token_reads_window(value, token, object);
}

/* Entries of which one selects each row, or NULL if there are none. A foreign tag may have many unseen
 * checks. */
static char *const *narrowest_tags(const Listing *listing) {
        if (!has_tags(listing->filter))
                return listing->token->all ? NULL : listing->token->tags;
        for (char **tag = listing->filter->tags; *tag; tag++)
                if (!api_token_covers(listing->token, *tag))
                        return listing->token->tags;
        return listing->filter->tags;
}

/* A selected check has the entry as its tag, or else each of its parts. Then the rarest part is enough. */
static void collect_selected(Listing *listing, const char *entry) {
        g_auto(GStrv) parts = tag_parts(entry);
        size_t n, n_rarest = SIZE_MAX;
        Record *const *records = snapshot_tagged(listing->bus->snapshot, entry, &n), *const *rarest = NULL;

        collect_from(listing, records, n);
        if (!tag_is_combined(entry))
                return;
        for (char **part = parts; *part; part++) {
                records = snapshot_tagged(listing->bus->snapshot, *part, &n);
                if (n < n_rarest) {
                        rarest = records;
                        n_rarest = n;
                }
        }
        collect_from(listing, rarest, n_rarest);
}

static void collect_seen_checks(Listing *listing) {
        char *const *tags = narrowest_tags(listing);
        Record *const *records;
        size_t n;

        if (!tags) {
                records = value_slice(manager_value(listing->bus->manager), RECORD_CHECK, &n);
                collect_from(listing, records, n);
                return;
        }
        for (; *tags; tags++)
                collect_selected(listing, *tags);
}

static void collect_owned_checks(Listing *listing) {
        size_t n;
        Record *const *records =
                        value_index(manager_value(listing->bus->manager), RECORD_CHECK, VALUE_OWNED, &n);

        collect_from(listing, records, n);
}

static void collect_windows(Listing *listing) {
        size_t n;
        Record *const *records = value_slice(manager_value(listing->bus->manager), RECORD_WINDOW, &n);

        collect_from(listing, records, n);
}

static const Resource states = { &check_type, "checks", sees_check, collect_seen_checks,
        token_append_status };
static const Resource checks = { &check_type, "checks", owns_check, collect_owned_checks,
        token_append_check };
static const Resource windows = { &maintenance_type, "windows", owns_window, collect_windows,
        token_append_window };

/* ---- the calls ---- */

static void append_page(const Listing *listing, GString *json) {
        GTreeNode *node = g_tree_node_first(listing->found);
        const char *last = "";

        json_writer_begin_object(json);
        codec_append_name(json, listing->resource->plural);
        json_writer_begin_array(json);
        for (size_t i = 0; node && i < listing->limit; i++, node = g_tree_node_next(node)) {
                json_writer_begin_element(json);
                listing->resource->append(json, listing->bus, listing->token, g_tree_node_value(node));
                last = g_tree_node_key(node);
        }
        json_writer_end_array(json);
        json_writer_add_text(json, "next", node ? last : "");
        json_writer_end_object(json);
}

static int compare_ids(const void *a, const void *b) {
        return strcmp(a, b);
}

static int read_page(const Request *request, const Resource *resource, GString *json, sd_bus_error *reterr) {
        _cleanup_(token_filter_freep) TokenFilter *filter = NULL;
        g_autoptr(GTree) found = g_tree_new(compare_ids);
        Bus *bus = request->connection->bus;
        Listing listing;
        int r;

        r = bus_decode(bus, &token_filter_type, request->dictionary->str, (void **) &filter, reterr);
        if (r < 0)
                return r;
        if (filter->limit > API_ROWS_MAX)
                return bus_error_of_field(
                                bus, reterr, "limit", "too large; use at most " G_STRINGIFY(API_ROWS_MAX));

        listing = (Listing){
                .resource = resource,
                .bus = bus,
                .token = request->connection->token_caller->token,
                .filter = filter,
                .limit = filter->limit ?: API_ROWS_MAX,
                .found = found,
        };
        resource->collect(&listing);
        append_page(&listing, json);
        return 0;
}

/* What the token may not read gets the same answer as what is absent. */
static int read_one(const Request *request, const Resource *resource, GString *json, sd_bus_error *reterr) {
        const ApiToken *token = request->connection->token_caller->token;
        const void *object = value_listed(manager_value(request->manager),
                        document_list_of(resource->type->name), request->id);

        if (!object || !resource->may_read(manager_value(request->manager), token, object))
                return sd_bus_error_setf(
                                reterr, BUS_ERROR_NOT_FOUND, "There is no such %s.", resource->type->name);
        resource->append(json, request->connection->bus, token, object);
        return 0;
}

static int read_resource(const Request *request, const Resource *resource, sd_bus_error *reterr) {
        g_autoptr(GString) json = g_string_new(NULL);
        int r;

        assert(request->connection->token_caller);

        r = *request->id ? read_one(request, resource, json, reterr)
                         : read_page(request, resource, json, reterr);
        return r < 0 ? r : token_reply_body(request->message, TOKEN_DONE, json);
}

int token_read_status(const Request *request, sd_bus_error *reterr) {
        assert(request);

        return read_resource(request, &states, reterr);
}

int token_read_checks(const Request *request, sd_bus_error *reterr) {
        assert(request);

        return read_resource(request, &checks, reterr);
}

int token_read_windows(const Request *request, sd_bus_error *reterr) {
        assert(request);

        return read_resource(request, &windows, reterr);
}
