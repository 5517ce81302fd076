/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The keys that act on the selected row. Dispatch, footer and help all read one table, so a new action needs
 * one line and one function. */

#include "client/client.h"
#include "tui/columns.h"
#include "tui/dialogs.h"

/* Lives as long as the dashboard. */
typedef struct ActionContext {
        Client *client;
        Dialogs *dialogs;
        /* Shows a message in the footer, or in a dialog if it is long. The message is copied. */
        void (*report)(void *userdata, bool is_good, const char *sentence);
        /* Call this if a dialog changes without a key press. */
        void (*redraw)(void *userdata);
        void *userdata;
        bool ascii; /* the terminal has no block characters */
} ActionContext;

typedef struct Action {
        gunichar key;  /* TYPED_ENTER: '\r' */
        unsigned tabs; /* 1 << Tab for each tab that offers the action */
        bool needs_row;
        const char *label; /* in the footer */
        const char *brief; /* for a narrow footer; NULL: the label */
        const char *help;  /* "Verb object", without a full stop */
        /* row: of the tab's type, or NULL; borrowed for this call alone */
        void (*run)(ActionContext *context, Tab tab, const void *row);
        bool is_rare; /* a narrow footer leaves it out */
} Action;

extern const Action actions[]; /* terminated by key 0 */

const Action *action_find(Tab tab, gunichar key); /* NULL: none */
