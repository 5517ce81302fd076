/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/hold-text.h"

#include "base/text.h"

#define NEAR_USEC (20 * USEC_PER_HOUR) /* the time of day is enough */

static char *clock_text(usec_t realtime_usec, bool is_near) {
        g_autoptr(GDateTime) time =
                        g_date_time_new_from_unix_local((int64_t) (realtime_usec / USEC_PER_SEC));

        return time && realtime_usec > 0 ? g_date_time_format(time, is_near ? "%R" : "%F %R")
                                         : g_strdup("-");
}

char *local_time_text(usec_t realtime_usec, usec_t now_realtime) {
        return clock_text(realtime_usec,
                        realtime_usec >= now_realtime && realtime_usec - now_realtime < NEAR_USEC);
}

char *past_time_text(usec_t realtime_usec, usec_t now_realtime) {
        return clock_text(realtime_usec, usec_sub(now_realtime, realtime_usec) < NEAR_USEC);
}

char *duration_text(usec_t usec) {
        const usec_t unit = usec < 5 * USEC_PER_SEC ? USEC_PER_MSEC : USEC_PER_SEC;

        return usec_to_short_duration(usec_add(usec, unit / 2) / unit * unit);
}

/* The time passes while a round confirms the state, or if there is no master. */
static const char *find_sentence(const HoldInfo *hold, usec_t now_realtime) {
        const bool is_delay = hold->kind == HOLD_WAITING || hold->kind == HOLD_ESCALATING;

        if (!hold_kind_is_in(hold->kind, HOLD_IN_CHECK))
                return "held back"; /* of a newer daemon */
        if (is_delay && !text_is_set(hold->name))
                return "waiting until UNTIL";
        if (is_delay && hold->until == 0)
                return hold->kind == HOLD_WAITING ? "DOWN waits" : "NAME waits";
        if (is_delay && hold->until < now_realtime)
                return hold->kind == HOLD_WAITING ? "DOWN is due" : "NAME is due";
        if (hold->kind == HOLD_RECOVERING && hold->until < now_realtime)
                return "RECOVERED waits for votes";
        return hold_kind_sentence(hold->kind);
}

char *hold_text(const HoldInfo *hold, usec_t now_realtime) {
        GString *text = g_string_new(find_sentence(hold, now_realtime));
        g_autofree char *until = local_time_text(hold->until, now_realtime);

        /* The name comes last, because it may contain either word. */
        (void) g_string_replace(text, "UNTIL", until, /* limit= */ 1);
        (void) g_string_replace(text, "NAME", hold->name ?: "", /* limit= */ 1);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static char *phrase_of(const HoldInfo *hold, usec_t now_realtime, bool for_people) {
        const usec_t left = usec_sub(hold->until, now_realtime);
        const usec_t unit = left < USEC_PER_MINUTE ? USEC_PER_SEC : USEC_PER_MINUTE;
        /* The daemon gives a reason only for a further failure, if the alert has its DOWN. */
        const bool is_further = text_is_set(hold->reason);
        g_autofree char *span = duration_text(left / unit * unit), *until = NULL;

        if (left == 0)
                return hold_text(hold, now_realtime);

        switch (hold->kind) {
        case HOLD_ACKNOWLEDGED:
                until = local_time_text(hold->until, now_realtime);
                return g_strdup_printf("acknowledged by %s until %s", hold->name ?: "", until);
        case HOLD_RECOVERING:
                return g_strconcat("RECOVERED due in ", span, NULL);
        case HOLD_WAITING:
                if (!text_is_set(hold->name))
                        return hold_text(hold, now_realtime);
                return g_strconcat(for_people ? "message in " : "DOWN due in ", span, NULL);
        case HOLD_ESCALATING:
                if (for_people)
                        return g_strdup_printf("%s to %s in %s", is_further ? "further message" : "message",
                                        hold->name ?: "", span);
                return g_strdup_printf("%s to %s due in %s", is_further ? "STILL DOWN" : "DOWN",
                                hold->name ?: "", span);
        default:
                return hold_text(hold, now_realtime);
        }
}

char *hold_phrase(const HoldInfo *hold, usec_t now_realtime) {
        return phrase_of(hold, now_realtime, /* for_people= */ true);
}

char *hold_phrase_for_scripts(const HoldInfo *hold, usec_t now_realtime) {
        return phrase_of(hold, now_realtime, /* for_people= */ false);
}

char *holds_text(const GPtrArray *holds, usec_t now_realtime) {
        GString *all = g_string_new(NULL);

        FOREACH (const HoldInfo, hold, holds) {
                g_autofree char *text = hold_text(hold, now_realtime);

                g_string_append_printf(all, "%s%s", all->len > 0 ? ", " : " (", text);
        }
        if (all->len > 0)
                g_string_append_c(all, ')');
        return g_string_free(all, /* free_segment= */ FALSE);
}

static char *next_text(const LadderStep *step, usec_t now_realtime) {
        g_autofree char *at = local_time_text(step->next_at, now_realtime);

        if (text_is_set(step->held) && step->next_at > 0)
                return g_strdup_printf("%s is held back (%s) until %s", step->next, step->held, at);
        if (text_is_set(step->held))
                return g_strdup_printf("%s is held back (%s)", step->next, step->held);
        if (step->next_at == 0)
                return g_strconcat(step->next, " waits", NULL);
        return step->next_at < now_realtime ? g_strconcat(step->next, " is due", NULL)
                                            : g_strconcat(step->next, " due at ", at, NULL);
}

char *ladder_step_text(const LadderStep *step, usec_t now_realtime) {
        g_autofree char *after = duration_text(step->after), *span = duration_text(step->hours_for);
        g_autofree char *sent = local_time_text(step->sent_at, now_realtime);
        g_autofree char *next = text_is_set(step->next) ? next_text(step, now_realtime) : NULL;
        GString *text = g_string_new(step->alert);

        if (step->after > 0)
                g_string_append_printf(text, " after %s", after);
        else
                g_string_append(text, " at once");
        if (text_is_set(step->hours))
                g_string_append_printf(text, ", from \"%s\" for %s", step->hours, span);
        if (text_is_set(step->turn))
                g_string_append_printf(text, " in turn %s", step->turn);
        if (text_is_set(step->undelivered))
                g_string_append_printf(text, ": DOWN of %s is not delivered (%s)", sent, step->undelivered);
        else if (step->sent_at > 0)
                g_string_append_printf(text, ": notified %s", sent);
        if (next)
                g_string_append_printf(text, "%s %s", step->sent_at > 0 ? "," : ":", next);
        return g_string_free(text, /* free_segment= */ FALSE);
}

const char *event_word(const char *event, bool for_people) {
        return for_people && g_strcmp0(event, "REMINDER") == 0 ? "STILL DOWN" : event;
}

char *withheld_text(const Withheld *withheld, bool for_people) {
        const int kind = hold_kind_from_string(withheld->reason);
        const bool is_known = hold_kind_is_in(kind, HOLD_IN_WITHHELD); /* the master may be newer */

        return g_strdup_printf("%s to %s %s",
                        text_is_set(withheld->event) ? event_word(withheld->event, for_people) : "a message",
                        withheld->alert ?: "",
                        is_known ? hold_kind_sentence((HoldKind) kind) : "is held back");
}
