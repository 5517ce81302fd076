/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/announcements.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#include "base/names.h"
#include "base/text.h"
#include "cluster/voters.h"
#include "core/core.h"
#include "effects/change-journal.h"
#include "effects/worse-news.h"
#include "loop/journal.h"

/* A commit can cause ten thousand entries, which would block the loop. */
#define ENTRIES_PER_TURN 256
/* Limits the entries about single checks after this node was offline. */
#define MISSED_LISTED_MAX 100

/* A commit whose entries are not all written. */
typedef struct Unlogged {
        GArray *events; /* of ClusterEvent */
        Value *before;
        Value *after;
        ChangeJournal changes;
        unsigned next; /* index into events */
} Unlogged;

struct Announcements {
        LocalNode *local;
        sd_event_source *rest;
        GQueue unlogged; /* oldest first */
};

static bool is_node_check(const Check *check) {
        return check && check->type == CHECK_NODE;
}

/* ---- transitions ---- */

/* missed: the number of state changes while this node was offline, or -1 if it was online */
static void log_state(const Value *value, const Check *check, CheckState from, const CheckStatus *new,
                int64_t missed) {
        g_autofree char *term = g_strdup_printf("%" G_GUINT64_FORMAT, new->decided_term);
        g_autofree char *number = g_strdup_printf("%" G_GUINT64_FORMAT, new->transitions);
        g_autofree char *ok = g_strdup_printf("%" G_GUINT64_FORMAT, new->ok);
        g_autofree char *not_ok = g_strdup_printf("%" G_GUINT64_FORMAT, new->not_ok);
        g_autofree char *since = usec_to_rfc3339(new->since, /* without_fraction= */ true);
        g_autofree char *n_missed = g_strdup_printf("%" G_GINT64_FORMAT, missed), *text = NULL;
        const char *to = check_state_to_string(new->state);
        /* The master decides at the majority, without waiting for the other votes. */
        const char *bound = new->ok + new->not_ok < check_voters(value, check).n ? "at least " : "";
        bool was_away = missed >= 0;

        if (was_away)
                text = g_strdup_printf("%s since %s, changes missed: %s", to, since, n_missed);
        else
                text = g_strdup_printf("%s -> %s (%s%s ok, %s%s failing)", check_state_to_string(from), to,
                                new->ok > new->not_ok ? bound : "", ok, new->not_ok > new->ok ? bound : "",
                                not_ok);
        journal_event_or_warning(new->state == CHECK_DOWN, was_away ? EVENT_MISSED : EVENT_TRANSITION,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_FROM, was_away ? NULL : check_state_to_string(from) },
                                        { JOURNAL_TO, to }, { JOURNAL_SINCE, since },
                                        { JOURNAL_MISSED, was_away ? n_missed : NULL },
                                        { JOURNAL_NODE, new->decided_by }, { JOURNAL_TERM, term },
                                        { JOURNAL_TRANSITION, number }, { JOURNAL_OK, ok },
                                        { JOURNAL_NOT_OK, not_ok }, { JOURNAL_DETAIL, new->detail }),
                        "Check %s: %s%s%s", check->name, text, new->detail &&*new->detail ? ": " : "",
                        new->detail ?: "");
}

static void log_transition(const Value *after, const CheckStatus *old, const CheckStatus *new) {
        log_state(after, value_object(after, RECORD_CHECK, new->check_id), old ? old->state : CHECK_UNKNOWN,
                        new,
                        /* missed= */ -1);
}

static void log_acknowledgement(const Value *after, const Incident *incident) {
        const Check *then = incident->transition->check; /* it may have been renamed since */
        const Check *check = value_object(after, RECORD_CHECK, then->id) ?: then;
        const char *reason = incident->ack_until > 0 ? incident->ack_reason : NULL;
        g_autofree char *until = NULL, *text = NULL;

        if (incident->ack_until > 0) {
                until = usec_to_rfc3339(incident->ack_until, /* without_fraction= */ true);
                text = g_strdup_printf("acknowledged by %s until %s", incident->ack_by ?: "", until);
        }
        journal_event(EVENT_ACKNOWLEDGED,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_CHANGE, text ? "started" : "ended" },
                                        { JOURNAL_DETAIL, reason }),
                        "Check %s is %s%s%s", check->name ?: "", text ?: "no longer acknowledged",
                        text_is_set(reason) ? ": " : "", reason ?: "");
}

