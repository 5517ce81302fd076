/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The scenes by name. A play has at most one, after its random faults. */

#include "sim.h"

typedef enum ScriptFlags {
        SCRIPT_EARLY = 1 << 0,        /* plays before the pending notifications are delivered */
        SCRIPT_ANY_TIMES = 1 << 1,    /* also works with the real times of the rules */
        SCRIPT_THREE_VOTERS = 1 << 2, /* is left out if the faults have left fewer */
        /* These hold for the whole play. */
        SCRIPT_SELF_WATCH = 1 << 3,    /* Sim.watches_itself */
        SCRIPT_SHARED_PROBES = 1 << 4, /* Sim.shares_probes */
        SCRIPT_WAITS = 1 << 5,         /* Sim.has_waits */
        SCRIPT_NAMES = 1 << 6,         /* Sim.has_names */
        SCRIPT_SHORT_QUEUE = 1 << 7,   /* one waiting notification counts as a long queue */
        SCRIPT_SPARE_HOSTS = 1 << 8,   /* as many hosts as there can be */
} ScriptFlags;

struct Script {
        const char *name, *summary;
        unsigned per_mille; /* of the seeds draw this scene */
        unsigned flags;
        void (*play)(Sim *sim);
        bool (*is_possible)(Sim *sim); /* NULL: always */
        /* If scenes share `play`, it calls one of these. */
        void (*act)(Sim *sim);
        void (*act_on)(Sim *sim, SimNode *node);
};

/* Each list ends with an empty row. */
extern const Script blind_spot_scripts[], gateway_scripts[], home_scripts[], hurt_scripts[], job_scripts[],
                long_scripts[], office_scripts[], own_host_scripts[], recurring_scripts[],
                rejection_scripts[], removal_scripts[], resolver_scripts[], self_watch_scripts[],
                takeover_scripts[], unstable_scripts[], wait_scripts[];

const Script *script_find(const char *name); /* NULL: unknown */
const Script *script_draw(Sim *sim);         /* NULL: this seed has no scene */
void scripts_print(void);
bool script_has(const Sim *sim, ScriptFlags flag);
void script_play(Sim *sim); /* if the play has a scene, and the cluster suits it */
