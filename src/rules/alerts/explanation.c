/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/explanation.h"

#include <assert.h>
#include <string.h>

#include "alerts/alerts.h"
#include "alerts/ladder.h"
#include "alerts/missed-beats.h"
#include "alerts/shared.h"
#include "alerts/stand-ins.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/each-host.h"
#include "cluster/voter-words.h"
#include "cluster/voters.h"
#include "delivery/notices.h"
#include "model/document.h"
#include "model/level.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"
#include "verdict/ballot.h"

/* ---- this node's data ---- */

static void fill_check(Explanation *e, const ExplanationSources *from) {
        const Check *check = from->check;
        g_autoptr(GPtrArray) alerts = value_in_order(from->value, RECORD_ALERT), effective = NULL;
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();

        e->id = g_strdup(check->id);
        e->name = g_strdup(check->name);
        e->type = g_strdup(check_type_name(check));
        e->target = check_target_masked(check);
        e->disabled = check->disabled;
        e->description = g_strdup(check->description);
        effective = alerts_or_stand_ins(from->value, check, alerts);
        for (guint i = 0; i < effective->len; i++)
                g_strv_builder_add(names, ((const Alert *) g_ptr_array_index(effective, i))->name);
        e->alerts = g_strv_builder_end(names);
}

static void fill_status(Explanation *e, const ExplanationSources *from) {
        const CheckStatus *status = value_object(from->value, RECORD_STATUS, from->check->id);
        const Certificate *certificate = value_object(from->value, RECORD_CERTIFICATE, from->check->id);
        g_autoptr(GPtrArray) reasons = NULL;

        e->certificate_expires = certificate ? certificate->expires : 0;
        e->certificate_name = certificate ? g_strdup(certificate->name) : NULL;
        e->certificate_host = certificate ? g_strdup(certificate->host) : NULL;
        e->state = g_strdup(check_state_to_string(status ? status->state : CHECK_UNKNOWN));
        if (!status)
                return;
        e->since = status->since;
        e->transitions = status->transitions;
        e->decided_by = g_strdup(status->decided_by);
        e->decided_term = status->decided_term;
        e->decided_ok = status->ok;
        e->decided_not_ok = status->not_ok;
        e->decided_detail = g_strdup(status->detail);
        if (status->instability != INSTABILITY_NONE)
                e->instability = g_strdup(instability_to_string(status->instability));
        e->unstable_since = status->unstable_since;
        e->unstable_until = check_status_settled_at(status);
        reasons = stored_reasons_get(&check_status_type, status);
        FOREACH (const Reason, reason, reasons)
                if (reason->quotes_body && !e->decided_body)
                        e->decided_body = g_strdup(reason->quote);
        e->could_quote_body = status->state == CHECK_DOWN && !from->check->quote_body &&
                              check_can_quote_body(from->check) && reasons_find(reasons, REASON_HTTP_STATUS);
}

static void fill_beat(Explanation *e, const ExplanationSources *from) {
        const Beat *beat = value_object(from->value, RECORD_BEAT, from->check->id);
        _cleanup_(calendar_freep) Calendar *calendar = beat_calendar_new(from->check);

        e->every = from->check->every;
        e->schedule = g_strdup(from->check->schedule);
        e->grace = beat_allowance(from->check, beat);
        if (!beat || from->check->disabled)
                return;
        e->last_beat = beat->number > 0 ? beat->at : 0;
        e->beat_duration = beat->duration;
        e->beat_message = text_clean(beat->message, SIZE_MAX);
        e->beat_source = g_strdup(beat_source(beat));
        e->beat_output = g_strdup(beat_output(beat));
        e->findings = beat_findings(beat);
        e->running_since = beat->started_at;
        e->next_beat = beat_expected_after(from->check, calendar, beat, beat->at);
        if (e->next_beat < beat->rescheduled_at)
                e->next_beat = beat_expected(from->check, calendar, beat->rescheduled_at);
        e->next_beat = MAX(
                        e->next_beat, missed_beat_next_chance(from->check, calendar, beat, USEC_INFINITY));
        if (e->next_beat == USEC_INFINITY)
                e->next_beat = 0;
}

static char **missing_nodes(const Value *value, const Check *check) {
        g_autoptr(GStrvBuilder) missing = g_strv_builder_new();

        for (char **node = check->nodes; node && *node; node++)
                if (!value_peer(value, value_node_id(value, *node)))
                        g_strv_builder_add(missing, *node);
        return g_strv_builder_end(missing);
}

