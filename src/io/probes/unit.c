/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks a systemd unit of this node. The first probe fetches the unit's properties, and signals keep them
 * current. Later probes only read this copy. A signal also makes the next probe due at once.
 * Before a probe fails, it asks whether the host is booting or shutting down. */

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "net/detail.h"
#include "net/systemd.h"
#include "probes/context.h"
#include "probes/unit-state.h"
#include "probes/unit.h"

#define EXCUSE_USEC (5 * USEC_PER_MINUTE) /* a boot or shutdown may hang */
#define NO_ANSWER "cannot ask systemd: no answer"
#define RETRY_USEC (2 * USEC_PER_SEC)

enum { UNIT_CHECKED, UNIT_TRIGGERED, _UNIT_MAX };

typedef struct Watch {
        char *check_id, *name;
        UnitState *units[_UNIT_MAX];
        bool current[_UNIT_MAX];
        bool knows_system; /* SystemState was read since the probe began and the unit last changed */
        bool retries;      /* the last probe abstained, and no signal may follow */
        GQueue probes;     /* wait for properties, or for the unit to start or stop */
} Watch;

struct UnitWatches {
        ProbeContext *context;
        Systemd *systemd;
        GHashTable *watches; /* check ID -> Watch */
        Watch *fetching;     /* NULL also if the reply is no longer wanted */
        int fetching_unit;
        char *system_state;
        usec_t system_since; /* CLOCK_MONOTONIC: when that state was first read */
        sd_event_source *retry;
};

static int on_retry(sd_event_source *source, uint64_t usec, void *userdata) {
        UnitWatches *w = userdata;
        GHashTableIter all;
        Watch *watch;

        w->retry = sd_event_source_disable_unref(w->retry);
        for (g_hash_table_iter_init(&all, w->watches); g_hash_table_iter_next(&all, NULL, (void **) &watch);)
                if (watch->retries)
                        probe_context_hasten(w->context, watch->check_id);
        return 0;
}

static void finish(Probe *probe, ObservationResult result, const Reason *reason) {
        UnitWatches *w = probe->context->units;
        Watch *watch = probe->work;

        watch->retries = result == OBSERVATION_ABSTAINED;
        if (watch->retries && !w->retry)
                (void) sd_event_add_time_relative(w->context->network->event, &w->retry, CLOCK_BOOTTIME,
                                RETRY_USEC, 0, on_retry, w);
        probe->is_answer = true; /* a timeout is an abstention */
        probe_finish_with(probe, result, reason);
}

static void abstain(Watch *watch, const char *reason) {
        g_autofree char *detail = g_strdup_printf("cannot ask systemd: %s", reason);

        while (watch->probes.head)
                finish(watch->probes.head->data, OBSERVATION_ABSTAINED, &(Reason){ .text = detail });
}

static void watch_free(void *p) {
        Watch *watch = p;

        abstain(watch, "the check has changed");
        for (int i = 0; i < _UNIT_MAX; i++)
                (void) unit_state_free(watch->units[i]);
        g_free(watch->check_id);
        g_free(watch->name);
        g_free(watch);
}

static bool is_active_timer(const Watch *watch) {
        const UnitState *unit = watch->units[UNIT_CHECKED];

        return unit->triggers && g_str_has_suffix(watch->name, ".timer") &&
               g_str_equal(unit->active, "active");
}

/* The unit whose properties are needed next, or NULL. */
static const char *missing_unit(const Watch *watch) {
        if (!watch->current[UNIT_CHECKED])
                return watch->name;
        return is_active_timer(watch) && !watch->current[UNIT_TRIGGERED]
                               ? watch->units[UNIT_CHECKED]->triggers
                               : NULL;
}

/* A timer may be late by the timeout. */
static Reason *problem_of(const Watch *watch, const Probe *probe) {
        return unit_state_problem(watch->units[UNIT_CHECKED],
                        is_active_timer(watch) ? watch->units[UNIT_TRIGGERED] : NULL,
                        usec_sub((usec_t) g_get_monotonic_time(), probe->timeout),
                        usec_sub((usec_t) g_get_real_time(), probe->timeout));
}

