/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/core-loop.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/names.h"
#include "effects/address-test.h"
#include "effects/hold-watch.h"
#include "effects/node-journal.h"
#include "effects/prober.h"
#include "effects/quorum-file.h"
#include "effects/targets.h"
#include "effects/watched-file.h"
#include "loop/journal.h"
#include "loop/timing.h"
#include "manager/internal.h"
#include "manager/peers.h"
#include "membership/invitations.h"
#include "node/credentials.h"
#include "node/identity-files.h"
#include "transport/transport.h"

#define TURN_USEC (10 * USEC_PER_MSEC)
#define PAUSE_MIN_USEC (1 * USEC_PER_MSEC)
#define PAUSE_MAX_USEC (20 * USEC_PER_MSEC)

/* ---- writing ---- */

typedef struct Writing {
        Manager *manager;
        uint64_t number;
} Writing;

static void on_written(void *userdata, int error) {
        g_autofree Writing *writing = userdata;
        Manager *m = writing->manager;

        /* -ESTALE: this node has just joined another cluster, and this core will be replaced in a moment */
        if (!m->local.core || error == -ESTALE)
                return;
        if (error == -ENOTRECOVERABLE) {
                journal_event(EVENT_DISK_FAILED, NULL,
                                "The database file was replaced while in use. Exiting, to read it again at "
                                "the next start.");
                loop_quit(m->local.loop, EXIT_FAILURE);
        }
        core_written(m->local.core, instant_now(), writing->number, error);
        core_loop_run(m);
}

static void start_write(Manager *m, ConsensusWrite *write_consumed) {
        Writing *writing = g_new0(Writing, 1);

        *writing = (Writing){ .manager = m, .number = write_consumed->number };
        peers_allow_next_keys(m);
        store_submit(m->local.store, write_consumed, on_written, writing);
}

/* ---- commits ---- */

static bool touches(const Delta *delta, RecordKind kind) {
        for (unsigned i = 0; i < delta->ops->len; i++)
                if (((const DeltaOp *) g_ptr_array_index(delta->ops, i))->kind == kind)
                        return true;
        return false;
}

static void show(Manager *m, const CoreEffect *effect) {
        const ClusterMeta *old = value_meta(effect->commit.before), *new = value_meta(effect->commit.after);
        _cleanup_(delta_freep) Delta *delta = delta_between(effect->commit.before, effect->commit.after);
        g_autoptr(GArray) events = cluster_events(effect->commit.before, effect->commit.after, delta);
        bool members = touches(delta, RECORD_PEER) || touches(delta, RECORD_BARRED);
        bool document = new && (!old || old->version != new->version);

        announcements_before(&m->local, events); /* removed objects can still be looked up */
        (void) value_unref(m->local.value);
        m->local.value = value_ref(effect->commit.after);
        hold_watch_committed(m->hold_watch);
        archive_committed(m->archive);
        note_watch_committed(m->note_watch, delta);

        transport_set_level_min(m->local.transport, value_level_of_nodes(m->local.value));
        if (members)
                peers_follow(m, m->local.value);
        joining_committed(m->joining, m->local.value);
        invitee_committed(m->invitee);
        rotation_committed(m->rotation);
        prober_committed(m->prober, effect->commit.before, delta);
        measurements_committed(m->measurements, delta);
        document_texts_committed(m->texts, effect->commit.before);
        if (m->file && (document || members))
                document_file_committed(m->file, /* at_once= */ members);
        announcements_after(m->announcements, events, effect->commit.before, effect->commit.after,
                        effect->commit.missed);
}

/* ---- effects ---- */

static void report_credentials(Manager *m, char *const *names) {
        g_auto(GStrv) readable = credentials_readable(names);

        core_holds(m->local.core, instant_now(), readable);
}

static void run_effect(Manager *m, CoreEffect *effect) {
        node_journal_effect(&m->local, effect);
        switch (effect->kind) {
        case CORE_WRITE:
                start_write(m, TAKE_PTR(effect->write));
                return;
        case CORE_SEND:
                /* Without a connection the message is dropped. The protocols tolerate loss. */
                (void) transport_send(m->local.transport, effect->send.node, effect->send.method,
                                effect->send.params, effect->send.urgent);
                return;
        case CORE_PROBE:
                prober_start(m->prober, effect);
                return;
        case CORE_PROBED:
                prober_record(m->prober, effect->probe.check->object, effect->probe.observation);
                return;
        case CORE_OUTDATE:
                prober_outdate(m->prober, effect->probe.check->object);
                return;
        case CORE_REFRESHED:
        case CORE_WAITED:
                waiter_answer(m->waiter, effect);
                return;
        case CORE_TEST_UPLINK:
                prober_test_uplink(m->prober);
                return;
        case CORE_DELIVER:
                message_sender_start(m->sender, effect);
                return;
        case CORE_CANCEL:
                prober_cancel(m->prober, effect->number);
                message_sender_cancel(m->sender, effect->number);
                return;
        case CORE_DIAL:
                address_test_start(&m->local, TAKE_STRUCT(effect->dial));
                return;
        case CORE_CREDENTIALS:
                report_credentials(m, effect->names);
                return;
        case CORE_PREPARED:
                m->inhibitor_fd = close_fd(m->inhibitor_fd);
                return;
        case CORE_KEEP:
                quorum_file_write(&m->local, TAKE_PTR(effect->kept));
                return;
        case CORE_HISTORY_STORE:
                archive_store(m->archive, &effect->history_store);
                return;
        case CORE_HISTORY_READ:
                archive_read(m->archive, &effect->history_read);
                return;
        case CORE_QUORUM_ATTEMPTED:
                announce_deliveries(&m->local, /* old= */ NULL, effect->quorum_notice->object,
                                m->local.value, m->local.value);
                return;
        case CORE_ANSWER:
                verbs_answered(m, effect->answer);
                return;
        case CORE_JUDGE:
                document_texts_judge(m->texts, TAKE_PTR(effect->job));
                return;
        case CORE_EDITING:
                document_file_proposed(m->file, effect);
                return;
        case CORE_EDITED:
                verbs_edited(m, effect);
                document_file_edited(m->file, effect);
                return;
        case CORE_TESTED:
                test_messages_sent(m->test_messages, effect);
                return;
        case CORE_ATTEMPTED:
                explain_sent(&m->local, effect);
                test_messages_attempted(m->test_messages, effect);
                return;
        case CORE_COMMITTED:
                show(m, effect);
                break;
        case CORE_REMOVED:
                m->local.removal_claimed = !effect->removal.confirmed;
                if (effect->removal.confirmed) /* or the members would take it for a second cluster */
                        transport_stop_dialling(m->local.transport);
                break;
        default:
                break;
        }
        targets_update(m->targets);
        manager_touch_status(m);
}