static bool awaits_all_failures(const ExplanationSources *from) {
        return from->judgement->leading && from->judgement->down_needs_all && from->view->not_ok > 0 &&
               from->view->ok == 0 && from->view->total > 1;
}

static void fill_rule(Explanation *e, const ExplanationSources *from) {
        g_auto(GStrv) only_from = reached_only_from(from->value, from->check, from->judgement->earned);
        size_t n_voters = check_voters(from->value, from->check).n;

        e->interval = check_interval(from->check);
        e->timeout = check_timeout(from->check);
        e->fresh_for = from->judgement->fresh_for;
        e->confirm_delay = from->judgement->confirm_delay;
        e->rounds_needed = from->judgement->needed;
        e->voters = n_voters;
        e->missing_nodes = missing_nodes(from->value, from->check);
        e->each_host = check_is_of_each_host(from->value, from->check);
        e->majority = e->each_host ? n_voters : majority_of(n_voters);
        e->withholds_secret = value_level(from->value) >= LEVEL_2_1 &&
                              check_fences_nodes(from->value, from->check, from->judgement->earned);
        e->steady_probes = STEADY_PROBES;
        e->only_from = only_from ? g_strjoinv(",", only_from) : NULL;
        e->voters_note = voters_note(from->value, from->check, from->judgement->earned);
        e->down_needs_all = awaits_all_failures(from);
}

static void say(ExplainedVote *vote, const Observation *observation, usec_t fresh_for) {
        g_free(vote->result);
        g_free(vote->detail);
        g_free(vote->address);
        (void) reason_free(vote->reason);
        vote->result = g_strdup(observation_result_to_string(observation->result));
        vote->detail = g_strdup(observation->detail);
        vote->reason = reason_for_clients(observation->reason);
        vote->address = g_strdup(observation->address);
        vote->counts = observation->age <= fresh_for;
        vote->round = observation->round;
        vote->age = observation->age;
        vote->total = observation->total;
        vote->resolve = observation->resolve;
        vote->connect = observation->connect;
        vote->tls = observation->tls;
        vote->first_byte = observation->first_byte;
        vote->certificate_expires = observation->certificate_end;
        vote->failed_step = observation->failed_step;
        vote->next_login_in = usec_sub(observation->next_login, observation->age);
}

static ExplainedVote *vote_of(const Explanation *e, const char *node_id) {
        for (guint i = 0; e->votes && i < e->votes->len; i++) {
                ExplainedVote *vote = g_ptr_array_index(e->votes, i);

                if (g_strcmp0(vote->node_id, node_id) == 0)
                        return vote;
        }
        return NULL;
}

static bool is_silent(const ExplainedVote *vote) {
        return g_strcmp0(vote->result, "silent") == 0;
}

static void fill_votes(Explanation *e, const ExplanationSources *from) {
        const Observation *own = from->judgement->own;
        Voters voters = check_voters(from->value, from->check);
        ExplainedVote *mine;

        e->votes = object_list_new(&explained_vote_type);
        for (size_t i = 0; i < value_n_voters(from->value); i++) {
                ExplainedVote *vote;
                const Peer *peer = value_peer(from->value, value_voter(from->value, i));

                if (!voters_include(voters, (int) i))
                        continue;
                vote = explained_vote_new();
                vote->node_id = g_strdup(value_voter(from->value, i));
                vote->advertise = g_strdup(peer ? peer->advertise : NULL);
                vote->result = g_strdup("silent");
                vote->is_outsider = node_is_outsider(
                                from->value, from->check, from->judgement->earned, vote->node_id);
                g_ptr_array_add(e->votes, vote);
        }
        for (guint i = 0; from->view->votes && i < from->view->votes->len; i++) {
                const Vote *known = g_ptr_array_index(from->view->votes, i);
                ExplainedVote *vote = vote_of(e, known->node_id);

                if (vote && known->observation)
                        say(vote, known->observation, e->fresh_for);
        }
        mine = vote_of(e, from->node_id);
        if (mine && own && (is_silent(mine) || own->age < mine->age))
                say(mine, own, e->fresh_for);
        if (mine && from->recent)
                mine->recent = recent_list(from->recent, from->booted_at);
        if (mine)
                mine->failure = failed_probe_copy(from->failure);
}

