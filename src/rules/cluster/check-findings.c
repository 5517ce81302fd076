/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/check-findings.h"

#include "base/list.h"
#include "model/findings.h"

static const GPtrArray *failures_of_hosts(const Value *value, const char *check_id) {
        const Reachers *reach = value_object(value, RECORD_REACH, check_id);

        return reach ? reach->failed : nullptr;
}

GPtrArray *check_findings(const Value *value, const char *check_id) {
        const Beat *beat = value_object(value, RECORD_BEAT, check_id);
        const GPtrArray *failures;
        GPtrArray *findings;

        if (beat)
                return beat_findings(beat);
        failures = failures_of_hosts(value, check_id);
        findings = findings_new();
        FOREACH (const ListedFinding, failure, failures) {
                g_autofree char *text =
                                g_strconcat("it fails on ", value_node_name(value, failure->text), nullptr);

                g_ptr_array_add(findings, listed_finding_copy(&(ListedFinding){
                                                          .text = text, .since = failure->since }));
        }
        return findings;
}

bool check_has_findings(const Value *value, const char *check_id) {
        const Beat *beat = value_object(value, RECORD_BEAT, check_id);

        return beat ? beat_has_findings(beat) : list_length(failures_of_hosts(value, check_id)) > 0;
}

usec_t check_newest_finding(const Value *value, const char *check_id) {
        const Beat *beat = value_object(value, RECORD_BEAT, check_id);
        const GPtrArray *failures;
        usec_t newest = 0;

        if (beat)
                return beat_has_findings(beat) ? findings_newest(beat->findings) : 0;
        failures = failures_of_hosts(value, check_id);
        FOREACH (const ListedFinding, failure, failures)
                newest = MAX(newest, failure->since);
        return newest;
}
