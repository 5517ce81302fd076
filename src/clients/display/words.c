/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "display/words.h"

#include "base/text.h"
#include "client/hold-text.h"
#include "display/cells.h"
#include "problems/advice.h"
#include "problems/outage-words.h"
#include "problems/reasons.h"

#define UNSTABLE_WORDS "up, unstable"

/* ---- checks ---- */

const char *check_marked_word(const CheckInfo *check) {
        if (check_is(check, CHECK_DOWN))
                return outage_word(outage_kind(check));
        if (check_is_late(check))
                return "up, late";
        return check_is_unstable(check) ? UNSTABLE_WORDS : check_word(check);
}

usec_t check_word_since(const CheckInfo *check) {
        if (check->check.disabled)
                return 0;
        if (check_is_unstable(check))
                return check->unstable_since;
        if (check_is_late(check))
                return check->late_since;
        if (check_is(check, CHECK_DOWN) && outage_kind(check) == OUTAGE_SILENT)
                return MAX(check->since, check->last_beat); /* a finding may have begun the outage */
        return check_is(check, CHECK_UNKNOWN) ? check->stale_since : check->since;
}

char *state_phrase(CheckState last_state, const char *word, const char *stale, usec_t age) {
        const bool had_state = last_state == CHECK_UP || last_state == CHECK_DOWN;
        g_autofree char *span = text_age(age);

        if (had_state && stale)
                return g_strdup_printf(
                                "was %s, stale for %s: %s", check_state_to_string(last_state), span, stale);
        if (had_state)
                return g_strdup_printf("%s for %s", word, span);
        if (stale)
                return g_strdup_printf("no result for %s: %s", span, stale);
        return g_strdup("waiting for the first result");
}

/* Each end is cut to its second, as in the history. */
char *unstable_length(usec_t since, usec_t until, usec_t now_realtime) {
        const uint64_t first = since / USEC_PER_SEC, last = (until ?: now_realtime) / USEC_PER_SEC;

        return text_age(usec_sub(last, first) * USEC_PER_SEC);
}

char *unstable_phrase(usec_t since, usec_t until, usec_t now_realtime) {
        g_autofree char *span = unstable_length(since, until, now_realtime);

        return g_strconcat(until > 0 ? "up, was unstable" : UNSTABLE_WORDS, " for ", span, NULL);
}

char *check_phrase(const CheckInfo *check, usec_t now_realtime) {
        if (check->check.disabled)
                return g_strdup(check_word(check));
        if (check_is_unstable(check))
                return unstable_phrase(check->unstable_since, check->unstable_until, now_realtime);
        if (check->stale_since > 0)
                return state_phrase(check->state, check_marked_word(check), check_info_stale_words(check),
                                usec_sub(now_realtime, check->stale_since));
        return state_phrase(check->state, check_marked_word(check), /* stale= */ NULL,
                        usec_sub(now_realtime, check_word_since(check)));
}

static char *abstentions_text(const CheckInfo *check, uint64_t n) {
        g_autofree char *reasons = check_reasons_text(check);

        if (check->check.type == CHECK_BEAT)
                return TAKE_PTR(reasons);
        return g_strdup_printf(
                        "%" G_GUINT64_FORMAT " node%s cannot probe: %s", n, n == 1 ? "" : "s", reasons);
}

char *check_bare_reason(const CheckInfo *check, usec_t now_realtime, bool for_people) {
        const uint64_t n_abstentions = check_dissent(check) ? 0 : check_leading_abstentions(check);

        if (check_is_unstable(check)) /* the state has the word already */
                return unstable_reason(check->instability, check->unstable_detail, check->unstable_until,
                                now_realtime);
        if (check->check.disabled)
                return g_strdup("");
        return n_abstentions > 0 ? abstentions_text(check, n_abstentions)
                                 : check_detail_text(check, now_realtime, for_people);
}

/* No signal announces the number of votes, so that of a live copy may be older than the detail. */
char *check_outvoted_reason(const CheckInfo *check, const char *reason) {
        if (check->ok >= check->total)
                return g_strconcat("at least 1 node fails; ", reason, NULL);
        return g_strdup_printf(
                        "%u of %u nodes ok; %s", (unsigned) check->ok, (unsigned) check->total, reason);
}

/* It is up, and its reason is the bare error of a probe. The other reasons say whom they are about. */
static bool has_outvoted_failure(const CheckInfo *check) {
        if (check_group(check) != GROUP_UP || check->check.type == CHECK_BEAT)
                return false;
        return text_is_set(check->detail) && !check_dissent(check) && check_leading_abstentions(check) == 0;
}

char *check_reason(const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *reason = check_bare_reason(check, now_realtime, /* for_people= */ true);

        return has_outvoted_failure(check) ? check_outvoted_reason(check, reason) : TAKE_PTR(reason);
}

/* As for the alert that is on duty next week. That reads as if no alert had the outage. */
static bool is_far_handover(const HoldInfo *hold, usec_t now_realtime) {
        return hold->kind == HOLD_ESCALATING && hold->only_hours &&
               usec_sub(hold->until, now_realtime) > USEC_PER_DAY;
}

static char *join_holds(const CheckInfo *check, usec_t now_realtime, bool for_people) {
        const GPtrArray *holds = check->check.disabled ? NULL : check->holds;
        GString *all = g_string_new(NULL);

        FOREACH (const HoldInfo, hold, holds) {
                g_autofree char *phrase = NULL;

                if (for_people && is_far_handover(hold, now_realtime))
                        continue;
                phrase = for_people ? hold_phrase(hold, now_realtime)
                                    : hold_phrase_for_scripts(hold, now_realtime);
                g_string_append_printf(all, "%s%s", all->len > 0 ? ", " : "", phrase);
                if (hold_is_forecast(hold) && text_is_set(hold->reason))
                        g_string_append_printf(all, " (%s)", hold->reason);
        }
        return g_string_free(all, /* free_segment= */ FALSE);
}

char *check_holds_phrase(const CheckInfo *check, usec_t now_realtime) {
        return join_holds(check, now_realtime, /* for_people= */ true);
}

char *check_holds_phrase_for_scripts(const CheckInfo *check, usec_t now_realtime) {
        return join_holds(check, now_realtime, /* for_people= */ false);
}

/* ---- nodes ---- */

char *peer_phrase(const PeerInfo *peer, const NodeInfo *node, usec_t now_realtime) {
        g_autofree char *age = text_age(usec_sub(now_realtime, peer->last_seen));

        if (text_is_set(peer->problem))
                return g_strdup("not counted");
        if (!peer->live)
                return peer->last_seen > 0 ? g_strconcat("offline for ", age, NULL) : g_strdup("offline");

        if (peer->peer.joining)
                return g_strdup("joining");
        return g_strdup(g_strcmp0(peer->peer.node_id, node->master) == 0 ? "master" : "");
}

char *problem_advice_text(const Problem *problem) {
        g_autoptr(GDateTime) retry =
                        problem->retry_at > 0 ? g_date_time_new_from_unix_local(
                                                                (int64_t) (problem->retry_at / USEC_PER_SEC))
                                              : NULL;
        g_autofree char *clock = retry ? g_date_time_format(retry, "%H:%M") : NULL;

        return problem_advice_with_retry(problem, clock);
}
