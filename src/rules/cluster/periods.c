/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/periods.h"

#include "base/limits.h"
#include "base/text.h"
#include "cluster/changed-checks.h"
#include "cluster/hosts.h"
#include "model/level.h"

GPtrArray *periods_of(const Value *value, const char *window_id) {
        GPtrArray *periods = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++)
                if (g_str_equal(((const Period *) records[i]->object)->window_id ?: "", window_id))
                        g_ptr_array_add(periods, records[i]->object);
        return periods;
}

const char *period_label(const Value *value, const Period *period) {
        const Maintenance *window = value_object(value, RECORD_WINDOW, period->window_id);

        return !text_is_set(period->window_id) ? period->id : window && window->name ? window->name : "";
}

static GPtrArray *changed_periods(const Value *before, const Value *after) {
        GPtrArray *periods = g_ptr_array_new();
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_PERIOD);
        while (record_walk_next(&walk)) {
                if (walk.old)
                        g_ptr_array_add(periods, walk.old->object);
                if (walk.new)
                        g_ptr_array_add(periods, walk.new->object);
        }
        record_walk_init(&walk, before, after, RECORD_WINDOW);
        while (record_walk_next(&walk))
                g_ptr_array_extend_and_steal(periods, periods_of(after, (walk.new ?: walk.old)->id));
        return periods;
}

GPtrArray *periods_changed_checks(const Value *before, const Value *after) {
        g_autoptr(GPtrArray) periods = changed_periods(before, after);
        g_autoptr(GPtrArray) ids = g_ptr_array_new();

        FOREACH (const Period, period, periods) {
                if (period->all || (period->tags && *period->tags) || period_selects_node(after, period))
                        return NULL;
                for (char **p = period->checks; p && *p; p++)
                        g_ptr_array_add(ids, *p);
        }
        ids_sort(ids);
        return TAKE_PTR(ids);
}

/* Every master makes the same ID, and IDs sort by start. The window's own ID may be too long to be a
 * part. */
char *period_id_of(const char *window_id, usec_t start) {
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, window_id, -1);

        return g_strdup_printf("%.32s-%018" G_GUINT64_FORMAT, hash, start);
}

static usec_t end_of(const Maintenance *window, usec_t start) {
        return MIN(usec_add(start, maintenance_duration(window)), RFC3339_LAST_USEC);
}

/* Feed readers repeat an entry whose dates change. old, before: NULL if the period or the window is new. */
static void date_announcement(Period *period, const Period *old, const Maintenance *window,
                const Maintenance *before, usec_t now) {
        if (!text_is_set(window->announce))
                return;
        if (!old || !before || !text_is_set(before->announce)) {
                period->announced = now;
                return;
        }
        period->announced = old->announced;
        period->first_start =
                        old->start != period->start ? old->first_start ?: old->start : old->first_start;
        period->changed = old->start != period->start || old->end != period->end ||
                                                          !g_str_equal(before->announce, window->announce)
                                          ? now
                                          : old->changed;
}

/* A one-off window that is moved gets a new period, which continues the announcement. */
static const Period *announced_period(const Value *value, const Maintenance *before,
                const Maintenance *window, const Period *old) {
        g_autofree char *id = NULL;

        if (!before || before->start == 0 || window->start == 0)
                return old;
        id = period_id_of(before->id, before->start);
        return value_object(value, RECORD_PERIOD, id);
}

/* As in the history, a window does not claim the time before its commit. old: NULL if the period is new. */
static usec_t covers_from(const Value *value, const Period *period, const Period *old, usec_t now) {
        if (old && old->all == period->all && object_field_equal(object_field(&period_type, "checks"), old, period) &&
                        object_field_equal(object_field(&period_type, "tags"), old, period))
                return old->covers_from;
        return period->start < now && value_level(value) >= LEVEL_2_1 ? now : 0;
}

static void put(const Value *value, const Maintenance *before, const Maintenance *window, usec_t start,
                usec_t end, usec_t now, Delta *delta) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new();
        g_autofree char *id = period_id_of(window->id, start);
        const Period *old = value_object(value, RECORD_PERIOD, id);
        Period period = { .id = id,
                .window_id = window->id,
                .tags = window->tags,
                .all = window->all,
                .start = start,
                .end = end,
                .reason = window->reason,
                .scope = window->scope };

        for (char **p = window->checks; p && *p; p++) {
                const Check *check = dependencies_find(value, *p);

                if (check)
                        g_ptr_array_add(ids, check->id);
        }
        g_ptr_array_add(ids, NULL);
        period.checks = (char **) ids->pdata;
        period.covers_from = covers_from(value, &period, old, now);
        date_announcement(&period, announced_period(value, before, window, old), window, before, now);
        if (!period_equal(&period, old))
                delta_put_object(delta, RECORD_PERIOD, period_copy(&period));
}

