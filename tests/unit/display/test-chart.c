/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/chart.h"
#include "display/history-text.h"

#define FROM (1800000000 * USEC_PER_SEC)

/* up, down, maintenance, blind, disabled, absent */
static char *const days[] = {
        (char *) "2026-11-01 0 0 0 0 0 86400",
        (char *) "2026-11-02 400 0 0 0 0 86000",
        (char *) "2026-11-03 86399 1 0 0 0 0",
        (char *) "2026-11-04 86400 0 0 0 0 0",
        (char *) "2026-11-05 86399 0 0 1 0 0",
        (char *) "2026-11-06 43200 0 0 43200 0 0",
        (char *) "2026-11-07 86000 0 400 0 0 0",
        (char *) "2026-11-08 0 0 0 0 86400 0",
        (char *) "2026-11-09 0 1 400 85999 0 0",
};

static void assert_line(Line *line_consumed, const char *expected) {
        _cleanup_(line_freep) Line *line = line_consumed;
        g_autoptr(GString) text = g_string_new(NULL);

        for (unsigned i = 0; i < line->spans->len; i++)
                g_string_append(text, g_array_index(line->spans, Span, i).text);
        g_assert_cmpstr(text->str, ==, expected);
}

static void assert_text(char *text_consumed, const char *expected) {
        g_autofree char *text = text_consumed;

        g_assert_cmpstr(text, ==, expected);
}

static Line *bar(char *const *slots, size_t n_slots, bool ascii) {
        Line *line = line_new();

        chart_add_bar(line, slots, n_slots, ascii);
        return line;
}

static void test_bar(void) {
        char *const damaged[] = { (char *) "2026-11-04 86400" };
        char *const unstable[] = { (char *) "2026-11-04 86400 0 0 0 0 0 1",
                (char *) "2026-11-05 86399 1 0 0 0 0 60" };

        assert_line(bar(unstable, 2, /* ascii= */ false), "▒█");
        assert_line(bar(unstable, 2, /* ascii= */ true), "~#");
        assert_line(bar(days, G_N_ELEMENTS(days), /* ascii= */ false), "·▄█▄▖?m-█");
        assert_line(bar(days, G_N_ELEMENTS(days), /* ascii= */ true), "._#_:?m-#");
        assert_line(bar(NULL, 0, /* ascii= */ true), "");
        assert_line(bar(damaged, 1, /* ascii= */ true), "?");
}

static void test_slots(void) {
        static const struct {
                const char *slot, *classes, *text;
                bool is_hour;
        } cases[] = {
                { "2026-11-01 86400 0 0 0 0 0", "u", "up" },
                { "2026-11-01 82801 3599 0 0 0 0", "u s", "down 59m59s" },
                { "2026-11-01 82800 3600 0 0 0 0", "d", "down 1h" },
                { "2026-11-01 86000 5 395 0 0 0", "u s m", "down 5s, maintenance 6m35s" },
                { "2026-11-01 0 0 0 0 0 86400", "n", "no data" },
                { "2026-11-01 86400 0 0 0 0 0 960", "u a", "unstable 16m" },
                { "2026-11-01 86390 5 0 5 0 0 60 7", "p a s", "down 5s, unstable 1m, not observed 5s" },
                { "2026-11-01 82800 3600 0 0 0 0 60", "d", "down 1h, unstable 1m" },
                { "2026-11-01 3451 149 0 0 0 0", "u s", "down 2m29s", .is_hour = true },
                { "2026-11-01 3450 150 0 0 0 0", "d", "down 2m30s",
                                .is_hour = true }, /* a 24th, as an hour of a day */
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                ReportSlot slot;

                g_assert_cmpint(report_slot_parse(cases[i].slot, &slot), ==, 0);
                assert_text(chart_slot_classes(&slot.seconds, cases[i].is_hour), cases[i].classes);
                assert_text(chart_slot_text(&slot.seconds), cases[i].text);
        }
}

static void test_legend(void) {
        Line *line = line_new();

        chart_add_legend(line, days, 4, /* ascii= */ true);
        assert_line(line, "_ up  # down  . no data");
}

static void add_time(GPtrArray *times, int hour, uint64_t count, usec_t mean_msec) {
        const usec_t mean = mean_msec * USEC_PER_MSEC;

        g_ptr_array_add(times, response_time_copy(&(ResponseTime){
                                               .start = FROM + (usec_t) hour * USEC_PER_HOUR,
                                               .count = count,
                                               .sum = count * mean,
                                               .minimum = mean / 2,
                                               .maximum = mean * 2,
                               }));
}

static void assert_plot(const GPtrArray *times, unsigned hours, bool ascii, const char *expected,
                usec_t highest_msec) {
        const ChartAxis axis = { FROM + USEC_PER_HOUR, hours * USEC_PER_HOUR, 4 / hours };
        Line *line = line_new();

        g_assert_cmpuint(chart_add_response_times(line, times, &axis, ascii), ==,
                        highest_msec * USEC_PER_MSEC);
        assert_line(line, expected);
}

static void test_response_times(void) {
        g_autoptr(GPtrArray) times = g_ptr_array_new_with_free_func(response_time_free_item);

        assert_plot(times, 1, /* ascii= */ false, "    ", 0);
        g_assert_null(text_response_times(times));

        add_time(times, 0, 1, 900); /* before the axis */
        add_time(times, 1, 3, 10);
        add_time(times, 2, 1, 70);
        add_time(times, 3, 0, 0);
        add_time(times, 4, 1, 40);
        add_time(times, 5, 1, 900); /* after it */
        assert_plot(times, 1, /* ascii= */ false, "▂█ ▅", 70);
        assert_plot(times, 1, /* ascii= */ true, ".# =", 70);
        assert_plot(times, 2, /* ascii= */ false, "▅█", 40); /* weighted by the probes: 25 ms */
        assert_text(text_response_times(times), "mean 277ms, min 5.0ms, max 1.80s");
}

static void test_texts(void) {
        assert_text(text_response_time(420), "0.4ms");
        assert_text(text_response_time(999999), "999ms");
        assert_text(text_response_time(12050000), "12.05s");
        assert_text(text_figures(&(ReportRow){ .coverage = (char *) "0.000" }),
                        "availability -, observed 0.000%");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/display/chart/bar", test_bar);
        g_test_add_func("/display/chart/slots", test_slots);
        g_test_add_func("/display/chart/legend", test_legend);
        g_test_add_func("/display/chart/response-times", test_response_times);
        g_test_add_func("/display/chart/texts", test_texts);
        return g_test_run();
}
