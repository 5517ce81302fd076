/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/further.h"

#include "alerts/silence.h"
#include "alerts/waits.h"
#include "alerts/worse.h"
#include "cluster/check-findings.h"
#include "config/preset.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/item-note.h"
#include "model/level.h"
#include "model/reason.h"

/* NULL: the check's last beat has no findings. */
static const Beat *beat_with_findings(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return beat && beat_has_findings(beat) ? beat : NULL;
}

/* Of ListedFinding: those that began since the alert's last message. The caller frees. beat may be NULL. */
static GPtrArray *untold_findings(
                Holds *holds, const Check *check, const Beat *beat, const IncidentAlert *sent) {
        if (beat && sent->told_silence == beat->number)
                return findings_new();
        return worse_findings_after(holds, check, sent->told_findings);
}

static FindingKey key_of(const Incident *incident, const ListedFinding *finding) {
        return finding_key(incident->worse ? incident->worse->marks : NULL, finding->text);
}

/* The alert was last told that the server may be off, but it has reported since. */
static bool is_return_untold(const Incident *incident, const Beat *beat, const IncidentAlert *sent) {
        const Silence *silence = incident ? incident->silence : NULL;

        return silence && beat && sent->told_silence == silence->beat && beat->number != silence->beat;
}

/* What one finding waits for, before an alert is told of it. */
typedef struct FindingWait {
        usec_t since;
        usec_t delay_end, hour_end;
        bool is_acknowledged;
        bool follows_later_levels; /* it ends early if one of them learns of the finding */
} FindingWait;

static usec_t release_of(const FindingWait *wait) {
        return wait->is_acknowledged ? USEC_INFINITY : MAX(wait->delay_end, wait->hour_end);
}

/* When a level after this first one learns of the finding that began at `since`, or has learned of it. Any
 * message will do, because each names all findings. USEC_INFINITY: none is planned. The forecasts of later
 * levels do not come back here. */
static usec_t reaches_later_level(Holds *holds, const Incident *incident, const Check *check,
                const Alert *first, usec_t since) {
        const GPtrArray *alerts = holds_alerts_of(holds, check);
        usec_t earliest = USEC_INFINITY;

        FOREACH (const Alert, alert, alerts) {
                const IncidentAlert *sent = incident_find_alert(incident, alert->id);
                usec_t at;

                if (!holds_is_earlier_level(holds, check, first, alert))
                        continue;
                if (sent && sent->told_findings >= since && holds_has_happened(holds, sent->told_findings))
                        at = sent->last_at;
                else
                        at = rules_forecast(holds, incident, check, alert, sent).at;
                if (at > 0)
                        earliest = MIN(earliest, at);
        }
        return earliest;
}

static FindingWait find_wait(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const ListedFinding *finding) {
        const bool is_first = alert_is_first_level(holds, check, alert);
        const Account *account = incident_account(incident);
        const FindingKey key = key_of(incident, finding);
        /* A stored incident may lack `worse`. Then each further finding counts as a repeat. */
        const usec_t told_at = incident->worse ? finding_time(sent->told_times, key) : sent->further_at;
        /* Time that has caused a message does not count for a second one. */
        const usec_t before = told_at > 0 ? 0 : worse_lasted_before(holds, incident, check, finding);
        usec_t start = wait_start_of_finding(incident, finding->since, before, sent->last_at);

        /* Otherwise the end of a window would wake all levels together. */
        if (!is_first && account && account->planned > 0)
                start = MAX(start, account->since);
        return (FindingWait){
                .since = finding->since,
                .delay_end = holds_wait_end(holds, start, wait_for_finding(down_delay(check, alert))),
                .hour_end = holds_wait_end(holds, told_at, WORSE_REPEAT_USEC),
                /* No message says that a finding has gone, so the first level always learns of its
                 * return. */
                .is_acknowledged = !is_first && worse_is_covered(incident, key),
                .follows_later_levels = is_first && told_at > 0 && !worse_is_covered(incident, key),
        };
}

RuleOutcome further_decide(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, RuleResult *details) {
        const Beat *beat = beat_with_findings(holds->value, check);
        g_autoptr(GPtrArray) untold = NULL;
        FindingWait next = { .is_acknowledged = true };
        usec_t oldest_repeat = USEC_INFINITY;
        bool has_returned;

        if (!check_has_findings(holds->value, check->id))
                return OUTCOME_ALREADY_TOLD;
        has_returned = is_return_untold(incident, beat, sent);
        untold = untold_findings(holds, check, beat, sent);
        if (untold->len == 0) /* a return alone is good news, so nothing holds it back */
                return has_returned ? OUTCOME_REPORTS_AGAIN : OUTCOME_ALREADY_TOLD;

        FOREACH (const ListedFinding, finding, untold) {
                FindingWait wait = find_wait(holds, incident, check, alert, sent, finding);

                if (wait.follows_later_levels)
                        oldest_repeat = MIN(oldest_repeat, wait.since);
                if (has_returned)
                        wait = (FindingWait){ .since = wait.since, .delay_end = wait.delay_end };
                if (release_of(&wait) <= release_of(&next))
                        next = wait;
        }
        if (oldest_repeat != USEC_INFINITY) {
                const usec_t latest = reaches_later_level(holds, incident, check, alert, oldest_repeat);

                next.delay_end = MIN(next.delay_end, latest);
                next.hour_end = MIN(next.hour_end, latest);
        }
        details->wait.is_acknowledged = next.is_acknowledged;
        details->wait.due = MAX(next.hour_end, next.delay_end);
        details->hold = holds_find(holds, check, alert, next.since);
        details->hold.is_probing = false; /* only a DOWN waits for that */

        if (details->hold.maintenance || details->hold.behind)
                return OUTCOME_FURTHER_HELD;
        if (details->wait.is_acknowledged)
                return OUTCOME_FURTHER_ACKNOWLEDGED;
        if (holds->now < next.hour_end)
                return OUTCOME_FURTHER_AWAITS_HOUR;
        return holds->now < next.delay_end ? OUTCOME_FURTHER_AWAITS_DELAY : OUTCOME_FURTHER_FAILURE;
}

