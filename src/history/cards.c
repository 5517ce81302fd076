/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/cards.h"

#include <string.h>

#include "alerts/ladder.h"
#include "alerts/open-notes.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/public-checks.h"
#include "history/grouping.h"

#define DATED_ID_MIN UINT64_C(1000000000000) /* the year 2001 in milliseconds */

static const Field check_fields[] = {
        FIELD(CardCheck, id, FIELD_STRING),
        FIELD(CardCheck, name, FIELD_STRING),
        FIELD_AS("down", CardCheck, is_down, FIELD_BOOL),
        FIELD(CardCheck, escalates, FIELD_BOOL),
        FIELD_AS("behind", CardCheck, is_behind, FIELD_BOOL),
        FIELD_AS("acknowledged", CardCheck, is_acknowledged, FIELD_BOOL),
        FIELD_AS("public", CardCheck, is_public, FIELD_BOOL),
};
const ObjectType card_check_type = OBJECT_TYPE(CardCheck, "check", check_fields);

static const Field card_fields[] = {
        FIELD(Card, id, FIELD_STRING),
        FIELD(Card, since, FIELD_TIME),
        FIELD(Card, until, FIELD_TIME),
        FIELD_AS("total", Card, n_checks, FIELD_UINT),
        FIELD_AS("down", Card, n_down, FIELD_UINT),
        FIELD(Card, checks, FIELD_LIST, .object = &card_check_type),
        FIELD_AS("selected", Card, is_selected, FIELD_BOOL),
        FIELD_AS("current", Card, is_current, FIELD_BOOL),
        FIELD(Card, changed, FIELD_STRV),
        FIELD(Card, runbooks, FIELD_STRV),
        FIELD(Card, notified, FIELD_STRV),
        FIELD(Card, undelivered, FIELD_STRV),
        FIELD(Card, next_alert, FIELD_STRING),
        FIELD(Card, next_at, FIELD_TIME),
        FIELD(Card, next_reason, FIELD_STRING),
        FIELD(Card, thread, FIELD_STRING),
        FIELD(Card, note, FIELD_STRING),
        FIELD(Card, may_resolve, FIELD_BOOL),
};
const ObjectType card_type = OBJECT_TYPE(Card, "card", card_fields);

static const Field filter_fields[] = {
        FIELD(CardFilter, checks, FIELD_STRV, .max = CHANGE_AFFECTED_MAX),
};
const ObjectType card_filter_type = OBJECT_TYPE(CardFilter, "filter", filter_fields);

/* The latest outage of a check. All members are borrowed. */
typedef struct Outage {
        const Check *check;
        const Incident *incident; /* NULL: it has ended, and its record is gone */
        const char *id;
        Interval time;
        bool is_acknowledged;
        bool escalates;
} Outage;

typedef struct Group {
        Outage *outages; /* borrowed */
        unsigned n_outages;
        const char *id;
        Interval time;
        const NoteInfo *note;
        bool is_selected;
        bool is_acknowledged; /* one of its checks is */
} Group;

/* The keys are IDs of checks. */
typedef struct Survey {
        Holds *holds;
        GHashTable *selected;
        GHashTable *public;          /* public_services() */
        GHashTable *notes;           /* the newest open NoteInfo that names the check */
        const NoteInfo *note_on_all; /* the newest for all pages */
} Survey;

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

/* ---- outages ---- */

/* The ID of an outage ends with the millisecond of its first verdict, and outlives the record. Older masters
 * put a count there. */
static usec_t first_verdict(const CheckStatus *status, const Incident *incident) {
        const char *dash = strrchr(status->incident, '-');
        uint64_t msec;

        if (dash && g_ascii_string_to_unsigned(dash + 1, 10, DATED_ID_MIN, RFC3339_LAST_USEC / USEC_PER_MSEC,
                                    &msec, NULL))
                return msec * USEC_PER_MSEC;
        return incident ? incident->since : status->since;
}

/* Returns false if the check has had no outage, or has been down only in maintenance. */
static bool find_outage(Holds *holds, const CheckStatus *status, Outage *ret) {
        const Check *check = text_is_set(status->incident)
                                             ? value_object(holds->value, RECORD_CHECK, status->check_id)
                                             : NULL;
        const Incident *incident =
                        check ? value_object(holds->value, RECORD_INCIDENT, status->incident) : NULL;
        const Account *account = incident ? incident_account(incident) : NULL;
        const bool began_planned = account && account->down == 0 &&
                                   (account->planned > 0 || account->kind == TIME_MAINTENANCE);
        const bool is_down = check && !check->disabled && status->state == CHECK_DOWN;
        int64_t start;

        if (!check || (began_planned && account->kind != TIME_DOWN))
                return false;

        start = seconds_of(began_planned ? account->since : first_verdict(status, incident));
        *ret = (Outage){
                .check = check,
                .incident = incident,
                .id = status->incident,
                .time = { start, is_down ? TIME_OPEN : MAX(start, seconds_of(status->down_end)) },
                .is_acknowledged = incident && incident->ack_until > 0 &&
                                   holds_describe(holds, check).acknowledged,
        };
        ret->escalates = is_down && !ret->is_acknowledged && !holds_period(holds, check, /* longer= */ 0);
        return true;
}

