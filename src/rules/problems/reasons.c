/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/reasons.h"

#include "base/text.h"
#include "model/remedy.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"

static GPtrArray *reasons_of(const CheckInfo *check) {
        return reasons_or_text(check->reasons, check->detail);
}

char *check_votes_summary(const CheckInfo *check) {
        g_autoptr(GPtrArray) reasons = reasons_of(check);

        return reasons_to_phrase(reasons);
}

static char *word(const Reason *reason, const void *first) {
        return reason == first ? reason_to_phrase(reason) : vote_to_phrase(reason);
}

char *check_reasons_text(const CheckInfo *check) {
        g_autoptr(GPtrArray) reasons = reasons_of(check);

        return reasons_join(reasons, word, reasons ? reasons->pdata[0] : NULL);
}

uint64_t check_leading_abstentions(const CheckInfo *check) {
        g_autoptr(GPtrArray) reasons = reasons_of(check);
        const Reason *first = reasons ? reasons->pdata[0] : NULL;

        return first && first->abstains ? first->votes : 0;
}

Remedy *check_setting_remedy(const CheckInfo *check) {
        FOREACH (const Reason, reason, check->reasons)
                if (reason->abstains && reason_fault(reason) == FAULT_SETTINGS && text_is_set(reason->field))
                        return remedy_of_edit(REMEDY_EDIT_CHECK, check->check.name, reason->field,
                                        /* value= */ NULL);
        return NULL;
}
