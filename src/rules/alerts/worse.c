/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/worse.h"

#include <assert.h>

#include "alerts/waits.h"
#include "cluster/check-findings.h"
#include "model/beat.h"
#include "model/finding-returns.h"

GPtrArray *worse_findings_after(Holds *holds, const Check *check, usec_t date) {
        GPtrArray *findings;

        if (date == check_newest_finding(holds->value, check->id))
                return findings_new();
        /* A date from a clock that was far ahead must not hide all later findings. */
        if (!holds_has_happened(holds, date))
                date = 0;
        findings = check_findings(holds->value, check->id);
        findings_keep_after(findings, date);
        return findings;
}

usec_t worse_lasted_before(const Holds *holds, const Incident *incident, const Check *check,
                const ListedFinding *finding) {
        const Beat *beat = value_object(holds->value, RECORD_BEAT, check->id);

        if (!beat || !incident->worse ||
                        worse_is_covered(incident, finding_key(incident->worse->marks, finding->text)))
                return 0;
        return finding_lasted_before(beat, finding);
}

bool worse_is_covered(const Incident *incident, FindingKey key) {
        if (incident_knows_cover(incident))
                return finding_has_mark(incident->worse->marks, key, FINDING_COVERED);
        return incident->ack_until > 0;
}

/* ---- when an audience learns of it ---- */

static const Silence *unknown_silence(const Incident *incident, const Audience *audience) {
        const Silence *silence = incident_lasting_silence(incident);

        return silence && silence->beat != audience->silence ? silence : NULL;
}

static bool is_journal_due(Holds *holds, const Incident *incident, const Check *check) {
        const Worse *worse = incident->worse;
        g_autoptr(GPtrArray) findings = worse_findings_after(holds, check, worse->journal->findings);

        if (unknown_silence(incident, worse->journal))
                return true;
        FOREACH (const ListedFinding, finding, findings)
                if (!finding_has_mark(
                                    worse->marks, finding_key(worse->marks, finding->text), FINDING_LOGGED))
                        return true;
        return findings->len > 0 && !holds_wait_out(holds, worse->journal->at, WORSE_REPEAT_USEC);
}

static bool is_held(Holds *holds, const Check *check, const Alert *alert, usec_t since) {
        const Hold hold = holds_find(holds, check, alert, since);

        return hold.maintenance || hold.behind;
}

/* With the delay and the holds of this alert. USEC_INFINITY: nothing is due. */
static usec_t desktop_due_by(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        const Worse *worse = incident->worse;
        const Silence *silence = unknown_silence(incident, worse->desktop);
        g_autoptr(GPtrArray) findings = worse_findings_after(holds, check, worse->desktop->findings);
        const usec_t delay = down_delay(check, alert);
        usec_t first = USEC_INFINITY;

        if (silence && !is_held(holds, check, alert, silence->since))
                first = holds_wait_end(holds, silence->since, delay);
        FOREACH (const ListedFinding, finding, findings) {
                const FindingKey key = finding_key(worse->marks, finding->text);
                const usec_t before = worse_lasted_before(holds, incident, check, finding);
                const usec_t since =
                                wait_start_of_finding(incident, finding->since, before, worse->desktop->at);
                usec_t due = holds_wait_end(holds, since, wait_for_finding(delay));

                if (finding_has_mark(worse->marks, key, FINDING_SHOWN))
                        due = MAX(due, holds_wait_end(holds, worse->desktop->at, WORSE_REPEAT_USEC));
                if (!worse_is_covered(incident, key) && !is_held(holds, check, alert, finding->since))
                        first = MIN(first, due);
        }
        return first;
}

/* As in alerts/due.h, hours do not count, and a check without alerts has its own delay. */
static usec_t desktop_due(Holds *holds, const Incident *incident, const Check *check) {
        const GPtrArray *alerts = holds_alerts_of(holds, check);
        usec_t first = USEC_INFINITY;

        if (alerts->len == 0)
                return desktop_due_by(holds, incident, check, &(Alert){ .is_default = true });
        FOREACH (const Alert, alert, alerts) {
                const usec_t due = desktop_due_by(holds, incident, check, alert);

                first = MIN(first, due);
        }
        return first;
}

