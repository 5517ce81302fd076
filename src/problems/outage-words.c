/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/outage-words.h"

#include <assert.h>

#include "model/reason.h"

static const struct {
        const char *word, *predicate;
} words[] = {
        [OUTAGE_DOWN] = { "down", "is down" },
        [OUTAGE_LAST_SEEN] = { "down", "was last seen down" },
        [OUTAGE_FINDINGS] = { "has a problem", "has a problem" },
        [OUTAGE_SILENT] = { "not reporting", "is not reporting" },
};

OutageKind outage_kind(const CheckInfo *check) {
        assert(check->state == CHECK_DOWN);

        if (check->stale_since > 0)
                return OUTAGE_LAST_SEEN;
        if (check_info_has_findings(check))
                return OUTAGE_FINDINGS;
        return reasons_find(check->reasons, REASON_SERVER_LATE) ? OUTAGE_SILENT : OUTAGE_DOWN;
}

const char *outage_word(OutageKind kind) {
        return words[kind].word;
}

const char *outage_predicate(OutageKind kind) {
        return words[kind].predicate;
}
