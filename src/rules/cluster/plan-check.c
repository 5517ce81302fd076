/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans the records that only some kinds of checks have. */

#include <string.h>

#include "base/text.h"
#include "cluster/check-server.h"
#include "cluster/each-host.h"
#include "cluster/plan.h"
#include "cluster/secret-tries.h"
#include "model/finding-returns.h"
#include "model/findings.h"
#include "model/incident.h"
#include "model/level.h"
#include "model/peer.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"
#include "wire/codec.h"

#define RUN_MAX_USEC (365 * USEC_PER_DAY) /* a longer duration comes from a wrong clock */

static bool has_same_schedule(const Check *before, const Check *after) {
        return before->every == after->every && g_str_equal(before->schedule ?: "", after->schedule ?: "");
}

/* A job that has got other times may have left its timer. If it has not, its next beat says so. */
static usec_t kept_start_delay(const Beat *last, const Check *before, const Check *after) {
        if (!last || !before || !after)
                return last ? last->start_delay : 0;
        return has_same_schedule(before, after) && before->grace == after->grace ? last->start_delay : 0;
}

/* New times do not apply to the past. But they do not excuse a beat that is missing already. */
static void reschedule(Plan *plan, const Check *before, const Check *after) {
        const CheckStatus *status = value_object(plan->value, RECORD_STATUS, after->id);
        const Beat *last = value_object(plan->value, RECORD_BEAT, after->id);
        _cleanup_(beat_freep) Beat *beat = beat_copy(last);

        if (!has_same_schedule(before, after) && !(status && status->state == CHECK_DOWN))
                beat->rescheduled_at = plan->change->asked_at;
        beat->start_delay = kept_start_delay(last, before, after);
        if (!beat_equal(beat, last))
                delta_put_object(plan->delta, RECORD_BEAT, TAKE_PTR(beat));
}

static bool gives_first_turn(const Plan *plan, const Check *check) {
        return value_level(plan->value) >= LEVEL_2_1 && text_is_set(plan->change->origin) &&
               value_n_voters(plan->value) > 1 && check_exposes_secret(plan->value, check);
}

/* As Voters.mask: the nodes that had the secret's server before the edit. It may come from a rented host. */
static uint64_t former_probers(const Value *value, const Check *before, const Check *after) {
        const Reachers *record = value_object(value, RECORD_REACH, after->id);
        uint64_t nodes = 0;

        if (!before || !check_has_same_server(before, after))
                return 0;
        for (size_t i = 0; before->nodes && i < value_n_voters(value); i++)
                if (peer_is_among(value_peer(value, value_voter(value, i)), before->nodes))
                        nodes |= UINT64_C(1) << i;
        if (nodes != 0 || !record)
                return nodes;
        if (before->disabled)
                return nodes_to_mask(value, record->trying);
        return nodes_to_mask(value, record->nodes) & ~nodes_to_mask(value, record->by_public);
}

/* NULL: no node needs a turn. A disabled check only remembers who is to begin. */
static char **first_turns(const Plan *plan, const Check *before, const Check *after) {
        uint64_t former;

        if (!after || !gives_first_turn(plan, after))
                return NULL;
        former = former_probers(plan->value, before, after);
        if (former != 0 || after->disabled)
                return nodes_from_mask(plan->value, former);
        return g_strdupv((char *[]){ plan->change->origin, NULL });
}

/* A disabled check of each host loses its outage, but keeps its hosts. If these had to pass again, one that
 * still fails would drop out when the check is enabled. */
static bool keep_hosts(Plan *plan, const Check *before, const Check *after) {
        Reachers kept;

        if (!before || !after || !check_is_of_each_host(plan->value, before) ||
                        !check_keeps_reach(before, after))
                return false;
        if (!after->disabled || before->disabled)
                return true;
        kept = *check_reach(plan->value, before);
        kept.revision = after->revision;
        kept.failed = NULL;
        delta_put_object(plan->delta, RECORD_REACH, reachers_copy(&kept));
        return true;
}

/* before may be NULL. after: NULL if the check is removed */
static void follow_reach(Plan *plan, const char *id, const Check *before, const Check *after) {
        const bool has_record = value_find(plan->value, RECORD_REACH, id);
        const bool stays_watched = before && after && !before->disabled && !after->disabled;
        const bool has_same_target = stays_watched && check_keeps_reach(before, after);
        g_auto(GStrv) trying = NULL;

        if (has_same_target && (has_record || check_exposes_secret(plan->value, before)))
                return;
        if (keep_hosts(plan, before, after))
                return;
        trying = first_turns(plan, before, after);
        if (trying)
                delta_put_object(plan->delta, RECORD_REACH,
                                reachers_copy(&(Reachers){ .check_id = after->id,
                                                .revision = after->revision,
                                                .trying = trying }));
        else if (has_record)
                delta_delete(plan->delta, RECORD_REACH, id);
}

