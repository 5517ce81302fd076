/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds the HTTP request for a message from the alert's preset. The rules are in quptime-presets(7). */

#include "model/notice.h"
#include "wording/preset-cache.h"

/* Every part may contain secrets. */
typedef struct HttpRequest {
        char *method;
        char *url;
        GPtrArray *headers; /* "Name: value" */
        char *body;
        GPtrArray *secrets; /* the forms in which a server might echo them */
        char *recipient;
        ParsedPreset *preset; /* for judging the answer */
} HttpRequest;
HttpRequest *http_request_free(HttpRequest *request);
DEFINE_CLEANUP(HttpRequest, http_request_free);

/* The alert's credentials must be resolved. *ret is NULL if the service takes none of the message's events.
 * If message is NULL, the request is for a sample outage. -EINVAL: the preset fails. */
int http_request_new(const Alert *alert, const char *recipient, const Message *message, HttpRequest **ret,
                Diagnostic **reterr);
/* The same with a table of preset_cache_new(). */
int http_request_new_cached(GHashTable *cache, const Alert *alert, const char *recipient,
                const Message *message, HttpRequest **ret, Diagnostic **reterr);

/* Builds a sample request for each event, to find errors in templates before an outage does. */
int preset_try(const Preset *preset, Diagnostic **reterr);

/* Whether the requests of the alert's preset name or count all events of a message. A variable such as
 * .Check.Name has only the first one. True if the alert has no preset. */
bool preset_covers_all_events(const Alert *alert);
