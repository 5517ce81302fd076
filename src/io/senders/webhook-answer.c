/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/webhook-answer.h"

#include <assert.h>
#include <curl/curl.h>
#include <json-glib/json-glib.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "net/http-url.h"
#include "senders/redact.h"
#include "wire/codec.h"
#include "wording/texts.h"

enum { REASON_READ_BYTES = 4096, REASON_UNITS = 200 };

/* NULL if the body is not JSON. */
static JsonNode *parse_body(const char *body, size_t size, JsonParser *parser) {
        if (json_guard(body, size, NULL) < 0 ||
                        !json_parser_load_from_data(parser, body, (gssize) size, NULL))
                return NULL;
        return json_parser_get_root(parser);
}

/* These accept NULL and nodes of other types. */

static JsonNode *member(JsonNode *node, const char *name) {
        return node && JSON_NODE_HOLDS_OBJECT(node)
                               ? json_object_get_member(json_node_get_object(node), name)
                               : NULL;
}

static JsonNode *element(JsonNode *node, unsigned i) {
        JsonArray *array = node && JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;

        return array && i < json_array_get_length(array) ? json_array_get_element(array, i) : NULL;
}

static double number(JsonNode *node) {
        GType type = node ? json_node_get_value_type(node) : G_TYPE_INVALID;

        return type == G_TYPE_INT64 || type == G_TYPE_DOUBLE ? json_node_get_double(node) : 0;
}

/* The first text under the names that services use for errors. */
static const char *find_reason(JsonNode *node) {
        static const char *const names[] = { "errors", "errorDescription", "error", "error-text", "message",
                "description", "msg", "messages", "recipients", "reason" };
        const char *text = node && JSON_NODE_HOLDS_VALUE(node) ? json_node_get_string(node) : NULL;

        for (unsigned i = 0; !text && element(node, i); i++)
                text = find_reason(element(node, i));
        for (size_t i = 0; node && !text && i < G_N_ELEMENTS(names); i++)
                text = find_reason(member(node, names[i]));
        return text_is_set(text) ? text : NULL;
}

static bool equals(JsonNode *node, const Tree *scalar) {
        g_autofree char *printed = NULL;

        if (!preset_is_literal(scalar))
                return JSON_NODE_HOLDS_VALUE(node) &&
                       g_strcmp0(json_node_get_string(node), scalar->text) == 0;
        printed = json_to_string(node, /* pretty= */ FALSE);
        return g_str_equal(printed, scalar->text);
}

static bool contains(JsonNode *node, const Tree *wanted) {
        if (!node || wanted->kind == TREE_SCALAR)
                return node && equals(node, wanted);
        if (wanted->kind == TREE_SEQUENCE) {
                for (unsigned i = 0; i < wanted->items->len; i++)
                        if (!contains(element(node, i), wanted->items->pdata[i]))
                                return false;
                return JSON_NODE_HOLDS_ARRAY(node);
        }
        for (size_t i = 0; i < tree_n_pairs(wanted); i++)
                if (!contains(member(node, tree_key(wanted, i)->text), tree_value(wanted, i)))
                        return false;
        return JSON_NODE_HOLDS_OBJECT(node);
}

static usec_t wait_of_seconds(double seconds) {
        if (!(seconds > 0)) /* and NaN */
                return 0;
        if (seconds >= (double) RETRY_AFTER_MAX_USEC / (double) USEC_PER_SEC)
                return RETRY_AFTER_MAX_USEC;
        return (usec_t) (seconds * (double) USEC_PER_SEC + 0.5);
}

/* If time_t has 32 bits, libcurl cannot read such a date. */
static bool is_after_2037(const char *date) {
        g_auto(GStrv) words = g_strsplit(date, " ", 5); /* "Fri, 12 May 2090 15:00:32 GMT" */

        return g_strv_length(words) == 5 && g_ascii_string_to_unsigned(words[3], 10, 2038, 9999, NULL, NULL);
}

usec_t webhook_wait(const char *value, usec_t now_realtime_usec) {
        char *end;
        double seconds;
        time_t date;

        assert(value);

        seconds = g_ascii_strtod(value, &end);
        if (end != value && *end == 0)
                return wait_of_seconds(seconds);

        date = curl_getdate(value, NULL);
        if (date <= 0)
                return is_after_2037(value) ? RETRY_AFTER_MAX_USEC : 0;
        return MIN(usec_sub((usec_t) date * USEC_PER_SEC, now_realtime_usec), RETRY_AFTER_MAX_USEC);
}

static usec_t asked_to_wait(const HttpHead *head, JsonNode *json, usec_t now_realtime_usec) {
        usec_t by_header = head->value ? webhook_wait(head->value, now_realtime_usec) : 0;
        usec_t by_body = wait_of_seconds(MAX(
                        number(member(json, "retry_after")), number(member(json, "retry_after_ms")) / 1000));

        return MAX(by_header, by_body);
}

/* Google Apps Script serves the output of a script there. Any other redirect may lead to a login page. */
static bool redirects_to_output(const HttpHead *head) {
        return head->status / 100 == 3 && g_str_has_prefix(http_head_value(head, "location") ?: "",
                                                          "https://script.googleusercontent.com/");
}

