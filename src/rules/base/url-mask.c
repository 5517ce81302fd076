/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/url-mask.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/token-guess.h"
#include "base/url-login.h"

#define ELLIPSIS "…"
#define BLANKS " \t\r\n"
#define URL_ENDS BLANKS "\"<>"
#define PUNCTUATION "\"'),.:;>]" /* of the sentence around a URL */
#define DELIMITERS "/?#&;\\"     /* of the parts of a URL; JSON may escape a slash */
#define BASE64 G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "+/=%"

/* Shorter ones are mostly the IDs of products and videos, such as B07XJ8C8F5 and dQw4w9WgXcQ. */
#define TOKEN_MIN_BYTES 16
#define MIXED_TOKEN_MIN_BYTES 12 /* with small letters, capitals and digits */
#define ECHO_MIN_BYTES 6         /* a shorter key, as in "auth=none", would match by chance */

/* ---- what a key is ---- */

static bool is_mixed(const char *text) {
        return strpbrk(text, G_CSET_a_2_z) && strpbrk(text, G_CSET_A_2_Z) && strpbrk(text, G_CSET_DIGITS);
}

static bool is_token(const char *text) {
        const size_t least = is_mixed(text) ? MIXED_TOKEN_MIN_BYTES : TOKEN_MIN_BYTES;
        const bool is_padding = text[strspn(text, (char[]){ *text, '\0' })] == '\0';

        return strlen(text) >= least && !is_padding && looks_like_token(text);
}

/* The slashes of such a value do not divide it. */
static bool is_base64_token(const char *value) {
        const bool is_path = *value == '/' && !strpbrk(value, "+=");
        g_autoptr(GString) joined = g_string_new(value);

        (void) g_string_replace(joined, "/", "", /* limit= */ 0);
        return !is_path && value[strspn(value, BASE64)] == '\0' && is_mixed(value) && is_token(joined->str);
}

/* The end of the name counts: "api_key" and "accessToken" are keys, but "keyword" and "token_type" are
 * not. Short endings must be whole words, because of "bypass". */
static bool is_named_like_key(const char *name) {
        static const char *const endings[] = { "key", "token", "secret", "password", "passwd", "passphrase",
                "passcode", "pwd", "auth", "authorization", "signature", "credential", "credentials",
                "jwt" };
        static const char *const words[] = { "pass", "pw", "sig", NULL };
        g_autofree char *lower = g_ascii_strdown(name, -1);
        char *end = lower + strlen(lower), *word;

        while (end > lower && !g_ascii_isalpha(end[-1]))
                *--end = '\0';
        for (size_t i = 0; i < G_N_ELEMENTS(endings); i++)
                if (g_str_has_suffix(lower, endings[i]))
                        return true;
        word = end;
        while (word > lower && g_ascii_isalpha(word[-1]))
                word--;
        return g_strv_contains(words, word);
}

/* ---- finding keys ---- */

/* A key, or the mask in its place. The pointers are into the text. */
typedef struct Key {
        const char *name; /* of its parameter */
        size_t n_name;    /* 0: it has none */
        const char *begin, *end;
        bool is_in_query; /* or in the fragment */
} Key;

static char *text_between(const char *begin, const char *end) {
        return g_strndup(begin, (size_t) (end - begin));
}

static const char *find_any(const char *p, const char *end, const char *characters) {
        while (p < end && !strchr(characters, *p))
                p++;
        return p;
}

static bool is_masked(const Key *key) {
        return key->end - key->begin == strlen(URL_MASK) && g_str_has_prefix(key->begin, URL_MASK);
}

/* Reads the part that begins at `part`, as "NAME=VALUE" or as a bare value. Returns whether the value is a
 * key. previous: the bare value before it, which names it in "/token/a1b2c3d4". */
static bool read_part(const char *part, const char *end, const char *previous, Key *key) {
        const char *part_end = find_any(part, end, DELIMITERS), *equals = find_any(part, part_end, "=");
        const char *parameter_end = key->is_in_query ? find_any(part, end, "&#") : part_end;
        const bool has_name = equals + strspn(equals, "=") < parameter_end && equals < part_end;
        g_autofree char *name = text_between(part, has_name ? equals : part);
        g_autofree char *whole = NULL, *value = NULL;

        key->name = part;
        key->n_name = strlen(name);
        key->begin = has_name ? equals + 1 : part;
        key->end = parameter_end;
        whole = text_between(key->begin, key->end);
        if (is_named_like_key(name) || (has_name && parameter_end > part_end && is_base64_token(whole)))
                return true;

        key->end = part_end;
        value = text_between(key->begin, key->end);
        return is_masked(key) || is_token(value) ||
               (!has_name && is_named_like_key(previous) && looks_like_token(value));
}

