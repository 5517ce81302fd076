/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/planned-work.h"

#include <assert.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/page-checks.h"
#include "cluster/periods.h"
#include "page/view.h"

#define COMPLETED_SHOWN_USEC USEC_PER_DAY /* unless the planned end comes first */

typedef struct Announcement {
        PageMaintenance *work;
        Period *period;      /* NULL: the work was called off */
        usec_t previous_end; /* of a recurring window: the page has not shown it before then */
        uint64_t number;     /* of the entry with its last step; 0: unknown */
        char **checks;       /* IDs, if it was called off: those that it then affected */
} Announcement;

static void announcement_free(void *p) {
        Announcement *announcement = p;

        (void) page_maintenance_free(announcement->work);
        (void) period_free(announcement->period);
        g_strfreev(announcement->checks);
        g_free(announcement);
}

static void name_work(
                const PageData *data, PageMaintenance *work, const char *window_id, usec_t first_start) {
        g_free(work->id);
        work->id = public_id("%s %s %" G_GUINT64_FORMAT, data->id, window_id, first_start);
}

/* ---- from the cluster state ---- */

/* A page announces only the next occurrence of a recurring window, so that appears when the previous one
 * ends. 0: there is none. */
static usec_t previous_end(const Maintenance *window, usec_t start) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        Occurrence previous;

        if (!text_is_set(window->schedule) ||
                        calendar_new(window->schedule, &calendar, /* reterr_message= */ NULL) < 0)
                return 0;
        previous = maintenance_before(window, calendar, start);
        return window->ended >= previous.start ? MIN(window->ended, previous.end) : previous.end;
}

/* A stored period may lack its text and its date. So the text comes from the window, and a missing date is
 * replaced by one that never changes. NULL: the work affects no service of the page. */
static Announcement *announcement_of(const PageData *data, const Value *value, const GArray *shown,
                const Maintenance *window, const Period *period) {
        const History *history = value_history(value);
        const usec_t fixed_date = history ? history->since * USEC_PER_SEC : period->start;
        g_autoptr(GStrvBuilder) services = g_strv_builder_new();
        _cleanup_(page_maintenance_freep) PageMaintenance *work = page_maintenance_copy(&(PageMaintenance){
                        .text = window->announce,
                        .announced = period->announced ?: fixed_date,
                        .changed = period->changed,
                        .from = period->start,
                        .until = period->end,
        });
        Announcement *announcement;

        for (unsigned i = 0; i < shown->len; i++)
                if (period_may_affect(value, period, g_array_index(shown, PageCheck, i).check))
                        g_strv_builder_add(services, ((PageService *) data->services->pdata[i])->id);
        work->services = g_strv_builder_end(services);
        if (!*work->services)
                return NULL;

        name_work(data, work, period->window_id, period_first_start(period));
        announcement = g_new(Announcement, 1);
        *announcement = (Announcement){ .work = TAKE_PTR(work),
                .period = period_copy(period),
                .previous_end = previous_end(window, period->start) };
        return announcement;
}

GPtrArray *planned_work_new(const PageBuilder *builder, const PagePresent *present, const GArray *shown) {
        GPtrArray *announcements = g_ptr_array_new_with_free_func(announcement_free);
        g_autoptr(GPtrArray) windows = NULL;

        assert(builder);
        assert(present);
        assert(shown);

        windows = value_in_order(present->value, RECORD_WINDOW);
        FOREACH (const Maintenance, window, windows) {
                const Period *period = period_announced(present->value, window, present->now);
                Announcement *announcement = period ? announcement_of(builder->data, present->value, shown,
                                                                      window, period)
                                                    : NULL;

                if (announcement)
                        g_ptr_array_add(announcements, announcement);
        }
        return announcements;
}

/* ---- from the history ---- */

/* Goes back from before the entry `number` until the announcement began. If the window has moved, that was
 * in the period of its first start. That period has an earlier first start if a backup had brought it
 * here. */
static void recall(const PageData *data, PageMaintenance *work, const Period *period, const GArray *events,
                uint64_t number) {
        g_autofree char *first_id = period_id_of(period->window_id, period_first_start(period));
        const char *id = period->id; /* NULL: it was not announced before */

        for (unsigned i = events->len; i > 0; i--) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i - 1);
                const HistoryEvent *event = dated->event;
                const bool is_first = g_strcmp0(event->period, first_id) == 0;

                if (dated->number >= number)
                        continue;
                if (g_strcmp0(event->period, id) == 0 || (is_first && event->announced == work->announced)) {
                        id = event->announced > 0 ? event->period : NULL;
                        work->announced = event->announced ?: work->announced;
                        work->changed = MAX(work->changed, event->changed);
                }
                if (is_first && event->first_start > 0) {
                        name_work(data, work, period->window_id, event->first_start);
                        g_free(first_id);
                        first_id = period_id_of(period->window_id, event->first_start);
                }
        }
}

