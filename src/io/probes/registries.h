/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What RDAP servers have told this node. All probes share the answers, so the interval causes no further
 * queries. The queries to one server are spaced. A query is an http probe of its own, which outlives the
 * probes that wait for it. */

#include "probes/context.h"
#include "probes/rdap.h"

#define RDAP_RECORDS_KEPT 3 /* a probe, and the two rounds that confirm it */

typedef enum RdapDocument { RDAP_BOOTSTRAP, RDAP_DOMAIN } RdapDocument;

typedef struct RdapRecord {
        Registration registration;
        usec_t received_usec; /* CLOCK_BOOTTIME */
        usec_t realtime_usec; /* the same instant */
} RdapRecord;

typedef struct RdapAnswer {
        char *problem;                         /* why the last query gave no answer, or NULL */
        GHashTable *servers;                   /* of the last good bootstrap file, or NULL */
        RdapRecord records[RDAP_RECORDS_KEPT]; /* the last good answers about a domain, the newest first */
        size_t n_records;                      /* 0 if the newest is older than a week */
} RdapAnswer;

typedef struct RdapQuestion {
        RdapDocument document;
        const char *server;
        const char *path; /* appended to the server's URL */
        bool insists;     /* ask although the last answer is recent, unless the last query has failed */
        void (*resume)(Probe *probe); /* NULL: the probe cannot wait */
} RdapQuestion;

Registries *registries_new(ProbeContext *context);
Registries *registries_free(Registries *registries); /* after all probes */

/* Starts a query if one is due. Returns what is known, borrowed until the loop continues. NULL: the probe
 * waits for a query, and resume is called once when that has ended. */
const RdapAnswer *registries_ask(Registries *registries, Probe *probe, const RdapQuestion *question);
void registries_cancel(Registries *registries, Probe *probe); /* no call follows */
/* The next probe of the check asks again. The spacing, and a pause that a server wants, still apply. */
void registries_outdate(Registries *registries, const Check *check);
