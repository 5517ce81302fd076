/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/http-head.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "model/to-phrase.h"

/* RFC 9110 section 15, RFC 6585 */
static const char *usual_reason(unsigned status) {
        static const char *const reasons[] = {
                [101] = "Switching Protocols",
                [200] = "OK",
                [201] = "Created",
                [202] = "Accepted",
                [203] = "Non-Authoritative Information",
                [204] = "No Content",
                [205] = "Reset Content",
                [206] = "Partial Content",
                [300] = "Multiple Choices",
                [301] = "Moved Permanently",
                [302] = "Found",
                [303] = "See Other",
                [304] = "Not Modified",
                [307] = "Temporary Redirect",
                [308] = "Permanent Redirect",
                [400] = "Bad Request",
                [401] = "Unauthorized",
                [402] = "Payment Required",
                [403] = "Forbidden",
                [404] = "Not Found",
                [405] = "Method Not Allowed",
                [406] = "Not Acceptable",
                [407] = "Proxy Authentication Required",
                [408] = "Request Timeout",
                [409] = "Conflict",
                [410] = "Gone",
                [411] = "Length Required",
                [412] = "Precondition Failed",
                [413] = "Content Too Large",
                [414] = "URI Too Long",
                [415] = "Unsupported Media Type",
                [416] = "Range Not Satisfiable",
                [417] = "Expectation Failed",
                [421] = "Misdirected Request",
                [422] = "Unprocessable Content",
                [426] = "Upgrade Required",
                [428] = "Precondition Required",
                [429] = "Too Many Requests",
                [431] = "Request Header Fields Too Large",
                [451] = "Unavailable For Legal Reasons",
                [500] = "Internal Server Error",
                [501] = "Not Implemented",
                [502] = "Bad Gateway",
                [503] = "Service Unavailable",
                [504] = "Gateway Timeout",
                [505] = "HTTP Version Not Supported",
                [511] = "Network Authentication Required",
        };

        return status < G_N_ELEMENTS(reasons) && reasons[status] ? reasons[status] : "";
}

void http_head_clear(HttpHead *head) {
        assert(head);

        g_free(head->reason);
        g_free(head->value);
        if (head->fields)
                (void) g_string_free(head->fields, /* free_segment= */ TRUE);
        *head = (HttpHead){ .wanted = head->wanted };
}

/* "HTTP/1.1 503 Service Unavailable", RFC 9112 section 4: three digits, a blank, maybe a reason */
static void parse_status_line(HttpHead *head, const char *line, size_t n) {
        g_autofree char *text = g_strndup(line, n);
        const char *p = strchr(text, ' '), *version = text + strlen("HTTP/");

        g_clear_pointer(&head->reason, g_free);
        g_string_truncate(head->fields, 0); /* those of an interim response */
        head->status = 0;
        head->has_frames = *version != '1';
        head->version = head->has_frames ? 20 : g_str_has_prefix(version, "1.0") ? 10 : 11;
        while (p && p[1] == ' ') /* libcurl accepts that */
                p++;
        if (!p || !g_ascii_isdigit(p[1]) || !g_ascii_isdigit(p[2]) || !g_ascii_isdigit(p[3]) ||
                        g_ascii_isdigit(p[4]))
                return;
        head->status = (unsigned) (p[1] - '0') * 100 + (unsigned) (p[2] - '0') * 10 +
                       (unsigned) (p[3] - '0');
        if (p[4] == ' ')
                head->reason = g_strchomp(g_strdup(p + 5));
}

static void note_field(HttpHead *head, const char *line, size_t n) {
        g_autofree char *text = g_strndup(line, n);
        char *colon = strchr(text, ':');

        if ((*text == ' ' || *text == '\t') && head->fields->len > 0) { /* RFC 9112 section 5.2 */
                g_string_truncate(head->fields, head->fields->len - 1);
                if (head->fields->str[head->fields->len - 1])
                        g_string_append_c(head->fields, ' ');
                g_string_append(head->fields, g_strstrip(text));
        } else if (colon) {
                *colon = 0;
                g_string_append_len(head->fields, text, colon + 1 - text);
                g_string_append(head->fields, g_strstrip(colon + 1));
        } else
                return;
        g_string_append_c(head->fields, 0);
}

