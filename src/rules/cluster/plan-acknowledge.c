/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans the beginning and the end of acknowledgements. */

#include <string.h>

#include "base/limits.h"
#include "base/span.h"
#include "base/text.h"
#include "cluster/check-findings.h"
#include "cluster/customers.h"
#include "cluster/plan.h"
#include "model/beat.h"
#include "model/finding-memory.h"
#include "model/finding-returns.h"
#include "model/tags.h"
#include "wire/codec.h"

static bool applies_to(const Value *value, const Acknowledgement *request, const Incident *incident) {
        if (!incident)
                return false;
        if (request->until == 0)
                return incident->ack_until > 0;
        return incident->phase == INCIDENT_OPEN || incident_is_known_to_provider(value, incident);
}

/* Returns false if the marks are full, so that a later finding has displaced an earlier one. */
static bool mark_covered(Worse *worse, const GPtrArray *findings) {
        FOREACH (const ListedFinding, finding, findings)
                finding_marks_add(&worse->marks, finding->text, FINDING_COVERED);
        FOREACH (const ListedFinding, finding, findings)
                if (!finding_has_mark(
                                    worse->marks, finding_key(worse->marks, finding->text), FINDING_COVERED))
                        return false;
        return true;
}

/* What a lasting acknowledgement covers stays covered. Otherwise two findings that take turns could never
 * both be acknowledged. But if there is no room for all, the present findings come first. */
static void cover_findings(const Value *value, Incident *incident, usec_t until) {
        g_autoptr(GPtrArray) findings = check_findings(value, incident->transition->check->id);
        Worse *worse = incident->worse;

        if (!incident_knows_cover(incident) || !mark_covered(worse, findings)) {
                finding_marks_clear(&worse->marks, FINDING_COVERED);
                (void) mark_covered(worse, findings);
        }
        worse->ack_until = until;
        worse->uncovered = 0;
}

/* If such a finding returns, its time from before the acknowledgement must not wake the last level at
 * once. */
static void forget_gone_findings(Plan *plan, const char *check_id) {
        const Beat *last = value_object(plan->value, RECORD_BEAT, check_id);
        Beat *beat;

        if (!last || !text_is_set(last->gone_at))
                return;
        beat = beat_copy(last);
        findings_forget_gone(beat);
        delta_put_object(plan->delta, RECORD_BEAT, beat);
}

/* A token repeats its calls. That moves the end, but is no news. */
static bool is_repeat(const Plan *plan, const Incident *incident, const char *by, const char *reason) {
        return plan->token && incident_acknowledged_until(incident) > plan->change->asked_at &&
               incident->ack_until != incident->old_ack && g_strcmp0(incident->ack_by, by) == 0 &&
               g_strcmp0(incident->ack_reason ?: "", reason) == 0;
}

static void acknowledge(Plan *plan, Incident *incident, const Acknowledgement *request) {
        char *by = text_clean(request->by ?: "", NAME_MAX_BYTES);
        char *reason = text_clean(request->reason ?: "", DETAIL_MAX_BYTES);
        const bool is_news = !is_repeat(plan, incident, by, reason);

        if (incident->worse) {
                cover_findings(plan->value, incident, request->until);
                forget_gone_findings(plan, incident->transition->check->id);
        }
        g_free(incident->ack_by);
        g_free(incident->ack_reason);
        g_strfreev(incident->ack_scope);
        incident->ack_by = by;
        incident->ack_reason = reason;
        incident->ack_scope = plan_token_scope(plan);
        incident->ack_until = request->until;
        incident->old_ack = 0;
        if (incident->silence) /* the new one replaces a suspended one */
                incident->silence->ack_until = 0;
        FOREACH (IncidentAlert, sent, incident->alerts)
                if (is_news)
                        sent->ack_begun = sent->knows && !entry_is_of_customer(plan->value, sent);
}

/* Adds the checks that the request names to the set. A token repeats its calls, so it is no error to it if a
 * check has nothing to begin or to end. */
