/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/why.h"

#include <assert.h>
#include <string.h>

#include "api/container.h"
#include "base/text.h"
#include "client/hold-text.h"
#include "display/cells.h"
#include "display/table.h"
#include "display/words.h"
#include "former/screen-text.h"
#include "model/item-note.h"
#include "model/observation.h"
#include "model/vantage.h"

#define WIDE_LEAST 120 /* on narrower terminals, tables omit some columns */

typedef struct Page {
        const Explanation *e;
        const WhyStyle *style;
        GPtrArray *lines;
} Page;

static bool uses_subject_words(const Page *page) {
        return page->style->for_people && !page->style->is_json;
}

static bool is_narrow(const Page *page) {
        return page->style->width > 0 && page->style->width < WIDE_LEAST;
}

/* Scripts may rely on the votes of any check. */
static bool shows_votes(const Page *page) {
        return !page->style->for_people || !why_is_about_beats(page->e);
}

/* ---- words ---- */

static const char *or_dash(const char *text) {
        return text_is_set(text) ? text : "-";
}

/* "850µs", "12.3ms", "1.204s"; "-" for a phase that did not happen; caller frees */
static char *phase_text(usec_t usec) {
        if (usec == 0)
                return g_strdup("-");
        if (usec < USEC_PER_MSEC)
                return g_strdup_printf("%" G_GUINT64_FORMAT "µs", usec);
        if (usec < USEC_PER_SEC)
                return g_strdup_printf("%.1fms", (double) usec / USEC_PER_MSEC);
        return g_strdup_printf("%.3fs", (double) usec / USEC_PER_SEC);
}

static char *span_text(const Page *page, usec_t usec) {
        return page->style->for_people ? duration_text(usec) : usec_to_duration(usec);
}

static Color state_color(const char *state) {
        return g_strcmp0(state, "up") == 0     ? COLOR_GOOD
               : g_strcmp0(state, "down") == 0 ? COLOR_BAD
                                               : COLOR_DIM;
}

/* ---- the pieces ---- */

static Line *add_label(Page *page, const char *label) {
        return lines_add_labelled(page->lines, label);
}

static void add_section(Page *page, const char *title) {
        Line *line;

        (void) lines_add(page->lines);
        line = lines_add(page->lines);
        line->role = LINE_TITLE;
        line_add(line, COLOR_HEADER, title);
}

static void add_table(Page *page, const Table *table) {
        const TableStyle style = {
                .no_header = page->style->no_headers,
                .as_cells = page->style->as_cells,
        };

        table_add_to(table, &style, page->lines);
}

static void add_state(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *since = text_time(e->since);
        g_autofree char *age = text_age(usec_sub(page->style->now_realtime, e->since));
        Line *line = add_label(page, "state");

        line_add(line, e->stale || e->disabled ? COLOR_DIM : state_color(e->state),
                        text_is_set(e->state) ? e->state : "unknown");
        if (e->disabled)
                line_add(line, COLOR_DIM, shows_votes(page) ? " (disabled: not probed)" : " (disabled)");
        if (e->stale) {
                g_autofree char *stale = text_age(e->stale_for);

                line_printf(line, COLOR_NOTICE, " (stale %s: no majority confirms it)", stale);
        }
        if (e->since == 0) {
                line_add(line, COLOR_NONE, ": the nodes have not confirmed a state yet");
                return;
        }
        line_printf(line, COLOR_NONE, " since %s (%s ago)", since, age);
}

static void add_decision(Page *page) {
        const Explanation *e = page->e;
        /* The master decides at the majority, without waiting for the other votes. */
        const char *bound = e->decided_ok + e->decided_not_ok < e->voters ? "at least " : "";
        g_autofree char *shown = screen_text_from_phrase(e->decided_detail);
        Line *line = add_label(page, "changed");

        line_printf(line, COLOR_NONE,
                        "%" G_GUINT64_FORMAT " time%s, last decided by master %s in term %" G_GUINT64_FORMAT
                        ": %s%" G_GUINT64_FORMAT " ok, %s%" G_GUINT64_FORMAT " failing",
                        e->transitions, plural(e->transitions), or_dash(e->decided_by_name), e->decided_term,
                        e->decided_ok > e->decided_not_ok ? bound : "", e->decided_ok,
                        e->decided_not_ok > e->decided_ok ? bound : "", e->decided_not_ok);
        if (text_is_set(e->decided_detail))
                line_printf(line, COLOR_NONE, ": %s", page->style->for_people ? shown : e->decided_detail);
}

