/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The bars in the rows and the history in the detail view, against a daemon in the same loop. */

#include <string.h>

#include "../client/server.h"
#include "api/json.h"
#include "base/names.h"
#include "canvas-dump.h"
#include "display/history-text.h"
#include "tui/past-lines.h"
#include "tui/recent-hours.h"
#include "wire/codec.h"

#define NOW (UINT64_C(1793707200) * USEC_PER_SEC + 20 * USEC_PER_MINUTE) /* 2026-11-03T12:20:00Z */
#define N_CHECKS 10000

typedef struct World {
        sd_event *event;
        Server *server;
        ActionContext context;
        RecentHours *recent;
        PastReader *reader;
        GPtrArray *checks;
        List *list;
        usec_t now;
        unsigned n_redraws;
        /* of the daemon */
        unsigned n_calls;
        HistoryFilter *filter; /* of the last call that had one */
        const char *unknown;   /* a check that the history lacks */
        const char *error;     /* of every call */
} World;

/* ---- the daemon ---- */

/* The first slot has an outage. */
static void append_slots(GString *json, const char *name, unsigned n) {
        g_string_append_printf(json, "\"%s\":[", name);
        for (unsigned i = 0; i < n; i++)
                g_string_append_printf(json, "%s\"2026-%02u-%02u 3000 %d 0 0 0 0\"", i > 0 ? "," : "",
                                1 + i / 30, 1 + i % 30, i == 0);
        g_string_append(json, "]}");
}

static void answer_report(const World *w, sd_bus_message *call) {
        g_autoptr(GString) json = g_string_new("{\"range\":{\"complete\":true},\"report\":[");

        for (char **id = w->filter->checks; *id; id++) {
                g_string_append_printf(json,
                                "%s{\"id\":\"%s\",\"availability\":\"99.950\",\"coverage\":\"98.000\",",
                                id > w->filter->checks ? "," : "", *id);
                append_slots(json, w->filter->days ? "days" : "hours",
                                w->filter->days ? PAST_DAYS : BAR_HOURS);
        }
        g_string_append(json, "]}");
        server_answer(call, json->str);
}

/* As from the real daemon, the gaps come first, and the outages oldest first. */
static void answer_incidents(sd_bus_message *call) {
        g_autoptr(GString) json = g_string_new("{\"incidents\":[");
        const char *cursor;

        g_assert_cmpint(sd_bus_message_read(call, "s", &cursor), >, 0);
        if (!*cursor) {
                server_answer(call,
                                "{\"next_cursor\":\"more\",\"incidents\":[{\"kind\":\"gap\","
                                "\"start\":\"2026-11-02T05:00:00Z\",\"end\":\"2026-11-02T05:01:00Z\"}]}");
                return;
        }
        for (unsigned day = 10; day < 20; day++)
                g_string_append_printf(json,
                                "{\"start\":\"2026-10-%uT04:00:00Z\",\"end\":\"2026-10-%uT04:02:05Z\","
                                "\"down\":125,\"cause\":\"status 503\"},",
                                day, day);
        g_string_append(json, "{\"start\":\"2026-11-03T12:00:00Z\",\"down\":60,\"cause\":\"\\u001b[2J\"}]}");
        server_answer(call, json->str);
}

static void read_filter(World *w, sd_bus_message *call) {
        g_autoptr(GString) json = g_string_new(NULL);
        g_autofree char *error = NULL;

        w->filter = history_filter_free(w->filter);
        g_assert_cmpint(message_read_json(call, "a{sv}", json, &error), >=, 0);
        g_assert_cmpint(codec_decode_as(&history_filter_type, json->str, json->len, CODEC_PEOPLE,
                                        (void **) &w->filter, &error),
                        >=, 0);
}

static void on_call(void *userdata, sd_bus_message *call, const char *method) {
        World *w = userdata;

        w->n_calls++;
        if (w->error) {
                g_assert_cmpint(sd_bus_reply_method_errorf(call, w->error, "The disk is broken."), >=, 0);
                return;
        }
        if (g_str_equal(method, "GetResponseTimes")) {
                server_answer(call, "{\"response_times\":["
                                    "{\"start\":\"2026-11-03T08:00:00Z\",\"count\":1,\"sum\":10000,"
                                    "\"minimum\":10000,\"maximum\":10000},"
                                    "{\"start\":\"2026-11-03T12:00:00Z\",\"count\":1,\"sum\":70000,"
                                    "\"minimum\":70000,\"maximum\":70000}]}");
                return;
        }
        read_filter(w, call);
        if (w->unknown && g_strv_contains((const char *const *) w->filter->checks, w->unknown))
                server_refuse(call, "NotFound", "No such check.");
        else if (g_str_equal(method, "GetReport"))
                answer_report(w, call);
        else
                answer_incidents(call);
}

