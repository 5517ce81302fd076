/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An input stream that lets its owner inspect and stop what libsoup reads from a client. libsoup has no
 * limit for a body, and reads without returning to the main loop for as long as the client keeps sending. */

#include <gio/gio.h>
#include <stdbool.h>

/* Gets the bytes that were just read, before libsoup does, and may change them. If it returns false, the
 * read fails. */
typedef bool (*meter_t)(void *userdata, char *bytes, size_t n);

/* base: a pollable stream, which gets a reference. The end of the input is an error, so that libsoup cannot
 * take a truncated request for a whole one. */
GInputStream *metered_stream_new(GInputStream *base, meter_t meter, void *userdata);
