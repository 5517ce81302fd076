/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Serves the files of status pages below /NAME/, and below / for the host in the URL of a page. The daemon
 * is asked for the list of pages, and for each page, at most every 5 s. All visitors share the rendered
 * bytes.
 *
 * Without visitors, an existing copy is read once a minute, and is not rendered. So if the daemon stops, the
 * next visitor gets what the node knew last, and not what the previous visitor saw. */

#include "client/main-loop.h"
#include "http/request.h"

/* The pages that are read at a time. Beats need the other calls that the daemon allows this client. Further
 * pages wait, and those with a visitor go first. */
#define HTTP_PAGE_CALLS_MAX 16

typedef struct HttpPages HttpPages;

HttpPages *http_pages_new(ClientLoop *loop);  /* loop: borrowed */
HttpPages *http_pages_free(HttpPages *pages); /* after the requests, and before the loop */

void http_pages_changed(HttpPages *pages);                 /* for the ClientObserver */
void http_pages_serve(HttpPages *pages, Request *request); /* any path */