static void add_last_change(Page *page) {
        const Explanation *e = page->e;

        if (e->since == 0 || e->transitions == 0)
                return;
        if (!page->style->is_brief && shows_votes(page))
                add_decision(page);
        else if (text_is_set(e->decided_body))
                line_add(add_label(page, "body"), COLOR_NONE, e->decided_body);
        if (e->could_quote_body)
                line_add(add_label(page, "hint"), COLOR_DIM,
                                "with --quote-body, the next DOWN of this check quotes the error page");
}

static void add_voters_note(Page *page) {
        if (text_is_set(page->e->voters_note))
                line_add(add_label(page, "voters"), COLOR_NONE, page->e->voters_note);
        if (page->e->withholds_secret)
                line_add(add_label(page, "hint"), COLOR_DIM,
                                "the nodes in --nodes always probe; with verified TLS, all nodes try");
        if (page->e->down_needs_all)
                line_add(add_label(page, "voters"), COLOR_NONE,
                                explained_votes_unreached_note(page->e->votes));
}

static void add_login(Page *page, const ExplainedVote *vote) {
        g_autofree char *wait = text_age(vote->next_login_in);
        Line *line = add_label(page, "login");

        if (page->e->votes->len > 1)
                line_printf(line, COLOR_NONE, "%s: ", vote->name);
        line_add(line, COLOR_NONE,
                        vote->failed_step == LOGIN_STEP_LOGIN ? "the login has failed"
                                                              : "the request after the login has failed");
        if (vote->next_login_in < USEC_PER_SEC)
                line_add(line, COLOR_NONE, "; the next probe logs in again");
        else
                line_printf(line, COLOR_NONE, "; the next login is in %s", wait);
}

static void add_stability(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *unstable = why_unstable(e, page->style->now_realtime);
        g_autofree char *name = text_shell_word(e->name ?: "");

        if (text_is_set(e->dissent))
                line_printf(add_label(page, "disagrees"), COLOR_NONE, "%s (a minority, so no alert)",
                                e->dissent);
        if (!unstable)
                return;
        line_add(add_label(page, "unstable"), COLOR_NOTICE, unstable);
        line_printf(add_label(page, ""), COLOR_NONE,
                        "The mark means that probes have failed repeatedly, with good ones in between. "
                        "It ends after enough good probes in a row: 10 to 60 minutes at the default "
                        "interval, sooner after heavy failures. "
                        "To turn it off, run \"quctl check edit %s --unstable off\".",
                        name);
}

static bool is_domain(const Page *page) {
        return g_strcmp0(page->e->type, check_kind_to_string(CHECK_DOMAIN)) == 0;
}

static void add_certificate(Page *page) {
        usec_t expires = page->e->certificate_expires;
        g_autofree char *left = text_days_left(expires, page->style->now_realtime),
                        *end = text_time(expires);
        Line *line;

        if (expires == 0)
                return;
        line = add_label(page, is_domain(page) ? "domain" : "cert");
        line_printf(line, COLOR_NONE, "%s, valid until %s", left, end);
        if (text_is_set(page->e->certificate_host)) {
                g_autofree char *text = redirect_certificate_text(
                                page->e->certificate_host, page->e->certificate_name);

                line_printf(line, COLOR_NONE, ", when the %s ends", text);
        } else if (text_is_set(page->e->certificate_name))
                line_printf(line, COLOR_NONE, ", when CA certificate \"%s\" ends",
                                page->e->certificate_name);
}

static void add_hold(Page *page, const HoldInfo *hold) {
        const usec_t now = page->style->now_realtime;
        const bool for_people = page->style->for_people;
        const bool names_end =
                        hold->kind == HOLD_RECOVERING || (for_people && hold->kind == HOLD_ACKNOWLEDGED);
        g_autofree char *text = for_people ? hold_phrase(hold, now) : hold_text(hold, now);
        g_autofree char *until = local_time_text(hold->until, page->style->now_realtime);
        Line *line = add_label(page, "held");

        line_add(line, COLOR_NOTICE, text);
        if (hold->kind == HOLD_MAINTENANCE)
                line_printf(line, COLOR_NONE, " (window %s)", hold->name ?: "");
        else if (hold->kind == HOLD_WAITING || hold->kind == HOLD_ESCALATING)
                line_add(line, COLOR_NONE, ", if the check stays down");
        else if (hold->kind == HOLD_RECOVERING && hold->until >= page->style->now_realtime)
                line_add(line, COLOR_NONE, ", if the check stays up");
        else if (!names_end && hold->until > 0)
                line_printf(line, COLOR_NONE, ", until %s", until);
        if (text_is_set(hold->reason))
                line_printf(line, COLOR_NONE, ": %s", hold->reason);
}

