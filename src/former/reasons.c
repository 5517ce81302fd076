/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/reasons.h"

#include <string.h>

#include "base/text.h"
#include "former/sentences.h"
#include "model/beat.h"
#include "model/failed-test.h"
#include "model/incident.h"
#include "model/item-note.h"
#include "model/to-phrase.h"

/* ---- checks ---- */

static bool give_sentence(const GPtrArray *reasons, const char *detail) {
        g_autofree char *made = reasons_to_phrase(reasons);

        return g_str_equal(made, detail ?: "");
}

/* A list that has only the sentence would cost memory, and say nothing. */
static void recover(const char *detail, CheckKind kind, GPtrArray **reasons) {
        reasons_clear(reasons);
        *reasons = reasons_from_phrase(detail, kind);
        if (*reasons && reason_equal((*reasons)->pdata[0], &(Reason){ .text = (char *) detail }))
                reasons_clear(reasons);
}

static void read_failure(const ObjectType *type, void *object, CheckKind kind) {
        const StoredReasons stored = stored_reasons_of(type, object);

        if (stored_reasons_are_data(stored))
                return;
        if (!*stored.reasons || reasons_size(*stored.reasons) > stored.reasons_max ||
                        !give_sentence(*stored.reasons, *stored.detail))
                recover(*stored.detail, kind, stored.reasons);
}

static void read_status(CheckStatus *status) {
        read_failure(&check_status_type, status, check_kind_from_phrase(status->detail ?: ""));
}

static void read_transition(Transition *transition) {
        if (transition && transition->check)
                read_failure(&transition_type, transition, transition->check->type);
}

static void read_incident(Incident *incident) {
        read_transition(incident->transition);
        if (incident->past_down && incident->transition && incident->transition->check)
                read_failure(&past_down_type, incident->past_down, incident->transition->check->type);
}

void former_reasons_read_summary(const char *detail, CheckKind kind, GPtrArray **reasons) {
        if (list_length(*reasons) == 0)
                recover(detail, kind, reasons);
}

/* ---- notifications ---- */

static void read_note(NoticeItem *item) {
        const uint64_t flags = item->noted ? 0 : note_flags_from_phrase(item);

        if (flags != 0)
                item->noted = item_note_copy(&(ItemNote){ .flags = flags | NOTED_INCOMPLETE });
}

static bool says_nothing(const Reason *reason) {
        return !reason || reason_equal(reason, &(Reason){});
}

/* Returns whether the answer has given a reason. */
static bool read_answer(const char *answer, bool is_mail, Reason **reason) {
        _cleanup_(reason_freep) Reason *found = nullptr;

        if (!text_is_set(answer) || !says_nothing(*reason))
                return false;
        found = reason_from_answer(answer, is_mail);
        if (says_nothing(found))
                return false;
        (void) reason_free(*reason);
        *reason = TAKE_PTR(found);
        return true;
}

/* A recovered reason gets no mark, so that a node at LEVEL_MIN reads the answer for itself. */
static void read_recipient(Recipient *recipient) {
        const bool is_mail = strchr(recipient->address ?: "", '@');

        if (recipient->answer_hash != recipient_hash_answer(recipient))
                recipient->reason = reason_free(recipient->reason);
        if (recipient->state != DELIVERY_DELIVERED &&
                        read_answer(recipient->answer, is_mail, &recipient->reason))
                recipient->answer_hash = 0;
}

static void read_notice(Notice *notice) {
        FOREACH (NoticeItem, item, notice->items) {
                read_transition(item->transition);
                read_note(item);
        }
        FOREACH (Recipient, recipient, notice->recipients)
                read_recipient(recipient);
}

Reason *former_reason_of_answer(const char *answer, bool is_mail) {
        return reason_from_answer(answer, is_mail);
}

static void read_failed_test(FailedTest *test) {
        (void) read_answer(test->answer, !answer_is_of_webhook(test->answer ?: ""), &test->reason);
}

/* ---- beats ---- */

/* Each mark is the number of the beat that its members are about. */
static void read_beat(Beat *beat) {
        if (beat->exit_number != beat->number)
                beat->exit_status = beat->exit_number = 0;
        if (beat->details_number == beat->number)
                return;
        object_clear_field(object_field(&beat_type, "findings"), beat);
        g_clear_pointer(&beat->node_id, g_free);
        beat->lists_findings = beat->over_http = false;
        beat->known_nodes = beat->unheard_from = 0;
        beat->details_number = beat->number;
}

void former_reasons_read(const ObjectType *type, void *object) {
        if (type == &check_status_type)
                read_status(object);
        else if (type == &incident_type)
                read_incident(object);
        else if (type == &notice_type)
                read_notice(object);
        else if (type == &failed_test_type)
                read_failed_test(object);
        else if (type == &beat_type)
                read_beat(object);
}
