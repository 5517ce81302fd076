/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who asked for what, and what came of it: one entry of the journal for each gated call, on the node where
 * it was made. The caller is known by what the bus says of it: uid and pid. */

#include "bus/connection.h"
#include "manager/manager.h"

typedef struct Audit Audit;

/* A call that the connection's present caller may make; m: NULL if it is not a method of the manager. */
Audit *audit_new(Connection *connection, sd_bus_message *m, const char *member);
/* Writes the entry; consumes the audit, NULL does nothing. */
void audit_answered(Audit *audit, const ManagerAnswer *answer);
/* Nobody waits for the answer any more: the entry says so. */
Audit *audit_free(Audit *audit);

/* The connection's present caller may do this, but the manager is not asked: the arguments are wrong, or it
 * is not the time. The reason is left out, because it can quote a secret that stands in the wrong place.
 * Many refusals of one user in a short time are one entry. */
void audit_rejected(Connection *connection, sd_bus_message *m, const char *member, ChangeOutcome outcome);
/* This caller may not; uid -1: it is not known. Many are one entry, as above. */
void audit_refused(Bus *bus, uid_t uid, const char *member, const char *action);