/* p: the path, or what follows it */
static void add_keys(GArray *keys, const char *p, const char *end) {
        g_autofree char *previous = g_strdup("");
        Key key = {};

        while (p < end) {
                if (strchr(DELIMITERS, *p)) {
                        key.is_in_query = key.is_in_query || *p == '?' || *p == '#';
                        p++;
                        continue;
                }
                const bool is_key = read_part(p, end, previous, &key);

                if (is_key)
                        g_array_append_val(keys, key);
                g_free(previous);
                previous = is_key || key.is_in_query ? g_strdup("") : text_between(p, key.end);
                p = key.end;
        }
}

static GArray *find_in_url(const char *url) {
        GArray *keys = g_array_new(FALSE, FALSE, sizeof(Key));

        add_keys(keys, url_split(url, LOGIN_LIKELY).path, url + strlen(url));
        return keys;
}

/* A path without a query may be that of a file. But plug-ins such as check_http take a URL's path as -u. */
static bool is_url_option(const char *word) {
        static const char *const options[] = { "-u ", "--url ", "--url=" };

        for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
                if (g_str_has_prefix(word, options[i]))
                        return true;
        return false;
}

/* Where the path or the query of the word's URL begins. Returns `end` if it has no URL. */
static const char *find_path(const char *word, const char *end, bool is_argument) {
        const char *authority = url_find_authority(word, end), *query = find_any(word, end, "?");

        if (authority && authority <= query) {
                const char *at = url_login_end(authority, (size_t) (end - authority), LOGIN_LIKELY);

                return find_any(at ?: authority, end, "/?#\\");
        }
        return is_argument || query < end ? find_any(word, end, "/?") : end;
}

static GArray *find_in_text(const char *text) {
        GArray *keys = g_array_new(FALSE, FALSE, sizeof(Key));
        const char *previous = "";

        for (const char *word = text; *(word += strspn(word, URL_ENDS)); word += strcspn(word, URL_ENDS)) {
                const char *end = word + strcspn(word, URL_ENDS);

                while (end > word && strchr(PUNCTUATION "\\", end[-1]))
                        end--;
                add_keys(keys, find_path(word, end, is_url_option(previous) || is_url_option(word)), end);
                previous = word;
        }
        return keys;
}

/* ---- masking keys ---- */

/* These three consume the keys. */
static char *mask(const char *text, GArray *keys) {
        GString *masked = g_string_new(NULL);

        for (unsigned i = 0; i < keys->len; i++) {
                const Key *key = &g_array_index(keys, Key, i);

                g_string_append_len(masked, text, key->begin - text);
                g_string_append(masked, URL_MASK);
                text = key->end;
        }
        g_array_unref(keys);
        return g_string_free(g_string_append(masked, text), /* free_segment= */ FALSE);
}

static char **list(GArray *keys) {
        char **texts = g_new0(char *, keys->len + 1);

        for (unsigned i = 0; i < keys->len; i++)
                texts[i] = text_between(g_array_index(keys, Key, i).begin, g_array_index(keys, Key, i).end);
        g_array_unref(keys);
        return texts;
}

static bool has_mask(GArray *keys) {
        g_auto(GStrv) texts = list(keys);

        return g_strv_contains((const char *const *) texts, URL_MASK);
}

char *url_mask_keys(const char *url) {
        return mask(url, find_in_url(url));
}

char **url_keys(const char *url) {
        return list(find_in_url(url));
}

bool url_has_masked_key(const char *url) {
        return strstr(url, URL_MASK) && has_mask(find_in_url(url));
}

char *text_mask_keys(const char *text) {
        return mask(text, find_in_text(text));
}

char **text_keys(const char *text) {
        return list(find_in_text(text));
}

bool text_has_masked_key(const char *text) {
        return strstr(text, URL_MASK) && has_mask(find_in_text(text));
}

/* ---- restoring keys ---- */

