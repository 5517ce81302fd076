/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/cards.h"

#include <string.h>

#include "alerts/ladder.h"
#include "alerts/open-notes.h"
#include "alerts/worse.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/public-checks.h"
#include "cluster/silent.h"
#include "history/grouping.h"
#include "model/beat.h"
#include "model/page-data.h"
#include "model/stored-reasons.h"

#define DATED_ID_MIN UINT64_C(1000000000000) /* the year 2001 in milliseconds */

static const Field check_fields[] = {
        FIELD(CardCheck, id, FIELD_STRING),
        FIELD(CardCheck, name, FIELD_STRING),
        FIELD_AS("down", CardCheck, is_down, FIELD_BOOL),
        FIELD(CardCheck, escalates, FIELD_BOOL),
        FIELD_AS("behind", CardCheck, is_behind, FIELD_BOOL),
        FIELD_AS("acknowledged", CardCheck, is_acknowledged, FIELD_BOOL),
        FIELD_AS("public", CardCheck, is_public, FIELD_BOOL),
        FIELD_AS("silent", CardCheck, is_silent, FIELD_BOOL),
        FIELD(CardCheck, findings, FIELD_LIST, .object = &shown_finding_type),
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
        FIELD_AS("recovered", Card, is_recovered, FIELD_BOOL),
        FIELD(Card, title, FIELD_STRING),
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
        unsigned group;  /* its index */
        usec_t moved_at; /* the further failure that has taken a server to that group, or 0 */
} Outage;

/* What a card asks of a person, in the order of the list. */
typedef enum Need { NEED_ACKNOWLEDGEMENT, NEED_RESOLUTION, NEED_REPAIR, NEED_NOTHING } Need;

typedef struct Group {
        Outage *outages; /* borrowed */
        unsigned n_outages;
        const char *id;
        Interval time;
        int64_t joins_until; /* an outage that begins by then belongs to it */
        int64_t worse_at;    /* its start, or the last further failure that escalates */
        Need need;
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
        unsigned n_findings;         /* in the cards so far */
} Survey;

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

/* ---- outages ---- */

/* The ID of an outage ends with the millisecond of its first verdict, and outlives the record. A stored ID
 * may have a count there. */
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

/* cart is down from 14:00:00 to 14:00:30, and again from 14:05:00. It was up for four and a half minutes, so
 * its group takes other outages until 14:06:30. */
static int64_t joins_until(const Group *group, const Outage *outage) {
        const usec_t up = outage->incident ? MIN(outage->incident->time_up, INCIDENT_CALM_USEC) : 0;

        return MIN(outage->time.end, group->time.start + PAGE_TOGETHER_SEC + seconds_of(up));
}

/* Returns empty groups, the oldest first, and sets Outage.group. */
static GPtrArray *begin_groups(GArray *outages) {
        GPtrArray *groups = g_ptr_array_new_with_free_func(g_free);
        Grouping grouping = {};
        Group *group = NULL;

        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = &g_array_index(outages, Outage, i);
                const int64_t start = outage->time.start;
                const bool is_apart_on_pages = grouping_add(&grouping, outage->time);

                if (!group || (is_apart_on_pages && start > group->joins_until)) {
                        group = g_new(Group, 1);
                        *group = (Group){ .id = outage->id,
                                .time.start = start,
                                .worse_at = start,
                                .need = NEED_NOTHING };
                        g_ptr_array_add(groups, group);
                }
                group->joins_until = MAX(group->joins_until, joins_until(group, outage));
                outage->group = groups->len - 1;
        }
        return groups;
}

/* own: the group in which the server's outage began. A failure within its time moves nothing. */
static void follow_failure(const GPtrArray *groups, const Group *own, Outage *server, usec_t at) {
        const int64_t last_start = MIN(server->time.end, seconds_of(at) + PAGE_TOGETHER_SEC);

        if (seconds_of(at) <= own->joins_until)
                return;
        for (unsigned i = server->group + 1; i < groups->len; i++) {
                const Group *group = groups->pdata[i];

                if (group->time.start > last_start)
                        return;
                if (seconds_of(at) <= group->joins_until) {
                        server->group = i;
                        server->moved_at = at;
                }
        }
}

static GPtrArray *findings_of(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return beat ? beat_findings(beat) : findings_new();
}

/* No finding dates a silence, and a server that is up has none left. The last worsening stands in for
 * them. */
static void place_server(const Value *value, const GPtrArray *groups, Outage *server) {
        const Worse *worse = server->incident->worse;
        const Group *own = groups->pdata[server->group];
        g_autoptr(GPtrArray) findings = findings_of(value, server->check);

        FOREACH (const ListedFinding, finding, findings)
                if (!finding_key(worse->marks, finding->text).stands_for_family)
                        follow_failure(groups, own, server, finding->since);
        if (findings->len == 0 || server_is_silent(value, server->check->id))
                follow_failure(groups, own, server, worse->journal->at);
}