static bool is_still_news(const PageMaintenance *work, usec_t now) {
        if (page_maintenance_is_cancelled(work))
                return now < work->from;
        return now < MIN(work->until, usec_add(work->changed, COMPLETED_SHOWN_USEC));
}

static const Announcement *find_announcement(const PageBuilder *builder, const char *id) {
        FOREACH (const Announcement, announcement, builder->announcements)
                if (g_str_equal(announcement->work->id, id))
                        return announcement;
        return NULL;
}

/* The work keeps the ID of its announcement, so readers get it as a reply. */
static void add_called_off(const PageBuilder *builder, const ClusterPast *past, const DatedEvent *dated) {
        const HistoryEvent *event = dated->event;
        const Period period = {
                .id = event->period, .window_id = event->name, .first_start = event->first_start
        };
        const usec_t at = (usec_t) dated->at * USEC_PER_SEC;
        g_autoptr(GStrvBuilder) services = g_strv_builder_new();
        _cleanup_(page_maintenance_freep) PageMaintenance *work = page_maintenance_copy(&(PageMaintenance){
                        .text = event->detail,
                        .announced = event->announced ?: at,
                        .changed = at,
                        .from = event->since * USEC_PER_SEC,
                        .until = event->until * USEC_PER_SEC,
        });
        Announcement *announcement;

        if (!strv_has(event->pages, builder->look->page) || !is_still_news(work, builder->data->at))
                return;
        FOREACH (const Source, source, builder->sources)
                if (strv_has(event->checks, source->check_id))
                        g_strv_builder_add(services, source->service->id);
        work->services = g_strv_builder_end(services);
        name_work(builder->data, work, period.window_id, period.first_start);
        recall(builder->data, work, &period, past->events, dated->number);
        work->changed = at;
        if (!*work->services || find_announcement(builder, work->id))
                return;

        announcement = g_new(Announcement, 1);
        *announcement = (Announcement){
                .work = TAKE_PTR(work), .number = dated->number, .checks = g_strdupv(event->checks)
        };
        g_ptr_array_add(builder->announcements, announcement);
}

static int64_t last_step_at(const PageMaintenance *work) {
        return (int64_t) (MAX(work->announced, work->changed) / USEC_PER_SEC);
}

static uint64_t number_of_last_step(const Announcement *announcement, const GArray *events) {
        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);

                if (dated->at == last_step_at(announcement->work) &&
                                g_strcmp0(dated->event->period, announcement->period->id) == 0)
                        return dated->number;
        }
        return 0;
}

void planned_work_recall(const PageBuilder *builder, const ClusterPast *past, const GArray *events) {
        assert(builder);
        assert(past);
        assert(events);

        FOREACH (Announcement, announcement, builder->announcements)
                if (announcement->period) {
                        recall(builder->data, announcement->work, announcement->period, past->events,
                                        UINT64_MAX);
                        announcement->number = number_of_last_step(announcement, past->events);
                }
        /* Newest first, and only as many as two full lists of windows have. */
        for (unsigned i = events->len; i > 0 && builder->announcements->len < 2 * WINDOWS_MAX; i--)
                if (g_array_index(events, DatedEvent, i - 1).event->kind == HISTORY_CALLED_OFF)
                        add_called_off(builder, past, &g_array_index(events, DatedEvent, i - 1));
}

/* ---- what is published ---- */

static int compare_starts(const void *a, const void *b) {
        const usec_t x = (*(PageMaintenance *const *) a)->from, y = (*(PageMaintenance *const *) b)->from;

        return (x > y) - (x < y);
}

/* A text that dropped its year on 1 January would be delivered again. Before HISTORY_UPGRADE, nodes did
 * drop it, so the text stays as it was at that event. */
static usec_t worded_at(const PageBuilder *builder, const PageMaintenance *work) {
        if (builder->is_before_upgrade)
                return 0;
        return MAX(MAX(work->announced, work->changed), (usec_t) builder->upgrade.at * USEC_PER_SEC);
}

