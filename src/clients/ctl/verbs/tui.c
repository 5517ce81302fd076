/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <assert.h>

#include "ctl/verbs.h"

static ExitStatus run_tui(Context *context, const Arguments *arguments) {
        assert(context->dashboard);

        return context->dashboard(context);
}

const Verb verb_tui = {
        .name = "tui",
        .help = "Open the dashboard",
        .more = "The dashboard shows nodes, checks and alerts. Press \"?\" for help and \"q\" to quit.\n",
        .run = run_tui,
};