/* A disabled check forgets its beats. But the job's timer may delay the first run after it is enabled. */
static void follow_job(Plan *plan, const char *id, const Check *before, const Check *after) {
        const Beat *last = value_object(plan->value, RECORD_BEAT, id);
        const usec_t start_delay = kept_start_delay(last, before, after);
        const Beat none = {
                .check_id = (char *) id, .at = plan->change->asked_at, .start_delay = start_delay
        };
        const bool is_job = after && after->type == CHECK_BEAT;
        const bool is_watched = is_job && !after->disabled, was_watched = before && !before->disabled;

        if (is_watched && was_watched && last)
                reschedule(plan, before, after);
        else if (is_watched || (is_job && start_delay > 0))
                delta_put_object(plan->delta, RECORD_BEAT, beat_copy(&none));
        else if (last)
                delta_delete(plan->delta, RECORD_BEAT, id);
}

/* after: NULL if the check is removed */
static void follow_check(Plan *plan, const char *id, const Check *after) {
        const Check *before = value_object(plan->value, RECORD_CHECK, id);
        bool is_watched = after && !after->disabled;

        if (value_find(plan->value, RECORD_CERTIFICATE, id) &&
                        !(is_watched && !after->ignore_expiry && !after->invert && before &&
                                        check_has_same_server(before, after)))
                delta_delete(plan->delta, RECORD_CERTIFICATE, id);

        follow_reach(plan, id, before, after);

        follow_job(plan, id, before, after);
}

void plan_follow_checks(Plan *plan) {
        for (unsigned i = 0, n = plan->delta->ops->len; i < n; i++) {
                const DeltaOp *op = g_ptr_array_index(plan->delta->ops, i);

                if (op->kind == RECORD_CHECK)
                        follow_check(plan, op->id, op->record ? op->record->object : NULL);
        }
}

/* ---- beats ---- */

/* A report may have waited for a quorum. Times are compared only if another beat came in
 * between. Otherwise one beat from a clock that is ahead would block all later ones. */
static bool is_new(const Beat *last, const Beat *report, usec_t at) {
        return at > 0 && (report->number == last->number || at > last->at);
}

static void start_run(Beat *beat, const Beat *report) {
        beat->started_at = report->started_at;
        g_free(beat->run);
        beat->run = g_strdup(report->run);
}

static void take_findings(Beat *beat, const Beat *report) {
        g_autoptr(GPtrArray) known = beat_findings(beat);
        g_autoptr(GPtrArray) list = findings_unpack(report->message, report->findings);

        findings_date(list, report->at, known);
        beat_set_finding_list(beat, list);
}

static void take_output(Beat *beat, const Beat *report) {
        object_clear_field(object_field(&beat_type, "findings"), beat);
        g_free(beat->message);
        beat->message = beat_lines(report->message, report->failed, BEAT_MESSAGE_MAX_BYTES);
}

/* Before `beat` becomes the reported one. */
static void take_details(Beat *beat, const Beat *report) {
        if (report->failed && report->lists_findings)
                take_findings(beat, report);
        else
                take_output(beat, report);
        beat->lists_findings = report->lists_findings;
        g_free(beat->node_id);
        beat->node_id = g_strdup(report->node_id);
        beat->over_http = report->over_http;
        beat->known_nodes = report->known_nodes;
        beat->unheard_from = 0;
}

static void end_run(Beat *beat, const Beat *report) {
        usec_t duration = usec_sub(report->at, beat->started_at);
        /* If runs overlap, the success of an earlier one must not hide that the latest one hangs. */
        const bool is_other_run = !report->failed && text_is_set(beat->run) &&
                                  text_is_set(report->ended_run) &&
                                  !g_str_equal(beat->run, report->ended_run);

        take_details(beat, report);
        beat->number++;
        beat->at = report->at;
        beat->delay = report->delay;
        beat->failed = report->failed;
        beat->exit_status = report->failed ? report->exit_status : 0;
        beat->details_number = beat->number; /* former/reasons.c needs both marks */
        beat->exit_number = beat->exit_status != 0 ? beat->number : 0;
        beat->duration = beat->started_at > 0 && duration < RUN_MAX_USEC && !is_other_run ? duration : 0;
        beat->rescheduled_at = 0;
        if (!is_other_run)
                start_run(beat, &(Beat){});
}

