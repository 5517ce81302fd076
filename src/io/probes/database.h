/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules that all checks of databases and brokers share: who gets the password, and which answer is up
 * or down. Private to probes/. */

#include "model/reason.h"
#include "net/tls-session.h"
#include "probes/database-answer.h"
#include "probes/probe.h"

/* Why the server must not get a login, or NULL if it may. The caller frees it. `*ret_result` is then the
 * vote. peer: NULL if the connection has no TLS. */
Reason *database_distrust(
                Probe *probe, const TlsPeer *peer, const char *host, ObservationResult *ret_result);

/* Ends the probe. cause: plainer words than those of the answer, as in "the server is starting"; or NULL.
 * words: the server's own, or NULL. They are quoted only if the check has no password. */
void database_finish(Probe *probe, DatabaseAnswer answer, const char *cause, const char *words);
/* The same with more values, such as a hint. The kind follows from the answer, and the words are the
 * quote. */
void database_finish_with(Probe *probe, DatabaseAnswer answer, const Reason *cause);
bool database_answer_is_failure(DatabaseAnswer answer); /* its vote is "failed" */
