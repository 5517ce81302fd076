/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/page-reading.h"

#include <assert.h>

#include "archive/reader.h"
#include "archive/response-table.h"
#include "page/editions.h"

/* ---- on the loop ---- */

typedef struct Knower {
        const KnowledgeNow *now;
        const Value *value;
} Knower;

/* The votes do not know that a planned change disables or enables the check. */
static Knowledge know(const char *check_id, const void *userdata) {
        const Knower *knower = userdata;
        const Check *check = value_object(knower->value, RECORD_CHECK, check_id);
        Knowledge known = knowledge_of_check(knower->now, check_id, /* ret_view= */ NULL);

        if (check->disabled)
                known.doubt = DOUBT_DISABLED;
        else if (known.doubt == DOUBT_DISABLED)
                known.doubt = DOUBT_WAITING;
        return known;
}

PageBuilder *page_reading_begin(const KnowledgeNow *now, const Value *value, const struct Selectors *by_tag,
                const Page *page) {
        const PagePresent present = {
                .value = value,
                .now = now->realtime,
                .unknown_since = knowledge_of_cluster(now).stale_since,
                .know = know,
                .userdata = &(Knower){ now, value },
                .by_tag = by_tag,
        };

        assert(page);

        return page_builder_new(page, &present);
}

/* ---- on the thread of the history ---- */

static int read_hours(HistoryDb *db, PageBuilder *builder, unsigned index) {
        const usec_t end = (usec_t) page_builder_range(builder).end * USEC_PER_SEC;
        const ResponseRange range = { .from = usec_sub(end, PAGE_HOURS * USEC_PER_HOUR), .to = end };
        g_autoptr(GPtrArray) times = NULL;
        GPtrArray *hours;
        int r;

        r = response_table_read(db, page_builder_check(builder, index), &range, &times);
        if (r < 0)
                return r;

        hours = object_list_new(&page_hour_type);
        FOREACH (const ResponseTime, time, times)
                g_ptr_array_add(hours, page_hour_copy(&(PageHour){ time->start, time->sum / time->count }));
        page_builder_set_hours(builder, index, hours);
        return 0;
}

static int read_degrader(HistoryReader *reader, const History *history, const Present *present,
                PageBuilder *builder, unsigned index) {
        const char *id = page_builder_degrader(builder, index);
        _cleanup_(check_past_freep) CheckPast *past = NULL;
        int r;

        if (!id)
                return 0;
        r = history_reader_check(reader, id, &past);
        if (r < 0)
                return r;

        present_complete(present, id, past);
        page_builder_set_degrader_past(builder, index, past, (int64_t) history->until);
        return 0;
}

static int read_services(HistoryDb *db, HistoryReader *reader, const History *history,
                const Present *present, PageBuilder *builder) {
        const char *id;

        for (unsigned i = 0; (id = page_builder_check(builder, i)); i++) {
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                int r;

                r = read_degrader(reader, history, present, builder, i);
                if (r < 0)
                        return r;
                r = history_reader_check(reader, id, &past);
                if (r < 0)
                        return r;
                present_complete(present, id, past);
                page_builder_set_past(builder, i, past, (int64_t) history->until);
                r = read_hours(db, builder, i);
                if (r < 0)
                        return r;
        }
        return 0;
}

int page_reading_notes(HistoryDb *db, const History *recorded, GArray **ret) {
        const int64_t until = (int64_t) recorded->until;
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        int r;

        if (recorded->first == recorded->next) {
                *ret = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(DatedEvent));
                return 0;
        }
        r = history_reader_new(db, recorded, until, until, &reader);
        if (r < 0)
                return r;
        return history_reader_notes(reader, ret);
}

int page_reading_past(HistoryDb *db, const History *recorded, const Present *present, GPtrArray *notes,
                PageBuilder *builder) {
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        g_autoptr(GArray) announcements = NULL;
        History history;
        Interval range;
        int r;

        if (recorded->first == recorded->next)
                return 0;

        page_builder_set_notes(builder, g_ptr_array_ref(notes));
        range = page_builder_range(builder);
        history = present_history(present, recorded);
        r = history_reader_new(db, &history, range.start, range.end, &reader);
        if (r >= 0)
                r = history_reader_events(reader, SCOPE_ANNOUNCEMENTS, history.first, &announcements);
        if (r < 0)
                return r;
        page_builder_set_announcements(builder, history_reader_cluster(reader), announcements);
        r = read_services(db, reader, &history, present, builder);
        page_builder_set_history(builder, (int64_t) history.since,
                        r >= 0 && history_reader_cluster(reader)->complete);
        return r;
}

typedef struct FormerReader {
        HistoryReader *reader;
        const Present *present;
} FormerReader;

static int read_former_check(const char *check_id, uint64_t number, void *userdata, CheckPast **ret) {
        const FormerReader *former = userdata;
        const int r = history_reader_check_before(former->reader, check_id, number, ret);

        if (r >= 0)
                present_complete(former->present, check_id, *ret);
        return r;
}

static bool has_step_before(const GPtrArray *works, int64_t instant) {
        FOREACH (const PageMaintenance, work, works)
                if ((int64_t) (MAX(work->announced, work->changed) / USEC_PER_SEC) < instant)
                        return true;
        return false;
}

int page_reading_feed(HistoryDb *db, const History *recorded, const Present *present,
                const GArray *note_events, const PageBuilder *builder, PageData *data) {
        const Interval range = page_builder_range(builder);
        _cleanup_(history_reader_freep) HistoryReader *reader = NULL;
        const bool has_older_work = has_step_before(data->maintenance, range.start) ||
                                    has_step_before(data->called_off, range.start);
        const size_t n_entries = list_length(data->incidents) + list_length(data->maintenance) +
                                 list_length(data->called_off);
        g_autoptr(GArray) looks = NULL;
        History history;
        int r;

        if (recorded->first == recorded->next || n_entries == 0)
                return 0;

        history = present_history(present, recorded);
        r = history_reader_new(db, &history, range.start, range.end, &reader);
        if (r >= 0)
                r = history_reader_events(reader, SCOPE_LOOKS,
                                has_older_work ? history.first
                                               : history_reader_cluster(reader)->numbers.first,
                                &looks);
        if (r < 0)
                return r;
        return editions_apply(builder,
                        &(EditionSources){ .cluster = history_reader_cluster(reader),
                                        .looks = looks,
                                        .notes = note_events,
                                        .until = (int64_t) history.until,
                                        .read_check = read_former_check,
                                        .userdata = &(FormerReader){ reader, present } },
                        data);
}