static bool needs_system(const Watch *watch, const Probe *probe) {
        _cleanup_(reason_freep) Reason *problem = watch->knows_system ? NULL : problem_of(watch, probe);

        return problem;
}

/* Why a problem does not count now, or NULL. Some services fail whenever they are stopped. */
static const char *excuse_of(const UnitWatches *w, const Watch *watch) {
        if ((usec_t) g_get_monotonic_time() > w->system_since + EXCUSE_USEC)
                return NULL;
        if (g_str_equal(w->system_state, "stopping"))
                return "the host is shutting down";
        if ((g_str_equal(w->system_state, "initializing") || g_str_equal(w->system_state, "starting")) &&
                        !g_str_equal(watch->units[UNIT_CHECKED]->active, "failed"))
                return "the host is booting";
        return NULL;
}

static void judge(const Watch *watch, Probe *probe) {
        _cleanup_(reason_freep) Reason *problem = problem_of(watch, probe);
        const char *excuse = watch->knows_system ? excuse_of(probe->context->units, watch) : NO_ANSWER;

        if (!problem)
                finish(probe, OBSERVATION_OK, &(Reason){});
        else if (excuse)
                finish(probe, OBSERVATION_ABSTAINED, &(Reason){ .text = (char *) excuse });
        else
                finish(probe, OBSERVATION_FAILED, problem);
}

static void on_properties(void *userdata, sd_bus_message *reply, const sd_bus_error *error);
static void on_system_state(void *userdata, sd_bus_message *reply, const sd_bus_error *error);

/* Finishes the waiting probes, or fetches what they need. */
static void advance(UnitWatches *w, Watch *watch) {
        const char *missing = missing_unit(watch);
        g_autofree char *reason = NULL;
        int r;

        while (!missing && watch->probes.head && !needs_system(watch, watch->probes.head->data)) {
                if (unit_state_is_changing(watch->units[UNIT_CHECKED]))
                        return;
                judge(watch, watch->probes.head->data);
        }
        if (!watch->probes.head || systemd_is_busy(w->systemd))
                return;

        w->fetching = watch;
        w->fetching_unit = watch->current[UNIT_CHECKED] ? UNIT_TRIGGERED : UNIT_CHECKED;
        if (missing)
                r = systemd_call(w->systemd, missing, "GetAll", on_properties, "s", "");
        else
                r = systemd_call(w->systemd, /* unit= */ NULL, "Get", on_system_state, "ss",
                                SYSTEMD_INTERFACE, "SystemState");
        if (r < 0) {
                reason = r == -ENOENT ? g_strdup("the system bus is not running") : detail_from_errno(-r);
                abstain(watch, reason);
        }
}

static void on_properties(void *userdata, sd_bus_message *reply, const sd_bus_error *error) {
        UnitWatches *w = userdata;
        Watch *watch = TAKE_PTR(w->fetching);
        GHashTableIter all;

        if (watch) {
                UnitState *unit = watch->units[w->fetching_unit];

                if (error || unit_state_update(unit, reply) < 0 || !unit->id || !unit->load ||
                                !unit->active || !unit->sub)
                        abstain(watch, error ? error->message ?: error->name : "invalid answer");
                else
                        watch->current[w->fetching_unit] = true;
        }
        for (g_hash_table_iter_init(&all, w->watches); g_hash_table_iter_next(&all, NULL, (void **) &watch);)
                advance(w, watch);
}

static void on_system_state(void *userdata, sd_bus_message *reply, const sd_bus_error *error) {
        UnitWatches *w = userdata;
        Watch *watch = TAKE_PTR(w->fetching);
        const char *state = NULL;
        GHashTableIter all;

        if (error || sd_bus_message_read(reply, "v", "s", &state) <= 0) {
                if (watch)
                        abstain(watch, error ? error->message ?: error->name : "invalid answer");
        } else if (g_strcmp0(state, w->system_state) != 0) {
                g_free(w->system_state);
                w->system_state = g_strdup(state);
                w->system_since = (usec_t) g_get_monotonic_time();
        }
        for (g_hash_table_iter_init(&all, w->watches);
                        g_hash_table_iter_next(&all, NULL, (void **) &watch);) {
                watch->knows_system = state && !missing_unit(watch);
                advance(w, watch);
        }
}

