/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans a note. Earlier notes are only in the history files, so the master cannot compare an edit with
 * them. The requesting client sends the whole note. */

#include <string.h>

#include "base/text.h"
#include "cluster/dependencies.h"
#include "cluster/page-checks.h"
#include "cluster/plan.h"
#include "cluster/public-checks.h"
#include "config/validate.h"
#include "model/level.h"
#include "wire/codec.h"

static bool is_acceptable(Plan *plan, const StatusNote *note) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *text = g_strdup(note->text ?: "");

        if (validate_texts(&status_note_type, note, &diagnostic) < 0)
                return plan_refuse_diagnostic(plan, diagnostic);
        if (!*text && text_is_set(note->id))
                return true; /* a withdrawal */
        if (text_is_set(note->impact) && note_impact_from_string(note->impact) < 0)
                return plan_refuse_field(plan, "impact", "use none, minor or major");
        if (!*g_strstrip(text))
                return plan_refuse(plan, CHANGE_INVALID, "The note is empty. Enter a text.");
        if (note->all == (note->checks && *note->checks))
                return plan_refuse(plan, CHANGE_INVALID, "Either name checks, or select all pages.");
        return true;
}

/* A note that continues a thread, or is edited, may name a check that was removed since. */
static bool resolve_checks(Plan *plan, StatusNote *note) {
        for (char **name = note->checks; name && *name; name++) {
                const Check *check = dependencies_find(plan->value, *name);

                if (check) {
                        g_free(*name);
                        *name = g_strdup(check->id);
                } else if (!text_is_set(note->id) && !text_is_set(note->thread))
                        return plan_refuse_missing(plan, &check_type, *name);
        }
        return true;
}

static bool is_shown_on(const Plan *plan, const StatusNote *note, const Page *page) {
        return note->all || page_shows_any(plan->value, page, note->checks);
}

/* A relapse would wait behind a dependency that is still acknowledged. */
static void add_with_dependencies(const Value *value, const char *id, GHashTable *ids) {
        const Check *check = value_object(value, RECORD_CHECK, id);
        g_autoptr(GPtrArray) dependencies = NULL;

        if (!check)
                return;
        dependencies = dependencies_of(value, check);
        (void) g_hash_table_add(ids, check->id);
        FOREACH (const Check, dependency, dependencies)
                (void) g_hash_table_add(ids, dependency->id);
}

/* A set of IDs, which it borrows from the value. */
static GHashTable *checks_of(const Value *value, const Resolution *resolution) {
        g_autoptr(GPtrArray) second_checks = public_second_checks(value, resolution->checks);
        GHashTable *ids = g_hash_table_new(g_str_hash, g_str_equal);

        for (char **id = resolution->checks; id && *id; id++)
                add_with_dependencies(value, *id, ids);
        FOREACH (const Check, second, second_checks)
                add_with_dependencies(value, second->id, ids);
        if (resolution->all) {
                g_autoptr(GHashTable) services = public_services(value);
                GHashTableIter iter;
                void *id;

                for (g_hash_table_iter_init(&iter, services); g_hash_table_iter_next(&iter, &id, NULL);)
                        add_with_dependencies(value, id, ids);
        }
        return ids;
}

/* A user who tells the customers that it is over no longer looks after these checks. If the shop fails again
 * a minute later, the alerts must get that. A check that is still down stays acknowledged. */
static void end_acknowledgements(Plan *plan, const Resolution *resolution) {
        g_autoptr(GHashTable) ids = checks_of(plan->value, resolution);
        g_autoptr(GPtrArray) kept = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(plan->value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *old = records[i]->object;
                Incident *incident;

                if (old->ack_until == 0 || !g_hash_table_contains(ids, old->transition->check->id))
                        continue;
                if (old->phase == INCIDENT_OPEN)
                        g_ptr_array_add(kept, value_check(plan->value, old->transition->check->id)->name);
                if (old->phase != INCIDENT_UP)
                        continue;
                incident = incident_copy(old);
                incident_end_acknowledgement(incident);
                delta_put_object(plan->delta, RECORD_INCIDENT, incident);
        }
        plan_warn(plan, "", kept,
                        kept->len == 1 ? " is still down and stays acknowledged, so a relapse may notify no "
                                         "one"
                                       : " are still down and stay acknowledged, so a relapse may notify no "
                                         "one");
}

bool plan_note(Plan *plan) {
        g_autoptr(GPtrArray) pages = value_in_order(plan->value, RECORD_PAGE);
        _cleanup_(status_note_freep) StatusNote *note = NULL;
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;

        if (codec_decode_as(&status_note_type, body, strlen(body), CODEC_PEOPLE, (void **) &note, &error) <
                        0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        if (!is_acceptable(plan, note) || !resolve_checks(plan, note))
                return false;

        if (plan->change->resolution)
                end_acknowledgements(plan, plan->change->resolution);
        else if (!text_is_set(note->id) && note->status == NOTE_RESOLVED && !note_is_notice(note))
                end_acknowledgements(plan, &(Resolution){ .checks = note->checks, .all = note->all });

        if (!text_is_set(note->id)) {
                g_free(note->id);
                note->id = plan->next_id(plan->userdata);
                note->keeps_ids = true;
                note->keeps_steps = value_level(plan->value) >= LEVEL_2_1;
        }
        if (!text_is_set(note->thread)) {
                g_free(note->thread);
                note->thread = g_strdup(note->id);
        }
        FOREACH (const Page, page, pages)
                if (is_shown_on(plan, note, page))
                        plan_affects(plan, page->name);
        plan->answer->object_id = g_strdup(note->id);
        delta_put_object(plan->delta, RECORD_NOTE, TAKE_PTR(note));
        return true;
}
