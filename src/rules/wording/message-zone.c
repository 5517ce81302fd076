/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/message-zone.h"

#include "base/text.h"
#include "base/zone.h"
#include "wording/reason.h"

static int compare_instants(gconstpointer p, gconstpointer q) {
        const usec_t a = *(const usec_t *) p, b = *(const usec_t *) q;

        return (a > b) - (a < b);
}

/* Of usec_t, ascending: all that a default text can show. */
static GArray *shown_instants(const Notice *notice) {
        GArray *all = g_array_new(FALSE, FALSE, sizeof(usec_t));

        FOREACH (const NoticeItem, item, notice->items) {
                const Unwatched unwatched = item->unwatched ? *item->unwatched : (Unwatched){};
                const bool shows_end = item->event == NOTICE_RENEWED || item->event == NOTICE_EXPIRING ||
                                       item->event == NOTICE_ACKNOWLEDGED;
                const usec_t instants[] = { item->since, item->changed, item->transition->when,
                        shows_end ? item->until : 0, unwatched.from, unwatched.to, item_last_beat(item) };

                for (size_t i = 0; i < G_N_ELEMENTS(instants); i++)
                        if (instants[i] > 0)
                                g_array_append_val(all, instants[i]);
        }
        g_array_sort(all, compare_instants);
        return all;
}

void notice_set_zone(Notice *notice, const Alert *alert) {
        g_autoptr(GTimeZone) zone = text_is_set(alert->time_zone) ? zone_from_name(alert->time_zone) : NULL;
        g_autoptr(GArray) instants = zone ? shown_instants(notice) : NULL;
        int last = -1;

        if (!zone)
                return;
        object_clear_field(object_field(&notice_type, "zones"), notice);
        notice->zones = object_list_new(&zone_offset_type);
        for (unsigned i = 0; i < instants->len && notice->zones->len < ZONE_OFFSETS_MAX; i++) {
                const usec_t when = g_array_index(instants, usec_t, i);
                const int interval = g_time_zone_find_interval(
                                zone, G_TIME_TYPE_UNIVERSAL, (int64_t) (when / USEC_PER_SEC));
                ZoneOffset *offset;

                if (interval == last)
                        continue;
                last = interval;
                offset = zone_offset_new();
                offset->from = when;
                offset->seconds = g_time_zone_get_offset(zone, interval);
                offset->name = text_clean(g_time_zone_get_abbreviation(zone, interval), ZONE_NAME_MAX_BYTES);
                g_ptr_array_add(notice->zones, offset);
        }
}

const ZoneOffset *zone_offset_at(const GPtrArray *zones, usec_t when) {
        static const ZoneOffset utc = { .name = (char *) "UTC" };
        const ZoneOffset *found = &utc;

        /* The list comes from another node. */
        FOREACH (const ZoneOffset, offset, zones)
                if (offset->from <= when && offset->name && offset->seconds > -SECONDS_PER_DAY &&
                                offset->seconds < SECONDS_PER_DAY)
                        found = offset;
        return found;
}