static void fill_judgement(Explanation *e, const ExplanationSources *from) {
        const Judgement *judgement = from->judgement;
        const CheckView *view = from->view;

        e->source = g_strdup(judgement->leading ? EXPLAINED_BY_MASTER
                             : view->live       ? EXPLAINED_BY_PUSH
                                                : EXPLAINED_BY_NODES);
        e->ok = view->ok;
        e->not_ok = view->not_ok;
        e->abstained = view->abstained;
        e->stale = view->stale;
        e->stale_for = view->stale_for;
        e->detail = g_strdup(view->detail);
        e->unstable_detail = g_strdup(view->unstable_detail);
        e->dissent = g_strdup(view->dissent);
        if (!judgement->leading)
                return;
        e->phase = g_strdup(judgement->phase);
        e->candidate = g_strdup(judgement->agreed > 0 ? check_state_to_string(judgement->candidate) : "");
        e->agreed = judgement->agreed;
        e->due_in = judgement->due_in == USEC_INFINITY ? 0 : judgement->due_in;
        e->rounds = object_list_new(&round_view_type);
        for (guint i = 0; judgement->rounds && i < judgement->rounds->len; i++)
                g_ptr_array_add(e->rounds, round_view_copy(g_ptr_array_index(judgement->rounds, i)));
}

/* ---- deliveries ---- */

static guint hash_report(gconstpointer p) {
        const DeliveryReport *report = p;

        return g_str_hash(report->notice ?: "") ^ g_str_hash(report->recipient ?: "");
}

static gboolean equal_reports(gconstpointer a, gconstpointer b) {
        return delivery_report_is_same(a, b);
}

/* Consumes the elements of `others`. Both lists may have thousands, hence the hash table. */
static void add_reports(GPtrArray *reports, GPtrArray *others) {
        g_autoptr(GHashTable) known = g_hash_table_new(hash_report, equal_reports);

        for (guint i = 0; i < reports->len; i++)
                (void) g_hash_table_add(known, g_ptr_array_index(reports, i));
        while (others->len > 0) {
                DeliveryReport *report = g_ptr_array_steal_index(others, others->len - 1);
                DeliveryReport *same = g_hash_table_lookup(known, report);

                if (same) {
                        delivery_report_merge(same, report);
                        (void) delivery_report_free(report);
                        continue;
                }
                g_ptr_array_add(reports, report);
                (void) g_hash_table_add(known, report);
        }
}

static int compare_reports(gconstpointer a, gconstpointer b) {
        const DeliveryReport *x = *(const DeliveryReport *const *) a,
                             *y = *(const DeliveryReport *const *) b;

        if (x->number != y->number)
                return x->number > y->number ? -1 : 1;
        if (x->created != y->created)
                return x->created > y->created ? -1 : 1;
        return g_strcmp0(x->alert, y->alert) ?: g_strcmp0(x->recipient, y->recipient);
}

static void sort_and_cut(GPtrArray *reports) {
        g_ptr_array_sort(reports, compare_reports);
        while (reports->len > EXPLAINED_DELIVERIES_MAX)
                (void) delivery_report_free(g_ptr_array_remove_index(reports, reports->len - 1));
}

static void add_kept(Explanation *e, const Notice *notice, const NoticeItem *item) {
        FOREACH (const Recipient, recipient, notice->recipients) {
                DeliveryReport *report =
                                delivery_report_new_of(notice, item, recipient, /* node_id= */ NULL);

                report->kept = true;
                g_ptr_array_add(e->deliveries, report);
        }
}

static void fill_deliveries(Explanation *e, const ExplanationSources *from) {
        size_t n;
        Record *const *records = value_slice(from->value, RECORD_NOTICE, &n);

        e->deliveries = object_list_new(&delivery_report_type);
        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                FOREACH (const NoticeItem, item, notice->items)
                        if (strcmp(notice_item_check_id(item), from->check->id) == 0)
                                add_kept(e, notice, item);
        }
        if (from->history) {
                g_autoptr(GPtrArray) remembered = g_ptr_array_new();

                delivery_history_list(from->history, from->check->id, remembered);
                add_reports(e->deliveries, remembered);
        }
        sort_and_cut(e->deliveries);
}

Explanation *explanation_new_of(const ExplanationSources *from) {
        Explanation *e = explanation_new();

        assert(from);
        assert(from->value);
        assert(from->check);
        assert(from->view);
        assert(from->judgement);

        e->node_id = g_strdup(from->node_id);
        e->master = g_strdup(from->master);
        e->term = from->term;
        e->quorum = from->quorum;
        fill_check(e, from);
        fill_status(e, from);
        fill_rule(e, from);
        if (from->check->type == CHECK_BEAT)
                fill_beat(e, from);
        fill_votes(e, from);
        fill_judgement(e, from);
        fill_deliveries(e, from);
        return e;
}

/* ---- merging ---- */

static bool is_by(const Explanation *e, const char *source) {
        return g_strcmp0(e->source, source) == 0;
}

