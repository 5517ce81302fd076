/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/unit-state.h"

#include <signal.h>
#include <string.h>

#include "base/calendar.h"
#include "model/to-phrase.h"

static const Field unit_state_fields[] = {
        FIELD_AS("Id", UnitState, id, FIELD_STRING),
        FIELD_AS("LoadState", UnitState, load, FIELD_STRING),
        FIELD_AS("ActiveState", UnitState, active, FIELD_STRING),
        FIELD_AS("SubState", UnitState, sub, FIELD_STRING),
        FIELD_AS("Result", UnitState, result, FIELD_STRING),
        FIELD_AS("ExecMainCode", UnitState, exit_code, FIELD_INT),
        FIELD_AS("ExecMainStatus", UnitState, exit_status, FIELD_INT),
        FIELD_AS("StateChangeTimestampMonotonic", UnitState, changed, FIELD_USEC),
        FIELD_AS("ConditionTimestampMonotonic", UnitState, conditions_checked, FIELD_USEC),
        FIELD_AS("Unit", UnitState, triggers, FIELD_STRING),
        FIELD_AS("LastTriggerUSecMonotonic", UnitState, last, FIELD_USEC),
        FIELD_AS("LastTriggerUSec", UnitState, last_realtime, FIELD_USEC),
        FIELD_AS("NextElapseUSecMonotonic", UnitState, next, FIELD_USEC),
        FIELD_AS("NextElapseUSecRealtime", UnitState, next_realtime, FIELD_USEC),
        FIELD_AS("AccuracyUSec", UnitState, accuracy, FIELD_USEC),
        FIELD_AS("RandomizedDelayUSec", UnitState, random_delay, FIELD_USEC),
        FIELD(UnitState, failure, FIELD_STRING),
        FIELD(UnitState, failure_code, FIELD_INT),
        FIELD(UnitState, failure_status, FIELD_INT),
        FIELD(UnitState, every, FIELD_USEC),
        FIELD(UnitState, calendars, FIELD_STRING),
};
const ObjectType unit_state_type = OBJECT_TYPE(UnitState, "unit", unit_state_fields);

static bool is(const char *text, const char *expected) {
        return g_strcmp0(text, expected) == 0;
}

static void replace(char **place, const char *text) {
        g_free(*place);
        *place = g_strdup(text);
}

/* ---- reading ---- */

static int read_timers(UnitState *state, sd_bus_message *m, bool calendar) {
        g_autoptr(GString) lines = g_string_new(NULL);
        const char *type = calendar ? "a(sst)" : "a(stt)", *base, *text;
        usec_t every = USEC_INFINITY, usec;
        int r;

        r = sd_bus_message_enter_container(m, 'v', type);
        if (r >= 0)
                r = sd_bus_message_enter_container(m, 'a', type + 1);
        if (r < 0)
                return r;

        if (calendar) {
                while (sd_bus_message_read(m, "(sst)", &base, &text, NULL) > 0)
                        g_string_append_printf(lines, "%s\n", text);
                replace(&state->calendars, g_strchomp(lines->str));
        } else {
                while (sd_bus_message_read(m, "(stt)", &base, &usec, NULL) > 0)
                        if (is(base, "OnUnitActiveUSec"))
                                every = MIN(every, usec);
                state->every = every;
        }
        r = sd_bus_message_exit_container(m);
        return r < 0 ? r : sd_bus_message_exit_container(m);
}

static int read_property(UnitState *state, sd_bus_message *m, const char *name) {
        const Field *field = object_field(&unit_state_type, name);
        const char *text;
        int32_t number;
        int r;

        if (is(name, "TimersCalendar") || is(name, "TimersMonotonic"))
                return read_timers(state, m, /* calendar= */ is(name, "TimersCalendar"));
        if (!field)
                return sd_bus_message_skip(m, "v");
        if (field->type == FIELD_USEC)
                return sd_bus_message_read(m, "v", "t", FIELD_AT(usec_t, field, state));
        if (field->type == FIELD_INT) {
                r = sd_bus_message_read(m, "v", "i", &number);
                if (r > 0)
                        *FIELD_AT(int64_t, field, state) = number;
                return r;
        }

        r = sd_bus_message_read(m, "v", "s", &text);
        if (r > 0)
                replace(FIELD_AT(char *, field, state), text);
        return r;
}

int unit_state_update(UnitState *state, sd_bus_message *m) {
        const char *name;
        int r;

        r = sd_bus_message_enter_container(m, 'a', "{sv}");
        while (r >= 0 && (r = sd_bus_message_enter_container(m, 'e', "sv")) > 0) {
                r = sd_bus_message_read(m, "s", &name);
                if (r >= 0)
                        r = read_property(state, m, name);
                if (r >= 0)
                        r = sd_bus_message_exit_container(m);
        }

        /* When a unit starts again, Result changes one signal before ActiveState. */
        if (is(state->active, "failed") && !is(state->result, "success")) {
                replace(&state->failure, state->result ?: "unknown");
                state->failure_code = state->exit_code;
                state->failure_status = state->exit_status;
        } else if (is(state->active, "inactive") || is(state->sub, "exited"))
                replace(&state->failure, NULL);
        return r;
}

/* ---- judging ---- */

bool unit_state_is_changing(const UnitState *state) {
        return (is(state->active, "activating") || is(state->active, "deactivating")) &&
               !is(state->sub, "auto-restart");
}

static bool is_past(usec_t instant, usec_t now) {
        return instant > 0 && instant < now;
}