/* ---- the mark "unstable" ---- */

/* A status may be NULL, here and below. */
static Instability mark_of(const CheckStatus *status) {
        return status ? status->instability : INSTABILITY_NONE;
}

static usec_t marked_since(const CheckStatus *status) {
        return status ? status->unstable_since : 0;
}

/* The share and the reason are in the votes, not in the commit. A follower usually gets the commit first,
 * and then has only its own probes. NULL: none of them has failed. */
static char *unstable_detail(const LocalNode *local, const char *check_id) {
        _cleanup_(check_view_freep) CheckView *view = NULL;
        const Recent *recent;
        RecentCounts counts;

        if (!local->core)
                return NULL;
        view = verdict_view(core_verdict(local->core), check_id, /* with_votes= */ false, now_boottime());
        if (view && view->unstable_detail)
                return TAKE_PTR(view->unstable_detail);

        recent = verdict_recent(core_verdict(local->core), check_id);
        if (!recent || !recent_reason(recent))
                return NULL;
        counts = recent_count(recent);
        return g_strdup_printf("%u of the last %u probes of this node failed: %s", counts.failed,
                        counts.probes, recent_reason(recent));
}

static void log_unstable(const LocalNode *local, const Check *check, const CheckStatus *status) {
        g_autofree char *since = usec_to_rfc3339(status->unstable_since, /* without_fraction= */ true);
        g_autofree char *detail = unstable_detail(local, check->id);

        journal_event(EVENT_UNSTABLE,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_SINCE, since }, { JOURNAL_DETAIL, detail }),
                        "Check %s is unstable%s%s", check->name, text_is_set(detail) ? ": " : "",
                        detail ?: "");
}

/* Only the beginning and the end are logged, because the phases may alternate for days. Returns whether
 * there was an entry. */
static bool log_mark(
                const LocalNode *local, const Check *check, const CheckStatus *old, const CheckStatus *new) {
        const usec_t was_since = marked_since(old), since = marked_since(new);

        if (!check || since == was_since)
                return false;
        if (was_since > 0)
                journal_event(EVENT_UNSTABLE_ENDED,
                                JOURNAL_FIELDS({ JOURNAL_CHECK, check->id },
                                                { JOURNAL_CHECK_NAME, check->name }),
                                "Check %s is no longer unstable", check->name);
        if (since > 0)
                log_unstable(local, check, new);
        return true;
}

static void announce_mark(
                LocalNode *local, const Check *check, const CheckStatus *old, const CheckStatus *new) {
        g_autofree char *detail = NULL;

        if (!check || (mark_of(old) == mark_of(new) && marked_since(old) == marked_since(new)))
                return;
        if (mark_of(new) == INSTABILITY_FAILING || mark_of(new) == INSTABILITY_UPLINK)
                detail = unstable_detail(local, check->id);
        local->observer->stability(local->observer_userdata, check, mark_of(old), mark_of(new), detail);
}

/* ---- missed events ---- */

/* A new node's state contains only peers. */
static bool has_just_joined(const Value *before) {
        return !value_meta(before) || value_meta(before)->updated_at == 0;
}

static void list_missed_changes(const GArray *events, const Value *before, const Value *after) {
        _cleanup_(change_journal_done) ChangeJournal changes = {};
        unsigned n = 0;

        if (has_just_joined(before))
                return;
        changes = change_journal_begin(before, after, /* was_offline= */ true);
        change_journal_log_settings(&changes);
        for (unsigned i = 0; i < events->len; i++) {
                const ClusterEvent *event = &g_array_index(events, ClusterEvent, i);

                if (change_journal_covers(event) && n++ < MISSED_LISTED_MAX)
                        change_journal_log(&changes, event);
        }
        if (n > MISSED_LISTED_MAX)
                journal_event(EVENT_MISSED, /* fields= */ NULL,
                                "%u more objects were changed while this node was offline. See the journal "
                                "of another node.",
                                n - MISSED_LISTED_MAX);
}

