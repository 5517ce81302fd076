/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/lists.h"
#include "api/tag-filter.h"

#include "api/answer.h"
#include "api/form-fields.h"
#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/error.h"
#include "bus/internal.h"
#include "bus/long-reply.h"
#include "bus/message-size.h"
#include "bus/objects.h"
#include "bus/query.h"
#include "bus/recent-errors.h"
#include "bus/results.h"
#include "bus/summary.h"
#include "cluster/id-prefix.h"
#include "cluster/periods.h"
#include "cluster/token-reach.h"
#include "config/preset.h"
#include "model/node-check.h"
#include "model/tags.h"
#include "wire/codec.h"

#define FOUND_MAX 10 /* rows of FindChecks */
#define SUMMARIES_PENDING_MAX 32
#define CHECKS_PER_STEP 16 /* of GetSummary; the clock is read after each step */

static int new_list(const Request *request, sd_bus_message **ret) {
        int r;

        r = sd_bus_message_new_method_return(request->message, ret);
        return r < 0 ? r : sd_bus_message_open_container(*ret, 'a', "a{sv}");
}

static GPtrArray *show_rows(Bus *bus, RecordKind record_kind) {
        const ShownKind *kind = shown_kind(record_kind);
        GPtrArray *rows = object_list_new(kind->type);

        FOREACH (const void, object, snapshot_list(bus->snapshot, record_kind))
                g_ptr_array_add(rows, kind->show(bus, object));
        return rows;
}

static Answer *make_peers(Bus *bus, const ListRange *range) {
        Answer *results = answer_new();

        results->peers = show_rows(bus, RECORD_PEER);
        return results;
}

static Answer *make_checks(Bus *bus, const ListRange *range) {
        const uint64_t limit = MIN(range->limit ?: BUS_LIST_MAX, BUS_LIST_MAX);
        Answer *results = answer_new();

        results->checks = object_list_new(&check_info_type);
        FOREACH (const Check, check, snapshot_list(bus->snapshot, RECORD_CHECK)) {
                if (range->tags && !tags_select(range->tags, check->tags))
                        continue;
                if (results->total >= range->offset && results->checks->len < limit)
                        g_ptr_array_add(results->checks, show_check(bus, check));
                results->total++;
        }
        return results;
}

static Answer *make_alerts(Bus *bus, const ListRange *range) {
        Answer *results = answer_new();

        results->alerts = show_rows(bus, RECORD_ALERT);
        return results;
}

int list_peers(const Request *request, sd_bus_error *reterr) {
        results_send_objects(request, make_peers, /* tags= */ NULL);
        return 0;
}

int list_checks(const Request *request, sd_bus_error *reterr) {
        results_send_objects(request, make_checks, /* tags= */ NULL);
        return 0;
}

int list_tagged_checks(const Request *request, sd_bus_error *reterr) {
        _cleanup_(tag_filter_freep) TagFilter *filter = NULL;
        int r;

        r = bus_decode(request->connection->bus, &tag_filter_type, request->dictionary->str,
                        (void **) &filter, reterr);
        if (r < 0)
                return r;
        if (!filter->tags || !*filter->tags)
                return bus_error_setf(reterr, BUS_ERROR_INVALID, "The filter needs at least one tag.");

        results_send_objects(request, make_checks, filter->tags);
        return 0;
}