/* The keys of the same parameter as `like`, or else those without a parameter. */
static GPtrArray *find_alike(const GArray *keys, const Key *like) {
        GPtrArray *alike = g_ptr_array_new();

        for (unsigned i = 0; i < keys->len; i++) {
                Key *key = &g_array_index(keys, Key, i);

                if (key->is_in_query == like->is_in_query && key->n_name == like->n_name &&
                                memcmp(key->name, like->name, like->n_name) == 0)
                        g_ptr_array_add(alike, key);
        }
        return alike;
}

/* If the path had two keys and now has one, either of them may be meant. */
static const Key *find_stored(const GArray *stored, const GArray *edited, const Key *key) {
        g_autoptr(GPtrArray) before = find_alike(stored, key), after = find_alike(edited, key);
        unsigned place;

        if (before->len != after->len || !g_ptr_array_find(after, key, &place))
                return NULL;
        return before->pdata[place];
}

int url_restore_keys(const char *masked, const char *stored, char **ret) {
        g_autoptr(GArray) keys = find_in_url(masked), stored_keys = find_in_url(stored);
        g_autoptr(GString) url = g_string_new(NULL);
        g_autofree char *shown = url_mask_keys(masked), *shown_afterwards = NULL;
        const char *rest = masked;

        for (unsigned i = 0; i < keys->len; i++) {
                const Key *key = &g_array_index(keys, Key, i);
                const Key *source = is_masked(key) ? find_stored(stored_keys, keys, key) : key;

                if (!source)
                        return -ENOKEY;
                g_string_append_len(url, rest, key->begin - rest);
                g_string_append_len(url, source->begin, source->end - source->begin);
                rest = key->end;
        }
        g_string_append(url, rest);

        /* A short key is hidden after "/token/", and would be readable after "/other/". */
        shown_afterwards = url_mask_keys(url->str);
        if (!g_str_equal(shown, shown_afterwards))
                return -ENOKEY;
        *ret = g_strdup(url->str);
        return 0;
}

/* ---- logins in a text that may be cut ---- */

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

static void append_without_logins(GString *masked, const char *word, const char *end) {
        const char *rest = skip_cut_start(word, end), *host;

        if (rest > word)
                g_string_append(masked, ELLIPSIS URL_MASK);
        while ((host = url_find_authority(rest, end))) {
                const char *at = url_login_end(host, (size_t) (end - host), LOGIN_LIKELY)
                                                 ?: find_cut_login(host, end);

                g_string_append_len(masked, rest, host - rest);
                if (at)
                        g_string_append(masked, URL_MASK);
                rest = at ?: host;
        }
        g_string_append_len(masked, rest, end - rest);
}

char *text_mask_urls(const char *text) {
        g_autoptr(GString) masked = g_string_new(NULL);

        while (text && *text) {
                const char *end = text + strcspn(text, BLANKS);

                append_without_logins(masked, text, end);
                text = end + strspn(end, BLANKS);
                g_string_append_len(masked, end, text - end);
        }
        return text_mask_keys(masked->str);
}

/* ---- echoes ---- */

/* How many bytes at p are the key, or its beginning before a cut. */
static size_t echo_length(const char *p, const char *key) {
        size_t n = 0;

        while (key[n] && p[n] == key[n])
                n++;
        const bool is_cut = strchr("\r\n", p[n]) || g_str_has_prefix(p + n, ELLIPSIS) ||
                            g_str_has_prefix(p + n, "...");

        return n >= ECHO_MIN_BYTES && (!key[n] || is_cut) ? n : 0;
}

char *text_mask_echoes(const char *text, char *const *keys) {
        g_autoptr(GPtrArray) forms = g_ptr_array_new_with_free_func(g_free);
        GString *masked = g_string_new(NULL);

        for (char *const *key = keys; *key; key++) {
                char *decoded = g_uri_unescape_string(*key, /* illegal_characters= */ NULL);

                if (decoded && g_utf8_validate(decoded, -1, NULL))
                        g_ptr_array_add(forms, decoded);
                else
                        g_free(decoded);
                g_ptr_array_add(forms, g_strdup(*key));
                g_ptr_array_add(forms, g_uri_escape_string(*key, "%", /* allow_utf8= */ FALSE));
        }
        while (*text) {
                size_t n = 0;

                for (unsigned i = 0; i < forms->len; i++)
                        n = MAX(n, echo_length(text, forms->pdata[i]));
                if (n > 0)
                        g_string_append(masked, URL_MASK);
                else
                        g_string_append_c(masked, *text);
                text += MAX(n, 1);
        }
        return g_string_free(masked, /* free_segment= */ FALSE);
}
