/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/builder.h"

#include "alerts/excuse.h"
#include "alerts/holds.h"
#include "base/text.h"
#include "base/zone.h"
#include "cluster/page-checks.h"
#include "cluster/periods.h"
#include "history/figures.h"
#include "model/level.h"
#include "page/degraded.h"
#include "page/planned-work.h"
#include "page/sources.h"

char *public_id(const char *format, ...) {
        g_autofree char *text = NULL, *digest = NULL;
        va_list args;

        va_start(args, format);
        text = g_strdup_vprintf(format, args);
        va_end(args);
        digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
        return g_strndup(digest, 12);
}

char *public_service_id(const PageData *data, const char *check_id) {
        return public_id("%s %s", data->id, check_id);
}

static void outage_free(void *p) {
        Outage *outage = p;

        g_free(outage->id);
        g_free(outage->incident_id);
        g_array_unref(outage->pauses);
        g_array_unref(outage->spells);
        g_free(outage);
}

Source *source_new(const char *check_id, PageService *service) {
        Source *source = g_new0(Source, 1);

        source->check_id = g_strdup(check_id);
        source->service = service;
        source->outages = g_ptr_array_new_with_free_func(outage_free);
        return source;
}

void source_free(void *p) {
        Source *source = p;

        g_free(source->check_id);
        g_free(source->degrader_id);
        g_clear_pointer(&source->degrader_past, g_array_unref);
        (void) history_incident_free(source->open);
        g_ptr_array_unref(source->outages);
        (void) spans_free(source->spans);
        g_free(source);
}

/* ---- the present ---- */

static int64_t seconds_of(usec_t instant) {
        return (int64_t) (instant / USEC_PER_SEC);
}

/* The start of the active window, or TIME_OPEN. An excuse matters only to an outage. */
static int64_t covered_since(Holds *holds, const Check *check, const Knowledge *known) {
        const Period *period = holds_period(holds, check, /* longer= */ 0);
        const int64_t now = seconds_of(holds->now);
        Excuse excuse = {};

        if (period)
                return seconds_of(period->start);
        if (known->state == CHECK_DOWN)
                excuse = excuse_find(holds->value, check, now);
        return excuse.period && excuse.time.start <= now ? seconds_of(excuse.period->start) : TIME_OPEN;
}

/* In the order of the classes of time, so the state and today's bar agree. */
static ServiceState state_of(const Knowledge *known, bool is_covered) {
        if (known->doubt == DOUBT_DISABLED)
                return SERVICE_PAUSED;
        if (is_covered)
                return SERVICE_MAINTENANCE;
        if (known->doubt != DOUBT_NONE)
                return SERVICE_UNKNOWN;
        return known->state == CHECK_UP ? SERVICE_UP : SERVICE_DOWN;
}

static void add_service(
                PageBuilder *builder, const PagePresent *present, Holds *holds, const PageCheck *shown) {
        const Check *check = shown->check;
        const CheckStatus *status = value_object(present->value, RECORD_STATUS, check->id);
        const Incident *incident = value_incident(present->value, check->id);
        const Knowledge known = present->know(check->id, present->userdata);
        const int64_t covered = covered_since(holds, check, &known);
        PageService *service = page_service_new();
        Source *source = source_new(check->id, service);

        service->id = public_service_id(builder->data, check->id);
        service->label = g_strdup(shown->label);
        service->group = g_strdup(shown->group);
        service->state = state_of(&known, covered != TIME_OPEN);
        service->waiting = service->state == SERVICE_UNKNOWN && known.doubt == DOUBT_WAITING;
        service->degraded =
                        service->state == SERVICE_UP && status && status->instability != INSTABILITY_NONE;
        service->since = known.since;
        g_ptr_array_add(builder->data->services, service);

        source->covered_since = covered;
        source->uncovered = state_of(&known, /* is_covered= */ false);
        if (status && status->state == CHECK_DOWN && service->state != SERVICE_PAUSED)
                source->open = history_incident_copy(&(HistoryIncident){ .id = status->incident,
                                .since = incident ? incident->since : status->since });
        /* All nodes read the same beat, so their votes confirm nothing. */
        if (source->uncovered == SERVICE_DOWN && check->type != CHECK_BEAT) {
                source->confirmed = known.failing;
                source->locations = known.voters;
        }
        g_ptr_array_add(builder->sources, source);
}