/* ---- signals ---- */

static void on_outdated(void *userdata) {
        UnitWatches *w = userdata;
        GHashTableIter all;
        Watch *watch;

        for (g_hash_table_iter_init(&all, w->watches);
                        g_hash_table_iter_next(&all, NULL, (void **) &watch);) {
                memset(watch->current, 0, sizeof watch->current);
                advance(w, watch);
                probe_context_hasten(w->context, watch->check_id);
        }
}

static void update(UnitWatches *w, Watch *watch, int i, sd_bus_message *m) {
        UnitState *unit = watch->units[i];
        g_autofree char *before = g_strdup(unit->sub);

        /* Several checks may read one signal. */
        if (sd_bus_message_rewind(m, /* complete= */ true) < 0 || sd_bus_message_skip(m, "s") < 0 ||
                        unit_state_update(unit, m) < 0)
                watch->current[i] = false;
        if (g_str_equal(before, unit->sub))
                return;
        watch->knows_system = false;
        /* A unit that did not exist has started. No signal contains its settings. */
        if (!g_str_equal(unit->load, "loaded"))
                watch->current[i] = false;
        advance(w, watch);
        probe_context_hasten(w->context, watch->check_id);
}

static void on_changed(void *userdata, const char *unit, sd_bus_message *m) {
        UnitWatches *w = userdata;
        GHashTableIter all;
        Watch *watch;

        for (g_hash_table_iter_init(&all, w->watches); g_hash_table_iter_next(&all, NULL, (void **) &watch);)
                for (int i = 0; i < _UNIT_MAX; i++)
                        if (watch->current[i] && g_str_equal(watch->units[i]->id, unit))
                                update(w, watch, i, m);
}

/* ---- lifecycle ---- */

UnitWatches *unit_watches_new(ProbeContext *context) {
        static const SystemdCallbacks callbacks = { .outdated = on_outdated, .changed = on_changed };
        UnitWatches *w = g_new0(UnitWatches, 1);

        w->context = context;
        w->systemd = systemd_new(context->network->event, &callbacks, w);
        w->watches = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, watch_free);
        return w;
}

UnitWatches *unit_watches_free(UnitWatches *w) {
        if (!w)
                return NULL;

        g_hash_table_unref(w->watches);
        sd_event_source_disable_unref(w->retry);
        g_free(w->system_state);
        (void) systemd_free(w->systemd);
        g_free(w);
        return NULL;
}

void unit_watches_forget(UnitWatches *w, const char *check_id) {
        if (w->fetching == g_hash_table_lookup(w->watches, check_id))
                w->fetching = NULL;
        (void) g_hash_table_remove(w->watches, check_id);
}

/* ---- probes ---- */

static int unit_start(Probe *probe) {
        UnitWatches *w = probe->context->units;
        Watch *watch = g_hash_table_lookup(w->watches, probe->check->id);

        if (!watch || !g_str_equal(watch->name, probe->check->target)) {
                unit_watches_forget(w, probe->check->id);
                watch = g_new(Watch, 1);
                *watch = (Watch){
                        .check_id = g_strdup(probe->check->id),
                        .name = g_strdup(probe->check->target),
                        .units = { unit_state_new(), unit_state_new() },
                };
                (void) g_hash_table_insert(w->watches, watch->check_id, watch);
        }
        watch->knows_system = false;
        probe->work = watch;
        g_queue_push_tail(&watch->probes, probe);
        advance(w, watch);
        return 0;
}

static void unit_expired(Probe *probe) {
        if (missing_unit(probe->work))
                finish(probe, OBSERVATION_ABSTAINED, &(Reason){ .text = (char *) NO_ANSWER });
        else
                judge(probe->work, probe);
}

static void unit_cancel(Probe *probe) {
        Watch *watch = TAKE_PTR(probe->work);

        if (watch)
                (void) g_queue_remove(&watch->probes, probe);
}

const ProbeVTable unit_probe = {
        .start = unit_start,
        .expired = unit_expired,
        .cancel = unit_cancel,
};