static void list_missed_marks(const LocalNode *local, const Value *before, const Value *after) {
        size_t n, n_listed = 0;
        Record *const *checks = value_slice(after, RECORD_CHECK, &n);

        for (size_t i = 0; i < n && n_listed < MISSED_LISTED_MAX; i++)
                n_listed += log_mark(local, checks[i]->object,
                                value_object(before, RECORD_STATUS, checks[i]->id),
                                value_object(after, RECORD_STATUS, checks[i]->id));
}

static uint64_t transitions_between(const CheckStatus *old, const CheckStatus *new) {
        return old && old->transitions <= new->transitions ? new->transitions - old->transitions
                                                           : new->transitions;
}

/* Lists the checks that are down first, then the other changed checks. */
static void list_missed(const Value *before, const Value *after) {
        size_t n, n_listed = 0;
        Record *const *states = value_slice(after, RECORD_STATUS, &n);

        for (size_t i = 0; i < 2 * n && n_listed < MISSED_LISTED_MAX; i++) {
                const CheckStatus *new = states[i % n]->object;
                const CheckStatus *old = value_object(before, RECORD_STATUS, new->check_id);
                const Check *check = value_object(after, RECORD_CHECK, new->check_id);
                uint64_t missed = transitions_between(old, new);
                bool is_down = new->state == CHECK_DOWN;

                if (!check || check->disabled || (i < n ? !is_down : is_down || missed == 0))
                        continue;
                log_state(after, check, CHECK_UNKNOWN, new, (int64_t) missed);
                n_listed++;
        }
}

static void log_missed(const Value *before, const Value *after) {
        const ClusterMeta *old = value_meta(before), *new = value_meta(after);
        g_autofree char *missed_text = NULL, *version = g_strdup_printf("%" G_GUINT64_FORMAT, new->version);
        size_t n, n_in[CHECK_DOWN + 1] = { 0 };
        Record *const *checks = value_slice(after, RECORD_CHECK, &n);
        bool joined = has_just_joined(before);
        uint64_t missed = 0;

        if (joined)
                before = after; /* events before joining do not count as missed */
        for (size_t i = 0; i < n; i++) {
                const CheckStatus *status = value_object(after, RECORD_STATUS, checks[i]->id);

                if (status)
                        missed += transitions_between(
                                        value_object(before, RECORD_STATUS, checks[i]->id), status);
                if (is_node_check(checks[i]->object) && status && status->state == CHECK_UP)
                        continue;
                if (!((const Check *) checks[i]->object)->disabled)
                        n_in[status ? status->state : CHECK_UNKNOWN]++;
        }
        if (!joined && missed == 0 && old->version == new->version)
                return;
        missed_text = g_strdup_printf("%" G_GUINT64_FORMAT, missed);
        journal_event(EVENT_MISSED,
                        JOURNAL_FIELDS({ JOURNAL_MISSED, missed_text }, { JOURNAL_VERSION, version }),
                        "%s at configuration version %s. State changes missed: %s. Checks up: %zu, down: "
                        "%zu, unknown: %zu.",
                        joined ? "Joined the cluster" : "Caught up with the cluster", version, missed_text,
                        n_in[CHECK_UP], n_in[CHECK_DOWN], n_in[CHECK_UNKNOWN]);
        list_missed(before, after);
}

static void announce_transition(
                LocalNode *local, const Value *after, const CheckStatus *old, const CheckStatus *new) {
        const Transition transition = {
                .check = (Check *) value_object(after, RECORD_CHECK, new->check_id),
                .from = old ? old->state : CHECK_UNKNOWN,
                .to = new->state,
                .number = new->transitions,
                .ok = new->ok,
                .not_ok = new->not_ok,
                .detail = new->detail,
                .node_id = new->decided_by,
                .term = new->decided_term,
                .when = new->since,
        };

        local->observer->transition(local->observer_userdata, &transition);
}

