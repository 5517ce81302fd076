/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What helps to explain a failure afterwards. verdict/evidence.h has the rules. */

#include "model/field.h"

/* Of an address list, an origin or a header's value. */
#define EVIDENCE_VALUE_MAX_BYTES 100
#define EVIDENCE_HEADERS_MAX 6
#define TARGET_CHANGES_MAX 2

/* What one probe has seen of the server that it reached last. Each member may be NULL. */
typedef struct ServerFacts {
        char *route;        /* the origins that it has asked, in their order and with spaces between them */
        char *addresses;    /* all that the server's name has, sorted and joined by ", " */
        char *certificate;  /* the start of its SHA-256 fingerprint: "3F:2A:91:C4" */
        char **headers;     /* "server: nginx" */
        bool was_connected; /* so the result is that of this server, and not of each of the addresses */
} ServerFacts;
DECLARE_OBJECT(ServerFacts, server_facts);

/* The names are released. */
typedef enum Aspect { ASPECT_REDIRECT, ASPECT_ADDRESS, ASPECT_CERTIFICATE, _ASPECT_MAX } Aspect;
DECLARE_STRTAB(aspect, Aspect);

/* How a failed probe differs from the good ones before it. That need not be the cause. */
typedef struct TargetChange {
        Aspect aspect;
        char *from, *to;
        char *newer_aspect; /* Field.newer */
} TargetChange;
DECLARE_OBJECT(TargetChange, target_change);

/* The row for a member `changes`. */
#define FIELD_CHANGES(struct_type)                                                                          \
        FIELD(struct_type, changes, FIELD_LIST, .object = &target_change_type, .max = TARGET_CHANGES_MAX)

/* "the address, from 192.0.2.5 to 192.0.2.7". NULL: there are none. The caller frees the text. */
char *target_changes_text(const GPtrArray *changes);

typedef struct FailedProbe {
        usec_t at; /* CLOCK_REALTIME of its end */
        char *detail;
        char *address;
        char *origin; /* to which it was redirected, or empty */
        uint64_t status;
        usec_t total, resolve, connect, tls, first_byte;
        GPtrArray *headers; /* of SeenHeader */
} FailedProbe;
DECLARE_OBJECT(FailedProbe, failed_probe);

typedef struct SeenHeader {
        char *name, *value;
} SeenHeader;
DECLARE_OBJECT(SeenHeader, seen_header);

const char *route_last_origin(const char *route); /* borrowed; accepts NULL, and is never NULL */
const char *route_redirect(const char *route);    /* the same, but "" if the route has only one origin */
