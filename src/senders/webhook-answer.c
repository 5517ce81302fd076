/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/webhook-answer.h"

#include <assert.h>
#include <curl/curl.h>
#include <json-glib/json-glib.h>

#include "base/limits.h"
#include "wire/codec.h"

/* Discord's errors look like {"message": "…", "retry_after": 0.5}. NULL if the body is not a JSON object. */
static JsonObject *parse_body(const char *body, size_t size, JsonParser *parser) {
        JsonNode *root;

        if (json_guard(body, size, NULL) < 0 ||
                        !json_parser_load_from_data(parser, body, (gssize) size, NULL))
                return NULL;
        root = json_parser_get_root(parser);
        return root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
}

static JsonNode *value_member(JsonObject *object, const char *name) {
        JsonNode *member = object ? json_object_get_member(object, name) : NULL;

        return member && JSON_NODE_HOLDS_VALUE(member) ? member : NULL;
}

static usec_t wait_of_seconds(double seconds) {
        if (!(seconds > 0)) /* and NaN */
                return 0;
        if (seconds >= (double) RETRY_AFTER_MAX_USEC / (double) USEC_PER_SEC)
                return RETRY_AFTER_MAX_USEC;
        return (usec_t) (seconds * (double) USEC_PER_SEC);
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
                return 0;
        return MIN(usec_sub((usec_t) date * USEC_PER_SEC, now_realtime_usec), RETRY_AFTER_MAX_USEC);
}

static usec_t asked_to_wait(const HttpHead *head, JsonObject *object, usec_t now_realtime_usec) {
        JsonNode *member = value_member(object, "retry_after");
        usec_t by_header = head->value ? webhook_wait(head->value, now_realtime_usec) : 0;
        usec_t by_body = member ? wait_of_seconds(json_node_get_double(member)) : 0;

        return MAX(by_header, by_body);
}

static SendResult result_of_status(unsigned status) {
        if (status >= 200 && status < 300)
                return SEND_DELIVERED;
        if (status == 401 || status == 403 || status == 404)
                return SEND_NEEDS_EDIT;
        if (status >= 400 && status < 500 && status != 408 && status != 425 && status != 429)
                return SEND_REFUSED;
        return SEND_RETRY;
}

SendResult webhook_judge(const HttpHead *head, const char *body, size_t body_size, usec_t now_realtime_usec,
                usec_t *ret_retry_after_usec, char **ret_text) {
        g_autoptr(JsonParser) parser = json_parser_new();
        g_autofree char *status = NULL;
        JsonObject *object;
        JsonNode *said;
        const char *detail;

        assert(head);
        assert(ret_retry_after_usec);
        assert(ret_text);

        object = parse_body(body, body_size, parser);
        said = value_member(object, "message");
        detail = said ? json_node_get_string(said) : NULL;
        status = http_head_status_text(head);

        *ret_retry_after_usec = asked_to_wait(head, object, now_realtime_usec);
        *ret_text = g_strconcat(status, detail ? ": " : NULL, detail, NULL);
        return result_of_status(head->status);
}
