/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Applications with a login, and what goes wrong with them. */

#include <glib.h>

#include "base/usec.h"

typedef struct Page {
        unsigned status;
        bool is_good;      /* it has the expected text */
        bool has_form;     /* with a password field */
        bool is_via_login; /* after a redirect to the login URL */
        bool is_json;
        bool is_outage_page;
        unsigned session; /* that it sets; 0: none */
} Page;

typedef struct AppKind {
        const char *name;
        Page to_wrong_password, to_stranger;
        bool has_cookies; /* otherwise a token */
        bool renews;      /* each page replaces the cookie */
        bool has_one_session;
        bool is_slow; /* its login */
} AppKind;
extern const AppKind app_kinds[11];

typedef struct AppFault {
        const char *name;
        unsigned everywhere;   /* each URL has this status */
        bool is_json;          /* and JSON */
        unsigned in_between;   /* each URL has this status instead, in every other minute or two */
        unsigned login_status; /* only the login */
        unsigned now_and_then; /* a third of the requests: 500, or 401 for the answer to a stranger */
        bool lacks_word;
        bool forgets;  /* each session at once */
        bool restarts; /* each minute or two, and forgets its sessions then */
        bool changes_password;
        bool has_waits;      /* each minute or two */
        bool restarts_nodes; /* when the fault begins */
} AppFault;

typedef struct App {
        const AppKind *kind;
        const AppFault *fault; /* never NULL */
        GRand *random;         /* borrowed */
        GArray *live;          /* of unsigned: the valid sessions */
        unsigned n_issued;
        bool is_in_between;
} App;

/* Its status is 0 if there is none. */
Page app_outage_page(const App *app);
Page app_log_in(App *app);
Page app_get(App *app, unsigned session);
uint32_t page_digest(const Page *page);
void app_restart(App *app);
bool app_fault_is_outage(const AppFault *fault);