/* ---- the dashboard ---- */

static void on_redraw(void *userdata) {
        ((World *) userdata)->n_redraws++;
}

static void world_init(World *w) {
        ClientError error = {};

        *w = (World){ .now = NOW, .context = { .redraw = on_redraw, .userdata = w, .ascii = true } };
        g_assert_cmpint(sd_event_new(&w->event), >=, 0);
        w->server = server_new(w->event, on_call, w);
        g_assert_cmpint(client_new(&(ClientOptions){ .way = CLIENT_ADDRESS,
                                                   .where = server_path(w->server) },
                                        w->event, &w->context.client, &error),
                        >=, 0);
        w->recent = recent_hours_new(&w->context);
        w->reader = past_reader_new(w->context.client, "c0", on_redraw, w);
        w->checks = g_ptr_array_new_with_free_func(check_info_free_item);
        w->list = list_new(tab_models[TAB_CHECKS]);
        list_set_chart(w->list, recent_hours_chart, w->recent);
}

static void world_done(World *w) {
        (void) list_free(w->list);
        g_ptr_array_unref(w->checks);
        (void) recent_hours_free(w->recent);
        (void) past_reader_free(w->reader);
        (void) client_free(w->context.client);
        (void) server_free(w->server);
        (void) sd_event_unref(w->event);
        (void) history_filter_free(w->filter);
}

static void add_checks(World *w, unsigned n) {
        for (unsigned i = 0; i < n; i++) {
                CheckInfo *check = check_info_new();

                check->check.id = g_strdup_printf("c%u", i);
                check->check.name = g_strdup(check->check.id);
                check->state = CHECK_UP;
                g_ptr_array_add(w->checks, check);
        }
        list_set_rows(w->list, w->checks, w->now);
}

static void wait_for_redraws(World *w, unsigned n) {
        for (const unsigned end = w->n_redraws + n; w->n_redraws < end;)
                g_assert_cmpint(sd_event_run(w->event, USEC_PER_MINUTE), >, 0);
}

/* Three rows. The caller frees the picture. */
static char *draw(World *w, unsigned width) {
        _cleanup_(canvas_freep) Canvas *canvas = canvas_new_memory(width, 4);
        g_autoptr(GPtrArray) visible = NULL;

        list_draw(w->list, canvas, w->now);
        visible = list_visible(w->list);
        recent_hours_want(w->recent, visible, w->now);
        return canvas_dump(canvas);
}

static void assert_rows(World *w, unsigned width, const char *expected) {
        g_autofree char *dump = draw(w, width);

        g_assert_cmpstr(strchr(dump, '\n') + 1, ==, expected);
}

/* checks: the IDs that the next call has, with commas */
static void assert_asks(World *w, const char *checks) {
        g_autofree char *asked = NULL;

        g_free(draw(w, 60));
        wait_for_redraws(w, 1);
        asked = g_strjoinv(",", w->filter->checks);
        g_assert_cmpstr(asked, ==, checks);
}

/* The daemon answers in order, so an earlier call would be counted before this one. */
static void assert_asks_nothing(World *w) {
        const unsigned n_calls = w->n_calls;
        const char *error = w->error;

        g_free(draw(w, 60));
        w->error = SD_BUS_ERROR_FAILED;
        past_reader_read(w->reader, w->now);
        while (!past_reader_past(w->reader)->problem)
                wait_for_redraws(w, 1);
        w->error = error;
        g_assert_cmpuint(w->n_calls, ==, n_calls + 1);
}

/* ---- bars ---- */

