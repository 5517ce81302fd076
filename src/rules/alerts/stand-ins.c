/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/stand-ins.h"

#include "base/list.h"
#include "base/text.h"
#include "model/tags.h"

/* How many enabled checks an alert applies to. */
typedef struct Reach {
        Alert *alert;
        size_t n_checks;
        const Check *last; /* a check may name the alert and have several of its tags, but counts once */
} Reach;

bool check_needs_stand_in(const Check *check, const GPtrArray *alerts) {
        if (check->type != CHECK_NODE || (check->suppress_alert_ids && *check->suppress_alert_ids))
                return false;
        FOREACH (const Alert, alert, alerts)
                if (alert_applies(alert, check))
                        return false;
        return true;
}

/* The index only narrows the search, and alert_applies() decides. */
static void count_check(const Selectors *index, const Check *check, char *const *words) {
        for (; words && *words; words++) {
                const GPtrArray *candidates = selectors_find(index, *words);

                FOREACH (Reach, reach, candidates)
                        if (reach->last != check && alert_applies(reach->alert, check)) {
                                reach->last = check;
                                reach->n_checks++;
                        }
        }
}

/* A default alert needs no count: if one is enabled, no check needs a stand-in. The checks of a pipeline do
 * not count, or a team with many previews would draw the news of a dead node away from the operators. */
static void count_checks(const Value *value, Reach *reaches, size_t n_reaches) {
        _cleanup_(selectors_freep) Selectors *index = selectors_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n_reaches; i++) {
                const Alert *alert = reaches[i].alert;

                if (alert->customer)
                        continue;
                selectors_add(index, (char *[]){ alert->id, NULL }, &reaches[i]);
                selectors_add(index, (char *[]){ alert->name, NULL }, &reaches[i]);
                selectors_add(index, alert->tags, &reaches[i]);
        }
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (check->disabled || text_is_set(check->owner))
                        continue;
                count_check(index, check, check->alert_ids);
                count_check(index, check, check->tags);
        }
}

GPtrArray *stand_ins_find(const Value *value, const GPtrArray *alerts) {
        const size_t n = list_length(alerts);
        g_autofree Reach *reaches = g_new0(Reach, n);
        GPtrArray *stand_ins = g_ptr_array_new();
        size_t most = 1;

        for (size_t i = 0; i < n; i++)
                reaches[i].alert = alerts->pdata[i];
        count_checks(value, reaches, n);

        for (size_t i = 0; i < n; i++)
                most = MAX(most, reaches[i].n_checks);
        for (size_t i = 0; i < n; i++)
                if (reaches[i].n_checks == most)
                        g_ptr_array_add(stand_ins, reaches[i].alert);
        return stand_ins;
}

GPtrArray *alerts_or_stand_ins(const Value *value, const Check *check, const GPtrArray *alerts) {
        g_autoptr(GPtrArray) all = NULL;

        if (!check_needs_stand_in(check, alerts))
                return effective_alerts(check, alerts);
        all = value_in_order(value, RECORD_ALERT);
        return stand_ins_find(value, all);
}

void stand_in_hide_address(const Alert *alert, const Check *check, NoticeItem *item) {
        Check *shown = item->transition->check;

        if (shown->type == CHECK_NODE && !alert_applies(alert, check ?: shown))
                g_clear_pointer(&shown->target, g_free);
}