/* A period that has begun remains, because it still holds notifications back shortly after its end. */
static void cancel(const Period *period, usec_t now, Delta *delta) {
        Period ended = *period;

        ended.end = now;
        if (period->start > now)
                delta_delete(delta, RECORD_PERIOD, period->id);
        else if (period->end > now)
                delta_put_object(delta, RECORD_PERIOD, period_copy(&ended));
}

static bool still_occurs(
                const Period *period, const Maintenance *old, const Maintenance *window, usec_t now) {
        if (!window)
                return false;
        if (window->start > 0)
                return period->start == window->start;
        /* A new schedule does not interrupt work that has begun. */
        return period->start > window->ended &&
               (period->start <= now || (old && g_strcmp0(old->schedule, window->schedule) == 0));
}

void periods_follow(const Value *value, const Maintenance *old, const Maintenance *window, usec_t now,
                Delta *delta) {
        g_autoptr(GPtrArray) periods = periods_of(value, (window ?: old)->id);

        FOREACH (const Period, period, periods)
                if (!still_occurs(period, old, window, now))
                        cancel(period, now, delta);
                else if (window->start == 0 && old && old->duration == window->duration)
                        put(value, old, window, period->start, period->end, now,
                                        delta); /* it may have been extended */
                else
                        put(value, old, window, period->start,
                                        MAX(end_of(window, period->start), MIN(period->end, now)), now,
                                        delta);
        if (window && window->start > 0 && end_of(window, window->start) > now)
                put(value, old, window, window->start, end_of(window, window->start), now, delta);
}

/* A period that ends after its occurrence was extended by a user, and stays. One that ends before it lacks
 * the hour that the clocks repeat: it was stored so, or comes from periods_follow(), which has no
 * calendar. */
void periods_schedule(const Value *value, const Maintenance *window, const Occurrence *occurrences, size_t n,
                usec_t now, Delta *delta) {
        g_autoptr(GPtrArray) others = periods_of(value, window->id);

        for (size_t i = 0; i < n; i++) {
                const usec_t start = occurrences[i].start, end = MIN(occurrences[i].end, RFC3339_LAST_USEC);
                g_autofree char *id = period_id_of(window->id, start);
                const Period *planned = value_object(value, RECORD_PERIOD, id);

                (void) g_ptr_array_remove(others, (void *) planned);
                if (start > window->ended && (!planned || planned->end < end))
                        put(value, window, window, start, end, now, delta);
        }
        FOREACH (const Period, period, others)
                if (period->start > now)
                        delta_delete(delta, RECORD_PERIOD, period->id);
}

/* ---- for clients ---- */

static MaintenanceInfo *info_of(const Maintenance *window, const Period *period, usec_t now) {
        MaintenanceInfo info = { .window = *window,
                .active = period_is_active(period, now),
                .from = period->start,
                .until = period->end };

        info.window.duration = maintenance_duration(window);
        return maintenance_info_copy(&info);
}

/* If no period is current or next, it is one that has ended, or an empty one. */
static const Period *current_period(const Value *value, const Maintenance *window, usec_t now) {
        static const Period none = {};
        g_autoptr(GPtrArray) periods = periods_of(value, window->id);
        const Period *shown = &none;

        FOREACH (const Period, period, periods)
                if (shown->end <= now || (period->start <= now && period->end > shown->end))
                        shown = period;
        return shown;
}

const Period *period_announced(const Value *value, const Maintenance *window, usec_t now) {
        const Period *period = text_is_set(window->announce) ? current_period(value, window, now) : NULL;

        return period && period->end > now ? period : NULL;
}

bool period_may_affect(const Value *value, const Period *period, const Check *check) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(value, check);

        FOREACH (const Check, other, dependencies)
                if (scope_includes(period->scope, check) && period_reaches(value, period, other))
                        return true;
        return period_reaches(value, period, check);
}

MaintenanceInfo *periods_of_window(const Value *value, const Maintenance *window, usec_t now) {
        return info_of(window, current_period(value, window, now), now);
}

GPtrArray *periods_list(const Value *value, usec_t now) {
        g_autoptr(GPtrArray) windows = value_in_order(value, RECORD_WINDOW), others = periods_of(value, "");
        GPtrArray *list = g_ptr_array_new_with_free_func(maintenance_info_free_item);

        FOREACH (const Maintenance, window, windows)
                g_ptr_array_add(list, periods_of_window(value, window, now));
        FOREACH (const Period, period, others) {
                const Maintenance window = { .id = period->id,
                        .name = period->id,
                        .checks = period->checks,
                        .tags = period->tags,
                        .all = period->all,
                        .start = period->start,
                        .duration = MIN(usec_sub(period->end, period->start), HOLD_MAX_USEC),
                        .reason = period->reason };

                if (period->end > now)
                        g_ptr_array_add(list, info_of(&window, period, now));
        }
        return list;
}