static int compare_starts(const void *a, const void *b) {
        const Outage *x = a, *y = b;

        return (x->time.start > y->time.start) - (x->time.start < y->time.start);
}

static GArray *list_outages(Holds *holds) {
        GArray *outages = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Outage));
        size_t n;
        Record *const *statuses = value_slice(holds->value, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                Outage outage;

                if (find_outage(holds, statuses[i]->object, &outage))
                        g_array_append_val(outages, outage);
        }
        g_array_sort(outages, compare_starts); /* stable */
        return outages;
}

/* ---- groups ---- */

static Survey survey_begin(Holds *holds, const GPtrArray *open_notes, const CardFilter *filter) {
        Survey survey = {
                .holds = holds,
                .selected = g_hash_table_new(g_str_hash, g_str_equal),
                .public = public_services(holds->value),
                .notes = g_hash_table_new(g_str_hash, g_str_equal),
        };

        for (char **name = filter->checks; name && *name; name++) {
                const Check *check = value_check(holds->value, *name);

                if (check)
                        (void) g_hash_table_add(survey.selected, check->id);
        }
        FOREACH (NoteInfo, info, open_notes) {
                if (note_is_notice(&info->note))
                        continue;
                if (info->note.all)
                        survey.note_on_all = info;
                for (char **id = info->note.checks; id && *id; id++)
                        (void) g_hash_table_insert(survey.notes, *id, info);
        }
        return survey;
}

static void survey_done(Survey *survey) {
        g_hash_table_unref(survey->selected);
        g_hash_table_unref(survey->public);
        g_hash_table_unref(survey->notes);
}

/* Both may be NULL. */
static const NoteInfo *newer_note(const NoteInfo *a, const NoteInfo *b) {
        return b && (!a || b->at > a->at) ? b : a;
}

/* As on a page, a thread is not about an outage that had long ended. If it is for all pages, it is not about
 * later outages either. */
static const NoteInfo *find_note(const Survey *survey, const Outage *outage) {
        const GPtrArray *services = g_hash_table_lookup(survey->public, outage->check->id);
        const NoteInfo *note = NULL;

        if (!services)
                return NULL;
        FOREACH (const Check, service, services)
                note = newer_note(note, g_hash_table_lookup(survey->notes, service->id));
        if (!note && survey->note_on_all && outage->time.start <= seconds_of(survey->note_on_all->at))
                note = survey->note_on_all;
        return note && outage->time.end >= seconds_of(note->at) - LATE_NOTE_SEC ? note : NULL;
}

static GPtrArray *group_outages(const Survey *survey, GArray *outages) {
        GPtrArray *groups = g_ptr_array_new_with_free_func(g_free);
        Grouping grouping = {};

        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = &g_array_index(outages, Outage, i);
                const NoteInfo *note = find_note(survey, outage);
                Group *group;

                if (grouping_add(&grouping, outage->time))
                        g_ptr_array_add(groups, g_memdup2(&(Group){ .outages = outage, .id = outage->id },
                                                                sizeof(Group)));
                group = groups->pdata[groups->len - 1];
                group->n_outages++;
                group->time = grouping.time;
                group->is_selected |= g_hash_table_contains(survey->selected, outage->check->id);
                group->is_acknowledged |= outage->is_acknowledged;
                group->note = newer_note(group->note, note);
        }
        return groups;
}

/* An acknowledgement does not change the order, so no card moves under a finger. */
static int compare_groups(const void *a, const void *b) {
        const Group *x = *(Group *const *) a, *y = *(Group *const *) b;

        if (x->is_selected != y->is_selected)
                return x->is_selected ? -1 : 1;
        if ((x->time.end == TIME_OPEN) != (y->time.end == TIME_OPEN))
                return x->time.end == TIME_OPEN ? -1 : 1;
        return (x->time.start < y->time.start) - (x->time.start > y->time.start);
}

/* ---- cards ---- */

static void add_text(char ***list, const char *text, unsigned max) {
        const unsigned n = *list ? g_strv_length(*list) : 0;

        if (!text_is_set(text) || n >= max || strv_has(*list, text))
                return;
        *list = g_renew(char *, *list, n + 2);
        (*list)[n] = g_strdup(text);
        (*list)[n + 1] = NULL;
}

