/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/stored-reasons.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/history.h"
#include "model/incident.h"
#include "model/to-phrase.h"

/* ---- bounds ---- */

/* Takes its bytes from *room. */
static char *cut_part(const char *text, size_t *room) {
        char *part = text_clean(text, *room);

        *room -= strlen(part);
        if (!*part)
                g_clear_pointer(&part, g_free);
        return part;
}

/* The quote and the hint stay apart, because not each reader may get them. */
Reason *reason_condense(const Reason *reason, size_t max) {
        g_autofree char *start = nullptr, *text = nullptr, *quote = nullptr, *hint = nullptr;
        Reason brief = *reason;

        brief.quote = brief.hint = nullptr;
        start = reason_to_phrase(&brief);
        text = cut_part(start, &max);
        quote = cut_part(reason->quote, &max);
        hint = cut_part(reason->hint, &max);

        brief.text = text;
        brief.quote = quote;
        brief.hint = hint;
        brief.addition = brief.subject = nullptr;
        if (strlen(brief.body_age ?: "") > NAME_MAX_BYTES)
                brief.body_age = nullptr;
        return reason_copy(&brief);
}

/* The first reason that has a kind. A site that is slow for one node and broken for another is not slow. An
 * abstention does not explain a failure, so only reasons of the same sort as the first one count. */
static const Reason *find_leading(const GPtrArray *reasons) {
        const Reason *first = reasons->pdata[0];
        bool is_slow = false;

        FOREACH (const Reason, reason, reasons) {
                if (reason->abstains != first->abstains)
                        continue;
                if (reason->kind == REASON_TOO_SLOW)
                        is_slow = true;
                else if (reason->kind != REASON_OTHER || is_slow)
                        return reason;
        }
        return first;
}

/* The joined reason counts the abstentions of the first one itself. */
static char *word_part(const Reason *reason, const void *first) {
        return reason == first ? reason_to_phrase(reason) : vote_to_phrase(reason);
}

static Reason *condense_list(const GPtrArray *reasons, size_t max) {
        const Reason *first = reasons->pdata[0], *leading = find_leading(reasons);
        g_autofree char *text = reasons_join(reasons, word_part, first);

        return reason_condense(&(Reason){ .kind = leading->kind,
                                               .fault = leading->fault,
                                               .text = text,
                                               .status = leading->status,
                                               .field = leading->field,
                                               .abstains = first->abstains,
                                               .votes = first->votes },
                        max);
}

static GPtrArray *fit(const GPtrArray *reasons, size_t max_bytes, size_t text_max) {
        GPtrArray *fitting;

        if (list_length(reasons) == 0 || reasons_size(reasons) <= max_bytes)
                return reasons_copy(reasons);
        fitting = reasons_new();
        g_ptr_array_add(fitting, reasons->len == 1 ? reason_condense(reasons->pdata[0], text_max)
                                                   : condense_list(reasons, text_max));
        return fitting;
}

GPtrArray *reasons_fit(const GPtrArray *reasons, size_t max_bytes) {
        return fit(reasons, max_bytes, DETAIL_MAX_BYTES);
}

GPtrArray *reasons_or_text(const GPtrArray *reasons, const char *text) {
        GPtrArray *copy = reasons_copy(reasons);

        if (!copy && text_is_set(text))
                (void) reasons_add(&copy, &(Reason){ .text = (char *) text });
        return copy;
}

/* ---- objects ---- */

#define MEMBERS_OF(object, detail_max, reasons_max)                                                         \
        ((StoredReasons){ &(object)->reason_kind, &(object)->detail, &(object)->reasons, detail_max,        \
                        reasons_max })

