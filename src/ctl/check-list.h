/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks that a command line selects: by ID or name as arguments, and by --state. */

#include "ctl/context.h"
#include "ctl/json.h"
#include "ctl/options.h"

#define CHECK_STATE_FLAG                                                                                    \
        {                                                                                                   \
                .name = "state", .type = FLAG_LIST, .value = "STATE,…",                                     \
                .choices = "up down unknown disabled",                                                      \
                .help = "Show only checks in these states: up, down, unknown, disabled"                     \
        }

typedef struct CheckList {
        GPtrArray *named;    /* of CheckInfo; NULL: all checks */
        char *const *states; /* borrowed from the arguments; NULL: all states */
        bool all;            /* also the checks of nodes that are hidden otherwise */
        unsigned n_down;     /* counted while reading; includes the checks that --state hides */
        /* likewise, of the enabled checks that are not those of nodes */
        unsigned n_enabled, n_with_alert;
} CheckList;

/* Looks up the named checks. Call it before any output, because an unknown name is an error. */
ExitStatus check_list_init(CheckList *list, Context *context, const Arguments *arguments);
void check_list_done(CheckList *list);

/* A list can be read only once, by one of these functions. ret: of CheckInfo. */
ExitStatus check_list_read(CheckList *list, Context *context, GPtrArray **ret);
/* Writes a JSON array page by page, to limit memory. keys: NULL-terminated; NULL: all. */
ExitStatus check_list_write_json(
                CheckList *list, Context *context, JsonOutput *output, const char *const *keys);
