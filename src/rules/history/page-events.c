/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/page-events.h"

#include <assert.h>

#include "base/text.h"
#include "cluster/changed-checks.h"
#include "cluster/page-checks.h"
#include "cluster/periods.h"
#include "model/level.h"

/* A period that is ended "now" gets the time of the request, while an entry has whole seconds. */
#define ENDS_NOW_USEC (5 * USEC_PER_SEC)

/* ---- looks ---- */

static bool has_changed_a_service(const Page *page, const Value *before, const Value *after) {
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_CHECK);
        while (record_walk_next(&walk))
                if (page_checks_may_differ(page, walk.old ? walk.old->object : NULL,
                                    walk.new ? walk.new->object : NULL))
                        return true;
        return false;
}

static PageLook *look_in(const Value *value, const Page *page) {
        g_autoptr(GArray) shown = page_checks(value, page, /* ret_omitted= */ NULL);

        return page_look_of(page, shown);
}

/* page: NULL if it is removed. A restore can bring it back with another look. */
static void add_look(Entries *entries, const Value *before, const Page *old, const Value *after,
                const Page *page) {
        _cleanup_(page_look_freep) PageLook *was = look_in(before, old),
                                            *is = page ? look_in(after, page) : NULL;

        if (page_look_equal(was, is))
                return;
        FOREACH (LookService, service, was->services)
                service->is_down = value_is_down(before, service->check);
        entries_add(entries, &(HistoryEvent){ .kind = HISTORY_PAGE, .look = was });
}

/* Finding the checks of a page takes a pass over all checks. */
static void add_looks(Entries *entries, const Value *before, const Value *after) {
        g_autoptr(GPtrArray) pages = value_in_order(before, RECORD_PAGE);

        FOREACH (const Page, old, pages) {
                const Page *page = value_object(after, RECORD_PAGE, old->id);

                if (!page_equal(old, page) || has_changed_a_service(old, before, after))
                        add_look(entries, before, old, after, page);
        }
}

/* ---- announced work ---- */

/* The periods of a new schedule come with a later commit. */
static bool is_scheduled(const Maintenance *window, usec_t start) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        return text_is_set(window->schedule) &&
               calendar_new(window->schedule, &calendar, /* reterr_message= */ NULL) >= 0 &&
               maintenance_at(window, calendar, start).start == start;
}

/* The period in which the announced work goes on, perhaps at another time. NULL: it is off. */
static const Period *continuation_of(const Value *after, const Period *announced, usec_t now) {
        const Maintenance *window = value_object(after, RECORD_WINDOW, announced->window_id);
        g_autoptr(GPtrArray) periods = periods_of(after, announced->window_id);

        if (!window || window->ended >= announced->start)
                return NULL;
        FOREACH (const Period, period, periods) {
                const bool is_cut_short = period->end < announced->end && period->end <= now + ENDS_NOW_USEC;

                if (period_first_start(period) == period_first_start(announced) && !is_cut_short)
                        return period;
        }
        return announced->start > now && is_scheduled(window, announced->start) ? announced : NULL;
}

/* The IDs of the page's checks that the period may affect, borrowed from the value. */
static GPtrArray *affected_on(const Value *value, const Page *page, const Period *period) {
        g_autoptr(GArray) shown = page_checks(value, page, /* ret_omitted= */ NULL);
        GPtrArray *ids = g_ptr_array_new();

        for (unsigned i = 0; i < shown->len; i++) {
                const Check *check = g_array_index(shown, PageCheck, i).check;

                if (period_may_affect(value, period, check))
                        g_ptr_array_add(ids, check->id);
        }
        return ids;
}

static bool goes_on_for(const Value *after, const Page *page, const Period *continuation) {
        g_autoptr(GPtrArray) affected = continuation ? affected_on(after, page, continuation) : NULL;

        return list_length(affected) > 0;
}

/* For the readers of one page, the work is also off if the window now covers other checks. */
static void add_called_off(Entries *entries, const Value *before, const Value *after,
                const Period *announced, const char *text) {
        const Period *continuation = continuation_of(after, announced, entries->at * USEC_PER_SEC);
        g_autoptr(GPtrArray) pages = value_in_order(before, RECORD_PAGE);
        g_autoptr(GPtrArray) page_ids = g_ptr_array_new(), check_ids = g_ptr_array_new();

        if (period_equal(continuation, announced))
                return;
        FOREACH (const Page, page, pages) {
                g_autoptr(GPtrArray) affected = affected_on(before, page, announced);

                if (affected->len == 0 || goes_on_for(after, page, continuation))
                        continue;
                g_ptr_array_add(page_ids, page->id);
                g_ptr_array_extend(check_ids, affected, /* func= */ NULL, /* user_data= */ NULL);
        }
        if (page_ids->len == 0)
                return;

        ids_sort(check_ids);
        g_ptr_array_add(check_ids, NULL);
        g_ptr_array_add(page_ids, NULL);
        entries_add(entries, &(HistoryEvent){ .kind = HISTORY_CALLED_OFF,
                                             .period = announced->id,
                                             .name = announced->window_id,
                                             .pages = (char **) page_ids->pdata,
                                             .checks = (char **) check_ids->pdata,
                                             .detail = (char *) text,
                                             .since = announced->start / USEC_PER_SEC,
                                             .until = announced->end / USEC_PER_SEC,
                                             .announced = announced->announced,
                                             .first_start = period_first_start(announced) });
}

/* A user who only deletes the text takes the announcement back, but not the work. */
static void add_announcements(Entries *entries, const Value *before, const Value *after) {
        g_autoptr(GPtrArray) windows = value_in_order(before, RECORD_WINDOW);

        FOREACH (const Maintenance, old, windows) {
                const Maintenance *window = value_object(after, RECORD_WINDOW, old->id);
                const Period *announced = period_announced(before, old, entries->at * USEC_PER_SEC);

                if (announced && (!window || text_is_set(window->announce)))
                        add_called_off(entries, before, after, announced, old->announce);
        }
}

void page_events_add(Entries *entries, const Value *before, const Value *after) {
        assert(entries);
        assert(before);
        assert(after);

        if (value_level(before) == LEVEL_UNRECORDED && value_level(after) > LEVEL_UNRECORDED)
                entries_add(entries, &(HistoryEvent){ .kind = HISTORY_UPGRADE });
        if (value_differs(before, after, RECORD_BIT(RECORD_PAGE) | RECORD_BIT(RECORD_CHECK)))
                add_looks(entries, before, after);
        if (value_differs(before, after, RECORD_BIT(RECORD_WINDOW) | RECORD_BIT(RECORD_PERIOD)))
                add_announcements(entries, before, after);
}