static bool find_named(Plan *plan, const Acknowledgement *request, GHashTable *named) {
        const char *expected = request->until > 0 ? "down" : "acknowledged";

        for (char **p = request->checks; p && *p; p++) {
                const Check *check = value_check(plan->value, *p);

                if (!check)
                        return plan_refuse_missing(plan, &check_type, *p);
                if (!plan->token &&
                                !applies_to(plan->value, request, value_incident(plan->value, check->id)))
                        return plan_refuse(plan, CHANGE_REFUSED,
                                        "The check \"%s\" is not %s. Nothing was changed.", check->name,
                                        expected);
                (void) g_hash_table_add(named, (void *) check);
        }
        return true;
}

static int compare_ids(const void *a, const void *b) {
        return strcmp((*(const Check *const *) a)->id, (*(const Check *const *) b)->id);
}

/* Sorted by ID. */
static GPtrArray *select_checks(const Value *value, const Acknowledgement *request, GHashTable *named) {
        const bool has_tags = request->tags && *request->tags;
        GPtrArray *selected = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);
        GHashTableIter iter;
        void *check;

        for (g_hash_table_iter_init(&iter, named); g_hash_table_iter_next(&iter, &check, NULL);)
                g_ptr_array_add(selected, check);
        for (size_t i = 0; i < n && (request->all || has_tags); i++) {
                Check *other = records[i]->object;

                if ((request->all || tags_select(request->tags, other->tags)) &&
                                !g_hash_table_contains(named, other))
                        g_ptr_array_add(selected, other);
        }
        g_ptr_array_sort(selected, compare_ids);
        return selected;
}

/* Also if a silence or a new finding suspends it, so that clients do not show it. */
static usec_t acknowledgement_end(const Incident *incident) {
        const Silence *silence = incident_lasting_silence(incident);

        return MAX(incident->ack_until, silence ? silence->ack_until : 0);
}

/* "this shortens the acknowledgement of web1, which had 30 days left (ticket 12)" */
static void warn_of_earlier_end(Plan *plan, const Acknowledgement *request, const GPtrArray *checks) {
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        g_autoptr(GString) rest = g_string_new(NULL);
        const Incident *longest = NULL;
        g_autofree char *left = NULL;

        FOREACH (const Check, check, checks) {
                const Incident *old = value_incident(plan->value, check->id);

                if (!applies_to(plan->value, request, old) || acknowledgement_end(old) <= request->until)
                        continue;
                g_ptr_array_add(names, check->name);
                if (!longest || acknowledgement_end(old) > acknowledgement_end(longest))
                        longest = old;
        }
        if (!longest)
                return;

        left = span_text(usec_sub(acknowledgement_end(longest), plan->change->asked_at));
        g_string_printf(rest, ", which had %s%s left", names->len > 1 ? "up to " : "", left);
        if (text_is_set(longest->ack_reason))
                g_string_append_printf(rest, " (%s)", longest->ack_reason);
        plan_warn(plan, "this shortens the acknowledgement of ", names, rest->str);
}

bool plan_acknowledge(Plan *plan) {
        _cleanup_(acknowledgement_freep) Acknowledgement *request = NULL;
        g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;
        g_autoptr(GPtrArray) checks = NULL;

        if (codec_decode(&acknowledgement_type, body, strlen(body), (void **) &request, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        if (!find_named(plan, request, named))
                return false;

        checks = select_checks(plan->value, request, named);
        if (request->until > 0)
                warn_of_earlier_end(plan, request, checks);
        FOREACH (const Check, check, checks) {
                Incident *incident;

                if (!applies_to(plan->value, request, value_incident(plan->value, check->id)))
                        continue;
                incident = incident_copy(value_incident(plan->value, check->id));
                if (request->until > 0)
                        acknowledge(plan, incident, request);
                else
                        incident_end_acknowledgement(incident);
                plan_affects(plan, check->name);
                delta_put_object(plan->delta, RECORD_INCIDENT, incident);
        }
        return true;
}
