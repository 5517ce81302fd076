/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options of each verb that makes this node listen for other nodes. */

#include "base/names.h"
#include "ctl/options.h"

#define BIND_FLAG                                                                                           \
        { .name = "bind",                                                                                   \
                .type = FLAG_TEXT,                                                                          \
                .value = "ADDRESS",                                                                         \
                .standard = BIND_DEFAULT,                                                                   \
                .field = "bind",                                                                            \
                .help = "Listen on this address" }

#define PORT_FLAG                                                                                           \
        { .name = "port",                                                                                   \
                .type = FLAG_NUMBER,                                                                        \
                .value = "PORT",                                                                            \
                .standard = G_STRINGIFY(PORT_DEFAULT),                                                      \
                .field = "port",                                                                            \
                .help = "Listen on this port" }
