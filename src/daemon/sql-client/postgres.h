/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sql-client/daemon.h"

/* Logs in to PostgreSQL or a pooler, runs "SELECT 1", and tells the daemon the result. */
void postgres_probe(const Request *request);
