/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The documents and the pace of RDAP, without I/O: the bootstrap file (RFC 9224), the answer about a domain
 * (RFC 9083), and when a node may ask again. */

#include <glib.h>

#include "base/limits.h"
#include "base/usec.h"

/* Maps each suffix of a bootstrap file to a base URL, and prefers HTTPS. NULL: it is no such file. */
GHashTable *rdap_read_bootstrap(const char *text, size_t size);
/* The base URL of the longest matching suffix, or NULL. domain: ASCII in lower case, without a final dot. */
const char *rdap_find_server(GHashTable *servers, const char *domain);

/* Times are CLOCK_REALTIME, and 0 if the record has none. */
typedef struct Registration {
        usec_t end; /* the earlier of the registry's and the registrar's */
        usec_t created;
        usec_t changed;
        bool has_registrars_end;
        bool is_unknown;      /* the server has no such domain */
        bool is_ending;       /* in the redemption period, or waiting for its deletion */
        bool is_auto_renewed; /* the registry has added a year by itself */
        const char *hold;     /* the status that takes it out of the DNS, or NULL; static */
        char registrar[RDAP_SERVER_MAX_BYTES + 1]; /* the base URL of its server; may be empty */
} Registration;

/* false: the text is not an answer about a domain. */
bool rdap_read_domain(const char *text, size_t size, Registration *ret);
/* Whether a reply with the status 404 is RDAP, and not the page of a web server. content_type may be
 * NULL. */
bool rdap_is_error(const char *content_type, const char *text, size_t size);
/* Why the domain is lost at that time, or NULL. The caller frees. */
char *rdap_failure(const Registration *registration, usec_t realtime_usec);
/* At the end of a registration, many registries add a year, paid or not. Whether the date may be such. */
bool rdap_needs_registrar(const Registration *registration, usec_t realtime_usec);

/* The delay of a Retry-After header (RFC 9110 section 10.2.3), or 0. value may be NULL. */
usec_t rdap_retry_after(const char *value, usec_t realtime_usec);

/* The queries for one URL, in CLOCK_BOOTTIME. */
typedef struct RdapPace {
        usec_t next_usec;    /* the earliest time of the next one */
        unsigned n_failures; /* since the last answer */
} RdapPace;

typedef enum RdapOutcome {
        RDAP_SETTLED,   /* nothing is expected to change: ask again in a day */
        RDAP_URGENT,    /* a renewal is awaited: ask again in 12 hours */
        RDAP_LOST,      /* the domain is down: ask again in an hour */
        RDAP_FAILED,    /* retry in 5 minutes, and less often after each further failure */
        RDAP_UNREACHED, /* the server has not looked at the query: retry in a minute */
} RdapOutcome;

void rdap_pace_note(RdapPace *pace, RdapOutcome outcome, usec_t now_usec);
/* The pause after that many errors in a row. It begins with first_usec, and doubles up to 4 hours. */
usec_t rdap_back_off(usec_t first_usec, unsigned n_errors);
