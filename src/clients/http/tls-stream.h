/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The server's side of a TLS connection, as a pollable stream that never blocks. GIO's own TLS takes a
 * thread for each handshake, so a few stalled clients would use up the tasks of the service. */

#include <gio/gio.h>

#include "http/tls-key.h"

#define TLS_HANDSHAKE_MAX_BYTES ((size_t) 16 * 1024) /* from the client */

/* Both arguments get a reference. NULL: GnuTLS has failed. */
GIOStream *tls_stream_new(GSocket *socket, TlsKey *key);

typedef enum TlsProgress { TLS_ESTABLISHED, TLS_WANTS_INPUT, TLS_WANTS_OUTPUT, TLS_FAILED } TlsProgress;
/* Continues the handshake. The stream may be read and written only after TLS_ESTABLISHED. */
TlsProgress tls_stream_handshake(GIOStream *stream);