int find_checks(const Request *request, sd_bus_error *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        g_autoptr(GPtrArray) checks = checks_meant_by(manager_value(request->manager), request->text);
        int r;

        r = new_list(request, &reply);
        for (unsigned i = 0; r >= 0 && i < MIN(checks->len, FOUND_MAX); i++) {
                _cleanup_(check_info_freep) CheckInfo *row =
                                show_check(request->connection->bus, checks->pdata[i]);

                r = message_append_object(reply, &check_info_type, row);
        }
        if (r >= 0)
                r = sd_bus_message_close_container(reply);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int query_checks(const Request *request, sd_bus_error *reterr) {
        void *state;
        int r;

        r = query_begin(request, &state, reterr);
        if (r < 0)
                return r;
        long_reply_start(request->connection, request->message, &query_reply_kind, state);
        return 0;
}

static bool is_hidden(Bus *bus, const Check *check) {
        _cleanup_(check_info_freep) CheckInfo *row =
                        check->type == CHECK_NODE ? show_check(bus, check) : NULL;

        return row && node_check_is_hidden(row);
}

static const Field check_name_fields[] = {
        FIELD(Check, id, FIELD_STRING),
        FIELD(Check, name, FIELD_STRING),
        FIELD(Check, tags, FIELD_STRV),
        FIELD(Check, revision, FIELD_UINT),
};
const ObjectType check_name_type = OBJECT_TYPE(Check, "name", check_name_fields);

int list_check_names(const Request *request, sd_bus_error *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        Bus *bus = request->connection->bus;
        const GPtrArray *checks = snapshot_list(bus->snapshot, RECORD_CHECK);
        const uint64_t limit = MIN(request->limit ?: BUS_LIST_MAX, BUS_LIST_MAX);
        int r;

        r = new_list(request, &reply);
        for (uint64_t i = request->offset; r >= 0 && i < checks->len && i - request->offset < limit; i++)
                if (!is_hidden(bus, checks->pdata[i]))
                        r = message_append_object(reply, &check_name_type, checks->pdata[i]);
        if (r >= 0)
                r = sd_bus_message_close_container(reply);
        if (r >= 0)
                r = sd_bus_message_append(reply, "t", (uint64_t) checks->len);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int find_path(const Request *request, const ObjectType *type, sd_bus_error *reterr) {
        const void *object = value_listed(
                        manager_value(request->manager), document_list_of(type->name), request->id);
        g_autofree char *path = NULL;
        const RecordKind kind = record_kind_of(type);

        if (!object)
                return bus_error_setf(reterr, BUS_ERROR_NOT_FOUND, "There is no %s \"%.128s\".", type->name,
                                request->id);
        path = bus_object_path(kind, G_STRUCT_MEMBER(char *, object, shown_kind(kind)->id_offset));
        return sd_bus_reply_method_return(request->message, "o", path);
}

int list_alerts(const Request *request, sd_bus_error *reterr) {
        results_send_objects(request, make_alerts, /* tags= */ NULL);
        return 0;
}

static int append_trusted(sd_bus_message *reply, const TrustEntry *entry) {
        return message_append_object(reply, &trust_info_type,
                        &(TrustInfo){ .node_id = entry->node_id,
                                        .address = entry->address,
                                        .fingerprint = entry->fingerprint,
                                        .added_at = entry->added_at });
}

int list_trust(const Request *request, sd_bus_error *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        const TrustFile *trust = manager_trust(request->manager);
        int r;

        r = new_list(request, &reply);
        for (unsigned i = 0; r >= 0 && trust && trust->entries && i < trust->entries->len; i++)
                r = append_trusted(reply, g_ptr_array_index(trust->entries, i));
        if (r >= 0)
                r = sd_bus_message_close_container(reply);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int list_invitations(const Request *request, sd_bus_error *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        const Value *value = manager_value(request->manager);
        size_t n;
        Record *const *records = value_slice(value, RECORD_INVITATION, &n);
        int r;

        r = new_list(request, &reply);
        for (size_t i = 0; r >= 0 && i < n; i++)
                if (value_invitation(value, records[i]->id, manager_time(request->manager)))
                        r = message_append_object(reply, &invitation_type, records[i]->object);
        if (r >= 0)
                r = sd_bus_message_close_container(reply);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int list_tokens(const Request *request, sd_bus_error *reterr) {
        Answer *results = answer_new();

        results->tokens = tokens_list(manager_value(request->manager), manager_time(request->manager));
        results_send(request->connection, request->message, request->method, results);
        return 0;
}

static Answer *make_windows(Bus *bus, const ListRange *range) {
        Answer *results = answer_new();

        results->windows = periods_list(manager_value(bus->manager), manager_time(bus->manager));
        return results;
}

int list_windows(const Request *request, sd_bus_error *reterr) {
        results_send_objects(request, make_windows, /* tags= */ NULL);
        return 0;
}

int list_probes(const Request *request, sd_bus_error *reterr) {
        const uint64_t limit = MIN(request->limit ?: BUS_LIST_MAX, BUS_LIST_MAX);
        size_t n;
        Record *const *checks = value_slice(manager_value(request->manager), RECORD_CHECK, &n);
        Answer *results = answer_new();

        results->total = n;
        results->probes = object_list_new(&probe_info_type);
        for (uint64_t i = request->offset; i < n && i - request->offset < limit; i++) {
                ProbeInfo probe;

                if (manager_check_probe(request->manager, checks[i]->id, &probe))
                        g_ptr_array_add(results->probes, probe_info_copy(&probe));
        }
        results_send(request->connection, request->message, request->method, results);
        return 0;
}

int get_counters(const Request *request, sd_bus_error *reterr) {
        _cleanup_(counters_freep) Counters *counters = manager_counters(request->manager);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        int r;

        r = sd_bus_message_new_method_return(request->message, &reply);
        if (r >= 0)
                r = message_append_object(reply, &counters_type, counters);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int list_pages(const Request *request, sd_bus_error *reterr) {
        g_autoptr(GPtrArray) pages = value_in_order(manager_value(request->manager), RECORD_PAGE);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        int r;

        r = sd_bus_message_new_method_return(request->message, &reply);
        if (r >= 0)
                r = message_append_field(
                                reply, object_field(&answer_type, "pages"), &(Answer){ .pages = pages });
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

static int send_list(const Request *request, const ObjectType *type, const GPtrArray *rows) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        int r;

        r = new_list(request, &reply);
        for (unsigned i = 0; r >= 0 && i < rows->len; i++)
                r = message_append_object(reply, type, rows->pdata[i]);
        if (r >= 0)
                r = sd_bus_message_close_container(reply);
        return r < 0 ? r : sd_bus_send(NULL, reply, NULL);
}

int list_alert_types(const Request *request, sd_bus_error *reterr) {
        g_autoptr(GPtrArray) presets = manager_presets(request->manager);

        presets_complete(presets);
        return send_list(request, &preset_type, presets);
}

static RecentResults *make_recent_results(Manager *manager, const char *check_id) {
        g_autoptr(GPtrArray) probes = manager_check_recent_list(manager, check_id);
        g_autoptr(GStrvBuilder) results = g_strv_builder_new();
        RecentResults *row = recent_results_new();

        FOREACH (const RecentProbe, probe, probes)
                g_strv_builder_add(results, observation_result_to_string(probe->result));
        row->check_id = g_strdup(check_id);
        row->results = g_strv_builder_end(results);
        return row;
}

int list_recent_probes(const Request *request, sd_bus_error *reterr) {
        _cleanup_(recent_filter_freep) RecentFilter *filter = NULL;
        g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(recent_results_free_item);
        g_autofree char *error = NULL;

        if (codec_decode_as(&recent_filter_type, request->dictionary->str, request->dictionary->len,
                            CODEC_PEOPLE, (void **) &filter, &error) < 0)
                return bus_error_setf(reterr, BUS_ERROR_INVALID, "%s.", error);

        for (char **id = filter->checks; id && *id; id++)
                if (value_object(manager_value(request->manager), RECORD_CHECK, *id))
                        g_ptr_array_add(rows, make_recent_results(request->manager, *id));
        return send_list(request, &recent_results_type, rows);
}

int list_fields(const Request *request, sd_bus_error *reterr) {
        g_autoptr(GPtrArray) presets = manager_presets(request->manager), rows = NULL;

        presets_complete(presets);
        rows = form_fields_list(request->object, request->kind, presets);
        if (!rows)
                return bus_error_setf(reterr, BUS_ERROR_NOT_FOUND,
                                "There is no form for the object \"%.64s\" of the kind \"%.64s\".",
                                request->object, request->kind);
        return send_list(request, &form_field_type, rows);
}

/* ---- GetSummary() ---- */

typedef struct Walk {
        Bus *bus;
        Value *value; /* says which checks to add; each is read as it is at its turn */
        size_t position;
        OverviewBuilder *builder;
} Walk;

static void walk_free(void *state) {
        Walk *walk = state;

        (void) overview_builder_free(walk->builder);
        (void) value_unref(walk->value);
        g_free(walk);
}

static int append_summary(const Walk *walk, sd_bus_message *reply, size_t *size) {
        _cleanup_(overview_freep) Overview *overview = summary_finish(walk->bus, walk->builder);

        for (size_t i = 0; i < overview_type.n_fields; i++)
                *size += message_entry_size(&overview_type.fields[i], overview);
        return message_append_object(reply, &overview_type, overview);
}

static int walk_step(void *state, sd_bus_message *reply, size_t *size) {
        Walk *walk = state;
        const Value *current = snapshot_value(walk->bus->snapshot);
        size_t n;
        Record *const *records = value_slice(walk->value, RECORD_CHECK, &n);
        int r;

        for (const size_t end = MIN(n, walk->position + CHECKS_PER_STEP); walk->position < end;) {
                const Record *record = records[walk->position++];
                const Check *check = current == walk->value
                                                     ? record->object
                                                     : value_object(current, RECORD_CHECK, record->id);

                if (check)
                        summary_add_check(walk->bus, walk->builder, check);
        }
        if (walk->position < n)
                return 1;

        r = append_summary(walk, reply, size);
        return r < 0 ? r : 0;
}

int get_summary(const Request *request, sd_bus_error *reterr) {
        static const ReplyKind kind = {
                .append = walk_step,
                .free = walk_free,
                .advice = "Read the checks in pages with ListChecks().",
                .pending_max = SUMMARIES_PENDING_MAX,
        };
        Bus *bus = request->connection->bus;
        const Walk walk = {
                .bus = bus,
                .value = value_ref((Value *) snapshot_value(bus->snapshot)),
                .builder = overview_builder_new(),
        };

        long_reply_start(request->connection, request->message, &kind, g_memdup2(&walk, sizeof walk));
        return 0;
}
