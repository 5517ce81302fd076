/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-excerpt.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "base/url-login.h"
#include "net/detail.h"
#include "probes/html-text.h"
#include "probes/http-charset.h"

#define ELLIPSIS "…"
#define SPACES " \t\r\n\f\v"

struct HttpExcerpt {
        char *content_type; /* in lower case; "": unknown */
        GString *page;
};

/* ---- HTML ---- */

static bool opens(const char *p, const char *tag) {
        return g_ascii_strncasecmp(p, tag, strlen(tag)) == 0;
}

static const char *after(const char *p, const char *end) {
        const char *found = strcasestr(p, end);

        return found ? found + strlen(end) : p + strlen(p);
}

/* Skips a tag, or a whole element that browsers do not show. Returns p if there is none. */
static const char *skip_markup(const char *p) {
        if (*p != '<' || !(g_ascii_isalpha(p[1]) || p[1] == '/' || p[1] == '!' || p[1] == '?'))
                return p;
        if (opens(p, "<!--"))
                return after(p, "-->");
        if (opens(p, "<script"))
                return after(p, "</script>");
        if (opens(p, "<style"))
                return after(p, "</style>");
        if (opens(p, "<svg")) /* a logo may have a title of its own */
                return after(p, "</svg>");
        return after(p, ">");
}

static char *text_of_html(const char *html) {
        GString *text = g_string_new(NULL);
        bool is_title = false;

        for (const char *p = html; *p;) {
                const char *next = skip_markup(p);

                if (next == p) {
                        p += html_decode(p, 1 + strcspn(p + 1, "<"), /* is_last= */ true, text);
                        continue;
                }
                if (is_title && opens(p, "</title") && text->str[strspn(text->str, SPACES)])
                        break;
                if (opens(p, "<title")) {
                        is_title = true;
                        g_string_truncate(text, 0);
                }
                g_string_append_c(text, ' ');
                p = next;
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* ---- one line ---- */

/* Servers also call a binary body text, or give it no type. Colors of a terminal occur in stack traces. */
static bool is_binary(const GString *text) {
        for (size_t i = 0; i < text->len; i++)
                if (text->str[i] == 0 ||
                                ((unsigned char) text->str[i] < ' ' && !strchr(SPACES "\x1b", text->str[i])))
                        return true;
        return false;
}

static char *one_line(char *text) {
        g_auto(GStrv) words = text_words(g_strdelimit(text, SPACES, ' '));
        g_autofree char *line = g_strjoinv(" ", words), *masked = url_mask_logins(line);
        g_autofree char *clean = detail_clean(masked, strlen(masked)), *start = NULL;

        if (strlen(clean) <= EXCERPT_MAX_BYTES)
                return *clean ? TAKE_PTR(clean) : NULL;
        start = text_clean(clean, EXCERPT_MAX_BYTES - strlen(ELLIPSIS));
        return g_strconcat(start, ELLIPSIS, NULL);
}

char *http_excerpt_text(const HttpExcerpt *excerpt) {
        HttpCharset *charset = http_charset_new(excerpt->content_type);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autofree char *visible = NULL;

        http_charset_convert(charset, excerpt->page->str, excerpt->page->len, /* is_last= */ true, text);
        (void) http_charset_free(charset);
        if (is_binary(text))
                return NULL;
        if (strstr(excerpt->content_type, "html") ||
                        (!*excerpt->content_type && *g_strchug(text->str) == '<'))
                visible = text_of_html(text->str);
        return one_line(visible ?: text->str);
}

/* ---- collecting ---- */

static bool is_text(const char *content_type) {
        g_autofree char *type = g_strchomp(g_strndup(content_type, strcspn(content_type, ";")));

        return !*type || g_str_has_prefix(type, "text/") || g_str_has_suffix(type, "json") ||
               g_str_has_suffix(type, "/xml") ||
               (g_str_has_prefix(type, "application/") && g_str_has_suffix(type, "+xml"));
}

HttpExcerpt *http_excerpt_new(const char *content_type) {
        g_autofree char *lower = g_ascii_strdown(content_type ?: "", -1);
        HttpExcerpt *excerpt;

        if (!is_text(lower))
                return NULL;
        excerpt = g_new0(HttpExcerpt, 1);
        excerpt->content_type = TAKE_PTR(lower);
        excerpt->page = g_string_new(NULL);
        return excerpt;
}

HttpExcerpt *http_excerpt_free(HttpExcerpt *excerpt) {
        if (!excerpt)
                return NULL;
        g_free(excerpt->content_type);
        (void) g_string_free(excerpt->page, /* free_segment= */ TRUE);
        g_free(excerpt);
        return NULL;
}

void http_excerpt_feed(HttpExcerpt *excerpt, const char *piece, size_t n) {
        g_string_append_len(
                        excerpt->page, piece, (gssize) MIN(n, EXCERPT_PAGE_MAX_BYTES - excerpt->page->len));
}

bool http_excerpt_is_full(const HttpExcerpt *excerpt) {
        return excerpt->page->len == EXCERPT_PAGE_MAX_BYTES;
}
