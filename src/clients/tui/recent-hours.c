/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/recent-hours.h"

#include <errno.h>
#include <string.h>

#include "client/history.h"
#include "display/cells.h"
#include "display/chart.h"
#include "display/history-text.h"

#define BATCH_MAX 200 /* checks in one call; their hours fit into one part of an answer */

typedef struct Bar {
        char **hours;     /* BAR_HOURS of them; NULL: unknown */
        usec_t asked_at;  /* 0: it must be asked for */
        usec_t wanted_at; /* when it was last visible */
        usec_t since;     /* of the check's state, at asked_at */
        bool is_asked;    /* it is part of the pending call */
        /* One check that the history lacks fails a whole call. Its checks are then asked for one by one. */
        bool is_suspect;
} Bar;

struct RecentHours {
        ActionContext *context;
        GHashTable *bars; /* check ID -> Bar */
        unsigned n_asked; /* checks in the pending call */
        usec_t asked_at;  /* of the last call */
        char *problem;
};

/* ---- lifecycle ---- */

static void bar_free(void *p) {
        Bar *bar = p;

        g_strfreev(bar->hours);
        g_free(bar);
}

RecentHours *recent_hours_new(ActionContext *context) {
        RecentHours *recent = g_new0(RecentHours, 1);

        recent->context = context;
        recent->bars = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, bar_free);
        return recent;
}

RecentHours *recent_hours_free(RecentHours *recent) {
        if (!recent)
                return NULL;

        client_forget(recent->context->client, recent);
        g_hash_table_unref(recent->bars);
        g_free(recent->problem);
        g_free(recent);
        return NULL;
}

/* ---- the answer ---- */

static void end_call(RecentHours *recent, const ClientError *error) {
        const bool is_unknown = error && error->code == -ENOENT;
        GHashTableIter iter;
        Bar *bar;

        g_hash_table_iter_init(&iter, recent->bars);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &bar)) {
                if (!bar->is_asked)
                        continue;
                bar->is_asked = false;
                bar->is_suspect = is_unknown;
                g_clear_pointer(&bar->hours, g_strfreev);
                if (is_unknown && recent->n_asked > 1)
                        bar->asked_at = 0;
        }
        recent->n_asked = 0;
        g_free(recent->problem);
        recent->problem = error && !is_unknown ? history_error_text(error) : NULL;
}

static void on_report(void *userdata, const ClientError *error, const Answer *answer) {
        RecentHours *recent = userdata;
        const GPtrArray *rows = answer ? answer->report : NULL;

        end_call(recent, error);
        FOREACH (const ReportRow, row, rows) {
                Bar *bar = g_hash_table_lookup(recent->bars, row->id ?: "");

                if (!bar || !row->hours || g_strv_length(row->hours) != BAR_HOURS)
                        continue;
                g_strfreev(bar->hours);
                bar->hours = g_strdupv(row->hours);
        }
        recent->context->redraw(recent->context->userdata);
}

/* ---- the question ---- */

/* Also true after the clock stepped back. */
static bool is_old(usec_t then, usec_t now_realtime) {
        return now_realtime < then || now_realtime - then >= RECENT_HOURS_REFRESH_USEC;
}

static gboolean is_unwanted(void *id, void *bar, void *now_realtime) {
        return is_old(((const Bar *) bar)->wanted_at, *(const usec_t *) now_realtime);
}

static Bar *want_bar(RecentHours *recent, const char *id, usec_t now_realtime) {
        Bar *bar = g_hash_table_lookup(recent->bars, id);

        if (!bar) {
                bar = g_new0(Bar, 1);
                (void) g_hash_table_insert(recent->bars, g_strdup(id), bar);
        }
        bar->wanted_at = now_realtime;
        return bar;
}

/* Returns the IDs for the next call, which are borrowed from the checks. */
static GPtrArray *choose(RecentHours *recent, const GPtrArray *checks, usec_t now_realtime) {
        GPtrArray *ids = g_ptr_array_new();
        bool is_full = false;

        FOREACH (const CheckInfo, check, checks) {
                Bar *bar = check->check.id ? want_bar(recent, check->check.id, now_realtime) : NULL;

                if (!bar || is_full || (bar->is_suspect && ids->len > 0))
                        continue;
                if (!is_old(bar->asked_at, now_realtime) && bar->since == check->since)
                        continue;
                bar->is_asked = true;
                bar->asked_at = now_realtime;
                bar->since = check->since;
                g_ptr_array_add(ids, check->check.id);
                is_full = bar->is_suspect || ids->len == BATCH_MAX;
        }
        return ids;
}

void recent_hours_want(RecentHours *recent, const GPtrArray *checks, usec_t now_realtime) {
        const usec_t to = (now_realtime / USEC_PER_HOUR + 1) * USEC_PER_HOUR;
        HistoryFilter filter = { .from = usec_sub(to, BAR_HOURS * USEC_PER_HOUR), .to = to, .hours = true };
        g_autoptr(GPtrArray) ids = NULL;
        g_autofree char *json = NULL;

        if (recent->n_asked > 0 || (recent->problem && !is_old(recent->asked_at, now_realtime)))
                return;
        ids = choose(recent, checks, now_realtime);
        if (ids->len == 0)
                return;

        (void) g_hash_table_foreach_remove(recent->bars, is_unwanted, &now_realtime);
        recent->n_asked = ids->len;
        recent->asked_at = now_realtime;
        g_ptr_array_add(ids, NULL);
        filter.checks = (char **) ids->pdata;
        filter.unstable = true;
        json = client_history_arguments(&filter, /* cursor= */ NULL);
        client_ask(recent->context->client, "GetReport", json, on_report, recent);
}

void recent_hours_expire(RecentHours *recent) {
        GHashTableIter iter;
        Bar *bar;

        recent->asked_at = 0;
        g_hash_table_iter_init(&iter, recent->bars);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &bar))
                bar->asked_at = 0;
}

/* ---- questions ---- */

/* Whether the history will count this second as down. */
static bool is_down_now(const CheckInfo *check) {
        FOREACH (const HoldInfo, hold, check->holds)
                if (hold->kind == HOLD_MAINTENANCE)
                        return false;
        return check_is(check, CHECK_DOWN) && check->stale_since == 0;
}

void recent_hours_chart(void *userdata, const void *row, unsigned width, Line *line) {
        const RecentHours *recent = userdata;
        const CheckInfo *check = row;
        const Bar *bar = g_hash_table_lookup(recent->bars, check->check.id ?: "");
        g_autofree char *outage = NULL;
        char *hours[BAR_HOURS];

        if (!bar || !bar->hours)
                return;
        memcpy(hours, bar->hours, sizeof hours);
        /* The history ends up to a minute ago, and would contradict the state beside it. */
        if (is_down_now(check)) {
                outage = report_slot_format("0", &(Seconds){ .of[TIME_DOWN] = 1 });
                hours[BAR_HOURS - 1] = outage;
        }
        chart_add_bar(line, hours + BAR_HOURS - width, width, recent->context->ascii);
}

const char *recent_hours_problem(const RecentHours *recent) {
        return recent->problem;
}
