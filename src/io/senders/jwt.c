/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/jwt.h"

#include <assert.h>
#include <curl/curl.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "senders/token-protocol.h"

/* The second of its three parts. NULL: it has none. The caller frees. */
static char *decode_claims(const char *token, size_t *ret_size) {
        const char *first = strchr(token, '.'), *second = first ? strchr(first + 1, '.') : nullptr;
        g_autofree char *base64 = nullptr;

        if (!second)
                return nullptr;
        base64 = g_strdup_printf("%.*s==", (int) (second - first - 1), first + 1);
        return (char *) g_base64_decode(g_strdelimit(g_strdelimit(base64, "-", '+'), "_", '/'), ret_size);
}

/* 0: it is missing, or no number. */
static double seconds_of(JsonObject *claims, const char *name) {
        JsonNode *node = json_object_get_member(claims, name);
        const GType type = node ? json_node_get_value_type(node) : G_TYPE_INVALID;

        return type == G_TYPE_INT64 || type == G_TYPE_DOUBLE ? json_node_get_double(node) : 0;
}

static double time_of_response(const HttpHead *head, usec_t now_realtime_usec) {
        const time_t date = curl_getdate(http_head_value(head, "date") ?: "", nullptr);

        return date > 0 ? (double) date : (double) now_realtime_usec / USEC_PER_SEC;
}

usec_t jwt_lifetime(const char *token, const HttpHead *head, usec_t now_realtime_usec) {
        g_autoptr(JsonParser) parser = json_parser_new();
        size_t size = 0;
        g_autofree char *text = decode_claims(token, &size);
        JsonObject *claims = size > 0 ? token_parse_object(parser, text, size) : nullptr;
        double issued, seconds;

        assert(head);

        if (!claims)
                return USEC_INFINITY;
        issued = seconds_of(claims, "iat");
        seconds = seconds_of(claims, "exp") -
                  (issued > 0 ? issued : time_of_response(head, now_realtime_usec));
        if (!(seconds >= 1))
                return USEC_INFINITY;
        return (usec_t) MIN(seconds * USEC_PER_SEC, (double) TOKEN_LIFETIME_MAX_USEC);
}
