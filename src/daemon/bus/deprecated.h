/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's deprecated members on D-Bus and fields in the journal (docs/upgrading-older.md). Each is
 * derived from its successor. The client's side is ctl/deprecated.h. */

#include "api/json.h"
#include "bus/internal.h"
#include "loop/journal.h"

/* ---- D-Bus ---- */

/* kind: RECORD_META for the manager. The getters' userdata is that of add_properties(). */
void deprecated_add_members(GArray *vtable, RecordKind kind);
const char *deprecated_node_property(const char *property); /* its other name, or NULL */
/* Emits the predecessor of a signal of api/methods.h. */
int deprecated_emit_signal(sd_bus *sd, const char *name, char *const *arguments);
message_keys_t deprecated_append_keys;
/* RemoveTrust() always fails, because a node trusts exactly the members of its cluster. */
int deprecated_remove_trust(Bus *bus, const char *node_id, sd_bus_error *reterr);

/* ---- the journal ---- */

/* Asks systemd and logind for the unit and the session of a process. The daemon's sandbox hides /proc. */
typedef struct Caller Caller;
Caller *caller_look_up(Bus *bus, pid_t pid);
/* Adds an entry, which gets these two fields. */
void caller_log(Caller *caller, Event event, const JournalField *fields, const char *text);
/* Writes the entries as soon as both have answered or timed out. */
void caller_unref(void *caller);
