/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The command line, and what a second start asks of the running instance. */

#include <gio/gio.h>

#include "client/client.h"

typedef struct Options {
        gboolean session, system, background, quit, version;
        char *address;
        char *host;
        char *dump; /* for tests: the file that receives the content of the window */
} Options;

/* The application fills the options when it runs, and exits if they say so. */
void options_attach(Options *options, GApplication *application);
void options_done(Options *options);

/* Whether the applet uses the remembered hosts, so that a start without options reaches the same daemon. */
bool options_use_settings(const Options *options);
/* The options decide first, then $QUPTIME_SOCKET, then the remembered hosts. Caller frees *ret_where. */
ClientWay options_choose_way(const Options *options, char **ret_where);
