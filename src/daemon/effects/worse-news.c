/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/worse-news.h"

#include "alerts/silence.h"
#include "base/names.h"
#include "cluster/check-findings.h"
#include "loop/journal.h"
#include "model/findings.h"
#include "model/reason.h"
#include "model/to-phrase.h"

/* NULL: it was removed. */
static const Check *check_of(const ClusterEvent *event, const Value *value) {
        const Incident *incident = event->new;

        return value_object(value, RECORD_CHECK, incident->transition->check->id);
}

static const Audience *journal_of(const Incident *incident) {
        return incident->worse->journal;
}

static bool is_silence(const ClusterEvent *event) {
        return journal_of(event->new)->silence > 0;
}

static const char *cause_of(const ClusterEvent *event) {
        return is_silence(event) ? "silence" : "finding";
}

/* It names only the further findings, but all of them. */
static char *detail_of(const ClusterEvent *event, const Value *value, const Check *check) {
        g_autoptr(GPtrArray) findings = check_findings(value, check->id);
        _cleanup_(reason_freep) Reason *late = silence_plain_reason(check);
        const usec_t known = journal_of(event->old)->findings;

        if (is_silence(event))
                return reason_to_phrase(late);
        if (known < journal_of(event->new)->findings) /* or else the clock was set back */
                findings_keep_after(findings, known);
        return findings_join(findings);
}

void worse_news_log(const ClusterEvent *event, const Value *after) {
        const Check *check = check_of(event, after);
        g_autofree char *detail = NULL;

        if (!check)
                return;
        detail = detail_of(event, after, check);
        journal_event(EVENT_WORSE,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_CHANGE, cause_of(event) }, { JOURNAL_DETAIL, detail }),
                        "Check %s got worse: %s%s", check->name,
                        is_silence(event) ? "the server has stopped reporting: " : "", detail);
}

void worse_news_announce(LocalNode *local, const ClusterEvent *event, const Value *after) {
        const Check *check = check_of(event, after);
        g_autofree char *detail = NULL;

        if (!check)
                return;
        if (event->kind == CLUSTER_WORSE_AT) {
                local->observer->object_changed(local->observer_userdata, RECORD_CHECK, check->id);
                return;
        }
        detail = detail_of(event, after, check);
        local->observer->worse(local->observer_userdata, check, cause_of(event), journal_of(event->new)->at,
                        detail);
}
