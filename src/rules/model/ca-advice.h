/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A provider's file with the CAs of all its regions exceeds CHECK_PEM_MAX_BYTES. Without a way on, users
 * would switch the verification off. quptime-import repeats this advice. */

#include <string.h>

/* What follows the limit in the error about a value that is too long. name: of its field or option. */
static inline const char *ca_advice_if_too_long(const char *name) {
        if (strcmp(name, "ca") != 0)
                return "";
        return "; use only the CAs of this server, such as the provider's file for its region";
}
