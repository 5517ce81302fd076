/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Refuses a change that could make the configuration or the cluster state too large. A whole configuration
 * is judged by the node that submits it, because only that node knows whether it is a backup. */

#include <string.h>

#include "base/limits.h"
#include "cluster/plan.h"
#include "cluster/warning-scope.h"
#include "config/document-size.h"
#include "config/outage-size.h"
#include "config/warnings.h"

constexpr size_t TOKENS_MAX_BYTES = DOCUMENT_MAX_BYTES - DOCUMENT_RESERVED_BYTES;

bool plan_survives_outage(Plan *plan) {
        _cleanup_(value_unrefp) Value *next = value_apply(plan->value, plan->delta);
        g_autoptr(GPtrArray) checks = NULL, alerts = NULL, old_checks = NULL, old_alerts = NULL;
        g_autofree char *text = NULL;

        if (value_most_pairs(next) <= PAIRS_ADVISED_MAX)
                return true;

        checks = value_in_order(next, RECORD_CHECK);
        alerts = value_in_order(next, RECORD_ALERT);
        old_checks = value_in_order(plan->value, RECORD_CHECK);
        old_alerts = value_in_order(plan->value, RECORD_ALERT);
        return outage_size_validate(&(Document){ .checks = checks, .alerts = alerts },
                               &(Document){ .checks = old_checks, .alerts = old_alerts }, &text) >= 0 ||
               plan_refuse(plan, CHANGE_INVALID, "%s", text);
}

static size_t text_size_of(const Value *value) {
        size_t size = value_find(value, RECORD_META, "")->text_size;

        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                size += value_text_size(value, record_kind_of(document_lists[i].type));
        return size;
}

static bool may_grow(const Change *change) {
        return (change->kind == CHANGE_ADD || change->kind == CHANGE_EDIT ||
                               change->kind == CHANGE_EDIT_CHECKS || change->kind == CHANGE_ADD_PAGE ||
                               change->kind == CHANGE_EDIT_PAGE || change->kind == CHANGE_PUT) &&
               g_strcmp0(change->object_kind, peer_type.name) != 0;
}

bool plan_stays_readable(Plan *plan) {
        _cleanup_(value_unrefp) Value *next = NULL;
        g_autofree char *text = NULL;

        if (!may_grow(plan->change))
                return true;
        next = value_apply(plan->value, plan->delta);
        if (plan->token && text_size_of(next) > MAX(text_size_of(plan->value), TOKENS_MAX_BYTES))
                return plan_refuse(plan, CHANGE_REFUSED,
                                "The configuration is nearly full, and keeps the rest of its room for "
                                "people.");
        return document_size_judge(text_size_of(next), text_size_of(plan->value), &text) >= 0 ||
               plan_refuse(plan, CHANGE_INVALID, "%s", text);
}

bool plan_puts_page(const Plan *plan) {
        FOREACH (const DeltaOp, op, plan->delta->ops)
                if (op->kind == RECORD_PAGE && op->record)
                        return true;
        return false;
}

static size_t assets_size_of(const Value *value) {
        size_t n, size = 0;
        Record *const *records = value_slice(value, RECORD_PAGE, &n);

        for (size_t i = 0; i < n; i++) {
                const Page *page = records[i]->object;

                size += strlen(page->logo ?: "") + strlen(page->css ?: "") + strlen(page->words ?: "");
        }
        return size;
}

/* Each answer of ListPages() has them all. 256 pages with the largest ones would make that 21 MiB. */
bool plan_has_room_for_assets(Plan *plan) {
        _cleanup_(value_unrefp) Value *next = NULL;
        size_t size;

        if (!plan_puts_page(plan))
                return true;

        next = value_apply(plan->value, plan->delta);
        size = assets_size_of(next);
        return size <= (size_t) PAGES_ASSETS_MAX_BYTES ||
               plan_refuse(plan, CHANGE_INVALID,
                               "The logos, style sheets and phrases of all pages would take %zu bytes, but "
                               "at most %d are allowed. Use smaller logos, or remove some.",
                               size, PAGES_ASSETS_MAX_BYTES);
}
