/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <assert.h>
#include <string.h>

#include "api/json.h"
#include "api/tag-filter.h"
#include "base/limits.h"
#include "base/names.h"
#include "client/internal.h"
#include "model/api-token.h"
#include "wire/codec.h"

/* ---- properties ---- */

int properties_request(const Client *client, const char *member, sd_bus_message **ret) {
        const Connection *connection = &client->connection;
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        int r;

        r = sd_bus_message_new_method_call(connection->bus, &request, connection->destination, BUS_PATH,
                        "org.freedesktop.DBus.Properties", member);
        if (r >= 0)
                r = sd_bus_message_append(request, "s", BUS_INTERFACE_MANAGER);
        if (r >= 0 && !connection->options.may_start)
                r = sd_bus_message_set_auto_start(request, /* b= */ 0);
        if (r >= 0)
                *ret = TAKE_PTR(request);
        return r;
}

#define CLOCK_ERROR_MIN_USEC (2 * USEC_PER_SEC)

/* "ConfigVersion" -> config_version; NULL: a newer daemon's */
static const Field *field_of_property(const ObjectType *type, const char *property) {
        g_autoptr(GString) name = g_string_new(NULL);

        for (const char *p = property; *p; p++) {
                if (g_ascii_isupper(*p) && p > property)
                        g_string_append_c(name, '_');
                g_string_append_c(name, g_ascii_tolower(*p));
        }
        return object_field(type, name->str);
}

static int read_property(sd_bus_message *m, const ObjectType *type, GString *json) {
        const char *property, *contents;
        const Field *field;
        int r;

        r = sd_bus_message_read_basic(m, 's', &property);
        if (r < 0)
                return r;
        field = field_of_property(type, property);
        if (!field)
                return sd_bus_message_skip(m, "v");
        r = sd_bus_message_peek_type(m, /* type= */ NULL, &contents);
        if (r < 0)
                return r;
        r = sd_bus_message_enter_container(m, 'v', contents);
        if (r < 0)
                return r;
        g_string_append_printf(json, "%s\"%s\":", json->len > 1 ? "," : "", field->name);
        r = message_read_json(m, contents, json, /* reterr_text= */ NULL);
        return r < 0 ? r : sd_bus_message_exit_container(m);
}

/* The codec may clear a field before it finds that the new value is wrong. */
static int update_all_or_nothing(const ObjectType *type, const GString *json, void *object) {
        void *trial = object_new(type);
        int r = codec_update_shown(type, json->str, json->len, trial);

        (void) object_free(type, trial);
        if (r < 0)
                return r;
        return codec_update_shown(type, json->str, json->len, object);
}

int properties_read(sd_bus_message *m, const ObjectType *type, void *object) {
        g_autoptr(GString) json = g_string_new("{");
        int r;

        r = sd_bus_message_enter_container(m, 'a', "{sv}");
        while (r >= 0 && (r = sd_bus_message_enter_container(m, 'e', "sv")) > 0) {
                r = read_property(m, type, json);
                if (r >= 0)
                        r = sd_bus_message_exit_container(m);
        }
        if (r < 0)
                return r;
        g_string_append_c(json, '}');
        return update_all_or_nothing(type, json, object);
}

/* A smaller difference may be the delay of the answer. */
void client_note_time(Client *client, const NodeInfo *node) {
        int64_t error = node->time > 0 ? g_get_real_time() - (int64_t) node->time : 0;

        client->clock_error = ABS(error) > (int64_t) CLOCK_ERROR_MIN_USEC ? error : 0;
}

usec_t client_time(const Client *client) {
        return (usec_t) (g_get_real_time() - client->clock_error);
}

int client_read_node(Client *client, NodeInfo **ret, ClientError *reterr) {
        _cleanup_(sd_bus_error_free) sd_bus_error error = SD_BUS_ERROR_NULL;
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL, *reply = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = node_info_new();
        usec_t timeout;
        int r;

        assert(client);
        assert(ret);

        timeout = client_timeout(client, /* method= */ NULL);
        r = properties_request(client, "GetAll", &request);
        if (r < 0)
                return client_error_set(reterr, r, "Cannot create the request: %s.", g_strerror(-r));
        r = sd_bus_call(client->connection.bus, request, timeout, &error, &reply);
        if (r < 0)
                return client_error_from_bus(client, reterr, &error, r, /* method= */ NULL, timeout);
        r = properties_read(reply, &node_info_type, node);
        if (r < 0)
                return client_error_not_understood(reterr, g_strerror(-r));
        r = version_accept(client, node->version, reterr);
        if (r < 0)
                return r;
        client_note_time(client, node);
        *ret = TAKE_PTR(node);
        return 0;
}

/* ---- lists ---- */

static const Method *page_method(char *const *tags) {
        return method_find(tags ? "ListTaggedChecks" : "ListChecks");
}

char *page_arguments(char *const *tags, unsigned offset, unsigned limit) {
        GString *json = g_string_new(NULL);

        g_string_printf(json, "{\"offset\":%u,\"limit\":%u", offset, limit);
        if (tags)
                codec_encode(&tag_filter_type, &(TagFilter){ .tags = (char **) tags },
                                g_string_append(json, ",\"filter\":"));
        return g_string_free(g_string_append_c(json, '}'), /* free_segment= */ FALSE);
}