/* ---- commits ---- */

/* Clients may keep a type for ever. An ID has another one if this node missed the removal between them. */
static bool is_replaced(const ClusterEvent *event) {
        if (event->kind != CLUSTER_CHANGED)
                return false;
        if (event->record_kind == RECORD_CHECK)
                return ((const Check *) event->old)->type != ((const Check *) event->new)->type;
        return event->record_kind == RECORD_ALERT &&
               g_strcmp0(((const Alert *) event->old)->type_name, ((const Alert *) event->new)->type_name) !=
                               0;
}

void announcements_before(LocalNode *local, const GArray *events) {
        for (unsigned i = 0; local->observer && i < events->len; i++) {
                const ClusterEvent *event = &g_array_index(events, ClusterEvent, i);

                if (event->kind == CLUSTER_REMOVED || is_replaced(event))
                        local->observer->object_removed(
                                        local->observer_userdata, event->record_kind, event->id);
        }
}

static void announce(LocalNode *local, const ClusterEvent *event, const Value *before, const Value *after) {
        switch (is_replaced(event) ? CLUSTER_ADDED : event->kind) {
        case CLUSTER_ADDED:
                local->observer->object_added(local->observer_userdata, event->record_kind, event->id);
                break;
        case CLUSTER_CHANGED:
                local->observer->object_changed(local->observer_userdata, event->record_kind, event->id);
                break;
        case CLUSTER_OBSERVED:
                local->observer->object_changed(local->observer_userdata, RECORD_CHECK, event->id);
                break;
        case CLUSTER_WORSE:
        case CLUSTER_WORSE_AT:
                worse_news_announce(local, event, after);
                break;
        case CLUSTER_TRANSITION:
                announce_transition(local, after, event->old, event->new);
                break;
        case CLUSTER_STATUS:
                if (event->new &&value_find(before, RECORD_CHECK, event->id))
                        local->observer->object_changed(local->observer_userdata, RECORD_STATUS, event->id);
                if (value_find(before, RECORD_CHECK, event->id))
                        announce_mark(local, value_object(after, RECORD_CHECK, event->id), event->old,
                                        event->new);
                break;
        default:
                break;
        }
}

static void log_invitation(const Invitation *invitation) {
        g_autofree char *expires = usec_to_rfc3339(invitation->expires, /* without_fraction= */ true);

        journal_event(EVENT_JOIN, NULL, "Node %s created invitation %s, which expires at %s.",
                        invitation->invited_by ?: "?", invitation->id, expires);
}

static bool has_earned(const Reachers *reach, const char *node_id) {
        return reach && strv_has(reach->nodes, node_id);
}

static void log_earned_votes(const Value *after, const Reachers *old, const Reachers *new) {
        const Check *check = value_object(after, RECORD_CHECK, new->check_id);
        g_autoptr(GString) names = g_string_new(NULL);

        for (size_t i = 0; i < value_n_voters(after); i++)
                if (has_earned(new, value_voter(after, i)) && !has_earned(old, value_voter(after, i)))
                        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "",
                                        value_node_name(after, value_voter(after, i)));
        if (!check || names->len == 0 || value_n_voters(after) == 1)
                return;
        journal_event(EVENT_VOTE_EARNED,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_DETAIL, names->str }),
                        "Check %s %s: %s", check->name,
                        new->each_host ? "stands for each host. These nodes now vote"
                                       : "has a private target. These nodes have reached it, and now vote",
                        names->str);
}