static void take_field(Explanation *e, const char *field, const Explanation *other) {
        object_copy_field(object_field(&explanation_type, field), e, other);
}

/* The recent probes come only from their own node, so they stay when its vote is replaced. */
static void swap_recent(ExplainedVote *a, ExplainedVote *b) {
        const ExplainedVote was = *a;

        a->recent = b->recent;
        a->failure = b->failure;
        b->recent = was.recent;
        b->failure = was.failure;
}

/* Uses the local list of voters, so duplicate votes and votes of non-voters are ignored. */
static void take_votes(Explanation *e, Explanation *other) {
        for (guint i = 0; e->votes && i < e->votes->len; i++) {
                ExplainedVote *mine = g_ptr_array_index(e->votes, i),
                              *theirs = vote_of(other, mine->node_id);
                ExplainedVote *taken = theirs ? explained_vote_copy(theirs) : explained_vote_new();

                g_free(taken->node_id);
                g_free(taken->advertise);
                taken->node_id = g_strdup(mine->node_id);
                taken->advertise = g_strdup(mine->advertise);
                if (!taken->result)
                        taken->result = g_strdup("silent");
                swap_recent(taken, mine);
                (void) explained_vote_free(mine);
                e->votes->pdata[i] = taken;
        }
}

/* A replaced master may not know it yet, so the higher term wins. */
static void take_judgement(Explanation *e, Explanation *other) {
        static const char *const fields[] = {
                "source",
                "term",
                "master",
                "ok",
                "not_ok",
                "abstained",
                "stale",
                "stale_for",
                "detail",
                "unstable_detail",
                "dissent",
                "only_from",
                "voters_note",
                "down_needs_all",
                "phase",
                "candidate",
                "agreed",
                "due_in",
                "rounds",
                "fresh_for",
                "confirm_delay",
                "rounds_needed",
                "withheld",
        };

        if (is_by(e, EXPLAINED_BY_MASTER) && e->term >= other->term)
                return;
        for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
                take_field(e, fields[i], other);
        take_votes(e, other);
}

static void take_own_vote(Explanation *e, Explanation *other) {
        ExplainedVote *mine = vote_of(e, other->node_id), *theirs = vote_of(other, other->node_id);
        ExplainedVote swapped;

        if (!mine || !theirs || is_silent(theirs) || (!is_silent(mine) && mine->age <= theirs->age))
                return;
        swapped = *mine;
        *mine = *theirs;
        *theirs = swapped;
        swap_recent(mine, theirs);
}

static void take_recent(Explanation *e, Explanation *other) {
        ExplainedVote *mine = vote_of(e, other->node_id), *theirs = vote_of(other, other->node_id);

        if (mine && theirs)
                swap_recent(mine, theirs);
}

/* ---- untrusted input ---- */

static void blank(char **text) {
        g_clear_pointer(text, g_free);
}

static bool is_phase(const char *phase) {
        static const char *const phases[] = { "calm", "suspect", "round", "between", "proposed", NULL };

        return phase && g_strv_contains(phases, phase);
}

static bool is_state(const char *state) {
        return state && check_state_from_string(state) >= 0;
}

/* A lying member must not inject unknown enumeration values or terminal control characters. */
static void sanitize(Explanation *other) {
        object_clean(&explanation_type, other);
        if (!is_phase(other->phase))
                blank(&other->phase);
        if (!is_state(other->candidate))
                blank(&other->candidate);
        for (guint i = 0; other->votes && i < other->votes->len; i++) {
                ExplainedVote *vote = g_ptr_array_index(other->votes, i);

                if (vote->failure)
                        object_clean(&failed_probe_type, vote->failure);
                if (!vote->result || observation_result_from_string(vote->result) < 0) {
                        g_free(vote->result);
                        vote->result = g_strdup("silent");
                }
        }
        for (guint i = 0; other->rounds && i < other->rounds->len; i++) {
                RoundView *round = g_ptr_array_index(other->rounds, i);

                if (!is_state(round->said))
                        blank(&round->said);
        }
        FOREACH (Withheld, withheld, other->withheld) {
                if (notice_event_from_string(withheld->event) < 0)
                        blank(&withheld->event);
                if (!hold_kind_is_in(hold_kind_from_string(withheld->reason), HOLD_IN_WITHHELD))
                        blank(&withheld->reason);
        }
        for (guint i = other->deliveries ? other->deliveries->len : 0; i > 0; i--)
                if (!delivery_report_is_valid(g_ptr_array_index(other->deliveries, i - 1)))
                        (void) delivery_report_free(g_ptr_array_remove_index(other->deliveries, i - 1));
}