/* ---- running ---- */

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata);

/* A large commit takes long in the core, and again in show(). So these may be two turns. */
static CoreEffect *next_effect(Manager *m, Instant now, usec_t pause) {
        CoreEffect *effect = m->paused ? TAKE_PTR(m->paused) : core_next(m->local.core, now);

        if (effect && effect->kind == CORE_COMMITTED && now_boottime() >= pause)
                m->paused = TAKE_PTR(effect);
        return effect;
}

/* Events pile up during a long turn. They must not wait for the next one too, whose timer has priority. */
static usec_t pause_after(usec_t overrun) {
        return CLAMP(overrun / 2, PAUSE_MIN_USEC, PAUSE_MAX_USEC);
}

/* Pauses after TURN_USEC, so that slow effects such as rendering do not starve other events. */
static void run_effects(Manager *m, usec_t busy_since) {
        Instant now = instant_now();
        usec_t pause = busy_since + TURN_USEC;
        CoreEffect *effect;

        m->in_effects = true;
        while (now.boottime < pause && (effect = next_effect(m, now, pause))) {
                run_effect(m, effect);
                (void) core_effect_free(effect);
                now = instant_now();
        }
        m->in_effects = false;

        now = instant_now();
        (void) timer_arm(m->local.event, &m->tick_timer,
                        now.boottime < pause ? core_deadline(m->local.core)
                                             : now.boottime + pause_after(now.boottime - pause),
                        TIMER_EXACT, on_timer, m);
        /* A late ping can cost the lease. */
        if (m->tick_timer)
                (void) sd_event_source_set_priority(m->tick_timer, SD_EVENT_PRIORITY_IMPORTANT);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Manager *m = userdata;
        const Instant now = instant_now();

        core_tick(m->local.core, now);
        run_effects(m, now.boottime);
        if (peer_watch_look(&m->peer_watch, &m->local, now.boottime))
                manager_touch_status(m);
        return 0;
}

static int on_turn(sd_event_source *source, void *userdata) {
        return on_timer(source, 0, userdata);
}

void core_loop_run(Manager *m) {
        assert(m);

        if (m->in_effects || m->paused) /* the timer continues; one turn may bring several messages */
                return;
        run_effects(m, now_boottime());
        core_loop_defer(m);
}

void core_loop_defer(Manager *m) {
        (void) end_of_turn(m->local.event, &m->turn, on_turn, m);
}

/* ---- lifecycle ---- */

void core_loop_start(Manager *m, Store *store, const Durable *durable) {
        g_autofree char *kept = NULL, *watched = NULL;
        uint64_t seed;

        assert(m);
        assert(!m->local.core);

        arc4random_buf(&seed, sizeof(seed));
        m->local.store = store;
        kept = quorum_file_open(&m->local);
        watched = watched_file_take(&m->local);
        m->local.core = core_new(&(CoreSetup){ .node_id = local_node_id(&m->local),
                                                 .seed = seed,
                                                 .incarnation = m->incarnation,
                                                 .cluster_timing = &timing()->cluster,
                                                 .verdict_timing = &timing()->verdict,
                                                 .rule_timing = &timing()->rules,
                                                 .kept = kept,
                                                 .watched = watched,
                                                 .durable = durable },
                        instant_now());
        if (m->local.receivers != RECEIVERS_UNKNOWN)
                core_set_takes_beats(m->local.core, instant_now(), m->local.receivers == RECEIVERS_SOME);
}

void core_loop_stop(Manager *m) {
        assert(m);
        assert(!m->in_effects);

        m->tick_timer = sd_event_source_disable_unref(m->tick_timer);
        m->turn = sd_event_source_disable_unref(m->turn);
        m->paused = core_effect_free(m->paused);
        watched_file_write(&m->local);
        m->local.core = core_free(m->local.core); /* first, so that late write results are ignored */
        m->local.store = store_free(m->local.store);
        calls_abort(m->local.calls);
        m->inhibitor_fd = close_fd(m->inhibitor_fd);
}