static bool can_get_worse(const Outage *outage) {
        return outage->incident && outage->incident->worse;
}

static int compare_places(const void *a, const void *b) {
        const Outage *x = a, *y = b;

        return (x->group > y->group) - (x->group < y->group);
}

/* The outages of a group must be neighbours in their array. */
static void group_add(const Survey *survey, Group *group, Outage *outage) {
        if (group->n_outages++ == 0)
                group->outages = outage;
        group->time.end = MAX(group->time.end, outage->time.end);
        group->is_selected |= g_hash_table_contains(survey->selected, outage->check->id);
        group->is_acknowledged |= outage->is_acknowledged;
        group->note = newer_note(group->note, find_note(survey, outage));
        if (outage->time.end == TIME_OPEN)
                group->need = MIN(group->need, outage->escalates ? NEED_ACKNOWLEDGEMENT : NEED_REPAIR);
        if (outage->escalates && can_get_worse(outage))
                group->worse_at = MAX(group->worse_at, seconds_of(outage->incident->worse->journal->at));
}

static bool may_resolve(const Survey *survey, const Group *group) {
        return group->note && !open_note_is_current(&group->note->note, survey->holds->value);
}

/* A group that all its servers have left stays empty, and so is neither open nor selected. */
static GPtrArray *group_outages(const Survey *survey, GArray *outages) {
        GPtrArray *groups = begin_groups(outages);

        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = &g_array_index(outages, Outage, i);

                if (can_get_worse(outage))
                        place_server(survey->holds->value, groups, outage);
        }
        g_array_sort(outages, compare_places); /* stable */
        for (unsigned i = 0; i < outages->len; i++) {
                Outage *outage = &g_array_index(outages, Outage, i);

                group_add(survey, groups->pdata[outage->group], outage);
        }
        FOREACH (Group, group, groups)
                if (may_resolve(survey, group))
                        group->need = MIN(group->need, NEED_RESOLUTION);
        return groups;
}

/* The list is cut, so a card that needs a person must not follow one that does not. */
static int compare_groups(const void *a, const void *b) {
        const Group *x = *(Group *const *) a, *y = *(Group *const *) b;

        if (x->is_selected != y->is_selected)
                return x->is_selected ? -1 : 1;
        if (x->need != y->need)
                return x->need < y->need ? -1 : 1;
        return (x->worse_at < y->worse_at) - (x->worse_at > y->worse_at);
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

                if (sent->last_at < outage->moved_at) /* that message was about another card */
                        continue;
                if (!alert || alert->customer || !ladder_has_down(sent) ||
                                strv_has(card->notified, alert->name) ||
                                strv_has(card->undelivered, alert->name))
                        continue;
                if (ladder_undelivered(value, outage->check, alert, sent->down_at))
                        add_text(&card->undelivered, alert->name, ALERTS_MAX);
                else
                        add_text(&card->notified, alert->name, ALERTS_MAX);
        }
}

/* The DOWN of one more check, for an alert that knows of the incident. */
static bool only_adds_check(const Card *card, const HoldInfo *next) {
        return !next->reason && strv_has(card->notified, next->name);
}

/* The reader wants to know who is woken next, so one more check counts only if nothing else is due. */
static bool is_better_next(const Card *card, const HoldInfo *next, const HoldInfo *best) {
        if (!best->name)
                return true;
        if (only_adds_check(card, next) != only_adds_check(card, best))
                return only_adds_check(card, best);
        return (next->until ?: USEC_INFINITY) < (best->until ?: USEC_INFINITY);
}

/* After all checks were added. */
static void add_next(Holds *holds, const Group *group, Card *card) {
        HoldInfo best = {};

        for (unsigned i = 0; i < card->checks->len; i++) {
                HoldInfo next;

                if (ladder_next(holds, group->outages[i].check, &next) && next.name &&
                                is_better_next(card, &next, &best))
                        best = next;
        }
        card->next_alert = g_strdup(best.name);
        card->next_at = best.until;
        card->next_reason = g_strdup(best.reason);
}

void findings_mark_acknowledged(GPtrArray *findings, const Incident *incident, usec_t now_realtime) {
        const char *marks = incident && incident->worse ? incident->worse->marks : NULL;

        if (!incident || incident->ack_until <= now_realtime)
                return;
        FOREACH (ListedFinding, finding, findings)
                finding->is_acknowledged = worse_is_covered(incident, finding_key(marks, finding->text));
}

