/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What TCP does on a poor line: it loses nothing, but a whole connection stalls, and bytes take time. */

#include "sim.h"

#define STALL_MIN_USEC (200 * USEC_PER_MSEC) /* each further retransmission takes twice as long */
#define QUEUE_MAX_USEC (4 * USEC_PER_SEC)    /* as TCP_USER_TIMEOUT */

void lines_init(Sim *sim) {
        if (!sim->net.streams || !sim_chance(sim, 30))
                return;
        for (unsigned i = 0; i < NODES_MAX; i++) {
                SimLine *line = &sim->net.lines[i];

                line->stall_percent = sim_chance(sim, 40) ? (unsigned) sim_random(sim, 5) : 0;
                line->rate = sim_chance(sim, 30) ? 8000 + sim_random(sim, 60000) : 0;
        }
}

static usec_t time_on(Sim *sim, const SimLine *line, size_t size) {
        const usec_t sending = line->rate > 0 ? size * USEC_PER_SEC / line->rate : 0;

        if (line->stall_percent > 0 && sim_chance(sim, line->stall_percent))
                return sending + (STALL_MIN_USEC << sim_random(sim, 4));
        return sending;
}

bool lines_carry(Sim *sim, int from, int to, size_t size, usec_t *ret_delay) {
        SimNet *net = &sim->net;
        usec_t *free_at = &net->free_at[from][to];

        *free_at = MAX(*free_at, sim->now);
        if (sim->faults)
                *free_at += time_on(sim, &net->lines[from], size) + time_on(sim, &net->lines[to], size);
        if (*free_at > sim->now + QUEUE_MAX_USEC) {
                *free_at = 0;
                return false;
        }
        if (*free_at > sim->now + USEC_PER_SEC)
                net->late_until = MAX(net->late_until, *free_at);
        *ret_delay = *free_at - sim->now + net->lines[from].delay + net->lines[to].delay;
        return true;
}
