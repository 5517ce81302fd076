/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/details.h"

#include "applet/resources.h"
#include "applet/text.h"
#include "base/list.h"
#include "base/text.h"
#include "display/chart.h"
#include "display/history-text.h"
#include "display/incident.h"
#include "display/past.h"
#include "display/why.h"

#define VOTES_SECONDS 5 /* between two readings */
#define TICKS_PER_PAST 12

struct Details {
        AdwBin *place;
        Row *row;
        const Board *board;
        Feed *feed;
        void (*shown)(void *userdata);
        void *userdata;

        Client *client; /* NULL until the feed has one */
        PastReader *past;
        bool is_asking;
        bool lists_findings; /* so the detail would repeat them */
        unsigned timer, redraw;
        unsigned ticks; /* until the past is read again */
        usec_t since_usec;

        CheckWidgets check;
        GtkWidget *maintenance, *acknowledge_one;
        GtkLabel *target;
        GtkWidget *days, *votes_group;
        AdwPreferencesGroup *report_group;
        GtkListBox *figures, *votes, *report, *incidents;
};

/* ---- lists of titles and texts ---- */

typedef struct Lines {
        GtkListBox *box;
        int n;
} Lines;

/* Reuses the rows, so that the keyboard focus stays. */
static void lines_append(Lines *lines, const char *title, const char *text) {
        GtkWidget *row = GTK_WIDGET(gtk_list_box_get_row_at_index(lines->box, lines->n++));
        g_autofree char *safe_title = shown_text(title), *safe_text = shown_text(text);

        if (!row) {
                row = adw_action_row_new();
                adw_preferences_row_set_use_markup(ADW_PREFERENCES_ROW(row), FALSE);
                gtk_list_box_append(lines->box, row);
        }
        adw_preferences_row_set_title(ADW_PREFERENCES_ROW(row), safe_title);
        adw_action_row_set_subtitle(ADW_ACTION_ROW(row), safe_text);
}

static void lines_finish(const Lines *lines) {
        for (GtkListBoxRow *row; (row = gtk_list_box_get_row_at_index(lines->box, lines->n));)
                gtk_list_box_remove(lines->box, GTK_WIDGET(row));
}

static void describe_lines(GtkListBox *box, const char *name, GString *text) {
        GtkListBoxRow *row;

        for (int i = 0; (row = gtk_list_box_get_row_at_index(box, i)); i++)
                g_string_append_printf(text, "%s\t%s\t%s\n", name,
                                adw_preferences_row_get_title(ADW_PREFERENCES_ROW(row)),
                                adw_action_row_get_subtitle(ADW_ACTION_ROW(row)));
}

/* ---- votes ---- */

static void append_vote(Lines *lines, const ExplainedVote *vote) {
        const bool is_ok = g_strcmp0(vote->result, "ok") == 0;
        g_autofree char *time = text_response_time(vote->total), *age = text_age(vote->age);
        g_autofree char *title = g_strdup_printf("%s: %s",
                        (text_is_set(vote->name) ? vote->name : vote->node_id) ?: "", vote->result ?: "");
        g_autofree char *text = NULL;
        const char *what = text_is_set(vote->detail) ? vote->detail : is_ok && vote->total > 0 ? time : "";

        if (g_strcmp0(vote->result, "silent") != 0)
                text = g_strdup_printf("%s ago%s%s%s", age, vote->counts ? "" : ", does not count",
                                *what ? " · " : "", what);
        lines_append(lines, title, text);
}

static void show_votes(const Details *details, const Explanation *explanation, const char *error) {
        const bool is_wanted = !explanation || !why_is_about_beats(explanation);
        Lines lines = { details->votes };

        if (is_wanted && explanation)
                FOREACH (const ExplainedVote, vote, explanation->votes)
                        append_vote(&lines, vote);
        if (is_wanted && lines.n == 0)
                lines_append(&lines, "No votes are known", error);
        lines_finish(&lines);
        gtk_widget_set_visible(details->votes_group, is_wanted);
}

/* ---- the report of a server or job ---- */

static void append_report(Lines *lines, const Explanation *explanation, usec_t now) {
        g_autofree char *time = explanation->last_beat > 0 ? text_time(explanation->last_beat) : NULL;
        g_autoptr(GPtrArray) report = lines_new();

        lines_append(lines, "Last report", time ?: "None yet");
        why_add_report(report, explanation, &(WhyStyle){ .now_realtime = now, .as_cells = true });
        FOREACH (const Line, line, report) {
                g_autoptr(GString) text = g_string_new(NULL);

                for (unsigned i = 0; i < line->spans->len; i++)
                        g_string_append(text, g_array_index(line->spans, Span, i).text);
                if (text->len > 0)
                        lines_append(lines, text->str, NULL);
        }
}

