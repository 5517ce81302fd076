/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The URL of quptime-http-public.socket, for beats and status pages. The caller frees each result. */

#include "ctl/context.h"

/* The host of "HOST:PORT", with the brackets of an IPv6 address. An outbound-only node has only loopback. */
char *advertised_host(const char *advertise);
/* address: of a socket, such as "[::]:9902" */
bool listens_everywhere(const char *address);
/* "http://alpha.example.com:9902". host: from advertised_host(). */
char *public_url(const char *host, const char *address);
/* "http://alpha.example.com:9902/NAME/". NULL: the socket does not run, or that is not known. */
char *public_url_of_page(Context *context, const char *name);