/* For systemd, an expression without a zone is in local time. */
static usec_t next_local(const char *expression, usec_t after) {
        g_autoptr(GTimeZone) zone = g_time_zone_new_local();
        g_autofree char *local = g_strjoin(" ", expression, g_time_zone_get_identifier(zone), NULL);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (calendar_new(local, &calendar, NULL) >= 0 ||
                        (calendar_new(expression, &calendar, NULL) >= 0 && calendar_names_zone(calendar)))
                return calendar_next(calendar, after);
        return USEC_INFINITY;
}

/* While the unit of a timer runs, systemd computes no next time. */
static bool is_due_again(const UnitState *timer, usec_t monotonic, usec_t realtime) {
        g_auto(GStrv) calendars = g_strsplit(timer->calendars ?: "", "\n", -1);

        for (char **p = calendars; *p; p++)
                if (next_local(*p, timer->last_realtime) < realtime)
                        return true;
        return timer->every > 0 && usec_add(timer->last, timer->every) < monotonic;
}

static Reason *reason_saying(char *text_consumed) {
        Reason *reason = reason_new();

        reason->text = text_consumed;
        return reason;
}

/* Another command may have caused the result, such as ExecStop=. The end of the main process counts only if
 * it fits. 0: it has not exited with an error. */
static uint64_t failing_status(const char *result, int64_t code, int64_t status) {
        return is(result, "exit-code") && code == CLD_EXITED ? (uint8_t) status : 0;
}

/* "SIGSEGV", or NULL if no signal has caused the result. */
static char *failing_signal(const char *result, int64_t code, int64_t status) {
        const bool fits = (is(result, "signal") && code == CLD_KILLED) ||
                          (is(result, "core-dump") && code == CLD_DUMPED);
        const char *name = fits ? sigabbrev_np((int) status) : NULL;

        if (!fits)
                return NULL;
        return name ? g_strconcat("SIG", name, NULL) : g_strdup_printf("signal %" G_GINT64_FORMAT, status);
}

/* "failed (exit-code): exit status 1". name: of a timer's unit, or NULL. */
static Reason *failed_unit(const UnitState *unit, const char *name) {
        g_autofree char *signal = failing_signal(unit->failure, unit->failure_code, unit->failure_status);
        Reason *reason = reason_saying(g_strdup_printf(
                        "%s%sfailed (%s)", name ?: "", name ? " " : "", unit->failure ?: "unknown"));
        g_autofree char *exit = NULL;

        reason->kind = REASON_UNIT_FAILED;
        reason->subject = g_strdup(unit->id);
        reason->status = failing_status(unit->failure, unit->failure_code, unit->failure_status);
        exit = reason->status != 0 ? exit_status_to_phrase((int64_t) reason->status) : NULL;
        if (exit || signal)
                reason->addition = exit ? g_strconcat(": ", exit, NULL)
                                        : g_strconcat(": killed by ", signal, NULL);
        return reason;
}

/* "crashed with status 1, and restarts" */
static Reason *crashed_unit(const UnitState *unit) {
        const uint64_t status = failing_status(unit->result, unit->exit_code, unit->exit_status);
        g_autofree char *signal = failing_signal(unit->result, unit->exit_code, unit->exit_status);
        Reason *reason = reason_copy(
                        &(Reason){ .kind = REASON_UNIT_CRASHED, .status = status, .subject = unit->id });

        if (status != 0)
                reason->text = g_strdup_printf(
                                "crashed with status %" G_GUINT64_FORMAT ", and restarts", status);
        else if (signal)
                reason->text = g_strdup_printf("crashed with %s, and restarts", signal);
        else
                reason->text = g_strdup_printf("failed (%s), and restarts", unit->result);
        return reason;
}

static char *timer_problem(
                const UnitState *timer, const UnitState *unit, usec_t monotonic, usec_t realtime) {
        if (is(timer->sub, "elapsed"))
                return g_strdup("the timer has no next time");
        if (is(timer->sub, "waiting") &&
                        (is_past(timer->next, monotonic) || is_past(timer->next_realtime, realtime)))
                return g_strdup("missed its time");
        if (!is_past(timer->last, monotonic))
                return NULL;
        if (is(unit->active, "inactive") && MAX(unit->changed, unit->conditions_checked) < timer->last)
                return g_strdup_printf("missed its time: %s did not start", unit->id);
        if (is(timer->sub, "running") && is_due_again(timer, monotonic, realtime))
                return g_strdup_printf("missed its time: %s is still running", unit->id);
        return NULL;
}

static Reason *judge_timer(
                const UnitState *timer, const UnitState *unit, usec_t monotonic, usec_t realtime) {
        const usec_t slack = usec_add(timer->accuracy, timer->random_delay);
        char *problem;

        if (unit->failure)
                return failed_unit(unit, unit->id);
        problem = timer_problem(timer, unit, usec_sub(monotonic, slack), usec_sub(realtime, slack));
        return problem ? reason_saying(problem) : NULL;
}

Reason *unit_state_problem(
                const UnitState *state, const UnitState *triggered, usec_t monotonic, usec_t realtime) {
        if (is(state->active, "active") || is(state->active, "reloading") || is(state->active, "refreshing"))
                return triggered ? judge_timer(state, triggered, monotonic, realtime) : NULL;
        if (is(state->active, "failed"))
                return failed_unit(state, /* name= */ NULL);
        if (is(state->sub, "auto-restart") && state->result && !is(state->result, "success"))
                return crashed_unit(state);
        if (is(state->load, "not-found"))
                return reason_saying(g_strdup("no such unit"));
        return reason_saying(g_strdup_printf(
                        "%s (%s)", state->active, is(state->load, "loaded") ? state->sub : state->load));
}
