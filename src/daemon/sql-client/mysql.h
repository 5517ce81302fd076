/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sql-client/daemon.h"

/* Loads all that a login needs from files, so call it before the confinement. */
bool mysql_probe_prepare(void);
/* Logs in to MySQL or MariaDB, runs "DO 1", and tells the daemon the result. */
void mysql_probe(const Request *request);