/* For each alert, the first check that it was sent decides. */
static void add_notified(const Value *value, const Outage *outage, Card *card) {
        FOREACH (const IncidentAlert, sent, outage->incident->alerts) {
                const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);

                if (!alert || !sent->knows || strv_has(card->notified, alert->name) ||
                                strv_has(card->undelivered, alert->name))
                        continue;
                if (ladder_undelivered(value, outage->check, alert, sent->down_at))
                        add_text(&card->undelivered, alert->name, ALERTS_MAX);
                else
                        add_text(&card->notified, alert->name, ALERTS_MAX);
        }
}

static void add_next(Holds *holds, const Check *check, Card *card) {
        HoldInfo next;

        if (!ladder_next(holds, check, &next) || !next.name)
                return;
        if (!next.reason && strv_has(card->notified, next.name)) /* one more check of the same outage */
                return;
        if (card->next_alert && (card->next_at ?: USEC_INFINITY) <= (next.until ?: USEC_INFINITY))
                return;
        g_free(card->next_alert);
        card->next_alert = g_strdup(next.name);
        card->next_at = next.until;
        g_free(card->next_reason);
        card->next_reason = g_strdup(next.reason);
}

static void add_check(const Survey *survey, const Outage *outage, Card *card) {
        const CardCheck row = {
                .id = outage->check->id,
                .name = outage->check->name,
                .is_down = outage->time.end == TIME_OPEN,
                .escalates = outage->escalates,
                .is_behind = outage->escalates && holds_describe(survey->holds, outage->check).hold.behind,
                .is_acknowledged = outage->is_acknowledged,
                .is_public = g_hash_table_contains(survey->public, outage->check->id),
        };
        g_autofree char *changed = NULL;

        g_ptr_array_add(card->checks, card_check_copy(&row));
        if (!row.is_down || !outage->incident)
                return;

        changed = target_changes_text(outage->incident->transition->changes);
        add_text(&card->changed, changed, CARD_TEXTS_MAX);
        add_text(&card->runbooks, outage->check->description, CARD_TEXTS_MAX);
        add_notified(survey->holds->value, outage, card);
        add_next(survey->holds, outage->check, card);
}

static int compare_urgency(const void *a, const void *b) {
        const Outage *x = a, *y = b;

        if (x->escalates != y->escalates)
                return x->escalates ? -1 : 1;
        if (x->time.end != y->time.end)
                return x->time.end > y->time.end ? -1 : 1;
        return compare_starts(x, y) ?: strcmp(x->id, y->id);
}

static Card *make_card(const Survey *survey, const Group *group) {
        Card *card = card_new();

        card->id = g_strdup(group->id);
        card->since = (usec_t) group->time.start * USEC_PER_SEC;
        card->until = group->time.end == TIME_OPEN ? 0 : (usec_t) group->time.end * USEC_PER_SEC;
        card->n_checks = group->n_outages;
        card->is_selected = group->is_selected;
        card->checks = object_list_new(&card_check_type);
        if (group->n_outages > CARD_CHECKS_MAX)
                qsort(group->outages, group->n_outages, sizeof(Outage), compare_urgency);
        for (unsigned i = 0; i < group->n_outages; i++) {
                card->n_down += group->outages[i].time.end == TIME_OPEN;
                if (i < CARD_CHECKS_MAX)
                        add_check(survey, &group->outages[i], card);
        }
        if (group->note) {
                card->thread = g_strdup(group->note->note.thread);
                card->note = g_strdup(group->note->note.text);
                card->may_resolve = !open_note_is_current(&group->note->note, survey->holds->value);
        }
        return card;
}

GPtrArray *cards_list(
                Holds *holds, const GPtrArray *open_notes, const CardFilter *filter, uint64_t *ret_total) {
        _cleanup_(survey_done) Survey survey = survey_begin(holds, open_notes, filter);
        g_autoptr(GArray) outages = list_outages(holds);
        g_autoptr(GPtrArray) groups = group_outages(&survey, outages);
        GPtrArray *cards = object_list_new(&card_type);
        uint64_t total = 0;

        g_ptr_array_sort(groups, compare_groups);
        FOREACH (const Group, group, groups) {
                const bool is_open = group->time.end == TIME_OPEN || group->note || group->is_acknowledged;

                if ((is_open || group->is_selected) && total++ < CARDS_MAX)
                        g_ptr_array_add(cards, make_card(&survey, group));
        }
        *ret_total = total;
        return cards;
}

void card_add_knowledge(Card *card, const KnowledgeNow *now) {
        FOREACH (const CardCheck, check, card->checks)
                if (check->is_down && !card->is_current)
                        card->is_current = knowledge_of_check(now, check->id, /* ret_view= */ NULL).doubt ==
                                           DOUBT_NONE;
}
