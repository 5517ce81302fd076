/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How long a JSON Web Token lasts (RFC 7519 section 4.1). Its signature is the target's business. No I/O. */

#include "net/http-head.h"

#include "base/usec.h"

/* The time from "iat" to "exp", so that the node's clock does not matter. Without "iat", it begins at the
 * Date of the response, or else now. USEC_INFINITY: the token is no JWT, or names no end in the future. */
[[nodiscard]] usec_t jwt_lifetime(const char *token, const HttpHead *head, usec_t now_realtime_usec);
