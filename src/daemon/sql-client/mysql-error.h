/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an error number of MySQL, MariaDB or libmariadb means. */

#include <stdbool.h>

#include "probes/login-protocol.h"

LoginResult mysql_error_judge(unsigned code, LoginResult otherwise);
bool mysql_error_is_of_library(unsigned code); /* and not of the server */
