/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/window-timer.h"

#include "base/calendar.h"
#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "cluster/periods.h"
#include "cluster/window-changes.h"
#include "loop/journal.h"

#define RETRY_USEC USEC_PER_SEC
#define SLEEP_MAX_USEC USEC_PER_MINUTE /* the clock can be set */

struct WindowTimer {
        LocalNode *local;
        sd_event_source *source;
        Value *seen;
        bool was_master;
        uint64_t clock_changes;
        unsigned n_changes;    /* submitted and not answered */
        GHashTable *active;    /* ID of a period that was logged -> its label */
        GHashTable *calendars; /* schedule -> Calendar, or NULL if this node cannot read it */
};

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata);

static void run_in(WindowTimer *timer, usec_t delay) {
        (void) timer_arm(timer->local->event, &timer->source, usec_add(now_boottime(), delay), TIMER_EXACT,
                        on_timer, timer);
}

/* ---- the journal ---- */

static void log_start(const Period *period, const char *label) {
        g_autofree char *end = usec_to_rfc3339(period->end, /* without_fraction= */ true);

        journal_event(EVENT_MAINTENANCE,
                        JOURNAL_FIELDS({ JOURNAL_WINDOW_NAME, label }, { JOURNAL_CHANGE, "started" },
                                        { JOURNAL_DETAIL, period->reason }),
                        "Maintenance %s is active until %s%s%s", label, end,
                        text_is_set(period->reason) ? ": " : "", period->reason ?: "");
}

/* Returns when the next period begins or ends. */
static usec_t log_periods(WindowTimer *timer, usec_t now) {
        const Value *value = timer->local->value;
        g_autoptr(GPtrArray) periods = value_in_order(value, RECORD_PERIOD);
        usec_t next = USEC_INFINITY;
        GHashTableIter iter;
        char *id, *label;

        g_hash_table_iter_init(&iter, timer->active);
        while (g_hash_table_iter_next(&iter, (void **) &id, (void **) &label)) {
                const Period *period = value_object(value, RECORD_PERIOD, id);

                if (period && *period_label(value, period)) { /* the window may have been renamed */
                        label = g_strdup(period_label(value, period));
                        g_hash_table_iter_replace(&iter, label);
                }
                if (period && period_is_active(period, now))
                        continue;
                journal_event(EVENT_MAINTENANCE,
                                JOURNAL_FIELDS({ JOURNAL_WINDOW_NAME, label }, { JOURNAL_CHANGE, "ended" }),
                                "Maintenance %s has ended", label);
                g_hash_table_iter_remove(&iter);
        }
        FOREACH (const Period, period, periods) {
                if (period->end > now)
                        next = MIN(next, period->start > now ? period->start : period->end);
                if (period_is_active(period, now) && !g_hash_table_contains(timer->active, period->id)) {
                        label = g_strdup(period_label(value, period));
                        (void) g_hash_table_insert(timer->active, g_strdup(period->id), label);
                        log_start(period, label);
                }
        }
        return next;
}

/* ---- the master ---- */

static void on_answer(void *userdata, const ManagerAnswer *answer) {
        WindowTimer *timer = userdata;

        timer->n_changes--;
        run_in(timer, answer->outcome == CHANGE_DONE ? 0 : RETRY_USEC);
}

static void submit(WindowTimer *timer, Change *change_consumed) {
        change_consumed->cause = g_strdup("maintenance");
        timer->n_changes++;
        local_change(timer->local, change_consumed, /* deadline_usec= */ 0, on_answer, timer);
}

static const Calendar *calendar_of(void *userdata, const Maintenance *window) {
        WindowTimer *timer = userdata;
        const char *schedule = window->schedule ?: "";
        g_autofree char *error = NULL;
        Calendar *calendar = NULL;
        const bool was_tried =
                        g_hash_table_lookup_extended(timer->calendars, schedule, NULL, (void **) &calendar);

        if (calendar)
                return calendar;
        if (g_hash_table_size(timer->calendars) >= 2 * WINDOWS_MAX)
                g_hash_table_remove_all(timer->calendars);
        /* A missing zone may have been installed since the last try. */
        if (calendar_new(schedule, &calendar, &error) < 0 && !was_tried)
                journal_event(EVENT_WARNING, NULL, "Cannot plan the maintenance window %s. %s",
                                window->name ?: "", error);
        (void) g_hash_table_insert(timer->calendars, g_strdup(schedule), calendar);
        return calendar;
}

static void schedule_windows(WindowTimer *timer, usec_t now) {
        g_autoptr(GPtrArray) changes = window_changes(timer->local->value, now, calendar_of, timer);

        FOREACH (Change, change, changes)
                if (change->kind != CHANGE_REMOVE || core_clock(timer->local->core)->state == CLOCK_AGREED)
                        submit(timer, change);
                else
                        (void) change_free(change);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        WindowTimer *timer = userdata;
        usec_t now = local_time(timer->local), next = log_periods(timer, now);

        if (next != USEC_INFINITY || local_count(timer->local, RECORD_WINDOW) > 0)
                run_in(timer, MIN(next - now, SLEEP_MAX_USEC));
        timer->was_master = local_is_master(timer->local);
        if (timer->was_master && timer->n_changes == 0)
                schedule_windows(timer, now);
        return 0;
}

/* Values share the slices that a commit did not touch. */
static bool has_changed(const WindowTimer *timer, RecordKind kind) {
        size_t n;

        return value_slice(timer->seen, kind, &n) != value_slice(timer->local->value, kind, &n);
}

void window_timer_update(WindowTimer *timer) {
        uint64_t clock_changes = timer->local->core ? core_clock(timer->local->core)->n_changes : 0;

        if (has_changed(timer, RECORD_WINDOW) || has_changed(timer, RECORD_PERIOD) ||
                        timer->clock_changes != clock_changes ||
                        timer->was_master != local_is_master(timer->local))
                run_in(timer, 0);
        timer->clock_changes = clock_changes;
        (void) value_unref(timer->seen);
        timer->seen = value_ref(timer->local->value);
}

/* ---- lifecycle ---- */

WindowTimer *window_timer_new(LocalNode *local) {
        WindowTimer *timer = g_new0(WindowTimer, 1);

        timer->local = local;
        timer->seen = value_new_empty();
        timer->active = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        timer->calendars = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, calendar_free_item);
        return timer;
}

WindowTimer *window_timer_free(WindowTimer *timer) {
        if (!timer)
                return NULL;

        calls_forget(timer->local->calls, timer);
        sd_event_source_disable_unref(timer->source);
        (void) value_unref(timer->seen);
        g_hash_table_unref(timer->active);
        g_hash_table_unref(timer->calendars);
        g_free(timer);
        return NULL;
}
