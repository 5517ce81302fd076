/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Time alone makes a state stale, a node dead or a window active, and no event tells of it. So this reads
 * the objects in turn, a portion at a time, and signals those that bus/health.h names.
 *
 * The same round finds the problems for the status of the unit, which so costs no pass of its own. */

#include <time.h>

#include "bus/health.h"
#include "bus/internal.h"
#include "bus/objects.h"
#include "bus/summary.h"
#include "problems/headline.h"

#define PORTION 250 /* objects of each kind */
#define ROUND_PAUSE_USEC USEC_PER_SEC
#define PORTION_PAUSE_USEC (250 * USEC_PER_MSEC)
#define HURRIED_PAUSE_USEC (50 * USEC_PER_MSEC) /* while most objects have changed, as without a master */
#define ACCURACY_USEC (50 * USEC_PER_MSEC)

static void read_object(Bus *bus, RecordKind kind, const void *object) {
        if (kind == RECORD_CHECK && bus->round)
                summary_add_check(bus, bus->round, object);
        else if (kind == RECORD_CHECK)
                read_check_health(bus, object);
        else
                (void) object_free(shown_kind(kind)->type, shown_kind(kind)->show(bus, object));
}

/* Returns the pause until the next portion. */
static usec_t read_portion(Bus *bus, RecordKind kind) {
        size_t n, n_changed = 0, *position = &bus->health_positions[kind];
        Record *const *records = value_slice(snapshot_value(bus->snapshot), kind, &n);

        if (*position >= n)
                *position = 0;
        for (const size_t end = MIN(n, *position + PORTION); *position < end; (*position)++) {
                const Record *record = records[*position];

                read_object(bus, kind, record->object);
                if (health_take_change(bus->health, kind, record->id)) {
                        bus_signal_health(bus, kind, record->id);
                        n_changed++;
                }
        }
        if (n <= PORTION)
                return ROUND_PAUSE_USEC;
        return n_changed > PORTION / 2 ? HURRIED_PAUSE_USEC : PORTION_PAUSE_USEC;
}

/* Reading alerts takes a pass over all notifications, of which an outage can have thousands. So the alerts
 * keep their own pace, and are not read again with each portion of checks. */
static usec_t read_alerts(Bus *bus) {
        usec_t now = 0;

        (void) sd_event_now(bus->event, CLOCK_MONOTONIC, &now);
        if (now >= bus->health_alerts_due)
                bus->health_alerts_due = now + read_portion(bus, RECORD_ALERT);
        return bus->health_alerts_due - now;
}

static void end_round(Bus *bus) {
        _cleanup_(overview_builder_freep) OverviewBuilder *builder = TAKE_PTR(bus->round);
        _cleanup_(overview_freep) Overview *overview = summary_finish(bus, builder);
        g_autofree char *troubles = overview_other_troubles(overview);

        manager_set_troubles(bus->manager, troubles);
}

static bool is_between_rounds(Bus *bus) {
        size_t n;

        (void) value_slice(snapshot_value(bus->snapshot), RECORD_CHECK, &n);
        return bus->health_positions[RECORD_CHECK] == 0 || bus->health_positions[RECORD_CHECK] >= n;
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        static const RecordKind kinds[] = { RECORD_PEER, RECORD_ALERT, RECORD_WINDOW, RECORD_CHECK };
        usec_t pause = ROUND_PAUSE_USEC;
        Bus *bus = userdata;

        bus_signal_node(bus);
        if (is_between_rounds(bus) && g_getenv("NOTIFY_SOCKET")) { /* only a service manager shows it */
                (void) overview_builder_free(bus->round);
                bus->round = overview_builder_new();
        }
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                const usec_t wanted =
                                kinds[i] == RECORD_ALERT ? read_alerts(bus) : read_portion(bus, kinds[i]);

                pause = MIN(pause, wanted);
        }
        if (bus->round && is_between_rounds(bus))
                end_round(bus);
        (void) sd_event_source_set_time_relative(source, pause);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int health_watch_start(Bus *bus) {
        return sd_event_add_time_relative(bus->event, &bus->health_timer, CLOCK_MONOTONIC, ROUND_PAUSE_USEC,
                        ACCURACY_USEC, on_timer, bus);
}
