/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/private-guard.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/text.h"
#include "base/url-login.h"
#include "config/yaml.h"

#define MASK "***"
#define ELLIPSIS "…"
#define BLANKS " \t\n"
#define PUNCTUATION "\"'),.:;>]" /* of the sentence around a URL */

/* ---- URLs ---- */

/* Where the hidden part of a word begins, or NULL. The question mark that ends a sentence begins none. */
static const char *find_query(const char *word, const char *end) {
        const char *authority = url_find_authority(word, end);
        const char *equals = memrchr(word, '=', (size_t) (end - word));
        bool has_slash = false;

        for (const char *p = word; p < end; p++) {
                if (*p == '#' && authority && p >= authority)
                        return p + 1;
                if (*p == '?' && (has_slash || (equals && equals > p)))
                        return p + 1;
                has_slash |= *p == '/';
        }
        return NULL;
}

/* The argument of a command may contain blanks, if they are quoted or escaped. */
static const char *find_query_end(const char *word, const char *query, const char *end) {
        const char *quote = word + strcspn(word, "\"'" BLANKS);
        const char *closing = quote < query ? strchr(quote + 1, *quote) : NULL;

        if (closing && closing >= end)
                end = closing + strcspn(closing, BLANKS);
        while (*end && end[-1] == '\\')
                end += 1 + strcspn(end + 1, BLANKS);
        return end;
}

/* A quote may end within a login, so that the "@" is missing. Returns the end of that login, or NULL. */
static const char *find_cut_login(const char *host, const char *word_end) {
        const char *host_end = host + strcspn(host, ":/?#\\\"'" BLANKS), *port_end = host_end;

        while (word_end > host && strchr(PUNCTUATION, word_end[-1]))
                word_end--;
        if (*host == '[')
                return NULL;
        if (host_end < word_end && *host_end == ':')
                port_end = host_end + 1 + strspn(host_end + 1, G_CSET_DIGITS);
        if (port_end > host_end && port_end < word_end && !strchr("/?#\\" PUNCTUATION, *port_end))
                return word_end;
        return host_end == word_end && g_strstr_len(host, word_end - host, ELLIPSIS) ? word_end : NULL;
}

/* A log may begin within a URL. Returns the end of what may be a login or a query, or else the word. */
static const char *skip_cut_start(const char *word, const char *end) {
        const char *at = memrchr(word, '@', (size_t) (end - word));

        if (strncmp(word, ELLIPSIS, strlen(ELLIPSIS)) != 0)
                return word;
        return memchr(word, '=', (size_t) (end - word)) ? end : at ?: word;
}

static void append_without_login(GString *masked, const char *word, const char *end, const char *word_end) {
        const char *host;

        while ((host = url_find_authority(word, end))) {
                const char *at = url_login_end(host, (size_t) (word_end - host), LOGIN_LIKELY);

                at = at ?: find_cut_login(host, word_end);
                g_string_append_len(masked, word, host - word);
                if (at)
                        g_string_append(masked, MASK);
                word = at ? MIN(at, end < word_end ? end - 1 : end)
                          : host; /* the rest is hidden as a query */
        }
        g_string_append_len(masked, word, end - word);
}

/* Returns the rest of the text. */
static const char *append_word(GString *masked, const char *word) {
        const char *end = word + strcspn(word, BLANKS), *rest = skip_cut_start(word, end), *query;

        if (rest > word)
                g_string_append(masked, ELLIPSIS MASK);
        word = rest;
        query = find_query(word, end);
        append_without_login(masked, word, query ?: end, end);
        if (!query)
                return end;
        rest = find_query_end(word, query, end);
        while (rest > query && strchr(PUNCTUATION, rest[-1]))
                rest--;
        if (rest > query)
                g_string_append(masked, MASK);
        return rest;
}

char *private_mask(const char *text) {
        GString *masked = g_string_new(NULL);

        while (text_is_set(text))
                if (strchr(BLANKS, *text))
                        g_string_append_c(masked, *text++);
                else
                        text = append_word(masked, text);
        return g_string_free(masked, /* free_segment= */ FALSE);
}

/* ---- settings ---- */

/* Consumes the replacement. */
static void replace(char **text, char *replacement) {
        g_free(*text);
        *text = replacement;
}

char *private_settings(const Check *check) {
        _cleanup_(check_freep) Check *shown = check_copy(check);

        /* YAML would double the quotes of a command. */
        replace(&shown->target, private_mask(shown->target));
        for (char **header = shown->headers; header && *header; header++)
                replace(header, g_strdup_printf("%.*s: " MASK, (int) strcspn(*header, ":"), *header));
        if (text_is_set(shown->data))
                replace(&shown->data, g_strdup(MASK));
        if (text_is_set(shown->send))
                replace(&shown->send, g_strdup(MASK));
        return g_strchomp(yaml_emit(&check_type, shown, /* comment= */ NULL, YAML_MASK_SECRETS));
}

/* ---- the header Host ---- */

bool private_host_is_allowed(const char *host) {
        const bool is_ipv6 = *host == '[';
        const char *start = host + is_ipv6, *end = start + strcspn(start, is_ipv6 ? "]" : ":");
        const char *port = end + (*end == ']');
        g_autofree char *name = g_strndup(start, (size_t) (end - start));
        struct in6_addr address;

        if (*port && (*port != ':' || port[1 + strspn(port + 1, G_CSET_DIGITS)]))
                return false;
        return g_ascii_strcasecmp(name, "localhost") == 0 ||
               inet_pton(is_ipv6 ? AF_INET6 : AF_INET, name, &address) == 1;
}