/* previous: a value, or NULL for the first one */
static const char *next_value(const HttpHead *head, const char *name, const char *previous) {
        const char *p;

        if (!head->fields)
                return NULL;
        for (p = previous ? strchr(previous, 0) + 1 : head->fields->str;
                        p < head->fields->str + head->fields->len;) {
                const char *value = strchr(p, 0) + 1;

                if (g_ascii_strcasecmp(p, name) == 0)
                        return value;
                p = strchr(value, 0) + 1;
        }
        return NULL;
}

const char *http_head_value(const HttpHead *head, const char *name) {
        return next_value(head, name, NULL);
}

bool http_head_contradicts(const HttpHead *head, const char *name) {
        const char *first = NULL;

        for (const char *value = next_value(head, name, NULL); value;
                        value = next_value(head, name, value)) {
                if (*value && first && !g_str_equal(first, value))
                        return true;
                if (*value)
                        first = value;
        }
        return false;
}

char *http_head_values(const HttpHead *head, const char *name) {
        const char *value = next_value(head, name, NULL);
        GString *joined;

        if (!value)
                return NULL;
        joined = g_string_new(value);
        while ((value = next_value(head, name, value)))
                g_string_append_printf(joined, ", %s", value);
        return g_string_free(joined, /* free_segment= */ FALSE);
}

static bool is_blank(const char *line, size_t n) {
        return n == 0 || (n == 1 && line[0] == '\n') || (n == 2 && line[0] == '\r' && line[1] == '\n');
}

bool http_head_line(HttpHead *head, const char *line, size_t n) {
        assert(head);
        assert(line || n == 0);

        if (head->is_complete)
                return true;
        head->n_bytes += n;
        if (head->n_bytes > ANSWER_HEAD_MAX_BYTES) {
                head->is_too_large = true;
                return false;
        }

        head->fields = head->fields ?: g_string_new(NULL);
        if (n >= 5 && g_ascii_strncasecmp(line, "HTTP/", 5) == 0)
                parse_status_line(head, line, n);
        else if (!is_blank(line, n))
                note_field(head, line, n);
        else
                /* after another 1xx the real answer follows, RFC 9110 section 15.2 */
                head->is_complete = head->status / 100 != 1 || head->status == 101;
        if (head->is_complete && head->wanted)
                head->value = g_strdup(http_head_value(head, head->wanted));
        return true;
}

const char *http_head_challenger(const HttpHead *head) {
        static const struct {
                const char *service, *header;
                const char *value; /* NULL: any */
        } marks[] = {
                { "AWS WAF", "x-amzn-waf-action", "captcha" },
                { "AWS WAF", "x-amzn-waf-action", "challenge" },
                { "Bunny", "cdn-challenge", "true" },
                { "Cloudflare", "cf-mitigated", "challenge" },
                { "DataDome", "x-dd-b" },
                { "SiteGround", "sg-captcha", "challenge" },
                { "Vercel", "x-vercel-mitigated", "challenge" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++) {
                const char *value = http_head_value(head, marks[i].header);

                if (value && (!marks[i].value || g_ascii_strcasecmp(value, marks[i].value) == 0))
                        return marks[i].service;
        }
        return head->challenger;
}

char *http_head_challenge_text(const HttpHead *head) {
        return g_strdup_printf("%s answers with a challenge for bots; allow the addresses of the nodes in "
                               "its firewall",
                        http_head_challenger(head));
}

char *http_head_status_text(const HttpHead *head) {
        assert(head);
        return http_status_to_phrase(head->status,
                        head->reason && *head->reason ? head->reason : usual_reason(head->status));
}
