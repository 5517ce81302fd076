/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Scenes at the end of a play: one check, one alert that works, and the messages that this alert gets. */

#include "base/limits.h"
#include "sim.h"

#define SCENE_CHECK "subject"
#define SCENE_DECIDE_USEC (25 * USEC_PER_SEC) /* an election, an interval, two rounds, and the message */

struct Scene {
        GHashTable *accepted;                 /* IDs of the notifications that the service has accepted */
        unsigned n_events[_NOTICE_EVENT_MAX]; /* in these, about the check */
        char detail[DETAIL_MAX_BYTES + 1];    /* of the last of these events */
        char note[DETAIL_MAX_BYTES + 1];      /* of the last NO QUORUM */
        usec_t beat_at;                       /* true time of the job's last beat that must count */
        usec_t returned_at;                   /* when a silent server began to report again; 0: never */
        usec_t worsened_at;                   /* when a further failure was last news; 0: never */
        usec_t start_delay;                   /* that the job states for its timer; 0: it states none */
        const char *findings;                 /* of a server; NULL: it is a job */
};

/* scene.c */
void scene_pass(Sim *sim, usec_t usec);
/* Sets all wall clocks right, replaces the configuration, and adds the check. fields: JSON members. */
void scene_begin(Sim *sim, const char *fields);
void scene_end(Sim *sim);
/* Consumes the change. Returns whether it was done within the time. */
bool scene_ask(Sim *sim, SimNode *node, Change *change, usec_t within);
/* Waits for a master, and fails the play unless the change is done. */
void scene_change(Sim *sim, ChangeKind kind, const char *object_kind, const char *target, const char *body);
SimNode *scene_member(Sim *sim); /* any that runs; NULL: none does */
bool scene_is_up(Sim *sim);
bool scene_has_all_up(Sim *sim); /* of the nodes */
/* Fails the play unless the alert has got this event so many times. */
void scene_expect(Sim *sim, NoticeEvent event, unsigned n, const char *when);