static void add_last_beat(Page *page) {
        const Explanation *e = page->e;
        const bool for_people = page->style->for_people;
        g_autofree char *time = text_time(e->last_beat);
        g_autofree char *last = text_beat(usec_sub(page->style->now_realtime, e->last_beat),
                        e->beat_duration, for_people ? NULL : e->beat_message, for_people);
        Line *line = add_label(page, for_people && why_is_about_server(e) ? "reported" : "last beat");

        if (e->last_beat == 0)
                line_add(line, COLOR_NONE, "none");
        else if (for_people)
                line_printf(line, COLOR_NONE, "%s (%s)", time, last);
        else
                line_add(line, COLOR_NONE, last);
}

static void add_beat(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *every = span_text(page, e->every), *grace = span_text(page, e->grace);
        g_autofree char *next = text_time(e->next_beat), *started = text_time(e->running_since);
        g_autofree char *overdue = text_age(usec_sub(page->style->now_realtime, e->late_since));

        add_last_beat(page);
        if (e->running_since > 0)
                line_printf(add_label(page, "running"), COLOR_NONE, "since %s", started);
        line_printf(add_label(page, "expected"), COLOR_NONE, "%s (%s%s, grace %s)", next,
                        e->every > 0 ? "every " : "", text_is_set(e->schedule) ? e->schedule : every, grace);
        if (e->late_since > 0)
                line_printf(add_label(page, "late"), COLOR_NOTICE, "for %s", overdue);
}

static void add_description(Page *page) {
        g_auto(GStrv) texts = g_strsplit(page->e->description ?: "", "\n", -1);
        const char *label = "about";

        for (char **p = texts; *p; p++)
                if (**p) {
                        line_add(add_label(page, label), COLOR_NONE, *p);
                        label = "";
                }
}

void why_add_escalation(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style) {
        Page page = { .e = explanation, .style = style, .lines = lines };
        const char *label = "ladder"; /* scripts may rely on this key */

        if (style->for_people && list_length(explanation->ladder) > 0)
                add_section(&page, "ESCALATION");
        FOREACH (const LadderStep, step, explanation->ladder) {
                g_autofree char *text = ladder_step_text(step, style->now_realtime);

                line_add(style->for_people ? lines_add(lines) : add_label(&page, label), COLOR_NONE, text);
                label = "";
        }
}

static void add_head(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *alerts = e->alerts ? g_strjoinv(", ", e->alerts) : NULL;
        const char *noun = page->style->for_people && text_is_set(e->beat_source) ? e->beat_source : e->type;

        line_printf(add_label(page, "check"), COLOR_NONE, "%s (%s)", e->name, noun);
        if (!page->style->is_brief)
                line_add(add_label(page, "id"), COLOR_NONE, e->id);
        if (e->grace > 0)
                add_beat(page);
        else if (text_is_set(e->target)) /* an outbound-only node has none */
                line_add(add_label(page, "target"), COLOR_NONE, e->target);
        add_description(page);
        add_state(page);
        if (!shows_votes(page) && g_strcmp0(e->source, EXPLAINED_BY_MASTER) != 0)
                line_add(add_label(page, ""), COLOR_NOTICE,
                                "No master responds, so later beats may be missing here.");
        add_last_change(page);
        if (g_strcmp0(e->state, "down") == 0)
                why_add_incident(page->lines, e, page->style);
        add_voters_note(page);
        FOREACH (const ExplainedVote, vote, e->votes)
                if (vote->counts && vote->failed_step != LOGIN_STEP_NONE)
                        add_login(page, vote);
        add_stability(page);
        add_certificate(page);
        FOREACH (const HoldInfo, hold, e->holds)
                add_hold(page, hold);
        FOREACH (const Withheld, withheld, e->withheld) {
                g_autofree char *text = withheld_text(withheld, uses_subject_words(page));

                line_add(add_label(page, "held"), COLOR_NOTICE, text);
        }
        if (page->style->for_people && g_strcmp0(e->state, "up") == 0)
                why_add_lasting_acknowledgement(page->lines, e);
        line_add(add_label(page, "alerts"), COLOR_NONE,
                        text_is_set(alerts) ? alerts : "none (no notifications are sent)");
}

