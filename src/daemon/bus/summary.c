/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/summary.h"

#include "bus/internal.h"
#include "problems/advice.h"
#include "problems/groups.h"
#include "problems/of-checks.h"

/* ---- the reading ---- */

ClusterReading summary_begin_reading(Bus *bus) {
        return (ClusterReading){
                .at = manager_time(bus->manager),
                .alerts = snapshot_list(bus->snapshot, RECORD_ALERT),
                .delays = manager_problem_delays(),
        };
}

static bool is_all_in_maintenance(const Value *value, usec_t now) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period->all && period->start <= now && now < period->end)
                        return true;
        }
        return false;
}

void summary_show_holds(Bus *bus, const ClusterReading *reading, const Check *check, CheckInfo *row) {
        if (check_is_listed(row, reading) ||
                        !is_all_in_maintenance(snapshot_value(bus->snapshot), reading->at))
                show_check_holds(bus, check, row);
}

void summary_add_check(Bus *bus, OverviewBuilder *builder, const Check *check) {
        const ClusterReading reading = summary_begin_reading(bus);
        _cleanup_(check_info_freep) CheckInfo *row = check_info_new();

        row->check = *check; /* borrowed, and with its secrets, which no problem reads */
        show_check_state(bus, check, row);
        if (check->type == CHECK_NODE || check_has_problem(row, &reading))
                summary_show_holds(bus, &reading, check, row);
        overview_builder_add(builder, &reading, row);
        row->check = (Check){};
}

static GPtrArray *show_all(Bus *bus, RecordKind kind, show_t *show, GDestroyNotify free_row) {
        const GPtrArray *objects = snapshot_list(bus->snapshot, kind);
        GPtrArray *rows = g_ptr_array_new_with_free_func(free_row);

        FOREACH (const void, object, objects)
                g_ptr_array_add(rows, show(bus, object));
        return rows;
}

Overview *summary_finish(Bus *bus, OverviewBuilder *builder) {
        _cleanup_(node_info_freep) NodeInfo *node = show_node(bus);
        g_autoptr(GPtrArray) peers = show_all(bus, RECORD_PEER, show_peer, peer_info_free_item);
        g_autoptr(GPtrArray) alerts = show_all(bus, RECORD_ALERT, show_alert, alert_info_free_item);
        ClusterReading reading = summary_begin_reading(bus);

        reading.node = node;
        reading.peers = peers;
        reading.alerts = alerts;
        return overview_builder_finish(builder, &reading);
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
                g_ptr_array_add(findings, finding_copy(&(Finding){ name, (char *) "warn", problem->fact,
                                                          advice, problem->remedy }));
        }
        return findings;
}