/* As in the bars, the second check does not count during its own maintenance, or without a verdict. */
static void set_degrader(Source *source, const PagePresent *present, Holds *holds, const Check *degrader) {
        const Knowledge known = present->know(degrader->id, present->userdata);
        const bool is_covered = covered_since(holds, degrader, &known) != TIME_OPEN;

        source->degrader_id = g_strdup(degrader->id);
        if (source->service->state == SERVICE_UP && state_of(&known, is_covered) == SERVICE_DOWN)
                source->service->degraded = true;
}

static void set_badges(const PageBuilder *builder, const Page *page, const GArray *shown) {
        g_autoptr(GPtrArray) badges = page_badges(page, shown);

        FOREACH (const Source, source, builder->sources) {
                g_autoptr(GStrvBuilder) names = g_strv_builder_new();

                FOREACH (const PageBadge, badge, badges)
                        if (g_str_equal(badge->check, source->check_id))
                                g_strv_builder_add(names, badge->name);
                source->service->badges = g_strv_builder_end(names);
        }
}

static PageData *data_of(const Page *page, const PagePresent *present) {
        g_autoptr(GPtrArray) pages = value_in_order(present->value, RECORD_PAGE);
        PageData *data = page_data_copy(&(PageData){
                        .name = page->name,
                        .title = text_is_set(page->title) ? page->title : page->name,
                        .description = page->description,
                        .links = page->links,
                        .after_usec = page->after_usec,
                        .url = page->url,
                        .time_zone = page->time_zone,
                        .language = page->language,
                        .words = page->words,
                        .logo = page->logo,
                        .css = page->css,
                        .noindex = page->noindex,
                        .at_root = page_root_owner(pages, page) == page,
                        .at = present->now,
                        .unknown_since = present->unknown_since,
                        .incomplete = true,
        });

        data->id = public_id("%s %s",
                        text_is_set(page->origin) ? page->origin : value_meta(present->value)->cluster_id,
                        page->id);
        data->services = object_list_new(&page_service_type);
        return data;
}

PageBuilder *page_builder_new(const Page *page, const PagePresent *present) {
        const int64_t now = seconds_of(present->now);
        size_t omitted;
        g_autoptr(GArray) shown = page_checks_indexed(present->value, present->by_tag, page, &omitted);
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(present->value, &rule_timing_default, /* master= */ NULL, present->now);
        PageBuilder *builder = g_new0(PageBuilder, 1);

        builder->data = data_of(page, present);
        builder->data->omitted = omitted;
        builder->zone = zone_from_name(page->time_zone ?: "") ?: g_time_zone_new_utc();
        builder->first_day = zone_day(builder->zone, now) - (PAGE_DAYS - 1);
        builder->range = (Interval){ zone_day_start(builder->zone, builder->first_day), now + 1 };
        builder->outages_from = builder->range.start - PAGE_MARGIN_SEC;
        builder->look = page_look_of(page, shown);
        builder->is_before_upgrade = value_level(present->value) < LEVEL_2_0;
        builder->keeps_steps = value_level(present->value) >= LEVEL_2_1;
        builder->sources = g_ptr_array_new_with_free_func(source_free);

        for (unsigned i = 0; i < shown->len; i++) {
                const PageCheck *entry = &g_array_index(shown, PageCheck, i);
                const Check *degrader = page_degrader_of(present->value, page, entry->check);

                add_service(builder, present, holds, entry);
                if (degrader)
                        set_degrader(builder->sources->pdata[i], present, holds, degrader);
        }
        FOREACH (PageService, service, builder->data->services)
                service->folded = strv_has(page->folded, service->group);
        set_badges(builder, page, shown);
        builder->announcements = planned_work_new(builder, present, shown);
        return builder;
}

PageBuilder *page_builder_free(PageBuilder *builder) {
        if (!builder)
                return NULL;

        (void) page_data_free(builder->data);
        (void) page_look_free(builder->look);
        g_time_zone_unref(builder->zone);
        g_ptr_array_unref(builder->sources);
        g_ptr_array_unref(builder->announcements);
        g_clear_pointer(&builder->notes, g_ptr_array_unref);
        g_free(builder);
        return NULL;
}