/* A page is requested in advance: the daemon builds it while the client decodes the previous page. */
static int page_ask(Client *client, char *const *tags, unsigned offset, Pending *page, ClientError *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        g_autofree char *arguments = page_arguments(tags, offset, BUS_LIST_MAX);
        int r;

        r = request_new(client, page_method(tags), arguments, /* interactive= */ false, &request, reterr);
        return r < 0 ? r : pending_send(client, request, page, reterr);
}

static int read_pages(Client *client, char *const *tags, client_page_t take, void *userdata,
                ClientError *reterr) {
        _cleanup_(pending_done) Pending version = {}, page = {};
        unsigned offset = 0;
        uint64_t total = 0;
        int r;

        assert(client);
        assert(take);

        r = version_ask(client, &version, reterr);
        if (r >= 0)
                r = page_ask(client, tags, 0, &page, reterr);
        if (r >= 0)
                r = version_wait(client, &version, reterr);
        while (r >= 0) {
                _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
                _cleanup_(answer_freep) Answer *answer = NULL;
                bool asked = false;

                r = pending_wait(client, &page, &reply, reterr);
                offset += BUS_LIST_MAX;
                if (r >= 0 && offset < total) {
                        asked = true;
                        r = page_ask(client, tags, offset, &page, reterr);
                }
                if (r >= 0)
                        r = answer_read(page_method(tags), reply, &answer, reterr);
                if (r < 0)
                        break;
                total = MIN(answer->total, CHECKS_MAX + PEERS_MAX);
                take(answer_take(&answer->checks, check_info_free_item), userdata);
                if (offset >= total)
                        break;
                if (!asked) /* only the first page says how many there are */
                        r = page_ask(client, tags, offset, &page, reterr);
        }
        return r;
}

int client_read_checks(Client *client, char *const *tags, client_page_t take, void *userdata,
                ClientError *reterr) {
        const int r = read_pages(client, tags, take, userdata, reterr);
        const bool lacks_filter = tags && r == -EBADR; /* a daemon at LEVEL_MIN */

        if (!lacks_filter)
                return r;
        client_error_done(reterr);
        return read_pages(client, /* tags= */ NULL, take, userdata, reterr);
}

static const struct {
        const char *method;
        const ObjectType *type;
        GDestroyNotify free;
        size_t offset; /* in an Answer */
} lists[] = {
        { "ListChecks", &check_info_type, check_info_free_item, offsetof(Answer, checks) },
        { "ListAlerts", &alert_info_type, alert_info_free_item, offsetof(Answer, alerts) },
        { "ListAlertTypes", &preset_type, preset_free_item, offsetof(Answer, types) },
        { "ListPeers", &peer_info_type, peer_info_free_item, offsetof(Answer, peers) },
        { "ListWindows", &maintenance_info_type, maintenance_info_free_item, offsetof(Answer, windows) },
        { "ListPages", &page_type, page_free_item, offsetof(Answer, pages) },
        { "ListNotes", &note_info_type, note_info_free_item, offsetof(Answer, notes) },
        { "ListInvitations", &invitation_type, invitation_free_item, offsetof(Answer, invitations) },
        { "ListTokens", &token_info_type, token_info_free_item, offsetof(Answer, tokens) },
        { "ListTrust", &trust_info_type, trust_info_free_item, offsetof(Answer, entries) },
};

static size_t find_list(const char *method) {
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
                if (strcmp(lists[i].method, method) == 0)
                        return i;
        g_assert_not_reached();
}

const ObjectType *client_type(const char *method) {
        return lists[find_list(method)].type;
}

static void collect(GPtrArray *checks, void *userdata) {
        g_ptr_array_extend_and_steal(userdata, checks);
}

int client_read(Client *client, const char *method, GPtrArray **ret, ClientError *reterr) {
        const size_t i = find_list(method);
        _cleanup_(answer_freep) Answer *answer = NULL;
        int r;

        assert(ret);

        if (lists[i].type == &check_info_type) {
                g_autoptr(GPtrArray) checks = g_ptr_array_new_with_free_func(check_info_free_item);

                r = client_read_checks(client, /* tags= */ NULL, collect, checks, reterr);
                if (r >= 0)
                        *ret = g_steal_pointer(&checks);
                return r;
        }
        r = client_call(client, method, /* json= */ NULL, &answer, reterr);
        if (r >= 0)
                *ret = answer_take(
                                (GPtrArray **) (void *) ((char *) answer + lists[i].offset), lists[i].free);
        return r;
}

char *client_target_query(const char *target) {
        g_autofree char *query = client_arguments("target", target, NULL);

        return g_strdup_printf("{\"query\":%s}", query);
}

int client_find_checks(Client *client, const char *text, GPtrArray **ret, ClientError *reterr) {
        g_autofree char *json = client_arguments("text", text, NULL);
        _cleanup_(answer_freep) Answer *answer = NULL;
        int r;

        assert(ret);

        r = client_call(client, "FindChecks", json, &answer, reterr);
        if (r >= 0)
                *ret = answer_take(&answer->checks, check_info_free_item);
        return r;
}
