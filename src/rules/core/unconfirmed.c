/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/unconfirmed.h"

#include <string.h>

#include "base/short-list.h"
#include "base/text.h"
#include "cluster/voters.h"
#include "core/state.h"
#include "model/item-note.h"

#define LIST_MAX_BYTES 180 /* with "and N more", it fits one line of a default text */
#define REASON_MAX_BYTES 60
#define REASONS_UP_TO 2 /* checks; a longer list needs the room for names */
#define STORED_MAX 256
#define HASTENED_MAX 100 /* in one look; limits the probes in a mass outage */

/* A check that has failed recently. Instants are CLOCK_BOOTTIME. */
typedef struct Failure {
        usec_t since;   /* when the first of the failed probes in a row was seen; 0: it does not fail */
        usec_t seen_at; /* when it was last seen failing */
        bool is_repeated;
        bool is_reported;
        /* while it is listed */
        Record *check;
        char *reason;
} Failure;

struct Unconfirmed {
        GHashTable *failures; /* ID of a check -> Failure */
        GPtrArray *listed;    /* of Failure, borrowed, by ID */
        GPtrArray *unseen;    /* of Record: the checks for which this node has no result */
        unsigned n_hastened;
};

static void failure_free(void *p) {
        Failure *failure = p;

        (void) record_unref(failure->check);
        g_free(failure->reason);
        g_free(failure);
}

static void unseen_free(void *record) {
        (void) record_unref(record);
}

static Failure *failure_get(Unconfirmed *unconfirmed, const char *check_id) {
        Failure *failure = g_hash_table_lookup(unconfirmed->failures, check_id);

        if (!failure) {
                failure = g_new0(Failure, 1);
                (void) g_hash_table_insert(unconfirmed->failures, g_strdup(check_id), failure);
        }
        return failure;
}

Unconfirmed *unconfirmed_new(char *const *reported) {
        Unconfirmed *unconfirmed = g_new0(Unconfirmed, 1);

        unconfirmed->failures = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, failure_free);
        unconfirmed->listed = g_ptr_array_new();
        unconfirmed->unseen = g_ptr_array_new_with_free_func(unseen_free);
        for (; reported && *reported; reported++)
                failure_get(unconfirmed, *reported)->is_reported = true;
        return unconfirmed;
}

Unconfirmed *unconfirmed_free(Unconfirmed *unconfirmed) {
        if (!unconfirmed)
                return NULL;

        g_ptr_array_unref(unconfirmed->listed);
        g_ptr_array_unref(unconfirmed->unseen);
        g_hash_table_unref(unconfirmed->failures);
        g_free(unconfirmed);
        return NULL;
}

/* ---- looking ---- */

/* The caller frees it. */
static char *short_reason(const char *detail) {
        const char *mark = strlen(detail) > REASON_MAX_BYTES ? "…" : "";
        g_autofree char *start = text_clean(detail, REASON_MAX_BYTES - strlen(mark));

        return g_strconcat(start, mark, NULL);
}

/* A single failed probe is often a lost packet, so a second one follows at once. */
static void see_failed(Unconfirmed *unconfirmed, Core *core, Instant now, Record *check,
                const Observation *observation) {
        Failure *failure = failure_get(unconfirmed, check->id);

        if (failure->since == 0) {
                failure->since = now.boottime;
                if (unconfirmed->n_hastened++ < HASTENED_MAX)
                        core_hasten(core, now, check->id);
        }
        failure->is_repeated = usec_sub(now.boottime, observation->age) > failure->since;
        failure->seen_at = now.boottime;
        (void) record_unref(failure->check);
        failure->check = record_ref(check);
        g_free(failure->reason);
        failure->reason = short_reason(observation->detail ?: "");
        g_ptr_array_add(unconfirmed->listed, failure);
}

/* A flapping check is reported once. */
static void see_passed(Unconfirmed *unconfirmed, const Core *core, Instant now, const char *check_id) {
        Failure *failure = g_hash_table_lookup(unconfirmed->failures, check_id);

        if (!failure)
                return;
        failure->since = 0;
        failure->seen_at = failure->seen_at ?: now.boottime;
        if (!failure->is_reported || now.boottime > usec_add(failure->seen_at, core->timing.calm))
                (void) g_hash_table_remove(unconfirmed->failures, check_id);
}

static bool is_watched(const Check *check) {
        return !check->disabled && check->type != CHECK_NODE; /* the cause names the nodes */
}

static bool is_in_maintenance(Holds *holds, const Check *check) {
        return holds_find(holds, check, &(Alert){ .disabled = true }, holds->now).maintenance;
}

/* seen: the Records of the checks that have a result. A voter of a beat check has none until the first beat
 * is due. */
static void find_unseen(Unconfirmed *unconfirmed, const Core *core, Holds *holds, GHashTable *seen) {
        size_t n;
        Record *const *records = value_slice(core->value, RECORD_CHECK, &n);

        g_ptr_array_set_size(unconfirmed->unseen, 0);
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!is_watched(check) || g_hash_table_contains(seen, records[i]) ||
                                is_in_maintenance(holds, check))
                        continue;
                if (check->type != CHECK_BEAT ||
                                !votes_on_check(verdict_value(core_verdict(core)), check, core->node_id))
                        g_ptr_array_add(unconfirmed->unseen, record_ref(records[i]));
        }
}