static void add_rule(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *interval = span_text(page, e->interval), *timeout = span_text(page, e->timeout);
        g_autofree char *fresh = span_text(page, e->fresh_for), *delay = span_text(page, e->confirm_delay);

        add_section(page, "RULE");
        if (g_strcmp0(e->type, "node") == 0)
                line_add(lines_add(page->lines), COLOR_NONE,
                                "A node fails this built-in check if it has been silent for a minute.");
        if (e->grace > 0)
                line_printf(lines_add(page->lines), COLOR_NONE,
                                "Each node votes after a beat, at its deadline, and every %s. A vote counts "
                                "for %s.",
                                interval, fresh);
        else
                line_printf(lines_add(page->lines), COLOR_NONE,
                                "Each voting node probes every %s, with a timeout of %s. A vote counts for "
                                "%s.",
                                interval, timeout, fresh);
        if (e->voters == 0)
                return;
        if (e->each_host)
                return line_printf(lines_add(page->lines), COLOR_NONE,
                                "The state changes after %" G_GUINT64_FORMAT
                                " rounds agree, %s apart. DOWN needs one node that fails in all of them.",
                                e->rounds_needed, delay);
        line_printf(lines_add(page->lines), COLOR_NONE,
                        "The state changes after %" G_GUINT64_FORMAT
                        "%s rounds agree, %s apart. Each round needs %" G_GUINT64_FORMAT
                        " of %" G_GUINT64_FORMAT " node%s%s.",
                        e->rounds_needed, e->rounds_needed > 2 ? "" : " consecutive", delay, e->majority,
                        e->voters, plural(e->voters), e->down_needs_all ? ", or all of them for DOWN" : "");
}

/* ---- votes ---- */

static void add_phases(Table *table, const ExplainedVote *vote) {
        const usec_t phases[] = { vote->resolve, vote->connect, vote->tls, vote->first_byte, vote->total };

        for (size_t i = 0; i < G_N_ELEMENTS(phases); i++) {
                g_autofree char *text = phase_text(phases[i]);

                table_add(table, text);
        }
}

static void add_vote_detail(const Page *page, Table *table, const ExplainedVote *vote) {
        bool differs = vote->certificate_expires > 0 &&
                       vote->certificate_expires != page->e->certificate_expires;
        g_autofree char *left = text_days_left(vote->certificate_expires, page->style->now_realtime);
        g_autofree char *other =
                        g_strdup_printf("other %s: %s", is_domain(page) ? "date" : "certificate", left);

        table_add(table, differs && !text_is_set(vote->detail) ? other : vote->detail);
}

static void add_vote(const Page *page, Table *table, const ExplainedVote *vote) {
        g_autofree char *age = text_age(vote->age), *result = NULL;
        bool is_silent = g_strcmp0(vote->result, "silent") == 0;

        result = g_strdup_printf("%s%s", vote->result, is_silent || vote->counts ? "" : " (too old)");
        table_add(table, vote->name);
        if (!is_narrow(page))
                table_add(table, or_dash(vote->advertise));
        table_add_color(table, result, vote_color(vote));
        table_add(table, is_silent ? "-" : age);
        add_phases(table, vote);
        if (!is_narrow(page))
                table_add(table, or_dash(vote->address));
        add_vote_detail(page, table, vote);
}

static void add_source(Page *page) {
        const Explanation *e = page->e;
        const char *master = or_dash(e->master_name);
        Line *line = lines_add(page->lines);

        if (g_strcmp0(e->source, EXPLAINED_BY_MASTER) == 0)
                line_printf(line, COLOR_NONE, "Counted by the master %s: ", master);
        else if (g_strcmp0(e->source, EXPLAINED_BY_PUSH) == 0)
                line_printf(line, COLOR_NOTICE, "The master %s does not respond. Its last count: ", master);
        else
                line_add(line, COLOR_NOTICE, "There is no master. These are the last known results. ");
        if (g_strcmp0(e->source, EXPLAINED_BY_NODES) != 0)
                line_printf(line, COLOR_NONE,
                                "%" G_GUINT64_FORMAT " ok, %" G_GUINT64_FORMAT " failing, %" G_GUINT64_FORMAT
                                " abstained, of %" G_GUINT64_FORMAT ". ",
                                e->ok, e->not_ok, e->abstained, e->voters);
        if (e->asked > 0)
                line_printf(line, e->answered < e->asked ? COLOR_NOTICE : COLOR_NONE,
                                "%" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " other node%s answered.",
                                e->answered, e->asked, plural(e->asked));
}

