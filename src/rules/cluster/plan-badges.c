/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The address of a badge follows from its label, and other sites embed it. If a change would take an address
 * from its service or give it to another one, the page keeps it in Page.badges. */

#include "base/limits.h"
#include "cluster/page-checks.h"
#include "cluster/plan.h"

static bool shows(const GArray *shown, const char *check_id) {
        for (unsigned i = 0; i < shown->len; i++)
                if (g_strcmp0(g_array_index(shown, PageCheck, i).check->id, check_id) == 0)
                        return true;
        return false;
}

/* The oldest address gives way, but first those of checks that the page does not show. */
static void make_room(Page *page, const GArray *shown) {
        unsigned i = 0;

        while (i < page->badges->len && shows(shown, ((const PageBadge *) page->badges->pdata[i])->check))
                i++;
        (void) page_badge_free(g_ptr_array_steal_index(page->badges, i < page->badges->len ? i : 0));
}

static void keep(Page *page, const GArray *shown, const PageBadge *badge) {
        page->badges = page->badges ?: object_list_new(&page_badge_type);
        if (page->badges->len == PAGE_BADGES_MAX)
                make_room(page, shown);
        g_ptr_array_add(page->badges, page_badge_copy(badge));
}

/* A new check takes the address of one that leaves, as when a check is replaced. An address that was kept
 * before is missing only if the user has deleted it. */
static void keep_badges(Plan *plan, const Value *after, const Page *old, const Page *page) {
        g_autoptr(GArray) shown_before = page_checks(plan->value, old, /* ret_omitted= */ NULL),
                          shown = page_checks(after, page, /* ret_omitted= */ NULL);
        g_autoptr(GPtrArray) before = page_badges(old, shown_before), badges = page_badges(page, shown);
        _cleanup_(page_freep) Page *kept = NULL;

        FOREACH (const PageBadge, badge, before) {
                const char *owner = page_badge_owner(badges, badge->name);

                if (g_strcmp0(owner, badge->check) == 0 || page_badge_owner(old->badges, badge->name) ||
                                page_badge_owner(page->badges, badge->name))
                        continue;
                if (!shows(shown, badge->check) && !(owner && shows(shown_before, owner)))
                        continue;
                kept = kept ?: page_copy(page);
                keep(kept, shown, badge);
        }
        if (!kept)
                return;
        kept->revision = plan->meta->version;
        delta_put_object(plan->delta, RECORD_PAGE, TAKE_PTR(kept));
}

static bool may_move_badges(const Plan *plan, const Page *page, const DeltaOp *op) {
        const Check *old, *check;

        if (op->kind != RECORD_CHECK)
                return op->kind == RECORD_PAGE && g_str_equal(op->id, page->id);
        old = value_object(plan->value, RECORD_CHECK, op->id);
        check = op->record ? op->record->object : NULL;
        return page_checks_may_differ(page, old, check);
}

static bool is_affected(const Plan *plan, const Page *page, unsigned n_ops) {
        for (unsigned i = 0; i < n_ops; i++)
                if (may_move_badges(plan, page, plan->delta->ops->pdata[i]))
                        return true;
        return false;
}

void plan_keep_badges(Plan *plan) {
        _cleanup_(value_unrefp) Value *after = NULL;
        const unsigned n_ops = plan->delta->ops->len; /* without the pages that this function adds */
        size_t n;
        Record *const *pages = value_slice(plan->value, RECORD_PAGE, &n);

        for (size_t i = 0; i < n; i++) {
                const Page *page;

                if (!is_affected(plan, pages[i]->object, n_ops))
                        continue;
                after = after ?: value_apply(plan->value, plan->delta);
                page = value_object(after, RECORD_PAGE, pages[i]->id);
                if (page)
                        keep_badges(plan, after, pages[i]->object, page);
        }
}
