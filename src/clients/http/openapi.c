/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/openapi.h"

#include <assert.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "api/acknowledge.h"
#include "api/methods.h"
#include "base/limits.h"
#include "http/api-problem.h"
#include "http/api-routes.h"
#include "model/info.h"
#include "model/maintenance.h"
#include "model/wait.h"

#define NAMES(...) ((const char *const[]){ __VA_ARGS__, NULL })

/* An object with the fields of a type that have FIELD_TOKEN, or that are named here. */
typedef struct Schema {
        const char *name;
        const ObjectType *type;
        bool has_settings;        /* the fields with FIELD_TOKEN; the named ones are then read-only */
        const char *const *names; /* NULL: none */
} Schema;

static const Schema schemas[] = {
        { "Status", &check_info_type, false, token_status_fields },
        { "Check", &check_type, true, NULL },
        { "Window", &maintenance_info_type, true, token_window_fields },
        { "Selection", &acknowledge_request_type, false, NAMES("checks", "tags") },
        { "Acknowledgement", &acknowledge_request_type, false,
                        NAMES("checks", "tags", "duration", "reason") },
        { "Wait", &wait_request_type, false, NAMES("checks", "tags", "timeout") },
        { "NotUp", &not_up_type, false, not_up_token_fields },
};

/* An object with one array. */
typedef struct ListSchema {
        const char *name;
        const char *member;
        const char *item; /* a schema; NULL: a string */
        bool has_pages;
} ListSchema;

static const ListSchema list_schemas[] = {
        { "StatusList", "checks", "Status", true },
        { "CheckList", "checks", "Check", true },
        { "WindowList", "windows", "Window", true },
        { "Names", "checks", NULL, false },
};

static const char *const meanings[_TOKEN_OUTCOME_MAX] = {
        [TOKEN_DONE] = "Success.",
        [TOKEN_CREATED] = "It was added.",
        [TOKEN_REMOVED] = "It was removed, or was absent.",
        [TOKEN_BAD] = "The token is missing or wrong, has ended, or was removed.",
        [TOKEN_FORBIDDEN] = "The token lacks the right, or the request is outside its scope.",
        [TOKEN_NOT_FOUND] = "It does not exist, or the token may not read it.",
        [TOKEN_CONFLICT] = "The name belongs to another owner, or the change is not possible now.",
        [TOKEN_TOO_LARGE] = "The body is too large.",
        [TOKEN_INVALID] = "A value is invalid, or names an unknown check or tag.",
        [TOKEN_TOO_MANY] = "The token has made too many calls.",
        [TOKEN_NO_QUORUM] = "The node has no quorum, or was stalled. Nothing was changed.",
        [TOKEN_UNKNOWN_OUTCOME] = "The call got no answer. A change may have been applied.",
        [TOKEN_NOT_UP] = "The wait has timed out. The member checks lists the failing checks.",
        [TOKEN_UNAVAILABLE] = "The node cannot take the call, or the nodes cannot judge the checks.",
};

/* ---- JSON ---- */

/* Returns the member, and adds it if it is absent. */
static JsonObject *child(JsonObject *parent, const char *name) {
        if (!json_object_has_member(parent, name))
                json_object_set_object_member(parent, name, json_object_new());
        return json_object_get_object_member(parent, name);
}

static JsonArray *array_child(JsonObject *parent, const char *name) {
        if (!json_object_has_member(parent, name))
                json_object_set_array_member(parent, name, json_array_new());
        return json_object_get_array_member(parent, name);
}

static JsonObject *append_object(JsonArray *array) {
        JsonObject *object = json_object_new();

        json_array_add_object_element(array, object);
        return object;
}

static void set_type(JsonObject *schema, const char *type) {
        json_object_set_string_member(schema, "type", type);
}

static void refer(JsonObject *schema, const char *name) {
        g_autofree char *pointer = g_strconcat("#/components/schemas/", name, NULL);

        json_object_set_string_member(schema, "$ref", pointer);
}

/* ---- schemas ---- */

static void describe_values(JsonObject *schema, const Field *field) {
        const bool is_kind = field->names == &check_kind_table;

        for (int value = 0; value < (int) field->names->n; value++) {
                const char *name = strtab_to_string(field->names, value);

                if (!is_kind || g_strv_contains(api_token_kinds, name))
                        json_array_add_string_element(array_child(schema, "enum"), name);
        }
}

