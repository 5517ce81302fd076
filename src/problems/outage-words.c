/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/outage-words.h"

#include <assert.h>

#include "model/reason.h"

static const struct {
        const char *word, *predicate;
        const char *many; /* follows a number */
} words[] = {
        [OUTAGE_DOWN] = { "down", "is down", "checks are down" },
        [OUTAGE_LAST_SEEN] = { "down", "was last seen down", "checks were last seen down" },
        [OUTAGE_FINDINGS] = { "has a problem", "has a problem", "servers have problems" },
        [OUTAGE_SILENT] = { "not reporting", "is not reporting", "servers are not reporting" },
        [OUTAGE_SLOW] = { "down", "is too slow", "checks are too slow" },
};

/* A site that is slow for one node, and broken for the others, is down. */
static bool is_only_slow(const GPtrArray *reasons) {
        FOREACH (const Reason, reason, reasons)
                if (!reason->abstains && reason->kind != REASON_TOO_SLOW)
                        return false;
        return reasons_find(reasons, REASON_TOO_SLOW);
}

OutageKind outage_kind_of_reasons(const GPtrArray *reasons) {
        if (reasons_find(reasons, REASON_SERVER_LATE))
                return OUTAGE_SILENT;
        if (reasons_find(reasons, REASON_SERVER_FINDINGS))
                return OUTAGE_FINDINGS;
        return is_only_slow(reasons) ? OUTAGE_SLOW : OUTAGE_DOWN;
}

OutageKind outage_kind(const CheckInfo *check) {
        assert(check->state == CHECK_DOWN);

        return check->stale_since > 0 ? OUTAGE_LAST_SEEN : outage_kind_of_reasons(check->reasons);
}

const char *outage_word(OutageKind kind) {
        return words[kind].word;
}

const char *outage_predicate(OutageKind kind) {
        return words[kind].predicate;
}

const char *outage_released_predicate(OutageKind kind) {
        return outage_predicate(kind == OUTAGE_SLOW ? OUTAGE_DOWN : kind);
}

void outage_tally_add(OutageTally *tally, OutageKind kind) {
        tally->kind = tally->n == 0 || tally->kind == kind ? kind : OUTAGE_DOWN;
        tally->n++;
}

char *outage_title(OutageTally tally, const char *name) {
        if (tally.n == 1)
                return g_strconcat(name, " ", outage_predicate(tally.kind), NULL);
        return g_strdup_printf("%u %s", tally.n, words[tally.kind].many);
}

char *ended_outage_title(unsigned n, const char *name, bool are_up) {
        if (n == 1)
                return g_strconcat(name, are_up ? " is up again" : " was down", NULL);
        return g_strdup_printf("%u checks %s", n, are_up ? "are up again" : "were down");
}