Interval page_builder_range(const PageBuilder *builder) {
        return (Interval){ builder->outages_from, builder->range.end };
}

NoteImpact page_builder_impact(const PageBuilder *builder, unsigned index) {
        const Source *source = builder->sources->pdata[index];

        if (source->open && seconds_of(source->service->since) < source->covered_since)
                return IMPACT_MAJOR;
        return source->service->degraded ? IMPACT_MINOR : IMPACT_NONE;
}

const char *page_builder_check(const PageBuilder *builder, unsigned index) {
        return index < builder->sources->len ? ((const Source *) builder->sources->pdata[index])->check_id
                                             : NULL;
}

const char *page_builder_degrader(const PageBuilder *builder, unsigned index) {
        return ((const Source *) builder->sources->pdata[index])->degrader_id;
}

/* ---- the past ---- */

static bool is_open(const Source *source, const PastIncident *incident) {
        return source->open && incident->time.end == TIME_OPEN &&
               (!incident->key || g_strcmp0(incident->key->id, source->open->id) == 0);
}

/* The history reaches to now if this node is current. Otherwise the time since its end was not observed. */
static GArray *segments_until_now(
                const PageBuilder *builder, const Source *source, const CheckPast *past, Interval recorded) {
        GArray *segments = timeline_segments(past->timeline, recorded.start, recorded.end);
        const bool is_unobserved = past->is_outdated && source->service->state != SERVICE_PAUSED;
        const Segment rest = { .start = recorded.end,
                .end = builder->range.end,
                .kind = is_unobserved ? TIME_BLIND : TIME_ABSENT };

        if (rest.start < rest.end)
                g_array_append_val(segments, rest);
        return segments;
}

static void set_days(const PageBuilder *builder, PageService *service, const GArray *segments,
                const GArray *degraded) {
        g_autoptr(GArray) slots = slots_of_days(builder->zone, builder->range.start, builder->range.end);
        PageDays days[PAGE_DAYS] = {}, *run = NULL;

        slots_fill(slots, segments);
        slots_add_unstable(slots, degraded);
        service->unstable = 0;
        for (unsigned i = 0; i < slots->len; i++) {
                const Slot *slot = &g_array_index(slots, Slot, i);

                service->unstable += slot->seconds.unstable;
                if (slot->day >= builder->first_day && slot->day < builder->first_day + PAGE_DAYS)
                        days[slot->day - builder->first_day] = page_days_of(&slot->seconds);
        }
        object_clear_field(object_field(&page_service_type, "days"), service);
        service->days = object_list_new(&page_days_type);
        for (PageDays *day = days; day < days + PAGE_DAYS; day++) {
                if (!run || !page_days_equal(day, day - 1))
                        g_ptr_array_add(service->days, run = page_days_copy(day));
                run->count++;
        }
}

static char *outage_id(const Source *source, const HistoryIncident *key, int64_t start) {
        return public_id("%s %s %" G_GUINT64_FORMAT, source->service->id, key && key->id ? key->id : "",
                        key ? key->since : (usec_t) start);
}

static Outage *add_outage(Source *source, const HistoryIncident *key, int64_t start) {
        Outage *outage = g_new0(Outage, 1);

        outage->source = source;
        outage->id = outage_id(source, key, start);
        outage->incident_id = key ? g_strdup(key->id) : NULL;
        outage->keeps_ids = true;
        outage->start = start;
        outage->time = (Interval){ start, TIME_OPEN };
        outage->pauses = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Interval));
        outage->spells = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(DownSpell));
        g_ptr_array_add(source->outages, outage);
        return outage;
}

/* Until the timeline shows its check up, an outage lasts as long as its incident. */
static void add_down_time(Outage *outage, const PastIncident *incident, const Segment *segment) {
        if (outage->time.end < segment->start) {
                const Interval pause = { outage->time.end, segment->start };

                g_array_append_val(outage->pauses, pause);
                outage->again = segment->start;
        }
        outage->seen_up = 0;
        outage->down += (uint64_t) (segment->end - segment->start);
        outage->time.end = incident->time.end;
        outage->unobserved = incident->time.end != TIME_OPEN && !incident->has_recovered;
        if (incident->time.end == TIME_OPEN && !is_open(outage->source, incident)) {
                /* This node's history lacks the end. */
                outage->time.end = segment->end;
                outage->unobserved = outage->source->service->state != SERVICE_UP;
        }
}