static void describe_type(JsonObject *schema, const Field *field) {
        switch (field->type) {
        case FIELD_BOOL:
                return set_type(schema, "boolean");
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_USEC:
                return set_type(schema, "integer");
        case FIELD_STRV:
                set_type(schema, "array");
                return set_type(child(schema, "items"), "string");
        case FIELD_ENUM:
                set_type(schema, "string");
                return describe_values(schema, field);
        case FIELD_DURATION:
                set_type(schema, "string");
                return json_object_set_string_member(schema, "example", "1m30s");
        case FIELD_TIME: /* no format "date-time", because it may be empty */
                set_type(schema, "string");
                return json_object_set_string_member(schema, "example", "2026-11-17T14:09:00Z");
        case FIELD_STRING:
                if (!(field->flags & FIELD_NUMERIC))
                        return set_type(schema, "string");
                set_type(append_object(array_child(schema, "oneOf")), "string");
                return set_type(append_object(array_child(schema, "oneOf")), "integer");
        case FIELD_OBJECT:
        case FIELD_LIST:
        case FIELD_JSON:
                assert(!"no field of a token has this type");
        }
}

static void describe_field(JsonObject *schema, const Field *field) {
        describe_type(schema, field);
        if (field->help)
                json_object_set_string_member(schema, "description", field->help);
        if (field->flags & FIELD_SECRET)
                json_object_set_boolean_member(schema, "writeOnly", TRUE);
}

static void describe_object(JsonObject *object, const Schema *schema) {
        const ObjectType *type = schema->type;

        set_type(object, "object");
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const bool is_setting = schema->has_settings && field->flags & FIELD_TOKEN;
                const bool is_named = schema->names && g_strv_contains(schema->names, field->name);
                JsonObject *property;

                if (!is_setting && !is_named)
                        continue;
                property = child(child(object, "properties"), field->name);
                describe_field(property, field);
                if (schema->has_settings && !is_setting)
                        json_object_set_boolean_member(property, "readOnly", TRUE);
                if (field->flags & FIELD_REQUIRED)
                        json_array_add_string_element(array_child(object, "required"), field->name);
        }
}

static void add_list(JsonObject *object, const char *member, const char *item) {
        JsonObject *list = child(child(object, "properties"), member);

        set_type(list, "array");
        if (item)
                refer(child(list, "items"), item);
        else
                set_type(child(list, "items"), "string");
}

static void add_property(JsonObject *object, const char *name, const char *type, const char *description) {
        JsonObject *property = child(child(object, "properties"), name);

        set_type(property, type);
        json_object_set_string_member(property, "description", description);
}

static void describe_list(JsonObject *object, const ListSchema *schema) {
        set_type(object, "object");
        add_list(object, schema->member, schema->item);
        json_array_add_string_element(array_child(object, "required"), schema->member);
        if (schema->has_pages)
                add_property(object, "next", "string",
                                "The parameter after for the next page, or empty on the last page");
}

static void describe_problem(JsonObject *object) {
        set_type(object, "object");
        add_property(object, "type", "string", "Always about:blank");
        add_property(object, "title", "string", "The phrase of the status");
        add_property(object, "status", "integer", "The status of the response");
        add_property(object, "code", "string", "The kind of the error, for programs");
        add_property(object, "detail", "string", "The cause, for people");
        add_property(object, "field", "string", "The member or parameter that has caused the error, if any");
        add_list(object, "checks", "NotUp");
}

static void describe_components(JsonObject *components) {
        JsonObject *all = child(components, "schemas");
        JsonObject *token = child(child(components, "securitySchemes"), "token");

        set_type(token, "http");
        json_object_set_string_member(token, "scheme", "bearer");
        for (size_t i = 0; i < G_N_ELEMENTS(schemas); i++)
                describe_object(child(all, schemas[i].name), &schemas[i]);
        for (size_t i = 0; i < G_N_ELEMENTS(list_schemas); i++)
                describe_list(child(all, list_schemas[i].name), &list_schemas[i]);
        describe_problem(child(all, "Problem"));
        set_type(child(all, "WaitResult"), "object");
        add_property(child(all, "WaitResult"), "total", "integer", "The number of checks that are up");
        set_type(child(all, "Description"), "object");
}

/* ---- operations ---- */

static bool may_end_in(const ApiRoute *route, TokenOutcome outcome) {
        const bool puts = g_str_equal(route->verb, "PUT"), deletes = g_str_equal(route->verb, "DELETE");

        if (!route->method)
                return outcome == TOKEN_DONE;
        switch (outcome) {
        case TOKEN_DONE:
                return !deletes;
        case TOKEN_CREATED:
                return puts;
        case TOKEN_REMOVED:
                return deletes;
        case TOKEN_NOT_FOUND:
                return route->flags & API_NAMED && g_str_equal(route->verb, "GET");
        case TOKEN_CONFLICT:
                return !g_str_equal(route->verb, "GET");
        case TOKEN_TOO_LARGE:
                return route->request;
        case TOKEN_NOT_UP:
                return method_has_flag(route->method, METHOD_TOKEN_WAITS);
        default:
                return true;
        }
}

