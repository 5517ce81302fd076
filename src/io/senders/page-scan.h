/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What verdict/session-probe.h needs to know about the page of a login or of its target. No I/O. */

#include <stddef.h>
#include <stdint.h>

/* For a page that arrives in pieces. It begins with zeros. */
typedef struct PageScan {
        size_t size, n_matched;
        uint32_t hash;
        char previous;
        bool has_password_field;
} PageScan;

void page_scan_feed(PageScan *scan, const char *piece, size_t n);
/* Two pages that look the same have the same digest. 0: this page is like no other. */
[[nodiscard]] uint32_t page_scan_digest(const PageScan *scan, unsigned status);