static void add_votes(Page *page) {
        static const char *const wide[] = { "NODE", "ADVERTISE", "VOTE", "AGE", "RESOLVE", "CONNECT", "TLS",
                "FIRST BYTE", "TOTAL", "ADDRESS", "DETAIL" };
        static const char *const narrow[] = { "NODE", "VOTE", "AGE", "DNS", "CONN", "TLS", "BYTE", "TOTAL",
                "DETAIL" };
        _cleanup_(table_freep) Table *table = is_narrow(page) ? table_new(narrow, G_N_ELEMENTS(narrow))
                                                              : table_new(wide, G_N_ELEMENTS(wide));
        const GPtrArray *votes = page->e->votes;

        add_section(page, "VOTES");
        add_source(page);
        for (guint i = 0; votes && i < votes->len; i++)
                add_vote(page, table, g_ptr_array_index(votes, i));
        add_table(page, table);
}

/* ---- rounds ---- */

static void add_phase(Page *page) {
        const Explanation *e = page->e;
        g_autofree char *due = phase_text(e->due_in);
        Line *line = lines_add(page->lines);

        if (!text_is_set(e->phase))
                line_add(line, COLOR_NOTICE, "Rounds are not available, because no master responds.");
        else if (g_strcmp0(e->phase, "calm") == 0)
                line_add(line, COLOR_NONE,
                                "No round is running, because no recent vote contradicts the state.");
        else if (g_strcmp0(e->phase, "suspect") == 0)
                line_printf(line, COLOR_NOTICE, "A vote contradicts the state. A round starts in %s.", due);
        else if (g_strcmp0(e->phase, "proposed") == 0)
                line_printf(line, COLOR_NOTICE, "The new state is %s. The cluster is saving the change.",
                                e->candidate);
        else
                line_printf(line, COLOR_NOTICE,
                                "%s %s. So far, %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT
                                " rounds agreed%s%s.",
                                g_strcmp0(e->phase, "round") == 0 ? "A round is running and ends within"
                                                                  : "The next round starts in",
                                due, e->agreed, e->rounds_needed, text_is_set(e->candidate) ? " on " : "",
                                e->candidate ?: "");
}

/* A round number contains the term in its upper 32 bits. */
static void add_round_number(Table *table, uint64_t number) {
        g_autofree char *text = g_strdup_printf(
                        "%" G_GUINT64_FORMAT ".%" G_GUINT64_FORMAT, number >> 32, number & UINT32_MAX);

        table_add(table, text);
}

static void add_count(Table *table, uint64_t n) {
        g_autofree char *text = g_strdup_printf("%" G_GUINT64_FORMAT, n);

        table_add(table, text);
}

static void add_round(Table *table, const RoundView *round) {
        g_autofree char *age = text_age(round->age);

        add_round_number(table, round->number);
        table_add(table, age);
        add_count(table, round->ok);
        add_count(table, round->not_ok);
        add_count(table, round->abstained);
        add_count(table, round->silent);
        table_add_color(table,
                        round->open                ? "(open)"
                        : text_is_set(round->said) ? round->said
                                                   : "no majority",
                        text_is_set(round->said) ? state_color(round->said) : COLOR_DIM);
}

