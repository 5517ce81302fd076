/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The times in which visitors saw a service down, each with the moments at which they learned of its start
 * and its end. An outage with two relapses has three spells.
 *
 * A spell is dated by its first failed probe, and so it can begin before a note whose author still saw the
 * service up. Only its moments say what was known when. */

#include "history/check-past.h"
#include "model/status-note.h"

typedef struct Outage Outage;
typedef struct Source Source;

/* A place in the history, which orders the events of one second too. */
typedef struct Moment {
        int64_t second;
        uint64_t entry; /* 0: no entry has caused it, as at the end of a window */
} Moment;

#define MOMENT_NEVER ((Moment){ TIME_OPEN, UINT64_MAX })

int moment_compare(Moment a, Moment b);
Moment moment_of_note(const NoteInfo *info);

typedef struct DownSpell {
        Interval time;
        Moment began;
        Moment ended;       /* MOMENT_NEVER: it has not */
        bool has_recovered; /* otherwise the monitoring has ended */
} DownSpell;

/* Adds to Outage.spells. segments: of its service. first: the index of the one that begins the outage. */
void spells_read(Outage *outage, const PastIncident *incident, const GArray *segments, unsigned first);
/* Call this once the outage is complete. Its spells then begin and end with it. */
void spells_finish(Outage *outage);

/* If a check is disabled while it is down, its outage ends at its last probe. But visitors have seen it down
 * until it was disabled, and what was published meanwhile stays with it. These two reach that far. */
int64_t spell_known_end(const DownSpell *spell);
Interval spells_known_time(const Outage *outage);

/* The last spell of the outage that was known at that moment, or NULL. */
const DownSpell *spell_known_at(const Outage *outage, Moment moment);
bool spells_show_down(const Outage *outage, Moment moment);
/* When the service recovered from the spell that it was in at that moment, in whichever outage.
 * MOMENT_NEVER: it has not, or it was up. */
Moment spells_recovery_after(const Source *source, Moment moment);