void explanation_merge(Explanation *explanation, Explanation *other) {
        _cleanup_(explanation_freep) Explanation *given = other;

        assert(explanation);
        assert(other);

        if (g_strcmp0(explanation->id, other->id) != 0)
                return;

        sanitize(other);
        take_recent(explanation, other);
        if (is_by(other, EXPLAINED_BY_MASTER))
                take_judgement(explanation, other);
        else if (!is_by(explanation, EXPLAINED_BY_MASTER))
                take_own_vote(explanation, other);

        if (!explanation->deliveries)
                explanation->deliveries = object_list_new(&delivery_report_type);
        if (given->deliveries)
                add_reports(explanation->deliveries, given->deliveries);
        sort_and_cut(explanation->deliveries);
}

/* Removing or editing an alert takes its notifications out of the cluster state without a report. NO QUORUM
 * and QUORUM are never in the cluster state. */
static bool is_cancelled(const DeliveryReport *report, const Value *value) {
        const Alert *alert = value_object(value, RECORD_ALERT, report->alert_id);
        int event = notice_event_from_string(report->event);

        if (delivery_state_from_string(report->result) != DELIVERY_OWED)
                return false;
        if (!alert || !alert_has_recipient(alert, report->recipient ?: ""))
                return true;
        return !report->kept && event != NOTICE_NO_QUORUM && event != NOTICE_QUORUM;
}

void explanation_drop_cancelled(Explanation *e, const Value *value) {
        for (guint i = list_length(e->deliveries); i-- > 0;)
                if (is_cancelled(g_ptr_array_index(e->deliveries, i), value))
                        (void) delivery_report_free(g_ptr_array_remove_index(e->deliveries, i));
}

static void set_name(char **name, const Value *value, const char *node_id) {
        g_free(*name);
        *name = g_strdup(value_node_name(value, node_id));
}

void explanation_name_nodes(Explanation *e, const Value *value) {
        set_name(&e->master_name, value, e->master);
        set_name(&e->decided_by_name, value, e->decided_by);
        for (guint i = 0; e->votes && i < e->votes->len; i++) {
                ExplainedVote *vote = g_ptr_array_index(e->votes, i);

                set_name(&vote->name, value, vote->node_id);
        }
        for (guint i = 0; e->deliveries && i < e->deliveries->len; i++) {
                DeliveryReport *report = g_ptr_array_index(e->deliveries, i);

                set_name(&report->node_name, value, report->node_id);
        }
}

/* The outage, or else the mark "unstable". NULL: the check has neither. */
static const Incident *present_incident(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        if (value_is_down(value, check_id))
                return value_incident(value, check_id);
        return status && status->unstable_incident
                               ? value_object(value, RECORD_INCIDENT, status->unstable_incident)
                               : NULL;
}

static void add_undelivered(Explanation *e, const Notice *notice) {
        FOREACH (const DeliveryReport, report, e->deliveries)
                if (g_strcmp0(report->notice, notice->id) == 0)
                        g_ptr_array_add(e->undelivered, delivery_report_copy(report));
}

static void add_shared(Explanation *e, const Value *value, const Alert *alert, const IncidentAlert *sent) {
        g_autoptr(GHashTable) members = shared_members_new(value, /* draft= */ NULL);
        const SharedMembers *of_key = g_hash_table_lookup(members, sent->shared);

        e->shared = e->shared ?: object_list_new(&shared_incident_type);
        g_ptr_array_add(e->shared,
                        shared_incident_copy(&(SharedIncident){ alert->name, sent->shared, of_key->n }));
}

void explanation_add_notified(Explanation *e, const Value *value) {
        const Check *check = value_object(value, RECORD_CHECK, e->id);
        const Incident *incident = check ? present_incident(value, check->id) : NULL;
        g_autoptr(GStrvBuilder) notified = g_strv_builder_new();

        assert(!e->notified && !e->undelivered);

        if (!incident)
                return;
        e->undelivered = object_list_new(&delivery_report_type);
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);
                const Notice *undelivered;

                if (!alert || !ladder_has_down(sent))
                        continue;
                if (sent->shared)
                        add_shared(e, value, alert, sent);
                if (alert->customer) /* only the deliveries show it, because it repairs nothing */
                        continue;
                undelivered = ladder_undelivered(value, check, alert, sent->down_at);
                if (undelivered)
                        add_undelivered(e, undelivered);
                else
                        g_strv_builder_add(notified, alert->name);
        }
        e->notified = g_strv_builder_end(notified);
}
