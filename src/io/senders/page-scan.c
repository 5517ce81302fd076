/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/page-scan.h"

#include <glib.h>
#include <string.h>

constexpr size_t HASHED_BYTES = 60 * 1024; /* less than is read of a login's answer */

static const char wanted[] = "type=password";

static size_t match_next(size_t n_matched, char c, char previous) {
        const bool is_selector = previous == '['; /* of a style: input[type=password] */

        if (n_matched > 0 && (c == '"' || c == '\'' || c == ' '))
                return n_matched;
        if (n_matched > 0 && g_ascii_tolower(c) == wanted[n_matched])
                return n_matched + 1;
        return (c == 't' || c == 'T') && !is_selector;
}

void page_scan_feed(PageScan *scan, const char *piece, size_t n) {
        PageScan next = *scan; /* which stays in registers */

        for (size_t i = 0; i < n && next.size + i < HASHED_BYTES; i++)
                next.hash = next.hash * 33 + (unsigned char) piece[i];
        for (size_t i = 0; i < n && !next.has_password_field; i++) {
                next.n_matched = match_next(next.n_matched, piece[i], next.previous);
                next.has_password_field = next.n_matched == strlen(wanted);
                next.previous = piece[i];
        }
        next.size += n;
        *scan = next;
}

/* A probe does not read the body after a wrong status, so then only that counts. But many applications
 * answer 400 both to a wrong password and to a request without a session. */
uint32_t page_scan_digest(const PageScan *scan, unsigned status) {
        if (status / 100 == 2)
                return scan->size > 0 ? scan->hash : 0;
        return status > 400 ? status : 0;
}