static void test_bars(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        add_checks(&w, 1);
        assert_rows(&w, 60, "c0    ● up   -      -\n\n\n");
        wait_for_redraws(&w, 1);
        g_assert_cmpuint(w.filter->to, ==, NOW + 40 * USEC_PER_MINUTE);
        g_assert_cmpuint(w.filter->to - w.filter->from, ==, USEC_PER_DAY);
        assert_rows(&w, 58, "c0    ● up   -      -     #_______________________\n\n\n");
        assert_rows(&w, 57, "c0    ● up   -      -     ____________\n\n\n");
        assert_rows(&w, 45, "c0    ● up   -      -     ________\n\n\n");
}

static void test_present_outage(void) {
        _cleanup_(world_done) World w;
        CheckInfo *check;

        world_init(&w);
        add_checks(&w, 1);
        assert_asks(&w, "c0");
        check = g_ptr_array_index(w.checks, 0);
        check->state = CHECK_DOWN;
        assert_rows(&w, 45, "c0    ● down  -      -     _______#\n\n\n");
        check->holds = object_list_new(&hold_info_type);
        g_ptr_array_add(check->holds, hold_info_copy(&(HoldInfo){ .kind = HOLD_MAINTENANCE }));
        assert_rows(&w, 51, "c0    ● down (maint)  -      -     ________  maint…\n\n\n");
}

static void test_only_visible_rows(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        add_checks(&w, N_CHECKS);
        assert_asks(&w, "c0,c1,c2");
        assert_asks_nothing(&w);

        /* The pages that pass while a call is pending are never asked for. */
        for (unsigned i = 0; i < 50; i++) {
                g_assert_true(list_key(w.list, &(Key){ .kind = TYPED_PAGE_DOWN }));
                g_free(draw(&w, 60));
        }
        assert_asks(&w, "c3");
        assert_asks(&w, "c148,c149,c150");
        assert_asks_nothing(&w);
}

static void test_refresh(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        add_checks(&w, 2);
        assert_asks(&w, "c0,c1");
        ((CheckInfo *) g_ptr_array_index(w.checks, 1))->since = w.now;
        assert_asks(&w, "c1");
        w.now += RECENT_HOURS_REFRESH_USEC - 1;
        assert_asks_nothing(&w);
        w.now++;
        assert_asks(&w, "c0,c1");
        w.now -= USEC_PER_HOUR;
        assert_asks(&w, "c0,c1");
        recent_hours_expire(w.recent);
        assert_asks(&w, "c0,c1");
}

static void test_unknown_check(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        add_checks(&w, 3);
        w.unknown = "c1";
        assert_asks(&w, "c0,c1,c2");
        assert_asks(&w, "c0");
        assert_asks(&w, "c1");
        assert_asks(&w, "c2");
        assert_asks_nothing(&w);
        g_assert_null(recent_hours_problem(w.recent));
        assert_rows(&w, 45,
                        "c0    ● up   -      -     ________\n"
                        "c1    ● up   -      -\n"
                        "c2    ● up   -      -     ________\n");

        w.now += RECENT_HOURS_REFRESH_USEC;
        assert_asks(&w, "c0,c2");
        assert_asks(&w, "c1");
}

static void test_unavailable(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        add_checks(&w, 10);
        w.error = SD_BUS_ERROR_UNKNOWN_METHOD;
        g_free(draw(&w, 60));
        wait_for_redraws(&w, 1);
        g_assert_nonnull(strstr(recent_hours_problem(w.recent), "too old"));
        g_assert_true(list_key(w.list, &(Key){ .kind = TYPED_END }));
        assert_asks_nothing(&w);

        w.error = BUS_NAME ".Error.Refused";
        recent_hours_expire(w.recent);
        g_free(draw(&w, 60));
        wait_for_redraws(&w, 1);
        g_assert_cmpstr(recent_hours_problem(w.recent), ==, "The disk is broken.");

        w.error = NULL;
        w.now += RECENT_HOURS_REFRESH_USEC;
        assert_asks(&w, "c7,c8,c9");
        g_assert_null(recent_hours_problem(w.recent));
}

/* ---- the detail view ---- */

static char *past_text(const World *w, unsigned width) {
        g_autoptr(GPtrArray) lines = lines_new();
        _cleanup_(canvas_freep) Canvas *canvas = NULL;

        past_add_lines(past_reader_past(w->reader), width, /* ascii= */ true, lines);
        canvas = canvas_new_memory(width, lines->len);
        for (unsigned i = 0; i < lines->len; i++)
                canvas_line(canvas, (int) i, 0, width, g_ptr_array_index(lines, i));
        return canvas_dump(canvas);
}

