/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/challenge-page.h"

#include <string.h>

#include "probes/stream-search.h"

/* Ordinary pages of a service have the header too, and any page may quote the text. So both are needed. */
static const struct {
        const char *service, *header, *part_of_value, *text;
} marks[] = {
        { "Akamai", "set-cookie", "bm_", "id=\"sec-if-cpt-container\"" },
        { "Akamai", "set-cookie", "sec_cpt=", "/_sec/cp_challenge/ak-challenge" },
        { "Azure WAF", "x-azure-ref", "", "/.azwaf/" },
        { "Azure WAF", "server", "Azure-Application-Gateway", "/.azwaf/" },
        { "Fastly", "set-cookie", "_fs_ch_st_", "<title>Client Challenge</title>" },
        { "Imunify360", "server", "imunify360-webshield", "<title>One moment, please...</title>" },
        { "Imperva", "x-iinfo", "", "Request unsuccessful. Incapsula incident ID" },
        { "Imperva", "x-iinfo", "", "/_Incapsula_Resource?SWJIYLWA=5074a744e2e3d891814e9a2dace20bd4," },
        { "Sucuri", "x-sucuri-id", "", "sucuri_cloudproxy_js=" },
};

/* These services run on the site's own server, where a proxy may replace their headers. So only their HTML
 * marks them. A page about them has to escape these tags. Newer pages of Imunify360 create their form in a
 * script. */
static const struct {
        const char *service, *tag, *later_text;
} tags[] = {
        { "Anubis", "<script id=\"anubis_challenge\"", "</script>" },
        { "Imunify360", "<form id=\"wsidchk-form\"", "</form>" },
        { "Imunify360", "<title>One moment, please...</title>", "'wsidchk'" },
};

#define TAG_WITHIN_BYTES ((size_t) 16 * 1024) /* every HTML page pays for this search */

struct ChallengePage {
        struct {
                StreamSearch *tag, *later_text; /* NULL: it is no HTML page with a status 2xx */
        } of_tags[G_N_ELEMENTS(tags)];
        size_t n_searched;                           /* for tags, in bytes */
        StreamSearch *searches[G_N_ELEMENTS(marks)]; /* NULL: the header is missing */
};

ChallengePage *challenge_page_new(const HttpHead *head) {
        const bool is_page = head->status / 100 == 2 &&
                             strcasestr(http_head_value(head, "content-type") ?: "", "text/html");
        ChallengePage *page = is_page ? g_new0(ChallengePage, 1) : NULL;

        if (head->status / 100 == 5) /* a service may report a dead origin with the same page */
                return NULL;
        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++) {
                g_autofree char *values = http_head_values(head, marks[i].header);

                if (!values || !strstr(values, marks[i].part_of_value))
                        continue;
                page = page ?: g_new0(ChallengePage, 1);
                page->searches[i] = stream_search_new(marks[i].text);
        }
        for (size_t i = 0; is_page && i < G_N_ELEMENTS(tags); i++) {
                page->of_tags[i].tag = stream_search_new(tags[i].tag);
                page->of_tags[i].later_text = stream_search_new(tags[i].later_text);
        }
        return page;
}

ChallengePage *challenge_page_free(ChallengePage *page) {
        for (size_t i = 0; page && i < G_N_ELEMENTS(marks); i++)
                (void) stream_search_free(page->searches[i]);
        for (size_t i = 0; page && i < G_N_ELEMENTS(tags); i++) {
                (void) stream_search_free(page->of_tags[i].tag);
                (void) stream_search_free(page->of_tags[i].later_text);
        }
        g_free(page);
        return NULL;
}

static const char *search_tags(ChallengePage *page, const char *piece, size_t n) {
        const size_t window = MIN(n, TAG_WITHIN_BYTES - page->n_searched);

        page->n_searched += window;
        for (size_t i = 0; i < G_N_ELEMENTS(tags) && page->of_tags[i].tag; i++)
                if (stream_search_feed(page->of_tags[i].tag, piece, window) &&
                                stream_search_feed(page->of_tags[i].later_text, piece, n))
                        return tags[i].service;
        return NULL;
}

const char *challenge_page_feed(ChallengePage *page, const char *piece, size_t n) {
        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++)
                if (page->searches[i] && stream_search_feed(page->searches[i], piece, n))
                        return marks[i].service;
        return search_tags(page, piece, n);
}
