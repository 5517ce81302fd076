/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node that is about to shut down asks the master for maintenance, and ends it when it is back. The
 * request is repeated until the cluster state shows its effect. */

#include <string.h>

#include "core/state.h"
#include "wire/codec.h"

#define PREPARE_USEC (3 * USEC_PER_SEC) /* by default, logind waits 5 s */
#define ASK_USEC (250 * USEC_PER_MSEC)
#define ASK_LATER_USEC (5 * USEC_PER_SEC)
#define GRANT_USEC USEC_PER_SEC /* between two commits for one node */
#define LOOP_REBOOTS 3          /* in a row fail the check of the node */
#define ID_PREFIX "reboot-"

static const Period *find_period(const Core *core, Instant now, const char *node_id) {
        char id[NAME_MAX_BYTES];
        const Period *period;

        (void) g_snprintf(id, sizeof id, ID_PREFIX "%s", value_node_name(core->value, node_id));
        period = value_object(core->value, RECORD_PERIOD, id);
        return period && period->end > now.realtime ? period : NULL;
}

/* The announced reboots in a row, up to now. A wrong clock must not make the row last. */
static uint64_t count_reboots(const Core *core, Instant now, const CheckStatus *status) {
        if (!status || status->reboot_at > usec_add(now.realtime, USEC_PER_MINUTE))
                return 0;
        return now.realtime < usec_add(status->reboot_at, core->timing.calm) ? status->reboots : 0;
}

bool shutdown_is_looping(const Core *core, Instant now, const char *node_id) {
        return count_reboots(core, now, value_object(core->value, RECORD_STATUS, node_id)) >= LOOP_REBOOTS;
}

/* ---- the master ---- */

static Period *new_period(const Core *core, Instant now, const Peer *peer) {
        g_autofree char *id = g_strconcat(ID_PREFIX, peer->name, NULL);

        return period_copy(&(Period){ .id = id,
                        .checks = (char *[]){ peer->node_id, NULL },
                        .start = now.realtime,
                        .end = usec_add(now.realtime, core->timing.reboot),
                        .reason = (char *) "announced shutdown" });
}

/* A period is never extended. A node gets none if it is down, or has just rebooted. So a node cannot
 * postpone its DOWN for ever. */
static void begin_reboot(
                const Core *core, Instant now, CheckStatus *status, usec_t announced_at, Delta *delta) {
        uint64_t n = count_reboots(core, now, status);

        if (n > 0 && announced_at <= status->reboot_announced)
                return; /* a repeat of the request */
        if (n == 0 && !find_period(core, now, status->check_id) && status->state != CHECK_DOWN)
                delta_put_object(delta, RECORD_PERIOD,
                                new_period(core, now, value_peer(core->value, status->check_id)));
        status->reboots = MIN(n + 1, LOOP_REBOOTS);
        status->reboot_at = now.realtime;
        status->reboot_announced = announced_at;
}

static void end_reboot(const Core *core, Instant now, CheckStatus *status, Delta *delta) {
        Period *period = period_copy(find_period(core, now, status->check_id));

        if (!period)
                return;
        period->end = status->reboot_at = now.realtime;
        delta_put_object(delta, RECORD_PERIOD, period);
}

static void grant(Core *core, Instant now, const char *node_id, const ShutdownParams *params) {
        const CheckStatus *old = value_object(core->value, RECORD_STATUS, node_id);
        _cleanup_(check_status_freep) CheckStatus *status = check_status_copy(old);
        _cleanup_(delta_freep) Delta *delta = delta_new();
        int rank = value_voter_rank(core->value, node_id);

        if (!status || !core_is_master(core, now) || rank < 0 || rank >= PEERS_MAX ||
                        now.boottime < core->shutdown.granted_at[rank] + GRANT_USEC)
                return;
        if (params->active)
                begin_reboot(core, now, status, params->announced_at, delta);
        else
                end_reboot(core, now, status, delta);
        if (!check_status_equal(status, old))
                delta_put_object(delta, RECORD_STATUS, TAKE_PTR(status));
        if (delta_is_empty(delta))
                return;
        core->shutdown.granted_at[rank] = now.boottime;
        changes_submit_own(core, now, change_from_delta(core->value, delta), "shutdown", ASKER_NONE, 0);
}

int shutdown_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(shutdown_params_freep) ShutdownParams *decoded = NULL;
        int r = codec_decode(&shutdown_params_type, params, size, (void **) &decoded, reterr);

        if (r >= 0)
                grant(core, now, from, decoded);
        return r;
}

/* ---- the node that shuts down ---- */

void core_prepare_shutdown(Core *core, Instant now, bool active) {
        now = core_now(core, now);
        core_happened(core, now);
        consensus_resign(core->consensus, active);
        if (active && !core->shutdown.active)
                core->shutdown.announced_at = now.realtime;
        core->shutdown.active = active;
        core->shutdown.prepared_by = active ? now.boottime + PREPARE_USEC : 0;
        core->shutdown.ask_at = 0;
}

static void ask(Core *core, Instant now, const char *leader) {
        const ShutdownParams params = { core->shutdown.active, core->shutdown.announced_at };

        if (strcmp(leader, core->node_id) == 0)
                grant(core, now, leader, &params);
        else if (*leader)
                (void) core_send(core, leader, METHOD_SHUTDOWN, &shutdown_params_type, &params);
}

static bool prepare(Core *core, Instant now) {
        const char *leader = consensus_leader(core->consensus);
        bool is_alone = value_n_voters(core->value) <= 1 || core->removed;
        bool is_known = is_alone || find_period(core, now, core->node_id);
        bool has_handed_over = is_alone || (*leader && strcmp(leader, core->node_id) != 0);
        Shutdown *shutdown = &core->shutdown;

        /* It asks even if the period of its last reboot still runs, so that the master can count. */
        if ((is_known && has_handed_over && shutdown->ask_at > 0) || now.boottime >= shutdown->prepared_by) {
                shutdown->prepared_by = 0;
                core_emit(core, CORE_PREPARED)->shutdown.announced = is_known;
                return true;
        }
        if (now.boottime < shutdown->ask_at)
                return false;
        shutdown->ask_at = now.boottime + ASK_USEC;
        ask(core, now, leader);
        return true;
}

bool shutdown_decide(Core *core, Instant now) {
        Shutdown *shutdown = &core->shutdown;

        if (shutdown->active)
                return shutdown->prepared_by > 0 && prepare(core, now);
        /* This needs no deadline: a node with peers wakes up every second. */
        if (now.boottime < shutdown->ask_at)
                return false;
        shutdown->ask_at = now.boottime + ASK_LATER_USEC;
        if (!find_period(core, now, core->node_id))
                return false;
        ask(core, now, consensus_leader(core->consensus));
        return true;
}

usec_t shutdown_deadline(const Core *core) {
        return core->shutdown.prepared_by > 0 ? MIN(core->shutdown.prepared_by, core->shutdown.ask_at)
                                              : USEC_INFINITY;
}