static void show_report(Details *details, const Explanation *explanation) {
        Lines lines = { details->report };

        details->lists_findings = explanation && why_has_current_findings(explanation);
        if (explanation && why_is_about_beats(explanation)) {
                adw_preferences_group_set_title(details->report_group, why_report_title(explanation) ?: "");
                append_report(&lines, explanation, client_time(details->client));
        }
        lines_finish(&lines);
        gtk_widget_set_visible(GTK_WIDGET(details->report_group), lines.n > 0);
}

static void on_explained(void *userdata, const ClientError *error, const Answer *answer) {
        const Explanation *explanation = error ? NULL : answer->explanation;
        Details *details = userdata;

        details->is_asking = false;
        show_votes(details, explanation, error ? error->text : NULL);
        show_report(details, explanation);
        (void) details_update(details);
        details->shown(details->userdata);
}

/* ---- the past ---- */

static char *day_text(const ReportSlot *slot) {
        GString *text = g_string_new(slot->label);
        g_autofree char *unstable = text_seconds(slot->seconds.unstable);

        for (TimeClass kind = 0; kind < TIME_ABSENT; kind++) {
                g_autofree char *length = text_seconds(slot->seconds.of[kind]);

                if (slot->seconds.of[kind] > 0)
                        g_string_append_printf(text, "\n%s %s",
                                        kind == TIME_BLIND ? mark_meaning(MARK_BLIND)
                                                           : time_class_to_string(kind),
                                        length);
        }
        if (slot->seconds.unstable > 0)
                g_string_append_printf(
                                text, "\n%s %s of the time up", mark_meaning(MARK_UNSTABLE), unstable);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void show_days(const Details *details, const ReportRow *report) {
        char *const *slots = report ? report->days : NULL;

        for (GtkWidget *day = gtk_widget_get_first_child(details->days); day;
                        day = gtk_widget_get_next_sibling(day)) {
                g_autofree char *css_class = NULL, *text = NULL, *safe = NULL;
                const char *next = slots && *slots ? *slots++ : NULL;
                ReportSlot slot;

                if (!next || report_slot_parse(next, &slot) < 0)
                        continue;
                css_class = g_strdelimit(g_strdup(mark_meaning(mark_of_seconds(&slot.seconds))), " ", '-');
                text = day_text(&slot);
                safe = g_utf8_make_valid(text, -1);
                gtk_widget_set_css_classes(day, (const char *[]){ css_class, NULL });
                gtk_widget_set_tooltip_text(day, safe);
        }
}

static void show_figures(const Details *details, const Past *past) {
        g_autofree char *times = text_response_times(past->response_times);
        Lines lines = { details->figures };

        if (past->report) {
                g_autofree char *figures = text_figures(past->report);

                figures[0] = g_ascii_toupper(figures[0]);
                lines_append(&lines, figures, past->range.complete ? NULL : HISTORY_INCOMPLETE_TEXT);
        }
        if (times)
                lines_append(&lines, "Response time in the last 7 days", times);
        if (past->problem || lines.n == 0)
                lines_append(&lines, past->problem ?: "Nothing is recorded yet", NULL);
        lines_finish(&lines);
}

static void show_incidents(const Details *details, const Past *past) {
        Lines lines = { details->incidents };

        FOREACH (const IncidentRow, incident, past->incidents) {
                g_autofree char *start = text_in_zone(incident->start, past->zone, "%F %T");
                g_autofree char *end = incident_end_text(incident, past->zone);
                g_autofree char *title = g_strdup_printf("%s – %s", start, end);
                g_autofree char *cause = incident_cause_text(incident, past->range.until);

                lines_append(&lines, title, cause);
        }
        if (lines.n == 0)
                lines_append(&lines, past->incidents ? "None is recorded" : "Not known", NULL);
        lines_finish(&lines);
}

static gboolean on_redraw(void *userdata) {
        Details *details = userdata;
        const Past *past = past_reader_past(details->past);

        details->redraw = 0;
        show_days(details, past->report);
        show_figures(details, past);
        show_incidents(details, past);
        details->shown(details->userdata);
        return G_SOURCE_REMOVE;
}

static void on_past(void *userdata) {
        Details *details = userdata;

        if (details->redraw == 0)
                details->redraw = g_idle_add(on_redraw, details);
}

/* ---- reading ---- */

static gboolean on_tick(void *userdata) {
        Details *details = userdata;
        g_autofree char *json = client_arguments("id_or_name", details->row->id, NULL);
        Client *client = feed_client(details->feed);

        if (!client)
                return G_SOURCE_CONTINUE;
        if (!details->client) {
                details->client = client;
                details->past = past_reader_new(client, details->row->id, on_past, details);
        }
        if (!details->is_asking)
                client_ask(client, "ExplainCheck", json, on_explained, details);
        details->is_asking = true;
        if (details->ticks-- == 0 || past_reader_past(details->past)->problem) {
                details->ticks = TICKS_PER_PAST;
                past_reader_read(details->past, client_time(client));
        }
        return G_SOURCE_CONTINUE;
}

bool details_update(Details *details) {
        const Row *row = details->row;
        g_autofree char *target = g_strconcat(row->type, *row->target ? " · " : "", row->target, NULL);
        g_autoptr(GPtrArray) escalating = card_escalating(row->card);

        if (row->since_usec != details->since_usec)
                details->ticks = 0;
        details->since_usec = row->since_usec;
        check_widgets_show(&details->check, row, details->board);
        if (details->lists_findings)
                label_show(details->check.detail, "");
        gtk_widget_set_visible(details->acknowledge_one,
                        details->board->is_current && row_can_acknowledge(row) && escalating->len > 1);
        label_show(details->target, target);
        gtk_widget_set_visible(details->maintenance, details->board->is_current &&
                                                                     row->state != ROW_DISABLED &&
                                                                     !row_has_hold(row, HOLD_MAINTENANCE));
        return board_find(details->board, row->id) == row;
}

void details_describe(const Details *details, GString *text) {
        g_string_append(text, "details\t");
        check_widgets_describe(&details->check, text);
        describe_lines(details->figures, "figure", text);
        describe_lines(details->report, "report", text);
        describe_lines(details->votes, "vote", text);
        describe_lines(details->incidents, "incident", text);
        g_string_append_printf(text, "today\t%s\n",
                        gtk_widget_get_tooltip_text(gtk_widget_get_last_child(details->days)) ? "recorded"
                                                                                              : "");
}

/* ---- lifecycle ---- */

Details *details_new(AdwBin *place, Row *row, const Board *board, Feed *feed, void (*shown)(void *userdata),
                void *userdata) {
        g_autoptr(GtkBuilder) builder = gtk_builder_new_from_resource(RESOURCE("details.ui"));
        Details *details = g_new(Details, 1);

        *details = (Details){
                place,
                g_object_ref(row),
                board,
                feed,
                shown,
                userdata,
                .check = { BUILT(builder, "icon"), BUILT(builder, "name"), BUILT(builder, "detail"),
                                BUILT(builder, "state"), BUILT(builder, "acknowledge") },
                .maintenance = BUILT(builder, "maintenance"),
                .target = BUILT(builder, "target"),
                .days = BUILT(builder, "days"),
                .figures = BUILT(builder, "figures"),
                .votes = BUILT(builder, "votes"),
                .votes_group = BUILT(builder, "votes_group"),
                .report = BUILT(builder, "report"),
                .report_group = BUILT(builder, "report_group"),
                .acknowledge_one = BUILT(builder, "acknowledge_one"),
                .incidents = BUILT(builder, "incidents"),
        };
        for (unsigned i = 0; i < PAST_DAYS; i++)
                gtk_box_append(GTK_BOX(details->days), adw_bin_new());
        gtk_actionable_set_action_target(GTK_ACTIONABLE(details->maintenance), "s", row->id);
        gtk_actionable_set_action_name(GTK_ACTIONABLE(details->maintenance), "app.maintenance");
        gtk_actionable_set_action_target(
                        GTK_ACTIONABLE(details->acknowledge_one), "^as", (const char *[]){ row->id, NULL });
        gtk_actionable_set_action_name(GTK_ACTIONABLE(details->acknowledge_one), "app.acknowledge");
        adw_bin_set_child(place, BUILT(builder, "page"));
        (void) details_update(details);
        (void) on_tick(details);
        details->timer = g_timeout_add_seconds(VOTES_SECONDS, on_tick, details);
        return details;
}

Details *details_free(Details *details) {
        if (!details)
                return NULL;

        if (details->client)
                client_forget(details->client, details);
        (void) past_reader_free(details->past);
        g_clear_handle_id(&details->timer, g_source_remove);
        g_clear_handle_id(&details->redraw, g_source_remove);
        adw_bin_set_child(details->place, NULL);
        g_object_unref(details->row);
        g_free(details);
        return NULL;
}
