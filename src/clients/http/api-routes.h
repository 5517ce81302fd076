/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The routes of the HTTP API. Each stands for one method of api/methods.c, which also names its right. */

#include <stdbool.h>

#define API_PREFIX "/api/v1/"
#define API_DESCRIPTION_PATH API_PREFIX "openapi.json"

typedef enum ApiRouteFlags {
        API_NAMED = 1 << 0, /* the path continues with "/NAME" */
        API_LIST = 1 << 1,  /* the query is a TokenFilter */
} ApiRouteFlags;

typedef struct ApiRoute {
        const char *verb;
        const char *resource; /* the segment after API_PREFIX */
        unsigned flags;
        const char *method; /* on D-Bus; NULL: quptime-http serves the description itself */
        /* Schemas of http/openapi.c. NULL: there is no such body. */
        const char *request;
        const char *response;
        const char *operation; /* the name of its function in a generated client */
        const char *summary;
} ApiRoute;

extern const ApiRoute api_routes[]; /* ends with one without a verb */