static GPtrArray *show_findings(Survey *survey, const Outage *outage) {
        GPtrArray *findings = findings_of(survey->holds->value, outage->check);

        if (survey->n_findings >= CARDS_FINDINGS_MAX)
                findings_keep_first(findings, 1);
        survey->n_findings += findings->len;
        findings_mark_acknowledged(findings, outage->incident, survey->holds->now);
        return findings;
}

static void add_check(Survey *survey, const Outage *outage, Card *card) {
        const bool is_down = outage->time.end == TIME_OPEN;
        g_autoptr(GPtrArray) findings = is_down ? show_findings(survey, outage) : NULL;
        const CardCheck row = {
                .id = outage->check->id,
                .name = outage->check->name,
                .is_down = is_down,
                .escalates = outage->escalates,
                .is_behind = outage->escalates && holds_describe(survey->holds, outage->check).hold.behind,
                .is_acknowledged = outage->is_acknowledged,
                .is_public = g_hash_table_contains(survey->public, outage->check->id),
                .is_silent = is_down && server_is_silent(survey->holds->value, outage->check->id),
                .findings = findings,
        };
        g_autofree char *changed = NULL;

        g_ptr_array_add(card->checks, card_check_copy(&row));
        if (!row.is_down || !outage->incident)
                return;

        changed = target_changes_text(outage->incident->transition->changes);
        add_text(&card->changed, changed, CARD_TEXTS_MAX);
        add_text(&card->runbooks, outage->check->description, CARD_TEXTS_MAX);
        add_notified(survey->holds->value, outage, card);
}

static int compare_urgency(const void *a, const void *b) {
        const Outage *x = a, *y = b;

        if (x->escalates != y->escalates)
                return x->escalates ? -1 : 1;
        if (x->time.end != y->time.end)
                return x->time.end > y->time.end ? -1 : 1;
        return compare_starts(x, y) ?: strcmp(x->id, y->id);
}

/* By the round that has taken the check down. */
static OutageKind decided_kind(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        g_autoptr(GPtrArray) reasons = status ? stored_reasons_get(&check_status_type, status) : NULL;

        return status ? outage_kind_of_reasons(reasons) : OUTAGE_DOWN;
}

static Card *make_card(Survey *survey, const Group *group) {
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
                const Outage *outage = &group->outages[i];
                const bool is_down = outage->time.end == TIME_OPEN;

                card->n_down += is_down;
                if (i < CARD_CHECKS_MAX)
                        add_check(survey, outage, card);
                else if (is_down)
                        outage_tally_add(&card->unlisted,
                                        decided_kind(survey->holds->value, outage->check->id));
        }
        add_next(survey->holds, group, card);
        if (group->note) {
                card->thread = g_strdup(group->note->note.thread);
                card->note = g_strdup(group->note->note.text);
                card->may_resolve = may_resolve(survey, group);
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

/* ---- titles ---- */

/* From the same votes as the row of the check, so that the two agree. */
static OutageKind known_kind(const KnowledgeNow *now, const char *check_id) {
        _cleanup_(check_view_freep) CheckView *view = NULL;

        if (knowledge_of_check(now, check_id, &view).doubt != DOUBT_NONE)
                return OUTAGE_LAST_SEEN;
        if (text_is_set(view->detail))
                return outage_kind_of_reasons(view->reasons);
        return decided_kind(consensus_committed(now->consensus), check_id);
}

static void word_outage(Card *card, const KnowledgeNow *now) {
        OutageTally tally = {};
        const char *name = NULL;

        FOREACH (const CardCheck, check, card->checks) {
                if (!check->is_down)
                        continue;
                name = check->name;
                outage_tally_add(&tally, known_kind(now, check->id));
        }
        card->is_current = outage_tally_is_current(tally);
        for (OutageKind kind = 0; kind < _OUTAGE_KIND_MAX; kind++)
                tally.of_kind[card->is_current ? kind : OUTAGE_LAST_SEEN] += card->unlisted.of_kind[kind];
        tally.n += card->unlisted.n;
        card->title = outage_title(tally, name);
}

static bool are_all_up(const Card *card, const KnowledgeNow *now) {
        FOREACH (const CardCheck, row, card->checks) {
                const Check *check =
                                value_object(consensus_committed(now->consensus), RECORD_CHECK, row->id);
                const Knowledge known = knowledge_of_check(now, row->id, /* ret_view= */ NULL);

                if (!check || check->disabled || known.state != CHECK_UP || known.doubt != DOUBT_NONE)
                        return false;
        }
        return card->checks->len == card->n_checks;
}

void card_add_knowledge(Card *card, const KnowledgeNow *now) {
        const CardCheck *first = card->checks->pdata[0];

        if (card->n_down > 0) {
                word_outage(card, now);
                return;
        }
        card->is_recovered = are_all_up(card, now);
        card->title = ended_outage_title((unsigned) card->n_checks, first->name, card->is_recovered);
}
