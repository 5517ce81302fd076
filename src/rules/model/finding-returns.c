/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/finding-returns.h"

#include "base/list.h"
#include "model/finding-memory.h"

#define RETURN_USEC (10 * USEC_PER_MINUTE)

usec_t finding_lasted_before(const Beat *beat, const ListedFinding *finding) {
        const FindingKey key = finding_key(/* marks= */ NULL, finding->text);
        const bool has_returned = finding->since < finding_time(beat->gone_at, key) + RETURN_USEC;

        return has_returned ? finding_time(beat->gone_after, key) : 0;
}

static void remember(Beat *beat, const ListedFinding *gone, usec_t counts_from) {
        const FindingKey key = finding_key(/* marks= */ NULL, gone->text);
        const usec_t lasted = finding_lasted_before(beat, gone) +
                              usec_sub(beat->at, MAX(gone->since, counts_from));

        finding_times_set(&beat->gone_at, FINDINGS_GONE_MAX_BYTES, key, beat->at);
        finding_times_set(&beat->gone_after, FINDINGS_GONE_MAX_BYTES, key, lasted);
}

void findings_remember_gone(Beat *beat, const Beat *last, usec_t counts_from) {
        g_autoptr(GPtrArray) before = beat_findings(last), present = beat_findings(beat);

        FOREACH (const ListedFinding, finding, before)
                if (finding->since > 0 && !findings_find(present, finding->text))
                        remember(beat, finding, counts_from);
}

void findings_forget_gone(Beat *beat) {
        g_clear_pointer(&beat->gone_at, g_free);
        g_clear_pointer(&beat->gone_after, g_free);
}