static AttemptResult result_of_head(const HttpHead *head) {
        const unsigned status = head->status;

        if (status / 100 == 2 || redirects_to_output(head))
                return ATTEMPT_DELIVERED;
        /* A proxy may give these answers for a while, so they say nothing about the message. */
        if (status / 100 == 3 || status == 401 || status == 403 || status == 404)
                return ATTEMPT_NEEDS_EDIT;
        if (status / 100 == 4 && status != 408 && status != 425 && status != 429)
                return ATTEMPT_REFUSED;
        return ATTEMPT_RETRY;
}

/* One rule of the preset's "results". */
static bool rule_matches(const Tree *rule, const HttpRequest *request, unsigned status, JsonNode *json,
                const char *body, size_t size) {
        const Tree *number = tree_get(rule, "status"), *text = tree_get(rule, "text");
        const Tree *wanted = tree_get(rule, "json"), *to = tree_get(rule, "to");

        if (number && g_ascii_strtoull(number->text, NULL, 10) != status)
                return false;
        if (text && !memmem(body, size, text->text, strlen(text->text)))
                return false;
        if (wanted && !contains(json, wanted))
                return false;
        return !to || preset_pattern_matches(&(PresetField){ .pattern = (char *) to->text },
                                      request->recipient ?: "");
}

static const Tree *find_rule(
                const HttpRequest *request, unsigned status, JsonNode *json, const char *body, size_t size) {
        const Tree *results = tree_get(request->preset->tree, "results");
        const GPtrArray *rules = results ? results->items : NULL;

        FOREACH (const Tree, rule, rules)
                if (rule_matches(rule, request, status, json, body, size))
                        return rule;
        return NULL;
}

static AttemptResult result_of_rule(const Tree *rule) {
        const char *name = tree_get(rule, "is")->text;

        if (g_str_equal(name, "delivered"))
                return ATTEMPT_DELIVERED;
        if (g_str_equal(name, "retry"))
                return ATTEMPT_RETRY;
        return g_str_equal(name, "blocked") ? ATTEMPT_NEEDS_EDIT : ATTEMPT_REFUSED;
}

static char *quote_of(const HttpRequest *request, JsonNode *json, const char *body, size_t size) {
        g_autofree char *whole = g_strchug(g_utf8_make_valid(body, (gssize) size));
        g_autofree char *line = text_clean(find_reason(json)
                                                           ?: *whole == '<' ? ""
                                                                            : whole,
                        REASON_READ_BYTES);
        g_autofree char *redacted = redact_parts(g_strstrip(line), request->secrets);

        return text_shorten(redacted, REASON_UNITS);
}

/* Telegram gives a group another ID when it becomes a supergroup. */
static void note_new_chat(Reason *reason, JsonNode *json) {
        const double id = number(member(member(json, "parameters"), "migrate_to_chat_id"));

        if (!(id < 0))
                return;
        reason->fault = FAULT_SETTINGS;
        reason->field = g_strdup("to");
        reason->subject = g_strdup_printf("%.0f", id);
        reason->hint = g_strconcat("set --to ", reason->subject, NULL);
}

/* Only the origin is named, because the rest of a location may repeat the secret URL. */
static void note_redirect(Reason *reason, const HttpRequest *request, const HttpHead *head) {
        _cleanup_(http_url_freep) HttpUrl *from = NULL, *to = NULL;
        const char *location = http_head_value(head, "location");
        g_autofree char *origin = NULL;

        reason->kind = REASON_REDIRECTED;
        reason->fault = FAULT_SETTINGS;
        if (!reason->hint)
                reason->hint = g_strdup("redirects are not followed, so enter the final URL if this lasts");
        if (!location || http_url_new(request->url, &from) < 0 ||
                        http_url_follow(from, location, &to, &(const char *){ NULL }) < 0)
                return;
        origin = http_url_same_origin(from, to) ? g_strdup("another path") : http_url_origin(to);
        reason->addition = g_strdup_printf(" (a redirect to %s)", origin);
}

static Fault fault_of(AttemptResult result) {
        if (result == ATTEMPT_RETRY)
                return FAULT_SERVICE;
        return result == ATTEMPT_NEEDS_EDIT ? FAULT_SETTINGS : FAULT_UNKNOWN;
}

AttemptResult webhook_judge(const HttpRequest *request, const HttpHead *head, const char *body,
                size_t body_size, usec_t now_realtime_usec, usec_t *ret_retry_after_usec,
                Reason **ret_reason) {
        g_autoptr(JsonParser) parser = json_parser_new();
        JsonNode *json = parse_body(body, body_size, parser);
        const Tree *wanted = tree_get(request->preset->tree, "answer");
        const Tree *rule = find_rule(request, head->status, json, body, body_size);
        AttemptResult result = rule ? result_of_rule(rule) : result_of_head(head);
        Reason *reason = reason_new();

        if (!rule && result == ATTEMPT_DELIVERED && wanted && !contains(json, wanted))
                result = ATTEMPT_REFUSED;

        *reason = (Reason){ REASON_HTTP_STATUS, fault_of(result),
                .text = g_strdup_printf("status %u", head->status), .status = head->status };
        if (rule || result != ATTEMPT_DELIVERED) {
                reason->quote = quote_of(request, json, body, body_size);
                note_new_chat(reason, json);
        }
        if (result != ATTEMPT_DELIVERED && head->status / 100 == 3)
                note_redirect(reason, request, head);
        *ret_retry_after_usec = result == ATTEMPT_RETRY ? asked_to_wait(head, json, now_realtime_usec) : 0;
        *ret_reason = reason;
        return result;
}
