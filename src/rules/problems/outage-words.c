/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/outage-words.h"

#include <assert.h>

#include "model/reason.h"

static const struct {
        const char *word, *predicate;
        const char *noun, *plural; /* the latter is the predicate for several */
} words[] = {
        [OUTAGE_DOWN] = { "down", "is down", "check", "are down" },
        [OUTAGE_LAST_SEEN] = { "down", "was last seen down", "check", "were last seen down" },
        [OUTAGE_FINDINGS] = { "has a problem", "has a problem", "server", "have problems" },
        [OUTAGE_SILENT] = { "not reporting", "is not reporting", "server", "are not reporting" },
        [OUTAGE_SLOW] = { "down", "is too slow", "check", "are too slow" },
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
        tally->of_kind[kind]++;
        tally->n++;
}

bool outage_tally_is_current(OutageTally tally) {
        return tally.of_kind[OUTAGE_LAST_SEEN] < tally.n;
}

bool outage_tally_is_plain(OutageTally tally) {
        return tally.of_kind[OUTAGE_DOWN] + tally.of_kind[OUTAGE_LAST_SEEN] == tally.n;
}

char *outage_title(OutageTally tally, const char *name) {
        static const OutageKind worst_first[] = { OUTAGE_DOWN, OUTAGE_SILENT, OUTAGE_LAST_SEEN, OUTAGE_SLOW,
                OUTAGE_FINDINGS };
        GString *title = g_string_new(NULL);

        for (size_t i = 0; i < G_N_ELEMENTS(worst_first); i++) {
                const OutageKind kind = worst_first[i];
                const unsigned n = tally.of_kind[kind];

                if (n == 0)
                        continue;
                g_string_append(title, title->len > 0 ? ", " : "");
                if (tally.n == 1)
                        g_string_append_printf(title, "%s %s", name, words[kind].predicate);
                else if (n == 1)
                        g_string_append_printf(title, "1 %s %s", words[kind].noun, words[kind].predicate);
                else
                        g_string_append_printf(title, "%u %ss %s", n, words[kind].noun, words[kind].plural);
        }
        return g_string_free(title, /* free_segment= */ FALSE);
}

char *ended_outage_title(unsigned n, const char *name, bool are_up) {
        if (n == 1)
                return g_strconcat(name, are_up ? " is up again" : " was down", NULL);
        return g_strdup_printf("%u checks %s", n, are_up ? "are up again" : "were down");
}
