/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/http-url.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/url-login.h"
#include "model/peer.h"
#include "net/dns-name.h"

HttpUrl *http_url_free(HttpUrl *url) {
        if (!url)
                return NULL;
        curl_url_cleanup(url->parsed);
        g_free(url->host);
        g_free(url->user);
        g_free(url->password);
        g_free(url);
        return NULL;
}

static char *url_part(CURLU *parsed, CURLUPart part, unsigned flags) {
        char *text = NULL, *copy;

        if (curl_url_get(parsed, part, &text, flags) != CURLUE_OK)
                return NULL;
        copy = g_strdup(text);
        curl_free(text);
        return copy;
}

/* Moves user and password out of the URL. Fails on control characters, because libcurl does not return
 * them. */
static int take_user(HttpUrl *url) {
        static const struct {
                CURLUPart part;
                CURLUcode absent;
                size_t offset;
        } parts[] = {
                { CURLUPART_USER, CURLUE_NO_USER, offsetof(HttpUrl, user) },
                { CURLUPART_PASSWORD, CURLUE_NO_PASSWORD, offsetof(HttpUrl, password) },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
                char *text = NULL;
                CURLUcode code = curl_url_get(url->parsed, parts[i].part, &text, CURLU_URLDECODE);

                if (code == parts[i].absent)
                        continue;
                if (code != CURLUE_OK)
                        return -EINVAL;
                *(char **) ((char *) url + parts[i].offset) = g_strdup(text);
                curl_free(text);
                (void) curl_url_set(url->parsed, parts[i].part, NULL, 0);
        }
        return 0;
}

/* an interface's name or number, RFC 6874 section 2 */
static bool is_zone(const char *zone) {
        for (const char *p = zone; *p; p++)
                if (!g_ascii_isalnum(*p) && !strchr(".-_", *p))
                        return false;
        return *zone;
}

static int take_host(HttpUrl *url) {
        g_autofree char *host = url_part(url->parsed, CURLUPART_HOST, 0);
        g_autofree char *zone = url_part(url->parsed, CURLUPART_ZONEID, 0);
        size_t n;

        if (!host || !*host || !g_utf8_validate(host, -1, NULL)) /* a server may send any bytes */
                return -EINVAL;
        if (zone && !is_zone(zone))
                return -EINVAL;

        n = strlen(host);
        if (host[0] == '[' && n > 2) {
                host[n - 1] = 0;
                url->host = zone ? g_strdup_printf("%s%%%s", host + 1, zone) : g_strdup(host + 1);
        } else if (g_hostname_is_non_ascii(host)) {
                url->host = dns_name_to_ascii(host);
                if (!g_str_is_ascii(url->host) ||
                                curl_url_set(url->parsed, CURLUPART_HOST, url->host, 0) != CURLUE_OK)
                        return -EINVAL;
        } else
                url->host = TAKE_PTR(host);
        return 0;
}

static int take_place(HttpUrl *url) {
        g_autofree char *scheme = url_part(url->parsed, CURLUPART_SCHEME, 0);
        g_autofree char *port = url_part(url->parsed, CURLUPART_PORT, CURLU_DEFAULT_PORT);
        guint64 number;

        url->tls = scheme && strcmp(scheme, "https") == 0;
        if (!scheme || (!url->tls && strcmp(scheme, "http") != 0) || !port ||
                        !g_ascii_string_to_unsigned(port, 10, 1, UINT16_MAX, &number, NULL))
                return -EINVAL;
        url->port = (uint16_t) number;
        return take_host(url);
}

/* parsed: consumed */
static int http_url_from(CURLU *parsed, HttpUrl **ret) {
        _cleanup_(http_url_freep) HttpUrl *url = g_new0(HttpUrl, 1);
        int r;

        url->parsed = parsed;
        r = take_user(url);
        if (r >= 0)
                r = take_place(url);
        if (r < 0)
                return r;
        *ret = TAKE_PTR(url);
        return 0;
}

/* Appends a path and a query, without the fragment: "percent-encode sets" in the WHATWG URL standard. */
static void append_encoded(GString *text, const char *resource) {
        bool in_query = false;

        for (const char *p = resource; *p && *p != '#'; p++) {
                in_query = in_query || *p == '?';
                if (!g_ascii_isgraph(*p) || strchr(in_query ? "\"<>'" : "\"<>`{}", *p))
                        g_string_append_printf(text, "%%%02X", (unsigned) (unsigned char) *p);
                else
                        g_string_append_c(text, *p);
        }
}

