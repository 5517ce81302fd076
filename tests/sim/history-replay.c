/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history-replay.h"

struct Replay {
        GArray *lists[SCOPE_CHECK + 1]; /* of DatedEvent, by scope */
        ClusterPast *cluster;
};

static void add_hole(GArray *holes, const Hole *hole, uint64_t next_held) {
        if (hole->numbers.first < next_held)
                g_array_append_vals(holes, &(Hole){ { hole->numbers.first, next_held - 1 }, hole->at }, 1);
}

Replay *replay_new(const History *history, const GPtrArray *entries) {
        g_autoptr(GArray) holes = g_array_new(FALSE, FALSE, sizeof(Hole));
        Hole next = { .numbers.first = history->first, .at = (int64_t) history->since };
        Replay *replay = g_new(Replay, 1);

        for (size_t i = 0; i < G_N_ELEMENTS(replay->lists); i++)
                replay->lists[i] = g_array_new(FALSE, FALSE, sizeof(DatedEvent));
        FOREACH (const HistoryEntry, entry, entries) {
                if (entry->number < history->first || entry->number >= history->next)
                        continue;
                add_hole(holes, &next, entry->number);
                next = (Hole){ .numbers.first = entry->number + 1, .at = (int64_t) entry->at };
                FOREACH (HistoryEvent, event, entry->events)
                        g_array_append_vals(replay->lists[history_event_scope(event)],
                                        &(DatedEvent){ entry->number, (int64_t) entry->at, event }, 1);
        }
        add_hole(holes, &next, history->next);

        replay->cluster = cluster_past_new(history, replay->lists[SCOPE_MARKS], holes, INT64_MIN, TIME_OPEN);
        cluster_past_read(replay->cluster, replay->lists[SCOPE_CLUSTER]);
        cluster_past_read_withdrawals(replay->cluster, replay->lists[SCOPE_WITHDRAWALS]);
        return replay;
}

Replay *replay_free(Replay *replay) {
        if (!replay)
                return NULL;

        (void) cluster_past_free(replay->cluster);
        for (size_t i = 0; i < G_N_ELEMENTS(replay->lists); i++)
                g_array_unref(replay->lists[i]);
        g_free(replay);
        return NULL;
}

const ClusterPast *replay_cluster(const Replay *replay) {
        return replay->cluster;
}

CheckPast *replay_check(const Replay *replay, const char *check_id) {
        g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(DatedEvent));
        const GArray *all = replay->lists[SCOPE_CHECK];

        for (unsigned i = 0; i < all->len; i++)
                if (g_str_equal(g_array_index(all, DatedEvent, i).event->check, check_id))
                        g_array_append_vals(events, &g_array_index(all, DatedEvent, i), 1);
        return check_past_new(replay->cluster, check_id, events);
}