static void assert_past(const World *w, unsigned width, const char *part) {
        g_autofree char *text = past_text(w, width);

        if (!strstr(text, part))
                g_error("Expected:\n%s\nin:\n%s", part, text);
}

static void test_past(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        past_reader_read(w.reader, NOW);
        past_reader_read(w.reader, NOW); /* no effect */
        assert_past(&w, 76, "HISTORY  Reading …\n");
        wait_for_redraws(&w, 4);
        g_assert_cmpuint(w.n_calls, ==, 4);
        g_assert_cmpstr(w.filter->time_zone, ==, "UTC");
        g_assert_cmpuint(w.filter->to - w.filter->from, ==, PAST_DAYS * USEC_PER_DAY);
        assert_past(&w, 76,
                        "90 DAYS  availability 99.950%, observed 98.000%\n"
                        "2026-01-01 #____________________________________________ 2026-02-15\n"
                        "2026-02-16 _____________________________________________ 2026-03-30\n"
                        "_ up  # down\n"
                        "\n"
                        "RESPONSE TIMES  mean 40ms, min 10ms, max 70ms; tallest block 70ms\n"
                        "7 days ago                                         .# now\n"
                        "\n"
                        "INCIDENTS  The newest 10 of 12. \"quctl history\" lists all.\n"
                        "START                END       DOWN  CAUSE\n"
                        "2026-11-03 12:00:00  ongoing   1m    \\x1b[2J\n"
                        "2026-11-02 05:00:00  05:01:00  -     not observed for 1m: gap in the record\n"
                        "2026-10-19 04:00:00  04:02:05  2m5s  status 503\n");
        assert_past(&w, 112, "__ 2026-03-30\n");
        assert_past(&w, 112, "%\n2026-01-01 #______________________________________________");
        assert_past(&w, 1, "…\n");

        /* A failed refresh keeps what is known. */
        w.error = BUS_NAME ".Error.Refused";
        past_reader_read(w.reader, NOW);
        wait_for_redraws(&w, 1);
        assert_past(&w, 76, "90 DAYS");
        assert_past(&w, 76, "HISTORY  The disk is broken.\n");

        w.error = NULL;
        past_reader_read(w.reader, NOW);
        wait_for_redraws(&w, 4);
        assert_past(&w, 76, "The newest 10 of 12.");
}

static void test_past_unknown(void) {
        _cleanup_(world_done) World w;

        world_init(&w);
        w.unknown = "c0";
        past_reader_read(w.reader, NOW);
        wait_for_redraws(&w, 1);
        assert_past(&w, 76, "HISTORY  Nothing is recorded about this check yet.\n");
        past_reader_read(w.reader, NOW); /* the view may close while a call is pending */
}

static void test_unstable_periods_are_asked_for(void) {
        _cleanup_(world_done) World w;
        const Past *past;

        world_init(&w);
        past = past_reader_past(w.reader);
        past_reader_read(w.reader, w.now);
        while (!past->incidents && !past->problem)
                wait_for_redraws(&w, 1);
        g_assert_null(past->problem);
        g_assert_true(w.filter->unstable);
}

/* The history does not know whether votes were missing, or the report of a server. */
static void test_blind_time(void) {
        const IncidentRow row = { .kind = INCIDENT_ROW_BLIND, .start = USEC_PER_DAY };
        g_autofree char *text = incident_cause_text(&row, row.start + 5 * USEC_PER_MINUTE);

        g_assert_cmpstr(text, ==, "not observed for 5m: no current result");
}

int main(int argc, char *argv[]) {
        g_assert_true(g_setenv("TZ", "UTC", /* overwrite= */ TRUE));
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/history/bars", test_bars);
        g_test_add_func("/history/present-outage", test_present_outage);
        g_test_add_func("/history/only-visible-rows", test_only_visible_rows);
        g_test_add_func("/history/refresh", test_refresh);
        g_test_add_func("/history/unknown-check", test_unknown_check);
        g_test_add_func("/history/unavailable", test_unavailable);
        g_test_add_func("/history/past", test_past);
        g_test_add_func("/history/blind-time", test_blind_time);
        g_test_add_func("/history/past-unknown", test_past_unknown);
        g_test_add_func("/tui/history/unstable-periods-are-asked-for", test_unstable_periods_are_asked_for);
        return g_test_run();
}
