/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a gRPC call carries the check's secrets. No I/O.
 *
 * gRPC without TLS is usual inside a private network, and HOST:PORT does not show that --tls was forgotten.
 * So without TLS, the secrets stay within private addresses, unless the check has --insecure:
 *
 *   target                 connected to           secrets
 *   orders.example.com     10.0.0.5               sent
 *   orders.example.com     203.0.113.7            withheld
 *   orders.internal        the proxy 10.0.0.1     sent
 *   orders.example.com     the proxy 10.0.0.1     withheld, because only the proxy knows the address
 *   10.0.0.5               the proxy 203.0.113.1  withheld */

#include "model/check.h"
#include "model/reason.h"

/* host: of the target. address: of the server or the proxy that has accepted the connection. */
[[nodiscard]] bool grpc_withholds_secrets(const Check *check, const char *host, const char *address);

/* Why the node abstains if the server may have needed them. */
extern const Reason grpc_secrets_withheld;