static void set_content(JsonObject *body, const char *content_type, const char *schema) {
        refer(child(child(child(body, "content"), content_type), "schema"), schema);
}

/* Several outcomes share a status, so each adds a line to its description. */
static void add_response(JsonObject *responses, const ApiRoute *route, TokenOutcome outcome) {
        const unsigned status = api_status_of(outcome);
        g_autofree char *key = g_strdup_printf("%u", status);
        JsonObject *response = child(responses, key);
        g_autofree char *lines = NULL;

        if (status < 400) {
                json_object_set_string_member(response, "description", meanings[outcome]);
                if (route->response)
                        set_content(response, "application/json", route->response);
                return;
        }
        lines = g_strdup_printf("%s- `%s`: %s\n",
                        json_object_get_string_member_with_default(response, "description", ""),
                        token_outcome_to_string(outcome), meanings[outcome]);
        json_object_set_string_member(response, "description", lines);
        set_content(response, "application/problem+json", "Problem");
        if (status == 429 || status == 503)
                set_type(child(child(child(response, "headers"), "Retry-After"), "schema"), "integer");
}

static void describe_responses(JsonObject *responses, const ApiRoute *route) {
        JsonObject *other;

        for (TokenOutcome outcome = 0; outcome < _TOKEN_OUTCOME_MAX; outcome++)
                if (may_end_in(route, outcome))
                        add_response(responses, route, outcome);

        other = child(responses, "default");
        json_object_set_string_member(other, "description", "The request has not reached the daemon.");
        set_content(other, "application/problem+json", "Problem");
}

static JsonObject *add_parameter(JsonObject *operation, const char *name, const char *place) {
        JsonObject *parameter = append_object(array_child(operation, "parameters"));

        json_object_set_string_member(parameter, "name", name);
        json_object_set_string_member(parameter, "in", place);
        return parameter;
}

static void describe_parameters(JsonObject *operation, const ApiRoute *route) {
        if (route->flags & API_NAMED) {
                JsonObject *name = add_parameter(operation, "name", "path");

                json_object_set_boolean_member(name, "required", TRUE);
                set_type(child(name, "schema"), "string");
        }
        for (size_t i = 0; route->flags & API_LIST && i < token_filter_type.n_fields; i++) {
                const Field *field = &token_filter_type.fields[i];
                JsonObject *parameter = add_parameter(operation, field->name, "query");

                json_object_set_boolean_member(parameter, "explode", FALSE); /* a list has commas */
                describe_field(child(parameter, "schema"), field);
        }
}

static void describe_access(JsonObject *operation, const ApiRoute *route) {
        JsonArray *security = array_child(operation, "security");
        const char *action = route->method ? method_find(route->method)->action : NULL;
        g_autofree char *text =
                        action ? g_strdup_printf("The token needs the right %s.", strrchr(action, '.') + 1)
                               : NULL;

        if (route->method)
                (void) array_child(append_object(security), "token");
        if (text)
                json_object_set_string_member(operation, "description", text);
}

static void describe_route(JsonObject *paths, const ApiRoute *route) {
        g_autofree char *path = g_strconcat(
                        API_PREFIX, route->resource, route->flags & API_NAMED ? "/{name}" : "", NULL);
        g_autofree char *verb = g_ascii_strdown(route->verb, -1);
        JsonObject *operation = child(child(paths, path), verb);

        json_object_set_string_member(operation, "operationId", route->operation);
        json_object_set_string_member(operation, "summary", route->summary);
        describe_access(operation, route);
        describe_parameters(operation, route);
        if (route->request) {
                json_object_set_boolean_member(child(operation, "requestBody"), "required", TRUE);
                set_content(child(operation, "requestBody"), "application/json", route->request);
        }
        describe_responses(child(operation, "responses"), route);
}

char *openapi_describe(void) {
        g_autoptr(JsonObject) root = json_object_new();
        g_autoptr(JsonNode) node = json_node_init_object(json_node_alloc(), root);

        json_object_set_string_member(root, "openapi", "3.0.3");
        json_object_set_string_member(child(root, "info"), "title", "quptime");
        /* That of the API. Any client can read this, and need not learn the release. */
        json_object_set_string_member(child(root, "info"), "version", "1");
        for (const ApiRoute *route = api_routes; route->verb; route++)
                describe_route(child(root, "paths"), route);
        describe_components(child(root, "components"));
        return json_to_string(node, /* pretty= */ TRUE);
}