void unconfirmed_look(Unconfirmed *unconfirmed, Core *core, Instant now) {
        g_autoptr(GPtrArray) observations = verdict_own_observations(core_verdict(core), now.boottime);
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(core->value, &core->timing, /* master= */ NULL, now.realtime);
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);

        g_ptr_array_set_size(unconfirmed->listed, 0);
        unconfirmed->n_hastened = 0;
        FOREACH (Observation, observation, observations) {
                Record *record = (Record *) value_find(core->value, RECORD_CHECK, observation->check_id);
                const Check *check = record ? record->object : NULL;

                if (!check || !is_watched(check))
                        continue;
                beats_judge_waiting(core, now, observation);
                if (observation->result != OBSERVATION_ABSTAINED)
                        (void) g_hash_table_add(seen, record);
                if (observation->result == OBSERVATION_OK)
                        see_passed(unconfirmed, core, now, check->id);
                else if (observation->result == OBSERVATION_FAILED && !is_in_maintenance(holds, check))
                        see_failed(unconfirmed, core, now, record, observation);
        }
        find_unseen(unconfirmed, core, holds, seen);
}

char **unconfirmed_take(Unconfirmed *unconfirmed) {
        g_autoptr(GStrvBuilder) ids = g_strv_builder_new();

        for (unsigned i = 0; i < unconfirmed->listed->len; i++) {
                Failure *failure = g_ptr_array_index(unconfirmed->listed, i);

                failure->is_reported = failure->is_reported || failure->is_repeated;
                if (failure->is_reported && i < STORED_MAX)
                        g_strv_builder_add(ids, failure->check->id);
        }
        return g_strv_builder_end(ids);
}

/* ---- questions ---- */

static bool concerns(const Failure *failure, const Alert *alert) {
        return failure->is_repeated && (!alert || alert_applies(alert, failure->check->object));
}

bool unconfirmed_has_new(const Unconfirmed *unconfirmed, const Alert *alert) {
        FOREACH (const Failure, failure, unconfirmed->listed)
                if (!failure->is_reported && concerns(failure, alert))
                        return true;
        return false;
}

usec_t unconfirmed_failing_since(const Unconfirmed *unconfirmed, const Alert *alert) {
        usec_t since = USEC_INFINITY;

        FOREACH (const Failure, failure, unconfirmed->listed)
                if (concerns(failure, alert))
                        since = MIN(since, failure->since);
        return since;
}

static const char *name_of(const Record *check) {
        return ((const Check *) check->object)->name ?: check->id;
}

/* The caller frees the array. */
static GPtrArray *list_failing(const Unconfirmed *unconfirmed, const Alert *alert) {
        GPtrArray *entries = g_ptr_array_new_with_free_func(g_free);
        g_autoptr(GPtrArray) failures = g_ptr_array_new();

        for (int is_reported = 0; is_reported <= 1; is_reported++)
                FOREACH (Failure, failure, unconfirmed->listed)
                        if (failure->is_reported == is_reported && concerns(failure, alert))
                                g_ptr_array_add(failures, failure);
        FOREACH (const Failure, failure, failures) {
                const char *name = name_of(failure->check);

                g_ptr_array_add(entries, failures->len <= REASONS_UP_TO && *failure->reason
                                                         ? g_strdup_printf("%s (%s)", name, failure->reason)
                                                         : g_strdup(name));
        }
        return entries;
}

static void note_list(NoticeItem *item, NoteFlag flag, const GPtrArray *entries, uint64_t count) {
        g_autoptr(GString) list = g_string_new(NULL);
        size_t n_other_bytes;
        unsigned n = 0;

        item_note_add_with(item, flag, &(ItemNote){ .count = count });
        n_other_bytes = strlen(item->note);
        FOREACH (const char, entry, entries) {
                if (n > 0 && n_other_bytes + list->len + strlen(entry) > LIST_MAX_BYTES)
                        break;
                g_string_append_printf(list, "%s%s", n++ > 0 ? ", " : "", entry);
        }
        short_list_end(list, entries->len - n);
        item_note_add_with(item, flag, &(ItemNote){ .subject = list->str });
}

void unconfirmed_note(const Unconfirmed *unconfirmed, const Alert *alert, NoticeItem *item) {
        g_autoptr(GPtrArray) failing = list_failing(unconfirmed, alert), unseen = g_ptr_array_new();

        FOREACH (const Record, check, unconfirmed->unseen)
                if (alert_applies(alert, check->object))
                        g_ptr_array_add(unseen, (char *) name_of(check));
        if (failing->len > 0)
                note_list(item, NOTED_FAILING_HERE, failing, unseen->len);
        else if (unseen->len > 0)
                note_list(item, NOTED_UNSEEN, unseen, /* count= */ 0);
        else
                item_note_add(item, NOTED_NONE_FAILING);
}
