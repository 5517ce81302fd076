/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* messages.py preloads this into the daemons that it records. It appends the plain text of their TLS
 * sessions to the file $TAP, as lines of "SESSION DIRECTION HEX". */

#include <dlfcn.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <stdlib.h>

#define EXPORT __attribute__((visibility("default")))
#define REAL(name) ((__typeof__(&(name))) dlsym(RTLD_NEXT, #name))

static ssize_t append(const void *session, const char *direction, const unsigned char *bytes, ssize_t n) {
        const char *path = getenv("TAP");
        FILE *file = path && n > 0 ? fopen(path, "ae") : NULL;

        if (!file)
                return n;
        (void) fprintf(file, "%p %s ", session, direction);
        for (ssize_t i = 0; i < n; i++)
                (void) fprintf(file, "%02x", bytes[i]);
        (void) fputc('\n', file);
        (void) fclose(file);
        return n;
}

EXPORT ssize_t gnutls_record_send(gnutls_session_t session, const void *data, size_t size) {
        return append(session, "sent", data, REAL(gnutls_record_send)(session, data, size));
}

EXPORT ssize_t gnutls_record_recv(gnutls_session_t session, void *data, size_t size) {
        return append(session, "received", data, REAL(gnutls_record_recv)(session, data, size));
}
