/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Connects the recorder and the copier to consensus, to the peers and to the history file. */

#include "core/history.h"

#include <string.h>

#include "core/state.h"
#include "history/entries.h"
#include "wire/codec.h"

/* A peer's request that the file has not answered yet. */
typedef struct Reading {
        uint64_t number;
        char *node_id;
        HistoryRange wanted;
} Reading;

static void reading_free(void *data) {
        Reading *reading = data;

        g_free(reading->node_id);
        g_free(reading);
}

/* own: filled in, and borrowed by the result; may be NULL */
static RecorderNow recorder_now(const Core *core, usec_t boottime, HistoryStanding *own) {
        if (own) {
                *own = (HistoryStanding){};
                copier_tell(core->history.copier, core->value, own);
        }
        return (RecorderNow){
                .node_id = core->node_id,
                .boottime = boottime,
                .realtime = clock_of_cluster(consensus_clock(core->consensus), boottime),
                .idle_until = MIN(core->history.idle_until, core->decide_by),
                .failover_max = core->timing.no_quorum / 10,
                .consensus = core->consensus,
                .verdict = core_verdict(core),
                .own = own,
        };
}

/* ---- called by consensus ---- */

static Delta *complete(void *userdata, usec_t boottime, const Value *accepted, const Value *proposed) {
        Core *core = userdata;
        HistoryStanding own;
        const RecorderNow now = recorder_now(core, boottime, &own);

        return recorder_complete(core->history.recorder, &now, accepted, proposed);
}

static void tell(void *userdata, usec_t boottime, HistoryStanding *ret) {
        const Core *core = userdata;

        *ret = (HistoryStanding){ .realtime = clock_of_host(consensus_clock(core->consensus), boottime) };
        copier_tell(core->history.copier, core->value, ret);
        recorder_tell(core->history.recorder, ret);
}

const ConsensusHistory history_hooks = { .complete = complete, .tell = tell };

/* ---- lifecycle ---- */

void history_init(Core *core, const CoreSetup *setup) {
        _cleanup_(history_standing_freep) HistoryStanding *kept = NULL;

        core->history = (CoreHistory){
                .recorder = recorder_new(),
                .copier = copier_new(),
                .readings = g_ptr_array_new_with_free_func(reading_free),
        };
        if (!setup->watched || codec_decode(&history_standing_type, setup->watched, strlen(setup->watched),
                                               (void **) &kept, NULL) < 0)
                return;
        recorder_learn(core->history.recorder, setup->durable->accepted, kept);
}

void history_done(Core *core) {
        (void) recorder_free(core->history.recorder);
        (void) copier_free(core->history.copier);
        g_ptr_array_unref(core->history.readings);
}

char *core_history_watched(Core *core, Instant now) {
        HistoryStanding own, standing = {};
        RecorderNow instant;

        now = core_now(core, now);
        instant = recorder_now(core, now.boottime, &own);
        (void) recorder_look(core->history.recorder, &instant);
        recorder_tell(core->history.recorder, &standing);
        return codec_encode_text(&history_standing_type, &standing);
}

Skipped history_skipped_until(const Core *core, Instant now) {
        const RecorderNow instant = recorder_now(core, now.boottime, /* own= */ NULL);

        return recorder_skipped(core->history.recorder, &instant);
}

Present *core_history_present(const Core *core, const KnowledgeNow *now) {
        const Skipped skipped = history_skipped_until(core, (Instant){ .boottime = now->boottime });

        return present_new(now, &skipped);
}

/* ---- the end of a turn ---- */

bool history_decide(Core *core, Instant now) {
        HistoryStanding own;
        const RecorderNow instant = recorder_now(core, now.boottime, &own);
        Copier *copier = core->history.copier;
        HistoryStore store;
        HistoryRange range;
        const char *peer;

        if (recorder_look(core->history.recorder, &instant)) {
                consensus_propose(core->consensus, now.boottime, &core->consensus_effects);
                return true;
        }
        if (copier_take_store(copier, core->value, now.boottime, &store)) {
                core_emit(core, CORE_HISTORY_STORE)->history_store = store;
                return true;
        }
        if (copier_take_fetch(copier, core->value, core->consensus, now.boottime, &peer, &range)) {
                (void) core_send(core, peer, METHOD_HISTORY_FETCH, &history_range_type, &range);
                return true;
        }
        return false;
}