StoredReasons stored_reasons_of(const ObjectType *type, void *object) {
        if (type == &check_status_type)
                return MEMBERS_OF((CheckStatus *) object, DETAIL_MAX_BYTES, REASONS_MAX_BYTES);
        if (type == &transition_type)
                return MEMBERS_OF((Transition *) object, DETAIL_MAX_BYTES, REASONS_MAX_BYTES);
        if (type == &past_down_type)
                return MEMBERS_OF((PastDown *) object, PAST_DETAIL_MAX_BYTES, PAST_REASONS_MAX_BYTES);
        if (type == &history_event_type)
                return MEMBERS_OF((HistoryEvent *) object, DETAIL_MAX_BYTES, REASONS_MAX_BYTES);
        return (StoredReasons){};
}

bool stored_reasons_are_data(StoredReasons stored) {
        return text_is_set(*stored.kind);
}

static void word(StoredReasons stored) {
        g_autofree char *sentence = reasons_to_phrase(*stored.reasons);

        g_free(*stored.detail);
        *stored.detail = text_clean(sentence, stored.detail_max);
}

/* Without `reason_kind`, the short form has no kind either. */
static bool fits_short_form(StoredReasons stored) {
        const Reason *first = (*stored.reasons)->pdata[0];
        const Reason label = { .kind = stored_reasons_are_data(stored) ? first->kind : REASON_OTHER,
                .text = *stored.detail };

        return (*stored.reasons)->len == 1 && text_is_set(label.text) && reason_equal(first, &label);
}

void stored_reasons_set(StoredReasons stored, const GPtrArray *reasons, uint64_t level) {
        assert(!reasons || reasons != *stored.reasons);

        g_clear_pointer(stored.kind, g_free);
        reasons_clear(stored.reasons);
        *stored.reasons = fit(reasons, stored.reasons_max, stored.detail_max);
        word(stored);
        if (!*stored.reasons)
                return;
        if (level >= LEVEL_2_1) /* a node at LEVEL_MIN needs the sentence */
                *stored.kind = g_strdup(
                                reason_kind_to_string(((Reason *) (*stored.reasons)->pdata[0])->kind));
        if (fits_short_form(stored))
                reasons_clear(stored.reasons);
}

GPtrArray *stored_reasons_get(const ObjectType *type, const void *object) {
        const StoredReasons stored = stored_reasons_of(type, (void *) object);
        GPtrArray *reasons;

        assert(stored.detail);

        reasons = reasons_or_text(*stored.reasons, *stored.detail);
        if (reasons && list_length(*stored.reasons) == 0 && stored_reasons_are_data(stored)) {
                const int kind = reason_kind_from_string(*stored.kind);

                ((Reason *) reasons->pdata[0])->kind = kind < 0 ? REASON_OTHER : (ReasonKind) kind;
        }
        return reasons;
}

/* ---- records ---- */

const void *stored_reasons_omitted(const ObjectType *type, const void *object) {
        const StoredReasons stored = stored_reasons_of(type, (void *) object);

        if (!stored.detail || list_length(*stored.reasons) == 0)
                return nullptr;
        if (stored_reasons_are_data(stored))
                return (const void *) stored.detail;
        /* LEVEL_MIN: beside the sentence, a record has no room for larger ones. */
        return reasons_size(*stored.reasons) > stored.reasons_max ? (const void *) stored.reasons : nullptr;
}

static void word_object(const ObjectType *type, void *object) {
        const StoredReasons stored = object ? stored_reasons_of(type, object) : (StoredReasons){};

        if (stored.detail && stored_reasons_are_data(stored) && list_length(*stored.reasons) > 0)
                word(stored);
}

void stored_reasons_word(const ObjectType *type, void *object) {
        if (type == &incident_type) {
                word_object(&transition_type, ((Incident *) object)->transition);
                word_object(&past_down_type, ((Incident *) object)->past_down);
        } else if (type == &notice_type) {
                FOREACH (NoticeItem, item, ((Notice *) object)->items)
                        word_object(&transition_type, item->transition);
        } else if (type == &history_entry_type) {
                FOREACH (HistoryEvent, event, ((HistoryEntry *) object)->events)
                        word_object(&history_event_type, event);
        } else
                word_object(type, object);
}