static char *encode_absolute(const char *url) {
        const UrlParts parts = url_split(url, LOGIN_STRICT);
        GString *text = g_string_new_len(url, parts.authority - url);

        for (const char *p = parts.authority; p < parts.path; p++)
                if (*p == '@' && p != parts.login_end) /* libcurl would end the login at the first one */
                        g_string_append(text, "%40");
                else
                        g_string_append_c(text, *p);
        append_encoded(text, parts.path);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* Browsers drop tabs, read a backslash as a slash, and take any number of slashes before a host. */
static char *encode_location(const HttpUrl *from, const char *location) {
        g_autofree char *clean = g_strdup(location), *scheme = g_uri_parse_scheme(location),
                        *absolute = NULL;
        const char *own = from->tls ? "https" : "http", *rest;
        char *end = clean;
        GString *text;

        for (const char *p = location; *p; p++)
                if (!strchr("\t\r\n", *p))
                        *end++ = *p;
        *end = 0;
        for (char *p = clean; *p && *p != '?'; p++)
                if (*p == '\\')
                        *p = '/';

        rest = clean + (scheme ? strlen(scheme) + 1 : 0);
        if (g_str_has_prefix(rest, "//") || (scheme && g_ascii_strcasecmp(scheme, own) != 0)) {
                absolute = g_strconcat(scheme ?: own, "://", rest + strspn(rest, "/"), NULL);
                return encode_absolute(absolute);
        }
        text = g_string_new(NULL);
        append_encoded(text, rest);
        return g_string_free(text, /* free_segment= */ FALSE);
}

int http_url_new(const char *url, HttpUrl **ret) {
        g_autofree char *encoded = NULL;
        CURLU *parsed = curl_url();

        assert(url);
        assert(ret);

        encoded = encode_absolute(url);
        if (!parsed || curl_url_set(parsed, CURLUPART_URL, encoded, 0) != CURLUE_OK) {
                curl_url_cleanup(parsed);
                return -EINVAL;
        }
        return http_url_from(parsed, ret);
}

bool http_url_same_origin(const HttpUrl *a, const HttpUrl *b) {
        return a->tls == b->tls && a->port == b->port && g_ascii_strcasecmp(a->host, b->host) == 0;
}

char *http_url_origin(const HttpUrl *url) {
        g_autofree char *address = address_join(url->host, url->port), *origin = NULL;

        if (url->port == (url->tls ? 443 : 80))
                *strrchr(address, ':') = 0;
        origin = g_strconcat(url->tls ? "https://" : "http://", address, NULL);
        return g_ascii_strdown(origin, -1);
}

char *http_url_resource(const HttpUrl *url) {
        g_autofree char *path = url_part(url->parsed, CURLUPART_PATH, 0);
        g_autofree char *query = url_part(url->parsed, CURLUPART_QUERY, 0);

        return g_strconcat(path ?: "/", query ? "?" : NULL, query, NULL);
}

int http_url_set_host(HttpUrl *url, const char *host) {
        g_autofree char *written = g_strdup_printf(strchr(host, ':') ? "[%s]" : "%s", host);

        if (curl_url_set(url->parsed, CURLUPART_HOST, written, 0) != CURLUE_OK)
                return -EINVAL;
        (void) curl_url_set(url->parsed, CURLUPART_ZONEID, NULL, 0);
        g_clear_pointer(&url->host, g_free);
        return take_host(url);
}

int http_url_follow(const HttpUrl *from, const char *location, HttpUrl **ret, const char **reterr_phrase) {
        g_autofree char *encoded = NULL;
        CURLU *parsed;
        HttpUrl *url;

        assert(from);
        assert(location);
        assert(ret);
        assert(reterr_phrase);

        parsed = curl_url_dup(from->parsed);
        encoded = encode_location(from, location);
        if (!parsed || (*encoded && curl_url_set(parsed, CURLUPART_URL, encoded, CURLU_NON_SUPPORT_SCHEME) !=
                                                       CURLUE_OK)) {
                curl_url_cleanup(parsed);
                *reterr_phrase = "redirect to an invalid URL";
                return -EINVAL;
        }
        if (http_url_from(parsed, &url) < 0) {
                *reterr_phrase = "redirect to a non-HTTP URL";
                return -EINVAL;
        }
        if (!url->user && !url->password && http_url_same_origin(from, url)) {
                url->user = g_strdup(from->user);
                url->password = g_strdup(from->password);
        }
        *ret = url;
        return 0;
}
