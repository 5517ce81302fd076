/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/window-changes.h"

#include "base/limits.h"
#include "cluster/periods.h"

#define PLANNED_AHEAD 3 /* including the current one */

/* Returns false if the window is over. */
static bool schedule_window(const Value *value, const Maintenance *window, const Calendar *calendar,
                usec_t now, Delta *delta) {
        g_autoptr(GPtrArray) periods = periods_of(value, window->id);
        Occurrence occurrences[PLANNED_AHEAD], next;
        size_t n = 0;

        if (window->start == 0 && !calendar)
                return true;
        for (next = maintenance_at(window, calendar, now); n < PLANNED_AHEAD && occurrence_exists(next);
                        next = maintenance_at(window, calendar, next.end))
                occurrences[n++] = next;
        periods_schedule(value, window, occurrences, n, now, delta);
        /* The notification rules delete a period shortly after its end. Until then it can be extended. */
        return n > 0 || periods->len > 0;
}

static Change *removal_of(const Maintenance *window) {
        return change_copy(&(Change){ .kind = CHANGE_REMOVE,
                        .object_kind = (char *) maintenance_type.name,
                        .target = window->id,
                        .base_revision = window->revision });
}

GPtrArray *window_changes(const Value *value, usec_t now, window_calendar_t calendar_of, void *userdata) {
        g_autoptr(GPtrArray) windows = value_in_order(value, RECORD_WINDOW);
        _cleanup_(delta_freep) Delta *delta = delta_new();
        GPtrArray *changes = g_ptr_array_new();

        g_ptr_array_set_size(windows, (int) MIN(windows->len, WINDOWS_MAX));
        FOREACH (const Maintenance, window, windows) {
                const Calendar *calendar = window->start == 0 ? calendar_of(userdata, window) : NULL;

                if (!schedule_window(value, window, calendar, now, delta))
                        g_ptr_array_add(changes, removal_of(window));
        }
        if (!delta_is_empty(delta) && value_meta(value)) {
                Change *change = change_from_delta(value, delta);

                change->base_version = value_meta(value)->version; /* no period of an outdated window */
                g_ptr_array_insert(changes, 0, change);
        }
        return changes;
}
