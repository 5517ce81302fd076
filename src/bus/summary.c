/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/summary.h"

#include "api/json.h"
#include "bus/internal.h"
#include "bus/long-reply.h"
#include "bus/message-size.h"
#include "bus/objects.h"
#include "problems/advice.h"
#include "problems/of-checks.h"

#define PENDING_MAX 32
#define CHECKS_PER_STEP 16 /* the clock is read after each step */

/* ---- the reading ---- */

static ClusterReading begin_reading(Bus *bus) {
        return (ClusterReading){
                .at = manager_time(bus->manager),
                .alerts = snapshot_list(bus->snapshot, RECORD_ALERT),
                .delays = manager_problem_delays(),
        };
}

void summary_add_check(Bus *bus, OverviewBuilder *builder, const Check *check) {
        const ClusterReading reading = begin_reading(bus);
        _cleanup_(check_info_freep) CheckInfo *row = check_info_new();

        row->check = *check; /* borrowed, and with its secrets, which no problem reads */
        show_check_state(bus, check, row);
        if (check->type == CHECK_NODE || check_has_problem(row, &reading))
                show_check_holds(bus, check, row);
        overview_builder_add(builder, &reading, row);
        row->check = (Check){};
}

static GPtrArray *show_all(Bus *bus, RecordKind kind, GDestroyNotify free_row) {
        const GPtrArray *objects = snapshot_list(bus->snapshot, kind);
        GPtrArray *rows = g_ptr_array_new_with_free_func(free_row);

        FOREACH (const void, object, objects)
                g_ptr_array_add(rows, shown_kind(kind)->show(bus, object));
        return rows;
}

Overview *summary_finish(Bus *bus, OverviewBuilder *builder) {
        _cleanup_(node_info_freep) NodeInfo *node = show_node(bus);
        g_autoptr(GPtrArray) peers = show_all(bus, RECORD_PEER, peer_info_free_item);
        g_autoptr(GPtrArray) alerts = show_all(bus, RECORD_ALERT, alert_info_free_item);
        ClusterReading reading = begin_reading(bus);

        reading.node = node;
        reading.peers = peers;
        reading.alerts = alerts;
        return overview_builder_finish(builder, &reading);
}

/* ---- GetSummary() ---- */

typedef struct Walk {
        Bus *bus;
        Value *value; /* says which checks to add; each is read as it is at its turn */
        size_t position;
        OverviewBuilder *builder;
} Walk;

static void walk_free(void *state) {
        Walk *walk = state;

        (void) overview_builder_free(walk->builder);
        (void) value_unref(walk->value);
        g_free(walk);
}

static int append_summary(const Walk *walk, sd_bus_message *reply, size_t *size) {
        _cleanup_(overview_freep) Overview *overview = summary_finish(walk->bus, walk->builder);

        for (size_t i = 0; i < overview_type.n_fields; i++)
                *size += message_entry_size(&overview_type.fields[i], overview);
        return message_append_object(reply, &overview_type, overview);
}

static int walk_step(void *state, sd_bus_message *reply, size_t *size) {
        Walk *walk = state;
        const Value *current = snapshot_value(walk->bus->snapshot);
        size_t n;
        Record *const *records = value_slice(walk->value, RECORD_CHECK, &n);
        int r;

        for (const size_t end = MIN(n, walk->position + CHECKS_PER_STEP); walk->position < end;) {
                const Record *record = records[walk->position++];
                const Check *check = current == walk->value
                                                     ? record->object
                                                     : value_object(current, RECORD_CHECK, record->id);

                if (check)
                        summary_add_check(walk->bus, walk->builder, check);
        }
        if (walk->position < n)
                return 1;

        r = append_summary(walk, reply, size);
        return r < 0 ? r : 0;
}

int summary_get(const Request *request, sd_bus_error *reterr) {
        static const ReplyKind kind = {
                .append = walk_step,
                .free = walk_free,
                .advice = "Read the checks in pages with ListChecks().",
                .pending_max = PENDING_MAX,
        };
        Bus *bus = request->connection->bus;
        const Walk walk = {
                .bus = bus,
                .value = value_ref((Value *) snapshot_value(bus->snapshot)),
                .builder = overview_builder_new(),
        };

        long_reply_start(request->connection, request->message, &kind, g_memdup2(&walk, sizeof walk));
        return 0;
}

/* ---- Diagnose() ---- */

/* NULL: a test of the daemon finds this problem too, or it is not about quptime itself. */
static char *name_finding(const Problem *problem) {
        if (problem->kind == PROBLEM_EDIT_REJECTED)
                return g_strdup("edit");
        if (problem->kind == PROBLEM_ALERT_UNTESTED)
                return g_strconcat("alert ", problem->subject, NULL);
        return NULL;
}

/* A server that rejects the password is reachable, but its alert must not be called ok. */
static void remove_passed(GPtrArray *findings, const char *name) {
        for (unsigned i = findings->len; i-- > 0;) {
                const Finding *finding = findings->pdata[i];

                if (g_strcmp0(finding->name, name) == 0 && g_strcmp0(finding->verdict, "ok") == 0)
                        (void) g_ptr_array_remove_index(findings, i);
        }
}

GPtrArray *summary_complete_findings(Bus *bus, const GPtrArray *tested) {
        _cleanup_(overview_builder_freep) OverviewBuilder *builder = overview_builder_new();
        _cleanup_(overview_freep) Overview *overview = summary_finish(bus, builder);
        GPtrArray *findings = g_ptr_array_new_with_free_func(finding_free_item);

        FOREACH (const Finding, finding, tested)
                g_ptr_array_add(findings, finding_copy(finding));
        FOREACH (const Problem, problem, overview->problems) {
                g_autofree char *name = name_finding(problem), *advice = problem_advice(problem);

                if (!name)
                        continue;
                remove_passed(findings, name);
                g_ptr_array_add(findings,
                                finding_copy(&(Finding){ name, (char *) "warn", problem->fact, advice }));
        }
        return findings;
}