usec_t worse_returns_to_desktops(Holds *holds, const Incident *incident, const Check *check) {
        const Silence *silence = incident_lasting_silence(incident);
        const usec_t suspended = silence && silence->ack_until > 0 ? silence->since : 0;
        const usec_t set_aside = incident_uncovered_since(incident) ?: suspended;
        const usec_t shown = incident_worse_at(incident);

        return shown > 0 && shown < set_aside ? desktop_due(holds, incident, check) : 0;
}

/* ---- keeping the record ---- */

static bool has_uncovered(Holds *holds, const Incident *incident, const Check *check) {
        g_autoptr(GPtrArray) findings = incident_knows_cover(incident)
                                                        ? worse_findings_after(holds, check, /* date= */ 0)
                                                        : NULL;

        FOREACH (const ListedFinding, finding, findings)
                if (!worse_is_covered(incident, finding_key(incident->worse->marks, finding->text)))
                        return true;
        return false;
}

static bool is_new_outage(const Incident *incident) {
        return !incident->worse || incident->worse->restart != incident->restart;
}

bool worse_is_current(Holds *holds, const Incident *incident, const Check *check) {
        if (is_new_outage(incident) || is_journal_due(holds, incident, check))
                return false;
        if (has_uncovered(holds, incident, check) != (incident->worse->uncovered > 0))
                return false;
        return holds_wait_until(holds, desktop_due(holds, incident, check));
}

static void mark_findings(Holds *holds, const Check *check, Worse *worse, usec_t after, FindingMark mark) {
        g_autoptr(GPtrArray) findings = worse_findings_after(holds, check, after);

        FOREACH (const ListedFinding, finding, findings)
                finding_marks_add(&worse->marks, finding->text, mark);
}

static void catch_up(const Holds *holds, const Incident *incident, const Check *check, Audience *audience) {
        const Silence *silence = incident_lasting_silence(incident);

        *audience = (Audience){
                .at = holds->now,
                .findings = check_newest_finding(holds->value, check->id),
                .silence = silence ? silence->beat : 0,
        };
}

/* The change of state has announced the first failures. Those before a recovery make no repeat. */
static void begin_outage(Holds *holds, Incident *incident, const Check *check) {
        if (!incident->worse)
                incident->worse = worse_copy(&(Worse){ .journal = &(Audience){}, .desktop = &(Audience){} });
        incident->worse->restart = incident->restart;
        finding_marks_clear(&incident->worse->marks, FINDING_LOGGED);
        finding_marks_clear(&incident->worse->marks, FINDING_SHOWN);
        mark_findings(holds, check, incident->worse, /* after= */ 0, FINDING_LOGGED);
        catch_up(holds, incident, check, incident->worse->journal);
        catch_up(holds, incident, check, incident->worse->desktop);
}

/* The longest time that an uncovered finding has lasted before its return. */
static usec_t uncovered_before(const Holds *holds, const Incident *incident, const Check *check) {
        g_autoptr(GPtrArray) findings = check_findings(holds->value, check->id);
        usec_t longest = 0;

        FOREACH (const ListedFinding, finding, findings)
                longest = MAX(longest, worse_lasted_before(holds, incident, check, finding));
        return longest;
}

static void follow_cover(Holds *holds, Incident *incident, const Check *check) {
        if (!has_uncovered(holds, incident, check))
                incident->worse->uncovered = 0;
        else if (incident->worse->uncovered == 0) {
                incident->worse->uncovered = holds->now;
                wait_restart_for_finding(holds, incident, uncovered_before(holds, incident, check));
        }
}

void worse_update(Holds *holds, Incident *incident, const Check *check) {
        Worse *worse;

        assert(incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN);

        if (is_new_outage(incident))
                begin_outage(holds, incident, check);
        worse = incident->worse;
        if (is_journal_due(holds, incident, check)) {
                mark_findings(holds, check, worse, worse->journal->findings, FINDING_LOGGED);
                catch_up(holds, incident, check, worse->journal);
        }
        follow_cover(holds, incident, check);
        if (!holds_wait_until(holds, desktop_due(holds, incident, check))) {
                mark_findings(holds, check, worse, worse->desktop->findings, FINDING_SHOWN);
                catch_up(holds, incident, check, worse->desktop);
        }
}