/* The next start must not end the outage of a run that hangs. Only a successful beat does. */
static void keep_overrun(const Plan *plan, const Check *check, const Beat *last, Beat *beat) {
        const CheckStatus *status = value_object(plan->value, RECORD_STATUS, check->id);

        if (check->max_runtime == 0 || !status || status->state != CHECK_DOWN || !last || last->failed ||
                        last->started_at == 0 || beat->number != last->number ||
                        usec_sub(beat->started_at, last->started_at) <= check->max_runtime)
                return;
        beat->failed = true;
        g_free(beat->message);
        beat->message = reason_to_phrase(
                        &(Reason){ .kind = REASON_JOB_TOO_LONG, .limit = check->max_runtime });
}

static bool is_down_for_failure(const CheckStatus *status) {
        g_autoptr(GPtrArray) reasons = stored_reasons_get(&check_status_type, status);

        FOREACH (const Reason, reason, reasons)
                if (reason->kind == REASON_JOB_FAILED)
                        return true;
        return false;
}

static char *replaced_failure(const Beat *last, const Beat *report) {
        if (last->failed)
                return beat_failure_text(last);
        return beat_message(report->replaced_message, /* failed= */ true, BEAT_REASON_MAX_BYTES);
}

/* A success must not hide a failure. The nodes need some seconds to confirm one. And if the job's host was
 * cut off, its failure comes when DOWN has only said that a beat is missing. */
static void keep_failure(const Plan *plan, const Beat *last, const Beat *report, Beat *beat) {
        const CheckStatus *status = value_object(plan->value, RECORD_STATUS, beat->check_id);

        if (!last || beat->number == last->number || beat->failed ||
                        (!last->failed && report->replaced_at == 0))
                return;
        if (!status || status->state != CHECK_DOWN) {
                beat->replaced_at = plan->change->asked_at;
                g_free(beat->replaced_message);
                beat->replaced_message = replaced_failure(last, report);
        } else if (value_level(plan->value) >= LEVEL_2_1 && !beat_is_from_server(beat) &&
                        !is_down_for_failure(status)) {
                beat->untold_at = MAX(plan->change->asked_at, status->since);
                g_free(beat->untold_failure);
                beat->untold_failure = replaced_failure(last, report);
        }
}

/* That is a new fact, so it waits for Incident.worse. Time in a window does not count. */
static void keep_gone_findings(const Plan *plan, const Beat *last, Beat *beat) {
        const Incident *incident = value_incident(plan->value, beat->check_id);
        const Account *account = incident && incident->worse ? incident->account : NULL;

        if (last && account && account->kind != TIME_MAINTENANCE)
                findings_remember_gone(beat, last, account->planned > 0 ? account->since : 0);
        else
                findings_forget_gone(beat);
}

/* A report may contain a start and a beat, in either order. */
static void apply_report(Beat *beat, const Beat *report) {
        bool starts = is_new(beat, report, report->started_at);

        if (report->at == beat->at && beat->number > 0)
                return; /* a repeat */
        if (report->states_start_delay)
                beat->start_delay = MIN(report->start_delay, BEAT_START_DELAY_MAX_USEC);
        if (starts && report->started_at <= report->at)
                start_run(beat, report);
        if (is_new(beat, report, report->at))
                end_run(beat, report);
        if (starts && report->started_at > report->at)
                start_run(beat, report);
}

bool plan_beat(Plan *plan) {
        _cleanup_(beat_freep) Beat *report = NULL, *beat = NULL;
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;
        const Check *check;
        const Beat *last;

        if (codec_decode(&beat_type, body, strlen(body), (void **) &report, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        check = value_object(plan->value, RECORD_CHECK, report->check_id);
        if (!check)
                return plan_refuse(plan, CHANGE_NOT_FOUND, "The check was removed.");
        if (check->type != CHECK_BEAT)
                return plan_refuse_with_hint(plan, CHANGE_INVALID, " Add one with \"quctl check add beat\".",
                                "The check \"%s\" is of type %s and takes no beats.", check->name,
                                check_type_name(check));
        if (check->disabled) /* the job must not fail because of that */
                return true;

        last = value_object(plan->value, RECORD_BEAT, check->id);
        beat = beat_copy(last ?: &(Beat){ .check_id = check->id, .at = plan->change->asked_at });
        apply_report(beat, report);
        keep_failure(plan, last, report, beat);
        keep_gone_findings(plan, last, beat);
        keep_overrun(plan, check, last, beat);
        if (!beat_equal(beat, last))
                delta_put_object(plan->delta, RECORD_BEAT, TAKE_PTR(beat));
        return true;
}