static bool has_untold_failure(
                Holds *holds, const Incident *incident, const Check *check, const IncidentAlert *sent) {
        const Beat *beat = beat_with_findings(holds->value, check);
        g_autoptr(GPtrArray) untold = NULL;
        Silence silence;

        if (silence_find(holds, incident, check, &silence))
                return silence_is_untold(holds->value, incident, &silence, sent);
        untold = untold_findings(holds, check, beat, sent);
        FOREACH (const ListedFinding, finding, untold)
                if (!worse_is_covered(incident, key_of(incident, finding)))
                        return true;
        return false;
}

bool further_failure_calls(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        return value_level(holds->value) >= LEVEL_2_1 && has_untold_failure(holds, incident, check, sent) &&
               alert_is_on_call(alert);
}

static void explain(const Holds *holds, NoticeItem *item, Reason *reason_consumed) {
        g_autoptr(GPtrArray) reasons = reasons_new();

        reason_consumed->votes = reason_consumed->votes ?: item->transition->not_ok;
        g_ptr_array_add(reasons, reason_consumed);
        transition_set_reasons(item->transition, reasons, value_level(holds->value));
}

static void tell_silence(Holds *holds, const Check *check, const Silence *silence, IncidentAlert *sent,
                NoticeItem *item) {
        const bool is_new = sent->told_silence != silence->beat;

        sent->told_silence = silence->beat;
        if (!beat_with_findings(holds->value, check)) /* the item has the right reason */
                return;
        if (item->event == NOTICE_REMINDER && is_new)
                item_note_add(item, NOTED_FURTHER_FAILURE);
        explain(holds, item, silence_reason(holds, check));
}

/* The first message about a finding begins no hour, so it is dated an hour back. The findings of one message
 * make no repeats of each other, even if they are one family. */
static void note_told(const Incident *incident, const GPtrArray *findings, usec_t now, IncidentAlert *sent) {
        g_autofree char *told_before = g_strdup(sent->told_times);

        if (!incident || !incident->worse)
                return;
        FOREACH (const ListedFinding, finding, findings) {
                const FindingKey key = key_of(incident, finding);
                const bool is_repeat = finding_time(told_before, key) > 0;

                finding_times_set(&sent->told_times, FINDING_TIMES_MAX_BYTES, key,
                                is_repeat ? now : usec_sub(now, WORSE_REPEAT_USEC));
        }
}

static void tell_findings(Holds *holds, const Incident *incident, const Check *check, const Beat *beat,
                IncidentAlert *sent, NoticeItem *item) {
        g_autoptr(GPtrArray) untold = untold_findings(holds, check, beat, sent);

        if (item->event == NOTICE_REMINDER && untold->len > 0) {
                item_note_add(item, NOTED_FURTHER_FAILURE);
                sent->further_at = holds->now;
        }
        note_told(incident, untold, holds->now, sent);
        if (is_return_untold(incident, beat, sent)) {
                if (item->event == NOTICE_REMINDER)
                        item_note_add(item, NOTED_REPORTS_AGAIN);
                sent->told_silence = 0;
        }
        sent->told_findings = check_newest_finding(holds->value, check->id);
        if (beat) /* the votes name the hosts that fail */
                explain(holds, item, beat_failure(beat));
}

void further_failure_mention(const Holds *holds, const Check *check, NoticeItem *item) {
        const Beat *beat = beat_with_findings(holds->value, check);

        if (beat)
                explain(holds, item, beat_failure(beat));
}

void further_failure_tell(Holds *holds, const Check *check, IncidentAlert *sent, NoticeItem *item) {
        const Incident *incident = value_incident(holds->value, check->id);
        const Beat *beat = beat_with_findings(holds->value, check);
        Silence silence;

        if (item->event == NOTICE_DOWN) /* after RECOVERED, the alert takes all its findings for mended */
                g_clear_pointer(&sent->told_times, g_free);
        if (incident && silence_find(holds, incident, check, &silence))
                tell_silence(holds, check, &silence, sent, item);
        else if (check_has_findings(holds->value, check->id))
                tell_findings(holds, incident, check, beat, sent, item);
}
