/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/further.h"

#include "alerts/incidents.h"
#include "alerts/silence.h"
#include "alerts/waits.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/item-note.h"
#include "model/reason.h"

#define FURTHER_EVERY_USEC USEC_PER_HOUR

/* NULL: the check's last beat has no findings. */
static const Beat *beat_with_findings(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return beat && beat_has_findings(beat) ? beat : NULL;
}

/* When the oldest finding began that the alert does not know. 0: there is none. */
static usec_t untold_since(Holds *holds, const Beat *beat, const IncidentAlert *sent) {
        /* A date from a clock that was far ahead must not hide all later findings. */
        const bool is_plausible = sent->told_findings == findings_newest(beat->findings) ||
                                  holds_has_happened(holds, sent->told_findings);
        usec_t oldest = 0;

        if (sent->told_silence == beat->number)
                return 0;
        FOREACH (const BeatFinding, finding, beat->findings)
                if (finding->since > (is_plausible ? sent->told_findings : 0))
                        oldest = MIN(oldest ?: USEC_INFINITY, finding->since);
        return oldest;
}

/* The alert was last told that the server may be off, but it has reported since. */
static bool is_return_untold(const Incident *incident, const Beat *beat, const IncidentAlert *sent) {
        const Silence *silence = incident ? incident->silence : NULL;

        return silence && sent->told_silence == silence->beat && beat->number != silence->beat;
}

RuleOutcome further_decide(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, RuleResult *details) {
        const Beat *beat = beat_with_findings(holds->value, check);
        usec_t since, delay_end, hour_end = 0;
        bool has_returned;

        if (!beat)
                return OUTCOME_ALREADY_TOLD;
        has_returned = is_return_untold(incident, beat, sent);
        since = untold_since(holds, beat, sent);
        if (since == 0) /* a return alone is good news, so nothing holds it back */
                return has_returned ? OUTCOME_REPORTS_AGAIN : OUTCOME_ALREADY_TOLD;

        if (!has_returned) {
                hour_end = holds_wait_end(holds, sent->further_at, FURTHER_EVERY_USEC);
                /* An acknowledgement is about the failures that were known. It still stops the
                 * escalation. */
                details->wait.is_acknowledged =
                                incident->ack_until > 0 && !alert_is_first_level(holds, check, alert);
        }
        delay_end = holds_wait_end(holds, since, wait_for_finding(down_delay(check, alert)));
        details->wait.due = MAX(hour_end, delay_end);
        details->hold = holds_find(holds, check, alert, since);
        details->hold.is_probing = false; /* only a DOWN waits for that */

        if (details->hold.maintenance || details->hold.behind)
                return OUTCOME_FURTHER_HELD;
        if (details->wait.is_acknowledged)
                return OUTCOME_FURTHER_ACKNOWLEDGED;
        if (holds->now < hour_end)
                return OUTCOME_FURTHER_AWAITS_HOUR;
        return holds->now < delay_end ? OUTCOME_FURTHER_AWAITS_DELAY : OUTCOME_FURTHER_FAILURE;
}

static void explain(const Holds *holds, NoticeItem *item, Reason *reason_consumed) {
        g_autoptr(GPtrArray) reasons = reasons_new();

        reason_consumed->votes = reason_consumed->votes ?: item->transition->not_ok;
        g_ptr_array_add(reasons, reason_consumed);
        transition_explain(holds, reasons, item->transition);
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

static void tell_findings(Holds *holds, const Incident *incident, const Beat *beat, IncidentAlert *sent,
                NoticeItem *item) {
        if (item->event == NOTICE_REMINDER && untold_since(holds, beat, sent) > 0) {
                item_note_add(item, NOTED_FURTHER_FAILURE);
                sent->further_at = holds->now;
        }
        if (is_return_untold(incident, beat, sent)) {
                if (item->event == NOTICE_REMINDER)
                        item_note_add(item, NOTED_REPORTS_AGAIN);
                sent->told_silence = 0;
        }
        sent->told_findings = findings_newest(beat->findings);
        explain(holds, item, beat_failure(beat));
}

void further_failure_tell(Holds *holds, const Check *check, IncidentAlert *sent, NoticeItem *item) {
        const Incident *incident = value_incident(holds->value, check->id);
        const Beat *beat = beat_with_findings(holds->value, check);
        Silence silence;

        if (incident && silence_find(holds, incident, check, &silence))
                tell_silence(holds, check, &silence, sent, item);
        else if (beat)
                tell_findings(holds, incident, beat, sent, item);
}
