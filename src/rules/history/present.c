/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/present.h"

#include "alerts/account.h"
#include "alerts/last-evidence.h"
#include "history/late-reports.h"

#define QUIET_PROBES 30
#define QUIET_MIN_USEC (15 * USEC_PER_MINUTE)

/* Of two seconds for one check, the earlier one stays. */
static void put_second(GHashTable *table, const char *check_id, int64_t second) {
        const int64_t *known = g_hash_table_lookup(table, check_id);

        if (!known || second < *known)
                g_hash_table_insert(table, g_strdup(check_id), g_memdup2(&second, sizeof second));
}

/* A period usually ends when its mark begins to settle. But voters that restart forget their probes, and
 * the mark then stays for long without any failure. */
static void put_last_failure(Present *present, const Value *value, const CheckStatus *status) {
        const Check *check = value_object(value, RECORD_CHECK, status->check_id);
        const usec_t quiet = MAX(check ? QUIET_PROBES * check_interval(check) : 0, QUIET_MIN_USEC);
        const LastFailure failure = {
                .at = (int64_t) (status->unstable_until / USEC_PER_SEC),
                .is_recent = usec_add(status->unstable_until, quiet) >
                             (usec_t) present->until * USEC_PER_SEC,
        };

        g_hash_table_insert(
                        present->failed, g_strdup(status->check_id), g_memdup2(&failure, sizeof failure));
}

static void find_last_evidence(Present *present, const KnowledgeNow *now) {
        const Value *value = consensus_committed(now->consensus);
        size_t n;
        Record *const *records = value_slice(value, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                const CheckStatus *status = records[i]->object;
                uint64_t doubt = 0;

                if (status->state == CHECK_DOWN &&
                                !account_awaits_report(value_incident(value, status->check_id)))
                        doubt = last_evidence_doubt(value, status->check_id, now->realtime,
                                        /* is_left_down= */ !present->is_current);
                if (doubt > 0)
                        put_second(present->stale, status->check_id, (int64_t) doubt);
                if (status->instability == INSTABILITY_FAILING &&
                                status->unstable_until >= status->unstable_since)
                        put_last_failure(present, value, status);
        }
}

/* A node that is not current may only lack the report, so it judges by the end of its record. */
static void find_late_reports(Present *present, const KnowledgeNow *now) {
        const Value *value = consensus_committed(now->consensus);
        const uint64_t second = MAX(
                        (uint64_t) present->until, present->is_current ? now->realtime / USEC_PER_SEC : 0);
        size_t n;
        Record *const *beats = value_slice(value, RECORD_BEAT, &n);

        for (size_t i = 0; i < n; i++) {
                const uint64_t doubt = late_report_doubt(value, beats[i]->id, second);

                if (doubt > 0)
                        put_second(present->stale, beats[i]->id, (int64_t) doubt);
        }
}

/* The master records some seconds later that a check has no verdict. The state "unknown" needs no record. */
static void find_stale(Present *present, const KnowledgeNow *now, int64_t recorded_until) {
        g_autoptr(GArray) list = verdict_unprobed(now->verdict, now->boottime);

        for (unsigned i = 0; i < list->len; i++) {
                const char *id = g_array_index(list, Unprobed, i).check->id;
                const Knowledge known = knowledge_of_check(now, id, /* ret_view= */ NULL);
                const int64_t since = MAX((int64_t) (known.stale_since / USEC_PER_SEC), recorded_until);

                if (doubt_is_stale(known.doubt) && known.state != CHECK_UNKNOWN)
                        put_second(present->stale, id, since);
        }
}

Present *present_new(const KnowledgeNow *now, const Skipped *skipped) {
        const History *history = value_history(consensus_committed(now->consensus));
        /* A node that has just woken up may get a question before it has recorded its sleep. */
        const bool has_unrecorded_gap = skipped->total > history_skipped(history).total;
        Present *present = g_new(Present, 1);

        *present = (Present){
                .is_current = history && !has_unrecorded_gap &&
                              knowledge_of_cluster(now).doubt == DOUBT_NONE,
                .until = history ? (int64_t) history->until : 0,
                .stale = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                .failed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
        };
        find_last_evidence(present, now);
        find_late_reports(present, now);
        if (!present->is_current)
                return present;

        find_stale(present, now, present->until);
        present->until = MAX(present->until, (int64_t) (now->realtime / USEC_PER_SEC));
        return present;
}

Present *present_free(Present *present) {
        if (!present)
                return NULL;

        g_hash_table_unref(present->stale);
        g_hash_table_unref(present->failed);
        g_free(present);
        return NULL;
}

History present_history(const Present *present, const History *recorded) {
        History history = *recorded;

        history.until = MAX(history.until, (uint64_t) present->until);
        return history;
}

void present_complete(const Present *present, const char *check_id, CheckPast *past) {
        const int64_t *stale_since = g_hash_table_lookup(present->stale, check_id);
        const LastFailure *last_failure = g_hash_table_lookup(present->failed, check_id);

        past->is_outdated = !present->is_current;
        if (stale_since)
                timeline_cover(past->timeline, TIME_BLIND, *stale_since, TIME_OPEN);
        if (last_failure)
                past_marks_count_until(past->marks, last_failure);
}
