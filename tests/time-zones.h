/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* For a test program that names a time zone. */

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>

#define EXIT_SKIPPED 77 /* for Meson, if the program does not speak TAP */

/* A test of GLib calls this after g_test_init(). */
static inline void skip_program_without_tzdata(void) {
        g_autoptr(GTimeZone) zone = g_time_zone_new_identifier("Europe/Berlin");

        if (zone)
                return;
        (void) puts("1..0 # SKIP needs the package tzdata");
        exit(g_test_initialized() ? EXIT_SUCCESS : EXIT_SKIPPED);
}
