/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The login methods of MySQL and MariaDB that the program uses. libmariadb has most of them as plug-ins, and
 * would load whichever the server names. After the confinement it can load none. */

#include <mysql.h>
#include <stdbool.h>

/* MYSQL_CLIENT_AUTHENTICATION_PLUGIN of mysql/client_plugin.h, which includes a file that Debian lacks. */
#define MYSQL_METHOD_PLUGIN_TYPE 2

void mysql_methods_load(MYSQL *connection);
bool mysql_methods_have(const char *name);