static void add_other_time(Outage *outage, const Segment *segment) {
        if (segment->kind == TIME_UP && segment->start >= outage->time.end && outage->seen_up == 0)
                outage->seen_up = segment->start;
        if (segment->start >= outage->time.end)
                return;
        outage->at_least |= segment->kind == TIME_BLIND;
        if (segment->kind == TIME_BLIND)
                outage->unseen += (uint64_t) (MIN(segment->end, outage->time.end) - segment->start);
        /* The monitoring stopped at the start of this gap, for example at the backup that was restored. */
        if (segment->kind == TIME_BLIND && outage->unobserved && segment->end >= outage->time.end)
                outage->time.end = segment->start;
        if (segment->kind == TIME_UP) {
                outage->time.end = segment->start;
                outage->unobserved = false;
        }
}

/* The entries that are read may begin in the middle of a long incident. */
static int64_t start_of(const PastIncident *incident) {
        if (!incident->began_earlier || !incident->key)
                return incident->time.start;
        return MIN(incident->time.start, seconds_of(incident->key->since));
}

/* False if the check has been down again in that incident. down: figures_down_seconds() */
static bool is_false_alarm(const Segment *segment, const GArray *down) {
        return segment->is_withdrawn &&
               (segment->incident >= down->len || g_array_index(down, uint64_t, segment->incident) == 0);
}

/* An incident without a second of the class down is not public: it was maintenance, for example. */
static void set_outages(
                const PageBuilder *builder, Source *source, const CheckPast *past, const GArray *segments) {
        g_autoptr(GArray) down = figures_down_seconds(segments);
        const PastIncident *current = NULL;
        Outage *outage = NULL;

        g_ptr_array_set_size(source->outages, 0);
        FOREACH (const PastIncident, incident, past->incidents) /* it has no segment in its first second */
                if (is_open(source, incident) && list_length(incident->outages) > 0)
                        source->open_in = ((const PastOutage *) incident->outages->pdata[0])->found_in;
        for (unsigned i = 0; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);
                const bool is_outage = segment->kind == TIME_DOWN || is_false_alarm(segment, down);

                if (segment->kind == TIME_MAINTENANCE)
                        source->covered_until = segment->end;
                if (!is_outage && outage)
                        add_other_time(outage, segment);
                if (!is_outage || segment->incident >= list_length(past->incidents))
                        continue;
                if (current != past->incidents->pdata[segment->incident] || !outage) {
                        current = past->incidents->pdata[segment->incident];
                        outage = add_outage(source, current->key, start_of(current));
                        outage->keeps_ids = current->keeps_ids;
                        outage->keeps_steps = current->keeps_steps;
                        outage->is_withdrawn = segment->is_withdrawn;
                        outage->at_least = i > 0 && segment[-1].kind == TIME_BLIND;
                        outage->unseen = outage->at_least ? (uint64_t) (segment->start - segment[-1].start)
                                                          : 0;
                        outage->starts_in_gap = outage->at_least && !segment[-1].is_withdrawn &&
                                                outage->start >= segment[-1].start;
                        if (segment->start > builder->outages_from) {
                                outage->time.start = MAX(segment->start, current->found);
                                outage->lead = outage->time.start - segment->start;
                        }
                        spells_read(outage, current, segments, i);
                }
                outage->at_least |= figures_lack_an_end(past, current) ||
                                    (i > 0 && segment[-1].kind == TIME_BLIND && !segment[-1].is_withdrawn);
                add_down_time(outage, current, segment);
        }
}

void page_builder_set_history(PageBuilder *builder, int64_t since, bool complete) {
        builder->data->recorded_since = (usec_t) since * USEC_PER_SEC;
        builder->data->incomplete = !complete;
}

void page_builder_set_announcements(PageBuilder *builder, const ClusterPast *past, const GArray *events) {
        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);

                if (dated->event->kind == HISTORY_UPGRADE)
                        builder->upgrade = (DatedEvent){ .number = dated->number, .at = dated->at };
        }
        planned_work_recall(builder, past, events);
}