static void log_event(LocalNode *local, const Unlogged *commit, const ClusterEvent *event) {
        const Value *before = commit->before, *after = commit->after;

        if (change_journal_covers(event))
                change_journal_log(&commit->changes, event);
        switch (event->kind) {
        case CLUSTER_TRANSITION:
                log_transition(after, event->old, event->new);
                break;
        case CLUSTER_STATUS:
                (void) log_mark(local, value_object(after, RECORD_CHECK, event->id), event->old, event->new);
                break;
        case CLUSTER_REACHED:
                log_earned_votes(after, event->old, event->new);
                break;
        case CLUSTER_ACKNOWLEDGED:
                log_acknowledgement(after, event->new);
                break;
        case CLUSTER_WORSE:
                worse_news_log(event, after);
                break;
        case CLUSTER_INVITED:
                log_invitation(event->new);
                break;
        case CLUSTER_NOTICE:
                announce_deliveries(local, event->old, event->new, before, after);
                break;
        default:
                break;
        }
}

static void unlogged_free(void *p) {
        Unlogged *commit = p;

        change_journal_done(&commit->changes);
        g_array_unref(commit->events);
        (void) value_unref(commit->before);
        (void) value_unref(commit->after);
        g_free(commit);
}

/* Returns true if entries remain. */
static bool log_some(Announcements *announcements, unsigned n) {
        Unlogged *commit;

        while ((commit = g_queue_peek_head(&announcements->unlogged))) {
                for (; n > 0 && commit->next < commit->events->len; n--)
                        log_event(announcements->local, commit,
                                        &g_array_index(commit->events, ClusterEvent, commit->next++));
                if (commit->next < commit->events->len)
                        return true;
                change_journal_log_settings(&commit->changes);
                unlogged_free(g_queue_pop_head(&announcements->unlogged));
        }
        return false;
}

static int on_rest(sd_event_source *source, void *userdata) {
        Announcements *announcements = userdata;

        if (log_some(announcements, ENTRIES_PER_TURN))
                (void) end_of_turn(
                                announcements->local->event, &announcements->rest, on_rest, announcements);
        return 0;
}

void announcements_replace_value(LocalNode *local, Value *value) {
        _cleanup_(value_unrefp) Value *before = local->value;
        g_autoptr(GArray) events = local->observer ? cluster_events(before, value, /* delta= */ NULL) : NULL;

        if (events)
                announcements_before(local, events);
        local->value = value_ref(value);
        for (unsigned i = 0; events && i < events->len; i++)
                if (g_array_index(events, ClusterEvent, i).kind != CLUSTER_TRANSITION)
                        announce(local, &g_array_index(events, ClusterEvent, i), before, value);
}

void announcements_after(Announcements *announcements, GArray *events, const Value *before,
                const Value *after, bool missed) {
        LocalNode *local = announcements->local;
        Unlogged *commit;

        if (local->observer)
                local->observer->committed(local->observer_userdata);
        for (unsigned i = 0; local->observer && i < events->len; i++)
                announce(local, &g_array_index(events, ClusterEvent, i), before, after);

        if (missed && value_meta(after)) {
                announcements_flush(announcements);
                log_missed(before, after);
                list_missed_marks(local, before, after);
                list_missed_changes(events, before, after);
                return;
        }
        commit = g_new(Unlogged, 1);
        *commit = (Unlogged){ g_array_ref(events), value_ref((Value *) before), value_ref((Value *) after),
                change_journal_begin(before, after, /* was_offline= */ false) };
        g_queue_push_tail(&announcements->unlogged, commit);
        /* The portion grows with the backlog, because a busy loop may never reach on_rest(). */
        if (log_some(announcements, ENTRIES_PER_TURN * announcements->unlogged.length))
                (void) end_of_turn(local->event, &announcements->rest, on_rest, announcements);
}

/* ---- lifecycle ---- */

Announcements *announcements_new(LocalNode *local) {
        Announcements *announcements = g_new0(Announcements, 1);

        assert(local);

        announcements->local = local;
        return announcements;
}

void announcements_flush(Announcements *announcements) {
        if (announcements)
                (void) log_some(announcements, UINT_MAX);
}

Announcements *announcements_free(Announcements *announcements) {
        if (!announcements)
                return NULL;

        sd_event_source_disable_unref(announcements->rest);
        g_queue_clear_full(&announcements->unlogged, unlogged_free);
        g_free(announcements);
        return NULL;
}