usec_t history_deadline(const Core *core) {
        return MIN(recorder_deadline(core->history.recorder), copier_deadline(core->history.copier));
}

/* ---- the file ---- */

void core_history_opened(Core *core, Instant now, const HistoryRange *held, size_t n) {
        core_happened(core, now);
        copier_opened(core->history.copier, held, n);
}

void core_history_stored(Core *core, Instant now, int error) {
        core_happened(core, now);
        copier_stored(core->history.copier, error, now.boottime);
}

/* ---- peers ---- */

static void answer(Core *core, const char *node_id, HistoryRange wanted, const GPtrArray *texts) {
        const HistoryAnswer message = { wanted.first, wanted.last, (GPtrArray *) texts };

        (void) core_send(core, node_id, METHOD_HISTORY_ENTRIES, &history_answer_type, &message);
}

void core_history_read(Core *core, Instant now, const HistoryRead *read, const GPtrArray *texts) {
        core_happened(core, now);
        FOREACH (Reading, reading, core->history.readings)
                if (reading->number == read->number) {
                        answer(core, reading->node_id, reading->wanted, texts);
                        (void) g_ptr_array_remove(core->history.readings, reading);
                        return;
                }
}

static void serve(Core *core, const char *from, HistoryRange wanted) {
        HistoryRange range = copier_offer(core->history.copier, core->value, wanted);
        Reading *reading;

        FOREACH (const Reading, other, core->history.readings)
                if (strcmp(other->node_id, from) == 0)
                        return;
        if (range.last == 0) {
                answer(core, from, wanted, /* texts= */ NULL);
                return;
        }

        reading = g_new(Reading, 1);
        *reading = (Reading){ ++core->last_number, g_strdup(from), wanted };
        g_ptr_array_add(core->history.readings, reading);
        core_emit(core, CORE_HISTORY_READ)->history_read = (HistoryRead){ reading->number, range };
}

int history_receive_fetch(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(history_range_freep) HistoryRange *wanted = NULL;
        int r;

        r = codec_decode(&history_range_type, params, size, (void **) &wanted, reterr);
        if (r < 0)
                return r;

        if (value_peer(core->value, from))
                serve(core, from, *wanted);
        return 0;
}

int history_receive_entries(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(history_answer_freep) HistoryAnswer *message = NULL;
        int r;

        r = codec_decode(&history_answer_type, params, size, (void **) &message, reterr);
        if (r < 0 || !value_peer(core->value, from))
                return r;

        return copier_answered(core->history.copier, core->value, from, message, reterr);
}

/* ---- questions ---- */

static HistoryCopy copy_of(const Value *value, const HistoryStanding *standing) {
        const History *history = value_history(value);
        uint64_t oldest = entries_oldest(value);

        if (!history || oldest <= history->first)
                return HISTORY_COPY_COMPLETE;
        return standing->first <= history->first && standing->last + 1 >= oldest ? HISTORY_COPY_COMPLETE
                                                                                 : HISTORY_COPY_PARTIAL;
}

HistoryCopy core_history_copy(const Core *core, Instant now, const char *node_id) {
        const Heartbeat *said = consensus_heartbeat(core->consensus, now.boottime, node_id, NULL);
        HistoryStanding own = {};

        if (strcmp(node_id, core->node_id) == 0) {
                copier_tell(core->history.copier, core->value, &own);
                return copy_of(core->value, &own);
        }
        return said && said->history ? copy_of(core->value, said->history) : HISTORY_COPY_UNKNOWN;
}

usec_t core_history_clock(const Core *core, Instant now) {
        return core_clock(core)->state != CLOCK_UNHEARD ? clock_of_cluster(core_clock(core), now.boottime)
                                                        : 0;
}
