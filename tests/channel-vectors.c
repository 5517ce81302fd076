/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* channel-vectors FILE…: runs the cases of tests/data/channels/README.md through the code of the daemon. */

#include <curl/curl.h>
#include <json-glib/json-glib.h>
#include <stdio.h>

#include "base/list.h"
#include "config/settings.h"
#include "model/to-phrase.h"
#include "senders/webhook-answer.h"
#include "wire/codec.h"
#include "wording/message.h"
#include "wording/sample.h"

static JsonNode *node_of(JsonObject *consumed) {
        JsonNode *node = json_node_new(JSON_NODE_OBJECT);

        json_node_take_object(node, consumed);
        return node;
}

static JsonNode *failure(const char *text, const Diagnostic *fault) {
        g_autofree char *described = fault ? diagnostic_to_string(fault, NULL) : NULL;

        return json_node_init_string(json_node_alloc(), described ?: text);
}

static void add_pair(void *name, void *value, void *object) {
        json_object_set_string_member(object, name, value);
}

static JsonNode *describe(const HttpRequest *request) {
        JsonObject *made = json_object_new(), *headers = json_object_new();

        json_object_set_string_member(made, "method", request->method);
        json_object_set_string_member(made, "url", request->url);
        json_object_set_object_member(made, "headers", headers);
        FOREACH (const char, header, request->headers) {
                g_auto(GStrv) parts = g_strsplit(header, ": ", 2);

                add_pair(parts[0], parts[1], headers);
        }
        if (json_guard(request->body, strlen(request->body), NULL) == 0)
                json_object_set_member(made, "json", json_from_string(request->body, NULL));
        else {
                g_autoptr(GHashTable) pairs =
                                g_uri_parse_params(request->body, -1, "&", G_URI_PARAMS_WWW_FORM, NULL);
                JsonObject *form = json_object_new();

                g_hash_table_foreach(pairs, add_pair, form);
                json_object_set_object_member(made, "form", form);
        }
        return node_of(made);
}

static JsonNode *run_request(const Alert *alert, JsonNode *notification) {
        g_autofree char *json = json_to_string(notification, FALSE), *error = NULL;
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        _cleanup_(message_freep) Message *message = NULL;
        _cleanup_(notice_freep) Notice *notice = NULL;
        g_auto(GStrv) recipients = alert_recipients(alert);
        unsigned flags;

        if (sample_notice_from_json(json, strlen(json), -1, &notice, &error) < 0)
                return failure(error, NULL);
        message = message_make(alert_kind(alert), notice, NULL, alert->subject_template,
                        alert->body_template, &flags, NULL);
        g_free(message->short_id); /* the daemon's is a hash */
        message->short_id =
                        g_strdup(json_object_get_string_member(json_node_get_object(notification), "ID"));
        if (http_request_new(alert, recipients[0], message, &request, &fault) < 0)
                return failure(NULL, fault);
        return request ? describe(request) : json_node_new(JSON_NODE_NULL);
}

static const char *header_of(JsonObject *answer, const char *name) {
        JsonObject *headers = json_object_has_member(answer, "headers")
                                              ? json_object_get_object_member(answer, "headers")
                                              : NULL;
        g_autoptr(GList) names = headers ? json_object_get_members(headers) : NULL;

        for (GList *p = names; p; p = p->next)
                if (g_ascii_strcasecmp(p->data, name) == 0)
                        return json_object_get_string_member(headers, p->data);
        return NULL;
}

static JsonNode *run_answer(const Alert *alert, JsonObject *answer) {
        const HttpHead head = { .status = (unsigned) json_object_get_int_member(answer, "status"),
                .value = (char *) header_of(answer, "Retry-After") };
        const char *body = json_object_get_string_member_with_default(answer, "body", ""),
                   *date = header_of(answer, "Date");
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        g_autofree char *reason = NULL;
        AttemptResult result;
        _cleanup_(reason_freep) Reason *judged = NULL;
        JsonObject *made;
        usec_t wait;

        if (http_request_new(alert, "", /* message= */ NULL, &request, &fault) < 0)
                return failure(NULL, fault);
        result = webhook_judge(request, &head, body, strlen(body),
                        date ? (usec_t) curl_getdate(date, NULL) * USEC_PER_SEC : 0, &wait, &judged);
        reason = reason_to_phrase(judged);
        made = json_object_new();
        json_object_set_string_member(made, "outcome",
                        result == ATTEMPT_DELIVERED ? "delivered"
                        : result == ATTEMPT_RETRY   ? "retry"
                                                    : "refused");
        json_object_set_double_member(made, "retry_after", (double) wait / USEC_PER_SEC);
        json_object_set_string_member(made, "reason", reason);
        return node_of(made);
}

static JsonNode *run(JsonObject *vector) {
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        _cleanup_(alert_freep) Alert *alert = alert_new();
        JsonObject *settings = json_object_get_object_member(vector, "settings");
        g_autofree char *json = NULL, *error = NULL;

        json_object_set_string_member(settings, "type", json_object_get_string_member(vector, "preset"));
        json = json_to_string(json_object_get_member(vector, "settings"), FALSE);
        if (codec_update(&alert_type, json, strlen(json), alert, NULL, &error) < 0 ||
                        alert_bind(alert, NULL, NULL, &fault) < 0)
                return failure(error, fault);
        if (json_object_has_member(vector, "answer"))
                return run_answer(alert, json_object_get_object_member(vector, "answer"));
        return run_request(alert, json_object_get_member(vector, "notification"));
}

/* A C string cannot contain NUL. Another control character takes its place; both become a space. */
static void replace_nul(char *json) {
        for (; (json = strchr(json, '\\')) && json[1]; json += 2)
                if (strncmp(json, "\\u0000", 6) == 0)
                        json[5] = '1';
}

static bool passes(char *line) {
        g_autoptr(JsonNode) root = NULL, made = NULL;
        g_autofree char *expected = NULL, *got = NULL;
        JsonObject *vector;

        replace_nul(line);
        root = json_from_string(line, NULL);
        if (!root || !JSON_NODE_HOLDS_OBJECT(root)) {
                printf("not a JSON object: %.60s\n", line);
                return false;
        }
        vector = json_node_get_object(root);
        made = run(vector);
        if (json_node_equal(made, json_object_get_member(vector, "expect")))
                return true;
        expected = json_to_string(json_object_get_member(vector, "expect"), FALSE);
        got = json_to_string(made, FALSE);
        printf("FAIL %s\n  expected %s\n  got      %s\n", json_object_get_string_member(vector, "id"),
                        expected, got);
        return false;
}

int main(int argc, char **argv) {
        unsigned n = 0, n_passed = 0;

        for (int i = 1; i < argc; i++) {
                g_autofree char *text = NULL;

                if (!g_file_get_contents(argv[i], &text, NULL, NULL)) {
                        fprintf(stderr, "Cannot read %s.\n", argv[i]);
                        return 2;
                }
                for (char *rest, *line = strtok_r(text, "\n", &rest); line;
                                line = strtok_r(NULL, "\n", &rest), n++)
                        n_passed += passes(line);
        }
        printf("%u passed, %u failed\n", n_passed, n - n_passed);
        return n == 0 || n_passed < n;
}
