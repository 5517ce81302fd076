/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/container.h"

#include <stdlib.h>

#include "base/names.h"
#include "base/text.h"

bool is_in_container(void) {
        /* A user's own image may lack the first variable. Only a web server in another container needs the
         * second. */
        return text_is_set(getenv(ENV_CONTAINER)) || text_is_set(getenv(ENV_UNPRIVILEGED_SOCKET));
}

const char *advice_for_here(const char *on_host, const char *in_container) {
        return is_in_container() ? in_container : on_host;
}
