/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/proxy.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/secret.h"
#include "base/text.h"
#include "model/peer.h"

#define HTTP_PORT 80
#define SOCKS_PORT 1080
#define SOCKS_LOGIN_MAX_BYTES 255 /* RFC 1929 */

bool proxy_is_set(const char *url) {
        return text_is_set(url) && !g_str_equal(url, PROXY_NONE);
}

static const char *after_scheme(const char *url) {
        const char *end = url + strspn(url, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS);

        return g_str_has_prefix(end, "://") ? end + strlen("://") : url;
}

static const char *after_login(const char *url) {
        const char *at = strrchr(url, '@');

        return at ? at + 1 : after_scheme(url);
}

static const char *take_scheme(Proxy *proxy, const char *url) {
        g_autofree char *scheme = g_ascii_strdown(url, after_scheme(url) - url);

        proxy->is_socks = g_str_equal(scheme, "socks5://") || g_str_equal(scheme, "socks5h://");
        if (g_str_equal(scheme, "https://"))
                return "TLS to the proxy is not supported; use http://, which also carries HTTPS targets";
        if (*scheme && !proxy->is_socks && !g_str_equal(scheme, "http://"))
                return "unknown kind of proxy; use http:// or socks5://";
        return NULL;
}

static const char *take_login(Proxy *proxy, const char *url) {
        const char *begin = after_scheme(url), *end = strrchr(url, '@'), *colon;

        if (!end)
                return NULL;
        colon = memchr(begin, ':', (size_t) (end - begin));
        proxy->user = g_uri_unescape_segment(begin, colon ?: end, "\r\n");
        proxy->password = g_uri_unescape_segment(colon ? colon + 1 : end, end, "\r\n");
        if (!proxy->user || !proxy->password)
                return "the user or password has an invalid escape; write % as %25";
        if (proxy->is_socks && MAX(strlen(proxy->user), strlen(proxy->password)) > SOCKS_LOGIN_MAX_BYTES)
                return "SOCKS5 takes a user and password of at most 255 bytes each";
        return NULL;
}

static const char *take_address(Proxy *proxy, const char *url) {
        g_autofree char *address = g_strdup(after_login(url)), *with_port = NULL;

        if (g_str_has_suffix(address, "/"))
                address[strlen(address) - 1] = 0;
        with_port = g_strdup_printf("%s:%d", address, proxy->is_socks ? SOCKS_PORT : HTTP_PORT);
        if (address_split(address, &proxy->host, &proxy->port) >= 0)
                return NULL;
        /* A single word is more likely "off" or "direct" than a host. */
        if (after_scheme(url) != url && address_split(with_port, &proxy->host, &proxy->port) >= 0)
                return NULL;
        return "not a proxy; use http://HOST:PORT, socks5://HOST:PORT or " PROXY_NONE;
}

int proxy_new(const char *url, Proxy **ret, const char **reterr_problem) {
        _cleanup_(proxy_freep) Proxy *proxy = g_new0(Proxy, 1);
        const char *problem = take_scheme(proxy, url);

        problem = problem ?: take_login(proxy, url);
        problem = problem ?: take_address(proxy, url);
        if (problem) {
                *reterr_problem = problem;
                return -EINVAL;
        }
        *ret = TAKE_PTR(proxy);
        return 0;
}

Proxy *proxy_free(Proxy *proxy) {
        if (!proxy)
                return NULL;
        g_free(proxy->host);
        g_free(proxy->user);
        (void) secret_free(proxy->password);
        g_free(proxy);
        return NULL;
}

char *proxy_masked(const char *url) {
        if (!url || !strchr(url, '@'))
                return g_strdup(url);
        return g_strdup_printf("%.*s***@%s", (int) (after_scheme(url) - url), url, after_login(url));
}

bool proxy_is_masked(const char *url) {
        g_autofree char *masked = proxy_masked(url);

        return url && strchr(url, '@') && g_str_equal(url, masked);
}

static char *without_login(const char *url) {
        if (!proxy_is_set(url))
                return g_strdup(url ?: "");
        if (after_scheme(url) == url)
                return g_strconcat("http://", after_login(url), NULL);
        return g_strdup_printf("%.*s%s", (int) (after_scheme(url) - url), url, after_login(url));
}

bool proxy_differs(const char *a, const char *b) {
        g_autofree char *x = without_login(a), *y = without_login(b);

        return !g_str_equal(x, y);
}
