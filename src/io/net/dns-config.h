/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which name servers to ask, and for which names: resolv.conf(5). Of its options only ndots counts, so that
 * all nodes ask their servers in order and wait equally long. */

#include <stddef.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "net/address.h"
#include "net/stamp.h"

typedef struct DnsConfig {
        Address servers[RESOLVERS_MAX];
        size_t n_servers;     /* at least one */
        bool names_no_server; /* so that one is the default */
        char **search;
        unsigned ndots;
        unsigned generation; /* grows each time the file is read */

        bool has_own_servers; /* they replace those of the file */
        char *file;
        Stamp seen;
} DnsConfig;

/* servers: "127.0.0.1:5353,[::1]:53" or NULL. The file need not exist. -EINVAL: a server is no address. */
int dns_config_new(const char *file, const char *servers, DnsConfig **ret);
DnsConfig *dns_config_free(DnsConfig *config);
DEFINE_CLEANUP(DnsConfig, dns_config_free);

void dns_config_refresh(DnsConfig *config); /* reads the file if it looks changed */
void dns_config_reload(DnsConfig *config);
void dns_config_parse(DnsConfig *config, const char *text);

/* The names to try for a host, in order. The caller frees. */
char **dns_config_candidates(const DnsConfig *config, const char *host);
