/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns the result of GetPage() into the files of a status page. quptime-http serves them below /NAME/, and
 * `quctl page write` writes them into a directory. Links between the files are relative. */

#include "model/page-data.h"

#define PAGE_INDEX "index.html"
#define PAGE_STILL "still.html" /* the same, but it does not reload itself */
#define PAGE_SUMMARY "api/v2/summary.json"
#define PAGE_STATUS "api/v2/status.json"
#define PAGE_COMPONENTS "api/v2/components.json"
#define PAGE_INCIDENTS "api/v2/incidents.json"
#define PAGE_UNRESOLVED "api/v2/incidents/unresolved.json"
#define PAGE_FEED "feed.atom"
#define PAGE_BADGE "badge.svg" /* of the whole page */
#define PAGE_BADGES "badge"    /* a directory with one LABEL.svg for each service */
/* Instead of ".svg". LABEL has no dot. */
#define PAGE_AVAILABILITY_SUFFIX ".availability.svg"
/* Every badge begins with this. */
#define PAGE_BADGE_START "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"quptime-badge\""

/* The files need no script and no other asset. Each HTML file states its policy itself, too. */
#define PAGE_SECURITY_POLICY "default-src 'none'; style-src 'unsafe-inline'; img-src data:"
/* That of index.html, which also allows keep-place.js by its hash. */
extern const char page_index_policy[];

typedef struct PageFile {
        /* Relative, and safe as a file name. The name of a badge may have letters of any script in UTF-8, so
         * compare it with the decoded path of a request. */
        char *path;
        const char *content_type; /* a constant, for the header of that name */
        GBytes *bytes;
} PageFile;

/* Returns all files, as an array of PageFile that frees them. Accepts any data, and never fails. */
GPtrArray *page_render(const PageData *data);
/* Borrowed from the array. NULL: there is no such file. */
const PageFile *page_file_find(const GPtrArray *files, const char *path);