void source_set_outages(Source *source, const PageBuilder *builder, const CheckPast *past, int64_t until) {
        const Interval recorded = { builder->outages_from,
                CLAMP(until, builder->range.start, builder->range.end) };
        g_autoptr(GArray) segments = segments_until_now(builder, source, past, recorded);

        set_outages(builder, source, past, segments);
}

void page_builder_set_degrader_past(
                PageBuilder *builder, unsigned index, const CheckPast *past, int64_t until) {
        const int64_t end = CLAMP(until, builder->range.start, builder->range.end);
        Source *source = builder->sources->pdata[index];

        g_clear_pointer(&source->degrader_past, g_array_unref);
        source->degrader_past = timeline_segments(past->timeline, builder->range.start, end);
}

void page_builder_set_past(PageBuilder *builder, unsigned index, const CheckPast *past, int64_t until) {
        const int64_t end = CLAMP(until, builder->range.start, builder->range.end);
        Source *source = builder->sources->pdata[index];
        PageService *service = source->service;
        g_autoptr(GArray) segments =
                        segments_until_now(builder, source, past, (Interval){ builder->range.start, end });
        g_autoptr(GArray) degraded = degraded_stretches(segments, past->marks, source->degrader_past);
        const Figures figures = figures_of(segments);

        service->up = figures.seconds.of[TIME_UP];
        service->down = figures.seconds.of[TIME_DOWN];
        service->maintenance = figures.seconds.of[TIME_MAINTENANCE];
        service->blind = figures.seconds.of[TIME_BLIND];
        service->incidents = figures.incidents;
        service->longest = figures.longest;
        service->at_least = figures_have_lower_bound(past, segments);
        set_days(builder, service, segments, degraded);
        source_set_outages(source, builder, past, until);
}

void page_builder_set_hours(PageBuilder *builder, unsigned index, GPtrArray *hours) {
        PageService *service = builder->data->services->pdata[index];

        object_clear_field(object_field(&page_service_type, "hours"), service);
        service->hours = hours;
}

void page_builder_set_notes(PageBuilder *builder, GPtrArray *notes) {
        g_clear_pointer(&builder->notes, g_ptr_array_unref);
        builder->notes = notes;
        builder->outages_from = MIN(builder->range.start - PAGE_MARGIN_SEC, incidents_open_since(builder));
}

/* The history lacks an open outage if the file cannot be read, or in its first second. Its timeline does not
 * show that a check was up during a window, or for less than a second. */
static void follow_present(const PageBuilder *builder, Source *source) {
        const unsigned n = source->outages->len;
        const int64_t since = seconds_of(source->service->since), now = seconds_of(builder->data->at);
        Outage *last = n > 0 ? source->outages->pdata[n - 1] : NULL;
        const bool has_past = source->service->days;
        g_autofree char *id = NULL;

        if (last && last->time.end == TIME_OPEN) {
                if (since > seconds_of(source->open->since) && since > MAX(last->time.start, last->again))
                        last->again = since;
                return;
        }
        if (source->covered_since != TIME_OPEN && (has_past || since >= source->covered_since))
                return;
        id = outage_id(source, source->open, since);
        if (last && !last->is_withdrawn && g_str_equal(last->id, id)) { /* a relapse */
                add_down_time(last, &(PastIncident){ .time.end = TIME_OPEN },
                                &(Segment){ .start = now, .end = now });
                return;
        }
        /* In the second in which a window ends, the outage begins as the history will have it. */
        last = add_outage(source, source->open, since);
        last->time.start = MAX(since, source->covered_until);
        last->unseen = (uint64_t) MAX(now - last->time.start, 0);
        last->keeps_steps = builder->keeps_steps;
}

/* A window does not excuse an outage that began before it. The incident stays open, and the row agrees. */
static void uncover_open_outage(const Source *source) {
        const Outage *last =
                        source->outages->len > 0 ? source->outages->pdata[source->outages->len - 1] : NULL;

        if (last && last->time.end == TIME_OPEN && !last->is_withdrawn)
                source->service->state = source->uncovered;
}

PageData *page_builder_finish(PageBuilder *builder) {
        FOREACH (Source, source, builder->sources)
                if (source->open) {
                        follow_present(builder, source);
                        uncover_open_outage(source);
                }
        planned_work_publish(builder);
        builder->data->incidents = incidents_assemble(builder);
        return TAKE_PTR(builder->data);
}
