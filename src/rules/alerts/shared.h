/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lets the checks of one fault share an incident in an on-call service (docs/notification-rules.md).
 *
 * alerts/rules.h decides each event for each check, as for any alert. Four files map these events to
 * requests:
 *
 *   shared-openings.c   which checks get an incident each, which wait, and which may share a new key
 *   tag-groups.c        which of these share one
 *   shared-requests.c   the requests about a key, of which an end leaves only with the last check
 *   shared.c            which checks have a key, and when those that stay down move to a new incident
 *
 * A service keeps the title of an incident, and tells nobody of an update. So no check ever joins an
 * incident, and the checks that stay down get a new one:
 *
 *   10:00   api, db and web go down     "DOWN api and 2 more" opens the key K
 *   10:10   api and db recover          no request; a user may now resolve K by hand
 *   10:15   web is still down           a round confirms it, and "DOWN web" opens a new incident
 *   then    the service has taken that  MOVED resolves K
 *
 * If the service refuses the new incident, K stays open until web recovers.
 *
 * A server with a further failure moves in the same way, also from an incident of its own:
 * alerts/further.h. */

#include "alerts/holds.h"
#include "cluster/draft.h"

/* The checks that have one key. */
typedef struct SharedMembers {
        uint64_t n;
        uint64_t n_unacknowledged; /* of those that are down */
        uint64_t n_moving;         /* further ones, whose new incident is not open yet */
        uint64_t size;             /* IncidentAlert.shared_size */
        usec_t left;               /* IncidentAlert.shared_left */
} SharedMembers;

/* Maps each key in use to its SharedMembers. No two alerts have the same key. draft may be NULL. */
GHashTable *shared_members_new(const Value *value, const Draft *draft);

/* Notes that checks have left their incidents, and later marks the others with IncidentAlert.moves. members:
 * of the value, without the draft. */
void shared_follow(Holds *holds, GHashTable *members, Draft *draft);

/* Whether the check should get a new incident, once nothing holds its DOWN back. sent may be NULL. */
bool shared_must_move(const Incident *incident, const IncidentAlert *sent);
/* Whether the check no longer needs the incident that it has moved from, so that MOVED is due. */
bool shared_has_moved(const Value *value, const Alert *alert, const IncidentAlert *sent);
bool shared_awaits_moved(const Value *value, const Incident *incident); /* for any alert */
/* Whether an ACKNOWLEDGED that is due must wait, because it would stop the escalation of other checks. */
bool shared_holds_acknowledgement(GHashTable *members, const Incident *incident, const IncidentAlert *sent);
/* The alert no longer knows the incident by its shared key. */
void shared_leave(IncidentAlert *sent);
