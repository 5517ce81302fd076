/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* history-cases FILE…: runs the arithmetic of reports on timelines. data/history/README.md has the
 * format. */

#include <json-glib/json-glib.h>
#include <stdio.h>
#include <string.h>

#include "base/zone.h"
#include "history/figures.h"
#include "time-zones.h"

static unsigned length_of(JsonObject *input, const char *name) {
        return json_object_has_member(input, name)
                               ? json_array_get_length(json_object_get_array_member(input, name))
                               : 0;
}

static JsonArray *element_of(JsonObject *input, const char *name, unsigned i) {
        return json_array_get_array_element(json_object_get_array_member(input, name), i);
}

static void read_periods(Timeline *timeline, JsonObject *input, const char *name, TimeClass kind) {
        for (unsigned i = 0; i < length_of(input, name); i++) {
                JsonArray *period = element_of(input, name, i);

                timeline_cover(timeline, kind, json_array_get_int_element(period, 0),
                                json_array_get_null_element(period, 1)
                                                ? TIME_OPEN
                                                : json_array_get_int_element(period, 1));
        }
}

static void read_changes(Timeline *timeline, JsonObject *input) {
        g_autoptr(GPtrArray) incidents = g_ptr_array_new();

        for (unsigned i = 0; i < length_of(input, "changes"); i++) {
                JsonArray *change = element_of(input, "changes", i);
                const int state = check_state_from_string(json_array_get_string_element(change, 1));
                const char *name = state == CHECK_DOWN ? json_array_get_string_element(change, 2) : NULL;
                unsigned incident = 0;

                if (name && !g_ptr_array_find_with_equal_func(incidents, name, g_str_equal, &incident)) {
                        incident = incidents->len;
                        g_ptr_array_add(incidents, (void *) name);
                }
                timeline_set_state(timeline, json_array_get_int_element(change, 0), state, incident);
        }
}

static GArray *read_segments(JsonObject *input, int64_t from, int64_t to) {
        _cleanup_(timeline_freep) Timeline *timeline =
                        timeline_new(json_object_get_int_member(input, "created"),
                                        json_object_get_int_member_with_default(input, "now", to));

        read_changes(timeline, input);
        read_periods(timeline, input, "removed", TIME_ABSENT);
        read_periods(timeline, input, "disabled", TIME_DISABLED);
        read_periods(timeline, input, "maintenance", TIME_MAINTENANCE);
        read_periods(timeline, input, "blind", TIME_BLIND);
        return timeline_segments(timeline, from, to);
}

static JsonNode *percent_node(char *text_consumed) {
        g_autofree char *text = text_consumed;

        return text ? json_node_init_string(json_node_alloc(), text) : json_node_new(JSON_NODE_NULL);
}

static JsonArray *write_day(const Slot *slot) {
        g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc(slot->day * SECONDS_PER_DAY);
        g_autofree char *date = g_date_time_format(time, "%F");
        JsonArray *day = json_array_new();

        json_array_add_string_element(day, date);
        for (size_t i = 0; i < _TIME_CLASS_MAX; i++)
                json_array_add_int_element(day, (int64_t) slot->seconds.of[i]);
        json_array_add_element(day, percent_node(seconds_availability(&slot->seconds)));
        return day;
}

static JsonNode *run(JsonObject *input, GTimeZone *zone) {
        const int64_t from = json_object_get_int_member(input, "from"),
                      to = json_object_get_int_member(input, "to");
        g_autoptr(GArray) segments = read_segments(input, from, to), slots = slots_of_days(zone, from, to);
        g_autoptr(JsonObject) report = json_object_new();
        const Figures figures = figures_of(segments);
        JsonArray *days = json_array_new();

        for (TimeClass i = 0; i < _TIME_CLASS_MAX; i++)
                json_object_set_int_member(report, time_class_to_string(i), (int64_t) figures.seconds.of[i]);
        json_object_set_member(report, "availability", percent_node(seconds_availability(&figures.seconds)));
        json_object_set_member(report, "coverage", percent_node(seconds_coverage(&figures.seconds)));
        json_object_set_int_member(report, "incidents", (int64_t) figures.incidents);
        json_object_set_int_member(report, "longest", (int64_t) figures.longest);
        slots_fill(slots, segments);
        for (unsigned i = 0; i < slots->len; i++)
                json_array_add_array_element(days, write_day(&g_array_index(slots, Slot, i)));
        json_object_set_array_member(report, "days", days);
        return json_node_init_object(json_node_alloc(), report);
}

static bool passes(const char *line) {
        g_autoptr(JsonNode) root = json_from_string(line, NULL), made = NULL;
        JsonObject *test = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL, *input;
        g_autofree char *expected = NULL, *got = NULL;
        g_autoptr(GTimeZone) zone = NULL;
        const char *name;

        if (!test || !json_object_has_member(test, "input") || !json_object_has_member(test, "expected")) {
                printf("FAIL not a case: %.60s\n", line);
                return false;
        }
        name = json_object_get_string_member_with_default(test, "name", "");
        input = json_object_get_object_member(test, "input");
        zone = zone_from_name(json_object_get_string_member_with_default(input, "zone", "UTC"));
        if (!zone) {
                printf("FAIL %s\n  unknown time zone\n", name);
                return false;
        }
        made = run(input, zone);
        if (json_node_equal(made, json_object_get_member(test, "expected")))
                return true;
        expected = json_to_string(json_object_get_member(test, "expected"), FALSE);
        got = json_to_string(made, FALSE);
        printf("FAIL %s\n  expected %.2000s\n  got      %.2000s\n", name, expected, got);
        return false;
}

int main(int argc, char **argv) {
        unsigned n = 0, n_passed = 0;

        skip_program_without_tzdata();
        for (int i = 1; i < argc; i++) {
                g_autofree char *text = NULL;

                if (!g_file_get_contents(argv[i], &text, NULL, NULL)) {
                        (void) fprintf(stderr, "Cannot read %s.\n", argv[i]);
                        return 2;
                }
                for (char *rest, *line = strtok_r(text, "\n", &rest); line;
                                line = strtok_r(NULL, "\n", &rest), n++)
                        n_passed += passes(line);
        }
        printf("%u passed, %u failed\n", n_passed, n - n_passed);
        return n == 0 || n_passed < n;
}