static void add_rounds(Page *page) {
        static const char *const headers[] = { "ROUND", "AGE", "OK", "FAILING", "ABSTAINED", "SILENT",
                "RESULT" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const GPtrArray *rounds = page->e->rounds;

        add_section(page, "ROUNDS");
        add_phase(page);
        for (guint i = 0; rounds && i < rounds->len; i++)
                add_round(table, g_ptr_array_index(rounds, i));
        if (rounds && rounds->len > 0)
                add_table(page, table);
}

/* ---- deliveries ---- */

static char *result_text(const Page *page, const DeliveryReport *telling) {
        usec_t now = page->style->now_realtime;
        g_autofree char *pause = NULL;

        if (g_strcmp0(telling->result, "pending") != 0)
                return g_strdup(telling->result);
        if (telling->attempts == 0)
                return g_strdup("pending");
        if (telling->retry_at <= now)
                return g_strdup("pending, retrying now");
        pause = text_age(telling->retry_at - now);
        return g_strdup_printf("pending, retry in %s", pause);
}

static Color result_color(const DeliveryReport *telling) {
        return g_strcmp0(telling->result, "delivered") == 0 ? COLOR_GOOD
               : g_strcmp0(telling->result, "pending") == 0 ? COLOR_NOTICE
                                                            : COLOR_BAD;
}

static char *when_text(const Page *page, const DeliveryReport *telling) {
        usec_t when = telling->at > 0 ? telling->at : telling->created;

        return is_narrow(page) ? text_age(usec_sub(page->style->now_realtime, when)) : text_time(when);
}

static void add_telling(const Page *page, Table *table, const DeliveryReport *telling) {
        g_autofree char *when = when_text(page, telling), *result = result_text(page, telling);
        g_autofree char *tries = g_strdup_printf("%" G_GUINT64_FORMAT, telling->attempts);
        bool is_known = telling->attempts > 0 || g_strcmp0(telling->result, "pending") == 0;

        if (!is_narrow(page))
                add_count(table, telling->number);
        table_add(table, event_word(telling->event, uses_subject_words(page)));
        table_add(table, telling->alert);
        table_add(table, telling->recipient);
        table_add_color(table, result, result_color(telling));
        table_add(table, when);
        if (!is_narrow(page))
                table_add(table, is_known ? tries : "-");
        table_add(table, or_dash(telling->node_name));
        table_add(table, telling->answer);
}

static void add_deliveries(Page *page) {
        static const char *const wide[] = { "CHANGE", "EVENT", "ALERT", "RECIPIENT", "RESULT", "WHEN",
                "TRIES", "BY", "REPLY" };
        static const char *const narrow[] = { "EVENT", "ALERT", "RECIPIENT", "RESULT", "AGE", "BY",
                "REPLY" };
        _cleanup_(table_freep) Table *table = is_narrow(page) ? table_new(narrow, G_N_ELEMENTS(narrow))
                                                              : table_new(wide, G_N_ELEMENTS(wide));
        const GPtrArray *deliveries = page->e->deliveries;

        add_section(page, "NOTIFICATIONS");
        if (!deliveries || deliveries->len == 0) {
                line_printf(lines_add(page->lines), COLOR_NONE,
                                "No recent notifications. For older ones, run \"%s\".", LOG_COMMAND);
                return;
        }
        for (guint i = 0; i < deliveries->len; i++)
                add_telling(page, table, g_ptr_array_index(deliveries, i));
        add_table(page, table);
}

/* ---- the whole ---- */

static void add_report(Page *page) {
        g_autofree char *title = g_ascii_strup(why_report_title(page->e) ?: "", -1);

        if (!*title || page->style->omits_report)
                return;
        add_section(page, title);
        why_add_report(page->lines, page->e, page->style);
}

static void add_judgement(Page *page) {
        if (why_count_probes(page->e) > 0) {
                add_section(page, "RECENT PROBES");
                why_add_probes(page->lines, page->e, page->style);
        }
        if (!page->style->is_brief)
                add_rule(page);
        add_votes(page);
        if (!page->style->is_brief)
                add_rounds(page);
        else if (text_is_set(page->e->candidate))
                add_phase(page);
}

GPtrArray *why_lines(const Explanation *explanation, const WhyStyle *style) {
        Page page = { .e = explanation, .style = style, .lines = lines_new() };

        assert(explanation);
        assert(style);

        add_head(&page);
        if (style->for_people)
                add_report(&page);
        why_add_escalation(page.lines, explanation, style);
        if (!style->for_people) /* there, the escalation is a part of the head */
                add_report(&page);
        if (style->add_more)
                style->add_more(page.lines, style->width, style->userdata);
        if (shows_votes(&page))
                add_judgement(&page);
        add_deliveries(&page);
        if (shows_votes(&page) && why_has_failures(explanation)) {
                add_section(&page, "LAST FAILED PROBES");
                why_add_failures(page.lines, explanation, style);
        }
        return page.lines;
}
