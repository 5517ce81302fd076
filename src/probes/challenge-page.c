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
        { "Imperva", "x-iinfo", "", "Request unsuccessful. Incapsula incident ID" },
        { "Imperva", "x-iinfo", "", "/_Incapsula_Resource?SWJIYLWA=5074a744e2e3d891814e9a2dace20bd4," },
        { "Sucuri", "x-sucuri-id", "", "sucuri_cloudproxy_js=" },
};

struct ChallengePage {
        StreamSearch *searches[G_N_ELEMENTS(marks)]; /* NULL: the header is missing */
};

ChallengePage *challenge_page_new(const HttpHead *head) {
        ChallengePage *page = NULL;

        if (head->status / 100 == 5) /* a service may report a dead origin with the same page */
                return NULL;
        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++) {
                g_autofree char *values = http_head_values(head, marks[i].header);

                if (!values || !strstr(values, marks[i].part_of_value))
                        continue;
                page = page ?: g_new0(ChallengePage, 1);
                page->searches[i] = stream_search_new(marks[i].text);
        }
        return page;
}

ChallengePage *challenge_page_free(ChallengePage *page) {
        for (size_t i = 0; page && i < G_N_ELEMENTS(marks); i++)
                (void) stream_search_free(page->searches[i]);
        g_free(page);
        return NULL;
}

const char *challenge_page_feed(ChallengePage *page, const char *piece, size_t n) {
        for (size_t i = 0; i < G_N_ELEMENTS(marks); i++)
                if (page->searches[i] && stream_search_feed(page->searches[i], piece, n))
                        return marks[i].service;
        return NULL;
}