void planned_work_publish(const PageBuilder *builder) {
        PageData *data;

        assert(builder);

        data = builder->data;
        data->maintenance = object_list_new(&page_maintenance_type);
        data->called_off = object_list_new(&page_maintenance_type);
        FOREACH (const Announcement, announcement, builder->announcements) {
                PageMaintenance *work = page_maintenance_copy(announcement->work);

                work->announced = MAX(work->announced, announcement->previous_end);
                work->worded = worded_at(builder, work);
                g_ptr_array_add(announcement->period ? data->maintenance : data->called_off, work);
        }
        g_ptr_array_sort(data->maintenance, compare_starts);
        g_ptr_array_sort(data->called_off, compare_starts);
}

/* ---- entries of the feed ---- */

/* Of PageLook, borrowed, oldest first: how the page has looked since the last step of the work, and no
 * longer does. */
static GPtrArray *looks_since_last_step(
                const PageBuilder *builder, const PageMaintenance *work, const GArray *events) {
        const uint64_t number = find_announcement(builder, work->id)->number;
        const int64_t at = last_step_at(work);
        GPtrArray *looks = g_ptr_array_new();

        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);
                const bool is_later = dated->at > at || (dated->at == at && dated->number > number);

                if (is_later && dated->event->look &&
                                g_strcmp0(dated->event->look->page, builder->look->page) == 0)
                        g_ptr_array_add(looks, dated->event->look);
        }
        return looks;
}

/* A label is no rename, because users set one to hide a name. */
static const char *name_before_renames(const LookService *today, const GPtrArray *looks) {
        const LookService *first = today;

        for (unsigned i = looks->len; i-- > 0 && !today->is_labelled;) {
                const LookService *was = page_look_find(looks->pdata[i], today->check);

                if (!was || was->is_labelled)
                        break;
                first = was;
        }
        return first->label;
}

static void keep_names(const PageBuilder *builder, const GPtrArray *looks, PageMaintenance *work) {
        g_clear_pointer(&work->former_labels, g_ptr_array_unref);
        work->former_labels = object_list_new(&page_former_label_type);
        FOREACH (const Source, source, builder->sources) {
                const LookService *today;
                const char *name;

                if (!strv_has(work->services, source->service->id))
                        continue;
                today = page_look_find(builder->look, source->check_id);
                name = name_before_renames(today, looks);
                if (g_strcmp0(name, today->label) != 0)
                        g_ptr_array_add(work->former_labels,
                                        page_former_label_copy(&(PageFormerLabel){
                                                        source->service->id, (char *) name }));
        }
}

/* How an entry about these checks names its services, on a page with this look. */
static char *names_under(
                const PageData *today, const PageLook *look, char **checks, GPtrArray *former_labels) {
        _cleanup_(page_data_freep) PageData *data = page_data_new();
        g_autoptr(GStrvBuilder) affected = g_strv_builder_new();
        g_auto(GStrv) services = NULL;
        char *names;
        View view;

        data->services = object_list_new(&page_service_type);
        FOREACH (const LookService, service, look->services) {
                g_autofree char *id = public_service_id(today, service->check);

                g_ptr_array_add(data->services, page_service_copy(&(PageService){ .id = id,
                                                                .label = service->label,
                                                                .group = service->group }));
                if (strv_has(checks, service->check))
                        g_strv_builder_add(affected, id);
        }
        services = g_strv_builder_end(affected);

        view_init(&view, data);
        view.former_labels = former_labels;
        names = g_strdup(view_maintained(&view, &(PageMaintenance){ .services = services }));
        view_done(&view);
        return names;
}

/* The first look is the one under which readers got the entry. */
static bool would_change(const PageBuilder *builder, const PageData *data, const PageLook *first,
                const PageMaintenance *work) {
        char **checks = find_announcement(builder, work->id)->checks;
        g_autofree char *was = names_under(data, first, checks, /* former_labels= */ NULL);
        g_autofree char *is = names_under(data, builder->look, checks, work->former_labels);

        return !g_str_equal(was, is) || g_strcmp0(first->wording, builder->look->wording) != 0;
}

void planned_work_keep_entries(const PageBuilder *builder, const GArray *looks, PageData *data) {
        assert(builder);
        assert(looks);
        assert(data);

        FOREACH (PageMaintenance, work, data->maintenance) {
                g_autoptr(GPtrArray) former = looks_since_last_step(builder, work, looks);

                keep_names(builder, former, work);
        }
        FOREACH (PageMaintenance, work, data->called_off) {
                g_autoptr(GPtrArray) former = looks_since_last_step(builder, work, looks);

                keep_names(builder, former, work);
                work->not_in_feed = former->len > 0 && would_change(builder, data, former->pdata[0], work);
        }
}
