/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/further.h"

#include "alerts/incidents.h"
#include "alerts/missed-beats.h"
#include "alerts/waits.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/item-note.h"
#include "model/reason.h"

#define FURTHER_EVERY_USEC USEC_PER_HOUR
#define VOTES_POLL_USEC (10 * USEC_PER_SEC) /* a vote with another reason causes no pass by itself */

/* NULL: the check's last beat has no findings. */
static const Beat *beat_with_findings(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return beat && beat_has_findings(beat) ? beat : NULL;
}

/* What a majority says if the host's next beat is overdue, or else NULL. The caller frees. */
static Reason *find_silence(Holds *holds, const Check *check, const Beat *beat) {
        _cleanup_(check_view_freep) CheckView *view = NULL;
        const Reason *late;

        if (holds_wait_until(holds, missed_beat_deadline(check, beat, holds->now)) || !holds->master)
                return NULL;
        view = verdict_view(
                        holds->master->verdict, check->id, /* with_votes= */ false, holds->master->boottime);
        late = view ? reasons_find(view->reasons, REASON_SERVER_LATE) : NULL;
        if (late && late->votes > view->total / 2)
                return reason_copy(late);
        holds_wake_at(holds, holds->now + VOTES_POLL_USEC);
        return NULL;
}

/* When the oldest failure began that the alert does not know. 0: there is none. */
static usec_t untold_since(Holds *holds, const Check *check, const Beat *beat, const IncidentAlert *sent) {
        /* A date from a clock that was far ahead must not hide all later findings. */
        const bool is_plausible = sent->told_findings == findings_newest(beat->findings) ||
                                  holds_has_happened(holds, sent->told_findings);
        _cleanup_(reason_freep) Reason *silence = NULL;
        usec_t oldest = 0;

        if (sent->told_silence == beat->number)
                return 0;
        silence = find_silence(holds, check, beat);
        if (silence)
                return missed_beat_deadline(check, beat, holds->now);
        FOREACH (const BeatFinding, finding, beat->findings)
                if (finding->since > (is_plausible ? sent->told_findings : 0))
                        oldest = MIN(oldest ?: USEC_INFINITY, finding->since);
        return oldest;
}

bool further_failure_is_due(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const Beat *beat = beat_with_findings(holds->value, check);
        usec_t since;
        Hold hold;

        if (!beat || holds_wait_out(holds, sent->further_at, FURTHER_EVERY_USEC))
                return false;
        /* An acknowledgement is about the failures that were known. It still stops the escalation. */
        if (incident->ack_until > 0 && !alert_is_first_level(holds, check, alert))
                return false;
        since = untold_since(holds, check, beat, sent);
        if (since == 0 || (check->after_usec > 0 && holds_wait_out(holds, since, check->after_usec)))
                return false;
        hold = holds_find(holds, check, alert, since);
        return !hold.maintenance && !hold.behind;
}

void further_failure_tell(Holds *holds, const Check *check, IncidentAlert *sent, NoticeItem *item) {
        const Beat *beat = beat_with_findings(holds->value, check);
        g_autoptr(GPtrArray) reasons = NULL;
        Reason *reason;

        if (!beat)
                return;
        if (item->event == NOTICE_REMINDER && untold_since(holds, check, beat, sent) > 0) {
                item_note_add(item, NOTED_FURTHER_FAILURE);
                sent->further_at = holds->now;
        }
        reason = find_silence(holds, check, beat);
        if (reason)
                sent->told_silence = beat->number;
        else {
                reason = beat_failure(beat);
                reason->votes = item->transition->not_ok;
                sent->told_findings = findings_newest(beat->findings);
        }
        reasons = reasons_new();
        g_ptr_array_add(reasons, reason);
        transition_explain(holds, reasons, item->transition);
}
